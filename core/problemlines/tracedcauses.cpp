// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/tracedcauses.h"

#include "assessment/advice/contentioncause.h"
#include "assessment/advice/slowholds.h"
#include "assessment/assessment.h"
#include "assessment/thresholds.h"
#include "locks/lockdoubts.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// In its first seconds, a trace has seen too few holds for stable figures.
constexpr qint64 shortestTellingTraceMs = 5000;
/// Shows an improvement sooner than liveHoldsMs does.
constexpr qint64 recentSpanMs = 20'000;

/// A trace that was stopped at once, or that followed an idle key of the group, has not seen the holds in question.
bool provesNoWaits(const ContentionGroup& group, const Contention& all)
{
    const bool sawBusyKey = all.durationMs >= shortestTellingTraceMs && group.topKey.holds >= leastComparedHolds
        && 3 * group.topKey.heldMs >= all.durationMs;

    // Clients that give up at once lose their run instead of time.
    const ContentionFigures& figures = group.figures;
    const bool wasWorkSkipped = figures.abandonedWaits > 0 || (figures.refusals > 0 && figures.waits == 0);
    const bool wereClientsHeldUp = group.cause != ContentionCause::None || hasUnexplainedWaits(group, all);
    return sawBusyKey && !wereClientsHeldUp && !wasWorkSkipped && !group.hasProblem;
}

bool isAboutSlowHolds(const ContentionGroup& group)
{
    using enum ContentionCause;
    const ContentionCause cause = group.cause;
    return cause == SlowClient || cause == SlowKey || cause == SlowHolds;
}

/// The slow holds that the cause names, which may be a single one.
SlowHolds slowHoldsOfCause(const ContentionGroup& group)
{
    if (group.othersHoldMs < 0)
        return group.slowHolds;

    const ContentionFigures& own = group.clients.at(group.culprit).figures;
    return { 1, std::max(own.holdMaxMs, own.earlierMaxMs), group.othersHoldMs };
}

/// A stray slow hold does not keep a cause alive: such holds must take a fifth of the share that they had in the trace.
bool doLiveHoldsShow(const TracedCause& traced, const ActivityLog::Latest& live)
{
    const SlowHolds slow = slowHoldsOfCause(traced.group);
    const qint64 liveMs = live.sums.lengths.atLeast(slow.slowMs / 2).totalMs();
    const qint64 tracedMs = std::max<qint64>(traced.endMs - traced.startedMs, 1);
    const double tracedShare = std::min(double(slow.count * slow.slowMs) / double(tracedMs), 1.0);
    return liveMs > 0 && 5 * double(liveMs) >= tracedShare * double(live.observedMs);
}

/// A cause that is over stays so, because later slow holds may be those of another client.
void followSlowCause(TracedCause& traced, const LockTrends& trends)
{
    using enum TracedCause::State;
    if (!isAboutSlowHolds(traced.group) || (traced.state != Dated && traced.state != Live))
        return;

    // One very long hold would otherwise keep the cause current for all of liveHoldsMs.
    const auto trend = std::ranges::find(trends.groups(), traced.place(), &GroupTrend::place);
    const bool hasSpellEnded = trend != trends.groups().end() && trend->slow.endedMs > traced.startedMs;

    const ActivityLog& log = trends.log(ActivityPeriod::TwoMinutes);
    const ActivityLog::Latest live = log.latest(traced.place(), hasSpellEnded ? recentSpanMs : liveHoldsMs);
    if (!trends.areHoldsTimed()) {
        traced.state = Dated;
    } else if (doLiveHoldsShow(traced, live)) {
        traced.state = Live;
        traced.confirmedMs = log.endMs();
    } else if (traced.confirmedMs != traced.endMs || live.sums.lengths.count() >= leastComparedHolds) {
        traced.state = Over;
    }
}

/// The figures of a trace cover all of its time, so they still show a trouble that has ended since it began.
void followRunningCause(TracedCause& traced, const LockTrends& trends)
{
    const ActivityLog& log = trends.log(ActivityPeriod::TwoMinutes);
    const ActivityLog::Latest recent = log.latest(traced.place(), recentSpanMs);
    const ActivityLog::Latest live = log.latest(traced.place(), liveHoldsMs);

    // The watch does not list every key that a trace sees.
    if (traced.state != TracedCause::State::Tracing || !trends.areHoldsTimed() || live.sums.keys.leastMs() <= 0)
        return;

    const double busy = recent.sums.keys.leastMs() / double(std::max(recent.observedMs, recentSpanMs));
    traced.peakBusy = std::max(traced.peakBusy, busy);
    const bool hasBecomeFree = 2 * traced.peakBusy > 1 && 2 * busy < traced.peakBusy;

    // A slow hold has no length until it ends.
    const bool isOver
        = isAboutSlowHolds(traced.group) ? 2 * busy <= 1 && !doLiveHoldsShow(traced, live) : hasBecomeFree;
    traced.hasEased = hasBecomeFree || isOver;
    if (isOver)
        traced.state = TracedCause::State::Over;
}

/// The live holds need many seconds to show that slow holds have stopped, and a trace may have run for longer still.
void dateEndedSlowCause(TracedCause& traced, const ActivityLog& log)
{
    const bool hasEnded = traced.hasEased || traced.state == TracedCause::State::Over;
    if (!hasEnded || traced.lastSlowMs != 0 || !isAboutSlowHolds(traced.group))
        return;

    const qint64 leastSlowMs = slowHoldsOfCause(traced.group).slowMs / 2;
    const qint64 barMs = activityBarMs(log.period());

    traced.lastSlowMs = traced.endMs;
    for (qint64 agoMs = 0; agoMs < barMs * activityBarCount; agoMs += barMs) {
        if (log.latest(traced.place(), agoMs + barMs).sums.lengths.atLeast(leastSlowMs).count() > 0) {
            traced.lastSlowMs = log.endMs() - agoMs;
            break;
        }
    }
}

/// Once a trouble has eased, a different cause of the same trace would describe the mean of two phases.
std::optional<TracedCause> easedCauseOf(const TracedCause& earlier, const ContentionGroup& group, bool isFinal)
{
    using enum TracedCause::State;
    if (!earlier.hasEased || (earlier.state != Over && isAboutSlowHolds(group)))
        return {};

    TracedCause kept = earlier;
    if (!isFinal || earlier.state == Tracing)
        kept.state = isFinal ? Dated : Tracing;
    return kept;
}

/// Empty if no lock is held far longer than the earlier holds of its group.
QByteArray keyHeldFarLonger(const LockTrends& trends)
{
    for (const GroupTrend& group : trends.groups()) {
        for (const SharedLock& lock : group.holds.oldest) {
            const LockDoubts* doubts = lock->extras->doubts.get();
            if (doubts && doubts->holdLength() == HoldLength::LongerThanPeers
                && unusualSign(*lock, Sign::LongHold, lock->verifiedAt))
                return lock->key;
        }
    }
    return {};
}

} // namespace

void TracedCauses::take(const TraceReport& trace, const std::optional<QByteArray>& key, const ProblemReport& report)
{
    using enum TracedCause::State;
    if (!trace.contention || trace.stop == TraceStop::MonitorRefused)
        return;

    const qint64 endMs = trace.startedMs + trace.durationMs;
    if (!key && std::exchange(m_allTracedMs, endMs) != endMs)
        m_longHold.reset();
    if (!key && trace.isFinal && trace.stop == TraceStop::None)
        m_allDiagnosedMs = endMs;

    const QList<TracedCause> before = m_causes;
    m_causes.removeIf([&](const TracedCause& earlier) {
        return !key || earlier.group.topKey.key == *key || earlier.startedMs == trace.startedMs;
    });

    const bool isTooEarly = !trace.isFinal && trace.durationMs < shortestTellingTraceMs;
    const Contention explained = explainedContention(trace, report);
    for (const ContentionGroup& group : explained.groups) {
        // The start of a live trace shifts a little from report to report.
        const auto same = std::ranges::find(before, LockPlace(group.database, group.pattern), &TracedCause::place);
        const bool isSameTrace = same != before.end() && same->endMs - trace.startedMs > shortestTellingTraceMs / 2;
        const std::optional<TracedCause> eased = isSameTrace ? easedCauseOf(*same, group, trace.isFinal) : std::nullopt;

        const bool hasCause = eased || (!isTooEarly && isLeadingCause(group, explained));
        if (!hasCause && !(trace.isFinal && provesNoWaits(group, explained)))
            continue;

        const TracedCause::State stateOfCause = trace.isFinal ? Dated : Tracing;
        TracedCause traced { hasCause ? stateOfCause : NoWaits, group, trace.startedMs, endMs, endMs };
        traced.group.timeline = {};
        traced.peakBusy = isSameTrace ? same->peakBusy : 0;

        // A final report comes again with new host names, which must not revive its causes.
        if (same != before.end() && same->endMs == endMs && same->state != Tracing) {
            traced.state = same->state;
            traced.confirmedMs = same->confirmedMs;
            traced.lastSlowMs = same->lastSlowMs;
        }

        m_causes.removeIf([&traced](const TracedCause& earlier) { return earlier.place() == traced.place(); });
        m_causes += eased.value_or(traced);
    }
}

void TracedCauses::follow(const LockTrends& trends)
{
    const qint64 oldestMs = trends.log(ActivityPeriod::TwoMinutes).endMs() - threshold::mistakeLifetime.count();
    m_causes.removeIf([oldestMs](const TracedCause& traced) { return traced.confirmedMs < oldestMs; });

    if (const QByteArray key = m_allTracedMs == 0 || m_longHold ? QByteArray() : keyHeldFarLonger(trends);
        !key.isEmpty())
        m_longHold = LongHold { key, trends.log(ActivityPeriod::TwoMinutes).endMs() };

    for (TracedCause& traced : m_causes) {
        followRunningCause(traced, trends);
        followSlowCause(traced, trends);
        dateEndedSlowCause(traced, trends.log(ActivityPeriod::TwoMinutes));
    }
}

} // namespace lockscope
