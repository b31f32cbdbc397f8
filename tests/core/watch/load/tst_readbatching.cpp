// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/load/readbatching.h"

#include "support/steppedclock.h"
#include "support/testsupport.h"
#include "watch/load/feedpauses.h"

using namespace lockscope;
using namespace std::chrono_literals;

class ReadBatchingTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void onlyFrequentChangesAreBatched();
    void anUnknownGroupEndsBatchingUntilItIsLearned();
    void aShortHoldEndsBatchingWhileItsGroupIsActive();
    void anUnknownKeyEndsBatchingBriefly();
    void aPauseEndsByItself();
    void aReplyInterruptsThePause();
    void aFullBufferIsNotPaused();

private:
    /// Long holds of one group change at this rate per second.
    void work(Milliseconds time, int rate = 1000);
    [[nodiscard]] bool mayBatch() { return m_batching.mayBatch(m_clock.now()); }

    SteppedClock m_clock;
    ReadBatching m_batching;
};

void ReadBatchingTest::init() { m_batching = {}; }

void ReadBatchingTest::work(Milliseconds time, int rate)
{
    for (const SteadyTime end = m_clock.now() + time; m_clock.now() < end;) {
        m_clock.advance(SteadyTime::duration(1s) / rate);
        m_batching.noteChange("lock:order:1", 500ms, m_clock.now());
    }
}

void ReadBatchingTest::onlyFrequentChangesAreBatched()
{
    work(10s, 190);
    QVERIFY(!mayBatch());
    work(3s, 210);
    QVERIFY(mayBatch());
    work(3s, 50);
    QVERIFY(!mayBatch());
}

void ReadBatchingTest::anUnknownGroupEndsBatchingUntilItIsLearned()
{
    work(1s);
    QVERIFY(mayBatch());
    for (int hold = 0; hold < 5; ++hold) {
        m_batching.noteChange("lock:cart:1", std::nullopt, m_clock.now());
        work(1s);
        QVERIFY(!mayBatch());
        m_batching.noteChange("lock:cart:1", 1s, m_clock.now());
    }
    QVERIFY(mayBatch());
}

void ReadBatchingTest::aShortHoldEndsBatchingWhileItsGroupIsActive()
{
    work(1s);
    m_batching.noteChange("lock:cart:1", 5ms, m_clock.now());
    work(ReadBatching::activeTime - 1s);
    QVERIFY(!mayBatch());
    work(2s);
    QVERIFY(mayBatch());

    // A few long holds do not outweigh the short one.
    for (int hold = 0; hold < 100; ++hold)
        m_batching.noteChange("lock:cart:2", 1s, m_clock.now());
    QVERIFY(!mayBatch());
}

void ReadBatchingTest::anUnknownKeyEndsBatchingBriefly()
{
    work(1s);
    m_batching.noteUnknownKey(m_clock.now());
    QVERIFY(!mayBatch());
    work(2s);
    QVERIFY(mayBatch());
}

void ReadBatchingTest::aPauseEndsByItself()
{
    QList<bool> calls;
    FeedPauses pauses([] { return true; }, [&calls](bool isPaused) { calls += isPaused; });
    pauses.noteChange(20);
    QTRY_COMPARE(calls, (QList { true, false }));
}

void ReadBatchingTest::aReplyInterruptsThePause()
{
    // Only an interruption asks again whether a pause is allowed.
    int questions = 0;
    QList<bool> calls;
    const auto mayPause = [&questions] { return ++questions == 1; };
    FeedPauses pauses(mayPause, [&calls](bool isPaused) { calls += isPaused; });
    const auto pauseAndReply = [&] {
        questions = 0;
        calls.clear();
        pauses.noteChange(20);
        while (calls.isEmpty())
            QCoreApplication::processEvents();
        pauses.noteReply();
        while (calls.size() < 2)
            QCoreApplication::processEvents();
        QCoreApplication::processEvents();
        return questions == 2;
    };

    // On a busy machine, the pause can end before the reply.
    QTRY_VERIFY(pauseAndReply());
    QCOMPARE(calls, (QList { true, false }));
}

void ReadBatchingTest::aFullBufferIsNotPaused()
{
    QList<bool> calls;
    FeedPauses pauses([] { return true; }, [&calls](bool isPaused) { calls += isPaused; });
    for (int change = 0; change < 100; ++change)
        pauses.noteChange(2000);
    QCoreApplication::processEvents();
    QCOMPARE(calls, QList<bool>());

    pauses.noteChange(2000);
    QTRY_COMPARE(calls, (QList { true, false }));
}

QTEST_GUILESS_MAIN(ReadBatchingTest)
#include "tst_readbatching.moc"
