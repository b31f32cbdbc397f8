// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/groupmetricspaint.h"

#include "common/style/theme.h"
#include "common/widgets/labels.h"
#include "trends/activitychart.h"
#include "trends/activitytext.h"
#include "trends/groupmetricsmodel.h"
#include "trends/groupmetricsview.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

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

        if (index.row() == m_view.hoveredRow())
            painter->fillRect(cell, colors.alternate);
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
        switch (MetricColumn(index.column())) {
        case MetricColumn::Group:
            return paintName(painter, cell, index.data().toString(), row, index.row() == m_view.hoveredRow());
        case MetricColumn::Note:
            return paintNotes(painter, cell, row);
        case MetricColumn::RateChart:
            return ActivityChart(m_groups.table(), cell).paintRates(painter, row);
        case MetricColumn::HoldChart:
            return ActivityChart(m_groups.table(), cell).paintHolds(painter, row);
        case MetricColumn::Busy:
            paintBusyBar(painter, cell, row);
            break;
        default:
            break;
        }
        const QString text = index.data().toString();
        paintMetricText(painter, cell, Qt::AlignRight | Qt::AlignVCenter, text,
            text.size() == 1 ? colors.muted : colors.text); // a dash
    }

    static void paintName(
        QPainter& painter, const QRect& cell, const QString& name, const ActivityRow& row, bool isHovered)
    {
        const bool isLink = !row.group.place.second.isEmpty();
        QFont font = painter.font();
        font.setUnderline(isHovered && isLink);
        painter.setFont(font);
        paintMetricText(painter, cell, Qt::AlignVCenter, name, isLink ? currentColors().link : currentColors().muted,
            Qt::ElideMiddle);
    }

    /// The first note is elided if necessary. The others appear only where they fit.
    void paintNotes(QPainter& painter, QRect cell, const ActivityRow& row) const
    {
        const ActivityRowText text(m_groups.table(), row);
        bool isFirst = true;
        const auto append = [&](const QString& words, const QColor& color, bool isBold, int gap) {
            painter.setFont(boldFont(m_view.font(), isBold));
            const int width = painter.fontMetrics().horizontalAdvance(words);
            if (isFirst || width + 2 * metricCellMargin < cell.width())
                paintMetricText(painter, cell, Qt::AlignVCenter, words, color);
            cell.setLeft(cell.left() + width + gap);
        };

        for (const QList<ActivityNote> notes = row.notes(); const ActivityNote& note : notes) {
            const bool isWarning = note.kind == ActivityNote::Kind::Quiet || note.kind == ActivityNote::Kind::Expiries;
            append(text.noteSubject(note), isWarning ? currentColors().warning : currentColors().text,
                note.isCurrent && !isWarning, metricCellMargin / 2);
            append(text.noteTime(note), currentColors().muted, false, metricCellMargin * 3 / 2);
            isFirst = false;
        }
    }

    /// Only waiting clients make a busy key remarkable.
    static void paintBusyBar(QPainter& painter, const QRect& cell, const ActivityRow& row)
    {
        const int textWidth = 7 * painter.fontMetrics().horizontalAdvance(u'0');
        QRect bar(
            cell.left() + metricCellMargin, cell.center().y() - 1, cell.width() - textWidth - 2 * metricCellMargin, 4);
        if (bar.width() < metricCellMargin || row.busy < 0.005)
            return;

        painter.fillRect(bar, currentColors().border);
        bar.setWidth(std::max(qRound(bar.width() * row.busy), 1));
        painter.fillRect(bar, activityBarColor(row.waiting > 0 && row.group.role != LockRole::Leader));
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
