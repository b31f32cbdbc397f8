// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/trendlines.h"

#include "base/text/cellwidth.h"
#include "cli/output/clitext.h"
#include "cli/output/locktext.h"
#include "table/filterterms.h"
#include "trends/activityorder.h"
#include "trends/activitytext.h"

#include <QRegularExpression>

#include <algorithm>
#include <numeric>

namespace lockscope::cli {

namespace {

enum class TrendColumn : quint8 {
    Group,
    Role,
    Held,
    Acquired,
    Usual,
    Longest,
    Refused,
    Waited,
    Rates,
    Holds,
    Rate,
    Use,
    Expired,
    Busy,
    Waiting,
    Note
};
constexpr int trendColumnGap = 2;

/// A filter knows only the wildcard `*`, so the other wildcards of a declared glob become one.
QString groupFilterOf(const QByteArray& glob)
{
    static const QRegularExpression otherWildcards(QStringLiteral(R"(\\.|\?|\[[^\]]*\])"));
    return glob.isEmpty()
        ? QString()
        : keyPatternTerm(QString::fromLatin1(glob).replace(otherWildcards, QStringLiteral("*")).toLatin1());
}

/// Each cell shows the highest of its bars. `shareOf` gives a bar's height up to 1, and is negative for an empty bar.
template <typename Share> QString sparklineText(const ActivityTable& table, int cells, Share shareOf)
{
    constexpr char16_t lowestBlock = u'\u2581';
    constexpr int blocks = 8;
    const int barsPerCell = activityBarCount / cells;

    QString text;
    for (int first = 0; first < activityBarCount; first += barsPerCell) {
        double share = -1;
        bool hasGap = false;
        for (int bar = first; bar < first + barsPerCell; ++bar) {
            share = std::max(share, shareOf(bar));
            hasGap = hasGap || table.hasGap[size_t(bar)];
        }
        if (share >= 0)
            text += QChar(lowestBlock + std::clamp(qRound(share * blocks) - 1, 0, blocks - 1));
        else
            text += QChar(hasGap ? u'/' : u' ');
    }
    return text;
}

/// In the order of TrendColumn.
QStringList trendCells(const ActivityTable& table, const ActivityRow& row, int chartCells)
{
    const auto rateShare
        = [&row, scale = row.rateScale()](int bar) { return row.bars[bar].rate > 0 ? row.bars[bar].rate / scale : -1; };
    const auto holdShare
        = [&row, scale = double(row.holdScaleMs())](int bar) { return double(row.bars[bar].chartedMs) / scale; };
    const bool isSemaphore = row.group.isSemaphore && row.group.role == LockRole::Mutex;

    const ActivityRowText text(table, row);
    return { text.name(), isSemaphore ? QLatin1StringView("semaphore") : lockRoleName(row.group.role),
        QString::number(row.group.held), text.acquisitions(), text.median(), text.longest(),
        row.refusals < 0 ? QStringLiteral("?") : QString::number(row.refusals), text.waited(),
        sparklineText(table, chartCells, rateShare), sparklineText(table, chartCells, holdShare), text.rate(),
        text.use(), text.expired(), text.busy(), text.waiting(), text.note() };
}

/// Each width includes the gap after the column, and is 0 for an omitted column.
QList<int> trendColumnWidths(const QList<QStringList>& rows, const ActivityTable& table, int room)
{
    using enum TrendColumn;
    QList<int> widths(rows.first().size());
    for (const QStringList& row : rows) {
        for (qsizetype i = 0; i < row.size(); ++i) {
            const int widest = std::max(i == int(Note) ? room * 3 / 8 : room / 3, 1);
            widths[i] = std::max(widths[i], std::min(cellWidth(row[i]), widest) + trendColumnGap);
        }
    }

    if (!table.hasWaits)
        widths[int(Refused)] = widths[int(Waited)] = 0;
    if (std::ranges::none_of(table.rows, &ActivityRow::waiting))
        widths[int(Waiting)] = 0;
    if (std::ranges::none_of(table.rows, &ActivityRow::newsRank))
        widths[int(Note)] = 0;
    for (const TrendColumn column :
        { Use, Rate, Refused, Expired, Longest, Role, Waiting, Rates, Held, Waited, Busy }) {
        if (std::accumulate(widths.cbegin(), widths.cend(), 0) - trendColumnGap > room)
            widths[int(column)] = 0;
    }
    return widths;
}

} // namespace

TrendLines trendLines(ActivityTable table, const QList<LockPlace>& order, int width)
{
    if (table.rows.isEmpty())
        return { Cli::tr("No locks have been seen yet.") };

    TrendLines result { .places = orderActivityRows(table.rows, order) };
    const int chartCells = width >= 170 ? 30 : width >= 120 ? 20 : 12; // each divides activityBarCount
    QList<QStringList> rows { { Cli::tr("GROUP"), Cli::tr("ROLE"), Cli::tr("HELD"), Cli::tr("ACQUIRED"),
        Cli::tr("USUAL"), Cli::tr("LONGEST"), Cli::tr("REFUSED"), Cli::tr("WAITED"), Cli::tr("RATE (2 MIN)"),
        Cli::tr("HOLD TIME"), Cli::tr("RATE"), Cli::tr("IN USE"), Cli::tr("EXPIRED"), Cli::tr("BUSY"),
        Cli::tr("WAITING"), Cli::tr("NOTE") } };
    for (const ActivityRow& row : std::as_const(table.rows)) {
        rows.append(trendCells(table, row, chartCells));
        result.filters += groupFilterOf(row.group.place.second);
    }

    const QList<int> widths = trendColumnWidths(rows, table, width);
    for (const QStringList& row : std::as_const(rows)) {
        QString line;
        for (qsizetype i = 0; i < row.size(); ++i) {
            if (widths[i] > 0)
                line += fitted(row[i], widths[i] - trendColumnGap, false) + QString(trendColumnGap, u' ');
        }
        result.lines += line.chopped(trendColumnGap);
    }
    result.header = result.lines.takeFirst();
    return result;
}

} // namespace lockscope::cli
