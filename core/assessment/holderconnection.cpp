// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holderconnection.h"

#include "assessment/thresholds.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A trace lists the clients every three seconds, and later on a busy server.
constexpr Milliseconds longestListingGap { 6000 };

/// The only holder, if a trace saw its connection close and it has not renewed after a close; else null.
const TracedHolder* disconnectedHolderOf(const LockRecord& record, const HoldFacts& facts)
{
    const QList<TracedHolder>& holders = evidenceIn(record).holders;
    if (holders.size() != 1)
        return nullptr;

    const TracedHolder& holder = holders.first();
    const bool isClosed = holder.certainty == TraceCertainty::Observed && !holder.isConnected.value_or(true);
    const bool hasLaterSign = holder.closedAt != unknownTime && facts.lastSign > holder.closedAt + threshold::slack;
    return isClosed && !hasLaterSign && !holder.hasOutlivedConnection ? &holder : nullptr;
}

/// A proxy or a sidecar gives all clients its own address, and closes connections regardless of their processes.
bool sharesAddressWithWaiter(const TracedHolder& holder, const HoldEvidence& evidence)
{
    return std::ranges::count(evidence.waiters, holder.client.ip(), &TracedClient::ip) > 0;
}

bool isNamedConnectionMissing(const LockDoubts* doubts, const HoldFacts& facts)
{
    return doubts && doubts->link != HolderLink::Connected && !doubts->hasOutlivedConnection
        && facts.lastSign <= doubts->goneSince;
}

} // namespace

bool hasHolderVanished(const LockRecord& record, const HoldFacts& facts)
{
    const HoldEvidence& evidence = evidenceIn(record);
    if (evidence.isHolderGone && facts.lastSign <= evidence.observedUntil)
        return true;
    const LockDoubts* doubts = record.extras->doubts.get();
    return isNamedConnectionMissing(doubts, facts) && doubts->link == HolderLink::Gone;
}

bool hasDisconnected(const LockRecord& record, const HoldFacts& facts)
{
    const LockDoubts* doubts = record.extras->doubts.get();
    const bool isNameMissing = isNamedConnectionMissing(doubts, facts) && doubts->goneSince > doubts->lastConnected;
    return isNameMissing || disconnectedHolderOf(record, facts);
}

bool hasDisconnectedByItself(const LockRecord& record, const HoldFacts& facts)
{
    const TracedHolder* holder = disconnectedHolderOf(record, facts);
    return holder && !holder->mayHaveTimedOut && !sharesAddressWithWaiter(*holder, evidenceIn(record));
}

bool hasDisconnectedWithinPeriod(const LockRecord& record, const HoldFacts& facts)
{
    if (!hasDisconnectedByItself(record, facts) || facts.lastSign == unknownTime)
        return false;

    // The connection closed between two listings, and the later one must come soon enough to tell.
    const TracedHolder& holder = evidenceIn(record).holders.first();
    const SteadyTime due = facts.lastSign + facts.renewalInterval + threshold::slack;
    return holder.closedAt != unknownTime && holder.closedAt <= due + longestListingGap
        && holder.closedAt - Milliseconds(holder.closedWithinMs) <= due;
}

bool hasHostLeft(const LockRecord& record, const HoldFacts& facts)
{
    const HoldEvidence& evidence = evidenceIn(record);
    if (evidence.hostLeftAt == unknownTime)
        return false;

    const bool wasRegular = facts.wasRenewed && facts.renewalInterval > 0ms && !facts.isLastSignEstimated;
    const bool mayBeProxy = std::ranges::any_of(evidence.holders,
        [&evidence](const TracedHolder& holder) { return sharesAddressWithWaiter(holder, evidence); });
    return wasRegular && !mayBeProxy && facts.lastSign <= evidence.hostLeftAt + threshold::slack;
}

bool isHolderConnected(const LockRecord& record)
{
    const HoldEvidence& evidence = evidenceIn(record);
    const LockDoubts* doubts = record.extras->doubts.get();
    const bool isTraceCurrent
        = evidence.isTraced() && evidence.reviewedAt - evidence.tracedUntil <= threshold::freshWaiters;
    return (doubts && doubts->link == HolderLink::Connected)
        || (isTraceCurrent && evidence.holders.size() == 1 && evidence.holders.first().isConnected.value_or(false));
}

} // namespace lockscope
