// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyregistry.h"
#include "lab/like/stressliketext.h"
#include "memory/recordedgroups.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <QRandomGenerator>

using namespace lockscope;
using namespace std::chrono_literals;

/// The decisions of "Test this lock", from the events of a watch to the plan and its words.
class StressLikeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_account = {};
        m_earlier.clear();

        LockEvent found;
        found.atMs = watchStartMs;
        m_account.take(found);
    }
    void aKeyStandsForItsGroup();
    void memoryAddsItsHolds();
    void aWaitBeforeTheWatchIsNoHold();
    void aWaitBeforeTheRecordingIsNoHold();
    void anExpiredHoldIsOnlyALowerBound();
    void aProposalForUnknownWorkNamesItsCondition();
    void tooFewHoldsProposeNothing();
    void longTimesAreScaledDown();
    void aShorterTtlNeedsMoreEvidence();
    void aCurrentHoldCounts();
    void aHoldCountsOnlyUntilItsDeadline();
    void aRenewedLockGetsNoProposal();
    void onlyASeenRenewalCounts();
    void aLockWithoutATtlIsTestedWithTheProposal();
    void theClosestStrategyIsChosen();
    void everyPlanIsSafeAndRunnable();

private:
    static constexpr qint64 watchStartMs = 1'000'000;

    void endHolds(int count, LockEventKind kind, Milliseconds held, Milliseconds ttl, bool wasRenewed = false);
    [[nodiscard]] LikePlan plan(const QByteArray& name = "lock:job:7", std::vector<SharedLock> current = {}) const
    {
        return planLike(
            lockTimingsOf(name, {}, { m_account, nullptr, std::move(current), m_earlier, 1, SteadyTime(1h) }));
    }
    [[nodiscard]] static QString words(const LikePlan& plan) { return likePlanLines(plan).join(u'\n'); }
    [[nodiscard]] static LockRecord heldFor(Milliseconds age, Milliseconds ttl);

    LockAccount m_account;
    std::vector<SharedLock> m_earlier;
};

void StressLikeTest::endHolds(int count, LockEventKind kind, Milliseconds held, Milliseconds ttl, bool wasRenewed)
{
    for (int i = 0; i < count; ++i) {
        LockEvent event;
        event.atMs = watchStartMs + held.count();
        event.kind = kind;
        event.key = "lock:job:" + QByteArray::number(i);
        event.hold = { held.count(), ttl, true, wasRenewed };
        m_account.take(event);
    }

    LockRecord last = heldFor(held, ttl);
    last.renewals = wasRenewed ? 1 : 0;
    last.verifiedAt = SteadyTime(1h);
    m_earlier.emplace_back(last);
}

LockRecord StressLikeTest::heldFor(Milliseconds age, Milliseconds ttl)
{
    LockRecord record;
    record.key = "lock:job:7";
    record.acquiredAt = record.firstSeen = SteadyTime(1h) - age;
    record.lease = ttl;
    record.deadline = ttl.count() > 0 ? record.acquiredAt + ttl : noDeadline;
    return record;
}

void StressLikeTest::aKeyStandsForItsGroup()
{
    endHolds(6, LockEventKind::Released, 400ms, 992ms);
    for (const char* name : { "lock:job:4711", "lock:job:*", "lock:*" }) {
        const LikePlan made = plan(name);
        QCOMPARE(made.timings.name, "lock:job:*");
        QCOMPARE(made.timings.ttl.count(), 1000);
        QCOMPARE(made.proposedTtl.value_or(0ms).count(), 2000);
    }

    QVERIFY(!words(plan()).contains(u"imprecise"));
    QVERIFY(words(planLike(lockTimingsOf("lock:job:7", 0, { .account = m_account, .isPolling = true })))
                .contains(u"imprecise"));

    const LikePlan other = plan("lock:mail:7");
    QVERIFY(!other.isRunnable && !other.proposedTtl);
    QCOMPARE(untestedLikeReport(other).verdict(), StressVerdict::NotTested);
    QCOMPARE(lockTimingsOf("lock:job:7", 3, { m_account }).endedHolds(), 0);
}

void StressLikeTest::memoryAddsItsHolds()
{
    endHolds(1, LockEventKind::Released, 100ms, 10s);
    Recollection memory;
    memory.groups.append(
        { .pattern = "lock:job:*", .releases = 9, .longestReleasedMs = 8000, .longestWatchedMs = 8000 });

    const LikePlan made = planLike(lockTimingsOf("lock:job:7", 0, { m_account, &memory, {}, m_earlier }));
    QCOMPARE(made.timings.releasedHolds, 10);
    QCOMPARE(made.proposedTtl.value_or(0ms).count(), 25'000);
}

void StressLikeTest::aWaitBeforeTheWatchIsNoHold()
{
    LockEvent release;
    release.atMs = watchStartMs + 200;
    release.kind = LockEventKind::Released;
    release.key = "lock:job:7";
    release.hold = { 2500, 10'000ms, true };
    m_account.take(release);
    QVERIFY(plan().timings.longestHold == 200ms && plan().timings.usualHold == 200ms);

    LockEvent gap;
    gap.atMs = watchStartMs + 60'000;
    gap.kind = LockEventKind::Gap;
    m_account.take(gap);
    release.atMs = gap.atMs + 300;
    m_account.take(release);
    QCOMPARE(plan().timings.longestHold.count(), 300);
    QCOMPARE(m_account.totalsOf(0, release.key)->longestReleasedMs, 2500);
}

void StressLikeTest::aWaitBeforeTheRecordingIsNoHold()
{
    LockHistory history;
    history.firstMs = 10'000;
    history.gaps.push_back({ 20'000, 30'000 });
    history.locks.emplace_back().key = "lock:job:7";
    history.intervals.push_back({ .fromMs = 8000, .untilMs = 10'200, .ended = HoldEnd::Released });
    history.intervals.push_back({ .fromMs = 28'000, .untilMs = 30'300, .ended = HoldEnd::Released });

    const Recollection memory { .groups = recordedGroups(history, 0, 60'000) };
    QCOMPARE(lockTimingsOf("lock:job:7", 0, { m_account, &memory }).longestHold.count(), 300);
    QCOMPARE(memory.groups.first().longestReleasedMs, 2300);
}

void StressLikeTest::anExpiredHoldIsOnlyALowerBound()
{
    endHolds(40, LockEventKind::Released, 10ms, 30s);
    endHolds(1, LockEventKind::Expired, 30s, 30s);

    const LikePlan made = plan();
    QCOMPARE(made.proposedTtl.value_or(0ms).count(), 90'000);
    QVERIFY(made.load.hold.most > made.load.ttl && made.load.hold.most < made.comparedTtl);
    for (const char* phrase : { "only a lower bound", "at least 1 m 30 s", "may still be too short" })
        QVERIFY2(words(made).contains(QLatin1StringView(phrase)), qPrintable(words(made)));
}

void StressLikeTest::aProposalForUnknownWorkNamesItsCondition()
{
    endHolds(fewestHoldsForTtl, LockEventKind::Expired, 1s, 1s);
    StressReport report;
    report.counters.sections = 10;
    report.like
        = std::make_shared<const LikeResult>(LikeResult { plan(), std::make_shared<const StressReport>(report) });

    QCOMPARE(testedTtls(report).constLast().result,
        u"With the proposed TTL of 3 s: no violation if the work takes less than 3 s.");
}

void StressLikeTest::tooFewHoldsProposeNothing()
{
    endHolds(fewestHoldsForTtl - 1, LockEventKind::Expired, 1s, 1s);
    QVERIFY(plan().isRunnable && !plan().proposedTtl && !plan().comparedTtl);
    QVERIFY2(words(plan()).contains(u"too few holds"), qPrintable(words(plan())));

    endHolds(1, LockEventKind::Expired, 1s, 1s);
    QVERIFY(plan().proposedTtl);
}

void StressLikeTest::longTimesAreScaledDown()
{
    endHolds(5, LockEventKind::Released, 300ms, 500ms);
    QCOMPARE(plan().load.ttl.count(), 500);
    QVERIFY(!words(plan()).contains(u"scaled"));

    endHolds(5, LockEventKind::Released, 4min, 5min);
    const LikePlan made = plan();
    QCOMPARE(made.divisor, 400);
    QCOMPARE(made.load.ttl.count(), 750);
    QCOMPARE(made.load.hold.most.count(), 600);
    for (const char* phrase : { "scaled down by a factor of 400", "does not test the application's code",
             "on a sandbox", "block other clients for up to 15 m 00 s instead of 5 m 00 s" })
        QVERIFY2(words(made).contains(QLatin1StringView(phrase)), qPrintable(words(made)));
}

void StressLikeTest::aShorterTtlNeedsMoreEvidence()
{
    endHolds(fewestHoldsForShorterTtl - 1, LockEventKind::Released, 20ms, 60s);
    QCOMPARE(plan().advice, TtlAdvice::Keep);
    QVERIFY(plan().proposedTtl == 60s && !plan().comparedTtl);

    endHolds(1, LockEventKind::Released, 20ms, 60s);
    QCOMPARE(plan().advice, TtlAdvice::Shorten);
    QCOMPARE(plan().proposedTtl.value_or(0ms).count(), 5000);
}

void StressLikeTest::aCurrentHoldCounts()
{
    endHolds(50, LockEventKind::Released, 20ms, 60s);
    LockRecord slow = heldFor(40s, 60s);
    slow.extras.set(&LockExtras::waiters, 5);

    const LikePlan made = plan("lock:job:7", { slow });
    QCOMPARE(made.proposedTtl.value_or(0ms).count(), 120'000);
    QCOMPARE(made.load.clients, 6);
}

void StressLikeTest::aHoldCountsOnlyUntilItsDeadline()
{
    endHolds(10, LockEventKind::Expired, 1s, 1s);
    QCOMPARE(plan("lock:job:7", { heldFor(1400ms, 1s) }).proposedTtl.value_or(0ms).count(), 3000);
}

void StressLikeTest::aRenewedLockGetsNoProposal()
{
    endHolds(10, LockEventKind::Released, 1h, 30s, true);
    const LikePlan made = plan();
    QVERIFY(made.load.renew && !made.proposedTtl);
    QCOMPARE(made.load.ttl.count(), 1000);
    QCOMPARE(made.load.hold.most.count(), 3000);

    // A library that sets the TTL twice while it acquires has no watchdog.
    init();
    endHolds(10, LockEventKind::Expired, 30s, 30s, true);
    QCOMPARE(plan().advice, TtlAdvice::Raise);
}

void StressLikeTest::onlyASeenRenewalCounts()
{
    // The token was made before a wait, so the hold seems to be older than it is.
    endHolds(1, LockEventKind::Released, 1200ms, 1s);
    QCOMPARE(plan().advice, TtlAdvice::Unexplained);
    QVERIFY(!plan().timings.isRenewed && !plan().isRunnable);

    endHolds(1, LockEventKind::Expired, 1s, 1s);
    QCOMPARE(plan().proposedTtl.value_or(0ms).count(), 3000);
    QVERIFY(!plan().load.renew && words(plan()).contains(u"the length of its work is unknown"));

    LockRecord waited = heldFor(100ms, 1s);
    waited.acquiredAt -= 700ms;
    QCOMPARE(plan("lock:job:7", { waited }).timings.currentHold.count(), 100);
}

void StressLikeTest::aLockWithoutATtlIsTestedWithTheProposal()
{
    endHolds(10, LockEventKind::Released, 500ms, 0ms);
    const LikePlan made = plan("lock:job:7", { heldFor(30min, 0ms) });
    QCOMPARE(made.load.ttl.count(), 2000);
    QVERIFY(made.isRunnable && !made.comparedTtl);
    QVERIFY2(words(made).contains(u"up to 2 s instead of forever"), qPrintable(words(made)));
}

void StressLikeTest::theClosestStrategyIsChosen()
{
    LockTimings timings { .ttl = 1s, .releasedHolds = 9, .longestHold = 10ms };
    QCOMPARE(planLike(timings).load.strategy, "set-nx");
    timings.family = FamilyRegistry::instance().byName("redisson");
    QCOMPARE(planLike(timings).load.strategy, "redisson");

    timings.masters = 3;
    QCOMPARE(planLike(timings).load.strategy, "redlock");
    QCOMPARE(planLike(timings).load.masterCount(), 3);
    timings.expiredHolds = 1;
    QCOMPARE(planLike(timings).load.strategy, "redisson");

    timings.mode = LockMode::Read;
    QCOMPARE(planLike(timings).load.strategy, "read-write");
    timings.mode = LockMode::Semaphore;
    timings.holders = 4;
    QCOMPARE(planLike(timings).load.strategy, "semaphore");
    QCOMPARE(planLike(timings).load.permits, 4);
    QCOMPARE(planLike(timings).load.clients, 5);
}

void StressLikeTest::everyPlanIsSafeAndRunnable()
{
    QRandomGenerator random(testSeed());
    const auto anyTime = [&random] { return Milliseconds(random.bounded(qint64(1) << random.bounded(34))); };
    for (int i = 0; i < 2000; ++i) {
        const LockTimings timings { .mode = LockMode(random.bounded(4)),
            .masters = random.bounded(1, 8),
            .ttl = anyTime(),
            .isRenewed = random.bounded(4) == 0,
            .releasedHolds = random.bounded(50),
            .expiredHolds = random.bounded(2),
            .usualHold = anyTime(),
            .longestHold = anyTime(),
            .holders = random.bounded(1, 100),
            .waiters = random.bounded(1000) };
        const LikePlan made = planLike(timings);

        VERIFY_RESULT(checkConfig(made.load));
        QVERIFY(made.load.isSandbox() && made.load.duration <= 10s);
        QVERIFY(!made.proposedTtl || *made.proposedTtl >= 3 * timings.longestHold);
        QVERIFY(!made.proposedTtl || timings.expiredHolds == 0 || *made.proposedTtl >= 3 * timings.ttl);
    }
}

QTEST_GUILESS_MAIN(StressLikeTest)
#include "tst_stresslike.moc"
