// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/laneframe.h"

#include "common/style/theme.h"
#include "common/widgets/labels.h"

#include <QPainter>

#include <algorithm>

namespace lockscope {

int LaneFrame::plotWidth() const { return std::max(1, size.width() - margins.gutter - margins.right); }

double LaneFrame::xOf(qint64 time) const { return margins.gutter + double(time - from) / double(length) * plotWidth(); }

qint64 LaneFrame::timeAt(double x) const { return from + qint64((x - margins.gutter) / plotWidth() * double(length)); }

std::optional<size_t> LaneFrame::laneAt(int y) const
{
    if (y < margins.ruler)
        return std::nullopt;
    const auto lane = size_t((y - margins.ruler + scrolled) / laneHeight);
    return lane < laneCount ? std::optional(lane) : std::nullopt;
}

size_t LaneFrame::visibleLanes() const
{
    const auto fitting = size_t(std::max(0, size.height() - laneTop(firstLane()) + laneHeight - 1) / laneHeight);
    return std::min(fitting, laneCount - std::min(laneCount, firstLane()));
}

void paintLaneName(QPainter& painter, const LaneFrame& frame, size_t lane, const LaneName& name)
{
    const ThemeColors& colors = currentColors();
    const QRect row(0, frame.laneTop(lane), frame.size.width(), LaneFrame::laneHeight);
    const bool isHighlighted = name.highlight.isValid();
    if (isHighlighted || lane % 2 == 1)
        painter.fillRect(row, isHighlighted ? name.highlight : colors.alternate);
    const QFont usual = painter.font();
    painter.setFont(boldFont(usual, isHighlighted));
    painter.setPen(isHighlighted ? colors.text : colors.muted);
    const int room = frame.margins.gutter - 8 - name.indent;
    painter.drawText(QRect(name.indent, row.top(), room, row.height()), Qt::AlignVCenter | Qt::AlignLeft,
        painter.fontMetrics().elidedText(name.text, name.elision, room));
    painter.setFont(usual);
}

} // namespace lockscope
