// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

namespace lockscope {

/// Selects the oldest holds that are worth storing, at most `mostStoredAges`. It takes one lock at a time, so that a
/// large table can be searched in steps. No I/O; one thread.
class OldestHolds {
public:
    /// Copies `lock`, a live record, if it is among the oldest so far.
    void offer(const LockRecord& lock);
    /// The selection, in no particular order. This object is empty afterwards.
    [[nodiscard]] std::vector<SharedLock> take();

private:
    struct Hold {
        SteadyTime start;
        SharedLock lock;
    };

    std::vector<Hold> m_holds; // a heap with the youngest hold in front
};

} // namespace lockscope
