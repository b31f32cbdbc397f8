// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/expirypools.h"
#include "assessment/expirytally.h"
#include "assessment/holdlengths.h"
#include "assessment/results/lead.h"
#include "families/lockrole.h"
#include "locks/evidence/tracereport.h"

#include <QSet>

#include <array>

namespace lockscope {

/// What happened in one lock group during an observation. A value; -1 means that something was not observed.
struct GroupSummary {
    QByteArray pattern; ///< a glob, or the key if the group has only one; empty for all groups beyond the limit
    qint32 database = 0;
    LockRole role = LockRole::Mutex;
    RoleSource roleSource = RoleSource::Observed;
    QByteArray glob {}; ///< groupPatternOf() its keys; empty if `pattern` is
    // addGroupResults() sets these three.
    GroupResult result = GroupResult::Expected;
    Lead lead {}; ///< if the result is Unverified
    QList<QByteArray> keys {}; ///< up to ten that led to the result, the most telling first
    qint64 held = 0; ///< at the end of the observation
    qint64 oldestHoldMs = -1; ///< among the current holds; a lower bound
    qint64 acquisitions = 0;
    qint64 releases = 0;
    qint64 expiries = 0;
    qint64 refusals = -1;
    // Of the holds whose acquisition and release were both seen. The percentiles are interpolated.
    qint64 holdP50Ms = -1;
    qint64 holdP99Ms = -1;
    qint64 holdMaxMs = -1; ///< also of holds that expired
    qint64 longestEndedMs = -1; ///< also of holds whose acquisition was not seen; a lower bound
    qint64 waitTotalMs = -1;
    qint64 waitMaxMs = -1;
    // The account balances: acquisitions + found - endings() = ongoing. A shared lock has a hold for each holder.
    qint64 found = 0; ///< holds whose acquisition was not seen, such as those that began before the observation
    qint64 overwritten = 0; ///< holds that ended because a write replaced their token
    qint64 removed = 0; ///< by a force-release, an eviction, a flush, a restart or a failover
    qint64 unknownEndings = 0;
    qint64 ongoing = 0; ///< `held`, plus further holders of shared locks and locks that only the trace recognizes
    qint64 failedCommands = -1; ///< lock commands that are known to have returned an error
    bool isSemaphore = false; ///< its keys admit several holders; `role` still selects the rules
    qint64 longestUnprovenMs = -1; ///< the greatest unproven age among `oldestHoldMs` and `longestEndedMs`
    qint64 longestIdleMs = -1; ///< the greatest of those that is only the time since a key's last use
    WaitBound waitBound = WaitBound::Exact; ///< of `waitTotalMs` and `waitMaxMs`
    bool areCountsMinimums = false; ///< only a watch has counted the holds, and it has missed events

    [[nodiscard]] qint64 endings() const { return releases + expiries + overwritten + removed + unknownEndings; }
};

/// Counts the events of a watch for each lock group. Its memory depends on the number of groups, not on keys or
/// events. When there is no room, a new group replaces the oldest one that was used only once, whose counts go to the
/// group with the empty pattern. No I/O and no clock; one thread.
class LockAccount {
public:
    static constexpr qsizetype mostGroups = 1000;

    /// The lock of a declared leader that expired without a release. Times are by the wall clock.
    struct ExpiredLeader {
        qint64 expiredMs = 0;
        qint64 succeededMs = 0; ///< 0 until the lock is acquired again
    };
    /// The holds of one group that expired although their holders had not shortened the TTL.
    struct Lapses {
        qint64 count = 0;
        qint64 lastMs = 0; ///< wall clock
        qint64 leaseMs = 0; ///< of the latest hold whose acquisition was seen; else 0
        bool wasRenewed = false; ///< any of them
        QList<QByteArray> keys {}; ///< the latest few, the latest first
    };
    struct Totals {
        QByteArray firstKey {};
        bool hasOtherKeys = false;
        FamilyId family = FamilyId::None;
        qint64 acquisitions = 0;
        qint64 releases = 0;
        qint64 expiries = 0;
        qint64 overwritten = 0;
        qint64 removed = 0;
        qint64 unknownEndings = 0;
        qint64 longestReleasedMs = 0; ///< also of holds whose acquisition was not seen
        qint64 longestDeletedMs = 0; ///< of the released holds, without those that were only seen to change hands
        qint64 lastReleasedMs = 0; ///< wall clock; of those too
        qint64 longestWatchedMs = 0; ///< of the released holds, without any time before the watch began or resumed
        qint64 longestExpiredLeaseMs = 0;
        qint64 longestMeasuredMs = -1;
        qint64 longestEndedMs = -1;
        qint64 longestUnprovenMs = -1; ///< of the ended holds
        HoldLengths releasedLengths {}; ///< of the holds whose acquisition and release were seen
        ShortLease shortLease {};
        qint64 lastAcquiredMs = 0; ///< wall clock; 0: never
        Lapses lapses {};
        qint64 openHolds = 0; ///< whose acquisition was seen
        qint64 changedMs = 0; ///< wall clock

        /// Whether the keys are left to expire, and neither holders nor waiters act as if that were a surprise.
        [[nodiscard]] bool isThrottle() const;
    };

    /// Every event, in order.
    void take(const LockEvent& event);
    /// Without notifications, a watch takes any handover for a release. Where the trace saw holds being overwritten and
    /// none being released, the handovers so far no longer count as usual holds.
    void dropOverwrittenHolds(const TraceReport& trace);
    /// The watch has missed events, which may be those of any group.
    void noteMissedEvents() { m_hasMissedEvents = true; }
    /// The totals of the group of this key; null if it has had no event. Valid until the next call of take().
    [[nodiscard]] const Totals* totalsOf(qint32 database, const QByteArray& key) const;
    [[nodiscard]] const QHash<LockPlace, Totals>& totals() const { return m_groups; }
    [[nodiscard]] const ExpiryPools& pools() const { return m_pools; }

    /// All groups, the most notable first. `held` are the current locks, and `trace` may be null.
    [[nodiscard]] QList<GroupSummary> groups(
        const std::vector<SharedLock>& held, const TraceReport* trace, SteadyTime now) const;
    /// By database and key; at most `mostGroups`.
    [[nodiscard]] const QMap<LockPlace, ExpiredLeader>& expiredLeaders() const { return m_expiredLeaders; }

private:
    [[nodiscard]] bool wasAcquiredDuringScan(const LockEvent& event);
    void noteLeader(const LockEvent& event);
    [[nodiscard]] Totals& add(LockPlace place, const QByteArray& key, FamilyId family, bool mayDisplace = true);
    [[nodiscard]] bool isDispensable(const LockPlace& place) const;
    [[nodiscard]] bool makeRoom();

    QHash<LockPlace, Totals> m_groups; // the group with an empty pattern has all those beyond the limit
    QList<LockPlace> m_dispensable; // as of the last search, the oldest last
    qsizetype m_untilSearch = 0; // calls of makeRoom()
    qint64 m_latestMs = 0; // wall clock
    QMap<LockPlace, ExpiredLeader> m_expiredLeaders;
    ExpiryTally m_streaks;
    ExpiryPools m_pools;
    QSet<quint32> m_writtenDuringScan; // slots of current holds; see wasAcquiredDuringScan()
    qint64 m_watchedSinceMs = 0; // wall clock: the first event, or the end of the latest gap
    bool m_hasMissedEvents = false;
};

} // namespace lockscope
