// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/heuristics/plainfamily.h"

#include "families/familyregistry.h"
#include "families/model/ownerhints.h"
#include "families/model/tokenshape.h"
#include "families/model/valuekind.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/ruleexamples.h"
#include "support/testsupport.h"

using namespace lockscope;

class TestPlainFamily : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void shapes_data();
    void shapes();
    void aSerializedProcessMayBeAToken();
    void recognises_data();
    void recognises();
    void classifiesRuleExamples_data();
    void classifiesRuleExamples();
    void theLettersOfASessionIdAreNoWords();
    void aKeyThatStoresItsDeadlineIsALock();
    void theTtlOfAnOwnerFieldIsTheHoldersTtl();
    void aSerializedLockObjectNeedsNoTtl();
    void knownAuxiliariesAreNoLocks_data();
    void knownAuxiliariesAreNoLocks();
    void longValuesAreNoTokens();
    void ownerHints_data();
    void ownerHints();
    void aThreadBelongsToItsProgram();
    void releases_data();
    void releases();
    void registryKnowsIt();
};

void TestPlainFamily::shapes_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<TokenShape>("shape");
    const auto row = [](const char* token, TokenShape shape) { QTest::newRow(token) << QByteArray(token) << shape; };
    row("", TokenShape::None);
    row("1", TokenShape::None);
    row("locked", TokenShape::None);
    row("7d444840-9dc0-11d1-b245-5ffdce74fad2", TokenShape::Uuid);
    row("c232ab00-9414-11ec-b3c8-9f6bdeced846", TokenShape::TimeUuid);
    row("c232ab00941411ecb3c89f6bdeced846", TokenShape::TimeUuid);
    row("f47ac10b-58cc-4372-a567-0e02b2c3d479", TokenShape::Uuid);
    row("f47ac10b-58cc-4372-a567-0e02b2c3d479:17", TokenShape::Uuid);
    row("f47ac10b-58cc-4372-a567-0e02b2c3d479x", TokenShape::None);
    row("00112233445566778899aabbccddeeff", TokenShape::Hex);
    row("00112233445566778899aabbccddeef", TokenShape::None);
    row("00112233445566778899aabbccddeeff00112233", TokenShape::Hex);
    row("ABCDEFGHIJKLMNOPQRSTUQ==", TokenShape::Base64);
    row("ABCDEFGHIJKLMNOPQRSTUQ", TokenShape::Base64);
    row("ABCDEFGHIJKLMNOPQRSTUB", TokenShape::None);
    row("build-7:4711", TokenShape::HostAndPid);
    row("build-7:4711:main", TokenShape::HostAndPid);
    row("ann@build-7:4711:main", TokenShape::HostAndPid);
    row("4711@build-7.example", TokenShape::HostAndPid);
    row("10.0.0.7:4711", TokenShape::HostAndPid);
    row("12:34", TokenShape::None);
    row("WIN-HOST_4711_00112233445566778899aabbccddeeff", TokenShape::HostAndPid);
    row("{\"host\":\"a\"}", TokenShape::Json);
}

void TestPlainFamily::aSerializedProcessMayBeAToken()
{
    QVERIFY(valueSenseOf(R"(a:2:{i:0;i:31877;i:1;s:5:"web-1";})").namesHolder);
    QVERIFY(!valueSenseOf(R"(a:2:{s:2:"id";i:7;s:4:"name";s:3:"Ann";})").namesHolder);
}

void TestPlainFamily::shapes()
{
    QFETCH(QByteArray, token);
    QFETCH(TokenShape, shape);
    QCOMPARE(int(tokenShape(token)), int(shape));
}

void TestPlainFamily::recognises_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<qint64>("ttl");
    QTest::addColumn<bool>("explicitMatch");
    QTest::addColumn<double>("confidence");
    const QByteArray uuid = "f47ac10b-58cc-4372-a567-0e02b2c3d479";
    const auto row = [](const QByteArray& key, const QByteArray& value, qint64 ttl, bool named, double confidence) {
        const QByteArray name = key + '=' + value.left(12) + '@' + QByteArray::number(ttl) + (named ? " named" : "");
        QTest::newRow(name.constData()) << key << value << ttl << named << confidence;
    };
    row("anything", "x", 1000, true, 0.7);
    row("anything", uuid, 1000, true, 0.9);
    row("anything", uuid, -1, true, 0.5);
    row("lock-signal:a", "1", 1000, true, 0.7);
    row("session:1", "x", 1000, false, 0);
    row("session:1", uuid, 1000, false, 0.2);
    row("nightly", uuid, 1000, false, 0.5);
    row("session:1", uuid, -1, false, 0);
    row("orders:Lock:1", "x", -1, false, 0.5);
    row("orders:MUTEX", "x", 1000, false, 0.6);
    row("db_semaphore", uuid, 1000, false, 0.8);
    row("worker-lease", uuid, 1000, false, 0.8);
    row("block:1", "x", 1000, false, 0);
    row("clock", "x", 1000, false, 0);
    row("release:7", "x", 1000, false, 0);
    row("joblock", "x", 1000, false, 0.6);
    row("login_fail_lock:42", "5", 1000, false, 0.3);
    row("bike:lock:7:firmware", "2.1.4", -1, false, 0.3);
    row("orders:owner", "worker-2", 1000, false, 0.55);
    row("orders:owner", "worker-2", -1, false, 0);
    // The name of an operation.
    row("flush:orders", uuid, 3'600'000, false, 0.5);
    row("flush:orders", "1", 3'600'000, false, 0.5);
    row("flush:orders", "1", 86'400'000, false, 0.2);
    row("flush:orders", "1", -1, false, 0);
    row("shop_cache:flush-orders", "1", 1000, false, 0.5);
    row("cache:flush-orders", "1", 1000, false, 0.3);
    row("export:user:7", "1", 1000, false, 0.3);
    for (const char* flag : { "can_delete:7", "export:7:cancel", "sync:cooldown:7", "backup:verified:7", "sync_mode" })
        row(flag, "1", 1000, false, 0);
    row("sync:order_id:7", uuid, 1000, false, 0.5);
    row("sync_id:7", uuid, 1000, false, 0.2);
    row("importing:" + uuid, "1", 1000, false, 0.5);
    row("importing:" + uuid + ":rows", "1", 1000, false, 0);
    row("invoice-claim:7", "3fa85f64", 1000, false, 0.55);
    // A neutral name and a TTL of more than five minutes.
    row("order:7", uuid, 900'000, false, 0.5);
    row("order:7", uuid, 3'600'000, false, 0.3);
    row("cart:7", uuid, 900'000, false, 0.3);
    // A setting or a statistic as the locked resource.
    row("update-stats-lock", "1", 1000, false, 0.6);
    row("lock_status:7", "1", 1000, false, 0.3);
    row("lock:7:status", "1", 1000, false, 0.3);
    row("login_fail_lock:7", "1", 1000, false, 0.3);
    row("site:lock:dbupdate", "i:4711;", -1, false, 0.5);
    row("site:lock:dbupdate", "4711", -1, false, 0.3);
}

void TestPlainFamily::recognises()
{
    QFETCH(QByteArray, key);
    QFETCH(QByteArray, value);
    QFETCH(qint64, ttl);
    QFETCH(bool, explicitMatch);
    QFETCH(double, confidence);
    const Recognition recognition = PlainFamily().recognise({ key, value, ttl, explicitMatch });
    QCOMPARE(recognition.confidence, float(confidence));
    QCOMPARE(*recognition.rule != '\0', confidence > 0);
}

void TestPlainFamily::classifiesRuleExamples_data()
{
    QTest::addColumn<int>("index");
    int index = 0;
    for (const RuleExample& example : ruleExamples)
        QTest::newRow(example.key) << index++;
}

void TestPlainFamily::classifiesRuleExamples()
{
    QFETCH(int, index);
    const RuleExample& example = ruleExamples[size_t(index)];
    const KeySample sample { example.key, example.value, example.ttlSeconds < 0 ? -1 : example.ttlSeconds * 1000 };
    const Recognition recognition = FamilyRegistry::builtIn().recognise(sample).recognition;
    QCOMPARE(int(verdictAt(recognition.confidence)), int(example.verdict));
    QCOMPARE(*recognition.doubt != '\0', example.verdict == Verdict::Possible);
}

void TestPlainFamily::theLettersOfASessionIdAreNoWords()
{
    const auto isLock = [](const char* key) {
        const KeySample sample { key, exampleUuid, 240'000 };
        return verdictAt(FamilyRegistry::builtIn().recognise(sample).recognition.confidence) == Verdict::Lock;
    };
    for (const char* key :
        { "session:4IX5jd43xRKtEyp8YoY76QKBVMGcMGdhJLey7uRj7yE", "session:OICX8t8mH-LhCqzrmtaFPp_UWmu5w20GAbWDqNF5LGc",
            "session:2QSdmSdOjzm28ljSORdprbYUs-D-VEP102rmFDd-xGc",
            "session:txLckTG45s2YpKVMgwu-F3nIh6udj9_mUmmCFon5qKQ" })
        QVERIFY2(!isLock(key), key);
    for (const char* key : { "session:gc", "session:orphanEntriesFullHeapGc", "session:lck_TG45s2YpKVMgwu-F3nIh6udj9" })
        QVERIFY2(isLock(key), key);

    // Distant capitals are not read, so the time for a name grows no faster than its length.
    const QByteArray longName = "session:" + QByteArray(200, 'X') + '-' + QByteArray(70, 'x') + "Gc";
    QVERIFY(isLock(longName.constData()));
}

void TestPlainFamily::aKeyThatStoresItsDeadlineIsALock()
{
    const auto isLock = [](const char* key, const char* value, qint64 serverMs = 1'798'000'000'000) {
        KeySample sample { key, value, 60'000 };
        sample.serverMs = serverMs;
        return verdictAt(FamilyRegistry::builtIn().recognise(sample).recognition.confidence) == Verdict::Lock;
    };
    QVERIFY(isLock("ledger:7", "1798000060000"));
    QVERIFY(isLock("ledger:7", "1798000061"));
    QVERIFY(!isLock("ledger:7", "1798000060000", 0));
    QVERIFY(!isLock("ledger:7", "1797999999000"));
    QVERIFY(!isLock("ledger:7", "1798000600000"));
    for (const char* key : { "throttle:7", "rate:7", "cooldown:7", "session:7", "online:7" })
        QVERIFY2(!isLock(key, "1798000060000"), key);
    for (const char* key : { "sale:9:closes-at", "auction:9:endsAt", "deadline:offer:9", "promo_until_9", "quiz:9:end",
             "sale:4:closesat" })
        QVERIFY2(!isLock(key, "1798000060000"), key);
    QVERIFY(isLock("ledger:7:lock-until", "1798000060000"));
}

void TestPlainFamily::aSerializedLockObjectNeedsNoTtl()
{
    const auto isLock = [](const QByteArray& className) {
        const KeySample sample { "ledger.lock",
            QByteArray::fromHex("aced0005737200") + char(className.size()) + className };
        return verdictAt(FamilyRegistry::builtIn().recognise(sample).recognition.confidence) == Verdict::Lock;
    };
    QVERIFY(isLock("org.example.LockValue"));
    QVERIFY(!isLock("org.example.Ledger"));
}

void TestPlainFamily::knownAuxiliariesAreNoLocks_data()
{
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<qint64>("ttl");
    QTest::newRow("redisson_lock_token:{a}") << QByteArray("17") << qint64(-1);
    QTest::newRow("redisson_unlock_latch:{a}") << QByteArray("1") << qint64(1000);
    QTest::newRow("gitlab:exclusive_lease:el:throttle:x")
        << QByteArray("f47ac10b-58cc-4372-a567-0e02b2c3d479") << qint64(1000);
    QTest::newRow("laravel_lock:released:f") << QByteArray("1") << qint64(1000);
    QTest::newRow("bq:queue:stallBlock") << QByteArray("1") << qint64(1000);
}

void TestPlainFamily::knownAuxiliariesAreNoLocks()
{
    QFETCH(QByteArray, value);
    QFETCH(qint64, ttl);
    const QByteArray key = QTest::currentDataTag();
    QVERIFY(PlainFamily().isAuxiliary(key, KeyType::String));
    QVERIFY(FamilyRegistry::instance().recognise({ key, value, ttl, false }).id == FamilyId::None);
}

void TestPlainFamily::longValuesAreNoTokens()
{
    const QByteArray value(maximumTokenBytes + 1, 'x');
    QVERIFY(PlainFamily().recognise({ "any", value, 1000, true }).confidence > 0);
    QVERIFY(verdictAt(PlainFamily().recognise({ "some:lock", value, 1000, false }).confidence) == Verdict::Possible);
}

void TestPlainFamily::ownerHints_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<QString>("text");
    QTest::addColumn<QByteArrayList>("names");
    QTest::newRow("random") << QByteArray("f47ac10b-58cc-4372-a567-0e02b2c3d479") << QString() << QByteArrayList();
    QTest::newRow("host") << QByteArray("build-7:4711") << QStringLiteral("build-7 · pid 4711")
                          << QByteArrayList { "host", "pid" };
    QTest::newRow("time after the process")
        << QByteArray("api-8:7768:1795383564359") << QStringLiteral("api-8 · pid 7768")
        << QByteArrayList { "host", "pid", "created_at" };
    QTest::newRow("thread") << QByteArray("build-7:4711:main") << QStringLiteral("build-7 · pid 4711 · thread main")
                            << QByteArrayList { "host", "pid", "thread" };
    for (const char* time : { "1795383564", "1795383564.359", "1795383564359000", "1795383564359000000" })
        QTest::newRow(time) << QByteArray("api-8:7768:" + QByteArray(time)) << QStringLiteral("api-8 · pid 7768")
                            << QByteArrayList { "host", "pid", "created_at" };
    QTest::newRow("Python thread") << QByteArray("h1:7:140230471186240")
                                   << QStringLiteral("h1 · pid 7 · thread 140230471186240")
                                   << QByteArrayList { "host", "pid", "thread" };
    for (const char* data : { R"(a:2:{i:0;i:31877;i:1;s:5:"web-1";})", R"(O:3:"Job":0:{})", R"({"pid":"sku-12"})" })
        QTest::newRow(data) << QByteArray(data) << QString() << QByteArrayList();
    QTest::newRow("random behind") << QByteArray("build-7:4711:00112233445566778899aabbccddeeff")
                                   << QStringLiteral("build-7 · pid 4711") << QByteArrayList { "host", "pid" };
    for (const char* random : { "abc", "9f3a", "x7Kq", "qwzrtplk", "k3_-Zp", "0421", "48213307", "0.8312" })
        QTest::newRow(random) << QByteArray("h1:7:" + QByteArray(random)) << QStringLiteral("h1 · pid 7")
                              << QByteArrayList { "host", "pid" };
    for (const char* thread : { "31", "MainThread", "pool-1-thread-3", "http-nio-8080-exec-7", "scheduling-1" })
        QTest::newRow(thread) << QByteArray("h1:7:" + QByteArray(thread))
                              << QStringLiteral("h1 · pid 7 · thread %1").arg(QLatin1StringView(thread))
                              << QByteArrayList { "host", "pid", "thread" };
    QTest::newRow("uuid1") << QByteArray("c232ab00-9414-11ec-b3c8-9e6bdeced846")
                           << QStringLiteral("node 9e:6b:de:ce:d8:46") << QByteArrayList { "created_at", "node" };
    QTest::newRow("json") << QByteArray("{\"host\":\"h\",\"pid\":12,\"secret\":\"s\"}") << QStringLiteral("h · pid 12")
                          << QByteArrayList { "host", "pid" };
    QTest::newRow("shedlock") << QByteArray("ADDED:2024-05-01T10:00:00.123Z@node-1") << QStringLiteral("node-1")
                              << QByteArrayList { "host", "created_at" };
    QTest::newRow("no json") << QByteArray("{host}") << QString() << QByteArrayList();
}

void TestPlainFamily::ownerHints()
{
    QFETCH(QByteArray, token);
    QFETCH(QString, text);
    QFETCH(QByteArrayList, names);
    const QList<OwnerHint> hints = PlainFamily().ownerHints(token);
    QByteArrayList got;
    for (const OwnerHint& hint : hints)
        got.append(hint.name);
    QCOMPARE(got, names);
    QCOMPARE(ownerText(hints), text);
    if (names.contains("created_at") && names.contains("node"))
        QCOMPARE(hints.first().value, QStringLiteral("2022-02-22T19:22:22.000Z"));
}

void TestPlainFamily::aThreadBelongsToItsProgram()
{
    const OwnerHint thread { "thread", QStringLiteral("31"), "" };
    const OwnerHint program { "uuid", QStringLiteral("7f2c9a10-3b54-4c8e-9d17-52a0b1f4e6c3"), "" };
    const OwnerHint host { "host", QStringLiteral("build-7"), "" };
    QCOMPARE(ownerText({ program, thread }), QStringLiteral("7f2c9a10 · thread 31"));
    QCOMPARE(ownerText({ program, host, thread }), QStringLiteral("build-7 · thread 31"));
    QCOMPARE(ownerText({ program }), QString());
}

void TestPlainFamily::releases_data()
{
    QTest::addColumn<QList<QByteArray>>("setUp");
    QTest::addColumn<QByteArray>("expected");
    QTest::addColumn<QByteArray>("any");
    QTest::addColumn<QByteArrayList>("answer");
    QTest::addColumn<bool>("staysThere");
    const QList<QByteArray> held { "SET", "k", "mine", "PX", "60000" };
    QTest::newRow("released") << held << QByteArray("mine") << QByteArray("0") << QByteArrayList { "released", "mine" }
                              << false;
    QTest::newRow("changed") << held << QByteArray("other") << QByteArray("0") << QByteArrayList { "changed", "mine" }
                             << true;
    QTest::newRow("any") << held << QByteArray("other") << QByteArray("1") << QByteArrayList { "released", "mine" }
                         << false;
    QTest::newRow("gone") << QList<QByteArray> { "DEL", "k" } << QByteArray("mine") << QByteArray("0")
                          << QByteArrayList { "gone" } << false;
    QTest::newRow("type") << QList<QByteArray> { "HSET", "k", "f", "1" } << QByteArray("mine") << QByteArray("1")
                          << QByteArrayList { "type", "hash" } << true;
    QTest::newRow("empty token") << QList<QByteArray> { "SET", "k", "" } << QByteArray() << QByteArray("0")
                                 << QByteArrayList { "released", "" } << false;
    const QByteArray binary("\0\xff\r\n", 4);
    QTest::newRow("binary") << QList<QByteArray> { "SET", "k", binary } << binary << QByteArray("0")
                            << QByteArrayList { "released", binary } << false;
    const QByteArray huge(100'000, 'x');
    QTest::newRow("huge") << QList<QByteArray> { "SET", "k", huge } << QByteArray() << QByteArray("1")
                          << QByteArrayList { "released", huge.left(maximumTokenBytes + 1) } << false;
}

void TestPlainFamily::releases()
{
    QFETCH(QList<QByteArray>, setUp);
    QFETCH(QByteArray, expected);
    QFETCH(QByteArray, any);
    QFETCH(QByteArrayList, answer);
    QFETCH(bool, staysThere);
    auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    BlockingClient client((*server)->socketPath());
    client.run(setUp);
    const PlainFamily plain;
    const QList<QByteArray> call { "EVAL", plain.releaseRecipe().luaSource, "1", "k", expected, any };
    const auto reply = client.run(call + plain.releaseArguments("k"));
    QCOMPARE(reply.type, '*');
    QByteArrayList got;
    for (const auto& item : reply.items)
        got.append(item.text);
    QCOMPARE(got, answer);
    QCOMPARE(client.run({ "EXISTS", "k" }).number, qint64(staysThere));
}

void TestPlainFamily::registryKnowsIt()
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const FamilyId id = registry.byName("plain");
    QVERIFY(id != FamilyId::None);
    QCOMPARE(registry.name(id), QLatin1StringView("plain"));
    QVERIFY(registry.byName("unknown") == FamilyId::None);
    QVERIFY(registry.names().contains("plain"));
    QVERIFY(registry.recognise({ "any", "x", 1000, true }).id == id);
    QVERIFY(registry.recognise({ "any", "x", 1000, false }).id == FamilyId::None);
}

void TestPlainFamily::theTtlOfAnOwnerFieldIsTheHoldersTtl()
{
    KeySample sample;
    sample.key = "lock:job";
    sample.type = KeyType::Hash;
    sample.size = 1;
    sample.elements.push_back({ "owner", "7f9c2ba4e88f827d616045507605853e" });
    sample.elements.back().ttlMs = 60'000;
    const FamilyRegistry& registry = FamilyRegistry::builtIn();
    const LockReading reading = registry.family(registry.byName("plain-record")).read(sample);
    QCOMPARE(reading.holders.size(), size_t(1));
    QCOMPARE(reading.holders.front().ttlMs, 60'000);
}

QTEST_GUILESS_MAIN(TestPlainFamily)
#include "tst_plainfamily.moc"
