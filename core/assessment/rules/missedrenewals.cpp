// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/signs.h"

#include "assessment/holdfacts.h"
#include "assessment/thresholds.h"

namespace lockscope::rules {

/// The watch has confirmed by reading the lock that regular renewals have stopped.
std::optional<SignFinding> missedRenewals(const LockRecord& record)
{
    const RenewalRhythm* rhythm = record.extras->rhythm.get();
    if (!rhythm || rhythm->overdue == 0 || isHeartbeat(record))
        return {};
    // A job that renews after each item has no fixed period. A pause matters once it has used half of the lease.
    const Milliseconds lease = std::min<Milliseconds>(
        record.lease, std::chrono::duration_cast<Milliseconds>(record.deadline - rhythm->lastBeat));
    if (record.hasDeadline() && (2 * qint64(rhythm->overdue) + 1) * rhythm->periodMs < lease.count())
        return {};
    const auto& scores = threshold::missedRenewalScores;
    return SignFinding { scores[std::min<size_t>(rhythm->overdue, scores.size()) - 1], rhythm->overdue };
}

} // namespace lockscope::rules
