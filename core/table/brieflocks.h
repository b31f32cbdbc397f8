// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"

#include <QHash>

#include <deque>
#include <memory>
#include <unordered_map>
#include <vector>

namespace lockscope {

/// Names whose locks come and go within seconds. Immutable; thread-safe.
struct BriefNames {
    /// Younger than this, a lock of such a name is listed by BriefRows, outside the sort order.
    static constexpr Milliseconds youth { 5000 };

    QHash<QByteArray, SteadyTime> since; ///< by groupPatternOf(): when that became known. Earlier locks keep their rows

    /// Never what something is wrong with.
    [[nodiscard]] bool folds(const LockRecord& lock, SteadyTime now) const;
};

/// Finds the lock groups whose holds last only seconds, and keeps track of their current holds. In the sort order,
/// these holds would keep moving the other rows. Costs nothing for a lock that stays. One thread.
class BriefLocks {
public:
    static constexpr qsizetype maximumGroups = 1000; ///< the holds of further groups stay in the sort order
    static constexpr size_t mostListedHolds = 2000; ///< a larger snapshot would not fit between two frames

    /// A lock is new, or another; `before` is null for a new one.
    void changed(const LockRecord* before, const LockRecord& lock, SteadyTime now);
    void ended(const LockRecord& lock, SteadyTime now);
    /// Call it for every event that ends a hold. Holds that are shorter than a delta never reach changed().
    void ended(const LockEvent& event, SteadyTime now);
    /// Call it once a second. Forgets the groups that have fallen silent.
    void review(SteadyTime now);
    /// The holds that are no longer brief, each once.
    [[nodiscard]] std::vector<LockId> takeGrown(SteadyTime now);
    /// The current holds that takeGrown() has not returned yet, in any order; only the newest if hasSurplus().
    [[nodiscard]] std::vector<LockId> young() const;
    [[nodiscard]] bool hasSurplus() const { return m_young.size() > mostListedHolds; }
    /// Null: there are none.
    [[nodiscard]] const std::shared_ptr<const BriefNames>& names() const { return m_names; }
    void clear() { *this = BriefLocks(); }

private:
    struct Group {
        SteadyTime since {};
        SteadyTime lastActive {};
    };
    /// A hold can have a record, an event or both, so they are counted separately.
    struct Candidate {
        int records = 0;
        int events = 0;
    };
    using Young = std::pair<LockId, SteadyTime>; ///< with its LockRecord::firstSeen

    void learn(const QByteArray& key, int Candidate::*count, SteadyTime now);
    void publishNames();

    QHash<QByteArray, Group> m_groups; // by pattern
    QHash<QByteArray, Candidate> m_candidates; // brief holds of other patterns, since m_candidatesSince
    SteadyTime m_candidatesSince {};
    std::unordered_map<quint32, Young> m_young; // by slot
    std::deque<Young> m_order; // the oldest first; some have ended
    std::shared_ptr<const BriefNames> m_names;
};

} // namespace lockscope
