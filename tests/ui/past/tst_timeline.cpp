// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/timeline.h"

#include <QSignalSpy>
#include <QTest>
#include <QTimer>

namespace lockscope {

/// What is drawn of the past, and what a pointer on it means.
class TimelineTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aMillisecondIsSeenInADay();
    void shapesTellWhatHappened();
    void fromAfarAMillionHoldsLookTheSame();
    void holdersHaveLanesToo();
    void zoomsFromAWeekToMilliseconds();
    void aClickMeansAnInstantAndALock();
    void gapsAreSaidInWords();
    void severalAtOnceComeFirst();
    void nothingTicksThatNobodySees();
};

namespace {

constexpr qint64 hour = 3'600'000;
constexpr qint64 start = 1'700'000'000'000;

/// Two locks in a day: one held for an hour and then ended by force, with a waiter of a millisecond; one for a
/// millisecond, and across a gap.
SharedHistory quietDay()
{
    auto history = std::make_shared<LockHistory>();
    history->firstMs = start;
    history->lastMs = start + 24 * hour;
    history->locks
        = { { 0, 0, KeyType::String, "lock:long", "plain" }, { 0, 0, KeyType::String, "lock:short", "plain" } };
    history->acts.append(AuditEntry());
    HeldInterval held;
    held.holder = 0x11223344;
    held.fromMs = start + 6 * hour;
    held.untilMs = start + 7 * hour + 1000;
    held.ended = HoldEnd::Forced;
    held.act = 1;
    history->intervals.push_back(held);
    held = {};
    held.lock = 1;
    held.fromMs = start + 12 * hour;
    held.untilMs = held.fromMs + 1;
    held.ended = HoldEnd::Released;
    history->intervals.push_back(held);
    held.fromMs = start + 18 * hour;
    held.untilMs = start + 20 * hour;
    held.isUncertain = true;
    history->intervals.push_back(held);
    history->waits.push_back({ 0, 1, start + 6 * hour + hour / 2, start + 6 * hour + hour / 2 + 1 });
    history->gaps.push_back({ start + 18 * hour, start + 20 * hour, GapReason::LinkLost });
    return history;
}

/// 24 columns, one an hour.
std::vector<quint8> marksOf(size_t lane)
{
    return TimelineLanes(quietDay(), LaneGrouping::Lock).marks({ start, start + 24 * hour }, 24, lane, 1);
}

void prepare(Timeline& timeline)
{
    timeline.setFolded(false);
    timeline.resize(1200, 300);
    timeline.show();
    timeline.setHistory(quietDay());
    QTRY_COMPARE(timeline.lanes().count(), size_t(2));
    timeline.showTime({ start, start + 24 * hour });
}

} // namespace

void TimelineTest::aMillisecondIsSeenInADay()
{
    QVERIFY((marksOf(1)[12] & HeldForAPart) != 0);
    QVERIFY((marksOf(0)[6] & WaitedFor) != 0);
    QCOMPARE(marksOf(1)[11], quint8(0));
}

void TimelineTest::shapesTellWhatHappened()
{
    QVERIFY((marksOf(0)[7] & EndedByForce) != 0);
    QVERIFY((marksOf(1)[19] & PossiblyHeld) != 0);
    QVERIFY((marksOf(1)[19] & HeldThroughout) == 0);
    // A closer look shows the same hour as held throughout.
    const std::vector<quint8> close = TimelineLanes(quietDay(), LaneGrouping::Lock)
                                          .marks({ start + 6 * hour + 60'000, start + 6 * hour + 120'000 }, 10, 0, 1);
    QCOMPARE(close, std::vector<quint8>(10, HeldThroughout));
}

void TimelineTest::fromAfarAMillionHoldsLookTheSame()
{
    auto history = std::make_shared<LockHistory>();
    history->locks = { { 0, 0, KeyType::String, "lock:busy", "plain" } };
    HeldInterval held;
    held.ended = HoldEnd::Released;
    for (int i = 0; i < 100'000; ++i) {
        // Nobody holds it in the second half of each of the 24 hours.
        held.fromMs = start + 1000 + (i / 4167) * hour + (i % 4167) * (hour / 2 / 4167);
        held.untilMs = held.fromMs + 20;
        history->intervals.push_back(held);
    }
    const std::vector<quint8> marks
        = TimelineLanes(history, LaneGrouping::Lock).marks({ start, start + 24 * hour }, 48, 0, 1);
    for (size_t column = 0; column < 48; ++column)
        QCOMPARE(marks[column], quint8(column % 2 == 0 ? HeldForAPart : 0));
}

void TimelineTest::severalAtOnceComeFirst()
{
    auto history = std::make_shared<LockHistory>(*quietDay());
    history->overlaps.push_back({ 1, 0x11223344, 0x55667788, start + 12 * hour, start + 12 * hour });
    const TimelineLanes lanes(history, LaneGrouping::Lock);
    QCOMPARE(lanes.subject(0), quint32(1)); // although it was held for a shorter time
    const std::vector<quint8> marks = lanes.marks({ start, start + 24 * hour }, 24, 0, 1);
    for (size_t column = 0; column < marks.size(); ++column)
        QCOMPARE((marks[column] & HeldBySeveral) != 0, column == 12);
}

void TimelineTest::nothingTicksThatNobodySees()
{
    Timeline timeline;
    prepare(timeline);
    const auto ticks = [&timeline] {
        const QList<QTimer*> timers = timeline.findChildren<QTimer*>();
        return std::any_of(timers.begin(), timers.end(), [](const QTimer* timer) { return timer->isActive(); });
    };
    timeline.setLive(true);
    QVERIFY(ticks());
    timeline.setMoment(start + 6 * hour);
    QVERIFY(!ticks());
    timeline.setMoment(std::nullopt);
    QVERIFY(ticks());
    timeline.hide();
    QTRY_VERIFY(!ticks());
    timeline.show();
    QVERIFY(ticks());
}

void TimelineTest::holdersHaveLanesToo()
{
    const TimelineLanes lanes(quietDay(), LaneGrouping::Holder);
    QCOMPARE(lanes.count(), size_t(2));
    QCOMPARE(lanes.subject(0), quint32(0)); // longer in all
    QCOMPARE(lanes.subject(1), quint32(0x11223344));
    QCOMPARE(lanes.holdAt(1, start + 6 * hour, 0), std::optional<size_t>(0));
    QVERIFY(!lanes.holdAt(1, start + 8 * hour, 1000));
}

void TimelineTest::zoomsFromAWeekToMilliseconds()
{
    Timeline timeline;
    prepare(timeline);
    const qint64 fixed = timeline.axis().frame().timeAt(timeline.axis().frame().xOf(start + 12 * hour));
    const auto length = [&] { return timeline.axis().length(); };
    while (length() < 7 * 24 * hour)
        timeline.axis().zoom(1.5, 0.5);
    timeline.showTime({ start, start + 24 * hour });
    for (int i = 0; i < 200 && length() > Timeline::shortestView; ++i)
        timeline.axis().zoom(0.5, 0.5);
    QCOMPARE(length(), Timeline::shortestView);
    QVERIFY(std::abs(timeline.axis().from() - fixed) <= 60);
}

void TimelineTest::aClickMeansAnInstantAndALock()
{
    Timeline timeline;
    prepare(timeline);
    QSignalSpy moments(&timeline, &Timeline::momentWanted);
    QList<LockName> locks;
    connect(&timeline, &Timeline::lockWanted, this, [&](const LockName& lock) { locks += lock; });
    const QPoint at(int(timeline.axis().frame().xOf(start + 12 * hour)), timeline.axis().frame().laneTop(1) + 9);
    QTest::mouseClick(timeline.viewport(), Qt::LeftButton, {}, at);
    QCOMPARE(
        locks, QList<LockName>({ LockName { timeline.lanes().history().locks[timeline.lanes().subject(1)].key, 0 } }));
    QVERIFY(!moments.isEmpty());
    QCOMPARE(moments.first().first().toLongLong(), timeline.axis().frame().timeAt(at.x()));
    QTest::keyClick(&timeline, Qt::Key_Up);
    QCOMPARE(locks.last().key, timeline.lanes().history().locks[timeline.lanes().subject(0)].key);
}

void TimelineTest::gapsAreSaidInWords()
{
    Timeline timeline;
    prepare(timeline);
    const size_t lane = *timeline.lanes().laneOfLock(1);
    const QString text = timeline.textAt(
        { int(timeline.axis().frame().xOf(start + 19 * hour)), timeline.axis().frame().laneTop(lane) + 9 });
    QVERIFY2(text.contains(QStringLiteral("could not be received")), qPrintable(text));
    QVERIFY2(text.contains(QStringLiteral("Possibly held")), qPrintable(text));
}

} // namespace lockscope

QTEST_MAIN(lockscope::TimelineTest)
#include "tst_timeline.moc"
