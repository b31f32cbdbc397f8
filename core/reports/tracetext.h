// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "locks/evidence/tracereport.h"
#include "locks/evidence/tracerequest.h"

namespace lockscope {

// Translated plain text for a trace. Keys and client names have their control characters escaped.

/// What the operator consents to: the cost of MONITOR and each server's traffic and free memory. Without the risks.
[[nodiscard]] QString tracePreflightText(const TracePreflight& preflight, const TraceRequest& request);
/// One line, for an operator who has already consented.
[[nodiscard]] QString traceNoticeText(const TracePreflight& preflight, const TraceRequest& request);
/// One line: duration, commands and locks.
[[nodiscard]] QString traceExtentText(const TraceReport& report);
/// The same with the number of warnings among the findings, and among the `further` problems; see traceproblems.h.
/// It says so if the result is incomplete.
[[nodiscard]] QString traceSummaryText(const TraceReport& report, const ProblemReport& further = {});
/// The first line of a report: the summary, which follows a leading cause of waits if there is no problem.
[[nodiscard]] QString traceHeadlineText(const TraceReport& report, const ProblemReport& further);
/// Why the trace stopped early, and what else it did not see, in one line. Empty if there is nothing to say.
[[nodiscard]] QString traceCoverageText(const TraceReport& report);
/// `Deadlock (critical, probable)`. A blocking hold has the verdict of its card.
[[nodiscard]] QString traceFindingHeading(const TraceFinding& finding);
/// The keys of a finding, with their database and, if they are a sample, their number.
[[nodiscard]] QString traceFindingKeysText(const TraceFinding& finding);
/// The clients or victims of a finding. `hasMore`: they are a sample.
[[nodiscard]] QString traceFindingClientsText(const QList<TracedClient>& clients, bool hasMore);
/// The evidence, the lists that the evidence abbreviates, and the fix, as label and text. The evidence has no label.
[[nodiscard]] QList<std::pair<QString, QString>> traceFindingFields(const TraceFinding& finding);
/// A problem of `further` in the form of a finding: its heading, and its fields.
[[nodiscard]] QString traceProblemHeading(const Problem& problem);
[[nodiscard]] QList<std::pair<QString, QString>> traceProblemFields(
    const Problem& problem, const ProblemReport& further);
/// One row of the blocking tree. A lock row has a line for the lock and one for each holder.
[[nodiscard]] QStringList traceRowText(const TraceReport& report, const BlockingRow& row, bool isKeyWhole = false);
/// What a terminal shows of a running trace: one line for the warnings of each lock group, and the number of locks.
[[nodiscard]] QStringList liveTraceLines(const TraceReport& report);
/// Which locks the blocking tree lists.
struct TreeFilter {
    bool isOnlyBlocking = false; ///< it omits the locks that block nobody
    std::optional<QByteArray> namedKey {}; ///< is listed in any case
};
/// The whole report, wrapped at `width` columns; 0 leaves the lines and the keys of the tree whole. `further` is the
/// result of problemsBeyondFindings(). Lists at most `mostLocks` locks; the free locks of one group count as one.
[[nodiscard]] QString traceToText(
    const TraceReport& report, const ProblemReport& further, int width, int mostLocks, const TreeFilter& filter = {});
/// The same for a trace without a scan.
[[nodiscard]] QString traceToText(const TraceReport& report, int width = 100, int mostLocks = 30);

} // namespace lockscope
