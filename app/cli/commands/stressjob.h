// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/session.h"
#include "lab/report/stressoutcome.h"

namespace lockscope {
struct LikePlan;
}

namespace lockscope::cli {

/// What `stress` does with its result. An empty name means that no such file is written.
struct StressOutputs {
    QString reportFile; ///< HTML for `.html`, otherwise JSON
    QString junitFile;
    StressExpectation expectation;
};

/// One run of `stress`, from its start to its report. `like` is null or describes `config`. Returns the exit code.
/// Errors: those of StressRun, and Storage.
[[nodiscard]] Result<int> runStressJob(
    Session& session, const StressConfig& config, const StressOutputs& outputs, const LikePlan* like = nullptr);

} // namespace lockscope::cli
