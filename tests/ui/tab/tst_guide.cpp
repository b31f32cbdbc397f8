// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/guide.h"

#include "common/widgets/messagestrip.h"
#include "connections/connectioneditor.h"
#include "connections/savedconnections.h"
#include "jump/jumpdialog.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "operations/heldlocks.h"
#include "ui/memorysecretstore.h"
#include "ui/windowfixture.h"

#include <QClipboard>
#include <QLineEdit>
#include <QMenuBar>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTreeWidget>

namespace lockscope {

using namespace std::chrono_literals;

/// From a few letters or a link to the lock.
class GuideTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aKeyIsTwoStrokesAway();
    void aFilteredLockIsShown();
    void everyActionIsFoundWithItsKey();
    void theSelectedRowsCommandsAreFound();
    void aHolderIsFound();
    void aKeyInNoListIsAskedOfTheServer();
    void aRowThatComesLaterIsSelected();
    void nobodyHoldsAMissingKey();
    void aLinkToThisServerSelectsTheLock();
    void aLinkWithAShortKeySelectsOnlyThatLock();
    void aLinkToAStrangeServerAsksFirst();
    void aLinkToASavedServerNeedsNoQuestion();
    void theServerOfTheWindowIsSaved();
    void theSandboxIsOneStepAway();
    void aLinkIsCopiedWithoutSecrets();
    void theNoteIsCopiedWithoutAServer();
    void aKeyIsFoundWhenTheServerIsBack();

private:
    static JumpDialog* openJump(WindowFixture& fixture);
    static void type(JumpDialog* dialog, const QString& text);
    static QTreeWidgetItem* rowOf(const JumpDialog* dialog, const QString& title);
};

JumpDialog* GuideTest::openJump(WindowFixture& fixture)
{
    fixture.action(ActionId::GoTo)->trigger();
    return fixture.window.findChild<JumpDialog*>();
}

void GuideTest::type(JumpDialog* dialog, const QString& text)
{
    QTest::keyClicks(dialog->findChild<QLineEdit*>(QStringLiteral("jumpEdit")), text);
}

QTreeWidgetItem* GuideTest::rowOf(const JumpDialog* dialog, const QString& title)
{
    const auto* list = dialog->findChild<QTreeWidget*>(QStringLiteral("jumpList"));
    return list->findItems(title, Qt::MatchExactly).value(0);
}

void GuideTest::aKeyIsTwoStrokesAway()
{
    WindowFixture fixture;
    const LockId id = fixture.fake->put("orders:42", "worker-7:1", 60s);
    QTRY_VERIFY(fixture.window.model()->record(id));
    JumpDialog* dialog = openJump(fixture);
    QVERIFY(dialog);
    type(dialog, QStringLiteral("orders:42"));
    QTest::keyClick(dialog->findChild<QLineEdit*>(QStringLiteral("jumpEdit")), Qt::Key_Return);
    QTRY_COMPARE(fixture.window.view()->currentLock(), id);
    QCOMPARE(fixture.window.details()->lock()->key, QByteArray("orders:42"));
}

void GuideTest::aFilteredLockIsShown()
{
    WindowFixture fixture;
    const LockId id = fixture.fake->put("orders:42", "worker-7:1", 60s);
    QTRY_VERIFY(fixture.window.model()->record(id));
    fixture.window.filterBar()->setText(QStringLiteral("nothing-is-called-so"));
    QTRY_COMPARE(fixture.window.model()->rowCount(), 0);
    JumpDialog* dialog = openJump(fixture);
    type(dialog, QStringLiteral("orders:42"));
    QTest::keyClick(dialog->findChild<QLineEdit*>(QStringLiteral("jumpEdit")), Qt::Key_Return);
    QTRY_COMPARE(fixture.window.view()->currentLock(), id);
}

void GuideTest::everyActionIsFoundWithItsKey()
{
    WindowFixture fixture;
    const JumpDialog* dialog = openJump(fixture);
    for (int id = 0; id < actionCount; ++id) {
        const QAction* action = fixture.action(ActionId(id));
        const QTreeWidgetItem* row = rowOf(dialog, actionTitle(action));
        QVERIFY2(row, qPrintable(action->text()));
        QVERIFY2(
            row->text(2).contains(action->shortcut().toString(QKeySequence::NativeText)), qPrintable(row->text(2)));
    }
}

void GuideTest::theSelectedRowsCommandsAreFound()
{
    WindowFixture fixture;
    fixture.fake->put("lock:mine", "mine", 1h);
    HeldLocks* own = fixture.window.heldLocks();
    own->add({ .key = "lock:mine", .token = "mine", .ttl = 1h, .validUntil = steadyNow() + 1h }, false);
    fixture.action(ActionId::ShowHoldings)->trigger();

    JumpDialog* dialog = openJump(fixture);
    QVERIFY(rowOf(dialog, QStringLiteral("Test this lock")));
    type(dialog, QStringLiteral("release"));
    QTest::keyClick(dialog->findChild<QLineEdit*>(QStringLiteral("jumpEdit")), Qt::Key_Return);
    QTRY_COMPARE(own->heldCount(), 0);
}

void GuideTest::aHolderIsFound()
{
    WindowFixture fixture;
    fixture.fake->put("orders:1", "one", 60s);
    fixture.fake->put("orders:2", "two", 60s);
    for (const char* key : { "orders:1", "orders:2" }) {
        LockRecord lock = *fixture.fake->lock(key);
        lock.extras.set(&LockExtras::owner, QStringLiteral("zebra-7:4242"));
        fixture.fake->putRecord(lock);
    }
    QTRY_VERIFY(fixture.window.model()->record(fixture.fake->lock("orders:2")->id));
    JumpDialog* dialog = openJump(fixture);
    type(dialog, QStringLiteral("zebra-7"));
    // Go to lists no locks or holders itself.
    QCOMPARE(dialog->findChild<QTreeWidget*>(QStringLiteral("jumpList"))->topLevelItemCount(), 1);
    QTest::keyClick(dialog->findChild<QLineEdit*>(QStringLiteral("jumpEdit")), Qt::Key_Return);
    QTRY_COMPARE(fixture.window.model()->rowCount(), 2);
    QCOMPARE(fixture.window.filterBar()->text(), QStringLiteral("zebra-7"));
}

void GuideTest::aKeyInNoListIsAskedOfTheServer()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    fixture.window.view()->selectLock(fixture.window.model()->recordAt(0)->id);
    fixture.fake->setUnlisted("app:leader", "node-1");
    JumpDialog* dialog = openJump(fixture);
    type(dialog, QStringLiteral("app:leader"));
    QTRY_VERIFY(rowOf(dialog, QStringLiteral("app:leader")));
    QTest::keyClick(dialog->findChild<QLineEdit*>(QStringLiteral("jumpEdit")), Qt::Key_Return);
    QTRY_COMPARE(fixture.window.details()->lock().value_or(LockRecord()).key, QByteArray("app:leader"));
    // It is what Del ends, and not the row that was selected before.
    QVERIFY(!fixture.window.view()->hasLiveSelection());
    QTRY_VERIFY(fixture.action(ActionId::ForceRelease)->isEnabled());
    fixture.action(ActionId::ForceRelease)->trigger();
    QVERIFY(fixture.window.forceRelease()->dialog());
    QCOMPARE(fixture.window.forceRelease()->dialog()->review().at(0).seen.key, QByteArray("app:leader"));
}

// A link is faster than the first pass.
void GuideTest::aRowThatComesLaterIsSelected()
{
    WindowFixture fixture;
    fixture.fake->setUnlisted("app:leader", "node-1");
    fixture.window.openLink(lockLink(fixture.lastChoice.masters(), 0, "app:leader"));
    QTRY_VERIFY(fixture.window.details()->lock() && fixture.window.details()->lock()->key == "app:leader");
    const LockId id = fixture.fake->put("app:leader", "node-1", 60s);
    QTRY_COMPARE(fixture.window.view()->currentLock(), id);
}

void GuideTest::nobodyHoldsAMissingKey()
{
    WindowFixture fixture;
    fixture.window.openLink(lockLink(fixture.lastChoice.masters(), 0, "no:such:key"));
    const auto isSaid = [&fixture] {
        const QList<MessageStrip*> strips = fixture.window.findChildren<MessageStrip*>();
        return std::any_of(strips.begin(), strips.end(),
            [](const MessageStrip* strip) { return strip->text() == QStringLiteral("no:such:key is not held."); });
    };
    QTRY_VERIFY(isSaid());
}

void GuideTest::aLinkToThisServerSelectsTheLock()
{
    WindowFixture fixture;
    const LockId id = fixture.fake->put(QByteArray("a \xff&key=b"), "worker-7:1", 60s);
    QTRY_VERIFY(fixture.window.model()->record(id));
    const FakeDeployment* before = fixture.fake;
    fixture.window.openLink(lockLink(fixture.lastChoice.masters(), 0, QByteArray("a \xff&key=b")));
    QTRY_COMPARE(fixture.window.view()->currentLock(), id);
    QCOMPARE(fixture.fake, before);
}

void GuideTest::aLinkWithAShortKeySelectsOnlyThatLock()
{
    WindowFixture fixture;
    const QByteArrayList keys { "lock:job:01936c5e-7d3f-7e0a-9c11-5a2b6d7e8f90",
        "lock:job:01936c5e-7d40-7b21-8e57-c3d41f0a66b2" };
    const QList<LockId> ids { fixture.fake->put(keys[0], "worker-7:1", 60s),
        fixture.fake->put(keys[1], "worker-7:2", 60s) };
    QTRY_VERIFY(fixture.window.model()->record(ids[1]));

    for (const qsizetype i : { 1, 0 }) {
        const QString text = lockLink(fixture.lastChoice.masters(), 0, keys[i]).text();
        QVERIFY2(!text.contains(QLatin1StringView(keys[i].right(12))), qPrintable(text));
        fixture.window.openLink(*parseLockLink(text));
        QTRY_COMPARE(fixture.window.view()->currentLock(), ids[i]);
    }
}

void GuideTest::aLinkToAStrangeServerAsksFirst()
{
    WindowFixture fixture;
    const FakeDeployment* before = fixture.fake;
    auto* question = fixture.window.findChild<MessageStrip*>(QStringLiteral("linkQuestion"));
    const Result<LockLink> link
        = parseLockLink(QStringLiteral("lockscope://open?uri=redis%3A%2F%2Fevil.example%3A1&db=0&key=k"));
    QVERIFY(link);
    fixture.window.openLink(*link);
    QVERIFY(question->isVisible());
    QVERIFY(question->text().contains(QStringLiteral("evil.example:1")));
    QTest::mouseClick(question->findChildren<QPushButton*>().at(1), Qt::LeftButton);
    QVERIFY(question->isHidden());
    QCOMPARE(fixture.fake, before);
    fixture.window.openLink(*link);
    QTest::mouseClick(question->findChildren<QPushButton*>().at(0), Qt::LeftButton);
    QCOMPARE(fixture.lastChoice.spec.endpoint().text(), QStringLiteral("evil.example:1"));
    QVERIFY(fixture.lastChoice.spec.password.isEmpty());
}

void GuideTest::aLinkToASavedServerNeedsNoQuestion()
{
    SavedConnection shop;
    shop.id = newConnectionId();
    shop.name = QStringLiteral("shop");
    shop.specs = { *parseConnectionUri(QStringLiteral("redis://ops@shop.example:7000/0")) };
    shop.environment = Environment::Production;
    WindowFixture fixture;
    QVERIFY(fixture.host.book.update([&shop](SavedConnections& all) { all.put(shop); }));
    fixture.window.openLink(
        lockLink({ *parseConnectionUri(QStringLiteral("redis://shop.example:7000/3")) }, 3, "lock:a"));
    QCOMPARE(fixture.lastChoice.spec.endpoint().text(), QStringLiteral("shop.example:7000"));
    // As it was saved, but for the database of the lock.
    QCOMPARE(fixture.lastChoice.spec.user, QStringLiteral("ops"));
    QCOMPARE(fixture.lastChoice.environment, Environment::Production);
    QCOMPARE(fixture.lastChoice.databases.numbers, QList<qint32> { 3 });
}

void GuideTest::theServerOfTheWindowIsSaved()
{
    WindowFixture fixture;
    fixture.fake->changeStatus([](WatchStatus& status) { status.locks += 1; });
    QTRY_VERIFY(fixture.action(ActionId::SaveConnection)->isEnabled());
    fixture.action(ActionId::SaveConnection)->trigger();
    const auto* editor = fixture.shell.findChild<ConnectionEditor*>();
    QVERIFY(editor);
    QStringList texts;
    for (const QLineEdit* field : editor->findChildren<QLineEdit*>())
        texts += field->text();
    QVERIFY2(!texts.filter(QStringLiteral("cache-1.example.net")).isEmpty(), qPrintable(texts.join(u'|')));
    QVERIFY(texts.filter(QStringLiteral("hunter2")).isEmpty());
}

void GuideTest::theSandboxIsOneStepAway()
{
    WindowFixture fixture;
    fixture.action(ActionId::TrySandbox)->trigger();
    QCOMPARE(fixture.lastChoice.spec.topology, Topology::Sandbox);
    QVERIFY(fixture.lastChoice.spec.sandbox.demoWorkload);
}

void GuideTest::aLinkIsCopiedWithoutSecrets()
{
    WindowFixture fixture;
    fixture.fake->put("orders:42", "worker-7:1", 60s);
    QTRY_VERIFY(fixture.select("orders:42"));
    fixture.action(ActionId::CopyLink)->trigger();
    const QString text = QGuiApplication::clipboard()->text();
    QVERIFY(!text.contains(QStringLiteral("hunter2")));
    const Result<LockLink> link = parseLockLink(text);
    QVERIFY(link);
    QCOMPARE(link->key, QByteArray("orders:42"));
}

void GuideTest::theNoteIsCopiedWithoutAServer()
{
    WindowFixture fixture;
    fixture.fake->put("orders:42", "worker-7:1", 60s);
    QTRY_VERIFY(fixture.select("orders:42"));
    fixture.fake->setInspectError(makeError(ErrorKind::ConnectionLost));
    QGuiApplication::clipboard()->clear();
    fixture.action(ActionId::CopyNote)->trigger();
    QTRY_VERIFY(QGuiApplication::clipboard()->text().startsWith(QStringLiteral("## Lock `orders:42`")));
}

void GuideTest::aKeyIsFoundWhenTheServerIsBack()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    fixture.fake->setUnlisted("app:leader", "node-1");
    fixture.fake->setInspectError(makeError(ErrorKind::Timeout));
    JumpDialog* dialog = openJump(fixture);
    type(dialog, QStringLiteral("app:leader"));
    QTRY_VERIFY(rowOf(dialog, QStringLiteral("app:leader")));
    QTest::keyClick(dialog->findChild<QLineEdit*>(QStringLiteral("jumpEdit")), Qt::Key_Return);
    const auto isTold = [&fixture] {
        for (const MessageStrip* strip : fixture.window.findChildren<MessageStrip*>()) {
            if (strip->isVisible() && strip->text().contains(QStringLiteral("when the server responds")))
                return true;
        }
        return false;
    };
    QTRY_VERIFY(isTold());
    fixture.fake->setInspectError(std::nullopt);
    fixture.fake->changeStatus([](WatchStatus& status) { status.eventsTotal += 1; });
    QTRY_VERIFY(fixture.window.details()->lock() && fixture.window.details()->lock()->key == "app:leader");
    QVERIFY(!isTold());
}

} // namespace lockscope

QTEST_MAIN(lockscope::GuideTest)
#include "tst_guide.moc"
