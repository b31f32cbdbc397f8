// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <optional>

// What is normal for a lock group, as far as a declaration or the library says. For any thread.

namespace lockscope {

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

enum class RoleSource : quint8 { Observed, Family, Declared };
/// `observed`, `family`, `declared`
[[nodiscard]] QLatin1StringView roleSourceName(RoleSource source);

struct KnownRole {
    LockRole role = LockRole::Mutex;
    RoleSource source = RoleSource::Observed; ///< Observed: neither a declaration nor the family says
    QByteArray pattern {}; ///< the glob of the declared group; else empty
    Milliseconds usualHold { 0 }; ///< as declared; else 0
};
/// A declaration wins over the family. Cheap.
[[nodiscard]] KnownRole knownRoleOf(QByteArrayView key, FamilyId family);

/// The deadline that the library keeps in the value instead of a TTL, in ms since the epoch.
[[nodiscard]] std::optional<qint64> storedDeadlineMs(const LockRecord& record);

/// The lines of families.conf that would declare the keys of this glob, without a final line break.
[[nodiscard]] QString groupDeclaration(QByteArrayView pattern, LockRole role);

} // namespace lockscope
