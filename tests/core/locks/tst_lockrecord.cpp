// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/lockrecord.h"
#include "support/testsupport.h"

using namespace lockscope;
using namespace std::chrono_literals;

class LockRecordTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aLeaseKeepsItsLength();
    void aLongLeaseIsNeverShorterThanItWas();
    void aConfidenceReadsBackAsItWasWritten();
    void sharedRecordsGoWithTheirLastOwner();
    void nobodyKnowsTheEndOfALeaseThatRanOutUnseen();
};

void LockRecordTest::aLeaseKeepsItsLength()
{
    QCOMPARE(LeaseLength().count(), qint64(0));
    QCOMPARE(LeaseLength(-5ms).count(), qint64(0));
    for (const Milliseconds length : { 1ms, 30'000ms, 1'234'567'891ms, Milliseconds(INT_MAX) })
        QCOMPARE(LeaseLength(length).count(), length.count());
    QCOMPARE(LeaseLength(24h * 365).count(), Milliseconds(24h * 365).count());
    QCOMPARE(LeaseLength(Milliseconds(maximumTtlMs)).count(), maximumTtlMs);
}

// A reading that finds more left than the lease is long would be a renewal.
void LockRecordTest::aLongLeaseIsNeverShorterThanItWas()
{
    for (qint64 length = INT_MAX - 3LL; length < maximumTtlMs; length += 1'234'567'891'011) {
        const qint64 kept = LeaseLength(Milliseconds(length)).count();
        QVERIFY(kept >= length && kept < length + 60'000);
        QCOMPARE(LeaseLength(Milliseconds(kept)).count(), kept);
    }
}

void LockRecordTest::aConfidenceReadsBackAsItWasWritten()
{
    for (int percent = 0; percent <= 100; ++percent) {
        const float value = float(percent) / 100;
        QVERIFY(float(Confidence(value)) == value);
    }
    QVERIFY(float(Confidence(leastLockConfidence - 0.001F)) < leastLockConfidence);
    QVERIFY(float(Confidence(2)) == 1 && float(Confidence(-1)) == 0);
}

void LockRecordTest::sharedRecordsGoWithTheirLastOwner()
{
    LockRecord record;
    record.key = QByteArray(2000, 'k');
    const QByteArray key = record.key;
    record.key.detach();
    const char* const bytes = record.key.constData();
    SharedLock first(std::move(record));
    SharedLock second = first;
    first = {};
    QCOMPARE(second->key, key);
    QCOMPARE(second->key.constData(), bytes);
    QVERIFY(second->key.isDetached());
}

void LockRecordTest::nobodyKnowsTheEndOfALeaseThatRanOutUnseen()
{
    const SteadyTime now(1000s);
    LockRecord record;
    record.deadline = now;
    QVERIFY(!record.hasUnknownEnd(now));
    record.state = LockState::Stale;
    QVERIFY(record.hasUnknownEnd(now) && !record.hasUnknownEnd(now - 1ms));
    record.acquiredAt = now - 9s;
    record.verifiedAt = now - 2s;
    QCOMPARE(record.heldFor(now + 60s), Milliseconds(7s));
    QVERIFY(record.mayBeHeldLonger(now + 60s));
    QCOMPARE(record.heldFor(now - 1ms), Milliseconds(7s));
    QVERIFY(record.mayBeHeldLonger(now - 1ms));
    record.deadline = noDeadline;
    QVERIFY(!record.hasUnknownEnd(now));
}

QTEST_GUILESS_MAIN(LockRecordTest)
#include "tst_lockrecord.moc"
