// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

/// What is normal for a lock group.
enum class LockRole : quint8 {
    Mutex, ///< the acquirer releases the lock soon, and others may wait
    Leader, ///< one holder renews the lock for days, and standbys retry
    Schedule, ///< the lock is kept after the job on purpose, and rivals try once and skip
    QueuedJob, ///< one process acquires the lock and another releases it, possibly hours later
    Throttle, ///< the keys are meant to expire
    None, ///< the keys are not locks
};
/// `mutex`, `leader`, `schedule`, `queued_job`, `throttle`, `none`
[[nodiscard]] QLatin1StringView lockRoleName(LockRole role);

} // namespace lockscope
