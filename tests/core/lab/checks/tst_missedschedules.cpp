// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/schedules.h"
#include "lab/checks/trialqueue.h"
#include "support/checkedlocks.h"

using namespace lockscope;
using namespace lockscope::checkedlocks;

/// A schedule that did not really happen is repeated, and never passes.
class MissedSchedulesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_WITHOUT(testPython()); }
    void aStarvedWatchdogIsStillFound();
};

void MissedSchedulesTest::aStarvedWatchdogIsStillFound()
{
    constexpr int patience = 240'000;
    const StressConfig config = quirkyConfig(QStringLiteral("watchdog revives starves"), 1);
    std::optional<Status> opened;
    CheckServers servers;
    servers.open(1, [&opened](const Status& status) { opened = status; });
    QTRY_VERIFY_WITH_TIMEOUT(opened.has_value(), patience);
    VERIFY_RESULT(*opened);

    LockProfile profile;
    profile.hasRequestedTtl = true;
    std::optional<TrialOutcome> outcome;
    TrialQueue::Order order;
    order.trial = { schedules::lostLock, { PlannedTrial::Ttl::Short, PlannedTrial::Ttl::Short } };
    order.onOutcome = [&outcome](const TrialOutcome& ended) { outcome = ended; };

    TrialQueue queue(config, servers, profile);
    queue.add(order);
    QTRY_VERIFY_WITH_TIMEOUT(outcome.has_value(), patience);
    QVERIFY2(outcome->kind == TrialOutcome::Kind::Wrong, qPrintable(outcome->text));
    QVERIFY(outcome->mistake == Mistake::WatchdogRevivesLock);
}

QTEST_GUILESS_MAIN(MissedSchedulesTest)
#include "tst_missedschedules.moc"
