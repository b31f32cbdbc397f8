// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/sums/retryhabit.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace lockscope {

void RetryHabit::Pauses::add(qint64 lengthUs)
{
    ++count;
    totalUs += lengthUs;
    squares += double(lengthUs) * double(lengthUs);
}

qint64 RetryHabit::Pauses::deviationUs() const
{
    const auto mean = double(meanUs());
    return count > 0 ? qint64(std::sqrt(std::max(squares / double(count) - mean * mean, 0.0))) : 0;
}

void RetryHabit::noteReturn(const Return& request)
{
    const qint64 shorterUs = std::min(request.pauseUs, request.previousPauseUs);
    const qint64 longerUs = std::max(request.pauseUs, request.previousPauseUs);

    // Only a rhythm links requests with new tokens. Those of independent threads arrive at random.
    const bool isLinked = !request.hasNewUniqueToken || request.pauseUs < traceReactionUs || longerUs <= 2 * shorterUs;
    const bool isPrompt = request.followsRelease || (isLinked && request.pauseUs < longestPollingPauseUs);

    m_returns.add(request.pauseUs);
    m_releaseReturns += request.followsRelease ? 1 : 0;
    m_promptReturns += isPrompt ? 1 : 0;
    m_evenReturns += 8 * (longerUs - shorterUs) < longerUs ? 1 : 0;
    m_handoverReturns += request.followsHandover ? 1 : 0;
    m_hasTokens = m_hasTokens || request.namesThread || request.hasNewUniqueToken;
    if (request.repeatsUniqueToken)
        m_tokenReturns.add(request.pauseUs);
}

void RetryHabit::noteRequest(quint64 asker, const TokenFacts& token, qint64 timeUs)
{
    for (Acquisition& earlier : m_acquisitions) {
        const bool hasSameToken = token.isUnique && earlier.tokenId == token.id;
        if (earlier.timeUs == 0 || earlier.timeUs >= timeUs || (!hasSameToken && earlier.asker != asker))
            continue;

        m_reusesTokens = m_reusesTokens || hasSameToken;
        if (earlier.heldUs >= 0)
            m_rests.add(timeUs - earlier.timeUs - earlier.heldUs);
        ++m_cycles;
        m_cyclesUs += timeUs - std::exchange(earlier, {}).timeUs;
        return;
    }
}

void RetryHabit::noteAcquisition(quint64 asker, const TokenFacts& token, qint64 timeUs)
{
    std::shift_right(m_acquisitions.begin(), m_acquisitions.end(), 1);
    m_acquisitions.front() = { asker, token.id, timeUs, -1 };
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

qint64 RetryHabit::pauseUs() const { return (repeatsTokens() ? m_tokenReturns : m_returns).meanUs(); }

bool RetryHabit::returnsPromptly() const
{
    // Some libraries pause for a random time, and offer a new token afterwards.
    return 2 * m_promptReturns >= m_returns.count || 2 * pauseUs() < longestPollingPauseUs;
}

bool RetryHabit::maySkipQuickly() const
{
    constexpr qint64 leastComparedPauses = 3;
    constexpr qint64 fastestScheduleUs = 50 * traceMillisecond;

    // Threads that share a connection ask during each other's holds, and a notified waiter follows the releases.
    const bool hasOwnPace = m_rests.count == m_cycles && 2 * m_releaseReturns <= m_returns.count;
    if (std::min(m_rests.count, m_returns.count) < leastComparedPauses || !hasOwnPace || !returnsPromptly()
        || (repeatsTokens() && !m_reusesTokens) || m_returns.meanUs() < fastestScheduleUs)
        return false;

    // The margin is for the jitter of timers.
    const qint64 marginUs = m_returns.meanUs() / 32;
    const qint64 spreadUs = m_returns.deviationUs() + marginUs;
    const qint64 restSpreadUs = m_rests.deviationUs() + marginUs;
    return std::abs(m_rests.meanUs() - m_returns.meanUs()) <= spreadUs
        && std::max(spreadUs, restSpreadUs) <= 2 * std::min(spreadUs, restSpreadUs);
}

bool RetryHabit::skipsTurns(qint64 holdUs) const
{
    // Two fixed pauses often agree by chance, whereas two random ones rarely do.
    if (returnsPromptly())
        return maySkipQuickly() && 6 * m_returns.deviationUs() > m_returns.meanUs();
    // A token that serves one request proves that the request continues.
    if (repeatsTokens() && !m_reusesTokens)
        return false;
    // A client that one hold keeps refusing is blocked by it.
    if (m_cycles == 0)
        return 2 * m_handoverReturns > m_returns.count && (m_hasTokens || !hasFixedPause());

    // A schedule has the same pace after a hold as after a refusal. A slow poller has a pause of its own.
    const qint64 cycleUs = m_cyclesUs / m_cycles;
    const bool keepsPace = 4 * cycleUs >= 3 * pauseUs() && 2 * (cycleUs - holdUs) <= 3 * pauseUs();
    return keepsPace || !hasFixedPause();
}

} // namespace lockscope
