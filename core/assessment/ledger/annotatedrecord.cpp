// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/ledger/annotatedrecord.h"

#include "assessment/assessment.h"
#include "assessment/assessmenttext.h"
#include "assessment/ledger/peercomparison.h"
#include "assessment/unconfirmedblocking.h"

#include <algorithm>

namespace lockscope {

void dropDepartedHolders(HoldEvidence& evidence, const QList<quint64>& known, const QList<quint64>& current)
{
    // A holder whose token is unknown could be any of those that have left.
    const bool areAllHolding = std::ranges::all_of(known, [&current](quint64 id) { return current.contains(id); });
    evidence.holders.removeIf([&](const TracedHolder& holder) {
        return holder.tokenId == 0 ? !areAllHolding : !current.contains(holder.tokenId);
    });
}

LockRecord annotatedRecord(const LockRecord& lock, HoldEvidence evidence, SteadyTime now)
{
    evidence.reviewedAt = now;
    evidence.queuedWaiters = lock.extras->waiters;
    evidence.ownerByToken = lock.extras->owner;

    // An earlier report may have named the client that wrote the data.
    if (evidence.holdsData)
        evidence.holders.clear();

    LockRecord record = lock;
    restorePeerComparison(record, evidence, now);
    if (!evidence.holders.isEmpty())
        record.extras.set(&LockExtras::owner, tracedOwnerText(evidence.holders.first(), lock.extras->owner));
    record.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(std::move(evidence)));
    record.extras.set(&LockExtras::waiters, assess(record).waiters);
    return record;
}

std::pair<int, qint32> publishedVerdict(const LockRecord& record)
{
    const Assessment verdict = assess(record);
    const int level = 2 * int(verdict.severity) + (isBlockingUnconfirmed(record, verdict) ? 0 : 1);
    return { verdict.problem ? 16 * int(*verdict.problem) + 2 * level + int(verdict.isPresumed) : -1, verdict.waiters };
}

} // namespace lockscope
