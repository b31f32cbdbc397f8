// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/passinterval.h"

#include <algorithm>

// Scans are 1.5 s apart, or 5 s after ten scans without an event. Above 1,000 keys, a scan waits for 3 ms per key if no
// change was left to it. Above 10,000 keys, it waits for two minutes, unless changes of possible locks were left to it;
// the pause is then ten times the previous scan. With 32 or more databases, each is scanned less often. SWAPDB,
// REPLICAOF and ACL SETUSER generate no events, so each scan looks for them in INFO commandstats and then rereads the
// keys. Otherwise, a lock's value is read every ten minutes, or if its TTL is unexpected. A postponed scan still looks
// for these commands whenever it would have been due.

namespace lockscope {

namespace {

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

Milliseconds scanPostponement(LeftToScan left, qint64 keys, Milliseconds sinceScan)
{
    if (left == LeftToScan::PossibleLocks)
        return 0ms;
    if (keys > quickStartKeys)
        return std::max(longestRest - sinceScan, 0ms);

    constexpr qint64 mostKeysOfCheapScan = 1000;
    constexpr Milliseconds restPerKey = 3ms;
    const bool mayWait = left == LeftToScan::Nothing && keys > mostKeysOfCheapScan;
    return mayWait ? std::max<Milliseconds>(restPerKey * keys - sinceScan, 0ms) : 0ms;
}

Milliseconds catchUpInterval(quint64 keys, double keysPerSecond)
{
    const double namesPerSecond = 2 * std::max(keysPerSecond, 1.0);
    return std::clamp(Milliseconds(qint64(double(keys) / namesPerSecond * 1000)), shortestRest, longestRest);
}

Milliseconds restWhenQuiet(Milliseconds rest, int quietPasses)
{
    constexpr int passesUntilQuiet = 10;
    constexpr Milliseconds quietRest = 5s;
    return quietPasses < passesUntilQuiet ? rest : std::max(rest, quietRest);
}

Milliseconds restWhilePolling(Pace pace, qint64 keys, bool isEager)
{
    if (pace == Pace::Full)
        return 100ms;
    // The number of SCAN calls grows with the database. The longest pause still lets a new lock appear within 10 s.
    constexpr qint64 keysPerMillisecond = 20;
    const Milliseconds shortest = pace == Pace::Gentle ? 2000ms : 500ms;
    return isEager ? shortest : std::clamp<Milliseconds>(Milliseconds(keys / keysPerMillisecond), shortest, 5s);
}

} // namespace lockscope
