// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"
#include "table/lockcolumn.h"
#include "table/recentchanges.h"

#include <vector>

namespace lockscope::cli {

/// A column of the board, and how many cells it has.
struct BoardColumn {
    LockColumn column = LockColumn::Key;
    int width = 0;
    bool isRightAligned = false;
};
inline constexpr int boardColumnGap = 2;

/// Those that were chosen, else those for which this terminal is wide enough, and where a lock is if that is a
/// question; together as wide as the terminal.
[[nodiscard]] std::vector<BoardColumn> boardColumns(
    int cells, const std::vector<LockColumn>& chosen, const WatchStatus& status);
/// As everywhere on the command line, but for what a board wants calm: whole seconds, so that a slow link has little to
/// carry; and its holder is told by the token where nothing else tells it.
[[nodiscard]] QString boardCell(const LockRecord& lock, LockColumn column, const WatchStatus& status, SteadyTime now);
/// What stands in the place of the state where the lock has ended.
[[nodiscard]] QString endingText(const LockEnding* ending);
/// As many of the keys as fit, blanks between; the last two are always there.
[[nodiscard]] QString keysText(QStringList keys, int cells);

} // namespace lockscope::cli
