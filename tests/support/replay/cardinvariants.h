// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/facts/factsheet.h"

namespace lockscope {
struct ProblemReport;
}

namespace lockscope::replay {

/// Every way in which the cards of a diagnosis repeat a value, disclose too much, or differ between the problem, the
/// lock list, the key's own card, the terminal and JSON. Empty if there is none.
[[nodiscard]] QStringList cardContradictions(const ProblemReport& report, const QList<FactSheet>& sheets);

} // namespace lockscope::replay
