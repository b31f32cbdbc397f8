// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QRect>
#include <QStyle>

class QPainter;
class QStyleOption;
class QStyleOptionSlider;
class QStyleOptionViewItem;

// How ThemeStyle draws the headers, rows, tabs and scroll bars of views. GUI thread.
namespace lockscope {

void paintHeaderGround(const QStyleOption& header, QPainter& painter);
/// The background of one cell.
void paintItemGround(const QStyleOptionViewItem& item, QPainter& painter);
void paintTabGround(const QStyleOption& tab, QPainter& painter);

/// A scroll bar has no arrows, so their rectangles are empty.
[[nodiscard]] QRect scrollBarPart(const QStyleOptionSlider& bar, QStyle::SubControl part);
void paintScrollBar(const QStyleOptionSlider& bar, QPainter& painter);

} // namespace lockscope
