// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/checkoutcome.h"
#include "cli/options/option.h"
#include "locks/evidence/tracereport.h"
#include "locks/evidence/tracerequest.h"

// The steps that `trace` and `diagnose` have in common.

namespace lockscope::cli {

class LiveView;
class Session;

/// Sets the scope and the reason of `request` from the command line, and reads the names file, if any, which it then
/// clears: a command runs again after a password prompt, and standard input cannot be read twice. Errors: Usage,
/// Unreadable.
[[nodiscard]] Status prepareTrace(const Session& session, TraceRequest& request, std::optional<QString>& namesFile);

/// Shows the cost of MONITOR and, without --yes, asks for consent. Returns whether the operator consented. Errors: Busy
/// without a server code if the safety check refuses the trace, with the risks as its detail; connection errors.
/// `isBrief`: with --yes, the cost is one line. A terminal shows the cost and the question in `view`, and so only for a
/// time; risks and warnings stay.
[[nodiscard]] Result<bool> askForTrace(
    Session& session, const TraceRequest& request, LiveView& view, bool isBrief = false);
/// Whether askForTrace() or runTrace() failed because of the safety check.
[[nodiscard]] bool isUnsafeTrace(const Error& error);

/// Runs MONITOR until the trace ends. A signal ends it early with the results so far; Ctrl+Z disconnects MONITOR before
/// the process stops. Errors: as Deployment::trace().
[[nodiscard]] Result<TraceReport> runTrace(Session& session, const TraceRequest& request);

/// `--fail-on-findings` of `trace` and `diagnose`. `isSet` outlives the option.
[[nodiscard]] Option failOnFindingsOption(bool& isSet);
/// The exit code under that option. Prints what was not seen if that decides the code.
[[nodiscard]] int checkStatus(Session& session, const CheckOutcome& outcome);

} // namespace lockscope::cli
