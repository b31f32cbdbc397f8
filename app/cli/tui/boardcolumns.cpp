// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/boardcolumns.h"

#include "assessment/assessmenttext.h"
#include "assessment/card/lockverdict.h"
#include "base/durationtext.h"
#include "cli/output/clitext.h"
#include "cli/output/locktext.h"
#include "table/lockorder.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

/// The default columns from left to right, each with the narrowest terminal that shows it.
constexpr std::pair<LockColumn, int> defaultBoardColumns[]
    = { { LockColumn::State, 0 }, { LockColumn::Remaining, 0 }, { LockColumn::Held, 60 }, { LockColumn::Renewals, 130 },
          { LockColumn::Waiters, 110 }, { LockColumn::Key, 0 }, { LockColumn::Owner, 0 }, { LockColumn::Family, 120 } };
constexpr int shortestShare = 8;
constexpr int votesCells = 15; // unconfirmed 1/3

std::vector<LockColumn> columnsThatFit(int cells, const WatchStatus& status)
{
    std::vector<LockColumn> columns;
    for (const auto& [column, narrowest] : defaultBoardColumns) {
        if (cells >= narrowest)
            columns.push_back(column);
    }
    if (status.databases.size() > 1)
        columns.push_back(LockColumn::Database);
    return columns;
}

QString boardStateText(const LockRecord& lock)
{
    if (const std::optional<ProblemKind> problem = lockProblem(lock); problem && lock.state != LockState::Stale)
        return assess(lock).isStopEarly ? lockVerdictOf(lock).word : problemKindTitle(*problem).toLower();
    if (isProbablyStuck(lock) && lock.state != LockState::Stale)
        return Cli::tr("stuck?");
    const LockVotes* votes = lock.extras->votes.get();
    QString word = Cli::tr("held");
    if (isPossible(lock))
        word = Cli::tr("possible");
    else if (lock.state == LockState::Stale)
        word = Cli::tr("unconfirmed");
    else if (lock.state == LockState::Minority)
        word = votes && votes->isSplit ? Cli::tr("split") : Cli::tr("no quorum");
    return votes ? QString(word + QStringLiteral(" %1/%2").arg(votes->winning).arg(votes->byNode.size())) : word;
}

} // namespace

std::vector<BoardColumn> boardColumns(int cells, const std::vector<LockColumn>& chosen, const WatchStatus& status)
{
    std::vector<BoardColumn> columns;
    int left = cells + boardColumnGap;
    int shares = 0;
    for (const LockColumn column : chosen.empty() ? columnsThatFit(cells, status) : chosen) {
        const LockColumnSpec& spec = lockColumnSpec(column);
        const int width = column == LockColumn::State && status.quorum > 0 ? votesCells : spec.terminal.cells;
        columns.push_back({ column, width, spec.isNumber });
        left -= width + boardColumnGap;
        shares += spec.terminal.share;
    }
    for (BoardColumn& column : columns) {
        if (const int share = lockColumnSpec(column.column).terminal.share; share > 0) {
            const int width = left * share / shares;
            left -= width;
            shares -= share;
            column.width = std::max(shortestShare, width);
        }
    }
    return columns;
}

QString keysText(QStringList keys, int cells)
{
    const QString gap(boardColumnGap, QLatin1Char(' '));
    while (keys.size() > 2 && cellWidth(keys.join(gap)) > cells)
        keys.removeAt(keys.size() - 3);
    return keys.join(gap);
}

QString boardCell(const LockRecord& lock, LockColumn column, const WatchStatus& status, SteadyTime now)
{
    if (column == LockColumn::State)
        return boardStateText(lock);
    LockCellStyle style = textCellStyle();
    style.duration = wholeSecondsText;
    style.showsTokenAsOwner = true;
    style.namesRefusals = true;
    return lockCell(lock, column, style, now, status.nodeName(lock.node));
}

QString endingText(const LockEnding* ending) { return ending ? lockEndText(*ending) : lockEndText(LockEnd::Unknown); }

} // namespace lockscope::cli
