// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activityrhythm.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// Fewer seconds with acquisitions do not show a rhythm that could stop.
constexpr qint64 regularActiveSeconds = 5;
/// A shorter pause can be a deployment or a garbage collection.
constexpr qint64 shortestQuietSeconds = 10;
/// Random arrivals rarely exceed this multiple of a pause that has occurred twice.
constexpr qint64 quietPauseFactor = 4;

} // namespace

void ActivityRhythm::add(bool hasAcquisitions, qint64 wallMs)
{
    if (!hasAcquisitions) {
        m_pause += m_activeSeconds > 0 ? 1 : 0;
        return;
    }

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

} // namespace lockscope
