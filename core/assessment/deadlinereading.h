// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/thresholds.h"
#include "locks/evidence/holdevidence.h"

namespace lockscope {

/// One measurement of when a lock expires. A slow reply or a lagging trace shifts it, although the lock is unchanged.
struct DeadlineReading {
    SteadyTime at = noDeadline;
    Milliseconds error { 0 }; ///< ±; may be 0 if it is less than half of threshold::slack

    [[nodiscard]] static DeadlineReading of(const LockRecord& record)
    {
        return { record.deadline, Milliseconds(record.extras->deadlineErrorMs) };
    }
    [[nodiscard]] static DeadlineReading of(const HoldEvidence& evidence)
    {
        return { evidence.deadline, evidence.deadlineError };
    }
};

/// Whether the deadline of one hold has moved by more than the errors of the two readings can explain.
[[nodiscard]] inline bool showsRenewal(const DeadlineReading& earlier, const DeadlineReading& later, SteadyTime now)
{
    return earlier.at != noDeadline && later.at != noDeadline && !isCappedDeadline(later.at, now)
        && later.at - later.error > earlier.at + earlier.error + threshold::slack;
}

} // namespace lockscope
