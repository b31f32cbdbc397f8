// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/livedeployment.h"
#include "deployment/memory/lockmemory.h"
#include "families/familyregistry.h"
#include "memory/oldestholds.h"
#include "support/testsupport.h"
#include "support/watchfixture.h"
#include "watch/state/keyclassifier.h"
#include "watch/state/storewalk.h"

#include <QFileInfo>
#include <QTemporaryDir>

using namespace lockscope;
using namespace std::chrono_literals;

/// The periodic work of the engine thread handles a bounded number of locks in each turn of its event loop.
class BoundedTurnsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anAgeSaveTakesOneStepPerTurn_data();
    void anAgeSaveTakesOneStepPerTurn();
    void theOldestHoldsAreSelected();
    void registriesAreFoundInSteps();
    void aScanSweepsEveryStep();

private:
    static constexpr quint32 step = StoreWalk::slotsPerStep;

    /// A greater `number` has been held longer. All of these locks have the same token.
    [[nodiscard]] static LockRecord numberedLock(quint32 number);
};

LockRecord BoundedTurnsTest::numberedLock(quint32 number)
{
    static const SteadyTime now = steadyNow();
    LockRecord lock;
    lock.key = "lock:" + QByteArray::number(number);
    lock.token = "f47ac10b-58cc-4372-a567-0e02b2c3d479";
    lock.family = FamilyRegistry::instance().byName("plain");
    lock.confidence = 1;
    lock.firstSeen = now - 1min - Milliseconds(number);
    lock.verifiedAt = now;
    lock.deadline = now + 1h;
    return lock;
}

void BoundedTurnsTest::anAgeSaveTakesOneStepPerTurn_data()
{
    QTest::addColumn<bool>("areLocksRemoved");
    QTest::addColumn<bool>("isShutDown");
    QTest::addColumn<quint32>("storedHolds");
    QTest::newRow("the first turn reads one step") << true << false << step;
    QTest::newRow("later turns read the rest") << false << false << 2 * step;
    QTest::newRow("a shutdown reads the rest") << false << true << 2 * step;
}

void BoundedTurnsTest::anAgeSaveTakesOneStepPerTurn()
{
    QFETCH(bool, areLocksRemoved);
    QFETCH(bool, isShutDown);
    QFETCH(quint32, storedHolds);
    const QTemporaryDir folder;
    qputenv("XDG_DATA_HOME", QFile::encodeName(folder.path()));

    // The address only names the files, because the engine is never started.
    DeploymentOptions options;
    options.specs = { *parseConnectionUri(QStringLiteral("redis://orders.invalid")) };
    options.timeout = 0ms;
    options.watch.follow = false;
    WatchEngine engine(options.specs.first(), std::make_shared<CommandGate>(true), options.watch);
    const QString file = EvidenceFiles::of(options.specs).ages;
    {
        bool isLoaded = false;
        LockMemory memory(&engine, options);
        memory.whenLoaded([&isLoaded] { isLoaded = true; });
        QTRY_VERIFY_WITH_TIMEOUT(isLoaded, 60'000);

        for (quint32 number = 0; number < 2 * step; ++number)
            engine.store().insert(numberedLock(number));
        Q_EMIT engine.passCompleted();
        for (quint32 slot = 0; areLocksRemoved && slot < 2 * step; ++slot)
            engine.store().remove(engine.store().slot(slot));

        if (isShutDown)
            memory.finish();
        else
            QTRY_VERIFY_WITH_TIMEOUT(QFileInfo::exists(file), 60'000);
    }

    const Result<StoredAges> ages = readAges(file, EvidenceMoment::of(SystemClock::instance()));
    VERIFY_RESULT(ages);
    QCOMPARE(ages->holds.size(), storedHolds);
}

void BoundedTurnsTest::theOldestHoldsAreSelected()
{
    constexpr quint32 surplus = 100;
    constexpr quint32 count = mostStoredAges + surplus;
    constexpr quint32 stride = 7919; // a prime, so each number occurs once
    OldestHolds oldest;
    for (quint32 i = 0; i < count; ++i)
        oldest.offer(numberedLock(i * stride % count));

    const std::vector<SharedLock> locks = oldest.take();
    QCOMPARE(locks.size(), mostStoredAges);
    const auto isOld
        = [limit = numberedLock(surplus).firstSeen](const SharedLock& lock) { return lock->firstSeen <= limit; };
    QVERIFY(std::ranges::all_of(locks, isOld));
}

void BoundedTurnsTest::registriesAreFoundInSteps()
{
    LockStore store;
    for (quint32 number = 0; number < 3 * step; ++number)
        store.insert(numberedLock(number));
    const auto named = [&store, spring = FamilyRegistry::instance().byName("spring-integration")] {
        return quint32(
            std::ranges::count_if(store.all(), [spring](const SharedLock& lock) { return lock->family == spring; }));
    };
    const auto isOwn = [](const LockStore::Slot& slot) { return slot.alive; };

    KeyClassifier classifier({}, [](const QByteArray&) { return true; });
    classifier.beginScan();
    QVERIFY(!classifier.findRegistries(store, isOwn));
    QCOMPARE(named(), step);

    // The first lock of the registry is gone by the next step.
    store.remove(store.slot(0));
    classifier.endScan(store, isOwn);
    QCOMPARE(named(), 3 * step - 1);
}

void BoundedTurnsTest::aScanSweepsEveryStep()
{
    constexpr qsizetype count = step + 500;
    WatchFixture fixture;
    QList<QByteArray> command { "MSET" };
    for (qsizetype number = 0; number < count; ++number)
        command << "lock:" + QByteArray::number(number) << "worker-" + QByteArray::number(number);
    fixture.run(command);
    fixture.watch();
    QVERIFY(fixture.settle());
    QCOMPARE(fixture.mirror().size(), count);

    // No notification tells of this, so only the sweep removes the locks.
    fixture.run({ "SWAPDB", "0", "1" });
    fixture.engine().refresh();
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.mirror().size() == 0, 60'000);
}

QTEST_GUILESS_MAIN(BoundedTurnsTest)
#include "tst_boundedturns.moc"
