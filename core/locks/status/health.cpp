// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/health.h"

#include "locks/status/coverage.h"

namespace lockscope {

Health serverHealthOf(const ServerStatus& status)
{
    switch (status.link) {
    case LinkState::Connecting:
        return Health::Connecting;
    case LinkState::Lost:
        return Health::Unreachable;
    case LinkState::Closed:
        return status.error ? Health::Failed : Health::Disconnected;
    case LinkState::Ready:
        break;
    }
    if (status.silentSince)
        return Health::Silent;
    if (status.gapOpen)
        return Health::Rescanning;
    return status.completeness.complete ? Health::Live : Health::Scanning;
}

Health healthOf(const WatchStatus& status)
{
    const Health health = serverHealthOf(status);
    if (!isCurrent(health))
        return health;
    const Coverage coverage = coverageOf(status);
    if (coverage.isComplete())
        return Health::Live;
    const bool isScanFailing = health != Health::Live && status.error && !status.completeness.passRunning;
    const bool isStuck = isScanFailing || status.hidingTrouble() || coverage.has(BlindSpot::Kind::UnreachableNode);
    return health == Health::Live || isStuck ? Health::Partial : health;
}

Milliseconds silenceOf(const ServerStatus& status, SteadyTime now)
{
    return std::chrono::duration_cast<Milliseconds>(now - status.silentSince.value_or(now));
}

} // namespace lockscope
