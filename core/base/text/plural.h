// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <limits>

namespace lockscope {

/// The `n` argument of tr() for a count that is inserted with arg(). Unlike a cast, it cannot overflow.
template <typename Count> [[nodiscard]] constexpr int pluralCount(Count count)
{
    constexpr int largest = std::numeric_limits<int>::max();
    return double(count) < largest ? int(count) : largest;
}

} // namespace lockscope
