// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/expirytally.h"
#include "families/fieldttl.h"
#include "reports/lockmeter.h"
#include "support/connectionsupport.h"
#include "support/scriptedserver.h"
#include "support/steppedclock.h"
#include "support/testsupport.h"
#include "support/watchfixture.h"
#include "watch/state/lockverifier.h"

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

using Kinds = QList<LockEventKind>;

constexpr const char* firstOwner = "7f9c2ba4e88f827d616045507605853e";
constexpr const char* secondOwner = "0b1d4c6e9a2f47b3815c7d0e3f6a9b24";
constexpr const char* thirdOwner = "c4a7e1905b3d48f2a6e09d7c1b5f3e82";

/// A tracker and a verifier on a virtual clock. The test supplies all readings and notifications.
struct WatchedHash {
    SteppedClock clock;
    ScriptedServer server;
    Connection connection { server.spec(), openGate(true) };
    LockTracker tracker;
    LockVerifier verifier { connection, clock, tracker, {} };
    QByteArray key = "locks";

    explicit WatchedHash(LockTracker::Options options = {})
        : tracker(clock, std::move(options))
    {
        verifier.setHearing(ListenMode::Notifications);
    }

    [[nodiscard]] KeyReading reading(const std::vector<KeyElement>& fields, qint64 ttlMs = -1) const
    {
        KeyReading read;
        read.outcome = KeyReading::Outcome::Present;
        read.sample = { key, {}, ttlMs, false, KeyType::Hash, fields, fields.size() };
        read.sample.serverMs = clock.wallNow().toMSecsSinceEpoch();
        read.sentAt = clock.now() - 2ms;
        read.receivedAt = clock.now();
        return read;
    }

    /// A read that client tracking has prompted.
    void apply(const KeyReading& read)
    {
        tracker.apply(read, { .byEvent = true, .written = true, .touched = true, .writtenAt = clock.now() });
    }

    void readAfter(Milliseconds pause, const std::vector<KeyElement>& fields)
    {
        clock.advance(pause);
        apply(reading(fields));
    }

    [[nodiscard]] std::vector<LockEvent> takeEvents()
    {
        LockDelta delta;
        tracker.takeEvents(delta);
        return { delta.events.begin(), delta.events.end() };
    }

    [[nodiscard]] Kinds takeKinds()
    {
        Kinds kinds;
        for (const LockEvent& event : takeEvents())
            kinds += event.kind;
        return kinds;
    }

    [[nodiscard]] Milliseconds age() { return tracker.find(key)->record().heldFor(clock.now()); }
};

} // namespace

/// Where the hold of a hash field begins and ends.
class HashFieldsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyAnotherOwnerBeginsAHold_data();
    void onlyAnotherOwnerBeginsAHold();
    void eachFieldHasItsOwnHolds();
    void overlappingFieldsDoNotAddUpTheirAges();
    void fieldsCanChangeHandsTogether();
    void aRecordHasSeveralOwnerFields();
    void aDeletionAtTheDeadlineIsAnExpiry_data();
    void aDeletionAtTheDeadlineIsAnExpiry();
    void aVanishedFieldLacksTheTtlOfItsKey();
    void aKnownFieldThatVanishesEndsByItsOwnDeadline();
    void anUnknownFieldThatVanishesIsAnEndedHold();
    void aFieldThatAWaiterFindsExpiredHasExpired();
    void aFieldEndsBesideOtherFields_data();
    void aFieldEndsBesideOtherFields();
    void fieldsThatExpireTogetherHaveAnEventEach();
    void expiriesOfFieldsCountForMetricsAndAlerts();
};

void HashFieldsTest::onlyAnotherOwnerBeginsAHold_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("after");
    QTest::addColumn<bool>("isNewHold");

    const qint64 nowMs = SteppedClock().wallNow().toMSecsSinceEpoch();
    const auto until = [nowMs](const QByteArray& owner, qint64 ms) -> QByteArray {
        return owner + ':' + QByteArray::number(nowMs + ms);
    };
    const auto counted = [](const QByteArray& owner, const QByteArray& count) -> QByteArray {
        return R"({"owner":")" + owner + R"(","count":)" + count + '}';
    };
    QTest::newRow("same token") << QByteArray(firstOwner) << QByteArray(firstOwner) << false;
    QTest::newRow("other token") << QByteArray(firstOwner) << QByteArray(secondOwner) << true;
    QTest::newRow("reentry") << counted(firstOwner, "1") << counted(firstOwner, "2") << false;
    QTest::newRow("other owner, same count") << counted(firstOwner, "1") << counted(secondOwner, "1") << true;
    QTest::newRow("new deadline") << until(firstOwner, 10'000) << until(firstOwner, 60'000) << false;
    QTest::newRow("other owner and deadline") << until(firstOwner, 10'000) << until(secondOwner, 60'000) << true;
}

void HashFieldsTest::onlyAnotherOwnerBeginsAHold()
{
    QFETCH(const QByteArray, before);
    QFETCH(const QByteArray, after);
    QFETCH(const bool, isNewHold);
    WatchedHash hash({ .possible = true });
    hash.readAfter(0s, { { "invoice-run", before } });
    hash.readAfter(15s, { { "invoice-run", before } });
    QCOMPARE(hash.takeKinds(), Kinds { LockEventKind::Found });

    hash.readAfter(5s, { { "invoice-run", after } });
    QCOMPARE(hash.takeKinds(), isNewHold ? Kinds { LockEventKind::HolderChanged } : Kinds());
    QCOMPARE(hash.age(), isNewHold ? 0s : 20s);

    hash.readAfter(1s, { { "invoice-run", after } });
    QCOMPARE(hash.takeKinds(), Kinds());
}

void HashFieldsTest::eachFieldHasItsOwnHolds()
{
    WatchedHash hash;
    hash.readAfter(0s, { { "catalog", firstOwner }, { "invoices", secondOwner } });
    QCOMPARE(hash.takeKinds(), Kinds { LockEventKind::Found });

    hash.readAfter(20s, { { "catalog", firstOwner }, { "invoices", thirdOwner } });
    const std::vector<LockEvent> events = hash.takeEvents();
    QCOMPARE(events.size(), 1U);
    QCOMPARE(events.front().kind, LockEventKind::HolderChanged);
    QCOMPARE(events.front().token, QByteArray("invoices"));
    QCOMPARE(events.front().previousToken, QByteArray("invoices"));
    QCOMPARE(events.front().hold.heldMs, 20'000);
    QCOMPARE(hash.age(), 20s);

    hash.readAfter(3s, { { "catalog", secondOwner }, { "invoices", thirdOwner } });
    QCOMPARE(hash.takeKinds(), Kinds { LockEventKind::HolderChanged });
    QCOMPARE(hash.age(), 3s);
}

void HashFieldsTest::overlappingFieldsDoNotAddUpTheirAges()
{
    WatchedHash hash;
    hash.readAfter(0s, { { "catalog", firstOwner } });
    hash.readAfter(20s, { { "catalog", firstOwner }, { "invoices", secondOwner } });
    QCOMPARE(hash.age(), 20s);

    hash.readAfter(3s, { { "invoices", secondOwner } });
    QCOMPARE(hash.age(), 3s);
}

void HashFieldsTest::fieldsCanChangeHandsTogether()
{
    WatchedHash hash;
    hash.readAfter(0s, { { "catalog", firstOwner }, { "invoices", secondOwner } });
    QCOMPARE(hash.takeKinds(), Kinds { LockEventKind::Found });

    hash.readAfter(20s, { { "catalog", secondOwner }, { "invoices", thirdOwner } });
    QByteArrayList ended;
    for (const LockEvent& event : hash.takeEvents())
        ended += event.previousToken;
    QCOMPARE(ended, QByteArrayList({ "catalog", "invoices" }));
    QCOMPARE(hash.age(), 0s);
}

void HashFieldsTest::aRecordHasSeveralOwnerFields()
{
    WatchedHash hash;
    hash.key = "lock:import";
    hash.readAfter(0s, { { "owner", "web-1.example.com" }, { "pid", "4711" }, { "count", "1" } });
    hash.readAfter(5s, { { "owner", "web-1.example.com" }, { "pid", "4711" }, { "count", "2" } });
    QCOMPARE(hash.takeKinds(), Kinds { LockEventKind::Found });

    hash.readAfter(5s, { { "owner", "web-1.example.com" }, { "pid", "4712" }, { "count", "2" } });
    QCOMPARE(hash.takeKinds(), Kinds { LockEventKind::HolderChanged });
}

void HashFieldsTest::aDeletionAtTheDeadlineIsAnExpiry_data()
{
    QTest::addColumn<bool>("hasFieldTtl");
    QTest::addColumn<int>("afterMs");
    QTest::addColumn<KeyVerb>("precedingVerb");
    QTest::addColumn<LockEventKind>("ending");
    QTest::newRow("only del") << true << 4000 << KeyVerb::Ignored << LockEventKind::Expired;
    QTest::newRow("hexpired") << true << 4000 << KeyVerb::FieldExpired << LockEventKind::Expired;
    QTest::newRow("hdel") << true << 4000 << KeyVerb::ElementRemoved << LockEventKind::Released;
    QTest::newRow("renewed") << true << 4000 << KeyVerb::ElementSet << LockEventKind::Released;
    QTest::newRow("early") << true << 3900 << KeyVerb::Ignored << LockEventKind::Released;
    QTest::newRow("deadline of the key") << false << 4000 << KeyVerb::Ignored << LockEventKind::Released;
}

void HashFieldsTest::aDeletionAtTheDeadlineIsAnExpiry()
{
    QFETCH(const bool, hasFieldTtl);
    QFETCH(const int, afterMs);
    QFETCH(const KeyVerb, precedingVerb);
    QFETCH(const LockEventKind, ending);
    WatchedHash hash;
    hash.apply(hash.reading({ { "invoice-run", firstOwner, 0, hasFieldTtl ? 4000 : -1 } }, hasFieldTtl ? -1 : 4000));

    hash.clock.advance(Milliseconds(afterMs));
    if (precedingVerb != KeyVerb::Ignored)
        hash.verifier.handleEvent({ 0, hash.key, precedingVerb }, true);
    hash.verifier.handleEvent({ 0, hash.key, KeyVerb::Deleted }, true);
    QCOMPARE(hash.takeKinds(), Kinds({ LockEventKind::Found, ending }));
}

void HashFieldsTest::aVanishedFieldLacksTheTtlOfItsKey()
{
    ScriptedServer server;
    server.addConnection(ScriptedServer::handshake().expect("HPTTL").send("*1\r\n:-2\r\n"));
    Connection connection(server.spec(), openGate(true));
    connection.open();
    QTRY_VERIFY(connection.isReady());

    std::optional<StructureReading> read;
    readFieldTtls(connection, "locks", { 1, { { "invoice-run", firstOwner } }, 3'600'000, {} }, false,
        [&read](StructureReading hash) { read = std::move(hash); });
    QTRY_VERIFY(read);
    QVERIFY(read->hasEnded);
    QCOMPARE(read->ttlMs, 0);
    QCOMPARE(read->elements.size(), 1U);
}

void HashFieldsTest::aKnownFieldThatVanishesEndsByItsOwnDeadline()
{
    for (const Milliseconds pause : { 1s, 4s }) {
        WatchedHash hash;
        hash.apply(hash.reading({ { "invoice-run", firstOwner, 0, 4000 } }, 3'600'000));

        hash.clock.advance(pause);
        KeyReading vanished = hash.reading({ { "invoice-run", firstOwner } }, 0);
        vanished.hasEnded = true;
        hash.apply(vanished);
        const LockEventKind ending = pause < 4s ? LockEventKind::Released : LockEventKind::Expired;
        QCOMPARE(hash.takeKinds(), Kinds({ LockEventKind::Found, ending }));
    }
}

void HashFieldsTest::anUnknownFieldThatVanishesIsAnEndedHold()
{
    WatchedHash hash;
    KeyReading vanished = hash.reading({ { "invoice-run", firstOwner } }, 0);
    vanished.hasEnded = true;
    hash.apply(vanished);

    const std::vector<LockEvent> events = hash.takeEvents();
    QCOMPARE(events.size(), 2U);
    QCOMPARE(events.front().token, QByteArray("invoice-run"));
    QCOMPARE(events.back().kind, LockEventKind::Released);
    QVERIFY(!events.back().certain);
    QVERIFY(!hash.tracker.knows(hash.key));
}

void HashFieldsTest::aFieldThatAWaiterFindsExpiredHasExpired()
{
    WatchFixture fixture;
    if (fixture.run({ "HPTTL", "locks", "FIELDS", "1", "invoice-run" }).items.empty())
        QSKIP("the server has no hash-field TTLs");
    fixture.run({ "HSET", "locks", "invoice-run", firstOwner });
    fixture.run({ "PEXPIRE", "locks", "3600000" });
    fixture.run({ "HPEXPIRE", "locks", "3000", "FIELDS", "1", "invoice-run" });
    fixture.watch(WatchOptions());
    QVERIFY(fixture.settle());

    const auto hasEnded = [&fixture] {
        fixture.run({ "HGET", "locks", "invoice-run" });
        return !fixture.lock("locks");
    };
    QTRY_VERIFY_WITH_TIMEOUT(hasEnded(), 60'000);
    QVERIFY(!fixture.mirror().kindsOf("locks").contains(LockEventKind::Released));
    for (const LockEvent& event : fixture.mirror().events())
        QCOMPARE_LE(event.ttlMs, 3000);
}

void HashFieldsTest::aFieldEndsBesideOtherFields_data()
{
    QTest::addColumn<QByteArray>("field");
    QTest::addColumn<int>("afterMs");
    QTest::addColumn<bool>("isAcquiredAgain");
    QTest::addColumn<LockEventKind>("ending");
    QTest::newRow("first field") << QByteArray("archive") << 4000 << false << LockEventKind::Expired;
    QTest::newRow("last field") << QByteArray("invoices") << 4000 << false << LockEventKind::Expired;
    QTest::newRow("acquired again") << QByteArray("invoices") << 4000 << true << LockEventKind::Expired;
    QTest::newRow("before its deadline") << QByteArray("invoices") << 3900 << false << LockEventKind::Released;
}

void HashFieldsTest::aFieldEndsBesideOtherFields()
{
    QFETCH(const QByteArray, field);
    QFETCH(const int, afterMs);
    QFETCH(const bool, isAcquiredAgain);
    QFETCH(const LockEventKind, ending);
    WatchedHash hash;
    const KeyElement other { "catalog", firstOwner };
    hash.readAfter(0s, { other });
    hash.readAfter(10s, { other, { field, secondOwner, 0, 4000 } });
    QCOMPARE(hash.takeKinds(), Kinds { LockEventKind::Found });

    std::vector<KeyElement> fields { other };
    if (isAcquiredAgain)
        fields.push_back({ field, thirdOwner, 0, 4000 });
    hash.readAfter(Milliseconds(afterMs), fields);

    const std::vector<LockEvent> events = hash.takeEvents();
    QCOMPARE(events.size(), 1U);
    QCOMPARE(events.front().kind, ending);
    QCOMPARE(events.front().token, field);
    QCOMPARE(events.front().hold.heldMs, afterMs);
    QVERIFY(!endsLock(events.front()));
    QCOMPARE(hash.age(), 10s + Milliseconds(afterMs));
}

void HashFieldsTest::fieldsThatExpireTogetherHaveAnEventEach()
{
    WatchedHash hash;
    hash.readAfter(0s, { { "catalog", firstOwner, 0, 4000 }, { "invoices", secondOwner, 0, 4000 } });
    hash.clock.advance(4s);
    hash.verifier.handleEvent({ 0, hash.key, KeyVerb::Deleted }, true);
    QCOMPARE(hash.takeKinds(), Kinds({ LockEventKind::Found, LockEventKind::Expired, LockEventKind::Expired }));
}

void HashFieldsTest::expiriesOfFieldsCountForMetricsAndAlerts()
{
    WatchedHash hash;
    LockMeter meter(hash.clock);
    ExpiryTally tally;
    int streak = 0;
    const auto readAfter = [&](Milliseconds pause, const std::vector<KeyElement>& fields) {
        hash.readAfter(pause, fields);
        LockDelta delta;
        hash.tracker.takeEvents(delta);
        delta.changed.push_back(hash.tracker.find(hash.key)->record());
        meter.take(delta);
        for (const LockEvent& event : delta.events) {
            if (const std::optional<ExpiryStreak> counted = tally.take(event, event.hold, hash.clock.now()))
                streak = counted->expiries;
        }
    };

    const KeyElement other { "catalog", firstOwner };
    readAfter(0s, { other });
    for (int hold = 0; hold < 20; ++hold) {
        readAfter(100ms, { other, { "invoices", secondOwner, 0, 2000 } });
        readAfter(hold % 4 == 3 ? 2s : 100ms, { other });
    }

    const QByteArray text = meter.text(MetricsForm::OpenMetrics, {});
    QVERIFY2(text.contains("\nlockscope_expiries_total{family=\"plain-hash\"} 5\n"), text.constData());
    QVERIFY2(text.contains("\nlockscope_releases_total{family=\"plain-hash\"} 15\n"), text.constData());
    QCOMPARE_GE(streak, 3);
}

QTEST_GUILESS_MAIN(HashFieldsTest)
#include "tst_hashfields.moc"
