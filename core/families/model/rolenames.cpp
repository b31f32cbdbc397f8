// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/rolenames.h"

#include <array>

namespace lockscope {

QLatin1StringView lockRoleName(LockRole role)
{
    static constexpr std::array names { "mutex", "leader", "schedule", "queued_job", "throttle", "none" };
    static_assert(names.size() == size_t(LockRole::None) + 1);
    return QLatin1StringView(names[size_t(role)]);
}

} // namespace lockscope
