// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/holdsteps.h"
#include "trace/effects/lockeffect.h"
#include "trace/effects/tokenfacts.h"

#include <optional>

namespace lockscope {

/// The scripts of an acquisition in several steps follow each other within this.
inline constexpr qint64 longestAcquisitionUs = traceSecond;
/// Two expiry times or leases are the same if they agree within this.
inline constexpr qint64 sameExpiryUs = 100 * traceMillisecond;

/// Some libraries set the TTL again right after they acquire a lock.
inline constexpr qint64 shortestRenewalIntervalUs = 50 * traceMillisecond;

/// One token's possession of a key.
struct TracedHold {
    TokenFacts token {};
    PeerSet peers {}; ///< empty if the holder is unknown
    std::optional<quint64> clientId {}; ///< in the key's tally, if the trace saw the hold begin
    qint64 sinceUs = 0; ///< held at least since then
    qint64 expiresUs = traceNever;
    qint64 leaseUs = 0; ///< the last TTL that the holder set; 0 if unknown
    qint64 firstLeaseUs = 0; ///< the TTL of its acquisition, once a renewal has replaced it; 0 if unknown
    qint64 lastActiveUs = 0;
    qint64 lastRenewedUs = 0;
    qint64 renewalIntervalUs = 0; ///< the longest time between two writes of the TTL; 0 if unknown
    qint64 retryIntervalUs = 0; ///< of the holder's attempts before it acquired the key; 0 if it did not wait
    qint64 failedReleaseUs = 0; ///< when the holder probably tried to release it with another token or key; else 0
    PeerRef lastExtender {}; ///< the latest client that set the TTL without a token check, and had not been refused
    qint64 extenderChanges = 0; ///< how often that client's host has changed
    qint64 talliedUs = 0; ///< when it seemed to end, so that the tally has it up to then; else 0
    qint64 beats = 0; ///< consecutive renewals that checked the token and extended the lease
    HolderWait wait {};
    bool isExact = false; ///< the acquisition was observed at `sinceUs`
    /// False: the hold is an assumption about an attempt on a key whose state was unknown.
    bool isCertain = true;
    bool isPeerCertain = true;
    bool isAtExpiry = false; ///< uncertain because the attempt came very close to the previous hold's expiry
    bool hasRefusedHolder = false; ///< the holder's connection tried to acquire the key again
    /// A plain write stored the value, and no client has used it as a token. It keeps others out, but is not counted.
    bool isPlainWrite = false;
    bool wasChecked = false; ///< a script of its holder has changed nothing, and the holder has not renewed since
    bool hadWaiter = false; ///< when it expired
    bool mayBeLost = false; ///< its latest script call looked like a refused renewal
    bool hasWrongRelease = false; ///< see PassedToken::isWrongRelease

    /// An attempt that may have been refused does not show that the lock stayed held.
    [[nodiscard]] bool hasFailedRelease() const { return failedReleaseUs != 0 && isCertain; }
    /// For a hold that has expired: whether its renewals would have kept it, had they continued.
    [[nodiscard]] bool hasStoppedRenewing() const;
    /// Measures the rhythm of the renewals. Call this before the renewal's TTL replaces the current one.
    void noteRenewal(const LockEffect& effect);
};

} // namespace lockscope
