// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QPainter;
class QStyle;
class QStyleOption;
class QStyleOptionComboBox;
class QStyleOptionFrame;
class QStyleOptionProgressBar;
class QStyleOptionSpinBox;
class QWidget;

// How ThemeStyle draws input fields, frames and progress bars. A `widget` may be null. GUI thread.
namespace lockscope {

void paintLineEdit(const QStyleOptionFrame& field, QPainter& painter, const QWidget* widget);
void paintComboBox(const QStyle& style, const QStyleOptionComboBox& box, QPainter& painter, const QWidget* widget);
void paintSpinBox(const QStyle& style, const QStyleOptionSpinBox& box, QPainter& painter, const QWidget* widget);
/// The frame of a QFrame. A text editor gets the outline of a field, and any other widget a divider line.
void paintPanelFrame(const QStyleOption& frame, QPainter& painter, const QWidget* widget);
void paintProgressBar(const QStyleOptionProgressBar& bar, QPainter& painter);

} // namespace lockscope
