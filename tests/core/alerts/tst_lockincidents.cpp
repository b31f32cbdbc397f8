// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/lockincidents.h"

#include "support/nodestatuses.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class LockIncidentsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aLossDescribesTheHoldThatEnded();
    void fencingTokensAreComparedByKeyAndDatabase();
};

void LockIncidentsTest::aLossDescribesTheHoldThatEnded()
{
    LockRecord record;
    record.id = { 0, 1 };
    record.key = "lock:a";
    record.token = "token";
    record.confidence = 1;
    record.firstSeen = record.acquiredAt = momentAfter(0s).now;
    LockMirror locks;
    locks.put(SharedLock(record));
    LockEvent event;
    event.id = record.id;
    event.key = record.key;
    event.token = record.token;
    event.hasToken = true;
    event.kind = LockEventKind::Evicted;
    const LockIncident found = incidentOfEvent(AlertCondition::Lost, event, locks, momentAfter(4s)).value();
    QCOMPARE(found.condition, AlertCondition::Lost);
    QCOMPARE(found.lock->key, record.key);
    QCOMPARE(found.endedHoldMs.value_or(0), 4000);
}

void LockIncidentsTest::fencingTokensAreComparedByKeyAndDatabase()
{
    AlertSetting setting;
    setting.fenceOf = [](const QByteArray& token) { return std::optional<qint64>(token.toLongLong()); };
    FencingCheck incidents(setting);
    const auto isBack = [&incidents](qint32 database, const QByteArray& token) {
        LockEvent event;
        event.kind = LockEventKind::Acquired;
        event.database = database;
        event.key = "lock:a";
        event.token = token;
        event.hasToken = true;
        const std::optional<LockIncident> found = incidents.take(event, LockMirror(), momentAfter(0s));
        return found && found->condition == AlertCondition::FenceBack && !found->endedHoldMs;
    };
    QVERIFY(!isBack(0, "7"));
    QVERIFY(!isBack(0, "9"));
    QVERIFY(!isBack(0, "9"));
    QVERIFY(!isBack(1, "8"));
    QVERIFY(isBack(0, "8"));
}

QTEST_GUILESS_MAIN(LockIncidentsTest)
#include "tst_lockincidents.moc"
