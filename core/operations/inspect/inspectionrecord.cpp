// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/inspectionrecord.h"

#include "families/familyregistry.h"
#include "families/model/jobname.h"
#include "families/model/lockholders.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"
#include "locks/evidence/holdevidence.h"
#include "locks/verdict.h"
#include "operations/inspect/holderselection.h"

#include <algorithm>
#include <limits>

namespace lockscope {

namespace {

/// What the look says by itself: that somebody asked for this very key makes no lock of it.
Verdict ownVerdictOf(const LockInspection& seen)
{
    if (!seen.doubt.isEmpty())
        return Verdict::Possible;
    const FamilyRegistry& registry = FamilyRegistry::instance();
    if (!seen.hasToken || seen.type != "string" || seen.family != registry.byName("plain"))
        return verdictAt(seen.confidence);
    KeySample sample;
    sample.key = seen.key;
    sample.value = seen.token;
    sample.ttlMs = sample.longestTtlMs = seen.ttlMs;
    return registry.recognise(sample).id == FamilyId::None ? Verdict::None : verdictAt(seen.confidence);
}

} // namespace

LockRecord recordOf(const LockInspection& seen)
{
    LockRecord record;
    record.key = seen.key;
    record.token = seen.token;
    record.hasToken = seen.hasToken;
    record.type = keyTypeByName(seen.type);
    record.mode = seen.mode;
    record.family = seen.family;
    record.confidence = seen.confidence;
    record.ownVerdict = ownVerdictOf(seen);
    record.extras.set(&LockExtras::isMarked, seen.isMarked);
    record.extras.set(&LockExtras::hasMixedAges, seen.hasMixedAges);
    record.database = seen.database;
    record.firstSeen = record.verifiedAt = seen.at;
    record.setIdleSeconds(seen.idleSeconds);
    if (seen.idleSeconds > 1 && seen.heldBound == HeldBound::AtLeast)
        record.ageDoubt = AgeDoubt::Unchecked;
    if (seen.heldMs >= 0 && seen.heldBound != HeldBound::AtLeast) {
        record.acquiredAt = seen.at - Milliseconds(seen.heldMs);
        record.isAcquiredAtEarliest = seen.heldBound == HeldBound::AtMost;
    }
    if (seen.idleSeconds > 1 && hasGuessedAge(record))
        record.ageDoubt = AgeDoubt::Unchecked;
    record.deadline = seen.ttlMs < 0 ? noDeadline : seen.at + Milliseconds(std::min(seen.ttlMs, maximumTtlMs));
    record.extras.set(&LockExtras::deadlineErrorMs, seen.ttlErrorMs);
    record.lease = Milliseconds(std::clamp<qint64>(seen.ttlMs, 0, maximumTtlMs));
    record.extras.set(&LockExtras::waiters, waiterCountOfRead(seen));
    record.state = lookedState(seen);
    record.extras.set(&LockExtras::owner, ownerText(seen.owner));
    record.extras.set(&LockExtras::job, jobNameOf(seen.owner));
    if (seen.holders.size() > 1)
        record.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(seen.holders));
    return record;
}

qint32 waiterCountOfRead(const LockInspection& seen)
{
    return qint32(std::min<qint64>(seen.waiters, std::numeric_limits<qint32>::max()));
}

LockRecord withWaitersOfRead(LockRecord hold, const LockInspection& seen)
{
    const qint32 count = waiterCountOfRead(seen);
    if (count < 0)
        return hold;

    if (hold.extras->evidence) {
        HoldEvidence evidence = *hold.extras->evidence;
        evidence.queuedWaiters = count;
        hold.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(std::move(evidence)));
    } else {
        hold.extras.set(&LockExtras::waiters, count);
    }
    return hold;
}

LockRecord assessedRecordOf(const ReleaseImpact& impact)
{
    return impact.known ? *impact.known : recordOf(impact.seen);
}

LockInspection inspectionOf(const LockRecord& lock, const WatchStatus& status, SteadyTime now)
{
    LockInspection seen;
    const auto left = [now](SteadyTime deadline) {
        const auto ms = std::chrono::duration_cast<Milliseconds>(deadline - now).count();
        return deadline == noDeadline ? -1 : std::max<qint64>(ms, 0);
    };
    seen.exists = true;
    seen.key = lock.key;
    seen.type = QByteArray(keyTypeName(lock.type).data(), keyTypeName(lock.type).size());
    seen.mode = lock.mode;
    seen.token = lock.token;
    seen.hasToken = lock.hasToken;
    seen.holders = listedHolders(lock);
    seen.holderCount = holderCountOf(lock);
    seen.waiters = lock.extras->waiters;
    seen.ttlMs = left(lock.deadline);
    seen.family = lock.family;
    seen.confidence = lock.confidence;
    seen.owner = PublicToken(lock).ownerHints();
    seen.owner = withJobName(seen.owner, lock.extras->job);
    seen.database = lock.database;
    seen.node = status.nodeName(lock.node);
    seen.at = lock.verifiedAt;
    seen.ttlErrorMs = lock.extras->deadlineErrorMs;
    if (!lock.extras->votes)
        return seen;
    for (size_t i = 0; i < lock.extras->votes->byNode.size(); ++i) {
        const LockVote& vote = lock.extras->votes->byNode[i];
        NodeLook look { status.nodeName(quint16(i)), vote.exists, vote.hasToken, vote.token, left(vote.deadline), {} };
        if (i < size_t(status.nodes.size()) && !status.nodes[i].isUp())
            look.error = status.nodes[i].error.value_or(makeError(ErrorKind::ConnectionLost));
        if (vote.token == lock.token)
            look.holders = holderTokens(seen.holders);
        seen.nodes.append(look);
    }
    return seen;
}

} // namespace lockscope
