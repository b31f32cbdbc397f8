// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/tracedhold.h"

#include <algorithm>

namespace lockscope {

bool TracedHold::hasStoppedRenewing() const
{
    const bool wasShortened = beats == 0 && leaseUs + sameExpiryUs < firstLeaseUs;
    return renewalIntervalUs > 0 && renewalIntervalUs < leaseUs && !wasShortened;
}

void TracedHold::noteRenewal(const LockEffect& effect)
{
    const qint64 newLeaseUs = effect.leaseUs();

    // A watchdog repeats its lease and knows nothing of a failed release. Any other change shows that the holder still
    // has the right token, so the earlier script was a lookup.
    const bool isDeliberate = std::abs(newLeaseUs - leaseUs) > sameExpiryUs
        || (beats == 0 && effect.timeUs - failedReleaseUs < longestAcquisitionUs);
    if (isDeliberate && effect.checkedOwner && token.owner == 0)
        failedReleaseUs = 0;
    hasWrongRelease = false;

    // Assuming an unchanged lease, the previous expiry time tells when the TTL was last set, even before the trace.
    const bool hasBothTtls = newLeaseUs > 0 && expiresUs != traceNever;
    const qint64 previousUs = lastRenewedUs > 0 ? lastRenewedUs
        : isExact                               ? sinceUs
                                                : (hasBothTtls ? expiresUs - newLeaseUs : effect.timeUs);
    if (effect.timeUs - previousUs >= shortestRenewalIntervalUs) {
        renewalIntervalUs = std::max(renewalIntervalUs, effect.timeUs - previousUs);
        beats += effect.kind == LockEffect::Kind::Expire ? 0 : 1;
    }
    // Some libraries shorten the TTL instead of releasing the lock.
    if (hasBothTtls && effect.expiresUs < expiresUs)
        beats = 0;
    if (lastRenewedUs == 0)
        firstLeaseUs = leaseUs;
    lastRenewedUs = effect.timeUs;
}

} // namespace lockscope
