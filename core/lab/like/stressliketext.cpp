// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/like/stressliketext.h"

#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "lab/model/stresstext.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr int longestLikeName = 80;

QString likeTimeText(Milliseconds time)
{
    return time.count() > 0 && time.count() % 1000 == 0 ? wholeSecondsText(time) : measuredLengthText(time.count());
}

QString observedTimingsText(const LikePlan& plan)
{

    const LockTimings& timings = plan.timings;
    QStringList sentences { StressText::tr("Observed holds of %1: %2 released, %3 expired.")
                                .arg(displayText(timings.name, longestLikeName), QString::number(timings.releasedHolds),
                                    QString::number(timings.expiredHolds)) };

    if (timings.hasNoTtl)
        sentences += StressText::tr("The lock has no TTL.");
    else if (timings.ttl.count() == 0)
        sentences += StressText::tr("The TTL was not observed.");
    else
        sentences += StressText::tr("The TTL is about %1.").arg(likeTimeText(timings.ttl));

    if (timings.longestHold.count() > 0)
        sentences += StressText::tr("The longest released hold took %1.").arg(likeTimeText(timings.longestHold));
    if (timings.currentHold > timings.longestHold && !plan.isLowerBound())
        sentences += StressText::tr("A current hold has lasted %1.").arg(likeTimeText(timings.currentHold));
    if (plan.isLowerBound())
        sentences += StressText::tr("An expired hold is only a lower bound: the length of its work is unknown.");
    if (timings.wasPolled)
        sentences += StressText::tr("The server could only be polled, so the hold times are imprecise.");
    return sentences.join(u' ');
}

QString ttlAdviceText(const LikePlan& plan)
{
    const QString proposed = likeTimeText(plan.proposedTtl.value_or(Milliseconds(0)));
    switch (plan.advice) {
    case TtlAdvice::TooFewHolds:
        return StressText::tr(
            "No TTL is proposed, because too few holds were measured; at least %1 are needed. Observe "
            "the lock for longer, or record it.")
            .arg(fewestHoldsForTtl);
    case TtlAdvice::LeftToExpire:
        return StressText::tr("No TTL is proposed, because these keys are meant to expire.");
    case TtlAdvice::Renewed:
        return StressText::tr("No TTL is proposed, because the holders renew the lock. Its TTL must outlast a pause "
                              "of the holder, and not the work.");
    case TtlAdvice::Unexplained:
        return StressText::tr("No TTL is proposed, because some holds seemed to outlast the TTL although no renewal "
                              "was seen. Observe the lock for longer.");
    case TtlAdvice::Keep:
        return StressText::tr("Keep the TTL of %1. It is at least three times as long as any observed hold.")
            .arg(proposed);
    case TtlAdvice::Shorten:
        return StressText::tr("Proposed TTL: %1. Shorten the TTL only if no hold or pause ever takes that long; the "
                              "observation may have missed rare slow holds.")
            .arg(proposed);
    case TtlAdvice::Raise:
        break;
    }
    if (plan.isLowerBound())
        return StressText::tr(
            "Proposed TTL: at least %1. This may still be too short, so measure the work or renew the lock.")
            .arg(proposed);
    return StressText::tr("Proposed TTL: %1, which is at least three times as long as any observed hold.")
        .arg(proposed);
}

/// Empty if no TTL is known or proposed.
QString ttlPriceText(const LikePlan& plan)
{
    const Milliseconds present = plan.timings.ttl;
    const Milliseconds chosen = plan.proposedTtl.value_or(present);
    if (chosen.count() == 0 || plan.timings.isLeftToExpire)
        return {};

    if (plan.timings.hasNoTtl)
        return StressText::tr(
            "The price: after a crash, the lock would block other clients for up to %1 instead of forever.")
            .arg(likeTimeText(chosen));
    if (present.count() == 0 || present == chosen)
        return StressText::tr("The price: after a crash, the lock blocks other clients for up to %1.")
            .arg(likeTimeText(chosen));
    return StressText::tr("The price: after a crash, the lock would block other clients for up to %1 instead of %2.")
        .arg(likeTimeText(chosen), likeTimeText(present));
}

QString likeVerdictText(const StressReport& report)
{
    if (report.verdict() == StressVerdict::Held)
        return StressText::tr("no violation");
    if (report.verdict() == StressVerdict::Violated)
        return StressText::tr("violated");
    return StressText::tr("not tested");
}

} // namespace

QString likeHeadline(const StressReport& report)
{
    const LockTimings& timings = report.like->plan.timings;
    const QString name = displayText(timings.name, longestLikeName);
    const bool isTooShort = std::ranges::count(report.violations, ViolationCause::LeaseTooShort, &Violation::cause) > 0;
    if (timings.ttl.count() == 0 || !report.faults.empty())
        return {};
    if (isTooShort)
        return StressText::tr("The TTL of %1 is too short.").arg(name);

    const bool isEnough = report.verdict() == StressVerdict::Held && !report.like->plan.isLowerBound();
    return isEnough ? StressText::tr("The TTL of %1 was long enough for the observed holds.").arg(name) : QString();
}

QList<TestedTtl> testedTtls(const StressReport& report)
{
    const LikePlan& plan = report.like->plan;
    const bool hasPresentTtl = plan.timings.ttl.count() > 0;
    const StressReport* const proposed = hasPresentTtl ? report.like->compared.get() : &report;

    QList<TestedTtl> tested;
    const auto add = [&tested](const QString& sentence, Milliseconds ttl, const StressReport& run) {
        tested.append({ run.verdict(), sentence.arg(likeTimeText(ttl), likeVerdictText(run)),
            StressText::tr("A crash blocks other clients for up to %1.").arg(likeTimeText(ttl)) });
    };
    if (plan.isRunnable && hasPresentTtl)
        add(StressText::tr("With the present TTL of %1: %2."), plan.timings.ttl, report);
    if (!plan.proposedTtl || !proposed)
        return tested;

    if (plan.isLowerBound() && proposed->verdict() == StressVerdict::Held)
        add(StressText::tr("With the proposed TTL of %1: %2 if the work takes less than %1."), *plan.proposedTtl,
            *proposed);
    else
        add(StressText::tr("With the proposed TTL of %1: %2."), *plan.proposedTtl, *proposed);
    return tested;
}

QString likeMethodText(const LikePlan& plan)
{
    if (!plan.isRunnable)
        return StressText::tr("The observation does not give both a TTL and a hold time to test.");

    QStringList sentences { StressText::tr(
        "This test runs the lock's timings on a sandbox with the built-in strategy %1. It "
        "does not test the application's code.")
                                .arg(QString::fromLatin1(plan.load.strategy)) };
    if (plan.divisor > 1)
        sentences += StressText::tr("All times are scaled down by a factor of %1.").arg(plan.divisor);
    if (plan.timings.isRenewed)
        sentences += StressText::tr("Holds are limited to three times the TTL.");
    else if (plan.isLowerBound())
        sentences += StressText::tr("The work of an expired hold is assumed to take 1.5 times the TTL.");
    if (!plan.timings.waiters)
        sentences += StressText::tr("Waiters were not counted, so one rival is assumed.");
    return sentences.join(u' ');
}

QString likeSummary(const LikePlan& plan) { return observedTimingsText(plan) + u'\n' + ttlAdviceText(plan); }

QStringList likePlanLines(const LikePlan& plan)
{
    QStringList lines { observedTimingsText(plan), ttlAdviceText(plan), ttlPriceText(plan), likeMethodText(plan) };
    lines.removeAll(QString());
    return lines;
}

QStringList likeResultLines(const StressReport& report)
{
    if (!report.like)
        return {};

    QStringList lines;
    const QList<TestedTtl> tested = testedTtls(report);
    for (const TestedTtl& ttl : tested)
        lines += ttl.result;
    return lines + likePlanLines(report.like->plan);
}

} // namespace lockscope
