// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/like/stresslike.h"

// The words of "Test this lock", for every front end. Translated plain text, one paragraph for each element.

namespace lockscope {

/// The result of the run with the present or the proposed TTL.
struct TestedTtl {
    StressVerdict verdict = StressVerdict::NotTested;
    QString result;
    QString price;
};
/// The present TTL comes first. `report` has StressReport::like.
[[nodiscard]] QList<TestedTtl> testedTtls(const StressReport& report);
/// Whether the present TTL is long enough; empty if the run does not show that. `report` has StressReport::like.
[[nodiscard]] QString likeHeadline(const StressReport& report);
/// What was observed and the proposed TTL, in two lines.
[[nodiscard]] QString likeSummary(const LikePlan& plan);
/// What the test does and does not show.
[[nodiscard]] QString likeMethodText(const LikePlan& plan);

/// What was observed, the proposed TTL and its price, and what the test does and does not show.
[[nodiscard]] QStringList likePlanLines(const LikePlan& plan);
/// The result for each tested TTL, followed by likePlanLines(). Empty unless the report has StressReport::like.
[[nodiscard]] QStringList likeResultLines(const StressReport& report);

} // namespace lockscope
