// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/adapterfixture.h"
#include "support/buildpaths.h"
#include "support/testsupport.h"

#include <QJsonArray>

using namespace lockscope;

/// Adapters that misbehave, `--check-adapter`, and the lab's guards.
class CliAdapterErrorsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        SKIP_WITHOUT(testPython());
        m_cli = std::make_unique<AdapterFixture>(cliPath(), sourceDir());
    }
    void cleanup() { QTRY_VERIFY_WITH_TIMEOUT(!m_cli->hasLiveProcess(), 30'000); }
    void aFailureEndsTheRunWithTheAdaptersLog_data();
    void aFailureEndsTheRunWithTheAdaptersLog();
    void aHangIsAnErrorAlthoughOtherClientsFinish();
    void aCrashDuringTheChecksLeavesNothingBehind();
    void aRuntimeMayStartMoreSlowlyThanItReplies();
    void thePasswordIsMaskedInTheAdaptersLog();
    void theCheckJudgesEachStep_data();
    void theCheckJudgesEachStep();
    void theCheckExplainsProtocolMistakes_data();
    void theCheckExplainsProtocolMistakes();
    void aMissingSeparatorShowsTheRightForm();
    void strayKeysNeverReachTheUsersServer();
    void refusedRunsStartNoProcess_data();
    void refusedRunsStartNoProcess();

private:
    std::unique_ptr<AdapterFixture> m_cli;
};

void CliAdapterErrorsTest::aFailureEndsTheRunWithTheAdaptersLog_data()
{
    QTest::addColumn<QString>("quirk");
    QTest::addColumn<QString>("clue");
    const auto row = [](const char* quirk, const char* clue) {
        QTest::newRow(quirk) << QString::fromLatin1(quirk) << QString::fromLatin1(clue);
    };
    row("exit", "status 7");
    row("garbage", R"(\x1b[2JConnecting)");
    row("twice", R"("id": 3)");
    row("flood", "64 KiB");
    row("flood-log", "16 MiB");
}

void CliAdapterErrorsTest::aFailureEndsTheRunWithTheAdaptersLog()
{
    QFETCH(const QString, quirk);
    QFETCH(const QString, clue);
    const CliResult result = m_cli->stress(QStringLiteral("--clients 2 --duration 600 --json"), m_cli->scripted(quirk));
    QCOMPARE(result.status, 2);
    QCOMPARE(result.error()[u"code"].toString(), u"adapter");
    const QString message = result.error()[u"message"].toString();
    QVERIFY2(message.contains(clue, Qt::CaseInsensitive), qPrintable(message));
    QVERIFY2(message.contains(quirk == u"flood-log" ? u"xxxx" : u"last words"), qPrintable(message));
    QVERIFY(message.size() < 5000 && !message.contains(u'\x1b'));
    QCOMPARE(m_cli->ask({ "DBSIZE" }), "0");
}

void CliAdapterErrorsTest::aHangIsAnErrorAlthoughOtherClientsFinish()
{
    const CliResult result = m_cli->stress(
        QStringLiteral("--clients 2 --sections 3 --timeout 4000 --json"), m_cli->scripted(QStringLiteral("hang")));
    QCOMPARE(result.error()[u"code"].toString(), u"adapter");
    QVERIFY2(result.err.contains("--timeout"), result.err.constData());
}

// The adapter exits in the checks with a short TTL, and again in the load.
void CliAdapterErrorsTest::aCrashDuringTheChecksLeavesNothingBehind()
{
    const CliResult result = m_cli->stress(QStringLiteral("--clients 1 --duration 600 --fail-on-findings --json"),
        m_cli->scripted(QStringLiteral("exit")));
    QCOMPARE(result.error()[u"code"].toString(), u"adapter");
    QVERIFY2(result.err.contains("status 7"), result.err.constData());
    QVERIFY(m_cli->processesWith("misbehaves").size() > 1);

    // Only the load's acquisition has reached the user's server.
    QVERIFY(m_cli->ask({ "INFO", "commandstats" }).contains("cmdstat_set:calls=1,"));
    QCOMPARE(m_cli->ask({ "DBSIZE" }), "0");
}

void CliAdapterErrorsTest::aRuntimeMayStartMoreSlowlyThanItReplies()
{
    QStringList command = m_cli->scripted(QStringLiteral("none"));
    command[2].prepend(QStringLiteral("sleep 6; "));
    const CliResult result = m_cli->stress(QStringLiteral("--check-adapter --timeout 5000"), command);
    QVERIFY2(result.status == 0, result.err.constData());
}

void CliAdapterErrorsTest::thePasswordIsMaskedInTheAdaptersLog()
{
    m_cli->ask({ "CONFIG", "SET", "requirepass", "hunter\"2/x" });
    m_cli->setEnvironment(QStringLiteral("REDISCLI_AUTH"), QStringLiteral("hunter\"2/x"));
    // The shell leaves its environment in a file.
    QStringList command = m_cli->scripted(QStringLiteral("leak"));
    const QString environment = m_cli->path(QStringLiteral("environment"));
    command[2].prepend(QStringLiteral("env >%1; ").arg(environment));
    const CliResult result = m_cli->stress(QStringLiteral("--clients 1 --duration 600"), command);
    QCOMPARE(result.status, 2);
    QVERIFY2(result.err.contains("***") && !result.err.contains("hunter"), result.err.constData());
    QCOMPARE(m_cli->processesWith("granted").size(), 2); // in the check, and on the server
    QVERIFY(fileContents(environment).contains("PATH=") && !fileContents(environment).contains("hunter"));
}

void CliAdapterErrorsTest::theCheckJudgesEachStep_data()
{
    QTest::addColumn<QString>("adapter");
    QTest::addColumn<int>("status");
    QTest::addColumn<QString>("remarks");
    const auto row = [](const char* adapter, int status, const char* remarks) {
        QTest::newRow(adapter) << QString::fromLatin1(adapter) << status << QString::fromLatin1(remarks);
    };
    row("redis_py.py", 0, "");
    row("symfony_lock.php", 0, "");
    row("fake-extend", 2, "extend failed");
    row("shrinking-extend", 2, "extend failed");
    row("wrong-db", 0, "server warning");
    row("laravel.php", 2, "extend failed");
    row("broken.py", 4, "exclusion failed");
    row("no-ttl", 0, "ttl warning");
    row("stray", 2, "prefix failed");
    row("refuse", 2, "acquire failed");
    row("fail", 2, "acquire failed");
}

void CliAdapterErrorsTest::theCheckJudgesEachStep()
{
    QFETCH(const QString, adapter);
    QFETCH(const int, status);
    QFETCH(const QString, remarks);
    if (adapter.endsWith(u".php")
        && !QFile::exists(QStringLiteral("/usr/share/php/Symfony/Component/Lock/autoload.php")))
        QSKIP("php-symfony-lock and php-illuminate-cache are not installed");
    const CliResult result = m_cli->stress(QStringLiteral("--check-adapter --renew --json"),
        adapter.contains(u'.') ? m_cli->shipped(adapter) : m_cli->scripted(adapter));
    QVERIFY2(result.status == status, QByteArray(result.err + result.out).constData());
    QStringList found;
    const QJsonArray steps = result.json().value(u"steps").toArray();
    for (const QJsonValue& step : steps) {
        if (step[u"outcome"].toString() != u"passed")
            found.append(step[u"step"].toString() + u' ' + step[u"outcome"].toString());
    }
    QCOMPARE(found.join(u','), remarks);
    QCOMPARE(result.out.contains(R"(\"db\")"), adapter == u"wrong-db");
    QVERIFY(!m_cli->ask({ "INFO", "commandstats" }).contains("cmdstat_set:")); // it never uses the given server
}

void CliAdapterErrorsTest::theCheckExplainsProtocolMistakes_data()
{
    QTest::addColumn<QString>("options");
    QTest::addColumn<QStringList>("command");
    QTest::addColumn<QString>("clue");
    const auto row = [](const char* name, const char* options, const char* script, const char* clue) {
        QTest::newRow(name) << QString::fromLatin1(
            options) << QStringList { QStringLiteral("/bin/sh"), QStringLiteral("-c"), QString::fromLatin1(script) }
                            << QString::fromLatin1(clue);
    };
    row("silence", " --timeout 500", "sleep 600", "--timeout");
    row("no id", "", R"(echo '{"ok":true}'; sleep 600)", R"("id")");
    row("echo", "", "cat", R"("ok")");
    row("init fails", "", R"(echo '{"id":1,"error":"no such module"}'; sleep 600)", "no such module");
    QTest::newRow("no such program") << QString() << QStringList { QStringLiteral("/nonexistent/adapter") }
                                     << QStringLiteral("/nonexistent/adapter");
}

void CliAdapterErrorsTest::theCheckExplainsProtocolMistakes()
{
    QFETCH(const QString, options);
    QFETCH(const QStringList, command);
    QFETCH(const QString, clue);
    const CliResult result = m_cli->stress(QStringLiteral("--check-adapter --json") + options, command);
    QCOMPARE(result.status, 2);
    QCOMPARE(result.error()[u"code"].toString(), u"adapter");
    QVERIFY2(result.error()[u"message"].toString().contains(clue), result.err.constData());
}

void CliAdapterErrorsTest::aMissingSeparatorShowsTheRightForm()
{
    for (const char* option : { "--check-adapter", "--adapter" }) {
        const CliResult result
            = m_cli->run(QStringLiteral("stress --json %1 python3 my.py").arg(QLatin1StringView(option)).split(u' '));
        QCOMPARE(result.error()[u"code"].toString(), u"usage");
        QVERIFY2(result.err.contains(QByteArray(QByteArray(option) + " -- COMMAND")), result.err.constData());
    }
}

void CliAdapterErrorsTest::strayKeysNeverReachTheUsersServer()
{
    const CliResult result
        = m_cli->stress(QStringLiteral("--sections 5 --json"), m_cli->scripted(QStringLiteral("stray")));
    QCOMPARE(result.error()[u"code"].toString(), u"adapter");
    QVERIFY2(result.err.contains("stray:probe"), result.err.constData());
    QVERIFY(!m_cli->ask({ "INFO", "commandstats" }).contains("cmdstat_set:"));
}

void CliAdapterErrorsTest::refusedRunsStartNoProcess_data()
{
    QTest::addColumn<QString>("options");
    QTest::addColumn<QString>("code");
    const auto row = [](const char* options, const char* code) {
        QTest::newRow(options) << QString::fromLatin1(options) << QString::fromLatin1(code);
    };
    row("--read-only", "read_only");
    row("--environment production", "not_supported");
    row("--fault kill-master", "usage");
    row("--fault clock-jump", "usage");
    row("--clients 129", "usage");
    row("--strategy lua", "usage");
    row("--expect nothing", "usage");
}

void CliAdapterErrorsTest::refusedRunsStartNoProcess()
{
    QFETCH(const QString, options);
    QFETCH(const QString, code);
    const CliResult result
        = m_cli->stress(QStringLiteral("--json ") + options, m_cli->scripted(QStringLiteral("none")));
    QCOMPARE(result.error()[u"code"].toString(), code);
    QVERIFY(m_cli->processesWith("started").isEmpty());
}

QTEST_GUILESS_MAIN(CliAdapterErrorsTest)
#include "tst_cliadaptererrors.moc"
