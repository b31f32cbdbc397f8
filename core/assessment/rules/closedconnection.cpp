// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/signs.h"

#include "assessment/thresholds.h"

namespace lockscope::rules {

namespace {

bool hasClosedConnection(const LockRecord& record)
{
    return record.extras->doubts && record.extras->doubts->link == HolderLink::Gone;
}

bool isRenewedSinceClosing(const LockRecord& record)
{
    return record.extras->rhythm && record.extras->rhythm->lastBeat > record.extras->doubts->goneSince;
}

} // namespace

std::optional<SignFinding> renewedWithoutConnection(const LockRecord& record)
{
    if (!hasClosedConnection(record) || !isRenewedSinceClosing(record))
        return {};
    return SignFinding { threshold::orphanedRenewalScore };
}

std::optional<SignFinding> connectionGone(const LockRecord& record)
{
    if (!hasClosedConnection(record) || isRenewedSinceClosing(record) || record.extras->doubts->hasOutlivedConnection)
        return {};
    return SignFinding { threshold::closedConnectionScore };
}

} // namespace lockscope::rules
