// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSize>

class QPainter;
class QStyle;
class QStyleOption;
class QStyleOptionButton;
class QStyleOptionToolButton;
class QWidget;

// How ThemeStyle draws and measures buttons. A `widget` may be null. GUI thread.
namespace lockscope {

void paintPushButton(const QStyle& style, const QStyleOptionButton& button, QPainter& painter, const QWidget* widget);
[[nodiscard]] QSize pushButtonSize(const QStyleOptionButton& button, const QSize& contents);

void paintToolButton(
    const QStyle& style, const QStyleOptionToolButton& button, QPainter& painter, const QWidget* widget);
[[nodiscard]] QSize toolButtonSize(const QStyleOptionToolButton& button, const QSize& contents);

/// The outlined box of a plain button, with its hover, pressed and focus states.
void paintButtonBox(const QStyleOption& button, QPainter& painter);
void paintCheckBox(const QStyleOption& box, QPainter& painter);
void paintRadioButton(const QStyleOption& button, QPainter& painter);

} // namespace lockscope
