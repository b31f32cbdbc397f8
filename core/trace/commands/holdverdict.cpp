// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/holdverdict.h"

#include "trace/commands/commandtext.h"
#include "trace/commands/commandverdict.h"
#include "trace/commands/wordroles.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Whether the known TTL of the hold does not meet the condition of the command, such as NX.
bool hasUnmetTtlRule(const std::vector<TracedHold>& holds, const LockEffect& effect)
{
    return effect.ttlRule != LockEffect::TtlRule::Always && !holds.empty() && holds.front().expiresUs != traceNever
        && holds.front().expiresUs != effect.expiresUs;
}

/// Unlike a CommandOutcome, this also names what has only probably happened.
StepOutcome stepOutcomeOf(const TracedKey& key, const LockEffect& effect, const KeyChange& change, bool wasKnown)
{
    using enum StepOutcome;
    using Kind = LockEffect::Kind;
    const Kind kind = effect.kind;
    const std::vector<TracedHold>& holds = key.trace.holds();
    const bool isNewHold = !holds.empty() && holds.back().sinceUs == effect.timeUs;
    if (change.hasFailed || effect.isRead())
        return change.hasFailed ? Failed : Read;
    if (change.ending == TracedEnding::Deleted || change.ending == TracedEnding::Overwritten)
        return change.ending == TracedEnding::Deleted ? Deleted : Overwrote;
    if (change.isRelease() || kind == Kind::Release)
        return Released;
    if (change.has(TracedEvent::Kind::Renewed) || kind == Kind::Renew)
        return Renewed;
    if (change.has(TracedEvent::Kind::Acquired) && isNewHold && kind != Kind::Check)
        return Acquired;

    // A retraction reports the refusal of an earlier attempt.
    const bool asks = kind == Kind::Attempt || effect.asksToAcquire || !change.has(TracedEvent::Kind::Retracted);
    if (change.has(TracedEvent::Kind::Refused) && asks)
        return Refused;
    if (kind == Kind::Check || kind == Kind::ReleaseIf || kind == Kind::RenewIf || change.isStrayRelease)
        return NoEffect;
    if (kind == Kind::Expire)
        return key.trace.state() == TracedLock::State::Free || hasUnmetTtlRule(holds, effect) ? NoEffect : SetTtl;
    if (kind == Kind::Delete)
        return wasKnown ? NoEffect : Released;
    return kind == Kind::Overwrite ? Written : Unknown;
}

StepDetail stepDetailOf(const LockEffect& effect, const KeyChange& change, StepOutcome outcome)
{
    if (effect.hasWrongType)
        return StepDetail::WrongType;
    if (change.hasFailed || effect.hasRejectedTtl)
        return StepDetail::InvalidTtl;
    return outcome == StepOutcome::NoEffect ? change.token.origin : StepDetail::None;
}

/// Whether the command is an attempt of the holder to extend its hold, whatever its outcome.
bool isHoldersRenewal(const TracedHold& hold, const LockEffect& effect, const KeyChange& change)
{
    using enum LockEffect::Kind;
    const bool isRenewingScript = effect.kind == Check && effect.isSoleKey && !effect.asksToAcquire
        && !effect.isAcquiringScript && (effect.hasTtlArgument || effect.isRenewal || change.hasFailed);
    const bool renews = isRenewingScript || effect.kind == Renew || effect.kind == RenewIf || effect.kind == Expire;
    if (!renews || hold.expiresUs == traceNever || effect.timeUs - hold.sinceUs < shortestRenewalIntervalUs)
        return false;

    // Once the holder has renewed with the right token, another token on its connection is that of another thread.
    const StepDetail origin = change.token.origin;
    const bool mayBeOwn = origin == StepDetail::None || (origin == StepDetail::UnseenToken && hold.lastRenewedUs == 0);
    const bool passesToken
        = change.token.id == hold.token.id || std::ranges::count(effect.argumentIds, hold.token.id) > 0;
    return (hold.token.isDistinct && passesToken) || (mayBeOwn && hold.peers.contains(effect.peer()));
}

} // namespace

StepVerdict stepVerdictOf(const AppliedEffect& applied, const CommandVerdict& verdict)
{
    using enum StepOutcome;
    const auto& [key, effect, change, wasKnown] = applied;
    if (!key.member.isEmpty() || key.trace.isShared())
        return { .isOnMember = !key.member.isEmpty(), .isShared = key.trace.isShared() };

    StepVerdict step { .token = change.token,
        .ttlUs = verdict.grantedUs,
        .provenRefusalUs = change.provenRefusalUs,
        .outcome = stepOutcomeOf(key, effect, change, wasKnown),
        .isStep = !effect.servesOtherWork
            && (effect.kind != LockEffect::Kind::Inspect || change.has(TracedEvent::Kind::Refused)),
        .isMistake = verdict.mistake != 0,
        .isPlainDelete = effect.kind == LockEffect::Kind::Delete };
    step.detail = stepDetailOf(effect, change, step.outcome);
    if (!key.trace.holds().empty() && key.trace.holds().front().failedReleaseUs == effect.timeUs)
        step.token.isWrongRelease = true;
    if ((step.outcome == NoEffect || step.outcome == Failed) && !key.trace.holds().empty())
        step.isFailedRenewal = isHoldersRenewal(key.trace.holds().front(), effect, change);

    if (step.outcome == Acquired)
        step.ttlUs = effect.leaseUs();
    if (step.outcome == Acquired || step.outcome == Refused) {
        const bool isAmbiguous = effect.kind == LockEffect::Kind::Check && !effect.asksToAcquire;
        const bool isHoldCertain = !key.trace.holds().empty() && key.trace.holds().front().isCertain;
        step.isCertain = !isAmbiguous && (isHoldCertain || verdict.outcome == CommandOutcome::Refused);
    } else if (step.outcome != Read && step.outcome != Written && step.outcome != Unknown) {
        // The steps of a script prove its outcome, whatever is known about the key.
        const bool mayMatchDigest = effect.isByDigest && step.outcome == NoEffect;
        step.isCertain = (wasKnown && !mayMatchDigest) || verdict.outcome != CommandOutcome::Unknown;
    }
    return step;
}

QByteArray StepCommands::textOf(const MonitorLine& line, quint32 shape)
{
    constexpr size_t mostTexts = 1000;
    constexpr size_t mostWords = 8;
    if (m_texts.size() > mostTexts)
        m_texts.clear();
    const auto [entry, isNew] = m_texts.try_emplace(shape);
    if (!isNew)
        return entry->second;

    std::string text;
    std::vector<WordRole> roles;
    appendCommandName(text, line.name);
    readWordRoles(line, roles);
    for (size_t i = 0; i < std::min(roles.size(), mostWords); ++i) {
        if (roles[i] == WordRole::Option && (i + 1 == roles.size() || roles[i + 1] != WordRole::Duration)) {
            text += ' ';
            appendCommandName(text, line.words[i]);
        }
    }
    entry->second = traceBytes(text).toByteArray();
    return entry->second;
}

} // namespace lockscope
