// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"

#include <optional>

namespace lockscope {

/// A delta as problems, alerts and metrics get it: without the events of possible locks, and without the keys that only
/// a pattern has selected. Such a key counts as removed, in case it was a lock before. Any thread.
class JudgedDelta {
public:
    /// `delta` outlives this object. It is copied only if something must be left out.
    explicit JudgedDelta(const LockDelta& delta);
    Q_DISABLE_COPY_MOVE(JudgedDelta)

    [[nodiscard]] const LockDelta& get() const { return m_filtered ? *m_filtered : *m_whole; }

private:
    const LockDelta* m_whole;
    std::optional<LockDelta> m_filtered;
};

} // namespace lockscope
