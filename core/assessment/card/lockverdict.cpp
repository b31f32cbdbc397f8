// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/lockverdict.h"

#include "assessment/card/cardwords.h"
#include "assessment/results/urgency.h"
#include "assessment/unconfirmedblocking.h"

namespace lockscope {

namespace {

/// Empty unless a warning concerns the current hold. A misuse and a lost lock are about earlier holds.
std::optional<LockVerdict> verdictOfWarning(const LockRecord& lock)
{
    if (!mayHaveProblem(lock))
        return {};
    const Assessment verdict = assess(lock);
    if (!verdict.isWarning() || verdict.problem == ProblemKind::Misuse || verdict.problem == ProblemKind::Lost)
        return {};

    const bool blocks
        = verdict.problem == ProblemKind::Deadlock || (verdict.isContended && !isBlockingUnconfirmed(lock, verdict));
    const Urgency urgency = blocks ? Urgency::Blocking : Urgency::Warning;
    return LockVerdict { problemTitle(*verdict.problem, urgency, isEarlyStop(verdict.rule, verdict)).toLower(),
        blocks ? CardTone::Critical : CardTone::Warning };
}

} // namespace

LockVerdict lockVerdictOf(const LockRecord& lock)
{
    if (isPossible(lock) && lock.id.isValid())
        return { CardWords::tr("possible lock"), CardTone::Muted };
    if (lock.state == LockState::Stale)
        return { CardWords::tr("unconfirmed"), CardTone::Muted };
    if (lock.state == LockState::Minority) {
        const bool isSplit = lock.extras->votes && lock.extras->votes->isSplit;
        return { isSplit ? CardWords::tr("split") : CardWords::tr("no quorum"), CardTone::Critical };
    }
    if (const std::optional<LockVerdict> warning = verdictOfWarning(lock))
        return *warning;
    if (isPossible(lock))
        return { CardWords::tr("possible lock"), CardTone::Muted };

    const std::vector<Suspicion> suspicions = stuckScore(lock) > 0 ? suspicionsOf(lock) : std::vector<Suspicion>();
    if (suspicions.empty()) {
        const bool mayMissRenewals = lock.extras->rhythm || lock.extras->evidence
            || (lock.extras->doubts && lock.extras->doubts->hasInferredStop());
        const Assessment verdict = mayMissRenewals && mayHaveProblem(lock) ? assess(lock) : Assessment();
        const bool isSilent = verdict.haveRenewalsPaused || verdict.hasInferredStop();
        return { isSilent ? CardWords::tr("silent") : CardWords::tr("held"), CardTone::Plain };
    }

    // A long hold is the evidence for "abandoned", and must not read as a second verdict beside it.
    const SuspicionKind kind = suspicions.front().kind;
    return { kind == SuspicionKind::HeldLong ? CardWords::tr("possibly stuck") : suspicionTitle(kind),
        CardTone::Warning };
}

QString suspicionTitle(SuspicionKind kind)
{
    switch (kind) {
    case SuspicionKind::NoTtl:
        return CardWords::tr("no TTL");
    case SuspicionKind::RenewedWithoutHolder:
        return CardWords::tr("renewed without holder");
    case SuspicionKind::HolderGone:
        return CardWords::tr("connection gone");
    case SuspicionKind::HeldLong:
        return CardWords::tr("held very long");
    case SuspicionKind::MissedBeats:
        break;
    }
    return CardWords::tr("renewals missing");
}

} // namespace lockscope
