// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "recording/holdsums.h"
#include "trends/keytimes.h"
#include "trends/slowdownfinder.h"

#include <QHash>
#include <QMap>

namespace lockscope {

/// How far back the activity is shown. Settings store these numbers.
enum class ActivityPeriod : quint8 { TwoMinutes, QuarterHour, TwoHours, Day };
inline constexpr int activityPeriodCount = int(ActivityPeriod::Day) + 1;
/// Every period is divided into this many bars.
inline constexpr int activityBarCount = 60;
[[nodiscard]] qint64 activityBarMs(ActivityPeriod period);

/// The sums of a lock group, with those that tell its keys apart. A value.
struct GroupSums : HoldSums {
    KeyTimes keys {};

    using HoldSums::add;
    void add(const GroupSums& other);
};

/// The latest time in which clients were known to wait for the locks of a group. Clients that poll leave no sign, so
/// a count is always a lower bound, and no count proves that nobody waits. A value; times are wall clock.
struct WaitingSpell {
    qint64 clients = 0; ///< at `untilMs`; 0 if none were ever seen
    qint64 fromMs = 0;
    qint64 untilMs = 0;
    qint64 sustainedFromMs = 0; ///< the start of the waiting, while most recent counts have waiters; else 0

    // The counts of the last 20 seconds, one bit each, with the latest in bit 0. A second without a count is in
    // neither.
    quint32 withWaiters = 0;
    quint32 withoutWaiters = ~0U;
    qint64 countedMs = 0; ///< when the library's waiters were last counted
    qint64 longHoldEndMs = 0; ///< of the latest hold that was long enough to make the waiting sustained

    /// Call it once a second. `counted` is as GroupActivity::waiting, and `listed` as GroupHolds::waiting. A second in
    /// which the lock was mostly free counts as one without waiters, because they are counted only during holds.
    void addCount(qint64 counted, qint64 listed, bool wasMostlyHeld, qint64 wallMs);
    /// A hold has ended. If it alone made the waiting sustained, that waiting ends with it.
    void endHold(qint64 heldMs, qint64 wallMs);
    /// Call it in the order of `startMs`. A count of 0 does not end the spell.
    void see(qint64 count, qint64 startMs, qint64 endMs);
    /// 0 means unknown. Waiters are counted only while a lock is held, so a count lasts for some seconds.
    [[nodiscard]] qint64 clientsAt(qint64 wallMs) const;
};

/// What the keys of one lock group did during some time. A value.
struct GroupActivity {
    QByteArray firstKey {};
    FamilyId family = FamilyId::None; ///< of `firstKey`
    bool hasOtherKeys = false;
    GroupSums sums {};
    qint64 waiting = -1; ///< the most clients that were counted at one key; -1: there was no count
    bool hasPossibleLocks = false;

    void add(const GroupActivity& other);
};
/// An empty pattern stands for the groups that had no room.
using GroupActivities = QHash<LockPlace, GroupActivity>;

/// Describes a lock group. A value.
struct ActivityGroup {
    LockPlace place {}; ///< an empty pattern stands for all groups beyond LockAccount::mostGroups
    QByteArray firstKey {};
    bool hasOtherKeys = false;
    LockRole role = LockRole::Mutex;
    bool isSemaphore = false;
    qint64 held = 0; ///< at present
    qint64 quietSinceMs = 0; ///< as GroupTrend::quietSinceMs
    WaitingSpell waiting {};
    QList<Slowdown> slowdowns {}; ///< the oldest first; some may lie outside the period
};

/// How much of one bar was observed.
struct ObservedTime {
    qint64 ms = 0;
    bool isIncomplete = false; ///< holds may have been missed, as with polling
};

/// The activity of every lock group during one period. Bars are numbered from the epoch, so a finished bar never
/// changes. It keeps activityBarCount bars, whatever the traffic. An implicitly shared value; times are wall clock.
class ActivityLog {
public:
    struct Entry {
        ActivityGroup group {};
        QMap<qint64, GroupSums> bars {}; ///< by number, without the empty ones
    };

    /// One group during the end of the period.
    struct Latest {
        GroupSums sums {};
        qint64 observedMs = 0;
    };

    explicit ActivityLog(ActivityPeriod period = ActivityPeriod::TwoMinutes)
        : m_period(period)
    {
    }

    /// Makes `endMs` the end of the period, and drops the bars outside it.
    void moveTo(qint64 endMs);
    void observe(qint64 bar, const ObservedTime& time);
    /// Also updates the description of the group.
    void add(const ActivityGroup& group, qint64 bar, const GroupSums& sums);
    /// Adds a log of the same period that ended before this one began to observe.
    void addEarlier(const ActivityLog& earlier);
    /// Removes a group. Its bars are added to those of `heir`.
    void merge(const LockPlace& place, const LockPlace& heir);

    [[nodiscard]] ActivityPeriod period() const { return m_period; }
    [[nodiscard]] qint64 endMs() const { return m_endMs; }
    [[nodiscard]] qint64 lastBar() const { return (m_endMs - 1) / activityBarMs(m_period); }
    [[nodiscard]] qint64 firstBar() const { return lastBar() - activityBarCount + 1; }
    [[nodiscard]] ObservedTime observed(qint64 bar) const { return m_observed.value(bar); }
    [[nodiscard]] const QHash<LockPlace, Entry>& entries() const { return m_entries; }
    [[nodiscard]] Latest latest(const LockPlace& place, qint64 spanMs) const; ///< the bars that begin in that span

private:
    [[nodiscard]] bool covers(qint64 bar) const { return bar >= firstBar() && bar <= lastBar(); }

    ActivityPeriod m_period;
    qint64 m_endMs = 0;
    QMap<qint64, ObservedTime> m_observed;
    QHash<LockPlace, Entry> m_entries;
};

} // namespace lockscope
