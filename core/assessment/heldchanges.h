// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"

#include <utility>

namespace lockscope {

/// Tells the deltas that can change a summary of the held locks from those that only confirm them. One thread.
class HeldChanges {
public:
    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);
    /// Whether a lock has come, gone, been renewed or come under suspicion since the last call of clear().
    [[nodiscard]] bool hasAny() const { return m_hasAny; }
    void clear() { m_hasAny = false; }

private:
    std::pair<quint64, quint64> m_counts {}; // of the locks, and of the possible ones
    bool m_hasAny = true;
};

} // namespace lockscope
