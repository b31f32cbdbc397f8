// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QAbstractButton;
class QPushButton;
class QWidget;

// Roles that decide how the style draws a button. A flat push button is drawn as a link. GUI thread.
namespace lockscope {

/// Fills the button with the accent color. A screen has at most one such button.
void markPrimary(QPushButton* button);
void unmarkPrimary(QPushButton* button);
/// Gives the button red text. A button that is also primary is filled with red instead.
void markDestructive(QAbstractButton* button);

/// `widget` may be null.
[[nodiscard]] bool isMarkedPrimary(const QWidget* widget);
/// `widget` may be null.
[[nodiscard]] bool isMarkedDestructive(const QWidget* widget);

} // namespace lockscope
