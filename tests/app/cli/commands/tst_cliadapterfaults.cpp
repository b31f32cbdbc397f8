// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/adapterfixture.h"
#include "support/buildpaths.h"
#include "support/testsupport.h"

#include <QSet>

#include <csignal>

using namespace lockscope;

/// Faults reach an adapter's real processes and connections.
class CliAdapterFaultsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        SKIP_WITHOUT(testPython());
        m_cli = std::make_unique<AdapterFixture>(cliPath(), sourceDir());
    }
    void cleanup() { QTRY_VERIFY_WITH_TIMEOUT(!m_cli->hasLiveProcess(), 30'000); }
    void aPauseStopsTheWatchdogToo();
    void aCrashKillsTheWatchdogAndTheClientReturns();
    void aCrashExposesALockWithoutTtl();
    void anExpiryTimeInTheValueIsNoHabit();
    void networkFaultsGiveUnknownOutcomes_data();
    void networkFaultsGiveUnknownOutcomes();
    void aKilledLabLeavesNoProcess();

private:
    [[nodiscard]] std::unique_ptr<QProcess> start(const QString& options, const char* quirk)
    {
        return m_cli->start(m_cli->arguments(
            QStringLiteral("--duration 600 --keys 1 --json ") + options, m_cli->scripted(QString::fromLatin1(quirk))));
    }
    [[nodiscard]] static QJsonObject interrupt(QProcess& process)
    {
        ::kill(pid_t(process.processId()), SIGINT);
        return CliFixture::finish(process).json();
    }

    std::unique_ptr<AdapterFixture> m_cli;
};

// A watchdog that kept running would renew the lock throughout the pause.
void CliAdapterFaultsTest::aPauseStopsTheWatchdogToo()
{
    const auto process = start(QStringLiteral("--clients 2 --ttl 500 --hold 20 --retry 10 --stop-at-violation "
                                              "--fault pause-client:at=1ms,every=4s,for=3s"),
        "watchdog");
    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(result.status == 4, result.err.constData());
    QCOMPARE(result.json()[u"violations"][0][u"cause"].toString(), u"client_paused");
}

void CliAdapterFaultsTest::aCrashKillsTheWatchdogAndTheClientReturns()
{
    const auto process = start(
        QStringLiteral("--clients 1 --ttl 300 --hold 10 --retry 10 --fault crash-client:at=1ms,for=50ms"), "watchdog");
    const auto holders = [this] {
        const QList<QByteArray> granted = m_cli->processesWith("granted");
        return QSet<QByteArray>(granted.begin(), granted.end()).size();
    };
    QTRY_COMPARE_WITH_TIMEOUT(holders(), 3, 60'000); // the check, the victim and its successor
    const QJsonObject report = interrupt(*process);
    QCOMPARE(report[u"crashes"].toInt(), 1);
    QCOMPARE(report[u"violation_count"].toInt(-1), 0);
    QCOMPARE(m_cli->ask({ "DBSIZE" }), "0");
}

void CliAdapterFaultsTest::aCrashExposesALockWithoutTtl()
{
    const auto process = start(
        QStringLiteral("--clients 2 --ttl 100 --hold 5 --retry 10..40 --stop-at-violation --fault crash-client:at=1ms"),
        "no-ttl");
    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(result.status == 4, result.err.constData());
    const QJsonObject report = result.json();
    QCOMPARE(report[u"violations"][0][u"kind"].toString(), u"orphan");
    QCOMPARE(report[u"habits"][0][u"kind"].toString(), u"no_ttl");
}

void CliAdapterFaultsTest::anExpiryTimeInTheValueIsNoHabit()
{
    const QStringList adapter { testPython(), QStringLiteral("-S"), sourceDir("/tests/support/quirkylock.py"),
        QStringLiteral("expiry-in-hash"), QStringLiteral("no-ttl"), QStringLiteral("silent-extend") };
    const CliResult result
        = m_cli->stress(QStringLiteral("--uri sandbox: --json --clients 2 --sections 5 --fail-on-findings"), adapter);
    QVERIFY2(result.status == 0, result.out.constData());
}

void CliAdapterFaultsTest::networkFaultsGiveUnknownOutcomes_data()
{
    QTest::addColumn<QString>("fault");
    QTest::newRow("drop-answers") << QStringLiteral("drop-answers:at=1ms,every=300ms");
    QTest::newRow("kill-connection") << QStringLiteral("kill-connection:at=1ms,every=100ms");
}

void CliAdapterFaultsTest::networkFaultsGiveUnknownOutcomes()
{
    QFETCH(const QString, fault);
    const auto process = start(QStringLiteral("--clients 1 --ttl 50s --hold 1 --retry 5 --fault ") + fault, "none");
    QTRY_VERIFY_WITH_TIMEOUT(m_cli->processesWith("error").size() >= 2, 60'000);
    const QJsonObject report = interrupt(*process);
    QVERIFY(report[u"indeterminate"].toInt() > 0);
    QCOMPARE(report[u"violation_count"].toInt(-1), 0);
}

// The hanging process reads nothing, so the end of its input would not stop it.
void CliAdapterFaultsTest::aKilledLabLeavesNoProcess()
{
    const auto process = start(QStringLiteral("--clients 1"), "hang");
    QTRY_VERIFY_WITH_TIMEOUT(m_cli->processesWith("misbehaves").size() == 1, 60'000);
    QVERIFY(m_cli->hasLiveProcess());
    process->kill();
    QVERIFY(process->waitForFinished(30'000));
}

QTEST_GUILESS_MAIN(CliAdapterFaultsTest)
#include "tst_cliadapterfaults.moc"
