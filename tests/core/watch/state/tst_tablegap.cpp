// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/tablegap.h"

#include "support/testsupport.h"

using namespace lockscope;

/// When a table counts as whole, and what becomes of its locks while it does not.
class TableGapTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void nothingIsMissingBeforeTheFirstPass();
    void aGapLastsUntilTheNextPass();
    void aDoubtIsNoGap();
    void aSuccessorBeginsWithAGap();

private:
    [[nodiscard]] LockState state() const { return m_tracker->store().find(0, "k")->record().state; }
    [[nodiscard]] std::vector<qint64> toldGaps()
    {
        LockDelta delta;
        m_tracker->takeEvents(delta);
        std::vector<qint64> since;
        for (const LockEvent& event : delta.events) {
            if (event.kind == LockEventKind::Gap)
                since.push_back(event.sinceMs);
        }
        return since;
    }

    std::unique_ptr<LockTracker> m_tracker;
    std::unique_ptr<TableGap> m_gap;
};

void TableGapTest::init()
{
    LockTracker::Options options;
    options.explicitMatch = true;
    m_tracker = std::make_unique<LockTracker>(SystemClock::instance(), options);
    m_gap = std::make_unique<TableGap>(*m_tracker);
    KeyReading reading;
    reading.outcome = KeyReading::Outcome::Present;
    reading.sample.key = "k";
    reading.sample.value = "token";
    reading.sample.ttlMs = 60'000;
    reading.sentAt = reading.receivedAt = SystemClock::instance().now();
    m_tracker->apply(reading, {});
    QCOMPARE(state(), LockState::Held);
}

void TableGapTest::nothingIsMissingBeforeTheFirstPass()
{
    m_gap->open(7);
    QVERIFY(!m_gap->isOpen() && !m_gap->isWhole() && !m_gap->wasEverWhole());
    QCOMPARE(state(), LockState::Held);
    m_gap->close();
    QVERIFY(m_gap->isWhole() && m_gap->wasEverWhole());
    QVERIFY(toldGaps().empty());
}

void TableGapTest::aGapLastsUntilTheNextPass()
{
    m_gap->close();
    m_gap->open(7);
    m_gap->open(9); // the longer one stays
    QVERIFY(m_gap->isOpen() && !m_gap->isWhole());
    QCOMPARE(m_gap->sinceMs(), 7);
    QCOMPARE(state(), LockState::Stale);
    m_gap->close();
    QVERIFY(!m_gap->isOpen() && m_gap->isWhole());
    QCOMPARE(m_gap->sinceMs(), 0);
    QCOMPARE(toldGaps(), std::vector<qint64> { 7 });
}

void TableGapTest::aDoubtIsNoGap()
{
    m_gap->close();
    m_gap->doubt();
    QVERIFY(!m_gap->isWhole() && !m_gap->isOpen() && m_gap->wasEverWhole());
    QCOMPARE(state(), LockState::Held);
    m_gap->close();
    QVERIFY(toldGaps().empty());
}

void TableGapTest::aSuccessorBeginsWithAGap()
{
    m_gap->inherit(5);
    QVERIFY(m_gap->isOpen() && !m_gap->isWhole() && m_gap->wasEverWhole());
    QCOMPARE(state(), LockState::Stale);
    m_gap->close();
    QCOMPARE(toldGaps(), std::vector<qint64> { 5 });
}

QTEST_GUILESS_MAIN(TableGapTest)
#include "tst_tablegap.moc"
