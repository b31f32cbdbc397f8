// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/holdperiod.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The parts of `period` that were observed, in order.
std::vector<ChartPeriod> observedPartsOf(const HoldChart& chart, const ChartPeriod& period)
{
    std::vector<ChartPeriod> parts;
    for (qsizetype i = 0; i < chart.gaps.size(); ++i) {
        const qint64 nextGapMs = i + 1 < chart.gaps.size() ? chart.gaps[i + 1].fromMs : chart.known.untilMs;
        const ChartPeriod part { std::max(chart.gaps[i].untilMs, period.fromMs), std::min(nextGapMs, period.untilMs) };
        if (part.fromMs < part.untilMs)
            parts.push_back(part);
    }
    return parts;
}

qint64 observedMsBetween(const std::vector<ChartPeriod>& parts, qint64 fromMs, qint64 untilMs)
{
    qint64 sumMs = 0;
    for (auto part = std::ranges::upper_bound(parts, fromMs, {}, &ChartPeriod::untilMs);
         part != parts.end() && part->fromMs < untilMs; ++part)
        sumMs += std::min(part->untilMs, untilMs) - std::max(part->fromMs, fromMs);
    return sumMs;
}

void measurePeriodUse(const HoldChart& chart, std::vector<ChartPeriod> holds, HoldPeriod& result)
{
    const std::vector<ChartPeriod> parts = observedPartsOf(chart, result.period);
    result.observedMs = observedMsBetween(parts, result.period.fromMs, result.period.untilMs);
    if (!std::ranges::is_sorted(holds, {}, &ChartPeriod::fromMs))
        std::ranges::stable_sort(holds, {}, &ChartPeriod::fromMs);

    qint64 reachedMs = 0;
    for (const ChartPeriod& hold : holds) {
        result.observedStarts += observedMsBetween(parts, hold.fromMs, hold.fromMs + 1);
        if (hold.untilMs > reachedMs)
            result.inUseMs += observedMsBetween(parts, std::max(hold.fromMs, reachedMs), hold.untilMs);
        reachedMs = std::max(reachedMs, hold.untilMs);
    }
}

} // namespace

HoldPeriod holdPeriod(const HoldChart& chart, const ChartPeriod& period)
{
    HoldPeriod result {
        .period = period, .byLane = QList<qint64>(chart.lanes.size()), .isIncomplete = chart.history->wasPolled
    };
    std::vector<ChartPeriod> holds;
    std::vector<qint64> lengthsMs;
    qint64 estimates = 0;
    for (size_t i = 0; i < chart.holds.size(); ++i) {
        const HeldInterval& held = chart.history->intervals[i];
        const qint64 lengthMs = chart.holds[i].lengthMs;
        if (!period.overlaps(held.fromMs, held.fromMs + lengthMs))
            continue;

        holds.push_back({ held.fromMs, held.fromMs + lengthMs });
        ++result.byMark[size_t(chart.holds[i].mark)];
        result.shortened += held.wasShortened ? 1 : 0;
        ++result.byLane[chart.holds[i].lane];
        estimates += held.isLengthEstimated ? 1 : 0;
        result.mostWaiters = std::max(result.mostWaiters, held.waitersMax);
        if (lengthMs > result.longestMs) {
            result.longestMs = lengthMs;
            result.longestFromMs = held.fromMs;
        }
        const bool hasEnded = held.ended != HoldEnd::StillHeld && held.ended != HoldEnd::Unknown;
        if (held.isFromKnown && hasEnded && lengthMs == held.lengthMs())
            lengthsMs.push_back(lengthMs);
    }

    result.holds = std::ssize(holds);
    result.isEstimated = 2 * estimates > result.holds;
    if (!lengthsMs.empty()) {
        const auto middle = lengthsMs.begin() + std::ssize(lengthsMs) / 2;
        std::ranges::nth_element(lengthsMs, middle);
        result.medianMs = *middle;
    }
    for (const ChartedTtl& ttl : chart.ttls) {
        if (ttl.period.fromMs <= period.untilMs && ttl.period.untilMs >= period.fromMs)
            result.ttlsMs += ttl.ttlMs;
    }
    measurePeriodUse(chart, std::move(holds), result);
    return result;
}

} // namespace lockscope
