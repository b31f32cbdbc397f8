// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testfiles.h"
#include "support/testsupport.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// How the checks of `stress` reach its output and exit code. tst_stressoutcome has every combination.
class CliStressChecksTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void aDefaultRunFailsABrokenLock();
    void anExperimentKeepsItsAnswer_data();
    void anExperimentKeepsItsAnswer();

private:
    CliResult stress(const QString& options)
    {
        return m_cli->run(QString(u"stress --uri sandbox: --timeout 60s --clients 1 "_s + options).split(u' '));
    }
    std::unique_ptr<CliFixture> m_cli;
};

// One client cannot show the mistake in the load.
void CliStressChecksTest::aDefaultRunFailsABrokenLock()
{
    const QString json = m_cli->path(u"report.json"_s);
    const QString junit = m_cli->path(u"junit.xml"_s);
    const CliResult result = stress(u"--strategy unsafe-get-del --rate 5 --out %1 --junit %2"_s.arg(json, junit));
    QVERIFY2(result.status == 4, QByteArray(result.err + result.out).constData());
    QVERIFY2(result.out.startsWith("FAILED: "), result.out.constData());
    QVERIFY(result.out.indexOf("\nChecks: ") < result.out.indexOf("\nno violation\n"));

    QVERIFY(result.out.contains("\nno violation\n  The load did not provoke"));
    QCOMPARE(result.out.count("\n  passed "), 1);
    QVERIFY(result.out.lastIndexOf("\n  FAILED ") < result.out.indexOf("\n  passed "));

    const QJsonDocument report = QJsonDocument::fromJson(fileContents(json));
    QCOMPARE(report[u"verdict"].toString(), u"held");
    const QJsonArray checks = report[u"checks"].toArray();
    const auto failed = std::find_if(
        checks.begin(), checks.end(), [](const QJsonValue& check) { return check[u"result"].toString() == u"failed"; });
    QVERIFY(failed != checks.end());

    const QJsonValue check = *failed;
    for (const QJsonValue& sentence : { check[u"cause"], check[u"fix"], check[u"steps"][0][u"text"] })
        QVERIFY(!sentence.toString().isEmpty() && result.out.contains(sentence.toString().toUtf8()));
    QVERIFY(fileContents(junit).contains("<failure "));
}

void CliStressChecksTest::anExperimentKeepsItsAnswer_data()
{
    QTest::addColumn<QString>("options");
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("start");
    const auto row = [](const char* options, int status, const char* start) {
        QTest::newRow(options) << QString::fromLatin1(options) << status << QByteArray(start);
    };

    row("--strategy set-nx --fail-on-findings", 0, "no violation\n");
    row("--strategy unsafe-get-del --duration 2s", 4, "FAILED: ");
    row("--strategy unsafe-no-ttl --expect held", 0, "FAILED: ");
    row("--strategy unsafe-no-ttl --expect held --fail-on-findings", 4, "FAILED: ");
    row("--strategy unsafe-ignore-reply", 4, "FAILED: ");
    row("--strategy unsafe-ignore-reply --no-checks", 0, "no violation\n");
    row("--compare set-nx,unsafe-ignore-reply --repeats 1", 4, "FAILED: unsafe-ignore-reply");
}

void CliStressChecksTest::anExperimentKeepsItsAnswer()
{
    QFETCH(const QString, options);
    QFETCH(const int, status);
    QFETCH(const QByteArray, start);

    const CliResult result = stress(u"--sections 3 "_s + options);
    QVERIFY2(result.status == status && result.out.startsWith(start), QByteArray(result.err + result.out).constData());
    if (options.contains(u"--compare"))
        return;

    const QByteArrayList lines = result.out.trimmed().split('\n');
    QCOMPARE(lines.last(), lines.first());
    QCOMPARE(result.err.contains("Check failed: "), start == "FAILED: ");
}

QTEST_GUILESS_MAIN(CliStressChecksTest)
#include "tst_clistresschecks.moc"
