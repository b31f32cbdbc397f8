// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/connectionsupport.h"
#include "support/scriptedserver.h"
#include "support/steppedclock.h"
#include "support/structurefamilies.h"
#include "support/testsupport.h"
#include "support/watchfixture.h"
#include "watch/holds/holdhistory.h"
#include "watch/state/lockverifier.h"
#include "watch/watchengine.h"

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

/// Stands for a CPU on which the work between two reads of the clock takes `workTime`.
class BusyCpuClock final : public Clock {
public:
    [[nodiscard]] SteadyTime now() const override
    {
        stepped.advance(workTime);
        return stepped.now();
    }
    [[nodiscard]] QDateTime wallNow() const override { return stepped.wallNow(); }

    mutable SteppedClock stepped;
    std::chrono::microseconds workTime {};
};

void addHold(LockTracker& tracker, const Clock& clock, int number)
{
    KeyReading reading;
    reading.outcome = KeyReading::Outcome::Present;
    reading.sample.key = "lock:job:" + QByteArray::number(number);
    reading.sample.value = "7f9c2ba4e88f827d616045507605" + QByteArray::number(1000 + number);
    reading.sample.ttlMs = 3'600'000;
    reading.sentAt = reading.receivedAt = clock.now();
    tracker.apply(reading, {});
}

qsizetype takeChangedLocks(LockTracker& tracker)
{
    LockDelta delta;
    tracker.store().takeChanges(delta);
    return std::ssize(delta.changed);
}

} // namespace

/// What becomes of a known lock when the server answers late, or cannot tell of it.
class LockVerifierTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRefusalMakesItStale_data();
    void aRefusalMakesItStale();
    void aDelayedDeadlineIsMeasuredAgain_data();
    void aDelayedDeadlineIsMeasuredAgain();
    void aSlowLinkIsNotAskedInVain();
    void aReviewLeavesTimeForOtherWork_data();
    void aReviewLeavesTimeForOtherWork();
};

void LockVerifierTest::aRefusalMakesItStale_data()
{
    QTest::addColumn<QByteArray>("refusal");
    QTest::newRow("moving") << QByteArray("TRYAGAIN Multiple keys request during rehashing of slot");
    QTest::newRow("slot without owner") << QByteArray("CLUSTERDOWN Hash slot not served");
    QTest::newRow("cluster down") << QByteArray("CLUSTERDOWN The cluster is down");
}

void LockVerifierTest::aRefusalMakesItStale()
{
    QFETCH(QByteArray, refusal);
    const QByteArray held = "$5\r\ntoken\r\n";
    const QByteArray refused = '-' + refusal + "\r\n";
    ScriptedServer server;
    ScriptedServer::Script script = ScriptedServer::handshake();
    script.expect("OBJECT IDLETIME").send(":0\r\n");
    for (const auto& [value, ttl] : { std::pair(held, QByteArray(":60000\r\n")), std::pair(refused, refused),
             std::pair(held, QByteArray(":50000\r\n")) })
        script.expect("GETRANGE").send(value).expect("PTTL").send(ttl);
    server.addConnection(script);
    Connection connection(server.spec(), openGate(true));
    connection.open();
    QTRY_VERIFY(connection.isReady());

    const Clock& clock = SystemClock::instance();
    LockTracker tracker(clock, { false, true, {}, true, true });
    WatchOptions options;
    options.matches = { "*" };
    options.follow = false;
    LockVerifier verifier(connection, clock, tracker, options);
    QList<Error> failures;
    connect(&verifier, &LockVerifier::readFailed, this, [&failures](const Error& error) { failures += error; });
    verifier.start();
    const auto state = [&tracker] {
        const LockStore::Slot* lock = tracker.store().find(0, "lock:a");
        return lock ? std::optional(lock->record().state) : std::nullopt;
    };
    verifier.verifyKeys({ "lock:a" });
    QTRY_COMPARE(state(), LockState::Held);
    verifier.verifyKeys({ "lock:a" });
    QTRY_COMPARE(state(), LockState::Stale);
    QCOMPARE(failures.size(), 1);
    QCOMPARE(failures.first().kind, ErrorKind::Loading);
    QCOMPARE(failures.first().serverCode, refusal.left(refusal.indexOf(' ')));
    verifier.verifyKeys({ "lock:a" });
    QTRY_COMPARE(state(), LockState::Held);
    QCOMPARE(server.surprises(), QList<QByteArray>());
}

void LockVerifierTest::aDelayedDeadlineIsMeasuredAgain_data()
{
    QTest::addColumn<QByteArray>("kind");
    for (const char* kind : { "string", "holders", "permit", "permit, delayed TIME" })
        QTest::newRow(kind) << QByteArray(kind);
}

void LockVerifierTest::aDelayedDeadlineIsMeasuredAgain()
{
    QFETCH(QByteArray, kind);
    WatchFixture fixture;
    const auto hold = [&](qint64 untilMs) {
        if (kind == "string")
            fixture.run({ "SET", "lock:a", "token" });
        else if (kind == "holders")
            fixture.run({ "HSET", "lock:a", "holder-1", "1", "holder-2", "1" });
        fixture.run(kind.startsWith("permit")
                ? QList<QByteArray> { "ZADD", "lock:a", QByteArray::number(untilMs), "holder" }
                : QList<QByteArray> { "PEXPIREAT", "lock:a", QByteArray::number(untilMs) });
    };
    Connection connection(fixture.server().spec(), openGate(true));
    connection.open();
    QTRY_VERIFY(connection.isReady());
    const Clock& clock = SystemClock::instance();
    LockTracker tracker(clock, { .explicitMatch = true, .registry = &structureRegistry() });
    LockVerifier verifier(connection, clock, tracker, WatchFixture::allKeys());
    verifier.setHearing(ListenMode::Notifications);
    verifier.start();
    const auto wallMs = [&clock] { return clock.wallNow().toMSecsSinceEpoch(); };
    hold(wallMs() + 100'000);
    verifier.verifyKeys({ "lock:a" });
    QTRY_VERIFY(tracker.knows("lock:a") && verifier.queue().backlog() == 0);

    const qint64 untilMs = wallMs() + 200'000;
    const auto error = [&] {
        return std::chrono::abs(tracker.find("lock:a")->deadline - clock.now() - Milliseconds(untilMs - wallMs()));
    };
    const auto uncertainty = [&] { return std::chrono::microseconds(qint64(tracker.find("lock:a")->uncertaintyUs)); };
    const Milliseconds delay = 600ms;
    hold(untilMs);
    ServerClock& serverClock = verifier.queue().serverClock();
    if (kind.endsWith("TIME")) {
        serverClock.note(clock.now() - delay, clock.now(), wallMs());
    } else {
        fixture.server().suspend();
        QTimer::singleShot(delay, &verifier, [&fixture] { fixture.server().resume(); });
    }
    verifier.verifyKeys({ "lock:a" });
    QTRY_VERIFY(error() < 10s);
    serverClock.note(clock.now(), clock.now(), wallMs());
    // The delayed read is uncertain by half the delay, and the round of known locks would take a minute. The next read
    // is as precise as its own round trip allows, which depends on the load.
    QTRY_VERIFY_WITH_TIMEOUT(uncertainty() < delay / 4 && error() < uncertainty() + 15ms, 20'000);
}

void LockVerifierTest::aSlowLinkIsNotAskedInVain()
{
    ImpreciseDeadlines imprecise;
    imprecise.note("stalled", 500ms);
    for (size_t i = 0; i < 2 * ImpreciseDeadlines::mostKeys; ++i)
        imprecise.note("usual", 60ms);
    QCOMPARE(imprecise.takeImprovable(50ms).value_or(""), QByteArray("stalled"));
    QVERIFY(!imprecise.takeImprovable(50ms));
    size_t kept = 0;
    while (imprecise.takeImprovable(1ms))
        ++kept;
    QCOMPARE(kept, ImpreciseDeadlines::mostKeys - 1);
}

void LockVerifierTest::aReviewLeavesTimeForOtherWork_data()
{
    QTest::addColumn<int>("workUs");
    QTest::addColumn<int>("places");
    QTest::addColumn<int>("mostPerTurn");

    // Without a limit, a turn changes 500 of the 1,200 locks. The review reads the clock after every eight holds.
    QTest::newRow("fast CPU") << 0 << 1 << 500;
    QTest::newRow("slow CPU") << 1000 << 1 << 40;
    QTest::newRow("slow CPU, one of three places") << 1000 << 3 << 16;
    QTest::newRow("starved CPU") << 100'000 << 3 << 8;
}

void LockVerifierTest::aReviewLeavesTimeForOtherWork()
{
    QFETCH(const int, workUs);
    QFETCH(const int, places);
    QFETCH(const int, mostPerTurn);
    constexpr int locks = 1200;

    BusyCpuClock clock;
    const WatchedLocks books;
    const auto holds = std::make_shared<HoldHistory>();
    for (int i = 0; i < 300; ++i)
        holds->note("lock:job:1", 500ms);
    LockTracker tracker(clock, { .holds = holds }, books);
    LockTracker otherPlaces(clock, { .holds = holds }, books);
    otherPlaces.setPlace(1, 0);
    for (int number = 0; number < locks; ++number)
        addHold(number % places == 0 ? tracker : otherPlaces, clock, number);
    QCOMPARE(takeChangedLocks(tracker), locks);

    // Each hold is now overdue, so each review changes a lock. The connection stays closed, and nothing is read.
    clock.stepped.advance(10min);
    clock.workTime = std::chrono::microseconds(workUs);
    const ScriptedServer server;
    Connection connection(server.spec(), openGate(true));
    LockVerifier verifier(connection, clock, tracker, {});
    QList<qsizetype> reviewedByTurn;
    connect(&verifier, &LockVerifier::changed, this, [&] { reviewedByTurn += takeChangedLocks(tracker); });
    verifier.start();

    QTRY_COMPARE(std::ranges::fold_left(reviewedByTurn, qsizetype(0), std::plus()), locks / places);
    QCOMPARE(std::ranges::max(reviewedByTurn), mostPerTurn);
}

QTEST_GUILESS_MAIN(LockVerifierTest)
#include "tst_lockverifier.moc"
