// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/checkedlocks.h"

using namespace lockscope;
using namespace lockscope::checkedlocks;

/// The checks name the mistakes of an adapter on one server.
class LockMistakesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_WITHOUT(testPython()); }
    void mistakesAreNamed_data();
    void mistakesAreNamed();
};

// Mistakes that do not hide each other share a row, which saves time.
void LockMistakesTest::mistakesAreNamed_data()
{
    using enum Mistake;
    QTest::addColumn<QString>("quirks");
    QTest::addColumn<Findings>("findings");
    const auto addLock = [](const char* quirks, const Findings& findings) {
        QTest::newRow(quirks) << QString::fromLatin1(quirks) << findings;
    };

    addLock("never-acquires", { { "acquire", RefusesFreeLock } });
    addLock("ignores-reply", { { "exclusion", IgnoresRefusal } });
    addLock("no-nx", { { "exclusion", OverwritesHolder } });
    addLock("hash one-token", { { "exclusion", ReentersForeignLock } });
    addLock("keeps-lock", { { "release", ReleaseKeepsLock } });
    addLock("own-ttl refusal-renews hides-error",
        { { "ttl", TtlIgnored }, { "refused_attempt", AttemptHarmsHolder }, { "release_error", ReleaseHidesError } });
    addLock("one-hour error-deletes", { { "ttl", TtlIgnored }, { "acquire_error", CleanupHarmsHolder } });
    addLock("wait times-from-start", { { "long_wait", WaiterFailsAfterLongWait } });
    addLock("deletes-expired silent-extend", { { "interrupted_acquire", TakeoverNotAtomic } });
    addLock("wrong-unit error-acquires loads-once",
        { { "ttl", TtlInWrongUnit }, { "acquire_error", ErrorTakenForLock }, { "noscript", NeverReloadsScripts } });
    addLock("blind-release blind-renewal get-then-set error-renews wait barges-in",
        { { "late_release", UncheckedRelease }, { "late_renewal", UncheckedRenewal }, { "waiter", WaiterBargesIn },
            { "interrupted_acquire", AcquisitionNotAtomic }, { "renewal_error", ErrorTakenForRenewal } });
    addLock("get-then-del get-then-expire never-reconnects wait times-whole-wait",
        { { "interrupted_release", ReleaseNotAtomic }, { "interrupted_renewal", RenewalNotAtomic },
            { "reconnect", NeverReconnects }, { "long_wait", WaiterFailsAfterLongWait } });
    addLock("one-token idle-renewal script-hides-error",
        { { "late_release", SharedToken }, { "interrupted_acquire", SharedToken },
            { "release_error", ReleaseHidesError }, { "renewal", RenewalHasNoEffect } });
    addLock("renewal-deletes threads shared-object wait sleeps-through",
        { { "renewal", RenewalReleases }, { "threads", AttemptErasesToken }, { "waiter", WaiterMissesRelease } });
    addLock("watchdog revives silent-extend threads process-token",
        { { "lost_lock", WatchdogRevivesLock }, { "threads", ThreadsShareToken } });
}

void LockMistakesTest::mistakesAreNamed()
{
    QFETCH(const QString, quirks);
    QFETCH(const Findings, findings);
    compareFindings(runChecks(quirkyConfig(quirks, 1)), findings);
}

QTEST_GUILESS_MAIN(LockMistakesTest)
#include "tst_lockmistakes.moc"
