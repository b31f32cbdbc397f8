// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdage.h"

#include "assessment/holdfacts.h"
#include "assessment/holdidentity.h"
#include "assessment/thresholds.h"
#include "base/durationtext.h"
#include "families/model/lockholders.h"
#include "families/model/ownerhints.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct HoldAgeText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::HoldAge)
};

/// 0 for an unknown or future start.
Milliseconds ageFromStart(SteadyTime start, SteadyTime now)
{
    return start == unknownTime || start > now ? Milliseconds(0)
                                               : std::chrono::duration_cast<Milliseconds>(now - start);
}

/// Nothing is known about an unconfirmed lock after its last confirmation.
SteadyTime endOfKnownAge(const LockRecord& record, SteadyTime now)
{
    return record.isAgeFrozen() || isKnownOnlyToTrace(record) ? std::min(now, record.verifiedAt) : now;
}

AgeSource ageSourceOfRecord(const LockRecord& record, HeldBound bound)
{
    if (bound == HeldBound::AtLeast)
        return record.idleSeconds() > 1 ? AgeSource::IdleTime : AgeSource::Watch;
    return bound == HeldBound::Exact ? AgeSource::Acquisition : AgeSource::Token;
}

/// Whether a client is known to have used the key since its idle time was read.
bool wasUsedSinceIdleTime(const LockRecord& record)
{
    const HoldEvidence& evidence = evidenceIn(record);
    return record.renewals > 0 || record.ageDoubt == AgeDoubt::Rewritten || evidence.lastSign != unknownTime
        || evidence.refusals > 0 || evidence.waiterCount > 0 || evidence.wasPolled
        || (record.extras->doubts && record.extras->doubts->isPolled());
}

AgeDoubt ageDoubtForRelease(const LockRecord& hold, bool isPolled)
{
    const bool isStored = hold.extras->holders && hold.extras->holders->front().storedMs > 0;
    // With a reused token, a new acquisition looks like a renewal. Without a TTL, polling does not notice it at all.
    const bool mayHideAcquisition = hold.renewals > 0 || (isPolled && !hold.hasDeadline());
    const bool isTokenOwn = hold.hasToken && identifiesHold(tokenScopeOf(hold.token, hold.type, hold.family));
    return !isStored && mayHideAcquisition && !isTokenOwn ? AgeDoubt::Rewritten : AgeDoubt(hold.ageDoubt);
}

} // namespace

HoldAge holdAgeOf(const LockRecord& record, SteadyTime now)
{
    const HeldBound bound = record.heldBound(now);
    HoldAge age { record.heldFor(isKnownOnlyToTrace(record) ? endOfKnownAge(record, now) : now), bound,
        ageSourceOfRecord(record, bound), record.isAgeProven() };
    age.isProven = age.isProven && !record.mayHideHandovers;
    if (bound == HeldBound::Exact && record.mayBeSeveralHolds())
        age.bound = HeldBound::AtMost;
    age.isLastUse = !age.isProven && age.source == AgeSource::IdleTime && !wasUsedSinceIdleTime(record);
    const HoldEvidence* evidence = record.extras->evidence.get();
    if (!evidence || evidence->isPresumed() || bound != HeldBound::AtLeast)
        return age;

    // The evidence may repeat a doubted reading of the record, so it does not remove the doubt.
    if (const Milliseconds longer = timeWithoutHandover(record, endOfKnownAge(record, now)); longer > age.length) {
        age.isLastUse = age.isLastUse && longer - age.length <= threshold::currentEvidence;
        age.isProven = age.isProven && !restsOnDoubtedEvidence(record);
        age.length = longer;
        age.source = AgeSource::Evidence;
    }
    return age;
}

HoldAge shownAgeOf(const LockRecord& record, SteadyTime now)
{
    HoldAge age = holdAgeOf(record, now);
    if (age.bound != HeldBound::AtLeast || record.acquiredAt != unknownTime)
        return age;

    const SteadyTime end = endOfKnownAge(record, now);
    const SteadyTime start = evidenceIn(record).isStartKnown ? unknownTime : record.extras->presumedSince;
    Milliseconds presumed = ageFromStart(start, end);
    if (evidenceIn(record).isPresumed())
        presumed = std::max(presumed, timeWithoutHandover(record, end));
    age.isLastUse = age.isLastUse && (start == unknownTime || presumed + threshold::slack < age.length);
    if (presumed <= age.length + threshold::slack)
        return age;
    return { .length = presumed, .source = AgeSource::Evidence, .isProven = false };
}

std::optional<HoldAge> holdAgeOf(const LockRecord& record, const LockHolder& holder, SteadyTime now)
{
    if (holder.since == unknownTime) {
        const bool isSoleHolder = record.mode == LockMode::Exclusive && holderCountOf(record) == 1;
        return isSoleHolder ? std::optional(holdAgeOf(record, now)) : std::nullopt;
    }

    const bool isStored = holder.storedMs > 0;
    return HoldAge { .length = ageFromStart(holder.since, endOfKnownAge(record, now)),
        .bound = isStored && record.state != LockState::Stale ? HeldBound::Exact : HeldBound::AtLeast,
        .source = isStored ? AgeSource::Acquisition : AgeSource::Watch,
        .isProven = isStored || record.ageDoubt != AgeDoubt::Rewritten };
}

SteadyTime holdStartOf(const LockRecord& record)
{
    if (!record.extras->evidence && record.extras->presumedSince == unknownTime)
        return record.heldSince();

    const SteadyTime asOf = endOfKnownAge(record, std::max(record.verifiedAt, evidenceIn(record).reviewedAt));
    const HoldAge age = shownAgeOf(record, asOf);
    return age.source == AgeSource::Evidence ? asOf - age.length : record.heldSince();
}

Milliseconds timeWithoutHandover(const LockRecord& record, SteadyTime now)
{
    const HoldEvidence& evidence = evidenceIn(record);
    const Milliseconds byEvidence = ageFromStart(evidence.heldSince, now);
    if (isAgedOnlyByTrace(record))
        return byEvidence;
    // Only a trace can tell whether a write of the same token was a new hold.
    if (isRewrittenWithoutTtl(record))
        return evidence.isTraced() ? std::min(byEvidence, ageFromStart(evidence.quietSince, now)) : Milliseconds(0);

    Milliseconds held = std::max(byEvidence, record.surelyHeldFor(now));
    // Each new permit of a semaphore is a handover.
    if (const auto& holders = record.extras->holders; record.mode == LockMode::Semaphore && holders) {
        for (const LockHolder& holder : *holders) {
            if (holder.since != unknownTime)
                held = std::min(held, ageFromStart(holder.since, now));
        }
    }
    return held;
}

bool isAgedOnlyByTrace(const LockRecord& record)
{
    return record.mode != LockMode::Exclusive && record.mode != LockMode::Write && evidenceIn(record).isTraced();
}

bool isKnownOnlyToTrace(const LockRecord& record)
{
    return !record.id.isValid() && !record.hasToken && evidenceIn(record).isTraced();
}

bool isRewrittenWithoutTtl(const LockRecord& record)
{
    return record.ageDoubt == AgeDoubt::Rewritten && !record.hasDeadline();
}

bool restsOnDoubtedEvidence(const LockRecord& record)
{
    const HoldEvidence& evidence = evidenceIn(record);
    if (!evidence.isAgeDoubted || evidence.isStartKnown || evidence.heldSince == unknownTime || record.hasDeadline())
        return false;
    return evidence.heldSince + threshold::currentEvidence < record.surelyHeldSince();
}

ProvenAges provenAgesOf(const LockRecord& hold, SteadyTime now, bool isPolled)
{
    ProvenAges ages { .doubt = ageDoubtForRelease(hold, isPolled) };
    ages.greatest = hold.mayBeHeldLonger(now) || hasGuessedAge(hold)
        ? Milliseconds(maximumTtlMs)
        : std::chrono::duration_cast<Milliseconds>(now - hold.heldSince());
    if (ages.doubt == AgeDoubt::Rewritten)
        return ages;

    // The other doubts concern only the time before the watch first saw the hold.
    LockRecord proven = hold;
    if (ages.doubt != AgeDoubt::None)
        setAge(proven, {});
    ages.least = proven.surelyHeldFor(now);
    return ages;
}

QString holdAgeText(const HoldAge& age)
{
    if (!age.isKnown())
        return HoldAgeText::tr("unknown");

    const DurationFormat format = age.length < std::chrono::seconds(1) ? durationText : wholeSecondsText;
    return age.isLastUse ? HoldAgeText::tr("unknown (last used %1 ago)").arg(format(age.length))
                         : holdAgeText(age, format);
}

QString holdAgeText(const HoldAge& age, DurationFormat format)
{
    const QString length = format(age.length);
    if (age.isLastUse)
        return HoldAgeText::tr("idle %1").arg(length);
    // An unproven minimum can be too high, but the hold can also be far longer.
    if (!age.isProven)
        return (age.bound == HeldBound::AtLeast ? QStringLiteral("~ %1+") : QStringLiteral("~ %1")).arg(length);
    if (age.bound == HeldBound::Exact)
        return length;
    return (age.bound == HeldBound::AtLeast ? QStringLiteral("\u2265 ") : QStringLiteral("\u2264 ")) + length;
}

QString holdAgeInWords(const HoldAge& age, DurationFormat format)
{
    if (!age.isKnown())
        return HoldAgeText::tr("an unknown time");

    const QString length = format(age.length);
    if (!age.isProven)
        return (age.bound == HeldBound::AtLeast ? HoldAgeText::tr("probably at least %1") : HoldAgeText::tr("about %1"))
            .arg(length);
    if (age.bound == HeldBound::Exact)
        return length;
    return (age.bound == HeldBound::AtLeast ? HoldAgeText::tr("at least %1") : HoldAgeText::tr("at most %1"))
        .arg(length);
}

} // namespace lockscope
