// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitytrend.h"

namespace lockscope {

namespace {

/// Fewer seconds with acquisitions do not show a rhythm that could stop.
constexpr qint64 regularActiveSeconds = 5;
/// A shorter pause can be a deployment or a garbage collection.
constexpr qint64 shortestQuietSeconds = 10;
/// Random arrivals rarely exceed this multiple of a pause that has occurred twice.
constexpr qint64 quietPauseFactor = 4;

} // namespace

void ActivityRhythm::addActive(qint64 wallMs)
{
    m_secondLongestPause = std::max(m_secondLongestPause, std::min(m_pause, m_longestPause));
    m_longestPause = std::max(m_longestPause, std::exchange(m_pause, 0));
    ++m_activeSeconds;
    m_lastActiveMs = wallMs;
}

// The longest pause is left out, so that one outage does not hide the next.
qint64 ActivityRhythm::longestUsualPause() const
{
    return std::max(shortestQuietSeconds, quietPauseFactor * (m_secondLongestPause + 1));
}

qint64 ActivityRhythm::quietSinceMs() const
{
    return m_activeSeconds >= regularActiveSeconds && m_pause >= longestUsualPause() ? m_lastActiveMs : 0;
}

void ActivityTrend::append(const ActivitySecond& second, qint64 wallMs)
{
    m_seconds.push_back(second);
    m_endMs = wallMs;
    if (qsizetype(m_seconds.size()) > mostSeconds)
        m_seconds.pop_front();
    if (second.isCounted && second.acquisitions > 0)
        m_rhythm.addActive(wallMs);
    else if (second.isCounted)
        m_rhythm.addIdle(1);
}

void ActivityTrend::setRecorded(RecordedActivity recorded)
{
    m_recorded = std::move(recorded);
    // A group that stopped before the watch began has no rhythm of its own.
    if (m_rhythm.activeSeconds() == 0)
        m_rhythm = m_recorded.rhythm;
}

void ActivityTrend::forgetVerdicts()
{
    for (ActivitySecond& second : m_seconds)
        second.urgency = Urgency::None;
}

const ActivitySecond* ActivityTrend::secondAgo(qsizetype ago) const
{
    const ActivitySecond* own
        = size_t(ago) < m_seconds.size() ? &m_seconds[m_seconds.size() - 1 - size_t(ago)] : nullptr;
    if (own && own->isCounted)
        return own;
    const qint64 beforeEnd = (m_recorded.untilMs - m_endMs) / 1000 + ago;
    const auto step = size_t(beforeEnd / RecordedActivity::stepSeconds);
    const std::vector<ActivitySecond>& steps = m_recorded.steps;
    return beforeEnd >= 0 && step < steps.size() ? &steps[steps.size() - 1 - step] : own;
}

std::optional<double> ActivityTrend::rate(qsizetype count, qsizetype ago) const
{
    double sum = 0;
    int counted = 0;
    for (qsizetype i = ago; i < ago + count; ++i) {
        const ActivitySecond* second = secondAgo(i);
        if (!second)
            break;
        sum += second->isCounted ? second->acquisitions : 0;
        counted += second->isCounted ? 1 : 0;
    }
    return counted > 0 ? std::optional(sum / counted) : std::nullopt;
}

std::optional<double> ActivityTrend::currentRate() const
{
    return isCounting() ? rate(m_rhythm.longestUsualPause()) : std::nullopt;
}

qint64 ActivityTrend::quietSinceMs() const { return isCounting() ? m_rhythm.quietSinceMs() : 0; }

} // namespace lockscope
