// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QLabel;
class QLineEdit;
class QString;
class QWidget;

namespace lockscope {

/// Text that may hold words of a server or of other people: never taken for markup. It wraps, can be selected, and is
/// cut where a word does not fit: it never widens the window.
[[nodiscard]] QLabel* textLabel(const QString& text, QWidget* parent = nullptr);
/// Above the section that it names.
[[nodiscard]] QLabel* headingLabel(const QString& text, QWidget* parent = nullptr);
/// Enables the clear button of a text field, and names it for screen readers.
void addClearButton(QLineEdit* edit);

} // namespace lockscope
