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

/// A classifier whose first scan has ended.
struct ScannedKeys {
    explicit ScannedKeys(KeyClassifier::Options options = {})
        : classifier(std::move(options), [](const QByteArray&) { return false; })
    {
        std::ignore = classifier.takePostponed();
    }

    bool read(const QByteArray& key, qint64 ttlMs = -1, const QByteArray& value = "f47ac10b58cc4372a5670e02b2c3d479")
    {
        return belongsInTable(classifier, stringReadingOf(key, value, ttlMs));
    }
    [[nodiscard]] QByteArrayList sample() const
    {
        QByteArrayList keys;
        for (const QList<PossibleLock> all = classifier.possibleSample(); const PossibleLock& lock : all)
            keys += lock.key;
        return keys;
    }

    KeyClassifier classifier;
};

/// A different word for each number below 676.
QByteArray wordNumber(int number) { return QByteArray("vel") + char('a' + number / 26) + char('a' + number % 26); }

} // namespace

/// The two classes that decide for LockTracker what a reading means.
class KeyClassifierTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aCachedScriptMakesOnlyAPossibleLock();
    void aLoneTokenIsPossibleUnderAnyName();
    void aCrowdIsData_data();
    void aCrowdIsData();
    void aCrowdDisplacesNoLoneKey();
    void aSharedPrefixMakesNoCrowd();
    void aFullSampleAdmitsAKeyWithoutKin();
    void keysThatHaveGoneMakeNoCrowd();
    void possibleLocksAreRanked();
    void aLockWithoutItsTtlIsCountedAndCanBeShown();
    void marksOverrideTheRules();
    void renewalsMakeAShortTokenALock();
    void anEndingIsExplainedByTheDeadline();
};

void KeyClassifierTest::aCachedScriptMakesOnlyAPossibleLock()
{
    ScannedKeys keys;
    FamilySet served;
    keys.classifier.setServed(served.set(redisPyReleaseBit));
    QVERIFY(!keys.read("checkout"));
    QCOMPARE(keys.sample(), QByteArrayList { "checkout" });
    QCOMPARE(keys.classifier.possibleSample().at(0).hold->family, keys.classifier.registry().byName("redis-py"));
}

void KeyClassifierTest::aLoneTokenIsPossibleUnderAnyName()
{
    ScannedKeys keys;
    for (const char* key : { "sync_repository_access_cron_task:repo-access", "session:7", "cache:catalog:version" }) {
        QVERIFY(!keys.read(key));
        QVERIFY2(keys.sample().contains(key), key);
    }
    QVERIFY(!keys.read("heartbeat:mailer", -1, "web-3:4242"));
    QVERIFY(!keys.read("greeting:home", -1, "some words here"));
    QVERIFY(!keys.read("compute_online_users", -1, "web-3:8412"));
    QVERIFY(!keys.read("access:rebuild", -1, "host=web-3 pid=4242"));
    QVERIFY(!keys.read("cache:warm", -1, "web-3 (pid 4242)"));
    QVERIFY(!keys.read("mail:flush", -1, "pid-4242"));
    QVERIFY(!keys.read("config:banner", -1, "https://shop.example/item?pid=4242"));
    QCOMPARE(keys.classifier.possibleCount(), quint64(8));

    // Only its name selects such a key for a release.
    ScannedKeys listed({ .possible = true });
    const KeyReading reading = stringReadingOf("session:7", classifiedToken, -1);
    const ChangeHints hints;
    LockLook look { reading, hints, {}, {}, {} };
    QVERIFY(listed.classifier.classify(look, nullptr));
    QCOMPARE(look.match.own, Verdict::None);
}

void KeyClassifierTest::aCrowdIsData_data()
{
    QTest::addColumn<QByteArray>("form");
    QTest::newRow("last word") << QByteArray("session:%");
    QTest::newRow("first word") << QByteArray("%:api:token");
    QTest::newRow("underscores") << QByteArray("access_token_%");
    QTest::newRow("mail addresses") << QByteArray("token:%.smith@%.example");
    QTest::newRow("two identifiers") << QByteArray("session:%1:%2");
}

void KeyClassifierTest::aCrowdIsData()
{
    QFETCH(const QByteArray, form);
    for (const bool areReadsScreened : { false, true }) {
        ScannedKeys keys;
        keys.classifier.setReadsScreened(areReadsScreened);
        const int most = areReadsScreened ? 15 : 16;
        for (int i = 0; i < 40; ++i) {
            keys.read(QByteArray(form).replace("%", wordNumber(i)));
            QCOMPARE(keys.classifier.possibleCount(), quint64(i < most ? i + 1 : 0));
        }
        QVERIFY(keys.sample().isEmpty());
    }
}

void KeyClassifierTest::aCrowdDisplacesNoLoneKey()
{
    for (const bool samplesAll : { false, true }) {
        ScannedKeys keys({ .samplesAllPossible = samplesAll });
        for (int i = 0; i < 500; ++i)
            keys.read("tenant:" + wordNumber(i));
        keys.read("nightly-report");

        QCOMPARE(keys.classifier.possibleCount(), quint64(501));
        QCOMPARE(keys.sample().constFirst(), "nightly-report");
        QCOMPARE(keys.sample().size(), samplesAll ? 501 : 1 + PossibleSample::mostKeysOfCrowd);
    }
}

void KeyClassifierTest::aSharedPrefixMakesNoCrowd()
{
    ScannedKeys keys;
    for (int i = 0; i < 3300; ++i)
        keys.read("myapp:" + wordNumber(i / 11) + ':' + wordNumber(i / 11) + wordNumber(i % 11));
    keys.read("myapp:password:rotate");
    keys.read("myapp:billing:close");
    QVERIFY(keys.sample().contains("myapp:password:rotate"));
    QCOMPARE(keys.sample().constFirst(), "myapp:billing:close");

    // Names that differ in two words are not similar, but a key without any kin is likelier.
    ScannedKeys tenants;
    for (int i = 0; i < 100; ++i)
        tenants.read("tenant:" + wordNumber(i) + ':' + wordNumber(i + 1));
    tenants.read("weekly-report");
    QCOMPARE(tenants.sample().constFirst(), "weekly-report");
}

void KeyClassifierTest::aFullSampleAdmitsAKeyWithoutKin()
{
    ScannedKeys keys;
    for (int i = 0; i < PossibleSample::mostLoneKeys + 100; ++i)
        keys.read("myapp:" + wordNumber(i / 15) + ':' + wordNumber(i / 15) + wordNumber(i % 15));
    QCOMPARE(keys.sample().size(), PossibleSample::mostLoneKeys);

    keys.read("weekly-report");
    QCOMPARE(keys.sample().constFirst(), "weekly-report");
}

void KeyClassifierTest::keysThatHaveGoneMakeNoCrowd()
{
    ScannedKeys keys;
    for (int i = 0; i < 40; ++i) {
        keys.classifier.forgetPossible(QByteArray("access:" + wordNumber(i)));
        keys.read("access:" + wordNumber(i + 1));
    }
    QCOMPARE(keys.sample(), QByteArrayList { "access:" + wordNumber(40) });
}

void KeyClassifierTest::possibleLocksAreRanked()
{
    ScannedKeys keys;
    keys.read("weekly/digest", 86'400'000);
    for (const char* key : { "master_key", "shop:east", "shop:west", "nightly-report" })
        keys.read(key);
    QCOMPARE(
        keys.sample(), (QByteArrayList { "nightly-report", "shop:east", "shop:west", "master_key", "weekly/digest" }));
}

void KeyClassifierTest::aLockWithoutItsTtlIsCountedAndCanBeShown()
{
    KeyClassifier classifier({}, [](const QByteArray&) { return false; });
    QVERIFY(belongsInTable(classifier, stringReadingOf("lock:config:7", "1", 60'000)));
    QVERIFY(!belongsInTable(classifier, stringReadingOf("lock:config:7", "1", -1)));
    QVERIFY(!belongsInTable(classifier, stringReadingOf("page:7", "some words here", -1)));
    QCOMPARE(classifier.possible().count(), quint64(1));
    QVERIFY(ScannedKeys({ .possible = true }).read("lock:config:7", -1, "1"));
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
