// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/shapepaint.h"

#include "common/style/theme.h"

#include <QPainter>

#include <array>

namespace lockscope {

namespace {

qreal chevronAngle(Qt::ArrowType direction)
{
    switch (direction) {
    case Qt::LeftArrow:
        return 90;
    case Qt::UpArrow:
        return 180;
    case Qt::RightArrow:
        return 270;
    default:
        return 0;
    }
}

} // namespace

void paintRoundedBox(QPainter& painter, const QRect& rect, const BoxLook& look)
{
    const bool hasOutline = look.outline.isValid();
    const qreal inset = hasOutline ? look.outlineWidth / 2.0 : 0;

    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasOutline ? QPen(look.outline, look.outlineWidth) : QPen(Qt::NoPen));
    painter.setBrush(look.fill.isValid() ? QBrush(look.fill) : QBrush());
    painter.drawRoundedRect(
        QRectF(rect).adjusted(inset, inset, -inset, -inset), look.radius - inset, look.radius - inset);
    painter.restore();
}

void paintChevron(QPainter& painter, const QRect& rect, Qt::ArrowType direction, const QColor& color)
{
    constexpr std::array points { QPointF(-3.25, -1.5), QPointF(0, 1.75), QPointF(3.25, -1.5) };

    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(QRectF(rect).center());
    painter.rotate(chevronAngle(direction));
    painter.setPen(QPen(color, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.drawPolyline(points.data(), int(points.size()));
    painter.restore();
}

void paintFocusRing(QPainter& painter, const QRect& rect)
{
    paintRoundedBox(painter, rect, { .outline = currentColors().link, .outlineWidth = 2 });
}

void paintSelectionBar(QPainter& painter, const QRect& row)
{
    painter.fillRect(row.left(), row.top(), 3, row.height(), currentColors().link);
}

QColor hoverShade(bool isPressed)
{
    QColor shade = currentColors().text;
    shade.setAlpha(isPressed ? 32 : 16);
    return shade;
}

} // namespace lockscope
