// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/actcontinuity.h"

#include "assessment/holdidentity.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The TTL shrinks while the command travels, which takes several round trips if the script is not cached.
constexpr Milliseconds longestActDelay { 10'000 };

// The family's script must not see the two additional arguments.
constexpr const char* ttlCheckScript = R"(do
    local left = math.min(redis.call('PTTL', KEYS[1]), %1)
    if left ~= -2 and (left < tonumber(ARGV[#ARGV - 1]) or left > tonumber(ARGV[#ARGV])) then return {'retaken'} end
end
local ARGV = {unpack(ARGV, 1, #ARGV - 2)}
)";

/// The least and the greatest PTTL.
std::pair<qint64, qint64> ttlRangeOf(SteadyTime deadline, SteadyTime now)
{
    if (deadline == noDeadline)
        return { -1, -1 };
    const auto left = std::chrono::duration_cast<Milliseconds>(deadline - now);
    const bool isCapped = left > Milliseconds(maximumTtlMs / 2); // such a deadline moves with the clock
    return { std::max<qint64>((left - longestActDelay).count(), 0),
        isCapped ? maximumTtlMs : (left + holdTolerance).count() };
}

} // namespace

bool ActContinuity::acceptsTtl(qint64 ttlMs, SteadyTime now) const
{
    if (!keyDeadline)
        return true;
    const auto [least, greatest] = ttlRangeOf(*keyDeadline, now);
    return ttlMs >= least && std::min(ttlMs, maximumTtlMs) <= greatest;
}

ActCall ActContinuity::guarded(ActCall call, SteadyTime now) const
{
    if (!keyDeadline)
        return call;
    const auto [least, greatest] = ttlRangeOf(*keyDeadline, now);
    call.source.prepend(QByteArray(ttlCheckScript).replace("%1", QByteArray::number(maximumTtlMs)));
    call.arguments << QByteArray::number(least) << QByteArray::number(greatest);
    return call;
}

} // namespace lockscope
