// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/tracedevidence.h"

// Follows a finding that the work outlasts its TTL from one trace to the next, until the TTL is fixed.
// The functions keep no state and no references, do no I/O, and cannot fail. Any thread.

namespace lockscope {

struct Problem;
struct ProblemReport;

/// What was known about a key before a trace report. A view that is valid for one call.
struct EarlierLeaseEvidence {
    const HoldEvidence& hold; ///< about the latest traced hold, which may have ended
    const QList<TraceFinding>& mistakes;
    SteadyTime mistakesSeenAt = unknownTime;
};

/// Whether `finding` says that the work outlasts the TTL of `key`.
[[nodiscard]] bool isShortLeaseOf(const TraceFinding& finding, const QByteArray& key);

/// A trace that begins during a hold sees neither its TTL nor its start, but an earlier trace may have seen both.
/// Adds them to the story and the text of `finding`, or leaves it unchanged if they do not explain its expiry.
void addEarlierLease(TraceFinding& finding, const EarlierLeaseEvidence& earlier, const EvidenceMoment& now);

/// Removes the findings that the problem `fixed` of `report` has settled, unless a later trace has seen them again at
/// `seenAt`. Returns whether `mistakes` has changed.
[[nodiscard]] bool dropFixedShortLeases(
    QList<TraceFinding>& mistakes, SteadyTime seenAt, const Problem& fixed, const ProblemReport& report);

} // namespace lockscope
