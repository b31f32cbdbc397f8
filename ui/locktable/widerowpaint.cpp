// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/widerowpaint.h"

#include "common/locktext.h"
#include "common/style/icons.h"
#include "common/urgencytone.h"
#include "locktable/grouprows.h"
#include "locktable/lockcelldelegate.h"
#include "locktable/locktablemodel.h"
#include "problems/problemtally.h"

#include <QPainter>
#include <array>

namespace lockscope {

namespace {

constexpr int wideRowMargin = LockCellDelegate::margin;

void paintWideRowText(
    QPainter& painter, const QRect& area, const QString& text, const QColor& color, Qt::TextElideMode mode)
{
    painter.setPen(color);
    painter.drawText(area, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
        painter.fontMetrics().elidedText(text, mode, area.width()));
}

void paintGroupArrow(QPainter& painter, const QRect& area, bool isExpanded, const QColor& color)
{
    const QPolygonF shape
        = isExpanded ? QPolygonF({ { -4, -2 }, { 4, -2 }, { 0, 3 } }) : QPolygonF({ { -2, -4 }, { 3, 0 }, { -2, 4 } });
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(shape.translated(QRectF(area).center()));
    painter.setRenderHint(QPainter::Antialiasing, false);
}

constexpr std::array groupFigureColumns { LockColumn::Owner, LockColumn::Held, LockColumn::Remaining };

QRect groupCellText(const WideRow& row, LockColumn column)
{
    const QRect cell = row.cellOf(column);
    return cell.isEmpty() ? cell : cell.adjusted(wideRowMargin, 0, -wideRowMargin, 0);
}

/// The Key column, and the columns after it in which a group has nothing to say.
QRect groupTitleRect(const WideRow& row, const ListSection& section, SteadyTime now)
{
    QRect title = groupCellText(row, LockColumn::Key);
    title.setLeft(std::max(title.left(), groupArrowRect(row.rect).right()));
    title.setRight(row.rect.right() - wideRowMargin);
    for (const LockColumn column : groupFigureColumns) {
        const QRect cell = row.cellOf(column);
        if (!cell.isEmpty() && cell.left() > title.left() && !GroupRows::figure(section, column, now).isEmpty())
            title.setRight(std::min(title.right(), cell.left() - wideRowMargin));
    }
    return title;
}

void paintGroupRow(QPainter& painter, const WideRow& row, const LockTableModel& model, const ListSection& section)
{
    const GroupRows& groups = model.groupRows();
    const ThemeColors& colors = currentColors();
    const auto color = [&row](const QColor& usual) { return row.selectedText.isValid() ? row.selectedText : usual; };
    const GroupTrend* trend = groups.trendOf(section.group);
    const bool hasProblem = trend && trend->urgency > Urgency::WorthChecking;
    const QColor tone = hasProblem ? colors.tone(urgencyTone(trend->urgency)) : colors.muted;

    const QRect arrow = groupArrowRect(row.rect);
    QRect state = groupCellText(row, LockColumn::State);
    state.setLeft(std::max(state.left(), arrow.right()));
    paintGroupArrow(painter, arrow, section.isExpanded, color(colors.muted));
    paintWideRowText(painter, state, groups.verdict(section),
        color(section.worst ? colors.tone(lockTone(*section.worst)) : tone), Qt::ElideRight);

    // A long name leaves the count at least a third of the room.
    const QRect title = groupTitleRect(row, section, model.now());
    const QString name = groups.name(section);
    const QString status = groups.status(section);
    const int gap = 2 * wideRowMargin;
    const int statusWidth = std::min(painter.fontMetrics().horizontalAdvance(status) + gap, title.width() / 3);
    const int nameWidth = std::min(painter.fontMetrics().horizontalAdvance(name) + 1, title.width() - statusWidth);
    paintWideRowText(
        painter, { title.topLeft(), QSize(nameWidth, title.height()) }, name, color(colors.text), Qt::ElideMiddle);
    paintWideRowText(painter, title.adjusted(nameWidth + gap, 0, 0, 0), status, color(tone), Qt::ElideRight);

    painter.setPen(color(colors.text));
    for (const LockColumn column : groupFigureColumns) {
        const QRect cell = groupCellText(row, column);
        const QString text = painter.fontMetrics().elidedText(
            GroupRows::figure(section, column, model.now()), Qt::ElideRight, cell.width());
        const Qt::Alignment side = column == LockColumn::Owner ? Qt::AlignLeft : Qt::AlignRight;
        if (!cell.isEmpty())
            painter.drawText(cell, int(side | Qt::AlignVCenter) | Qt::TextSingleLine, text);
    }
}

void paintMatchRow(QPainter& painter, const QRect& rect, const ExtraRow& match, const QColor& selectedText)
{
    constexpr int iconSize = 14;
    const QColor color = selectedText.isValid() ? selectedText : currentColors().muted;
    painter.drawPixmap(rect.left() + wideRowMargin, rect.top() + (rect.height() - iconSize) / 2,
        tintedPixmap(match.match.exists ? QStringLiteral("search") : QStringLiteral("history"), color, iconSize,
            painter.device()->devicePixelRatioF()));
    paintWideRowText(painter, rect.adjusted(wideRowMargin + LockCellDelegate::glyphSpace, 0, -wideRowMargin, 0),
        match.text, color, Qt::ElideMiddle);
}

} // namespace

QRect groupArrowRect(const QRect& row)
{
    return { row.topLeft(), QSize(wideRowMargin + LockCellDelegate::glyphSpace, row.height()) };
}

void paintWideRow(QPainter& painter, const WideRow& area, const LockTableModel& model, int row)
{
    const ExtraRow* extra = model.rows().extraAt(row);
    if (const ListSection* section = model.rows().groupAt(row))
        paintGroupRow(painter, area, model, *section);
    else if (extra && extra->kind == ExtraRow::Kind::Match && !model.recordAt(row))
        paintMatchRow(painter, area.rect, *extra, area.selectedText);
}

} // namespace lockscope
