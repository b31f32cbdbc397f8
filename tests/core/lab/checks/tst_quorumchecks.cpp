// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/checkedlocks.h"

using namespace lockscope;
using namespace lockscope::checkedlocks;

/// The checks of an adapter that asks three masters in turn. Its renewals are left out, to save time.
class QuorumChecksTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_WITHOUT(testPython()); }
    void aSoundQuorumPasses();
    void quorumMistakesAreNamed();
};

void QuorumChecksTest::aSoundQuorumPasses()
{
    const QList<LockCheck> checks = runChecks(quirkyConfig(QStringLiteral("silent-extend"), 3));
    compareFindings(checks, {});
    QCOMPARE(untestedNames(checks), "renewal late_renewal interrupted_renewal renewal_error waiter long_wait threads");
}

void QuorumChecksTest::quorumMistakesAreNamed()
{
    compareFindings(runChecks(quirkyConfig(QStringLiteral("silent-extend needs-every-master ignores-time"), 3)),
        { { "minority_down", Mistake::NeedsEveryMaster }, { "slow_quorum", Mistake::IgnoresElapsedTime } });
    compareFindings(runChecks(quirkyConfig(QStringLiteral("silent-extend counts-reachable"), 3)),
        { { "acquire_error", Mistake::ErrorTakenForLock }, { "majority", Mistake::AcceptsMinority } });
}

QTEST_GUILESS_MAIN(QuorumChecksTest)
#include "tst_quorumchecks.moc"
