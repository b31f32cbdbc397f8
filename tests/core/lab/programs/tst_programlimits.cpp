// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programtester.h"
#include "lab/report/stressprogramtext.h"
#include "support/buildpaths.h"
#include "support/testprograms.h"
#include "support/testsupport.h"

#include <QEventLoop>
#include <QTcpServer>

using namespace lockscope;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// Real programs reach each limit of their test, which is lowered for that purpose.
class ProgramLimitsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_WITHOUT(testPython()); }
    void aRunMustConnectInTime();
    void theFirstRunIsEnded();
    void theWaitForARenewalIsLimited();
    void theWaitForATakeoverIsLimited();
    void theWholeTestIsEnded();
    void theRunsAreCounted();
    void theRecordedCommandsAreLimited();
    void theServersMemoryIsLimited();
    void oneGroupDoesNotUseUpTheKeys();
    void anUntestedGroupPreventsAPass();
    void aFixedPortIsOnlyOnLocalhost();

private:
    [[nodiscard]] static QStringList job(const QString& quirks)
    {
        return QStringList { testPython(), u"-S"_s, sourceDir("/tests/support/quirkyjob.py") } + quirks.split(u' ');
    }
    [[nodiscard]] static ProgramReport reportOf(
        const QStringList& command, const ProgramBudget& budget, std::optional<Milliseconds> duration = {});
};

ProgramReport ProgramLimitsTest::reportOf(
    const QStringList& command, const ProgramBudget& budget, std::optional<Milliseconds> duration)
{
    QEventLoop loop;
    ProgramReport latest;
    const auto observe = [&loop, &latest](const ProgramReport& report, bool isFinal) {
        latest = report;
        if (isFinal)
            loop.quit();
    };

    const auto tester
        = std::make_unique<ProgramTester>(ProgramConfig { .command = command, .duration = duration }, observe, budget);
    loop.exec();
    return latest;
}

void ProgramLimitsTest::aRunMustConnectInTime()
{
    const ProgramReport report = reportOf({ u"sleep"_s, u"30"_s }, { .connection = 100ms });
    QVERIFY2(report.obstacle.contains(u"did not connect"), qPrintable(report.obstacle));
    QVERIFY(report.runs == 1 && !report.exitCode);
}

void ProgramLimitsTest::theFirstRunIsEnded()
{
    const ProgramReport report = reportOf(job(u"holds-forever"_s), { .firstRun = 4s });
    QVERIFY2(report.obstacle.contains(u"had to be ended"), qPrintable(report.obstacle));
    QVERIFY(report.runs == 1 && report.result() == CheckResult::NotTested);
}

void ProgramLimitsTest::theWaitForARenewalIsLimited()
{
    const ProgramReport report = reportOf(job(u"holds-forever"_s), { .overtime = 100ms }, 3s);
    const QString headline = programHeadline(report);
    QVERIFY2(report.result() == CheckResult::Passed, qPrintable(headline));
    QVERIFY2(headline.contains(u"No renewal of job:lock was seen; its TTL needs") && headline.contains(u"shorter TTL"),
        qPrintable(headline));
    QCOMPARE_GE(report.locks.constFirst().neededDuration.value_or(0s).count(), 3600);
}

void ProgramLimitsTest::theWaitForATakeoverIsLimited()
{
    const ProgramReport report = reportOf(job(u"ttl-later waits timed-token"_s), { .takeover = 100ms }, 2s);
    QVERIFY2(report.obstacle.contains(u"still waiting"), qPrintable(programHeadline(report)));
    QVERIFY(report.result() == CheckResult::NotTested);

    // Without a time in the token, the lab has not shown the waiter that the lock is stale.
    const ProgramReport untimed = reportOf(job(u"ttl-later waits"_s), { .takeover = 100ms }, 2s);
    QVERIFY2(programHeadline(untimed).contains(u"leaves the lock without a TTL"), qPrintable(programHeadline(untimed)));
    QVERIFY(untimed.result() == CheckResult::Passed);
}

void ProgramLimitsTest::theWholeTestIsEnded()
{
    const ProgramReport report = reportOf(job(u"holds-forever"_s), { .test = 500ms });
    QVERIFY2(report.obstacle.contains(u"minutes"), qPrintable(report.obstacle));
    QCOMPARE(report.result(), CheckResult::NotTested);
}

void ProgramLimitsTest::theRunsAreCounted()
{
    const ProgramReport report = reportOf(job(u"orders"_s), { .runs = 7 });
    QVERIFY2(report.obstacle.contains(u"limit of 7 runs"), qPrintable(report.obstacle));
    QCOMPARE(report.runs, 7);

    // One lock has passed, but the others were not tested.
    QCOMPARE(report.locks.size(), 1);
    QCOMPARE(report.result(), CheckResult::NotTested);
}

void ProgramLimitsTest::theRecordedCommandsAreLimited()
{
    const ProgramReport report = reportOf(job(u"floods"_s), { .recordedMiB = 1 });
    QVERIFY2(report.obstacle.contains(u"limit of 1 MiB"), qPrintable(report.obstacle));
    QCOMPARE(report.runs, 1);
}

void ProgramLimitsTest::theServersMemoryIsLimited()
{
    const ProgramReport report = reportOf(job(u"fills-server"_s), { .serverMiB = 8 });
    QVERIFY2(report.output.join(u' ').contains(u"OOM"), qPrintable(report.obstacle));
    QCOMPARE(report.result(), CheckResult::NotTested);
}

void ProgramLimitsTest::oneGroupDoesNotUseUpTheKeys()
{
    const ProgramReport report = reportOf(job(u"orders plain-del"_s), { .keys = 2 });
    QCOMPARE(report.result(), CheckResult::Failed);
    QVERIFY(report.checks.last().cause.contains(u"Only 2 of the 4"));
}

void ProgramLimitsTest::anUntestedGroupPreventsAPass()
{
    const ProgramReport report = reportOf(job(u"orders"_s), { .keys = 1 });
    QVERIFY2(report.obstacle.contains(u"Only 1 of the 4"), qPrintable(programHeadline(report)));
    QCOMPARE(reportOf(job(u"orders"_s), { .keys = 2 }).result(), CheckResult::Passed);
}

void ProgramLimitsTest::aFixedPortIsOnlyOnLocalhost()
{
    // A listener on all addresses would collide with this one.
    QTcpServer neighbor;
    if (!neighbor.listen(QHostAddress(u"127.0.0.2"_s), quint16(11'000 + QCoreApplication::applicationPid() % 4000)))
        QSKIP("this system has only one loopback address");
    const ProgramConfig config { .redisPort = neighbor.serverPort() };
    QVERIFY(checkProgramPort(config));

    QTcpServer ipv6;
    if (ipv6.listen(QHostAddress::LocalHostIPv6, config.redisPort))
        QVERIFY(!checkProgramPort(config));
}

QTEST_GUILESS_MAIN(ProgramLimitsTest)
#include "tst_programlimits.moc"
