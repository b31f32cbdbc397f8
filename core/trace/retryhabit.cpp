// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/retryhabit.h"

#include <algorithm>
#include <utility>

namespace lockscope {

void RetryHabit::noteReturn(const Return& request)
{
    const qint64 shorterUs = std::min(request.pauseUs, request.previousPauseUs);
    const qint64 longerUs = std::max(request.pauseUs, request.previousPauseUs);

    // Only a rhythm links requests with new tokens. Those of independent threads arrive at random.
    const bool isLinked = !request.hasNewUniqueToken || request.pauseUs < traceReactionUs || longerUs <= 2 * shorterUs;
    const bool isPrompt = request.followsRelease || (isLinked && request.pauseUs < longestPollingPauseUs);

    ++m_returns;
    m_pausesUs += request.pauseUs;
    m_promptReturns += isPrompt ? 1 : 0;
    m_evenReturns += 8 * (longerUs - shorterUs) < longerUs ? 1 : 0;
    m_handoverReturns += request.followsHandover ? 1 : 0;
    m_hasTokens = m_hasTokens || request.namesThread || request.hasNewUniqueToken;
    if (request.repeatsUniqueToken) {
        ++m_tokenReturns;
        m_tokenPausesUs += request.pauseUs;
    }
}

void RetryHabit::noteRequest(quint64 asker, const TokenFacts& token, qint64 timeUs)
{
    for (Acquisition& earlier : m_acquisitions) {
        const bool hasSameToken = token.isUnique && earlier.tokenId == token.id;
        if (earlier.timeUs == 0 || earlier.timeUs >= timeUs || (!hasSameToken && earlier.asker != asker))
            continue;

        m_reusesTokens = m_reusesTokens || hasSameToken;
        ++m_cycles;
        m_cyclesUs += timeUs - std::exchange(earlier, {}).timeUs;
        return;
    }
}

void RetryHabit::noteAcquisition(quint64 asker, const TokenFacts& token, qint64 timeUs)
{
    std::shift_right(m_acquisitions.begin(), m_acquisitions.end(), 1);
    m_acquisitions.front() = { asker, token.id, timeUs };
    m_acquiredUs = timeUs;
}

void RetryHabit::noteFreeLook(MonitorVerb verb, qint64 timeUs)
{
    ++m_freeLooks;
    m_freeLookVerb = verb;
    m_freeLookUs = timeUs;
}

bool RetryHabit::noteWrite(qint64 timeUs, qint64 patienceUs)
{
    ++m_writes;
    m_writtenUs = timeUs;
    if (m_followedLooks >= m_freeLooks || timeUs - m_freeLookUs > patienceUs)
        return false;

    ++m_followedLooks;
    m_followedVerb = m_freeLookVerb;
    return 2 * m_followedLooks > m_writes;
}

bool RetryHabit::triesByLooking(MonitorVerb verb) const
{
    // A status page in a worker's process sometimes looks just before the worker writes.
    constexpr qint64 leastFollowedLooks = 3;
    return verb == m_followedVerb && m_followedLooks >= leastFollowedLooks && 5 * m_followedLooks > 3 * m_freeLooks
        && 2 * m_followedLooks > m_writes;
}

qint64 RetryHabit::pauseUs() const
{
    if (m_tokenReturns > 0)
        return m_tokenPausesUs / m_tokenReturns;
    return m_returns > 0 ? m_pausesUs / m_returns : 0;
}

bool RetryHabit::skipsTurns(qint64 holdUs) const
{
    // Some libraries pause for a random time, and offer a new token afterwards.
    if (2 * m_promptReturns >= m_returns || 2 * pauseUs() < longestPollingPauseUs)
        return false;
    // A token that serves one request proves that the request continues.
    if (repeatsTokens() && !m_reusesTokens)
        return false;
    // A client that one hold keeps refusing is blocked by it.
    if (m_cycles == 0)
        return 2 * m_handoverReturns > m_returns && (m_hasTokens || !hasFixedPause());

    // A schedule has the same pace after a hold as after a refusal. A slow poller has a pause of its own.
    const qint64 cycleUs = m_cyclesUs / m_cycles;
    const bool keepsPace = 4 * cycleUs >= 3 * pauseUs() && 2 * (cycleUs - holdUs) <= 3 * pauseUs();
    return keepsPace || !hasFixedPause();
}

} // namespace lockscope
