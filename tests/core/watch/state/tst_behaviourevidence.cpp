// SPDX-License-Identifier: GPL-3.0-or-later

// Renewals and shared tokens as evidence, through a tracker with a stepped clock.
#include "support/steppedclock.h"
#include "support/testsupport.h"
#include "watch/state/locktracker.h"

using namespace lockscope;
using namespace std::chrono_literals;

class BehaviourEvidenceTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void renewalsRaiseTheVerdict_data();
    void renewalsRaiseTheVerdict();
    void aRevealedLockIsFoundNotAcquired();
    void aSharedTokenMakesALock_data();
    void aSharedTokenMakesALock();
    void manyLongLeasesOfOneFormAreData();
    void manyFlagsOfOneFormAreData();
    void releasedLocksDoNotCountAsMany();
};

namespace {

/// One tracker, and the readings that a watch would give it.
class EvidenceBench {
public:
    explicit EvidenceBench(bool showPossible)
        : m_tracker(m_clock, optionsWith(showPossible))
    {
        m_tracker.beginPass(1);
        m_tracker.completePass();
    }
    LockTracker& tracker() { return m_tracker; }

    void read(const QByteArray& key, const QByteArray& value, qint64 ttlMs, Milliseconds after = 0ms)
    {
        m_clock.advance(after);
        KeyReading reading;
        reading.outcome = KeyReading::Outcome::Present;
        reading.hasValue = true;
        reading.sample = { key, value, ttlMs };
        reading.sentAt = reading.receivedAt = m_clock.now();
        m_tracker.apply(reading, {});
    }
    void readMissing(const QByteArray& key)
    {
        m_clock.advance(1s);
        KeyReading reading;
        reading.outcome = KeyReading::Outcome::Missing;
        reading.sample.key = key;
        reading.sentAt = reading.receivedAt = m_clock.now();
        m_tracker.apply(reading, {});
    }
    Verdict verdict(const QByteArray& key)
    {
        const LockStore::Slot* slot = m_tracker.store().find(0, key);
        if (slot)
            return verdictOf(slot->record());
        return m_tracker.possible().count() > 0 ? Verdict::Possible : Verdict::None;
    }

private:
    static LockTracker::Options optionsWith(bool showPossible)
    {
        LockTracker::Options options;
        options.possible = showPossible;
        return options;
    }
    SteppedClock m_clock;
    LockTracker m_tracker;
};

constexpr const char* evidenceUuid = "7f0c2c1e-5b1a-4d0e-9c36-0b6a5f1d2e3c";

} // namespace

void BehaviourEvidenceTest::renewalsRaiseTheVerdict_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArrayList>("values");
    QTest::addColumn<QList<int>>("intervals");
    QTest::addColumn<Verdict>("expected");
    const auto row
        = [](const char* name, const char* key, const QByteArrayList& values, const QList<int>& intervals,
              Verdict expected) { QTest::newRow(name) << QByteArray(key) << values << intervals << expected; };
    const QList<int> regular { 10, 11, 10, 9, 10 };
    row("a possible lock", "billing", { evidenceUuid }, regular, Verdict::Lock);
    row("two renewals", "billing", { evidenceUuid }, { 10, 10 }, Verdict::Possible);
    row("irregular", "billing", { evidenceUuid }, { 2, 60, 5, 90, 1 }, Verdict::Possible);
    row("changing value", "billing", { evidenceUuid, "0e9d8c7b-6a59-4483-b271-60f1e2d3c4b5" }, regular,
        Verdict::Possible);
    row("expired in between", "billing", { evidenceUuid }, { 3700, 3700, 3700, 3700 }, Verdict::Possible);
    row("a holder's name", "primary", { "blue-2" }, regular, Verdict::Possible);
    row("a heartbeat", "worker:7:heartbeat", { "blue-2" }, regular, Verdict::None);
    row("a session", "session:7", { evidenceUuid }, regular, Verdict::None);
}

void BehaviourEvidenceTest::renewalsRaiseTheVerdict()
{
    QFETCH(QByteArray, key);
    QFETCH(QByteArrayList, values);
    QFETCH(QList<int>, intervals);
    QFETCH(Verdict, expected);
    for (const bool showPossible : { false, true }) {
        EvidenceBench bench(showPossible);
        bench.read(key, values.constFirst(), 3'600'000);
        qsizetype turn = 0;
        for (const int seconds : std::as_const(intervals))
            bench.read(key, values.at(++turn % values.size()), 3'600'000, std::chrono::seconds(seconds));
        QCOMPARE(bench.verdict(key), expected);
    }
}

void BehaviourEvidenceTest::aRevealedLockIsFoundNotAcquired()
{
    EvidenceBench bench(false);
    for (int i = 0; i <= BehaviourEvidence::leastRenewals; ++i)
        bench.read("billing", evidenceUuid, 3'600'000, 10s);
    LockDelta delta;
    bench.tracker().takeEvents(delta);
    QCOMPARE(qsizetype(delta.events.size()), 1);
    QVERIFY(delta.events.front().kind == LockEventKind::Found);
}

void BehaviourEvidenceTest::aSharedTokenMakesALock_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<bool>("isLock");
    QTest::newRow("the same process") << QByteArray("shard:7") << QByteArray("11@web-1") << true;
    QTest::newRow("another process") << QByteArray("shard:7") << QByteArray("12@web-1") << false;
    QTest::newRow("a heartbeat") << QByteArray("heartbeat:7") << QByteArray("11@web-1") << false;
    QTest::newRow("a record of the last run") << QByteArray("shard:7:last") << QByteArray("11@web-1") << false;
}

void BehaviourEvidenceTest::aSharedTokenMakesALock()
{
    QFETCH(QByteArray, key);
    QFETCH(QByteArray, value);
    QFETCH(bool, isLock);
    for (const bool showPossible : { false, true }) {
        EvidenceBench bench(showPossible);
        bench.read(key, value, -1);
        bench.read("lock:import", "11@web-1", -1);
        QVERIFY(bench.verdict(key) != Verdict::Lock);
        for (const QByteArray& again : bench.tracker().takePostponed())
            bench.read(again, value, -1);
        QCOMPARE(bench.verdict(key) == Verdict::Lock, isLock);
    }
}

void BehaviourEvidenceTest::manyLongLeasesOfOneFormAreData()
{
    EvidenceBench bench(false);
    for (int i = 0; i < 100; ++i)
        bench.read("nightly-cleanup", evidenceUuid, 3'600'000);
    QCOMPARE(bench.verdict("nightly-cleanup"), Verdict::Lock);
    for (int i = 0; i < 100; ++i)
        bench.read("task:" + QByteArray::number(i), evidenceUuid, 3'600'000);
    QCOMPARE(bench.verdict("task:99"), Verdict::Possible);
}

void BehaviourEvidenceTest::manyFlagsOfOneFormAreData()
{
    EvidenceBench bench(false);
    for (int i = 0; i < 6; ++i)
        bench.read("export:" + QByteArray::number(i), "1", 60'000);
    QCOMPARE(bench.verdict("export:4"), Verdict::Lock);
    QCOMPARE(bench.verdict("export:5"), Verdict::Possible);
}

void BehaviourEvidenceTest::releasedLocksDoNotCountAsMany()
{
    EvidenceBench bench(false);
    for (int i = 0; i < 100; ++i) {
        const QByteArray key = "task:" + QByteArray::number(i);
        bench.read(key, evidenceUuid, 3'600'000);
        QCOMPARE(bench.verdict(key), Verdict::Lock);
        bench.readMissing(key);
    }
}

QTEST_GUILESS_MAIN(BehaviourEvidenceTest)
#include "tst_behaviourevidence.moc"
