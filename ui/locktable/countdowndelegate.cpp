// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/countdowndelegate.h"

#include "base/durationtext.h"
#include "locktable/lockcolumns.h"

#include <QPainter>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int gap = 8;
constexpr int narrowestTrack = 16;
constexpr int barHeight = 4;

int fillWidth(const LockRecord& lock, int trackWidth, SteadyTime now)
{
    if (lock.lease.count() <= 0 || lock.state == LockState::Due)
        return 0;
    const double fraction = double(lock.remaining(now).count()) / double(lock.lease.count());
    return std::clamp(int(fraction * trackWidth + 0.5), 0, trackWidth);
}

} // namespace

void paintCountdownBar(QPainter& painter, const CountdownGeometry& geometry, QColor color)
{
    constexpr float trackAlpha = 0.18F;
    constexpr float fillAlpha = 0.7F; // the words are louder
    color.setAlphaF(trackAlpha);
    painter.fillRect(geometry.track, color);
    color.setAlphaF(fillAlpha);
    painter.fillRect(geometry.fill, color);
}

CountdownGeometry countdownGeometry(const LockRecord& lock, const QRect& cell, int textWidth, SteadyTime now)
{
    CountdownGeometry geometry;
    geometry.label = lockCellText(lock, LockColumn::Remaining, now);
    const int trackWidth = cell.width() - textWidth - gap;
    if (trackWidth < narrowestTrack || !lock.hasDeadline()) {
        geometry.text = cell;
        return geometry;
    }
    const int height = std::min(cell.height(), barHeight);
    geometry.track = QRect(cell.left(), cell.top() + (cell.height() - height) / 2, trackWidth, height);
    geometry.fill = geometry.track;
    geometry.fill.setWidth(fillWidth(lock, trackWidth, now));
    geometry.text = QRect(cell.right() - textWidth + 1, cell.top(), textWidth, cell.height());
    return geometry;
}

Milliseconds nextCountdownStep(const LockRecord& lock, int trackWidth, SteadyTime now)
{
    constexpr Milliseconds idle = 1s;
    if (!lock.hasDeadline() || lock.state == LockState::Due)
        return idle;
    const Milliseconds perPixel = trackWidth > 0 ? Milliseconds(lock.lease) / trackWidth : idle;
    const Milliseconds perLabel = lock.remaining(now) < 10s ? 100ms : 1000ms;
    return std::clamp(std::min(perPixel, perLabel), 33ms, idle);
}

int CountdownDelegate::labelWidth(const QFontMetrics& metrics)
{
    int width = 0;
    for (const Milliseconds sample : { Milliseconds(9'900), Milliseconds(59min + 59s), Milliseconds(23h + 59min) })
        width = std::max(width, metrics.horizontalAdvance(durationText(sample)));
    return width + 1; // the advance is rounded, but eliding compares fractions of a pixel
}

void CountdownDelegate::paintCell(
    QPainter& painter, const QStyleOptionViewItem& option, const QModelIndex&, const Cell& cell) const
{
    if (m_labelWidth == 0 || m_labelFont != option.font) {
        m_labelFont = option.font;
        m_labelWidth = labelWidth(option.fontMetrics);
    }
    if (cell.ending)
        return;
    const CountdownGeometry geometry = countdownGeometry(cell.lock, cell.rect, m_labelWidth, cell.now);
    if (!geometry.track.isEmpty())
        paintCountdownBar(painter, geometry, cell.toned());
    drawCellText(painter, option, { geometry.label, geometry.text, Qt::AlignTrailing | Qt::AlignVCenter });
}

} // namespace lockscope
