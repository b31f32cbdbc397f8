// SPDX-License-Identifier: GPL-3.0-or-later
// A plugin that the real program loads in a test: an operator who types what comes on standard input, line by line.
#include <QAbstractButton>
#include <QApplication>
#include <QGenericPlugin>
#include <QLineEdit>
#include <QPointer>
#include <QSocketNotifier>
#include <QTest>
#include <QTimer>

#include <array>

#include <unistd.h>

namespace lockscope {

/// `password WORD`: into the password field, as soon as one is shown, and Return; `key WORD`: the same with the field
/// for a lock's key; `click TEXT`: the button that begins with it, as soon as it can be clicked; `close`: closes all
/// windows; `unplug`: does what Qt does when the X server goes away.
class Typist final : public QObject {
public:
    Typist()
        : m_input(STDIN_FILENO, QSocketNotifier::Read)
    {
        m_look.setInterval(20);
        connect(&m_look, &QTimer::timeout, this, [this] { act(); });
        connect(&m_input, &QSocketNotifier::activated, this, [this] { read(); });
    }

private:
    void read()
    {
        std::array<char, 4096> bytes {};
        const ssize_t length = ::read(STDIN_FILENO, bytes.data(), bytes.size());
        if (length <= 0) {
            m_input.setEnabled(false);
            return;
        }
        m_pending += QByteArray(bytes.data(), length);
        m_look.start();
    }
    void act()
    {
        const qsizetype end = m_pending.indexOf('\n');
        if (end < 0) {
            m_look.stop();
            return;
        }
        const QByteArray line = m_pending.first(end);
        if (line == "unplug") {
            qWarning("The X11 connection broke (error 1). Did the X11 server die?");
            std::exit(1);
        }
        if (line == "close")
            QApplication::closeAllWindows();
        else if (!obey(QString::fromUtf8(line)))
            return;
        m_pending.remove(0, end + 1);
    }
    static bool obey(const QString& line)
    {
        const QString word = line.section(QLatin1Char(' '), 1);
        if (line.startsWith(QStringLiteral("click ")))
            return click(word);
        const auto isPassword = [](const QLineEdit& edit) { return edit.echoMode() == QLineEdit::Password; };
        const auto isKey = [](const QLineEdit& edit) { return edit.accessibleName() == QStringLiteral("Key"); };
        return line.startsWith(QStringLiteral("password ")) ? type(word, isPassword)
            : line.startsWith(QStringLiteral("key "))       ? type(word, isKey)
                                                            : false;
    }
    static bool click(const QString& text)
    {
        for (QWidget* widget : QApplication::allWidgets()) {
            auto* button = qobject_cast<QAbstractButton*>(widget);
            if (!button || !button->isVisible() || !button->isEnabled()
                || !button->text().remove(QLatin1Char('&')).startsWith(text))
                continue;
            button->click();
            return true;
        }
        return false;
    }
    static bool type(const QString& word, bool (*isMeant)(const QLineEdit&))
    {
        for (QWidget* widget : QApplication::allWidgets()) {
            auto* edit = qobject_cast<QLineEdit*>(widget);
            if (!edit || !edit->isVisible() || !isMeant(*edit))
                continue;
            const QPointer<QLineEdit> field(edit);
            QTest::keyClicks(edit, word);
            if (field)
                QTest::keyClick(edit, Qt::Key_Return);
            return true;
        }
        return false;
    }

    QSocketNotifier m_input;
    QTimer m_look;
    QByteArray m_pending;
};

class TypistPlugin final : public QGenericPlugin {
    Q_OBJECT
    Q_PLUGIN_METADATA(IID QGenericPluginFactoryInterface_iid FILE "typist.json")
public:
    QObject* create(const QString& /*name*/, const QString& /*specification*/) override { return new Typist; }
};

} // namespace lockscope

#include "typist.moc"
