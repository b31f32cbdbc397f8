// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/tracetext.h"
#include "support/buildpaths.h"
#include "support/monitorcapture.h"
#include "support/testseed.h"
#include "support/tracedcapture.h"
#include "support/tracefixture.h"
#include "trace/analysis/traceanalysis.h"

#include <QCryptographicHash>

using namespace lockscope;

namespace {

constexpr char modelKey[] = "lock:job";

QByteArray modelClient(int host, int port = 1)
{
    return "10.0.0." + QByteArray::number(host) + ':' + QByteArray::number(port);
}

QByteArray modelToken(int number)
{
    return QCryptographicHash::hash(QByteArray::number(number), QCryptographicHash::Sha1).toHex();
}

/// As redis-py makes them: a version 1 UUID whose second half is the same within a process.
QByteArray timeToken(qint64 createdMs, int process)
{
    const quint64 ticks = quint64(createdMs) * 10'000 + 0x01b21dd213814000U;
    const auto hex
        = [](quint64 value, int digits) { return QByteArray::number(value, 16).rightJustified(digits, '0'); };
    return hex(ticks & 0xffffffffU, 8) + hex(ticks >> 32U & 0xffffU, 4) + hex(ticks >> 48U | 0x1000U, 4)
        + hex(0x8000U + quint64(process), 4) + "02fc00000001";
}

TraceReport modelReport(const MonitorCapture& capture, bool isFinal = true)
{
    TraceAnalysis analysis;
    NodeTrace& node = analysis.addNode();
    node.feed(capture.text());
    node.finish();
    return analysis.report(isFinal);
}

TracedLock modelLock(const MonitorCapture& capture) { return modelReport(capture).locks.value(0); }

qsizetype findingCount(const MonitorCapture& capture, TraceFinding::Kind kind)
{
    return std::ranges::count(modelReport(capture).findings, kind, &TraceFinding::kind);
}

/// A capture in which the lock is known to be free.
MonitorCapture freeLock()
{
    MonitorCapture capture;
    capture.release(modelClient(9), modelKey, modelToken(99));
    return capture;
}

MonitorCapture heldLock()
{
    MonitorCapture capture = freeLock();
    capture.setNx(modelClient(1), modelKey, modelToken(1), 600'000);
    return capture;
}

void tick(MonitorCapture& capture, double ms)
{
    capture.wait(ms);
    capture.command("10.0.9.9:1", { "GET", "cache:page" });
}

/// Three clients retry every 100 ms, and pause for `workMs` when they acquire a lease of 2 s. Nobody releases it.
MonitorCapture expiringLeases(int workMs, int crashes = 0)
{
    MonitorCapture capture;
    capture.command(modelClient(9), { "SET", modelKey, modelToken(99), "NX", "PX", "1" });
    capture.command(modelClient(9), { "GET", "cache:page" });
    capture.command(modelClient(8), { "GETDEL", modelKey });
    std::array<int, 3> dueMs { 30, 60, 90 };
    for (int nowMs = 0, freeMs = 0, tokens = 0; nowMs < 20'000; nowMs += 10, tick(capture, 10)) {
        for (size_t i = 0; i < dueMs.size(); ++i) {
            if (dueMs[i] != nowMs)
                continue;
            capture.setNx(modelClient(int(i)), modelKey, modelToken(++tokens), 1955);
            const bool acquires = nowMs >= freeMs;
            freeMs = acquires ? nowMs + 1955 : freeMs;
            dueMs[i] += !acquires ? 100 : (crashes-- > 0 ? 1'000'000 : workMs);
        }
    }
    return capture;
}

/// Two holders renew every 5 s after a heartbeat, and two waiters poll the other lock. Each is a client and a token.
using Party = std::pair<QByteArray, QByteArray>;
MonitorCapture crossedParties(const QList<Party>& parties, int seconds, int retryMs = 100)
{
    MonitorCapture capture;
    const QByteArrayList keys { "lock:a", "lock:b" };
    for (int ms = 0; ms < seconds * 1000; ms += 100, tick(capture, 100)) {
        for (qsizetype i = 0; i < parties.size(); ++i) {
            if (i < 2 && ms % 5000 == 500) {
                capture.command(parties[i].first, { "PSETEX", "beats:" + keys[i], "30000", "alive" });
                capture.extend(parties[i].first, keys[i], parties[i].second);
            } else if (i >= 2 && ms % retryMs == 0) {
                capture.setNx(parties[i].first, keys[(i + 1) % 2], parties[i].second);
            }
        }
    }
    return capture;
}

} // namespace

class TraceModelTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void tableCoversTheServersCommands();
    void commandsInAndOutsideScripts_data();
    void commandsInAndOutsideScripts();
    void jointAttemptIsAllOrNothing();
    void fieldsAreSeparateLocks();
    void counterFieldLocksASession();
    void watchedTransactionAcquires();
    void writeLockIsAcquired();
    void lateUseWithAPackedToken();
    void reportsTimesAndEndings();
    void slowWaitersAreCounted();
    void movingWaiterCountsOnce_data();
    void movingWaiterCountsOnce();
    void readersWaitButToolsDoNot();
    void expiringLeasesAreAProblem();
    void idleHolderMustFitTheAcquisition();
    void processesDeadlockThroughRenewals();
    void liveFieldLockAndFreeSession();
    void onlyAClientOfTheKeyHoldsWhatBeganInTheTrace();
    void anOperatorsAcquireIsNoWaiter();
};

// scripts/try-servers.sh runs this against other versions of Redis and Valkey.
void TraceModelTest::tableCoversTheServersCommands()
{
    TraceFixture fixture(cliPath());
    const auto namesIn = [&fixture](const char* category) {
        QByteArrayList names;
        for (const auto reply = fixture.client.run({ "ACL", "CAT", category }); const auto& name : reply.items)
            names += name.text;
        return names;
    };
    const QByteArrayList writes = namesIn("write");
    const QByteArrayList hiddenFromMonitor = namesIn("admin");
    QByteArrayList wrong;
    for (const char* category : { "string", "hash", "set", "sortedset", "keyspace", "bitmap", "list" }) {
        const QByteArrayList names = namesIn(category);
        QVERIFY(names.size() > 5);
        for (const QByteArray& name : names) {
            if (hiddenFromMonitor.contains(name))
                continue;
            const MonitorVerb verb = monitorVerbOf(traceView(name.split('|').constFirst()));
            const auto info = fixture.client.run({ "COMMAND", "INFO", name }).items.at(0).items;
            const bool hasSeveralKeys = info.at(3).number != info.at(4).number;
            const bool takesSeveral = canChangeSeveralKeys(verb) || verb == MonitorVerb::BlockingPop;
            if (verb == MonitorVerb::Unknown || canChangeKeys(verb) != writes.contains(name)
                || (canChangeKeys(verb) && hasSeveralKeys && !takesSeveral && !name.endsWith("store")))
                wrong += name;
        }
    }
    QCOMPARE(wrong.join(' '), "");
}

void TraceModelTest::commandsInAndOutsideScripts_data()
{
    // Client 1 holds K with token A for 600 s. The result is the holder's host and the TTL, `free` or `unknown`.
    QTest::addColumn<QByteArray>("result");
    const std::pair<const char*, const char*> rows[] = { { "1 GETEX K EX 50", "1 50" }, { "1 GETEX K PERSIST", "1 -1" },
        { "2 GETEX K", "1 600" }, { "1 GETDEL K", "free" }, { "1 UNLINK other K", "free" }, { "1 PEXPIRE K 0", "free" },
        { "1 EXPIRE K 50 GT", "1 600" }, { "1 EXPIRE K 900 GT", "1 900" }, { "1 EXPIRE K 50 LT", "1 50" },
        { "1 EXPIRE K 50 NX", "1 600" }, { "1 EXPIRE K 50 XX", "1 50" }, { "1 PERSIST K", "1 -1" },
        { "1 SET K A XX EX 50", "1 50" }, { "1 SET K A KEEPTTL", "1 600" }, { "2 SET K B NX GET EX 50", "1 600" },
        { "1 SET K A IFEQ A EX 50", "1 50" }, { "2 SET K B IFEQ B EX 50", "1 600" },
        { "2 SET K B IFEQ A EX 50", "2 50" }, { "2 SET K B IFEQ C EX 50", "1 600" },
        { "1 SET K A IFDEQ 0f EX 50", "1 50" }, { "2 SET K B IFDEQ 0f", "unknown" }, { "2 SET K B IFNE A", "unknown" },
        { "1 DELEX K IFEQ A", "free" }, { "2 DELEX K IFEQ B", "1 600" }, { "1 DELIFEQ K A", "free" },
        { "2 DELIFEQ K B", "1 600" }, { "2 DELEX K IFDEQ 0f", "unknown" }, { "2 MSET other x K B", "2 -1" },
        { "2 MSETEX 1 K B EX 50", "2 50" }, { "2 MSETEX 1 K B NX EX 50", "1 600" }, { "2 GETSET K B", "2 -1" },
        { "2 APPEND K x", "unknown" }, { "2 RENAME other K", "unknown" }, { "2 FUTURE.WRITE 1 K", "unknown" },
        { "2 FUTURE.WRITE other", "1 600" }, { "2 STRLEN K", "1 600" } };
    for (const auto& [command, result] : rows)
        QTest::newRow(command) << QByteArray(result);
}

void TraceModelTest::commandsInAndOutsideScripts()
{
    QFETCH(QByteArray, result);
    QByteArrayList words = QByteArray(QTest::currentDataTag()).split(' ');
    const int host = words.takeFirst().toInt();
    for (QByteArray& word : words)
        word = word == "K" ? modelKey : (word.size() == 1 && isupper(word[0]) ? modelToken(word[0] - 'A' + 1) : word);
    for (const bool isInScript : { false, true }) {
        MonitorCapture capture = heldLock();
        if (isInScript)
            capture.script(modelClient(host), { modelKey }, { modelToken(host) }, { words });
        else
            capture.command(modelClient(host), words);
        // A script that reads the key and writes nothing also looks like a refused request.
        const TracedLock lock = *modelReport(capture).find(0, modelKey);
        QByteArray seen = lock.state == TracedLock::State::Free ? "free" : "unknown";
        if (!lock.holders.isEmpty())
            seen = lock.holders.first().client.address.mid(7, 1) + ' '
                + QByteArray::number(lock.ttlMs ? (*lock.ttlMs + 500) / 1000 : -1);
        QCOMPARE(seen, result);
    }
}

void TraceModelTest::jointAttemptIsAllOrNothing()
{
    MonitorCapture capture = heldLock();
    capture.release(modelClient(9), "lock:other", modelToken(98));
    const QByteArrayList attempt { "MSETNX", "lock:other", modelToken(2), modelKey, modelToken(2) };
    capture.command(modelClient(2), attempt);
    QCOMPARE(modelReport(capture).find(0, "lock:other")->state, TracedLock::State::Free);
    capture.release(modelClient(1), modelKey, modelToken(1));
    capture.command(modelClient(2), attempt);
    for (const TraceReport report = modelReport(capture); const TracedLock& lock : report.locks)
        QCOMPARE(lock.holders.value(0).client.address, modelClient(2));
}

void TraceModelTest::fieldsAreSeparateLocks()
{
    const QByteArray key = "huey.results.shop";
    MonitorCapture capture;
    for (int step = 0; step < 8; ++step) {
        capture.command(modelClient(2), { "HEXISTS", key, "r:task" });
        capture.command(modelClient(2), { "HSETNX", key, "shop.lock.reports", "1" });
        capture.command(modelClient(3), { "HSETNX", key, "shop.lock.mail", "1" });
        capture.command(modelClient(3), { "HSET", key, modelToken(step), "result" });
        capture.command(modelClient(3), { "HDEL", key, "shop.lock.mail" });
        capture.command(modelClient(4), { "HSETNX", "user:7", "lock_count", "0" });
        capture.command(modelClient(4), { "HINCRBY", "stats", "lock", "1" });
        tick(capture, 1500);
    }
    const TraceReport report = modelReport(capture);
    QVERIFY2(report.locks.size() == 1, qPrintable(traceToText(report)));
    const TracedLock& lock = report.locks.first();
    QCOMPARE(lock.family, u"huey");
    QCOMPARE(lock.waiters.size(), 1);
    QCOMPARE(lock.waiters.first().client.address, modelClient(2));
    QCOMPARE(lock.failedAttempts, 8);
    QCOMPARE(lock.releases, 0);

    MonitorCapture withTtl;
    for (const int host : { 1, 2 }) {
        withTtl.command(
            modelClient(host), { "HSETEX", "locks", "FNX", "EX", "9", "FIELDS", "1", "job", modelToken(host) });
        withTtl.command(modelClient(host), { "HEXPIRE", "locks", "50", "FIELDS", "1", "job" });
        if (host == 1)
            withTtl.command(modelClient(host), { "HGETDEL", "locks", "FIELDS", "1", "job" });
    }
    QCOMPARE(modelLock(withTtl).holders.value(0).client.address, modelClient(2));
    QCOMPARE(modelLock(withTtl).leaseMs, 50'000);
}

void TraceModelTest::counterFieldLocksASession()
{
    const QByteArray key = "sess_0f3k8q1m";
    MonitorCapture capture;
    capture.command(modelClient(1), { "HINCRBY", key, "lock", "1" });
    capture.command(modelClient(1), { "HMSET", key, "pid", "web-1|4711", "lock", "1" });
    capture.command(modelClient(1), { "EXPIRE", key, "3600" });
    for (int step = 0; step < 4; ++step, tick(capture, 500))
        capture.command(modelClient(2), { "HINCRBY", key, "lock", "1" });
    const TracedLock lock = modelLock(capture);
    QCOMPARE(lock.holders.value(0).client.address, modelClient(1));
    QCOMPARE(lock.waiters.value(0).client.address, modelClient(2));
    QCOMPARE(lock.renewals, 0);
    QVERIFY(!modelReport(capture).hasWarnings());
    capture.command(modelClient(1), { "HMSET", key, "data", "x", "lock", "0" });
    capture.command(modelClient(2), { "HINCRBY", key, "lock", "1" });
    QCOMPARE(modelLock(capture).holders.value(0).client.address, modelClient(2));
}

void TraceModelTest::watchedTransactionAcquires()
{
    const QByteArray key = "arq:in-progress:" + modelToken(1).left(32);
    MonitorCapture capture;
    for (const QByteArrayList& words : QList<QByteArrayList> {
             { "WATCH", key }, { "EXISTS", key }, { "MULTI" }, { "PSETEX", key, "310000", "1" }, { "EXEC" } })
        capture.command(modelClient(1), words);
    const TracedLock lock = modelLock(capture);
    QCOMPARE(lock.family, u"arq");
    QCOMPARE(lock.acquisitions, 1);
    QCOMPARE(lock.holders.value(0).certainty, TraceCertainty::Observed);
}

void TraceModelTest::writeLockIsAcquired()
{
    const QByteArray holder = "3b0c5e1a-7d42-4c19-9a66-0f2d8e5b7c31:11:write";
    MonitorCapture capture;
    capture.script(modelClient(1), { "870" }, { "4000", holder },
        { { "hget", "870", "mode" }, { "hset", "870", "mode", "write" }, { "hset", "870", holder, "1" },
            { "pexpire", "870", "4000" } });
    const TracedLock lock = modelLock(capture);
    QCOMPARE(lock.acquisitions, 1);
    QCOMPARE(lock.renewals, 0);
    QCOMPARE(lock.family, u"redisson-rwlock");
}

void TraceModelTest::lateUseWithAPackedToken()
{
    MonitorCapture capture = freeLock();
    capture.setNx(modelClient(1), modelKey, modelToken(1), 1000);
    capture.wait(2000);
    const QByteArray options = "\x81\xa5token\xd9\x28" + modelToken(1);
    capture.script(modelClient(1), { "queue" }, { "completed", options }, { { "GET", modelKey } });
    QCOMPARE(findingCount(capture, TraceFinding::Kind::WorkOutlastsTtl), 1);
}

void TraceModelTest::reportsTimesAndEndings()
{
    MonitorCapture capture = freeLock();
    capture.setNx(modelClient(1), modelKey, modelToken(1));
    capture.wait(700);
    capture.release(modelClient(1), modelKey, modelToken(1));
    capture.setNx(modelClient(1), modelKey, modelToken(2), 500);
    capture.wait(1000);
    capture.setNx(modelClient(2), modelKey, modelToken(3));
    for (int step = 0; step < 2; ++step) {
        capture.wait(3000);
        capture.extend(modelClient(2), modelKey, modelToken(3));
    }
    for (const bool isFinal : { false, true }) {
        const TracedLock lock = modelReport(capture, isFinal).locks.value(0);
        QCOMPARE(QList({ lock.releases, lock.expiries, lock.contendedExpiries, lock.longestReleasedHoldMs }),
            QList<qint64>({ 2, 1, 0, 700 }));
        QCOMPARE(QList({ lock.leaseMs, lock.observedMs, lock.holders.value(0).renewalIntervalMs }),
            QList<qint64>({ 8000, 6000, 3000 }));
    }
    // An attempt on a key in an unknown state proves nothing about its holder.
    MonitorCapture assumed;
    assumed.setNx(modelClient(1), modelKey, modelToken(1));
    QCOMPARE(modelLock(assumed).holders.size(), 1);
    QCOMPARE(modelLock(assumed).holders.first().lastActiveMs, 0);
}

void TraceModelTest::slowWaitersAreCounted()
{
    MonitorCapture capture = heldLock();
    for (int round = 0; round < 3; ++round) {
        for (const int port : { 1, 2 }) {
            capture.setNx(modelClient(2, port), modelKey, modelToken(10 * round + port + 10));
            capture.wait(300);
        }
        tick(capture, 9400);
        QCOMPARE(modelLock(capture).waiters.size(), 2);
    }
    tick(capture, 30'000);
    QCOMPARE(modelLock(capture).waiters.size(), 0);
}

void TraceModelTest::movingWaiterCountsOnce_data()
{
    QTest::addColumn<int>("attemptsPerConnection");
    QTest::addColumn<int>("connections");
    QTest::addColumn<bool>("keepsToken");
    QTest::newRow("one token in a pool") << 1 << 3 << true;
    QTest::newRow("new tokens") << 1 << 1 << false;
    QTest::newRow("new tokens in a pool") << 1 << 3 << false;
    QTest::newRow("new tokens, changing connection") << 12 << 100 << false;
    QTest::newRow("a connection for each attempt") << 1 << 100 << false;
}

void TraceModelTest::movingWaiterCountsOnce()
{
    QFETCH(int, attemptsPerConnection);
    QFETCH(int, connections);
    QFETCH(bool, keepsToken);
    MonitorCapture capture = heldLock();
    for (int step = 0; step < 40; ++step) {
        const int port = step / attemptsPerConnection % connections;
        capture.setNx(modelClient(2, port), modelKey, modelToken(keepsToken ? 2 : 100 + step));
        // Two real waiters behind another address.
        for (const int other : { 1, 2 }) {
            capture.setNx(modelClient(3, other), modelKey, modelToken(1000 * other + step));
            capture.wait(other == 1 ? 30 : 70 + (connections > 3 ? step % 3 * 20 : 0));
        }
    }
    QCOMPARE(modelLock(capture).waiters.size(), 3);
}

void TraceModelTest::readersWaitButToolsDoNot()
{
    MonitorCapture capture = freeLock();
    for (int step = 0; step < 5; ++step, tick(capture, 200))
        capture.command(modelClient(7), { "GET", modelKey });
    capture.setNx(modelClient(1), modelKey, modelToken(1), 600'000);
    capture.command(modelClient(6), { "CLIENT", "SETNAME", "lockscope-operations" });
    for (int step = 0; step < 20; ++step, tick(capture, 200)) {
        for (const int host : { 1, 2, 5, 7 })
            capture.command(modelClient(host), { "GET", modelKey });
        for (const int host : { 3, 6 })
            capture.command(modelClient(host), { "EXISTS", modelKey });
        for (const int host : { 4, 5 })
            capture.command(modelClient(host), { "PTTL", modelKey });
    }
    const TracedLock lock = modelLock(capture);
    QCOMPARE(lock.waiters.size(), 2);
    QCOMPARE(lock.waiters[0].client.address + lock.waiters[1].client.address, modelClient(2) + modelClient(3));
    QVERIFY(lock.onlyChecked);
    QCOMPARE(lock.failedAttempts, 0);
    capture.setNx(modelClient(2), modelKey, modelToken(2));
    QCOMPARE(modelLock(capture).waiters.size(), 2);
    QVERIFY(!modelLock(capture).onlyChecked);
}

void TraceModelTest::expiringLeasesAreAProblem()
{
    const TraceReport overrun = modelReport(expiringLeases(3000));
    QCOMPARE(overrun.findings.value(0).kind, TraceFinding::Kind::FailedRelease);
    QVERIFY(overrun.findings.value(0).isReleaseUnseen);
    QCOMPARE(overrun.findings.value(0).severity, TraceSeverity::Warning);
    QVERIFY(overrun.locks.first().contendedExpiries >= 8);
    // A throttle: the client that set the key goes on sending the same command.
    QCOMPARE(findingCount(expiringLeases(100), TraceFinding::Kind::FailedRelease), 0);
    QCOMPARE(findingCount(expiringLeases(100, 1), TraceFinding::Kind::FailedRelease), 0);

    MonitorCapture crash = freeLock();
    crash.setNx(modelClient(1), modelKey, modelToken(1), 1950);
    for (int step = 0; step <= 20; ++step, tick(crash, 100))
        crash.setNx(modelClient(2), modelKey, modelToken(2));
    QCOMPARE(modelLock(crash).contendedExpiries, 1);
    QCOMPARE(findingCount(crash, TraceFinding::Kind::FailedRelease), 0);
}

void TraceModelTest::idleHolderMustFitTheAcquisition()
{
    const auto holderAmong = [](const QByteArrayList& lastCommands) {
        TraceAnalysis analysis;
        NodeTrace& node = analysis.addNode(QStringLiteral("server"));
        MonitorCapture capture;
        node.setTime(capture.nowMs() * traceMillisecond);
        node.addSeed({ modelKey, 0, KeyType::String });
        node.applyReading({ 0, { modelKey, modelToken(1), 100'000 }, true, true, 0 }, node.nowUs());
        QByteArray list;
        for (int port = 0; port < lastCommands.size(); ++port)
            list += "addr=" + modelClient(1, port) + " age=60 idle=20 cmd=" + lastCommands[port] + '\n';
        node.setClients(parseListedClients(list));
        for (int step = 0; step < 10; ++step, capture.wait(100))
            capture.setNx(modelClient(2), modelKey, modelToken(2), 120'000);
        node.feed(capture.text());
        const TracedHolder holder = analysis.report().locks.value(0).holders.value(0);
        return holder.lastActiveMs == 0 ? holder.client.address : "active";
    };
    QCOMPARE(holderAmong({ "evalsha" }), "");
    QCOMPARE(holderAmong({ "set db=3" }), "");
    QCOMPARE(holderAmong({ "set", "set" }), "");
    QCOMPARE(holderAmong({ "evalsha", "set db=0" }), modelClient(1, 1));
}

void TraceModelTest::processesDeadlockThroughRenewals()
{
    const auto isDeadlock = [](const QList<Party>& parties, int seconds, int retryMs = 100) {
        const TraceFinding first = modelReport(crossedParties(parties, seconds, retryMs), false).findings.value(0);
        return first.kind == TraceFinding::Kind::Deadlock && first.certainty == TraceCertainty::Probable;
    };
    const auto random = [](int host, int port) { return Party(modelClient(host, port), modelToken(10 * host + port)); };
    const QList<Party> twoHosts { random(1, 1), random(2, 1), random(1, 2), random(2, 2) };
    QVERIFY(isDeadlock(twoHosts, 12));
    QVERIFY(!isDeadlock(twoHosts, 6));
    QVERIFY(!isDeadlock(twoHosts, 40, 5000)); // each leads one election and stands by for the other
    QVERIFY(!isDeadlock(twoHosts + QList { random(1, 3), random(1, 4) }, 40));
    QVERIFY(!isDeadlock({ random(1, 1), random(1, 2), random(1, 3), random(1, 4) }, 40));

    const qint64 nowMs = MonitorCapture().nowMs();
    const auto timed = [nowMs](int port, int process, int ageS) {
        return Party(modelClient(1, port), timeToken(nowMs - ageS * 1000, process));
    };
    QVERIFY(isDeadlock({ timed(1, 1, 30), timed(2, 2, 30), timed(3, 1, 20), timed(4, 2, 20) }, 5));
    QVERIFY(!isDeadlock({ timed(1, 1, 30), timed(2, 2, 30), timed(3, 3, 20), timed(4, 4, 20) }, 40));
    QVERIFY(!isDeadlock({ timed(1, 1, 20), timed(2, 2, 20), timed(3, 1, 30), timed(4, 2, 30) }, 40));
}

void TraceModelTest::liveFieldLockAndFreeSession()
{
    TraceFixture fixture(cliPath());
    const QByteArray results = "huey.results.shop";
    const QByteArray session = "PHPREDIS_SESSION:k3v9q1t7m2c8r5n0b4x6z1h8dj_LOCK";
    QByteArrayList fill { "HSET", results, "shop.lock.reports", "1" };
    for (int task = 0; task < 600; ++task)
        fill << modelToken(task) << "done";
    fixture.client.run(fill);
    fixture.client.run({ "SET", "UserCache~lock", "" });
    TracedApplication worker(fixture.server->port());
    TracedApplication reader(fixture.server->port());
    const CliResult all = finishWhile(*fixture.startTrace(QStringLiteral("--duration 3s --force")), [&] {
        worker.run({ "HSETNX", results, "shop.lock.reports", "1" });
        reader.run({ "EXISTS", "UserCache~lock" });
    });
    QVERIFY2(all.json()[u"locks"].toArray().size() == 2, all.out.constData());
    QCOMPARE(tracedParties(all, results), u'<' + worker.address());
    QCOMPARE(tracedEntry(all, "locks", "key", results)[u"acquisitions"].toInt(), 0);
    QCOMPARE(tracedParties(all, "UserCache~lock"), u'<' + reader.address());

    fixture.client.run({ "CONFIG", "RESETSTAT" });
    const auto process = fixture.startTrace(QString::fromLatin1(session) + u" --duration 3s --force");
    const auto wasRead = [&] {
        return fixture.client.run({ "INFO", "commandstats" }).text.contains("cmdstat_getrange");
    };
    QTRY_VERIFY_WITH_TIMEOUT(wasRead(), 20'000);
    const CliResult one = finishWhile(*process, [&] {
        worker.run({ "SET", session, "web-1|4711", "NX", "PX", "3600000" });
    });
    QCOMPARE(tracedEntry(one, "locks", "key", session)[u"family"].toString(), u"phpredis-session");
    QVERIFY(tracedEntry(one, "locks", "key", session)[u"recognised"].toBool());
}

void TraceModelTest::onlyAClientOfTheKeyHoldsWhatBeganInTheTrace()
{
    QRandomGenerator random(testSeed());
    int named = 0;
    for (int round = 0; round < 300; ++round) {
        TracedCapture capture(QStringLiteral("server"));
        const qint64 startMs = capture.nowMs();
        int holder = 0;
        QByteArray token;
        qint64 acquiredMs = 0;
        for (int step = 0; step < 8; ++step, capture.wait(random.bounded(10, 3000))) {
            const int worker = random.bounded(1, 4);
            const QByteArray offered = round % 2 == 0 ? modelToken(step) : QByteArray("locked");
            if (worker == holder) {
                capture.release(modelClient(std::exchange(holder, 0)), modelKey, token);
                continue;
            }
            capture.setNx(modelClient(worker), modelKey, offered, 120'000);
            if (holder == 0)
                std::tie(holder, token, acquiredMs) = std::tuple(worker, offered, capture.nowMs());
            if (random.bounded(2) == 0)
                capture.read(modelKey, token, 120'000 - (capture.nowMs() - acquiredMs));

            // This client fell silent just before the trace, after a SET of another key.
            const QByteArray idle = QByteArray::number((capture.nowMs() - startMs) / 1000 + random.bounded(2));
            capture.node().setClients(
                parseListedClients(QByteArray("addr=10.0.0.41:1 age=900 idle=" + idle + " cmd=set\n")));
            for (const TracedLock lock = capture.lock(modelKey); const TracedHolder& shown : lock.holders) {
                QVERIFY2(shown.client.address != "10.0.0.41:1",
                    qPrintable(QStringLiteral("round %1, step %2").arg(round).arg(step)));
                ++named;
            }
        }
    }
    QVERIFY(named > 300);
}

void TraceModelTest::anOperatorsAcquireIsNoWaiter()
{
    for (const bool isOperator : { false, true }) {
        MonitorCapture capture = heldLock();
        capture.command(modelClient(2), { "CLIENT", "SETNAME", isOperator ? "lockscope-operations" : "billing" });
        for (int attempt = 0; attempt < 10; ++attempt) {
            tick(capture, 200);
            capture.setNx(modelClient(2), modelKey, modelToken(2));
        }
        const TracedLock lock = modelLock(capture);
        QCOMPARE(lock.waiters.isEmpty(), isOperator);
        QCOMPARE(lock.refusalsOnHold == 0, isOperator);
    }
}

QTEST_GUILESS_MAIN(TraceModelTest)
#include "tst_tracemodel.moc"
