// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/passhistory.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class PassHistoryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRestartedCountRepeatsNoNumber();
    void onlyACompleteScanCounts();
};

void PassHistoryTest::aRestartedCountRepeatsNoNumber()
{
    PassHistory passes;
    for (const quint32 pass : { 1U, 1U, 2U, 0xfffeU, 0xffffU, 1U }) {
        const quint16 before = passes.current();
        passes.begin(pass, {});
        QVERIFY(passes.current() != before && passes.current() != 0);
    }
}

void PassHistoryTest::onlyACompleteScanCounts()
{
    PassHistory passes;
    passes.begin(1, SteadyTime(1s));
    QVERIFY(!passes.knowsAllLocks());
    passes.complete();
    passes.begin(2, SteadyTime(2s));
    QVERIFY(passes.knowsAllLocks());
    QCOMPARE(passes.completeStartedAt(), SteadyTime(1s));
    passes.invalidate();
    QVERIFY(!passes.knowsAllLocks());
}

QTEST_GUILESS_MAIN(PassHistoryTest)
#include "tst_passhistory.moc"
