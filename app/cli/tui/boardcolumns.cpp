// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/boardcolumns.h"

#include "assessment/assessmenttext.h"
#include "base/durationtext.h"
#include "cli/output/clitext.h"
#include "cli/output/locktext.h"
#include "table/lockorder.h"

#include <algorithm>
#include <array>

using namespace std::chrono_literals;

namespace lockscope::cli {

namespace {

struct ColumnRule {
    LockColumn column;
    int width; ///< cells; of what is left it gets `share` parts more
    int share;
    int fromWidth; ///< shown on terminals of at least so many columns, if nobody chose it; 0: always, -1: never
};

constexpr std::array rules { ColumnRule { LockColumn::State, 11, 0, 0 }, ColumnRule { LockColumn::Remaining, 9, 0, 0 },
    ColumnRule { LockColumn::Held, 10, 0, 60 }, ColumnRule { LockColumn::Renewals, 8, 0, 130 },
    ColumnRule { LockColumn::Waiters, 7, 0, 110 }, ColumnRule { LockColumn::Key, 0, 3, 0 },
    ColumnRule { LockColumn::Owner, 0, 2, 0 }, ColumnRule { LockColumn::Token, 0, 2, -1 },
    ColumnRule { LockColumn::Family, 14, 0, 120 }, ColumnRule { LockColumn::Database, 3, 0, -1 },
    ColumnRule { LockColumn::Node, 21, 0, -1 }, ColumnRule { LockColumn::Rhythm, 22, 0, -1 },
    ColumnRule { LockColumn::Suspicion, 9, 0, -1 } };
static_assert(coversLockColumns(rules));
constexpr int shortestShare = 8;

std::vector<ColumnRule> rulesFor(int cells, const std::vector<LockColumn>& chosen, const WatchStatus& status)
{
    const auto ruleOf = [](LockColumn column) { return *std::ranges::find(rules, column, &ColumnRule::column); };
    std::vector<ColumnRule> columns;
    for (const LockColumn wanted : chosen)
        columns.push_back(ruleOf(wanted));
    if (chosen.empty())
        std::ranges::copy_if(rules, std::back_inserter(columns),
            [cells](const ColumnRule& rule) { return rule.fromWidth >= 0 && cells >= rule.fromWidth; });
    if (chosen.empty() && status.databases.size() > 1)
        columns.push_back(ruleOf(LockColumn::Database));
    constexpr int votesCells = 15; // unconfirmed 1/3
    for (ColumnRule& rule : columns) {
        if (rule.column == LockColumn::State && status.quorum > 0)
            rule.width = votesCells;
    }
    return columns;
}

QString boardStateText(const LockRecord& lock)
{
    if (const std::optional<ProblemKind> problem = lockProblem(lock); problem && lock.state != LockState::Stale)
        return problemKindTitle(*problem).toLower();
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

QString holdEndWord(LockEnd how)
{
    switch (how) {
    case LockEnd::Released:
        return Cli::tr("released");
    case LockEnd::Expired:
        return Cli::tr("expired");
    case LockEnd::Evicted:
        return Cli::tr("evicted");
    case LockEnd::Forced:
        return Cli::tr("forced");
    case LockEnd::Lost:
        return Cli::tr("lost");
    case LockEnd::HandedOver:
    case LockEnd::StillHeld:
    case LockEnd::Unknown:
        break;
    }
    return Cli::tr("ended");
}

} // namespace

std::vector<BoardColumn> boardColumns(int cells, const std::vector<LockColumn>& chosen, const WatchStatus& status)
{
    const std::vector<ColumnRule> wanted = rulesFor(cells, chosen, status);
    int left = cells + boardColumnGap;
    int shares = 0;
    for (const ColumnRule& rule : wanted) {
        left -= rule.width + boardColumnGap;
        shares += rule.share;
    }
    std::vector<BoardColumn> columns;
    for (const ColumnRule& rule : wanted) {
        BoardColumn column { rule.column, rule.width, lockColumnSpec(rule.column).isNumber };
        if (rule.share > 0) {
            const int width = left * rule.share / shares;
            left -= width;
            shares -= rule.share;
            column.width = std::max(shortestShare, width);
        }
        columns.push_back(column);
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

QString wholeSeconds(Milliseconds duration)
{
    if (duration >= 1min)
        return durationText(duration);
    return Cli::tr("%1 s").arg(std::max<qint64>(0, duration.count()) / 1000);
}

QString boardCell(const LockRecord& lock, LockColumn column, const WatchStatus& status, SteadyTime now)
{
    if (column == LockColumn::State)
        return boardStateText(lock);
    LockCellStyle style = textCellStyle();
    style.duration = wholeSeconds;
    style.showsTokenAsOwner = true;
    return lockCell(lock, column, style, now, status.nodeName(lock.node));
}

QString boardColumnTitle(LockColumn column)
{
    switch (column) {
    case LockColumn::Owner:
        return Cli::tr("HOLDER");
    case LockColumn::Family:
        return Cli::tr("LIBRARY");
    case LockColumn::Held:
        return Cli::tr("HELD FOR");
    case LockColumn::Suspicion:
        return Cli::tr("SUSPICION");
    default:
        return columnTitle(column);
    }
}

QString endingText(const LockEnding* ending)
{
    const LockEnd how = ending ? ending->how : LockEnd::Unknown;
    const bool isInferred = how != LockEnd::Unknown && !ending->certain;
    return isInferred ? QString(holdEndWord(how) + QLatin1Char('?')) : holdEndWord(how);
}

} // namespace lockscope::cli
