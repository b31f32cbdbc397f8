// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditlog.h"
#include "deployment/livedeployment.h"
#include "support/await.h"
#include "support/clusterfixture.h"
#include "support/testsupport.h"

#include <QTemporaryDir>

using namespace lockscope;
using namespace std::chrono_literals;

/// Operations on locks whose slot is being moved, to a master that has no slots yet.
class MovingSlotsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void everyOperationFindsAKeyOnItsWay_data();
    void everyOperationFindsAKeyOnItsWay();
    void anAcquireOutlastsOtherMoves();
    void whatIsTriedAgainCanBeCancelled();

private:
    /// Whether the deployment has read the whole map anew.
    bool waitForMap();
    int slotQuestions();

    static constexpr int target = 2; // nobody has made it a replica
    static constexpr int patience = leastPatienceMs;
    QTemporaryDir m_folder;
    std::unique_ptr<ClusterFixture> m_cluster;
    std::unique_ptr<LiveDeployment> m_deployment;
};

void MovingSlotsTest::initTestCase()
{
    m_cluster = std::make_unique<ClusterFixture>(2, true);
    for (int node = 0; node < m_cluster->servers().serverCount(); ++node) {
        const auto isIn = [&] {
            const QByteArray info = m_cluster->servers().run(node, { "CLUSTER", "INFO" }).text;
            return info.contains("cluster_state:ok") && info.contains("cluster_known_nodes:4\r");
        };
        QTRY_VERIFY_WITH_TIMEOUT(isIn(), patience);
    }
}

void MovingSlotsTest::init()
{
    DeploymentOptions options;
    options.specs = { m_cluster->spec() };
    options.watchLocks = false;
    options.auditFile = m_folder.filePath(QStringLiteral("audit.sqlite"));
    auto made = LiveDeployment::create(options);
    VERIFY_RESULT(made);
    m_deployment = std::move(*made);
    m_deployment->start();
}

int MovingSlotsTest::slotQuestions()
{
    int calls = 0;
    for (const int node : { 0, 1, target }) {
        const QByteArray stats = m_cluster->servers().run(node, { "INFO", "commandstats" }).text;
        const QByteArray name = "cmdstat_cluster|slots:calls=";
        const qsizetype at = stats.indexOf(name);
        if (at >= 0)
            calls += stats.mid(at + name.size(), stats.indexOf(',', at) - at - name.size()).toInt();
    }
    return calls;
}

bool MovingSlotsTest::waitForMap()
{
    // The answer to the next question may have been on its way already.
    const int wanted = slotQuestions() + 3;
    return QTest::qWaitFor([&] { return slotQuestions() >= wanted; }, patience);
}

void MovingSlotsTest::everyOperationFindsAKeyOnItsWay_data()
{
    QTest::addColumn<QByteArray>("endpoints");
    QTest::newRow("by address") << QByteArray("ip");
    QTest::newRow("by a name that nobody has given") << QByteArray("hostname");
}

void MovingSlotsTest::everyOperationFindsAKeyOnItsWay()
{
    QFETCH(QByteArray, endpoints);
    GroupFixture& servers = m_cluster->servers();
    servers.runAll({ "CONFIG", "SET", "cluster-preferred-endpoint-type", endpoints });
    const QByteArray key = m_cluster->keyOn(0, "lock:" + endpoints);
    const int slot = clusterSlotOf(key);
    m_cluster->set(0, key, "theirs");
    m_cluster->beginMove(slot, 0, target);
    m_cluster->moveKeys(slot, 0, target);
    servers.run(target, { "SCRIPT", "FLUSH" });
    QCOMPARE(servers.run(0, { "GET", key }).text.first(4), QByteArray("ASK "));

    const Result<LockInspection> seen = await(m_deployment->inspect({ key }));
    VERIFY_RESULT(seen);
    QCOMPARE(seen->token, QByteArray("theirs"));
    ValueRequest value;
    value.key = key;
    value.sizeOnly = false;
    const Result<ValuePage> page = await(m_deployment->readValue(value));
    VERIFY_RESULT(page);
    QCOMPARE(page->bytes, QByteArray("theirs"));
    const Result<ReleaseImpact> impact = await(m_deployment->assess({ key }));
    VERIFY_RESULT(impact);
    QVERIFY(impact->seen.exists);
    VERIFY_RESULT(await(m_deployment->extend({ key, "theirs", 90s })));

    ForceReleaseRequest force;
    force.reason = QStringLiteral("test");
    force.targets = { { key, FamilyId::None, "theirs" } };
    const auto results = await(m_deployment->forceRelease(force));
    VERIFY_RESULT(results);
    QCOMPARE(results->first().outcome, ReleaseOutcome::Released);
    const auto entries = AuditLog(m_folder.filePath(QStringLiteral("audit.sqlite"))).entries({});
    VERIFY_RESULT(entries);
    QCOMPARE(entries->last().oldValueState, OldValueState::Kept);

    AcquireRequest request;
    request.key = key;
    const Result<AcquireGrant> grant = await(m_deployment->acquire(request));
    VERIFY_RESULT(grant);
    VERIFY_RESULT(await(m_deployment->release({ key, grant->token })));
    m_cluster->finishMove(slot, 0);
}

void MovingSlotsTest::anAcquireOutlastsOtherMoves()
{
    GroupFixture& servers = m_cluster->servers();
    const QByteArray key = m_cluster->keyOn(0, "lock:paused");
    m_cluster->beginMove(clusterSlotOf(key), 0, target);
    servers.run(target, { "CLIENT", "PAUSE", "60000", "WRITE" });
    AcquireRequest request;
    request.key = key;
    QFuture<Result<AcquireGrant>> taken = m_deployment->acquire(request);
    QTRY_VERIFY_WITH_TIMEOUT(servers.run(target, { "INFO", "clients" }).text.contains("blocked_clients:1\r"), patience);
    const int other = clusterSlotOf(m_cluster->keyOn(0, "other"));
    // Not the one that pauses: for Valkey this is a write.
    for (const int node : { 1, 0 })
        servers.run(node, { "CLUSTER", "SETSLOT", QByteArray::number(other), "NODE", m_cluster->idOf(1) });
    QVERIFY(waitForMap());
    servers.run(target, { "CLIENT", "UNPAUSE" });
    VERIFY_RESULT(await(std::move(taken)));
    m_cluster->finishMove(other, 0);
    m_cluster->finishMove(clusterSlotOf(key), 0);
}

void MovingSlotsTest::whatIsTriedAgainCanBeCancelled()
{
    // Nobody serves its slot.
    const QByteArray key = m_cluster->keyOn(0, "lock:nowhere");
    const QByteArray slot = QByteArray::number(clusterSlotOf(key));
    m_cluster->servers().runAll({ "CLUSTER", "DELSLOTS", slot });
    AcquireRequest request;
    request.key = key;
    request.wait = 600s;
    QFuture<Result<AcquireGrant>> taken = m_deployment->acquire(request);
    QVERIFY(waitForMap());
    QVERIFY(!taken.isFinished());
    m_deployment->cancelPending();
    QCOMPARE(await(std::move(taken)).error().kind, ErrorKind::Cancelled);
}

QTEST_GUILESS_MAIN(MovingSlotsTest)
#include "tst_movingslots.moc"
