// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/slowspell.h"

#include "assessment/advice/slowholds.h"
#include "assessment/thresholds.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace lockscope {

namespace {

/// Shorter than liveHoldsMs, because a lock that has just become busy needs more than half of this time to show it.
constexpr qint64 busyShareSpanMs = 30'000;
/// In the first seconds of a watch, a short burst would be most of the time.
constexpr qint64 shortestBusyShareSpanMs = 20'000;
/// Holds that differ by this factor are of two kinds, however few they are.
constexpr qint64 unmistakableGap = 40;
/// A Slowdown sees enough of shorter holds within half a minute.
constexpr qint64 shortestLongHoldMs = 4000;
constexpr qint64 noLongHoldMs = std::numeric_limits<qint32>::max();

/// The division of a trace, with the time held in place of the time waited.
SlowHolds slowHoldsByTimeHeld(const HoldLengths& lengths)
{
    HoldsByOwner group { lengths, lengths.totalUs() };
    for (const HoldLengths::Bucket& bucket : lengths.buckets())
        group.waitedUsByBucket[bucket.index] = bucket.sumUs;
    return slowHoldsOf(group);
}

/// Halfway between the usual and the slow holds, on a logarithmic scale.
qint64 leastSlowMsOf(qint64 usualMs, qint64 slowMs)
{
    return qRound64(std::sqrt(double(slowMs) * double(std::max<qint64>(usualMs, 1))));
}

/// The factor between the longer usual holds and the shorter slow ones; 0 if one kind is missing.
double gapBetweenHoldKinds(const HoldLengths& lengths, qint64 leastSlowMs)
{
    // A watch times holds by messages, whose jitter blurs the shortest lengths.
    constexpr qint64 shortestExactMs = 10;

    const qint64 usualMs = lengths.below(leastSlowMs).percentileMs(90);
    const qint64 slowMs = lengths.atLeast(leastSlowMs).percentileMs(25);
    return usualMs < 0 || slowMs < 0 ? 0 : double(slowMs) / double(std::max(usualMs, shortestExactMs));
}

/// A trace divides its holds once, but a watch does so every second, and sooner or later a few dozen holds of one
/// widely spread kind fall into two by chance. The fewer holds there are, the wider the gap must therefore be.
bool isHoldDivisionCertain(const HoldLengths& lengths, const SlowHolds& slow)
{
    const double gap = gapBetweenHoldKinds(lengths, leastSlowMsOf(slow.usualMs, slow.slowMs));
    const qint64 usualCount = lengths.count() - slow.count;

    // A slow worker that returns at once has most of the holds.
    const bool areFew = 2 * slow.count <= 3 * usualCount || gap >= unmistakableGap;
    return slow.count >= 2 && areFew && gap >= slowHoldFactor && gap * double(std::min(slow.count, usualCount)) >= 50;
}

/// Nothing unless a few far longer holds explain why the busiest key is held.
SlowHolds dominantSlowHoldsOf(const GroupSums& live)
{
    const SlowHolds slow = live.isShared ? SlowHolds() : slowHoldsByTimeHeld(live.lengths);

    // The busiest key may instead have one endless hold.
    const bool fillBusiestKey = 2 * double(slow.count * slow.slowMs) >= live.keys.leastMs();
    return fillBusiestKey && isHoldDivisionCertain(live.lengths, slow) ? slow : SlowHolds();
}

/// Far less than a beginning needs, so that a group at the limit does not flicker.
bool doesSlowSpellLast(const SlowSpell& spell, const HoldLengths& lengths, double busy)
{
    const qint64 leastSlowMs = leastSlowMsOf(spell.usualMs, spell.slowMs);
    const bool areSlowHoldsHeavy = 4 * lengths.atLeast(leastSlowMs).totalUs() >= lengths.totalUs();
    return 3 * busy >= 1 && areSlowHoldsHeavy && gapBetweenHoldKinds(lengths, leastSlowMs) >= 2;
}

/// When all holds become slower or faster at once, as after a fix, the live holds also have two kinds for a while.
bool doHoldKindsAlternate(
    const SlowHolds& slow, const HoldLengths& live, const ActivityLog& log, const LockPlace& place)
{
    constexpr qint64 shortestSpanMs = 10'000;
    const qint64 leastSlowMs = leastSlowMsOf(slow.usualMs, slow.slowMs);
    const HoldLengths recent = log.latest(place, std::max(shortestSpanMs, 2 * slow.slowMs)).sums.lengths;

    const qint64 recentUsual = recent.below(leastSlowMs).count();
    return recentUsual > 0 && recentUsual < recent.count() && recentUsual < live.below(leastSlowMs).count();
}

qint64 firstSlowHoldMs(const SlowSpell& spell, const ActivityLog& log, const LockPlace& place)
{
    const qint64 leastSlowMs = leastSlowMsOf(spell.usualMs, spell.slowMs);
    const auto slowCountOf
        = [&](qint64 spanMs) { return log.latest(place, spanMs).sums.lengths.atLeast(leastSlowMs).count(); };

    qint64 agoMs = liveHoldsMs;
    for (const qint64 all = slowCountOf(agoMs); agoMs > 0 && slowCountOf(agoMs) == all;)
        agoMs -= activityBarMs(log.period());
    return log.endMs() - agoMs;
}

bool differsTwofold(qint64 oneMs, qint64 otherMs) { return std::max(oneMs, otherMs) > 2 * std::min(oneMs, otherMs); }

/// The spell's figure, unless each of its latest slow holds is clearly longer, or each is clearly shorter.
qint64 latestSlowMsOf(const SlowSpell& spell, const ActivityLog& log, const LockPlace& place)
{
    const qint64 spanMs = std::max(liveHoldsMs, 4 * log.latest(place, liveHoldsMs).sums.lengths.longestMs());
    const HoldLengths slow = log.latest(place, spanMs).sums.lengths.atLeast(leastSlowMsOf(spell.usualMs, spell.slowMs));

    const bool areLonger = slow.below(spell.slowMs * 5 / 4).count() == 0;
    const bool areShorter = slow.atLeast(spell.slowMs * 4 / 5).count() == 0;
    return slow.count() >= 2 && (areLonger || areShorter) ? slow.medianMs() : spell.slowMs;
}

/// No hold is long until a usual one is known.
qint64 leastLongHoldMs(const HoldLengths& usual)
{
    constexpr qint64 mostHoldsWithoutSpread = 2;
    constexpr qint64 mostHoldsWithoutOutlier = 5;
    if (usual.count() == 0)
        return noLongHoldMs;
    if (usual.count() <= mostHoldsWithoutSpread)
        return std::max(unmistakableGap * usual.longestMs(), shortestLongHoldMs);

    // The longest of many holds is left out, so that one hung worker does not hide a slow one.
    const qint64 outliers = usual.count() > mostHoldsWithoutOutlier ? 1 : 0;
    const int percent = int(std::min<qint64>(100 * (usual.count() - outliers) / usual.count(), 98));
    return std::max(slowHoldMs(usual.percentileMs(percent)), shortestLongHoldMs);
}

} // namespace

void LongHoldRun::add(const HoldSums& ended, qint64 unchangedMs, qint64 wallMs, bool isNoted)
{
    // Like a Slowdown, a run becomes the usual after two hours.
    constexpr qint64 longestRunMs = 2 * 3'600'000LL;

    // An estimated length may be that of several holds.
    const qint64 leastLongMs = ended.isEstimated() ? noLongHoldMs : leastLongHoldMs(usual);
    const HoldLengths longOnes = ended.lengths.atLeast(leastLongMs);
    const bool hasUntimedLongOne = ended.endings > ended.lengths.count() && unchangedMs >= shortestLongHoldMs;
    usual.add(ended.lengths.below(leastLongMs));

    // A lock that an operator had to release was stuck, and not slow.
    const bool hasPaused = wallMs - latestMs > std::min(std::max(holds.medianMs(), untimedMs), busyShareSpanMs / 2);
    if (ended.forced == 0 && (longOnes.count() > 0 || hasUntimedLongOne)) {
        holds.add(longOnes);
        untimedMs = hasUntimedLongOne ? unchangedMs : 0;
        latestMs = wallMs;
    } else if (ended.forced > 0 || hasPaused) {
        usual.add(isNoted ? HoldLengths() : holds);
        holds = {};
        untimedMs = 0;
    }
    if (holds.count() > 1 && holds.totalMs() > longestRunMs)
        usual = std::exchange(holds, {});
}

bool LongHoldRun::isContinuedBy(qint64 heldMs) const
{
    const qint64 leastLongMs = leastLongHoldMs(usual);
    return (holds.count() > 0 || untimedMs >= leastLongMs) && heldMs >= leastLongMs;
}

bool SlowSpell::explains(qint64 heldMs) const
{
    // Longer holds may have been stuck locks that an operator released.
    const bool didHoldersRelease = slowMs < threshold::quickestOperator.count();
    return isOngoing() && didHoldersRelease && heldMs <= threshold::unusualHoldFactor * slowMs;
}

bool SlowSpell::isChangeIn(const ActivityLog& log, const LockPlace& place) const
{
    constexpr qint64 shortestEarlierUseMs = 10'000;
    constexpr qint64 leastShareRise = 3;
    const qint64 barMs = activityBarMs(log.period());
    const qint64 firstSlowBar = (fromMs - activityBarMs(ActivityPeriod::TwoMinutes)) / barMs;
    const QMap<qint64, GroupSums> bars = log.entries().value(place).bars;

    HoldLengths before;
    HoldLengths since;
    QList<qint64> earlierBars;
    for (auto bar = bars.cbegin(); bar != bars.cend(); ++bar) {
        (bar.key() < firstSlowBar ? before : since).add(bar.value().lengths);
        if (bar.key() < firstSlowBar && bar.value().lengths.count() > 0)
            earlierBars += bar.key();
    }
    if (earlierBars.isEmpty()
        || (earlierBars.constLast() - earlierBars.constFirst() - 1) * barMs < shortestEarlierUseMs)
        return false;

    const qint64 leastSlowMs = leastSlowMsOf(usualMs, slowMs);
    return since.atLeast(leastSlowMs).count() * before.count()
        > leastShareRise * before.atLeast(leastSlowMs).count() * since.count();
}

void SlowSpell::follow(const ActivityLog& log, const LockPlace& place, const LongHoldRun& run, bool isRunContinued)
{
    const ActivityLog::Latest recent = log.latest(place, busyShareSpanMs);
    const double busy = recent.sums.keys.leastMs() / double(std::max(recent.observedMs, shortestBusyShareSpanMs));
    const bool isMostlyHeld = 2 * busy > 1;
    if (!isMostlyHeld && !isOngoing())
        return;

    // A run begins a spell, or completes the figure of one that it began.
    const bool isRunTimed = run.holds.count() > 0;
    if (isOngoing() ? isLowerBound && isRunTimed : isRunContinued) {
        slowMs = isRunTimed ? run.holds.medianMs() : run.untimedMs;
        usualMs = run.usual.medianMs();
        isLowerBound = !isRunTimed;
        fromMs = isOngoing() ? fromMs : run.latestMs;
        endedMs = 0;
        return;
    }

    const GroupSums live = log.latest(place, liveHoldsMs).sums;
    const SlowHolds slow = isMostlyHeld ? dominantSlowHoldsOf(live) : SlowHolds();
    if (slow.count == 0 || !doHoldKindsAlternate(slow, live.lengths, log, place)) {
        const bool doesRunLast = (isRunTimed || run.untimedMs > 0) && 3 * busy >= 1;
        if (isOngoing() && !doesRunLast && !doesSlowSpellLast(*this, live.lengths, busy))
            endedMs = log.endMs();
    } else if (!isOngoing()) {
        *this = { .slowMs = slow.slowMs, .usualMs = slow.usualMs };
        fromMs = firstSlowHoldMs(*this, log, place);
    } else if (isLowerBound || differsTwofold(slow.slowMs, slowMs)) {
        *this = { fromMs, 0, slow.slowMs, slow.usualMs };
    }

    if (isOngoing() && !isLowerBound)
        slowMs = latestSlowMsOf(*this, log, place);
}

} // namespace lockscope
