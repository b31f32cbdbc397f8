// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/groupmetricsmodel.h"

#include "common/widgets/plaintip.h"
#include "trends/activityorder.h"
#include "trends/activitytext.h"

#include <algorithm>
#include <functional>

namespace lockscope {

namespace {

struct MetricHeading {
    const char* title;
    const char* tip;
};

// In the order of MetricColumn.
constexpr std::array<MetricHeading, metricColumnCount> metricHeadings { {
    { QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel", "Group"),
        QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel", "Click a group to see its holds.") },
    { QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel", "Note"),
        QT_TRANSLATE_NOOP(
            "lockscope::GroupMetricsModel", "What is unusual: expiries, waiting clients, a slowdown, or silence") },
    { QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel", "Rate"),
        QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel", "The average acquisition rate during the observed time") },
    { QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel", "Acquisitions"),
        QT_TRANSLATE_NOOP(
            "lockscope::GroupMetricsModel", "Each row has its own scale. Hatched time was not observed.") },
    { QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel", "Median"),
        QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel", "The median length of the holds that ended in this period") },
    { QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel", "Hold time"),
        QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel",
            "A bar shows the median, or the slow holds of a slowdown. A pale bar shows a much longer hold, and a dot "
            "marks an expiry.") },
    { QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel", "Busy"),
        QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel",
            "The share of the time that the group's busiest key was held. A single worker can also keep a key busy.") },
    { QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel", "Waiting"),
        QT_TRANSLATE_NOOP("lockscope::GroupMetricsModel",
            "The clients that are known to wait. A dash means unknown, because clients that poll leave no sign.") },
} };

double metricSortValue(const ActivityRow& row, MetricColumn column)
{
    switch (column) {
    case MetricColumn::Rate:
    case MetricColumn::RateChart:
        return row.rate;
    case MetricColumn::Median:
        return double(row.total.lengths.medianMs());
    case MetricColumn::Note:
        return row.newsRank();
    case MetricColumn::HoldChart:
        return row.slowdown ? row.slowdown->factor() : 0;
    case MetricColumn::Busy:
        return row.busy;
    case MetricColumn::Waiting:
        return double(row.waiting);
    case MetricColumn::Group:
        break;
    }
    return 0;
}

int metricAlignment(MetricColumn column)
{
    const bool isNumber = column > MetricColumn::Note && !isChartColumn(column);
    return int((isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
}

} // namespace

void GroupMetricsModel::setTable(const ActivityTable& table, const ActivitySearch& search)
{
    m_table = table;
    m_search = search;
    m_order = orderActivityRows(m_table.rows, m_order);
    arrange(!m_isStill);
}

void GroupMetricsModel::setSearch(const ActivitySearch& search)
{
    m_search = search;
    arrange(true);
}

void GroupMetricsModel::sort(int column, Qt::SortOrder order)
{
    m_sortColumn = column;
    m_sortOrder = order;
    reorder();
}

void GroupMetricsModel::arrange(bool mayMove)
{
    const auto isWanted = [this](const ActivityRow& row) { return row.isActive() && m_search.accepts(row.group); };
    QHash<LockPlace, const ActivityRow*> unplaced;
    for (const ActivityRow& row : std::as_const(m_table.rows))
        unplaced.insert(row.group.place, &row);

    for (int at = rowCount() - 1; at >= 0; --at) {
        const ActivityRow* latest = unplaced.take(m_rows.at(at).group.place);
        if (latest && (!mayMove || isWanted(*latest))) {
            m_rows[at] = *latest;
            continue;
        }
        beginRemoveRows({}, at, at);
        m_rows.removeAt(at);
        endRemoveRows();
    }

    QList<ActivityRow> added;
    for (const ActivityRow& row : std::as_const(m_table.rows)) {
        if (unplaced.contains(row.group.place) && isWanted(row))
            added += row;
    }
    if (!added.isEmpty()) {
        beginInsertRows({}, rowCount(), rowCount() + int(added.size()) - 1);
        m_rows += added;
        endInsertRows();
    }

    if (mayMove)
        reorder();
    if (!m_rows.isEmpty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, metricColumnCount - 1));
}

void GroupMetricsModel::reorder()
{
    QHash<LockPlace, qsizetype> ranks;
    for (const LockPlace& place : std::as_const(m_order))
        ranks.insert(place, ranks.size());

    const auto isLess = [this](const ActivityRow& one, const ActivityRow& other) {
        const auto column = MetricColumn(m_sortColumn);
        return column == MetricColumn::Group ? one.group.place.second < other.group.place.second
                                             : metricSortValue(one, column) < metricSortValue(other, column);
    };
    const auto comesFirst = [&](const ActivityRow& one, const ActivityRow& other) {
        if (m_sortColumn >= 0)
            return m_sortOrder == Qt::AscendingOrder ? isLess(one, other) : isLess(other, one);
        return ranks.value(one.group.place) < ranks.value(other.group.place);
    };
    if (std::ranges::is_sorted(m_rows, comesFirst))
        return;

    Q_EMIT layoutAboutToBeChanged();
    const QList<ActivityRow> before = m_rows;
    std::ranges::stable_sort(m_rows, comesFirst);

    // The keyboard focus stays on its group.
    QHash<LockPlace, int> rowOf;
    for (int at = 0; at < rowCount(); ++at)
        rowOf.insert(m_rows.at(at).group.place, at);
    for (const QModelIndexList kept = persistentIndexList(); const QModelIndex& old : kept)
        changePersistentIndex(old, index(rowOf.value(before.at(old.row()).group.place), old.column()));
    Q_EMIT layoutChanged();
}

qsizetype GroupMetricsModel::activeCount() const { return std::ranges::count_if(m_table.rows, &ActivityRow::isActive); }

int GroupMetricsModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : int(m_rows.size()); }

int GroupMetricsModel::columnCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : metricColumnCount; }

Qt::ItemFlags GroupMetricsModel::flags(const QModelIndex& index) const
{
    return index.isValid() ? Qt::ItemIsEnabled : Qt::NoItemFlags;
}

QString GroupMetricsModel::cellText(const ActivityRow& row, MetricColumn column) const
{
    using Text = ActivityRowText;
    constexpr std::array<QString (Text::*)() const, metricColumnCount> texts { &Text::name, &Text::note, &Text::rate,
        &Text::rateChart, &Text::median, &Text::holdChart, &Text::busy, &Text::waiting };
    return std::invoke(texts[size_t(column)], Text(m_table, row));
}

QVariant GroupMetricsModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid())
        return {};

    const ActivityRow& row = m_rows.at(index.row());
    const auto column = MetricColumn(index.column());
    switch (role) {
    case Qt::DisplayRole:
        return isChartColumn(column) ? QString() : cellText(row, column);
    case Qt::AccessibleTextRole:
        return cellText(row, column);
    case Qt::AccessibleDescriptionRole:
        return column == MetricColumn::Group ? ActivityRowText(m_table, row).details() : QString();
    case Qt::ToolTipRole: {
        const ActivityRowText text(m_table, row);
        return column <= MetricColumn::Note ? plainTip(text.name() + u'\n' + text.details()) : QString();
    }
    case Qt::TextAlignmentRole:
        return metricAlignment(column);
    default:
        return {};
    }
}

QVariant GroupMetricsModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= metricColumnCount)
        return {};

    switch (role) {
    case Qt::DisplayRole:
        return tr(metricHeadings[size_t(section)].title);
    case Qt::ToolTipRole:
        return tr(metricHeadings[size_t(section)].tip);
    case Qt::TextAlignmentRole:
        return metricAlignment(MetricColumn(section));
    default:
        return {};
    }
}

} // namespace lockscope
