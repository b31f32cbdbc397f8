// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/tracereport.h"
#include "trace/lockeffect.h"

namespace lockscope {

/// A token, reduced to what the analysis compares.
struct TokenFacts {
    quint64 id = 0; ///< traceTokenId(); 0 if unknown
    bool isDistinct = false; ///< it identifies one holder; a constant such as `1` does not
    bool isGenerated = false; ///< it looks like the token of a lock library
    /// Identifies the thread of a member of the form `UUID:THREAD`, which a thread uses for all of its locks; else 0.
    quint64 owner = 0;
    quint32 thread = 0;

    [[nodiscard]] static TokenFacts of(std::string_view token, KeyType type);
};

/// One token's possession of a key.
struct TracedHold {
    TokenFacts token;
    PeerSet peers; ///< empty if the holder is unknown
    qint64 sinceUs = 0; ///< held at least since then
    qint64 expiresUs = traceNever;
    qint64 leaseUs = 0; ///< the last TTL that the holder set; 0 if unknown
    qint64 lastActiveUs = 0;
    qint64 lastRenewedUs = 0;
    bool isExact = false; ///< the acquisition was observed at `sinceUs`
    /// False: the hold is an assumption about an attempt on a key whose state was unknown.
    bool isCertain = true;
    bool isPeerCertain = true;
    bool isAtExpiry = false; ///< uncertain because the attempt came very close to the previous hold's expiry
};

/// A connection, or a thread if the tokens name one, that failed to acquire the key.
struct TracedWait {
    PeerSet peers;
    TokenFacts token; ///< the latest
    qint64 attempts = 0; ///< in the current wait; 0 if the client is not waiting
    qint64 sinceUs = 0;
    qint64 lastUs = 0;
    qint64 leaseUs = 0; ///< the TTL that it asked for; 0 if unknown
    qint64 parkedUntilUs = 0; ///< it sleeps until a notification arrives, or until then
    PeerRef parkedOn; ///< the connection that blocks or subscribes, if known
    TracedWaiter::Style style = TracedWaiter::Style::Polling;
    bool isAmbiguous = false; ///< one such attempt could also be a refused renewal
    bool readsTtl = false;
    // Busy retry.
    quint64 generation = 0;
    quint64 workCount = 0;
    qint64 streak = 0;
    qint64 retries = 0;
    qint64 fastRetries = 0;
    qint64 fastUs = 0; ///< the sum of their intervals
};

/// A mistake that one client made on one key, once or repeatedly.
struct TracedIncident {
    TraceFinding::Kind kind = TraceFinding::Kind::Contention;
    TraceSeverity severity = TraceSeverity::Warning;
    TraceCertainty certainty = TraceCertainty::Observed;
    PeerRef culprit;
    PeerSet victims;
    qint64 count = 0;
    /// WorkOutlastsTtl: how long after the expiry the client still used the lock. BusyRetry: the mean interval.
    /// NonAtomicRelease: the time between GET and DEL.
    qint64 measureUs = 0;
};

/// The state of a key as read on a second connection.
struct KeyState {
    struct Holder {
        TokenFacts token;
        qint64 ttlMs = -1;
    };
    std::vector<Holder> holders; ///< empty if the key is free
    qint64 idleSeconds = -1;
};

/// Replays the effects on one key and records holders, waiters and mistakes. It accuses a client only if the evidence
/// rules out the innocent readings: a connection pool, a multiplexed connection, or a trace that began during a hold.
/// Memory use is bounded. No I/O. Not thread-safe.
class KeyTrace {
public:
    /// `nowUs`: the start of the period in which the key's changes are all visible.
    explicit KeyTrace(qint64 nowUs);

    /// Returns true unless the effect is progress of the client: an acquisition, a release or an unrelated write.
    bool apply(const LockEffect& effect);
    /// Applies a reading taken at or after `readUs`. Returns false if the key changed since, so that it was ignored.
    bool apply(const KeyState& state, qint64 readUs);
    /// Ends the holds that have expired by then.
    void advance(qint64 nowUs);
    /// Discards the holds, because commands may have been missed.
    void forget(qint64 nowUs);
    /// Marks the latest waiter on this peer's connection (blocking) or host (subscription). False if there is none.
    bool park(const PeerRef& peer, bool isSubscription, qint64 untilUs);
    void unpark(const PeerRef& peer);

    [[nodiscard]] const std::vector<TracedHold>& holds() const { return m_holds; }
    [[nodiscard]] const std::unordered_map<quint64, TracedWait>& waits() const { return m_waits; }
    [[nodiscard]] const std::vector<TracedIncident>& incidents() const { return m_incidents; }
    [[nodiscard]] TracedLock::State state() const;
    /// Whether reading the key would tell the analysis something new.
    [[nodiscard]] bool needsReading() const;
    /// Whether the commands show a locking protocol, whatever the key's name.
    [[nodiscard]] bool isUsedAsLock() const;
    /// Whether a client created and deleted the key. One-time tokens are used in the same way, so this is weak
    /// evidence.
    [[nodiscard]] bool hasPlainCycle() const;
    /// The last attempt of a client that then stopped retrying, so that it may have acquired the key while the state
    /// was unknown; 0 if there is none. `waiting` lists the clients that still retry.
    [[nodiscard]] qint64 lastPossibleAcquisitionUs(std::span<const TracedWait* const> waiting) const;
    [[nodiscard]] bool isShared() const { return m_isShared; } ///< it had several holders at once
    [[nodiscard]] qint64 acquisitions() const { return m_acquisitions; }
    [[nodiscard]] qint64 renewals() const { return m_renewals; }
    [[nodiscard]] qint64 failedAttempts() const { return m_failedAttempts; }
    [[nodiscard]] qint64 longestReleasedHoldUs() const { return m_longestReleasedUs; }
    [[nodiscard]] size_t approximateBytes() const;

private:
    /// The attempts of one token.
    struct Trail {
        PeerSet peers;
        TokenFacts token;
        quint64 waitId = 0;
        quint64 generation = 0;
        qint64 lastUs = 0;
        qint64 expiresUs = traceNever; ///< if the last attempt succeeded
        qint64 count = 0;
        qint64 streak = 0;
        bool mayHaveAcquired = false; ///< the last attempt counts as a failure only because the state was unknown
    };
    /// A hold that ended without its holder's release.
    struct LostHold {
        TracedHold hold;
        PeerRef deletedBy; ///< null if it expired
        PeerRef successor;
        bool hasSuccessor = false;
        bool wasDeleterRefused = false;
        bool hasPeerMovedOn = false; ///< its connection has tried to acquire the key since
        std::optional<TraceSeverity> reportedAs;
        /// Set if the deleter may have meant to release a hold that it had already lost: the first loss in that chain.
        /// Neither is reported until this hold's owner shows that it still needed the lock.
        std::shared_ptr<LostHold> origin;
    };

    // keytrace.cpp: holds.
    [[nodiscard]] bool onAttempt(const LockEffect& effect, const TokenFacts& token);
    [[nodiscard]] bool onGrant(const LockEffect& effect, const TokenFacts& token);
    [[nodiscard]] bool onConditional(const LockEffect& effect, const TokenFacts& token);
    void onRenew(const LockEffect& effect, const TokenFacts& token);
    void onRelease(const LockEffect& effect, const TokenFacts& token);
    void onCheck(const LockEffect& effect, const TokenFacts& token);
    void onExpire(const LockEffect& effect);
    void onDelete(const LockEffect& effect);
    [[nodiscard]] bool onOverwrite(const LockEffect& effect, const TokenFacts& token);
    [[nodiscard]] TracedHold* holdOf(const LockEffect& effect, const TokenFacts& token);
    [[nodiscard]] TracedHold* provenHold(const LockEffect& effect, const TokenFacts& token);
    [[nodiscard]] TracedHold* holdFromTrail(const TokenFacts& token);
    TracedHold& addHold(const TokenFacts& token, qint64 sinceUs);
    TracedHold& acquire(const LockEffect& effect, const TokenFacts& token);
    void renew(TracedHold& hold, const LockEffect& effect);
    void endHold(const TracedHold& hold, qint64 nowUs);
    void inferExpiredHold(const LockEffect& effect, const TokenFacts& token);
    void revokeAssumption();
    void keepOnly(const TracedHold& hold);
    void noteChange(qint64 nowUs);

    // keytracewaits.cpp: waiters.
    void noteFailure(const LockEffect& effect, const TokenFacts& token, bool isAmbiguous = false);
    Trail& trailOf(const PeerRef& peer, const TokenFacts& token, qint64 nowUs);
    void measureRetry(TracedWait& wait, Trail& trail, const LockEffect& effect, const TokenFacts& token);
    void endWait(const PeerRef& peer, const TokenFacts& token);
    [[nodiscard]] bool wasJustRefused(const PeerRef& peer, qint64 nowUs) const;

    // keytracemistakes.cpp: incidents.
    LostHold& loseHold(const TracedHold& hold, const PeerRef& deletedBy);
    [[nodiscard]] bool judgeLateUse(const LockEffect& effect, const TokenFacts& token);
    void judgeDelete(const LockEffect& effect);
    void judgeForeignDelete(const LockEffect& effect, const TracedHold& hold, bool isDeleterLate);
    void reportLateUse(const LostHold& lost, const LockEffect& effect);
    void reportForeignRelease(LostHold& lost, const PeerRef& victim, TraceSeverity severity, TraceCertainty certainty);
    TracedIncident& addIncident(
        TraceFinding::Kind kind, TraceSeverity severity, TraceCertainty certainty, const PeerRef& culprit);

    std::vector<TracedHold> m_holds;
    std::vector<LostHold> m_lostHolds;
    std::unordered_map<quint64, Trail> m_trails;
    std::unordered_map<quint64, TracedWait> m_waits;
    std::vector<TracedIncident> m_incidents;
    std::vector<std::pair<PeerRef, qint64>> m_reads; // recent GETs outside scripts, one for each connection

    bool m_isKnown = false; // m_holds lists every holder
    bool m_mayAssume = true; // nothing suggests that an unknown client holds the key
    bool m_isShared = false;
    bool m_hasSharedTokens = false;
    bool m_hasConstantToken = false; // different hosts wrote the same value
    bool m_hasProtocol = false;
    bool m_hasDeletedOwnToken = false;
    bool m_isReadAsCache = false;
    quint64 m_generation = 1; // counts changes of holder
    qint64 m_changedUs; // the last certain change of holder, or the start of observation
    qint64 m_writtenUs = 0; // the last certain change of holder or TTL
    qint64 m_unknownUs = 0; // the last command that found the state unknown
    qint64 m_attemptedUs = 0;
    qint64 m_attemptWithoutTtlUs = 0;
    qint64 m_expiredUs = 0;
    qint64 m_longestReleasedUs = 0;
    qint64 m_acquisitions = 0;
    qint64 m_renewals = 0;
    qint64 m_failedAttempts = 0;
    qint64 m_ownDeletes = 0;
    qint64 m_otherDeletes = 0;
    qint64 m_overwrites = 0;
};

} // namespace lockscope
