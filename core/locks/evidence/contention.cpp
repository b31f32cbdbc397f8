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

QLatin1StringView waitBoundName(WaitBound bound)
{
    static constexpr std::array names { "exact", "about", "at_least" };
    return QLatin1StringView(names[size_t(bound)]);
}

QLatin1StringView contentionCauseName(ContentionCause cause)
{
    static constexpr std::array names { "", "slow_client", "hot_key", "always_held", "rare_retries", "no_pause" };
    return QLatin1StringView(names[size_t(cause)]);
}

} // namespace lockscope
