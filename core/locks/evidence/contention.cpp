// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/contention.h"

#include <algorithm>
#include <array>

namespace lockscope {

std::shared_ptr<const Contention> withoutContentionGroups(
    const std::shared_ptr<const Contention>& contention, const std::function<bool(const ContentionGroup&)>& isRemoved)
{
    if (!contention || std::ranges::none_of(contention->groups, isRemoved))
        return contention;

    Contention rest = *contention;
    rest.groups.removeIf(isRemoved);
    return std::make_shared<const Contention>(std::move(rest));
}

QLatin1StringView contentionCauseName(ContentionCause cause)
{
    static constexpr std::array names { "", "no_pause", "slow_client", "slow_key", "starved", "hot_key", "slow_holds",
        "always_held", "rare_retries", "often_held" };
    static_assert(names.size() == size_t(ContentionCause::OftenHeld) + 1);
    return QLatin1StringView(names[size_t(cause)]);
}

} // namespace lockscope
