// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/messagestrip.h"

#include "support/testsupport.h"

#include <QLabel>
#include <QPushButton>
#include <QTest>
#include <QTextEdit>
#include <QVBoxLayout>

namespace lockscope {

class MessageStripTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void buttonsAreBesideTheTextInAWideWindow();
    void buttonsAreBelowTheTextInANarrowWindow();
    void buttonsStayWhereTheyAreWithTheNextMessage();
    void hiddenButtonsTakeNoRoom();
    void aLongTextIsSeenWhole();

private:
    [[nodiscard]] QLabel* label(const QString& text) const;
    void addButtons(int count);
    void setWidth(int width);

    std::unique_ptr<QWidget> m_window;
    MessageStrip* m_strip = nullptr;
    QList<QPushButton*> m_buttons;
};

namespace {

const QString& shortText()
{
    static const QString text = QStringLiteral("Violation of orders:17");
    return text;
}

const QString& longText()
{
    static const QString text = QStringLiteral("Held by several at once from 12:03:04.567 on. ").repeated(8).trimmed();
    return text;
}

} // namespace

void MessageStripTest::init()
{
    m_window = std::make_unique<QWidget>();
    auto* layout = new QVBoxLayout(m_window.get());
    m_strip = new MessageStrip(m_window.get());
    layout->addWidget(m_strip);
    layout->addWidget(new QTextEdit(m_window.get()), 1);
    m_window->resize(1200, 500);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
}

void MessageStripTest::cleanup()
{
    m_buttons.clear();
    m_window.reset();
}

QLabel* MessageStripTest::label(const QString& text) const
{
    for (QLabel* label : m_strip->findChildren<QLabel*>()) {
        if (label->text() == text)
            return label;
    }
    return nullptr;
}

void MessageStripTest::addButtons(int count)
{
    for (int i = 0; i < count; ++i)
        m_buttons += m_strip->addButton(QStringLiteral("Previous violation"));
}

// And lays out at once.
void MessageStripTest::setWidth(int width)
{
    m_window->resize(width, m_window->height());
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
}

void MessageStripTest::buttonsAreBesideTheTextInAWideWindow()
{
    addButtons(4);
    m_strip->showMessage(Tone::Danger, shortText(), QStringLiteral("Since noon"));
    setWidth(1200);
    QVERIFY(label(shortText())->geometry().right() < m_buttons.first()->x());
    QVERIFY(m_strip->height() < 3 * m_buttons.first()->height());
}

void MessageStripTest::buttonsAreBelowTheTextInANarrowWindow()
{
    addButtons(4);
    m_strip->showMessage(Tone::Danger, shortText(), longText());
    setWidth(m_window->minimumSizeHint().width());
    const QLabel* detail = label(longText());
    QVERIFY(detail->geometry().bottom() < m_buttons.first()->y());
    QVERIFY(detail->width() >= m_buttons.last()->geometry().right() - m_buttons.first()->x());
    for (const QPushButton* button : m_buttons) {
        QVERIFY(m_strip->rect().contains(button->geometry()));
        QVERIFY(button->width() >= button->sizeHint().width());
    }
}

void MessageStripTest::buttonsStayWhereTheyAreWithTheNextMessage()
{
    addButtons(2);
    for (const int width : { 500, 700, 1200 }) {
        m_strip->showMessage(Tone::Info, shortText());
        setWidth(width);
        const bool isBeside = label(shortText())->geometry().right() < m_buttons.first()->x();
        m_strip->showMessage(Tone::Info, longText());
        setWidth(width);
        QCOMPARE(label(longText())->geometry().right() < m_buttons.first()->x(), isBeside);
    }
}

void MessageStripTest::hiddenButtonsTakeNoRoom()
{
    m_strip->showMessage(Tone::Info, shortText());
    setWidth(500);
    const int height = m_strip->height();
    addButtons(4);
    for (QPushButton* button : m_buttons)
        button->hide();
    setWidth(500);
    QCOMPARE(m_strip->height(), height);
    m_buttons.first()->show();
    setWidth(500);
    QVERIFY(m_strip->height() > height);
}

void MessageStripTest::aLongTextIsSeenWhole()
{
    for (const int buttons : { 0, 4 }) {
        addButtons(buttons);
        const int narrowest = qMax(m_window->minimumSizeHint().width(), 250);
        for (int words = 5; words < 60; words += 5) {
            const QString text = QStringLiteral("several ").repeated(words).trimmed();
            m_strip->showMessage(Tone::Danger, shortText(), text);
            for (int width = narrowest; width < 1200; width += 90) {
                setWidth(width);
                const QLabel* detail = label(text);
                QVERIFY2(detail->height() >= detail->heightForWidth(detail->width()),
                    qPrintable(QStringLiteral("%1 words in %2").arg(words).arg(width)));
                QCOMPARE(m_strip->height(), m_strip->heightForWidth(m_strip->width()));
            }
        }
    }
}

} // namespace lockscope

QTEST_MAIN(lockscope::MessageStripTest)
#include "tst_messagestrip.moc"
