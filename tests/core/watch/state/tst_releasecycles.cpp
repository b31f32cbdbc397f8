// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/releasecycles.h"

#include "assessment/holdage.h"
#include "support/steppedclock.h"
#include "watch/holds/holdhistory.h"
#include "watch/state/locktracker.h"

#include <QCryptographicHash>
#include <QTest>

#include <algorithm>
#include <memory>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr const char* invoices = ":1:send-invoices";
constexpr qint64 hourMs = 3'600'000;

QByteArray cycleToken(int number)
{
    return QCryptographicHash::hash(QByteArray::number(number), QCryptographicHash::Sha256).toHex().first(40);
}

/// A tracker that hears every change, and reads the key after each one, on a virtual clock.
class CycleWatch {
public:
    explicit CycleWatch(LockTracker::Options options = {}, ListenMode mode = ListenMode::Tracking)
        : m_tracker(m_clock, std::move(options))
        , m_mode(mode)
    {
        m_tracker.setHearsChanges(mode != ListenMode::Polling);
        m_tracker.completePass();
    }

    void write(const QByteArray& key, const QByteArray& value, qint64 ttlMs = -1)
    {
        const ChangeHints hints = announce(key, KeyVerb::Set);
        read(key, value, ttlMs, hints);
    }

    void remove(const QByteArray& key, KeyVerb verb = KeyVerb::Deleted)
    {
        const ChangeHints hints = announce(key, verb);
        if (m_mode == ListenMode::Notifications)
            m_tracker.removeByEvent(key, verb);
        else
            read(key, {}, -2, hints);
    }

    void cycle(const QByteArray& key, int count, qint64 ttlMs = -1)
    {
        for (int i = 0; i < count; ++i) {
            write(key, cycleToken(++m_tokens), ttlMs);
            remove(key);
        }
    }

    /// An empty value: the key is missing.
    void read(const QByteArray& key, const QByteArray& value, qint64 ttlMs = -1, const ChangeHints& hints = {})
    {
        KeyReading reading;
        reading.outcome = value.isEmpty() ? KeyReading::Outcome::Missing : KeyReading::Outcome::Present;
        reading.sample = { key, value, ttlMs };
        reading.sentAt = reading.receivedAt = m_clock.now();
        m_tracker.apply(reading, hints);
    }

    void markAsLock(const QByteArray& key)
    {
        KeyMarks marks;
        marks.set(0, key, { .mark = KeyMark::Lock, .takenWith = {}, .isDiscovered = true });
        m_tracker.useMarks(marks, key);
    }

    /// Whether the next hold is listed as a lock that a release does not question.
    [[nodiscard]] bool listsNextHold(const QByteArray& key, qint64 ttlMs = -1)
    {
        write(key, cycleToken(++m_tokens), ttlMs);
        const LockRecord* lock = find(key);
        return lock && !isPossible(*lock) && verdictOf(*lock) == Verdict::Lock;
    }

    [[nodiscard]] qsizetype takeCountOf(LockEventKind kind)
    {
        LockDelta delta;
        m_tracker.takeEvents(delta);
        return std::ranges::count(delta.events, kind, &LockEvent::kind);
    }

    [[nodiscard]] const LockRecord* find(const QByteArray& key)
    {
        const LockStore::Slot* slot = m_tracker.find(key);
        return slot ? &slot->record() : nullptr;
    }
    [[nodiscard]] SteppedClock& clock() { return m_clock; }

private:
    ChangeHints announce(const QByteArray& key, KeyVerb verb)
    {
        m_clock.advance(2s);
        if (m_mode == ListenMode::Polling)
            return {};

        const bool isTracking = m_mode == ListenMode::Tracking;
        m_tracker.noteAnnouncement(key, isTracking ? KeyVerb::Touched : verb, m_tracker.isMarked(key));
        return { .byEvent = true, .written = true, .touched = isTracking, .writtenAt = m_clock.now() };
    }

    SteppedClock m_clock;
    LockTracker m_tracker;
    ListenMode m_mode;
    int m_tokens = 0;
};

} // namespace

/// What clients do with a possible lock decides whether it is listed.
class ReleaseCyclesTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aKeyThatComesAndGoesIsALock();
    void aPatternListsAKeyUntilItsUseMakesItALock();
    void laterHoldsAreCounted();
    void namesOfDataNeverQualify_data();
    void namesOfDataNeverQualify();
    void cacheEntriesNeverQualify();
    void oneTimeKeysNeverQualify();
    void aKeyOfOneUserThatExpiresNeverQualifies();
    void anExpiringKeyNeedsMoreHoldsThanAPersonMakes();
    void manySimilarKeysAreData();
    void dataUnderTheNameEndsThePromotion();
    void aSingleScanListsTheKeyButDoesNotSelectIt();
    void aPromotedLockKeepsItsAge();
    void aRewrittenFlagKeepsNoAge();
};

void ReleaseCyclesTest::aKeyThatComesAndGoesIsALock()
{
    for (const ListenMode mode : { ListenMode::Tracking, ListenMode::Notifications, ListenMode::Polling }) {
        for (const bool showsPossible : { false, true }) {
            for (const qint64 ttlMs : { qint64(-1), hourMs }) {
                CycleWatch watch({ .possible = showsPossible }, mode);
                const int needed = ttlMs < 0 ? ReleaseCycles::leastCycles : ReleaseCycles::leastRapidCycles;
                watch.cycle(invoices, needed - 1, ttlMs);
                QVERIFY(!watch.listsNextHold(invoices, ttlMs));

                watch.remove(invoices);
                QVERIFY(watch.listsNextHold(invoices, ttlMs));
            }
        }
    }
}

void ReleaseCyclesTest::laterHoldsAreCounted()
{
    CycleWatch watch;
    watch.cycle(invoices, ReleaseCycles::leastCycles + 10);
    QCOMPARE(watch.takeCountOf(LockEventKind::Acquired), 10);
}

void ReleaseCyclesTest::namesOfDataNeverQualify_data()
{
    QTest::addColumn<qint64>("ttlMs");
    for (const char* key :
        { "session:7", ":1:login-code:ann", "otp:4711", "magic-link:ann", "password_reset:7", "cache:front",
            "catalog_version", "user:7", "csrf:7", "worker:7:heartbeat", "invite:team-3", "2fa:ann", "tag:products" }) {
        QTest::addRow("%s without a TTL", key) << qint64(-1);
        QTest::addRow("%s with a TTL", key) << hourMs;
    }
}

void ReleaseCyclesTest::namesOfDataNeverQualify()
{
    QFETCH(const qint64, ttlMs);
    const QByteArray key = QByteArray(QTest::currentDataTag()).split(' ').constFirst();

    CycleWatch watch;
    watch.cycle(key, 10, ttlMs);
    QVERIFY(!watch.listsNextHold(key, ttlMs));
}

void ReleaseCyclesTest::cacheEntriesNeverQualify()
{
    for (const ListenMode mode : { ListenMode::Tracking, ListenMode::Notifications }) {
        CycleWatch watch({}, mode);
        for (int i = 0; i < 10; ++i) {
            watch.write("refilled", cycleToken(-1 - i % 2), hourMs);
            watch.remove("refilled");

            watch.write("serialized", "s:40:\"" + cycleToken(-10 - i) + "\";", hourMs);
            watch.remove("serialized");

            watch.write("overwritten", cycleToken(-20 - i), hourMs);
            watch.cycle("overwritten", 1, hourMs);

            watch.write("expired", cycleToken(-30 - i), hourMs);
            watch.clock().advance(1h);
            watch.remove("expired", KeyVerb::Expired);
        }

        QCOMPARE(watch.takeCountOf(LockEventKind::Acquired), 0);
        for (const char* key : { "refilled", "serialized", "overwritten", "expired" })
            QVERIFY2(!watch.listsNextHold(key, hourMs), key);
    }
}

void ReleaseCyclesTest::oneTimeKeysNeverQualify()
{
    CycleWatch watch;
    watch.cycle(invoices, ReleaseCycles::leastCycles - 1);
    for (int i = 0; i < 25'000; ++i)
        watch.cycle("go:" + QByteArray::number(i), 1);
    QCOMPARE(watch.takeCountOf(LockEventKind::Acquired), 0);

    // These keys have not displaced the evidence for another one.
    watch.cycle(invoices, 1);
    QVERIFY(watch.listsNextHold(invoices));
}

void ReleaseCyclesTest::aKeyOfOneUserThatExpiresNeverQualifies()
{
    CycleWatch watch;
    for (const char* key : { "pwreset:7", "unlock_account:7", "account:unlock:7", "mail:unblock:7", "download_7",
             "recovery:ann@example.com" }) {
        watch.cycle(key, 20, hourMs);
        QVERIFY2(!watch.listsNextHold(key, hourMs), key);
    }

    watch.cycle(":1:send-invoices-7", ReleaseCycles::leastCycles);
    QVERIFY(watch.listsNextHold(":1:send-invoices-7"));
}

void ReleaseCyclesTest::anExpiringKeyNeedsMoreHoldsThanAPersonMakes()
{
    CycleWatch watch;
    for (int day = 0; day < 10; ++day) {
        watch.cycle("recovery:ann", 4, hourMs);
        watch.clock().advance(24h);
    }
    QVERIFY(!watch.listsNextHold("recovery:ann", hourMs));

    // SET, and then EXPIRE.
    for (int i = 0; i < 4; ++i) {
        watch.write("recovery:bob", cycleToken(-i));
        watch.write("recovery:bob", cycleToken(-i), hourMs);
        watch.remove("recovery:bob");
    }
    QVERIFY(!watch.listsNextHold("recovery:bob", hourMs));
}

void ReleaseCyclesTest::manySimilarKeysAreData()
{
    CycleWatch watch;
    watch.cycle("s:1", ReleaseCycles::leastCycles);
    QVERIFY(watch.listsNextHold("s:1"));
    watch.remove("s:1");
    for (int i = 100; i < 140; ++i)
        watch.write("s:" + QByteArray::number(i), cycleToken(-i));

    watch.cycle("s:2", 10);
    QVERIFY(!watch.listsNextHold("s:1"));
    QVERIFY(!watch.listsNextHold("s:2"));
}

void ReleaseCyclesTest::dataUnderTheNameEndsThePromotion()
{
    CycleWatch watch;
    watch.cycle(invoices, ReleaseCycles::leastCycles);
    watch.write(invoices, R"({"total":3})");
    QVERIFY(!watch.find(invoices));

    watch.remove(invoices);
    QVERIFY(!watch.listsNextHold(invoices));
}

void ReleaseCyclesTest::aSingleScanListsTheKeyButDoesNotSelectIt()
{
    const auto learned = std::make_shared<HoldHistory>();
    CycleWatch({ .holds = learned }).cycle(invoices, ReleaseCycles::leastCycles);
    const auto loaded = std::make_shared<HoldHistory>();
    QVERIFY(loaded->addFromJson(learned->toJson()));

    for (const bool hasPattern : { false, true }) {
        CycleWatch scan({ .explicitMatch = hasPattern, .keepDeadlines = false, .holds = loaded });
        scan.read(invoices, cycleToken(0));

        QVERIFY(scan.find(invoices));
        QVERIFY(!isPossible(*scan.find(invoices)));
        QVERIFY(verdictOf(*scan.find(invoices)) != Verdict::Lock);
    }
}

void ReleaseCyclesTest::aPatternListsAKeyUntilItsUseMakesItALock()
{
    const QByteArray key = "shop:stock";
    for (const bool isRenewed : { false, true }) {
        CycleWatch watch({ .explicitMatch = true });
        watch.write(key, cycleToken(0));
        QVERIFY(watch.find(key) && isPossible(*watch.find(key)));
        QCOMPARE(watch.find(key)->token, cycleToken(0));

        if (isRenewed) {
            for (int i = 0; i < 6; ++i)
                watch.write(key, cycleToken(0), 10'000);
            QVERIFY(!isPossible(*watch.find(key)));
        } else {
            watch.remove(key);
            watch.cycle(key, ReleaseCycles::leastCycles);
            QVERIFY(watch.listsNextHold(key));
        }
    }
}

void ReleaseCyclesTest::aPromotedLockKeepsItsAge()
{
    for (const QByteArray& key : { QByteArray(invoices), QByteArray("lock:config:7") }) {
        const QByteArray token = key == invoices ? cycleToken(0) : QByteArray("1");
        CycleWatch watch;
        watch.write(key, token);
        QVERIFY(!watch.find(key));

        watch.clock().advance(3min);
        watch.markAsLock(key);
        watch.read(key, token);

        QVERIFY(watch.find(key));
        QVERIFY(holdAgeOf(*watch.find(key), watch.clock().now()).length >= 3min);
        QCOMPARE(watch.takeCountOf(LockEventKind::Found), 1);
    }
}

// The next holder of a flag writes the same value.
void ReleaseCyclesTest::aRewrittenFlagKeepsNoAge()
{
    CycleWatch watch;
    watch.write("lock:config:7", "1");
    watch.clock().advance(3min);
    watch.write("lock:config:7", "1");

    watch.markAsLock("lock:config:7");
    watch.read("lock:config:7", "1");
    QVERIFY(watch.find("lock:config:7"));
    QVERIFY(holdAgeOf(*watch.find("lock:config:7"), watch.clock().now()).length < 1s);
}

QTEST_GUILESS_MAIN(ReleaseCyclesTest)
#include "tst_releasecycles.moc"
