// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/tracefixture.h"
#include "support/writtenrecording.h"

#include <QDateTime>

using namespace lockscope;

namespace {

CliResult runNameCommand(TraceFixture& fixture, const QString& line) { return fixture.cli.run(line.split(u' ')); }

} // namespace

/// An operator who knows only the name of a job.
class CliNamesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void historyTakesAKeyAPatternOrAName();
    void listAndShowNameSimilarKeys();
};

void CliNamesTest::historyTakesAKeyAPatternOrAName()
{
    TraceFixture fixture(QStringLiteral(LOCKSCOPE_CLI));
    const QString file = fixture.cli.path(QStringLiteral("a.lockrec"));
    {
        WrittenRecording written(file, QDateTime::currentMSecsSinceEpoch() - 60'000);
        written.hold("lock:sendInvoice:8842", 1500, LockEventKind::Expired);
        written.hold("lock:sendInvoice:8842", 1000);
        written.hold("lock:other", 1000);
    }
    const auto history = [&](const char* words, const QString& in = {}) {
        return runNameCommand(
            fixture, QStringLiteral("history %1 --in %2").arg(QLatin1StringView(words), in.isEmpty() ? file : in));
    };
    QCOMPARE(history("*Invoice* --json").lines().size(), 2);
    QCOMPARE(history("--name send-invoice --json").lines().size(), 2);
    QCOMPARE(history("--key *Invoice* --json").lines().size(), 0);
    const CliResult script = history("send-invoice --json");
    QVERIFY2(script.out.isEmpty() && script.err.contains("lock:sendInvoice:8842"), script.err.constData());
    const QByteArray text = history("send-invoice").out;
    QVERIFY2(text.contains("What happened:") && text.contains("may have run twice") && !text.contains("lock:other"),
        text.constData());
    QVERIFY(!history("other").out.contains("twice"));
    QVERIFY(history("payroll").err.contains("no recorded key"));
    QCOMPARE(history("lock:other --name other").status, 2);
    QCOMPARE(history("--name ::").status, 2);

    const QString part = fixture.cli.path(QStringLiteral("part.lockrec"));
    QCOMPARE(
        runNameCommand(fixture, QStringLiteral("history --name invoice --in %1 --out %2").arg(file, part)).status, 0);
    const QByteArray exported = history("--json", part).out;
    QCOMPARE(exported.count(R"("ended":)"), 2);
    QVERIFY(!exported.contains("lock:other"));
}

void CliNamesTest::listAndShowNameSimilarKeys()
{
    TraceFixture fixture(QStringLiteral(LOCKSCOPE_CLI));
    fixture.client.run({ "SET", "job-lock:weeklyInvoice", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b" });
    fixture.client.run({ "SELECT", "4" });
    fixture.client.run({ "SET", "WEEKLY_INVOICE", "1" });
    QCOMPARE(runNameCommand(fixture, QStringLiteral("show weekly-invoice --json")).status, 1);
    QCOMPARE(fixture.callsOf("scan"), 0);
    for (const QString& line : { QStringLiteral("show weekly-invoice"), QStringLiteral("list weekly-invoice") }) {
        const QByteArray hint = runNameCommand(fixture, line).err;
        QVERIFY2(hint.contains("job-lock:weeklyInvoice") && hint.contains("WEEKLY_INVOICE  (exists, database 4)"),
            hint.constData());
    }
}

QTEST_GUILESS_MAIN(CliNamesTest)
#include "tst_clinames.moc"
