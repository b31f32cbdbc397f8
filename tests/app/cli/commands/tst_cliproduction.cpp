// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/pseudoterminal.h"
#include "support/testfiles.h"

#include <QJsonArray>
#include <QTcpServer>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// A server that is saved as production gets no write without --arm, however a command reaches it.
class CliProductionTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void ownWritesNeedArming();
    void aSocketAndAPortAreOneServer();
    void aSavedReplicaProtectsItsCluster();
    void aSavedSocketProtectsItsMaster();
    void aSavedSentinelIsNotAskedAboutAnUnwatchedServer();
    void notificationsNeedArming_data();
    void notificationsNeedArming();
    void everyCommandAcceptsArm();
    void theTerminalUiKnowsTheAddress();
    void aDamagedFileRefusesWrites_data();
    void aDamagedFileRefusesWrites();
    void aDamagedEntryOfAnotherServerRefusesNothing();
    void aSavedConnectionBecomesWritable();
    void aMisspelledEnvironmentStaysReadOnly();

private:
    static QStringList words(const QByteArray& line) { return QString::fromUtf8(line).split(u' '); }
    CliResult run(const QByteArray& line) { return m_cli->run(words(line)); }
    QByteArray ask(const QByteArray& line) { return m_cli->ask(line.split(' ')); }
    [[nodiscard]] QByteArray uri() const { return m_cli->uri().toUtf8(); }
    [[nodiscard]] QString file() const { return m_cli->path(u"config/lockscope/connections.json"_s); }
    bool sendsEvents() { return ask("CONFIG GET notify-keyspace-events").trimmed() != "notify-keyspace-events"; }

    std::unique_ptr<CliFixture> m_cli;
};

void CliProductionTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"XDG_CONFIG_HOME"_s, m_cli->path(u"config"_s));
    m_cli->ask({ "CONFIG", "SET", "notify-keyspace-events", "" });
    ask("SET lock:a web-1:11 EX 600");
    QCOMPARE(run("connections add orders --environment production --match lock:* --uri " + uri()).status, 0);
}

void CliProductionTest::ownWritesNeedArming()
{
    QCOMPARE(run("connections add unmarked --uri " + uri()).status, 0);
    for (const QByteArray& address : { ""_ba, QByteArray(" --uri " + uri()), " --connection unmarked"_ba }) {
        for (const QByteArray& command : { QByteArray("acquire lock:b" + address),
                 QByteArray("acquire lock:b" + address + " -- true"), QByteArray("ask lock:a" + address) }) {
            const CliResult refused = run(command);
            QVERIFY2(refused.status == 3 && refused.err.contains("'orders'") && refused.err.contains("--arm"),
                QByteArray(command + refused.err).constData());
        }
    }
    const QByteArray calls = ask("INFO commandstats");
    QVERIFY2(ask("EXISTS lock:b") == "0" && !calls.contains("cmdstat_publish") && !calls.contains("cmdstat_eval"),
        calls.constData());

    QCOMPARE(run("acquire lock:b --arm").status, 0);
    QCOMPARE(ask("EXISTS lock:b"), "1");
}

void CliProductionTest::aSocketAndAPortAreOneServer()
{
    SandboxServer::Options options;
    options.tcp = true;
    for (const bool savesSocket : { false, true }) {
        const auto server = SandboxServer::start(options);
        QVERIFY(server);
        const QByteArray socket = "unix://" + (*server)->socketPath().toUtf8();
        const QByteArray port = "redis://127.0.0.1:" + QByteArray::number((*server)->port());
        const QByteArray name = savesSocket ? "by-socket" : "by-port";
        const QByteArray acquire = "acquire lock:b --uri " + (savesSocket ? port : socket);
        const QByteArray save = "connections add " + name + " --environment production --uri ";
        QCOMPARE(run(save + (savesSocket ? socket : port)).status, 0);

        const CliResult refused = run(acquire);
        QVERIFY2(refused.status == 3 && refused.err.contains(name), refused.err.constData());
        QCOMPARE(run(acquire + " --arm").status, 0);
    }
}

void CliProductionTest::aSavedReplicaProtectsItsCluster()
{
    ClusterFixture cluster(3, true);
    QVERIFY(cluster.waitUntilOk());
    const QByteArray replica = cluster.nameOf(5).toUtf8();
    QCOMPARE(run("connections add shards --environment production --uri redis://" + replica).status, 0);

    for (const int node : { 0, 3 }) {
        const CliResult refused = run("acquire lock:b --uri redis://" + cluster.nameOf(node).toUtf8());
        QVERIFY2(refused.status == 3 && refused.err.contains("'shards'"), refused.err.constData());
    }
}

void CliProductionTest::aSavedSocketProtectsItsMaster()
{
    SandboxServer::Options options;
    options.tcp = true;
    const auto master = SandboxServer::start(options);
    QVERIFY(master);
    const QByteArray port = QByteArray::number((*master)->port());
    QCOMPARE(run("acquire lock:b --uri redis://127.0.0.1:" + port).status, 0);

    ask("REPLICAOF 127.0.0.1 " + port);
    const CliResult refused = run("acquire lock:c --uri redis://127.0.0.1:" + port);
    QVERIFY2(refused.status == 3 && refused.err.contains("'orders'"), refused.err.constData());
}

void CliProductionTest::aSavedSentinelIsNotAskedAboutAnUnwatchedServer()
{
    QTcpServer sentinel;
    QVERIFY(sentinel.listen(QHostAddress::LocalHost));
    const QByteArray address
        = "redis-sentinel://127.0.0.1:" + QByteArray::number(sentinel.serverPort()) + "/?master=mymaster";
    QCOMPARE(run("connections add silent --environment production --uri " + address).status, 0);
    const auto other = SandboxServer::start();
    QVERIFY(other);

    QCOMPARE(run("acquire lock:b --uri unix://" + (*other)->socketPath().toUtf8()).status, 0);
    QVERIFY(!sentinel.waitForNewConnection(0));
}

void CliProductionTest::notificationsNeedArming_data()
{
    QTest::addColumn<QByteArray>("line");
    for (const char* command : { "watch --json", "record", "record --deployment unmarked",
             "record --deployment writable", "diagnose --no-trace --duration 4m" })
        QTest::newRow(command) << QByteArray(command);
}

void CliProductionTest::notificationsNeedArming()
{
    QFETCH(const QByteArray, line);
    QCOMPARE(run("connections add unmarked --uri " + uri()).status, 0);
    QCOMPARE(run("connections add writable --environment production --writable --uri " + uri()).status, 0);
    const QByteArray command = line + " --enable-notifications";
    const CliResult refused = run(command + " --duration 1s");
    QVERIFY2(refused.status == 2 && refused.err.contains("Add --arm"), refused.err.constData());
    QVERIFY(!sendsEvents());

    const auto process = m_cli->start(words(command + " --arm"));
    QTRY_VERIFY_WITH_TIMEOUT(sendsEvents(), 60'000);
    process->terminate();
    (void)CliFixture::finish(*process);
    QVERIFY(run("audit --json").out.contains("armed"));
}

void CliProductionTest::everyCommandAcceptsArm()
{
    for (const char* command : { "list", "show lock:a", "discover", "wait lock:free", "families" }) {
        const CliResult result = run(command + " --enable-notifications --arm"_ba);
        QVERIFY2(result.status == 0, result.err.constData());
    }

    // A command that writes nothing needs no entry.
    const QByteArray entries = run("audit --json").out;
    QCOMPARE(run("list --arm").status, 0);
    QCOMPARE(run("audit --json").out, entries);
}

void CliProductionTest::theTerminalUiKnowsTheAddress()
{
    PseudoTerminal terminal(120, 30);
    QProcessEnvironment environment = m_cli->environment();
    environment.insert(u"TERM"_s, u"xterm"_s);
    const auto process = terminal.start(cliPath(), words("watch"), environment);
    QVERIFY(terminal.waitFor("PRODUCTION"));
    terminal.type("q");
    QCOMPARE(CliFixture::finish(*process).status, 0);
}

void CliProductionTest::aDamagedFileRefusesWrites_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("after");
    QTest::newRow("no JSON") << "true"_ba
                             << "False"_ba;
    QTest::newRow("an unknown environment") << R"("production")"_ba
                                            << R"("prodution")"_ba;
    QTest::newRow("a misspelled field") << R"("environment")"_ba
                                        << R"("enviroment")"_ba;
    QTest::newRow("an invalid address") << "unix:"_ba
                                        << "unixx:"_ba;
}

void CliProductionTest::aDamagedFileRefusesWrites()
{
    QFETCH(const QByteArray, before);
    QFETCH(const QByteArray, after);
    const QByteArray token = run("acquire lock:own --ttl 10m --arm --json").json().value(u"token").toString().toUtf8();
    QVERIFY(writeFile(file(), fileContents(file()).replace(before, after)));
    m_cli->setEnvironment(u"LOCKSCOPE_ENVIRONMENT"_s, u"staging"_s);

    const QByteArray force = "force-release lock:a --any-token --reason x --yes --watch-after 0";
    const QByteArray expiry = ask("PEXPIRETIME lock:a");
    for (const QByteArray& command : { force, "acquire lock:b"_ba, "ask lock:a"_ba, "restore 1 --yes"_ba,
             "release lock:a --token web-1:11"_ba, "extend lock:a --token web-1:11 --ttl 1h"_ba,
             "watch --duration 1s --enable-notifications"_ba, QByteArray("stress --sections 1 --uri " + uri()) }) {
        const CliResult refused = run(command + " --arm");
        QVERIFY2(
            refused.status != 0 && refused.err.contains("connections.json") && refused.err.contains("--environment"),
            QByteArray(command + refused.err).constData());
    }
    QVERIFY(ask("PEXPIRETIME lock:a") == expiry && ask("DBSIZE") == "2" && !sendsEvents());

    QCOMPARE(run("list").status, 0);
    QCOMPARE(run("extend lock:own --ttl 20m --token " + token).status, 0);
    QCOMPARE(run("release lock:own --token " + token).status, 0);
    QCOMPARE(run(force + " --environment production").status, 3);
    QCOMPARE(run(force + " --environment production --arm").status, 0);
    QCOMPARE(run("acquire lock:b --environment staging").status, 0);
}

void CliProductionTest::aDamagedEntryOfAnotherServerRefusesNothing()
{
    QVERIFY(writeFile(file(), R"({"version":1,"connections":[{"uris":["redis://127.0.0.1:1"],"environment":"x"}]})"));
    QCOMPARE(run("acquire lock:b").status, 0);
}

void CliProductionTest::aSavedConnectionBecomesWritable()
{
    const auto saved = [this] { return run("connections --json").json().value(u"connections").toArray(); };
    const QJsonArray before = saved();
    const QByteArray acquire = "acquire lock:b --connection orders";
    QVERIFY(run(acquire + " --arm").err.contains("connections add orders --writable"));

    const QByteArray add = "connections add orders --writable";
    for (const QByteArray& command : { QByteArray(add + " --uri redis://127.0.0.1:1"),
             QByteArray(add + " --environment staging"), QByteArray(add + " --match other:*"),
             "connections add other --writable"_ba, QByteArray("connections add orders --uri " + uri()) }) {
        QVERIFY2(run(command).status == 2, command.constData());
        QCOMPARE(saved(), before);
    }

    QJsonObject writable = before.at(0).toObject();
    writable.insert(u"read_only", false);
    for (const QByteArray& command :
        { add, QByteArray(add + " --uri " + uri()), QByteArray(add + " --environment production") }) {
        QVERIFY2(run(command).status == 0, command.constData());
        QCOMPARE(saved(), QJsonArray { writable });
    }
    QCOMPARE(run(acquire).status, 3);
    QCOMPARE(run(acquire + " --arm").status, 0);
}

void CliProductionTest::aMisspelledEnvironmentStaysReadOnly()
{
    const QByteArray damaged = fileContents(file()).replace(R"("environment")", R"("enviroment")");
    QVERIFY(writeFile(file(), damaged));
    const CliResult refused = run("connections add orders --writable");
    QVERIFY2(refused.status != 0 && refused.err.contains("'enviroment'"), refused.err.constData());
    QCOMPARE(fileContents(file()), damaged);
    QVERIFY(run("acquire lock:b").status != 0);
}

QTEST_GUILESS_MAIN(CliProductionTest)
#include "tst_cliproduction.moc"
