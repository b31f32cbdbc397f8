// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/widerowpaint.h"

#include "base/durationtext.h"
#include "common/locktext.h"
#include "common/style/icons.h"
#include "common/urgencytone.h"
#include "locktable/grouprows.h"
#include "locktable/lockcelldelegate.h"
#include "locktable/locktablemodel.h"
#include "problems/problemtally.h"
#include "trends/trendpaint.h"

#include <QPainter>

namespace lockscope {

namespace {

constexpr int wideRowMargin = LockCellDelegate::margin;
constexpr int laneEndLabelWidth = 36; // pixels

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

/// The header belongs to the columns, so the axis is repeated in the rows, often enough for one to be on screen.
bool showsTimeAxis(const ListSections& sections, const GroupRows& groups, const ListSection& section)
{
    constexpr qsizetype rowsPerAxis = 10;
    const qsizetype index = &section - sections.sections().constData();
    if (index % rowsPerAxis == 0)
        return true;

    const ListSection& above = sections.sections().at(index - 1);
    return above.isExpanded || !groups.activityOf(above.group);
}

/// Labels both ends of the lane. Returns the left edge of the first label.
int paintTimeAxis(QPainter& painter, const QRect& lane, qsizetype seconds, const QColor& color)
{
    const QString start = u'\u2212' + wholeSecondsText(Milliseconds(seconds * 1000));
    const int left = lane.left() - wideRowMargin - painter.fontMetrics().horizontalAdvance(start);
    painter.setPen(color);
    painter.drawText(QRect(left, lane.top(), lane.left() - left, lane.height()), Qt::AlignVCenter, start);
    painter.drawText(QRect(lane.right() + wideRowMargin, lane.top(), laneEndLabelWidth, lane.height()),
        Qt::AlignVCenter, GroupRows::tr("now"));
    return left;
}

void paintGroupLane(
    QPainter& painter, const QRect& lane, const GroupRows& groups, const ActivityTrend& activity, bool showsVerdicts)
{
    constexpr int barHeight = 10;
    const LockTrends& trends = *groups.trends();
    const auto xOf = [&](qint64 ms) {
        const qint64 offset = (trends.endMs() - ms) * lane.width() / (trends.span() * 1000);
        return lane.right() + 1 - int(std::clamp<qint64>(offset, 0, lane.width()));
    };

    painter.fillRect(lane.adjusted(-2, 3, 2, -3), currentColors().base);
    if (const SelectedPeriod& period = groups.period(); period.isSet()) {
        const int left = xOf(period.fromMs);
        painter.fillRect(left, lane.y(), xOf(period.untilMs) - left, lane.height(), currentColors().infoGround);
    }
    paintVerdictTimeline(painter, { lane.x(), lane.y() + (lane.height() - barHeight) / 2, lane.width(), barHeight },
        trends.span(), activity, showsVerdicts);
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
    const QRect lane = groupLaneRect(rect);
    const QRect name = groupNameRect(row);
    const int statusLeft = name.right() + 1 + wideRowMargin;
    int statusRight = (lane.isEmpty() ? rect.right() : lane.left()) - wideRowMargin;

    if (const ActivityTrend* activity = groups.activityOf(section.group); activity && !lane.isEmpty()) {
        paintGroupLane(painter, lane, groups, *activity, trend != nullptr);
        if (showsTimeAxis(model.rows().sections(), groups, section))
            statusRight = paintTimeAxis(painter, lane, groups.trends()->span(), color(colors.muted)) - wideRowMargin;
    }

    paintGroupArrow(painter, arrow, section.isExpanded, color(colors.muted));
    paintWideRowText(painter, name, groups.name(section), color(colors.text), Qt::ElideMiddle);

    const bool isQuiet = trend && trend->activity.quietSinceMs() != 0;
    const bool hasProblem = trend && trend->urgency > Urgency::WorthChecking;
    const QColor tone = hasProblem ? colors.tone(urgencyTone(trend->urgency)) : isQuiet ? colors.warning : colors.muted;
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

QRect groupLaneRect(const QRect& row)
{
    constexpr int narrowestRow = 600;
    const int width = row.width() * 26 / 100;
    const QRect withLabel(row.right() - wideRowMargin - width, row.top(), width, row.height());
    return row.width() < narrowestRow ? QRect() : withLabel.adjusted(0, 0, -laneEndLabelWidth, 0);
}

qint64 groupLaneTimeAt(const LockTableModel& model, const QRect& row, int x)
{
    const LockTrends* trends = model.groupRows().trends();
    const QRect lane = groupLaneRect(row);
    if (!trends || lane.isEmpty())
        return 0;
    return trends->endMs() - std::clamp(lane.right() + 1 - x, 0, lane.width()) * trends->span() * 1000 / lane.width();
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
