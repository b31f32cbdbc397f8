// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFontMetrics>

#include <algorithm>

namespace lockscope {

/// The width in pixels of a typical character of a key or token. QFontMetrics::averageCharWidth() alone is about twice
/// that with a Chinese font, whose average character is an ideograph.
[[nodiscard]] inline int characterWidth(const QFontMetrics& metrics)
{
    return std::min(metrics.averageCharWidth(), metrics.horizontalAdvance(QLatin1Char('0')));
}

} // namespace lockscope
