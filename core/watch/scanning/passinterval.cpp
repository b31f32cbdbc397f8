// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/passinterval.h"

#include <algorithm>

namespace lockscope {

namespace {

using namespace std::chrono_literals;

constexpr int restPerPass = 10;
constexpr Milliseconds shortestRest = 1500ms;
constexpr Milliseconds longestRest = 120s;

} // namespace

Milliseconds restAfterPass(Milliseconds pass, qint64 keys, int rarity)
{
    // The budget keeps the passes over few keys cheap enough, however long one of them took.
    if (keys >= 0 && keys <= quickStartKeys)
        return std::min(shortestRest * rarity, longestRest);
    return std::min(std::max(pass * restPerPass, shortestRest) * rarity, longestRest);
}

Milliseconds restWhenQuiet(Milliseconds rest, int quietPasses)
{
    constexpr int passesUntilQuiet = 10;
    constexpr Milliseconds quietRest = 5s;
    return quietPasses < passesUntilQuiet ? rest : std::max(rest, quietRest);
}

} // namespace lockscope
