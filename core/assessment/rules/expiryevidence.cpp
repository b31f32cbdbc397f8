// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/expiryevidence.h"

#include "assessment/holdidentity.h"
#include "assessment/thresholds.h"
#include "families/heuristics/plainfamily.h"
#include "families/libraryhabits.h"
#include "families/lockrole.h"
#include "families/model/valuekind.h"
#include "locks/names/keypattern.h"
#include "locks/names/namewords.h"

namespace lockscope {

Milliseconds expiryStreakWindow(Milliseconds ttl) { return std::max(threshold::expiryStreakGap, 5 * ttl); }

namespace rules {

namespace {

/// Throttles write flags, counters and timestamps. A holder's token names the holder.
bool namesHolder(const QByteArray& token)
{
    const ValueKind kind = valueSenseOf(token).kind;
    return tokenScopeOf(token) != TokenScope::Shared && kind != ValueKind::Time && kind != ValueKind::Number;
}

} // namespace

bool isIncrement(const LockEvent& event)
{
    if (event.kind != LockEventKind::HolderChanged || !event.hasToken || !event.hasPreviousToken)
        return false;
    // Process IDs, fencing tokens and times are larger.
    constexpr qsizetype mostCounterDigits = 3;
    bool isNumber = false;
    const uint before = event.previousToken.toUInt(&isNumber);
    return isNumber && event.token.size() <= mostCounterDigits && event.token.toUInt() > before;
}

bool isExpiryIntended(const LockEvent& expiry, const HoldSummary& hold)
{
    const KnownRole known = knownRoleOf(expiry.key, expiry.family);
    // With client tracking, the expiry of so brief a key can be taken for a release, which would accuse the others.
    const bool isOfHeartbeat = known.source == RoleSource::Observed && isHeartbeatName(expiry.key)
        && (!expiry.hasToken || tokenScopeOf(expiry.token) == TokenScope::Shared);
    return hold.wasShortened || isOfHeartbeat || (known.role != LockRole::Mutex && known.role != LockRole::Leader);
}

std::optional<ExpiryEvidence> evidenceOfExpiry(
    const LockEvent& expiry, const HoldSummary& hold, const ExpiryCounts& counts)
{
    if (counts.increments > counts.releases
        || 100 * counts.releases > threshold::mostReleasesPer100Expiries * counts.expiries)
        return {};
    if (100 * counts.releases >= threshold::fewestReleasesPer100Expiries * counts.expiries)
        return ExpiryEvidence::UsuallyReleased;
    // Nearly all holds expire, so the TTL is shorter than the work. A renewed lock has lost its holder instead.
    if (!hold.wasRenewed && habitsOf(expiry.family).expectsRelease && hasLockLikeName(expiry.key))
        return ExpiryEvidence::MutexLibrary;
    return {};
}

std::optional<ExpiredHold> awaitedExpiry(const LockEvent& expiry, Milliseconds ttl)
{
    if (!expiry.hasToken || !namesHolder(expiry.token))
        return {};
    // The name of a cooldown explains why its key is set again as soon as it has expired.
    if (!hasLockLikeName(expiry.key) && nameSenseOf(expiry.key).ofOutcome)
        return {};
    const bool isTokenUnique = identifiesHold(tokenScopeOf(expiry.token)) || valueSenseOf(expiry.token).isProcess;
    return ExpiredHold { qHash(expiry.token), isTokenUnique, expiry.atMs, ttl };
}

bool isPromptTakeover(const LockEvent& acquisition, const ExpiredHold& expired)
{
    return qHash(acquisition.token) != expired.token
        && Milliseconds(acquisition.atMs - expired.atMs) <= std::min(threshold::promptTakeover, expired.ttl / 2);
}

std::optional<ExpiryEvidence> evidenceOfAcquisition(
    const LockEvent& acquisition, const ExpiredHold& expired, const ExpiryCounts& counts)
{
    // A throttle can also store the name of the host that set it.
    if (qHash(acquisition.token) == expired.token && expired.isTokenUnique)
        return ExpiryEvidence::SameToken;
    // A popular key of a throttle is sometimes set again at once by chance.
    if (isPromptTakeover(acquisition, expired) && counts.takeovers * 2 > counts.expiries)
        return ExpiryEvidence::Contended;
    return {};
}

} // namespace rules

} // namespace lockscope
