// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyregistry.h"
#include "families/model/lockholders.h"
#include "locks/evidence/clientlist.h"
#include "locks/lockage.h"
#include "operations/release/releaseselection.h"
#include "operations/restore/savedttl.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// The rules that decide how old a hold is and whose it is, without a server.
class HoldEvidenceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noFamilyNeedsElements();
    void idleTimeIsDoubtedForEachCause();
    void everyLfuCounterIsDoubted();
    void listedAgeEndsAtItsRead();
    void joiningHolderDoesNotInheritTheAge();
    void reusedTokenHidesAcquisitions();
    void unreadHoldersMakeTheSelectionIncomplete();
    void onlyWholeNamesMatch_data();
    void onlyWholeNamesMatch();
    void savedTtlFormatStaysReadable();

private:
    static LockRecord oldLock(const QByteArray& token);
    static ReleaseSelection olderThanAnHour(const LockRecord& lock, const WatchStatus& status = {})
    {
        return ReleaseSelection::ofRows({ lock }, status, LockFilter::parse(QStringLiteral("held>1h")), now);
    }
    static constexpr SteadyTime now { 100'000s };
    static constexpr qint64 serverMs = 1'800'000'000'000;
};

LockRecord HoldEvidenceTest::oldLock(const QByteArray& token)
{
    LockRecord lock;
    lock.key = "lock:a";
    lock.token = token;
    lock.firstSeen = now - 2h;
    lock.verifiedAt = now;
    return lock;
}

void HoldEvidenceTest::noFamilyNeedsElements()
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    for (const QByteArray& name : registry.names()) {
        const FamilyId id = registry.byName(name);
        for (const KeyType type : { KeyType::Hash, KeyType::Set, KeyType::SortedSet, KeyType::List }) {
            if (registry.family(id).keyType() != type)
                continue;
            const KeySample sample { .key = "lock:job", .value = {}, .ttlMs = 30'000, .type = type, .size = 1 };
            QVERIFY2(registry.read(id, sample).holders.empty(), registry.name(id).data());
            QCOMPARE(registry.family(id).recognise(sample).confidence >= 0.9F, false);
        }
    }
}

void HoldEvidenceTest::idleTimeIsDoubtedForEachCause()
{
    const IdleTimeReading string { 7200, serverMs, 32 };
    const IdleTimeReading structure { 7200, serverMs };
    const qint64 recentSave = serverMs / 1000 - 60;
    QCOMPARE(idleTimeDoubt(string, {}), AgeDoubt::Unchecked);
    QCOMPARE(idleTimeDoubt(string, { true, true, true, 0, 10 }), AgeDoubt::Scripts);
    QCOMPARE(idleTimeDoubt({ 7200, serverMs, 65 }, { true, true, true, 0, 10 }), AgeDoubt::None);
    QCOMPARE(idleTimeDoubt(structure, { true, true, true, 0, 10 }), AgeDoubt::None);
    QCOMPARE(idleTimeDoubt(string, { true, false, true, 0, 10 }), AgeDoubt::None);
    QCOMPARE(idleTimeDoubt(string, { true, true, false, recentSave, 10 }), AgeDoubt::None);
    QCOMPARE(idleTimeDoubt(string, { true, false, false, recentSave, 10 }), AgeDoubt::Save);
    QCOMPARE(idleTimeDoubt(structure, { true, true, false, -1, 10 }), AgeDoubt::Save);
    QCOMPARE(idleTimeDoubt(structure, { true, true, false, recentSave - 8000, 10 }), AgeDoubt::None);
    QCOMPARE(idleTimeDoubt({ 7200, serverMs, 32, true }, { true, true, true, -1, 10 }), AgeDoubt::None);
}

void HoldEvidenceTest::everyLfuCounterIsDoubted()
{
    for (qint64 seconds = serverMs / 1000; seconds < serverMs / 1000 + 20'000'000; seconds += 99'991) {
        for (const qint64 counter : { 0, 5, 255 }) {
            const qint64 lfuBits = (((seconds / 60) & 0xffff) << 8) | counter;
            const qint64 idle = (seconds - lfuBits) & 0xffffff;
            QVERIFY(idle <= 1
                || idleTimeDoubt({ idle, seconds * 1000, 32 }, { true, false, false, 0, 5 }) == AgeDoubt::FormerLfu);
        }
    }
}

void HoldEvidenceTest::listedAgeEndsAtItsRead()
{
    LockRecord lock = oldLock("web-1:4711");
    lock.verifiedAt = lock.firstSeen;
    lock.isReadOnce = true;
    QCOMPARE(lock.heldFor(now), 0ms);
    QCOMPARE(olderThanAnHour(lock).count(), 0);
}

void HoldEvidenceTest::joiningHolderDoesNotInheritTheAge()
{
    const LockHolder first { "11@web-1", -1, 1, LockMode::Read };
    const LockHolder second { "12@web-2", -1, 1, LockMode::Read };
    LockRecord lock = oldLock({});
    lock.type = KeyType::Set;
    setHolders(lock, { LockMode::Read, { first } }, 0ms, { lock.firstSeen, serverMs, true });
    setHolders(lock, { LockMode::Read, { first, second } }, 0ms, { now - 5s, serverMs });
    QCOMPARE(olderThanAnHour(lock).nextBatch().holdersAt(0), QByteArrayList { first.token });
    setHolders(lock, { LockMode::Read, { second } }, 0ms, { now - 1s, serverMs });
    QCOMPARE(olderThanAnHour(lock).count(), 0);
}

void HoldEvidenceTest::reusedTokenHidesAcquisitions()
{
    WatchStatus polled;
    polled.listening = ListenMode::Polling;
    for (const bool isRandom : { false, true }) {
        LockRecord lock = oldLock(isRandom ? "7f9c2ba4e88f827d616045507605853e" : "web-1:4711");
        QCOMPARE(olderThanAnHour(lock).count(), 1);
        QCOMPARE(olderThanAnHour(lock, polled).count(), isRandom ? 1 : 0);
        lock.renewals = 3;
        QCOMPARE(olderThanAnHour(lock).count(), isRandom ? 1 : 0);
    }
}

void HoldEvidenceTest::unreadHoldersMakeTheSelectionIncomplete()
{
    LockRecord lock = oldLock({});
    lock.type = KeyType::Set;
    LockReading reading { LockMode::Read, { { "11@web-1" }, { "12@web-2" } } };
    setHolders(lock, reading, 0ms);
    QVERIFY(ReleaseSelection::ofRows({ lock }, {}, {}, now).coverage().isComplete());
    reading.holderCount = 5000;
    setHolders(lock, reading, 0ms);
    QVERIFY(!ReleaseSelection::ofRows({ lock }, {}, {}, now).coverage().isComplete());
}

void HoldEvidenceTest::onlyWholeNamesMatch_data()
{
    QTest::addColumn<bool>("matches");
    for (const char* name : { "web-1:421", "web-1", "app/web-1/421", "421@web-1", "web-1-421" })
        QTest::newRow(name) << true;
    for (const char* name :
        { "web-12:4217", "web-12", "web-1:4217", "4217@web-1", "web-1-canary", "my-web-1", "web", "421" })
        QTest::newRow(name) << false;
}

void HoldEvidenceTest::onlyWholeNamesMatch()
{
    QFETCH(const bool, matches);
    const ServerClient client { "10.0.0.5:40312", QTest::currentDataTag() };
    const HolderTraits holder { "web-1:421:5f1c0a9e", "web-1", "421" };
    QCOMPARE(clientTie(client, holder) != ClientTie::None, matches);
    QVERIFY(matches || !ClientIndex({ client }).find(holder.token));
}

void HoldEvidenceTest::savedTtlFormatStaysReadable()
{
    const std::optional<SavedTtl> saved = decodeSavedTtl("lockscope-ttl 1\n300000\nweb-1\n4711");
    QVERIFY(saved && saved->ttlMs == 300'000 && saved->token == "web-1\n4711");
    for (const char* payload :
        { "", "lockscope-ttl 1\n", "lockscope-ttl 1\n-5\nt", "lockscope-ttl 1\n5", "lockscope-ttl 2\n5\nt" })
        QVERIFY2(!decodeSavedTtl(payload), payload);
}

QTEST_GUILESS_MAIN(HoldEvidenceTest)
#include "tst_holdevidence.moc"
