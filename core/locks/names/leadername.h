// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <algorithm>
#include <array>

namespace lockscope {

/// Whether the name suggests a lock that one process holds and renews for as long as it runs.
[[nodiscard]] inline bool isLeaderName(const QByteArray& key)
{
    constexpr std::array words { "leader", "election", "singleton", "scheduler", "redbeat" };
    const QByteArray name = key.left(256).toLower();
    return std::ranges::any_of(words, [&name](const char* word) { return name.contains(word); });
}

} // namespace lockscope
