// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>

// A projection is a function of one item, or a pointer to one of its members.
namespace lockscope {

/// A new list or set with the projection of each item, added in the order of `items`.
template <typename Container, typename Items, typename Projection>
[[nodiscard]] Container mapTo(const Items& items, Projection projection)
{
    Container mapped;
    if constexpr (requires { mapped.reserve(items.size()); })
        mapped.reserve(items.size());

    for (const auto& item : items) {
        if constexpr (requires { mapped.pop_back(); })
            mapped.push_back(std::invoke(projection, item));
        else
            mapped.insert(std::invoke(projection, item));
    }
    return mapped;
}

/// The sum of the projections of all items.
template <typename Number, typename Items, typename Projection>
[[nodiscard]] Number sumBy(const Items& items, Projection projection)
{
    Number sum = 0;
    for (const auto& item : items)
        sum += std::invoke(projection, item);
    return sum;
}

} // namespace lockscope
