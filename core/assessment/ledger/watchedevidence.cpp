// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/ledger/watchedevidence.h"

#include "assessment/assessment.h"
#include "assessment/deadlinereading.h"
#include "assessment/ledger/peercomparison.h"
#include "assessment/thresholds.h"
#include "assessment/tracedevidence.h"
#include "families/separatelocks.h"

namespace lockscope {

bool isWaitedFor(const LockRecord& record)
{
    return record.extras->waiters > 0 || (record.extras->doubts && record.extras->doubts->isPolled());
}

HoldEvidence watchedEvidenceOf(const LockRecord& record)
{
    HoldEvidence watched;
    watched.observedUntil = record.verifiedAt;
    watched.deadline = record.deadline;
    watched.deadlineError = Milliseconds(record.extras->deadlineErrorMs);

    const bool wasWritten = record.renewals > 0 || record.ageDoubt == AgeDoubt::Rewritten;
    const Milliseconds declared = knownRoleOf(record.key, record.family).usualHold;
    const bool exceedsDeclared
        = declared.count() > 0 && std::chrono::seconds(record.idleSeconds()) > threshold::unusualHoldFactor * declared;
    if ((!record.hasDeadline() || isSilentOutlier(record) || exceedsDeclared) && !wasWritten && !isWaitedFor(record))
        watched.quietSince = record.idleSince();
    if (const RenewalRhythm* rhythm = record.extras->rhythm.get()) {
        watched.lastSign = rhythm->lastBeat;
        watched.wasRenewed = true;
        watched.renewalInterval = Milliseconds(rhythm->periodMs);
    }
    return watched;
}

HoldEvidence withWatchedReading(const HoldEvidence& known, HoldEvidence watched)
{
    if (watched.lastSign <= known.lastSign
        && showsRenewal(DeadlineReading::of(known), DeadlineReading::of(watched), watched.observedUntil))
        watched.lastSign = unknownTime;
    HoldEvidence sum = accumulated(watched, known);
    if (sum.lastSign == unknownTime || sum.lastSign > known.lastSign)
        return sum;

    // After a renewal at an unknown time, the known sign is only a lower bound.
    const bool wasRenewedSince = showsRenewal(DeadlineReading::of(known), DeadlineReading::of(sum), sum.observedUntil);
    sum.lastSign = known.lastSign;
    sum.isLastSignEstimated = known.isLastSignEstimated || wasRenewedSince;
    const bool hasCrept = sum.deadline != noDeadline && sum.deadline > known.deadline && !wasRenewedSince;
    if (hasCrept && !isCappedDeadline(sum.deadline, sum.observedUntil)) {
        sum.deadline = known.deadline;
        sum.deadlineError = known.deadlineError;
    }
    return sum;
}

void addWatchedPolling(HoldEvidence& hold, const LockRecord& record)
{
    const LockDoubts* doubts = record.extras->doubts.get();
    if (!doubts || !doubts->isPolled())
        return;

    // Frequent renewals interrupt the evidence of polling, which then seems to begin again.
    if (hold.isTraced() && doubts->polledSince <= hold.tracedUntil)
        hold.hasOnlyReaders = hold.waiterCount == 0;

    // Polling confirms the waiters that a trace has counted.
    hold.wasPolled = hold.waiterCount != 0;
    if (hold.wasPolled && hold.waiterCount < 0)
        hold.waitersSeenAt = doubts->lastPolled;
}

std::optional<HoldEvidence> provenFieldEvidence(
    const HoldEvidence& hold, const HoldIdentity& earlier, const LockRecord& record, const HoldIdentity& observed)
{
    const bool isSameField = hasSeparateLocks(record) && earlier.watched == record.id
        && compareHolds(earlier, observed) == Sameness::CannotTell;
    if (!isSameField || !hold.isTraced())
        return {};

    LockRecord traced = record;
    traced.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(hold));
    if (!assess(traced, hold.tracedUntil).isWarning())
        return {};

    // Without the trace, a release that is followed at once by an acquisition can go unnoticed.
    HoldEvidence kept = hold;
    if (!kept.isPresumed() && observed.observedAt > hold.tracedUntil + threshold::currentEvidence)
        kept.presumedFrom = observed.observedAt;
    return kept;
}

} // namespace lockscope
