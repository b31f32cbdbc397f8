// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/facts/factsources.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/assessmenttext.h"
#include "assessment/thresholds.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/model/lockholders.h"
#include "families/model/valuekind.h"
#include "families/publictoken.h"
#include "operations/inspect/inspectionrecord.h"
#include "reports/facts/keyjournal.h"

#include <algorithm>

namespace lockscope {

namespace {

std::optional<qint64> factTtlMs(qint64 ttlMs, SteadyTime readAt, SteadyTime now)
{
    const qint64 passedMs = std::max<qint64>(std::chrono::duration_cast<Milliseconds>(now - readAt).count(), 0);
    return ttlMs < 0 ? std::nullopt : std::optional(std::max<qint64>(ttlMs - passedMs, 0));
}

ValueShape valueShapeOf(const QByteArray& value)
{
    switch (valueSenseOf(value).kind) {
    case ValueKind::Empty:
        return ValueShape::Empty;
    case ValueKind::Off:
    case ValueKind::Mark:
    case ValueKind::State:
        return ValueShape::Flag;
    case ValueKind::Number:
        return ValueShape::Number;
    case ValueKind::Time:
        return ValueShape::Time;
    case ValueKind::Random:
        return ValueShape::RandomId;
    case ValueKind::Holder:
        return ValueShape::ClientName;
    case ValueKind::Data:
        return ValueShape::Document;
    case ValueKind::Word:
    case ValueKind::Text:
        break;
    }
    return ValueShape::Text;
}

/// A record that only a trace has made knows neither the key's type nor its value.
bool wasReadFromServer(const LockRecord& lock) { return lock.id.isValid() || lock.hasToken; }

/// Being asked about makes a key a candidate, but no lock.
bool isEvidentlyALock(const LockRecord& lock, const Assessment& verdict)
{
    const HoldEvidence& evidence = evidenceIn(lock);
    const bool hasLockClients = verdict.isContended || verdict.problem || !evidence.holders.isEmpty();
    return hasLockClients || (lock.family != FamilyId::None && lock.ownVerdict != Verdict::None);
}

/// The reading of exactly this key, if it agrees with the hold that the verdict is about.
const LockInspection* agreeingReading(const FactSources& sources)
{
    const LockInspection* seen = sources.reading;
    if (!seen || seen->key != sources.key)
        return nullptr;
    if (!sources.lock)
        return seen;

    const LockRecord& lock = *sources.lock;
    const bool isSameHold = !lock.hasToken || seen->token == lock.token
        || std::ranges::count(seen->holders, lock.token, &LockHolder::token) > 0;
    return seen->exists && isSameHold ? seen : nullptr;
}

StoredFacts storedByReading(const LockInspection& seen, SteadyTime now)
{
    StoredFacts stored { .type = seen.type };
    if (!seen.exists)
        return stored;

    if (seen.type == "string")
        stored.size = seen.valueBytes;
    else if (seen.elements > 0) // no key is empty, so 0 means that they were not counted
        stored.size = qint64(seen.elements);
    if (seen.type == "string" && seen.hasToken && seen.token.size() == seen.valueBytes)
        stored.shape = valueShapeOf(seen.token);
    stored.ttlMs = factTtlMs(seen.ttlMs, seen.at, now);
    for (const AuxiliaryFound& found : seen.auxiliary)
        stored.relatedKeys.append({ found.key, found.role, found.type, factTtlMs(found.ttlMs, seen.at, now) });
    return stored;
}

std::optional<StoredFacts> storedFactsOf(const FactSources& sources)
{
    const SteadyTime now = sources.now.steady;
    std::optional<StoredFacts> stored;
    if (const LockInspection* seen = agreeingReading(sources))
        stored = storedByReading(*seen, now);

    if (const LockRecord* lock = sources.lock; lock && wasReadFromServer(*lock)) {
        if (!stored) {
            stored = StoredFacts { .type = keyTypeName(lock->type).toString().toLatin1() };
            if (lock->type == KeyType::String && lock->hasToken)
                stored->shape = valueShapeOf(lock->token);
        }
        // The verdict rests on this deadline, and a report has only one value for it.
        stored->isConfirmed = lock->state != LockState::Stale;
        stored->ttlMs
            = lock->hasDeadline() && stored->isConfirmed ? std::optional(lock->remaining(now).count()) : std::nullopt;
    }
    if (stored || sources.lock)
        return stored;

    // The reading of a free lock describes its queue, if that is left.
    const LockInspection* other = sources.reading;
    if (other && other->exists && FamilyRegistry::instance().queueLeftBy(sources.key) == other->key)
        return StoredFacts { .type = "none",
            .relatedKeys = { { other->key, {}, other->type, factTtlMs(other->ttlMs, other->at, now) } } };
    return {};
}

void addHolderConnection(HolderFacts& holder, const LockRecord& lock, const FactSources& sources)
{
    const HolderEvidence* connections = sources.connections;
    const HoldEvidence& evidence = evidenceIn(lock);
    const LockDoubts* doubts = lock.extras->doubts.get();
    const bool isTracedNow
        = evidence.isTraced() && sources.now.steady - evidence.tracedUntil <= threshold::currentEvidence;
    // A holder that was guessed from the list of clients is connected by definition.
    const bool wasObserved
        = !evidence.holders.isEmpty() && evidence.holders.first().certainty == TraceCertainty::Observed;
    const std::optional<bool> traced = wasObserved ? evidence.holders.first().isConnected : std::nullopt;

    // A closed connection stays closed, but one that an earlier trace saw open may have closed since.
    if (traced && (isTracedNow || !*traced)) {
        holder.isConnected = traced;
    } else if (doubts && doubts->link != HolderLink::Unknown) {
        holder.isConnected = doubts->link == HolderLink::Connected;
        holder.isConnectionProbable = true;
    } else if (connections && connections->verdict == HolderEvidence::Verdict::Connected) {
        holder.isConnected = true;
        holder.isConnectionProbable = true;
    }
}

HolderFacts holderFactsOf(const LockRecord& lock, const Assessment& verdict, const FactSources& sources)
{
    const auto wallTime = [&sources](SteadyTime time) {
        return time == unknownTime ? std::nullopt : std::optional(sources.now.wallOf(time));
    };
    HolderFacts holder { .tokenId = lock.hasToken ? traceTokenId(lock.token) : 0,
        .count = std::max<qint64>(qint64(holderCountOf(lock)), 1),
        .name = holderName(lock),
        .liveness = verdict.liveness,
        .heldMs = verdict.heldFor.count(),
        .lastSignAtMs = wallTime(verdict.isLastSignEstimated ? unknownTime : verdict.lastSign),
        .processSeenAtMs = wallTime(evidenceIn(lock).ownerSeenAt) };

    addHolderConnection(holder, lock, sources);
    // The server that showed an open connection may be gone.
    if (lock.state == LockState::Stale && holder.isConnected.value_or(false))
        holder.isConnected.reset();
    return holder;
}

std::optional<WaiterFacts> waiterFactsOf(const LockRecord& lock, const Assessment& verdict)
{
    if (lock.state == LockState::Stale || (verdict.waiters < 0 && !verdict.isContended))
        return {};
    return WaiterFacts { verdict.waiters < 0 ? std::nullopt : std::optional<qint64>(verdict.waiters) };
}

/// `activity` is only that of a trace that still describes the present.
std::optional<LeaseFacts> leaseFactsOf(const LockRecord* lock, const KeyActivity* activity)
{
    if (activity && activity->leaseMs.value_or(0) > 0)
        return LeaseFacts { *activity->leaseMs, true, activity->leaseCommand };
    if (!lock)
        return {};

    // What waiters request has not been granted.
    const HoldEvidence& evidence = evidenceIn(*lock);
    if (evidence.isLeaseFromHolder && evidence.lease.count() > 0)
        return LeaseFacts { evidence.lease.count() };

    const bool wasSeenFresh = lock->renewals > 0
        || (lock->id.isValid() && lock->acquiredAt != unknownTime && lock->firstSeen - lock->acquiredAt < 1s);
    if (wasSeenFresh && lock->hasDeadline() && lock->lease.count() > 0)
        return LeaseFacts { lock->lease.count(), false };
    return {};
}

std::optional<HoldEnd> endingOfStep(StoryStep step)
{
    switch (step) {
    case StoryStep::Released:
        return HoldEnd::Released;
    case StoryStep::Expired:
        return HoldEnd::Expired;
    case StoryStep::Forced:
        return HoldEnd::Forced;
    case StoryStep::Lost:
        return HoldEnd::Lost;
    case StoryStep::Deleted:
    case StoryStep::Ended:
        return HoldEnd::Unknown;
    default:
        return {};
    }
}

/// A trace also sees the holds of keys that no watch lists.
QList<HoldEndFacts> tracedLastHolds(const TraceReport& trace, qint32 database, const QByteArray& key)
{
    QList<HoldEndFacts> holds;
    qint64 acquiredMs = 0;
    for (const StoryEvent& event : trace.story) {
        if (event.database != database || event.key != key || !event.field.isEmpty())
            continue;
        if (event.step == StoryStep::Acquired)
            acquiredMs = event.count == 1 ? event.atMs : 0;

        if (const std::optional<HoldEnd> ending = endingOfStep(event.step)) {
            const bool hasLength = acquiredMs != 0 && event.count == 1;
            holds.append({ *ending, std::max(event.atMs, event.untilMs),
                hasLength ? std::optional(event.atMs - acquiredMs) : std::nullopt, hasLength, event.isCertain });
            acquiredMs = 0;
        }
    }
    return holds.mid(std::max<qsizetype>(holds.size() - mostEndedHolds, 0));
}

/// A watch presumes a release whenever a token disappears early, although a write may have replaced it.
void withdrawPresumedReleases(FactSheet& sheet, const TraceReport* trace)
{
    const auto withdraw = [](HoldEndFacts& hold) {
        if (hold.ending == HoldEnd::Released && !hold.isCertain) {
            hold.ending = HoldEnd::Unknown;
            hold.isCertain = true;
        }
    };
    const auto isLossOfKey = [&sheet](const TraceFinding& finding) {
        return finding.kind == TraceFinding::Kind::LostLock && finding.names(sheet.database, sheet.key);
    };

    const bool storesOtherValue = sheet.stored && sheet.stored->exists() && !sheet.holder;
    if (trace && std::ranges::any_of(trace->findings, isLossOfKey))
        std::ranges::for_each(sheet.lastHolds, withdraw);
    else if (storesOtherValue && !sheet.lastHolds.isEmpty())
        withdraw(sheet.lastHolds.last());
}

void addHoldFacts(FactSheet& sheet, const LockRecord& lock, const FactSources& sources)
{
    const SteadyTime now = sources.now.steady;
    const Assessment verdict = assess(lock, now);
    const bool isLock = isEvidentlyALock(lock, verdict) && !holdsApplicationData(lock);
    if (isLock || verdict.isContended || verdict.holdsData)
        sheet.hold = lock;
    if (isLock || verdict.isContended)
        sheet.waiters = waiterFactsOf(lock, verdict);
    if (isLock && !evidenceIn(lock).isExhaustedCounter && !verdict.isQueue)
        sheet.holder = holderFactsOf(lock, verdict, sources);
    if (!sheet.stored)
        return;

    sheet.stored->isLock = isLock;
    if (isLock && holderCountOf(lock) <= 1 && !mayHoldApplicationData(lock))
        sheet.stored->fingerprint = PublicToken(lock).fingerprint();
}

/// A waiter's name is `CLIENT:THREAD`, and a process has one client.
QList<std::pair<QByteArray, qint64>> waitersOfFirstProcessIn(const LockInspection& seen)
{
    const QByteArray client = seen.token.left(seen.token.indexOf(':') + 1);
    QList<std::pair<QByteArray, qint64>> waiters;
    for (qsizetype i = 0; !client.isEmpty() && i < seen.waiterDeadlinesMs.size(); ++i) {
        if (const QByteArray name = seen.firstWaiters.value(i); name.startsWith(client))
            waiters.append({ name.sliced(client.size()), seen.waiterDeadlinesMs.at(i) });
    }
    return waiters;
}

} // namespace

FactSheet factSheetOf(const FactSources& sources)
{
    FactSheet sheet { sources.key, sources.database, sources.now.wallMs, storedFactsOf(sources) };
    sheet.takenAt = sources.now.steady;
    if (sources.trace)
        sheet.activity = keyActivityOf(*sources.trace, sources.database, sources.key);

    // Without a record, the reading stands for the hold. One that has only a size says nothing about locks.
    const LockInspection* seen = agreeingReading(sources);
    const bool wasExamined = seen && seen->exists && !sources.isReadingSizeOnly;
    std::optional<LockRecord> hold;
    if (sources.lock)
        hold = *sources.lock;
    else if (wasExamined)
        hold = recordOf(*seen);
    if (hold && (!seen || seen->held))
        addHoldFacts(sheet, *hold, sources);
    if (wasExamined)
        sheet.waitersOfFirstProcess = waitersOfFirstProcessIn(*seen);

    // A later hold than the traced one may have been granted another TTL.
    const bool isTraceCurrent = sheet.activity
        && (!sources.lock || evidenceIn(*sources.lock).isTraced()
            || Milliseconds(sources.now.wallMs - sheet.activity->untilMs) <= threshold::currentEvidence);
    sheet.lease = leaseFactsOf(sources.lock, isTraceCurrent ? &*sheet.activity : nullptr);

    if (sources.journal) {
        sheet.lastHolds = sources.journal->lastHolds(sources.database, sources.key);
        sheet.server = sources.journal->serverEvents();
    }
    if (sheet.lastHolds.isEmpty() && sources.trace)
        sheet.lastHolds = tracedLastHolds(*sources.trace, sources.database, sources.key);
    withdrawPresumedReleases(sheet, sources.trace);
    return sheet;
}

FactSources factSourcesOf(const ReleaseImpact& impact)
{
    const LockInspection& seen = impact.seen;
    const SteadyTime now = impact.known ? std::max(seen.at, evidenceIn(*impact.known).reviewedAt) : seen.at;
    return { .key = seen.key,
        .database = seen.database,
        .now = { now, EvidenceMoment { seen.at, seen.atMs }.wallOf(now) },
        .lock = impact.known ? &*impact.known : nullptr,
        .reading = &seen,
        .connections = &impact.evidence };
}

} // namespace lockscope
