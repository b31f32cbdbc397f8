// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitylog.h"
#include "trends/groupcensus.h"
#include "trends/recordedtrends.h"

namespace lockscope {

/// One lock group of the monitor.
struct GroupTrend {
    LockPlace place {}; ///< an empty pattern stands for all groups beyond LockAccount::mostGroups
    QByteArray firstKey {};
    bool hasOtherKeys = false;
    LockRole role = LockRole::Mutex;
    bool isDeclared = false; ///< the families file states the role
    GroupHolds holds {};
    qint64 usualHoldMs = -1; ///< the median, or else as declared; -1: unknown
    Urgency urgency = Urgency::None;
    std::optional<ProblemKind> problem {}; ///< the worst one
    ActivityTrend activity {};

    /// The pattern, or the key if the group has had only one.
    [[nodiscard]] const QByteArray& name() const
    {
        return hasOtherKeys || place.second.isEmpty() ? place.second : firstKey;
    }
};

/// One second of a deployment. -1 means unknown.
struct DeploymentSecond {
    float blocked = -1;
};

/// What a watch knows at one moment. The references are used only during LockTrends::sample().
struct TrendReading {
    const LockAccount& account;
    const QHash<LockPlace, GroupHolds>& holds; ///< from the latest census
    const ProblemReport& report;
    ProblemTally tally {};
    qint64 held = 0; ///< all locks
    Health health = Health::Disconnected;
    SteadyTime now {};
    qint64 wallMs = 0;
    bool missesHolds = false; ///< the watch polls, or has dropped events
};

/// The recent past of a deployment and of its lock groups. It samples totals that the watch keeps anyway, so it
/// adds no work for a lock or an event. No I/O and no clock; one thread.
class LockTrends {
public:
    /// Call it about once a second.
    void sample(const TrendReading& reading);
    /// Replaces the holds of the groups between two samples.
    void setHolds(const QHash<LockPlace, GroupHolds>& holds);
    /// Extends the groups into the past. Groups that only the recording has appear with the next sample.
    void setRecorded(RecordedTrends recorded);

    /// A group keeps its index, and new groups are appended. Only a group that has become part of a declared group, or
    /// whose locks have vanished without an event, is removed.
    [[nodiscard]] const std::vector<GroupTrend>& groups() const { return m_groups; }
    [[nodiscard]] const ActivityTrend& activity() const { return m_activity; } ///< of all groups
    [[nodiscard]] const std::deque<DeploymentSecond>& totals() const { return m_totals; } ///< the oldest first
    [[nodiscard]] qint64 endMs() const { return m_endMs; } ///< the wall time at which the latest second ended
    /// The number of seconds worth showing of the groups: from one minute to two hours.
    [[nodiscard]] qsizetype span() const;
    /// The same for totals() and activity(), which a recording does not extend: up to 15 minutes.
    [[nodiscard]] qsizetype totalsSpan() const;
    [[nodiscard]] qsizetype quietGroupCount() const;
    /// The rates, hold times, use and expiries of the groups.
    [[nodiscard]] const ActivityLog& log(ActivityPeriod period) const { return m_logs[size_t(period)]; }
    /// The wall time at which the logs begin; 0 until the first scan is complete.
    [[nodiscard]] qint64 countedSinceMs() const { return m_countedSinceMs; }
    /// Whether the current rates are only lower bounds.
    [[nodiscard]] bool missesHolds() const { return m_missesHolds; }

private:
    struct Current {
        GroupTrend group {}; ///< without its activity
        ActivitySums sums {}; ///< since the previous sample
    };
    [[nodiscard]] QHash<LockPlace, Current> read(const TrendReading& reading);
    void placeGroups(const QHash<LockPlace, Current>& current);
    void logSample(const QHash<LockPlace, Current>& current, qint64 countedSeconds);
    void addRecordingTo(GroupTrend& group) const;

    std::vector<GroupTrend> m_groups;
    QHash<LockPlace, ActivitySums> m_counted; // the totals at the previous sample, by the first key of a group
    RecordedTrends m_recorded;
    ActivityTrend m_activity;
    std::deque<DeploymentSecond> m_totals;
    std::optional<SteadyTime> m_sampledUntil;
    qint64 m_endMs = 0;
    std::array<ActivityLog, activityPeriodCount> m_logs { ActivityLog(ActivityPeriod::TwoMinutes),
        ActivityLog(ActivityPeriod::QuarterHour), ActivityLog(ActivityPeriod::TwoHours),
        ActivityLog(ActivityPeriod::Day) };
    qint64 m_countedSinceMs = 0;
    bool m_missesHolds = false;
};

} // namespace lockscope
