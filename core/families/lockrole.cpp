// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/lockrole.h"

#include <array>

namespace lockscope {

QLatin1StringView lockRoleName(LockRole role)
{
    static constexpr std::array names { "mutex", "leader", "schedule", "queued_job", "throttle", "none" };
    static_assert(names.size() == size_t(LockRole::None) + 1);
    return QLatin1StringView(names[size_t(role)]);
}

QLatin1StringView roleSourceName(RoleSource source)
{
    static constexpr std::array names { "observed", "family", "declared" };
    static_assert(names.size() == size_t(RoleSource::Declared) + 1);
    return QLatin1StringView(names[size_t(source)]);
}

KnownRole knownRoleOf(QByteArrayView /*key*/, FamilyId /*family*/) { return {}; }

std::optional<qint64> storedDeadlineMs(const LockRecord& /*record*/) { return {}; }

QString groupDeclaration(QByteArrayView /*pattern*/, LockRole /*role*/) { return {}; }

} // namespace lockscope
