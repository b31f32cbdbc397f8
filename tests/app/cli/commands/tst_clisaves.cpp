// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/savetrials.h"
#include "support/testsupport.h"

using namespace lockscope;

/// Every command that writes a file, on a full disk and in a read-only folder.
class CliSavesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void theOldFileStays_data();
    void theOldFileStays();

private:
    std::unique_ptr<CliFixture> m_cli;
};

void CliSavesTest::theOldFileStays_data()
{
    QTest::addColumn<QString>("line");
    const auto row = [](const char* name, const char* line) { QTest::newRow(name) << QString::fromLatin1(line); };
    row("report of a release", "force-release lock:a --any-token --reason test --yes --report");
    row("export of the audit log", "audit --export");
    row("locks at the end", "watch --json --duration 0.1 --snapshot-at-end");
    row("report of the lab", "stress --no-checks --clients 2 --keys 1 --hold 0..1 --sections 5 --out");
    row("history of the lab", "stress --no-checks --clients 2 --keys 1 --hold 0..1 --sections 5 --json --history");
    row("comparison",
        "stress --no-checks --compare set-nx,lua --clients 2 --keys 1 --hold 0..1 --sections 5 --repeats 1 --out");
}

void CliSavesTest::theOldFileStays()
{
    QFETCH(QString, line);
    const QString fault = diskFault(QStringLiteral("old.json"), "what was there before\n", [&](const QString& path) {
        m_cli->ask({ "SET", "lock:a", "the-token", "PX", "60000" });
        const CliResult result = m_cli->run(line.split(QLatin1Char(' ')) << path);
        const QString told = QString::fromUtf8(result.err + result.out);
        return result.status == 0 ? Status() : fail(ErrorKind::Storage, told);
    });
    QVERIFY2(fault.isEmpty(), qPrintable(fault));
}

QTEST_GUILESS_MAIN(CliSavesTest)
#include "tst_clisaves.moc"
