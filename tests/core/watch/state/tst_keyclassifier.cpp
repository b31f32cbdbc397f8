// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/keyclassifier.h"

#include "support/testsupport.h"
#include "watch/state/holdendings.h"

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr const char* classifiedToken = "f47ac10b-58cc-4372-a567-0e02b2c3d479";

KeyReading stringReadingOf(const QByteArray& key, const QByteArray& value, qint64 ttlMs)
{
    KeyReading reading;
    reading.outcome = KeyReading::Outcome::Present;
    reading.sample = { key, value, ttlMs };
    reading.sentAt = reading.receivedAt = SteadyTime(1h);
    return reading;
}

bool belongsInTable(KeyClassifier& classifier, const KeyReading& reading)
{
    const ChangeHints hints;
    LockLook look { reading, hints, {}, {}, {} };
    classifier.observeRenewal(reading, nullptr);
    return classifier.classify(look, nullptr);
}

} // namespace

/// The two classes that decide for LockTracker what a reading means.
class KeyClassifierTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aLaterTtlEndsTheDoubtOfAScript();
    void aCachedScriptListsOnlyAFewKeys();
    void aLockWithoutItsTtlIsCountedAndCanBeShown();
    void marksOverrideTheRules();
    void renewalsMakeAShortTokenALock();
    void anEndingIsExplainedByTheDeadline();
};

void KeyClassifierTest::aLaterTtlEndsTheDoubtOfAScript()
{
    KeyClassifier classifier({}, [](const QByteArray&) { return true; });
    LockRecord known;
    known.confidence = leastLockConfidence;
    const KeyReading reading = stringReadingOf("order:7", "f47ac10b58cc4372a5670e02b2c3d479", 30'000);
    QVERIFY(!classifier.observeRenewal(reading, &known));

    known.extras.set(&LockExtras::doubt, onlyScriptDoubt);
    QVERIFY(classifier.observeRenewal(reading, &known));
}

void KeyClassifierTest::aCachedScriptListsOnlyAFewKeys()
{
    QSet<QByteArray> listed;
    KeyClassifier classifier({}, [&listed](const QByteArray& key) { return listed.contains(key); });
    const auto isListed = [&classifier](const QByteArray& key, qint64 ttlMs = -1) {
        return belongsInTable(classifier, stringReadingOf(key, "f47ac10b58cc4372a5670e02b2c3d479", ttlMs));
    };
    QVERIFY(classifier.takePostponed().empty()); // the first scan has ended

    // The scripts that renew a lock are not enough.
    FamilySet served;
    classifier.setServed(served.set(size_t(classifier.registry().byName("redis-py"))));
    QVERIFY(!isListed("checkout"));

    classifier.setServed(served.set(redisPyReleaseBit));
    QVERIFY(!isListed("checkout", 86'400'000));
    for (int i = 0; i < 15; ++i) {
        QVERIFY(isListed("shop:" + QByteArray::number(i)));
        listed += "shop:" + QByteArray::number(i);
    }

    // A key that has gone does not count.
    listed.remove("shop:0");
    QVERIFY(isListed("shop:15"));
    listed += "shop:15";

    QVERIFY(!isListed("shop:16"));
    QCOMPARE(classifier.takePostponed().size(), size_t(15));
    QVERIFY(!isListed("shop:1") && isListed("checkout"));
}

void KeyClassifierTest::aLockWithoutItsTtlIsCountedAndCanBeShown()
{
    KeyClassifier classifier({}, [](const QByteArray&) { return false; });
    QVERIFY(belongsInTable(classifier, stringReadingOf("lock:config:7", "1", 60'000)));
    QVERIFY(!belongsInTable(classifier, stringReadingOf("lock:config:7", "1", -1)));
    QVERIFY(!belongsInTable(classifier, stringReadingOf("page:7", "some words here", -1)));
    QCOMPARE(classifier.possible().count(), quint64(1));
    QVERIFY(classifier.showPossible(true));
    QVERIFY(belongsInTable(classifier, stringReadingOf("lock:config:7", "1", -1)));
}

void KeyClassifierTest::marksOverrideTheRules()
{
    KeyClassifier classifier({}, [](const QByteArray&) { return false; });
    KeyMarks marks;
    KeyMarks::Entry entry;
    entry.mark = KeyMark::None;
    marks.set(3, "lock:a", entry);
    classifier.setMarks(marks);
    QVERIFY(belongsInTable(classifier, stringReadingOf("lock:a", classifiedToken, 60'000)));
    classifier.setDatabase(3);
    QVERIFY(!belongsInTable(classifier, stringReadingOf("lock:a", classifiedToken, 60'000)));
}

void KeyClassifierTest::renewalsMakeAShortTokenALock()
{
    KeyClassifier classifier({}, [](const QByteArray&) { return false; });
    KeyReading reading = stringReadingOf("account.alice", "dcxlxoeb1ie", 30'000);
    QVERIFY(!belongsInTable(classifier, reading));
    QCOMPARE(classifier.possible().count(), quint64(1));
    bool isLock = false;
    for (int renewal = 0; renewal < 4; ++renewal) {
        reading.sentAt = reading.receivedAt += 10s;
        isLock = belongsInTable(classifier, reading);
    }
    QVERIFY(isLock);
}

void KeyClassifierTest::anEndingIsExplainedByTheDeadline()
{
    LockStore store;
    LockRecord record;
    record.key = "lock:a";
    LockStore::Slot& slot = store.insert(record);
    KeyReading missing = stringReadingOf("lock:a", {}, -2);
    missing.outcome = KeyReading::Outcome::Missing;
    const HoldEndings endings;
    slot.deadline = missing.receivedAt + 1min;
    QVERIFY(endings.unexplainedEnd(slot, missing, {}));
    QCOMPARE(decideEnding(endings.evidenceOf(slot, missing, {}, nullptr)).kind, LockEventKind::Released);
    slot.deadline = missing.receivedAt - 1s;
    QVERIFY(!endings.unexplainedEnd(slot, missing, {}));
    QCOMPARE(decideEnding(endings.evidenceOf(slot, missing, {}, nullptr)).kind, LockEventKind::Expired);
}

QTEST_GUILESS_MAIN(KeyClassifierTest)
#include "tst_keyclassifier.moc"
