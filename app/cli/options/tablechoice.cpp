// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/options/tablechoice.h"

#include "base/text/globpattern.h"
#include "table/lockorder.h"
#include "watch/watchoptions.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

Result<LockColumn> columnOf(const QString& typed)
{
    if (const std::optional<LockColumn> column = lockColumnByName(typed.trimmed()))
        return *column;
    return unknownWord(typed.trimmed(), lockColumnNames());
}

Status readSort(const QString& typed, std::optional<LockSort>& sort)
{
    const bool isDescending = typed.startsWith(u'-');
    const Result<LockColumn> column = columnOf(isDescending ? typed.mid(1) : typed);
    if (!column)
        return fail(column.error());
    sort = LockSort { *column, isDescending ? Qt::DescendingOrder : Qt::AscendingOrder };
    return {};
}

Status readColumns(const QString& typed, std::vector<LockColumn>& columns)
{
    columns.clear();
    for (const QString& word : typed.split(u',')) {
        const Result<LockColumn> column = columnOf(word);
        if (!column)
            return fail(column.error());
        columns.push_back(*column);
    }
    return {};
}

} // namespace

void narrowScan(WatchOptions& watch, const LockFilter& filter)
{
    const QByteArray keys = filter.requiredKeys();
    if (!watch.matches.isEmpty() || globMatchesAll(keys))
        return;

    watch.matches = { keys };
    watch.matchesOnlyLimitScan = true;
}

Option filterOption(std::optional<LockFilter>& filter, QString& typedFilter)
{
    const auto read = [&filter, &typedFilter](const QString& typed) -> Status {
        const LockFilter parsed = LockFilter::parse(typed);
        if (parsed.isEmpty())
            return usage(Cli::tr("expected a filter such as 'holder:web-3 ttl<5m'"));
        if (!parsed.errors().isEmpty())
            return usage(parsed.errors().first());
        filter = parsed;
        typedFilter = typed;
        return {};
    };
    Option option { "filter", "TEXT",
        Cli::tr("include only locks that match a filter, such as 'holder:web-3 held>10m' (see help filter)"), read };
    option.needsTargets = true;
    return option;
}

std::vector<Option> tableOptions(TableChoice& choice)
{
    return { filterOption(choice.filter, choice.typedFilter),
        { "sort", "[-]COLUMN", Cli::tr("sort by this column; prefix it with '-' for descending order"),
            [&choice](const QString& typed) -> Status { return readSort(typed, choice.sort); } },
        { "columns", "A,B,...", lockColumnNames().first(lockColumnCount).join(Cli::tr(", ", "between column names")),
            [&choice](const QString& typed) -> Status { return readColumns(typed, choice.columns); } } };
}

} // namespace lockscope::cli
