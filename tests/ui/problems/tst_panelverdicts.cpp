// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/translations.h"
#include "common/sessiontrace.h"
#include "deployment/problemwatch.h"
#include "locktable/trendsampler.h"
#include "operations/forcereleasecontroller.h"
#include "problems/diagnosequestion.h"
#include "story/storypage.h"
#include "story/storyview.h"
#include "support/buildpaths.h"
#include "support/tracefixture.h"
#include "ui/cuttext.h"
#include "ui/listrows.h"
#include "ui/onscreen.h"
#include "ui/problems/visiblenames.h"
#include "ui/renewedrelease.h"
#include "ui/shell/shellfixture.h"
#include "ui/tabinshell.h"

#include <QApplication>
#include <QLineEdit>
#include <QRegularExpression>
#include <QStatusBar>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

constexpr int verdictPatience = 60'000;

} // namespace

/// What the problem panel says of different servers. Each function has its own server and window.
class PanelVerdictsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void aHealthyServerIsOneLine();
    void anOldSilentHoldIsALead();
    void theWindowKnowsTheAgeThatACommandSaw();
    void onlyAStuckLockOffersARelease();
    void theDemoDiagnosesItself();
};

void PanelVerdictsTest::initTestCase()
{
    installTranslations(*qApp, QLocale(QLocale::English)); // for the plurals in the manual's pictures
    applyTheme(ThemeMode::Light);
}

void PanelVerdictsTest::aHealthyServerIsOneLine()
{
    CliFixture cli(cliPath());
    cli.ask({ "SET", "lock:orders:1", "7f9c2ba4e88f827d616045507605853e", "PX", "600000" });
    const ShellFixture window;
    const DeploymentTab* tab = window.shell->openAddress({ cli.server().spec() });
    QTRY_COMPARE_WITH_TIMEOUT(tab->model()->rowCount(), 1, verdictPatience);
    const AnswerLine* panel = answerOf(*tab);
    QTRY_VERIFY2_WITH_TIMEOUT(namesIn(*panel).contains(u"Checking…"), qPrintable(namesIn(*panel)), verdictPatience);
    QVERIFY(panel->height() < 3 * panel->fontMetrics().height());
    keepPicture(*window.shell, u"problems-none"_s);

    // Without a trace, the Overview cannot know that there is no deadlock.
    QTRY_COMPARE_WITH_TIMEOUT(tab->summary().health, TabHealth::Live, verdictPatience);
    QVERIFY(tab->summary().tally.state != ProblemTally::State::Complete && panel->tone() == Tone::Neutral);
    tab->findChild<DiagnoseQuestion*>()->diagnoseNow();
    auto* trace = tab->findChild<TraceFlow*>();
    QTRY_VERIFY_WITH_TIMEOUT(trace->report() && trace->report()->durationMs > 2000, verdictPatience);
    QVERIFY(trace->request().duration == std::chrono::seconds(70));
    trace->finishEarly();
    QTRY_COMPARE_WITH_TIMEOUT(tab->summary().tally.state, ProblemTally::State::Complete, verdictPatience);
    QVERIFY2(panel->accessibleName().startsWith(u"No problems found"), qPrintable(panel->accessibleName()));
    QCOMPARE(panel->tone(), Tone::Positive);
}

void PanelVerdictsTest::anOldSilentHoldIsALead()
{
    TraceFixture server(cliPath());
    server.client.run({ "SET", "lock:cron:export", "7f9c2ba4e88f827d616045507605853e" });
    const QByteArray dump = server.client.run({ "DUMP", "lock:cron:export" }).text;
    server.client.run({ "RESTORE", "lock:cron:export", "64800000", dump, "REPLACE", "IDLETIME", "10800" });
    const ShellFixture window;
    const DeploymentTab* tab = window.shell->openAddress({ server.server->spec() });
    QTRY_VERIFY2_WITH_TIMEOUT(
        spokenProblems(*tab).contains(QRegularExpression(u"Worth checking\nlock:cron:export\n.*\nheld ≥ 3 h"_s)),
        qPrintable(spokenProblems(*tab)), verdictPatience);
    QVERIFY(!namesIn(*tab).contains(u"No problems found"));
    keepPicture(*window.shell, u"problems-lead"_s);

    const QByteArray longKey = "lock:" + QByteArray(400, 'w');
    TraceFixture unread(cliPath()); // a watch resets the idle time
    unread.client.run({ "RESTORE", longKey, "64800000", dump, "IDLETIME", "20000" });
    const ShellFixture small;
    small.shell->resize(800, 480);
    tab = small.shell->openAddress({ unread.server->spec() });
    QTRY_VERIFY2_WITH_TIMEOUT(
        spokenProblems(*tab).contains(u"Worth checking\nlock:www"), qPrintable(spokenProblems(*tab)), verdictPatience);
    keepPicture(*small.shell, u"problems-lead-small"_s);
}

void PanelVerdictsTest::theWindowKnowsTheAgeThatACommandSaw()
{
    TraceFixture server(cliPath());
    server.client.run({ "SET", "lock:cron:export", "7f9c2ba4e88f827d616045507605853e" });
    const QByteArray dump = server.client.run({ "DUMP", "lock:cron:export" }).text;
    server.client.run({ "RESTORE", "lock:cron:export", "64800000", dump, "REPLACE", "IDLETIME", "10900" });
    const ShellFixture window;
    server.cli.setEnvironment(u"XDG_DATA_HOME"_s, qEnvironmentVariable("XDG_DATA_HOME"));
    QCOMPARE(server.cli.run({ u"list"_s }).status, 0);
    server.client.run({ "SET", "lock:cron:export", "another", "NX" }); // a refusal resets the idle time
    const DeploymentTab* tab = window.shell->openAddress({ server.server->tcpSpec() });
    QTRY_VERIFY2_WITH_TIMEOUT(
        spokenProblems(*tab).contains(u"held ≥ 3 h"), qPrintable(spokenProblems(*tab)), verdictPatience);
}

void PanelVerdictsTest::onlyAStuckLockOffersARelease()
{
    TraceFixture server(cliPath(), { u"--min-replicas-to-write"_s, u"1"_s });
    const ShellFixture window;
    const DeploymentTab* tab = window.shell->openAddress({ server.server->spec() });
    QTRY_VERIFY_WITH_TIMEOUT(problemRowOf(*tab, ProblemKind::Failing), verdictPatience);
    const ProblemLine* failing = problemRowOf(*tab, ProblemKind::Failing);
    QVERIFY(spokenText(failing).contains(u"refuses writes"));
    QVERIFY(!failing->cells().offersDiagnose);
}

void PanelVerdictsTest::theDemoDiagnosesItself()
{
    const QTemporaryDir folder;
    qputenv("XDG_DATA_HOME", QFile::encodeName(folder.filePath(u"data"_s)));
    qputenv("LOCKSCOPE_ALERTS_FILE", QFile::encodeName(folder.filePath(u"alerts.conf"_s)));
    Settings settings = Settings::inMemory();
    TabInShell host(
        [&folder](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
            DeploymentOptions options;
            options.specs = choice.masters();
            options.auditFile = folder.filePath(u"audit.sqlite"_s);
            options.hasWindow = true;
            WatchSession::configure(options.watch);
            return LiveDeployment::create(options).transform(
                [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
        },
        settings);
    host.window.connectTo({ *parseConnectionUri(u"sandbox:?workload=demo"_s), false, {} });
    const auto says = [&host](QStringView text) {
        return spokenText(problemRowOf(host.window, ProblemKind::Deadlock)).contains(text);
    };
    QTRY_VERIFY_WITH_TIMEOUT(says(u"transfer-a") && says(u"transfer-b"), verdictPatience);
    QVERIFY(allText(*host.window.statusBar()).contains(u"The clients are simulated"));
    // It has the name of its option and its command everywhere.
    const QString names
        = allText(host.shell) + host.shell.windowTitle() + host.window.registry().action(ActionId::TrySandbox)->text();
    QVERIFY2(names.contains(u"SANDBOX") && !names.contains(u"demo", Qt::CaseInsensitive), qPrintable(names));
    QCOMPARE(host.window.summary().name, u"Sandbox"_s);
    // Besides the job that runs twice, everything else is healthy.
    const ProblemReport& report = host.window.findChild<ProblemWatch*>()->diagnosis();
    const auto isOfJob = [](const Problem& problem) { return problem.keys.contains("lock:cron:monthlyReport"); };
    QTRY_VERIFY_WITH_TIMEOUT(std::ranges::any_of(report.problems, isOfJob), 3 * verdictPatience); // once a minute
    // The demo's random traffic can keep a verdict open until the diagnosis has used all of its time.
    host.window.findChild<TraceFlow*>()->finishEarly();
    QTRY_COMPARE_WITH_TIMEOUT(host.window.findChild<TraceFlow*>()->step(), TraceFlow::Step::Idle, verdictPatience);
    const auto isCurrentOfJob = [&isOfJob](const Problem& problem) { return problem.isCurrent() && isOfJob(problem); };
    QTRY_COMPARE_WITH_TIMEOUT(host.window.summary().tally.problems,
        1 + std::ranges::count_if(report.problems, isCurrentOfJob), verdictPatience);
    const LockTrends& trends = host.window.findChild<TrendSampler*>()->trends();
    QVERIFY(std::ranges::count(trends.groups(), Urgency::None, &GroupTrend::urgency) >= 8);
    QVERIFY(trends.currentRate().value_or(0) > 1);
    if (!qEnvironmentVariableIsEmpty("LOCKSCOPE_SCREENS_DIR"))
        QTRY_VERIFY_WITH_TIMEOUT(trends.totals().size() >= 115, 3 * verdictPatience);
    for (const GroupTrend& group : trends.groups()) {
        QVERIFY2(group.name().startsWith("lock:account:") || group.name() == "lock:cron:monthlyReport"
                || group.urgency < Urgency::Warning,
            group.name().constData());
    }
    keepPicture(host.shell, u"lockscope-light"_s); // the README's picture
    QVERIFY(triggerRowAction(host.window, problemRowOf(host.window, ProblemKind::Deadlock), u"History"_s));
    const QWidget* trace = host.window.findChild<StoryPage*>();
    QTRY_VERIFY(trace->findChild<StoryView*>()->isVisible());
    QTRY_VERIFY_WITH_TIMEOUT(namesIn(*trace).contains(u"transfer-a"), verdictPatience);
    QCoreApplication::processEvents(); // the page is laid out
    keepPicture(host.shell, u"trace"_s); // the manual's picture

    // The port that gave the clients their addresses is closed, and suggested commands need no password.
    BlockingClient client(host.window.status().nodeName(0));
    QVERIFY(client.run({ "INFO", "server" }).text.contains("tcp_port:0\r"));

    // The release of one lock resolves the demo's deadlock. Its holder cannot renew it.
    host.window.pages().open(ActionId::FocusTable);
    clickLine(problemRowOf(host.window, ProblemKind::Deadlock));
    QCOMPARE(host.window.view()->selectedLocks().size(), 2);
    host.shell.findChild<QToolButton*>(u"forceReleaseTool"_s)->click();
    ForceReleaseDialog* release = host.window.forceRelease()->dialog();
    QVERIFY(release);
    QTRY_VERIFY_WITH_TIMEOUT(release->review().at(0).impact, verdictPatience);
    QTRY_VERIFY2(cutTextsIn(*release).isEmpty(), qPrintable(cutTextsIn(*release).join(u'\n')));
    const QByteArray released = release->review().at(0).seen.key;
    release->findChild<QLineEdit*>()->setText(u"break the deadlock"_s);
    QVERIFY(releaseRenewedHold(release, verdictPatience));

    // The other side must not be the target of the next release.
    for (const LockRecord& lock : host.window.view()->selectedLocks())
        QCOMPARE(lock.key, released);
    QTRY_COMPARE_WITH_TIMEOUT(
        client.run({ "EXISTS", "lock:account:alice", "lock:account:bob" }).number, 0, verdictPatience);
}

} // namespace lockscope

QTEST_MAIN(lockscope::PanelVerdictsTest)
#include "tst_panelverdicts.moc"
