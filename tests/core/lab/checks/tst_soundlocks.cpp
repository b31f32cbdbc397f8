// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/report/stressoutcome.h"
#include "lab/report/stresswording.h"
#include "support/checkedlocks.h"

#include <QTemporaryFile>

using namespace lockscope;
using namespace lockscope::checkedlocks;

/// The checks accuse no correct lock.
class SoundLocksTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_WITHOUT(testPython()); }
    void peculiaritiesAreNoMistakes();
    void aKeyMayOutliveItsLease();
    void sideKeysAreNotTheLock();
    void anAdapterThatExitsIsRestarted();
    void anAdaptersOwnErrorIsNeitherAFailureNorAPass();
    void theTimeoutsOfAHangingAdapterOverlap();
};

void SoundLocksTest::peculiaritiesAreNoMistakes()
{
    for (const char* quirks : { "whole-seconds own-prefix signal-key renewal-limit", "hash watchdog" }) {
        const QList<LockCheck> checks = runChecks(quirkyConfig(QString::fromLatin1(quirks) + u" wait threads", 1));
        compareFindings(checks, {});
        QCOMPARE(untestedNames(checks), "minority_down majority slow_quorum");
    }
}

void SoundLocksTest::aKeyMayOutliveItsLease()
{
    const QList<LockCheck> checks = runChecks(quirkyConfig(QStringLiteral("expiry-in-hash"), 1));
    compareFindings(checks, {});
    QCOMPARE(untestedNames(checks), "minority_down majority slow_quorum waiter long_wait threads");
}

void SoundLocksTest::sideKeysAreNotTheLock()
{
    const QList<LockCheck> checks = runChecks(quirkyConfig(QStringLiteral("side-keys"), 1));
    compareFindings(checks, {});
    QCOMPARE(untestedNames(checks), "minority_down majority slow_quorum waiter long_wait threads");
}

void SoundLocksTest::anAdapterThatExitsIsRestarted()
{
    const QList<LockCheck> checks = runChecks(quirkyConfig(QStringLiteral("exits-on-extend"), 1));
    compareFindings(checks, {});
    QCOMPARE(untestedNames(checks),
        "renewal late_renewal interrupted_renewal renewal_error minority_down majority slow_quorum waiter long_wait "
        "threads");
}

void SoundLocksTest::anAdaptersOwnErrorIsNeitherAFailureNorAPass()
{
    for (const char* quirk : { "typo-in-acquire", "typo-in-release" }) {
        StressReport report;
        report.config = quirkyConfig(QString::fromLatin1(quirk), 1);
        report.counters.sections = 10;
        report.checks = runChecks(report.config);

        compareFindings(report.checks, {});
        QVERIFY2(stressHeadline(report).contains(u"lokc"), qPrintable(stressHeadline(report)));
        QCOMPARE(stressExitCode(StressOutcome::of(report), {}), 1);
        QCOMPARE(stressExitCode(StressOutcome::of(report), { .isOwnExperiment = true }), 0);
    }
}

void SoundLocksTest::theTimeoutsOfAHangingAdapterOverlap()
{
    QTemporaryFile hangs; // gets one byte for each process that hangs
    QVERIFY(hangs.open());
    StressConfig config = quirkyConfig(QStringLiteral("hangs-when-closed"), 1);
    config.adapter.append(hangs.fileName());
    config.timeout = std::chrono::minutes(10);

    CheckRunner runner(config, CheckDepth::All);
    runner.survey([&runner](const LockSurvey&) { runner.check([](const QList<LockCheck>&) {}); });
    QTRY_VERIFY_WITH_TIMEOUT(hangs.size() >= 4, 120'000);
}

QTEST_GUILESS_MAIN(SoundLocksTest)
#include "tst_soundlocks.moc"
