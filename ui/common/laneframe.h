// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QColor>
#include <QRect>

#include <optional>

class QPainter;

namespace lockscope {

/// Where times and lanes are in the viewport of a view with lanes. A value. Lengths are in pixels, and times are in the
/// view's unit.
struct LaneFrame {
    struct Margins {
        int gutter = 0; ///< for the lane names, left of the plot
        int right = 0;
        int ruler = 0; ///< above the lanes
        int legend = 0; ///< below the lanes
    };
    static constexpr int laneHeight = 20;

    Margins margins {};
    QSize size {}; ///< of the viewport
    qint64 from = 0;
    qint64 length = 1; ///< of the visible time; at least 1
    size_t laneCount = 0;
    int scrolled = 0;

    [[nodiscard]] qint64 until() const { return from + length; }
    [[nodiscard]] int plotWidth() const; ///< at least 1
    [[nodiscard]] double xOf(qint64 time) const;
    [[nodiscard]] qint64 timeAt(double x) const;

    [[nodiscard]] int laneTop(size_t lane) const { return margins.ruler + int(lane) * laneHeight - scrolled; }
    [[nodiscard]] std::optional<size_t> laneAt(int y) const;
    [[nodiscard]] size_t firstLane() const { return size_t(scrolled / laneHeight); }
    /// The number of lanes from firstLane() on that begin within the viewport.
    [[nodiscard]] size_t visibleLanes() const;
};

struct LaneName {
    QString text;
    int indent = 0; ///< pixels
    Qt::TextElideMode elision = Qt::ElideNone;
    QColor highlight {}; ///< invalid for an ordinary lane
};
/// Paints the background of a lane, and its name in the painter's font.
void paintLaneName(QPainter& painter, const LaneFrame& frame, size_t lane, const LaneName& name);

} // namespace lockscope
