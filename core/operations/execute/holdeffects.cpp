// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/holdeffects.h"

#include "operations/inspect/holderselection.h"
#include "operations/model/actanswer.h"

namespace lockscope {

namespace {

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
