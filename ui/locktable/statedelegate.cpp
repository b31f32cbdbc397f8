// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/statedelegate.h"

#include "common/locktext.h"
#include "locktable/lockcolumns.h"

#include <QPainter>

namespace lockscope {

namespace {

constexpr int glyphSide = 12;

void paintGlyph(QPainter& painter, const QRectF& square, Tone tone, const QColor& color)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    if (tone == Tone::Warning) {
        painter.drawEllipse(square.adjusted(1, 1, -1, -1));
    } else if (tone == Tone::Danger) {
        painter.drawPolygon(
            QPolygonF({ QPointF(square.center().x(), square.top()), square.bottomRight(), square.bottomLeft() }));
    } else if (tone == Tone::Neutral) {
        painter.setPen(QPen(color, 1.6, Qt::DotLine));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(square.adjusted(1, 1, -1, -1));
    }
    painter.restore();
}

/// Returns the room for the word, and leaves the word's color in the pen.
QRect paintOwnBadge(QPainter& painter, const QRect& cell, Tone tone)
{
    constexpr int padding = 6;
    constexpr int radius = 3;
    const QFontMetrics metrics = painter.fontMetrics();
    const int width = std::min(cell.width(), metrics.horizontalAdvance(ownStateText()) + 2 * padding);
    const QRect badge(cell.left(), cell.top() + (cell.height() - metrics.height()) / 2, width, metrics.height());

    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(currentColors().ground(tone));
    painter.drawRoundedRect(badge, radius, radius);
    painter.setPen(currentColors().tone(tone));
    return cell.adjusted(padding, 0, 0, 0);
}

} // namespace

void StateDelegate::paintCell(
    QPainter& painter, const QStyleOptionViewItem& option, const QModelIndex& /*index*/, const Cell& cell) const
{
    if (cell.isOwn && !cell.ending) {
        const QRect badge = paintOwnBadge(painter, cell.rect, cell.tone);
        return drawCellText(painter, option, { ownStateText(), badge, Qt::AlignLeading | Qt::AlignVCenter });
    }

    const QRect glyph(cell.rect.left(), cell.rect.top() + (cell.rect.height() - glyphSide) / 2, glyphSide, glyphSide);
    paintGlyph(painter, glyph, cell.tone, cell.toned());
    if (cell.tone == Tone::Danger || cell.tone == Tone::Warning)
        painter.setPen(cell.toned());

    const bool isHealthy = cell.tone == Tone::Info || cell.tone == Tone::Positive;
    if (isHealthy)
        painter.setPen(currentColors().muted);
    const QRect word = cell.rect.adjusted(isHealthy ? 0 : glyphSpace, 0, 0, 0);
    drawCellText(painter, option,
        { cell.ending ? lockEndText(*cell.ending) : lockStanding(cell.lock), word,
            Qt::AlignLeading | Qt::AlignVCenter });
}

} // namespace lockscope
