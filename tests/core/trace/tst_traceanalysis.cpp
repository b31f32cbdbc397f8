// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/tracehtml.h"
#include "reports/tracejson.h"
#include "reports/tracetext.h"
#include "support/buildpaths.h"
#include "support/monitorcapture.h"
#include "support/testseed.h"
#include "trace/analysis/traceanalysis.h"

#include <QCryptographicHash>
#include <QFile>
#include <QRegularExpression>
#include <QTest>
#include <QUuid>

#include <map>

using namespace lockscope;

namespace {

QByteArray alice() { return "10.0.0.1:5001"; }
QByteArray bob() { return "10.0.0.2:5002"; }
QByteArray carol() { return "10.0.0.3:5003"; }
QByteArray invoice() { return "lock:invoice"; }
QByteArray ledger() { return "lock:ledger"; }

/// As redsync makes them: 16 random bytes in base64.
QByteArray token(int number)
{
    return QCryptographicHash::hash(QByteArray::number(number), QCryptographicHash::Md5).toBase64();
}

QByteArray threadToken(int process, int id)
{
    return QUuid::createUuidV5(QUuid(), QByteArray::number(process)).toByteArray(QUuid::WithoutBraces) + ':'
        + QByteArray::number(id);
}

TraceReport analyse(const QByteArray& text, const TraceScope& scope = {})
{
    TraceAnalysis analysis(scope);
    NodeTrace& node = analysis.addNode();
    node.feed(text);
    node.finish();
    return analysis.report();
}

template <typename T> QByteArray addresses(const QList<T>& items)
{
    QByteArrayList list;
    for (const T& item : items) {
        if constexpr (std::is_same_v<T, TracedClient>)
            list += item.address;
        else
            list += item.client.address;
    }
    std::ranges::sort(list);
    return list.join(',');
}

/// `kind culprits>victims` for each finding except contention; `info:` marks that severity.
QByteArray problems(const TraceReport& report)
{
    QByteArrayList list;
    for (const TraceFinding& finding : report.findings) {
        if (finding.kind == TraceFinding::Kind::Contention)
            continue;
        list += (finding.severity == TraceSeverity::Info ? "info:" : "")
            + QString(traceKindName(finding.kind)).toLatin1() + ' ' + addresses(finding.clients) + '>'
            + addresses(finding.victims);
    }
    std::ranges::sort(list);
    return list.join("; ");
}

QByteArray problems(const MonitorCapture& capture) { return problems(analyse(capture.text())); }

/// `holders<waiters`
QByteArray parties(const TraceReport& report, const QByteArray& key)
{
    const TracedLock* lock = report.find(0, key);
    return lock ? addresses(lock->holders) + '<' + addresses(lock->waiters) : QByteArray("missing");
}

/// A capture in which the state of `invoice` is known, because a hold of it has just ended.
MonitorCapture afterARelease()
{
    MonitorCapture capture;
    capture.release(carol(), invoice(), token(99));
    capture.wait(50);
    return capture;
}

/// Six seconds in which two locks are renewed and polled crosswise.
MonitorCapture crossedWaits(const QByteArrayList& holders, const QByteArrayList& waiters, bool hasOtherWork = false)
{
    MonitorCapture capture;
    for (int step = 0; step < 60; ++step) {
        if (step % 20 == 5) {
            capture.extend(holders[0], invoice(), token(1));
            capture.extend(holders[1], ledger(), token(2));
        }
        capture.setNx(waiters[0], ledger(), token(3));
        capture.setNx(waiters[1], invoice(), token(4));
        if (hasOtherWork)
            capture.command(waiters[0], { "GET", "cache:page:1" });
        capture.wait(100);
    }
    return capture;
}

/// A live trace of locks that were written 20 s before it began. `waiters` maps a client to the lock that it polls.
TraceReport traceOfOldLocks(
    const QByteArrayList& keys, const QByteArray& clientList, const std::map<QByteArray, QByteArray>& waiters = {})
{
    TraceAnalysis analysis;
    NodeTrace& node = analysis.addNode(QStringLiteral("server"));
    MonitorCapture capture;
    node.setTime(capture.nowMs() * traceMillisecond);
    for (const QByteArray& key : keys) {
        node.addSeed({ key, 0, KeyType::String });
        node.applyReading({ 0, { key, token(int(keys.indexOf(key))), 100'000 }, true, true, 20 }, node.nowUs());
    }
    node.setClients(parseListedClients(clientList));
    for (int step = 0; step < 60; ++step) {
        int number = 100;
        for (const auto& [client, key] : waiters)
            capture.setNx(client, key, token(++number), 120'000);
        capture.wait(100);
    }
    node.feed(capture.text());
    node.finish();
    return analysis.report();
}

QByteArray listed(const QByteArray& address, int age, int idle)
{
    return "addr=" + address + " age=" + QByteArray::number(age) + " idle=" + QByteArray::number(idle) + " cmd=set\n";
}

/// Correct clients of a simulated server: threads that share pooled or multiplexed connections.
class HealthyWorkload {
public:
    enum class Style : quint8 { Script, PlainDelete, Redsync, Redisson };

    HealthyWorkload(QRandomGenerator& random, Style style, int hosts, int connections)
        : m_random(random)
        , m_style(style)
        , m_connections(connections)
    {
        for (int id = 0; id < 12; ++id) {
            m_threads.push_back({ id, id % hosts });
            m_due.emplace(random.bounded(200), id);
        }
    }

    /// The capture begins while locks are held.
    [[nodiscard]] QByteArray capture()
    {
        run(1500);
        (void)m_capture.take();
        run(8000);
        return m_capture.take();
    }

private:
    struct Thread {
        int id;
        int host;
        QByteArray token {};
        QList<int> wanted {}; ///< ascending, so that no deadlock is possible
        qsizetype held = 0;
    };

    void run(int untilMs)
    {
        while (m_due.begin()->first < untilMs) {
            const auto [dueMs, id] = *m_due.begin();
            m_due.erase(m_due.begin());
            m_capture.wait(dueMs - std::exchange(m_nowMs, dueMs));
            m_due.emplace(dueMs + step(m_threads[size_t(id)]), id);
        }
    }

    QByteArray connectionOf(const Thread& worker)
    {
        return "10.0.0." + QByteArray::number(worker.host) + ':' + QByteArray::number(m_random.bounded(m_connections));
    }

    int step(Thread& worker)
    {
        if (worker.wanted.isEmpty()) {
            const int first = m_random.bounded(4);
            worker.wanted = m_random.bounded(2) == 0 ? QList { first } : QList { first, first + 1 };
            worker.token = m_style == Style::Redisson ? threadToken(worker.host, worker.id) : token(++m_tokens);
            m_capture.command(connectionOf(worker), { "GET", "cache:" + QByteArray::number(first) });
        }
        if (worker.held < worker.wanted.size())
            return acquire(worker);
        for (const int lock : std::exchange(worker.wanted, {})) {
            const QByteArray key = "lock:" + QByteArray::number(lock);
            if (m_style == Style::Redisson)
                m_capture.redissonUnlock(connectionOf(worker), key, worker.token);
            else if (m_style == Style::PlainDelete)
                m_capture.command(connectionOf(worker), { "DEL", key });
            else
                m_capture.release(connectionOf(worker), key, worker.token);
            m_isHeld[size_t(lock)] = false;
        }
        worker.held = 0;
        return m_random.bounded(1, 400);
    }

    int acquire(Thread& worker)
    {
        const int lock = worker.wanted[worker.held];
        const QByteArray key = "lock:" + QByteArray::number(lock);
        const bool succeeds = !std::exchange(m_isHeld[size_t(lock)], true);
        if (m_style == Style::Redisson)
            m_capture.redissonLock(connectionOf(worker), key, worker.token, succeeds);
        else
            m_capture.setNx(connectionOf(worker), key, worker.token, 30'000);
        if (!succeeds && m_style == Style::Redsync)
            m_capture.release(connectionOf(worker), key, worker.token, false);
        worker.held += succeeds ? 1 : 0;
        return succeeds ? m_random.bounded(1, 150) : m_random.bounded(10, 100);
    }

    QRandomGenerator& m_random;
    const Style m_style;
    const int m_connections;
    MonitorCapture m_capture;
    std::vector<Thread> m_threads;
    std::multimap<int, int> m_due;
    std::array<bool, 5> m_isHeld {};
    int m_nowMs = 0;
    int m_tokens = 0;
};

} // namespace

class TraceAnalysisTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void redsyncHolderAndWaiters();
    void redsyncLateRelease();
    void redissonHolderAndSubscriber();
    void redissonDeadlockAcrossPools();
    void redissonLateUnlock();
    void recordedNodeLibraries();
    void blockedWaiter();
    void blockedHolder();
    void serverSideComparisons();
    void deadlockOfTwoConnections();
    void sharedAddressesAreNotADeadlock();
    void blockingTreeStartsAtTheRoot();
    void deleteAfterAFailedAttempt();
    void deleteOnTheSameHostNeedsProof();
    void pooledDeletesAreNotForeign();
    void pooledDeleteAfterAnAssumedHold();
    void handOverIsOnlyInformation();
    void getThenDelete();
    void watchedDeleteIsAtomic();
    void setNxThenExpire();
    void busyRetry();
    void silentHolder();
    void idleHolderNeedsUnambiguousEvidence();
    void overlapInACaptureThatBeginsLate();
    void silentDeadlockGetsAHint();
    void oneTimeTokensAreOnlyCounted();
    void cachesAndRateLimitersAreNotLocks();
    void healthyWorkloadsHaveNoProblems();
    void redlockNeedsAQuorum();
    void outputsContainNoValues();
    void keepsFindingsAmongEndlessKeys();
};

// redsync follows each failed SET NX with its release script.
void TraceAnalysisTest::redsyncHolderAndWaiters()
{
    MonitorCapture capture;
    for (int step = 0; step < 30; ++step) {
        for (const auto& [client, value] : { std::pair(bob(), token(2)), std::pair(carol(), token(3)) }) {
            capture.setNx(client, "nightly-report", value);
            capture.release(client, "nightly-report", value, false);
        }
        if (step % 10 == 9)
            capture.extend(alice(), "nightly-report", token(1));
        capture.command("10.0.0.9:1", { "PTTL", "nightly-report" });
        capture.wait(150);
    }
    const TraceReport report = analyse(capture.text());
    QCOMPARE(parties(report, "nightly-report"), alice() + '<' + bob() + ',' + carol());
    QCOMPARE(problems(report), "");
    const TracedLock& lock = report.locks.first();
    QCOMPARE(lock.holders.first().certainty, TraceCertainty::Observed);
    QCOMPARE(lock.renewals, 3);
    QCOMPARE(lock.acquisitions, 0);
    QCOMPARE(lock.waiters.first().attempts, 30);
    QVERIFY(!lock.isHeldExact);
    QCOMPARE(lock.tokenIds, QList { traceTokenId(token(1)) });
}

void TraceAnalysisTest::redsyncLateRelease()
{
    MonitorCapture capture;
    capture.setNx(alice(), invoice(), token(1), 1000);
    capture.wait(1200);
    capture.setNx(bob(), invoice(), token(2));
    capture.wait(500);
    capture.release(alice(), invoice(), token(1), false);
    capture.release(bob(), invoice(), token(2));
    QCOMPARE(problems(capture), "work_outlasts_ttl " + alice() + '>' + bob());
}

void TraceAnalysisTest::redissonHolderAndSubscriber()
{
    MonitorCapture capture;
    capture.redissonLock(alice(), "orders", threadToken(1, 7), true);
    capture.redissonLock(bob(), "orders", threadToken(2, 9), false);
    capture.command("10.0.0.2:6000", { "SUBSCRIBE", MonitorCapture::redissonChannel("orders") });
    capture.redissonLock("10.0.0.2:5003", "orders", threadToken(2, 9), false);
    capture.wait(10'000);
    capture.redissonRenew(alice(), "orders", threadToken(1, 7));
    TraceReport report = analyse(capture.text());
    QCOMPARE(parties(report, "orders"), alice() + "<10.0.0.2:5003");
    QCOMPARE(report.locks.first().waiters.first().style, TracedWaiter::Style::Subscribed);
    QCOMPARE(report.locks.first().family, QStringLiteral("redisson"));
    QVERIFY(report.locks.first().isHeldExact);

    capture.redissonUnlock(alice(), "orders", threadToken(1, 7));
    capture.redissonLock(bob(), "orders", threadToken(2, 9), true);
    capture.command("10.0.0.2:6000", { "UNSUBSCRIBE", MonitorCapture::redissonChannel("orders") });
    report = analyse(capture.text());
    QCOMPARE(parties(report, "orders"), bob() + '<');
    QCOMPARE(report.locks.size(), 1);
    QCOMPARE(problems(report), "");
}

void TraceAnalysisTest::redissonDeadlockAcrossPools()
{
    const auto run = [](int waitingThread) {
        MonitorCapture capture;
        capture.redissonLock("10.0.0.1:1", invoice(), threadToken(1, 7), true);
        capture.redissonLock("10.0.0.2:1", ledger(), threadToken(2, 7), true);
        for (int attempt = 0; attempt < 2; ++attempt) {
            capture.redissonLock(alice(), ledger(), threadToken(1, waitingThread), false);
            capture.redissonLock(bob(), invoice(), threadToken(2, 7), false);
        }
        capture.wait(4000);
        capture.command(alice(), { "GET", "cache:1" });
        return analyse(capture.text());
    };
    const TraceReport report = run(7);
    QCOMPARE(problems(report), "deadlock " + alice() + ',' + bob() + '>');
    QCOMPARE(report.findings.first().certainty, TraceCertainty::Observed);
    QCOMPARE(problems(run(8)), "");
}

void TraceAnalysisTest::redissonLateUnlock()
{
    MonitorCapture capture;
    capture.redissonLock(alice(), invoice(), threadToken(1, 7), true, 2000);
    capture.wait(2500);
    capture.redissonLock(bob(), invoice(), threadToken(2, 7), true);
    capture.wait(500);
    capture.redissonUnlock(alice(), invoice(), threadToken(1, 7), false);
    QCOMPARE(problems(capture), "work_outlasts_ttl " + alice() + '>' + bob());
}

void TraceAnalysisTest::recordedNodeLibraries()
{
    QFile file(sourceDir("/tests/core/watch/captures/node.txt"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const TraceReport report = analyse(file.readAll());
    const auto hosts = [](const QByteArray& text) {
        static const QRegularExpression noise(QStringLiteral(R"(127\.0\.0\.|:\d+)"));
        return QString::fromLatin1(text).remove(noise);
    };
    QCOMPARE(hosts(parties(report, "report")), QStringLiteral("11<12"));
    // The capture starts during the hold, and redlock renews with SET.
    QCOMPARE(report.find(0, "report")->acquisitions, 0);
    QVERIFY(!report.find(0, "report")->isHeldExact);
    QCOMPARE(hosts(parties(report, "semaphore:exports")), QStringLiteral("31,32<33"));
    QCOMPARE(hosts(problems(report)), QStringLiteral("deadlock 21,22>; work_outlasts_ttl 41>42"));
}

void TraceAnalysisTest::blockedWaiter()
{
    MonitorCapture capture = afterARelease();
    capture.setNx(alice(), invoice(), token(1));
    capture.setNx(bob(), invoice(), token(2));
    capture.command(bob(), { "BLPOP", "lock-signal:invoice", "0" });
    capture.setNx(carol(), invoice(), token(3));
    capture.command(carol(), { "BLPOP", "jobs", "0" });
    capture.wait(4000);
    capture.extend(alice(), invoice(), token(1));
    QCOMPARE(parties(analyse(capture.text()), invoice()), alice() + '<' + bob());
}

void TraceAnalysisTest::blockedHolder()
{
    const auto evidenceWith = [](const QByteArray& clients) {
        return traceOfOldLocks({ invoice() }, clients, { { bob(), invoice() } }).findings.value(0).evidence;
    };
    QVERIFY(evidenceWith("addr=10.7.7.7:7 flags=b cmd=blpop").endsWith(u"such as 10.7.7.7:7."));
    QVERIFY(evidenceWith("addr=[/run/valkey.sock:0]:0 flags=bU cmd=blpop").endsWith(u"such as Unix socket client."));
    QVERIFY(!evidenceWith("addr=10.7.7.7:7 flags=N cmd=blpop").contains(u"such as"));
}

void TraceAnalysisTest::serverSideComparisons()
{
    MonitorCapture capture = afterARelease();
    capture.setNx(alice(), invoice(), token(1), 500);
    capture.wait(400);
    capture.command(alice(), { "SET", invoice(), token(1), "IFEQ", token(1), "PX", "500" });
    capture.wait(400);
    capture.command(alice(), { "DELIFEQ", invoice(), token(1) });
    capture.setNx(bob(), invoice(), token(2), 500);
    QCOMPARE(problems(capture), "");
    capture.wait(600);
    capture.command(carol(), { "FCALL", "acquire", "1", invoice(), token(3), "900" });
    capture.command("lua", { "SET", invoice(), token(3), "NX", "PX", "900" });
    capture.command(bob(), { "DELEX", invoice(), "IFEQ", token(2) });
    QCOMPARE(problems(capture), "work_outlasts_ttl " + bob() + '>' + carol());
    QCOMPARE(parties(analyse(capture.text()), invoice()), carol() + '<');
}

void TraceAnalysisTest::deadlockOfTwoConnections()
{
    const QByteArray text = crossedWaits({ alice(), bob() }, { alice(), bob() }).text();
    TraceScope scope;
    scope.key = invoice();
    const TraceReport report = analyse(text, scope);
    QCOMPARE(problems(report), "deadlock " + alice() + ',' + bob() + '>');
    QCOMPARE(report.locks.size(), 2);
    const QList<DeadlockStep>& cycle = report.findings.first().cycle;
    QCOMPARE(cycle.size(), 2);
    QCOMPARE(cycle[0].waitsFor, cycle[1].holds);
    QCOMPARE(cycle[0].holds, cycle[0].client.address == alice() ? invoice() : ledger());
    QVERIFY(blockingTree(report).constLast().closesCycle);

    const QByteArrayList local { "127.0.0.1:1", "127.0.0.1:2" };
    QCOMPARE(problems(crossedWaits(local, local)), "deadlock 127.0.0.1:1,127.0.0.1:2>");
}

void TraceAnalysisTest::sharedAddressesAreNotADeadlock()
{
    QCOMPARE(problems(crossedWaits({ alice(), bob() }, { "10.0.0.1:9", "10.0.0.2:9" })), "");
    QCOMPARE(problems(crossedWaits({ alice(), alice() }, { alice(), alice() })), "");
    QCOMPARE(problems(crossedWaits({ alice(), bob() }, { alice(), bob() }, true)), "");
    const QByteArrayList socket(2, "unix:/run/redis.sock");
    QCOMPARE(problems(crossedWaits(socket, socket)), "");
}

void TraceAnalysisTest::blockingTreeStartsAtTheRoot()
{
    MonitorCapture capture;
    for (int step = 0; step < 20; ++step) {
        capture.extend(alice(), ledger(), token(1));
        capture.extend(bob(), invoice(), token(2));
        capture.setNx(bob(), ledger(), token(3));
        capture.setNx(carol(), invoice(), token(4));
        capture.setNx("10.0.0.4:1", invoice(), token(5));
        capture.wait(100);
    }
    const TraceReport report = analyse(capture.text());
    QByteArrayList rows;
    for (const QList<BlockingRow> tree = blockingTree(report); const BlockingRow& row : tree) {
        const TracedLock& lock = report.locks[row.lock];
        rows += QByteArray(row.depth, ' ') + (row.waiter < 0 ? lock.key : lock.waiters[row.waiter].client.address);
    }
    QCOMPARE(rows, QByteArrayList({ ledger(), ' ' + bob(), "  " + invoice(), "   " + carol(), "   10.0.0.4:1" }));
}

void TraceAnalysisTest::deleteAfterAFailedAttempt()
{
    MonitorCapture capture = afterARelease();
    capture.setNx(alice(), invoice(), token(1));
    capture.setNx(bob(), invoice(), token(2));
    capture.command(bob(), { "DEL", invoice() });
    QCOMPARE(problems(capture), "foreign_release " + bob() + '>' + alice());
    capture.release(alice(), invoice(), token(1), false);
    QCOMPARE(analyse(capture.text()).findings.first().count, 1);
}

void TraceAnalysisTest::deleteOnTheSameHostNeedsProof()
{
    MonitorCapture capture = afterARelease();
    capture.setNx("127.0.0.1:1", invoice(), token(1));
    capture.setNx("127.0.0.1:2", invoice(), token(2));
    capture.command("127.0.0.1:2", { "DEL", invoice() });
    QCOMPARE(problems(capture), "");
    capture.wait(300);
    MonitorCapture withPlainDelete = capture;
    withPlainDelete.command("127.0.0.1:1", { "DEL", invoice() });
    QCOMPARE(problems(withPlainDelete), "foreign_release 127.0.0.1:2>127.0.0.1:1");
    capture.release("127.0.0.1:1", invoice(), token(1), false);
    QCOMPARE(problems(capture), "foreign_release 127.0.0.1:2>127.0.0.1:1");
}

// Two threads hold the lock in turn, and each sends its DEL on another connection of the pool.
void TraceAnalysisTest::pooledDeletesAreNotForeign()
{
    MonitorCapture capture = afterARelease();
    capture.setNx("10.0.0.1:1", invoice(), token(1));
    capture.setNx("10.0.0.1:2", invoice(), token(2));
    capture.command("10.0.0.1:2", { "DEL", invoice() });
    capture.setNx("10.0.0.1:3", invoice(), token(2));
    capture.command("10.0.0.1:1", { "DEL", invoice() });
    QCOMPARE(problems(capture), "");

    // No pool explains a third release for two acquisitions.
    const QByteArray both = "foreign_release 10.0.0.1:1,10.0.0.1:2>10.0.0.1:1,10.0.0.1:3";
    MonitorCapture withPlainDelete = capture;
    withPlainDelete.command("10.0.0.1:3", { "DEL", invoice() });
    QCOMPARE(problems(withPlainDelete), both);
    MonitorCapture withScript = capture;
    withScript.release("10.0.0.1:3", invoice(), token(2), false);
    QCOMPARE(problems(withScript), both);

    capture.setNx("10.0.0.1:4", invoice(), token(3));
    capture.command("10.0.0.1:3", { "DEL", invoice() });
    QCOMPARE(problems(capture), "");
}

// The trace begins while Bob holds the lock, so the first attempt only appears to succeed.
void TraceAnalysisTest::pooledDeleteAfterAnAssumedHold()
{
    MonitorCapture capture;
    capture.setNx("10.0.0.1:1", invoice(), token(1));
    capture.command(bob(), { "DEL", invoice() });
    capture.setNx("10.0.0.1:2", invoice(), token(2));
    capture.command("10.0.0.1:1", { "DEL", invoice() });
    QCOMPARE(problems(capture), "");
}

void TraceAnalysisTest::handOverIsOnlyInformation()
{
    MonitorCapture capture = afterARelease();
    capture.setNx(alice(), invoice(), token(1));
    capture.wait(300);
    capture.command(bob(), { "DEL", invoice() });
    QCOMPARE(problems(capture), "info:foreign_release " + bob() + '>' + alice());
    capture.extend(alice(), invoice(), token(1), false);
    QCOMPARE(problems(capture), "foreign_release " + bob() + '>' + alice());
}

void TraceAnalysisTest::getThenDelete()
{
    MonitorCapture capture = afterARelease();
    capture.setNx(alice(), invoice(), token(1), 1000);
    capture.command(alice(), { "GET", invoice() });
    MonitorCapture inTime = capture;
    inTime.command(alice(), { "DEL", invoice() });
    QCOMPARE(problems(inTime), "non_atomic_release " + alice() + '>');

    capture.wait(1100);
    capture.setNx(bob(), invoice(), token(2));
    capture.command(alice(), { "DEL", invoice() });
    QCOMPARE(problems(capture),
        "foreign_release " + alice() + '>' + bob() + "; non_atomic_release " + alice() + ">; work_outlasts_ttl "
            + alice() + '>' + bob());
}

void TraceAnalysisTest::watchedDeleteIsAtomic()
{
    MonitorCapture capture = afterARelease();
    capture.setNx(alice(), invoice(), token(1));
    capture.command(alice(), { "WATCH", invoice() });
    capture.command(alice(), { "GET", invoice() });
    capture.command(alice(), { "MULTI" });
    capture.setNx(bob(), invoice(), token(2));
    capture.command(alice(), { "DEL", invoice() });
    capture.command(alice(), { "EXEC" });
    capture.setNx(bob(), invoice(), token(2));
    QCOMPARE(problems(capture), "");
    QCOMPARE(parties(analyse(capture.text()), invoice()), bob() + '<');
}

void TraceAnalysisTest::setNxThenExpire()
{
    MonitorCapture capture;
    capture.command(bob(), { "MULTI" });
    capture.command(bob(), { "SETNX", ledger(), token(0) });
    capture.command(bob(), { "EXPIRE", ledger(), "30" });
    capture.command(bob(), { "EXEC" });
    for (int order = 1; order <= 100; ++order) {
        const QByteArray key = "lock:order:" + QByteArray::number(order);
        capture.command(alice(), { "SETNX", key, "1" });
        capture.command(alice(), { "EXPIRE", key, "30" });
    }
    QCOMPARE(problems(capture), "non_atomic_acquire " + alice() + '>');
    QCOMPARE(analyse(capture.text()).findings.first().count, 100);
}

void TraceAnalysisTest::busyRetry()
{
    MonitorCapture capture;
    capture.extend(alice(), invoice(), token(1));
    for (int step = 0; step < 500; ++step) {
        capture.setNx(bob(), invoice(), token(2));
        capture.setNx("10.0.0.5:1", invoice(), token(1000 + step));
        // Ten threads on one connection, each at redis-semaphore's default of 10 ms.
        capture.setNx(carol(), invoice(), token(10 + step % 10));
        capture.wait(1);
    }
    QCOMPARE(problems(capture), "busy_retry " + bob() + ">; busy_retry 10.0.0.5:1>");
}

void TraceAnalysisTest::silentHolder()
{
    MonitorCapture capture;
    for (int step = 0; step < 80; ++step) {
        capture.setNx(bob(), invoice(), token(2));
        capture.wait(100);
    }
    QCOMPARE(problems(capture), "silent_holder >" + bob());
    QCOMPARE(parties(analyse(capture.text()), invoice()), '<' + bob());
    capture.extend(alice(), invoice(), token(1));
    QCOMPARE(problems(capture), "");
}

void TraceAnalysisTest::idleHolderNeedsUnambiguousEvidence()
{
    const QByteArray idle = listed(alice(), 20, 20);
    QCOMPARE(parties(traceOfOldLocks({ invoice() }, idle), invoice()), alice() + '<');
    QCOMPARE(parties(traceOfOldLocks({ invoice() }, idle, { { bob(), invoice() } }), invoice()), alice() + '<' + bob());
    QCOMPARE(parties(traceOfOldLocks({ invoice(), ledger() }, idle), invoice()), "<");
    QCOMPARE(parties(traceOfOldLocks({ invoice() }, listed(alice(), 18, 19)), invoice()), "<");

    // A client that waits for another lock could be the holder, unless it connected too late.
    const auto withWaiterOfAge = [&idle](int age) {
        return parties(
            traceOfOldLocks({ invoice() }, idle + listed(bob(), age, 0), { { bob(), ledger() } }), invoice());
    };
    QCOMPARE(withWaiterOfAge(21), "<");
    QCOMPARE(withWaiterOfAge(5), alice() + '<');
}

// Two workers with a TTL of 2 s and 3 s of work. No command ever reveals the state of the lock.
void TraceAnalysisTest::overlapInACaptureThatBeginsLate()
{
    MonitorCapture capture;
    const QByteArrayList workers { alice(), bob() };
    for (int turn = 0; turn < 5; ++turn) {
        for (int attempt = 0; attempt < 6; ++attempt) {
            capture.wait(100);
            capture.setNx(workers[turn % 2], invoice(), token(turn + 1), 2000);
        }
        capture.wait(950);
        capture.release(workers[(turn + 1) % 2], invoice(), token(turn), false);
        const TraceReport report = analyse(capture.text());
        QVERIFY2(!problems(report).contains("silent_holder"), problems(report).constData());
        if (turn > 0) {
            QCOMPARE(parties(report, invoice()), workers[turn % 2] + '<');
            QCOMPARE(report.findings.first().kind, TraceFinding::Kind::WorkOutlastsTtl);
            QCOMPARE(report.findings.first().certainty, TraceCertainty::Probable);
        }
        capture.wait(500);
    }

    // A client that gives up and cleans up at once never held the lock.
    MonitorCapture timeout;
    for (int attempt = 0; attempt < 80; ++attempt) {
        timeout.wait(100);
        timeout.setNx(bob(), invoice(), token(1), 2000);
    }
    QCOMPARE(analyse(timeout.text()).findings.first().certainty, TraceCertainty::Probable);
    timeout.release(bob(), invoice(), token(1), false);
    timeout.wait(3000);
    timeout.release(bob(), invoice(), token(1), false);
    QCOMPARE(problems(timeout), "");
}

void TraceAnalysisTest::silentDeadlockGetsAHint()
{
    const auto run = [](int waiterAge) {
        return traceOfOldLocks({ invoice(), ledger() },
            listed(alice(), waiterAge, 0) + listed(bob(), waiterAge, 0) + listed(carol(), 20, 20),
            { { alice(), ledger() }, { bob(), invoice() } });
    };
    const auto hints = [](const TraceReport& report) {
        return int(std::ranges::count_if(report.findings, [](const TraceFinding& finding) {
            return finding.evidence.toUtf8().contains(invoice()) && finding.evidence.toUtf8().contains(ledger());
        }));
    };
    QCOMPARE(problems(run(20)), "silent_holder >" + alice() + "; silent_holder >" + bob());
    QCOMPARE(hints(run(20)), 2);
    QCOMPARE(hints(run(5)), 0);
}

void TraceAnalysisTest::oneTimeTokensAreOnlyCounted()
{
    MonitorCapture capture;
    const auto use = [&capture](const QByteArray& key, int number, bool isContended) {
        capture.command(alice(), { "SET", key, QByteArray::fromBase64(token(number)).toHex(), "NX", "EX", "600" });
        if (isContended)
            capture.setNx(bob(), key, token(number + 1));
        capture.command(alice(), { "GET", key });
        capture.command(alice(), { "DEL", key });
    };
    for (int i = 0; i < 17; ++i)
        use("pwreset:SECRET" + QByteArray::number(i), i, false);
    TraceReport report = analyse(capture.text());
    QVERIFY(report.findings.isEmpty());
    QVERIFY(!traceToJson(report).contains("SECRET"));
    QVERIFY(report.notes.join(u' ').contains(u"17"));

    use("payout-7", 50, true);
    capture.setNx(carol(), "invoice-42", token(60));
    capture.release(carol(), "invoice-42", token(60));
    report = analyse(capture.text());
    QCOMPARE(report.locks.size(), 2);
    QCOMPARE(problems(report), "non_atomic_release " + alice() + '>');
    QCOMPARE(report.findings.first().keys, QByteArrayList { "payout-7" });
}

void TraceAnalysisTest::cachesAndRateLimitersAreNotLocks()
{
    MonitorCapture capture;
    for (int step = 0; step < 20; ++step) {
        capture.command(alice(), { "GET", "user:7" });
        capture.command(alice(), { "SET", "user:7", R"({"name":"Ann"})", "NX", "EX", "60" });
        capture.command(step % 2 == 0 ? alice() : bob(), { "DEL", "user:7" });
        capture.command(alice(), { "SETNX", "hits:7", "0" });
        capture.command(alice(), { "EXPIRE", "hits:7", "60" });
        capture.command(alice(), { "INCR", "hits:7" });
        capture.script(bob(), { "window:7" }, { token(step), "60000" },
            { { "ZREMRANGEBYSCORE", "window:7", "0", "5" }, { "ZCARD", "window:7" },
                { "ZADD", "window:7", "5", token(step) }, { "PEXPIRE", "window:7", "60000" } });
        capture.wait(100);
    }
    const TraceReport report = analyse(capture.text());
    QVERIFY2(report.locks.isEmpty(), traceToJson(report).constData());
}

void TraceAnalysisTest::healthyWorkloadsHaveNoProblems()
{
    QRandomGenerator random(testSeed());
    for (int run = 0; run < 24; ++run) {
        const auto style = HealthyWorkload::Style(run % 4);
        const TraceReport report = analyse(HealthyWorkload(random, style, 1 + run / 4 % 3, run < 12 ? 1 : 4).capture());
        QCOMPARE(report.locks.size(), 5);
        QVERIFY2(problems(report).isEmpty(), qPrintable(QString::number(run) + u' ' + traceToText(report)));
    }
}

void TraceAnalysisTest::redlockNeedsAQuorum()
{
    TraceAnalysis analysis({}, 2);
    for (int master = 0; master < 3; ++master) {
        MonitorCapture capture;
        if (master == 0) {
            capture.extend(bob(), invoice(), token(2));
            capture.extend(carol(), ledger(), token(3));
        } else {
            capture.extend(alice(), invoice(), token(1));
        }
        NodeTrace& node = analysis.addNode(QString::number(master));
        node.feed(capture.text());
        QVERIFY(node.finish());
    }
    const TraceReport report = analysis.report();
    QCOMPARE(report.locks.size(), 2);
    QCOMPARE(parties(report, invoice()), alice() + '<');
    QCOMPARE(parties(report, ledger()), "<");
}

void TraceAnalysisTest::outputsContainNoValues()
{
    const QByteArray key = "lock:<b>\x1b[31m%1";
    MonitorCapture capture;
    capture.command(alice(), { "CLIENT", "SETNAME", "<i>worker" });
    capture.command(alice(), { "SET", "SECRET-key", "SECRET value" });
    capture.command(alice(), { "SETNX", key, "SECRET-1" });
    capture.command(alice(), { "EXPIRE", key, "9" });
    capture.extend(alice(), key, "SECRET-1");
    capture.script(bob(), { key }, { "SECRET-2", "SECRET argument" }, { { "EXISTS", key } });
    TraceScope scope;
    scope.names = *HostNames::parse("# pods\n<none> pending\n::ffff:10.0.0.1 billing-1 alias\n");
    const TraceReport report = analyse(capture.text(), scope);
    for (const QByteArray& output : { traceToJson(report), traceToHtml(report), traceToText(report).toUtf8() }) {
        QVERIFY2(output.contains("billing-1") && output.contains("[31m%1"), output.constData());
        QVERIFY2(!output.contains("SECRET") && !output.contains('\x1b'), output.constData());
    }
    QVERIFY(!traceToHtml(report).contains("<b>") && !traceToHtml(report).contains("<i>"));
}

void TraceAnalysisTest::keepsFindingsAmongEndlessKeys()
{
    TraceAnalysis analysis;
    NodeTrace& node = analysis.addNode();
    MonitorCapture capture;
    capture.command(alice(), { "SETNX", invoice(), token(1) });
    capture.command(alice(), { "EXPIRE", invoice(), "30" });
    node.feed(capture.text());
    constexpr int keyCount = 30'000;
    const QByteArray padding(900, 'k');
    for (int i = 0; i < keyCount; ++i) {
        node.feed(QByteArray("1790000001.000000 [0 10.1.0.1:" + QByteArray::number(i) + R"(] "SETNX" "lock:)" + padding
            + QByteArray::number(i) + "\" \"1\"\n"));
    }
    QVERIFY(node.settledKeys().size() < keyCount * 2 / 3);
    const TraceReport report = analysis.report();
    QCOMPARE(report.locks.size() + report.omittedLocks, keyCount + 1);
    QCOMPARE(problems(report), "non_atomic_acquire " + alice() + '>');
}

QTEST_GUILESS_MAIN(TraceAnalysisTest)
#include "tst_traceanalysis.moc"
