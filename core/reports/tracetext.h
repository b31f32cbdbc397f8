// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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
/// The same with the number of warnings among the findings.
[[nodiscard]] QString traceSummaryText(const TraceReport& report);
/// Why the trace stopped early, and what else it did not see, in one line. Empty if there is nothing to say.
[[nodiscard]] QString traceCoverageText(const TraceReport& report);
/// `Deadlock (critical, probable)`
[[nodiscard]] QString traceFindingHeading(const TraceFinding& finding);
/// The keys of a finding, with their database and, if they are a sample, their number.
[[nodiscard]] QString traceFindingKeysText(const TraceFinding& finding);
/// The clients or victims of a finding. `hasMore`: they are a sample.
[[nodiscard]] QString traceFindingClientsText(const QList<TracedClient>& clients, bool hasMore);
/// The evidence, the lists that the evidence abbreviates, and the fix, as label and text. The evidence has no label.
[[nodiscard]] QList<std::pair<QString, QString>> traceFindingFields(const TraceFinding& finding);
/// One row of the blocking tree. A lock row has a line for the lock and one for each holder.
[[nodiscard]] QStringList traceRowText(const TraceReport& report, const BlockingRow& row);
/// The whole report, wrapped at `width` columns. Lists at most `mostLocks` locks.
[[nodiscard]] QString traceToText(const TraceReport& report, int width = 100, int mostLocks = 30);

} // namespace lockscope
