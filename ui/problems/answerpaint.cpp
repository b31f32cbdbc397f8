// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/answerpaint.h"

#include "common/style/icons.h"
#include "common/widgets/messagestrip.h"

#include <QPainter>

namespace lockscope {

int answerHeight(const QFontMetrics& metrics) { return metrics.height() + 24; }

QColor answerTitleColor(Tone tone) { return tone == Tone::Neutral ? currentColors().text : currentColors().tone(tone); }

void paintAnswerGround(QPainter& painter, const QRect& rect, Tone tone)
{
    constexpr int iconSize = 16;
    const ThemeColors& colors = currentColors();
    const bool isTrouble = tone == Tone::Warning || tone == Tone::Danger;

    painter.fillRect(rect, isTrouble ? colors.ground(tone) : colors.window);
    painter.fillRect(rect.left(), rect.bottom(), rect.width(), 1, colors.border);
    painter.drawPixmap(rect.left() + answerMargin, rect.top() + (rect.height() - iconSize) / 2,
        tintedPixmap(toneIcon(tone), colors.tone(tone), iconSize, painter.device()->devicePixelRatioF()));
}

} // namespace lockscope
