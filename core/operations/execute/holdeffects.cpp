// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/holdeffects.h"

#include "assessment/holdidentity.h"
#include "base/randomtoken.h"
#include "families/model/operatortoken.h"
#include "locks/lockrecord.h"
#include "operations/inspect/holderselection.h"
#include "operations/model/actanswer.h"

namespace lockscope {

namespace {

/// A replica has the deadline of its master, but its clock differs a little.
constexpr Milliseconds replicatedDeadlineTolerance { 50 };

bool showsHold(const LockInspection& seen, const QByteArray& token) { return seen.exists && isHeldWith(seen, token); }

bool showsNoHold(const LockInspection& seen, const QByteArray& token)
{
    const bool hasOnlyOtherHolders = seen.hasToken && !token.isEmpty() && !mayBeHeldWith(seen, token);
    return !seen.exists || !seen.held || hasOnlyOtherHolders;
}

} // namespace

bool isTokenOfMany(const QByteArray& token, FamilyId family)
{
    return actingFamily(FamilyRegistry::instance(), family).isSharedToken(token);
}

bool mayTokenRecur(const QByteArray& token)
{
    return !isSignedToken(token) && !isOperatorToken(token) && !identifiesHold(tokenScopeOf(token));
}

bool mayBeOtherClientsHold(const LockInspection& seen, const QByteArray& token, DeadlineRange deadline)
{
    if (!showsHold(seen, token))
        return false;

    const Milliseconds ttl(std::min(seen.ttlMs, maximumTtlMs));
    const SteadyTime latest = seen.at + ttl + replicatedDeadlineTolerance;
    const SteadyTime earliest = seen.at + ttl - Milliseconds(seen.ttlErrorMs) - replicatedDeadlineTolerance;
    const bool hasOwnDeadline = seen.ttlMs >= 0 && earliest <= deadline.latest && latest >= deadline.earliest;
    return isTokenOfMany(token, seen.family) || (mayTokenRecur(token) && !hasOwnDeadline);
}

WriteEffect presenceOfHold(const QByteArray& token)
{
    return { [token](const LockInspection& seen) { return showsHold(seen, token); },
        [token](const LockInspection& seen) { return showsHold(seen, token) && isTokenOfMany(token, seen.family); } };
}

WriteEffect absenceOfHold(const QByteArray& token)
{
    const auto isAmbiguous = [token](const LockInspection& seen) {
        return !token.isEmpty() && !showsNoHold(seen, token) && isTokenOfMany(token, seen.family);
    };
    return { [token](const LockInspection& seen) { return showsNoHold(seen, token); }, isAmbiguous };
}

} // namespace lockscope
