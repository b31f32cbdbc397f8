// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ratehistory.h"

#include <limits>
#include <utility>

namespace lockscope {

namespace {

constexpr qint64 intervalMs = 1000;
/// What comes a little early is in time.
constexpr qint64 slackMs = 100;

} // namespace

void RateHistory::note(const WatchStatus& status, qint64 nowMs)
{
    if (!m_samples.empty() && nowMs - m_samples.back().atMs < intervalMs - slackMs && nowMs >= m_samples.back().atMs)
        return;
    if (status.link == LinkState::Connecting || (m_samples.empty() && status.link != LinkState::Ready))
        return;
    // The watch measures round trips even while the page is closed. A measurement is used only once.
    if (std::exchange(m_watchRoundTrip, status.roundTrip) != status.roundTrip && status.roundTrip && !m_roundTrip)
        m_roundTrip = std::chrono::duration<double, std::milli>(*status.roundTrip).count();
    Sample sample;
    sample.atMs = nowMs;
    sample.isLinked = status.link == LinkState::Ready;
    sample.values = { status.eventsPerSecond, status.commandsPerSecond, status.bytesPerSecond,
        m_roundTrip.value_or(std::numeric_limits<double>::quiet_NaN()) };
    m_roundTrip.reset();
    if (m_samples.size() == capacity)
        m_samples.pop_front();
    m_samples.push_back(sample);
}

} // namespace lockscope
