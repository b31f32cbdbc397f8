// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/tracerun.h"
#include "support/await.h"
#include "support/clusterfixture.h"
#include "support/deploymentfixture.h"
#include "support/sentinelfixture.h"
#include "support/sshfixture.h"
#include "support/testauthority.h"

#include <QTest>

using namespace lockscope;

namespace {

constexpr char heldToken[] = "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b";
constexpr char wantedToken[] = "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d";

QByteArrayList lockCommand(const QByteArray& key, const QByteArray& token)
{
    return { "SET", key, token, "NX", "PX", "300000" };
}

} // namespace

class TraceTopologiesTest : public QObject, DeploymentFixture {
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void requiresConsentAndRunsOneAtATime();
    void followsAHoldThatBeginsDuringTheLoadCheck();
    void seedsEachKeyOnce();
    void aRefusedTraceHasNoExactCount();
    void readsOtherDatabases();
    void clusterOverTls();
    void sentinel();
    void redlockWithAMasterDown();
    void ssh();

private:
    /// Runs `traffic` once MONITOR has started, and stops when a live report shows a waiter behind a known token.
    TraceReport traceUntilWaiter(
        const QList<ConnectionSpec>& specs, const std::function<void()>& traffic, const TraceScope& scope = {});
};

TraceReport TraceTopologiesTest::traceUntilWaiter(
    const QList<ConnectionSpec>& specs, const std::function<void()>& traffic, const TraceScope& scope)
{
    DeploymentOptions options;
    options.specs = specs;
    options.watchLocks = false;
    const std::unique_ptr<LiveDeployment> deployment = start(options);
    connect(deployment.get(), &Deployment::traceProgressed, this,
        [&traffic, live = deployment.get()](const TraceReport& report) {
            traffic();
            const TracedLock lock = report.locks.value(0);
            if (!lock.waiters.isEmpty() && lock.tokenIds.contains(traceTokenId(heldToken)))
                live->stopTrace(TraceStop::Cancelled);
        });
    TraceRequest request;
    request.scope = scope;
    request.duration = Milliseconds(30'000);
    request.hasConsent = true;
    return await(deployment->trace(request)).value_or(TraceReport());
}

void TraceTopologiesTest::requiresConsentAndRunsOneAtATime()
{
    std::unique_ptr<LiveDeployment> deployment = start({});
    TraceRequest request;
    request.duration = longestTraceDuration;
    QCOMPARE(await(deployment->trace(request)).error().kind, ErrorKind::Usage);
    QCOMPARE(await(deployment->preflightTrace(request))->nodes.size(), 1);
    QVERIFY(entries().isEmpty() && !ask({ "INFO", "commandstats" }).contains("cmdstat_monitor"));

    request.hasConsent = true;
    const QFuture<Result<TraceReport>> running = deployment->trace(request);
    QCOMPARE(await(deployment->trace(request)).error().kind, ErrorKind::Usage);
    QTRY_VERIFY_WITH_TIMEOUT(ask({ "CLIENT", "LIST" }).contains("flags=O"), 20'000);
    deployment.reset();
    QCOMPARE(await(running).error().kind, ErrorKind::Cancelled);
    QTRY_VERIFY_WITH_TIMEOUT(!ask({ "CLIENT", "LIST" }).contains("flags=O"), 20'000);
    QCOMPARE(entries().size(), 1);
    QCOMPARE(entries().constFirst().outcome, u"done");
}

void TraceTopologiesTest::followsAHoldThatBeginsDuringTheLoadCheck()
{
    const std::unique_ptr<LiveDeployment> deployment = start({});
    QVERIFY(await(deployment->completeSnapshot()).has_value());
    connect(deployment.get(), &Deployment::traceProgressed, this, [live = deployment.get()](const TraceReport& report) {
        if (report.find(0, "lock:a"))
            live->stopTrace(TraceStop::Cancelled);
    });

    TraceRequest request;
    request.duration = Milliseconds(20'000);
    request.hasConsent = true;
    const qsizetype clients = ask({ "CLIENT", "LIST" }).count('\n');
    const QFuture<Result<TraceReport>> running = deployment->trace(request);
    QVERIFY(QTest::qWaitFor([&] { return ask({ "CLIENT", "LIST" }).count('\n') > clients; }, leastPatienceMs));
    ask(lockCommand("lock:a", heldToken));

    const TraceReport report = await(running).value_or(TraceReport());
    QVERIFY(report.find(0, "lock:a"));
}

void TraceTopologiesTest::seedsEachKeyOnce()
{
    const auto seed = [](const char* key, qint32 database, quint64 tokenId) {
        return TraceSeed { key, database, KeyType::String, FamilyId::None, tokenId };
    };
    const std::vector<TraceSeed> seeds
        = updatedTraceSeeds({ seed("same", 0, 1), seed("ended", 0, 2), seed("changed", 0, 3) },
            { seed("same", 0, 1), seed("changed", 0, 4), seed("ended", 1, 5) });

    QList<quint64> tokens;
    for (const TraceSeed& one : seeds)
        tokens += one.tokenId;
    QCOMPARE(tokens, QList<quint64>({ 1, 4, 5, 2 }));
}

/// One master has shown a waiter before another master refuses MONITOR.
void TraceTopologiesTest::aRefusedTraceHasNoExactCount()
{
    TraceReport report;
    report.locks.emplace_back().waiterCount = 1;
    report.stalledKeys = report.locks;

    report.setStop(TraceStop::Cancelled, QStringLiteral("The trace was canceled."));
    QVERIFY(report.locks.constFirst().isWaiterCountExact);

    report.setStop(TraceStop::MonitorRefused, QStringLiteral("The server rejected MONITOR."));
    QVERIFY(!report.locks.constFirst().isWaiterCountExact);
    QVERIFY(!report.stalledKeys.constFirst().isWaiterCountExact);
}

void TraceTopologiesTest::readsOtherDatabases()
{
    ask({ "SELECT", "3" });
    ask(lockCommand("lock:a", heldToken));
    const TraceReport report = traceUntilWaiter({}, [this] { ask(lockCommand("lock:a", wantedToken)); });
    QCOMPARE(report.stop, TraceStop::Cancelled);
    QVERIFY(report.find(3, "lock:a"));
}

void TraceTopologiesTest::clusterOverTls()
{
    const TestAuthority authority;
    authority.issue(QStringLiteral("server"), QStringLiteral("IP:127.0.0.1"));
    ClusterFixture cluster(3, false, &authority);
    QVERIFY(cluster.waitUntilOk());
    TraceScope scope;
    scope.key = cluster.keyOn(2, "lock:");
    cluster.set(2, *scope.key, heldToken);
    const auto traffic = [&] { cluster.servers().run(2, lockCommand(*scope.key, wantedToken)); };
    const TraceReport one = traceUntilWaiter({ cluster.spec() }, traffic, scope);
    QCOMPARE(one.stop, TraceStop::Cancelled);
    QCOMPARE(one.nodes, QStringList(cluster.nameOf(2)));
    QVERIFY(!cluster.servers().run(0, { "INFO", "commandstats" }).text.contains("cmdstat_monitor"));

    const TraceReport all = traceUntilWaiter({ cluster.spec() }, traffic);
    QCOMPARE(all.nodes.size(), 3);
    QCOMPARE(all.locks.value(0).node, cluster.nameOf(2));
}

void TraceTopologiesTest::sentinel()
{
    SentinelFixture sentinels;
    QVERIFY(sentinels.waitUntilSettled());
    sentinels.servers().run(0, lockCommand("lock:a", heldToken));
    const TraceReport report = traceUntilWaiter(
        { sentinels.spec() }, [&] { sentinels.servers().run(0, lockCommand("lock:a", wantedToken)); });
    QCOMPARE(report.stop, TraceStop::Cancelled);
    QCOMPARE(report.nodes, QStringList(sentinels.servers().server(0).tcpSpec().endpoint().text()));
}

void TraceTopologiesTest::redlockWithAMasterDown()
{
    GroupFixture masters(3);
    masters.runAll(lockCommand("lock:a", heldToken));
    masters.server(2).kill();
    const TraceReport report = traceUntilWaiter(masters.specs(), [&] {
        for (const int master : { 0, 1 })
            masters.run(master, lockCommand("lock:a", wantedToken));
    });
    QCOMPARE(report.stop, TraceStop::Cancelled);
    QCOMPARE(report.locks.size(), 1);
    QCOMPARE(report.locks.first().waiters.size(), 1);
    QCOMPARE(report.nodes.size(), 2);
    QVERIFY(report.notes.join(u' ').contains(masters.server(2).socketPath()));
}

void TraceTopologiesTest::ssh()
{
    if (!SshFixture::isPossible())
        QSKIP("sshd is not installed");
    const SshFixture bastion;
    GroupFixture servers(1, { true, {}, {} });
    servers.run(0, lockCommand("lock:a", heldToken));
    const quint16 port = servers.server(0).port();
    const TraceReport report
        = traceUntilWaiter({ *parseConnectionUri(QStringLiteral("redis://127.0.0.1:%1?ssh=bastion").arg(port)) },
            [&] { servers.run(0, lockCommand("lock:a", wantedToken)); });
    QCOMPARE(report.stop, TraceStop::Cancelled);
    QVERIFY(bastion.hasLedTo(port));
    QTRY_VERIFY_WITH_TIMEOUT(!servers.run(0, { "CLIENT", "LIST" }).text.contains("flags=O"), 20'000);
}

QTEST_GUILESS_MAIN(TraceTopologiesTest)
#include "tst_tracetopologies.moc"
