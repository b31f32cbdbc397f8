// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/periodrules.h"

#include "errors/diagnosis.h"

namespace lockscope::rules {

/// The server refuses all writes, or keeps rejecting the scripts or writes of its clients.
std::vector<Problem> failingCommands(const WatchStatus& status, const ErrorTrend& errors)
{
    std::vector<Problem> problems;
    for (const Error& error : status.troubles) {
        // An operator may have connected to a replica on purpose, and a failover pauses writes for a moment.
        if (const Trouble trouble = troubleOf(error); trouble == Trouble::SavingFails
            || trouble == Trouble::AppendingFails || trouble == Trouble::TooFewReplicas
            || trouble == Trouble::OutOfMemory)
            problems.emplace_back(Problem::of(Rule::WritesRefused, TraceSeverity::Critical, TraceCertainty::Observed))
                .values.trouble
                = error;
    }
    const bool areWritesRefused = !problems.empty();
    for (const ErrorTrend::Failure& failure : errors.failures()) {
        if (areWritesRefused && failure.code != "NOSCRIPT")
            continue;
        // The server's counters do not say whether the commands that failed were those of a lock library.
        // CROSSSLOT is the mistake of one client, whereas the other codes are a state of the server.
        const TraceSeverity severity = failure.code == "CROSSSLOT" ? TraceSeverity::Info : TraceSeverity::Warning;
        Problem& problem = problems.emplace_back(Problem::of(Rule::CommandErrors, severity, TraceCertainty::Probable));
        problem.values = { .errorCode = failure.code, .count = failure.count };
    }
    return problems;
}

} // namespace lockscope::rules
