// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"

class QLabel;
class QWidget;

namespace lockscope {

class Badge;
enum class TestResult : quint8;

// The building blocks of a test's result. They follow the theme. GUI thread.

// The caller owns what these return.
namespace labparts {

/// A rounded, framed box without a layout, but with margins.
[[nodiscard]] QWidget* card();
/// The same, shaded and without a frame, for use inside a card.
[[nodiscard]] QWidget* inset();
/// A command or a program's output, in a fixed-width font.
[[nodiscard]] QLabel* code(const QString& text, Tone tone = Tone::Neutral);

/// Makes `badge` show the word for `result`.
void showResult(Badge& badge, TestResult result, Tone tone);
[[nodiscard]] Tone toneOf(TestResult result);

} // namespace labparts

} // namespace lockscope
