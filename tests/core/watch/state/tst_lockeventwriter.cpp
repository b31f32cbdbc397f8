// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/lockeventwriter.h"

#include "support/trackedtable.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class LockEventWriterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void eachUnreadHoldHasItsOwnId();
    void aHandoverNamesThePreviousToken();
    void aWriterThatIsOffWritesNothing();
    void theLastPermitHasItsOwnHoldTime();
};

void LockEventWriterTest::eachUnreadHoldHasItsOwnId()
{
    TrackedTable table;
    LockEventWriter writer(table.clock, table.locks, true);
    const UnreadHold released { table.clock.now() - 3ms, KeyVerb::Deleted, table.clock.now() - 1ms };
    const UnreadHold expired { table.clock.now(), KeyVerb::Expired, table.clock.now() };
    writer.addUnread({ 2, 1 }, "lock", FamilyId::None, { released, expired });
    const std::deque<LockEvent> events = table.locks.events->take();
    QCOMPARE(events.size(), size_t(4));
    QCOMPARE(events[0].kind, LockEventKind::Acquired);
    QCOMPARE(events[0].atMs - events[0].sinceMs, 3);
    QVERIFY(events[0].unread && !events[0].certain);
    QCOMPARE(events[1].kind, LockEventKind::Released);
    QCOMPARE(events[3].kind, LockEventKind::Expired);
    QCOMPARE(events[3].database, 2);
    QVERIFY(events[0].id == events[1].id && events[1].id != events[2].id);
    QCOMPARE(table.store().size(), size_t(0));
}

void LockEventWriterTest::aHandoverNamesThePreviousToken()
{
    TrackedTable table;
    LockEventWriter writer(table.clock, table.locks, true);
    LockRecord previous;
    previous.token = "old";
    previous.firstSeen = table.clock.now() - std::chrono::seconds(7);
    writer.addEnding(table.add("lock").record(), { LockEventKind::HolderChanged, false }, { table.clock.now() },
        LockEventSource::Pass, &previous);
    const LockEvent event = table.locks.events->take().at(0);
    QVERIFY(event.hasPreviousToken && !event.certain);
    QCOMPARE(event.previousToken, QByteArray("old"));
    QCOMPARE(event.hold.heldMs, 7000);
    QCOMPARE(event.token, QByteArray("token"));
}

void LockEventWriterTest::aWriterThatIsOffWritesNothing()
{
    TrackedTable table;
    LockEventWriter writer(table.clock, table.locks, false);
    const LockRecord record = table.add("lock").record();
    writer.add(record, LockEventKind::Found, LockEventSource::Pass);
    writer.addEnding(record, { LockEventKind::Released, true }, { table.clock.now() }, LockEventSource::Pass);
    writer.addUnread({}, "other", FamilyId::None, { UnreadHold() });
    writer.addGap({}, 1);
    QVERIFY(table.locks.events->isEmpty());
}

void LockEventWriterTest::theLastPermitHasItsOwnHoldTime()
{
    TrackedTable table;
    LockEventWriter writer(table.clock, table.locks, true);
    LockRecord record = table.add("semaphore").record();
    table.clock.advance(10min);
    const LockHolder permit { .token = "token", .mode = LockMode::Semaphore, .since = table.clock.now() - 2s };
    record.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(1, permit));
    writer.addEnding(record, { LockEventKind::Released, true }, { table.clock.now() }, LockEventSource::Pass);
    QCOMPARE(table.locks.events->take().at(0).hold.heldMs, 2000);
}

QTEST_GUILESS_MAIN(LockEventWriterTest)
#include "tst_lockeventwriter.moc"
