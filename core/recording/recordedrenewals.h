// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/recordedlock.h"

// A recording has no field for AgeDoubt::Rewritten. For a lock without a TTL, it stores that doubt as one renewal, so
// that no version of Lockscope trusts the age. Nothing was renewed, however: the write may have been a new acquisition,
// or a change to another field of the key. Only these pure functions interpret the stored number. Any thread.

namespace lockscope {

/// The number to store as RecordedLock::renewals.
[[nodiscard]] inline quint32 recordedRenewals(const LockRecord& lock)
{
    const bool wasRewritten = lock.ageDoubt == AgeDoubt::Rewritten && !lock.hasDeadline();
    return lock.renewals == 0 && wasRewritten ? 1 : lock.renewals;
}

/// Whether the stored number stands for AgeDoubt::Rewritten. Only a hold with a lease can have been renewed, and the
/// lease remains recorded if the lock loses its TTL.
[[nodiscard]] inline bool isRecordedAsRewritten(const RecordedLock& lock)
{
    return lock.renewals == 1 && lock.deadlineMs < 0 && lock.leaseMs == 0;
}

/// How often the watch saw the lease extended.
[[nodiscard]] inline quint32 observedRenewals(const RecordedLock& lock)
{
    return isRecordedAsRewritten(lock) ? 0 : lock.renewals;
}

} // namespace lockscope
