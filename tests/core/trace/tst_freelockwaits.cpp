// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/problemfinder.h"
#include "assessment/results/groupresults.h"
#include "assessment/results/leadtext.h"
#include "families/model/redissonnames.h"
#include "support/tracedcapture.h"
#include "trace/node/tracekeyreader.h"

#include <QTest>

using namespace lockscope;

namespace {

constexpr const char* awaitedKey = "lock:quote";
constexpr int awaitedTtlMs = 9000;

enum class TtlRead : quint8 { InRedisson, InScript, Separate, OnPool, InSeconds, ByLockscope, Never };

/// Numbered threads that keep their tokens, and use one lock in one way.
class AwaitedLock : public TracedCapture {
public:
    explicit AwaitedLock(TtlRead read = TtlRead::InRedisson)
        : TracedCapture(QStringLiteral("node"))
        , m_read(read)
    {
        if (read != TtlRead::InRedisson)
            free(awaitedKey);
        command(client(2, 9), { "CLIENT", "SETNAME", "lockscope" });
    }

    void ask(int thread, bool succeeds)
    {
        const QByteArray ttl = QByteArray::number(awaitedTtlMs);
        if (m_read == TtlRead::InRedisson)
            return redissonLock(client(thread), awaitedKey, holder(thread), succeeds, awaitedTtlMs);
        if (m_read == TtlRead::InScript) {
            const QList<Words> steps { { "set", awaitedKey, token(thread), "nx", "px", ttl }, { "pttl", awaitedKey } };
            return script(client(thread), { awaitedKey }, { token(thread), ttl }, steps.first(succeeds ? 1 : 2));
        }

        setNx(client(thread), awaitedKey, token(thread), awaitedTtlMs);
        const int port = m_read == TtlRead::ByLockscope ? 9 : (m_read == TtlRead::OnPool ? 2 : 1);
        if (!succeeds && m_read != TtlRead::Never)
            command(client(thread, port), { m_read == TtlRead::InSeconds ? "TTL" : "PTTL", awaitedKey });
    }
    void give(int thread)
    {
        if (m_read == TtlRead::InRedisson)
            redissonUnlock(client(thread), awaitedKey, holder(thread));
        else
            release(client(thread), awaitedKey, token(thread));
    }
    void work(int thread)
    {
        ask(thread, true);
        wait(40);
        give(thread);
    }
    /// Lasts for `heldMs`.
    void race(int winner, int loser, int heldMs = 40)
    {
        ask(winner, true);
        ask(loser, false);
        wait(heldMs);
        give(winner);
    }

    /// What a survey does, if the server gives this reading for each channel.
    void survey(FairWaiters::Reading reading = FairWaiters::Reading::Subscribed)
    {
        NodeTrace& trace = node();
        for (const QByteArrayList channels = trace.fairWaiters().channelsToCheck(trace.nowUs());
             const QByteArray& channel : channels)
            trace.fairWaiters().applyReading(channel, reading, trace.nowUs());
    }
    void readAsMissing()
    {
        NodeTrace& trace = node();
        for (const TraceReadRequest& request : trace.takeReadRequests(10))
            trace.applyReading({ request.database, { request.key, {}, -2 } }, trace.nowUs());
    }

    [[nodiscard]] ProblemReport diagnose()
    {
        const TraceReport trace = report();
        const ProblemFinder finder;
        ProblemReport diagnosis = finder.diagnose(&trace, { steadyNow(), nowMs() });
        diagnosis.groups = finder.account().groups({}, &trace, diagnosis.takenAt);
        diagnosis.contention = trace.contention;
        addGroupResults(diagnosis, finder, {}, &trace);
        return diagnosis;
    }
    [[nodiscard]] LeadText firstLead()
    {
        const ProblemReport diagnosis = diagnose();
        return leadText(leadsOf(diagnosis).value(0), diagnosis);
    }

    /// Each lead as `REASON KEY SECONDS`, after a word for each problem.
    [[nodiscard]] QString verdict()
    {
        const ProblemReport diagnosis = diagnose();
        QStringList words(std::ssize(diagnosis.problems), QStringLiteral("problem"));
        for (const QList<GroupSummary> leads = leadsOf(diagnosis); const GroupSummary& group : leads) {
            words << leadReasonName(group.lead.cause) << QString::fromUtf8(group.keys.join(','))
                  << QString::number((group.lead.durationMs + 500) / 1000);
        }
        return words.join(u' ');
    }

    [[nodiscard]] static QByteArray holder(int thread) { return uuid(thread) + ":7"; }
    [[nodiscard]] static QByteArray fairChannel() { return redissonChannel(awaitedKey) + ':' + holder(2); }

private:
    TtlRead m_read;
};

} // namespace

class FreeLockWaitsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aSleeperIsALead_data();
    void aSleeperIsALead();
    void aLeadSaysWhoWaited();
    void aSleeperNeedsItsOwnTtlAndToken();
    void aSleeperOfAHeldLockIsNoLead();
    void otherHoldsDoNotHideASleeper();
    void aPollerIsNoSleeper();
    void aScheduleIsNoSleep();
    void aFairChannelNamesItsLock();
    void aSubscriberOfAFreeFairLockIsALead();
    void aFairLockCanVanishDuringTheTrace();
};

void FreeLockWaitsTest::aSleeperIsALead_data()
{
    QTest::addColumn<TtlRead>("read");
    QTest::newRow("Redisson") << TtlRead::InRedisson;
    QTest::newRow("in a script") << TtlRead::InScript;
    QTest::newRow("separate") << TtlRead::Separate;
    QTest::newRow("on a pool") << TtlRead::OnPool;
    QTest::newRow("in seconds") << TtlRead::InSeconds;
}

void FreeLockWaitsTest::aSleeperIsALead()
{
    QFETCH(const TtlRead, read);
    // The twins are woken by the release, or return at a time that the TTL does not explain.
    for (const int pauseMs : { awaitedTtlMs, 1, 6000, 11'500 }) {
        AwaitedLock lock(read);
        for (int round = 0; round < 3; ++round, lock.wait(500)) {
            lock.race(1, 2);
            lock.wait(pauseMs);
            lock.work(2);
        }
        if (pauseMs == awaitedTtlMs)
            QVERIFY2(lock.verdict().endsWith(u"unserved lock:quote 9"), qPrintable(lock.verdict()));
        else
            QVERIFY2(!lock.verdict().contains(u"unserved"), qPrintable(lock.verdict()));
        QVERIFY(!lock.report().hasWarnings());
    }
}

void FreeLockWaitsTest::aLeadSaysWhoWaited()
{
    AwaitedLock slept(TtlRead::InScript);
    slept.ask(1, true);
    slept.wait(1000);
    slept.ask(2, false);
    slept.wait(2000);
    slept.give(1);
    slept.wait(awaitedTtlMs - 3000);
    slept.work(2);
    const LeadText sleeper = slept.firstLead();
    QVERIFY2(sleeper.facts.contains(u"read a TTL of 8.0 s") && sleeper.facts.contains(u"free for at least 6"),
        qPrintable(sleeper.facts));
    QVERIFY2(
        sleeper.decision.contains(u"pause") && !sleeper.decision.contains(u"Pub/Sub"), qPrintable(sleeper.decision));

    // A remark about the same wait does not take the place of that text.
    ProblemReport remarked = slept.diagnose();
    Problem& remark = remarked.problems.emplace_back();
    remark.rule = Rule::WaitersOnFreeLock;
    remark.severity = TraceSeverity::Info;
    remark.keys = { awaitedKey };
    QVERIFY(!remarkOf(remarked, leadsOf(remarked).value(0)));

    AwaitedLock subscribed;
    seedLocksOfChannels({ AwaitedLock::fairChannel() }, 0, subscribed.node());
    subscribed.readAsMissing();
    subscribed.wait(20'000);
    subscribed.survey();
    QVERIFY(remarkOf(remarked, leadsOf(subscribed.diagnose()).value(0)));
    const LeadText subscriber = subscribed.firstLead();
    QVERIFY2(
        !subscriber.facts.contains(u"TTL") && subscriber.decision.contains(u"Pub/Sub"), qPrintable(subscriber.facts));
}

void FreeLockWaitsTest::aSleeperNeedsItsOwnTtlAndToken()
{
    const auto sleptMs = [](TtlRead read, int returningThread) {
        AwaitedLock lock(read);
        lock.race(1, 2);
        lock.wait(awaitedTtlMs);
        lock.work(returningThread);
        return lock.lock(awaitedKey).sleptWhileFreeMs;
    };
    QCOMPARE(sleptMs(TtlRead::Separate, 2), awaitedTtlMs);
    QCOMPARE(sleptMs(TtlRead::Separate, 3), 0);
    QCOMPARE(sleptMs(TtlRead::Never, 2), 0);
    QCOMPARE(sleptMs(TtlRead::ByLockscope, 2), 0);
}

void FreeLockWaitsTest::aSleeperOfAHeldLockIsNoLead()
{
    for (const int heldMs : { 5000, 8000 }) {
        AwaitedLock lock;
        lock.race(1, 2, heldMs);
        lock.wait(awaitedTtlMs - heldMs);
        lock.work(2);
        QCOMPARE(lock.verdict(), heldMs == 5000 ? QStringLiteral("unserved lock:quote 4") : QString());
        QCOMPARE(lock.report().groups.value(0).waitBound, heldMs == 5000 ? WaitBound::AtLeast : WaitBound::Exact);
    }
}

void FreeLockWaitsTest::otherHoldsDoNotHideASleeper()
{
    for (const int heldMs : { 100, 990 }) {
        AwaitedLock lock;
        lock.race(1, 2);
        for (int second = 0; second < awaitedTtlMs / 1000; ++second) {
            lock.ask(1, true);
            lock.wait(heldMs);
            lock.give(1);
            lock.wait(1000 - heldMs);
        }
        lock.work(2);
        QCOMPARE(lock.verdict(), heldMs == 100 ? QStringLiteral("unserved lock:quote 8") : QString());
    }
}

void FreeLockWaitsTest::aPollerIsNoSleeper()
{
    // The second pause ends with the TTL, and the poller's first pause is equally long.
    for (const int firstPauseMs : { awaitedTtlMs / 2, 10 }) {
        AwaitedLock lock;
        lock.ask(1, true);
        lock.ask(2, false);
        lock.wait(firstPauseMs);
        lock.ask(2, false);
        lock.give(1);
        lock.wait(awaitedTtlMs - firstPauseMs);
        lock.work(2);
        QCOMPARE(lock.lock(awaitedKey).sleptWhileFreeMs > 0, firstPauseMs == 10);
    }
}

void FreeLockWaitsTest::aScheduleIsNoSleep()
{
    // Two instances start one job once per TTL, and the loser skips its turn.
    for (const int nextWinner : { 1, 2 }) {
        AwaitedLock lock;
        lock.race(1, 2);
        lock.wait(awaitedTtlMs - 40);
        lock.race(nextWinner, 3 - nextWinner);
        QCOMPARE(lock.verdict(), QString());
    }

    // One job runs once per TTL, and another client has held its lock once.
    AwaitedLock lock;
    lock.race(1, 2);
    for (int run = 0; run < 2; ++run) {
        lock.wait(awaitedTtlMs);
        lock.work(2);
    }
    QCOMPARE(lock.verdict(), QString());
}

void FreeLockWaitsTest::aFairChannelNamesItsLock()
{
    const QByteArray suffix = ':' + AwaitedLock::holder(1);
    for (const QByteArray& name : QByteArrayList { "payroll", "a:b", "order:{7}:close", "job" + suffix }) {
        const QByteArray shared = redissonLockChannel(name);
        QVERIFY(isRedissonFairChannel(QByteArray(shared + suffix)) && !isRedissonFairChannel(shared));
        QCOMPARE(lockOfRedissonChannel(shared + suffix), name);
        QCOMPARE(lockOfRedissonChannel(shared), name);
    }
    QVERIFY(!isRedissonFairChannel(QByteArray("news:{a}" + suffix)));
    QVERIFY(!isRedissonFairChannel("redisson_lock__channel:"));
}

void FreeLockWaitsTest::aSubscriberOfAFreeFairLockIsALead()
{
    using enum FairWaiters::Reading;
    const auto verdictAfter = [](int waitMs, FairWaiters::Reading reading) {
        AwaitedLock lock;
        seedLocksOfChannels({ AwaitedLock::fairChannel() }, 0, lock.node());
        lock.readAsMissing();
        lock.wait(waitMs);
        lock.survey(reading);
        return lock.verdict();
    };
    QCOMPARE(verdictAfter(20'000, Subscribed), u"unserved lock:quote 20");
    QCOMPARE(verdictAfter(1000, Subscribed), QString());
    QCOMPARE(verdictAfter(20'000, Unsubscribed), QString());
    QCOMPARE(verdictAfter(20'000, HeldElsewhere), QString());
}

void FreeLockWaitsTest::aFairLockCanVanishDuringTheTrace()
{
    for (const bool isWoken : { false, true }) {
        AwaitedLock lock;
        lock.ask(1, true);
        lock.command(AwaitedLock::client(2, 2), { "SSUBSCRIBE", AwaitedLock::fairChannel() });
        lock.wait(8000);
        lock.give(1);
        lock.survey();
        QCOMPARE(lock.verdict(), QString());

        if (isWoken) {
            lock.work(2);
            lock.command(AwaitedLock::client(2, 2), { "SUNSUBSCRIBE", AwaitedLock::fairChannel() });
        }
        lock.wait(15'000);
        lock.survey();
        QCOMPARE(lock.verdict(), isWoken ? QString() : QStringLiteral("unserved lock:quote 15"));
    }
}

QTEST_GUILESS_MAIN(FreeLockWaitsTest)
#include "tst_freelockwaits.moc"
