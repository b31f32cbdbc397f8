// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/lockjson.h"

#include "assessment/assessment.h"
#include "base/async/workahead.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/model/jobname.h"
#include "families/model/lockholders.h"
#include "locks/fencing.h"
#include "locks/holdend.h"
#include "locks/suspicion.h"
#include "operations/inspect/inspectionrecord.h"
#include "recording/recordedcoverage.h"
#include "reports/coveragejson.h"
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
    json.name("token_fingerprint");
    json.stringOrNull(hasToken ? QString::fromLatin1(token.mid(1)) : QString());
}

/// Each field is present only where it applies.
void writeEnding(JsonWriter& json, const LockEvent& event)
{
    if (const std::optional<HoldEnd> end = holdEndOf(event)) {
        json.name("ended");
        json.string(holdEndName(*end));
    }
    if (event.loss != LossCause::None) {
        json.name("loss");
        json.string(lossCauseName(event.loss));
    }
    if (!event.forcedBy.isEmpty()) {
        json.name("forced_by");
        json.string(event.forcedBy);
    }
    if (event.unread) {
        json.name("unread");
        json.boolean(true);
    }
}

QList<OwnerHint> hintsOf(FamilyId family, bool hasToken, const QByteArray& token)
{
    return hasToken ? FamilyRegistry::instance().ownerHints(family, token) : QList<OwnerHint>();
}

QLatin1StringView contractState(const LockRecord& record)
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
    json.name("db");
    json.integer(database);
    json.name("node");
    json.string(node);
}

void writeRhythm(JsonWriter& json, const RenewalRhythm* rhythm, const JsonInstant& now)
{
    const bool isKnown = rhythm && rhythm->periodMs > 0;
    json.name("renewal_period_ms");
    json.integerOrNull(isKnown ? std::optional(qint64(rhythm->periodMs)) : std::nullopt);
    writeOptionalTime(json, "last_renewal", rhythm ? std::optional(now.wallOf(rhythm->lastBeat)) : std::nullopt);
    json.name("missed_beats");
    json.integer(rhythm ? rhythm->missed : 0);
}

void writeTimes(JsonWriter& json, const LockRecord& record, const JsonInstant& now)
{
    const bool mortal = record.hasDeadline();
    json.name("ttl_ms");
    json.integerOrNull(mortal ? std::optional(qint64(record.remaining(now.steady).count())) : std::nullopt);
    writeOptionalTime(json, "expires_at", mortal ? std::optional(now.wallOf(record.deadline)) : std::nullopt);
    writeOptionalTime(json, "first_seen", now.wallOf(record.firstSeen));
    // Without `at_most` beside it, the creation time of a token would pass for an observed acquisition.
    const bool isAcquisitionKnown = record.acquiredAt != unknownTime && record.acquiredAt == record.heldSince();
    writeOptionalTime(
        json, "acquired_at", isAcquisitionKnown ? std::optional(now.wallOf(record.acquiredAt)) : std::nullopt);
    json.name("held_ms");
    json.integer(qMax<qint64>(
        0, record.isAgeFrozen() ? record.heldFor(now.steady).count() : now.wallMs - now.wallOf(record.heldSince())));
    json.name("held_bound");
    json.string(heldBoundName(record.heldBound(now.steady)));
    json.name("held_proven");
    json.boolean(record.isAgeProven());
    json.name("idle_s");
    json.integerOrNull(record.idleSeconds() < 0 ? std::nullopt : std::optional(record.idleSeconds()));
    json.name("renewals");
    json.integer(record.renewals);
    writeRhythm(json, record.extras->rhythm.get(), now);
}

void writeSuspicions(JsonWriter& json, const LockRecord& record, const JsonInstant& now)
{
    json.name("suspicions");
    json.beginArray();
    for (const Suspicion& suspicion : suspicionsOf(record)) {
        json.beginObject();
        json.name("kind");
        json.string(suspicionName(suspicion.kind));
        json.name("score");
        json.number(suspicion.score / 100.0);
        json.name("evidence");
        json.string(suspicionEvidence(record, suspicion.kind, now.steady));
        json.endObject();
    }
    json.endArray();
}

void writeVerdict(JsonWriter& json, const LockRecord& record, SteadyTime now)
{
    const Assessment verdict = assess(record, now);
    json.name("liveness");
    json.string(livenessName(verdict.liveness));
    json.name("problem");
    if (verdict.problem)
        json.string(problemKindName(*verdict.problem));
    else
        json.null();
}

void writeQueue(JsonWriter& json, std::optional<qint64> waiters, std::optional<qint64> fence)
{
    json.name("waiters");
    json.integerOrNull(waiters);
    json.name("fence");
    json.integerOrNull(fence);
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
    json.name("votes");
    json.beginObject();
    for (size_t i = 0; votes && i < votes->byNode.size(); ++i) {
        json.name(common.nodeName(quint16(i)));
        writeVote(json, votes->byNode[i], isPast);
    }
    json.endObject();
}

/// The same of a look.
void writeVotes(JsonWriter& json, const QList<NodeLook>& nodes)
{
    json.name("votes");
    json.beginObject();
    for (const NodeLook& node : nodes) {
        json.name(node.node.toUtf8());
        writeVote(json, { node.exists && !node.error, node.hasToken, false, node.token });
    }
    json.endObject();
}

void writeNature(JsonWriter& json, FamilyId family, float confidence, const QByteArray& type, LockMode mode)
{
    writeFamily(json, family);
    json.name("confidence");
    json.number(double(confidence));
    json.name("type");
    json.string(QByteArrayView(type));
    json.name("mode");
    json.string(lockModeName(mode));
}

/// `count` of all, also where only some were read; `ttlMs` is that of the whole lock, for holders without one of their
/// own; `passed` what has gone by since they were read.
void writeHolders(JsonWriter& json, const std::vector<LockHolder>& holders, quint64 count, std::optional<qint64> ttlMs,
    qint64 passed, bool isPast = false)
{
    json.name("holders");
    json.beginArray();
    for (const LockHolder& holder : holders) {
        json.beginObject();
        if (isPast)
            writeHolderToken(json, isPast, true, holder.token);
        else
            json.bytes("token", holder.token);
        json.name("ttl_ms");
        json.integerOrNull(holder.ttlMs < 0 ? ttlMs : std::optional(qMax<qint64>(0, holder.ttlMs - passed)));
        json.name("count");
        json.integer(holder.count);
        json.endObject();
    }
    json.endArray();
    json.name("holder_count");
    json.integer(qint64(std::max<quint64>(count, holders.size())));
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
    writeHolderToken(json, isPast, record.hasToken, record.token);
    const auto left = record.hasDeadline() ? std::optional(qint64(record.remaining(now.steady).count())) : std::nullopt;
    const auto passed = std::chrono::duration_cast<Milliseconds>(now.steady - record.verifiedAt);
    writeHolders(json, listedHolders(record), holderCountOf(record), left, passed.count(), isPast);
    if (isPast && !past->holder.tokenPrefix.isEmpty())
        json.bytes("token_prefix", past->holder.tokenPrefix);
    writeOwner(json,
        isPast ? past->holder.owner
               : withJobName(hintsOf(record.family, record.hasToken, record.token), record.extras->job));
    writeTimes(json, record, now);
    const std::optional<qint64> fence = record.hasToken && !isPast ? fenceOfToken(record.token) : std::nullopt;
    writeQueue(json, countOrNull(record.extras->waiters), isPast ? past->holder.fence : fence);
    json.name("state");
    json.string(contractState(record));
    writeVotes(json, record.extras->votes.get(), common, isPast);
    writeSuspicions(json, record, now);
    writeVerdict(json, record, now.steady);
    if (record.extras->doubt) {
        json.name("verdict");
        json.string(isPossible(record) ? QLatin1StringView("possible") : QLatin1StringView("lock"));
        json.name("doubt");
        json.string(doubtText(record));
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

void writeInspectedFields(JsonWriter& json, const LockInspection& seen)
{
    writeWhere(json, seen.key, seen.database, seen.node.toUtf8());
    writeNature(json, seen.family, seen.confidence, seen.type, seen.mode);
    writeToken(json, "token", seen.hasToken, seen.token);
    const auto ttl = ttlOrNull(seen.ttlMs);
    writeHolders(json, seen.holders, seen.holderCount, ttl, 0);
    writeOwner(json, seen.owner);
    json.name("ttl_ms");
    json.integerOrNull(ttl);
    writeOptionalTime(json, "expires_at", ttl ? std::optional(seen.atMs + *ttl) : std::nullopt);
    writeOptionalTime(json, "first_seen", seen.atMs);
    const HeldBound bound = seen.heldMs < 0 ? HeldBound::AtLeast : seen.heldBound;
    writeOptionalTime(
        json, "acquired_at", bound == HeldBound::AtLeast ? std::nullopt : std::optional(seen.atMs - seen.heldMs));
    json.name("held_ms");
    json.integer(std::max<qint64>(seen.heldMs, 0));
    json.name("held_bound");
    json.string(heldBoundName(bound));
    // A single read cannot prove an age that comes from the idle time.
    json.name("held_proven");
    json.boolean(seen.idleSeconds <= 1 || bound != HeldBound::AtLeast);
    json.name("renewals");
    json.integer(0);
    writeRhythm(json, nullptr, {});
    writeQueue(json, countOrNull(seen.waiters), seen.fence);
    json.name("state");
    json.string(lockStateName(lookedState(seen)));
    writeVotes(json, seen.nodes);
    writeSuspicions(json, seenOnce(seen), { seen.at, seen.atMs });
}

void writeWaiters(JsonWriter& json, const LockInspection& seen)
{
    json.name("waiters_reason");
    json.stringOrNull(seen.waiters >= 0 ? QString() : seen.waitersReason);
    json.name("first_waiters");
    json.beginArray();
    for (const QByteArray& waiter : seen.firstWaiters) {
        json.beginObject();
        json.bytes("token", waiter);
        json.endObject();
    }
    json.endArray();
    json.name("free_permits");
    json.integerOrNull(seen.freePermits);
    json.name("held");
    json.boolean(seen.exists && seen.held);
}

void writeAuxiliaryFacts(JsonWriter& json, const LockInspection& seen)
{
    json.name("exists");
    json.boolean(seen.exists);
    json.name("value_bytes");
    json.integer(seen.valueBytes);
    json.name("idle_s");
    json.integerOrNull(ttlOrNull(seen.idleSeconds));
    json.name("rule");
    json.string(seen.rule);
    json.name("no_lock");
    json.stringOrNull(seen.noLock);
    json.name("doubt");
    json.stringOrNull(seen.doubt);
    writeWaiters(json, seen);
    json.name("together");
    json.beginArray();
    for (const QByteArray& key : seen.together) {
        json.beginObject();
        json.bytes("key", key);
        json.endObject();
    }
    json.endArray();
    json.name("auxiliary");
    json.beginArray();
    for (const AuxiliaryFound& found : seen.auxiliary) {
        json.beginObject();
        json.bytes("key", found.key);
        json.name("role");
        json.string(found.role);
        json.name("type");
        json.string(QByteArrayView(found.type));
        json.name("ttl_ms");
        json.integerOrNull(ttlOrNull(found.ttlMs));
        json.endObject();
    }
    json.endArray();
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
    json.name("locks");
    json.beginArray();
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
    json.name("taken_at");
    json.time(snapshot.takenAtMs);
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
    writeCoverage(json, coverage ? *coverage : coverageOf(snapshot.status));
    json.endObject();
    json.handTo(sink);
}

void writePastJson(const PastLocks& past, const JsonWriter::Sink& sink, const std::optional<Coverage>& coverage)
{
    JsonWriter json;
    json.beginObject();
    writeLocks(json, past.snapshot, &past.details, sink);
    json.name("as_of");
    json.time(past.snapshot.takenAtMs);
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
    JsonWriter json;
    json.beginObject();
    json.name("at");
    json.time(event.atMs);
    json.name("event");
    json.string(lockEventName(event.kind));
    if (!ofLock) {
        json.name("since");
        json.time(event.sinceMs);
    }
    writeToken(json, "key", ofLock, event.key);
    json.name("db");
    json.integer(event.database);
    json.name("node");
    json.string(status.nodeName(event.node));
    writeFamily(json, event.family);
    writeHolderToken(json, isPast, event.hasToken, event.token);
    writeToken(json, "previous_token", event.hasPreviousToken && !isPast, event.previousToken);
    json.name("ttl_ms");
    json.integerOrNull(ttlOrNull(event.ttlMs));
    json.name("source");
    json.string(lockEventSourceName(event.source));
    json.name("certain");
    json.boolean(event.certain);
    writeEnding(json, event);
    json.endObject();
    return json.take();
}

QByteArray leftOutToJson(quint64 events, quint64 sinceStart, const Clock& clock)
{
    JsonWriter json;
    json.beginObject();
    json.name("at");
    json.time(clock.wallNow().toMSecsSinceEpoch());
    json.name("event");
    json.string(QLatin1StringView("left_out"));
    json.name("count");
    json.integer(qint64(events));
    json.name("total");
    json.integer(qint64(sinceStart));
    json.endObject();
    return json.take();
}

QByteArray inspectionToJson(const LockInspection& inspection, const SharedLock& known)
{
    LockInspection seen = inspection;
    LockRecord record = known ? *known : recordOf(seen);
    if (!seen.held)
        record.state = LockState::Minority; // nobody holds the lock, so it has no problem
    seen.waiters = std::max<qint64>(seen.waiters, record.extras->waiters);
    JsonWriter json;
    json.beginObject();
    writeInspectedFields(json, seen);
    writeVerdict(json, record, seen.at);
    writeAuxiliaryFacts(json, inspection);
    json.endObject();
    return json.take();
}

} // namespace lockscope
