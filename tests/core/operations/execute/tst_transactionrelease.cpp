// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/transactionrelease.h"

#include "support/scriptedserver.h"
#include "support/testsupport.h"

namespace lockscope {

/// The races and faults of a release with WATCH and MULTI, which a real server cannot produce on demand.
class TransactionReleaseTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aNewHolderKeepsTheLock();
    void aRenewalIsRetried();
    void constantRenewalIsRefused();
    void nothingIsDeletedWithoutMulti();
    void aLostExecIsNotRepeated();
};

namespace {

void expectWatchedRead(ScriptedServer::Script& script, const QByteArray& oneByteToken)
{
    script.expect("WATCH").send("+OK\r\n").expect("TYPE").send("+string\r\n").expect("STRLEN").send(":1\r\n");
    script.expect("GETRANGE").send("$1\r\n" + oneByteToken + "\r\n");
}

/// An empty reply to EXEC closes the connection.
void expectTransaction(ScriptedServer::Script& script, const QByteArray& execReply)
{
    expectWatchedRead(script, "a");
    script.expect("MULTI").send("+OK\r\n").expect("DEL").send("+QUEUED\r\n").expect("EXEC");
    if (execReply.isEmpty())
        script.close();
    else
        script.send(execReply);
}

ForceReleaseResult releaseByTransaction(ScriptedServer& server, const ScriptedServer::Script& script)
{
    server.addConnection(script);
    std::optional<ForceReleaseResult> result;
    Connection connection(server.spec(), std::make_shared<CommandGate>());
    releaseWithTransaction(connection, { "lock:a", FamilyId::None, "a" }, {}, false,
        [&result](ForceReleaseResult outcome) { result = std::move(outcome); });
    if (!QTest::qWaitFor([&result] { return result.has_value(); }, leastPatienceMs))
        qFatal("the release did not finish");
    return result.value_or(ForceReleaseResult());
}

} // namespace

void TransactionReleaseTest::aNewHolderKeepsTheLock()
{
    ScriptedServer server;
    ScriptedServer::Script script = ScriptedServer::handshake();
    expectTransaction(script, "*-1\r\n");
    expectWatchedRead(script, "b");
    const ForceReleaseResult result = releaseByTransaction(server, script);
    QCOMPARE(result.outcome, ReleaseOutcome::HolderChanged);
    QCOMPARE(result.token, QByteArray("b"));
    QCOMPARE(server.commandsSeen().count("DEL"), 1);
}

void TransactionReleaseTest::aRenewalIsRetried()
{
    ScriptedServer server;
    ScriptedServer::Script script = ScriptedServer::handshake();
    expectTransaction(script, "*-1\r\n");
    expectTransaction(script, "*1\r\n:1\r\n");
    QCOMPARE(releaseByTransaction(server, script).outcome, ReleaseOutcome::Released);
    QVERIFY(server.surprises().isEmpty());
}

void TransactionReleaseTest::constantRenewalIsRefused()
{
    ScriptedServer server;
    ScriptedServer::Script script = ScriptedServer::handshake();
    for (int attempt = 0; attempt < 6; ++attempt)
        expectTransaction(script, "*-1\r\n");
    QCOMPARE(releaseByTransaction(server, script).outcome, ReleaseOutcome::Refused);
    QCOMPARE(server.commandsSeen().count("EXEC"), 5);
}

void TransactionReleaseTest::nothingIsDeletedWithoutMulti()
{
    ScriptedServer server;
    ScriptedServer::Script script = ScriptedServer::handshake();
    expectWatchedRead(script, "a");
    script.expect("MULTI").send("-NOPERM this user has no permissions to run the 'multi' command\r\n");
    const ForceReleaseResult result = releaseByTransaction(server, script);
    QCOMPARE(result.outcome, ReleaseOutcome::Refused);
    QCOMPARE(result.error.value_or(Error()).kind, ErrorKind::Permission);
    QVERIFY(!server.commandsSeen().contains("DEL"));
}

void TransactionReleaseTest::aLostExecIsNotRepeated()
{
    ScriptedServer server;
    ScriptedServer::Script script = ScriptedServer::handshake();
    expectTransaction(script, {});
    QCOMPARE(releaseByTransaction(server, script).outcome, ReleaseOutcome::OutcomeUnknown);
    QCOMPARE(server.commandsSeen().count("EXEC"), 1);
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::TransactionReleaseTest)
#include "tst_transactionrelease.moc"
