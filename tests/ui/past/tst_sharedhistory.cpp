// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertcontrol.h"
#include "base/files/savefile.h"
#include "common/lockrequest.h"
#include "common/widgets/messagestrip.h"
#include "deployment/livedeployment.h"
#include "locktable/locktableview.h"
#include "past/recordingkeeper.h"
#include "past/recordingsign.h"
#include "story/storyview.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "tab/pagelist.h"
#include "tab/pastcontrol.h"
#include "trends/groupmetricsmodel.h"
#include "ui/onscreen.h"
#include "ui/tabinshell.h"
#include "ui/timelinerows.h"

#include <QLabel>
#include <QTest>
#include <QTreeWidget>

#define TRY_VERIFY_PATIENTLY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, 60'000)

using namespace lockscope;
using namespace Qt::StringLiterals;

/// A window with a shared recorder, against a real server.
class SharedHistoryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theWindowFollowsTheRecorderUntilItStops();
    void theWindowShowsWhatColleaguesDo();

private:
    static Result<std::unique_ptr<Deployment>> connectLive(const ConnectionChoice& chosen)
    {
        DeploymentOptions options;
        options.specs = chosen.masters();
        options.watch.receivesAnnouncements = true;
        return LiveDeployment::create(options);
    }
};

void SharedHistoryTest::theWindowFollowsTheRecorderUntilItStops()
{
    CliFixture cli(cliPath());
    qputenv("XDG_DATA_HOME", QFile::encodeName(cli.path(u"laptop"_s)));
    ConnectionChoice choice;
    choice.spec = parseConnectionUri(cli.uri()).value_or(ConnectionSpec());
    choice.recorder = cli.path(u"recorder.sock"_s);
    cli.ask({ "SET", "lock:before", "worker-1:4711", "EX", "600" });
    const auto recorder = cli.start({ u"record"_s, u"--alerts"_s, u"--share"_s, choice.recorder });
    TRY_VERIFY_PATIENTLY(cli.run({ u"history"_s, u"--recorder"_s, choice.recorder }).out.contains("lock:before"));
    cli.ask({ "DEL", "lock:before" });
    TRY_VERIFY_PATIENTLY(cli.run({ u"history"_s, u"--recorder"_s, choice.recorder }).out.contains("released"));

    Settings settings = Settings::inMemory();
    TabInShell host(&connectLive, settings);
    host.window.connectTo(choice);
    // The lock had ended before the window opened, so only the recorder knows its group.
    const GroupMetricsModel* pane = host.window.findChild<GroupMetricsModel*>();
    const auto wasHeld = [](const ActivityRow& row) { return row.group.firstKey == "lock:before"; };
    TRY_VERIFY_PATIENTLY(std::ranges::any_of(pane->rows(), wasHeld));
    sendLockRequest(*host.window.view(), LockRequest::Action::History, { .locks = {}, .pattern = "lock:*" });
    const auto isDrawn = [lanes = host.window.findChild<StoryView*>()](const QByteArray& key) {
        return std::ranges::count(lanes->chronicle().story, key, &StoryEvent::key) > 0;
    };
    TRY_VERIFY_PATIENTLY(isDrawn("lock:before"));
    cli.ask({ "SET", "lock:later", "worker-2:4712", "EX", "600" });
    TRY_VERIFY_PATIENTLY(isDrawn("lock:later"));

    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    AlertWatch& alerts = host.window.findChild<AlertControl*>()->watch();
    QVERIFY(alerts.addSilence({ u"lock:*"_s, nowMs, nowMs + 600'000, u"migration"_s, u"ops"_s }));
    TRY_VERIFY_PATIENTLY(cli.run({ u"alerts"_s }).err.contains("reason: migration"));

    const auto says = [&host](const QString& part) {
        return std::ranges::any_of(
            host.window.findChildren<QLabel*>(), [&part](const QLabel* label) { return label->text().contains(part); });
    };
    const auto* sign = host.shell.findChild<RecordingSign*>();
    QCOMPARE(sign->text(), u"Shared recorder");
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
    TRY_VERIFY_PATIENTLY(says(u"is unreachable"_s));
    QVERIFY(!host.window.past()->keeper().isShared());
    QCOMPARE(sign->text(), u"Recorder unavailable");
    TRY_VERIFY_PATIENTLY(alerts.remarks().lines.join(u' ').contains(u"shared recorder are unavailable"));
    keepPicture(host.shell, u"recorder-unavailable"_s);
    QVERIFY(alerts.addSilence({ u"lock:*"_s, nowMs, nowMs, {}, u"ops"_s }));
    QVERIFY(says(u"only to this computer"_s));
}

void SharedHistoryTest::theWindowShowsWhatColleaguesDo()
{
    CliFixture cli(cliPath());
    qputenv("XDG_DATA_HOME", QFile::encodeName(cli.path(u"laptop"_s)));
    ConnectionChoice choice;
    choice.spec = parseConnectionUri(cli.uri()).value_or(ConnectionSpec());
    choice.recorder = cli.path(u"recorder.sock"_s);
    BlockingClient waiter(cli.server().socketPath());
    waiter.run({ "HSET", "lock:billing", "8743c9c0-0795-4907-87fd-6c719a6b4586:1", "1" });
    waiter.run({ "RESTORE", "lock:billing", "600000", waiter.run({ "DUMP", "lock:billing" }).text, "REPLACE",
        "IDLETIME", "7200" });
    waiter.run({ "SUBSCRIBE", "redisson_lock__channel:{lock:billing}" });
    const QString rules = cli.path(u"service.conf"_s);
    QVERIFY(saveFile(rules, "[rule billing]\nfilter = lock:billing\nfor = 0s\nseverity = critical\n"));
    const auto recorder = cli.start({ u"record"_s, u"--alerts"_s, u"--rules"_s, rules, u"--share"_s, choice.recorder });
    const auto colleague = [&cli](const QString& line) { return cli.run(line.split(u' ')); };
    TRY_VERIFY_PATIENTLY(colleague(u"history --incidents"_s).out.contains("lock:billing"));

    Settings settings = Settings::inMemory();
    TabInShell host(&connectLive, settings);
    host.window.connectTo(choice);
    const AlertWatch& alerts = host.window.findChild<AlertControl*>()->watch();
    const auto first = [&alerts] { return alerts.notices().value(0); };
    TRY_VERIFY_PATIENTLY(first().rules.contains(u"billing") && first().state == NoticeState::Firing
        && first().locks.value(0).id.isValid());
    QVERIFY(first().evidence.endsWith(u"Reported by the shared recorder.") && first().held.size() == 1);
    QVERIFY2(first().diagnose.endsWith(u"--recorder " + choice.recorder), qPrintable(first().diagnose));
    QCOMPARE(alerts.firingCount(), 1);
    QCOMPARE(std::ranges::count(alerts.silenceableRules(), u"billing"_s, &AlertRule::name), 1);

    Q_EMIT host.window.findChild<AlertControl*>()->noticeWanted(first().id);
    keepPicture(host.shell, u"recorder-alerts"_s);
    const QWidget* page = host.window.pages().open(ActionId::ShowIncidents);
    const auto story = [page] { return allText(*page); };
    const auto hasReadIncident = [page] { return page->findChild<QWidget*>(u"visitIncident"_s)->isVisible(); };
    TRY_VERIFY_PATIENTLY(
        hasReadIncident() && story().contains(u"lock:billing") && story().contains(u"The alert “billing” fired."));

    QCOMPARE(findingRows(page->findChild<QTreeWidget*>(u"incidents"_s)).size(), 1); // with all of its alerts

    QCOMPARE(colleague(u"alerts silence lock:* --for 1h --reason migration"_s).status, 0);
    TRY_VERIFY_PATIENTLY(alerts.silences().value(0).reason == u"migration" && alerts.firingCount() == 0);

    QCOMPARE(colleague(u"force-release lock:billing --any-token --yes --reason INC-7"_s).status, 0);
    TRY_VERIFY_PATIENTLY(story().contains(u"Reason: INC-7") && story().contains(u"The incident ended."));
    TRY_VERIFY_PATIENTLY(findingRows(page->findChild<QTreeWidget*>(u"incidents"_s)).size() == 1);
    keepPicture(host.shell, u"recorder-announcement"_s);
    QVERIFY(host.window.past()->keeper().isShared());
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
}

QTEST_MAIN(SharedHistoryTest)
#include "tst_sharedhistory.moc"
