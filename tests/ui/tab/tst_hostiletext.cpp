// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "support/testsupport.h"
#include "ui/windowfixture.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>

namespace lockscope {

namespace {

// Markup that a label would obey, what turns reading around, and what a terminal obeys when it is pasted.
const QByteArray evil = "<img src='file:///etc/passwd'><b>bold</b>\x1b[2J\x07\xe2\x80\xae\xe2\x81\xa6\xff";

bool misleads(const QString& text)
{
    for (const QChar c : text) {
        const QChar::Category category = c.category();
        // Soft hyphens, joiners and marks of our own texts are none of a key's.
        if ((category == QChar::Other_Control && c != QLatin1Char('\n') && c != QLatin1Char('\t'))
            || (c.unicode() >= 0x202a && c.unicode() <= 0x202e) || (c.unicode() >= 0x2066 && c.unicode() <= 0x2069))
            return true;
    }
    return false;
}

/// Whether the widget that shows it would take a part of a key for markup.
bool isObeyed(const QString& text, Qt::TextFormat format)
{
    const bool isRich
        = format == Qt::RichText || format == Qt::MarkdownText || (format == Qt::AutoText && Qt::mightBeRichText(text));
    return isRich && (text.contains(QLatin1StringView("<img")) || text.contains(QLatin1StringView("<b>bold")));
}

} // namespace

/// Keys and tokens of somebody who means harm, through the whole window.
class HostileTextTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void nothingInTheWindowObeysAKey();
    void nothingInTheReleaseDialogObeysAKey();
    void copiedTextIsHarmless();

private:
    static FakeDeployment::Options noLocks()
    {
        FakeDeployment::Options options;
        options.locks = 0;
        return options;
    }
    static void checkWidgets(QWidget& top);
    static int checkRows(const QAbstractItemModel& model, const QModelIndex& parent);
    static int checkModels(QWidget& top);
};

void HostileTextTest::checkWidgets(QWidget& top)
{
    const QList<QWidget*> widgets = top.findChildren<QWidget*>();
    for (const QWidget* widget : widgets) {
        QVERIFY2(!isObeyed(widget->toolTip(), Qt::AutoText), qPrintable(widget->toolTip()));
        QVERIFY2(!misleads(widget->toolTip()), qPrintable(widget->toolTip()));
        QVERIFY2(!misleads(widget->accessibleName()), qPrintable(widget->accessibleName()));
        if (const auto* label = qobject_cast<const QLabel*>(widget)) {
            QVERIFY2(!isObeyed(label->text(), label->textFormat()), qPrintable(label->text()));
            QVERIFY2(!misleads(label->text()), qPrintable(label->text()));
        }
    }
    QVERIFY2(!misleads(top.windowTitle()), qPrintable(top.windowTitle()));
}

// Every cell below this one; answers how many showed a part of the key, -1 where one misleads.
int HostileTextTest::checkRows(const QAbstractItemModel& model, const QModelIndex& parent)
{
    int seen = 0;
    for (int row = 0; row < model.rowCount(parent); ++row) {
        for (int column = 0; column < model.columnCount(parent); ++column) {
            const QModelIndex cell = model.index(row, column, parent);
            const QString text = cell.data(Qt::DisplayRole).toString();
            const QString tip = cell.data(Qt::ToolTipRole).toString();
            seen += text.contains(QLatin1StringView("<img")) ? 1 : 0;
            // Cells are drawn as they are; tips are not.
            if (misleads(text) || misleads(tip) || isObeyed(tip, Qt::AutoText)
                || misleads(cell.data(Qt::AccessibleTextRole).toString())) {
                QTest::qFail(qPrintable(QString(text + QLatin1Char('|') + tip)), __FILE__, __LINE__);
                return -1;
            }
        }
        const int below = checkRows(model, model.index(row, 0, parent));
        if (below < 0)
            return below;
        seen += below;
    }
    return seen;
}

int HostileTextTest::checkModels(QWidget& top)
{
    int seen = 0;
    const QList<QAbstractItemView*> views = top.findChildren<QAbstractItemView*>();
    for (const QAbstractItemView* view : views) {
        const int inView = view->model() ? checkRows(*view->model(), {}) : 0;
        if (inView < 0)
            return inView;
        seen += inView;
    }
    return seen;
}

void HostileTextTest::nothingInTheWindowObeysAKey()
{
    WindowFixture fixture(noLocks());
    const QByteArray key = "lock:" + evil;
    fixture.fake->put(key, "token-" + evil, std::chrono::minutes(5), LockEventKind::Acquired);
    QTRY_VERIFY(fixture.select(key));
    QTRY_VERIFY(fixture.fake->inspections() > 0);
    QTest::qWait(50); // lets the panels fill; what they show by then is judged
    checkWidgets(fixture.window);
    QVERIFY(checkModels(fixture.window) > 0);
    // Its row stays, and says how it ended.
    fixture.window.view()->setPaused(true);
    fixture.fake->remove(key, LockEventKind::Expired);
    QTRY_VERIFY(fixture.window.model()->isGhost(0));
    QVERIFY(checkModels(fixture.window) > 0);
}

// Several locks: a list with the keys, what was found, and what has become of them.
void HostileTextTest::nothingInTheReleaseDialogObeysAKey()
{
    WindowFixture fixture(noLocks());
    for (const char* name : { "lock:1", "lock:2" })
        fixture.fake->put(name + evil, "token-" + evil, std::chrono::minutes(5));
    QTRY_COMPARE(fixture.window.model()->rowCount(), 2);
    fixture.window.view()->selectAll();
    fixture.action(ActionId::ForceRelease)->trigger();
    ForceReleaseDialog* dialog = fixture.window.forceRelease()->dialog();
    QVERIFY(dialog);
    QTRY_VERIFY(dialog->review().allLooked());
    checkWidgets(*dialog);
    QVERIFY(checkModels(*dialog) >= 2);
}

// A terminal runs a line that ends, wherever the text came from.
void HostileTextTest::copiedTextIsHarmless()
{
    WindowFixture fixture(noLocks());
    const auto copied = [] { return QGuiApplication::clipboard()->text(); };
    for (const QByteArray& name : { QByteArray("a\ntouch /tmp/PWNED\n"), QByteArray("\x1b[2J\r" + evil) }) {
        const QByteArray key = "lock:" + name;
        fixture.fake->put(key, "token:" + name, std::chrono::minutes(5), LockEventKind::Acquired);
        QTRY_VERIFY(fixture.select(key));
        for (const ActionId id : { ActionId::CopyKey, ActionId::CopyToken }) {
            QGuiApplication::clipboard()->clear();
            fixture.action(id)->trigger();
            QCOMPARE(copied(), redisCliQuoted(id == ActionId::CopyKey ? key : "token:" + name));
        }
        QGuiApplication::clipboard()->clear();
        fixture.window.view()->copyKeys();
        QCOMPARE(copied(), redisCliQuoted(key));
    }
    // What only looks foreign is pasted as it is.
    const QString harmless = QStringLiteral("lock:\u8ba2\u5355 \\ \"7\"");
    fixture.fake->put(harmless.toUtf8(), "token", std::chrono::minutes(5), LockEventKind::Acquired);
    QTRY_VERIFY(fixture.select(harmless.toUtf8()));
    fixture.action(ActionId::CopyKey)->trigger();
    QCOMPARE(copied(), harmless);
}

} // namespace lockscope

QTEST_MAIN(lockscope::HostileTextTest)
#include "tst_hostiletext.moc"
