// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/timeaxis.h"
#include "reports/diagnosis/lockchronicle.h"

#include <QAbstractScrollArea>

namespace lockscope {

/// Draws a chronicle in lanes. Times are ms of the wall clock. GUI thread.
class StoryView final : public QAbstractScrollArea {
    Q_OBJECT
public:
    explicit StoryView(QWidget* parent = nullptr);

    /// Shows the period that the chronicle is about, unless the user has chosen another since resetPeriod().
    void setChronicle(const LockChronicle& chronicle);
    void resetPeriod();
    void setMarkedTime(qint64 ms); ///< 0: none
    [[nodiscard]] const LockChronicle& chronicle() const { return m_chronicle; }
    [[nodiscard]] const QList<StoryLane>& lanes() const { return m_lanes; } ///< as folded for the visible period
    [[nodiscard]] const TimeAxis& axis() const { return m_axis; }

Q_SIGNALS:
    void eventClicked(qsizetype event); ///< its position in the story
    void storyLeft(qint64 ms); ///< the user has moved to a time that an excerpt does not cover

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void showPeriod(qint64 fromMs, qint64 untilMs);
    void choosePeriod(qint64 fromMs, qint64 untilMs);
    [[nodiscard]] std::optional<StorySpan> spanAt(const QPoint& at) const;
    [[nodiscard]] QString textAt(const QPoint& at) const;
    void paintLanes(QPainter& painter, const LaneFrame& frame) const;
    void paintLegend(QPainter& painter, const LaneFrame& frame) const;

    LockChronicle m_chronicle;
    QList<StoryLane> m_lanes;
    TimeAxis m_axis;
    qint64 m_markedMs = 0;
    bool m_isPeriodChosen = false;
};

} // namespace lockscope
