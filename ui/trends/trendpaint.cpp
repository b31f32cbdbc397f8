// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/trendpaint.h"

#include <QPainter>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr qsizetype sparklineBars = 15; // divides every span

/// The color of a tone in a chart, which is no heavier than a badge of that tone.
QColor laneColor(Tone tone)
{
    // The light theme's warning color is made for text, and looks brown as an area.
    QColor color = tone == Tone::Warning ? themeColors(true).warning : currentColors().tone(tone);
    color.setAlphaF(tone == Tone::Warning || tone == Tone::Danger ? 0.6F : 0.45F);
    return color;
}

} // namespace

void paintSparkline(QPainter& painter, const QRect& area, qsizetype span,
    const std::function<std::pair<float, Tone>(qsizetype)>& secondAgo)
{
    const qsizetype perBar = std::max<qsizetype>(span / sparklineBars, 1);
    std::array<float, sparklineBars> bars {};
    std::array<Tone, sparklineBars> tones {};
    for (qsizetype bar = 0; bar < sparklineBars; ++bar) {
        float sum = 0;
        int known = 0;
        for (qsizetype ago = bar * perBar; ago < (bar + 1) * perBar; ++ago) {
            const auto [value, tone] = secondAgo(ago);
            tones[size_t(bar)] = std::max(tones[size_t(bar)], tone);
            sum += std::max(value, 0.0F);
            known += value >= 0 ? 1 : 0;
        }
        bars[size_t(bar)] = known > 0 ? sum / float(known) : -1;
    }
    const float highest = std::ranges::max(bars);
    const int step = std::max(area.width() / int(sparklineBars), 1);
    for (int bar = 0; bar < sparklineBars; ++bar) {
        const float value = bars[size_t(bar)];
        const int height = value > 0 ? std::max(qRound(value / highest * float(area.height())), 2) : 1;
        if (value >= 0) {
            painter.fillRect(area.right() + 1 - (bar + 1) * step, area.bottom() + 1 - height,
                step > 2 ? step - 1 : step, height, laneColor(tones[size_t(bar)]));
        }
    }
}

} // namespace lockscope
