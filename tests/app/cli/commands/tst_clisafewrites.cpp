// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/randomtoken.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"

#include <QFile>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// Writes that are refused by default, what the refusal says to type instead, and that this works.
class CliSafeWritesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void productionStaysProductionByItsAddress();
    void ownLocksNeedNoArmingByTheAddress();
    void theEnvironmentOptionOverridesTheAddress();
    void yesDeletesNoDataThatCannotBeSaved();
    void yesDeletesNoDataWithoutDump();
    void yesDeletesNoDataWithoutRestore();
    void yesLetsNoDataExpire();
    void aScriptWritesNoStringBesideRedisson();
    void aPatternSparesBareTokens();
    void aBareTokenCanBeSelected_data();
    void aBareTokenCanBeSelected();
    void aTtlNeedsAUnit();
    void aHandBackNeedsATtl();
    void onlyATypedConfirmationHidesALaterHolder();
    void aChosenLibraryIsWoken();
    void aLaterHoldIsNotAnOwnLock();
    void aChosenLibraryIsWokenWithAnyToken();
    void aTraceThatMissedLocksIsNoPass();
    void aWatchGivesNoFalseReasonForPolling();

private:
    CliResult run(const QByteArray& words) { return m_cli->run(QString::fromUtf8(words).split(u' ')); }
    CliResult force(const QByteArray& words) { return run("force-release --yes --reason x --watch-after 0 " + words); }
    QByteArray ask(const QByteArray& words) { return m_cli->ask(words.split(' ')); }
    bool exists(const QByteArray& key) { return ask("EXISTS " + key) == "1"; }
    /// The exit code of a command on a terminal, if every question is answered with `answer`.
    int answering(const QByteArray& words, const QByteArray& answer);
    bool saveAsProduction()
    {
        return run("connections add orders --environment production --uri " + uri()).status == 0;
    }
    QByteArray uri() const { return m_cli->uri().toUtf8(); }

    std::unique_ptr<CliFixture> m_cli;
};

void CliSafeWritesTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"XDG_CONFIG_HOME"_s, m_cli->path(u"config"_s));
    ask("SET lock:a web-1:11 EX 600");
}

int CliSafeWritesTest::answering(const QByteArray& words, const QByteArray& answer)
{
    PseudoTerminal terminal(200, 50);
    const auto process = terminal.start(cliPath(), QString::fromUtf8(words).split(u' '), m_cli->environment());
    if (!terminal.waitFor("Type yes"))
        return -1;
    terminal.type(QByteArray(answer + '\n').repeated(3));
    return CliFixture::finish(*process).status;
}

void CliSafeWritesTest::productionStaysProductionByItsAddress()
{
    QVERIFY(saveAsProduction()); // and as read-only
    m_cli->setEnvironment(u"LOCKSCOPE_ENVIRONMENT"_s, u"staging"_s);
    const QByteArrayList commands { "force-release lock:a --any-token --yes --reason x", "restore 3 --yes",
        "extend lock:a --token web-1:11 --ttl 1h", "release lock:a --token web-1:11" };
    for (const QByteArray& command : commands) {
        const QByteArray before = ask("PEXPIRETIME lock:a");
        const CliResult refused = run(command);
        QCOMPARE(refused.status, 3);
        QVERIFY2(refused.err.contains("'orders'") && refused.err.contains("--arm"), refused.err.constData());
        QCOMPARE(ask("PEXPIRETIME lock:a"), before);

        const CliResult armed = run(command + " --arm");
        QVERIFY2(armed.status == 0, armed.err.constData());
        QVERIFY(ask("PEXPIRETIME lock:a") != before);
        QCOMPARE(run("audit --json").lines().last().value("environment"_L1).toString(), u"production"_s);
    }

    const CliResult stress = run("stress --duration 100ms --no-checks --arm --uri " + uri());
    QVERIFY2(stress.status == 2 && stress.err.contains("--uri sandbox:"), stress.err.constData());
    ask("SET lock:a web-1:11");
    QCOMPARE(force("lock:a --any-token --dry-run").status, 0);
    QCOMPARE(force("lock:a --any-token --arm --connection orders").status, 3);
}

void CliSafeWritesTest::ownLocksNeedNoArmingByTheAddress()
{
    QVERIFY(saveAsProduction());
    QVERIFY(!run("list").err.contains("production"));
    QCOMPARE(run("acquire lock:job --arm -- true").status, 0);
    for (const char* options : { "", " --token deploy" }) {
        const CliResult acquired = run("acquire lock:job --ttl 10m --json --arm"_ba + options);
        const QByteArray token = acquired.json().value("token"_L1).toString().toUtf8();
        QCOMPARE(run("extend lock:job --ttl 20m --reason x --token " + token).status, 0);
        QCOMPARE(run("release lock:job --token " + token).status, 0);
        QCOMPARE(run("release lock:job --token " + token).status, 1);
    }
}

void CliSafeWritesTest::theEnvironmentOptionOverridesTheAddress()
{
    QVERIFY(saveAsProduction());
    QCOMPARE(run("extend lock:a --token web-1:11 --ttl 1h --environment staging").status, 0);
    QCOMPARE(force("lock:a --any-token --environment staging").status, 0);
    QCOMPARE(run("stress --sections 1 --clients 1 --no-checks --environment staging --uri " + uri()).status, 0);

    // The refusal comes before any connection.
    QCOMPARE(run("connections add local --environment production --uri redis://LOCALHOST:1").status, 0);
    QVERIFY(force("lock:a --any-token -h 127.0.0.1 -p 1 -n 3").err.contains("'local'"));
}

void CliSafeWritesTest::yesDeletesNoDataThatCannotBeSaved()
{
    QByteArray document;
    while (document.size() < 130'000)
        document += randomToken();
    for (const QByteArray& key : { "report:1"_ba, "report:2"_ba })
        m_cli->ask({ "SET", key, document });

    QCOMPARE(force("report:1 --any-token --dry-run").status, 1);
    const CliResult refused = force("report:1 lock:a --any-token");
    QVERIFY2(refused.status == 1 && refused.out.contains("families --mark KEY lock"), refused.out.constData());
    QVERIFY(exists("report:1") && !exists("lock:a"));

    for (int i = 0; i < 9; ++i)
        m_cli->ask({ "SET", "lock:doc:" + QByteArray::number(i), document, "EX", "600" });
    QCOMPARE(force("--match lock:doc:* --possible").status, 1);
    QCOMPARE(ask("DBSIZE"), "11");

    QCOMPARE(answering("force-release report:1 --any-token --reason x", "yes"), 0);
    QCOMPARE(run("families --mark report:2 lock").status, 0);
    QCOMPARE(force("report:2 --any-token").status, 0);
    QVERIFY(!exists("report:1") && !exists("report:2"));
}

void CliSafeWritesTest::yesDeletesNoDataWithoutDump()
{
    const QByteArray document = R"({"currency":"EUR"})";
    ask("MSET report:1 " + document + " report:2 " + document);
    ask("ACL SETUSER default -dump");
    for (const char* options : { "", " --dry-run", " --act take-over --ttl 1m" }) {
        const CliResult refused = force("report:1 --any-token"_ba + options);
        QVERIFY2(refused.status == 1 && refused.out.contains("DUMP") && refused.out.contains("--mark"),
            refused.out.constData());
        QCOMPARE(ask("GET report:1"), document);
    }
    for (const char* act : { "add-ttl --ttl 1m", "shorten --ttl 1m", "hand-back --new-token zz --ttl never" }) {
        const CliResult refused = force("report:1 --expect-token " + document + " --act " + act);
        QVERIFY2(
            refused.status == 1 && refused.out.contains("DUMP"), QByteArray(refused.out + refused.err).constData());
        QCOMPARE(ask("GET report:1"), document);
        QCOMPARE(ask("PTTL report:1"), "-1");
    }
    QCOMPARE(force("report:1 lock:a --any-token").status, 1);
    QVERIFY(exists("report:1") && !exists("lock:a"));

    QCOMPARE(answering("force-release report:1 --any-token --reason x", "yes"), 0);
    QCOMPARE(run("families --mark report:2 lock").status, 0);
    QCOMPARE(force("report:2 --any-token").status, 0);
    QCOMPARE(ask("DBSIZE"), "0");
}

void CliSafeWritesTest::yesDeletesNoDataWithoutRestore()
{
    const QByteArray document = R"({"currency":"EUR"})";
    ask("SET report:1 " + document);
    // Without ACL DRYRUN, a script asks for the permission.
    for (const char* rule : { "-restore", "-acl|dryrun", "-acl" }) {
        QCOMPARE(ask("ACL SETUSER default "_ba + rule), "OK");
        const CliResult refused = force("report:1 --any-token");
        QVERIFY2(refused.status == 1 && refused.out.contains("RESTORE") && refused.out.contains("--mark"),
            QByteArray(rule + refused.out + refused.err).constData());
        QCOMPARE(ask("GET report:1"), document);
    }
    QCOMPARE(force("lock:a --any-token").status, 0);
}

void CliSafeWritesTest::yesLetsNoDataExpire()
{
    const QByteArray document = R"({"currency":"EUR"})";
    ask("SET report:1 " + document);
    ask("SET report:2 " + document + " EX 9000");
    for (const char* change : { "report:1 --act add-ttl", "report:2 --act shorten" }) {
        const CliResult refused = force(change + " --any-token --ttl 1m"_ba);
        QVERIFY2(refused.status == 1 && refused.out.contains("after it expires") && refused.out.contains("--mark"),
            QByteArray(refused.out + refused.err).constData());
    }
    QCOMPARE(ask("TTL report:1"), "-1");
    QVERIFY(ask("TTL report:2").toInt() > 60);

    QCOMPARE(run("families --mark report:1 lock").status, 0);
    QCOMPARE(force("report:1 --act add-ttl --any-token --ttl 1m").status, 0);
}

void CliSafeWritesTest::aScriptWritesNoStringBesideRedisson()
{
    m_cli->ask({ "SCRIPT", "LOAD",
        "if ((redis.call('exists', KEYS[1]) == 0) or (redis.call('hexists', KEYS[1], ARGV[2]) == 1)) then "
        "redis.call('hincrby', KEYS[1], ARGV[2], 1); redis.call('pexpire', KEYS[1], ARGV[1]); return nil; end; "
        "return redis.call('pttl', KEYS[1]);" });
    for (const char* options : { "", " --json", " --quiet", " --wait 1s" }) {
        const CliResult refused = run("acquire lock:b --ttl 2h"_ba + options);
        QVERIFY2(refused.status != 0 && refused.err.contains("--family"), refused.err.constData());
        QVERIFY(!exists("lock:b"));
    }

    const CliResult job = run("acquire lock:job -- true");
    QVERIFY2(job.status == 0 && job.err.contains("Redisson"), job.err.constData());
    QCOMPARE(run("acquire lock:b --family redisson").status, 0);
    QCOMPARE(run("acquire lock:c --family plain").status, 0);
    QCOMPARE(ask("TYPE lock:b") + ask("TYPE lock:c"), "hashstring"_ba);
}

void CliSafeWritesTest::aPatternSparesBareTokens()
{
    for (const char* key : { "sessionid:7", "authtoken:7", "download:7", "lock:job:7", "importing:7", "marked:7" })
        m_cli->ask({ "SET", key, randomToken().first(32), "EX", "240" });
    ask("SET orders:7 worker-3:4242 EX 240");
    QCOMPARE(run("families --mark marked:7 lock").status, 0);
    QVERIFY(run("list --match *:7").out.contains("sessionid:7"));

    QCOMPARE(force("--match *:7 --dry-run").status, 1);
    const CliResult result = force("--match *:7 --quiet");
    QCOMPARE(result.status, 1);
    QVERIFY2(result.err.contains("authtoken:7, download:7, sessionid:7") && result.err.contains("--possible"),
        result.err.constData());
    QCOMPARE(ask("DBSIZE"), "4");
    QVERIFY(exists("sessionid:7") && exists("authtoken:7") && exists("download:7"));
}

void CliSafeWritesTest::aBareTokenCanBeSelected_data()
{
    QTest::addColumn<bool>("isReleased");
    for (const char* selection :
        { "--match *:7 --possible", "--match sess*", "--filter key:sess*", "--filter key:=sessionid:7",
            "--filter token:7f9c2ba4", "--filter 7f9c2ba4e88f827d616045507605853e", "sessionid:7 --any-token" })
        QTest::newRow(selection) << true;
    for (const char* selection : { "--match ?essionid:*", "--match other:* --match *:7", "--filter key:sessionid",
             "--filter :7", "--match *:7 --filter holder:=*" })
        QTest::newRow(selection) << false;
}

void CliSafeWritesTest::aBareTokenCanBeSelected()
{
    QFETCH(const bool, isReleased);
    ask("SET sessionid:7 7f9c2ba4e88f827d616045507605853e EX 240");
    const CliResult result = force(QTest::currentDataTag());
    QVERIFY2(result.status == (isReleased ? 0 : 1), result.err.constData());
    QCOMPARE(exists("sessionid:7"), !isReleased);
}

void CliSafeWritesTest::aTtlNeedsAUnit()
{
    for (const QByteArray& command : { "force-release lock:a --any-token --yes --reason x --act shorten"_ba,
             "extend lock:a --token web-1:11"_ba, "acquire lock:b"_ba }) {
        const CliResult refused = run(command + " --ttl 600");
        QCOMPARE(refused.status, 2);
        QVERIFY2(refused.err.contains("--ttl 600s") && refused.err.contains("--ttl 600ms"), refused.err.constData());
        for (const char* bare : { "86400", "6e2", "1000", "18000", "18e3", "3600000" })
            QVERIFY2(run(command + " --ttl " + bare).err.contains("needs a unit"), bare);
        QVERIFY(exists("lock:a") && !exists("lock:b"));
        QCOMPARE(run(command + " --ttl 500s").status, 0);
    }
    QCOMPARE(run("acquire lock:c --ttl 600500ms").status, 0);
    QCOMPARE(run("acquire lock:d --ttl 60500 -- true").status, 0);
    QVERIFY(run("acquire lock:e --ttl 99 --quiet -- true").err.contains("means 99 milliseconds"));
}

void CliSafeWritesTest::aHandBackNeedsATtl()
{
    const QByteArray handBack = "lock:a --act hand-back --expect-token web-1:11 --new-token web-2:22";
    const CliResult refused = force(handBack);
    QVERIFY2(refused.status == 2 && refused.err.contains("--ttl never"), refused.err.constData());
    QCOMPARE(force("lock:a --any-token --act take-over --ttl never").status, 2);
    QCOMPARE(ask("GET lock:a"), "web-1:11");

    QCOMPARE(force(handBack + " --ttl never").status, 0);
    QCOMPARE(ask("GET lock:a") + ask("TTL lock:a"), "web-2:22-1"_ba);
}

void CliSafeWritesTest::onlyATypedConfirmationHidesALaterHolder()
{
    ask("SET lock:b web-1:11 EX 600");
    QCOMPARE(force("lock:a lock:b --any-token").status, 0);
    ask("SET lock:a web-2:22 EX 600");
    QCOMPARE(force("lock:a --any-token").status, 0);

    const CliResult refused = run("restore 1 --yes");
    QVERIFY2(refused.status == 3 && refused.out.contains("without --yes"), refused.out.constData());
    QCOMPARE(run("restore 1 --yes --dry-run").status, 3);
    QCOMPARE(answering("restore 1 --batch", "yes"), 1);
    QVERIFY(!exists("lock:a") && exists("lock:b"));

    QCOMPARE(answering("restore 1", "no"), 1);
    QCOMPARE(answering("restore 1", "yes"), 0);
    QCOMPARE(ask("GET lock:a"), "web-1:11");
}

void CliSafeWritesTest::aChosenLibraryIsWoken()
{
    BlockingClient waiter(m_cli->server().socketPath());
    waiter.run({ "SUBSCRIBE", "lock-channel" });
    QCOMPARE(force("lock:a --any-token --family spring-integration").status, 0);
    ask("PUBLISH lock-channel nothing");
    QCOMPARE(waiter.read().items.value(2).text, "lock:a");
}

void CliSafeWritesTest::aLaterHoldIsNotAnOwnLock()
{
    QVERIFY(saveAsProduction());
    for (const auto& [ours, theirs] : { std::pair("1234"_ba, "5678"_ba), std::pair("deploy"_ba, "deploy"_ba) }) {
        const QByteArray key = "lock:" + ours;
        QCOMPARE(run("acquire " + key + " --arm --ttl 1h --token " + ours).status, 0);
        ask("SET " + key + " " + theirs + " EX 600");
        QCOMPARE(run("extend " + key + " --ttl 1h --token " + theirs).status, 3);
        QCOMPARE(run("release " + key + " --token " + theirs).status, 3);
        QVERIFY(exists(key));
    }
}

void CliSafeWritesTest::aChosenLibraryIsWokenWithAnyToken()
{
    BlockingClient waiter(m_cli->server().socketPath());
    waiter.run({ "SUBSCRIBE", "orders-channel" });
    QCOMPARE(run("acquire orders:unchosen --token deploy -- true").status, 0);
    QCOMPARE(run("acquire orders:token --family spring-integration --token deploy -- true").status, 0);
    QCOMPARE(run("acquire orders:fence --family spring-integration --fence -- true").status, 0);
    QCOMPARE(run("acquire orders:steps --family spring-integration --token deploy").status, 0);
    QCOMPARE(run("release orders:steps --family spring-integration --token deploy").status, 0);

    ask("PUBLISH orders-channel nothing");
    for (const char* message : { "orders:token", "orders:fence", "orders:steps", "nothing" })
        QCOMPARE(waiter.read().items.value(2).text, message);
}

void CliSafeWritesTest::aTraceThatMissedLocksIsNoPass()
{
    QFile capture(m_cli->path(u"capture"_s));
    QVERIFY(capture.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
    const QByteArray analyze = "trace --fail-on-findings --in " + capture.fileName().toUtf8();
    capture.write("OK\n1767225600.000001 [0 10.0.0.1:5000] \"set\" \"lock:b\" \"t\" \"nx\" \"px\" \"30000\"\n");
    QCOMPARE(run(analyze).status, 0);
    capture.write("Error: Server closed the connection\n");
    QCOMPARE(run(analyze).status, 1);

    ask("ACL SETUSER default -scan");
    const CliResult traced = run("trace --yes --force --duration 1s --fail-on-findings");
    QVERIFY2(traced.status == 1 && traced.err.contains("inconclusive"), traced.err.constData());
}

void CliSafeWritesTest::aWatchGivesNoFalseReasonForPolling()
{
    ask("CONFIG SET notify-keyspace-events KA");
    ask("CONFIG SET maxmemory 10mb");
    const auto watch = m_cli->startWithProgress({ u"watch"_s });
    QVERIFY(CliFixture::waitUntilWatching(*watch));
    ask("CONFIG SET maxmemory 0");
    QTRY_VERIFY_WITH_TIMEOUT(ask("PUBSUB NUMPAT") != "0", 60'000);
    QVERIFY(CliFixture::waitUntilWatching(*watch));

    watch->terminate();
    const QByteArray notes = CliFixture::finish(*watch).err;
    QVERIFY2(notes.contains("free again") && !notes.contains("sends no keyspace events"), notes.constData());
}

QTEST_GUILESS_MAIN(CliSafeWritesTest)
#include "tst_clisafewrites.moc"
