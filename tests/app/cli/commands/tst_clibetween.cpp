// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/commandproxy.h"
#include "support/messagetexts.h"
#include "support/testsupport.h"

#include <QJsonArray>
#include <QRegularExpression>

using namespace lockscope;

/// The program through a proxy that does not pass on everything, and a balancer.
class CliBetweenTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void whatNeedsNoNameGoesOnWithoutIt();
    void aLockThatCouldNotBeGivenBackIsNotTaken();
    void aReleaseThatCannotBeSentIsLeftToTheTtl();
    void aSubscriptionThatIsCutIsGivenUp();
    void withoutScanTheWatchSaysThatItSeesNothing();
    void withoutScanADiagnosisReadsTheNamedKey_data();
    void withoutScanADiagnosisReadsTheNamedKey();
    void withoutMemoryAReleaseCanBeUndone();
    void aReleaseOfAnotherHoldCanBeUndone();
    void withoutACountLocksAreShownAllTheSame();
    void aListNeedsNoCommandThatOnlyHelps_data();
    void aListNeedsNoCommandThatOnlyHelps();
    void anActNeedsNoCommandThatOnlyHelps_data();
    void anActNeedsNoCommandThatOnlyHelps();
    void aCommandThatIsNeededIsNamed_data();
    void aCommandThatIsNeededIsNamed();
    void aListIsNotOfTheDataOfTwoMasters();
    void aListOfOneServerOfSeveralIsNotComplete();
    void aLockOnAnotherServerIsNotCalledFree();

private:
    [[nodiscard]] CliResult run(const QString& words)
    {
        return m_cli->run(QStringList { QStringLiteral("--uri"), m_proxy->uri() } + words.split(QLatin1Char(' ')));
    }

    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<CommandProxy> m_proxy;
};

void CliBetweenTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_proxy = std::make_unique<CommandProxy>(QStringList { m_cli->server().socketPath() });
    m_cli->ask({ "SET", "lock:a", "t", "PX", "600000" });
}

void CliBetweenTest::whatNeedsNoNameGoesOnWithoutIt()
{
    m_proxy->closeAt("CLIENT");
    const CliResult released = run(QStringLiteral("force-release lock:a --expect-token t --reason x --yes"));
    QVERIFY2(released.status == 0, released.err.constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
}

void CliBetweenTest::aLockThatCouldNotBeGivenBackIsNotTaken()
{
    m_proxy->closeAt("EVALSHA");
    m_proxy->closeAt("EVAL");
    const CliResult refused = run(QStringLiteral("acquire lock:b -- true"));
    QCOMPARE(refused.status, 3);
    QVERIFY2(refused.err.contains("the lock was not acquired"), refused.err.constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:b" }), QByteArray("0"));
    QVERIFY(m_proxy->seen("EVALSHA") + m_proxy->seen("EVAL") <= 4);
}

void CliBetweenTest::aReleaseThatCannotBeSentIsLeftToTheTtl()
{
    const auto process = m_cli->start({ QStringLiteral("--uri"), m_proxy->uri(), QStringLiteral("acquire"),
        QStringLiteral("lock:b"), QStringLiteral("--ttl"), QStringLiteral("600s"), QStringLiteral("--"),
        QStringLiteral("sh"), QStringLiteral("-c"), QStringLiteral("read line; exit 7") });
    QTRY_COMPARE_WITH_TIMEOUT(m_cli->ask({ "EXISTS", "lock:b" }), QByteArray("1"), 10'000);
    // Whoever takes a lock has sent scripts already, to see whether he may.
    const auto scripts = [this] { return m_proxy->seen("EVALSHA") + m_proxy->seen("EVAL"); };
    const int before = scripts();
    m_proxy->closeAt("EVALSHA");
    m_proxy->closeAt("EVAL");
    process->write("go on\n");
    const CliResult result = CliFixture::finish(*process);
    QCOMPARE(result.status, 7);
    QVERIFY2(result.err.contains("release is unconfirmed"), result.err.constData());
    QVERIFY(result.err.contains(m_cli->ask({ "GET", "lock:b" })));
    const QByteArray sent = QByteArray::number(scripts() - before);
    QVERIFY2(sent.toInt() <= 4, sent.constData());
}

void CliBetweenTest::aSubscriptionThatIsCutIsGivenUp()
{
    m_proxy->closeAt("PSUBSCRIBE");
    m_proxy->closeAt("SUBSCRIBE");
    const auto watch = m_cli->start({ QStringLiteral("--uri"), m_proxy->uri(), QStringLiteral("watch") });
    QByteArray err;
    const auto isTold = [&] { return (err += watch->readAllStandardError()).contains("polling"); };
    QTRY_VERIFY2_WITH_TIMEOUT(isTold(), err.constData(), 20'000);
    QVERIFY2(err.contains(textOfTrouble(Trouble::ClosedAtCommand, "PSUBSCRIBE")), err.constData());
    QVERIFY(!err.contains("sends no keyspace events"));
    const int seen = m_proxy->seen("PSUBSCRIBE") + m_proxy->seen("SUBSCRIBE");
    QVERIFY(seen <= 6);
    // Passes go on, and nobody subscribes any more.
    const int passes = m_proxy->seen("SCAN");
    QTRY_VERIFY_WITH_TIMEOUT(m_proxy->seen("SCAN") > passes + 4, 20'000);
    QCOMPARE(m_proxy->seen("PSUBSCRIBE") + m_proxy->seen("SUBSCRIBE"), seen);
    watch->terminate();
    (void)CliFixture::finish(*watch);
}

void CliBetweenTest::withoutScanTheWatchSaysThatItSeesNothing()
{
    m_proxy->refuse("SCAN", "ERR unsupported command 'SCAN'");
    const CliResult watch = run(QStringLiteral("watch --duration 2"));
    QVERIFY(watch.status != 0);
    QVERIFY2(watch.err.count(textOfTrouble(Trouble::CommandMissing, "SCAN")) == 1, watch.err.constData());
    QVERIFY2(watch.err.contains("show KEY"), watch.err.constData());
    QCOMPARE(m_proxy->seen("SCAN"), 1);
    const CliResult list = run(QStringLiteral("list --json"));
    QVERIFY2(list.err.contains("\"trouble\":\"command_missing\""), list.err.constData());
}

void CliBetweenTest::withoutScanADiagnosisReadsTheNamedKey_data()
{
    QTest::addColumn<QString>("key");
    QTest::addColumn<bool>("closes");
    QTest::addColumn<int>("locks");
    QTest::addColumn<bool>("namesScan");
    QTest::newRow("refused") << QStringLiteral("lock:a") << false << 1 << false;
    QTest::newRow("closed") << QStringLiteral("lock:a") << true << 1 << false;
    QTest::newRow("a key that may be a name") << QStringLiteral("invoice") << false << 1 << true;
    QTest::newRow("no such key") << QStringLiteral("report") << false << 0 << true;
}

void CliBetweenTest::withoutScanADiagnosisReadsTheNamedKey()
{
    QFETCH(QString, key);
    QFETCH(bool, closes);
    QFETCH(int, locks);
    QFETCH(bool, namesScan);
    m_cli->ask({ "SET", "invoice", "t", "PX", "600000" });
    if (closes)
        m_proxy->closeAt("SCAN");
    else
        m_proxy->refuse("SCAN", "ERR unsupported command 'SCAN'");

    const CliResult diagnosis = run(QStringLiteral("diagnose --no-trace --duration 4s --json ") + key);
    QVERIFY2(diagnosis.status == 0, diagnosis.err.constData());
    QCOMPARE(diagnosis.json().value(u"lock_count").toInt(), locks);
    QVERIFY2(diagnosis.out.contains("SCAN") == namesScan, diagnosis.out.constData());
}

void CliBetweenTest::withoutMemoryAReleaseCanBeUndone()
{
    m_proxy->refuse("MEMORY", "ERR unknown command 'MEMORY'");
    const QByteArray thread = "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:61";
    m_cli->ask({ "HSET", "lock:hash", thread, "1" });
    m_cli->ask({ "PEXPIRE", "lock:hash", "600000" });
    for (const QByteArray& key : QByteArrayList { "lock:a", "lock:hash" }) {
        const CliResult released
            = run(QStringLiteral("force-release %1 --any-token --reason x --yes").arg(QString::fromLatin1(key)));
        QCOMPARE(m_cli->ask({ "EXISTS", key }), QByteArray("0"));
        static const QRegularExpression advice(QStringLiteral("restore \\d+"));
        const QString restore = advice.match(QString::fromUtf8(released.out + released.err)).captured();
        const CliResult restored = run(restore + QStringLiteral(" --reason x --yes"));
        QVERIFY2(m_cli->ask({ "EXISTS", key }) == "1", restored.err.constData());
    }

    // A large value is still not dumped.
    m_cli->ask({ "SET", "lock:a", QByteArray(100'000, 't'), "PX", "600000" });
    const int dumps = m_proxy->seen("DUMP");
    const CliResult large = run(QStringLiteral("force-release lock:a --any-token --reason x --yes"));
    QVERIFY2(QByteArray(large.out + large.err).contains("too large"), large.err.constData());
    QCOMPARE(m_proxy->seen("DUMP"), dumps);
}

void CliBetweenTest::aReleaseOfAnotherHoldCanBeUndone()
{
    for (const char* command : { "TIME", "MEMORY", "HPTTL", "INFO", "OBJECT" })
        m_proxy->closeAt(command);
    const QByteArray thread = "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:61";
    m_cli->ask({ "HSET", "lock:hash", thread, "1" });
    m_cli->ask({ "PEXPIRE", "lock:hash", "600000" });

    for (const auto& [key, token] : { std::pair<QByteArray, QByteArray>("lock:a", "t"), { "lock:hash", thread } }) {
        const CliResult released = run(QString::fromLatin1("release " + key + " --json --token " + token));
        QCOMPARE(m_cli->ask({ "EXISTS", key }), QByteArray("0"));
        const CliResult restored
            = run(QStringLiteral("restore %1 --reason x --yes").arg(released.json().value(u"audit_id").toInt()));
        QVERIFY2(
            m_cli->ask({ "EXISTS", key }) == "1", QByteArray(released.err + restored.out + restored.err).constData());
    }
}

void CliBetweenTest::withoutACountLocksAreShownAllTheSame()
{
    m_proxy->refuse("DBSIZE", "ERR unsupported command 'DBSIZE'");
    const CliResult watch = run(QStringLiteral("watch --duration 2"));
    QCOMPARE(watch.status, 0);
    QVERIFY2(watch.out.contains("lock:a"), watch.err.constData());
    QVERIFY(run(QStringLiteral("list")).out.contains("lock:a"));
}

void CliBetweenTest::aListNeedsNoCommandThatOnlyHelps_data()
{
    QTest::addColumn<QByteArray>("command");
    for (const char* command : { "TIME", "SCRIPT", "INFO", "DBSIZE" })
        QTest::newRow(command) << QByteArray(command);
}

/// A proxy may answer what it does not know by closing the connection.
void CliBetweenTest::aListNeedsNoCommandThatOnlyHelps()
{
    QFETCH(QByteArray, command);
    m_proxy->closeAt(command);
    const CliResult listed = run(QStringLiteral("list"));
    QVERIFY2(listed.status == 0 && listed.out.contains("lock:a"), listed.err.constData());
    QVERIFY(m_proxy->seen(command) <= 3);
}

void CliBetweenTest::anActNeedsNoCommandThatOnlyHelps_data()
{
    QTest::addColumn<QByteArrayList>("commands");
    for (const char* command : { "TIME", "SCRIPT", "CLIENT", "INFO", "OBJECT", "MEMORY" })
        QTest::newRow(command) << QByteArrayList { command };
    QTest::newRow("all") << QByteArrayList { "TIME", "SCRIPT", "CLIENT", "INFO", "OBJECT", "MEMORY", "ACL" };
}

void CliBetweenTest::anActNeedsNoCommandThatOnlyHelps()
{
    QFETCH(QByteArrayList, commands);
    for (const QByteArray& command : commands)
        m_proxy->closeAt(command);
    for (const char* act :
        { "show lock:a", "acquire lock:b --token mine --ttl 60s", "extend lock:b --token mine --ttl 60s",
            "release lock:b --token mine", "force-release lock:a --expect-token t --reason x --yes" }) {
        const CliResult done = run(QString::fromLatin1(act));
        const QByteArray told = act + (": " + done.err);
        QVERIFY2(done.status == 0, told.constData());
    }
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a", "lock:b" }), QByteArray("0"));
}

void CliBetweenTest::aCommandThatIsNeededIsNamed_data()
{
    QTest::addColumn<QByteArrayList>("commands");
    QTest::addColumn<QString>("act");
    const QByteArrayList scripts { "EVALSHA", "EVAL" };
    QTest::newRow("show") << QByteArrayList { "TYPE" } << QStringLiteral("show lock:a");
    QTest::newRow("extend") << scripts << QStringLiteral("extend lock:a --token t --ttl 60s");
    QTest::newRow("release") << scripts << QStringLiteral("release lock:a --token t");
    QTest::newRow("force-release") << scripts
                                   << QStringLiteral("force-release lock:a --expect-token t --reason x --yes");
}

void CliBetweenTest::aCommandThatIsNeededIsNamed()
{
    QFETCH(QByteArrayList, commands);
    QFETCH(QString, act);
    for (const QByteArray& command : commands)
        m_proxy->closeAt(command);
    const CliResult refused = run(act);
    QVERIFY(refused.status != 0);
    const QByteArray told = refused.out + refused.err;
    QVERIFY2(told.contains(textOfTrouble(Trouble::ClosedAtCommand, commands.first())), told.constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("1"));
}

/// A failover in the middle of a pass.
void CliBetweenTest::aListIsNotOfTheDataOfTwoMasters()
{
    SandboxServer::Options options;
    options.tcp = true;
    options.arguments = { QStringLiteral("--repl-diskless-sync-delay"), QStringLiteral("0") };
    const Result<std::unique_ptr<SandboxServer>> master = SandboxServer::start(options);
    VERIFY_RESULT(master);
    m_cli->ask({ "EVAL", "for i = 1, 20000 do redis.call('SET', 'lock:old' .. i, 't', 'PX', 600000) end", "0" });
    const auto list = m_cli->start({ QStringLiteral("--uri"), m_proxy->uri(), QStringLiteral("list"),
        QStringLiteral("--json"), QStringLiteral("--pace"), QStringLiteral("gentle") });
    QTRY_VERIFY_WITH_TIMEOUT(m_proxy->seen("SCAN") > 1, 10'000);
    m_cli->ask({ "REPLICAOF", "127.0.0.1", QByteArray::number((*master)->port()) });
    const CliResult listed = CliFixture::finish(*list);
    const bool isComplete
        = listed.json().value(QLatin1StringView("server")).toObject().value(QLatin1StringView("complete")).toBool();
    QVERIFY2(!isComplete || !listed.out.contains("lock:old"), listed.err.constData());
}

void CliBetweenTest::aListOfOneServerOfSeveralIsNotComplete()
{
    const Result<std::unique_ptr<SandboxServer>> other = SandboxServer::start();
    VERIFY_RESULT(other);
    m_proxy = std::make_unique<CommandProxy>(QStringList { m_cli->server().socketPath(), (*other)->socketPath() });
    const CliResult list = run(QStringLiteral("list --json"));
    const QJsonObject server = list.json().value(QLatin1StringView("server")).toObject();
    QCOMPARE(server.value(QLatin1StringView("complete")).toBool(true), false);
    QCOMPARE(server.value(QLatin1StringView("troubles"))[0][QLatin1StringView("trouble")].toString(),
        QStringLiteral("several_servers"));
}

void CliBetweenTest::aLockOnAnotherServerIsNotCalledFree()
{
    const Result<std::unique_ptr<SandboxServer>> empty = SandboxServer::start();
    VERIFY_RESULT(empty);
    m_proxy = std::make_unique<CommandProxy>(QStringList { (*empty)->socketPath(), m_cli->server().socketPath() });
    const CliResult show = run(QStringLiteral("show lock:a"));
    QVERIFY2(show.err.contains(textOfTrouble(Trouble::SeveralServers)), show.err.constData());
    QVERIFY(!show.err.contains("not held"));
}

QTEST_GUILESS_MAIN(CliBetweenTest)
#include "tst_clibetween.moc"
