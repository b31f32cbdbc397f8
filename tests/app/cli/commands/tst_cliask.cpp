// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"

#include <QJsonDocument>

using namespace lockscope;

/// `ask KEY` and `show KEY --note`: what comes before force, and what the ticket gets.
class CliAskTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void init() { m_cli->ask({ "FLUSHALL" }); }
    void saysWhoListens();
    void theListenerGetsTheMessage();
    void waitsUntilTheHolderHasLetGo();
    void needsAHolder();
    void isAWrite();
    void theNoteTellsWhatWasDone();

private:
    std::unique_ptr<CliFixture> m_cli;
};

void CliAskTest::saysWhoListens()
{
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "600000" });
    const CliResult result = m_cli->run({ QStringLiteral("ask"), QStringLiteral("lock:a") });
    QVERIFY2(result.status == 0, result.err.constData());
    QVERIFY2(result.out.contains("No client is subscribed to lockscope:please-release:lock:a"), result.out.constData());
}

void CliAskTest::theListenerGetsTheMessage()
{
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "600000" });
    BlockingClient listener(m_cli->server().socketPath());
    QVERIFY(listener.run({ "SUBSCRIBE", "lockscope:please-release:lock:a" }).type != 0);
    const CliResult result = m_cli->run({ QStringLiteral("ask"), QStringLiteral("lock:a"), QStringLiteral("--reason"),
        QStringLiteral("the shop is closed"), QStringLiteral("--json") });
    QVERIFY2(result.status == 0, result.err.constData());
    QCOMPARE(result.json().value(QLatin1StringView("listeners")).toInt(), 1);
    QCOMPARE(result.json().value(QLatin1StringView("nodes_counted")).toInt(), 1);
    QVERIFY(result.json().value(QLatin1StringView("let_go")).isNull());
    const BlockingClient::Answer message = listener.read();
    QCOMPARE(message.items.value(1).text, QByteArray("lockscope:please-release:lock:a"));
    const QJsonObject said = QJsonDocument::fromJson(message.items.value(2).text).object();
    QCOMPARE(said.value(QLatin1StringView("key")).toString(), QStringLiteral("lock:a"));
    QCOMPARE(said.value(QLatin1StringView("reason")).toString(), QStringLiteral("the shop is closed"));
    // The lock itself was not touched.
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), QByteArray("theirs"));
    const CliResult audit = m_cli->run({ QStringLiteral("audit"), QStringLiteral("--action"), QStringLiteral("ask"),
        QStringLiteral("--limit"), QStringLiteral("1"), QStringLiteral("--json") });
    QCOMPARE(audit.json().value(QLatin1StringView("reason")).toString(), QStringLiteral("the shop is closed"));
    QCOMPARE(audit.json().value(QLatin1StringView("outcome")).toString(), QStringLiteral("done"));
}

void CliAskTest::waitsUntilTheHolderHasLetGo()
{
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "600000" });
    const CliResult still = m_cli->run(
        { QStringLiteral("ask"), QStringLiteral("lock:a"), QStringLiteral("--wait"), QStringLiteral("300ms") });
    QCOMPARE(still.status, 1);
    m_cli->ask({ "CONFIG", "RESETSTAT" });
    const auto process = m_cli->start(
        { QStringLiteral("ask"), QStringLiteral("lock:a"), QStringLiteral("--wait"), QStringLiteral("1m") });
    QTRY_VERIFY_WITH_TIMEOUT(m_cli->ask({ "INFO", "commandstats" }).contains("cmdstat_publish"), 20000);
    m_cli->ask({ "SET", "lock:a", "somebody else", "PX", "600000" });
    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(result.status == 0, result.err.constData());
}

void CliAskTest::needsAHolder()
{
    const CliResult result
        = m_cli->run({ QStringLiteral("ask"), QStringLiteral("lock:none"), QStringLiteral("--json") });
    QVERIFY(result.status != 0);
    QCOMPARE(result.error().value(QLatin1StringView("code")).toString(), QStringLiteral("no_such_key"));
}

// A holder that listens lets go: that is an effect, and the gate is there for effects.
void CliAskTest::isAWrite()
{
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "600000" });
    m_cli->ask({ "CONFIG", "RESETSTAT" });
    const QStringList ask { QStringLiteral("ask"), QStringLiteral("lock:a") };
    QCOMPARE(m_cli->run(QStringList { QStringLiteral("--read-only") } + ask).status, 3);
    const QStringList production { QStringLiteral("--environment"), QStringLiteral("production") };
    QCOMPARE(m_cli->run(production + ask).status, 3);
    QVERIFY(!m_cli->ask({ "INFO", "commandstats" }).contains("cmdstat_publish"));
    const CliResult armed = m_cli->run(production + QStringList { QStringLiteral("--arm") } + ask
        + QStringList { QStringLiteral("--reason"), QStringLiteral("incident") });
    QVERIFY2(armed.status == 0, armed.err.constData());
}

void CliAskTest::theNoteTellsWhatWasDone()
{
    m_cli->ask({ "SET", "lock:a", "worker-7:4242", "PX", "600000" });
    const QStringList note { QStringLiteral("show"), QStringLiteral("lock:a"), QStringLiteral("--note") };
    const CliResult held = m_cli->run(note);
    QVERIFY2(held.status == 0, held.err.constData());
    QVERIFY2(
        held.out.startsWith("## Lock `lock:a`\n") && held.out.contains("lockscope://open?uri="), held.out.constData());
    // Who had it before and after is told where somebody has recorded it.
    QVERIFY(!held.out.contains("### Who had it"));
    const auto recorder = m_cli->startWithProgress({ QStringLiteral("record") });
    const QStringList history { QStringLiteral("history"), QStringLiteral("lock:a"), QStringLiteral("--json") };
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    QVERIFY(m_cli->run(history).out.contains("still_held"));
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
    const CliResult recorded = m_cli->run(note);
    const qsizetype holds = recorded.out.indexOf("### Who had it");
    QVERIFY2(holds > 0 && recorded.out.indexOf("pid 4242", holds) > 0, recorded.out.constData());
    QCOMPARE(m_cli
                 ->run({ QStringLiteral("force-release"), QStringLiteral("lock:a"), QStringLiteral("--any-token"),
                     QStringLiteral("--yes"), QStringLiteral("--reason"), QStringLiteral("worker `7` is dead") })
                 .status,
        0);
    const CliResult ended = m_cli->run(note);
    QVERIFY2(ended.status == 0, ended.err.constData());
    QVERIFY2(ended.out.contains("Force-release (released)") && ended.out.contains("``worker `7` is dead``"),
        ended.out.constData());
    QCOMPARE(m_cli->run(note + QStringList { QStringLiteral("--json") }).status, 2);
}

QTEST_GUILESS_MAIN(CliAskTest)
#include "tst_cliask.moc"
