// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/waits/keypolls.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qint64 leastObserverReads = 3;

/// Whether a client that found the key free has stopped reading it, so that it had waited for this moment.
bool hasProceeded(const TracedWait& poll, qint64 nowUs)
{
    return poll.endedReads >= leastObserverReads && !poll.isObserver && poll.ignoredChances == 0
        && poll.span.pauseUs <= slowestTightPollUs
        && nowUs - poll.freeUs > std::max(longestPollingPauseUs, 3 * poll.span.pauseUs);
}

/// The client reads again after it has found the key free. It has either proceeded meanwhile, or only watches the key.
void noteEndOfReading(TracedWait& poll, const LockEffect& effect, KeyTally& tally)
{
    const bool hasAsked = tally.client(poll.clientId).habit.writtenUs() > poll.freeUs;
    if (!hasAsked && hasProceeded(poll, effect.timeUs)) {
        tally.addWait(poll.clientId, WaitProof::Reading, poll.span, poll.freeUs);
    } else if (!hasAsked) {
        poll.hasLeftFreeKey = true;
        poll.ignoredChances += poll.endedReads > 0 && poll.workCount == effect.peer()->workCount ? 1 : 0;
    }

    poll.isObserver = poll.isObserver || poll.ignoredChances > 1;
    poll.freeUs = poll.endedReads = 0;
}

} // namespace

void KeyPolls::note(const LockEffect& effect, bool isHeld, WaitMeter& meter)
{
    const PeerRef& peer = effect.peer();
    if (peer->isAnonymous)
        return;

    KeyTally& tally = meter.tally();
    m_room.make(m_polls, effect.timeUs);
    TracedWait& poll = m_polls[traceConnectionId(peer)];
    m_hasPolls = poll.onlyReads = poll.isPoll = true;
    poll.isObserver = poll.isObserver || m_observers.contains(peer);
    poll.clientId = tally.admit(peer);
    poll.scriptId = effect.scriptId;
    if (poll.freeUs != 0)
        noteEndOfReading(poll, effect, tally);

    if (isHeld) {
        // One command can read several fields of the key.
        if (poll.attempts > 0 && poll.lastUs == effect.timeUs)
            return;
        poll.streak = 0;
        if (!poll.isObserver)
            tally.noteLook(*peer, effect.timeUs);
        poll.addAttempt(effect, false, meter.generation());
        if (poll.attempts > 1)
            poll.span.noteRetry(effect.timeUs);
        return;
    }

    // A waiter proceeds when the key is free. A client that only keeps reading is watching the key.
    const bool hasWorked = poll.workCount != peer->workCount;
    RetryHabit& habit = tally.client(poll.clientId).habit;
    const bool mayHaveWaited = (!hasWorked && poll.doesLittleElse()) || (poll.isLoop() && !poll.hasLeftFreeKey)
        || habit.triesByLooking(effect.verb);
    habit.noteFreeLook(effect.verb, effect.timeUs);
    poll.endedReads = mayHaveWaited && !poll.span.hasLapsed(effect.timeUs) ? poll.attempts : 0;
    poll.streak = hasWorked ? 0 : poll.streak + 1;
    poll.workCount = peer->workCount;
    poll.attempts = 0;
    poll.freeUs = poll.lastUs = effect.timeUs;
    poll.isObserver = poll.isObserver || poll.streak >= leastObserverReads;
}

void KeyPolls::noteInspection(const LockEffect& effect, bool isFree, KeyTally& tally)
{
    // Some clients test whether the key is free by reading its TTL.
    const PeerRef& peer = effect.peer();
    if (isFree && effect.verb == MonitorVerb::Ttl && !isLockscopeClientName(peer->knownName)) {
        m_hasPolls = true;
        tally.client(tally.admit(peer)).habit.noteFreeLook(effect.verb, effect.timeUs);
    }

    // The set holds only the latest few connections, so a connection that has a poll is also marked there.
    m_observers.add(peer);
    if (const auto found = m_polls.find(traceConnectionId(peer)); found != m_polls.end())
        found->second.isObserver = true;
}

qint64 KeyPolls::adopt(const LockEffect& effect, TracedWait& wait)
{
    const bool isLook = effect.isRead() || effect.isAcquiringScript;
    const auto found = isLook && !m_polls.empty() ? m_polls.find(traceConnectionId(effect.peer())) : m_polls.end();
    if (found == m_polls.end())
        return 0;

    TracedWait& poll = found->second;
    poll.freeUs = poll.endedReads = 0;
    if (poll.attempts == 0 || poll.scriptId != effect.scriptId)
        return 0;

    // A client that is known to look before it writes has waited, whatever else it did between its reads.
    const bool hasWaited = poll.scriptId == 0 || poll.doesLittleElse();
    const bool isOneWait = wait.attempts == 1 && hasWaited && !poll.span.hasLapsed(effect.timeUs);
    if (isOneWait) {
        wait.span = poll.span;
        wait.span.noteRetry(effect.timeUs);
        wait.sinceUs = poll.span.sinceUs;
        wait.attempts += poll.span.retries + 1;
    }
    return std::exchange(poll.attempts, 0);
}

qint64 KeyPolls::noteWrite(const LockEffect& effect, const TracedWaits& waits, KeyTally& tally)
{
    // Without any read of the key, no client looks before it writes.
    if (!m_hasPolls)
        return 0;

    const PeerRef& peer = effect.peer();
    const auto found = m_polls.find(traceConnectionId(peer));
    TracedWait* poll = found != m_polls.end() ? &found->second : nullptr;
    const quint64 clientId = tally.admit(peer);

    // On a slow link, the write follows a round trip later, but it is the connection's next command.
    const bool isNextCommand = poll && poll->freeUs != 0 && poll->workCount == peer->workCount;
    const qint64 patienceUs = std::clamp(
        poll ? poll->span.pauseUs / 3 : 0, isNextCommand ? longestRoundTripUs : traceReactionUs, longestPollingPauseUs);
    const bool followsLook = tally.client(clientId).habit.noteWrite(effect.timeUs, patienceUs);
    if (!poll)
        return 0;

    const bool isSameScript = effect.scriptId != 0 && poll->scriptId == effect.scriptId
        && effect.kind == LockEffect::Kind::Grant && !poll->span.hasLapsed(effect.timeUs);
    const bool wasLooking = followsLook && !poll->isObserver && effect.timeUs - poll->freeUs <= patienceUs;
    const qint64 reads = isSameScript ? poll->attempts : (wasLooking ? poll->endedReads : 0);
    if (reads == 0)
        return 0;

    poll->attempts = poll->endedReads = 0;
    const auto wait = waits.find(traceConnectionId(peer));
    if (wait == waits.end() || wait->second.attempts == 0)
        tally.addWait(clientId, WaitProof::Rhythm, poll->span, effect.timeUs);
    return reads;
}

bool KeyPolls::isAttempt(
    const LockEffect& look, bool mayBeHolder, const TracedWaits& waits, const KeyTally& tally) const
{
    if (look.verb == MonitorVerb::Script)
        return look.isAcquiringScript;

    const auto client = tally.clients().find(look.peer()->clientId());
    if (client == tally.clients().end() || !client->second.habit.triesByLooking(look.verb))
        return false;

    // A holder checks its token once, and a waiter keeps reading.
    const auto poll = m_polls.find(traceConnectionId(look.peer()));
    const auto wait = waits.find(traceConnectionId(look.peer()));
    const bool keepsReading
        = (poll != m_polls.end() && poll->second.attempts > 1) || (wait != waits.end() && wait->second.attempts > 0);
    const bool isObserver = look.verb != MonitorVerb::Ttl && m_observers.contains(look.peer());
    return !isObserver && (!mayBeHolder || keepsReading);
}

void KeyPolls::addOpenWaits(KeyTally& tally, qint64 nowUs, const std::unordered_set<const TracedWait*>& present) const
{
    for (const auto& [id, poll] : m_polls) {
        WaitSpan span = poll.span;
        if (present.contains(&poll)) {
            // A client that has let earlier holds pass without an attempt may only be watching them.
            if (poll.attemptsOnHold < poll.attempts)
                span = WaitSpan::from(poll.lastUs - (poll.attemptsOnHold - 1) * poll.intervalUs());
            tally.addWait(poll.clientId, WaitProof::Reading, span, nowUs);
        } else if (hasProceeded(poll, nowUs)) {
            tally.addWait(poll.clientId, WaitProof::Reading, span, poll.freeUs);
        }
    }
}

void KeyPolls::remove(const PeerRef& peer)
{
    if (!m_polls.empty())
        m_polls.erase(traceConnectionId(peer));
}

bool KeyPolls::isPolling(const PeerRef& peer) const
{
    const auto found = m_polls.find(traceConnectionId(peer));
    return found != m_polls.end() && !found->second.isObserver;
}

qint64 KeyPolls::foundFreeUs(const PeerRef& peer) const
{
    const auto found = m_polls.find(traceConnectionId(peer));
    return found != m_polls.end() ? found->second.freeUs : 0;
}

} // namespace lockscope
