// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/cardparts.h"
#include "problemlines/lockoutline.h"

// The problems and leads of the answer line, in translated plain text. Pure functions, for any thread.
namespace lockscope {

/// One row. Each cell is a few words, and may be empty. A value.
struct ProblemCells {
    QString verdict {};
    CardTone tone = CardTone::Muted; ///< Warning or Critical only for a current problem
    QString subject {}; ///< the key or the pattern
    QString count {}; ///< `200 locks`
    CardRow row {};
    bool offersDiagnose = false; ///< a trace is the next step, and could start now
    QString sentence {}; ///< names the lock, but no client
    QString explanation {}; ///< the cells and the rest of the card, in several lines
};

/// The card of a problem or lead as a row. `context.report` must be set, and `group` may be null. `canTrace`: a trace
/// could start now. Takes some microseconds for each lock of a problem.
[[nodiscard]] ProblemCells problemCells(
    const OutlineRow& row, const GroupTrend* group, const CardContext& context, bool canTrace);
/// ProblemCells::sentence without the cost of a card. `context.report` may be null.
[[nodiscard]] QString problemSentence(const Problem& problem, const CardContext& context);
[[nodiscard]] QString leadSentence(const GroupSummary& lead, const ProblemReport& report);
/// For a row that is still on screen although the report no longer has it. `goneAtMs`: wall clock.
[[nodiscard]] ProblemCells outdatedProblemCells(const ProblemCells& last, qint64 goneAtMs);

} // namespace lockscope
