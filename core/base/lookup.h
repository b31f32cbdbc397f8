// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>

// Searches that return a pointer into the container, or null if nothing matches. The pointer is valid for as long as an
// iterator would be.
namespace lockscope {

/// The first item for which `isWanted` is true.
template <typename Items, typename Predicate> [[nodiscard]] auto* findWhere(Items& items, Predicate isWanted)
{
    const auto found = std::ranges::find_if(items, std::move(isWanted));
    return found == std::ranges::end(items) ? nullptr : std::addressof(*found);
}

/// The first item whose `member` equals `value`.
template <typename Items, typename Value, typename Member>
[[nodiscard]] auto* findBy(Items& items, const Value& value, Member member)
{
    return findWhere(items, [&](const auto& item) { return std::invoke(member, item) == value; });
}

/// The value of `key` in a map of Qt or of the standard library.
template <typename Map> [[nodiscard]] auto* findValue(Map& map, const typename Map::key_type& key)
{
    const auto found = map.find(key);
    if constexpr (requires { found.value(); })
        return found == map.end() ? nullptr : std::addressof(found.value());
    else
        return found == map.end() ? nullptr : std::addressof(found->second);
}

} // namespace lockscope
