// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "trace/lockeffect.h"
#include "trace/tokenfacts.h"

namespace lockscope {

/// One token's possession of a key.
struct TracedHold {
    TokenFacts token;
    PeerSet peers; ///< empty if the holder is unknown
    qint64 sinceUs = 0; ///< held at least since then
    qint64 expiresUs = traceNever;
    qint64 leaseUs = 0; ///< the last TTL that the holder set; 0 if unknown
    qint64 lastActiveUs = 0;
    qint64 lastRenewedUs = 0;
    qint64 renewalIntervalUs = 0; ///< the longest time between two writes of the TTL; 0 if unknown
    qint64 retryIntervalUs = 0; ///< of the holder's attempts before it acquired the key; 0 if it did not wait
    bool isExact = false; ///< the acquisition was observed at `sinceUs`
    /// False: the hold is an assumption about an attempt on a key whose state was unknown.
    bool isCertain = true;
    bool isPeerCertain = true;
    bool isAtExpiry = false; ///< uncertain because the attempt came very close to the previous hold's expiry
    bool hasRefusedHolder = false; ///< the holder's connection tried to acquire the key again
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

/// Holds of one key that expired while their holders appeared to work and other clients waited.
struct TracedOverruns {
    qint64 count = 0;
    qint64 leaseUs = 0; ///< of the latest
    PeerSet holders;
    PeerSet waiters;
};

/// Finds the mistakes that clients make on one key. It accuses a client only if the evidence rules out the innocent
/// readings: a connection pool, a multiplexed connection, or a trace that began during a hold. Memory use is bounded.
/// No I/O. Not thread-safe.
class KeyMistakes {
public:
    /// What a refused renewal or release turned out to be.
    struct LateUse {
        bool wasHolder = false; ///< its token once held the key
        bool isMistake = false;
        std::optional<TracedHold> assumedHold {}; ///< a hold that was only assumed, and that this confirms
    };

    // What happened to the key.
    void noteAcquisition(const PeerRef& peer, const TokenFacts& token);
    void noteFailure(const PeerRef& peer, const TokenFacts& token);
    void noteRead(const PeerRef& peer, qint64 timeUs); ///< GET outside a script
    /// `waiter`: a client that was waiting at the time, or null. `isEverReleased`: some hold of the key was released.
    void noteExpiry(const TracedHold& hold, const PeerRef& waiter, bool isEverReleased);
    /// The assumed successor of the lost holds did not acquire the key after all.
    void revokeSuccessor(const PeerRef& peer);
    /// Removes and returns the lost hold of a token that has just proved that it still holds the key.
    [[nodiscard]] std::optional<TracedHold> recoverHold(const TokenFacts& token);
    void forgetLostHolds() { m_lostHolds.clear(); }

    /// Judges a refused renewal or release. `isShared`: the key can have several holders.
    [[nodiscard]] LateUse judgeLateUse(const LockEffect& effect, const TokenFacts& token, bool isShared);
    /// Judges a DEL that no ownership check protects. `hold` is the only hold of the key, or null. `wasRefused`: the
    /// connection has just failed to acquire the key.
    void judgeDelete(const LockEffect& effect, const TracedHold* hold, bool wasRefused, bool isShared);
    /// The incident of this kind, severity and culprit; the caller updates its count.
    TracedIncident& addIncident(
        TraceFinding::Kind kind, TraceSeverity severity, TraceCertainty certainty, const PeerRef& culprit);

    [[nodiscard]] const std::vector<TracedIncident>& incidents() const { return m_incidents; }
    /// Null unless the lease keeps expiring in a way that a throttle or a crash does not explain.
    [[nodiscard]] const TracedOverruns* overruns() const;
    [[nodiscard]] bool isEmpty() const { return m_incidents.empty() && !overruns(); }
    [[nodiscard]] size_t entryCount() const { return m_lostHolds.size() + m_incidents.size() + m_reads.size(); }

private:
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

    struct Read {
        PeerRef peer;
        qint64 timeUs = 0;
    };

    LostHold& loseHold(const TracedHold& hold, const PeerRef& deletedBy);
    void judgeForeignDelete(const LockEffect& effect, const TracedHold& hold, bool isDeleterLate, bool wasRefused);
    void reportLateUse(const LostHold& lost, const LockEffect& effect, bool isShared);
    void reportForeignRelease(LostHold& lost, const PeerRef& victim, TraceSeverity severity, TraceCertainty certainty);

    std::vector<LostHold> m_lostHolds;
    std::vector<TracedIncident> m_incidents;
    std::vector<Read> m_reads; // recent GETs outside scripts, one for each connection
    TracedOverruns m_overruns;
    qint64 m_throttledHolds = 0; // expired holds whose holder did not behave as if it held a lock
    bool m_hasSurvivor = false; // a client has come back after its hold overran
};

} // namespace lockscope
