// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/waits/keypolls.h"
#include "trace/waits/keysleepers.h"

namespace lockscope {

/// Records the clients that wait for one key. Memory use is bounded. No I/O. Not thread-safe.
class KeyWaits {
public:
    /// What a failed attempt reveals beyond itself.
    struct Failure {
        bool repeatsUniqueToken = false; ///< as a waiter does; a rate limiter or deduplication key sees new values
        const TracedWait* busyWait = nullptr; ///< set if the client retries too fast; valid until the next call
        bool isBusyByToken = false;
        bool isRefusal = false; ///< false for the first of several ambiguous attempts
        qint64 provenUs = 0; ///< the time of that first attempt, if this is the second; both now count as refused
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
    void notePoll(const LockEffect& effect, bool isHeld) { m_polls.note(effect, isHeld, m_meter); }
    /// Whether this read of the held key is an attempt, because the client acquires the key when it finds it free.
    /// `mayBeHolder`: the read may also be the holder's check of its token.
    [[nodiscard]] bool isAttempt(const LockEffect& look, bool mayBeHolder) const
    {
        return m_polls.isAttempt(look, mayBeHolder, m_waits, tally());
    }
    /// Call this before a write that asks for the key is applied. The reads that led to it were attempts.
    void noteWrite(const LockEffect& effect);
    void noteInspection(const LockEffect& effect, bool isFree) { m_polls.noteInspection(effect, isFree, tally()); }
    void noteHandover();
    void noteRelease(qint64 timeUs) { m_meter.noteRelease(timeUs); }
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

    /// Call this after an effect that has read the key's TTL was applied. `holderId` and `expiresUs` are those of the
    /// current hold. It counts if the effect is a refusal, or follows one.
    void noteTtlRead(const LockEffect& effect, quint64 holderId, qint64 expiresUs, bool isInSeconds);
    [[nodiscard]] KeySleepers& sleepers() { return m_sleepers; }
    [[nodiscard]] const KeySleepers& sleepers() const { return m_sleepers; }
    /// The server has confirmed a subscription that has lasted while the key was free for this long.
    void noteSubscriberOfFreeKey(qint64 freeUs) { m_subscribedWhileFreeUs = std::max(m_subscribedWhileFreeUs, freeUs); }
    /// The longest time for which such a subscriber or a sleeper has waited for the free key; else 0.
    [[nodiscard]] qint64 waitedWhileFreeUs() const
    {
        return std::max(m_subscribedWhileFreeUs, m_sleepers.sleptWhileFreeUs());
    }

    [[nodiscard]] const TokenTrail* trail(quint64 tokenId) const;
    /// Clears and returns TokenTrail::mayHaveAcquired of the token.
    bool takePossibleAcquisition(quint64 tokenId);
    void dropPossibleAcquisitions();
    /// Clears and returns TokenTrail::isUnused of the token.
    bool takeUnusedRefusal(quint64 tokenId);
    /// The earliest attempt at or after `timeUs` that may have succeeded; null if there is none.
    [[nodiscard]] const TokenTrail* firstPossibleAcquisition(qint64 timeUs) const;
    /// The last attempt of a client that then stopped retrying, so that it may have acquired the key while the state
    /// was unknown; 0 if there is none. `waiting` lists the clients that still retry.
    [[nodiscard]] qint64 lastPossibleAcquisitionUs(std::span<const TracedWait* const> waiting) const;

    [[nodiscard]] const TracedWaits& attempts() const { return m_waits; }
    /// The connections that read the key.
    [[nodiscard]] const KeyPolls& polls() const { return m_polls; }
    /// For each host, the largest number of threads that were retrying with unique tokens at the same time. A thread
    /// that gives up and starts again with a new token counts once.
    [[nodiscard]] std::unordered_map<quint64, qint64> retryingThreads(qint64 nowUs) const;
    /// Whether recent waiters may be missing, because there were too many or several used one token.
    [[nodiscard]] bool mayHaveMoreWaiters(qint64 nowUs) const;
    [[nodiscard]] bool wasJustRefused(const PeerRef& peer, qint64 nowUs) const;
    [[nodiscard]] bool isForCurrentHold(const TracedWait& wait) const
    {
        return wait.generation == m_meter.generation();
    }
    [[nodiscard]] bool isForCurrentHold(const TokenTrail& trail) const
    {
        return trail.generation == m_meter.generation();
    }
    /// A client other than `holder` that was retrying or parked at that time; null if there is none.
    [[nodiscard]] PeerRef waiterAt(qint64 timeUs, const PeerSet& holder) const;
    /// Whether the host's attempts with one-time tokens form one even rhythm, as those of one thread on a pool do.
    [[nodiscard]] bool hasOneRhythm(quint64 host) const;
    [[nodiscard]] bool hasConstantToken() const { return m_hasConstantToken; } ///< different hosts wrote one value
    [[nodiscard]] qint64 failedAttempts() const { return m_failedAttempts; }
    [[nodiscard]] qint64 refusalsOnHold() const { return m_refusalsOnHold; } ///< since the last handover
    [[nodiscard]] qint64 firstRefusalUs() const { return m_firstRefusalUs; } ///< 0 if there was none
    [[nodiscard]] qint64 lastRefusalUs() const { return m_lastRefusalUs; }
    [[nodiscard]] KeyTally& tally() { return m_meter.tally(); }
    /// It contains each wait up to its latest attempt at most.
    [[nodiscard]] const KeyTally& tally() const { return m_meter.tally(); }
    /// Adds the rest of each wait to a copy of tally(). `present` are the clients that wait without making attempts.
    void addOpenWaits(KeyTally& copy, qint64 nowUs, std::span<const TracedWait* const> present) const;
    [[nodiscard]] Departures departures(qint64 nowUs) const;
    [[nodiscard]] size_t entryCount() const
    {
        // A sleeper needs an eighth of the memory of a wait.
        return m_trails.size() + m_waits.size() + m_polls.all().size() + (m_sleepers.size() + 7) / 8;
    }

private:
    struct Rhythm {
        qint64 lastUs = 0;
        qint64 gapUs = 0;
        qint64 gaps = 0;
        qint64 evenGaps = 0; ///< about as long as the gap before
    };

    TokenTrail& trailOf(const PeerRef& peer, const TokenFacts& token, qint64 nowUs);
    void addRefusals(quint64 clientId, qint64 count);
    void addDeparture(quint64 clientId, qint64 waitedUs);
    void measureRetry(TracedWait& wait, TokenTrail& trail, const LockEffect& effect, Failure& failure);
    void measureRhythm(quint64 host, qint64 nowUs);
    [[nodiscard]] bool hasDeparted(const TokenTrail& trail, qint64 nowUs) const;

    std::unordered_map<quint64, TokenTrail> m_trails;
    TracedWaits m_waits;
    KeyPolls m_polls;
    KeySleepers m_sleepers;
    std::unordered_map<quint64, Rhythm> m_rhythms; // by host
    std::vector<std::pair<PeerRef, quint32>> m_subscribers; // each with its TokenFacts::instance
    WaitMeter m_meter;
    WaitRoom m_room;
    Departures m_departures; // without those that m_trails still shows
    quint64 m_latestWaitId = 0; // of the latest refusal
    qint64 m_subscribedWhileFreeUs = 0;
    qint64 m_failedAttempts = 0;
    qint64 m_refusalsOnHold = 0;
    qint64 m_firstRefusalUs = 0;
    qint64 m_lastRefusalUs = 0;
    bool m_hasSharedTokens = false;
    bool m_hasConstantToken = false;
};

} // namespace lockscope
