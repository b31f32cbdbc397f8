// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/selectedperiod.h"
#include "common/timeaxis.h"
#include "past/newestjob.h"
#include "reports/diagnosis/lockchronicle.h"
#include "story/holdpicture.h"

#include <QAbstractScrollArea>

namespace lockscope {

/// Draws the length of every hold above the lanes of the holders. Few holds have the detailed lanes of their story, and
/// many have shaded lanes. Times are ms of the wall clock. GUI thread.
class StoryView final : public QAbstractScrollArea {
    Q_OBJECT
public:
    explicit StoryView(QWidget* parent = nullptr);

    /// Shows `period`, or else the one that the chronicle is about, unless the user has chosen another since
    /// resetPeriod(). Without a chart, only the story is drawn.
    void setChronicle(
        const LockChronicle& chronicle, const SharedHoldChart& chart = {}, const SelectedPeriod& period = {});
    void resetPeriod();
    void choosePeriod(qint64 fromMs, qint64 untilMs); ///< as by zooming
    void select(const SelectedPeriod& period);
    void setMarkedTime(qint64 ms); ///< 0: none
    void setRoom(int pixels); ///< the height of a view with a chart, unless its lanes need more

    [[nodiscard]] const LockChronicle& chronicle() const { return m_chronicle; }
    [[nodiscard]] const QStringList& laneNames() const { return m_laneNames; }
    [[nodiscard]] const HoldPicture& picture() const { return m_picture; } ///< follows the axis after a moment
    [[nodiscard]] const TimeAxis& axis() const { return m_axis; }
    [[nodiscard]] const SelectedPeriod& selection() const { return m_selection; }
    [[nodiscard]] bool isPeriodChosen() const { return m_isPeriodChosen; }
    /// Whether there were too many holds for a story at some time since the view last had no chart.
    [[nodiscard]] bool isDense() const { return m_isDense; }

Q_SIGNALS:
    void storyLeft(qint64 ms); ///< the user has moved to a time that an excerpt does not cover; 0: the present
    void periodChosen();
    void selectionChanged();
    void pictureChanged();

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void wireAxis();
    void showPeriod(qint64 fromMs, qint64 untilMs);
    void arrangeLanes();
    void requestPicture();
    void takePicture(HoldPicture picture);
    void describe();
    void stepSelection(int direction);
    [[nodiscard]] bool showsStory() const;
    [[nodiscard]] std::optional<StorySpan> spanAt(const QPoint& at) const;
    [[nodiscard]] QString textAt(const QPoint& at) const;
    void paintNames(QPainter& painter, const LaneFrame& frame) const;
    void paintPicture(QPainter& painter, const LaneFrame& frame) const;
    void paintStory(QPainter& painter, const LaneFrame& frame) const;
    void paintStoryLegend(QPainter& painter, const LaneFrame& frame) const;

    LockChronicle m_chronicle;
    SharedHoldChart m_chart;
    HoldPicture m_picture;
    NewestJob<HoldPicture> m_drawing;
    QList<StoryLane> m_lanes; // of the story, as folded for the visible period; empty while lanes are shaded
    QStringList m_laneNames;
    TimeAxis m_axis;
    SelectedPeriod m_defaultPeriod;
    SelectedPeriod m_selection;
    qint64 m_markedMs = 0;
    int m_room = 290;
    bool m_hasWaiterLane = false; // the last one
    bool m_isPeriodChosen = false;
    bool m_isDense = false;
};

} // namespace lockscope
