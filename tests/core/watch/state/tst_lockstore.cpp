// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/lockstore.h"

#include "support/testseed.h"
#include "support/testsupport.h"

#include <QHash>
#include <QMap>
#include <QRandomGenerator>

using namespace lockscope;

class TestLockStore : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void cameAndWentIsNoChange();
    void slotIsUsedAgainWithANewGeneration();
    void postponedUpdatesReachEachEarlierLockOnce();
    void agreesWithANaiveModel();
    void prefetchAcceptsAnyKeys();
    void aLargeTableBecomesStaleInSteps();
};

namespace {

LockRecord record(const QByteArray& key, const QByteArray& token = "t", qint32 database = 0)
{
    LockRecord result;
    result.key = key;
    result.token = token;
    result.database = database;
    return result;
}

} // namespace

void TestLockStore::cameAndWentIsNoChange()
{
    LockStore store;
    store.remove(store.insert(record("a")));
    LockDelta delta;
    store.takeChanges(delta);
    QVERIFY(delta.changed.empty());
    QVERIFY(delta.removed.empty());
    QVERIFY(!store.hasChanges());
}

void TestLockStore::slotIsUsedAgainWithANewGeneration()
{
    LockStore store;
    const LockId first = store.insert(record("a")).record().id;
    LockDelta delta;
    store.takeChanges(delta);
    QCOMPARE(delta.changed.size(), size_t(1));
    store.remove(*store.find(first));
    QVERIFY(!store.find(first));
    // It rests first: many others are freed before it has another lock.
    for (size_t i = 0; i < restingSlots; ++i) {
        const LockId other = store.insert(record("other")).record().id;
        QVERIFY(other.slot != first.slot);
        store.remove(*store.find(other));
    }
    delta = {};
    store.takeChanges(delta);
    QCOMPARE(delta.removed, std::vector { first });
    const LockId second = store.insert(record("b")).record().id;
    QCOMPARE(second.slot, first.slot);
    QVERIFY(!(second == first));
    delta = {};
    store.takeChanges(delta);
    QCOMPARE(delta.changed.size(), size_t(1));
    QVERIFY(delta.changed.front()->id == second);
}

void TestLockStore::aLargeTableBecomesStaleInSteps()
{
    constexpr size_t locks = 5 * LockStore::slotsUpdatedAtOnce;
    LockStore store;
    for (size_t i = 0; i < locks; ++i)
        store.insert(record(QByteArray::number(qint64(i))));
    store.insert(record("confirmed"));
    store.insert(record("released"));
    store.insert(record("elsewhere", "t", 1));
    LockDelta first;
    store.takeChanges(first);

    store.markStale({});
    QCOMPARE(store.find(0, "confirmed")->record().state, LockState::Stale);
    store.setState(*store.find(0, "confirmed"), LockState::Held);
    store.remove(*store.find(0, "released"));

    size_t stale = 0;
    while (store.hasChanges()) {
        LockDelta delta;
        store.takeChanges(delta);
        QVERIFY(delta.changed.size() < 2 * LockStore::slotsUpdatedAtOnce);
        for (const SharedLock& lock : delta.changed)
            stale += lock->state == LockState::Stale ? 1 : 0;
    }
    QCOMPARE(stale, locks);
    QCOMPARE(store.find(0, "confirmed")->record().state, LockState::Held);
    QCOMPARE(store.find(1, "elsewhere")->record().state, LockState::Held);
}

void TestLockStore::postponedUpdatesReachEachEarlierLockOnce()
{
    constexpr quint32 locks = 3 * LockStore::slotsUpdatedAtOnce;
    LockStore store;
    for (quint32 i = 0; i < locks; ++i)
        store.insert(record(QByteArray::number(i), "t"));

    // This many free slots let exactly one new lock reuse a slot.
    for (quint32 i = 0; i <= restingSlots; ++i)
        store.remove(store.slot(locks - 1 - i));

    quint32 calls = 0;
    const auto appendToTokens = [&](char letter) {
        store.updateAll({}, [&calls, letter](LockStore& updated, LockStore::Slot& slot) {
            ++calls;
            updated.edit(slot).token += letter;
        });
    };
    appendToTokens('a');
    QCOMPARE(calls, LockStore::slotsUpdatedAtOnce);

    QVERIFY(store.insert(record("reused slot", "t")).record().id.slot < locks);
    QCOMPARE(store.insert(record("new slot", "t")).record().id.slot, locks);
    appendToTokens('b');
    store.insert(record("last", "t"));

    const QHash<QByteArray, QByteArray> later { { "reused slot", "tb" }, { "new slot", "tb" }, { "last", "t" } };
    for (const SharedLock& lock : store.all())
        QCOMPARE(lock->token, later.value(lock->key, "tab"));
}

void TestLockStore::agreesWithANaiveModel()
{
    const quint32 seed = testSeed();
    QRandomGenerator random(seed);
    LockStore store;
    QMap<std::pair<qint32, QByteArray>, QByteArray> model;
    QHash<quint32, LockRecord> mirror; // what a consumer of the deltas knows
    for (int step = 0; step < 60'000; ++step) {
        const qint32 database = qint32(random.bounded(2));
        const QByteArray key = QByteArray::number(random.bounded(1000));
        LockStore::Slot* slot = store.find(database, key);
        QCOMPARE(slot != nullptr, model.contains({ database, key }));
        const QByteArray token = QByteArray::number(step);
        if (!slot) {
            store.insert(record(key, token, database));
            model.insert({ database, key }, token);
        } else if (random.bounded(3) == 0) {
            store.remove(*slot);
            model.remove({ database, key });
        } else {
            store.edit(*slot).token = token;
            store.touch(*slot);
            model.insert({ database, key }, token);
        }
        QCOMPARE(store.size(), size_t(model.size()));
        if (random.bounded(200) != 0)
            continue;
        LockDelta delta;
        store.takeChanges(delta);
        QVERIFY(!store.hasChanges());
        for (const LockId id : delta.removed) {
            QVERIFY(mirror.contains(id.slot) && mirror.value(id.slot).id == id);
            mirror.remove(id.slot);
        }
        for (const LockRecord& changed : delta.changed) {
            QVERIFY(!mirror.contains(changed.id.slot) || mirror.value(changed.id.slot).id == changed.id);
            mirror.insert(changed.id.slot, changed);
        }
        QCOMPARE(mirror.size(), model.size());
        for (const LockRecord& known : std::as_const(mirror))
            QCOMPARE(known.token, model.value({ known.database, known.key }));
    }
}

void TestLockStore::prefetchAcceptsAnyKeys()
{
    LockStore store;
    QByteArrayList keys { "", "absent" };
    for (int i = 0; i < 30'000; ++i) {
        keys.append(QByteArray::number(i));
        LockStore::Slot& slot = store.insert(record(keys.last()));
        if (i % 3 == 0)
            store.remove(slot);
    }
    LockDelta delta;
    store.takeChanges(delta);
    const std::vector<QByteArrayView> views(keys.cbegin(), keys.cend());
    for (size_t first = 0; first <= views.size(); ++first)
        store.prefetch(0, std::span(views).subspan(first));
    QVERIFY(!store.hasChanges());
    QVERIFY(store.find(0, "1") && !store.find(0, "3"));
}

QTEST_GUILESS_MAIN(TestLockStore)
#include "tst_lockstore.moc"
