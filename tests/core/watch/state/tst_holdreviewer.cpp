// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/holdreviewer.h"

#include "assessment/assessment.h"
#include "families/familyregistry.h"
#include "problemlines/problemcells.h"
#include "support/trackedtable.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr UsualRenewal shardRenewal { 3s, 10min };

/// A later process, which has loaded how the shards renew, and finds one of them.
struct ReopenedWatch : TrackedTable {
    ReopenedWatch()
    {
        HoldHistory earlier;
        earlier.noteRenewal("mutex:shard:0", shardRenewal);
        for (int i = 0; i < 6; ++i)
            earlier.note("mutex:shard:0", 1h);
        isLoaded = history->addFromJson(earlier.toJson());
    }
    LockStore::Slot& find(Milliseconds ttl, qint64 idleSeconds = 0)
    {
        LockStore::Slot& slot = add("mutex:shard:1");
        slot.deadline = clock.now() + ttl;
        slot.verifiedAt = clock.now();
        LockRecord& record = store().edit(slot);
        record.token = "7f9c2ba4e88f827d6160";
        record.acquiredAt = unknownTime;
        record.deadline = slot.deadline;
        record.lease = ttl;
        record.setIdleSeconds(idleSeconds);
        reviewer.reviewAll({});
        return slot;
    }

    std::shared_ptr<HoldHistory> history = std::make_shared<HoldHistory>();
    HoldReviewer reviewer { clock, store(), history };
    bool isLoaded = false;
};

} // namespace

class HoldReviewerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyLocksOfItsPlaceAreMarked();
    void lostAndPrivateHoldsAreNotShared();
    void aScheduleLockThatIsKeptHasAUsualHold();
    void aNewHoldWithoutATtlIsUsualInItsGroup();
    void aBusySemaphoreIsNoLongHold();
    void aSteadyRenewalIsLearnedOnce();
    void theTtlShowsAStopAtOnce_data();
    void theTtlShowsAStopAtOnce();
    void anInferredStopNeedsAReadingAndEndsWithARenewal();
    void aHoldAwaitsTheRenewalOfItsGroup();
    void aUsualHoldExcusesNoStop();
    void holdTimesWithoutRenewalsStillOpen();
};

void HoldReviewerTest::onlyLocksOfItsPlaceAreMarked()
{
    TrackedTable table;
    const auto history = std::make_shared<HoldHistory>();
    HoldReviewer reviewer(table.clock, table.store(), history);
    for (int i = 0; i < 100; ++i)
        history->note(QByteArray("lock:job:" + QByteArray::number(i)), 500ms);
    const LockStore::Slot& own = table.add("lock:job:1");
    const LockStore::Slot& other = table.add("lock:job:2", 1);
    QVERIFY(!reviewer.review({}, 10));
    table.clock.advance(5min);
    QVERIFY(reviewer.review({}, 10));
    QVERIFY(own.record().extras->doubts && own.record().extras->doubts->usualHoldMs > 0);
    QVERIFY(!other.record().extras->doubts);
    QVERIFY(!reviewer.review({}, 10));
}

void HoldReviewerTest::lostAndPrivateHoldsAreNotShared()
{
    TrackedTable table;
    const auto history = std::make_shared<HoldHistory>();
    HoldReviewer reviewer(table.clock, table.store(), history);
    const LockRecord record = table.add("lock:job:1").record();
    const SteadyTime end = table.clock.now() + 1s;
    reviewer.noteEnding(record, { LockEventKind::Evicted, true }, end);
    reviewer.setLearnsAlone(true);
    reviewer.noteEnding(record, { LockEventKind::Released, true }, end);
    QVERIFY(!history->usual(record.key));
    reviewer.setLearnsAlone(false);
    reviewer.noteEnding(record, { LockEventKind::Released, true }, end);
    QCOMPARE(history->usual(record.key).value_or(HoldHistory::Usual()).holds, 1U);
}

void HoldReviewerTest::aScheduleLockThatIsKeptHasAUsualHold()
{
    TrackedTable table;
    HoldReviewer reviewer(table.clock, table.store(), std::make_shared<HoldHistory>());
    LockStore::Slot& slot = table.add("job-lock:default:invoices");
    LockRecord& record = table.store().edit(slot);
    record.family = FamilyRegistry::instance().byName("shedlock");
    record.deadline = table.clock.now() + 5s;
    for (int run = 0; run < 20; ++run)
        reviewer.noteEnding(record, { LockEventKind::Expired, true }, record.deadline);
    record.deadline = table.clock.now() + 1h;
    table.clock.advance(5min);
    QVERIFY(reviewer.review({}, 10));
    QCOMPARE(slot.record().extras->doubts->holdLength(), HoldLength::LongerThanPeers);
}

void HoldReviewerTest::aNewHoldWithoutATtlIsUsualInItsGroup()
{
    TrackedTable table;
    const auto history = std::make_shared<HoldHistory>();
    HoldReviewer reviewer(table.clock, table.store(), history);
    for (int i = 0; i < 100; ++i)
        history->note(QByteArray("lock:job:" + QByteArray::number(i)), 500ms);
    LockStore::Slot& usual = table.add("lock:job:1");
    LockStore::Slot& lone = table.add("lock:import");
    reviewer.reviewAcquisition(usual);
    reviewer.reviewAcquisition(lone);
    QVERIFY(!isProbablyStuck(usual.record()));
    QVERIFY(isProbablyStuck(lone.record()));
    table.clock.advance(1min);
    QVERIFY(reviewer.review({}, 10));
    QVERIFY(isProbablyStuck(usual.record()));
}

void HoldReviewerTest::aBusySemaphoreIsNoLongHold()
{
    for (const quint32 renewals : { 0U, 7U }) {
        TrackedTable table;
        const auto history = std::make_shared<HoldHistory>();
        HoldReviewer reviewer(table.clock, table.store(), history);
        for (int i = 0; i < 100; ++i)
            history->note("semaphore:mail", 500ms);
        LockStore::Slot& slot = table.add("semaphore:mail");
        LockRecord& record = table.store().edit(slot);
        record.mode = LockMode::Semaphore;
        record.deadline = table.clock.now() + 1h;
        record.renewals = renewals;
        table.clock.advance(5min);
        QCOMPARE(reviewer.review({}, 10), renewals == 0);
    }
}

void HoldReviewerTest::aSteadyRenewalIsLearnedOnce()
{
    TrackedTable table;
    const auto history = std::make_shared<HoldHistory>();
    HoldReviewer reviewer(table.clock, table.store(), history);
    const auto renew = [&](LockStore::Slot& slot, Milliseconds lease, int times) {
        for (int i = 0; i < times; ++i) {
            table.clock.advance(3s);
            LockRecord& record = table.store().edit(slot);
            record.deadline = slot.deadline = table.clock.now() + lease;
            ++record.renewals;
            const SeenRenewal beat { table.clock.now(), 1, qint32(lease.count()) };
            record.extras.set(&LockExtras::rhythm, rhythmWithBeat(record.extras->rhythm.get(), beat, false));
            table.store().touch(slot);
            reviewer.reviewAll({});
        }
    };
    const auto learned = [&history] { return history->usual("mutex:shard:9").value_or(HoldHistory::Usual()).renewal; };

    LockStore::Slot& first = table.add("mutex:shard:1");
    renew(first, 10min, 4);
    QVERIFY(learned() == shardRenewal);
    const quint64 changes = history->changes();
    renew(first, 10min, 20);
    QCOMPARE(history->changes(), changes);

    renew(table.add("mutex:shard:2"), 1min, 4);
    QVERIFY2(!learned(), "the TTL dates nothing in a group with several leases");
}

void HoldReviewerTest::theTtlShowsAStopAtOnce_data()
{
    QTest::addColumn<int>("ttlSeconds");
    QTest::addColumn<int>("idleSeconds");
    QTest::addColumn<bool>("hasStopped");
    QTest::addColumn<bool>("isWarning");
    QTest::newRow("on time") << 598 << 2 << false << false;
    QTest::newRow("stopped") << 580 << 20 << true << false;
    QTest::newRow("a low TTL alone confirms nothing") << 60 << 0 << true << false;
    QTest::newRow("idle for half of the lease") << 200 << 400 << true << true;
    QTest::newRow("a longer TTL") << 3000 << 0 << false << false;
    QTest::newRow("the rest of a longer TTL") << 500 << 3100 << false << false;
}

void HoldReviewerTest::theTtlShowsAStopAtOnce()
{
    QFETCH(const int, ttlSeconds);
    QFETCH(const int, idleSeconds);
    ReopenedWatch watch;
    QVERIFY(watch.isLoaded);
    const LockRecord& lock = watch.find(std::chrono::seconds(ttlSeconds), idleSeconds).record();
    const Assessment verdict = assess(lock, watch.clock.now());
    QTEST(verdict.hasInferredStop(), "hasStopped");
    QTEST(verdict.isWarning(), "isWarning");
    QVERIFY(verdict.liveness != Liveness::Gone);
    QVERIFY(!verdict.hasInferredStop() || verdict.inferredStopAt == lock.deadline - shardRenewal.lease);
}

void HoldReviewerTest::anInferredStopNeedsAReadingAndEndsWithARenewal()
{
    ReopenedWatch watch;
    LockStore::Slot& slot = watch.find(10min);
    const auto hasStopped = [&] { return assess(slot.record(), watch.clock.now()).hasInferredStop(); };
    watch.clock.advance(11s);
    watch.reviewer.review({}, 10);
    QVERIFY(!hasStopped());

    watch.clock.advance(3s);
    slot.verifiedAt = watch.clock.now();
    watch.reviewer.review({}, 10);
    QVERIFY(hasStopped());

    watch.store().edit(slot).deadline = slot.deadline = watch.clock.now() + 10min;
    QVERIFY(!hasStopped());
}

void HoldReviewerTest::aHoldAwaitsTheRenewalOfItsGroup()
{
    const auto awaits = [](const LockStore::Slot& slot) {
        const LockDoubts* doubts = slot.record().extras->doubts.get();
        return doubts && doubts->awaitsRenewal;
    };
    ReopenedWatch longer;
    QVERIFY(!awaits(longer.find(1h)));

    ReopenedWatch watch;
    LockStore::Slot& slot = watch.find(10min);
    QVERIFY(awaits(slot));
    watch.clock.advance(14s);
    slot.verifiedAt = watch.clock.now();
    watch.reviewer.review({}, 10);
    QVERIFY(awaits(slot)); // the first item may be slow
}

void HoldReviewerTest::aUsualHoldExcusesNoStop()
{
    ReopenedWatch watch;
    LockStore::Slot& slot = watch.find(580s);
    watch.clock.advance(20s);
    LockRecord& record = watch.store().edit(slot);
    record.extras.set(&LockExtras::waiters, 1);
    watch.store().touch(slot);
    watch.reviewer.reviewAll({});

    QCOMPARE(slot.record().extras->doubts->holdLength(), HoldLength::LikePeers);
    const Assessment verdict = assess(slot.record(), watch.clock.now());
    QVERIFY(verdict.isWarning() && verdict.problem == ProblemKind::Blocking);

    Problem problem = Problem::of(verdict.rule, verdict.severity, verdict.certainty);
    problem.locks.emplace_back() = slot.record();
    problem.keys += slot.record().key;
    problem.verdict = verdict;
    ProblemReport report;
    report.takenAt = watch.clock.now();
    const QString line = problemSentence(problem, { .now = report.takenAt, .report = &report });
    QVERIFY2(line.startsWith(u"By the TTL, renewals stopped at about "), qPrintable(line));
}

void HoldReviewerTest::holdTimesWithoutRenewalsStillOpen()
{
    // The first pattern is as version 2.0.0 wrote it.
    HoldHistory history;
    QVERIFY(history.addFromJson(R"({"version":1,"patterns":[{"pattern":"mutex:shard:*","expiries":0,"holds":[63,6]},)"
                                R"({"pattern":"lock:job:*","holds":[],"renewal_period_ms":9,"renewal_lease_ms":-1}],)"
                                R"("lock_keys":[],"db":0})"));
    const HoldHistory::Usual usual = history.usual("mutex:shard:1").value_or(HoldHistory::Usual());
    QCOMPARE(usual.holds, 6U);
    QVERIFY(!usual.renewal && !history.knowsRenewals());
}

QTEST_GUILESS_MAIN(HoldReviewerTest)
#include "tst_holdreviewer.moc"
