// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/passwordprovider.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr Milliseconds firstFetchBackoff { 250 };
constexpr Milliseconds longestFetchBackoff { 15'000 };
/// A rejection after this long without one is a new incident.
constexpr Milliseconds fetchBackoffMemory { 120'000 };

} // namespace

PasswordProvider::PasswordProvider(Secret initial, Milliseconds refreshInterval)
    : m_refreshInterval(refreshInterval)
{
    m_state.password = std::move(initial);
    scheduleRefresh(m_refreshInterval);
}

PasswordProvider::State PasswordProvider::state() const
{
    const std::lock_guard guard(m_mutex);
    return m_state;
}

quint64 PasswordProvider::fetchAfterRejection()
{
    std::unique_lock lock(m_mutex);
    const quint64 awaited = m_state.fetches + 1;
    if (std::exchange(m_isFetching, true))
        return awaited;
    const SteadyTime now = steadyNow();
    const bool isNewIncident = now - std::exchange(m_lastRejection, now) > fetchBackoffMemory;
    const Milliseconds delay = isNewIncident ? Milliseconds(0) : m_backoff;
    m_backoff = std::clamp(delay * 2, firstFetchBackoff, longestFetchBackoff);
    lock.unlock();
    startFetch(delay);
    return awaited;
}

void PasswordProvider::refreshIfDue()
{
    std::unique_lock lock(m_mutex);
    if (steadyNow() < m_state.refreshAt || std::exchange(m_isFetching, true))
        return;
    lock.unlock();
    startFetch(Milliseconds(0));
}

void PasswordProvider::noteAccepted(bool afterRejection)
{
    const std::lock_guard guard(m_mutex);
    m_state.wasAccepted = true;
    if (afterRejection)
        m_backoff = Milliseconds(0);
}

void PasswordProvider::finishFetch(const Result<Secret>& result)
{
    {
        const std::lock_guard guard(m_mutex);
        m_isFetching = false;
        ++m_state.fetches;
        m_state.failure = result ? std::nullopt : std::optional(result.error());
        if (result)
            m_state.password = *result;
        // After a failure the old token keeps ageing, so the next attempt does not wait a whole interval.
        scheduleRefresh(result ? m_refreshInterval : std::min(m_refreshInterval, longestFetchBackoff));
    }
    Q_EMIT fetched();
}

void PasswordProvider::scheduleRefresh(Milliseconds delay)
{
    if (m_refreshInterval.count() > 0)
        m_state.refreshAt = steadyNow() + delay;
}

} // namespace lockscope

#include "moc_passwordprovider.cpp"
