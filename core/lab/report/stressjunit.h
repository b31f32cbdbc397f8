// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/report/stressoutcome.h"

// JUnit XML for build pipelines: a suite for each strategy, with a test case for each check and one for the load. A
// failed check is always a failure. A remark or a habit is one only with StressExpectation::failsOnFindings.

namespace lockscope {

struct ProgramReport;

[[nodiscard]] QByteArray stressReportToJUnit(const StressReport& report, const StressExpectation& expectation);
[[nodiscard]] QByteArray comparisonToJUnit(const ComparisonReport& report, const StressExpectation& expectation);
/// For a run that ended without a report, so that a pipeline does not read the file of an earlier run.
[[nodiscard]] QByteArray stressErrorToJUnit(const StressConfig& config, const Error& error);

/// Has the test case `program` instead of the load, which is an error if nothing could be judged.
[[nodiscard]] QByteArray programReportToJUnit(const ProgramReport& report, const StressExpectation& expectation);

} // namespace lockscope
