// SPDX-License-Identifier: GPL-3.0-or-later
// Errors and notes must name the real cause.
#include "support/buildpaths.h"
#include "support/clifixture.h"

#include <QJsonArray>
#include <QTest>

using namespace lockscope;

class CliCausesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void busyServerNamesTheKillCommand_data();
    void busyServerNamesTheKillCommand();
    void lostLockNamesTheRefusedRenewal_data();
    void lostLockNamesTheRefusedRenewal();
    void unreadableNotificationSettingIsUnknown();
    void doctorNamesSlowCommands();

private:
    static QStringList words(const char* line) { return QString::fromLatin1(line).split(QLatin1Char(' ')); }

    static constexpr int patience = 30000;
    std::unique_ptr<CliFixture> m_cli;
};

void CliCausesTest::busyServerNamesTheKillCommand_data()
{
    QTest::addColumn<QByteArrayList>("command");
    QTest::addColumn<QByteArray>("kind");
    QTest::newRow("function") << QByteArrayList { "FCALL", "spin", "0" } << QByteArray("FUNCTION");
    QTest::newRow("script") << QByteArrayList { "EVAL", "while true do end", "0" } << QByteArray("SCRIPT");
}

void CliCausesTest::busyServerNamesTheKillCommand()
{
    QFETCH(QByteArrayList, command);
    QFETCH(QByteArray, kind);
    m_cli->ask({ "CONFIG", "SET", "busy-reply-threshold", "20" });
    m_cli->ask(
        { "FUNCTION", "LOAD", "#!lua name=jobs\nredis.register_function('spin', function() while true do end end)" });
    BlockingClient blocker(m_cli->server().socketPath());
    blocker.queue(command);
    blocker.flush();
    QTRY_VERIFY_WITH_TIMEOUT(m_cli->ask({ "PING" }).startsWith("BUSY"), patience);
    const QString hint = m_cli->run(words("list --json")).error().value(QLatin1StringView("hint")).toString();
    QCOMPARE(m_cli->ask({ kind, "KILL" }), QByteArray("OK"));
    QVERIFY2(hint.contains(QString::fromLatin1(kind + " KILL")), qPrintable(hint));
}

void CliCausesTest::lostLockNamesTheRefusedRenewal_data()
{
    QTest::addColumn<QByteArrayList>("command");
    QTest::addColumn<QByteArray>("cause");
    QTest::newRow("too few replicas") << QByteArrayList { "CONFIG", "SET", "min-replicas-to-write", "1" }
                                      << QByteArray("NOREPLICAS");
    QTest::newRow("writes paused") << QByteArrayList { "CLIENT", "PAUSE", "6000", "WRITE" }
                                   << QByteArray("last renewal");
}

void CliCausesTest::lostLockNamesTheRefusedRenewal()
{
    QFETCH(QByteArrayList, command);
    QFETCH(QByteArray, cause);
    const auto holder = m_cli->start(words("acquire lock:backup --json --timeout 2500 --ttl 2000 -- sleep 60"));
    QTRY_COMPARE_WITH_TIMEOUT(m_cli->ask({ "EXISTS", "lock:backup" }), QByteArray("1"), patience);
    QCOMPARE(m_cli->ask(command), QByteArray("OK"));
    const CliResult result = CliFixture::finish(*holder);
    QCOMPARE(result.status, 1);
    QVERIFY2(result.err.contains("\"expired\"") && result.err.contains(cause), result.err.constData());
}

void CliCausesTest::unreadableNotificationSettingIsUnknown()
{
    m_cli->ask({ "ACL", "SETUSER", "default", "-config" });
    const auto watch = m_cli->start(words("watch"));
    QByteArray notes;
    QTRY_VERIFY_WITH_TIMEOUT((notes += watch->readAllStandardError()).contains("keyspace events"), patience);
    QVERIFY2(notes.contains("CONFIG GET") && notes.contains("cannot check"), notes.constData());
    watch->terminate();
    QCOMPARE(CliFixture::finish(*watch).status, 130);
}

void CliCausesTest::doctorNamesSlowCommands()
{
    m_cli->ask({ "CONFIG", "SET", "slowlog-log-slower-than", "0" });
    m_cli->ask({ "KEYS", "private-argument*" });
    m_cli->ask({ "CONFIG", "SET", "slowlog-log-slower-than", "100000" });
    m_cli->ask({ "DEBUG", "SLEEP", "0.15" });
    const CliResult result = m_cli->run(words("doctor --json"));
    QJsonObject found;
    const QJsonArray findings = result.json().value(QLatin1StringView("findings")).toArray();
    for (const QJsonValue& finding : findings) {
        if (finding[QLatin1StringView("evidence")].toString().contains(QLatin1StringView("KEYS (")))
            found = finding.toObject();
    }
    QCOMPARE(found.value(QLatin1StringView("check")).toString(), QStringLiteral("latency"));
    QCOMPARE(found.value(QLatin1StringView("severity")).toString(), QStringLiteral("warning"));
    QVERIFY(found.value(QLatin1StringView("evidence")).toString().contains(QLatin1StringView("DEBUG")));
    QVERIFY(!result.out.contains("private-argument"));
}

QTEST_GUILESS_MAIN(CliCausesTest)
#include "tst_clicauses.moc"
