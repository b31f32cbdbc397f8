// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "trace/sums/keytally.h"

namespace lockscope {

/// Libraries that are woken by a message also poll, but as rarely as every 10 s.
inline constexpr qint64 slowestTracedRetryUs = 12 * traceSecond;
/// Dashboards refresh at most once a second, so a client that reads a key this often waits for it to change.
inline constexpr qint64 slowestTightPollUs = 500 * traceMillisecond;
/// On a slow link, a client's next command follows within this.
inline constexpr qint64 longestRoundTripUs = 100 * traceMillisecond;
/// Spring's waiters sleep for a default lease of 60 s unless a message wakes them.
inline constexpr qint64 longestPatternSleepUs = 62 * traceSecond;

/// Well below the shortest default of a lock library (5 ms), even with timer jitter.
inline constexpr qint64 fastTracedRetryUs = 4500;
/// The slowest retries that show waiting even without a repeated token.
inline constexpr qint64 slowestPromptRetryUs = 2 * traceSecond;
/// A subscriber asks for the lock, subscribes, and asks again within this.
inline constexpr qint64 longestSubscribingUs = 100 * traceMillisecond;
/// How long a client that has asked twice in a row is taken to sleep until a notification.
inline constexpr qint64 presumedSleepUs = 30 * traceSecond;
/// Tasks that write the current time within this have equal tokens.
inline constexpr qint64 sameTimestampUs = 20 * traceMillisecond;

[[nodiscard]] inline quint64 traceConnectionId(const PeerRef& peer) { return traceHash(traceView(peer->address)); }
/// Identifies the thread if the token does, and else the connection.
[[nodiscard]] inline quint64 traceAskerId(const PeerRef& peer, const TokenFacts& token)
{
    return token.owner != 0 ? token.owner : traceConnectionId(peer);
}

/// A refusal in relation to the client's previous one.
struct TracedRetry {
    qint64 timeUs = 0;
    qint64 pauseUs = 0;
    qint64 previousPauseUs = 0;
    bool isSameHold = false;
    bool wasParked = false;

    /// Whether the client has asked twice in a row after a long pause, as it does when it subscribes.
    [[nodiscard]] bool completesPair() const;
};

/// A connection, or a thread if the tokens name one, that failed to acquire the key or that polls it.
struct TracedWait {
    PeerSet peers;
    TokenFacts token; ///< the latest
    qint64 attempts = 0; ///< in the current wait; 0 if the client is not waiting
    qint64 attemptsOnHold = 0; ///< of these, since the lock last changed hands
    qint64 sinceUs = 0;
    qint64 lastUs = 0;
    qint64 longestGapUs = 0; ///< between two attempts
    qint64 shortestGapUs = 0;
    qint64 lastGapUs = 0;
    qint64 pauseUs = 0; ///< like `lastGapUs`, but it outlasts the wait
    /// For the tally. It starts again when the client has probably given up, whereas the client remains a waiter.
    WaitSpan span;
    quint64 clientId = 0; ///< in the tally
    qint64 leaseUs = 0; ///< the TTL that it asked for; 0 if unknown
    qint64 ttlArgument = 0; ///< see LockEffect
    qint64 parkedUntilUs = 0; ///< it sleeps until a notification arrives, or until then
    PeerRef parkedOn; ///< the connection that blocks or subscribes, if known
    TracedWaiter::Style style = TracedWaiter::Style::Polling;
    bool isAmbiguous = false; ///< one such attempt could also be a refused renewal
    bool readsTtl = false;
    bool repeatsToken = false; ///< it used one distinct token for several attempts
    bool repeatsUniqueToken = false; ///< that token identifies one request for the lock
    bool hasAskedTwice = false; ///< its last two script calls came in quick succession, as they do around a SUBSCRIBE
    bool sleeps = false; ///< it has blocked or subscribed during this wait, or has asked as subscribers do
    bool onlyReads = false; ///< the attempts are reads
    bool isObserver = false; ///< it reads the key as a monitoring tool does
    qint64 otherCommands = 0; ///< what the connection sent between the attempts, apart from retries and renewals
    quint64 otherKey = 0; ///< that the connection read just before its latest attempt
    quint64 generation = 0;
    quint64 workCount = 0;
    qint64 streak = 0; ///< consecutive retries against one holder, or consecutive reads of the free key
    qint64 roundWork = -1; ///< the other commands between its last two attempts; -1 if they were not the usual ones
    qint64 rounds = 0; ///< how often in a row it has repeated them
    qint64 roundSinceUs = 0; ///< the start of that series
    // Polls only.
    bool isPoll = false; ///< nothing has shown that the client would acquire the free key
    quint64 scriptId = 0; ///< of the latest read; see LockEffect
    qint64 freeUs = 0; ///< when the latest read found the key free; else 0
    qint64 endedReads = 0; ///< of the wait that this read has ended, until the client shows what it waited for
    qint64 ignoredChances = 0; ///< how often it found the key free and just kept reading
    bool hasLeftFreeKey = false; ///< it has found the key free, and has neither asked for it nor stopped reading
    // Busy retry.
    qint64 retries = 0;
    qint64 fastRetries = 0;
    qint64 fastUs = 0; ///< the sum of their intervals

    /// `currentGeneration` counts the changes of holder.
    void addAttempt(const LockEffect& effect, bool isSameRequest, quint64 currentGeneration);
    /// Call this after addAttempt(). Some subscribers show only by their rhythm that they sleep.
    void presumeSleep(const LockEffect& effect, const TracedRetry& retry);
    void end();
    void countRound(const TracePeer& peer);

    /// Whether the connection has only repeated a few commands on the same few keys since its previous attempt.
    [[nodiscard]] bool repeatsKeys(const TracePeer& peer) const;
    /// The same, ending with a read.
    [[nodiscard]] bool repeatsOneRound(const TracePeer& peer) const;
    /// Whether the connection sends the same few commands between its attempts, at an even pace, as one thread does.
    [[nodiscard]] bool isLoop() const;
    /// Whether the pauses are too even for the attempts of independent threads, which sometimes come close together.
    [[nodiscard]] bool hasEvenPace() const { return 8 * shortestGapUs >= intervalUs(); }
    /// Whether the client has shown that it will return.
    [[nodiscard]] bool isEstablished(qint64 nowUs) const
    {
        return parkedUntilUs > nowUs || (attempts > 1 && isRetrying(nowUs));
    }
    /// The mean time between attempts; 0 after only one.
    [[nodiscard]] qint64 intervalUs() const { return attempts > 1 ? (lastUs - sinceUs) / (attempts - 1) : 0; }
    /// Whether the client's own rhythm makes another attempt likely.
    [[nodiscard]] bool isRetrying(qint64 nowUs) const;
    /// Whether it has tried several times at short intervals.
    [[nodiscard]] bool isPrompt() const;
    [[nodiscard]] bool doesLittleElse() const { return 2 * otherCommands < attempts; }
    /// Whether the attempts show a client that waits, rather than requests that were each refused once.
    [[nodiscard]] bool showsWaiting() const;
    /// Whether it still sleeps until a notification, although the lock has been free for longer than `patienceUs`.
    [[nodiscard]] bool hasMissedWakeup(
        qint64 freeSinceUs, qint64 nowUs, qint64 patienceUs = slowestTracedRetryUs) const;
};

/// The attempts of one token.
struct TokenTrail {
    PeerSet peers;
    TokenFacts token;
    quint64 waitId = 0;
    quint64 generation = 0;
    qint64 lastUs = 0;
    qint64 expiresUs = traceNever; ///< if the last attempt succeeded
    qint64 count = 0;
    qint64 streak = 0;
    qint64 sinceUs = 0; ///< the first attempt of the current request; some clients keep a token for several requests
    qint64 longestGapUs = 0; ///< between two attempts of that request; 0 after only one
    WaitSpan span; ///< see TracedWait
    quint64 clientId = 0;
    qint32 retries = 0; ///< of that request
    bool mayHaveAcquired = false; ///< the last attempt counts as a failure only because the state was unknown
    bool isAmbiguous = false; ///< each of its attempts could also be a refused renewal
    bool isUnused = false; ///< no release or renewal has passed the token since its last attempt

    void addAttempt(const LockEffect& effect, quint64 currentGeneration);
    /// Whether one thread has repeated the token, and is likely to do so again.
    [[nodiscard]] bool isRetrying(qint64 nowUs) const;
};

using TracedWaits = std::unordered_map<quint64, TracedWait>;

} // namespace lockscope
