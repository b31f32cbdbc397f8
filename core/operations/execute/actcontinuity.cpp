// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/actcontinuity.h"

#include "assessment/holdidentity.h"
#include "families/model/ownerfield.h"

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

// The additional arguments are pairs of a field and a pattern, and then their number. The family's script reports a
// missing key, a key of another type, and a holder whose own field is gone.
constexpr const char* ownerCheckScript = R"(local own_arguments = #ARGV - 1 - 2 * tonumber(ARGV[#ARGV])
if redis.call('TYPE', KEYS[1]).ok == 'hash' then
    for i = own_arguments + 1, #ARGV - 1, 2 do
        local value = redis.call('HGET', KEYS[1], ARGV[i])
        if value and not string.find(value, ARGV[i + 1]) then return {'new owner'} end
        if not value and ARGV[i] ~= ARGV[1] then return {'new owner'} end
    end
end
local ARGV = {unpack(ARGV, 1, own_arguments)}
)";

// The additional argument is a pattern. The family's script then compares the token as usual.
constexpr const char* renewedTokenScript = R"(local ARGV = {unpack(ARGV)}
do
    local pattern = table.remove(ARGV)
    local value = redis.call('TYPE', KEYS[1]).ok == 'string' and redis.call('GETRANGE', KEYS[1], 0, 1024)
    if value and string.find(value, pattern) then ARGV[1] = value end
end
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

ActCall withOwnerCheck(ActCall call, const QList<OwnerField>& fields)
{
    if (fields.isEmpty())
        return call;

    call.source.prepend(ownerCheckScript);
    for (const OwnerField& field : fields)
        call.arguments << field.name << ownerLuaPattern(field);
    call.arguments << QByteArray::number(fields.size());
    return call;
}

ActCall withRenewedToken(ActCall call, const QByteArrayList& parts)
{
    if (parts.isEmpty())
        return call;

    call.source.prepend(renewedTokenScript);
    call.arguments << fixedPartsLuaPattern(parts);
    return call;
}

} // namespace lockscope
