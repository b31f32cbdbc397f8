// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/lockhistory.h"

#include <deque>
#include <memory>

namespace lockscope {

/// The latest changes of a watch that is not recorded. It shares the events of the deltas, and does all other work
/// when a history is read. A value: copy it to read it in another thread. Times are ms of the wall clock.
class RecentHolds {
public:
    using Events = std::shared_ptr<const std::vector<LockEvent>>;
    static constexpr size_t mostChanges = 50'000; ///< a hold usually takes two

    /// Takes every delta of one watch, in order. `events` are those of the delta, and not null.
    void take(const LockDelta& delta, const Events& events, qint64 atMs);
    [[nodiscard]] size_t changeCount() const { return m_changeCount; }

    /// What `earlier` has recorded, followed by the buffer until now. `earlier` may be null. `held` are the selected
    /// locks that are held now, which may be older than the buffer. Blocks.
    [[nodiscard]] LockHistory history(
        const HistoryQuery& query, Recording* earlier, const std::vector<SharedLock>& held) const;

private:
    struct Batch {
        Events events {};
        std::vector<SharedLock> states {}; ///< with waiters or several holders, which no event reports
        qint64 atMs = 0;
        qint64 droppedSinceMs = 0; ///< 0 unless events were lost before this batch

        [[nodiscard]] size_t size() const { return std::max<size_t>(events->size() + states.size(), 1); }
    };

    std::deque<Batch> m_batches;
    WatchStatus m_status;
    size_t m_changeCount = 0;
    qint64 m_firstMs = 0;
    qint64 m_lastMs = 0;
    qint64 m_droppedChangesMs = 0; ///< when the status last had dropped changes; 0: never
};

} // namespace lockscope
