// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessment.h"
#include "assessment/card/lockverdict.h"
#include "assessment/thresholds.h"
#include "families/declared/familyfile.h"
#include "families/familyregistry.h"
#include "support/steppedclock.h"
#include "watch/holds/holdreview.h"
#include "watch/state/locktracker.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr SteadyTime reviewTime { 500h };

/// A lock that was seen to be acquired `held` ago. `ttl` 0: none.
LockRecord heldLock(Milliseconds held, Milliseconds ttl, const QByteArray& key = "lock:job:9")
{
    LockRecord record;
    record.key = key;
    record.firstSeen = record.acquiredAt = reviewTime - held;
    record.verifiedAt = reviewTime;
    record.deadline = ttl > 0ms ? record.firstSeen + ttl : noDeadline;
    return record;
}

LockRecord renewedLock(Milliseconds held, const QByteArray& key)
{
    LockRecord record = heldLock(held, held + 10s, key);
    record.renewals = 1000;
    record.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>());
    return record;
}

HoldLength lengthOf(const LockRecord& record, HoldHistory& history)
{
    return reviewedDoubts(record, history.usual(record.key), 1, reviewTime).holdLength();
}

void noteHolds(HoldHistory& history, int count, Milliseconds held, const QByteArray& key = "lock:job:1")
{
    for (int i = 0; i < count; ++i)
        history.note(key, held);
}

} // namespace

class TestHoldReview : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void threePeersAreEnough();
    void aLockThatChangesHandsIsUsual();
    void aSlowTailIsLearned();
    void declarationsSayWhatIsUsual();
    void mostOfALongTtlIsSuspect();
    void tokenAgeDoesNotProveMissingRenewals();
    void leaderIsHealthy();
    void keysLeftToExpireAreHealthy();
    void earlyReleasesAmongManyHeldKeysProveNothing();
    void oneIncidentDoesNotBecomeUsual();
    void historySurvivesAsJson();
    void formerGroupsApplyUntilAJobHasItsOwn();
    void aLargeGroupBecomesOverdueInParts();
    void theListLearnsThatALockWithoutATtlIsOld();
};

void TestHoldReview::threePeersAreEnough()
{
    HoldHistory history;
    noteHolds(history, 2, 1s);
    QCOMPARE(lengthOf(heldLock(40s, 1h), history), HoldLength::Unknown);
    noteHolds(history, 1, 1s);
    QCOMPARE(lengthOf(heldLock(40s, 1h), history), HoldLength::LongerThanPeers);
    QCOMPARE(lengthOf(heldLock(15s, 1h), history), HoldLength::Unknown); // a small sample needs a wide margin
    noteHolds(history, 17, 1s);
    QCOMPARE(lengthOf(heldLock(15s, 1h), history), HoldLength::LongerThanPeers);
    QCOMPARE(lengthOf(heldLock(40s, 1h, "lock:other:9"), history), HoldLength::Unknown);
}

void TestHoldReview::aLockThatChangesHandsIsUsual()
{
    const auto awaited = [](Milliseconds held) {
        LockRecord record = renewedLock(held, "settlement:lock");
        record.extras.set(&LockExtras::waiters, 2); // subscribers, which do not poll
        return record;
    };
    HoldHistory history;
    QCOMPARE(lengthOf(awaited(17s), history), HoldLength::Unknown);
    noteHolds(history, 1, 18s, "settlement:lock");
    QCOMPARE(lengthOf(awaited(17s), history), HoldLength::LikePeers);
    QCOMPARE(lengthOf(awaited(45s), history), HoldLength::Unknown);
    // An operator may have ended this one.
    HoldHistory afterIncident;
    noteHolds(afterIncident, 1, 10min, "settlement:lock");
    QCOMPARE(lengthOf(awaited(17s), afterIncident), HoldLength::Unknown);
}

void TestHoldReview::mostOfALongTtlIsSuspect()
{
    HoldHistory history;
    QCOMPARE(lengthOf(heldLock(150s, 300s), history), HoldLength::Unknown);
    QCOMPARE(lengthOf(heldLock(210s, 300s), history), HoldLength::LongForItsTtl);
    QCOMPARE(lengthOf(heldLock(29s, 30s), history), HoldLength::Unknown);
    QCOMPARE(lengthOf(heldLock(31min, 240h), history), HoldLength::LongForItsTtl);
    noteHolds(history, 2, 200s);
    QCOMPARE(lengthOf(heldLock(210s, 300s), history), HoldLength::Unknown);
    QCOMPARE(lengthOf(heldLock(210s, 0s), history), HoldLength::LikePeers);
}

void TestHoldReview::tokenAgeDoesNotProveMissingRenewals()
{
    HoldHistory history;
    LockRecord found = heldLock(2s, 90s);
    found.acquiredAt = reviewTime - 48h;
    found.isAcquiredAtEarliest = true;
    QCOMPARE(lengthOf(found, history), HoldLength::Unknown);
    found.setIdleSeconds(210);
    QCOMPARE(lengthOf(found, history), HoldLength::LongForItsTtl);
}

void TestHoldReview::leaderIsHealthy()
{
    HoldHistory history;
    QCOMPARE(lengthOf(renewedLock(400h, "lock:scheduler"), history), HoldLength::Unknown);
    noteHolds(history, 4, 5s, "lock:scheduler");
    QCOMPARE(lengthOf(renewedLock(400h, "lock:scheduler"), history), HoldLength::Unknown);
    noteHolds(history, 50, 5s, "lock:leader");
    QCOMPARE(lengthOf(renewedLock(400h, "lock:leader"), history), HoldLength::Unknown);
    noteHolds(history, 5, 1s);
    QCOMPARE(lengthOf(renewedLock(1min, "lock:job:9"), history), HoldLength::LongerThanPeers); // hung, with a watchdog
}

void TestHoldReview::keysLeftToExpireAreHealthy()
{
    HoldHistory history;
    noteHolds(history, 3, 1s); // released only when the job fails
    history.noteExpiry("lock:job:2");
    history.noteExpiry("lock:job:3");
    QCOMPARE(lengthOf(heldLock(55min, 1h), history), HoldLength::Unknown);
    noteHolds(history, 100, 1s);
    QCOMPARE(lengthOf(heldLock(55min, 1h), history), HoldLength::LongerThanPeers);
}

/// Deduplication keys stay until they expire, except for a few whose job fails at once.
void TestHoldReview::earlyReleasesAmongManyHeldKeysProveNothing()
{
    SteppedClock clock;
    const auto holds = std::make_shared<HoldHistory>();
    LockTracker tracker(clock, { .holds = holds });
    noteHolds(*holds, 3, 500ms);
    for (int i = 0; i < 30; ++i) {
        KeyReading reading;
        reading.outcome = KeyReading::Outcome::Present;
        reading.sample.key = "lock:job:" + QByteArray::number(i);
        reading.sample.value = "7f9c2ba4e88f827d6160455076058" + QByteArray::number(100 + i);
        reading.sample.ttlMs = 600'000;
        reading.sentAt = reading.receivedAt = clock.now();
        tracker.apply(reading, {});
    }
    for (int second = 0; second < 60; ++second) {
        clock.advance(1s);
        QVERIFY(!tracker.reviewHolds(1024));
    }
    noteHolds(*holds, 100, 500ms);
    QVERIFY(tracker.reviewHolds(1024));
}

void TestHoldReview::oneIncidentDoesNotBecomeUsual()
{
    HoldHistory history;
    noteHolds(history, 30, 1s);
    qint64 endedMs = 0;
    const auto hang = [&] { history.note("lock:job:1", 1h, HoldClass::TooLong, endedMs += 3'600'000); };
    for (int incident = 0; incident < 20; ++incident) {
        hang();
        noteHolds(history, 1, 1s);
    }
    QCOMPARE(lengthOf(heldLock(5min, 2h), history), HoldLength::LongerThanPeers);
    // The locks of one dead process are one incident.
    for (int lock = 0; lock < 30; ++lock)
        history.note("lock:job:1", 1h, HoldClass::TooLong, endedMs + 3'600'000);
    QCOMPARE(lengthOf(heldLock(5min, 2h), history), HoldLength::LongerThanPeers);
    // Nothing but long holds: the workload has changed.
    for (int hold = 0; hold < 11; ++hold)
        hang();
    QCOMPARE(lengthOf(heldLock(5min, 2h), history), HoldLength::Unknown);
}

void TestHoldReview::aSlowTailIsLearned()
{
    HoldHistory history;
    noteHolds(history, 1000, 200ms);
    LockRecord slow = heldLock(20s, 1h);
    slow.extras.set(&LockExtras::doubts,
        std::make_shared<const LockDoubts>(reviewedDoubts(slow, history.usual(slow.key), 1, reviewTime)));
    QCOMPARE(holdClassOf(slow, reviewTime), HoldClass::Slow);
    slow.extras.set(&LockExtras::waiters, 2);
    QCOMPARE(holdClassOf(slow, reviewTime), HoldClass::TooLong);
    // One cleanup of many locks is not a tail.
    for (int lock = 0; lock < 30; ++lock)
        history.note("lock:job:1", 20s, HoldClass::Slow, 100'000 + 100 * lock);
    history.note("lock:job:1", 1h, HoldClass::Slow, 110'000);
    history.note("lock:job:1", 17s, HoldClass::Slow, 120'000);
    QCOMPARE(lengthOf(heldLock(20s, 1h), history), HoldLength::LongerThanPeers);
    history.note("lock:job:1", 25s, HoldClass::Slow, 130'000);
    QCOMPARE(lengthOf(heldLock(30s, 1h), history), HoldLength::Unknown);
    QCOMPARE(lengthOf(heldLock(3min, 1h), history), HoldLength::LongerThanPeers);
    HoldHistory loaded;
    QVERIFY(loaded.addFromJson(history.toJson()));
    QCOMPARE(lengthOf(heldLock(30s, 1h), loaded), HoldLength::Unknown);
}

void TestHoldReview::declarationsSayWhatIsUsual()
{
    const auto declare = [](const QByteArray& text) {
        FamilyRegistry::install(
            FamilyRegistry::instance().withDeclared({}, {}, parseFamilyFile(text, {}).groups).value());
    };
    const auto undeclare = qScopeGuard([&declare] { declare({}); });
    HoldHistory history;
    noteHolds(history, 50, 1s);
    declare("[group jobs]\nkey = lock:job:*\nusual-hold = 2h");
    QCOMPARE(lengthOf(heldLock(100min, 24h), history), HoldLength::Unknown);
    QCOMPARE(lengthOf(heldLock(3h, 24h), history), HoldLength::LongerThanPeers);
    noteHolds(history, 50, 1s, "lock:job:mail"); // only the declaration puts both keys into one group
    QCOMPARE(history.usual("lock:job:sms").value_or(HoldHistory::Usual()).holds, 100U);
    declare("[group jobs]\nkey = lock:job:*\nrole = leader");
    QCOMPARE(lengthOf(renewedLock(400h, "lock:job:9"), history), HoldLength::Unknown);
    declare("[group jobs]\nkey = lock:job:*\nrole = throttle");
    QCOMPARE(lengthOf(heldLock(50min, 1h), history), HoldLength::Unknown);
}

void TestHoldReview::historySurvivesAsJson()
{
    HoldHistory first;
    noteHolds(first, 30, 1s, "lock:\xff:1");
    first.noteExpiry("lock:once");
    HoldHistory second;
    QVERIFY(second.addFromJson(first.toJson()));
    QCOMPARE(second.toJson(), first.toJson());
    QCOMPARE(lengthOf(heldLock(1min, 1h, "lock:\xff:2"), second), HoldLength::LongerThanPeers);

    QVERIFY(!second.addFromJson(first.toJson().chopped(5)));
    QVERIFY(!second.addFromJson(R"({"version":2,"patterns":[]})"));
    QVERIFY(second.addFromJson(
        R"({"version":1,"patterns":[7,{"pattern":"x","expiries":-4,"holds":[-1,5,999,5,40,1e18,40,70000,3]}]})"));
    QVERIFY(second.usual("x").value_or(HoldHistory::Usual()).holds < 4096);
}

void TestHoldReview::formerGroupsApplyUntilAJobHasItsOwn()
{
    HoldHistory stored;
    QVERIFY(stored.addFromJson(
        R"({"version":1,"patterns":[{"pattern":"lock:*","holds":[26,120]},{"pattern":":*:*","holds":[26,120]}]})"));
    HoldHistory history;
    QVERIFY(history.addFromJson(stored.toJson()));
    const auto holdsLike
        = [&history](const char* key) { return history.usual(key).value_or(HoldHistory::Usual()).holds; };
    QCOMPARE(holdsLike("lock:order-17"), 120U);
    QCOMPARE(holdsLike(":1:export_17"), 120U);

    history.note("lock:order-17", 2min, HoldClass::TooLong, 200'000);
    noteHolds(history, HoldHistory::fewestHolds - 1, 1s, "lock:order-17");
    QCOMPARE(holdsLike("lock:order-18"), 120U);
    noteHolds(history, 1, 1s, "lock:order-17");
    QCOMPARE(holdsLike("lock:order-18"), HoldHistory::fewestHolds);

    // What is learned under the same name today belongs to another job.
    HoldHistory today;
    noteHolds(today, 30, 1s, "lock:17");
    history.clear();
    QVERIFY(history.addFromJson(today.toJson()));
    QCOMPARE(holdsLike("lock:18"), 30U);
    QCOMPARE(holdsLike("lock:order-17"), 0U);
}

void TestHoldReview::aLargeGroupBecomesOverdueInParts()
{
    SteppedClock clock;
    const auto holds = std::make_shared<HoldHistory>();
    LockTracker tracker(clock, { .holds = holds });
    noteHolds(*holds, 300, 500ms);
    for (int i = 0; i < 2000; ++i) {
        KeyReading reading;
        reading.outcome = KeyReading::Outcome::Present;
        reading.sample = { "lock:job:" + QByteArray::number(i),
            "7f9c2ba4e88f827d616045507605" + QByteArray::number(1000 + i), 600'000 };
        reading.sentAt = reading.receivedAt = clock.now();
        tracker.apply(reading, {});
    }
    const auto changes = [&tracker] {
        LockDelta delta;
        tracker.store().takeChanges(delta);
        return std::ssize(delta.changed);
    };
    QCOMPARE(changes(), 2000);
    clock.advance(60s);
    for (int part = 0; part < 4; ++part) {
        QVERIFY(tracker.reviewHolds(1024));
        QCOMPARE(changes(), 500);
    }
    QVERIFY(!tracker.reviewHolds(1024));
}

void TestHoldReview::theListLearnsThatALockWithoutATtlIsOld()
{
    SteppedClock clock;
    LockTracker tracker(clock, {});
    SharedLock listed;
    const auto read = [&] {
        KeyReading reading;
        reading.outcome = KeyReading::Outcome::Present;
        reading.sample = { "lock:job:1", "7f9c2ba4e88f827d616045507605853e", -1 };
        reading.sentAt = reading.receivedAt = clock.now();
        tracker.apply(reading, {});

        LockDelta delta;
        tracker.store().takeChanges(delta);
        if (!delta.changed.empty())
            listed = delta.changed.front();
    };
    read();
    clock.advance(threshold::oldWithoutTtl - 1s);
    read();
    QCOMPARE(lockVerdictOf(*listed).word, u"no TTL");
    QVERIFY(!hasAgedWithoutTtl(*listed, clock.now()));

    clock.advance(2s);
    QVERIFY(hasAgedWithoutTtl(*listed, clock.now()));
    read();
    QCOMPARE(lockVerdictOf(*listed).word, u"abandoned");
    QVERIFY(!hasAgedWithoutTtl(*listed, clock.now() + 1min));
}

QTEST_GUILESS_MAIN(TestHoldReview)
#include "tst_holdreview.moc"
