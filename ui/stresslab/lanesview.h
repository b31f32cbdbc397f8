// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/timeaxis.h"
#include "stresslab/clientlanes.h"
#include "stresslab/labtext.h"

#include <QAbstractScrollArea>

namespace lockscope {

/// The clients of a run as lanes over time: when each waited, held a lock, stood still or was dead, with the faults as
/// bands. Follows a run, or stands still on a violation. Shows the first clients and those that a violation is about.
class LanesView final : public QAbstractScrollArea {
    Q_OBJECT
public:
    static constexpr qint64 shortestView = 20'000; ///< ns

    explicit LanesView(QWidget* parent = nullptr);

    /// Call it before a run begins.
    void setScale(const RunScale& scale) { m_scale = scale; }
    void clear();
    /// The newest state of a run; what was seen before is kept.
    void addProgress(const StressProgress& progress);
    /// Goes to that instant and stays: both clients on top, the time of the violation marked.
    void showViolation(const Violation& violation, const LaneScene& scene);
    /// Goes with the end of the run; without a mark.
    void follow();

    [[nodiscard]] bool isFollowing() const { return m_isFollowing; }
    [[nodiscard]] LaneStretch shown() const; ///< the visible time
    [[nodiscard]] const ClientLanes& lanes() const { return m_lanes; }

    void zoom(double factor) { m_axis.zoom(factor, 0.5); }

    [[nodiscard]] QSize sizeHint() const override { return { 700, 150 }; }

Q_SIGNALS:
    void followingChanged(bool following);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void setFollowing(bool following);
    void setStretch(qint64 from, qint64 until);
    void fitLanes();
    void fitToEnd();
    void wireAxis();
    void updateDescription();
    [[nodiscard]] QString textAt(const QPoint& at) const;
    void paintLanes(QPainter& painter, const LaneFrame& frame) const;
    void paintFaults(QPainter& painter, const LaneFrame& frame) const;
    void paintMark(QPainter& painter, const LaneFrame& frame, const Violation& violation) const;
    void paintLegend(QPainter& painter, const LaneFrame& frame) const;

    RunScale m_scale;
    ClientLanes m_lanes;
    TimeAxis m_axis;
    qint64 m_followed = 2'000'000'000; ///< length of the visible time while following
    bool m_isFollowing = true;
};

} // namespace lockscope
