// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/schedules.h"
#include "support/checkedlocks.h"

#include <QThread>

using namespace lockscope;
using namespace lockscope::checkedlocks;

/// The less common mistakes of an adapter. They are apart from tst_lockmistakes, so that both can wait at once.
class RareLockMistakesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_WITHOUT(testPython()); }
    void mistakesAreNamed_data();
    void mistakesAreNamed();
    void aStallDoesNotHideAMistake();
};

namespace {

/// Blocks the event loop for longer than the second thread's head start, while the first thread's reply is withheld.
Task<> handOverWithStalls(Trial& trial)
{
    co_await schedules::warmUp(trial);

    auto* staller = new QTimer(&trial);
    QObject::connect(staller, &QTimer::timeout, staller, [&trial, stalls = 0]() mutable {
        if (trial.proxy(Actor::A).isWithholding() && ++stalls <= 3)
            QThread::msleep(800);
    });
    staller->start(0);
    co_await schedules::threadsHandOver(trial, 0);
}

} // namespace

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
    addLock("other-database outage-acquires wait keeps-trying",
        { { "acquire_error", ErrorTakenForLock }, { "waiter", WaiterKeepsTrying } });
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

void RareLockMistakesTest::aStallDoesNotHideAMistake()
{
    const StressConfig config = quirkyConfig(QStringLiteral("threads clears-token"), 1);
    std::optional<Status> opened;
    CheckServers servers;
    servers.open(1, [&opened](const Status& status) { opened = status; });
    QTRY_VERIFY_WITH_TIMEOUT(opened, 60'000);
    VERIFY_RESULT(*opened);

    std::optional<TrialOutcome> outcome;
    const LockProfile profile;
    TrialQueue queue(config, servers, profile);
    TrialQueue::Order order;
    order.isSurvey = true; // one run decides
    order.trial.clients = { PlannedTrial::Ttl::Long, PlannedTrial::Ttl::Long };
    order.trial.script = handOverWithStalls;
    order.onOutcome = [&outcome](const TrialOutcome& ended) { outcome = ended; };
    queue.add(std::move(order));

    QTRY_VERIFY_WITH_TIMEOUT(outcome, 120'000);
    QCOMPARE(outcome->kind, TrialOutcome::Kind::Wrong);
    QCOMPARE(outcome->mistake, Mistake::ReleaseErasesToken);
}

QTEST_GUILESS_MAIN(RareLockMistakesTest)
#include "tst_rarelockmistakes.moc"
