// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/lockjson.h"

#include "assessment/assessment.h"
#include "assessment/holdage.h"
#include "assessment/suspiciontext.h"
#include "assessment/thresholds.h"
#include "base/async/workahead.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/libraryhabits.h"
#include "families/model/jobname.h"
#include "families/model/lockholders.h"
#include "locks/fencing.h"
#include "locks/holdend.h"
#include "operations/inspect/inspectionrecord.h"
#include "recording/recordedcoverage.h"
#include "reports/coveragejson.h"
#include "reports/facts/factjson.h"
#include "reports/membertext.h"
#include "reports/recordingjson.h"
#include "reports/serverjson.h"

#include <QJsonDocument>

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t locksAtOnce = 250; // a hundred kilobytes, for which the heap need not ask the system

/// Of a record of the past the token is only known by its fingerprint.
void writeHolderToken(JsonWriter& json, bool isPast, bool hasToken, const QByteArray& token)
{
    writeToken(json, "token", hasToken && !isPast, token);
    if (!isPast)
        return;
    json.fieldOrNull("token_fingerprint", hasToken ? QString::fromLatin1(token.mid(1)) : QString());
}

/// Each field is present only where it applies.
void writeEnding(JsonWriter& json, const LockEvent& event)
{
    if (const std::optional<HoldEnd> end = holdEndOf(event))
        json.field("ended", holdEndName(*end));
    if (event.loss != LossCause::None)
        json.field("loss", lossCauseName(event.loss));
    if (!event.forcedBy.isEmpty())
        json.field("forced_by", event.forcedBy);
    if (event.unread)
        json.field("unread", true);
    if (event.isOfField)
        json.field("others_remain", true);
}

QList<OwnerHint> hintsOf(FamilyId family, bool hasToken, const QByteArray& token)
{
    return hasToken ? FamilyRegistry::instance().ownerHints(family, token) : QList<OwnerHint>();
}

QLatin1StringView jsonStateOf(const LockRecord& record)
{
    const LockState alive = record.extras->votes ? LockState::Quorum : LockState::Held;
    return lockStateName(record.state == LockState::Due ? alive : record.state);
}

/// What the locks of one moment have in common.
struct CommonPart {
    CommonPart(const WatchStatus& whose, JsonInstant when)
        : status(whose)
        , now(when)
    {
        for (const NodeStatus& node : status.nodes)
            nodeNames.push_back(node.name.toUtf8());
    }
    [[nodiscard]] QByteArrayView nodeName(quint16 node) const
    {
        return node < nodeNames.size() ? QByteArrayView(nodeNames[node]) : QByteArrayView();
    }

    const WatchStatus& status;
    const JsonInstant now;
    std::vector<QByteArray> nodeNames; // in UTF-8, once for all
};

void writeWhere(JsonWriter& json, const QByteArray& key, int database, QByteArrayView node)
{
    json.bytes("key", key);
    json.field("db", database);
    json.field("node", node);
}

void writeRhythm(JsonWriter& json, const RenewalRhythm* rhythm, const JsonInstant& now)
{
    const bool isKnown = rhythm && rhythm->periodMs > 0;
    json.field("renewal_period_ms", isKnown ? std::optional(qint64(rhythm->periodMs)) : std::nullopt);
    json.timeField("last_renewal", rhythm ? std::optional(now.wallOf(rhythm->lastBeat)) : std::nullopt);
    json.field("missed_beats", rhythm ? rhythm->missed : 0);
}

/// An age that is measured from `first_seen` or `acquired_at` must be the exact difference of the written times.
qint64 jsonHeldMs(const LockRecord& record, const JsonInstant& now)
{
    const HoldAge age = holdAgeOf(record, now.steady);
    const bool isSinceStart = !record.isAgeFrozen() && age.source != AgeSource::Evidence;
    return qMax<qint64>(0, isSinceStart ? now.wallMs - now.wallOf(holdStartOf(record)) : age.length.count());
}

void writeTimes(JsonWriter& json, const LockRecord& record, const JsonInstant& now)
{
    const bool mortal = record.hasDeadline();
    json.field("ttl_ms", mortal ? std::optional(qint64(record.remaining(now.steady).count())) : std::nullopt);
    json.timeField("expires_at", mortal ? std::optional(now.wallOf(record.deadline)) : std::nullopt);
    json.timeField("first_seen", now.wallOf(record.firstSeen));
    // Without `at_most` beside it, the creation time of a token would pass for an observed acquisition.
    const bool isAcquisitionKnown = record.acquiredAt != unknownTime && record.acquiredAt == record.heldSince();
    json.timeField("acquired_at", isAcquisitionKnown ? std::optional(now.wallOf(record.acquiredAt)) : std::nullopt);
    const HoldAge age = holdAgeOf(record, now.steady);
    json.field("held_ms", jsonHeldMs(record, now));
    json.field("held_bound", heldBoundName(age.bound));
    json.field("held_proven", age.isProven);
    json.field("idle_s", record.idleSeconds() < 0 ? std::nullopt : std::optional(record.idleSeconds()));
    json.field("renewals", record.renewals);
    writeRhythm(json, record.extras->rhythm.get(), now);
    if (const LockDoubts* doubts = record.extras->doubts.get(); doubts && doubts->hasInferredStop())
        json.timeField("estimated_last_renewal", now.wallOf(doubts->inferredStopAt));
}

void writeSuspicions(JsonWriter& json, const LockRecord& record, const JsonInstant& now)
{
    json.objects("suspicions", suspicionsOf(record), [&](const Suspicion& suspicion) {
        json.field("kind", suspicionName(suspicion.kind));
        json.field("score", suspicion.score / 100.0);
        json.field("evidence", suspicionEvidence(record, suspicion.kind, now.steady));
    });
}

void writeVerdict(JsonWriter& json, const LockRecord& record, SteadyTime now)
{
    const Assessment verdict = assess(record, now);
    json.field("liveness", livenessName(verdict.liveness));
    json.field("problem", verdict.problem ? std::optional(problemKindName(*verdict.problem)) : std::nullopt);
    const bool isExact = verdict.isWaiterCountExact
        && (record.extras->waiters < 0 || evidenceIn(record).isTraced()
            || storesEveryWaiter(record.family, record.key));
    const QLatin1StringView bound = heldBoundName(isExact ? HeldBound::Exact : HeldBound::AtLeast);
    json.field("waiters_bound", record.extras->waiters < 0 ? std::nullopt : std::optional(bound));
}

/// Only for a lock that is stored in several keys.
void writeLockParts(JsonWriter& json, FamilyId family, const QByteArray& key)
{
    const QByteArrayList parts
        = family == FamilyId::None ? QByteArrayList() : FamilyRegistry::instance().family(family).parts(key);
    if (parts.isEmpty())
        return;
    json.objects("parts", parts, [&](const QByteArray& part) { json.bytes("key", part); });
}

void writeQueue(JsonWriter& json, std::optional<qint64> waiters, std::optional<qint64> fence)
{
    json.field("waiters", waiters);
    json.field("fence", fence);
}

/// A token that is no text is `{"token_base64":…}`; of a master that keeps its holder from us, `{}`.
void writeVote(JsonWriter& json, const LockVote& vote, bool isPast = false)
{
    if (!vote.exists)
        return json.null();
    if (vote.hasToken && !isPast && isUtf8(vote.token))
        return json.string(QByteArrayView(vote.token));
    json.beginObject();
    if (isPast)
        writeHolderToken(json, isPast, vote.hasToken, vote.token);
    else if (vote.hasToken)
        json.bytes("token", vote.token);
    json.endObject();
}

void writeVotes(JsonWriter& json, const LockVotes* votes, const CommonPart& common, bool isPast)
{
    json.beginObject("votes");
    for (size_t i = 0; votes && i < votes->byNode.size(); ++i) {
        json.name(common.nodeName(quint16(i)));
        writeVote(json, votes->byNode[i], isPast);
    }
    json.endObject();
}

/// The same of a look.
void writeVotes(JsonWriter& json, const QList<NodeLook>& nodes)
{
    json.beginObject("votes");
    for (const NodeLook& node : nodes) {
        json.name(node.node.toUtf8());
        writeVote(json, { node.exists && !node.error, node.hasToken, false, node.token });
    }
    json.endObject();
}

void writeNature(JsonWriter& json, FamilyId family, float confidence, const QByteArray& type, LockMode mode)
{
    writeFamily(json, family);
    json.field("confidence", double(confidence));
    json.field("type", QByteArrayView(type));
    json.field("mode", lockModeName(mode));
}

/// The lock of a list of holders, with the `held_ms` that is written for it.
struct AgedLock {
    const LockRecord& record;
    SteadyTime now;
    qint64 heldMs = 0;
};

void writeHolderAge(JsonWriter& json, const LockHolder& holder, const AgedLock& lock)
{
    std::optional<HoldAge> age = holdAgeOf(lock.record, holder, lock.now);
    // A sole holder repeats the lock's `held_ms`, which may be rounded differently or come from memory.
    if (age && holder.since == unknownTime)
        age->length = Milliseconds(lock.heldMs);

    json.field("held_ms", age ? std::optional(qint64(age->length.count())) : std::nullopt);
    json.field("held_bound", age ? std::optional(heldBoundName(age->bound)) : std::nullopt);
}

/// `count` of all, also where only some were read; `ttlMs` is that of the whole lock, for holders without one of their
/// own; `passed` what has gone by since they were read.
void writeHolders(JsonWriter& json, const AgedLock& lock, const std::vector<LockHolder>& holders, quint64 count,
    const std::optional<qint64>& ttlMs, qint64 passed, bool isPast = false)
{
    json.objects("holders", holders, [&](const LockHolder& holder) {
        if (isPast)
            writeHolderToken(json, isPast, true, holder.token);
        else
            json.bytes("token", holder.token);
        if (holder.ttlMs < 0)
            json.field("ttl_ms", ttlMs);
        else
            json.field("ttl_ms", qMax<qint64>(0, holder.ttlMs - passed));
        json.field("count", holder.count);
        writeHolderAge(json, holder, lock);
    });
    json.field("holder_count", qint64(std::max<quint64>(count, holders.size())));
}

std::optional<qint64> countOrNull(qint64 count) { return count >= 0 ? std::optional(count) : std::nullopt; }

QByteArray typeName(KeyType type)
{
    const QLatin1StringView name = keyTypeName(type);
    return { name.data(), name.size() };
}

/// `past`: what is known beside a record of the past; null for one of the present.
void writeLockFields(
    JsonWriter& json, const LockRecord& record, const CommonPart& common, const PastDetails* past = nullptr)
{
    const JsonInstant& now = common.now;
    const bool isPast = past != nullptr;
    writeWhere(json, record.key, record.database, common.nodeName(record.node));
    writeNature(json, record.family, record.confidence, typeName(record.type), record.mode);
    writeLockParts(json, record.family, record.key);
    writeHolderToken(json, isPast, record.hasToken, record.token);
    const auto left = record.hasDeadline() ? std::optional(qint64(record.remaining(now.steady).count())) : std::nullopt;
    const auto passed = std::chrono::duration_cast<Milliseconds>(now.steady - record.verifiedAt);
    writeHolders(json, { record, now.steady, jsonHeldMs(record, now) }, listedHolders(record), holderCountOf(record),
        left, passed.count(), isPast);
    if (isPast && !past->holder.tokenPrefix.isEmpty())
        json.bytes("token_prefix", past->holder.tokenPrefix);
    writeOwner(json,
        isPast ? past->holder.owner
               : withJobName(hintsOf(record.family, record.hasToken, record.token), record.extras->job));
    writeTimes(json, record, now);
    const std::optional<qint64> fence = record.hasToken && !isPast ? fenceOfToken(record.token) : std::nullopt;
    writeQueue(json, countOrNull(record.extras->waiters), isPast ? past->holder.fence : fence);
    json.field("state", jsonStateOf(record));
    writeVotes(json, record.extras->votes.get(), common, isPast);
    writeSuspicions(json, record, now);
    writeVerdict(json, record, now.steady);
    if (record.extras->doubt) {
        json.field("verdict", isPossible(record) ? QLatin1StringView("possible") : QLatin1StringView("lock"));
        json.field("doubt", doubtText(record));
    }
}

/// What one look tells of a lock's habits: nothing but whether it ends by itself.
LockRecord seenOnce(const LockInspection& seen)
{
    LockRecord record;
    record.mode = seen.mode;
    record.confidence = seen.confidence;
    record.hasToken = seen.hasToken;
    record.firstSeen = seen.at;
    record.setIdleSeconds(seen.idleSeconds);
    record.deadline = seen.ttlMs < 0 && seen.exists ? noDeadline : seen.at;
    return record;
}

/// Whether `seen.heldMs` is proven. Memory can raise that age beyond the age of `record`, which is the same hold.
bool isInspectedAgeProven(const LockInspection& seen, const LockRecord& record)
{
    const bool hasKnownStart = seen.heldMs >= 0 && seen.heldBound != HeldBound::AtLeast;
    const bool isNew = seen.idleSeconds <= 1 && seen.heldMs < 2000;
    if (hasKnownStart || isNew)
        return true;

    const HoldAge age = holdAgeOf(record, seen.at);
    return age.isProven && age.bound != HeldBound::AtMost && Milliseconds(seen.heldMs) <= age.length + threshold::slack;
}

void writeInspectedFields(JsonWriter& json, const LockInspection& seen, const LockRecord& record)
{
    writeWhere(json, seen.key, seen.database, seen.node.toUtf8());
    writeNature(json, seen.family, seen.confidence, seen.type, seen.mode);
    writeLockParts(json, seen.family, seen.key);
    writeToken(json, "token", seen.hasToken, seen.token);
    const auto ttl = ttlOrNull(seen.ttlMs);
    writeHolders(
        json, { recordOf(seen), seen.at, std::max<qint64>(seen.heldMs, 0) }, seen.holders, seen.holderCount, ttl, 0);
    writeOwner(json, withJobName(hintsOf(seen.family, seen.hasToken, seen.token), jobNameOf(seen.owner)));
    json.field("ttl_ms", ttl);
    json.timeField("expires_at", ttl ? std::optional(seen.atMs + *ttl) : std::nullopt);
    json.timeField("first_seen", seen.atMs);
    const HeldBound bound = seen.heldMs < 0 ? HeldBound::AtLeast : seen.heldBound;
    json.timeField("acquired_at", bound == HeldBound::AtLeast ? std::nullopt : std::optional(seen.atMs - seen.heldMs));
    json.field("held_ms", std::max<qint64>(seen.heldMs, 0));
    json.field("held_bound", heldBoundName(bound));
    json.field("held_proven", isInspectedAgeProven(seen, record));
    json.field("renewals", 0);
    writeRhythm(json, nullptr, {});
    writeQueue(json, countOrNull(seen.waiters), seen.fence);
    json.field("state", lockStateName(lookedState(seen)));
    writeVotes(json, seen.nodes);
    writeSuspicions(json, seenOnce(seen), { seen.at, seen.atMs });
}

void writeWaiters(JsonWriter& json, const LockInspection& seen)
{
    json.fieldOrNull("waiters_reason", seen.waiters >= 0 ? QString() : seen.waitersReason);
    json.objects("first_waiters", seen.firstWaiters, [&](const QByteArray& waiter) { json.bytes("token", waiter); });
    json.field("free_permits", seen.freePermits);
    json.field("held", seen.exists && seen.held);
}

void writeAuxiliaryFacts(JsonWriter& json, const LockInspection& seen)
{
    json.field("exists", seen.exists);
    json.field("value_bytes", seen.valueBytes);
    json.field("idle_s", ttlOrNull(seen.idleSeconds));
    json.field("rule", seen.rule);
    json.fieldOrNull("no_lock", seen.noLock);
    json.fieldOrNull("doubt", seen.doubt);
    writeWaiters(json, seen);
    json.objects("together", seen.together, [&](const QByteArray& key) { json.bytes("key", key); });
    json.objects("auxiliary", seen.auxiliary, [&](const AuxiliaryFound& found) {
        json.bytes("key", found.key);
        json.field("role", found.role);
        json.field("type", QByteArrayView(found.type));
        json.field("ttl_ms", ttlOrNull(found.ttlMs));
    });
}

/// The locks of a snapshot, in pieces. `details`: of a past; null: the present.
class LockPieces {
public:
    LockPieces(const LockSnapshot& snapshot, const QHash<quint32, PastDetails>* details)
        : m_snapshot(snapshot)
        , m_details(details)
        , m_common(snapshot.status, { snapshot.takenAt, snapshot.takenAtMs })
    {
    }
    [[nodiscard]] size_t count() const { return (m_snapshot.locks.size() + locksAtOnce - 1) / locksAtOnce; }
    void write(JsonWriter& json, size_t piece) const
    {
        const size_t end = std::min((piece + 1) * locksAtOnce, m_snapshot.locks.size());
        for (size_t i = piece * locksAtOnce; i < end; ++i) {
            const LockRecord& record = m_snapshot.locks[i];
            const PastDetails past = m_details ? m_details->value(record.id.slot) : PastDetails();
            json.beginObject();
            writeLockFields(json, record, m_common, m_details ? &past : nullptr);
            json.endObject();
        }
    }

private:
    const LockSnapshot& m_snapshot;
    const QHash<quint32, PastDetails>* m_details;
    const CommonPart m_common;
};

/// Into the open object. Of a long list another thread writes every second piece: whoever waits for it has waited for
/// the server already.
void writeLocks(JsonWriter& json, const LockSnapshot& snapshot, const QHash<quint32, PastDetails>* details,
    const JsonWriter::Sink& sink)
{
    const JsonInstant now { snapshot.takenAt, snapshot.takenAtMs };
    const LockPieces pieces(snapshot, details);
    json.beginArray("locks");
    JsonWriter second(false);
    WorkAhead ahead;
    for (size_t piece = 0; piece < pieces.count(); piece += 2) {
        const bool isLast = piece + 1 == pieces.count();
        if (!isLast)
            ahead.start([&pieces, &second, piece] { pieces.write(second, piece + 1); });
        pieces.write(json, piece);
        json.handTo(sink);
        if (!isLast) {
            ahead.finish();
            second.handTo(sink);
        }
    }
    json.endArray();
    writeServer(json, snapshot.status, now);
    writeOmissions(json, snapshot.status);
    json.timeField("taken_at", snapshot.takenAtMs);
}

} // namespace

QJsonObject lockToJson(const LockRecord& record, const WatchStatus& status, const Clock& clock)
{
    JsonWriter json;
    json.beginObject();
    writeLockFields(json, record, { status, { clock.now(), clock.wallNow().toMSecsSinceEpoch() } });
    json.endObject();
    return QJsonDocument::fromJson(json.take()).object();
}

void writeSnapshotJson(
    const LockSnapshot& snapshot, const JsonWriter::Sink& sink, const std::optional<Coverage>& coverage)
{
    JsonWriter json;
    json.beginObject();
    writeLocks(json, snapshot, nullptr, sink);
    json.field("non_locks", snapshot.status.nonLocks);
    writeCoverage(json, coverage ? *coverage : coverageOf(snapshot.status));
    json.endObject();
    json.handTo(sink);
}

void writePastJson(const PastLocks& past, const JsonWriter::Sink& sink, const std::optional<Coverage>& coverage)
{
    JsonWriter json;
    json.beginObject();
    writeLocks(json, past.snapshot, &past.details, sink);
    json.timeField("as_of", past.snapshot.takenAtMs);
    writeCoverage(json, coverage ? *coverage : coverageOf(past));
    if (!past.filters.isEmpty())
        writeFilters(json, "filters", past.filters);
    writeGap(json, "gap", past.gap);
    json.endObject();
    json.handTo(sink);
}

QByteArray eventToJson(const LockEvent& event, const WatchStatus& status, bool isPast)
{
    const bool ofLock = event.kind != LockEventKind::Gap;
    return jsonObject([&](JsonWriter& json) {
        json.timeField("at", event.atMs);
        json.field("event", lockEventName(event.kind));
        if (!ofLock)
            json.timeField("since", event.sinceMs);
        writeToken(json, "key", ofLock, event.key);
        json.field("db", event.database);
        json.field("node", status.nodeName(event.node));
        writeFamily(json, event.family);
        writeHolderToken(json, isPast, event.hasToken, event.token);
        writeToken(json, "previous_token", event.hasPreviousToken && !isPast, event.previousToken);
        json.field("ttl_ms", ttlOrNull(event.ttlMs));
        json.field("source", lockEventSourceName(event.source));
        json.field("certain", event.certain);
        if (event.isOfPossibleLock)
            json.field("verdict", QLatin1StringView("possible"));
        writeEnding(json, event);
    });
}

QByteArray leftOutToJson(quint64 events, quint64 sinceStart, const Clock& clock)
{
    return jsonObject([&](JsonWriter& json) {
        json.timeField("at", clock.wallNow().toMSecsSinceEpoch());
        json.field("event", QLatin1StringView("left_out"));
        json.field("count", qint64(events));
        json.field("total", qint64(sinceStart));
    });
}

QByteArray inspectionToJson(const LockInspection& inspection, const SharedLock& known, const FactSheet* facts)
{
    LockInspection seen = inspection;
    LockRecord record = known ? *known : recordOf(seen);
    if (!seen.held)
        record.state = LockState::Minority; // nobody holds the lock, so it has no problem
    seen.waiters = std::max<qint64>(seen.waiters, record.extras->waiters);
    return jsonObject([&](JsonWriter& json) {
        writeInspectedFields(json, seen, record);
        writeVerdict(json, record, seen.at);
        writeAuxiliaryFacts(json, inspection);
        writeMembers(json, inspection);
        if (facts) {
            json.name("facts");
            writeFactSheet(json, *facts);
        }
    });
}

} // namespace lockscope
