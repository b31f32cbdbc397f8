// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/stressrun.h"
#include "redis/serverfacts.h"
#include "support/clusterfixture.h"
#include "support/sentinelfixture.h"
#include "support/testsupport.h"

using namespace lockscope;

static constexpr int patience = 200'000;
/// For every limit that only a stalled machine would reach, so that load can delay a test but not change its result.
static constexpr Milliseconds neverReached(2 * patience);
static constexpr int lockCount = 12;

static StressConfig configFor(const ConnectionSpec& spec, const char* strategy)
{
    StressConfig config;
    config.servers = { spec };
    config.strategy = strategy;
    config.clients = 16;
    config.keys = lockCount;
    config.runsChecks = false;
    config.ttl = neverReached;
    config.wait = neverReached;
    config.timeout = Milliseconds(60'000);
    config.hold = { Milliseconds(0), Milliseconds(2) };
    config.retry = { Milliseconds(2), Milliseconds(10) };
    config.duration = neverReached;
    config.seed = 7;
    return config;
}

/// Runs to the end; `step` is called again and again meanwhile. Null after a failure.
static std::shared_ptr<const StressReport> runWith(
    const StressConfig& config, const std::function<void(StressRun&)>& step = {})
{
    Result<std::unique_ptr<StressRun>> made = StressRun::create(config);
    if (!made) {
        qWarning("%s", qPrintable(errorMessage(made.error())));
        return nullptr;
    }
    StressRun& run = **made;
    run.start();
    const auto isOver = [&] {
        if (step && run.progress() && run.progress()->counters.sections > 0)
            step(run);
        return run.result().has_value();
    };
    if (!QTest::qWaitFor(isOver, patience)) {
        const auto progress = run.progress();
        qWarning("not over: %llu sections, %llu errors, %d hold, %d wait, %zu faults", progress->counters.sections,
            progress->counters.errors, progress->holding, progress->waiting, progress->faults.size());
        return nullptr;
    }
    if (!*run.result())
        qWarning("%s", qPrintable(errorMessage(run.result()->error())));
    return run.result()->value_or(nullptr);
}

static bool hasHeld(const StressReport& report)
{
    for (const Violation& violation : report.violations)
        qWarning("%s %s", violationName(violation.kind).data(), causeName(violation.cause).data());
    if (!report.linearizability.counterExample.isEmpty())
        qWarning("%s", qPrintable(report.linearizability.counterExample.join(QLatin1Char('\n'))));
    return report.violationCount() == 0;
}

/// The lab in a real cluster and behind real Sentinels.
class StressTopologiesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void inAClusterWhileSlotsMove_data();
    void inAClusterWhileSlotsMove();
    void inAClusterTheBrokenIsCaught();
    void inAClusterLinksAreHarmed();
    void inAClusterAReplicaTakesOver();
    void behindSentinel();
};

static ClusterFixture& cluster()
{
    static ClusterFixture fixture(3, false);
    return fixture;
}

static void configureAll(ClusterFixture& fixture, const QByteArray& setting, const QByteArray& value)
{
    for (int node = 0; node < fixture.servers().serverCount(); ++node)
        QCOMPARE(fixture.servers().run(node, { "CONFIG", "SET", setting, value }).text, QByteArray("OK"));
}

static void setDownAfter(SentinelFixture& fixture, Milliseconds time)
{
    const QByteArray command = "SENTINEL SET mymaster down-after-milliseconds " + QByteArray::number(time.count());
    for (int sentinel = 0; sentinel < 3; ++sentinel)
        QVERIFY(fixture.ask(sentinel, command).contains("OK"));
}

/// Gives the slots of the lab's locks to the next master, one after the other.
class SlotMover {
public:
    void moveNext()
    {
        if (!isAgreed())
            return;
        const QByteArray tag = QByteArray::number(m_moves % lockCount);
        const int slot = clusterSlotOf(tag);
        const int from = (cluster().ownerOf(tag) + m_moves / lockCount) % 3;
        const int to = (from + 1) % 3;
        m_hasLostSlot = m_hasLostSlot || isRedirected(from, tag);
        cluster().beginMove(slot, from, to);
        cluster().moveKeys(slot, from, to);
        cluster().finishMove(slot, to);
        ++m_moves;
    }
    /// For the next test each slot has to be where it was.
    [[nodiscard]] bool bringHome()
    {
        const auto isHome = [this] {
            if (m_moves % (3 * lockCount) != 0)
                moveNext();
            return m_moves % (3 * lockCount) == 0;
        };
        return QTest::qWaitFor(isHome, patience);
    }
    [[nodiscard]] int moves() const { return m_moves; }
    /// Whether a master has lost a slot after receiving it, which deletes the slot's keys. Redis does this on an
    /// overloaded host if moves follow each other within milliseconds. Call after bringHome().
    [[nodiscard]] bool hasLostSlot() const
    {
        for (int lock = 0; lock < lockCount; ++lock) {
            const QByteArray tag = QByteArray::number(lock);
            if (isRedirected(cluster().ownerOf(tag), tag))
                return true;
        }
        return m_hasLostSlot;
    }

private:
    [[nodiscard]] static bool isRedirected(int node, const QByteArray& key)
    {
        return cluster().servers().run(node, { "EXISTS", key }).text.contains("MOVED");
    }

    /// Each move makes an epoch. Before all know it, another master may claim the same one, and the slot loses its
    /// keys.
    [[nodiscard]] static bool isAgreed()
    {
        const auto epochOf = [](int node) {
            return infoField(cluster().servers().run(node, { "CLUSTER", "INFO" }).text, "cluster_current_epoch");
        };
        return epochOf(0) == epochOf(1) && epochOf(1) == epochOf(2);
    }

    int m_moves = 0;
    bool m_hasLostSlot = false;
};

/// Stops the run once it has completed `sections`, and every lock's slot has moved.
static std::shared_ptr<const StressReport> runWhileSlotsMove(
    const StressConfig& config, SlotMover& mover, quint64 sections)
{
    bool isStopped = false;
    return runWith(config, [&](StressRun& run) {
        if (isStopped)
            return;
        mover.moveNext();
        isStopped = run.progress()->counters.sections >= sections && mover.moves() >= lockCount;
        if (isStopped)
            run.stop();
    });
}

void StressTopologiesTest::initTestCase()
{
    QVERIFY(cluster().waitUntilOk());
    configureAll(cluster(), "cluster-node-timeout", QByteArray::number(neverReached.count()));
}

void StressTopologiesTest::inAClusterWhileSlotsMove_data()
{
    QTest::addColumn<QByteArray>("strategy");
    for (const char* strategy : { "set-nx", "fenced", "redisson", "fair" }) // one key, two, a message, both
        QTest::newRow(strategy) << QByteArray(strategy);
}

void StressTopologiesTest::inAClusterWhileSlotsMove()
{
    QFETCH(QByteArray, strategy);
    QVERIFY(cluster().waitUntilOk());
    StressConfig config = configFor(cluster().spec(), strategy.constData());
    SlotMover mover;
    const auto report = runWhileSlotsMove(config, mover, 4000);
    QVERIFY(report);
    QVERIFY(mover.bringHome());
    // Decided by the cluster's state alone, whatever the report says.
    if (mover.hasLostSlot())
        QSKIP("the cluster itself lost a slot and its locks");
    QVERIFY(hasHeld(*report));
    QCOMPARE(report->counters.timeouts, quint64(0));
    QCOMPARE(report->counters.errors, quint64(0));
    QCOMPARE(report->keysLeft, qint64(0));
    QCOMPARE(report->servers.size(), 3);
    for (int i = 0; i < 3; ++i) {
        QCOMPARE(report->servers.at(i).value(QStringLiteral("topology")), QStringLiteral("cluster"));
        QCOMPARE(report->servers.at(i).value(QStringLiteral("endpoint")), cluster().nameOf(i));
        QCOMPARE(cluster().servers().run(i, { "DBSIZE" }).number, qint64(0));
    }
}

void StressTopologiesTest::inAClusterTheBrokenIsCaught()
{
    QVERIFY(cluster().waitUntilOk());
    const auto report
        = runWith(configFor(cluster().spec(), "unsafe-ignore-reply"), [isStopped = false](StressRun& run) mutable {
              if (run.progress()->oracle.violations() > 0 && !std::exchange(isStopped, true))
                  run.stop();
          });
    QVERIFY(report);
    QVERIFY(report->violationCount() > 0);
    QCOMPARE(report->keysLeft, qint64(0));
}

// By a proxy before each master, also when an answer leads from one to the other.
void StressTopologiesTest::inAClusterLinksAreHarmed()
{
    QVERIFY(cluster().waitUntilOk());
    StressConfig config = configFor(cluster().spec(), "set-nx");
    config.sections = 1000;
    config.ttl = Milliseconds(3000); // a lock whose answers are all lost stays as long
    config.timeout = StressConfig().timeout;
    for (const char* fault : { "cut:at=100ms,for=200ms,node=1", "kill-connection:at=50ms,every=100ms" })
        config.faults.append(parseFault(fault).value());
    SlotMover mover;
    const auto report = runWith(config, [&](const StressRun&) { mover.moveNext(); });
    QVERIFY(report);
    QVERIFY(mover.bringHome());
    if (mover.hasLostSlot())
        QSKIP("the cluster itself lost a slot and its locks");
    QVERIFY(hasHeld(*report));
    QCOMPARE(report->counters.sections, quint64(config.sections));
    QCOMPARE(report->keysLeft, qint64(0));
    config.faults = { parseFault("cut:node=3").value() };
    QVERIFY(!runWith(config)); // there are three
}

void StressTopologiesTest::inAClusterAReplicaTakesOver()
{
    ClusterFixture fixture(3, true);
    QVERIFY(fixture.waitUntilOk());
    // Only the killed master is replaced, however late the nodes hear from each other.
    configureAll(fixture, "cluster-replica-validity-factor", "0");
    configureAll(fixture, "cluster-replica-no-failover", "yes");
    fixture.servers().run(5, { "CONFIG", "SET", "cluster-replica-no-failover", "no" });

    StressConfig config = configFor(fixture.spec(), "set-nx");
    config.ttl = Milliseconds(20'000); // the replica may inherit locks whose release failed
    bool isKilled = false;
    const auto report = runWith(config, [&](StressRun& run) {
        const auto& faults = run.progress()->faults;
        if (!std::exchange(isKilled, true))
            fixture.servers().server(2).kill();
        else if (!faults.empty() && faults.front().recovered >= 0)
            run.stop();
    });
    QVERIFY(report);
    QCOMPARE(report->faults.size(), size_t(1));
    QCOMPARE(report->faults.front().text, "failover:node=2,to=" + fixture.nameOf(5).toUtf8());
    QCOMPARE(report->keysLeft, qint64(0));
    for (const int master : { 0, 1, 5 })
        QCOMPARE(fixture.servers().run(master, { "DBSIZE" }).number, qint64(0));
}

void StressTopologiesTest::behindSentinel()
{
    SentinelFixture fixture;
    QVERIFY(fixture.waitUntilSettled());
    setDownAfter(fixture, neverReached);
    StressConfig config = configFor(fixture.spec(), "redisson");
    config.sections = 3000;
    const auto sound = runWith(config);
    QVERIFY(sound);
    QVERIFY(hasHeld(*sound));
    QCOMPARE(sound->counters.errors, quint64(0));
    QCOMPARE(sound->keysLeft, qint64(0));
    QCOMPARE(sound->servers.first().value(QStringLiteral("topology")), QStringLiteral("sentinel"));

    // The replica has not got the locks when it takes over: they are given away again while their holders work.
    config.strategy = "set-nx";
    config.sections = 0;
    config.hold = { Milliseconds(patience), Milliseconds(patience) }; // however long the Sentinels take
    bool isKilled = false;
    const auto report = runWith(config, [&](StressRun& run) {
        const auto progress = run.progress();
        const qint64 replicated = isKilled ? 0 : fixture.servers().run(1, { "DBSIZE" }).number;
        if (!isKilled && progress->waiting > 0 && progress->holding > 0 && replicated == progress->holding) {
            isKilled = true;
            fixture.servers().run(1, { "CONFIG", "SET", "replica-read-only", "no" });
            fixture.servers().run(1, { "FLUSHALL" });
            fixture.servers().server(0).kill();
            setDownAfter(fixture, Milliseconds(600));
        } else if (progress->oracle.overlaps > 0) {
            run.stop();
        }
    });
    QVERIFY(report);
    QVERIFY(report->oracle.overlaps > 0);
    QCOMPARE(causeName(report->violations.front().cause), causeName(ViolationCause::ServerLostData));
    QCOMPARE(report->faults.size(), size_t(1));
    const QString master = QStringLiteral("127.0.0.1:%1").arg(fixture.servers().server(1).port());
    QCOMPARE(report->faults.front().text, "failover:node=0,to=" + master.toUtf8());
    QCOMPARE(report->servers.first().value(QStringLiteral("endpoint")), master);
    QCOMPARE(report->keysLeft, qint64(0));
    QCOMPARE(fixture.servers().run(1, { "DBSIZE" }).number, qint64(0));
}

QTEST_GUILESS_MAIN(StressTopologiesTest)
#include "tst_stresstopologies.moc"
