// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/timelinelanes.h"

#include <algorithm>
#include <bit>
#include <limits>
#include <numeric>
#include <tuple>

namespace lockscope {

namespace {

constexpr size_t spansInABlock = 512;
constexpr quint32 noLane = std::numeric_limits<quint32>::max();
constexpr size_t mostLanes = (1U << 24) - 1;
constexpr size_t worthMerging = 50'000;
constexpr size_t mostMergedLanes = 20'000;
constexpr qint64 columnsFromAfar = 4096; // for all that is recorded
constexpr size_t markKinds = 6;

} // namespace

TimelineLanes::TimelineLanes(
    std::shared_ptr<const LockHistory> history, LaneGrouping grouping, std::vector<bool> matching)
    : m_history(std::move(history))
    , m_grouping(grouping)
    , m_matching(std::move(matching))
{
    sortLanes();
    const bool isByLock = grouping == LaneGrouping::Lock;
    const auto laneOfHolder = [this](TokenPrint holder) { return m_lanes[m_holders.of(holder)]; };
    m_all.spans.reserve(m_history->intervals.size() + (isByLock ? m_history->waits.size() : 0));
    addHolds();
    if (isByLock) {
        for (const WaitingInterval& waiting : m_history->waits)
            add(m_lanes[waiting.lock], waiting.fromMs, waiting.untilMs, WaitedFor);
    }
    for (const HoldOverlap& overlap : m_history->overlaps) {
        add(isByLock ? m_lanes[overlap.lock] : laneOfHolder(overlap.first), overlap.fromMs, overlap.untilMs,
            HeldBySeveral);
        if (!isByLock)
            add(laneOfHolder(overlap.second), overlap.fromMs, overlap.untilMs, HeldBySeveral);
    }
    finish(m_all);
    if (m_all.spans.size() >= worthMerging && m_subjects.size() <= mostMergedLanes)
        merge();
}

void TimelineLanes::addHolds()
{
    const size_t count = m_history->intervals.size();
    m_holdLanes.assign(count, noLane);
    m_holdBlocks.resize((count + spansInABlock - 1) / spansInABlock);
    for (size_t i = 0; i < count; ++i) {
        const HeldInterval& held = m_history->intervals[i];
        if (m_grouping == LaneGrouping::Lock)
            m_holdLanes[i] = m_lanes[held.lock];
        else if (matches(i))
            m_holdLanes[i] = m_lanes[m_holders.of(held.holder)];
        add(m_holdLanes[i], held.fromMs, held.untilMs, held.isPartlyUnobserved() ? PossiblyHeld : HeldThroughout);
        if (held.ended == HoldEnd::Forced)
            add(m_holdLanes[i], held.untilMs, held.untilMs, EndedByForce);
        HoldBlock& block = m_holdBlocks[i / spansInABlock];
        block.fromMs = std::min(block.fromMs, held.fromMs);
        block.untilMs = std::max(block.untilMs, held.untilMs);
        block.longestMs = std::max(block.longestMs, held.untilMs - held.fromMs);
    }
}

std::vector<TimelineLanes::LaneHold> TimelineLanes::longHolds(
    const Stretch& time, qint64 shortestMs, size_t firstLane, size_t lanes) const
{
    std::vector<LaneHold> found;
    for (size_t at = 0; at < m_holdBlocks.size(); ++at) {
        const HoldBlock& block = m_holdBlocks[at];
        if (block.longestMs < shortestMs || block.untilMs < time.fromMs || block.fromMs >= time.untilMs)
            continue;
        const size_t end = std::min((at + 1) * spansInABlock, m_holdLanes.size());
        for (size_t i = at * spansInABlock; i < end; ++i) {
            if (m_holdLanes[i] - firstLane >= lanes)
                continue;
            const HeldInterval& held = m_history->intervals[i];
            if (held.untilMs - held.fromMs >= shortestMs && held.untilMs >= time.fromMs && held.fromMs < time.untilMs)
                found.push_back({ m_holdLanes[i], i });
        }
    }
    return found;
}

void TimelineLanes::finish(Layer& layer)
{
    const auto isEarlier = [](const Span& one, const Span& other) { return one.fromMs < other.fromMs; };
    if (!std::is_sorted(layer.spans.begin(), layer.spans.end(), isEarlier))
        std::sort(layer.spans.begin(), layer.spans.end(), isEarlier);
    layer.latestEnds.resize((layer.spans.size() + spansInABlock - 1) / spansInABlock, 0);
    for (size_t i = 0; i < layer.spans.size(); ++i) {
        qint64& latest = layer.latestEnds[i / spansInABlock];
        latest = std::max(latest, layer.spans[i].fromMs + layer.spans[i].lengthMs);
    }
}

// A column of pixels that is longer than a pause between two holds can't lie within the pause.
void TimelineLanes::merge()
{
    const std::vector<Span>& all = m_all.spans;
    m_mergedMs = std::max<qint64>(1, (all.back().fromMs - all.front().fromMs) / columnsFromAfar);
    std::vector<Span> open(m_subjects.size() * markKinds); // without marks: none
    for (Span span : all) {
        if (span.lengthMs >= m_mergedMs) {
            m_merged.spans.push_back(span);
            continue;
        }
        if (span.marks == HeldThroughout)
            span.marks = HeldForAPart;
        Span& run = open[span.lane * markKinds + size_t(std::countr_zero(quint32(span.marks)))];
        const qint64 untilMs = span.fromMs + span.lengthMs;
        if (run.marks != 0 && span.fromMs - run.fromMs - run.lengthMs < m_mergedMs) {
            run.lengthMs = std::max(run.lengthMs, quint32(untilMs - run.fromMs));
            continue;
        }
        if (run.marks != 0)
            m_merged.spans.push_back(run);
        run = span;
    }
    std::copy_if(
        open.begin(), open.end(), std::back_inserter(m_merged.spans), [](const Span& run) { return run.marks != 0; });
    finish(m_merged);
}

void TimelineLanes::sortLanes()
{
    struct Weight {
        quint32 overlaps = 0;
        qint64 waitedMs = 0;
        qint64 heldMs = 0;
    };
    const bool isByLock = m_grouping == LaneGrouping::Lock;
    if (!isByLock) {
        for (const HeldInterval& held : m_history->intervals)
            (void)m_holders.of(held.holder);
        for (const HoldOverlap& overlap : m_history->overlaps) {
            (void)m_holders.of(overlap.first);
            (void)m_holders.of(overlap.second);
        }
    }
    std::vector<Weight> weights(isByLock ? m_history->locks.size() : m_holders.count());
    std::vector<bool> isThere(weights.size());
    for (size_t i = 0; i < m_history->intervals.size(); ++i) {
        if (!matches(i))
            continue;
        const HeldInterval& held = m_history->intervals[i];
        const quint32 subject = isByLock ? held.lock : m_holders.of(held.holder);
        weights[subject].heldMs += held.untilMs - held.fromMs;
        isThere[subject] = true;
    }
    for (const WaitingInterval& waiting : m_history->waits) {
        if (isByLock)
            weights[waiting.lock].waitedMs += waiting.untilMs - waiting.fromMs;
    }
    for (const HoldOverlap& overlap : m_history->overlaps) {
        ++weights[isByLock ? overlap.lock : m_holders.of(overlap.first)].overlaps;
        if (!isByLock)
            ++weights[m_holders.of(overlap.second)].overlaps;
    }
    for (quint32 subject = 0; subject < weights.size(); ++subject) {
        if (isThere[subject])
            m_subjects.push_back(subject);
    }
    std::stable_sort(m_subjects.begin(), m_subjects.end(), [&weights](quint32 one, quint32 other) {
        const Weight& first = weights[one];
        const Weight& second = weights[other];
        return std::tie(first.overlaps, first.waitedMs, first.heldMs)
            > std::tie(second.overlaps, second.waitedMs, second.heldMs);
    });
    m_subjects.resize(std::min(m_subjects.size(), mostLanes));
    m_lanes.assign(weights.size(), noLane);
    for (size_t lane = 0; lane < m_subjects.size(); ++lane)
        m_lanes[m_subjects[lane]] = quint32(lane);
}

void TimelineLanes::add(quint32 lane, qint64 fromMs, qint64 untilMs, quint8 marks)
{
    if (lane == noLane)
        return;
    Span span;
    span.fromMs = fromMs;
    span.lengthMs = quint32(std::clamp<qint64>(untilMs - fromMs, 0, std::numeric_limits<quint32>::max()));
    span.lane = lane & mostLanes;
    span.marks = marks;
    m_all.spans.push_back(span);
}

quint32 TimelineLanes::subject(size_t lane) const
{
    return m_grouping == LaneGrouping::Lock ? m_subjects[lane] : m_holders.token(m_subjects[lane]);
}

std::optional<size_t> TimelineLanes::laneOfLock(quint32 lock) const
{
    const bool isThere = m_grouping == LaneGrouping::Lock && lock < m_lanes.size() && m_lanes[lock] != noLane;
    return isThere ? std::optional<size_t>(m_lanes[lock]) : std::nullopt;
}

std::vector<quint8> TimelineLanes::marks(const Stretch& time, int columns, size_t firstLane, size_t lanes) const
{
    std::vector<quint8> result(lanes * size_t(columns), 0);
    const double scale = double(columns) / double(time.untilMs - time.fromMs);
    const bool isFromAfar = !m_merged.spans.empty() && (time.untilMs - time.fromMs) / columns >= m_mergedMs;
    const auto& [spans, latestEnds] = isFromAfar ? m_merged : m_all;
    for (size_t block = 0; block < latestEnds.size(); ++block) {
        const size_t begin = block * spansInABlock;
        if (spans[begin].fromMs >= time.untilMs)
            break;
        if (latestEnds[block] < time.fromMs)
            continue;
        const size_t end = std::min(begin + spansInABlock, spans.size());
        for (size_t i = begin; i < end; ++i) {
            const Span& span = spans[i];
            const qint64 from = span.fromMs - time.fromMs;
            const qint64 until = from + span.lengthMs;
            if (span.lane - firstLane >= lanes || until < 0 || span.fromMs >= time.untilMs)
                continue;
            quint8* row = result.data() + (span.lane - firstLane) * size_t(columns);
            const int first = from <= 0 ? 0 : int(double(from) * scale);
            const int final = int(std::min<double>(columns, double(until) * scale)); // `columns`: beyond the end
            const quint8 part = span.marks == HeldThroughout ? quint8(HeldForAPart) : quint8(span.marks);
            row[first] |= from <= 0 && final > first ? quint8(span.marks) : part;
            for (int x = first + 1; x < final; ++x)
                row[x] |= span.marks;
            if (final > first && final < columns)
                row[final] |= part;
        }
    }
    return result;
}

std::optional<size_t> TimelineLanes::holdAt(size_t lane, qint64 ms, qint64 reachMs) const
{
    std::optional<size_t> nearest;
    qint64 distance = reachMs + 1;
    for (size_t i = 0; i < m_history->intervals.size(); ++i) {
        const HeldInterval& held = m_history->intervals[i];
        if (m_holdLanes[i] != lane)
            continue;
        const qint64 away = ms < held.fromMs ? held.fromMs - ms : std::max<qint64>(0, ms - held.untilMs);
        if (away < distance) {
            distance = away;
            nearest = i;
        }
    }
    return nearest;
}

} // namespace lockscope
