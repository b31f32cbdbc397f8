// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

namespace lockscope {

struct ProgramReport;

/// The report for people: one self-contained HTML file (UTF-8) with inline SVG plots, without scripts and without
/// anything from elsewhere; readable on paper.
[[nodiscard]] QByteArray stressReportToHtml(const StressReport& report);

[[nodiscard]] QByteArray programReportToHtml(const ProgramReport& report);

} // namespace lockscope
