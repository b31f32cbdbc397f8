// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/groupmetricspaint.h"

#include "common/style/theme.h"
#include "trends/activitychart.h"
#include "trends/activitytext.h"
#include "trends/groupmetricsmodel.h"
#include "trends/groupmetricsview.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

namespace lockscope {

namespace {

void paintMetricText(QPainter& painter, const QRect& cell, int alignment, const QString& text, const QColor& color,
    Qt::TextElideMode elision = Qt::ElideRight)
{
    const QRect area = cell.adjusted(alignment & Qt::AlignRight ? 0 : metricCellMargin, 0, -metricCellMargin, 0);
    painter.setPen(color);
    painter.drawText(
        area, alignment | Qt::TextSingleLine, painter.fontMetrics().elidedText(text, elision, area.width()));
}

class MetricsHeader final : public QHeaderView {
public:
    MetricsHeader(const GroupMetricsModel& groups, QWidget* parent)
        : QHeaderView(Qt::Horizontal, parent)
        , m_groups(groups)
    {
    }

    [[nodiscard]] QSize sizeHint() const override { return { 0, 2 * fontMetrics().height() + 9 }; }

protected:
    // The labels of an axis extend into the neighboring sections, so the sections are not painted one by one.
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(viewport());
        painter.fillRect(rect(), currentColors().base);
        painter.fillRect(0, height() - 1, width(), 1, currentColors().border);

        for (int column = 0; column < count(); ++column) {
            if (isSectionHidden(column))
                continue;
            const QRect cell(sectionViewportPosition(column), 0, sectionSize(column), height());
            painter.setFont(font());
            paintTitle(painter, { cell.left(), 4, cell.width(), fontMetrics().height() }, column);
            if (isChartColumn(MetricColumn(column)) && m_groups.rowCount() > 0)
                ActivityChart(m_groups.table(), cell).paintAxis(painter);
        }
    }

private:
    void paintTitle(QPainter& painter, const QRect& area, int column) const
    {
        const bool isSorted = column == sortIndicatorSection();
        QString title = m_groups.headerData(column, Qt::Horizontal).toString();
        if (isSorted)
            title += QStringView(sortIndicatorOrder() == Qt::AscendingOrder ? u" \u25b4" : u" \u25be");
        paintMetricText(painter, area, m_groups.headerData(column, Qt::Horizontal, Qt::TextAlignmentRole).toInt(),
            title, isSorted ? currentColors().text : currentColors().muted);
    }

    const GroupMetricsModel& m_groups;
};

class MetricsDelegate final : public QStyledItemDelegate {
public:
    MetricsDelegate(const GroupMetricsModel& groups, GroupMetricsView& view)
        : QStyledItemDelegate(&view)
        , m_groups(groups)
        , m_view(view)
    {
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const ThemeColors& colors = currentColors();
        const QRect& cell = option.rect;
        painter->save();
        painter->setFont(option.font);

        QColor line = colors.border;
        line.setAlphaF(0.45F);
        if (index.row() == m_view.hoveredRow())
            painter->fillRect(cell, colors.alternate);
        painter->fillRect(cell.left(), cell.bottom(), cell.width(), 1, line);
        paintContent(*painter, cell, index);

        if (option.state.testFlag(QStyle::State_HasFocus)) {
            painter->setPen(colors.link);
            painter->drawRect(cell.adjusted(1, 1, -2, -2));
        }
        painter->restore();
    }

private:
    void paintContent(QPainter& painter, const QRect& cell, const QModelIndex& index) const
    {
        const ActivityRow& row = m_groups.rows().at(index.row());
        const ThemeColors& colors = currentColors();
        QColor color = colors.text;
        switch (MetricColumn(index.column())) {
        case MetricColumn::Group:
            return paintName(painter, cell, row, index.row() == m_view.hoveredRow());
        case MetricColumn::RateChart:
            return ActivityChart(m_groups.table(), cell).paintRates(painter, row);
        case MetricColumn::HoldChart:
            return ActivityChart(m_groups.table(), cell).paintHolds(painter, row);
        case MetricColumn::Expired:
            color = row.total.expiries > 0 && row.shouldRelease() ? colors.warning : colors.muted;
            break;
        case MetricColumn::Waited:
            color = row.waitTotalMs > 0 ? colors.text : colors.muted;
            break;
        default:
            break;
        }
        paintMetricText(painter, cell, index.data(Qt::TextAlignmentRole).toInt(), index.data().toString(), color);
    }

    void paintName(QPainter& painter, QRect cell, const ActivityRow& row, bool isHovered) const
    {
        const ActivityRowText text(m_groups.table(), row);
        QFont font = painter.font();
        const QString note = text.note();
        if (!note.isEmpty()) {
            painter.setFont(chartNoteFont(font));
            paintMetricText(painter, cell.adjusted(0, cell.height() / 2 + 1, 0, 0), Qt::AlignTop, note,
                row.group.quietSinceMs != 0 ? currentColors().warning : currentColors().text);
            cell.setHeight(cell.height() / 2);
        }

        const bool isLink = !row.group.place.second.isEmpty();
        font.setUnderline(isHovered && isLink);
        painter.setFont(font);
        paintMetricText(painter, cell, note.isEmpty() ? Qt::AlignVCenter : Qt::AlignBottom, text.name(),
            isLink ? currentColors().link : currentColors().muted, Qt::ElideMiddle);
    }

    const GroupMetricsModel& m_groups;
    const GroupMetricsView& m_view;
};

} // namespace

QHeaderView* makeMetricsHeader(const GroupMetricsModel& groups, GroupMetricsView& view)
{
    return new MetricsHeader(groups, &view);
}

QAbstractItemDelegate* makeMetricsDelegate(const GroupMetricsModel& groups, GroupMetricsView& view)
{
    return new MetricsDelegate(groups, view);
}

} // namespace lockscope
