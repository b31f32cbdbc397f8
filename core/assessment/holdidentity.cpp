// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdidentity.h"

#include "base/text/letters.h"
#include "families/familyregistry.h"
#include "families/model/bytetests.h"
#include "families/model/ownerfield.h"
#include "families/model/tokenshape.h"
#include "families/model/valuekind.h"
#include "families/separatelocks.h"
#include "locks/evidence/holdevidence.h"
#include "locks/status/serverlineage.h"

#include <algorithm>

// A later command recognizes a hold by its token together with one of these facts:
// - The expiry time is unchanged, or the key has not been accessed since. For an uncontended lock with a random token
//   and no TTL, an access within three seconds counts as Lockscope's own read.
// - The token contains its creation time.
// The next hold can write any other token again, even a random one. A remembered age is proven only for a token with a
// timestamp, or for a random token with an unchanged TTL.

namespace lockscope {

namespace {

/// Idle times have a resolution of one second, and Lockscope's own read may have been the last access.
constexpr Milliseconds idleResolution { 3000 };
/// Shorter values collide too often to tell holds apart, however they were generated.
constexpr qsizetype shortestRandomToken = 8;

/// One word in which digits, capital letters and small letters alternate more often than in a name such as `worker12`.
bool isIrregularWord(QByteArrayView token)
{
    constexpr qsizetype fewestChanges = 4;
    const auto classOf = [](char c) { return c >= '0' && c <= '9' ? 0 : c >= 'A' && c <= 'Z' ? 1 : 2; };
    qsizetype changes = 0;
    for (qsizetype i = 1; i < token.size(); ++i) {
        if (QByteArrayView(":|@.-_ ").contains(token[i]))
            return false;
        // A capital letter starts a word in camel case.
        const bool startsWord = classOf(token[i - 1]) == 1 && classOf(token[i]) == 2;
        changes += classOf(token[i]) != classOf(token[i - 1]) && !startsWord ? 1 : 0;
    }
    return token.size() >= shortestRandomToken && changes >= fewestChanges;
}

/// `UUID:THREAD` as a field or member names a thread of one client.
bool isThreadToken(QByteArrayView token, KeyType type)
{
    constexpr qsizetype uuidSize = 36;
    return type != KeyType::String && token.size() > uuidSize + 1 && token[uuidSize] == ':'
        && isDashedUuid(token.first(uuidSize));
}

/// The generated name of a container or pod looks random, but its process writes it for every hold.
bool mayBeHostName(QByteArrayView token)
{
    constexpr qsizetype containerIdSize = 12;
    const auto isNamePart = [](char c) { return isSmall(c) || isDigit(c) || c == '-' || c == '.'; };
    if (!std::ranges::all_of(token, isNamePart) || tokenShape(token) != TokenShape::None)
        return false;
    const bool hasWord = std::ranges::any_of(token, [](char c) { return c > 'f'; });
    return token.contains('-') || token.contains('.') ? isSmall(token.front()) && hasWord
                                                      : token.size() == containerIdSize && isLowerHex(token);
}

TokenScope scopeOfValue(QByteArrayView token)
{
    constexpr qsizetype longestFlag = 2;
    constexpr qsizetype longestProcessId = 9;
    constexpr qsizetype secondsDigits = 10;
    constexpr qsizetype longestPlainWord = 10;
    // A trace asks for every lock command, so the most common tokens take the shortest path.
    const TokenShape shape = tokenShape(token);
    if (shape == TokenShape::Hex || shape == TokenShape::Uuid)
        return TokenScope::Random;
    const ValueSense sense = valueSenseOf(token);
    if (sense.isStamped || shape == TokenShape::TimeUuid)
        return TokenScope::Timed;
    if (!sense.hasRandomPart && mayBeHostName(token))
        return TokenScope::Holder;
    if (sense.isGenerated())
        return TokenScope::Random;
    switch (sense.kind) {
    case ValueKind::Empty:
    case ValueKind::Off:
    case ValueKind::Mark:
    case ValueKind::State:
        return TokenScope::Shared;
    case ValueKind::Time:
        // Two clients can write the same second.
        return token.size() > secondsDigits ? TokenScope::Timed : TokenScope::Holder;
    case ValueKind::Number:
        if (token.size() > longestProcessId && std::ranges::count(token, '.') <= 1)
            return TokenScope::Random;
        return token.size() <= longestFlag ? TokenScope::Shared : TokenScope::Holder;
    case ValueKind::Word:
        if (sense.saysLocked || sense.saysBusy
            || (token.size() <= longestPlainWord
                && (std::ranges::all_of(token, isSmall) || std::ranges::all_of(token, isCapital))))
            return TokenScope::Shared;
        break;
    default:
        break;
    }
    return isIrregularWord(token) ? TokenScope::Random : TokenScope::Holder;
}

bool haveCommonToken(const HoldIdentity& one, const HoldIdentity& other)
{
    return std::ranges::any_of(one.tokenIds, [&other](quint64 id) { return other.tokenIds.contains(id); });
}

/// Whether `other` was observed while a watch followed `followed`, whose token was another one at that time.
bool spansObservation(const HoldIdentity& followed, const HoldIdentity& other)
{
    return followed.rewritesSince != unknownTime && other.observedAt >= followed.rewritesSince
        && other.observedAt <= followed.observedAt;
}

bool hasUnchangedTtl(const HoldIdentity& earlier, const HoldIdentity& later)
{
    return earlier.deadline && later.deadline && earlier.deadline != noDeadline && later.deadline != noDeadline
        && std::chrono::abs(*earlier.deadline - *later.deadline) <= holdTolerance;
}

/// For two observations of one token on one server.
Sameness continuityOf(const HoldIdentity& earlier, const HoldIdentity& later)
{
    const bool isTimeKnown = earlier.observedAt != unknownTime;
    if (later.scope != TokenScope::Timed && isTimeKnown && later.acquiredAt > earlier.observedAt
        && !(identifiesHold(later.scope) && hasUnchangedTtl(earlier, later)))
        return Sameness::Different;
    if (later.scope == TokenScope::Timed || hasUnchangedTtl(earlier, later)
        || (isTimeKnown && later.heldSince != unknownTime && later.heldSince <= earlier.observedAt))
        return Sameness::Same;
    const bool hasDeadlineMoved = earlier.deadline && later.deadline && earlier.deadline != later.deadline;
    // A watch can miss a release if the same token is written again before it reads the key.
    if (earlier.watched.isValid() && earlier.watched == later.watched && earlier.wasRewritten == later.wasRewritten
        && (!hasDeadlineMoved || earlier.isRenewed || identifiesHold(later.scope)))
        return Sameness::Same;
    // Several libraries keep one random token for the lifetime of a lock object, so it proves nothing by itself.
    // If waiters have stopped accessing the key, they have probably been served.
    return identifiesHold(later.scope) && !earlier.wasContended && isUntouchedSince(earlier, later)
        ? Sameness::Same
        : Sameness::CannotTell;
}

} // namespace

TokenScope tokenScopeOf(QByteArrayView token, KeyType type, FamilyId family)
{
    const LockFamily* library = family == FamilyId::None ? nullptr : &FamilyRegistry::instance().family(family);
    if (library && library->isSharedToken(token))
        return TokenScope::Shared;
    if (isThreadToken(token, type) || (library && library->reusesToken()))
        return TokenScope::Holder;
    return scopeOfValue(token);
}

bool rewritesTokenToRenew(const LockRecord& record)
{
    if (record.type != KeyType::String || !record.hasToken)
        return false;

    // Every deadline of this hold was in the future when the hold was first seen, even if it has passed by now.
    const Clock& clock = SystemClock::instance();
    const auto followedFor = std::chrono::duration_cast<Milliseconds>(clock.now() - record.firstSeen);
    return !holdPartsOf(record.token, clock.wallNow().toMSecsSinceEpoch() - followedFor.count()).isEmpty();
}

HoldIdentity holdIdentityOf(const LockRecord& record, const QList<ServerIdentity>& servers)
{
    HoldIdentity hold { servers, record.database, record.key, { traceTokenId(record.token) } };
    // The evidence about one field of a hash says nothing about the separate locks in its other fields.
    const std::vector<LockHolder>* holders = hasSeparateLocks(record) ? nullptr : record.extras->holders.get();
    for (size_t i = 0; holders && i < holders->size(); ++i) {
        if ((*holders)[i].token != record.token)
            hold.tokenIds.append(traceTokenId((*holders)[i].token));
    }
    if (holders && holders->size() == 1)
        hold.storedMs = holders->front().storedMs;
    hold.scope = record.hasToken ? tokenScopeOf(record.token, record.type, record.family) : TokenScope::Shared;
    hold.observedAt = record.verifiedAt;
    hold.deadline = record.deadline;
    hold.isRenewed = record.renewals > 0;
    hold.watched = record.id;
    if (hold.isRenewed && rewritesTokenToRenew(record))
        hold.rewritesSince = record.firstSeen;
    if (record.heldBound(record.verifiedAt) == HeldBound::Exact)
        hold.acquiredAt = record.acquiredAt;
    // With a token that recurs, a new acquisition looks like a renewal.
    hold.wasRewritten = record.ageDoubt == AgeDoubt::Rewritten;
    if (!hold.wasRewritten && (!hold.isRenewed || identifiesHold(hold.scope)))
        hold.heldSince = record.ageDoubt == AgeDoubt::None ? record.surelyHeldSince() : record.firstSeen;
    hold.touchedAt = hold.wasRewritten || record.idleSeconds() < 0 ? unknownTime : record.idleSince();
    return hold;
}

bool isSameDeployment(const QList<ServerIdentity>& then, const QList<ServerIdentity>& now)
{
    return ServerLineage { now }.originOf(then) != ServerOrigin::OtherServer;
}

Sameness compareHolds(const HoldIdentity& earlier, const HoldIdentity& later)
{
    if (earlier.database != later.database || earlier.key != later.key)
        return Sameness::Different;
    if (!haveCommonToken(earlier, later)) {
        const bool isRenewal = (spansObservation(later, earlier) || spansObservation(earlier, later))
            && isSameDeployment(earlier.servers, later.servers);
        return isRenewal ? Sameness::Same : Sameness::Different;
    }
    if (!isSameDeployment(earlier.servers, later.servers) && !isSameDeployment(later.servers, earlier.servers)) {
        // A restart with persistence keeps the key, but so does a copy of the data on another server.
        const bool mayBeRestored = identifiesHold(later.scope) || hasUnchangedTtl(earlier, later);
        return mayBeRestored ? Sameness::CannotTell : Sameness::Different;
    }
    if (earlier.storedMs > 0 && later.storedMs > 0)
        return earlier.storedMs == later.storedMs ? Sameness::Same : Sameness::Different;
    if (later.observedAt == unknownTime || later.observedAt >= earlier.observedAt)
        return continuityOf(earlier, later);
    HoldIdentity last = earlier;
    last.scope = std::max(earlier.scope, later.scope); // an observation without the token cannot know it
    return continuityOf(later, last);
}

bool isUntouchedSince(const HoldIdentity& earlier, const HoldIdentity& later)
{
    return earlier.deadline == noDeadline && later.deadline == noDeadline && earlier.observedAt != unknownTime
        && later.touchedAt != unknownTime && later.touchedAt <= earlier.observedAt + idleResolution;
}

bool mayContinue(const HoldIdentity& earlier, const HoldIdentity& later)
{
    const bool hadTtl = earlier.deadline != noDeadline;
    if (hadTtl != (later.deadline != noDeadline))
        return identifiesHold(later.scope);
    return !hadTtl || earlier.isRenewed || later.scope != TokenScope::Shared;
}

LockRecord provenRecord(const LockRecord& record)
{
    const std::shared_ptr<const HoldEvidence> evidence = record.extras->evidence;
    if (!evidence)
        return record;
    LockRecord proven = record;
    if (evidence->isPresumed()) {
        proven.extras.set(&LockExtras::evidence, nullptr);
        proven.extras.set(&LockExtras::waiters, evidence->queuedWaiters);
        if (!evidence->holders.isEmpty())
            proven.extras.set(&LockExtras::owner, evidence->ownerByToken);
        return proven;
    }
    HoldEvidence own = *evidence;
    own.findings.removeIf([](const TraceFinding& finding) { return finding.kind != TraceFinding::Kind::Deadlock; });
    if (!own.isLeaseFromHolder)
        own.lease = Milliseconds(0);
    proven.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(std::move(own)));
    return proven;
}

} // namespace lockscope
