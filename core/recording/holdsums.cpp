// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/holdsums.h"

#include "locks/expirykind.h"

#include <algorithm>

namespace lockscope {

namespace {

bool isHoldOfSharedLock(const HeldInterval& hold)
{
    return hold.mode == LockMode::Semaphore || hold.mode == LockMode::Read;
}

} // namespace

QList<ChartPeriod> gapsOf(const LockHistory& history, qint64 knownFromMs)
{
    std::vector<RecordedGap> recorded = history.gaps;
    std::ranges::sort(recorded, {}, &RecordedGap::sinceMs);

    QList<ChartPeriod> gaps { ChartPeriod { 0, knownFromMs } };
    for (const RecordedGap& gap : recorded) {
        const qint64 untilMs = gap.untilMs == 0 ? std::numeric_limits<qint64>::max() : gap.untilMs;
        if (gap.sinceMs <= gaps.constLast().untilMs)
            gaps.last().untilMs = std::max(gaps.constLast().untilMs, untilMs);
        else
            gaps += ChartPeriod { gap.sinceMs, untilMs };
    }
    return gaps;
}

qint64 SummedPeriod::observedMs(qint64 startMs, qint64 untilMs) const
{
    startMs = std::max(startMs, fromMs);
    untilMs = std::max(startMs, std::min(untilMs, endMs));

    qint64 ms = untilMs - startMs;
    for (auto gap = std::ranges::upper_bound(gaps, startMs, {}, &ChartPeriod::untilMs);
         gap != gaps.end() && gap->fromMs < untilMs; ++gap)
        ms -= std::min(gap->untilMs, untilMs) - std::max(gap->fromMs, startMs);
    return ms;
}

void HoldSums::add(const HeldInterval& hold, const SummedPeriod& period)
{
    ++holds;
    heldMs += period.observedMs(hold.untilMs - hold.lengthMs(), hold.untilMs);
    longestMs = std::max(longestMs, hold.lengthMs());
    waitersMax = std::max(waitersMax, hold.waitersMax);
    isLowerBound = isLowerBound || !hold.isFromKnown;
    isUncertain = isUncertain || (hold.isPartlyUnobserved() && !hold.isUnread);
    isShared = isShared || isHoldOfSharedLock(hold);

    if (period.contains(hold.fromMs))
        addStart(hold);
    if (hold.hasEnded() && period.contains(hold.untilMs))
        addEnding(hold, period.keepsLengths);
}

void HoldSums::addStart(const HeldInterval& hold)
{
    acquisitions += hold.isFromKnown ? 1 : 0;
    isShared = isShared || isHoldOfSharedLock(hold);
}

void HoldSums::addEnding(const HeldInterval& hold, bool keepsLength)
{
    // An unread hold is always uncertain, but the server's messages have timed it.
    const bool wasObserved = hold.isUnread ? hold.measuredMs >= 0 : !hold.isPartlyUnobserved();
    const ExpiryKind expiry = expiryKindOf(hold.ended, wasObserved, hold.wasShortened);
    ++endings;
    expiries += expiry == ExpiryKind::Lapsed ? 1 : 0;
    shortened += expiry == ExpiryKind::Shortened ? 1 : 0;
    allExpiries += expiry != ExpiryKind::None ? 1 : 0;
    forced += hold.ended == HoldEnd::Forced ? 1 : 0;
    lost += hold.ended == HoldEnd::Lost || hold.ended == HoldEnd::Evicted ? 1 : 0;
    isShared = isShared || isHoldOfSharedLock(hold);

    if (hold.isFromKnown && wasObserved && keepsLength) {
        lengths.add(hold.lengthMs());
        estimates += hold.isLengthEstimated || hold.measuredMs < 0 ? 1 : 0;
    }
}

void HoldSums::add(const HoldSums& other)
{
    acquisitions += other.acquisitions;
    endings += other.endings;
    expiries += other.expiries;
    shortened += other.shortened;
    allExpiries += other.allExpiries;
    heldMs += other.heldMs;
    estimates += other.estimates;
    forced += other.forced;
    lost += other.lost;
    lengths.add(other.lengths);

    holds += other.holds;
    longestMs = std::max(longestMs, other.longestMs);
    waitersMax = std::max(waitersMax, other.waitersMax);
    isLowerBound = isLowerBound || other.isLowerBound;
    isUncertain = isUncertain || other.isUncertain;
    isShared = isShared || other.isShared;
}

} // namespace lockscope
