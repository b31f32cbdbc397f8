// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/messagetexts.h"
#include "support/testsupport.h"

#include <QJsonArray>
#include <QJsonValue>

using namespace lockscope;

/// What is listed as a lock, what only may be one, and that nothing is left out without a word.
class CliVerdictTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cachedValuesAreNoLocks();
    void possibleOnesAreCountedAndShownWithTheirDoubt();
    void identifiersNearTheirEndAreNoLocks();
    void aPatternBringsNoData();
    void aMarkedKeyIsWhatItIsSaidToBe();
    void aLockOfOurOwnIsListedWhateverItsToken();
    void keysThatMayNotBeReadAreSaid();
    void aValueThatMayNotBeReadIsSaid();
    void whoFindsNothingIsToldWhereToLook();

private:
    CliResult run(const QStringList& arguments) { return m_cli->run(arguments); }
    CliResult runAs(const QString& user, const QStringList& arguments);
    std::unique_ptr<CliFixture> m_cli;
};

static QStringList keysOf(const CliResult& result)
{
    QStringList keys;
    const QJsonArray locks = result.json().value(QLatin1StringView("locks")).toArray();
    for (const QJsonValue& lock : locks)
        keys += lock.toObject().value(QLatin1StringView("key")).toString();
    keys.sort();
    return keys;
}

static int numberOf(const CliResult& result, const char* field)
{
    return result.json().value(QLatin1StringView(field)).toInt(-1);
}

static bool isComplete(const CliResult& result)
{
    return result.json().value(QLatin1StringView("server")).toObject().value(QLatin1StringView("complete")).toBool();
}

static const QStringList list { QStringLiteral("list"), QStringLiteral("--json") };

void CliVerdictTest::initTestCase()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli->path(QStringLiteral("config")));
}

void CliVerdictTest::init() { m_cli->ask({ "FLUSHALL" }); }

/// The connection string of another user of the same server.
CliResult CliVerdictTest::runAs(const QString& user, const QStringList& arguments)
{
    const QString uri = QString(m_cli->uri()).replace(QStringLiteral("://"), QStringLiteral("://%1:pw@").arg(user));
    return m_cli->run(QStringList { QStringLiteral("--uri"), uri } + arguments);
}

void CliVerdictTest::cachedValuesAreNoLocks()
{
    m_cli->ask({ "SET", "app_cache:flags", "a:2:{s:1:\"a\";b:1;s:1:\"b\";b:0;}", "EX", "600" });
    m_cli->ask({ "SET", "app_cache:title", "s:5:\"hello\";", "EX", "600" });
    m_cli->ask({ "SET", "forecast:north", "{\"t\":21.5}", "EX", "600" });
    m_cli->ask({ "SET", "session:17", "{\"user\":17}", "EX", "1800" });
    m_cli->ask({ "SET", "visits", "4211" });
    m_cli->ask({ "SET", "app:lock:import", "aB3dE5fG7hJ9kL1m", "EX", "600" });
    const CliResult result = run(list);
    QCOMPARE(keysOf(result), QStringList { QStringLiteral("app:lock:import") });
    QCOMPARE(numberOf(result, "possible"), 0);
    QVERIFY(isComplete(result));
}

void CliVerdictTest::possibleOnesAreCountedAndShownWithTheirDoubt()
{
    m_cli->ask({ "SET", "lock:a", "worker-3", "EX", "60" });
    m_cli->ask({ "SET", "lock:settings", "{\"theme\":\"dark\"}", "EX", "600" });
    const CliResult few = run(list);
    QCOMPARE(keysOf(few), QStringList { QStringLiteral("lock:a") });
    QCOMPARE(numberOf(few, "possible"), 1);
    const CliResult all = run(list + QStringList { QStringLiteral("--possible") });
    QCOMPARE(keysOf(all), (QStringList { QStringLiteral("lock:a"), QStringLiteral("lock:settings") }));
    QCOMPARE(numberOf(all, "possible"), 1);
    const QJsonArray locks = all.json().value(QLatin1StringView("locks")).toArray();
    for (const QJsonValue& lock : locks) {
        const bool isDoubted = lock.toObject().value(QLatin1StringView("key")) == QLatin1StringView("lock:settings");
        QCOMPARE(!lock.toObject().value(QLatin1StringView("doubt")).toString().isEmpty(), isDoubted);
    }
    const CliResult text = run({ QStringLiteral("list") });
    QVERIFY2(text.err.contains("1 lock; 1 key"), text.err.constData());
    QVERIFY(!text.out.contains("lock:settings"));
    const CliResult more = run({ QStringLiteral("list"), QStringLiteral("--possible") });
    const QString doubt = run({ QStringLiteral("show"), QStringLiteral("lock:settings"), QStringLiteral("--json") })
                              .json()
                              .value(QLatin1StringView("doubt"))
                              .toString();
    QVERIFY2(statesFacts(doubt, { "value", "data" }), qPrintable(doubt));
    QVERIFY2(more.out.contains(doubt.toUtf8()), more.out.constData());
}

void CliVerdictTest::identifiersNearTheirEndAreNoLocks()
{
    const auto uuid
        = [](int i) -> QByteArray { return "b559c12e-f18a-4981-bb22-5460" + QByteArray::number(10000000 + i); };
    for (int i = 0; i < 40; ++i)
        m_cli->ask({ "SET", "basket:" + QByteArray::number(i), uuid(i), "EX", QByteArray::number(20 + i * 45) });
    m_cli->ask({ "SET", "nightly-report", uuid(99), "EX", "30" });
    const CliResult result = run(list);
    QCOMPARE(keysOf(result), QStringList { QStringLiteral("nightly-report") });
    QCOMPARE(numberOf(result, "possible"), 40);
}

void CliVerdictTest::aPatternBringsNoData()
{
    m_cli->ask({ "SET", "shop:page:7", "<html><body>Garden chairs</body></html>", "PX", "600000" });
    m_cli->ask({ "SET", "shop:visits", "4211" });
    m_cli->ask({ "SET", "shop:stock", "worker-3", "PX", "600000" });
    const CliResult result = run(list + QStringList { QStringLiteral("--match"), QStringLiteral("shop:*") });
    QCOMPARE(keysOf(result), QStringList { QStringLiteral("shop:stock") });
    QCOMPARE(numberOf(result, "possible"), 3);
}

void CliVerdictTest::aMarkedKeyIsWhatItIsSaidToBe()
{
    const auto mark = [this](const char* key, const char* word) {
        const CliResult result = run({ QStringLiteral("families"), QStringLiteral("--mark"), QString::fromLatin1(key),
            QString::fromLatin1(word) });
        QVERIFY2(result.status == 0, result.err.constData());
    };
    m_cli->ask({ "SET", "batch", "{\"step\":3}" });
    m_cli->ask({ "SET", "lock:old", "worker-3" });
    QCOMPARE(keysOf(run(list)), QStringList { QStringLiteral("lock:old") });
    mark("batch", "lock");
    mark("lock:old", "none");
    const CliResult result = run(list);
    QCOMPARE(keysOf(result), QStringList { QStringLiteral("batch") });
    const QJsonObject lock = result.json().value(QLatin1StringView("locks")).toArray().first().toObject();
    QVERIFY(!lock.value(QLatin1StringView("doubt")).toString().isEmpty());
    const CliResult shown = run({ QStringLiteral("show"), QStringLiteral("batch") });
    QVERIFY2(shown.out.contains("marked manually"), shown.out.constData());
    mark("batch", "forget");
    mark("lock:old", "forget");
    QCOMPARE(keysOf(run(list)), QStringList { QStringLiteral("lock:old") });
    const CliResult wrong = run({ QStringLiteral("families"), QStringLiteral("--mark"), QStringLiteral("batch") });
    QCOMPARE(wrong.status, 2);
}

void CliVerdictTest::aLockOfOurOwnIsListedWhateverItsToken()
{
    const CliResult taken = run({ QStringLiteral("acquire"), QStringLiteral("nightly"), QStringLiteral("--token"),
        QStringLiteral("{\"a\":1}"), QStringLiteral("--ttl"), QStringLiteral("3600s") });
    QVERIFY2(taken.status == 0, taken.err.constData());
    QCOMPARE(keysOf(run(list)), QStringList { QStringLiteral("nightly") });
    // Whatever else comes under that name is judged by itself.
    m_cli->ask({ "SET", "nightly", "{\"b\":2}", "PX", "3600000" });
    QCOMPARE(keysOf(run(list)), QStringList());
}

void CliVerdictTest::keysThatMayNotBeReadAreSaid()
{
    m_cli->ask({ "ACL", "SETUSER", "app", "reset", "on", ">pw", "~app:*", "+@all", "-@dangerous" });
    m_cli->ask({ "SET", "lock:import", "worker-3", "EX", "600" });
    const CliResult result = runAs(QStringLiteral("app"), list);
    QCOMPARE(numberOf(result, "unreadable"), 1);
    QCOMPARE(result.json().value(QLatin1StringView("unreadable_keys")).toArray().first().toString(),
        QStringLiteral("lock:import"));
    QVERIFY(!isComplete(result));
    const CliResult text = runAs(QStringLiteral("app"), { QStringLiteral("list") });
    QVERIFY2(text.err.contains("could not be read") && !text.err.contains("complete"), text.err.constData());
    QVERIFY2(text.err.contains("ACL SETUSER app '%R~lock:import'"), text.err.constData());
    // The line that it names is enough.
    m_cli->ask({ "ACL", "SETUSER", "app", "%R~lock:import" });
    QCOMPARE(keysOf(runAs(QStringLiteral("app"), list)), QStringList { QStringLiteral("lock:import") });
}

void CliVerdictTest::aValueThatMayNotBeReadIsSaid()
{
    m_cli->ask({ "ACL", "SETUSER", "app", "reset", "on", ">pw", "~*", "+@all", "-getrange" });
    m_cli->ask({ "SET", "report", "worker-3", "EX", "600" });
    const CliResult result = runAs(QStringLiteral("app"), { QStringLiteral("list") });
    QVERIFY2(result.err.contains("ACL SETUSER app '+getrange'"), result.err.constData());
}

void CliVerdictTest::whoFindsNothingIsToldWhereToLook()
{
    m_cli->ask({ "SET", "page", "<html></html>" });
    m_cli->ask({ "SELECT", "3" });
    m_cli->ask({ "SET", "lock:a", "worker-3" });
    m_cli->ask({ "SELECT", "0" });
    const CliResult text = run({ QStringLiteral("list") });
    QVERIFY2(text.err.contains("1 key scanned"), text.err.constData());
    QVERIFY2(statesFacts(text.err, { "databases", "3 (1 key)" }), text.err.constData());
    const QJsonArray elsewhere = run(list).json().value(QLatin1StringView("dbs_with_keys")).toArray();
    QCOMPARE(elsewhere.size(), 1);
    QCOMPARE(elsewhere.first().toObject().value(QLatin1StringView("db")).toInt(), 3);
}

QTEST_GUILESS_MAIN(CliVerdictTest)
#include "tst_cliverdict.moc"
