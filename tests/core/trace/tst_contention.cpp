// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/contentioncause.h"
#include "assessment/traceproblems.h"
#include "base/text/bytetext.h"
#include "locks/ownholds.h"
#include "reports/tracehtml.h"
#include "reports/tracejson.h"
#include "reports/tracetext.h"
#include "support/tracedcapture.h"

#include <QHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QTest>

using namespace lockscope;

namespace {

using Contended = TracedCapture;

constexpr char contendedKey[] = "lock:stock";

enum class AskingStyle : quint8 {
    Token,
    NewToken,
    Flag,
    ScriptRead,
    ExistsFirst,
    GetFirst,
    TtlFirst,
    BusyGetFirst,
    Counter,
    Time,
    Thread
};

/// Which of its connections a pool hands out for a command.
enum class PoolOrder : quint8 { Random, InTurn, InTurnForEachHold };

/// A thread that keeps asking for a lock. Times are ms.
struct AskingThread {
    int host = 1;
    int holdMs = 50;
    int restMs = 200;
    int retryMs = 20; ///< 0: it skips its turn
    AskingStyle style = AskingStyle::Token;
    QByteArray key = contendedKey;
    int jitterPercent = 20; ///< of its rests

    int nextMs = 0;
    int askedMs = -1; ///< of its first refusal; -1 if it does not wait
    bool isHolding = false;
    QByteArray token {};
    QByteArray client {}; ///< of its latest command
};

/// Runs threads in virtual time, and knows what a trace should measure.
class ContendedStage {
public:
    Contended capture;
    QList<AskingThread> threads;
    bool sharesConnections = false; ///< each host has one
    int poolSize = 0; ///< of each host; 0: there are no pools
    PoolOrder poolOrder = PoolOrder::Random;
    ContentionFigures truth;

    void run(int durationMs)
    {
        // The jitter only keeps the threads out of step, and the expected shares belong to this schedule.
        QRandomGenerator random(7);
        for (AskingThread& thread : threads) {
            if (thread.key.startsWith("lock:"))
                capture.free(thread.key);
            thread.nextMs = random.bounded(thread.restMs + 1);
        }

        for (int nowMs = 0; nowMs < durationMs; ++nowMs, capture.wait(1)) {
            for (int i = 0; i < threads.size(); ++i) {
                const int jitter = threads[i].jitterPercent;
                if (threads[i].nextMs <= nowMs)
                    threads[i].nextMs = nowMs + step(threads[i], i, nowMs, random.bounded(100 - jitter, 101 + jitter));
            }
        }
        for (const AskingThread& thread : std::as_const(threads))
            truth.waitedMs += thread.askedMs < 0 ? 0 : durationMs - thread.askedMs;
    }

private:
    /// Returns the time until the thread's next step.
    int step(AskingThread& thread, int number, int nowMs, int jitterPercent)
    {
        if (!thread.isHolding || poolOrder != PoolOrder::InTurnForEachHold)
            thread.client = connectionOf(thread.host, number);
        const QByteArray client = thread.client;
        if (std::exchange(thread.isHolding, false)) {
            m_held.removeOne(thread.key);
            release(thread, client);
            return thread.restMs * jitterPercent / 100;
        }

        if (thread.askedMs < 0 || thread.style == AskingStyle::NewToken || thread.style == AskingStyle::Time)
            thread.token = tokenOf(thread, number);
        const bool isFree = !m_held.contains(thread.key);
        ask(thread, client, isFree);
        if (!isFree) {
            ++truth.refusals;
            if (thread.retryMs == 0)
                return thread.restMs * jitterPercent / 100;
            truth.waits += thread.askedMs < 0 ? 1 : 0;
            thread.askedMs = thread.askedMs < 0 ? nowMs : thread.askedMs;
            return thread.retryMs;
        }

        truth.waitedMs += thread.askedMs < 0 ? 0 : nowMs - thread.askedMs;
        ++truth.holds;
        thread.askedMs = -1;
        thread.isHolding = true;
        m_held += thread.key;
        return thread.holdMs;
    }

    QByteArray connectionOf(int host, int number)
    {
        if (poolSize == 0)
            return Contended::client(host, sharesConnections ? 1 : number + 1);
        const int turn = poolOrder == PoolOrder::Random ? m_poolRandom.bounded(poolSize) : m_poolTurns[host]++;
        return Contended::client(host, 1 + turn % poolSize);
    }

    QByteArray tokenOf(const AskingThread& thread, int number)
    {
        if (thread.style == AskingStyle::Thread)
            return Contended::uuid(thread.host) + ':' + QByteArray::number(number);
        if (thread.style == AskingStyle::ScriptRead)
            return QByteArray::number(capture.nowMs() / 1000 + 60);
        if (thread.style == AskingStyle::Time)
            return QByteArray::number(capture.nowMs() + 60'001);
        const bool isFlag = thread.style == AskingStyle::Flag || thread.style == AskingStyle::ExistsFirst;
        return isFlag ? QByteArray("1") : Contended::token(++m_tokens);
    }

    void ask(const AskingThread& thread, const QByteArray& client, bool isFree)
    {
        const QByteArray& key = thread.key;
        if (thread.style == AskingStyle::Thread)
            return capture.redissonLock(client, key, thread.token, isFree);
        if (thread.style == AskingStyle::ScriptRead) {
            const QList<QByteArrayList> steps { { "GET", key }, { "SETEX", key, "61", thread.token } };
            return capture.script(client, { key }, { thread.token, "61" }, steps.first(isFree ? 2 : 1));
        }

        if (thread.style == AskingStyle::Counter) {
            const QList<QByteArrayList> granted { { "EXISTS", key }, { "INCR", key + ":index" },
                { "HMSET", key, "index", QByteArray::number(m_index + 1) }, { "PEXPIRE", key, "60000" } };
            const QList<QByteArrayList> refused { { "EXISTS", key }, { "PTTL", key } };
            m_index += isFree ? 1 : 0;
            return capture.script(client, { key, key + ":index" }, { "60000" }, isFree ? granted : refused);
        }

        const QByteArray look = QHash<AskingStyle, QByteArray> {
            { AskingStyle::ExistsFirst, "EXISTS" }, { AskingStyle::GetFirst, "GET" },
            { AskingStyle::BusyGetFirst, "GET" }, { AskingStyle::TtlFirst, "PTTL" }
        }.value(thread.style);
        if (!look.isEmpty())
            capture.command(client, { look, key });
        const bool movesOn = isFree && !look.isEmpty() && poolSize > 0 && poolOrder != PoolOrder::InTurnForEachHold;
        if (isFree || look.isEmpty())
            return capture.setNx(movesOn ? connectionOf(thread.host, 0) : client, key, thread.token, 60'000);

        if (thread.style == AskingStyle::BusyGetFirst) {
            capture.command(client, { "GET", "cache:item" });
            capture.command(client, { "INCR", "stats:tries" });
        }
    }

    void release(const AskingThread& thread, const QByteArray& client)
    {
        const QByteArray& key = thread.key;
        if (thread.style == AskingStyle::Thread) {
            capture.redissonUnlock(client, key, thread.token);
        } else if (thread.style == AskingStyle::Counter) {
            capture.command(client, { "EVALSHA", QByteArray(40, 'b'), "1", key, QByteArray::number(m_index) });
            for (const QByteArrayList& step :
                QList<QByteArrayList> { { "EXISTS", key }, { "HGET", key, "index" }, { "DEL", key } })
                capture.command("lua", step);
        } else {
            capture.release(client, key, thread.token);
        }
    }

    QByteArrayList m_held;
    QRandomGenerator m_poolRandom { 11 };
    QHash<int, int> m_poolTurns; // by host
    int m_tokens = 0;
    int m_index = 0;
};

ContentionGroup contendedGroupOf(Contended& capture)
{
    const TraceReport report = capture.report();
    return explainedContention(report, problemsBeyondFindings(report)).groups.value(0);
}

bool isWithinPercent(qint64 measured, qint64 truth, int percent)
{
    const bool isNear = 100 * std::abs(measured - truth) <= percent * truth;
    if (!isNear)
        qWarning("measured %lld, but the truth is %lld", measured, truth);
    return isNear;
}

QByteArray contendingThread(int process, int thread)
{
    return Contended::uuid(process) + ':' + QByteArray::number(thread);
}

} // namespace

class ContentionTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void waitsAreMeasuredWhateverTheCommands_data();
    void waitsAreMeasuredWhateverTheCommands();
    void mostWaitsOfABusyReaderAreMeasured();
    void aDeadlineUnderAnyNameIsALock();
    void aClientThatSkipsItsTurnDoesNotWait();
    void aSlowPollerWithOneTokenWaits();
    void aDashboardNeverWaits();
    void aReaderThatProceedsHasWaited();
    void anAbandonedWaitEnds();
    void stuckLocksKeepTheirWaiters();
    void aSpinningClientMayDoOtherThings();
    void eachCauseHasItsSentence_data();
    void eachCauseHasItsSentence();
    void anEarlierHoldCounts();
    void rowsAreProcessesOrHosts();
    void aReadBeforeAWriteCountsOnASlowLink();
    void aReaderThatLetsHoldsPassDoesNotWait();
    void aReaderWaitsOnlyWithEvidence_data();
    void aReaderWaitsOnlyWithEvidence();
    void waitersThatDoOtherThingsCanDeadlock();
    void aFastScheduleIsNoWait();
    void tasksThatOfferTheTimeMayShareAConnection();
    void namesOfSingleConnectionsAreNoProcesses();
    void aNamedProcessHasOneRow();
    void anEarlierHoldBelongsToItsProcess();
    void aClientForWhomNobodyWaitsIsNotBlamed();
    void aWaiterDoesNotInheritItsAbandonedWaits();
    void aBlockedClientHasNotAcquiredAnUnknownKey();
    void sumsAreBounded();
    void serversAreAddedUp();
    void dataIsNoLockWhateverTheTokens();
    void aLookupIsNoFailedRelease();
    void connectionsOfAPoolAddNoWaitingTime_data();
    void connectionsOfAPoolAddNoWaitingTime();
    void aPoolAtAStuckLockIsOneWaiter();
    void skippedTurnsOnAPoolAreNoWaits();
    void distinctTokensCountOnAPool();
    void lockscopeIsNoClientOfAnothersHold();
    void lockscopeIsAClientOfWhatItAcquires();
    void anOwnHoldIsNeverStuck();
};

void ContentionTest::waitsAreMeasuredWhateverTheCommands_data()
{
    QTest::addColumn<int>("style");
    QTest::newRow("one token") << int(AskingStyle::Token);
    QTest::newRow("a new token each time") << int(AskingStyle::NewToken);
    QTest::newRow("a flag") << int(AskingStyle::Flag);
    QTest::newRow("a script that reads") << int(AskingStyle::ScriptRead);
    QTest::newRow("a token from a counter") << int(AskingStyle::Counter);
    QTest::newRow("PTTL first") << int(AskingStyle::TtlFirst);
    QTest::newRow("EXISTS first") << int(AskingStyle::ExistsFirst);
    QTest::newRow("GET first") << int(AskingStyle::GetFirst);
    QTest::newRow("a thread's token") << int(AskingStyle::Thread);
}

void ContentionTest::waitsAreMeasuredWhateverTheCommands()
{
    QFETCH(const int, style);
    ContendedStage stage;
    for (int i = 0; i < 6; ++i)
        stage.threads.append({ .host = 1 + i % 3, .style = AskingStyle(style) });
    stage.run(8000);

    const ContentionGroup group = contendedGroupOf(stage.capture);
    QCOMPARE(group.figures.holds, stage.truth.holds);
    QCOMPARE(group.figures.holdP50Ms, 50);
    QVERIFY(isWithinPercent(group.figures.waitedMs, stage.truth.waitedMs, 10));
    QVERIFY(isWithinPercent(group.figures.waits, stage.truth.waits, 15));
    QVERIFY(isWithinPercent(group.figures.refusals, stage.truth.refusals, 15));

    QCOMPARE(group.hosts.size(), 3);
    qint64 holds = 0;
    for (const ContentionClient& host : group.hosts)
        holds += host.figures.holds;
    QCOMPARE(holds, stage.truth.holds);

    const TracedLock lock = stage.capture.lock(contendedKey);
    QCOMPARE(QList({ lock.acquisitions, lock.failedAttempts, lock.waitTotalMs, lock.waitMaxMs }),
        QList({ group.figures.holds, group.figures.refusals, group.figures.waitedMs, group.figures.waitMaxMs }));
    QVERIFY(!stage.capture.report().hasWarnings());
}

/// Such a client looks like a dashboard until its third acquisition, and its briefest waits look like skipped turns.
void ContentionTest::mostWaitsOfABusyReaderAreMeasured()
{
    ContendedStage stage;
    for (int i = 0; i < 6; ++i)
        stage.threads.append({ .host = 1 + i % 3, .style = AskingStyle::BusyGetFirst });
    stage.run(24'000);

    const ContentionFigures measured = contendedGroupOf(stage.capture).figures;
    QCOMPARE(measured.holds, stage.truth.holds);
    QVERIFY(isWithinPercent(measured.waitedMs, stage.truth.waitedMs, 10));
    QVERIFY(measured.waitedMs <= stage.truth.waitedMs && measured.waits <= stage.truth.waits);
}

void ContentionTest::aDeadlineUnderAnyNameIsALock()
{
    ContendedStage stage;
    for (int host = 1; host <= 6; ++host)
        stage.threads.append({ .host = host, .style = AskingStyle::ScriptRead, .key = "default:post_7" });
    stage.run(8000);
    QVERIFY(isWithinPercent(contendedGroupOf(stage.capture).figures.waitedMs, stage.truth.waitedMs, 10));
}

void ContentionTest::aClientThatSkipsItsTurnDoesNotWait()
{
    for (const AskingStyle style : { AskingStyle::Thread, AskingStyle::Flag, AskingStyle::Token }) {
        ContendedStage stage;
        for (int i = 0; i < 6; ++i)
            stage.threads.append({ .host = 1 + i % 2, .holdMs = 300, .restMs = 1000, .retryMs = 0, .style = style });
        stage.run(30'000);

        const ContentionGroup group = contendedGroupOf(stage.capture);
        QCOMPARE(group.figures.refusals, stage.truth.refusals);
        QCOMPARE(group.figures.waitedMs, 0);
        QVERIFY(!traceToText(stage.capture.report()).contains(u"Waits for"));
    }
}

void ContentionTest::aSlowPollerWithOneTokenWaits()
{
    ContendedStage stage;
    for (int i = 0; i < 8; ++i) {
        stage.threads.append(
            { .host = 1 + i % 2, .holdMs = 130, .restMs = 100, .retryMs = 1000, .style = AskingStyle::Thread });
    }
    stage.run(30'000);
    QVERIFY(isWithinPercent(contendedGroupOf(stage.capture).figures.waitedMs, stage.truth.waitedMs, 15));
}

void ContentionTest::aDashboardNeverWaits()
{
    // One reader is on a host of its own, and one shares the worker's connection.
    Contended capture;
    capture.free(contendedKey);
    for (int hold = 0; hold < 20; ++hold) {
        for (int tick = 0; tick < 6; ++tick, capture.wait(50)) {
            if (tick == 1)
                capture.setNx(Contended::client(1), contendedKey, Contended::token(hold));
            if (tick == 5 && hold < 19)
                capture.release(Contended::client(1), contendedKey, Contended::token(hold));
            capture.wait(50);
            for (const int host : { 1, 2 })
                capture.command(Contended::client(host), { "GET", contendedKey });
        }
    }

    const ContentionGroup group = contendedGroupOf(capture);
    QCOMPARE(QList({ group.figures.holds, group.figures.waits, group.figures.refusals }), QList<qint64>({ 20, 0, 0 }));
    QCOMPARE(group.hosts.size(), 1);
}

void ContentionTest::aReaderThatProceedsHasWaited()
{
    Contended capture;
    capture.acquire(Contended::client(1), contendedKey, Contended::token(1));
    for (int step = 0; step < 20; ++step, capture.wait(100))
        capture.command(Contended::client(2), { "EXISTS", contendedKey });
    capture.release(Contended::client(1), contendedKey, Contended::token(1));
    capture.command(Contended::client(2), { "EXISTS", contendedKey });
    capture.wait(3000);

    const ContentionFigures figures = contendedGroupOf(capture).figures;
    QCOMPARE(QList({ figures.waits, figures.waitedMs }), QList<qint64>({ 1, 2000 }));
}

void ContentionTest::anAbandonedWaitEnds()
{
    Contended capture;
    const auto askAndSleep = [&capture](int thread) {
        capture.redissonLock(Contended::client(2), contendedKey, contendingThread(2, thread), false);
        capture.wait(1);
        capture.redissonLock(Contended::client(2), contendedKey, contendingThread(2, thread), false);
    };
    const auto handOver = [&capture](const QByteArray& from, int host, const QByteArray& to) {
        capture.redissonUnlock(Contended::client(3 - host), contendedKey, from);
        capture.redissonLock(Contended::client(host), contendedKey, to, true);
    };

    // In each round, thread 1 gets the lock after 400 ms. Thread 2 gives up in silence, and asks again 3 s later.
    capture.redissonLock(Contended::client(1), contendedKey, contendingThread(1, 1), true);
    for (int round = 0; round < 5; ++round, capture.wait(2600)) {
        askAndSleep(2);
        askAndSleep(1);
        capture.wait(399);
        handOver(contendingThread(1, 1), 2, contendingThread(2, 1));
        handOver(contendingThread(2, 1), 1, contendingThread(1, 1));
    }

    const ContentionFigures figures = contendedGroupOf(capture).figures;
    QCOMPARE(QList({ figures.waits, figures.waitedMs, figures.waitMaxMs }), QList<qint64>({ 10, 4000, 400 }));
    QCOMPARE(figures.bound, WaitBound::About);
}

void ContentionTest::stuckLocksKeepTheirWaiters()
{
    // Both threads have shown that they skip their turns. Then each holds one lock, and keeps trying the other.
    const QByteArrayList keys { "lock:a", "lock:b" };
    for (const bool isCycle : { true, false }) {
        Contended capture;
        for (int turn = 0; turn < 8; ++turn, capture.wait(900)) {
            const int winner = turn / 2 % 2;
            for (const QByteArray& key : keys) {
                capture.redissonLock(Contended::client(winner), key, contendingThread(winner, 1), true);
                capture.redissonLock(Contended::client(1 - winner), key, contendingThread(1 - winner, 1), false);
                capture.wait(50 + turn % 2 * 100);
                capture.redissonUnlock(Contended::client(winner), key, contendingThread(winner, 1));
            }
        }
        QCOMPARE(contendedGroupOf(capture).figures.waitedMs, 0);

        for (const int i : { 0, 1 })
            capture.redissonLock(Contended::client(i), keys[i], contendingThread(i, 1), true);
        for (int step = 0; step < 12; ++step, capture.wait(1000 + step % 2 * 400)) {
            for (int i = 0; i < (isCycle ? 2 : 1); ++i)
                capture.redissonLock(Contended::client(i), keys[1 - i], contendingThread(i, 1), false);
        }

        QCOMPARE(capture.lock("lock:b").waitingCount, 1);
        QCOMPARE(capture.findings(TraceFinding::Kind::Deadlock).size(), isCycle ? 1 : 0);
        QVERIFY(capture.lock("lock:b").waiters.first().waitingMs >= 14'000);
    }
}

void ContentionTest::aSpinningClientMayDoOtherThings()
{
    // A connection that serves requests reads another key each time.
    for (const bool isLoop : { true, false }) {
        Contended capture;
        capture.acquire(Contended::client(1), contendedKey, Contended::token(0));
        for (int round = 1; round <= 1000; ++round, capture.wait(1)) {
            capture.setNx(Contended::client(2), contendedKey, Contended::token(round));
            capture.command(Contended::client(2), { "GET", "page:" + QByteArray::number(isLoop ? 0 : round) });
        }

        QCOMPARE(capture.findings(TraceFinding::Kind::BusyRetry).size(), isLoop ? 1 : 0);
        QVERIFY(!isLoop || contendedGroupOf(capture).figures.waitedMs >= 990);
        QCOMPARE(contendedGroupOf(capture).explanation.contains(u"50% of the server's commands"), isLoop);
    }
}

void ContentionTest::eachCauseHasItsSentence_data()
{
    QTest::addColumn<QList<AskingThread>>("threads");
    QTest::addColumn<QString>("cause");
    QTest::addColumn<QString>("words");
    const auto row = [](const char* cause, const char* words, const QList<AskingThread>& threads) {
        QTest::newRow(*cause != 0 ? cause : "none") << threads << QString::fromUtf8(cause) << QString::fromUtf8(words);
    };
    const auto several = [](int count, AskingThread thread) {
        QList<AskingThread> threads;
        for (thread.host = 1; thread.host <= count; ++thread.host)
            threads += thread;
        return threads;
    };

    row("slow_client", "10.0.0.9 holds the lock far longer than the other clients: usually 150 ms instead of 10 ms",
        several(3, { .holdMs = 10, .restMs = 150 }) << AskingThread { .host = 9, .holdMs = 150, .restMs = 400 });
    row("hot_key", "One of 3 keys has most of the waits: lock:user:7 has 100%",
        several(5, { .key = "lock:user:7" })
            << AskingThread { .key = "lock:user:8" } << AskingThread { .key = "lock:user:9" });
    row("always_held", "lock:stock is nearly always held: for 9", several(8, { .holdMs = 100, .retryMs = 10 }));
    row("rare_retries", "because they retry only every 1.0 s", several(8, { .restMs = 100, .retryMs = 1000 }));
    row("no_pause", "retries without a pause, about 99", several(2, { .holdMs = 200, .retryMs = 1 }));
    row("often_held", "lock:stock is often held: for ",
        several(5, { .restMs = 250, .retryMs = 30, .jitterPercent = 80 }));
    row("", "Waits for lock:stock", several(3, { .restMs = 150, .retryMs = 10 }));
}

void ContentionTest::eachCauseHasItsSentence()
{
    QFETCH(const QList<AskingThread>, threads);
    QFETCH(const QString, cause);
    QFETCH(const QString, words);
    ContendedStage stage;
    stage.threads = threads;
    stage.run(8000);

    const TraceReport report = stage.capture.report();
    const QJsonValue entry = QJsonDocument::fromJson(traceToJson(report))[u"contention"][0];
    const QString text = traceToText(report, 0);
    QVERIFY2(entry[u"cause"].toString() == cause && text.contains(words), qPrintable(text));
    QVERIFY(text.contains(entry[u"fix"].toString()) && entry[u"fix"].isNull() == cause.isEmpty());
    QVERIFY(!entry[u"fix"].toString().contains(u"release"));
    QVERIFY(traceToHtml(report).contains("TIME HELD"));
    QCOMPARE(report.hasWarnings(), cause == u"no_pause");

    // The problem of a lock explains its waits.
    ProblemReport further;
    further.problems.push_back(Problem::of(Rule::NoHandover, TraceSeverity::Warning, TraceCertainty::Observed));
    further.problems.front().keys = { threads.first().key };
    QCOMPARE(explainedContention(report, further).groups.first().cause, ContentionCause::None);
}

void ContentionTest::anEarlierHoldCounts()
{
    Contended capture;
    for (int step = 0; step < 35; ++step, capture.wait(100))
        capture.setNx(Contended::client(2), contendedKey, Contended::token(1));
    capture.release(Contended::client(1), contendedKey, Contended::token(0));
    for (int hold = 1; hold <= 5; ++hold, capture.wait(100)) {
        capture.setNx(Contended::client(2), contendedKey, Contended::token(hold));
        capture.wait(20);
        capture.release(Contended::client(2), contendedKey, Contended::token(hold));
    }

    const ContentionGroup group = contendedGroupOf(capture);
    QCOMPARE(QList({ group.figures.holds, group.figures.heldMs, group.figures.earlierHeldMs, group.figures.waitedMs }),
        QList<qint64>({ 5, 100, 3500, 3500 }));
    QVERIFY2(
        group.explanation.startsWith(u"10.0.0.1 held the lock far longer") && group.explanation.contains(u"before"),
        qPrintable(group.explanation));
}

void ContentionTest::rowsAreProcessesOrHosts()
{
    Contended capture;
    capture.free(contendedKey);
    capture.command(Contended::client(2, 1), { "CLIENT", "SETNAME", "mail\x1b" });
    capture.command(Contended::client(2, 2), { "CLIENT", "SETNAME", "mail\x1b" });
    for (const int port : { 1, 2 }) {
        const QList<std::pair<int, QByteArray>> holders { { 1, Contended::token(port) },
            { 2, Contended::token(2 + port) } };
        for (const auto& [host, token] : holders) {
            capture.setNx(Contended::client(host, port), contendedKey, token);
            capture.release(Contended::client(host, port), contendedKey, token);
        }
        for (const int process : { 1, 2 }) {
            const QByteArray client = Contended::client(3, 10 * process + port);
            capture.redissonLock(client, contendedKey, contendingThread(process, port), true);
            capture.redissonUnlock(client, contendedKey, contendingThread(process, port));
        }
    }

    const ContentionGroup group = contendedGroupOf(capture);
    QStringList names;
    for (const ContentionClient& client : group.clients) {
        QCOMPARE(client.figures.holds, 2);
        names += client.name();
    }
    QStringList expected { QStringLiteral("10.0.0.1"), displayText("mail\x1b") + u" (10.0.0.2)" };
    for (const int process : { 1, 2 })
        expected += u"10.0.0.3 \u00b7 " + QString::fromLatin1(Contended::uuid(process).left(8));
    names.sort();
    expected.sort();
    QCOMPARE(names, expected);
    QCOMPARE(group.hosts.size(), 3);
}

void ContentionTest::aReadBeforeAWriteCountsOnASlowLink()
{
    // The client first finds the lock free a few times, and then waits for a second.
    Contended capture;
    capture.free(contendedKey);
    for (int hold = 0; hold < 5; ++hold) {
        capture.command(Contended::client(2), { "GET", contendedKey });
        capture.wait(30);
        capture.setNx(Contended::client(2), contendedKey, Contended::token(hold));
        capture.release(Contended::client(2), contendedKey, Contended::token(hold));
    }
    capture.setNx(Contended::client(1), contendedKey, Contended::token(9));
    for (int step = 0; step < 10; ++step, capture.wait(100))
        capture.command(Contended::client(2), { "GET", contendedKey });

    QCOMPARE(contendedGroupOf(capture).figures.refusals, 10);
}

void ContentionTest::aReaderThatLetsHoldsPassDoesNotWait()
{
    Contended capture;
    for (int hold = 0; hold < 4; ++hold) {
        capture.acquire(Contended::client(1), contendedKey, Contended::token(hold));
        for (int step = 0; step < 10; ++step, capture.wait(250))
            capture.command(Contended::client(2), { "EXISTS", contendedKey });
        if (hold < 3)
            capture.release(Contended::client(1), contendedKey, Contended::token(hold));
    }

    const ContentionGroup group = contendedGroupOf(capture);
    QCOMPARE(group.figures.waitedMs, 0);
    QCOMPARE(group.figures.bound, WaitBound::AtLeast);
    QVERIFY(traceToText(capture.report()).contains(u"may be waiting"));

    // The same reader is a waiter of a hold that lasts.
    for (int step = 0; step < 20; ++step, capture.wait(250))
        capture.command(Contended::client(2), { "EXISTS", contendedKey });
    QCOMPARE(capture.lock(contendedKey).waitingCount, 1);
}

void ContentionTest::aReaderWaitsOnlyWithEvidence_data()
{
    QTest::addColumn<int>("pauseMs");
    QTest::addColumn<bool>("isBusy");
    QTest::addColumn<bool>("looksFirst");
    QTest::addColumn<bool>("waits");
    QTest::newRow("a poller") << 500 << false << false << true;
    QTest::newRow("a slow poller") << 2000 << false << false << true;
    QTest::newRow("a slower busy poller that has acquired another lock") << 300 << true << true << true;
    QTest::newRow("a busy poller") << 50 << true << false << true;
    QTest::newRow("an application that reads its data") << 300 << true << false << false;
}

void ContentionTest::aReaderWaitsOnlyWithEvidence()
{
    QFETCH(const int, pauseMs);
    QFETCH(const bool, isBusy);
    QFETCH(const bool, looksFirst);
    QFETCH(const bool, waits);
    Contended capture;
    const QByteArray reader = Contended::client(2);
    if (looksFirst) {
        capture.command(reader, { "GET", "lock:other" });
        capture.setNx(reader, "lock:other", Contended::token(2));
        capture.release(reader, "lock:other", Contended::token(2));
    }

    capture.acquire(Contended::client(1), contendedKey, Contended::token(1));
    for (int nowMs = 0; nowMs < 18'000; nowMs += pauseMs, capture.wait(pauseMs)) {
        capture.command(reader, { "GET", contendedKey });
        if (isBusy) {
            capture.command(reader, { "GET", "cache:item" });
            capture.command(reader, { "INCR", "stats:tries" });
        }
    }

    const TracedLock lock = capture.lock(contendedKey);
    QCOMPARE(lock.waitingCount, waits ? 1 : 0);
    QCOMPARE(lock.hasUnexplainedReads && lock.waiters.isEmpty(), !waits);
    QVERIFY(isWithinPercent(lock.waitTotalMs, waits ? 18'000 : 0, 1));
    QCOMPARE(capture.report().hasWarnings(), waits);
}

void ContentionTest::waitersThatDoOtherThingsCanDeadlock()
{
    const QByteArrayList keys { "lock:a", "lock:b" };
    const auto deadlocksOf = [&keys](bool usesScript, bool hasOtherThread) {
        Contended capture;
        for (const int i : { 0, 1 })
            capture.acquire(Contended::client(i), keys[i], Contended::token(i));

        for (int round = 0; round < 120; ++round, capture.wait(50)) {
            for (const int i : { 0, 1 }) {
                const QByteArray client = Contended::client(i);
                const QByteArray& wanted = keys[1 - i];
                if (usesScript)
                    capture.script(client, { wanted }, { Contended::token(i) }, { { "EXISTS", wanted } });
                else
                    capture.command(client, { "GET", wanted });

                capture.command(client, { "GET", "cache:item" });
                capture.command(client, { "INCR", "stats:tries" });
                if (hasOtherThread && round % 30 == 29)
                    capture.command(client, { "INCR", "stats:tries" });
            }
        }
        return capture.findings(TraceFinding::Kind::Deadlock).size();
    };

    for (const bool usesScript : { true, false }) {
        QCOMPARE(deadlocksOf(usesScript, false), 1);
        QCOMPARE(deadlocksOf(usesScript, true), 0);
    }
}

void ContentionTest::aFastScheduleIsNoWait()
{
    const auto figuresOf = [](AskingThread thread) {
        ContendedStage stage;
        for (thread.host = 1; thread.host <= 3; ++thread.host)
            stage.threads += thread;
        stage.run(20'000);
        return std::pair(contendedGroupOf(stage.capture).figures, stage.truth);
    };

    for (const AskingStyle style : { AskingStyle::NewToken, AskingStyle::Flag }) {
        const ContentionFigures skipped
            = figuresOf({ .holdMs = 250, .restMs = 120, .retryMs = 0, .style = style, .jitterPercent = 50 }).first;
        QCOMPARE(skipped.waitedMs, 0);

        // A poller has a pause of its own, even if it rests for as long on average.
        const auto [polled, truth]
            = figuresOf({ .holdMs = 250, .restMs = 120, .retryMs = 120, .style = style, .jitterPercent = 50 });
        QVERIFY(isWithinPercent(polled.waitedMs, truth.waitedMs, 10));

        // With one fixed pause, both kinds of client send the same commands.
        const ContentionFigures undecided
            = figuresOf({ .holdMs = 250, .restMs = 120, .retryMs = 0, .style = style, .jitterPercent = 0 }).first;
        QCOMPARE(undecided.bound, WaitBound::About);
    }
}

void ContentionTest::tasksThatOfferTheTimeMayShareAConnection()
{
    ContendedStage stage;
    stage.sharesConnections = true;

    // Two hosts are refused in the same millisecond.
    stage.capture.acquire(Contended::client(1), contendedKey, Contended::token(0));
    const QByteArray time = QByteArray::number(stage.capture.nowMs() + 60'001);
    for (const int host : { 2, 3 })
        stage.capture.setNx(Contended::client(host), contendedKey, time, 60'000);
    stage.capture.release(Contended::client(1), contendedKey, Contended::token(0));

    for (int i = 0; i < 6; ++i)
        stage.threads.append(
            { .host = 1 + i % 3, .holdMs = 10, .restMs = 20, .retryMs = 50, .style = AskingStyle::Time });
    stage.run(8000);

    const ContentionFigures measured = contendedGroupOf(stage.capture).figures;
    QCOMPARE(measured.bound, WaitBound::AtLeast);
    QVERIFY(measured.waitedMs <= stage.truth.waitedMs && isWithinPercent(measured.waitedMs, stage.truth.waitedMs, 55));
}

void ContentionTest::namesOfSingleConnectionsAreNoProcesses()
{
    // There are more names than a key or a group has room for.
    Contended capture;
    capture.free(contendedKey);
    for (int job = 1; job <= 1200; ++job) {
        const QByteArray client = Contended::client(1 + job % 2, job);
        capture.command(client, { "CLIENT", "SETNAME", "conn-" + QByteArray::number(job) });
        capture.setNx(client, contendedKey, Contended::token(job));
        capture.release(client, contendedKey, Contended::token(job));
    }

    const ContentionGroup group = contendedGroupOf(capture);
    QCOMPARE(group.clients.size(), 2);
    for (const ContentionClient& client : group.clients)
        QVERIFY(client.figures.holds == 600 && !client.isProcess());
}

void ContentionTest::aNamedProcessHasOneRow()
{
    // The process uses two libraries, and only the tokens of one name it.
    Contended capture;
    capture.free(contendedKey);
    for (int port = 1; port <= 2; ++port) {
        const QByteArray client = Contended::client(1, port);
        const QByteArray token = (port == 1 ? "web-1:4103:" : "") + Contended::token(port).left(32);
        capture.command(client, { "CLIENT", "SETNAME", "web-1" });
        capture.setNx(client, contendedKey, token);
        capture.release(client, contendedKey, token);
    }

    const ContentionGroup group = contendedGroupOf(capture);
    QCOMPARE(group.clients.size(), 1);
    QCOMPARE(group.clients.constFirst().name(), QStringLiteral("web-1 (10.0.0.1) \u00b7 pid 4103"));
    QCOMPARE(group.clients.constFirst().figures.holds, 2);
}

void ContentionTest::anEarlierHoldBelongsToItsProcess()
{
    const auto tokenOf = [](int number) -> QByteArray { return "web-1:4103:" + Contended::token(number).left(32); };
    Contended capture;
    for (int step = 0; step < 5; ++step, capture.wait(100))
        capture.setNx(Contended::client(2), contendedKey, Contended::token(0));
    capture.release(Contended::client(1), contendedKey, tokenOf(1));
    capture.setNx(Contended::client(1), contendedKey, tokenOf(2));

    const ContentionGroup group = contendedGroupOf(capture);
    QCOMPARE(group.clients.size(), 2);
}

void ContentionTest::aClientForWhomNobodyWaitsIsNotBlamed()
{
    ContendedStage stage;
    for (int host = 1; host <= 4; ++host)
        stage.threads.append({ .host = host, .holdMs = 20, .restMs = 20, .retryMs = 10, .key = "lock:job:1" });
    stage.threads.append({ .host = 5, .holdMs = 1000, .restMs = 10, .key = "lock:job:99" });
    stage.run(8000);

    const ContentionGroup group = contendedGroupOf(stage.capture);
    QVERIFY(group.figures.waitedMs > 5000);
    QVERIFY2(group.cause != ContentionCause::SlowClient, qPrintable(group.explanation));
}

void ContentionTest::aWaiterDoesNotInheritItsAbandonedWaits()
{
    // The client tries for 250 ms during each hold.
    Contended capture;
    for (int hold = 0; hold < 5; ++hold) {
        capture.acquire(Contended::client(1), contendedKey, Contended::token(hold));
        capture.wait(1000);
        for (int step = 0; step < 5; ++step, capture.wait(50))
            capture.setNx(Contended::client(2), contendedKey, Contended::token(100 + hold));
        if (hold < 4)
            capture.release(Contended::client(1), contendedKey, Contended::token(hold));
    }

    const TracedLock lock = capture.lock(contendedKey);
    QCOMPARE(lock.waiters.size(), 1);
    QCOMPARE(lock.waiters.first().waitingMs, 250);

    // It has given up, but a hold that lasts keeps it out.
    capture.wait(500);
    QVERIFY(!capture.lock(contendedKey).waiters.value(0).isWaiting);
    for (int step = 0; step < 20; ++step, capture.wait(step % 5 == 0 && step < 20 ? 1000 : 50))
        capture.setNx(Contended::client(2), contendedKey, Contended::token(200 + step / 5));
    QVERIFY(traceToText(capture.report()).contains(u"has been kept out for at least 5."));
}

void ContentionTest::aBlockedClientHasNotAcquiredAnUnknownKey()
{
    Contended capture(QStringLiteral("server"));
    capture.setNx(Contended::client(2), contendedKey, Contended::token(2), 60'000);
    capture.command(Contended::client(2), { "BLPOP", "lock-signal:stock", "60" });
    capture.wait(100);
    capture.read(contendedKey, Contended::token(1), 59'000);
    capture.wait(4900);

    QVERIFY(capture.lock(contendedKey).waiters.value(0).style == TracedWaiter::Style::Blocked);
    QVERIFY(isWithinPercent(contendedGroupOf(capture).figures.waitedMs, 5000, 1));
}

void ContentionTest::sumsAreBounded()
{
    constexpr int hostCount = 3000;
    Contended capture;
    const auto hold = [&capture](int host, const QByteArray& key) {
        capture.setNx(Contended::client(host), key, Contended::token(host));
        capture.release(Contended::client(host), key, Contended::token(host));
    };

    qint64 bytesAtHalf = 0;
    const auto bytesOfKey = [&capture] {
        // The log of holds has a limit of its own.
        const TracedKey& key = capture.node().keys().all().begin()->second;
        return key.approximateBytes() - qint64(key.trace.waits().tally().holdLog().approximateBytes());
    };
    for (int host = 0; host < hostCount; ++host) {
        hold(host, contendedKey);
        bytesAtHalf = host == hostCount / 2 ? bytesOfKey() : bytesAtHalf;
    }
    QVERIFY(bytesOfKey() < bytesAtHalf + bytesAtHalf / 20);

    // Long keys soon exceed the memory for keys, and each database has a group of its own.
    for (int i = 0; i < 12'000; ++i) {
        capture.select(i < hostCount ? 1 + i : 0);
        hold(i, "lock:order:" + QByteArray(900, '0') + QByteArray::number(i));
        if (i % 1000 == 0)
            (void)capture.node();
    }
    QVERIFY(capture.node().evictedLocks() > 0);

    const Contention contention = *capture.report().contention;
    QCOMPARE(contention.groups.size(), 100);
    QCOMPARE(contention.omittedGroups, hostCount + 2 - 100);
    for (const int i : { 0, 1 }) {
        const ContentionGroup& group = contention.groups[i];
        QCOMPARE(group.figures.holds, i == 0 ? 12'000 - hostCount : hostCount);
        QVERIFY(group.hosts.size() == 100 && group.hasMoreHosts);
    }
}

void ContentionTest::serversAreAddedUp()
{
    for (const int quorum : { 0, 2 }) {
        TraceAnalysis analysis({}, quorum);
        for (int node = 0; node < 3; ++node) {
            const QByteArray key = "lock:order:" + QByteArray::number(quorum == 0 ? node : 0);
            MonitorCapture capture;
            capture.setNx(Contended::client(1, node), key, Contended::token(1));
            capture.wait(40);
            capture.release(Contended::client(1, node), key, Contended::token(1));

            NodeTrace& trace = analysis.addNode();
            trace.feed(capture.text());
            QVERIFY(trace.finish());
        }

        const ContentionGroup group = analysis.report().contention->groups.value(0);
        QCOMPARE(group.hosts.size(), 1);
        QCOMPARE(group.hosts.first().figures.heldMs, quorum == 0 ? 120 : 40);
    }
}

void ContentionTest::dataIsNoLockWhateverTheTokens()
{
    // Clients that offer numbers may have written the stored number too.
    const QList<std::pair<QByteArray, bool>> offers { { "worker 7 at 1790000000.5 a1b2c3d4e5f6a", true },
        { "locked", true }, { R"({"job":"sync","try":2})", true }, { "4711", false } };
    for (const auto& [offer, isData] : offers) {
        Contended capture(QStringLiteral("server"));
        capture.read(contendedKey, "250");
        for (int step = 0; step < 10; ++step, capture.wait(100))
            capture.setNx(Contended::client(1), contendedKey, offer);
        QVERIFY2(capture.lock(contendedKey).holdsData == isData, offer.constData());
    }

    // A TTL on the counter, or none on the attempts, changes nothing.
    for (const bool hasTtl : { true, false }) {
        Contended capture(QStringLiteral("server"));
        capture.read(contendedKey, "250", hasTtl ? 600'000 : -1);
        for (int step = 0; step < 10; ++step, capture.wait(100))
            capture.command(Contended::client(1), { "SETNX", contendedKey, offers.first().first });
        QVERIFY(capture.lock(contendedKey).holdsData);
    }

    // No attempt increments the key.
    Contended counted(QStringLiteral("server"));
    counted.setNx(Contended::client(1), contendedKey, "4711");
    counted.command(Contended::client(2), { "INCR", contendedKey });
    counted.wait(100);
    counted.read(contendedKey, "1235");
    counted.setNx(Contended::client(1), contendedKey, "4712");
    QVERIFY(counted.lock(contendedKey).holdsData);
    for (int step = 0; step < 20; ++step, counted.wait(300)) {
        counted.command(Contended::client(2), { "INCR", contendedKey });
        counted.setNx(Contended::client(1), contendedKey, QByteArray::number(5000 + step));
    }
    QVERIFY(counted.report().hasWarnings() && counted.report().findings.first().isDataCollision);

    // Neither the key nor the token suggests a lock.
    Contended capture(QStringLiteral("server"));
    for (int step = 0; step < 10; ++step, capture.wait(100)) {
        capture.setNx(Contended::client(1), "depot:stock:1", offers.first().first);
        if (step == 4)
            capture.node().applyReading({ 0, { "depot:stock:1", "250", -1 }, true, true, 0 }, capture.node().nowUs());
    }
    QVERIFY(capture.lock("depot:stock:1").holdsData);
}

void ContentionTest::aLookupIsNoFailedRelease()
{
    // A watchdog that repeats its lease does not show that the holder's own code has the right token.
    for (const bool coolsDown : { true, false }) {
        Contended capture;
        capture.acquire(Contended::client(1), contendedKey, Contended::token(1), 8000);
        capture.wait(300);
        capture.release(Contended::client(1), contendedKey, Contended::token(2), false);
        for (int beat = 0; beat < 5; ++beat) {
            capture.wait(3000);
            const QByteArray ttl = coolsDown ? "3600000" : "8000";
            capture.script(Contended::client(1), { contendedKey }, { Contended::token(1), ttl },
                { { "GET", contendedKey }, { "PEXPIRE", contendedKey, ttl } });
        }
        QCOMPARE(capture.findings(TraceFinding::Kind::FailedRelease).size(), coolsDown ? 0 : 1);
    }
}

void ContentionTest::connectionsOfAPoolAddNoWaitingTime_data()
{
    QTest::addColumn<int>("style");
    QTest::addColumn<int>("order");
    QTest::addColumn<int>("size");
    for (const AskingStyle style :
        { AskingStyle::ExistsFirst, AskingStyle::Flag, AskingStyle::NewToken, AskingStyle::ScriptRead }) {
        for (const PoolOrder order : { PoolOrder::Random, PoolOrder::InTurn, PoolOrder::InTurnForEachHold }) {
            for (const int size : { 2, 4 })
                QTest::addRow("style %d, order %d, size %d", int(style), int(order), size)
                    << int(style) << int(order) << size;
        }
    }
}

void ContentionTest::connectionsOfAPoolAddNoWaitingTime()
{
    QFETCH(const int, style);
    QFETCH(const int, order);
    QFETCH(const int, size);
    for (const int holdMs : { 70, 300 }) {
        ContendedStage stage;
        stage.poolSize = size;
        stage.poolOrder = PoolOrder(order);
        for (int i = 0; i < 6; ++i) {
            stage.threads.append({ .host = 1 + i % 3,
                .holdMs = holdMs,
                .restMs = 5 * holdMs,
                .style = AskingStyle(style),
                .jitterPercent = 45 });
        }
        stage.run(8000);

        const ContentionFigures measured = contendedGroupOf(stage.capture).figures;
        QCOMPARE_LE(measured.waitedMs, stage.truth.waitedMs);
        QCOMPARE_GE(4 * measured.waitedMs, stage.truth.waitedMs);
        QCOMPARE(measured.bound, WaitBound::AtLeast);
    }
}

void ContentionTest::aPoolAtAStuckLockIsOneWaiter()
{
    for (const AskingStyle style : { AskingStyle::Flag, AskingStyle::NewToken, AskingStyle::ExistsFirst }) {
        ContendedStage stage;
        stage.poolSize = 4;
        stage.poolOrder = PoolOrder::InTurn;
        stage.threads = { { .host = 1, .holdMs = 60'000, .restMs = 0 }, { .host = 2, .restMs = 50, .style = style } };
        stage.run(5000);

        const ContentionFigures measured = contendedGroupOf(stage.capture).figures;
        QCOMPARE(measured.bound, WaitBound::AtLeast);
        QVERIFY(isWithinPercent(measured.waitedMs, stage.truth.waitedMs, 5));
        QCOMPARE_LE(measured.waitedMs, stage.truth.waitedMs + 1);
    }
}

void ContentionTest::skippedTurnsOnAPoolAreNoWaits()
{
    for (const AskingStyle style : { AskingStyle::Flag, AskingStyle::NewToken }) {
        ContendedStage stage;
        stage.poolSize = 4;
        stage.poolOrder = PoolOrder::InTurn;
        for (int i = 0; i < 12; ++i)
            stage.threads.append({ .host = 1 + i % 2, .holdMs = 300, .restMs = 1000, .retryMs = 0, .style = style });
        stage.run(30'000);
        QCOMPARE(contendedGroupOf(stage.capture).figures.waitedMs, 0);
    }
}

void ContentionTest::distinctTokensCountOnAPool()
{
    for (const AskingStyle style : { AskingStyle::Token, AskingStyle::Thread }) {
        ContendedStage stage;
        stage.poolSize = 4;
        for (int i = 0; i < 6; ++i)
            stage.threads.append({ .holdMs = 80, .style = style });
        stage.run(8000);

        const ContentionFigures measured = contendedGroupOf(stage.capture).figures;
        QCOMPARE_GT(stage.truth.waitedMs, 16'000); // more than one waiter can explain
        QVERIFY(isWithinPercent(measured.waitedMs, stage.truth.waitedMs, 10));
        QCOMPARE(measured.bound, WaitBound::Exact);
    }
}

void ContentionTest::lockscopeIsNoClientOfAnothersHold()
{
    const QByteArray own = Contended::client(1, 9);
    for (const QByteArray& token : { Contended::token(1), QByteArray("web-1:4103:" + Contended::token(1).left(32)) }) {
        for (const bool extends : { false, true }) {
            Contended capture;
            capture.command(own, { "CLIENT", "SETNAME", "lockscope-operations" });
            for (int step = 0; step < 5; ++step, capture.wait(100)) {
                capture.setNx(Contended::client(2), contendedKey, Contended::token(2));
                capture.setNx(own, contendedKey, Contended::token(3));
            }
            if (extends)
                capture.extend(own, contendedKey, token);
            else
                capture.release(own, contendedKey, token);

            const ContentionGroup group = contendedGroupOf(capture);
            QCOMPARE(group.clients.size(), 1);
            QCOMPARE(group.clients.constFirst().who.address, Contended::client(2));
            QCOMPARE(group.figures.waitedMs, group.clients.constFirst().figures.waitedMs);
            QCOMPARE_GE(group.figures.earlierHeldMs, 500);
        }
    }
}

void ContentionTest::lockscopeIsAClientOfWhatItAcquires()
{
    const QByteArray own = Contended::client(1, 9);
    Contended capture;
    capture.command(own, { "CLIENT", "SETNAME", "lockscope-operations" });
    capture.acquire(own, contendedKey, Contended::token(1));
    for (int step = 0; step < 5; ++step, capture.wait(100))
        capture.setNx(Contended::client(2), contendedKey, Contended::token(2));

    const ContentionGroup group = contendedGroupOf(capture);
    const auto isOwn = [](const ContentionClient& client) {
        return client.who.name == "lockscope-operations" && client.figures.holds == 1;
    };
    QCOMPARE(std::ranges::count_if(group.clients, isOwn), 1);
}

void ContentionTest::anOwnHoldIsNeverStuck()
{
    const QByteArray token = Contended::token(1);
    Contended capture;
    capture.acquire(Contended::client(1), contendedKey, token);
    for (int step = 0; step < 180; ++step, capture.wait(500))
        capture.setNx(Contended::client(2), contendedKey, Contended::token(2));
    QCOMPARE(capture.findings(TraceFinding::Kind::SilentHolder).size(), 1); // as in another process

    noteOwnHold(token);
    const QList<TraceFinding> findings = capture.report().findings;
    const Contention explained = explainedContention(capture.report(), ProblemReport());
    forgetOwnHold(token);
    QCOMPARE(explained.groups.size(), 1);
    QCOMPARE(explained.groups.first().cause, ContentionCause::None);
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().severity, TraceSeverity::Info);
    QVERIFY2(findings.first().evidence.startsWith(u"You hold lock:stock"), qPrintable(findings.first().evidence));
}

QTEST_GUILESS_MAIN(ContentionTest)
#include "tst_contention.moc"
