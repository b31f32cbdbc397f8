// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/holdfilter.h"
#include "past/timeline.h"
#include "recording/recordedlock.h"
#include "stresslab/lanesview.h"

#include <QApplication>
#include <QScrollBar>
#include <QTest>
#include <QWheelEvent>

namespace lockscope {

/// The gestures that both timelines share, and the lanes that a filter leaves.
class TimeAxisTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theHistoryHasTheSharedGestures();
    void theLabHasTheSharedGestures();
    void theScrollBarFollowsTheLanesAndTheSize();
    void lanesMatchTheFilter_data();
    void lanesMatchTheFilter();
    void onlyLongHoldsAreLabeled();

private:
    static constexpr qint64 startMs = 1'700'000'000'000;
    using Range = std::pair<qint64, qint64>;

    /// lock:deploy is held by web-1 and then by a random token, and lock:order by web-1.
    static SharedHistory threeHolds();
    static void checkGestures(QAbstractScrollArea& view, const std::function<Range()>& range);
};

SharedHistory TimeAxisTest::threeHolds()
{
    auto history = std::make_shared<LockHistory>();
    history->firstMs = startMs;
    history->lastMs = startMs + 100'000;
    history->locks
        = { { 0, 0, KeyType::String, "lock:deploy", "plain" }, { 3, 0, KeyType::String, "lock:order", "plain" } };
    history->owners.insert(1, { { "host", QStringLiteral("web-1") } });
    history->intervals.push_back({ 0, 1, startMs, startMs + 50'000 });
    history->intervals.push_back({ 0, tokenPrintOf("7f9c2ba4"), startMs + 60'000, startMs + 60'010 });
    history->intervals.push_back({ 1, 1, startMs + 70'000, startMs + 90'000 });
    return history;
}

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
    Timeline view;
    view.setFolded(false);
    view.resize(1000, 200);
    view.show();
    view.setHistory(threeHolds());
    QTRY_COMPARE_WITH_TIMEOUT(view.lanes().count(), size_t(2), 30'000);
    QList<qint64> moments;
    connect(&view, &Timeline::momentWanted, &view, [&moments](qint64 ms) { moments += ms; });
    checkGestures(view, [&view] { return Range(view.axis().from(), view.axis().until()); });
    QVERIFY(moments.isEmpty());
    QTest::mousePress(view.viewport(), Qt::LeftButton, {}, { 500, 10 }); // the ruler
    QTest::mouseMove(view.viewport(), { 600, 10 });
    QTest::mouseRelease(view.viewport(), Qt::LeftButton, {}, { 600, 10 });
    QCOMPARE(moments, QList<qint64>({ view.axis().frame().timeAt(500), view.axis().frame().timeAt(600) }));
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

void TimeAxisTest::lanesMatchTheFilter_data()
{
    QTest::addColumn<QString>("filter");
    QTest::addColumn<QByteArray>("holds");
    const auto row = [](const QByteArray& filter, const char* holds) {
        QTest::newRow(filter.constData()) << QString::fromLatin1(filter) << QByteArray(holds);
    };
    row("deploy", "110");
    row("!deploy", "001");
    row("web-1", "101");
    row("lock:d* !holder:web", "010");
    row("holder:deploy", "000");
    row("holder==7f9c2ba4", "010");
    row("holder:" + shownPrint(tokenPrintOf("7f9c2ba4")), "010");
    row("db==3 family:plain", "001");
    row("order ttl<5s state:no_ttl", "001");
    row("ttl<5s", "");
}

void TimeAxisTest::lanesMatchTheFilter()
{
    QFETCH(QString, filter);
    QFETCH(QByteArray, holds);
    QByteArray found;
    for (const bool matches : matchingHolds(*threeHolds(), filter))
        found += matches ? '1' : '0';
    QCOMPARE(found, holds);
}

void TimeAxisTest::onlyLongHoldsAreLabeled()
{
    const TimelineLanes lanes(threeHolds(), LaneGrouping::Lock, { false, true, false });
    QCOMPARE(lanes.count(), size_t(1));
    const std::vector<TimelineLanes::LaneHold> labeled = lanes.longHolds({ startMs, startMs + 100'000 }, 1000, 0, 10);
    QCOMPARE(labeled.size(), size_t(1));
    QCOMPARE(labeled.front().interval, size_t(0));
}

} // namespace lockscope

QTEST_MAIN(lockscope::TimeAxisTest)
#include "tst_timeaxis.moc"
