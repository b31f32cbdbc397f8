// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/slowdownfinder.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace lockscope {

namespace {

/// By how much slow holds are longer than the median, and more frequent than before.
constexpr qint64 leastSlowdownFactor = 3;
/// The scheduler of a busy computer alone can lengthen holds by this much.
constexpr qint64 leastSlowdownMs = 20;
constexpr qint64 leastSlowHolds = 8;
/// One pause of a server or a client lengthens all current holds, but they end within a second or two.
constexpr qsizetype leastSlowSteps = 4;
/// When messages arrive late, some holds seem longer and others shorter, but their mean stays. One slow worker of eight
/// raises it by a tenth or more, however rare its holds are.
constexpr double leastMeanHoldRise = 1.08;
/// The natural logarithm of the odds against chance, for a beginning and for an end. The test runs every second.
constexpr double leastSlowdownEvidence = 16;
constexpr qint64 shortestRecoveryMs = 5000;

constexpr qint64 leastUsualHolds = 20;
constexpr qint64 shortestUsualMs = 10'000;
/// After this time, a slowdown becomes the usual. The usual holds are also forgotten after once to twice this time.
constexpr qint64 usualHoldsLastMs = 2 * 3'600'000LL;
constexpr qsizetype mostSlowSteps = 64;
constexpr qint64 oldestSlowStepMs = 30 * 60'000LL;
constexpr qsizetype mostEndedSlowdowns = 16;

double meanHoldMsOf(qint64 heldMs, qint64 holds) { return double(heldMs) / double(std::max<qint64>(holds, 1)); }

} // namespace

qint64 slowHoldMs(qint64 usualMs) { return std::max(usualMs * leastSlowdownFactor, usualMs + leastSlowdownMs); }

void SlowdownFinder::Counts::add(const Counts& more)
{
    holds += more.holds;
    slow += more.slow;
    heldMs += more.heldMs;
}

/// If each hold is slow with the same probability.
double SlowdownFinder::Counts::logLikelihood() const
{
    const auto term
        = [this](qint64 part) { return part == 0 ? 0 : double(part) * std::log(double(part) / double(holds)); };
    return term(slow) + term(holds - slow);
}

SlowdownFinder::Counts SlowdownFinder::countsOf(const HoldLengths& lengths) const
{
    return { lengths.count(), lengths.atLeast(m_thresholdMs).count(), lengths.totalMs() };
}

void SlowdownFinder::add(const HoldLengths& lengths, qint64 wallMs, qint64 spanMs)
{
    // The first span may still have holds from the interruption.
    if (std::exchange(m_isInterrupted, false))
        return;

    m_observedMs += spanMs;
    if (lengths.count() > 0 && m_run)
        followRun(lengths, wallMs);
    else if (lengths.count() > 0)
        search(lengths, wallMs, spanMs);

    m_stretchMs += spanMs;
    m_longestStretchMs = std::max(m_longestStretchMs, m_stretchMs);
}

void SlowdownFinder::interrupt()
{
    m_isInterrupted = true;
    m_stretchMs = 0;
    if (!m_run)
        return;

    m_run->slowdown.isOngoing = false;
    m_run->slowdown.mayHaveEndedLater = true;
}

void SlowdownFinder::learn(const HoldLengths& lengths)
{
    m_usual.add(lengths);
    m_recent.add(lengths);
    if (m_observedMs - m_recentSinceMs >= usualHoldsLastMs && m_recent.count() >= leastUsualHolds) {
        m_usual = std::exchange(m_recent, {});
        m_recentSinceMs = m_observedMs;
    }
}

/// Where long holds are a part of the usual mixture, only still longer ones are slow.
void SlowdownFinder::adaptThreshold()
{
    if (m_usual.count() < leastUsualHolds || m_observedMs < shortestUsualMs)
        return;

    const qint64 thresholdMs = std::max(slowHoldMs(m_usual.medianMs()), m_usual.percentileMs(95) * 3 / 2);
    const bool isWorthRecounting = std::abs(thresholdMs - m_thresholdMs) > m_thresholdMs / 8;
    if (!isWorthRecounting)
        return;

    m_thresholdMs = thresholdMs;
    for (Step& step : m_steps)
        step.counts = countsOf(step.lengths);
}

void SlowdownFinder::search(const HoldLengths& lengths, qint64 wallMs, qint64 spanMs)
{
    while (!m_steps.isEmpty()
        && (m_steps.size() >= mostSlowSteps || m_observedMs - m_steps.constFirst().observedMs > oldestSlowStepMs))
        learn(m_steps.takeFirst().lengths);
    adaptThreshold();

    const Counts counts = countsOf(lengths);
    if (m_thresholdMs > 0 && counts.slow > 0) {
        m_steps += Step { lengths, counts, wallMs - spanMs, m_observedMs - spanMs, m_stretchMs, m_longestStretchMs };
        if (const std::optional<qsizetype> first = firstSlowStep())
            beginRun(*first, wallMs);
    } else if (m_steps.isEmpty()) {
        learn(lengths);
    } else {
        m_steps.last().lengths.add(lengths);
        m_steps.last().counts.add(counts);
    }
}

/// The most likely step at which the share of slow holds rose, if the rise is certain and matters.
std::optional<qsizetype> SlowdownFinder::firstSlowStep() const
{
    Counts all = countsOf(m_usual);
    for (const Step& step : m_steps)
        all.add(step.counts);

    std::optional<qsizetype> best;
    double bestEvidence = leastSlowdownEvidence;
    Counts after;
    qsizetype slowSteps = 0;
    for (qsizetype first = m_steps.size() - 1; first >= 0; --first) {
        after.add(m_steps.at(first).counts);
        slowSteps += m_steps.at(first).counts.slow > 0 ? 1 : 0;
        const Counts before { all.holds - after.holds, all.slow - after.slow, all.heldMs - after.heldMs };
        if (after.share() < before.share() * leastSlowdownFactor)
            continue;

        const double evidence = before.logLikelihood() + after.logLikelihood() - all.logLikelihood();
        if (evidence < bestEvidence)
            continue;
        bestEvidence = evidence;
        const bool matters = slowSteps >= leastSlowSteps && after.slow >= leastSlowHolds
            && meanHoldMsOf(after.heldMs, after.holds) >= meanHoldMsOf(before.heldMs, before.holds) * leastMeanHoldRise;
        best = matters ? std::optional(first) : std::nullopt;
    }
    return best;
}

void SlowdownFinder::beginRun(qsizetype first, qint64 wallMs)
{
    const Step start = m_steps.at(first);
    Run run { .last = m_steps.constLast().lengths, .beganMs = start.observedMs, .lastMs = m_observedMs };
    for (qsizetype step = first + 1; step < m_steps.size() - 1; ++step)
        run.lengths.add(m_steps.at(step).lengths);

    // A short observation misses long holds and rare ones, so their absence from it shows nothing.
    const qint64 slowMs = run.lengths.atLeast(m_thresholdMs).medianMs();
    const qint64 intervalMs = (m_steps.constLast().observedMs - start.observedMs) / (m_steps.size() - 1 - first);
    if (start.longestStretchMs < std::max(slowMs, intervalMs) * leastSlowdownFactor)
        return;

    for (qsizetype step = 0; step < first; ++step)
        learn(m_steps.at(step).lengths);
    m_steps.clear();

    const qint64 wholeSecondsHeldMs = slowMs / 1000 * 1000; // holds are counted when they end
    run.slowdown = { .fromMs = start.wallMs - wholeSecondsHeldMs,
        .untilMs = wallMs,
        .isOngoing = true,
        .mayHaveBegunEarlier = start.stretchMs <= slowMs + intervalMs };
    m_run = std::move(run);
    describeRun();
}

void SlowdownFinder::followRun(const HoldLengths& lengths, qint64 wallMs)
{
    Run& run = *m_run;
    run.tail.add(lengths);

    // The logarithm of the odds that the tail has the usual share of slow holds, and not that of the slowdown.
    const Counts tail = countsOf(run.tail);
    const double usualShare = countsOf(m_usual).share();
    const double slowShare = std::max(countsOf(run.lengths).share(), usualShare * leastSlowdownFactor);
    const double recovery
        = double(tail.holds) * (slowShare - usualShare) - double(tail.slow) * std::log(slowShare / usualShare);

    if (recovery <= 0) {
        run.lengths.add(std::exchange(run.last, std::exchange(run.tail, {})));
        run.lastMs = m_observedMs;
        run.slowdown.untilMs = wallMs;
        run.slowdown.isOngoing = true;
        run.slowdown.mayHaveEndedLater = false;
        describeRun();
    }

    // The first seconds of late messages can raise the mean by chance.
    const double usualMeanMs = meanHoldMsOf(m_usual.totalMs(), m_usual.count());
    const bool wasMistaken
        = meanHoldMsOf(run.lengths.totalMs(), run.lengths.count()) < usualMeanMs * (1 + leastMeanHoldRise) / 2;
    const bool hasPaused = m_observedMs - run.lastMs >= std::max(shortestRecoveryMs, 2 * run.slowdown.slowMs);
    if (wasMistaken) {
        m_run.reset();
    } else if (recovery >= leastSlowdownEvidence && hasPaused) {
        run.slowdown.isOngoing = false;
        m_ended += run.slowdown;
        if (m_ended.size() > mostEndedSlowdowns)
            m_ended.removeFirst();
        m_run.reset();
    } else if (run.lastMs - run.beganMs >= usualHoldsLastMs) {
        m_usual = run.lengths;
        m_recent = {};
        m_recentSinceMs = m_observedMs;
        m_run.reset();
    }
}

void SlowdownFinder::describeRun()
{
    const HoldLengths& lengths = m_run->lengths;
    const HoldLengths slow = lengths.atLeast(m_thresholdMs);
    Slowdown& slowdown = m_run->slowdown;
    slowdown.usualMs = std::max<qint64>(m_usual.medianMs(), 1);
    slowdown.costMs = slow.totalMs();

    // If all holds have slowed down, the shorter ones may still be below the threshold.
    const bool areMostSlow = lengths.medianMs() >= slowHoldMs(slowdown.usualMs) * 4 / 5
        && lengths.percentileMs(33) >= 2 * std::max<qint64>(m_usual.percentileMs(33), 1);
    slowdown.slowMs = areMostSlow ? lengths.medianMs() : slow.medianMs();
    slowdown.oneIn = areMostSlow ? 1 : std::max<qint64>(qRound64(double(lengths.count()) / double(slow.count())), 2);
}

QList<Slowdown> SlowdownFinder::slowdowns() const
{
    return m_run ? m_ended + QList<Slowdown> { m_run->slowdown } : m_ended;
}

} // namespace lockscope
