// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitysearch.h"
#include "trends/activitytable.h"

#include <QAbstractTableModel>

namespace lockscope {

enum class MetricColumn : quint8 { Group, Note, Rate, RateChart, Median, HoldChart, Busy, Waiting };
inline constexpr int metricColumnCount = int(MetricColumn::Waiting) + 1;

[[nodiscard]] constexpr bool isChartColumn(MetricColumn column)
{
    return column == MetricColumn::RateChart || column == MetricColumn::HoldChart;
}

/// The rows of the Activity pane: the active lock groups that match the search. Unless a column is sorted, they have
/// the order of orderActivityRows(). No row can be selected. GUI thread.
class GroupMetricsModel final : public QAbstractTableModel {
    Q_OBJECT
public:
    using QAbstractTableModel::QAbstractTableModel;

    void setTable(const ActivityTable& table, const ActivitySearch& search);
    void setSearch(const ActivitySearch& search);
    /// While the rows are still, a new table only updates and appends rows.
    void setStill(bool isStill) { m_isStill = isStill; }
    void sort(int column, Qt::SortOrder order = Qt::AscendingOrder) override; ///< -1 restores the default order

    [[nodiscard]] const ActivityTable& table() const { return m_table; }
    [[nodiscard]] const QList<ActivityRow>& rows() const { return m_rows; }
    [[nodiscard]] qsizetype activeCount() const; ///< before the search

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex& index) const override;
    [[nodiscard]] QVariant headerData(
        int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    void arrange(bool mayMove);
    void reorder();
    [[nodiscard]] QString cellText(const ActivityRow& row, MetricColumn column) const;

    ActivityTable m_table;
    ActivitySearch m_search;
    QList<ActivityRow> m_rows;
    QList<LockPlace> m_order; // of m_table
    int m_sortColumn = -1;
    Qt::SortOrder m_sortOrder = Qt::AscendingOrder;
    bool m_isStill = false;
};

} // namespace lockscope
