// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"

#include <QRect>

class QFontMetrics;
class QPainter;

// The look of the answer line. Sizes are in pixels. GUI thread.
namespace lockscope {

inline constexpr int answerMargin = 12;
inline constexpr int answerGap = 10;
inline constexpr int answerTextLeft = 38; ///< after the icon

[[nodiscard]] int answerHeight(const QFontMetrics& metrics);
[[nodiscard]] QColor answerTitleColor(Tone tone);
/// Paints the background, the icon and the line below.
void paintAnswerGround(QPainter& painter, const QRect& rect, Tone tone);

} // namespace lockscope
