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
    void anotherModeForgetsAllKeys();
    void pollingReadsEachKeyWithinItsRound_data();
    void pollingReadsEachKeyWithinItsRound();
    void pollingForgetsAKeyThatIsGone();
    void prospectsFollowFromNameAndValue();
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

void TestSettledKeys::pollingReadsEachKeyWithinItsRound_data()
{
    QTest::addColumn<LockProspect>("prospect");
    QTest::addColumn<int>("count");
    QTest::addColumn<int>("roundSeconds");
    QTest::newRow("cache entries") << LockProspect::Unlikely << 100 << 100;
    QTest::newRow("possible locks") << LockProspect::Possible << 100 << 50;
    QTest::newRow("a few lock names") << LockProspect::Likely << 8 << 2;
    QTest::newRow("many lock names") << LockProspect::Likely << 100 << 5;
}

void TestSettledKeys::pollingReadsEachKeyWithinItsRound()
{
    QFETCH(LockProspect, prospect);
    QFETCH(int, count);
    QFETCH(int, roundSeconds);
    KnownNonLocks keys(m_clock);
    QList<int> reads(count);
    // The first pass reads all keys, and two rounds follow.
    for (int pass = 0; pass <= 2 * roundSeconds; ++pass) {
        m_clock.advance(1s);
        keys.beginPass();
        for (int i = 0; i < count; ++i) {
            const QByteArray key = "key:" + QByteArray::number(i);
            keys.noteScanned(key);
            if (keys.isAtRest(key)) {
                QVERIFY(keys.mayHaveChangedUnseen(key));
            } else {
                ++reads[i];
                keys.add(key, prospect);
            }
        }
        keys.endPass();
    }
    QCOMPARE(reads.count(3), count);
}

void TestSettledKeys::pollingForgetsAKeyThatIsGone()
{
    KnownNonLocks keys(m_clock);
    keys.beginPass();
    keys.add("gone");
    keys.add("kept");
    keys.endPass();

    keys.beginPass();
    keys.noteScanned("kept");
    keys.endPass();
    QVERIFY(!keys.isAtRest("gone") && keys.isAtRest("kept"));
}

void TestSettledKeys::prospectsFollowFromNameAndValue()
{
    const auto ofHash = [](const QByteArray& key) {
        return lockProspectOf({ .key = key, .value = {}, .type = KeyType::Hash }, false, false);
    };
    QCOMPARE(ofHash("huey.results.shop"), LockProspect::Likely);
    QCOMPARE(ofHash("sess_9f86d081"), LockProspect::Likely);
    QCOMPARE(ofHash("cache:user:7"), LockProspect::Unlikely);
    QCOMPARE(lockProspectOf({ "sess_9f86d081", "cart|a:0:{}", 60'000 }, false, false), LockProspect::Unlikely);
    QCOMPARE(lockProspectOf({ "cache:page:7", "<p>7</p>", 60'000 }, false, false), LockProspect::Unlikely);
    QCOMPARE(lockProspectOf({ "order:7", "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3", 3'600'000 }, false, false),
        LockProspect::Possible);
    QCOMPARE(lockProspectOf({ "lock:import", "0" }, true, false), LockProspect::Likely);
}

void TestSettledKeys::anotherModeForgetsAllKeys()
{
    KnownNonLocks keys(m_clock);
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
    QCOMPARE(KnownNonLocks::restOfLocks(100'000), Milliseconds(2000s));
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
