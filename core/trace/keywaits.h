// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "trace/keytally.h"

namespace lockscope {

/// Libraries that are woken by a message also poll, but as rarely as every 10 s.
inline constexpr qint64 slowestTracedRetryUs = 12 * traceSecond;
/// Dashboards refresh at most once a second, so a client that reads a key this often waits for it to change.
inline constexpr qint64 slowestTightPollUs = 500 * traceMillisecond;
/// Spring's waiters sleep for a default lease of 60 s unless a message wakes them.
inline constexpr qint64 longestPatternSleepUs = 62 * traceSecond;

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
    // Polls only.
    quint64 scriptId = 0; ///< of the latest read; see LockEffect
    qint64 freeUs = 0; ///< when the latest read found the key free; else 0
    qint64 endedReads = 0; ///< of the wait that this read has ended, until the client shows what it waited for
    qint64 ignoredChances = 0; ///< how often it found the key free and just kept reading
    // Busy retry.
    qint64 retries = 0;
    qint64 fastRetries = 0;
    qint64 fastUs = 0; ///< the sum of their intervals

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

    /// Whether one thread has repeated the token, and is likely to do so again.
    [[nodiscard]] bool isRetrying(qint64 nowUs) const;
};

/// Records the clients that wait for one key. Memory use is bounded. No I/O. Not thread-safe.
class KeyWaits {
public:
    using Table = std::unordered_map<quint64, TracedWait>;
    /// What a failed attempt reveals beyond itself.
    struct Failure {
        bool repeatsUniqueToken = false; ///< as a waiter does; a rate limiter or deduplication key sees new values
        const TracedWait* busyWait = nullptr; ///< set if the client retries too fast; valid until the next call
        bool isBusyByToken = false;
    };

    /// The clients that kept trying, and then left without the lock.
    struct Departures {
        qint64 count = 0;
        qint64 longestUs = 0; ///< of their waits

        void add(qint64 waitedUs) { *this = { count + 1, std::max(longestUs, waitedUs) }; }
    };

    /// `isStateKnown`: the attempt has certainly failed. `isAmbiguous`: it could also be a refused renewal.
    Failure noteFailure(const LockEffect& effect, const TokenFacts& token, bool isStateKnown, bool isAmbiguous);
    /// Records a read of the key while its state is known, unless it is an attempt.
    void notePoll(const LockEffect& effect, bool isHeld);
    /// Whether this read of the held key is an attempt, because the client acquires the key when it finds it free.
    /// `mayBeHolder`: the read may also be the holder's check of its token.
    [[nodiscard]] bool isAttempt(const LockEffect& look, bool mayBeHolder);
    /// Call this before a write that asks for the key is applied. The reads that led to it were attempts.
    void noteWrite(const LockEffect& effect);
    /// The client reads the TTL or the type, so its other reads are those of a monitoring tool.
    void noteInspection(const PeerRef& peer);
    void noteHandover();
    void noteRelease(qint64 timeUs) { m_releasedUs = timeUs; }
    /// Several threads use one token, so a repeated token does not identify a thread.
    void noteSharedToken() { m_hasSharedTokens = true; }
    /// Ends the wait of a client that has acquired the key. Returns the mean time between its attempts if there were at
    /// least three; else 0. `timeUs`: of the acquisition; 0 if the client did not wait until then.
    qint64 endWait(const PeerRef& peer, const TokenFacts& token, qint64 timeUs = 0);
    /// The latest refusal came too soon after the acquisition to say anything about the length of the hold.
    void excuseRefusal() { m_refusalsOnHold = std::max<qint64>(m_refusalsOnHold - 1, 0); }
    /// An attempt that was counted as failed has succeeded. Without `clientId`, it is the latest attempt.
    void retractFailure(std::optional<quint64> clientId = {});
    /// The attempts since the last handover have failed with an error, so no client was refused or has waited.
    void retractRefusalsOnHold();
    /// Marks the latest waiter on this peer's connection (blocking) or host (subscription). False if there is none.
    bool park(const PeerRef& peer, bool isSubscription, qint64 untilUs);
    /// Returns whether a thread has thereby stopped waiting for a lock that it never acquired.
    bool unpark(const PeerRef& peer, qint64 nowUs);

    [[nodiscard]] const TokenTrail* trail(quint64 tokenId) const;
    /// Clears and returns TokenTrail::mayHaveAcquired of the token.
    bool takePossibleAcquisition(quint64 tokenId);
    void dropPossibleAcquisitions();
    /// The earliest attempt at or after `timeUs` that may have succeeded; null if there is none.
    [[nodiscard]] const TokenTrail* firstPossibleAcquisition(qint64 timeUs) const;
    /// The last attempt of a client that then stopped retrying, so that it may have acquired the key while the state
    /// was unknown; 0 if there is none. `waiting` lists the clients that still retry.
    [[nodiscard]] qint64 lastPossibleAcquisitionUs(std::span<const TracedWait* const> waiting) const;

    [[nodiscard]] const Table& attempts() const { return m_waits; }
    /// The connections that read the key.
    [[nodiscard]] const Table& polls() const { return m_polls; }
    /// For each host, the largest number of threads that were retrying with unique tokens at the same time. A thread
    /// that gives up and starts again with a new token counts once.
    [[nodiscard]] std::unordered_map<quint64, qint64> retryingThreads(qint64 nowUs) const;
    /// Whether recent waiters may be missing, because there were too many or several used one token.
    [[nodiscard]] bool mayHaveMoreWaiters(qint64 nowUs) const;
    [[nodiscard]] bool isPolling(const PeerRef& peer) const;
    /// When the connection last read the key, if it found the key free; else 0.
    [[nodiscard]] qint64 foundFreeUs(const PeerRef& peer) const;
    [[nodiscard]] bool wasJustRefused(const PeerRef& peer, qint64 nowUs) const;
    [[nodiscard]] bool isForCurrentHold(const TracedWait& wait) const { return wait.generation == m_generation; }
    [[nodiscard]] bool isForCurrentHold(const TokenTrail& trail) const { return trail.generation == m_generation; }
    /// A client other than `holder` that was retrying or parked at that time; null if there is none.
    [[nodiscard]] PeerRef waiterAt(qint64 timeUs, const PeerSet& holder) const;
    /// Whether the host's attempts with one-time tokens form one even rhythm, as those of one thread on a pool do.
    [[nodiscard]] bool hasOneRhythm(quint64 host) const;
    [[nodiscard]] bool hasConstantToken() const { return m_hasConstantToken; } ///< different hosts wrote one value
    [[nodiscard]] qint64 failedAttempts() const { return m_failedAttempts; }
    [[nodiscard]] qint64 refusalsOnHold() const { return m_refusalsOnHold; } ///< since the last handover
    [[nodiscard]] KeyTally& tally() { return m_tally; }
    /// It contains each wait up to its latest attempt at most.
    [[nodiscard]] const KeyTally& tally() const { return m_tally; }
    /// The same with all that is known at that time. `present` are the clients that wait without making attempts.
    [[nodiscard]] KeyTally settledTally(qint64 nowUs, std::span<const TracedWait* const> present) const;
    [[nodiscard]] Departures departures(qint64 nowUs) const;
    [[nodiscard]] size_t entryCount() const { return m_trails.size() + m_waits.size() + m_polls.size(); }

private:
    struct Rhythm {
        qint64 lastUs = 0;
        qint64 gapUs = 0;
        qint64 gaps = 0;
        qint64 evenGaps = 0; ///< about as long as the gap before
    };

    /// A refusal in relation to the client's previous one.
    struct Retry {
        qint64 timeUs = 0;
        qint64 pauseUs = 0;
        qint64 previousPauseUs = 0;
        bool isSameHold = false;
        bool wasParked = false;

        /// Whether the client has asked twice in a row after a long pause, as it does when it subscribes.
        [[nodiscard]] bool completesPair() const;
    };

    template <typename Entries> void makeRoom(Entries& table, qint64 nowUs);
    TokenTrail& trailOf(const PeerRef& peer, const TokenFacts& token, qint64 nowUs);
    void addAttempt(TracedWait& wait, const LockEffect& effect, bool isSameRequest) const;
    void extendTrail(TokenTrail& trail, const LockEffect& effect) const;
    void noteReturn(
        RetryHabit& habit, TracedWait& wait, const TokenTrail* trail, const TokenFacts& token, qint64 nowUs);
    static void presumeSleep(TracedWait& wait, const LockEffect& effect, const Retry& retry);
    void countRetry(TracedWait& wait, TokenTrail& trail, const Retry& retry);
    void countSleep(TracedWait& wait, const Retry& retry);
    void countAcquisition(
        const PeerRef& peer, const TokenFacts& token, TracedWait* wait, TokenTrail* trail, qint64 nowUs);
    void countLastPause(TracedWait& wait, const TracePeer& peer, qint64 nowUs);
    [[nodiscard]] bool hasGivenUp(const TracedWait& wait, qint64 nowUs);
    void adoptReads(const LockEffect& effect, TracedWait& wait);
    void addRefusals(quint64 clientId, qint64 count);
    void noteEndOfReading(TracedWait& poll, const LockEffect& effect);
    void measureRetry(TracedWait& wait, TokenTrail& trail, const LockEffect& effect, Failure& failure);
    void measureRhythm(quint64 host, qint64 nowUs);
    [[nodiscard]] bool hasDeparted(const TokenTrail& trail, qint64 nowUs) const;

    std::unordered_map<quint64, TokenTrail> m_trails;
    Table m_waits;
    Table m_polls;
    std::unordered_map<quint64, Rhythm> m_rhythms; // by host
    std::vector<std::pair<PeerRef, quint32>> m_subscribers; // each with its TokenFacts::instance
    KeyTally m_tally;
    PeerSet m_observers;
    Departures m_departures; // without those that m_trails still shows
    quint64 m_generation = 1; // counts changes of holder
    size_t m_capacity = 2048; // of each table; it grows while the entries are in use
    qint64 m_droppedUs = 0; // when entries were last dropped that may have been waiters
    qint64 m_failedAttempts = 0;
    qint64 m_refusalsOnHold = 0;
    qint64 m_releasedUs = 0; // the latest release; 0 if there was none
    bool m_hasPolls = false; // now or earlier
    bool m_hasSharedTokens = false;
    bool m_hasConstantToken = false;
};

} // namespace lockscope
