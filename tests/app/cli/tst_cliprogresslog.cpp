// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/tcpproxy.h"

#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// Each line of the progress log is true when it appears, even over a slow link.
class CliProgressLogTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aWatchHasPrintedEachChange();
    void aRecordingSurvivesAKill();
    void savedAgesSurviveAKill_data();
    void savedAgesSurviveAKill();
    void verboseDoesNotEnableTheLog();

private:
    void hold(const QByteArray& key) { m_cli->ask({ "SET", key, "8c1c2d1e9a7b4c38b1d6e4f2a9c07722", "EX", "600" }); }
    static void killNow(QProcess& process)
    {
        process.kill();
        std::ignore = CliFixture::finish(process);
    }

    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<TcpProxy> m_link;
};

void CliProgressLogTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_link = std::make_unique<TcpProxy>(m_cli->server().socketPath());
    m_link->setDelay(Milliseconds(50));
    m_cli->setEnvironment(u"LOCKSCOPE_URI"_s, m_link->spec().redactedUri());
}

void CliProgressLogTest::aWatchHasPrintedEachChange()
{
    const auto watch = m_cli->startWithProgress({ u"watch"_s, u"--json"_s });
    QVERIFY(CliFixture::waitUntilWatching(*watch));

    hold("lock:a");
    QVERIFY(CliFixture::waitUntilWatching(*watch));
    watch->kill();
    QCOMPARE(CliFixture::finish(*watch).lines().value(0).value(u"event").toString(), u"acquired"_s);
}

void CliProgressLogTest::aRecordingSurvivesAKill()
{
    const auto recorder = m_cli->startWithProgress({ u"record"_s });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));

    hold("lock:a");
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    killNow(*recorder);
    QVERIFY(m_cli->run({ u"history"_s, u"--json"_s }).out.contains("lock:a"));
}

void CliProgressLogTest::savedAgesSurviveAKill_data()
{
    QTest::addColumn<QString>("command");
    QTest::newRow("watch") << u"watch"_s;
    QTest::newRow("diagnose") << u"diagnose --no-trace --duration 4m"_s;
}

void CliProgressLogTest::savedAgesSurviveAKill()
{
    QFETCH(QString, command);
    hold("lock:a");
    m_cli->ask({ "RESTORE", "lock:a", "64800000", m_cli->ask({ "DUMP", "lock:a" }), "REPLACE", "IDLETIME", "7300" });
    const auto process = m_cli->startWithProgress(command.split(u' '));
    QVERIFY(CliFixture::waitUntilSaved(*process, "ages"));
    killNow(*process);

    m_cli->ask({ "GET", "lock:a" }); // resets the idle time
    const QJsonObject shown = m_cli->run({ u"show"_s, u"lock:a"_s, u"--json"_s }).json();
    QCOMPARE(shown[u"held_ms"].toInteger() / 3'600'000, 2);
}

void CliProgressLogTest::verboseDoesNotEnableTheLog()
{
    const CliResult result = m_cli->run(u"record --verbose --duration 2s"_s.split(u' '));
    QCOMPARE(result.status, 0);
    QVERIFY2(!result.err.contains("lockscope-progress"), result.err.constData());
}

QTEST_GUILESS_MAIN(CliProgressLogTest)
#include "tst_cliprogresslog.moc"
