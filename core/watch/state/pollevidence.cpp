// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/pollevidence.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr auto idleTimePrecision = PollEvidence::usualPrecision;
constexpr auto longestUnobservedPolling = 1min;

} // namespace

bool PollEvidence::isAccessAfter(SteadyTime reference, SteadyTime sentAt, qint64 idleSeconds)
{
    return sentAt - std::chrono::seconds(idleSeconds) >= reference + idleTimePrecision;
}

PollEvidence::PollEvidence(SteadyTime now, bool hadAccess)
    : m_reference(now)
    , m_ownAccess(now)
    , m_sampledAt(now)
    , m_last(now)
    , m_hadAccess(hadAccess)
{
}

void PollEvidence::assumePolled(SteadyTime since, SteadyTime last)
{
    m_isPolled = true;
    m_accesses = 1;
    m_first = since;
    m_last = last;
}

void PollEvidence::noteOwnAccess(SteadyTime at)
{
    m_earlierQuiet += std::exchange(m_quiet, {});
    m_reference = m_ownAccess = at;
}

void PollEvidence::noteUnobservedUntil(SteadyTime at)
{
    m_earlierQuiet = m_quiet = {};
    m_reference = m_ownAccess = at;
}

void PollEvidence::noteIdleTime(SteadyTime sentAt, SteadyTime receivedAt, qint64 idleSeconds, Milliseconds precision)
{
    const std::chrono::seconds idle(idleSeconds);
    // A server that stalls, or whose clock is set back, understates an old idle time but does not reset it.
    const bool isRecent = idle <= receivedAt - std::max(m_sampledAt, m_ownAccess) + 2 * idleTimePrecision;
    SteadyTime earliest = sentAt - idle - precision;
    // Only an access between two samples can bring the idle time back to 0.
    if (idle == 0s && precision < usualPrecision)
        earliest = std::max(earliest, m_idleAt);
    m_idleAt = idle > 0s ? sentAt : SteadyTime();
    if (isRecent && earliest >= m_reference) {
        m_unattributed = Access { earliest, sentAt - idle, receivedAt };
        m_reference = receivedAt - idle;
        m_earlierQuiet = {};
    }
    m_reference = std::min(m_reference, receivedAt - idle);
    m_quiet = std::max<Duration>(std::min<Duration>(idle - 1s, sentAt - m_ownAccess - idleTimePrecision), 0s);
    m_sampledAt = receivedAt;
}

void PollEvidence::attribute(bool mayBeLockscope, int needed)
{
    const std::optional<Access> access = std::exchange(m_unattributed, {});
    if (!access)
        return;
    if (mayBeLockscope) {
        m_hadAccess = true;
        return;
    }
    const SteadyTime at = access->estimate;
    if (m_accesses == 0)
        m_first = at;
    else
        m_gap = std::max(at - m_last, m_gap * 3 / 4);
    m_last = at;
    m_accesses = std::min(m_accesses + 1, needed);
    m_isPolled = m_isPolled || m_accesses + (m_hadAccess ? 1 : 0) >= needed;
}

bool PollEvidence::isQuiet() const
{
    const Duration patience = m_isPolled ? std::max<Duration>(quietTime, m_gap * 5 / 2) : quietTime;
    return m_earlierQuiet + m_quiet >= patience;
}

void PollEvidence::expire(SteadyTime now)
{
    if (m_isPolled && (isQuiet() || now - m_last > longestUnobservedPolling)) {
        m_isPolled = m_hadAccess = false;
        m_accesses = 0;
        m_gap = {};
    }
}

} // namespace lockscope
