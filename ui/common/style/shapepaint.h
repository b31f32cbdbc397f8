// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/stylemetrics.h"

#include <QColor>
#include <QRect>

class QPainter;

// The shapes of the flat style. Each function leaves the painter's state unchanged.
namespace lockscope {

/// A rounded box. An invalid color leaves that part out.
struct BoxLook {
    QColor fill {};
    QColor outline {};
    int outlineWidth = 1; ///< pixels, inside the box
    int radius = controlRadius; ///< pixels
};

void paintRoundedBox(QPainter& painter, const QRect& rect, const BoxLook& look);
/// A small arrowhead in the center of `rect`.
void paintChevron(QPainter& painter, const QRect& rect, Qt::ArrowType direction, const QColor& color);
/// The ring that marks the keyboard focus, inside `rect`.
void paintFocusRing(QPainter& painter, const QRect& rect);
/// The accent bar at the left edge of a selected row.
void paintSelectionBar(QPainter& painter, const QRect& row);
/// A translucent shade for a control under the pointer, which suits every background.
[[nodiscard]] QColor hoverShade(bool isPressed = false);

} // namespace lockscope
