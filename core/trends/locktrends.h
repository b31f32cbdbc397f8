// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/problemtally.h"
#include "trends/activitylog.h"
#include "trends/activityrhythm.h"
#include "trends/groupcensus.h"
#include "trends/restingturns.h"
#include "trends/slowspell.h"

#include <QSet>

#include <deque>

namespace lockscope {

class FamilyRegistry;

/// One lock group of the monitor.
struct GroupTrend {
    LockPlace place {}; ///< an empty pattern stands for all groups beyond LockAccount::mostGroups
    QByteArray firstKey {};
    FamilyId family = FamilyId::None; ///< of `firstKey`
    bool hasOtherKeys = false;
    LockRole role = LockRole::Mutex;
    bool isDeclared = false; ///< the families file states the role
    GroupHolds holds {};
    Urgency urgency = Urgency::None;
    std::optional<ProblemKind> problem {}; ///< the worst current one
    qint64 acquisitions = 0; ///< since the group got its place
    qint64 lastAcquiredMs = 0; ///< wall clock, of the latest sample with an acquisition; 0: none
    ActivityRhythm rhythm {};
    qint64 quietSinceMs = 0; ///< the wall time of the last acquisition, if regular acquisitions have stopped; else 0
    bool hasPossibleLocks = false; ///< such keys stop appearing when they are hidden, so the group has no rhythm
    WaitingSpell waiting {};
    SlowSpell slow {}; ///< only of a mutex
    qint64 unchangedMs = 0; ///< for which a lock has been held while no hold began or ended
    qint64 activeUntilMs = 0; ///< wall clock; until then, the group does not rest
    qint64 restedSeconds = 0; ///< since it was last sampled in full
    qint64 loggedHeld = 0; ///< GroupHolds::held at that sample

    /// Nobody can acquire a lock of the group then, so the group is not quiet.
    [[nodiscard]] bool isOnlyLockHeld() const { return !hasOtherKeys && holds.held > 0; }
    /// The pattern, or the key if the group has had only one.
    [[nodiscard]] const QByteArray& name() const
    {
        return hasOtherKeys || place.second.isEmpty() ? place.second : firstKey;
    }
};

/// One second of a deployment. -1 means unknown.
struct DeploymentSecond {
    float acquisitions = -1;
    float waiting = -1; ///< as LockTrends::waitingClients(); never 0
    Urgency worst = Urgency::None;
};

/// What a watch knows at one moment. The references are used only during LockTrends::sample().
struct TrendReading {
    const LockAccount& account;
    const QHash<LockPlace, GroupHolds>& holds; ///< from the latest census
    const ProblemReport& report;
    ProblemTally tally {};
    Health health = Health::Disconnected;
    SteadyTime now {};
    qint64 wallMs = 0;
    bool missesHolds = false; ///< the watch polls, or has dropped events
    GroupActivities activities {}; ///< since the previous reading
    bool isPolling = false; ///< so that hold times show the interval of the scans
    qint64 watchedSinceMs = 0; ///< wall clock; `activities` has nothing earlier. 0: unknown
};

/// The recent past of a deployment and of its lock groups. It gets sums, and handles no lock or event itself.
/// A group in which nothing has happened for ten minutes rests, and costs almost nothing until it changes or has its
/// turn. No I/O and no clock; one thread.
class LockTrends {
public:
    static constexpr qsizetype mostSeconds = 900;

    /// Call it about once a second.
    void sample(const TrendReading& reading);
    /// Replaces the holds of the groups between two samples.
    void setHolds(const QHash<LockPlace, GroupHolds>& holds);

    /// Continues what a recording has shown until countedSinceMs(), so that a slowdown that began before the watch is
    /// not taken for the usual. Only the first call with any group has an effect, and only in the first minute.
    void continueSlowdowns(const QHash<LockPlace, HoldPast>& recorded);

    /// A group keeps its index, and new groups are appended. A group is removed if it has become part of a declared
    /// group. One that was used at most once, and has no held lock or problem, also makes room for a new one.
    [[nodiscard]] const std::vector<GroupTrend>& groups() const { return m_groups; }
    [[nodiscard]] const std::deque<DeploymentSecond>& totals() const { return m_totals; } ///< the oldest first
    /// Acquisitions of all locks per second. Rare ones are averaged over a longer time. Empty while nothing is counted.
    [[nodiscard]] std::optional<double> currentRate() const;
    /// As GroupTrend::quietSinceMs, for all locks. A pause that a long hold explains does not count.
    [[nodiscard]] qint64 quietSinceMs() const;
    [[nodiscard]] bool isObserved() const { return m_isObserved; } ///< during the latest second
    [[nodiscard]] bool areHoldsTimed() const { return m_areHoldsTimed; } ///< likewise; polling cannot time them
    [[nodiscard]] qsizetype quietGroupCount() const;
    /// A lower bound of the clients that wait for any lock; 0 means unknown. `tally` has those that problems block.
    [[nodiscard]] qint64 waitingClients(const ProblemTally& tally) const;
    /// The rates, hold times, use and expiries of the groups.
    [[nodiscard]] const ActivityLog& log(ActivityPeriod period) const { return m_logs[size_t(period)]; }
    /// The wall time at which the logs begin; 0 until the first scan is complete.
    [[nodiscard]] qint64 countedSinceMs() const { return m_countedSinceMs; }
    /// The wall time of the latest sample with an acquisition, an ending, a waiter or a change of the watch's state.
    [[nodiscard]] qint64 latestNewsMs() const { return m_latestNewsMs; }

private:
    struct Current {
        GroupTrend group {}; ///< without its rhythm
        GroupSums sums {}; ///< since the previous sample
        qint64 waiting = -1; ///< as GroupActivity::waiting
        qint64 earlierUnchangedMs = 0; ///< GroupTrend::unchangedMs of the previous sample

        [[nodiscard]] bool isStillHeld() const { return group.holds.held > 0 && !sums.hasEvents(); }
    };
    /// What applies to all groups. No group rests in a sample that changes it.
    struct Circumstances {
        bool isObserved = false;
        bool isCounting = false;
        bool isPolling = false;
        const FamilyRegistry* registry = nullptr; ///< only compared

        bool operator==(const Circumstances&) const = default;
    };
    [[nodiscard]] QSet<LockPlace> chooseResting(const TrendReading& reading);
    void rest(GroupTrend& group, const TrendReading& reading, qint64 seconds) const;
    [[nodiscard]] QHash<LockPlace, Current> read(const TrendReading& reading, const QSet<LockPlace>& resting) const;
    void placeGroups(QHash<LockPlace, Current>& current, const QSet<LockPlace>& resting);
    void removeGroup(const LockPlace& place, const LockPlace& heir);
    void logSample(const QHash<LockPlace, Current>& current, qint64 countedSeconds);
    [[nodiscard]] WaitingSpell continuedWaiting(const GroupTrend& before, const Current& now, qint64 seconds) const;

    std::vector<GroupTrend> m_groups;
    GroupActivities m_unsampled; // of readings that came too early for a sample
    QHash<LockPlace, HoldPast> m_pasts;
    ActivityRhythm m_rhythm; // of all groups
    Circumstances m_circumstances;
    RestingTurns m_turns;
    std::deque<DeploymentSecond> m_totals;
    std::optional<SteadyTime> m_sampledUntil;
    qint64 m_endMs = 0;
    std::array<ActivityLog, activityPeriodCount> m_logs { ActivityLog(ActivityPeriod::TwoMinutes),
        ActivityLog(ActivityPeriod::QuarterHour), ActivityLog(ActivityPeriod::TwoHours),
        ActivityLog(ActivityPeriod::Day) };
    qint64 m_countedSinceMs = 0;
    qint64 m_latestNewsMs = 0;
    bool m_missesHolds = false;
    bool m_isObserved = false;
    bool m_isCounting = false;
    bool m_areHoldsTimed = false;
    bool m_hasContinuedSlowdowns = false;
};

} // namespace lockscope
