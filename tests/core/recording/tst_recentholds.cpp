// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/recordedcoverage.h"
#include "reports/diagnosis/holdchart.h"
#include "support/stagedholds.h"

#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

class RecentHoldsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theBufferIsBoundedAndSaysWhereItBegins();
    void theBufferContinuesARecording();
    void droppedChangesStayABlindSpot();
    void holdersKeepTheirLanes();
    void aStuckOrIdleLockIsNotBusy();
    void eachForcedHoldGetsItsOwnAuditEntry();

private:
    const qint64 m_startMs = QDateTime::currentMSecsSinceEpoch() - 3'600'000;
};

void RecentHoldsTest::theBufferIsBoundedAndSaysWhereItBegins()
{
    StagedHolds staged({}, m_startMs);
    LockDelta longHold;
    staged.append({ .fromMs = m_startMs, .lengthMs = 2'000'000, .key = "lock:long" }, longHold);
    for (qint64 i = 0; i < 26'000; ++i)
        staged.add({ m_startMs + 40 * i });
    QCOMPARE(staged.recent.changeCount(), RecentHolds::mostChanges);

    // Two holds are older than the buffer: one ends in it, and one continues.
    longHold.events.erase(longHold.events.begin());
    staged.add(longHold, longHold.events[0].atMs);
    LockRecord listed;
    listed.key = "lock:leader";
    listed.firstSeen = SystemClock::instance().now();
    HistoryQuery query;
    query.matches = { "lock:l*" };
    const LockHistory history = staged.recent.history(query, nullptr, { SharedLock(listed) });
    QCOMPARE(history.firstMs, m_startMs + 40'020);
    QCOMPARE(history.intervals.size(), 2U);
    QCOMPARE(history.intervals[0].fromMs, m_startMs);
    QCOMPARE(history.intervals[1].ended, HoldEnd::StillHeld);
}

void RecentHoldsTest::theBufferContinuesARecording()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"a.lockrec"_s);
    StagedHolds recorded(file, m_startMs);
    recorded.add({ m_startMs });
    recorded.finish(m_startMs + 1000);
    StagedHolds later({}, m_startMs + 5000);
    later.add({ m_startMs + 6000 });

    Result<Recording> recording = Recording::open(file);
    QVERIFY(recording);
    const LockHistory history = later.recent.history({}, &*recording, {});
    QCOMPARE(history.intervals.size(), 2U);
    QCOMPARE(history.gaps, (std::vector { RecordedGap { m_startMs + 1000, m_startMs + 5000 } }));
}

void RecentHoldsTest::droppedChangesStayABlindSpot()
{
    for (const bool isBusy : { false, true }) {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"a.lockrec"_s);
        StagedHolds recorded(file, m_startMs);
        StagedHolds buffered({}, m_startMs);
        LockDelta delta;
        delta.status.hasDroppedChanges = isBusy;
        for (StagedHolds* staged : { &recorded, &buffered }) {
            staged->add(delta, m_startMs + 100);
            staged->add({ m_startMs + 500 });
        }
        recorded.finish(m_startMs + 1000);

        Result<Recording> recording = Recording::open(file);
        QVERIFY(recording);
        for (const LockHistory& history : { historyOf(*recording, {}), buffered.recent.history({}, nullptr, {}) }) {
            const Coverage limits = limitsOf(history);
            QCOMPARE(limits.has(BlindSpot::Kind::DroppedChanges), isBusy);
            QVERIFY(limits.isComplete());
        }
    }
}

void RecentHoldsTest::holdersKeepTheirLanes()
{
    StagedHolds staged({}, m_startMs);
    qint64 atMs = m_startMs;
    for (int worker = 9; worker > 1; --worker)
        staged.add({ .fromMs = atMs += 40, .worker = worker });
    const SharedHoldChart first = holdChart(shareHistory(staged.recent.history({}, nullptr, {})), 0, nullptr);
    QCOMPARE(first->lanes.constLast().kind, StoryParty::Kind::Others);

    for (int i = 0; i < 50; ++i)
        staged.add({ .fromMs = atMs += 40, .worker = 1 });
    QCOMPARE(holdChart(shareHistory(staged.recent.history({}, nullptr, {})), 0, first.get())->lanes, first->lanes);
}

void RecentHoldsTest::aStuckOrIdleLockIsNotBusy()
{
    LockHistory history;
    for (qint64 ms = 0; ms < 1000; ms += 100)
        history.intervals.push_back({ .fromMs = ms, .untilMs = ms + 20, .ended = HoldEnd::Released });
    history.lastMs = 7000;
    const SharedHoldChart busy = holdChart(shareHistory(history), 0, nullptr);
    QVERIFY(busy->isBusy);

    LockHistory idle = history;
    idle.lastMs = 12'000;
    QVERIFY(!holdChart(shareHistory(idle), 0, busy.get())->isBusy);
    history.intervals.push_back({ .fromMs = 1000, .untilMs = 7000 });
    QVERIFY(!holdChart(shareHistory(history), 0, busy.get())->isBusy);
}

void RecentHoldsTest::eachForcedHoldGetsItsOwnAuditEntry()
{
    LockHistory history;
    history.locks.emplace_back().key = "lock:job";
    QList<AuditEntry> entries;
    for (const qint64 ms : { m_startMs, m_startMs + 800 }) {
        history.intervals.push_back({ .holder = 7, .fromMs = ms - 200, .untilMs = ms + 30, .ended = HoldEnd::Forced });
        AuditEntry& entry = entries.emplace_back();
        entry.action = QString::fromLatin1(auditaction::forceRelease);
        entry.key = "lock:job";
        entry.outcome = u"released"_s;
        entry.atMs = ms;
    }

    noteForcedEnds(history, entries);
    for (const HeldInterval& held : history.intervals)
        QCOMPARE(history.acts.at(held.act).atMs, held.untilMs - 30);
}

QTEST_GUILESS_MAIN(RecentHoldsTest)
#include "tst_recentholds.moc"
