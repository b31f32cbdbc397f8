// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/watchmemory.h"

#include <QTest>

using namespace lockscope;

class WatchMemoryTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anEndingCountsOnce();
    void aGroupThatStopsDuringTheWatchIsALead();

private:
    static constexpr qint64 startMs = 1'700'000'000'000;

    static void addHold(LockAccount& account, LockEventKind ending, qint64 atMs)
    {
        LockEvent event;
        event.key = "lock:export";
        event.atMs = atMs;
        for (const LockEventKind kind : { LockEventKind::Acquired, ending }) {
            event.kind = kind;
            account.take(event);
        }
    }
};

void WatchMemoryTest::anEndingCountsOnce()
{
    WatchMemory memory;
    memory.restartAt(startMs);
    LockAccount account;
    addHold(account, LockEventKind::Expired, startMs + 1000);
    Recollection recalled { .groups
        = { { .pattern = "lock:export", .expiries = 3, .lastExpiredMs = startMs + 1000 } } };
    QCOMPARE(memory.take(recalled, account, startMs + 2000)->groups.first().expiries, 2);

    // The watch's own expiry was not recorded.
    recalled.groups.first().lastExpiredMs = startMs - 1000;
    QCOMPARE(memory.take(recalled, account, startMs + 2000)->groups.first().expiries, 3);
}

void WatchMemoryTest::aGroupThatStopsDuringTheWatchIsALead()
{
    constexpr qint64 lastMs = startMs + 300'000;
    WatchMemory memory;
    memory.restartAt(startMs);
    LockAccount account;
    addHold(account, LockEventKind::Released, lastMs);
    const RememberedGroup regular { .pattern = "lock:export",
        .keys = { "lock:export" },
        .acquisitions = 5,
        .lastAcquiredMs = lastMs,
        .periodMs = 60'000,
        .watchedUntilMs = lastMs + 10'000 };
    std::ignore = memory.take({ .groups = { regular } }, account, lastMs + 10'000);
    const auto groupAt = [&](qint64 nowMs) {
        ProblemReport report;
        report.takenAtMs = nowMs;
        report.groups = account.groups({}, nullptr, {});
        report.groups.first().result = GroupResult::Working;
        memory.markStoppedGroups(report, account);
        return report.groups.constFirst();
    };
    QCOMPARE(groupAt(lastMs + 70'000).result, GroupResult::Working);
    QCOMPARE(groupAt(lastMs + 100'000).result, GroupResult::Unverified);
    QCOMPARE(groupAt(lastMs + 100'000).lead.cause, LeadCause::Overdue);

    // The job may have run while the watch was disconnected.
    const WatchMemory connected = memory;
    memory.restartAt(lastMs + 95'000);
    QCOMPARE(groupAt(lastMs + 100'000).result, GroupResult::Working);

    memory = connected;
    addHold(account, LockEventKind::Released, lastMs + 99'000);
    QCOMPARE(groupAt(lastMs + 100'000).result, GroupResult::Working);
}

QTEST_GUILESS_MAIN(WatchMemoryTest)
#include "tst_watchmemory.moc"
