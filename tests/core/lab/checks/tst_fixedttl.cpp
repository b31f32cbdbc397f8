// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/report/stressoutcome.h"
#include "support/checkedlocks.h"

using namespace lockscope;
using namespace lockscope::checkedlocks;

/// Adapters that ignore `ttl_ms`, and whose TTL is too long to wait for.
class FixedTtlTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_WITHOUT(testPython()); }
    void aCorrectLockPasses_data();
    void aCorrectLockPasses();
    void mistakesAreFound();
    void aStoredDeadlineIsNotAccused();

private:
    [[nodiscard]] static StressReport check(const char* quirks, int seconds, int masters = 1)
    {
        StressReport report;
        report.config = quirkyConfig(QString::fromLatin1(quirks), masters);
        report.config.ttl = std::chrono::seconds(seconds);
        report.counters.sections = 10;
        report.checks = runChecks(report.config);
        return report;
    }
};

void FixedTtlTest::aCorrectLockPasses_data()
{
    QTest::addColumn<QByteArray>("quirks");
    QTest::addColumn<int>("seconds");
    QTest::addColumn<int>("masters");
    QTest::addColumn<QByteArray>("untested");
    QTest::newRow("the TTL that the checks usually request")
        << QByteArray("one-minute side-keys other-database threads wait") << 60 << 1
        << QByteArray("renewal minority_down majority slow_quorum waiter long_wait");
    QTest::newRow("a quorum") << QByteArray("one-hour") << 3600 << 3
                              << QByteArray("renewal slow_quorum waiter long_wait threads");
}

void FixedTtlTest::aCorrectLockPasses()
{
    QFETCH(const QByteArray, quirks);
    QFETCH(const int, seconds);
    QFETCH(const int, masters);
    const StressReport report = check(quirks.constData(), seconds, masters);

    compareFindings(report.checks, {});
    QTEST(untestedNames(report.checks), "untested");
    QCOMPARE(stressExitCode(StressOutcome::of(report), {}), 0);
}

void FixedTtlTest::mistakesAreFound()
{
    const StressReport report = check("half-minute blind-release hour-first get-then-expire", 30);
    compareFindings(report.checks,
        { { "late_release", Mistake::UncheckedRelease }, { "interrupted_acquire", Mistake::CrashBlocksLonger },
            { "interrupted_renewal", Mistake::RenewalNotAtomic } });
    QVERIFY(stepsText(worstChecksFirst(report.checks).value(0)).contains(u"ends the lease on the server"));
}

void FixedTtlTest::aStoredDeadlineIsNotAccused()
{
    const StressReport report = check("half-minute ttl-later deadline-token", 30);
    compareFindings(report.checks, {});
    QVERIFY(untestedNames(report.checks).contains("interrupted_acquire"));
}

QTEST_GUILESS_MAIN(FixedTtlTest)
#include "tst_fixedttl.moc"
