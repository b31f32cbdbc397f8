// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/ledger/shortleases.h"

#include "assessment/assessmenttext.h"
#include "assessment/finding.h"
#include "assessment/problemreport.h"
#include "assessment/thresholds.h"
#include "base/durationtext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

/// A trace that has ended after this time may have found a fixed lease to be too short again.
SteadyTime latestSettledFinding(const Problem& fixed, const ProblemReport& report)
{
    if (fixed.finding && fixed.finding->seenAt != unknownTime)
        return fixed.finding->seenAt + threshold::slack;

    // The problem ends with its last expiry, which the trace that found it has outlasted.
    const SteadyTime lastExpiry = report.takenAt - Milliseconds(report.takenAtMs - fixed.endedAtMs);
    return std::min(lastExpiry + threshold::longestPresumedGap, report.takenAt - threshold::currentEvidence);
}

/// The steps in which an earlier trace saw the holder acquire the lock and set its TTL. Empty unless that TTL is the
/// one that ran out at `expiredMs`.
LockStory earlierLeaseSteps(
    const HoldEvidence& hold, const StoryEvent& found, qint64 expiredMs, const EvidenceMoment& now)
{
    if (!hold.isLeaseFromHolder || hold.isPresumed() || hold.holders.size() != 1)
        return {};

    const TracedHolder& holder = hold.holders.first();
    LockStory steps;
    const auto add = [&](StoryStep step, qint64 atMs) {
        StoryEvent& event = steps.emplace_back(found);
        event.step = step;
        event.atMs = atMs;
        event.untilMs = event.ttlMs = 0;
        event.client = clientNameText(holder.client);
    };
    if (hold.isStartKnown)
        add(StoryStep::Acquired, now.wallOf(hold.heldSince));
    if (holder.lastRenewedMs > 0)
        add(StoryStep::Renewed, holder.lastRenewedMs);
    if (steps.isEmpty() || steps.constLast().atMs >= found.atMs
        || Milliseconds(std::abs(steps.constLast().atMs + hold.lease.count() - expiredMs)) > threshold::slack)
        return {};

    steps.last().ttlMs = hold.lease.count();
    return steps;
}

/// The steps that an earlier report of the running trace has put before `found`. The earlier hold may since have become
/// that of a successor.
LockStory keptLeaseSteps(const EarlierLeaseEvidence& earlier, const StoryEvent& found, const EvidenceMoment& now)
{
    const auto known = std::ranges::find_if(
        earlier.mistakes, [&found](const TraceFinding& finding) { return isShortLeaseOf(finding, found.key); });
    if (known == earlier.mistakes.end() || earlier.mistakesSeenAt < now.steadyOf(found.atMs))
        return {};

    const auto end = std::ranges::find(known->story, StoryStep::Found, &StoryEvent::step);
    return end == known->story.end() ? LockStory() : LockStory(known->story.begin(), end);
}

} // namespace

bool isShortLeaseOf(const TraceFinding& finding, const QByteArray& key)
{
    return finding.kind == TraceFinding::Kind::WorkOutlastsTtl && finding.keys.value(0) == key;
}

void addEarlierLease(TraceFinding& finding, const EarlierLeaseEvidence& earlier, const EvidenceMoment& now)
{
    const LockStory story = finding.story;
    const auto expiry = std::ranges::find(story, StoryStep::Expired, &StoryEvent::step);
    if (finding.unseenLeaseEvidence.isEmpty() || expiry == story.end() || story.first().step != StoryStep::Found)
        return;

    LockStory steps = keptLeaseSteps(earlier, story.first(), now);
    if (steps.isEmpty())
        steps = earlierLeaseSteps(earlier.hold, story.first(), expiry->atMs, now);
    if (steps.isEmpty())
        return;

    const StoryEvent& first = steps.constFirst();
    finding.story = LockStory(steps + story).mid(0, mostStoredStoryEvents);

    const auto lateUse = std::ranges::find_if(expiry, story.end(), [&first](const StoryEvent& event) {
        return event.step == StoryStep::UsedLate && event.client == first.client;
    });
    const Milliseconds work((lateUse == story.end() ? expiry : lateUse)->atMs - first.atMs);

    // The earlier trace knows the TTL and more of the work, so its sentences replace those of this trace.
    finding.evidence.chop(std::exchange(finding.unseenLeaseEvidence, {}).size());
    finding.evidence += u' '
        + QCoreApplication::translate(
            "lockscope::Assessment", "An earlier trace saw %1 set a TTL of %2. The work took at least %3.")
              .arg(first.client, durationText(Milliseconds(steps.constLast().ttlMs)), durationText(work));
}

bool dropFixedShortLeases(
    QList<TraceFinding>& mistakes, SteadyTime seenAt, const Problem& fixed, const ProblemReport& report)
{
    // A holder that outlasts its lease also releases the lock of its successor.
    const auto isShortLease = [](const TraceFinding& finding) { return ruleOf(finding) == Rule::WorkOutlastsTtl; };
    const auto isLateRelease
        = [](const TraceFinding& finding) { return finding.kind == TraceFinding::Kind::ForeignRelease; };

    if (seenAt > latestSettledFinding(fixed, report) || mistakes.removeIf(isShortLease) == 0)
        return false;

    mistakes.removeIf(isLateRelease);
    return true;
}

} // namespace lockscope
