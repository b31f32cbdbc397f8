// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "table/lockfilter.h"
#include "table/lockorder.h"

#include <random>

namespace lockscope {

/// A crowd of locks that are acquired, renewed, released and whose slots are used again, told as deltas.
class RandomLocks {
public:
    explicit RandomLocks(quint32 seed);

    /// `changes` random transitions, merged as the engine merges them.
    [[nodiscard]] LockDelta next(int changes);
    [[nodiscard]] const std::vector<LockRecord>& all() const { return m_locks; }
    /// What a table has to show, worked out anew from all locks.
    [[nodiscard]] std::vector<LockId> sorted(
        const LockFilter& filter, LockSort sort, SteadyTime now, const RowProminence* prominence = nullptr) const;

private:
    [[nodiscard]] int below(int limit);
    [[nodiscard]] LockRecord fresh();
    void mutate(LockRecord& lock);

    std::mt19937 m_random;
    std::vector<LockRecord> m_locks;
    std::vector<quint32> m_freeSlots;
    std::vector<quint32> m_generations;
};

} // namespace lockscope
