// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"

#include <QColor>
#include <QRect>

#include <functional>

class QPainter;

// The small charts of the toolbar. Each shows the last `span` seconds, with the present at the right. GUI thread.
namespace lockscope {

/// `secondAgo` returns the value and tone of the second that ended so many seconds ago. A negative value is unknown.
void paintSparkline(QPainter& painter, const QRect& area, qsizetype span,
    const std::function<std::pair<float, Tone>(qsizetype)>& secondAgo);

} // namespace lockscope
