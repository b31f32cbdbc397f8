// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/storyview.h"
#include "stresslab/lanesview.h"

#include <QApplication>
#include <QScrollBar>
#include <QTest>
#include <QWheelEvent>

namespace lockscope {

/// The gestures that both timelines share.
class TimeAxisTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theHistoryHasTheSharedGestures();
    void theLabHasTheSharedGestures();
    void theScrollBarFollowsTheLanesAndTheSize();

private:
    static constexpr qint64 startMs = 1'700'000'000'000;
    using Range = std::pair<qint64, qint64>;

    static void checkGestures(QAbstractScrollArea& view, const std::function<Range()>& range);
};

void TimeAxisTest::checkGestures(QAbstractScrollArea& view, const std::function<Range()>& range)
{
    const QPoint middle(600, 60);
    const auto length = [&range] { return range().second - range().first; };
    const auto turn = [&](Qt::KeyboardModifiers modifiers) {
        QWheelEvent wheel(middle, middle, {}, { 0, 120 }, Qt::NoButton, modifiers, Qt::NoScrollPhase, false);
        QApplication::sendEvent(view.viewport(), &wheel);
    };
    QTest::keyClick(&view, Qt::Key_Home);
    const qint64 whole = length();
    turn({});
    QVERIFY(length() < whole);
    QTest::keyClick(&view, Qt::Key_Plus);
    const qint64 zoomed = length();
    QVERIFY(zoomed < whole / 2);
    const auto movesBack = [&](const auto& gesture) {
        const qint64 before = range().first;
        gesture();
        return range().first < before && length() == zoomed;
    };
    QVERIFY(movesBack([&] { turn(Qt::ShiftModifier); }));
    QVERIFY(movesBack([&] { QTest::keyClick(&view, Qt::Key_PageUp); }));
    QVERIFY(movesBack([&] {
        QTest::mousePress(view.viewport(), Qt::LeftButton, {}, middle);
        QTest::mouseMove(view.viewport(), middle + QPoint(60, 0));
        QTest::mouseRelease(view.viewport(), Qt::LeftButton, {}, middle + QPoint(60, 0));
    }));
    QTest::keyClick(&view, Qt::Key_Home);
    QCOMPARE(length(), whole);
}

void TimeAxisTest::theHistoryHasTheSharedGestures()
{
    LockChronicle chronicle { .fromMs = startMs, .untilMs = startMs + 100'000 };
    chronicle.story = { { .step = StoryStep::Acquired, .atMs = startMs, .key = "lock:deploy" } };
    chronicle.lanes = storyLanes(chronicle.story, {}, chronicle.untilMs, true);
    StoryView view;
    view.setChronicle(chronicle);
    view.resize(1000, 200);
    view.show();
    checkGestures(view, [&view] { return Range(view.axis().from(), view.axis().until()); });
}

void TimeAxisTest::theLabHasTheSharedGestures()
{
    LanesView view;
    view.resize(1000, 200);
    view.show();
    StressProgress progress;
    progress.elapsed = 10'000'000'000;
    progress.goingOn.push_back({ 0, 0, LaneSpan::Kind::Holding, 0, progress.elapsed });
    view.addProgress(progress);
    checkGestures(view, [&view] { return Range(view.shown().from, view.shown().until); });
    QTest::keyClick(&view, Qt::Key_Left);
    QVERIFY(!view.isFollowing());
    QTest::keyClick(&view, Qt::Key_End);
    QVERIFY(view.isFollowing());
}

void TimeAxisTest::theScrollBarFollowsTheLanesAndTheSize()
{
    QAbstractScrollArea view;
    view.setFrameShape(QFrame::NoFrame);
    TimeAxis axis(view, { { .gutter = 100, .ruler = 30, .legend = 10 } });
    view.resize(400, 140);
    view.show();
    axis.setLaneCount(20);
    QCOMPARE(view.verticalScrollBar()->maximum(), 300);
    view.verticalScrollBar()->setValue(50);
    const LaneFrame frame = axis.frame();
    QCOMPARE(frame.firstLane(), size_t(2));
    QCOMPARE(frame.visibleLanes(), size_t(6));
    QVERIFY(!frame.laneAt(29));
    QCOMPARE(frame.laneAt(frame.laneTop(3) - 1).value_or(0), size_t(2));
    QCOMPARE(frame.laneAt(frame.laneTop(3)).value_or(0), size_t(3));
    QVERIFY(!frame.laneAt(frame.laneTop(20)));
    view.resize(400, 440);
    QTRY_COMPARE(view.verticalScrollBar()->maximum(), 0);
    QCOMPARE(axis.frame().visibleLanes(), size_t(20));
}

} // namespace lockscope

QTEST_MAIN(lockscope::TimeAxisTest)
#include "tst_timeaxis.moc"
