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
    event.kind = LockEventKind::Released;
    LockIncidents incidents((AlertSetting()));
    QVERIFY(incidents.take(event, locks, momentAfter(4s)).empty());
    event.kind = LockEventKind::Evicted;
    const std::vector<LockIncident> found = incidents.take(event, locks, momentAfter(4s));
    QCOMPARE(found.size(), size_t(1));
    QCOMPARE(found[0].condition, AlertCondition::Lost);
    QCOMPARE(found[0].lock->key, record.key);
    QCOMPARE(found[0].endedHoldMs.value_or(0), 4000);
}

void LockIncidentsTest::fencingTokensAreComparedByKeyAndDatabase()
{
    AlertSetting setting;
    setting.fenceOf = [](const QByteArray& token) { return std::optional<qint64>(token.toLongLong()); };
    LockIncidents incidents(setting);
    const auto isBack = [&incidents](qint32 database, const QByteArray& token) {
        LockEvent event;
        event.kind = LockEventKind::Acquired;
        event.database = database;
        event.key = "lock:a";
        event.token = token;
        event.hasToken = true;
        const std::vector<LockIncident> found = incidents.take(event, LockMirror(), momentAfter(0s));
        return found.size() == 1 && found[0].condition == AlertCondition::FenceBack && !found[0].endedHoldMs;
    };
    QVERIFY(!isBack(0, "7"));
    QVERIFY(!isBack(0, "9"));
    QVERIFY(!isBack(0, "9"));
    QVERIFY(!isBack(1, "8"));
    QVERIFY(isBack(0, "8"));
}

QTEST_GUILESS_MAIN(LockIncidentsTest)
#include "tst_lockincidents.moc"
