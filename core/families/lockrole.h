// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/rolenames.h"
#include "locks/lockrecord.h"

#include <optional>

// What is normal for a lock group, as far as a declaration or the library says. For any thread.

namespace lockscope {

enum class RoleSource : quint8 { Observed, Family, Declared };
/// `observed`, `family`, `declared`
[[nodiscard]] QLatin1StringView roleSourceName(RoleSource source);

struct KnownRole {
    LockRole role = LockRole::Mutex;
    RoleSource source = RoleSource::Observed; ///< Observed: neither a declaration nor the family says
    QByteArray pattern {}; ///< the glob of the declared group; else empty
    Milliseconds usualHold { 0 }; ///< as declared; else 0
    bool isLeftToExpire = false; ///< nobody releases these keys, so the length of a hold says nothing
};
/// A declaration wins over the family. Cheap.
[[nodiscard]] KnownRole knownRoleOf(QByteArrayView key, FamilyId family);

/// The glob that names the key's group in every output: the declared one, or else keyPatternOf(). Cheap.
[[nodiscard]] QByteArray groupPatternOf(QByteArrayView key);
/// The glob of the keys whose holds are similar to this key's: the declared group, or else jobPatternOf(). A group can
/// contain several jobs.
[[nodiscard]] QByteArray peerPatternOf(QByteArrayView key);

/// The deadline that the library keeps in the value instead of a TTL, in ms since the epoch. A time in the past
/// counts only for libraries that are known to store deadlines, because others store when the lock was acquired.
[[nodiscard]] std::optional<qint64> storedDeadlineMs(const LockRecord& record);

} // namespace lockscope
