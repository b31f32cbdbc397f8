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

void paintGroupRow(QPainter& painter, const WideRow& row, const LockTableModel& model, const ListSection& section)
{
    const QRect& rect = row.rect;
    const QColor& selectedText = row.selectedText;
    const GroupRows& groups = model.groupRows();
    const ThemeColors& colors = currentColors();
    const auto color = [&selectedText](const QColor& usual) { return selectedText.isValid() ? selectedText : usual; };
    const GroupTrend* trend = groups.trendOf(section.group);
    const QRect arrow = groupArrowRect(rect);
    const QRect name = groupNameRect(row);
    const int statusLeft = name.right() + 1 + wideRowMargin;
    const int statusRight = rect.right() - wideRowMargin;

    paintGroupArrow(painter, arrow, section.isExpanded, color(colors.muted));
    paintWideRowText(painter, name, groups.name(section), color(colors.text), Qt::ElideMiddle);

    const bool hasProblem = trend && trend->urgency > Urgency::WorthChecking;
    const QColor tone = hasProblem ? colors.tone(urgencyTone(trend->urgency)) : colors.muted;
    paintWideRowText(painter, { QPoint(statusLeft, rect.top()), QPoint(statusRight, rect.bottom()) },
        groups.status(section), color(tone), Qt::ElideRight);
    paintWideRowText(painter, { arrow.topRight(), QPoint(name.left() - wideRowMargin, rect.bottom()) },
        groups.verdict(section), color(section.worst ? colors.tone(lockTone(*section.worst)) : tone), Qt::ElideRight);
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

QRect groupNameRect(const WideRow& row)
{
    constexpr int narrowestName = 60; // pixels
    const QRect& rect = row.rect;
    const auto atPercent = [&rect](int percent) { return rect.left() + rect.width() * percent / 100; };

    const int left
        = std::max(groupArrowRect(rect).right(), std::min(row.keyCell.left() + wideRowMargin, atPercent(33)));
    const int right = std::max(left + narrowestName, std::min(row.keyCell.right(), atPercent(50)));
    return { QPoint(left, rect.top()), QPoint(right, rect.bottom()) };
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
