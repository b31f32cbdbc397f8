// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/knownnonlocks.h"

#include "support/steppedclock.h"
#include "support/testsupport.h"

using namespace lockscope;
using namespace std::chrono_literals;

/// Which keys a pass can leave out.
class TestSettledKeys : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void restsUntilSomethingSpeaksForIt();
    void nothingRestsUnheard();
    void eachIsReadOnceInARound();
    void manyTakeLonger();
    void aLongWaitHasAllRead();

private:
    SteppedClock m_clock;
};

void TestSettledKeys::restsUntilSomethingSpeaksForIt()
{
    KnownNonLocks keys(m_clock);
    keys.setHeard(true);
    keys.beginPass();
    keys.add("a");
    keys.add("b");
    keys.beginPass(); // no time has passed: nobody's turn has come
    QVERIFY(keys.isAtRest("a") && keys.isAtRest("b"));
    QVERIFY(!keys.isAtRest("c"));
    keys.remove("a");
    QVERIFY(!keys.isAtRest("a") && keys.isAtRest("b"));
    keys.clear();
    QVERIFY(!keys.isAtRest("b"));
}

void TestSettledKeys::nothingRestsUnheard()
{
    KnownNonLocks keys(m_clock);
    keys.add("a");
    QVERIFY(!keys.isAtRest("a"));
    keys.setHeard(true);
    keys.beginPass();
    keys.add("a");
    keys.beginPass();
    QVERIFY(keys.isAtRest("a"));
    keys.setHeard(false);
    keys.setHeard(true); // whatever happened meanwhile was missed
    QVERIFY(!keys.isAtRest("a"));
}

void TestSettledKeys::eachIsReadOnceInARound()
{
    constexpr int count = 300;
    KnownNonLocks keys(m_clock);
    keys.setHeard(true);
    std::vector<QByteArray> names;
    for (int i = 0; i < count; ++i) {
        names.push_back("key:" + QByteArray::number(i));
        keys.add(names.back());
    }
    keys.beginPass();
    std::vector<int> reads(names.size());
    for (int pass = 0; pass < 100; ++pass) {
        m_clock.advance(6s);
        keys.beginPass();
        int now = 0;
        for (size_t i = 0; i < names.size(); ++i) {
            const bool isRead = !keys.isAtRest(names[i]);
            reads[i] += isRead ? 1 : 0;
            now += isRead ? 1 : 0;
        }
        QVERIFY2(now < count / 10, QByteArray::number(now).constData()); // spread over the round
    }
    QCOMPARE(std::count(reads.begin(), reads.end(), 1), count);
}

void TestSettledKeys::manyTakeLonger()
{
    constexpr int count = 400'000; // 800 s at what the gentle pace reads
    KnownNonLocks keys(m_clock);
    keys.setHeard(true);
    for (int i = 0; i < count; ++i)
        keys.add(QByteArray::number(i));
    keys.beginPass();
    m_clock.advance(200s);
    keys.beginPass();
    int reads = 0;
    for (int i = 0; i < count; ++i)
        reads += keys.isAtRest(QByteArray::number(i)) ? 0 : 1;
    QVERIFY2(reads > count * 24 / 100 && reads < count * 26 / 100, QByteArray::number(reads).constData());
    QCOMPARE(KnownNonLocks::restOfLocks(12), Milliseconds(60s));
    QCOMPARE(KnownNonLocks::restOfLocks(100'000), Milliseconds(200s));
}

void TestSettledKeys::aLongWaitHasAllRead()
{
    KnownNonLocks keys(m_clock);
    keys.setHeard(true);
    keys.beginPass();
    keys.add("a");
    m_clock.advance(601s);
    keys.beginPass();
    QVERIFY(!keys.isAtRest("a"));
}

QTEST_GUILESS_MAIN(TestSettledKeys)
#include "tst_knownnonlocks.moc"
