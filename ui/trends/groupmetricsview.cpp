// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/groupmetricsview.h"

#include "common/lockrequest.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/shortening.h"
#include "common/widgets/viewsetup.h"
#include "trends/activitychart.h"
#include "trends/activitytext.h"
#include "trends/groupmetricsmodel.h"
#include "trends/groupmetricspaint.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QToolTip>

#include <numeric>

namespace lockscope {

namespace {

/// In pixels, by MetricColumn; 0 for an omitted column. Every bar of a chart gets the same whole number of pixels.
/// `names` is the width of the longest name so far. Later names and notes must find their room without a change.
std::array<int, metricColumnCount> metricColumnWidths(int room, int digit, int names)
{
    using enum MetricColumn;
    constexpr int narrowestChart = 2 * activityBarCount + 2 * metricCellMargin;
    const int group = std::max({ std::min(names, room * 2 / 5), std::min(36 * digit, room / 5), 12 * digit });
    std::array<int, metricColumnCount> widths { group, 35 * digit, 11 * digit, narrowestChart, 10 * digit,
        narrowestChart, 14 * digit, 8 * digit };
    const auto spare = [&] { return room - std::accumulate(widths.begin(), widths.end(), 0); };

    for (const MetricColumn column : { RateChart, Waiting, Busy, Median, HoldChart }) {
        if (spare() < -12 * digit) // notes can be elided a little
            widths[size_t(column)] = 0;
    }

    // Long names come first. The charts get most of the remaining room, and the notes get the rest.
    widths[size_t(Group)] += std::clamp(names - group, 0, std::max(spare(), 0));
    const int perChart = std::max(spare(), 0) * 3 / 7 / activityBarCount * activityBarCount;
    for (const MetricColumn column : { RateChart, HoldChart })
        widths[size_t(column)] += widths[size_t(column)] > 0 ? perChart : 0;
    widths[size_t(Note)] = std::max(widths[size_t(Note)] + spare(), 8 * digit);
    widths[size_t(Group)] = std::max(widths[size_t(Group)] + spare(), 8 * digit);
    return widths;
}

} // namespace

GroupMetricsView::GroupMetricsView(GroupMetricsModel& groups, QWidget* parent)
    : QTableView(parent)
    , m_groups(groups)
    , m_menu(new QMenu(this))
{
    setObjectName(QStringLiteral("activityGroups"));
    setAccessibleName(tr("Activity by lock group"));
    setAccessibleDescription(tr("Press Enter to open a group, or Space to sort by the current column."));
    setHorizontalHeader(makeMetricsHeader(groups, *this));
    setItemDelegate(makeMetricsDelegate(groups, *this));
    setModel(&groups);

    verticalHeader()->setMinimumSectionSize(fontMetrics().height());
    setUpTable(this);
    markShortenedColumns(this, { int(MetricColumn::Group) });
    setSelectionMode(NoSelection);
    setFrameShape(NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // blank while idle; appearing would shift the columns
    setMouseTracking(true);

    QHeaderView* header = horizontalHeader();
    header->setSectionResizeMode(QHeaderView::Fixed);
    header->setSectionsClickable(true);
    header->setSortIndicator(-1, Qt::AscendingOrder);
    connect(header, &QHeaderView::sectionClicked, this, &GroupMetricsView::cycleSort);
    // Visible columns change only with the width, and for the first rows.
    connect(&groups, &QAbstractItemModel::rowsInserted, this, [this](const QModelIndex&, int first) {
        if (first == 0)
            fitColumns();
    });
    connect(&groups, &QAbstractItemModel::dataChanged, this, [this] {
        if (!isVisible())
            fitColumns();
    });

    QMenu* sorting = m_menu->addMenu(tr("Sort by"));
    for (int column = 0; column < metricColumnCount; ++column) {
        const QAction* action = sorting->addAction(groups.headerData(column, Qt::Horizontal).toString());
        connect(action, &QAction::triggered, this, [this, column] { cycleSort(column); });
    }
}

void GroupMetricsView::fitColumns()
{
    constexpr int mostMeasuredRows = 100;
    int names = 0;
    for (int row = 0; row < std::min(m_groups.rowCount(), mostMeasuredRows); ++row) {
        const QString name = m_groups.index(row, int(MetricColumn::Group)).data().toString();
        names = std::max(names, fontMetrics().horizontalAdvance(name) + 2 * metricCellMargin + 1);
    }

    m_fittedWidth = viewport()->width();
    const auto widths = metricColumnWidths(m_fittedWidth, fontMetrics().horizontalAdvance(u'0'), names);
    for (int column = 0; column < metricColumnCount; ++column) {
        setColumnHidden(column, widths[size_t(column)] == 0);
        if (widths[size_t(column)] > 0)
            setColumnWidth(column, widths[size_t(column)]);
    }
}

/// The largest values come first, then the smallest, and then the default order returns.
void GroupMetricsView::cycleSort(int column)
{
    const bool isRepeated = column == m_sortColumn;
    m_sortColumn = isRepeated && m_isSortReversed ? -1 : column;
    m_isSortReversed = isRepeated && !m_isSortReversed;

    const bool isAscending = (MetricColumn(column) == MetricColumn::Group) != m_isSortReversed;
    const Qt::SortOrder order = isAscending ? Qt::AscendingOrder : Qt::DescendingOrder;
    m_groups.sort(m_sortColumn, order);
    horizontalHeader()->setSortIndicator(m_sortColumn, order);
}

void GroupMetricsView::hover(int row)
{
    if (std::exchange(m_hoveredRow, row) == row)
        return;

    m_groups.setStill(row >= 0);
    viewport()->setCursor(row >= 0 ? Qt::PointingHandCursor : Qt::ArrowCursor);
    viewport()->update();
}

int GroupMetricsView::barAt(const QPoint& position) const
{
    const QModelIndex index = indexAt(position);
    const bool isChart = index.isValid() && isChartColumn(MetricColumn(index.column()));
    return isChart ? ActivityChart(m_groups.table(), visualRect(index)).barAt(position.x()) : -1;
}

void GroupMetricsView::openGroup(int row, qint64 atMs)
{
    const ActivityGroup group = m_groups.rows().value(row).group;
    if (group.place.second.isEmpty())
        return;

    sendLockRequest(*this, LockRequest::Action::History,
        { .locks = { { group.firstKey, group.place.first } },
            .pattern = group.hasOtherKeys ? group.place.second : QByteArray(),
            .atMs = atMs,
            .periodMs = m_groups.table().barMs * activityBarCount });
}

bool GroupMetricsView::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::MouseMove)
        hover(rowAt(int(static_cast<QMouseEvent*>(event)->position().y())));
    if (event->type() == QEvent::Leave || event->type() == QEvent::Hide)
        hover(-1);
    if (event->type() == QEvent::Resize && viewport()->width() != m_fittedWidth)
        fitColumns();

    const auto* help = event->type() == QEvent::ToolTip ? static_cast<QHelpEvent*>(event) : nullptr;
    if (!help || barAt(help->pos()) < 0)
        return QTableView::viewportEvent(event);

    const ActivityRowText text(m_groups.table(), m_groups.rows().at(rowAt(help->y())));
    QToolTip::showText(help->globalPos(), plainTip(text.bar(barAt(help->pos()))), this);
    return true;
}

void GroupMetricsView::contextMenuEvent(QContextMenuEvent* event) { m_menu->popup(event->globalPos()); }

void GroupMetricsView::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        openGroup(currentIndex().row(), 0);
    else if (event->key() == Qt::Key_Space && currentIndex().isValid())
        cycleSort(currentIndex().column());
    else
        QTableView::keyPressEvent(event);
}

void GroupMetricsView::mousePressEvent(QMouseEvent* event)
{
    m_pressed = event->button() == Qt::LeftButton ? indexAt(event->pos()) : QModelIndex();
}

void GroupMetricsView::mouseReleaseEvent(QMouseEvent* event)
{
    const int row = std::exchange(m_pressed, {}).row();
    const int bar = barAt(event->pos());
    if (row == rowAt(event->pos().y()))
        openGroup(row, bar < 0 ? 0 : m_groups.table().startOf(bar));
}

} // namespace lockscope
