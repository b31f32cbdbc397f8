// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/holdvalues.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/assessmenttext.h"
#include "assessment/card/cardwords.h"
#include "assessment/holdage.h"
#include "assessment/ledger/processlabels.h"
#include "assessment/thresholds.h"
#include "base/config/typedbytes.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "families/lockrole.h"
#include "families/model/lockholders.h"
#include "families/model/serialisedtext.h"
#include "families/publictoken.h"
#include "locks/jobstate.h"

#include <QDateTime>
#include <QSet>

#include <algorithm>
#include <ranges>
#include <utility>

namespace lockscope {

namespace {

constexpr int widestCardToken = 200;

CardValue unknownCardValue() { return { CardWords::tr("unknown"), ValueCertainty::Unknown }; }

QString joinedCardNotes(QStringList notes)
{
    notes.removeAll(QString());
    return notes.join(CardWords::tr("; ", "between remarks"));
}

/// Many holds last only milliseconds.
QString cardLengthText(Milliseconds length)
{
    return length < std::chrono::seconds(10) ? measuredLengthText(length.count()) : wholeSecondsText(length);
}

QString cardRangeText(const QString& least, const QString& most)
{
    return least == most ? least : CardWords::tr("%1 to %2").arg(least, most);
}

bool hasNoHolder(const JudgedHold& hold)
{
    return hold.verdict.holdsData || hold.verdict.isQueue || evidenceIn(*hold.lock).isExhaustedCounter;
}

CardValue missingHolderValue(const JudgedHold& hold)
{
    if (hold.verdict.holdsData)
        return { CardWords::tr("none"), ValueCertainty::Exact, CardWords::tr("the value is application data") };
    if (hold.verdict.isQueue)
        return { CardWords::tr("none"), ValueCertainty::Exact, CardWords::tr("only the first waiter may acquire it") };
    return { CardWords::tr("unknown"), ValueCertainty::Unknown, CardWords::tr("the key only counts free permits") };
}

QString goneNote(const JudgedHold& hold)
{
    return evidenceIn(*hold.lock).isHolderGone ? CardWords::tr("gone: its pod no longer exists")
                                               : CardWords::tr("gone: its connection closed");
}

/// The time of a sign appears only if it differs from the age of the hold.
QString signOfLifeNote(const JudgedHold& hold)
{
    const Assessment& verdict = hold.verdict;
    if (verdict.lastSign == unknownTime || verdict.heldFor - verdict.quietFor < threshold::slack)
        return {};

    const QString quiet = evidenceAgeText(verdict.quietFor);
    if (verdict.isLastSignEstimated)
        return CardWords::tr("renewed within %1").arg(quiet);
    return (verdict.wasRenewed ? CardWords::tr("renewed %1 ago") : CardWords::tr("last active %1 ago")).arg(quiet);
}

QString silenceNote(const JudgedHold& hold, SteadyTime now)
{
    const Assessment& verdict = hold.verdict;
    if (verdict.hasInferredStop()) {
        return CardWords::tr("by the TTL, stopped renewing about %1 ago")
            .arg(evidenceAgeText(std::chrono::duration_cast<Milliseconds>(now - verdict.inferredStopAt)));
    }

    const QString sign = signOfLifeNote(hold);
    if (!verdict.haveRenewalsStopped)
        return joinedCardNotes({ CardWords::tr("silent"), sign });

    const bool isStopDated = !sign.isEmpty() && verdict.wasRenewed && !verdict.isLastSignEstimated;
    return isStopDated ? CardWords::tr("stopped renewing %1 ago").arg(evidenceAgeText(verdict.quietFor))
                       : joinedCardNotes({ CardWords::tr("stopped renewing"), sign });
}

QString connectionNote(const JudgedHold& hold, const SuppliedFacts& supplied)
{
    std::optional<bool> isConnected = supplied.isConnected;
    bool isProbable = supplied.isConnectionProbable;
    const LockDoubts* doubts = hold.lock->extras->doubts.get();
    if (!isConnected && doubts && doubts->link != HolderLink::Unknown) {
        isConnected = doubts->link == HolderLink::Connected;
        isProbable = true;
    }

    if (!isConnected)
        return {};
    if (!*isConnected)
        return CardWords::tr("connection closed");
    return isProbable ? CardWords::tr("probably connected") : CardWords::tr("connected");
}

void addHolderStatus(CardValue& value, const JudgedHold& hold, const CardContext& context)
{
    const Assessment& verdict = hold.verdict;
    const SuppliedFacts& supplied = context.supplied;
    if (hold.lock->state == LockState::Stale)
        return;

    if (verdict.liveness == Liveness::Alive) {
        const QString sign = signOfLifeNote(hold);
        value.note = context.isShort && !sign.isEmpty() ? sign : joinedCardNotes({ CardWords::tr("alive"), sign });
    } else if (jobStateOf(*hold.lock) == JobState::Missing) {
        value.note = CardWords::tr("its job is not queued, scheduled, retrying or running");
        value.noteTone = CardTone::Critical;
    } else if (verdict.liveness == Liveness::Gone) {
        value.note = goneNote(hold);
        value.noteTone = CardTone::Critical;
    } else if (verdict.liveness == Liveness::Silent) {
        value.note = joinedCardNotes(
            { connectionNote(hold, supplied), silenceNote(hold, context.now), CardWords::tr("may still be working") });
        value.noteTone = verdict.isWarning() ? CardTone::Warning : CardTone::Muted;
    } else {
        value.note = joinedCardNotes({ connectionNote(hold, supplied), signOfLifeNote(hold) });
    }
}

CardValue nameOfOneHolder(const LockRecord& lock, Disclosure disclosure)
{
    if (const quint64 holders = holderCountOf(lock); holders > 1)
        return { CardWords::tr("%n holders", nullptr, pluralCount(qint64(holders))) };

    const QString name = cardHolderName(lock);
    if (name.isEmpty())
        return unknownCardValue();

    const QList<TracedHolder>& traced = evidenceIn(lock).holders;
    const bool isProbable = !traced.isEmpty() && traced.first().certainty == TraceCertainty::Probable;
    return { disclosure == Disclosure::Nothing ? CardWords::tr("hidden") : name,
        isProbable ? ValueCertainty::Estimated : ValueCertainty::Exact };
}

CardValue nameOfSeveralHolders(std::span<const JudgedHold> holds, Disclosure disclosure)
{
    QSet<QString> names;
    for (const JudgedHold& hold : holds)
        names += cardHolderName(*hold.lock);

    if (names.size() == 1)
        return names.contains(QString()) ? unknownCardValue() : nameOfOneHolder(*holds.front().lock, disclosure);

    // The locks without a name may belong to one of the named holders.
    if (names.remove(QString())) {
        return { CardWords::tr("≥ %n holders", nullptr, pluralCount(names.size())), ValueCertainty::AtLeast };
    }
    return { CardWords::tr("%n holders", nullptr, pluralCount(names.size())) };
}

ValueCertainty certaintyOfAge(const HoldAge& age)
{
    if (!age.isProven)
        return ValueCertainty::Estimated;
    if (age.bound == HeldBound::Exact)
        return ValueCertainty::Exact;
    return age.bound == HeldBound::AtLeast ? ValueCertainty::AtLeast : ValueCertainty::AtMost;
}

/// One bound that is true of every hold, or else the range of their ages.
CardValue commonAgeValue(std::span<const JudgedHold> holds, SteadyTime now)
{
    const auto ages = holds | std::views::transform([&](const JudgedHold& hold) { return shownAgeOf(*hold.lock, now); })
        | std::ranges::to<std::vector<HoldAge>>();

    const auto [youngest, oldest] = std::ranges::minmax(ages, {}, &HoldAge::length);
    const bool hasLowerBound = std::ranges::count(ages, HeldBound::AtLeast, &HoldAge::bound) > 0;
    const bool hasUpperBound = std::ranges::count(ages, HeldBound::AtMost, &HoldAge::bound) > 0;
    const bool isProven = std::ranges::all_of(ages, &HoldAge::isProven) && !(hasLowerBound && hasUpperBound);
    if (isProven && !hasLowerBound && !hasUpperBound)
        return { cardRangeText(holdAgeText(youngest), holdAgeText(oldest)) };

    HoldAge common = isProven && hasUpperBound ? oldest : youngest;
    common.bound = hasUpperBound ? HeldBound::AtMost : HeldBound::AtLeast;
    common.isProven = isProven;
    common.isLastUse = std::ranges::all_of(ages, &HoldAge::isLastUse);
    if (!common.isKnown())
        return {
            .text = holdAgeText(common), .certainty = ValueCertainty::AtLeast, .rowText = CardWords::tr("age unknown")
        };
    return { .text = holdAgeText(common),
        .certainty = certaintyOfAge(common),
        .rowText = common.isLastUse ? holdAgeText(common, wholeSecondsText) : QString() };
}

CardValue ageValueInWords(const HoldAge& age)
{
    if (!age.isKnown())
        return unknownCardValue();
    if (age.isLastUse)
        return { holdAgeText(age), certaintyOfAge(age) };

    const DurationFormat format = age.length < std::chrono::seconds(1) ? durationText : wholeSecondsText;
    const bool isOpenEstimate = !age.isProven && age.bound == HeldBound::AtLeast;
    return { isOpenEstimate ? CardWords::tr("about %1 or longer").arg(format(age.length)) : holdAgeInWords(age, format),
        certaintyOfAge(age) };
}

/// After a renewal, the TTL dates only that renewal.
QString estimatedAgeNote(const Assessment& verdict)
{
    const Milliseconds least = std::max(threshold::oldHold, threshold::unusualHoldFactor * verdict.heldFor);
    if (verdict.lastSign != unknownTime || verdict.estimatedAge <= least)
        return {};
    return CardWords::tr("about %1, estimated from the TTL").arg(evidenceAgeText(verdict.estimatedAge));
}

/// A presumed verdict can rest on a greater age than this observation has found.
QString presumedAgeNote(const JudgedHold& hold, SteadyTime now)
{
    const bool isGreater = shownAgeOf(*hold.lock, now).length > holdAgeOf(*hold.lock, now).length;
    return hold.verdict.isPresumed && isGreater ? CardWords::tr("by earlier evidence") : QString();
}

Milliseconds unconfirmedFor(const LockRecord& lock, SteadyTime now)
{
    const bool isOld = lock.state == LockState::Stale && now - lock.verifiedAt >= threshold::slack;
    return isOld ? std::chrono::duration_cast<Milliseconds>(now - lock.verifiedAt) : Milliseconds(0);
}

QString remainingTtlText(Milliseconds left)
{
    if (left > Milliseconds(maximumTtlMs / 100 * 99))
        return CardWords::tr("over 99 years");
    return left < std::chrono::seconds(10) ? durationText(left) : wholeSecondsText(left);
}

/// Empty if the granted TTL is unknown, or would only repeat what is left of it.
QString grantedTtlNote(const QString& left, Milliseconds lease, bool isExact)
{
    const QString granted = cardLengthText(lease);
    if (lease.count() <= 0 || granted == left)
        return {};
    return (isExact ? CardWords::tr("of %1") : CardWords::tr("of ≥ %1")).arg(granted);
}

CardValue missingTtlValue(const LockRecord& lock)
{
    CardValue value { CardWords::tr("none") };
    const qint64 leftMs = storedDeadlineMs(lock).value_or(0) - QDateTime::currentMSecsSinceEpoch();
    value.note = leftMs > 0 ? CardWords::tr("its value has a deadline in %1").arg(evidenceAgeText(Milliseconds(leftMs)))
                            : CardWords::tr("never expires");
    return value;
}

CardValue ttlOfOneHold(const LockRecord& lock, const CardContext& context)
{
    // A record that only a trace has made knows no TTL unless a command has set one.
    const bool wasRead = lock.id.isValid() || lock.hasToken;
    if (!wasRead && (context.supplied.isTtlKnown || !lock.hasDeadline()))
        return suppliedTtlValue(context.supplied);
    if (lock.state == LockState::Stale)
        return unknownCardValue();
    if (!lock.hasDeadline())
        return missingTtlValue(lock);

    CardValue value { remainingTtlText(lock.remaining(context.now)) };
    const HoldEvidence& evidence = evidenceIn(lock);
    if (evidence.isExtendedByOthers) {
        value.note = CardWords::tr("failed attempts appear to extend it, so it will not expire");
        value.noteTone = CardTone::Warning;
    } else if (isCappedDeadline(lock.deadline, context.now)) {
        value.note = CardWords::tr("check its unit");
        value.noteTone = CardTone::Warning;
    } else if (context.isOwn) {
        value.note = grantedTtlNote(value.text, Milliseconds(lock.lease), true);
    } else if (context.supplied.lease.count() > 0) {
        value.note = grantedTtlNote(value.text, context.supplied.lease, context.supplied.isLeaseExact);
    } else if (evidence.isLeaseFromHolder) {
        value.note = grantedTtlNote(value.text, evidence.lease, true);
    }

    const bool hasGrantedTtl = !value.note.isEmpty() && value.noteTone == CardTone::Muted;
    if (context.isShort && hasGrantedTtl)
        value.text += u' ' + std::exchange(value.note, {});
    return value;
}

} // namespace

QString cardHolderName(const LockRecord& lock)
{
    // A recorded lock has the name of its holder, but no token from which to derive it.
    const QString name = holderName(lock);
    const bool isOwnerAName = lock.extras->job.isEmpty() && !isQueueOfFreeLock(lock);
    return name.isEmpty() && isOwnerAName ? lock.extras->owner : labelledHolder(lock, name);
}

QString usualHoldNote(const LockRecord& lock, const ProblemReport* report)
{
    const QByteArray pattern = groupPatternOf(lock.key);
    for (qsizetype i = 0; report && i < report->groups.size(); ++i) {
        const GroupSummary& group = report->groups.at(i);
        if (group.database == lock.database && group.glob == pattern && group.holdP50Ms >= 0)
            return CardWords::tr("usually %1").arg(cardLengthText(Milliseconds(group.holdP50Ms)));
    }

    // Earlier sessions have left only a percentile.
    const LockDoubts* doubts = lock.extras->doubts.get();
    if (doubts && doubts->holdLength() == HoldLength::LongerThanPeers)
        return CardWords::tr("usually ≤ %1").arg(cardLengthText(Milliseconds(doubts->usualHoldMs)));
    return {};
}

CardValue holderValue(std::span<const JudgedHold> holds, const CardContext& context)
{
    const JudgedHold& first = holds.front();
    if (context.isOwn)
        return { CardWords::tr("you") };
    if (std::ranges::all_of(holds, hasNoHolder))
        return missingHolderValue(first);

    CardValue value = holds.size() == 1 ? nameOfOneHolder(*first.lock, context.disclosure)
                                        : nameOfSeveralHolders(holds, context.disclosure);
    const auto isLikeFirst = [&first](const JudgedHold& hold) {
        return hold.verdict.liveness == first.verdict.liveness && jobStateOf(*hold.lock) == jobStateOf(*first.lock);
    };
    // The sign of one reader or permit says nothing about the others.
    if (holderCountOf(*first.lock) <= 1 && std::ranges::all_of(holds, isLikeFirst))
        addHolderStatus(value, first, context);
    value.observedAgo = unconfirmedFor(*first.lock, context.now);
    return value;
}

CardValue waitersValue(const HoldFacts& counted)
{
    CardValue value = unknownCardValue();
    if (counted.isOnlyRefused() || (counted.isContended && counted.waiters <= 0 && counted.refusals > 0)) {
        // The count includes earlier traces, unlike that of the clients' commands.
        const QString refused
            = CardWords::tr("≥ %n attempts refused", nullptr, pluralCount(std::max<qint64>(counted.refusals, 1)));
        value = { refused, ValueCertainty::AtLeast, CardWords::tr("during the hold"), CardTone::Warning };
    } else if (counted.waiters > 0) {
        const QString count = QString::number(counted.waiters);
        value = counted.isWaiterCountExact ? CardValue { count }
                                           : CardValue { QStringLiteral("\u2265 ") + count, ValueCertainty::AtLeast };
    } else if (counted.isContended) {
        value = { CardWords::tr("probably at least 1"), ValueCertainty::Estimated,
            CardWords::tr("clients keep accessing the key") };
    } else if (counted.waiters == 0) {
        value = { CardWords::tr("none seen"), ValueCertainty::AtLeast };
    }

    if (value.certainty != ValueCertainty::Unknown)
        value.observedAgo = counted.evidenceAge;
    return value;
}

CardValue heldForValue(std::span<const JudgedHold> holds, const CardContext& context)
{
    const JudgedHold& first = holds.front();
    CardValue value
        = context.isShort ? ageValueInWords(shownAgeOf(*first.lock, context.now)) : commonAgeValue(holds, context.now);
    // A presumed age also has a warning.
    const QString presumed = context.isShort ? QString() : presumedAgeNote(first, context.now);

    const QByteArray group = groupPatternOf(first.lock->key);
    const bool isOneGroup
        = groupPatternOf(holds.back().lock->key) == group && groupPatternOf(holds[holds.size() / 2].lock->key) == group;
    if (isOneGroup)
        value.note = joinedCardNotes(
            { presumed, estimatedAgeNote(first.verdict), usualHoldNote(*first.lock, context.report) });
    return value;
}

CardValue suppliedTtlValue(const SuppliedFacts& supplied)
{
    if (!supplied.isTtlKnown)
        return unknownCardValue();
    return { supplied.ttl ? remainingTtlText(*supplied.ttl) : CardWords::tr("none") };
}

CardValue ttlValue(std::span<const JudgedHold> holds, const CardContext& context)
{
    if (holds.size() == 1)
        return ttlOfOneHold(*holds.front().lock, context);

    const auto isUnknown = [](const JudgedHold& hold) {
        const LockRecord& lock = *hold.lock;
        return lock.state == LockState::Stale || (!lock.id.isValid() && !lock.hasToken && !lock.hasDeadline());
    };
    if (std::ranges::any_of(holds, isUnknown))
        return unknownCardValue();

    const auto [first, last]
        = std::ranges::minmax_element(holds, {}, [](const JudgedHold& hold) { return hold.lock->deadline; });
    if (!first->lock->hasDeadline())
        return { CardWords::tr("none"), ValueCertainty::Exact, CardWords::tr("never expire") };

    const QString least = remainingTtlText(first->lock->remaining(context.now));
    if (!last->lock->hasDeadline())
        return { QStringLiteral("\u2265 ") + least, ValueCertainty::AtLeast, CardWords::tr("some never expire") };
    return { cardRangeText(least, remainingTtlText(last->lock->remaining(context.now))) };
}

CardValue tokenValue(const JudgedHold& hold, const CardContext& context)
{
    const LockRecord& lock = *hold.lock;
    if (!lock.hasToken || hasNoHolder(hold) || holderCountOf(lock) > 1)
        return {};
    if (context.disclosure == Disclosure::Nothing)
        return { CardWords::tr("hidden") };

    // A record from a recording has only the fingerprint.
    if (context.disclosure == Disclosure::Tokens || isFingerprint(lock.token))
        return { lock.token.isEmpty() ? CardWords::tr("empty") : displayToken(lock.token, widestCardToken) };

    // Application data could be guessed from its fingerprint.
    return { mayHoldApplicationData(lock) ? QString() : PublicToken(lock).shownFingerprint() };
}

} // namespace lockscope
