// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"

using namespace lockscope;

/// `wait KEY`: ends when nobody holds the lock, and takes nothing.
class CliWaitTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void init() { m_cli->ask({ "FLUSHALL" }); }
    void aFreeLockEndsItAtOnce();
    void aLockInAnotherDatabaseIsNotFree();
    void aReleaseEndsIt();
    void theEndOfTheLeaseEndsIt();
    void statusOneWhenTheTimeIsUp();
    void aSignalEndsIt();
    void noConnectionIsStatusThree();

private:
    CliResult run(const QString& arguments) { return m_cli->run(arguments.split(QLatin1Char(' '))); }
    [[nodiscard]] bool isLookedAt() { return m_cli->ask({ "INFO", "commandstats" }).contains("cmdstat_pttl"); }
    std::unique_ptr<CliFixture> m_cli;
};

void CliWaitTest::aFreeLockEndsItAtOnce()
{
    const CliResult result = run(QStringLiteral("wait lock:a"));
    QVERIFY2(result.status == 0, result.err.constData());
    QCOMPARE(result.out, QByteArray());
    const CliResult json = run(QStringLiteral("wait lock:a --json"));
    QCOMPARE(json.json().value(QLatin1StringView("key")).toString(), QStringLiteral("lock:a"));
    QCOMPARE(json.json().value(QLatin1StringView("free")).toBool(), true);
    QVERIFY(json.json().contains(QLatin1StringView("waited_ms")));
}

void CliWaitTest::aLockInAnotherDatabaseIsNotFree()
{
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "600000" });
    m_cli->ask({ "MOVE", "lock:a", "3" });
    for (const char* options : { "", " --json", " --quiet" }) {
        const CliResult refused = run(QStringLiteral("wait lock:a") + QLatin1StringView(options));
        QVERIFY2(refused.status == 2 && refused.err.contains("--db 3") && refused.err.contains("--db 0"),
            refused.err.constData());
        QCOMPARE(refused.out, QByteArray());
    }
    QCOMPARE(run(QStringLiteral("wait lock:b")).status, 0);
    QCOMPARE(run(QStringLiteral("wait lock:a --db 3 --for 0")).status, 1);

    const QString uri = QStringLiteral("--uri %1?db=0").arg(m_cli->uri());
    for (const QString& choice : { QStringLiteral("--db 0"), QStringLiteral("-n 0"), uri })
        QVERIFY2(run(QStringLiteral("wait lock:a ") + choice).status == 0, qPrintable(choice));

    // A lock of that name in the default database is the one that is meant.
    m_cli->ask({ "SET", "lock:a", "ours", "PX", "600000" });
    QCOMPARE(run(QStringLiteral("wait lock:a --for 0")).status, 1);
}

void CliWaitTest::aReleaseEndsIt()
{
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "600000" });
    m_cli->ask({ "CONFIG", "RESETSTAT" });
    const auto process = m_cli->start({ QStringLiteral("wait"), QStringLiteral("lock:a") });
    QTRY_VERIFY_WITH_TIMEOUT(isLookedAt(), 20000);
    QCOMPARE(process->state(), QProcess::Running);
    m_cli->ask({ "DEL", "lock:a" });
    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(result.status == 0, result.err.constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
}

void CliWaitTest::theEndOfTheLeaseEndsIt()
{
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "700" });
    QCOMPARE(run(QStringLiteral("wait lock:a --for 1m")).status, 0);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
}

void CliWaitTest::statusOneWhenTheTimeIsUp()
{
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "600000" });
    const CliResult result = run(QStringLiteral("wait lock:a --for 300ms"));
    QCOMPARE(result.status, 1);
    QVERIFY2(result.err.contains("lock:a") && result.err.contains("theirs"), result.err.constData());
    const CliResult json = run(QStringLiteral("wait lock:a --for 0 --json"));
    QCOMPARE(json.status, 1);
    QCOMPARE(json.json().value(QLatin1StringView("free")).toBool(true), false);
}

void CliWaitTest::aSignalEndsIt()
{
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "600000" });
    m_cli->ask({ "CONFIG", "RESETSTAT" });
    const auto process = m_cli->start({ QStringLiteral("wait"), QStringLiteral("lock:a") });
    QTRY_VERIFY_WITH_TIMEOUT(isLookedAt(), 20000);
    process->terminate();
    QCOMPARE(CliFixture::finish(*process).status, 130);
}

void CliWaitTest::noConnectionIsStatusThree()
{
    QCOMPARE(run(QStringLiteral("wait lock:a --for 10s --uri unix:///nonexistent/redis.sock")).status, 3);
}

QTEST_GUILESS_MAIN(CliWaitTest)
#include "tst_cliwait.moc"
