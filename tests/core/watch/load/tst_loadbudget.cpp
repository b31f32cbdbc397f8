// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/load/loadbudget.h"

#include "support/steppedclock.h"
#include "support/testsupport.h"
#include "watch/load/deltainterval.h"

using namespace lockscope;
using namespace std::chrono_literals;

class TestLoadBudget : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void neverMoreThanTheRate();
    void waitsUntilThereIsSomething();
    void urgentReadsAreChargedNotHeldBack();
    void bytesCount();
    void slowAnswersHalveTheRate();
    void aLongWayIsNoLoad();
    void whoeverWaitsGetsWhatTheServerBears();
    void aBusyServerIsLeftInPeaceAtOnce();
    void aCeilingStays_data();
    void aCeilingStays();
    void noMoreIsUnderWayThanACalmWayHolds();
    void liftedAndUnlimited();
    void deltasArePacedOnlyAtModerateRates();

private:
    /// Reads as much as it may, every `step`; returns how much that was.
    int spend(LoadBudget& budget, Milliseconds time, Milliseconds step = 10ms)
    {
        int spent = 0;
        for (Milliseconds passed = 0ms; passed < time; passed += step) {
            const int allowed = budget.available();
            budget.charge(allowed);
            spent += allowed;
            m_clock.advance(step);
        }
        return spent;
    }
    /// Answers that take so long, one every `step`.
    void answer(LoadBudget& budget, SteadyTime::duration roundTrip, int times, Milliseconds step = 20ms)
    {
        for (int i = 0; i < times; ++i) {
            m_clock.advance(step);
            budget.noteRoundTrip(roundTrip);
        }
    }
    SteppedClock m_clock;
};

void TestLoadBudget::neverMoreThanTheRate()
{
    LoadBudget budget(m_clock, { 2000 });
    QCOMPARE(budget.keysPerSecond(), 2000.0);
    m_clock.advance(1h); // idleness saves nothing up
    const int first = spend(budget, 1s);
    QVERIFY2(first >= 1950 && first <= 2100, QByteArray::number(first).constData());
    const int second = spend(budget, 1s, 3ms);
    QVERIFY2(second >= 1950 && second <= 2040, QByteArray::number(second).constData());
}

void TestLoadBudget::waitsUntilThereIsSomething()
{
    LoadBudget budget(m_clock, { 100 });
    budget.charge(budget.available());
    QCOMPARE(budget.available(), 0);
    const Milliseconds wait = budget.waitTime();
    QVERIFY(wait > 0ms && wait <= 11ms);
    m_clock.advance(wait);
    QCOMPARE(budget.available(), 1);
    QCOMPARE(budget.waitTime(), 0ms);
}

void TestLoadBudget::urgentReadsAreChargedNotHeldBack()
{
    LoadBudget budget(m_clock, { 1000 });
    budget.charge(250);
    QCOMPARE(budget.available(), 0);
    m_clock.advance(190ms);
    QCOMPARE(budget.available(), 0);
    m_clock.advance(20ms);
    QVERIFY(budget.available() > 0);
    budget.charge(1'000'000); // whatever the events do, the rest gets its turn again
    m_clock.advance(510ms);
    QVERIFY(budget.available() > 0);
}

void TestLoadBudget::bytesCount()
{
    LoadBudget budget(m_clock, { 2000, 100'000 });
    budget.noteBytes(5'000'000); // what was carried before is nobody's fault
    QVERIFY(budget.available() > 0);
    budget.noteBytes(5'025'000);
    QCOMPARE(budget.available(), 0);
    m_clock.advance(250ms);
    QVERIFY(budget.available() > 0);
}

void TestLoadBudget::slowAnswersHalveTheRate()
{
    LoadBudget budget(m_clock, { 2000 });
    answer(budget, 1ms, 50);
    QCOMPARE(budget.keysPerSecond(), 2000.0);
    answer(budget, 20ms, 15);
    QVERIFY2(budget.keysPerSecond() < 1000, QByteArray::number(budget.keysPerSecond()).constData());
    m_clock.advance(1s);
    QVERIFY(spend(budget, 1s) < 1100);
    answer(budget, 20ms, 500);
    QVERIFY(budget.keysPerSecond() >= 100); // but never none
    answer(budget, 1ms, 200);
    QCOMPARE(budget.keysPerSecond(), 2000.0);
}

void TestLoadBudget::aLongWayIsNoLoad()
{
    LoadBudget budget(m_clock, { 2000 });
    for (int i = 0; i < 200; ++i) {
        m_clock.advance(20ms);
        budget.noteRoundTrip(i % 5 == 0 ? 80ms : 400ms); // far away, and with hiccups
    }
    QCOMPARE(budget.keysPerSecond(), 2000.0);
}

void TestLoadBudget::whoeverWaitsGetsWhatTheServerBears()
{
    LoadBudget budget(m_clock, LoadBudget::limitsAt(Pace::Auto, defaultVerifyRate));
    answer(budget, 200us, 1000, 1ms);
    QCOMPARE(budget.keysPerSecond(), double(usualVerifyRate)); // nobody waits
    budget.setHurried(true);
    answer(budget, 200us, 100, 1ms);
    QVERIFY2(budget.keysPerSecond() >= 10'000, QByteArray::number(budget.keysPerSecond()).constData());
    answer(budget, 200us, 100, 1ms);
    QVERIFY2(budget.keysPerSecond() >= 40'000, QByteArray::number(budget.keysPerSecond()).constData());
    QVERIFY(spend(budget, 1s, 1ms) >= 40'000);
    budget.setHurried(false);
    QCOMPARE(budget.keysPerSecond(), double(usualVerifyRate));
}

void TestLoadBudget::aBusyServerIsLeftInPeaceAtOnce()
{
    LoadBudget budget(m_clock, LoadBudget::limitsAt(Pace::Auto, defaultVerifyRate));
    budget.setHurried(true);
    answer(budget, 200us, 300, 1ms);
    const double calm = budget.keysPerSecond();
    answer(budget, 5ms, 20, 1ms); // one judgement
    QVERIFY(budget.keysPerSecond() <= calm / 2);
    answer(budget, 5ms, 200, 1ms);
    QVERIFY(budget.keysPerSecond() <= 500);
    answer(budget, 200us, 300, 1ms);
    QCOMPARE(budget.keysPerSecond(), calm);
}

void TestLoadBudget::aCeilingStays_data()
{
    QTest::addColumn<Pace>("pace");
    QTest::addColumn<int>("wanted");
    QTest::addColumn<int>("databases");
    QTest::addColumn<double>("most");
    QTest::newRow("auto, as the operator says") << Pace::Auto << 3000 << 1 << 3000.0;
    QTest::newRow("auto, shared") << Pace::Auto << 3000 << 3 << 1000.0;
    QTest::newRow("auto, little") << Pace::Auto << 10 << 1 << 10.0;
    QTest::newRow("gentle") << Pace::Gentle << defaultVerifyRate << 1 << 500.0;
    QTest::newRow("gentle, as the operator says") << Pace::Gentle << 400 << 1 << 100.0;
    QTest::newRow("full") << Pace::Full << 3000 << 1 << 0.0;
}

void TestLoadBudget::aCeilingStays()
{
    QFETCH(Pace, pace);
    QFETCH(int, wanted);
    QFETCH(int, databases);
    QFETCH(double, most);
    LoadBudget budget(m_clock, LoadBudget::limitsAt(pace, wanted, databases));
    budget.setHurried(true);
    answer(budget, 200us, 500, 1ms);
    QCOMPARE(budget.keysPerSecond(), most);
}

void TestLoadBudget::noMoreIsUnderWayThanACalmWayHolds()
{
    LoadBudget near(m_clock, LoadBudget::limitsAt(Pace::Auto, defaultVerifyRate));
    near.setHurried(true);
    answer(near, 200us, 500, 1ms);
    QVERIFY2(near.window() < 2 * near.keysAtOnce(), QByteArray::number(near.window()).constData());
    LoadBudget far(m_clock, LoadBudget::limitsAt(Pace::Auto, defaultVerifyRate));
    far.setHurried(true);
    answer(far, 50ms, 500, 1ms);
    QVERIFY2(far.window() >= 50'000 / 20, QByteArray::number(far.window()).constData());
    answer(far, 500ms, 500, 1ms); // it has become slow
    QVERIFY2(far.window() < 2 * far.keysAtOnce(), QByteArray::number(far.window()).constData());
}

void TestLoadBudget::liftedAndUnlimited()
{
    LoadBudget unlimited(m_clock, { 0 });
    QVERIFY(!unlimited.isLimited());
    unlimited.charge(1'000'000);
    QVERIFY(unlimited.available() > 1'000'000);
    QCOMPARE(unlimited.keysPerSecond(), 0.0);
    LoadBudget budget(m_clock, { 2000 });
    budget.setLifted(true);
    budget.charge(1'000'000);
    QVERIFY(budget.available() > 1'000'000);
    QCOMPARE(budget.keysPerSecond(), 0.0);
    budget.setLifted(false);
    m_clock.advance(10ms);
    QVERIFY(budget.available() <= 100);
    QCOMPARE(budget.keysPerSecond(), 2000.0);
}

void TestLoadBudget::deltasArePacedOnlyAtModerateRates()
{
    WatchStatus status;
    status.eventsPerSecond = 400;
    QCOMPARE(watchedDeltaInterval(status), shortestDeltaInterval); // the first rows must not wait
    status.completeness.complete = true;
    QCOMPARE(watchedDeltaInterval(status), 250ms);
    QCOMPARE(watchedDeltaInterval(status, 400), shortestDeltaInterval);
    for (const double rate : { 0.0, 5.0, 40'000.0 }) {
        status.eventsPerSecond = rate;
        QCOMPARE(watchedDeltaInterval(status), shortestDeltaInterval);
    }
}

QTEST_GUILESS_MAIN(TestLoadBudget)
#include "tst_loadbudget.moc"
