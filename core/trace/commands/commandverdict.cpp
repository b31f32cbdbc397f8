// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/commandverdict.h"

#include "families/guessablevalue.h"
#include "families/publictoken.h"
#include "locks/names/namewords.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lockscope {

namespace {

/// Unlike for TracedKey::isLock(), it is not enough that the operator has named the key.
bool isProvenLock(const TracedKey& key)
{
    return key.isRecognised || key.trace.isUsedAsLock()
        || (key.isPinned ? lockWordIn(key.key) >= LockWord::Semaphore : key.isNamedLock);
}

bool isEvidentLock(const TracedKey& key)
{
    const MonitorVerb verb = key.trace.acquiringVerb();
    const bool isTakenIfAbsent = key.member.isEmpty() && (verb == MonitorVerb::Set || verb == MonitorVerb::SetNx);
    return isTakenIfAbsent || isProvenLock(key);
}

/// Applications also store login codes with SET NX, and redeem them with a script that looks like a release.
bool mayShowFingerprint(const TracedKey& key, std::string_view value)
{
    if (!isProvenLock(key))
        return !isGuessableData(traceBytes(value));
    return bool(PublicToken(key.family, key.key, QByteArray::fromRawData(value.data(), qsizetype(value.size()))));
}

/// See CommandVerdict::earlierHoldSinceUs. Only a generated token tells the holder from the clients that have tried.
qint64 startOfEarlierHold(const KeyTrace& trace)
{
    if (trace.counts().acquisitions > 0 || trace.holds().size() != 1 || trace.needsReading())
        return 0;
    const TracedHold& hold = trace.holds().front();
    const bool isOfNoAttempt
        = !hold.isExact && hold.token.isGenerated && hold.token.isDistinct && !trace.waits().trail(hold.token.id);
    return isOfNoAttempt ? hold.sinceUs : 0;
}

quint64 shownTokenId(std::string_view value) { return value.empty() ? 0 : traceTokenId(traceBytes(value)); }

} // namespace

CommandOutcome commandOutcomeOf(StepOutcome outcome)
{
    using Pair = std::pair<StepOutcome, CommandOutcome>;
    static constexpr std::array pairs { Pair(StepOutcome::Acquired, CommandOutcome::Acquired),
        Pair(StepOutcome::Refused, CommandOutcome::Refused), Pair(StepOutcome::Renewed, CommandOutcome::Renewed),
        Pair(StepOutcome::Released, CommandOutcome::Released), Pair(StepOutcome::Deleted, CommandOutcome::Deleted),
        Pair(StepOutcome::Overwrote, CommandOutcome::Overwrote), Pair(StepOutcome::NoEffect, CommandOutcome::NoEffect),
        Pair(StepOutcome::Failed, CommandOutcome::Failed) };
    const auto found = std::ranges::find(pairs, outcome, &Pair::first);
    return found == pairs.end() ? CommandOutcome::Unknown : found->second;
}

CommandOutcome outcomeLikeStep(const CommandVerdict& verdict, StepOutcome step, bool isCertain)
{
    const CommandOutcome named = commandOutcomeOf(step);
    return named == verdict.outcome || (verdict.isLock && isCertain) ? named : CommandOutcome::Unknown;
}

CommandJudge::CommandJudge(const TracedKey& key, const LockEffect& effect)
    : m_key(key)
    , m_effect(effect)
    , m_wasKnown(!key.trace.needsReading())
    , m_tokenId(shownTokenId(effect.token))
    , m_wasRefused(key.trace.waits().trail(m_tokenId) != nullptr)
{
    for (const TracedHold& hold : key.trace.holds()) {
        const bool isPassed = hold.token.id == m_tokenId
            || (hold.token.isDistinct && std::ranges::count(effect.argumentIds, hold.token.id) > 0);
        if (isPassed && !hold.isPlainWrite && hold.expiresUs > effect.timeUs)
            m_holderId = hold.token.id;
    }
}

CommandOutcome CommandJudge::outcomeOfWrite(const KeyChange& change) const
{
    const KeyTrace& trace = m_key.trace;
    const bool hasCertainHold = !trace.holds().empty() && trace.holds().back().isCertain;
    if (change.has(TracedEvent::Kind::Renewed) && hasCertainHold)
        return CommandOutcome::Renewed;
    if (change.has(TracedEvent::Kind::Acquired) && hasCertainHold)
        return CommandOutcome::Acquired;
    if (m_wasKnown && change.isRelease())
        return CommandOutcome::Released;
    if (m_wasKnown && hasCertainHold && change.has(TracedEvent::Kind::Refused))
        return CommandOutcome::Refused;
    return CommandOutcome::Unknown;
}

CommandOutcome CommandJudge::outcome(const KeyChange& change, bool isLock) const
{
    using enum LockEffect::Kind;
    if (change.hasFailed)
        return CommandOutcome::Failed;
    if (!isLock || m_effect.isRead() || m_effect.kind >= Doubt || m_effect.servesOtherWork)
        return CommandOutcome::Unknown;

    // The steps of a script prove these, whatever is known about the key.
    if (m_effect.kind == Release)
        return CommandOutcome::Released;
    if (m_effect.kind == Renew)
        return CommandOutcome::Renewed;
    if (m_effect.kind == Check) {
        // A retraction reports the refusal of an earlier attempt.
        const bool meetsHolder = !m_key.trace.holds().empty() && !change.has(TracedEvent::Kind::Retracted);
        const bool isRefusal = (m_effect.asksToAcquire || meetsHolder) && change.has(TracedEvent::Kind::Refused);
        return isRefusal ? CommandOutcome::Refused : CommandOutcome::NoEffect;
    }

    const CommandOutcome written = outcomeOfWrite(change);
    if (written != CommandOutcome::Unknown || !m_wasKnown)
        return written;
    const bool isMismatch = (m_effect.kind == ReleaseIf || m_effect.kind == RenewIf) && !m_effect.isByDigest;
    return isMismatch || change.isStrayRelease ? CommandOutcome::NoEffect : CommandOutcome::Unknown;
}

/// A fingerprint of a short value could be reversed by trying all values, so data must not get one.
bool CommandJudge::isToken(std::string_view value, bool isLock) const
{
    using enum LockEffect::Kind;
    const LockEffect::Kind kind = m_effect.kind;
    if (value.empty() || (!isLock && kind > Check))
        return false;

    const bool isOwnValue = value == m_effect.token && !m_effect.hasNoToken;
    const bool isCompared = kind == ReleaseIf || kind == RenewIf
        || ((kind == Check || kind == Release) && m_effect.argumentIds.size() == 1 && m_effect.isSoleKey);
    const bool isOffered = kind == Attempt || (kind == Grant && m_effect.wasChecked);
    const bool isUsedAsToken = isLock && isOwnValue && (isCompared || isOffered) && mayBeLockValue(value);
    return (isUsedAsToken || looksLikeLockToken(value)) && mayShowFingerprint(m_key, value);
}

bool CommandJudge::hasSetTtl(CommandOutcome outcome) const
{
    using enum LockEffect::Kind;
    if (outcome == CommandOutcome::Failed || m_effect.ttlRule == LockEffect::TtlRule::Never || m_effect.isRead())
        return false;
    if (m_effect.kind == Overwrite || m_effect.kind == Grant || m_effect.kind == Renew)
        return m_effect.ttlRule == LockEffect::TtlRule::Always || outcome == CommandOutcome::Acquired;

    const auto hasThatExpiry
        = [this](const TracedHold& hold) { return hold.isCertain && hold.expiresUs == m_effect.expiresUs; };
    return std::ranges::any_of(m_key.trace.holds(), hasThatExpiry);
}

CommandVerdict CommandJudge::verdict(const KeyChange& change) const
{
    using enum LockEffect::Kind;
    const KeyTrace& trace = m_key.trace;
    const bool checksToken = m_effect.kind <= Check && m_effect.wasChecked;
    const bool isLock = isEvidentLock(m_key) || (checksToken && looksLikeLockToken(m_effect.token));
    CommandVerdict verdict;
    verdict.isLock = isLock;
    verdict.outcome = outcome(change, isLock);
    verdict.mistake = change.mistakes.bits;
    verdict.expiries = trace.counts().expiries;
    verdict.grantedUs = hasSetTtl(verdict.outcome) ? std::max<qint64>(m_effect.leaseUs(), 0) : 0;
    verdict.knownLeaseUs = trace.leaseUs();

    const bool isWholeLock = isLock && m_key.member.isEmpty();
    verdict.isOpenAttempt = isWholeLock && m_effect.kind == Attempt && verdict.outcome == CommandOutcome::Unknown;
    verdict.earlierHoldSinceUs = isWholeLock ? startOfEarlierHold(trace) : 0;

    const std::string_view holderToken = m_holderId == m_tokenId ? m_effect.token : traceView(m_key.token);
    const bool isHolders = isLock && m_holderId != 0 && !m_effect.hasNoToken && mayShowFingerprint(m_key, holderToken);
    const std::string_view other = m_effect.expected.empty() ? m_effect.member : m_effect.expected;
    verdict.tokenIds[0] = !(isHolders && m_holderId == m_tokenId) && isToken(m_effect.token, isLock) ? m_tokenId : 0;
    verdict.tokenIds[1] = isHolders ? m_holderId : 0;
    verdict.tokenIds[2] = other != m_effect.token && isToken(other, isLock) ? shownTokenId(other) : 0;

    // Some clients send their release script after every refusal.
    const bool hasNoEffect = verdict.outcome == CommandOutcome::NoEffect;
    const bool hasWrongToken = hasNoEffect && verdict.tokenIds[0] != 0 && m_holderId == 0 && !m_wasRefused
        && !change.has(TracedEvent::Kind::Refused);
    verdict.isAnomaly = verdict.outcome == CommandOutcome::Failed || verdict.mistake != 0 || hasWrongToken;
    verdict.isNotable = verdict.isAnomaly || (hasNoEffect && m_effect.kind == Delete);

    const LockEffect::Kind kind = m_effect.kind;
    const bool isPlainChange = kind == Delete || kind == Overwrite || kind == Replace || kind >= Doubt;
    verdict.isTurn = change.has(TracedEvent::Kind::Acquired) || change.isRelease()
        || (isPlainChange && verdict.outcome == CommandOutcome::Unknown);
    verdict.step = stepVerdictOf({ m_key, m_effect, change, m_wasKnown }, verdict);
    if (verdict.outcome == CommandOutcome::Released && change.ending == TracedEnding::Deleted)
        verdict.outcome = CommandOutcome::Deleted;
    return verdict;
}

} // namespace lockscope
