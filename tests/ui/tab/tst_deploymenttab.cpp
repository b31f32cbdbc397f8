// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/deploymenttab.h"

#include "activity/activitymodel.h"
#include "common/widgets/messagestrip.h"
#include "connections/connectioneditor.h"
#include "connections/connectionstrip.h"
#include "connections/notificationquestion.h"
#include "connections/passwordform.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "operations/acquiredialog.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "operations/heldlocksquestion.h"
#include "server/serverpage.h"
#include "support/testsupport.h"
#include "tab/statusitem.h"
#include "ui/listrows.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QClipboard>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QToolButton>

namespace lockscope {

using namespace std::chrono_literals;

class DeploymentTabTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void showsTheLocks();
    void pullsOnceAFrame();
    void titleSaysTargetAndRights();
    void readOnlyDisablesWriting();
    void lostConnectionIsSaid();
    void gapIsSaid();
    void asksBeforeEnablingNotifications();
    void asksForCredentials();
    void credentialsGoToTheMastersThatSharedThem();
    void saysWhyItCannotConnect();
    void detailsFollowTheSelection();
    void detailsSayWhenTheLockIsGone();
    void detailsFollowTheFilter();
    void copies();
    void activityFollowsTheSelection();
    void everyWayOpensTheSameDialog();
    void rowGoesOnlyWhenTheWatchSaysSo();
    void reconnectingForgetsTheOldLocks();
    void partialIsNeverShownAsComplete();
    void anEndedRowIsWhatIsCopied();
    void asksBeforeAHeldLockIsLost();
    void marksWhatIsHeldAndSaysWhatIsLost();
    void neverReachedIsNotLost();
    void declinedNotificationsCanStillBeEnabled();
    void connectingEndsThePause();
    void pauseSaysHowMuchWaits();
    void endedLocksAreShownUnlessHidden();
    void whyIsAnsweredInADialog();
    void theTableBeginsNearTheTop();
    void stuckLocksAreOneClickAway();
    void pagesAreMadeOnceAndEndWithTheWindow();
};

void DeploymentTabTest::showsTheLocks()
{
    WindowFixture fixture;
    QVERIFY(fixture.fake->lockCount() >= 300);
    QTRY_COMPARE(fixture.window.model()->totalCount(), fixture.fake->lockCount());
    QTRY_VERIFY(!fixture.fake->visibleLocks().empty());
}

void DeploymentTabTest::pullsOnceAFrame()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    QSignalSpy shown(&fixture.window, &DeploymentTab::statusShown);
    for (int i = 0; i < 100; ++i)
        fixture.fake->put("lock:new" + QByteArray::number(i), "t", 60s);
    QTRY_VERIFY(
        fixture.fake->lock("lock:new99") && fixture.window.model()->record(fixture.fake->lock("lock:new99")->id));
    QCOMPARE(shown.size(), 1);
}

void DeploymentTabTest::titleSaysTargetAndRights()
{
    FakeDeployment::Options options;
    options.readOnly = true;
    WindowFixture fixture(options);
    QVERIFY(fixture.window.windowTitle().contains(QStringLiteral("cache-1.example.net")));
    QVERIFY(fixture.window.windowTitle().contains(QStringLiteral("read-only")));
    QVERIFY(!fixture.window.windowTitle().contains(QStringLiteral("hunter2")));
}

void DeploymentTabTest::readOnlyDisablesWriting()
{
    FakeDeployment::Options options;
    options.readOnly = true;
    WindowFixture fixture(options);
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    fixture.window.view()->selectLock(fixture.window.model()->recordAt(0)->id);
    for (const ActionId id : { ActionId::ForceRelease, ActionId::Acquire }) {
        QVERIFY(!fixture.action(id)->isEnabled());
        QVERIFY(fixture.action(id)->toolTip().contains(QStringLiteral("read-only")));
    }
    QVERIFY(allText(fixture.window).contains(QStringLiteral("READ-ONLY")));
}

void DeploymentTabTest::lostConnectionIsSaid()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    fixture.fake->lose(makeError(ErrorKind::ConnectionLost, QStringLiteral("closed by peer")));
    QTRY_VERIFY(allText(fixture.window).contains(QStringLiteral("Connection lost at")));
    QVERIFY(allText(fixture.window).contains(QStringLiteral("closed by peer")));
    QVERIFY(!fixture.action(ActionId::ForceRelease)->isEnabled());
    QCOMPARE(fixture.window.model()->recordAt(0)->state, LockState::Stale);
    fixture.fake->becomeComplete();
    QTRY_VERIFY(!allText(fixture.window).contains(QStringLiteral("The connection is lost")));
}

void DeploymentTabTest::gapIsSaid()
{
    WindowFixture fixture;
    fixture.fake->changeStatus([](WatchStatus& status) {
        status.gapOpen = true;
        status.gapSinceMs = 1;
        status.completeness.complete = false;
        status.completeness.passRunning = true;
    });
    QTRY_VERIFY(allText(fixture.window).contains(QStringLiteral("may be missing. Rescanning")));
}

void DeploymentTabTest::asksBeforeEnablingNotifications()
{
    WindowFixture fixture;
    auto* question = fixture.window.findChild<NotificationQuestion*>();
    fixture.fake->changeStatus([](WatchStatus& status) {
        status.listening = ListenMode::Polling;
        status.pollInterval = 2s;
        status.notifications = NotificationSetting::CanBeEnabled;
        status.notifyFlags = "g";
        status.missingNotifyFlags = "K$xe";
    });
    QTRY_VERIFY(fixture.action(ActionId::EnableNotifications)->isEnabled());
    QVERIFY(fixture.window.findChild<StatusItem*>()->toolTip().contains(
        QStringLiteral("briefly held locks may be missed")));
    QVERIFY(question->isHidden());
    fixture.action(ActionId::EnableNotifications)->trigger();
    QVERIFY(question->isVisible());
    QVERIFY(allText(*question).contains(QStringLiteral("\u201cg\u201d to \u201cgK$xe\u201d")));
    QVERIFY(!fixture.fake->notificationAnswer());
    QTest::mouseClick(question->findChildren<QPushButton*>().first(), Qt::LeftButton);
    QCOMPARE(fixture.fake->notificationAnswer(), std::optional(true));
    QVERIFY(question->isHidden());
}

void DeploymentTabTest::asksForCredentials()
{
    WindowFixture fixture;
    auto* strip = fixture.window.findChild<PasswordForm*>();
    QVERIFY(strip->isHidden());
    fixture.fake->failWith(makeError(ErrorKind::Authentication, QStringLiteral("WRONGPASS")));
    QTRY_VERIFY(strip->isVisible());
    const auto edits = strip->findChildren<QLineEdit*>();
    QCOMPARE(edits.size(), 2);
    QCOMPARE(edits[0]->text(), QStringLiteral("ops"));
    QCOMPARE(edits[1]->echoMode(), QLineEdit::Password);
    QVERIFY(edits[1]->text().isEmpty());
    QTest::keyClicks(edits[1], QStringLiteral("right@one"));
    QTest::keyClick(edits[1], Qt::Key_Return);
    QCOMPARE(fixture.lastChoice.spec.password, Secret("right@one"));
    QVERIFY(strip->isHidden());
    QVERIFY(edits[1]->text().isEmpty());
}

void DeploymentTabTest::credentialsGoToTheMastersThatSharedThem()
{
    WindowFixture fixture({}, false);
    ConnectionChoice choice;
    choice.spec = *parseConnectionUri(QStringLiteral("redis://ops:mistyped@a"));
    for (const char* uri : { "redis://ops:mistyped@b", "redis://c", "redis://other:own@d" })
        choice.furtherMasters += *parseConnectionUri(QString::fromLatin1(uri));
    fixture.window.connectTo(choice);
    fixture.fake->failWith(makeError(ErrorKind::Authentication, QStringLiteral("WRONGPASS")));
    auto* strip = fixture.window.findChild<PasswordForm*>();
    QTRY_VERIFY(strip->isVisible());
    const auto edits = strip->findChildren<QLineEdit*>();
    edits[0]->setText(QStringLiteral("admin"));
    QTest::keyClicks(edits[1], QStringLiteral("right"));
    QTest::keyClick(edits[1], Qt::Key_Return);
    const QList<ConnectionSpec> masters = fixture.lastChoice.masters();
    QCOMPARE(masters.size(), 4);
    for (int i = 0; i < 3; ++i) {
        QCOMPARE(masters[i].user, QStringLiteral("admin"));
        QCOMPARE(masters[i].password, Secret("right"));
    }
    QCOMPARE(masters[3].user, QStringLiteral("other"));
    QCOMPARE(masters[3].password, Secret("own"));
}

void DeploymentTabTest::saysWhyItCannotConnect()
{
    WindowFixture fixture({}, false);
    fixture.factoryError = makeError(ErrorKind::NotSupported, QStringLiteral("Sentinel comes later"));
    fixture.connectWindow();
    QVERIFY(allText(fixture.window).contains(QStringLiteral("Sentinel comes later")));
    QVERIFY(!fixture.window.deployment());
    QVERIFY(!fixture.action(ActionId::ForceRelease)->isEnabled());
}

void DeploymentTabTest::detailsFollowTheSelection()
{
    WindowFixture fixture;
    fixture.fake->put("lock:mine", "worker-1:77", 60s);
    QTRY_VERIFY(fixture.select("lock:mine"));
    QCOMPARE(fixture.window.details()->lock()->key, QByteArray("lock:mine"));
    QTRY_VERIFY(fixture.fake->inspections() > 0);
    QVERIFY(!allText(*fixture.window.details()).contains(QStringLiteral("SET NX PX"))); // folded away
    fixture.window.findChild<QToolButton*>(QStringLiteral("evidenceFold"))->click();
    QTRY_VERIFY(allText(*fixture.window.details()).contains(QStringLiteral("SET NX PX")));
    fixture.fake->put("lock:mine", "worker-2:78", 60s, LockEventKind::HolderChanged);
    QTRY_COMPARE(fixture.window.details()->lock()->token, QByteArray("worker-2:78"));
}

void DeploymentTabTest::detailsSayWhenTheLockIsGone()
{
    WindowFixture fixture;
    fixture.fake->put("lock:mine", "t", 60s);
    QTRY_VERIFY(fixture.select("lock:mine"));
    fixture.fake->remove("lock:mine", LockEventKind::Expired);
    QTRY_VERIFY(fixture.window.details()->isGone());
    QVERIFY(allText(*fixture.window.details()).contains(QStringLiteral("The lock is gone. Last event: expired")));
    fixture.fake->put("lock:mine", "next", 60s);
    // The details stay with the key, whoever has it.
    QTRY_COMPARE(fixture.window.details()->lock()->token, QByteArray("next"));
    QVERIFY(!fixture.window.details()->isGone());
    QTRY_COMPARE(fixture.window.view()->currentLock(), fixture.fake->lock("lock:mine")->id);
    // Nobody says how this one ended, and nobody has taken it since.
    fixture.fake->remove("lock:mine", LockEventKind::Gap);
    QTRY_VERIFY(fixture.window.details()->isGone());
    QVERIFY(allText(*fixture.window.details()).contains(QStringLiteral("The lock is gone.")));
}

void DeploymentTabTest::detailsFollowTheFilter()
{
    WindowFixture fixture;
    fixture.fake->put("lock:first", "token-1", 60s);
    fixture.fake->put("lock:second", "token-2", 60s);
    QTRY_VERIFY(fixture.select("lock:second"));
    QTRY_VERIFY(fixture.select("lock:first"));
    fixture.window.activateWindow();
    fixture.window.filterBar()->focusSearch();
    QTRY_VERIFY(fixture.window.filterBar()->searchBox()->hasFocus());
    QTest::keyClicks(fixture.window.filterBar()->searchBox(), QStringLiteral("lock:second"));
    QTRY_COMPARE(fixture.window.details()->lock().value_or(LockRecord()).key, QByteArray("lock:second"));
    QVERIFY(fixture.window.view()->hasLiveSelection());
}

void DeploymentTabTest::copies()
{
    WindowFixture fixture;
    fixture.fake->put("lock:it's", "token-1", 60s);
    QTRY_VERIFY(fixture.select("lock:it's"));
    const auto copied = [&](ActionId id) {
        fixture.action(id)->trigger();
        return QGuiApplication::clipboard()->text();
    };
    QCOMPARE(copied(ActionId::CopyKey), QStringLiteral("lock:it's"));
    QCOMPARE(copied(ActionId::CopyToken), QStringLiteral("token-1"));
    const QJsonObject json = QJsonDocument::fromJson(copied(ActionId::CopyJson).toUtf8()).object();
    QCOMPARE(json.value(QStringLiteral("key")).toString(), QStringLiteral("lock:it's"));
    QCOMPARE(json.value(QStringLiteral("token")).toString(), QStringLiteral("token-1"));
    const QString commands = copied(ActionId::CopyRedisCli);
    QVERIFY2(commands.contains(QStringLiteral("redis-cli -h cache-1.example.net -p 6379 -n 0 GET 'lock:it'\\''s'")),
        qPrintable(commands));
    QVERIFY(commands.contains(QStringLiteral("EVAL")));
    fixture.fake->put(QByteArray("lock:\x00\xff", 7), "t", 60s);
    QTRY_VERIFY(fixture.select(QByteArray("lock:\x00\xff", 7)));
    QVERIFY(copied(ActionId::CopyRedisCli).contains(QStringLiteral("--quoted-input GET '\"lock:\\x00\\xff\"'")));
    // Behind ssh the address is the far machine's own.
    fixture.fake->changeStatus(
        [](WatchStatus& status) { status.nodes[0].name = QStringLiteral("127.0.0.1:6379 via ops@bastion"); });
    QTRY_VERIFY(
        copied(ActionId::CopyRedisCli).startsWith(QStringLiteral("ssh ssh://ops@bastion 'redis-cli -h 127.0.0.1 ")));
}

void DeploymentTabTest::activityFollowsTheSelection()
{
    WindowFixture fixture;
    fixture.fake->put("lock:mine", "t", 60s);
    fixture.fake->put("lock:other", "t", 60s);
    QTRY_VERIFY(fixture.select("lock:mine"));
    const auto* events = fixture.window.findChild<ActivityModel*>();
    QTRY_COMPARE(events->rowCount(), 1);
    QVERIFY(fixture.select("lock:other"));
    QCOMPARE(events->eventAt(0)->key, "lock:other");
}

void DeploymentTabTest::everyWayOpensTheSameDialog()
{
    WindowFixture fixture;
    fixture.fake->put("lock:mine", "t", 60s);
    QTRY_VERIFY(fixture.select("lock:mine"));
    ForceReleaseController* controller = fixture.window.forceRelease();
    QVERIFY(QTest::qWaitForWindowActive(&fixture.window));
    const auto opened = [controller] { return controller->dialog() && controller->dialog()->isVisible(); };
    const auto closeIt = [&] {
        controller->dialog()->reject();
        fixture.window.activateWindow();
    };

    fixture.action(ActionId::ForceRelease)->trigger();
    QVERIFY(opened());
    closeIt();
    QTRY_VERIFY(fixture.window.isActiveWindow());
    fixture.window.view()->setFocus();
    QTest::keyClick(fixture.window.view(), Qt::Key_Delete);
    QTRY_VERIFY(opened());
    closeIt();
    QTRY_VERIFY(fixture.window.isActiveWindow());
    QTest::keyClick(fixture.window.view(), Qt::Key_R, Qt::ControlModifier | Qt::ShiftModifier);
    QTRY_VERIFY(opened());
    closeIt();
    QTRY_VERIFY(!controller->dialog());
}

void DeploymentTabTest::rowGoesOnlyWhenTheWatchSaysSo()
{
    WindowFixture fixture;
    fixture.fake->put("lock:mine", "t", 60s);
    ForceReleaseResult released;
    released.outcome = ReleaseOutcome::Released;
    fixture.fake->setReleaseResult("lock:mine", released);
    QTRY_VERIFY(fixture.select("lock:mine"));
    const LockId id = fixture.window.view()->currentLock();
    fixture.action(ActionId::ForceRelease)->trigger();
    ForceReleaseDialog* dialog = fixture.window.forceRelease()->dialog();
    QTRY_VERIFY(dialog->review().allLooked());
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), QStringLiteral("test"));
    for (QPushButton* button : dialog->findChildren<QPushButton*>()) {
        if (button->text().contains(QStringLiteral("Force")))
            button->click();
    }
    QTRY_VERIFY(dialog->review().finished());
    QVERIFY(fixture.window.model()->record(id));
    fixture.fake->remove("lock:mine");
    QTRY_VERIFY(!fixture.window.model()->record(id));
}

void DeploymentTabTest::reconnectingForgetsTheOldLocks()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    fixture.fakeOptions.connectAtOnce = false;
    fixture.connectWindow();
    QCOMPARE(fixture.window.model()->totalCount(), 0);
    QVERIFY(!fixture.window.details()->lock());
}

void DeploymentTabTest::partialIsNeverShownAsComplete()
{
    WindowFixture fixture;
    fixture.fake->changeStatus([](WatchStatus& status) {
        status.completeness.complete = false;
        status.completeness.passRunning = true;
        status.completeness.keysScanned = 1000;
    });
    QTRY_VERIFY(allText(fixture.window).contains(QStringLiteral("Incomplete: ")));
    QVERIFY(allText(fixture.window).contains(QStringLiteral("locks so far")));
}

void DeploymentTabTest::anEndedRowIsWhatIsCopied()
{
    WindowFixture fixture;
    fixture.fake->put("lock:first", "token-1", 60s);
    fixture.fake->put("lock:second", "token-2", 60s);
    QTRY_VERIFY(fixture.select("lock:second"));
    QTRY_VERIFY(fixture.select("lock:first"));
    const LockId second = fixture.fake->lock("lock:second")->id;
    fixture.window.view()->setPaused(true);
    fixture.fake->remove("lock:second");
    const int row = fixture.window.model()->rowOf(second);
    QTRY_VERIFY(fixture.window.model()->isGhost(row));
    fixture.window.view()->selectRow(row);
    QTRY_VERIFY(fixture.window.details()->isGone());
    fixture.action(ActionId::CopyToken)->trigger();
    QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("token-2"));
    QVERIFY(!fixture.action(ActionId::ForceRelease)->isEnabled());
}

void DeploymentTabTest::asksBeforeAHeldLockIsLost()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.action(ActionId::Acquire)->isEnabled());
    fixture.action(ActionId::Acquire)->trigger();
    auto* dialog = fixture.window.findChild<AcquireDialog*>();
    QVERIFY(dialog);
    dialog->findChild<QLineEdit*>()->setText(QStringLiteral("lock:mine"));
    QTest::keyClick(dialog, Qt::Key_Return);
    HeldLocks* held = fixture.window.heldLocks();
    QTRY_COMPARE(held->heldCount(), 1);
    const auto answer = [&fixture](const QString& start) {
        auto* question = fixture.window.findChild<HeldLocksQuestion*>();
        if (!question)
            return false;
        for (QPushButton* button : question->findChildren<QPushButton*>()) {
            QString plain = button->text();
            if (plain.remove(QLatin1Char('&')).startsWith(start)) {
                button->click();
                return true;
            }
        }
        return false;
    };
    QVERIFY(!fixture.shell.close());
    QVERIFY(allText(*fixture.window.findChild<HeldLocksQuestion*>()).contains(QStringLiteral("lock:mine")));
    QVERIFY(answer(QStringLiteral("Cancel")));
    QVERIFY(fixture.shell.isVisible());
    QCOMPARE(held->heldCount(), 1);
    QTRY_VERIFY(!fixture.window.findChild<HeldLocksQuestion*>());
    fixture.action(ActionId::Connect)->trigger();
    QVERIFY(fixture.window.findChild<ConnectionEditor*>() && !fixture.window.findChild<HeldLocksQuestion*>());
    fixture.window.findChild<ConnectionEditor*>()->reject();
    QCOMPARE(held->heldCount(), 1);
    QTRY_VERIFY(!fixture.window.findChild<HeldLocksQuestion*>());
    QVERIFY(!fixture.shell.close());
    QVERIFY(answer(QStringLiteral("Release")));
    QTRY_VERIFY(!fixture.shell.isVisible());
    QCOMPARE(fixture.fake->releases().size(), 1);
}

void DeploymentTabTest::marksWhatIsHeldAndSaysWhatIsLost()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.action(ActionId::Acquire)->isEnabled());
    AcquireRequest request;
    request.key = "lock:mine";
    request.ttl = std::chrono::seconds(20);
    HeldLocks* held = fixture.window.heldLocks();
    onFinished(fixture.fake->acquire(request), &fixture.window,
        [held](const Result<AcquireGrant>& grant) { held->add(*grant, true); });
    const auto holderOfMine = [&fixture] {
        const LockTableModel* model = fixture.window.model();
        for (int row = 0; const LockRecord* record = model->recordAt(row); ++row) {
            if (record->key == "lock:mine" && !model->isGhost(row))
                return model->index(row, int(LockColumn::Owner)).data().toString();
        }
        return QString();
    };
    QTRY_COMPARE(holderOfMine(), QStringLiteral("you"));
    fixture.fake->put("lock:mine", "thief", std::chrono::seconds(20), LockEventKind::HolderChanged);
    held->extend(held->locks().front().id);
    QTRY_VERIFY(allText(fixture.window).contains(QStringLiteral("You have lost the lock lock:mine")));
    QTRY_COMPARE(holderOfMine(), QStringLiteral("–"));
}

void DeploymentTabTest::neverReachedIsNotLost()
{
    WindowFixture fixture;
    fixture.fake->changeStatus([](WatchStatus& status) {
        status.link = LinkState::Lost;
        status.gapSinceMs = 0;
        status.serverVersion.clear();
        status.error = makeError(ErrorKind::Connect, QStringLiteral("refused"));
    });
    QTRY_VERIFY(allText(fixture.window).contains(QStringLiteral("is unreachable")));
    QVERIFY(!allText(fixture.window).contains(QStringLiteral("is lost")));
}

void DeploymentTabTest::declinedNotificationsCanStillBeEnabled()
{
    WindowFixture fixture;
    fixture.fake->changeStatus([](WatchStatus& status) {
        status.listening = ListenMode::Polling;
        status.notifications = NotificationSetting::Declined;
        status.missingNotifyFlags = "K$xe";
    });
    QTRY_VERIFY(fixture.action(ActionId::EnableNotifications)->isEnabled());
    fixture.action(ActionId::EnableNotifications)->trigger();
    QVERIFY(fixture.window.findChild<NotificationQuestion*>()->isVisible());
}

void DeploymentTabTest::connectingEndsThePause()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    fixture.window.view()->setPaused(true);
    QTRY_VERIFY(allText(fixture.window).contains(QStringLiteral("Paused")));
    fixture.connectWindow();
    QVERIFY(!fixture.window.view()->isPaused());
    QTRY_VERIFY(fixture.window.model()->rowCount() > 0);
}

void DeploymentTabTest::pauseSaysHowMuchWaits()
{
    WindowFixture fixture;
    fixture.fake->put("lock:mine", "t", 60s);
    QTRY_VERIFY(fixture.select("lock:mine"));
    const LockRecord* seen = fixture.window.model()->record(fixture.window.view()->currentLock());
    const LockId id = seen->id;
    QTest::keyClick(fixture.window.view(), Qt::Key_Space);
    QVERIFY(fixture.action(ActionId::PauseTable)->isChecked());
    QVERIFY(allText(fixture.window).contains(QStringLiteral("Paused · 0 changes pending")));
    fixture.fake->put("lock:new", "t", 60s);
    fixture.fake->put("lock:new", "t", 61s, LockEventKind::Renewed);
    QTRY_VERIFY(allText(fixture.window).contains(QStringLiteral("Paused · 1 changes pending")));
    fixture.fake->remove("lock:mine");
    QTRY_VERIFY(allText(fixture.window).contains(QStringLiteral("Paused · 2 changes pending")));
    // It still stands there, marked, and cannot be aimed at any more.
    QVERIFY(fixture.window.model()->isGhost(fixture.window.model()->rowOf(id)));
    QVERIFY(fixture.window.view()->selectedLocks().isEmpty());
    QVERIFY(!fixture.action(ActionId::ForceRelease)->isEnabled());
    QTest::keyClick(fixture.window.view(), Qt::Key_Space);
    QVERIFY(fixture.window.model()->rowOf(fixture.fake->lock("lock:new")->id) >= 0);
    QVERIFY(!allText(fixture.window).contains(QStringLiteral("Paused")));
}

void DeploymentTabTest::endedLocksAreShownUnlessHidden()
{
    WindowFixture fixture;
    fixture.fake->put("lock:mine", "t", 60s);
    QTRY_VERIFY(fixture.select("lock:mine"));
    const LockId id = fixture.window.view()->currentLock();
    const LockTableModel* model = fixture.window.model();
    ForceReleaseResult released;
    released.outcome = ReleaseOutcome::Released;
    released.target.key = "lock:mine";
    released.target.place.database = 0;
    Q_EMIT fixture.window.forceRelease()->finished({ released });
    fixture.fake->remove("lock:mine");
    QTRY_VERIFY(!model->record(id));
    const int row = model->rowOf(id);
    QVERIFY(model->isGhost(row));
    QCOMPARE(model->ending(row)->how, LockEnd::Forced);
    QVERIFY(!fixture.action(ActionId::ForceRelease)->isEnabled());
    QVERIFY(allText(fixture.window).contains(QStringLiteral("%1 locks").arg(model->totalCount())));
    QVERIFY(fixture.action(ActionId::ShowEnded)->isChecked());
    fixture.action(ActionId::ShowEnded)->trigger();
    QTRY_COMPARE(model->rowOf(id), -1);
    QVERIFY(fixture.settings.value(Setting::HideEnded).toBool());
    const DeploymentTab& next = *fixture.shell.openTab();
    QVERIFY(!next.registry().action(ActionId::ShowEnded)->isChecked());
}

void DeploymentTabTest::whyIsAnsweredInADialog()
{
    WindowFixture fixture;
    QVERIFY(!fixture.action(ActionId::Why)->isEnabled());
    QTRY_VERIFY(fixture.select("migrations:lock"));
    QVERIFY(QTest::qWaitForWindowActive(&fixture.window));
    const LockTableModel* model = fixture.window.model();
    const QModelIndex state = model->index(model->rowOf(fixture.window.view()->currentLock()), int(LockColumn::State));
    QVERIFY(state.data(Qt::ToolTipRole).toString().contains(QStringLiteral("has no TTL")));
    fixture.action(ActionId::ShowDetails)->setChecked(false);
    QTest::keyClick(fixture.window.view(), Qt::Key_I, Qt::ControlModifier);
    const auto* why = fixture.window.findChild<QDialog*>(QStringLiteral("whyDialog"));
    QVERIFY(why && why->isVisible());
    const QString reason = visibleText(*why);
    QVERIFY2(reason.contains(QStringLiteral("never expires")), qPrintable(reason));
    QVERIFY(reason.contains(QStringLiteral("confirmed the token and TTL")));
}

void DeploymentTabTest::theTableBeginsNearTheTop()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.model()->rowCount() > 0);
    const LockTableView* view = fixture.window.view();
    const QPoint top = view->viewport()->mapTo(&fixture.window, QPoint(0, view->rowViewportPosition(0)));
    QVERIFY2(top.y() - answerOf(fixture.window)->height() <= 130, qPrintable(QString::number(top.y())));
}

void DeploymentTabTest::stuckLocksAreOneClickAway()
{
    WindowFixture fixture;
    QTRY_VERIFY_WITH_TIMEOUT(problemRowOf(fixture.window, "migrations:lock"), 30'000);
    QTRY_COMPARE(fixture.window.model()->recordAt(0)->key, QByteArray("migrations:lock")); // first, too
    clickLine(problemRowOf(fixture.window, "migrations:lock"));
    QCOMPARE(fixture.window.details()->lock()->key, QByteArray("migrations:lock"));
}

void DeploymentTabTest::pagesAreMadeOnceAndEndWithTheWindow()
{
    QPointer<ServerPage> page;
    {
        WindowFixture fixture;
        fixture.action(ActionId::ShowServer)->trigger();
        page = fixture.window.findChild<ServerPage*>();
        QVERIFY(page && page->isVisible());
        page->close();
        QVERIFY(fixture.window.view()->isVisible());
        fixture.action(ActionId::ShowServer)->trigger();
        QVERIFY(page->isVisible());
        QCOMPARE(fixture.window.findChildren<ServerPage*>().size(), 1);
        // A dialog that ends when it is closed is made anew, even before it has gone.
        QTRY_VERIFY(fixture.action(ActionId::Acquire)->isEnabled());
        fixture.action(ActionId::Acquire)->trigger();
        auto* dialog = fixture.window.findChild<AcquireDialog*>();
        dialog->close();
        fixture.action(ActionId::Acquire)->trigger();
        QVERIFY(!dialog->isVisible());
        QTRY_COMPARE(fixture.window.findChildren<AcquireDialog*>().size(), 1);
        QVERIFY(fixture.window.findChild<AcquireDialog*>()->isVisible());
    }
    QVERIFY(!page);
}

} // namespace lockscope

QTEST_MAIN(lockscope::DeploymentTabTest)
#include "tst_deploymenttab.moc"
