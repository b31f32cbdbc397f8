// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/laneframe.h"
#include "past/timelinelanes.h"

#include <QCoreApplication>
#include <QImage>

namespace lockscope {

/// Names a lock wherever it is shown, whatever slot it has.
struct LockName {
    QByteArray key;
    qint32 database = 0;

    friend bool operator==(const LockName&, const LockName&) = default;
};

/// The lanes of the timeline with the selected lock: paints them, and tells what is at a point. Times are milliseconds
/// since the epoch. GUI thread.
class TimelinePicture {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Timeline)
public:
    /// The source of gaps and failovers, which can be newer than the lanes. May be null.
    void setHistory(const std::shared_ptr<const LockHistory>& history) { m_history = history; }
    [[nodiscard]] const std::shared_ptr<const LockHistory>& history() const { return m_history; }
    void setLanes(const TimelineLanes& lanes);
    [[nodiscard]] const TimelineLanes& lanes() const { return m_lanes; }
    /// Call when the frame or the theme has changed, because paint() reuses its image of the holds.
    void invalidate() { m_image = {}; }

    void select(const std::optional<LockName>& lock);
    [[nodiscard]] const std::optional<LockName>& selected() const { return m_selected; }
    [[nodiscard]] std::optional<size_t> selectedLane() const { return m_selectedLane; }
    /// The lock `by` lanes from the selected one, or the first lock. Empty if no lock has a lane.
    [[nodiscard]] std::optional<LockName> neighbor(int by) const;

    /// The lock whose lane, or whose hold, is at a point.
    [[nodiscard]] std::optional<LockName> lockAt(const LaneFrame& frame, const QPoint& at) const;
    /// What is at a point, in words; empty: nothing.
    [[nodiscard]] QString textAt(const LaneFrame& frame, const QPoint& at) const;

    /// Paints the names, holds, gaps and failovers. A gap that is still open ends at `endMs`.
    void paint(QPainter& painter, const LaneFrame& frame, qint64 endMs);
    void paintGaps(QPainter& painter, const LaneFrame& frame, qint64 endMs) const;

private:
    void findSelected();
    [[nodiscard]] LockName lockName(quint32 lock) const;
    [[nodiscard]] QString nameOf(size_t lane) const;
    /// What the lane does not name: the holder, or the lock.
    [[nodiscard]] QString labelOf(const HeldInterval& held) const;
    [[nodiscard]] const RecordedGap* gapAt(qint64 ms) const;
    [[nodiscard]] QImage laneImage(const LaneFrame& frame) const;
    void paintHoldLabels(QPainter& painter, const LaneFrame& frame) const;
    void paintTakeovers(QPainter& painter, const LaneFrame& frame) const;

    std::shared_ptr<const LockHistory> m_history;
    TimelineLanes m_lanes;
    std::optional<LockName> m_selected;
    std::optional<size_t> m_selectedLane;
    QImage m_image; // of the visible lanes; null: to be made anew
};

} // namespace lockscope
