// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/like/stresslike.h"

// The words of "Test this lock", for every front end. Translated plain text, one paragraph for each element.

namespace lockscope {

/// What was observed, the proposed TTL and its price, and what the test does and does not show.
[[nodiscard]] QStringList likePlanLines(const LikePlan& plan);
/// The result for each tested TTL, followed by likePlanLines(). Empty unless the report has StressReport::like.
[[nodiscard]] QStringList likeResultLines(const StressReport& report);

} // namespace lockscope
