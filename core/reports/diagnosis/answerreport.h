// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/search/queryanswer.h"

// The parts of a diagnosis that answer its argument, as translated plain text. `report` is limited to the matches.

namespace lockscope {

/// Replaces the report's first sentence if nothing has matched; otherwise empty.
[[nodiscard]] QString noMatchText(const QueryAnswer& answer, const ProblemReport& report);
/// What has matched, or where the search has looked. Details are indented by three spaces.
[[nodiscard]] QStringList searchLines(
    const QueryAnswer& answer, const ProblemReport& report, bool isFull, bool listsMatches = true);
/// The story without a heading. Unless `isFull`, it is abridged, and limited to the worst problem or lead.
[[nodiscard]] QStringList answerStoryLines(const QueryAnswer& answer, const ProblemReport& report, bool isFull);
/// One line for each of the server's other problems and leads, without a heading.
[[nodiscard]] QStringList unrelatedLines(const QueryAnswer& answer, bool isFull);
[[nodiscard]] QString unrelatedHeading(const QueryAnswer& answer);

} // namespace lockscope
