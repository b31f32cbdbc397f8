// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QPainter;
class QStyle;
class QStyleOption;
class QStyleOptionMenuItem;
class QWidget;

// How ThemeStyle draws menus and the menu bar. A `widget` may be null. GUI thread.
namespace lockscope {

void paintMenuPanel(const QStyleOption& menu, QPainter& painter);
/// `base` is the style that lays out and draws the item's icon, text and shortcut.
void paintMenuItem(const QStyle& base, const QStyleOptionMenuItem& item, QPainter& painter, const QWidget* widget);
void paintMenuBarItem(const QStyle& style, const QStyleOptionMenuItem& item, QPainter& painter, const QWidget* widget);

} // namespace lockscope
