// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QFont;
class QLabel;
class QLineEdit;
class QString;
class QWidget;

namespace lockscope {

/// Text that may hold words of a server or of other people: never taken for markup. It wraps, can be selected, and is
/// cut where a word does not fit: it never widens the window.
[[nodiscard]] QLabel* textLabel(const QString& text, QWidget* parent = nullptr);
/// One line of muted text, such as the title of a value.
[[nodiscard]] QLabel* mutedLabel(const QString& text, QWidget* parent = nullptr);
/// Above the section that it names.
[[nodiscard]] QLabel* headingLabel(const QString& text, QWidget* parent = nullptr);
/// The first line of a dialog. As in textLabel(), the text may contain a key.
[[nodiscard]] QLabel* dialogHeading(const QString& text, QWidget* parent = nullptr);
/// `font` in bold, or at normal weight if `isBold` is false.
[[nodiscard]] QFont boldFont(QFont font, bool isBold = true);
void makeBold(QWidget* widget);
/// Multiplies the size of the widget's font.
void scaleFont(QWidget* widget, double factor);
/// Plain text that wraps.
void makeParagraph(QLabel* label);
/// Muted plain text that wraps.
void makeNote(QLabel* label);
/// A centered note, in the place of missing content.
void makePlaceholder(QLabel* label);
/// Enables the clear button of a text field, and names it for screen readers.
void addClearButton(QLineEdit* edit);

} // namespace lockscope
