// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "trace/keys/tracedhold.h"
#include "trace/waits/keywaits.h"

#include <array>
#include <functional>
#include <memory>

namespace lockscope {

/// How a holder lost its lock.
enum class LockLoss : quint8 {
    Unknown, ///< the holder tried to renew a lock that was gone
    Flush,
    Lapse, ///< the renewals stopped although the holder stayed connected
    Overwrite, ///< a write without a condition replaced the token
    SharedRelease, ///< another holder deleted the whole key
};

/// The lease of a hold that expired while its holder was working. Each duration is 0 if it is unknown.
struct ExpiredLease {
    qint64 leaseUs = 0;
    bool isFromRenewal = false; ///< false: the acquisition set `leaseUs`
    qint64 firstLeaseUs = 0; ///< see TracedHold
    qint64 workUs = 0; ///< from the acquisition to the late use; a lower bound
    bool hasStoppedRenewing = false; ///< see TracedHold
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
    /// NonAtomicRelease: the time between GET and DEL. A lapse: the interval of the renewals.
    /// MissedWakeup: how long the lock was free.
    qint64 measureUs = 0;
    LockLoss loss = LockLoss::Unknown; ///< LostLock only
    ExpiredLease lease {}; ///< WorkOutlastsTtl: of the hold that `measureUs` describes
    bool isTtlRejected = false; ///< NonAtomicAcquire: the server has rejected the second command
};

/// Holds of one key that expired while their holders appeared to work and other clients waited.
struct TracedOverruns {
    qint64 count = 0;
    qint64 wrongReleases = 0; ///< of `count`, the holds with TracedHold::hasWrongRelease
    qint64 leaseUs = 0; ///< of the latest
    PeerSet holders;
    PeerSet waiters;
};

/// Released holds of one key that followed each other closely.
struct TracedBurst {
    qint64 sinceUs = 0;
    qint64 untilUs = 0;
    qint64 hosts = 0; ///< the first holder's host, and each change to another that had not waited
    quint64 lastHost = 0;
};

/// Kinds of mistake, each as a warning or as critical. A value.
struct MistakeSet {
    quint32 bits = 0;

    [[nodiscard]] bool has(TraceFinding::Kind kind) const { return (bits >> (2 * int(kind)) & 3U) != 0; }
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
    void noteAttempt(const LockEffect& effect);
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
    /// The hold has probably been removed with its key. It is reported when its holder is refused.
    void noteRemoved(const TracedHold& hold, LockLoss cause) { loseHold(hold, nullptr).removal = cause; }
    /// A write without a condition has replaced the token. It is reported when the holder uses that token again.
    void noteOverwritten(const TracedHold& hold, const PeerRef& writer)
    {
        loseHold(hold, nullptr).overwrittenBy = writer;
    }
    /// The holder has released its lock at that time.
    void noteRelease(const TracedHold& hold, qint64 timeUs);
    /// A write without a condition stores this token, which another host may have replaced before.
    void judgeOverwrite(const PeerRef& peer, const TokenFacts& token);
    /// Judges a write without a condition to a held key. `foundFreeUs`: see KeyWaits::foundFreeUs().
    void judgeCheckedWrite(const LockEffect& effect, const TracedHold& hold, qint64 foundFreeUs);
    /// Judges the EXPIRE with which a client gives the key its first TTL.
    void judgeFirstTtl(const LockEffect& effect);
    /// A client that had not been refused has set the TTL of the key's only hold without a token check.
    void judgeExtension(TracedHold& hold, const PeerRef& peer);
    /// The token's hold has ended in a known way, so further renewals of it show no other mistake.
    void noteEnding(const TokenFacts& token);
    /// Reports a holder whose lock disappeared before its TTL elapsed.
    void reportLoss(const TracedHold& hold, LockLoss loss, const PeerRef& successor);
    /// Judges a script that received a token and a TTL, and only read the key. Returns true if it is a renewal by a
    /// client that has lost the lock, and therefore no attempt to acquire it. `cannotAcquire`: the script is no
    /// attempt.
    [[nodiscard]] bool judgeRefusedRenewal(const LockEffect& effect, const TokenFacts& token, bool cannotAcquire);
    /// Reports the clients whose renewal was refused, and that have not tried to acquire the lock since.
    void settleRenewals(qint64 nowUs);

    /// Judges a refused renewal or release. `isShared`: the key can have several holders.
    [[nodiscard]] LateUse judgeLateUse(const LockEffect& effect, const TokenFacts& token, bool isShared);
    /// Judges a GET outside a script on a lock that clients acquire with SET. Returns true if it is a late release.
    /// `isHostEnough`: any connection of a former holder's host counts as that holder.
    [[nodiscard]] bool judgeWatchedRead(const LockEffect& effect, bool isHostEnough);
    /// Judges a DEL that no ownership check protects. `hold` is the only hold of the key, or null. `wasRefused`: the
    /// connection has just failed to acquire the key.
    void judgeDelete(const LockEffect& effect, const TracedHold* hold, bool wasRefused, bool isShared);
    /// Reports a waiter that retries too fast.
    void judgeRetry(const KeyWaits::Failure& failure, const PeerRef& peer);
    /// Judges an attempt on a lock that has been free since `freeUs`. It reports a client that slept for too long.
    void judgeWakeup(
        const LockEffect& effect, const TokenFacts& token, const KeyWaits& waits, qint64 freeUs, bool wasReleased);
    /// Judges a script that compared the key's only hold with a token that has never requested the lock. Returns
    /// whether it has marked the hold as one whose release has failed.
    [[nodiscard]] static bool judgeForeignToken(TracedHold& hold, const LockEffect& effect, const TokenFacts& token);
    /// Counts one mistake. `victim` may be null. The incident keeps the largest `measureUs`.
    TracedIncident& report(TraceFinding::Kind kind, TraceSeverity severity, TraceCertainty certainty,
        const PeerRef& culprit, const PeerRef& victim = {}, qint64 measureUs = 0);
    /// The incident of this kind, severity and culprit; the caller updates its count.
    TracedIncident& addIncident(
        TraceFinding::Kind kind, TraceSeverity severity, TraceCertainty certainty, const PeerRef& culprit);

    /// What report() has counted since the caller last cleared this set.
    [[nodiscard]] MistakeSet& reported() { return m_reported; }
    [[nodiscard]] const std::vector<TracedIncident>& incidents() const { return m_incidents; }
    /// Null unless the lease keeps expiring in a way that a throttle or a crash does not explain.
    [[nodiscard]] const TracedOverruns* overruns() const;
    /// The holds that expired and were taken over after their renewals had stopped. A crash looks the same, so
    /// `wasConnected` says whether the holder's connection was open after the given time.
    [[nodiscard]] std::vector<TracedIncident> lapses(
        const std::function<bool(const TracePeer&, qint64)>& wasConnected) const;
    /// The latest burst of several hosts that a much longer quiet period followed; `hosts` is 0 if there is none.
    [[nodiscard]] TracedBurst isolatedBurst(qint64 nowUs) const;
    [[nodiscard]] bool has(TraceFinding::Kind kind, TraceSeverity leastSeverity = TraceSeverity::Info) const;
    /// Whether the peer's host has lost a hold with this token, and has not used the token since.
    [[nodiscard]] bool hasLostHold(quint64 tokenId, const PeerRef& peer) const;
    /// The token of a recently ended hold that the effect passes, as `token` or as any argument; else 0.
    [[nodiscard]] quint64 formerTokenIn(const LockEffect& effect, const TokenFacts& token) const;
    [[nodiscard]] qint64 refusedRenewals() const { return m_refusedRenewals; }
    [[nodiscard]] qint64 lateReads() const { return m_lateReads; } ///< see TracedLock
    /// False if evidence or culprits were dropped, so that there may be more mistakes.
    [[nodiscard]] bool isComplete() const { return m_isComplete; }
    [[nodiscard]] bool isEmpty() const { return m_incidents.empty() && !overruns(); }
    [[nodiscard]] size_t entryCount() const
    {
        return m_lostHolds.size() + m_incidents.size() + m_reads.size() + (m_overruns ? 1 : 0);
    }

private:
    /// A hold that ended without its holder's release.
    struct LostHold {
        TracedHold hold;
        PeerRef deletedBy; ///< null if it expired
        PeerRef overwrittenBy;
        PeerRef successor;
        bool hasSuccessor = false;
        std::optional<LockLoss> removal; ///< the whole key was removed before its expiry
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

    /// A client that renews a lock that it does not hold.
    struct Renewer {
        quint64 tokenId = 0;
        qint64 sinceUs = 0;
        bool isReported = false;
        PeerRef provenBy {}; ///< set if its script can only renew
    };

    LostHold& loseHold(const TracedHold& hold, const PeerRef& deletedBy);
    Renewer& addRenewer(const TokenFacts& token, qint64 timeUs);
    void judgeForeignDelete(const LockEffect& effect, const TracedHold& hold, bool isDeleterLate, bool wasRefused);
    void judgeSurplusDelete(const LockEffect& effect);
    void reportLateUse(const LostHold& lost, const LockEffect& effect, bool isShared);
    void reportForeignRelease(LostHold& lost, const PeerRef& victim, TraceSeverity severity, TraceCertainty certainty);

    std::vector<LostHold> m_lostHolds;
    std::vector<TracedIncident> m_incidents;
    std::vector<Read> m_reads; // recent GETs outside scripts, one for each connection
    std::vector<Renewer> m_renewers;
    std::array<quint64, 4> m_endedTokens {}; // the latest first
    MistakeSet m_reported;
    bool m_isComplete = true;
    bool m_hasSurvivor = false; // a client has come back after its hold overran
    qint64 m_attemptWithoutTtlUs = 0;
    qint64 m_offeredTimeUs = 0; // the token of that attempt, if it is a Unix time
    qint64 m_refusedRenewals = 0;
    qint64 m_lateReads = 0;
    std::unique_ptr<TracedOverruns> m_overruns; // null until the first, because most keys have none
    TracedBurst m_burst; // the current one
    TracedBurst m_isolatedBurst;
    qint64 m_throttledHolds = 0; // expired holds whose holder did not behave as if it held a lock
};

} // namespace lockscope
