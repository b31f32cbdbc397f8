// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/theme.h"
#include "past/timelinepicture.h"

#include <QPainter>
#include <QTest>

using namespace lockscope;

class TimelinePictureTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theSelectionOutlivesTheLanes();
    void aPointNamesTheLockOfItsLaneOrHold();
    void holdsArePaintedAtTheirTime();

private:
    static constexpr qint64 startMs = 1'700'000'000'000;
    /// One pixel per second.
    static constexpr LaneFrame frame { { .gutter = 100, .ruler = 30 }, { 200, 100 }, startMs, 100'000, 2 };

    /// One holder has lock:a for the first 40 seconds, and lock:b from second 70 to 90.
    static TimelineLanes twoLocks(LaneGrouping grouping)
    {
        auto history = std::make_shared<LockHistory>();
        history->firstMs = startMs;
        history->lastMs = frame.until();
        history->locks = { { 0, 0, KeyType::String, "lock:a", "plain" }, { 3, 0, KeyType::String, "lock:b", "plain" } };
        history->intervals.push_back({ 0, 1, startMs, startMs + 40'000 });
        history->intervals.push_back({ 1, 1, startMs + 70'000, startMs + 90'000 });
        return { history, grouping };
    }
};

void TimelinePictureTest::theSelectionOutlivesTheLanes()
{
    TimelinePicture picture;
    picture.select(LockName { "lock:b", 3 });
    QVERIFY(!picture.selectedLane() && !picture.neighbor(1));
    picture.setLanes(twoLocks(LaneGrouping::Lock));
    QCOMPARE(picture.selectedLane().value_or(0), size_t(1));
    QVERIFY(picture.neighbor(-1) == (LockName { "lock:a", 0 }));
    QVERIFY(picture.neighbor(1) == picture.selected());
    picture.select(LockName { "lock:b", 0 });
    QVERIFY(!picture.selectedLane());
}

void TimelinePictureTest::aPointNamesTheLockOfItsLaneOrHold()
{
    TimelinePicture picture;
    picture.setLanes(twoLocks(LaneGrouping::Lock));
    QVERIFY(picture.lockAt(frame, { 110, 60 }) == (LockName { "lock:b", 3 }));
    QVERIFY(!picture.lockAt(frame, { 110, 80 }));
    QCOMPARE(picture.textAt(frame, { 10, 40 }), QStringLiteral("lock:a"));

    picture.setLanes(twoLocks(LaneGrouping::Holder));
    QVERIFY(picture.lockAt(frame, { 180, 40 }) == (LockName { "lock:b", 3 }));
    QVERIFY(!picture.lockAt(frame, { 155, 40 }));
    QVERIFY(picture.textAt(frame, { 180, 40 }).contains(u"lock:b"));
}

void TimelinePictureTest::holdsArePaintedAtTheirTime()
{
    TimelinePicture picture;
    picture.setLanes(twoLocks(LaneGrouping::Lock));
    const auto isHeldAt = [&picture](const LaneFrame& shown, const QPoint& at) {
        QImage image(shown.size, QImage::Format_RGB32);
        image.fill(Qt::white);
        QPainter painter(&image);
        picture.paint(painter, shown, frame.until());
        return image.pixel(at) == currentColors().info.rgb();
    };
    QVERIFY(isHeldAt(frame, { 120, 38 }) && isHeldAt(frame, { 180, 58 }));
    QVERIFY(!isHeldAt(frame, { 180, 38 }) && !isHeldAt(frame, { 120, 58 }));
    LaneFrame later = frame;
    later.from += 60'000;
    picture.invalidate();
    QVERIFY(!isHeldAt(later, { 120, 38 }) && isHeldAt(later, { 120, 58 }));
}

QTEST_MAIN(TimelinePictureTest)
#include "tst_timelinepicture.moc"
