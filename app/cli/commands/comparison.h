// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/session.h"
#include "lab/stresscomparison.h"

namespace lockscope::cli {

/// `stress --compare`. The report goes to `outFile`, too; empty: to none.
[[nodiscard]] Result<int> runComparison(
    Session& session, const ComparisonPlan& plan, const QString& outFile, std::optional<StressVerdict> expected);

} // namespace lockscope::cli
