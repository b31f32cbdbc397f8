// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/connection.h"
#include "redis/luascript.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/connectionsupport.h"
#include "support/testsupport.h"

using namespace lockscope;

class LuaScriptTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void aBurstCausesOneNoscriptError();
    void scriptsFallBackOnNoscript();
    void withoutEvalShaTheTextIsSent_data();
    void withoutEvalShaTheTextIsSent();

private:
    std::unique_ptr<SandboxServer> m_server;
};

void LuaScriptTest::initTestCase()
{
    SandboxServer::Options options;
    options.tcp = true;
    Result<std::unique_ptr<SandboxServer>> server = SandboxServer::start(options);
    VERIFY_RESULT(server);
    m_server = std::move(*server);
}

void LuaScriptTest::aBurstCausesOneNoscriptError()
{
    const auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    BlockingClient admin((*server)->socketPath());
    int replies = 0;
    Connection connection((*server)->spec(), openGate());
    connection.open();
    QTRY_VERIFY(connection.isReady());

    const LuaScript script("return redis.call('INCR', KEYS[1])");
    const auto runsEachCallOnce = [&] {
        const int expected = replies + 50;
        for (int i = 0; i < 50; ++i)
            runScript(connection, script, { "runs" }, {}, [&replies](const Result<ReplyView>&) { ++replies; });
        return QTest::qWaitFor([&] { return replies == expected; }, leastPatienceMs)
            && admin.run({ "GET", "runs" }).text.toInt() == expected;
    };
    for (const char* errors : { "NOSCRIPT:count=1\r", "NOSCRIPT:count=2\r" }) {
        admin.run({ "SCRIPT", "FLUSH" });
        QVERIFY(runsEachCallOnce());
        QVERIFY(admin.run({ "INFO", "errorstats" }).text.contains(errors));
    }

    // A cached script needs no permission for EVAL.
    admin.run({ "ACL", "SETUSER", "default", "-eval" });
    QVERIFY(runsEachCallOnce());
}

void LuaScriptTest::scriptsFallBackOnNoscript()
{
    Connection connection(m_server->spec(), openGate());
    connection.open();
    QTRY_VERIFY(connection.isReady());
    const LuaScript script("return {KEYS[1], ARGV[1], ARGV[2]}");
    for (int round = 0; round < 2; ++round) {
        const quint64 before = connection.traffic().commands;
        QList<QByteArray> words;
        runScript(connection, script, { "key" }, { "one", QByteArray("\0", 1) }, [&words](Result<ReplyView> reply) {
            VERIFY_RESULT(reply);
            for (const ReplyView word : *reply)
                words += word.toByteArray();
        });
        QTRY_COMPARE(words, (QList<QByteArray> { "key", "one", QByteArray("\0", 1) }));
        QCOMPARE(connection.traffic().commands - before, quint64(round == 0 ? 2 : 1));
    }
    Outcome broken;
    runScript(connection, LuaScript("return redis.call('NOPE')"), {}, {}, broken.handler());
    QTRY_COMPARE(broken.calls, 1);
    QVERIFY(broken.error);
}

void LuaScriptTest::withoutEvalShaTheTextIsSent_data()
{
    QTest::addColumn<bool>("isRenamed");
    QTest::newRow("renamed") << true;
    QTest::newRow("not permitted") << false;
}

void LuaScriptTest::withoutEvalShaTheTextIsSent()
{
    QFETCH(const bool, isRenamed);
    SandboxServer::Options options;
    if (isRenamed)
        options.arguments = { QStringLiteral("--rename-command"), QStringLiteral("EVALSHA"), QString() };
    auto server = SandboxServer::start(options);
    VERIFY_RESULT(server);
    ConnectionSpec spec = (*server)->spec();
    if (!isRenamed) {
        BlockingClient admin((*server)->socketPath());
        QCOMPARE(admin.run({ "ACL", "SETUSER", "poor", "on", ">pw", "~*", "+@all", "-evalsha" }).text, "OK");
        spec.user = QStringLiteral("poor");
        spec.password = Secret(QByteArray("pw"));
    }
    Connection connection(spec, openGate());
    connection.open();
    QTRY_VERIFY(connection.isReady());
    std::optional<qint64> answer;
    runScript(connection, LuaScript("return redis.call('EXISTS', KEYS[1]) + 7"), { "key" }, {},
        [&answer](Result<ReplyView> reply) {
            VERIFY_RESULT(reply);
            answer = reply->toInteger();
        });
    QTRY_COMPARE(answer.value_or(0), 7);
}

QTEST_GUILESS_MAIN(LuaScriptTest)
#include "tst_luascript.moc"
