// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyregistry.h"
#include "operations/lease/ownlease.h"
#include "operations/model/leftovernote.h"
#include "operations/restore/formerservers.h"
#include "support/await.h"
#include "support/clusterfixture.h"
#include "support/commandproxy.h"
#include "support/deploymentfixture.h"
#include "support/sentinelfixture.h"
#include "support/tcpproxy.h"
#include "support/testsupport.h"

#include <QSignalSpy>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int patienceMs = 60'000;
constexpr const char* redissonThread = "6f1c1b1e-3c1a-4a57-9a52-0f0f7b0b8a11:41";

/// A state is `free`, or a token and its TTL: `forever`, `long` (an hour) or `short` (ten minutes).
struct WriteKind {
    const char* name;
    const char* before;
    const char* after;
    const char* afterFailover; ///< the result if the new master has missed the write
    LockAct act = LockAct::Release;

    [[nodiscard]] QByteArray key() const { return QByteArray("lock:").append(name); }
    [[nodiscard]] bool is(const char* other) const { return qstrcmp(name, other) == 0; }
};
constexpr WriteKind writeKinds[] = {
    { "acquire", "free", "web-1:11 long", "success" },
    { "extend", "web-1:11 short", "web-1:11 long", "success" },
    { "release", "web-1:11 long", "free", "success" },
    { "cleanup", "web-1:11 long", "free", "success" },
    { "force-release", "web-1:11 long", "free", "unknown" },
    { "shorten", "web-1:11 long", "web-1:11 short", "unknown", LockAct::Shorten },
    { "add-ttl", "web-1:11 forever", "web-1:11 short", "unknown", LockAct::AddTtl },
    { "take-over", "web-1:11 long", "web-2:22 short", "unknown", LockAct::TakeOver },
    { "hand-back", "web-1:11 long", "web-2:22 short", "unknown", LockAct::HandBack },
    { "undo", "free", "web-1:11 long", "failure" },
};

/// One lock on one server, which may be importing its slot.
struct StoredLock {
    GroupFixture& servers;
    int node;
    QByteArray key;

    BlockingClient::Answer run(const QByteArrayList& command) const
    {
        servers.run(node, { "ASKING" });
        return servers.run(node, command);
    }

    void set(const QByteArray& state) const
    {
        const QByteArrayList words = state.split(' ');
        if (state == "free")
            run({ "DEL", key });
        else if (words.at(1) == "forever")
            run({ "SET", key, words.at(0) });
        else
            run({ "SET", key, words.at(0), "EX", words.at(1) == "long" ? "3600" : "600" });
    }

    [[nodiscard]] QByteArray state() const
    {
        const qint64 ttl = run({ "TTL", key }).number;
        if (ttl == -2)
            return "free";
        return run({ "GET", key }).text + (ttl < 0 ? " forever" : ttl > 600 ? " long" : " short");
    }
};

QByteArray verdict(bool isSuccess, bool isUnknown) { return isSuccess ? "success" : isUnknown ? "unknown" : "failure"; }

template <typename T> QByteArray verdictOf(const Result<T>& result)
{
    return verdict(result.has_value(), !result && result.error().kind == ErrorKind::OutcomeUnknown);
}

QByteArray verdictOf(const Result<QList<ForceReleaseResult>>& results)
{
    const ReleaseOutcome outcome = results ? results->first().outcome : ReleaseOutcome::Refused;
    return verdict(outcome == ReleaseOutcome::Released || outcome == ReleaseOutcome::Done,
        outcome == ReleaseOutcome::OutcomeUnknown);
}

QByteArray verdictOf(const Result<RestoreResult>& result)
{
    const RestoreOutcome outcome = result ? result->outcome : RestoreOutcome::Refused;
    return verdict(outcome == RestoreOutcome::Restored, outcome == RestoreOutcome::OutcomeUnknown);
}

/// Waits for the write, and returns its verdict.
using RunningWrite = std::function<QByteArray()>;

template <typename T> RunningWrite running(const QFuture<Result<T>>& future)
{
    return [future] { return verdictOf(await(future)); };
}

/// A Sentinel that the URI does not name leads this failover, which lasts until finishFailover().
bool beginFailover(SentinelFixture& sentinels, bool cutsReplication = true)
{
    GroupFixture& servers = sentinels.servers();
    servers.run(0, { "SET", "replicated", "1" });
    if (!QTest::qWaitFor([&] { return servers.run(1, { "EXISTS", "replicated" }).number == 1; }, patienceMs))
        return false;

    servers.run(1, { "ACL", "SETUSER", "default", "-slaveof", "-replicaof" });
    const auto awaitsPromotion = [&] {
        sentinels.ask(1, "SENTINEL FAILOVER mymaster"); // refused while a failover is in progress
        return sentinels.ask(1, "SENTINEL MASTER mymaster").contains("wait_promotion");
    };
    if (!QTest::qWaitFor(awaitsPromotion, patienceMs))
        return false;

    if (cutsReplication) {
        // A replica repeats a failed login once a second, but a refused PSYNC without any pause.
        servers.run(1, { "CONFIG", "SET", "masteruser", "nobody" });
        servers.run(1, { "CONFIG", "SET", "masterauth", "wrong" });
        servers.run(0, { "CLIENT", "KILL", "TYPE", "replica" });
    }
    return true;
}

void finishFailover(SentinelFixture& sentinels)
{
    sentinels.servers().run(1, { "ACL", "SETUSER", "default", "+replicaof" });
    sentinels.servers().run(1, { "REPLICAOF", "NO", "ONE" });
}

bool settleWithoutFailover(SentinelFixture& sentinels)
{
    for (int i = 0; i < 3; ++i)
        sentinels.ask(i, "SENTINEL SET mymaster failover-timeout 600000 down-after-milliseconds 600000");
    return sentinels.waitUntilSettled();
}

bool hasRunScript(GroupFixture& servers)
{
    return servers.run(0, { "INFO", "commandstats" }).text.contains("cmdstat_eval:");
}

/// Closes the connection of a SET that waits for the end of CLIENT PAUSE, so that its client gets no reply.
bool killPausedSet(GroupFixture& servers)
{
    for (const QByteArray& client : servers.run(0, { "CLIENT", "LIST" }).text.split('\n')) {
        if (client.contains(" cmd=set ") && client.contains(" flags=b"))
            return servers.run(0, { "CLIENT", "KILL", "ID", client.split(' ').first().sliced(3) }).number == 1;
    }
    return false;
}

} // namespace

#define COMPARE_WRITE(actual, expected)                                                                                \
    QCOMPARE(QByteArray(kind.key() + ": " + (actual)), QByteArray(kind.key() + ": " + (expected)))

/// Sends each kind of write through each fault. A write is a success only if the current master shows it.
class WriteFaultsTest : public QObject, protected DeploymentFixture {
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { m_deployment.reset(); }
    void changedHolder();
    void lostReply();
    void twoClosedConnections();
    void redirect_data();
    void redirect();
    void aMigratedHashIsSaved();
    void anErrorOfTheSavingRead_data();
    void anErrorOfTheSavingRead();
    void aRedlockUndoSparesOtherMasters_data();
    void aRedlockUndoSparesOtherMasters();
    void everyReleaseWakesTheSameWaiters_data();
    void everyReleaseWakesTheSameWaiters();
    void aGuessedWakeUpChangesNoKey_data() { everyReleaseWakesTheSameWaiters_data(); }
    void aGuessedWakeUpChangesNoKey();
    void aGuessedPushIsTakenBack_data() { everyReleaseWakesTheSameWaiters_data(); }
    void aGuessedPushIsTakenBack();
    void aSharedChannelNeedsASignOfItsLibrary_data() { everyReleaseWakesTheSameWaiters_data(); }
    void aSharedChannelNeedsASignOfItsLibrary();
    void aLateForeignHoldNeverEndsUnaudited_data();
    void aLateForeignHoldNeverEndsUnaudited();
    void aRedlockCopyWithoutATtlIsForeign();
    void aForceReleaseWakesIoredfour();
    void onlyARejectedScriptIsReplaced_data();
    void onlyARejectedScriptIsReplaced();
    void replacedMaster_data();
    void replacedMaster();
    void aFailoverAndALostSentinel();
    void aMissingLockOnTheOldMasterProvesNothing();
    void aSharedTokenProvesNothing();
    void aReusedNameProvesNothing();
    void aSharedTokenInDoubtIsNotReleased();
    void aLostAcquisitionAndAFailover_data();
    void aLostAcquisitionAndAFailover();
    void aCleanupOutlastsAnOutage_data();
    void aCleanupOutlastsAnOutage();
    void aCanceledCleanupNamesItsToken();
    void anEndlessFailoverLeavesNoLock();
    void aFailoverIsNoticedAfterTheWrite();
    void anUndoThatMayHaveArrivedIsNotRepeated();
    void anotherOwnerOfAFieldIsNoRestore();
    void aLaggingSentinelKnowsTheFormerMaster();
    void aUselessSentinelFailsNoWrite();

private:
    void open(const ConnectionSpec& spec, Milliseconds timeout = 60s);
    void prepare(const WriteKind& kind, const StoredLock& lock);
    RunningWrite send(const WriteKind& kind);
    /// Removes an application's lock with `release` or with a force-release. Returns the ID of the audit entry, or 0.
    qint64 removeForeign(const QByteArray& way, const QByteArray& key, const QByteArray& token);
    QFuture<Result<ReleaseReceipt>> cleanUp(const QByteArray& key, const QByteArray& token);

    std::unique_ptr<LiveDeployment> m_deployment;
    qint64 m_releaseEntry = 0;
};

void WriteFaultsTest::open(const ConnectionSpec& spec, Milliseconds timeout)
{
    DeploymentOptions options;
    options.specs = { spec };
    options.watchLocks = false;
    options.watch.follow = spec.topology != Topology::Cluster; // an outdated slot map causes MOVED
    options.timeout = timeout;
    m_deployment = start(options);
    VERIFY_RESULT(await(m_deployment->inspect({ "lock:none" })));
}

void WriteFaultsTest::prepare(const WriteKind& kind, const StoredLock& lock)
{
    if (!kind.is("undo"))
        return lock.set(kind.before);

    lock.set(kind.after);
    const auto results
        = await(m_deployment->forceRelease({ { { lock.key, FamilyId::None, "web-1:11" } }, QStringLiteral("test") }));
    VERIFY_RESULT(results);
    m_releaseEntry = results->first().auditId;
}

RunningWrite WriteFaultsTest::send(const WriteKind& kind)
{
    if (kind.is("acquire"))
        return running(m_deployment->acquire({ kind.key(), "web-1:11", 1h }));
    if (kind.is("extend"))
        return running(m_deployment->extend({ kind.key(), "web-1:11", 1h }));
    if (kind.is("release"))
        return running(m_deployment->release({ kind.key(), "web-1:11" }));
    if (kind.is("cleanup"))
        return running(cleanUp(kind.key(), "web-1:11"));
    if (kind.is("undo"))
        return running(m_deployment->restore({ m_releaseEntry, {} }));

    const ForceReleaseTarget target { kind.key(), FamilyId::None, "web-1:11", false, kind.act, 600'000, "web-2:22" };
    return running(m_deployment->forceRelease({ { target }, QStringLiteral("test") }));
}

QFuture<Result<ReleaseReceipt>> WriteFaultsTest::cleanUp(const QByteArray& key, const QByteArray& token)
{
    const SteadyTime end = steadyNow() + 1h;
    return m_deployment->release(
        { .key = key, .token = token, .leaseEnd = end, .deadline = { end - 5min, end + 5min } });
}

qint64 WriteFaultsTest::removeForeign(const QByteArray& way, const QByteArray& key, const QByteArray& token)
{
    if (way == "release") {
        const auto receipt = await(m_deployment->release({ .key = key, .token = token, .asItsLibrary = true }));
        return receipt ? receipt->auditId : 0;
    }

    const FamilyId family = FamilyRegistry::instance().byName(token == redissonThread ? "redisson" : "plain");
    ForceReleaseRequest request { { { key, family, token } }, QStringLiteral("test") };
    request.evenIfLost = true;
    const auto results = await(m_deployment->forceRelease(request));
    return verdictOf(results) == "success" ? results->first().auditId : 0;
}

void WriteFaultsTest::changedHolder()
{
    GroupFixture servers(1);
    open(servers.server(0).spec());
    for (const WriteKind& kind : writeKinds) {
        const StoredLock lock { servers, 0, kind.key() };
        prepare(kind, lock);
        lock.set("web-3:33 forever");

        COMPARE_WRITE(send(kind)(), "failure");
        COMPARE_WRITE(lock.state(), "web-3:33 forever");
    }
}

void WriteFaultsTest::lostReply()
{
    GroupFixture servers(1);
    for (const WriteKind& kind : writeKinds) {
        TcpProxy link(servers.server(0).socketPath());
        open(link.spec());
        const StoredLock lock { servers, 0, kind.key() };
        prepare(kind, lock);

        // The proxy holds each reply back for longer than one turn of this loop.
        link.setDelay(100ms);
        const RunningWrite write = send(kind);
        for (const QDeadlineTimer limit(patienceMs); lock.state() != kind.after && !limit.hasExpired();) {
            QCoreApplication::processEvents();
            QTest::qSleep(5);
        }
        lock.set(kind.before); // a second attempt would change the lock again
        link.cut();
        link.setDelay(0ms);

        // Only a cleanup goes on, after a read has shown that the hold is still there.
        COMPARE_WRITE(write(), kind.is("cleanup") ? "success" : "unknown");
        COMPARE_WRITE(lock.state(), kind.is("cleanup") ? kind.after : kind.before);
    }
}

/// The second connection is closed at the test for scripts, which does not prove that the write has not run.
void WriteFaultsTest::twoClosedConnections()
{
    GroupFixture servers(1);
    for (const WriteKind& kind : writeKinds) {
        CommandProxy proxy({ servers.server(0).socketPath() });
        open(proxy.spec());
        prepare(kind, { servers, 0, kind.key() });
        for (const char* command : { "EVALSHA", "EVAL", "SET", "RESTORE" })
            proxy.closeAt(command);

        COMPARE_WRITE(send(kind)(), "unknown");
    }
}

void WriteFaultsTest::redirect_data()
{
    QTest::addColumn<bool>("isMoved");
    QTest::newRow("MOVED") << true;
    QTest::newRow("ASK") << false;
}

void WriteFaultsTest::redirect()
{
    QFETCH(const bool, isMoved);
    ClusterFixture cluster(2, false);
    cluster.servers().runAll({ "CONFIG", "SET", "cluster-node-timeout", "15000" });
    QVERIFY(cluster.waitUntilOk());
    for (const WriteKind& kind : writeKinds) {
        open(cluster.spec());
        const int slot = clusterSlotOf(kind.key());
        const int source = cluster.ownerOf(kind.key());
        const StoredLock moved { cluster.servers(), 1 - source, kind.key() };
        prepare(kind, { cluster.servers(), source, kind.key() });

        cluster.beginMove(slot, source, moved.node);
        cluster.moveKeys(slot, source, moved.node);
        if (isMoved)
            cluster.finishMove(slot, moved.node);

        COMPARE_WRITE(send(kind)(), "success");
        COMPARE_WRITE(moved.state(), kind.after);
    }
}

void WriteFaultsTest::aMigratedHashIsSaved()
{
    ClusterFixture cluster(2, false);
    cluster.servers().runAll({ "CONFIG", "SET", "cluster-node-timeout", "15000" });
    QVERIFY(cluster.waitUntilOk());
    for (const QByteArray& way : QByteArrayList { "force-release", "release" }) {
        open(cluster.spec());
        const QByteArray key = "lock:" + way;
        const int source = cluster.ownerOf(key);
        cluster.servers().run(source, { "HSET", key, redissonThread, "1" });
        cluster.beginMove(clusterSlotOf(key), source, 1 - source);
        cluster.moveKeys(clusterSlotOf(key), source, 1 - source);

        const qint64 entry = removeForeign(way, key, redissonThread);
        QCOMPARE(verdictOf(await(m_deployment->restore({ entry, {} }))), "success");
        QCOMPARE((StoredLock { cluster.servers(), 1 - source, key }.run({ "HLEN", key }).number), 1);
    }
}

void WriteFaultsTest::anErrorOfTheSavingRead_data()
{
    QTest::addColumn<QByteArray>("command");
    QTest::addColumn<QByteArray>("error");
    QTest::addColumn<bool>("isReleased");
    for (const char* command : { "PTTL", "MEMORY", "DUMP" }) {
        for (const char* error : { "BUSY a script is running", "TRYAGAIN later", "LOADING the data set" })
            QTest::addRow("%s %s", command, error) << QByteArray(command) << QByteArray(error) << false;
    }
    for (const char* error : { "NOPERM no permission", "ERR unknown command", "ERR this proxy has its own words" })
        QTest::addRow("DUMP %s", error) << QByteArray("DUMP") << QByteArray(error) << true;
}

/// A passing error stops a force-release, which can then be repeated with its undo. A refusal costs only the undo, and
/// so does any error of the value for `release`. PTTL is also a part of the inspection.
void WriteFaultsTest::anErrorOfTheSavingRead()
{
    QFETCH(const QByteArray, command);
    QFETCH(const QByteArray, error);
    QFETCH(const bool, isReleased);
    GroupFixture servers(1);
    CommandProxy proxy({ servers.server(0).socketPath() });
    open(proxy.spec());

    for (const QByteArray& way : QByteArrayList { "force-release", "release" }) {
        for (const QByteArray& token : QByteArrayList { "web-1:11", redissonThread }) {
            servers.run(0, { "FLUSHALL" });
            servers.run(0,
                token == redissonThread ? QByteArrayList { "HSET", "lock:a", token, "1" }
                                        : QByteArrayList { "SET", "lock:a", token });
            proxy.refuse(command, error);
            const bool proceeds = isReleased || (way == "release" && command != "PTTL");
            QCOMPARE(removeForeign(way, "lock:a", token) > 0, proceeds);
            QCOMPARE(servers.run(0, { "EXISTS", "lock:a" }).number, proceeds ? 0 : 1);

            proxy.allow(command);
            if (!proceeds)
                QCOMPARE(
                    verdictOf(await(m_deployment->restore({ removeForeign(way, "lock:a", token), {} }))), "success");
        }
    }
}

void WriteFaultsTest::aRedlockUndoSparesOtherMasters_data()
{
    QTest::addColumn<QByteArray>("way");
    QTest::addColumn<bool>("isReplyLost");
    for (const char* way : { "force-release", "release" }) {
        QTest::addRow("%s, free master", way) << QByteArray(way) << false;
        QTest::addRow("%s, lost reply", way) << QByteArray(way) << true;
    }
}

void WriteFaultsTest::aRedlockUndoSparesOtherMasters()
{
    QFETCH(const QByteArray, way);
    QFETCH(const bool, isReplyLost);
    GroupFixture servers(3);
    CommandProxy third({ servers.server(2).socketPath() });
    DeploymentOptions options;
    options.specs = { servers.server(0).spec(), servers.server(1).spec(), third.spec() };
    options.watchLocks = false;
    m_deployment = start(options);
    for (int master = 0; master < (isReplyLost ? 3 : 2); ++master)
        servers.run(master, { "SET", "lock:a", "web-1:11" });
    if (isReplyLost)
        third.closeAt("EVALSHA");

    const qint64 entry = removeForeign(way, "lock:a", "web-1:11");
    servers.run(2, { "DEL", "lock:a" });
    third.allow("EVALSHA");
    const Result<RestoreResult> restored = await(m_deployment->restore({ entry, {} }));

    QCOMPARE(verdictOf(restored), "success");
    // On a busy machine, even the reply of the free master can come too late.
    const bool warns = restored->caution.contains(u"every master");
    QVERIFY(warns || (!isReplyLost && servers.run(2, { "EXISTS", "lock:a" }).number == 0));
}

void WriteFaultsTest::everyReleaseWakesTheSameWaiters_data()
{
    QTest::addColumn<bool>("isForced");
    QTest::addColumn<bool>("hasScripts");
    QTest::newRow("force-release") << true << true;
    QTest::newRow("own lock") << false << true;
    QTest::newRow("transaction") << true << false;
}

void WriteFaultsTest::everyReleaseWakesTheSameWaiters()
{
    QFETCH(const bool, isForced);
    QFETCH(const bool, hasScripts);
    GroupFixture servers(1);
    if (!hasScripts)
        servers.run(0, { "ACL", "SETUSER", "default", "-@scripting" });
    open(servers.server(0).spec());
    servers.run(0, { "MSET", "lock:a b", "4711", "lock.event:a b", "data" });

    BlockingClient blocked(servers.server(0).socketPath());
    blocked.queue({ "BLPOP", "lock-signal:a b", "0" });
    blocked.flush();
    BlockingClient subscriber(servers.server(0).socketPath());
    subscriber.run({ "PSUBSCRIBE", "lock-*" });
    QTRY_VERIFY_WITH_TIMEOUT(servers.run(0, { "INFO", "clients" }).text.contains("blocked_clients:1"), patienceMs);

    if (isForced)
        QVERIFY(removeForeign("force-release", "lock:a b", "4711") > 0);
    else
        VERIFY_RESULT(await(m_deployment->release({ "lock:a b", "4711" })));

    QCOMPARE(blocked.read().items.size(), 2);
    for (const char* channel : { "lock-channel:lock:a b", "lock-release" }) {
        const BlockingClient::Answer message = subscriber.read();
        QCOMPARE(message.items.value(2).text, channel);
        QCOMPARE(message.items.value(3).text, "lock:a b");
    }
    QCOMPARE((StoredLock { servers, 0, "lock.event:a b" }.state()), "data forever");
}

void WriteFaultsTest::aGuessedWakeUpChangesNoKey()
{
    QFETCH(const bool, isForced);
    QFETCH(const bool, hasScripts);
    GroupFixture servers(1);
    if (!hasScripts)
        servers.run(0, { "ACL", "SETUSER", "default", "-@scripting" });
    open(servers.server(0).spec());

    // Lists are guessed only while some client is blocked.
    BlockingClient blocked(servers.server(0).socketPath());
    blocked.queue({ "BLPOP", "jobs", "0" });
    blocked.flush();
    QTRY_VERIFY_WITH_TIMEOUT(servers.run(0, { "INFO", "clients" }).text.contains("blocked_clients:1"), patienceMs);

    for (const QByteArray& name : QByteArrayList { "lock-signal:a", "lock.event:a" }) {
        for (const QByteArray& plant : QByteArrayList { "RPUSH @ 1", "RPUSH @ a b c", "SET @ 1", "HSET @ a 1" }) {
            servers.run(0, { "FLUSHALL" });
            servers.run(0, { "SET", "lock:a", "web-1:11" });
            servers.run(0, QByteArray(plant).replace('@', name).split(' '));
            const QByteArray before = servers.run(0, { "DUMP", name }).text;

            if (isForced)
                QVERIFY(removeForeign("force-release", "lock:a", "web-1:11") > 0);
            else
                VERIFY_RESULT(await(m_deployment->release({ "lock:a", "web-1:11" })));

            QCOMPARE(servers.run(0, { "DUMP", name }).text, before);
            QCOMPARE(servers.run(0, { "TTL", name }).number, -1);
        }
    }
}

void WriteFaultsTest::aGuessedPushIsTakenBack()
{
    QFETCH(const bool, isForced);
    QFETCH(const bool, hasScripts);
    GroupFixture servers(1);
    if (!hasScripts)
        servers.run(0, { "ACL", "SETUSER", "default", "-@scripting" });
    open(servers.server(0).spec());
    BlockingClient blocked(servers.server(0).socketPath());
    blocked.queue({ "BLPOP", "jobs", "0" });
    blocked.flush();
    QTRY_VERIFY_WITH_TIMEOUT(servers.run(0, { "INFO", "clients" }).text.contains("blocked_clients:1"), patienceMs);

    for (const bool mayRemove : { true, false }) {
        servers.run(0, { "ACL", "SETUSER", "default", mayRemove ? "+lrem" : "-lrem" });
        servers.run(0, { "SET", "lock:a", "web-1:11" });
        servers.run(0, { "CONFIG", "RESETSTAT" });
        if (isForced)
            QVERIFY(removeForeign("force-release", "lock:a", "web-1:11") > 0);
        else
            VERIFY_RESULT(await(m_deployment->release({ "lock:a", "web-1:11" })));

        const QByteArray stats = servers.run(0, { "INFO", "commandstats" }).text;
        QCOMPARE(stats.contains("cmdstat_lpush:calls=2,"), mayRemove);
        QVERIFY(!stats.contains("cmdstat_pexpire"));
        QCOMPARE(servers.run(0, { "DBSIZE" }).number, 0);
    }
}

void WriteFaultsTest::aSharedChannelNeedsASignOfItsLibrary()
{
    QFETCH(const bool, isForced);
    QFETCH(const bool, hasScripts);
    GroupFixture servers(1);
    if (!hasScripts)
        servers.run(0, { "ACL", "SETUSER", "default", "-@scripting" });
    open(servers.server(0).spec());
    BlockingClient subscriber(servers.server(0).socketPath());
    subscriber.run({ "PSUBSCRIBE", "*-channel*" });
    subscriber.run({ "PSUBSCRIBE", "*-release" });

    const auto channelsOf = [&](const QByteArray& key, const QByteArray& token) {
        servers.run(0, { "SET", key, token });
        const bool isReleased = isForced ? removeForeign("force-release", key, token) > 0
                                         : await(m_deployment->release({ key, token })).has_value();
        servers.run(0, { "PUBLISH", "last-channel", "" });
        QByteArrayList channels;
        do
            channels += subscriber.read().items.value(2).text;
        while (channels.last() != "last-channel" && !channels.last().isEmpty());
        channels.removeLast();
        return isReleased ? channels.join(' ') : QByteArray("not released");
    };
    QCOMPARE(channelsOf("orders:42", "web-1:11"), "orders-channel:orders:42");
    QCOMPARE(channelsOf("orders:42", QByteArray(36, 'a')), "orders-channel:orders:42");
    QCOMPARE(
        channelsOf("orders:42", "8743c9c0-0795-4907-87fd-6c719a6b4586"), "orders-channel:orders:42 orders-channel");
    QCOMPARE(channelsOf("wildduck:42", "web-1:11"), "wildduck-channel:wildduck:42 wildduck-release");
}

void WriteFaultsTest::aLateForeignHoldNeverEndsUnaudited_data()
{
    QTest::addColumn<int>("masters");
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("acquisition");
    const QByteArray thread = redissonThread;
    QTest::newRow("free") << 1 << QByteArray("PING") << QByteArray("HSET lock:a " + thread + " 1");
    QTest::newRow("another thread") << 1 << QByteArray("HSET lock:a " + thread + "7 1")
                                    << QByteArray("HSET lock:a " + thread + " 1");
    QTest::newRow("string") << 1 << QByteArray("SET lock:a web-2:22") << QByteArray("SET lock:a " + thread);
    QTest::newRow("Redlock") << 3 << QByteArray("PING") << QByteArray("SET lock:a " + thread);
}

/// Another client acquires the lock after the first read of `release`, and after each later one.
void WriteFaultsTest::aLateForeignHoldNeverEndsUnaudited()
{
    QFETCH(const int, masters);
    QFETCH(const QByteArray, before);
    QFETCH(const QByteArray, acquisition);
    GroupFixture servers(masters);
    std::vector<std::unique_ptr<TcpProxy>> links;
    DeploymentOptions options;
    options.watchLocks = false;
    for (int master = 0; master < masters; ++master) {
        links.push_back(std::make_unique<TcpProxy>(servers.server(master).socketPath()));
        links.back()->setDelay(30ms);
        options.specs += links.back()->spec();
    }
    m_deployment = start(options);

    const auto typeCalls = [&servers] {
        const QByteArray stats = servers.run(0, { "INFO", "commandstats" }).text;
        const qsizetype at = stats.indexOf("cmdstat_type:calls=");
        return at < 0 ? 0 : stats.sliced(stats.indexOf('=', at) + 1).split(',').first().toInt();
    };
    for (int reads = 1; reads <= 4; ++reads) {
        servers.runAll({ "FLUSHALL" });
        servers.runAll(before.split(' '));
        servers.runAll({ "CONFIG", "RESETSTAT" });
        const auto release = m_deployment->release({ .key = "lock:a", .token = redissonThread, .asItsLibrary = true });
        QVERIFY(QTest::qWaitFor([&] { return typeCalls() >= reads || release.isFinished(); }, patienceMs));
        servers.runAll(acquisition.split(' '));
        const QByteArray acquired = servers.run(0, { "DUMP", "lock:a" }).text;

        const Result<ReleaseReceipt> receipt = await(release);
        QVERIFY(receipt ? receipt->auditId > 0 : servers.run(0, { "DUMP", "lock:a" }).text == acquired);
    }
}

void WriteFaultsTest::aRedlockCopyWithoutATtlIsForeign()
{
    GroupFixture servers(3);
    DeploymentOptions options;
    options.specs = { servers.server(0).spec(), servers.server(1).spec(), servers.server(2).spec() };
    options.watchLocks = false;
    m_deployment = start(options);
    servers.runAll({ "SET", "lock:a", "web-1:11" });
    servers.run(0, { "EXPIRE", "lock:a", "600" });

    QVERIFY(removeForeign("release", "lock:a", "web-1:11") > 0);
}

void WriteFaultsTest::aForceReleaseWakesIoredfour()
{
    GroupFixture servers(1);
    open(servers.server(0).spec());
    for (const auto& [key, subscription] : { std::pair("mail:mbwr:7", "SUBSCRIBE mail-release"),
             std::pair("mail:{ior4_ab12}:7", "SSUBSCRIBE mail:{ior4_ab12}-release") }) {
        servers.run(0, { "HSET", key, "index", "1841" });
        BlockingClient waiter(servers.server(0).socketPath());
        waiter.run(QByteArray(subscription).split(' '));

        const ForceReleaseTarget target { key, FamilyRegistry::instance().byName("ioredfour"), "1841" };
        QCOMPARE(verdictOf(await(m_deployment->forceRelease({ { target }, QStringLiteral("test") }))), "success");
        QCOMPARE(waiter.read().items.value(2).text, key);
    }
}

void WriteFaultsTest::onlyARejectedScriptIsReplaced_data()
{
    QTest::addColumn<QByteArray>("error");
    QTest::addColumn<QByteArrayList>("commands");
    QTest::addColumn<bool>("isReleased");
    const auto row = [](const char* error, const QByteArrayList& commands, bool isReleased) {
        QTest::newRow(error) << QByteArray(error) << commands << isReleased;
    };
    row("ERR Could not find scripting engine 'lua'", { "EVAL" }, true);
    row("FORBIDDEN by policy 7", { "EVAL", "EVALSHA" }, true);
    row("ERR only this script has failed", { "EVALSHA" }, false);
    row("ERR the upstream server did not reply", { "EVAL", "EVALSHA", "TYPE" }, false);
}

void WriteFaultsTest::onlyARejectedScriptIsReplaced()
{
    QFETCH(const QByteArray, error);
    QFETCH(const QByteArrayList, commands);
    QFETCH(const bool, isReleased);
    GroupFixture servers(1);
    for (const WriteKind& kind : writeKinds) {
        if (qstrcmp(kind.after, "free") != 0 || kind.is("cleanup"))
            continue;
        CommandProxy proxy({ servers.server(0).socketPath() });
        open(proxy.spec());
        const StoredLock lock { servers, 0, kind.key() };
        prepare(kind, lock);
        for (const QByteArray& command : commands)
            proxy.refuse(command, error);

        COMPARE_WRITE(send(kind)(), isReleased ? "success" : "failure");
        COMPARE_WRITE(lock.state(), isReleased ? kind.after : kind.before);
        QCOMPARE(proxy.seen("WATCH") > 0, isReleased);

        const Result<AcquireGrant> extended = await(m_deployment->extend({ kind.key(), "web-1:11", 1h }));
        QVERIFY(!extended && exitStatus(extended.error().kind) == 3);
    }
}

void WriteFaultsTest::replacedMaster_data()
{
    QTest::addColumn<bool>("isLost");
    QTest::newRow("lost") << true;
    QTest::newRow("replicated") << false;
}

void WriteFaultsTest::replacedMaster()
{
    QFETCH(const bool, isLost);
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    const auto lockOn = [&](int node, const WriteKind& kind) {
        return StoredLock { sentinels.servers(), node, kind.key() };
    };
    open(sentinels.spec());
    for (const WriteKind& kind : writeKinds)
        prepare(kind, lockOn(0, kind));

    QVERIFY(beginFailover(sentinels, isLost));
    QList<RunningWrite> writes;
    for (const WriteKind& kind : writeKinds) {
        writes += send(kind);
        QTRY_COMPARE_WITH_TIMEOUT(lockOn(isLost ? 0 : 1, kind).state(), kind.after, patienceMs);
    }
    finishFailover(sentinels);

    for (const WriteKind& kind : writeKinds) {
        const QByteArray expected = isLost ? kind.afterFailover : "success";
        COMPARE_WRITE(writes.takeFirst()(), expected);
        COMPARE_WRITE(lockOn(1, kind).state(), expected == "success" ? kind.after : kind.before);
        if (kind.is("undo"))
            COMPARE_WRITE(send(kind)(), isLost ? "success" : "failure");
    }
}

void WriteFaultsTest::aFailoverAndALostSentinel()
{
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    open(sentinels.spec(), 3s);
    for (const WriteKind& kind : writeKinds)
        prepare(kind, { sentinels.servers(), 0, kind.key() });
    QVERIFY(beginFailover(sentinels));
    QTRY_COMPARE_WITH_TIMEOUT(
        verdictOf(await(m_deployment->release({ "lock:none", "web-1:11" }))), "unknown", patienceMs);

    sentinels.killSentinel(1);
    QList<RunningWrite> writes;
    for (const WriteKind& kind : writeKinds)
        writes += send(kind);
    for (const WriteKind& kind : writeKinds)
        COMPARE_WRITE(writes.takeFirst()(), "unknown");

    const auto cleaned = await(cleanUp("lock:cleanup", "web-1:11"));
    QCOMPARE(verdictOf(cleaned), "unknown");
    QVERIFY(leftoverNoteOf(cleaned.error()).endsWith(u"web-1:11"));
}

/// An earlier attempt has removed these locks from the old master only.
void WriteFaultsTest::aMissingLockOnTheOldMasterProvesNothing()
{
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    GroupFixture& servers = sentinels.servers();
    open(sentinels.spec());
    QList<WriteKind> kinds(std::begin(writeKinds), std::end(writeKinds));
    kinds.removeIf([](const WriteKind& kind) { return qstrcmp(kind.after, "free") != 0; });
    for (const WriteKind& kind : kinds)
        prepare(kind, { servers, 0, kind.key() });
    QVERIFY(beginFailover(sentinels));
    servers.run(0, { "FLUSHALL" });

    QList<RunningWrite> writes;
    for (const WriteKind& kind : kinds) {
        servers.run(0, { "SCRIPT", "FLUSH" });
        servers.run(0, { "CONFIG", "RESETSTAT" });
        writes += send(kind);
        QTRY_VERIFY_WITH_TIMEOUT(hasRunScript(servers), patienceMs);
    }
    finishFailover(sentinels);

    for (const WriteKind& kind : kinds) {
        COMPARE_WRITE(writes.takeFirst()(), kind.afterFailover);
        COMPARE_WRITE(
            (StoredLock { servers, 1, kind.key() }.state()), kind.is("force-release") ? kind.before : kind.after);
    }
}

/// The application acquires each lock on the new master, with the token that the operator has written to the old one.
void WriteFaultsTest::aSharedTokenProvesNothing()
{
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    GroupFixture& servers = sentinels.servers();
    open(sentinels.spec());
    const QByteArrayList keys { "lock:acquire", "lock:extend", "lock:cleanup", "lock:hand-back", "lock:undo" };
    for (const QByteArray& key : keys)
        StoredLock { servers, 0, key }.set("1 short");
    const auto released
        = await(m_deployment->forceRelease({ { { "lock:undo", FamilyId::None, "1" } }, QStringLiteral("test") }));
    VERIFY_RESULT(released);
    StoredLock { servers, 0, "lock:undo" }.set("1 short");
    QVERIFY(beginFailover(sentinels));
    servers.run(0, { "DEL", "lock:acquire", "lock:undo" });
    StoredLock { servers, 0, "lock:hand-back" }.set("web-1:11 long");

    const ForceReleaseTarget handBack { "lock:hand-back", FamilyId::None, "web-1:11", false, LockAct::HandBack, 600'000,
        "1" };
    const QList<RunningWrite> writes { running(m_deployment->acquire({ "lock:acquire", "1", 1h })),
        running(m_deployment->extend({ "lock:extend", "1", 1h })), running(cleanUp("lock:cleanup", "1")),
        running(m_deployment->forceRelease({ { handBack }, QStringLiteral("test") })),
        running(m_deployment->restore({ released->first().auditId, {} })) };
    const QByteArrayList written { "1 long", "1 long", "free", "1 short", "1 short" };
    for (qsizetype i = 0; i < keys.size(); ++i)
        QTRY_COMPARE_WITH_TIMEOUT((StoredLock { servers, 0, keys.at(i) }.state()), written.at(i), patienceMs);
    finishFailover(sentinels);

    // Replication offsets prove that the undo was lost.
    const QByteArrayList verdicts { "unknown", "unknown", "unknown", "unknown", "failure" };
    for (qsizetype i = 0; i < keys.size(); ++i) {
        QCOMPARE(QByteArray(keys.at(i) + ' ' + writes.at(i)()), QByteArray(keys.at(i) + ' ' + verdicts.at(i)));
        QCOMPARE((StoredLock { servers, 1, keys.at(i) }.state()), "1 short");
    }
}

/// Only the expiry time tells the application's hold on the new master from the operator's.
void WriteFaultsTest::aReusedNameProvesNothing()
{
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    GroupFixture& servers = sentinels.servers();
    open(sentinels.spec());
    const QByteArrayList keys { "lock:acquire", "lock:cleanup" };
    for (const QByteArray& key : keys)
        StoredLock { servers, 0, key }.set("nightly-import short");
    QVERIFY(beginFailover(sentinels));
    servers.run(0, { "DEL", "lock:acquire" });

    const RunningWrite acquisition = running(m_deployment->acquire({ "lock:acquire", "nightly-import", 1h }));
    const RunningWrite cleanup = running(cleanUp("lock:cleanup", "nightly-import"));
    QTRY_COMPARE_WITH_TIMEOUT((StoredLock { servers, 0, keys.first() }.state()), "nightly-import long", patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT((StoredLock { servers, 0, keys.last() }.state()), "free", patienceMs);
    finishFailover(sentinels);

    QCOMPARE(acquisition(), "unknown");
    QCOMPARE(cleanup(), "unknown");
    for (const QByteArray& key : keys)
        QCOMPARE((StoredLock { servers, 1, key }.state()), "nightly-import short");
}

void WriteFaultsTest::aSharedTokenInDoubtIsNotReleased()
{
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    QVERIFY(beginFailover(sentinels));
    open(sentinels.spec(), 3s);
    QTRY_COMPARE_WITH_TIMEOUT(
        verdictOf(await(m_deployment->release({ "lock:none", "web-1:11" }))), "unknown", patienceMs);

    QCOMPARE(verdictOf(await(m_deployment->acquire({ "lock:a", "1", 1h }))), "unknown");
    QCOMPARE((StoredLock { sentinels.servers(), 0, "lock:a" }.state()), "1 long");
}

void WriteFaultsTest::aLostAcquisitionAndAFailover_data()
{
    QTest::addColumn<bool>("ends");
    QTest::newRow("finished") << true;
    QTest::newRow("endless") << false;
}

/// The release on the acquisition's own connection reaches only the old master.
void WriteFaultsTest::aLostAcquisitionAndAFailover()
{
    QFETCH(const bool, ends);
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    GroupFixture& servers = sentinels.servers();
    QVERIFY(beginFailover(sentinels));
    open(sentinels.spec(), ends ? 60s : 3s);

    servers.run(0, { "CONFIG", "RESETSTAT" });
    servers.run(0, { "CLIENT", "PAUSE", "600000", "WRITE" });
    const auto future = m_deployment->acquire({ "lock:a", {}, 1h });
    QVERIFY(QTest::qWaitFor([&] { return killPausedSet(servers); }, patienceMs));
    servers.run(0, { "CLIENT", "UNPAUSE" });
    QTRY_VERIFY_WITH_TIMEOUT(hasRunScript(servers), patienceMs);
    if (ends)
        finishFailover(sentinels);

    const Result<AcquireGrant> grant = await(future);
    QCOMPARE(verdictOf(grant), "unknown");
    QCOMPARE(leftoverNoteOf(grant.error()).isEmpty(), ends);
    QCOMPARE(grant.error().detail.contains(u"not held by this request"), ends);
}

void WriteFaultsTest::aCleanupOutlastsAnOutage_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<bool>("isRepeated");
    QTest::newRow("unique") << QByteArray("web-1:11") << true;
    QTest::newRow("shared") << QByteArray("1") << false;
}

/// The reply is lost, and then the next connection stalls.
void WriteFaultsTest::aCleanupOutlastsAnOutage()
{
    QFETCH(const QByteArray, token);
    QFETCH(const bool, isRepeated);
    GroupFixture servers(1);
    TcpProxy link(servers.server(0).socketPath());
    open(link.spec());
    const StoredLock lock { servers, 0, "lock:a" };
    lock.set(token + " long");

    servers.run(0, { "CLIENT", "PAUSE", "600000", "WRITE" });
    const auto future = cleanUp(lock.key, token);
    QTRY_VERIFY_WITH_TIMEOUT(servers.run(0, { "INFO", "clients" }).text.contains("blocked_clients:1"), patienceMs);
    link.setStalled(true);
    link.cut();
    QTRY_VERIFY_WITH_TIMEOUT(servers.run(0, { "INFO", "clients" }).text.contains("blocked_clients:0"), patienceMs);
    servers.run(0, { "CLIENT", "UNPAUSE" });
    QTest::qWait(1000);
    QVERIFY(!future.isFinished());
    link.setStalled(false);

    const auto cleaned = await(future);
    QCOMPARE(verdictOf(cleaned), isRepeated ? "success" : "unknown");
    QCOMPARE(lock.state(), isRepeated ? "free" : "1 long");
}

void WriteFaultsTest::aCanceledCleanupNamesItsToken()
{
    GroupFixture servers(1);
    open(servers.server(0).spec());
    servers.run(0, { "CLIENT", "PAUSE", "600000", "WRITE" });
    const auto future = cleanUp("lock:a", "web-1:11");
    QTRY_VERIFY_WITH_TIMEOUT(servers.run(0, { "INFO", "clients" }).text.contains("blocked_clients:1"), patienceMs);
    m_deployment->cancelPending();

    const auto cleaned = await(future);
    servers.run(0, { "CLIENT", "UNPAUSE" });
    QCOMPARE(verdictOf(cleaned), "unknown");
    QVERIFY(leftoverNoteOf(cleaned.error()).endsWith(u"web-1:11"));
}

void WriteFaultsTest::anEndlessFailoverLeavesNoLock()
{
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    QVERIFY(beginFailover(sentinels));
    open(sentinels.spec(), 5s);

    AcquireRequest request { "lock:a", {}, 1h };
    request.audit = QStringLiteral("test");
    const auto future = m_deployment->acquire(request);
    QTRY_COMPARE_WITH_TIMEOUT(sentinels.servers().run(0, { "EXISTS", "lock:a" }).number, 1, patienceMs);
    const QString token = QString::fromUtf8(sentinels.servers().run(0, { "GET", "lock:a" }).text);

    const Result<AcquireGrant> grant = await(future);
    QCOMPARE(verdictOf(grant), "unknown");
    QVERIFY(grant.error().detail.contains(token));
    QCOMPARE(sentinels.servers().run(0, { "EXISTS", "lock:a" }).number, 0);
    QTRY_VERIFY_WITH_TIMEOUT(entries().value(0).error.contains(u"failover"), patienceMs);
    QVERIFY(!entries().value(0).error.contains(token));
}

void WriteFaultsTest::aFailoverIsNoticedAfterTheWrite()
{
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    GroupFixture& servers = sentinels.servers();
    open(sentinels.spec());
    servers.run(0, { "SET", "lock:released", "web-1:11" });
    QVERIFY(beginFailover(sentinels));
    servers.run(0, { "DEL", "lock:released" });
    servers.run(0, { "SET", "lock:own", "web-2:22" });
    const auto following = m_deployment->follow({ { { "lock:released", "web-1:11", {} } }, 80s, steadyNow() });

    const auto extend = [this](const ExtendRequest& request) { return m_deployment->extend(request); };
    OwnLease lease({ "lock:own", "web-2:22", 1h, 1h, steadyNow() + 1h }, false, extend, SystemClock::instance());
    connect(m_deployment.get(), &Deployment::mastersChanged, &lease, &OwnLease::verify);
    const QSignalSpy changes(&lease, &OwnLease::changed);
    const QSignalSpy losses(&lease, &OwnLease::lost);
    lease.setRenews(true);
    QTRY_COMPARE_WITH_TIMEOUT(changes.size(), 2, patienceMs);
    QVERIFY(!lease.renewalError());

    finishFailover(sentinels);
    QTRY_COMPARE_WITH_TIMEOUT(losses.size(), 1, patienceMs);
    const auto next = await(following);
    VERIFY_RESULT(next);
    QVERIFY(next->first().metFailover);
}

void WriteFaultsTest::anUndoThatMayHaveArrivedIsNotRepeated()
{
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    open(sentinels.spec());
    const WriteKind& undo = *std::rbegin(writeKinds);
    const StoredLock onMaster { sentinels.servers(), 0, undo.key() };
    const StoredLock onReplica { sentinels.servers(), 1, undo.key() };
    prepare(undo, onMaster);
    QVERIFY(beginFailover(sentinels, false));

    const RunningWrite write = send(undo);
    QTRY_COMPARE_WITH_TIMEOUT(onReplica.state(), undo.after, patienceMs);
    onMaster.set("free"); // the holder has finished
    QTRY_COMPARE_WITH_TIMEOUT(onReplica.state(), "free", patienceMs);
    finishFailover(sentinels);

    QCOMPARE(write(), "unknown");
    QCOMPARE(send(undo)(), "failure");
    QCOMPARE(onReplica.state(), "free");
}

void WriteFaultsTest::anotherOwnerOfAFieldIsNoRestore()
{
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    GroupFixture& servers = sentinels.servers();
    open(sentinels.spec());
    servers.run(0, { "HSET", "locks", "order:17", "7f9c2ba4e88f827d616045507605853e" });
    const auto seen = await(m_deployment->inspect({ "locks" }));
    VERIFY_RESULT(seen);
    const auto released
        = await(m_deployment->forceRelease({ { { "locks", seen->family, "order:17" } }, QStringLiteral("test") }));
    VERIFY_RESULT(released);

    servers.run(0, { "HSET", "locks", "order:17", "4e4b6916fb79b98d65062312ee52f2e6" });
    QVERIFY(beginFailover(sentinels));
    servers.run(0, { "DEL", "locks" });
    const RunningWrite undo = running(m_deployment->restore({ released->first().auditId, {} }));
    QTRY_COMPARE_WITH_TIMEOUT(servers.run(0, { "EXISTS", "locks" }).number, 1, patienceMs);
    finishFailover(sentinels);
    QCOMPARE(undo(), "failure");
}

/// Lockscope can learn of the new master from the leader, before the Sentinels in the URI do.
void WriteFaultsTest::aLaggingSentinelKnowsTheFormerMaster()
{
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    const auto gate = std::make_shared<CommandGate>();
    Connection promoted(sentinels.servers().server(1).spec(), gate);
    const FormerServers servers { { &promoted }, sentinels.spec(), gate, 60s };

    const quint16 formerPort = sentinels.servers().server(0).port();
    for (const quint16 port : { formerPort, sentinels.sentinelPort(0) }) {
        AuditEntry entry;
        entry.server = QStringLiteral("127.0.0.1:%1").arg(port);
        std::optional<bool> isOurs;
        QObject context;
        servers.compare(entry, &context, [&isOurs](bool answer) { isOurs = answer; });

        QTRY_VERIFY_WITH_TIMEOUT(isOurs.has_value(), patienceMs);
        QCOMPARE(isOurs, std::optional(port == formerPort));
    }
}

void WriteFaultsTest::aUselessSentinelFailsNoWrite()
{
    SentinelFixture sentinels;
    QVERIFY(settleWithoutFailover(sentinels));
    sentinels.ask(0, "ACL SETUSER default -sentinel|master");
    sentinels.killSentinel(1);
    TcpProxy silent(m_server->socketPath());
    silent.setStalled(true);
    ConnectionSpec spec = sentinels.spec();
    spec.endpoints += silent.spec().endpoint();
    open(spec);

    const Result<AcquireGrant> grant = await(m_deployment->acquire({ "lock:a", {}, 1h }));
    VERIFY_RESULT(grant);
    constexpr auto withoutDrift = 1h - 36s;
    QVERIFY(grant->validity < withoutDrift - 1s);

    for (const WriteKind& kind : writeKinds) {
        prepare(kind, { sentinels.servers(), 0, kind.key() });
        COMPARE_WRITE(send(kind)(), "success");
    }
}

QTEST_GUILESS_MAIN(WriteFaultsTest)
#include "tst_writefaults.moc"
