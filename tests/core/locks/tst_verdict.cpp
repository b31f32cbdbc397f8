// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/verdict.h"

#include "families/familyregistry.h"
#include "families/model/valuekind.h"
#include "locks/names/namewords.h"
#include "support/testsupport.h"

using namespace lockscope;

/// Which key is a lock, which may be one, which is none.
class VerdictTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void namesAreReadByWords_data();
    void namesAreReadByWords();
    void workIsFoundInNames();
    void valuesAreTold_data();
    void valuesAreTold();
    void nameValueAndLeaseCountTogether_data();
    void nameValueAndLeaseCountTogether();
    void aPatternMakesNoLockOfData_data();
    void aPatternMakesNoLockOfData();
    void everyDoubtIsSaid();
};

void VerdictTest::namesAreReadByWords_data()
{
    QTest::addColumn<LockWord>("word");
    const auto row = [](const char* key, LockWord word) { QTest::newRow(key) << word; };
    for (const char* key : { "lock:a", "a:LOCK", "orderLock", "order_lock_7", "RWLock:x", "lock2", "locks/a",
             "my.mutex", "worker-lease", "redlock:a", "dlock:a", "LOCK_PAY", "\xe9\x94\x81:7", "kilit:7" })
        row(key, LockWord::Lock);
    row("semaphore:a", LockWord::Semaphore);
    row("orderlock:a", LockWord::Part);
    row("order:locked_by", LockWord::Part);
    row("order:lockedBy", LockWord::Part);
    for (const char* key : { "locked:7", "lockout:7", "unlock:7", "clock:7", "block:7", "lockfile", "lockdown",
             "padlock:7", "release:7", "please", "flock", "deadlocks" })
        row(key, LockWord::None);
}

void VerdictTest::namesAreReadByWords()
{
    QFETCH(LockWord, word);
    QCOMPARE(int(lockWordIn(QTest::currentDataTag())), int(word));
}

void VerdictTest::workIsFoundInNames()
{
    for (const char* key :
        { "a:busy", "resizing:7", "a_in_progress", "backup:7:active", "a:leader", "cron:a", "sem:a" })
        QVERIFY2(nameSuggestsWork(key), key);
    for (const char* key : { "cache:product:7", "shipping:7", "a:progress", "plan:7:active", "importing:7:rows" })
        QVERIFY2(!nameSuggestsWork(key), key);
}

void VerdictTest::valuesAreTold_data()
{
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<ValueKind>("kind");
    QTest::addColumn<bool>("isWrapped");
    const auto row = [](const char* name, const QByteArray& value, ValueKind kind, bool isWrapped = false) {
        QTest::newRow(name) << value << kind << isWrapped;
    };
    row("empty", "", ValueKind::Empty);
    row("mark", "1", ValueKind::Mark);
    row("off", "false", ValueKind::Off);
    row("number", "4211", ValueKind::Number);
    row("seconds", "1766110321", ValueKind::Time);
    row("a date", "2026-12-23T14:38:05Z", ValueKind::Time);
    row("PHP's microtime", "0.58211800 1766110321", ValueKind::Time);
    row("UUID", "b559c12e-f18a-4981-bb22-546099a29ab8", ValueKind::Random);
    row("16 letters and digits", "coO38Eu2E1sp8mmw", ValueKind::Random);
    row("words in a row", "JohnSmithAccount", ValueKind::Word);
    row("raw bytes", QByteArray::fromHex("f18ff23e7bb622d77baa580e66432c21107163ae"), ValueKind::Random);
    row("a worker", "worker-3", ValueKind::Holder);
    row("host and process", "web-2:8841", ValueKind::Holder);
    row("a word", "dark", ValueKind::Word);
    row("a state", "locked", ValueKind::State);
    row("a sentence", "the quick brown fox", ValueKind::Text);
    row("an address", "https://example.com/a", ValueKind::Text);
    row("an object", "{\"a\":1}", ValueKind::Data);
    row("a list", "[1,2]", ValueKind::Data);
    row("a page", "<html></html>", ValueKind::Data);
    row("PHP's array", "a:1:{i:0;i:1;}", ValueKind::Data);
    row("Python's pickle", QByteArray::fromHex("80049516000000000000005d942e"), ValueKind::Data);
    row("a text in JSON", "\"b559c12e-f18a-4981-bb22-546099a29ab8\"", ValueKind::Random, true);
    row("a text in PHP", "s:5:\"hello\";", ValueKind::Word, true);
    row("a text in Java", QByteArray::fromHex("aced000574000568656c6c6f"), ValueKind::Word, true);
    row("a text in Python", QByteArray::fromHex("80059505000000000000008c0131942e"), ValueKind::Mark, true);
}

void VerdictTest::valuesAreTold()
{
    QFETCH(QByteArray, value);
    QFETCH(ValueKind, kind);
    QFETCH(bool, isWrapped);
    const ValueSense sense = valueSenseOf(value);
    QCOMPARE(int(sense.kind), int(kind));
    QCOMPARE(sense.isWrapped, isWrapped);
}

static const QByteArray uuid = "b559c12e-f18a-4981-bb22-546099a29ab8";
constexpr qint64 minute = 60'000;

static Verdict judged(const KeySample& sample)
{
    return verdictAt(FamilyRegistry::builtIn().recognise(sample).recognition.confidence);
}

void VerdictTest::nameValueAndLeaseCountTogether_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<qint64>("ttl");
    QTest::addColumn<Verdict>("verdict");
    const auto row = [](const QByteArray& key, const QByteArray& value, qint64 ttl, Verdict verdict) {
        QTest::newRow(QByteArray(key + " = " + value.left(12)).constData()) << key << value << ttl << verdict;
    };
    row("lock:report", "1", minute, Verdict::Lock);
    row("lock:report", "1", -1, Verdict::Lock);
    row("lock:report", uuid, -1, Verdict::Lock);
    row("lock:report", "worker-3", -1, Verdict::Lock);
    row("lock:report", "{\"owner\":\"pay-3\"}", minute, Verdict::Lock);
    row("lock:report", "{\"title\":\"x\"}", minute, Verdict::Possible);
    row("lock:report", "0", minute, Verdict::Possible);
    row("lock:report", "17", -1, Verdict::Possible);
    row("front:lock", "open", -1, Verdict::Possible);
    row("lock_timeout", "30", -1, Verdict::None);
    row("max-lock-wait-ms", "5000", -1, Verdict::None);
    row("locks:count", "12", -1, Verdict::None);
    row("semaphore:downloads", "5", minute, Verdict::None);
    row("user:locked:7", "1", minute, Verdict::None);
    row("import:running", "etl-2:20117", 60 * minute, Verdict::Lock);
    row("the:lock", "locked", -1, Verdict::Lock);
    row("import:running", "1", minute, Verdict::Lock);
    row("import:status", "running", minute, Verdict::None);
    row("report:7", uuid, minute, Verdict::Lock);
    row("report:7", uuid, 60 * minute, Verdict::Possible);
    row("report:7", uuid, -1, Verdict::None);
    row("session:7", uuid, 60 * minute, Verdict::None);
    row("reset-token:7", uuid, minute, Verdict::Possible);
    row("report:7", "{\"a\":1}", minute, Verdict::None);
    row("report:7", "s:36:\"" + uuid + "\";", minute, Verdict::Lock);
    row("report:7", "s:36:\"" + uuid + "\";", 10 * minute, Verdict::Possible);
    row("report:7", "s:36:\"" + uuid + "\";", -1, Verdict::None);
    row("report:7", "12", minute, Verdict::None);
}

void VerdictTest::nameValueAndLeaseCountTogether()
{
    QFETCH(QByteArray, key);
    QFETCH(QByteArray, value);
    QFETCH(qint64, ttl);
    QFETCH(Verdict, verdict);
    QCOMPARE(int(judged({ key, value, ttl })), int(verdict));
}

void VerdictTest::aPatternMakesNoLockOfData_data()
{
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<qint64>("ttl");
    QTest::addColumn<bool>("isLock");
    QTest::newRow("a page") << QByteArray("<html><body>Garden chairs</body></html>") << 10 * minute << false;
    QTest::newRow("a counter") << QByteArray("4211") << qint64(-1) << false;
    QTest::newRow("a counter of a day") << QByteArray("4211") << 10 * minute << false;
    QTest::newRow("an object") << QByteArray("{\"name\":\"x\"}") << 10 * minute << false;
    QTest::newRow("a text") << QByteArray("the quick brown fox") << 10 * minute << false;
    QTest::newRow("a token") << uuid << 10 * minute << true;
    QTest::newRow("a worker") << QByteArray("worker-3") << qint64(-1) << true;
}

void VerdictTest::aPatternMakesNoLockOfData()
{
    QFETCH(QByteArray, value);
    QFETCH(qint64, ttl);
    QFETCH(bool, isLock);
    QCOMPARE(judged({ "shop:thing", value, ttl, true }) == Verdict::Lock, isLock);
}

void VerdictTest::everyDoubtIsSaid()
{
    for (const char* value : { "{\"a\":1}", "0", "17", "a b c" }) {
        const Recognition seen = FamilyRegistry::builtIn().recognise({ "the:lock", value, -1 }).recognition;
        QCOMPARE(int(verdictAt(seen.confidence)), int(Verdict::Possible));
        QVERIFY2(*seen.doubt, value);
    }
}

QTEST_GUILESS_MAIN(VerdictTest)
#include "tst_verdict.moc"
