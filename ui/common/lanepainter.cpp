// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/lanepainter.h"

#include "common/style/theme.h"

#include <QPainter>

#include <algorithm>

namespace lockscope {

namespace {

void useSmallLaneFont(QPainter& painter)
{
    QFont small = painter.font();
    small.setPointSizeF(small.pointSizeF() * 0.85);
    painter.setFont(small);
}

void paintShapeInBar(QPainter& painter, const QRectF& bar, LaneShape shape)
{
    const ThemeColors& colors = currentColors();
    const auto hatch = [&](const QColor& color, Qt::BrushStyle pattern, Qt::PenStyle outline) {
        painter.fillRect(bar, colors.base);
        painter.setPen(QPen(color, 1, outline));
        painter.setBrush(QBrush(color, pattern));
        painter.drawRect(bar.adjusted(0, 0, -1, -1));
    };
    const QPointF middle(bar.left(), bar.center().y());
    switch (shape) {
    case LaneShape::Waiting:
        return painter.fillRect(
            bar.adjusted(0, 4, 0, -4), QColor(colors.muted.red(), colors.muted.green(), colors.muted.blue(), 140));
    case LaneShape::Holding:
        return painter.fillRect(bar, colors.info);
    case LaneShape::Paused:
        return hatch(colors.warning, Qt::BDiagPattern, Qt::SolidLine);
    case LaneShape::Dead:
        return hatch(colors.danger, Qt::DiagCrossPattern, Qt::SolidLine);
    case LaneShape::Unknown:
        return hatch(colors.muted, Qt::Dense7Pattern, Qt::DashLine);
    case LaneShape::Unprotected:
        return hatch(colors.danger, Qt::BDiagPattern, Qt::SolidLine);
    case LaneShape::Violation:
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(colors.danger, 2));
        return painter.drawRect(bar.adjusted(0, -2, 0, 2));
    case LaneShape::Expiry:
        return painter.fillRect(QRectF(bar.left() - 2, bar.top() - 3, 4, bar.height() + 6), colors.warning);
    case LaneShape::Removal:
        painter.setRenderHint(QPainter::Antialiasing);
        for (const QPen& pen : { QPen(colors.base, 5), QPen(colors.danger, 2.5) }) {
            painter.setPen(pen);
            painter.drawLine(middle - QPointF(5, 5), middle + QPointF(5, 5));
            painter.drawLine(middle - QPointF(5, -5), middle + QPointF(5, -5));
        }
        return painter.setRenderHint(QPainter::Antialiasing, false);
    }
}

} // namespace

void paintLaneShape(QPainter& painter, const LaneFrame& frame, size_t lane, LaneShape shape, qint64 from, qint64 until,
    const QString& label)
{
    const int top = frame.laneTop(lane);
    if (top + LaneFrame::laneHeight < 0 || top > frame.size.height() || until < frame.from || from > frame.until())
        return;
    const double x = std::max(frame.xOf(from), frame.margins.gutter - 2.0);
    const double width = std::max(1.0, std::min(frame.xOf(until), frame.size.width() + 2.0) - x);
    const QRectF bar(x, top + 4, width, LaneFrame::laneHeight - 8);
    paintShapeInBar(painter, bar, shape);
    if (label.isEmpty())
        return;
    painter.save();
    useSmallLaneFont(painter);
    painter.setPen(currentColors().base);
    if (width > painter.fontMetrics().horizontalAdvance(label) + 14)
        painter.drawText(bar.adjusted(7, -4, 0, 4), Qt::AlignVCenter | Qt::AlignLeft, label);
    painter.restore();
}

void paintLaneRuler(
    QPainter& painter, const LaneFrame& frame, qint64 step, qint64 offset, const std::function<QString(qint64)>& textOf)
{
    const QRect strip(0, 0, frame.size.width(), frame.margins.ruler);
    painter.save();
    useSmallLaneFont(painter);
    painter.setPen(currentColors().border);
    painter.drawLine(strip.bottomLeft(), strip.bottomRight());
    for (qint64 time = (frame.from + offset + step - 1) / step * step - offset; time <= frame.until(); time += step) {
        const double x = frame.xOf(time);
        painter.setPen(currentColors().border);
        painter.drawLine(QPointF(x, strip.height() - 6), QPointF(x, strip.height() - 1));
        const QString text = textOf(time);
        const double width = painter.fontMetrics().horizontalAdvance(text) + 2;
        painter.setPen(currentColors().muted);
        painter.drawText(QRectF(std::min(x - width / 2, strip.width() - width), 2, width, strip.height() - 8),
            Qt::AlignCenter, text);
    }
    painter.restore();
}

void paintLaneLegend(
    QPainter& painter, const LaneFrame& frame, const QList<std::pair<LaneShape, QString>>& entries, const QString& note)
{
    QRect rest(0, frame.size.height() - frame.margins.legend, frame.size.width(), frame.margins.legend);
    painter.save();
    useSmallLaneFont(painter);
    painter.setPen(currentColors().border);
    painter.drawLine(rest.topLeft(), rest.topRight());
    rest.adjust(10, 0, -frame.margins.right, 0);
    for (const auto& [shape, text] : entries) {
        paintShapeInBar(
            painter, QRectF(rest.left() + (shape >= LaneShape::Expiry ? 10 : 0), rest.top() + 7, 18, 12), shape);
        painter.setPen(currentColors().muted);
        painter.drawText(rest.adjusted(24, 0, 0, 0), Qt::AlignVCenter, text);
        rest.setLeft(rest.left() + 40 + painter.fontMetrics().horizontalAdvance(text));
    }
    if (rest.width() > painter.fontMetrics().horizontalAdvance(note))
        painter.drawText(rest, Qt::AlignVCenter | Qt::AlignRight, note);
    painter.restore();
}

} // namespace lockscope
