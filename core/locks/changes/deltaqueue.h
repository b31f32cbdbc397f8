// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"

#include <QHash>
#include <QSet>

#include <mutex>

namespace lockscope {

/// Passes deltas to a consumer in another thread, in bounded memory. Once the consumer has fallen behind, further
/// deltas are merged into the last one: no lock state is lost, and surplus events are counted in `eventsDropped`.
/// Thread-safe.
class DeltaQueue {
public:
    static constexpr size_t mostDeltas = 64;
    static constexpr size_t mostEntries = 200'000; ///< events and changes in the deltas that are not merged
    static constexpr size_t mostMergedEvents = 100'000;

    /// Returns true if the queue was empty, in which case the caller has to wake the consumer.
    bool push(LockDelta delta);
    /// Oldest first.
    [[nodiscard]] std::vector<LockDelta> takeAll();

private:
    void mergeIntoLast(LockDelta delta);

    std::mutex m_mutex;
    std::vector<LockDelta> m_deltas;
    size_t m_entries = 0;
    bool m_isMerging = false;
    QHash<quint32, SharedLock> m_changed; // by slot; belongs to the last delta while merging
    QSet<quint32> m_removedSlots; // of that delta
};

} // namespace lockscope
