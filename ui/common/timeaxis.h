// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/laneframe.h"

#include <QObject>
#include <QPoint>

#include <functional>
#include <optional>

class QAbstractScrollArea;
class QKeyEvent;
class QMouseEvent;
class QWheelEvent;

namespace lockscope {

/// The visible time range of a view with lanes, its scroll bar and tooltips, and the gestures that all such views
/// share:
///
/// - The wheel, `+` and `-` zoom. Over the lane names, the wheel scrolls the lanes unless Ctrl is held.
/// - Dragging, Shift+wheel, Left, Right, Page Up and Page Down pan.
/// - If the view has a chart in place of the ruler, dragging there selects a period.
/// - Home shows everything, and End returns to the present.
///
/// Gestures only emit signals; the view applies its own limits and calls setRange(). Times are in the view's unit.
/// GUI thread.
class TimeAxis final : public QObject {
    Q_OBJECT
public:
    struct Options {
        LaneFrame::Margins margins {};
        qint64 shortest = 1; ///< of the visible range
        qint64 longest = 1;
        std::function<QString(const QPoint&)> textAt {}; ///< the tooltip for a point of the viewport, as plain text
        bool selectsAboveLanes = false;
    };
    static constexpr double zoomStep = 1.5;

    /// Handles the input of `view`, which outlives it.
    TimeAxis(QAbstractScrollArea& view, const Options& options);

    [[nodiscard]] qint64 from() const { return m_from; }
    [[nodiscard]] qint64 until() const { return m_from + m_length; }
    [[nodiscard]] qint64 length() const { return m_length; }
    /// Keeps `from`, and limits the length.
    void setRange(qint64 from, qint64 until);

    void setMargins(const LaneFrame::Margins& margins) { m_options.margins = margins; }
    /// Sets the range of the view's vertical scroll bar.
    void setLaneCount(size_t count);

    [[nodiscard]] LaneFrame frame() const;

    void zoom(double factor, double at); ///< `at`: the fraction of the width that stays in place
    void pan(double fraction); ///< of the visible range

Q_SIGNALS:
    void zoomed(qint64 from, qint64 until);
    void panned(qint64 from, qint64 until);
    void clicked(const QPoint& at); ///< below the ruler, without dragging
    void selected(qint64 from, qint64 until); ///< repeatedly while dragging; a click selects a few pixels
    void allWanted();
    void presentWanted();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Drag : quint8 { None, Click, Pan, Select };
    [[nodiscard]] double fractionAt(double x) const;
    [[nodiscard]] bool handleKey(const QKeyEvent& event);
    [[nodiscard]] bool handleWheel(const QWheelEvent& event);
    void handlePress(const QMouseEvent& event);
    void handleMove(const QMouseEvent& event);
    void handleRelease();

    QAbstractScrollArea& m_view;
    Options m_options;
    qint64 m_from = 0;
    qint64 m_length;
    size_t m_laneCount = 0;
    Drag m_drag = Drag::None;
    qint64 m_anchor = 0; ///< the time at which a selection began
    QPoint m_pointer; ///< where the press or the last pan was
};

} // namespace lockscope
