// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/checkedlocks.h"

using namespace lockscope;
using namespace lockscope::checkedlocks;

/// The less common mistakes of an adapter. They are apart from tst_lockmistakes, so that both can wait at once.
class RareLockMistakesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_WITHOUT(testPython()); }
    void mistakesAreNamed_data();
    void mistakesAreNamed();
};

// Mistakes that do not hide each other share a row, which saves time.
void RareLockMistakesTest::mistakesAreNamed_data()
{
    using enum Mistake;
    QTest::addColumn<QString>("quirks");
    QTest::addColumn<Findings>("findings");
    const auto addLock = [](const char* quirks, const Findings& findings) {
        QTest::newRow(quirks) << QString::fromLatin1(quirks) << findings;
    };

    addLock("misspells", { { "acquire", FailsOnFreeLock } });
    addLock("no-key", { { "exclusion", LeavesNoKey } });
    addLock("single-use", { { "release", CannotAcquireAgain } });
    addLock("denies-release", { { "release", ReleaseMisreports } });
    addLock("tenfold", { { "ttl", TtlTooLong } });
    addLock(
        "denies-renewal hour-first", { { "renewal", RenewalRefused }, { "interrupted_acquire", CrashBlocksLonger } });
    addLock("renewal-persists threads clears-token",
        { { "renewal", RenewalNeverExpires }, { "threads", ReleaseErasesToken },
            { "release_error", ReleaseNotRepeatable } });
    addLock("ignores-renewal wait deducts-wait",
        { { "late_renewal", RenewsLostLock }, { "long_wait", WaiterGetsExpiredLock } });
    addLock("revives wait signal-key awaits-signal",
        { { "lost_lock", RenewalRevivesLock }, { "waiter", WaiterMissesExpiry } });
    addLock("expires-twice", { { "interrupted_acquire", ResumedAcquisitionHarms } });
    addLock("hash threads process-token", { { "threads", ThreadsShareLock } });
    addLock("watchdog blind-renewal silent-extend",
        { { "late_release", UncheckedWatchdog }, { "late_renewal", UncheckedWatchdog } });
}

void RareLockMistakesTest::mistakesAreNamed()
{
    QFETCH(const QString, quirks);
    QFETCH(const Findings, findings);
    compareFindings(runChecks(quirkyConfig(quirks, 1)), findings);
}

QTEST_GUILESS_MAIN(RareLockMistakesTest)
#include "tst_rarelockmistakes.moc"
