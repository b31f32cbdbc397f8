// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/adapterfixture.h"
#include "support/buildpaths.h"
#include "support/testsupport.h"

#include <QJsonArray>

using namespace lockscope;

/// `stress --adapter`: verdicts with real libraries and scripted adapters.
class CliAdaptersTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        SKIP_WITHOUT(testPython());
        m_cli = std::make_unique<AdapterFixture>(cliPath(), sourceDir());
    }
    void realLibrariesHold_data();
    void realLibrariesHold();
    void theBrokenAdapterIsCaughtAndItsHabitNamed();
    void expectSetsTheExitCode();
    void aFaultWithoutAVictimIsNamed();
    void delaysCreateNoOverlap();
    void fencingTokensAreChecked();
    void aStalledRunIsNotAPass();
    void aRunWithoutAGrantIsNotAPass_data();
    void aRunWithoutAGrantIsNotAPass();
    void anAdapterIsComparedWithAStrategy();

private:
    std::unique_ptr<AdapterFixture> m_cli;
};

void CliAdaptersTest::realLibrariesHold_data()
{
    QTest::addColumn<QString>("file");
    for (const char* file : { "redis_py.py", "symfony_lock.php", "laravel.php" })
        QTest::newRow(file) << QString::fromLatin1(file);
}

// On a server of the user's, with an ACL user that may touch only the lab's keys.
void CliAdaptersTest::realLibrariesHold()
{
    QFETCH(const QString, file);
    SKIP_WITHOUT(m_cli->shipped(file).first());
    if (file.endsWith(u".php") && !QFile::exists(QStringLiteral("/usr/share/php/Symfony/Component/Lock/autoload.php")))
        QSKIP("php-symfony-lock and php-illuminate-cache are not installed");
    QCOMPARE(m_cli->ask({ "ACL", "SETUSER", "lab", "on", ">p@ss/w\"rd", "~lockscope-lab:*", "+@all" }), "OK");
    m_cli->ask({ "ACL", "SETUSER", "default", "resetpass", ">other" });
    const QString uri = QStringLiteral("unix://lab:p%40ss%2Fw%22rd@") + m_cli->server().socketPath();
    const CliResult result = m_cli->stress(
        QStringLiteral("--clients 2 --keys 1 --hold 1..3 --retry 1..5 --sections 40 --wait 60s --ttl 50s --json --uri ")
            + uri,
        m_cli->shipped(file));
    QVERIFY2(result.status == 0, QByteArray(result.err + result.out).constData());
    const QJsonObject report = result.json();
    QCOMPARE(report[u"verdict"].toString(), u"held");
    QCOMPARE(report[u"sections"].toInt(), 40);
    QCOMPARE(report[u"errors"].toInt(-1), 0);
    QCOMPARE(report[u"linearizability"][u"verdict"].toString(), u"linearizable");
    QVERIFY(!report[u"adapter_name"].toString().isEmpty());
    QCOMPARE(m_cli->ask({ "DBSIZE" }), "0");
    QVERIFY(!m_cli->ask({ "INFO", "commandstats" }).contains("cmdstat_monitor"));
}

void CliAdaptersTest::theBrokenAdapterIsCaughtAndItsHabitNamed()
{
    const QString page = m_cli->path(QStringLiteral("report.html"));
    const CliResult result = m_cli->stress(
        QStringLiteral("--uri sandbox: --clients 3 --keys 1 --hold 5..10 --sections 300 --json --out ") + page,
        m_cli->shipped(QStringLiteral("broken.py")));
    QVERIFY2(result.status == 4, result.err.constData());
    const QJsonObject report = result.json();
    QCOMPARE(report[u"verdict"].toString(), u"violated");
    QCOMPARE(report[u"violations"][0][u"kind"].toString(), u"overlap");
    QCOMPARE(report[u"violations"][0][u"first"][u"token"].toString().size(), 32); // the adapter's own
    QVERIFY2(result.out.contains(R"("kind":"non_atomic_release")"), result.out.right(2000).constData());
    QVERIFY(fileContents(page).contains("non_atomic_release"));
}

void CliAdaptersTest::expectSetsTheExitCode()
{
    const QString history = m_cli->path(QStringLiteral("run.edn"));
    const QString options = QStringLiteral("--uri sandbox: --clients 2 --keys 1 --hold 5 --expect violated ");
    const CliResult held = m_cli->stress(
        options + QStringLiteral("--sections 5 --json --history ") + history, m_cli->scripted(QStringLiteral("none")));
    QCOMPARE(held.status, 1);
    QCOMPARE(held.json()[u"verdict"].toString(), u"held");
    QVERIFY(held.json()[u"habits"].toArray().isEmpty());
    QCOMPARE(fileContents(history).count(":type :ok"), 10);
    const CliResult violated = m_cli->stress(
        options + QStringLiteral("--stop-at-violation --duration 60"), m_cli->shipped(QStringLiteral("broken.py")));
    QVERIFY2(violated.status == 0, violated.err.constData());
}

// Both faults begin, but no client ever holds a lock.
void CliAdaptersTest::aFaultWithoutAVictimIsNamed()
{
    const CliResult result = m_cli->stress(QStringLiteral("--uri sandbox: --clients 1 --sections 20 --wait 0 --json "
                                                          "--fault pause-client:at=0 --fault crash-client:at=0"),
        m_cli->scripted(QStringLiteral("refuse")));
    QVERIFY2(result.json().value(u"faults_not_injected").toArray().size() == 2,
        QByteArray(result.err + result.out).constData());
}

// The adapter delays grants and releases until after the lease has ended, when another client holds the lock.
void CliAdaptersTest::delaysCreateNoOverlap()
{
    const CliResult result = m_cli->stress(
        QStringLiteral("--uri sandbox: --clients 4 --keys 1 --ttl 100 --hold 50..80 --retry 1..3 --sections 60 --json"),
        m_cli->scripted(QStringLiteral("delay")));
    const QJsonObject report = result.json();
    QVERIFY2(report[u"violation_count"].toInt(-1) == 0, QByteArray(result.err + result.out).constData());
    QVERIFY(report[u"late_grants"].toInt() > 0);
}

void CliAdaptersTest::aStalledRunIsNotAPass()
{
    const CliResult result = m_cli->stress(
        QStringLiteral("--uri sandbox: --clients 3 --keys 1 --ttl 2s --retry 10..20 --duration 5s --json"),
        m_cli->scripted(QStringLiteral("stall")));
    const QJsonObject report = result.json();
    QVERIFY2(report[u"verdict"].toString() == u"stalled", QByteArray(result.err + result.out).constData());
    QCOMPARE(result.status, 1);
    QCOMPARE(report[u"unfinished_waits"].toInt(), 3);
    QVERIFY(report[u"longest_wait_ms"].toDouble() > 3000);
    QCOMPARE(report[u"attempts"].toInt(),
        report[u"sections"].toInt() + report[u"refused"].toInt() + report[u"failed_attempts"].toInt());
    QVERIFY(report[u"foreign_deletes"].isNull() && report[u"handover_ms"][u"p99"].isNull());
}

void CliAdaptersTest::fencingTokensAreChecked()
{
    const CliResult result = m_cli->stress(QStringLiteral("--uri sandbox: --clients 1 --keys 1 --sections 3 --json"),
        m_cli->scripted(QStringLiteral("constant-fence")));
    QCOMPARE(result.status, 4);
    QCOMPARE(result.json()[u"fence_regressions"].toInt(), 2);
}

void CliAdaptersTest::aRunWithoutAGrantIsNotAPass_data()
{
    QTest::addColumn<QString>("quirk");
    QTest::addColumn<int>("unknown");
    QTest::newRow("always refused") << QStringLiteral("refuse") << 0;
    QTest::newRow("always an error") << QStringLiteral("fail") << 6;
}

void CliAdaptersTest::aRunWithoutAGrantIsNotAPass()
{
    QFETCH(const QString, quirk);
    QFETCH(const int, unknown);
    const CliResult result = m_cli->stress(
        QStringLiteral("--uri sandbox: --clients 2 --sections 6 --wait 0 --retry 1 --expect held --json"),
        m_cli->scripted(quirk));
    QCOMPARE(result.status, 1);
    const QJsonObject report = result.json();
    QCOMPARE(report[u"verdict"].toString(), u"not_tested");
    QCOMPARE(report[u"indeterminate"].toInt(-1), unknown);
    QCOMPARE(report[u"refused"].toInt(-1), 6 - unknown);
    QCOMPARE(result.out.contains("out of luck"), unknown > 0);
}

void CliAdaptersTest::anAdapterIsComparedWithAStrategy()
{
    const CliResult result = m_cli->stress(
        QStringLiteral("--uri sandbox: --compare set-nx --repeats 1 --clients 2 --sections 6 --wait 0 --json"),
        m_cli->scripted(QStringLiteral("refuse")));
    QCOMPARE(result.status, 1);
    const QJsonValue rows = result.json().value(u"comparison");
    QCOMPARE(rows[0][u"strategy"].toString(), u"adapter");
    QCOMPARE(rows[0][u"verdict"].toString(), u"not_tested");
    QCOMPARE(rows[1][u"verdict"].toString(), u"held");
}

QTEST_GUILESS_MAIN(CliAdaptersTest)
#include "tst_cliadapters.moc"
