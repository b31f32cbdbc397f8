// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/measuredtext.h"
#include "families/familyregistry.h"
#include "recording/deltawriter.h"
#include "recording/holdstatistics.h"
#include "recording/recentholds.h"
#include "reports/diagnosis/holdperiod.h"
#include "reports/lockmeter.h"
#include "reports/recordingjson.h"
#include "trends/activitytable.h"
#include "trends/liveactivity.h"
#include "trends/recordedactivity.h"

#include <QJsonDocument>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include <array>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

/// Passes one random workload to the live sums, to the metrics, to the buffer of a page and to a recording.
class ThreefoldWatch {
public:
    static constexpr qint64 startMs = 1'800'000'000'000;
    static constexpr std::array keys { "lock:token", "lock:flag", "semaphore:export" };

    ThreefoldWatch(const QString& file, quint32 seed)
        : m_random(seed)
        , m_writer(m_tokens)
    {
        m_writer.writeTo(std::move(*SegmentWriter::open(file, {}, startMs)));
        send();
    }

    /// Changes one lock.
    void step()
    {
        nowMs += 10 + m_random.bounded(200);
        const quint32 slot = m_random.bounded(quint32(keys.size()));
        const LockRecord& lock = m_locks[slot];
        const size_t holders = lock.extras->holders ? lock.extras->holders->size() : 1;
        if (!lock.id.isValid())
            acquire(slot);
        else if (lock.mode == LockMode::Semaphore && m_random.bounded(8) != 0)
            changePermits(slot, holders == 1 || (holders < 5 && m_random.bounded(2) == 0));
        else
            end(slot, m_random.bounded(4) == 0 ? LockEventKind::Expired : LockEventKind::Released, false);
        send();
    }

    /// All locks are released, within a gap or in plain view.
    void endAll(bool inGap)
    {
        LockEvent gap;
        gap.kind = LockEventKind::Gap;
        gap.sinceMs = nowMs + 1;
        gap.atMs = nowMs += 500;
        if (inGap)
            m_delta.events.push_back(gap);
        for (quint32 slot = 0; slot < keys.size(); ++slot) {
            if (m_locks[slot].id.isValid())
                end(slot, LockEventKind::Released, inGap);
        }
        send();
        m_writer.flush();
    }

    qint64 nowMs = startMs;
    qint64 holds = 0;
    GroupActivities activities;
    LockMeter meter;
    RecentHolds recent;

private:
    void addEvent(const LockRecord& lock, LockEventKind kind)
    {
        LockEvent& event = m_delta.events.emplace_back();
        event.atMs = nowMs;
        event.kind = kind;
        event.id = lock.id;
        event.key = lock.key;
        event.family = lock.family;
        event.token = lock.token;
        event.hasToken = true;
    }

    void acquire(quint32 slot)
    {
        LockRecord& lock = m_locks[slot];
        lock.id = { slot, quint32(++holds) };
        lock.key = keys[slot];
        lock.family = FamilyRegistry::instance().byName("plain");
        lock.token = slot == 1 ? QByteArray("1") : QByteArray("holder-" + QByteArray::number(holds));
        lock.firstSeen = lock.acquiredAt = lock.verifiedAt = pastTime(nowMs);
        if (slot == 2) {
            lock.mode = LockMode::Semaphore;
            lock.type = KeyType::SortedSet;
            std::vector<LockHolder> holders { { .token = lock.token, .mode = lock.mode, .since = pastTime(nowMs) } };
            // Another permit may be taken before the first read.
            if (m_random.bounded(2) == 0)
                holders.push_back(newPermit());
            setPermits(lock, holders);
        }
        addEvent(lock, LockEventKind::Acquired);
        m_delta.changed.emplace_back(lock);
    }

    LockHolder newPermit()
    {
        return {
            .token = "holder-" + QByteArray::number(++holds), .mode = LockMode::Semaphore, .since = pastTime(nowMs)
        };
    }

    static void setPermits(LockRecord& lock, const std::vector<LockHolder>& holders)
    {
        lock.token = holders.front().token;
        lock.acquiredAt = holders.front().since;
        lock.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(holders));
    }

    void changePermits(quint32 slot, bool isJoined)
    {
        LockRecord& lock = m_locks[slot];
        std::vector<LockHolder> holders = *lock.extras->holders;
        if (isJoined)
            holders.push_back(newPermit());
        else
            holders.erase(holders.begin() + m_random.bounded(int(holders.size())));
        setPermits(lock, holders);
        m_delta.changed.emplace_back(lock);
    }

    void end(quint32 slot, LockEventKind kind, bool inGap)
    {
        const LockRecord lock = std::exchange(m_locks[slot], LockRecord());
        addEvent(lock, kind);
        LockEvent& event = m_delta.events.back();
        event.inGap = inGap;
        event.hold = { .heldMs = (pastTime(nowMs) - lock.acquiredAt) / Milliseconds(1), .isStartKnown = !inGap };
        m_delta.removed.push_back(lock.id);
    }

    void send()
    {
        LockDelta delta = std::exchange(m_delta, {});
        delta.status.link = LinkState::Ready;
        delta.status.listening = ListenMode::Notifications;
        delta.status.completeness.complete = true;

        m_writer.write(delta, pastTime(nowMs), nowMs);
        meter.take(delta);
        recent.take(delta, std::make_shared<const std::vector<LockEvent>>(delta.events), nowMs);
        m_live.take(delta, { pastTime(nowMs), nowMs });
        m_live.flushInto(activities, pastTime(nowMs));
    }

    QRandomGenerator m_random;
    TokenSource m_tokens;
    DeltaWriter m_writer;
    LiveActivity m_live;
    LockDelta m_delta;
    std::array<LockRecord, keys.size()> m_locks {};
};

QString comparedFigures(const HoldSums& sums, bool withHeldTime)
{
    return u"%1 acquired, %2 ended, %3 expired, %4 timed, median %5, longest %6, held %7"_s.arg(sums.acquisitions)
        .arg(sums.endings)
        .arg(sums.expiries)
        .arg(sums.lengths.count())
        .arg(sums.lengths.medianMs())
        .arg(sums.lengths.longestMs())
        .arg(withHeldTime ? sums.heldMs : 0);
}

} // namespace

class LiveActivityTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aWatchAgreesWithItsRecording_data();
    void aWatchAgreesWithItsRecording();
    void aLockThatVanishesIsNoLongerInUse();
    void deferredLocksCountLikeFollowedOnes();
    void waitersCountWithoutTheirHold();
    void aRecordingKeepsItsBusiestGroups();
    void jsonHasTheMeasuredLength();
    void endedHoldsLeaveNothingBehind();
    void aMetricLabelOutlastsSingleUseGroups();
    void lengthsAreRoundedAndRatesHaveOneForm();
};

void LiveActivityTest::aWatchAgreesWithItsRecording_data()
{
    QTest::addColumn<quint32>("seed");
    for (quint32 seed = 1; seed <= 8; ++seed)
        QTest::addRow("seed %u", seed) << seed;
}

void LiveActivityTest::aWatchAgreesWithItsRecording()
{
    QFETCH(const quint32, seed);
    const bool hasGap = seed % 2 == 0;
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"a.lockrec"_s);
    ThreefoldWatch watch(file, seed);
    for (const bool inGap : { hasGap, false }) {
        for (int step = 0; step < 200; ++step)
            watch.step();
        watch.endAll(inGap);
    }

    Result<Recording> recording = Recording::open(file);
    QVERIFY(recording);
    const LockHistory history = historyOf(*recording, {});
    const ActivityTable table
        = activityTableOf(recordedActivityLog(history, ActivityPeriod::QuarterHour, watch.nowMs + 1));
    QCOMPARE(table.rows.size(), std::ssize(ThreefoldWatch::keys));
    // The time of a gap is left out later for the live sums, by LockTrends.
    for (const ActivityRow& row : table.rows)
        QCOMPARE(comparedFigures(watch.activities.value(row.group.place).sums, !hasGap),
            comparedFigures(row.total, !hasGap));
    for (const ActivityRow& row : table.rows) {
        const double liveMs = watch.activities.value(row.group.place).sums.keys.leastMs();
        QVERIFY(hasGap || liveMs == row.total.keys.leastMs());
        QVERIFY(row.total.isShared ? row.busy < row.use : row.busy == row.use);
    }

    // A lock's page reads either the recording or the buffer.
    for (const char* key : ThreefoldWatch::keys) {
        HistoryQuery query;
        query.key = key;
        const HoldSums live = watch.activities.value({ 0, key }).sums;
        for (const LockHistory& source : { historyOf(*recording, query), watch.recent.history(query, nullptr, {}) }) {
            const SharedHoldChart chart = holdChart(shareHistory(source), 0, nullptr);
            QCOMPARE(comparedFigures(holdPeriod(*chart, chart->known), !hasGap), comparedFigures(live, !hasGap));
        }
    }

    for (const HoldStatistics& sum : statisticsOf(history, HistoryGrouping::Lock)) {
        const HoldSums live = watch.activities.value({ 0, sum.name }).sums;
        QCOMPARE(live.acquisitions, sum.holds);
        QCOMPARE(live.expiries, sum.expiries);
        QCOMPARE(live.allExpiries, sum.allExpiries);
        QVERIFY(hasGap || live.heldMs == sum.heldMs);
    }
    const QByteArray sample
        = "lockscope_acquisitions_total{family=\"plain\"} " + QByteArray::number(watch.holds) + '\n';
    QVERIFY(watch.meter.text(MetricsForm::OpenMetrics, {}).contains(sample));
}

void LiveActivityTest::aLockThatVanishesIsNoLongerInUse()
{
    LockRecord lock;
    lock.id = { 3, 1 };
    lock.key = "lock:import";
    LockDelta found;
    found.changed = { lock };
    LockDelta removed;
    removed.removed = { lock.id };
    LockDelta reset;
    reset.reset = true;

    for (const LockDelta& gone : { removed, reset }) {
        LiveActivity live;
        live.take(found, { pastTime(1000), 1000 });
        live.take(gone, { pastTime(3000), 3000 });
        GroupActivities activities;
        live.flushInto(activities, pastTime(9000));
        QCOMPARE(activities.value({ 0, "lock:import" }).sums.heldMs, 2000);

        activities.clear();
        live.flushInto(activities, pastTime(10'000));
        QVERIFY(activities.isEmpty());
    }
}

void LiveActivityTest::deferredLocksCountLikeFollowedOnes()
{
    using enum LockEventKind;
    const auto lockOf = [](quint32 slot, const QByteArray& group) {
        LockRecord lock;
        lock.id = { slot, 1 };
        lock.key = group + QByteArray::number(slot);
        lock.token = "holder-" + QByteArray::number(slot);
        lock.firstSeen = pastTime(1000);
        return lock;
    };
    const auto eventOf = [&](quint32 slot, LockEventKind kind, qint64 atMs) {
        const LockRecord lock = lockOf(slot, "lock:job:");
        LockEvent event;
        event.atMs = atMs;
        event.kind = kind;
        event.id = lock.id;
        event.key = lock.key;
        event.hasToken = true;
        event.token = kind == HolderChanged ? QByteArray("next") : lock.token;
        event.hasPreviousToken = kind == HolderChanged;
        event.previousToken = lock.token;
        return event;
    };

    const auto figuresAfter = [&](quint32 otherLocks) -> QString {
        std::array<LockDelta, 4> deltas;
        for (quint32 slot = 0; slot < otherLocks; ++slot)
            deltas[0].changed.emplace_back(lockOf(100 + slot, "lock:other:"));
        deltas[1].events = { eventOf(0, Found, 2000), eventOf(1, Found, 2000) };
        for (quint32 slot = 0; slot < 7; ++slot)
            deltas[1].changed.emplace_back(lockOf(slot, "lock:job:"));
        deltas[2].events = { eventOf(0, Released, 2500), eventOf(1, Expired, 2600), eventOf(2, HolderChanged, 2700),
            eventOf(3, Renewed, 2800) };
        deltas[2].removed = { { 0, 1 }, { 1, 1 }, { 4, 1 } };
        deltas[3].events = { eventOf(0, Gap, 3400), eventOf(5, Expired, 3500) };

        LiveActivity live;
        GroupActivities activities;
        for (qint64 atMs = 1000; const LockDelta& delta : deltas) {
            live.take(delta, { pastTime(atMs), atMs });
            live.flushInto(activities, pastTime(atMs));
            atMs += 1000;
        }
        const GroupSums sums = activities.value({ 0, "lock:job:*" }).sums;
        return comparedFigures(sums, true) + u", busiest %1"_s.arg(sums.keys.leastMs());
    };
    QCOMPARE(
        figuresAfter(0), u"1 acquired, 5 ended, 1 expired, 0 timed, median -1, longest -1, held 9600, busiest 2000");
    QCOMPARE(figuresAfter(LiveHolds::leastFollowedLocks), figuresAfter(0));

    LockDelta many;
    for (quint32 slot = 0; slot < LiveHolds::leastFollowedLocks + 50; ++slot)
        many.changed.emplace_back(lockOf(slot, "lock:job:"));
    int deferred = 0;
    LiveHolds().take(
        many, { pastTime(1000), 1000 }, [](const HoldChange&) {}, {},
        [&deferred](quint32, const LockEvent&, qint64) { ++deferred; });
    QCOMPARE(deferred, 50);
}

void LiveActivityTest::waitersCountWithoutTheirHold()
{
    LockDelta delta;
    delta.waiterCounts = { { .key = "lock:job:1", .clients = 12 }, { .key = "lock:job:2", .clients = 3 } };
    LiveActivity live;
    live.take(delta, { pastTime(1000), 1000 });

    GroupActivities activities;
    live.flushInto(activities, pastTime(1000));
    QCOMPARE(activities.value({ 0, "lock:job:*" }).waiting, 12);
}

void LiveActivityTest::aRecordingKeepsItsBusiestGroups()
{
    LockHistory history;
    history.firstMs = ThreefoldWatch::startMs;
    history.lastMs = history.firstMs + 10'000;
    for (quint32 lock = 0; lock < 1100; ++lock) {
        history.locks.push_back({ .database = qint32(lock), .key = "lock:job", .family = {} });
        history.intervals.push_back(
            { .lock = lock, .fromMs = history.firstMs, .untilMs = history.firstMs, .isFromKnown = true });
    }
    history.intervals.push_back(history.intervals.back());

    const ActivityLog log = recordedActivityLog(history, ActivityPeriod::TwoMinutes, history.lastMs);
    QCOMPARE(log.entries().size(), LockAccount::mostGroups + 1);
    QVERIFY(log.entries().contains({ 1099, "lock:job" }));
}

void LiveActivityTest::endedHoldsLeaveNothingBehind()
{
    LiveHolds holds;
    quint32 highestNumber = 0;
    qint64 open = 0;
    const auto count = [&](const HoldChange& change) {
        highestNumber = std::max(highestNumber, change.number);
        open += change.held.hasEnded() ? -1 : 1;
    };

    // Every ending is dropped, and each reading of a large semaphore lists another of its holders.
    LockRecord semaphore;
    semaphore.id = { 1, 1 };
    semaphore.mode = LockMode::Semaphore;
    semaphore.extras.set(&LockExtras::holderCount, 5000);
    for (quint32 i = 1; i <= 5000; ++i) {
        LockDelta delta;
        LockEvent& event = delta.events.emplace_back();
        event.kind = LockEventKind::Acquired;
        event.id = { 0, i };
        event.key = event.token = "lock:" + QByteArray::number(i);
        event.hasToken = true;
        semaphore.extras.set(&LockExtras::holders,
            std::make_shared<const std::vector<LockHolder>>(1, LockHolder { .token = event.token }));
        delta.changed = { semaphore };
        holds.take(delta, { pastTime(i), i }, count);
    }
    QCOMPARE(open, 2);
    QCOMPARE(highestNumber, 1U);
}

void LiveActivityTest::aMetricLabelOutlastsSingleUseGroups()
{
    LockMeter meter;
    meter.setLabeledGroups(1);
    LockDelta delta;
    LockEvent& event = delta.events.emplace_back();
    event.kind = LockEventKind::Released;
    event.key = "lock:first";
    event.hold = { .heldMs = 5, .isStartKnown = true };
    meter.take(delta);
    const QByteArray sample = R"(lockscope_hold_seconds_count{group="lock:first"} 1)";
    QVERIFY(meter.text(MetricsForm::OpenMetrics, {}).contains(sample));

    for (int i = 0; i < 2 * LockAccount::mostGroups; ++i) {
        QByteArray name = QByteArray::number(i);
        std::ranges::transform(name, name.begin(), [](char digit) { return char(digit - '0' + 'g'); });
        event.key = "lock:" + name;
        meter.take(delta);
    }
    QVERIFY(meter.text(MetricsForm::OpenMetrics, {}).contains(sample));
}

void LiveActivityTest::lengthsAreRoundedAndRatesHaveOneForm()
{
    QStringList texts;
    for (const qint64 ms : { 0, 999, 1000, 1449, 1498, 59'960, 245'990 })
        texts += measuredLengthText(ms);
    QCOMPARE(texts.join(u'|'), u"0 ms|999 ms|1.0 s|1.4 s|1.5 s|1 m 00 s|4 m 05 s"_s);

    texts.clear();
    for (const double perSecond : { 0.0, 30.2, 0.97, 0.05, 0.0005, 1e-9 })
        texts += measuredRateText(perSecond);
    QCOMPARE(texts.join(u'|'), u"0/s|30/s|1.0/s|3.0/min|1.8/h|0.1/h"_s);
}

void LiveActivityTest::jsonHasTheMeasuredLength()
{
    LockHistory history;
    history.locks.emplace_back().key = "lock:report";
    const HeldInterval held { .fromMs = 1000, .untilMs = 1320, .ended = HoldEnd::Released, .measuredMs = 20 };
    QCOMPARE(QJsonDocument::fromJson(heldToJson(history, held))[u"held_ms"].toInt(), 20);
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::LiveActivityTest)
#include "tst_liveactivity.moc"
