// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFontMetrics>

#include <algorithm>

// The sizes of the window's style, in pixels.
namespace lockscope {

inline constexpr int controlRadius = 6;
inline constexpr int dividerWidth = 1;
/// Between parts of one control, or lines that belong together.
inline constexpr int fineMargin = 2;
/// Around a strip, or content that is already inside a pane.
inline constexpr int tightMargin = 4;
/// Around the content of a page or pane.
inline constexpr int paneMargin = 12;
/// Around the content of a dialog or card.
inline constexpr int widePaneMargin = 16;
/// Around content that has the whole window.
inline constexpr int pageMargin = 24;
/// Between neighboring controls.
inline constexpr int controlSpacing = 8;

/// The height of a button or field.
[[nodiscard]] inline int controlHeightFor(const QFontMetrics& metrics) { return std::max(28, metrics.height() + 10); }
/// The height of a row in a table, list or menu.
[[nodiscard]] inline int rowHeightFor(const QFontMetrics& metrics) { return std::max(24, metrics.height() + 6); }

} // namespace lockscope
