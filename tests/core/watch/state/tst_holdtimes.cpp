// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdage.h"
#include "locks/holdend.h"
#include "support/steppedclock.h"
#include "watch/state/locktracker.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

/// The token of the key after each write, by the millisecond in which the write's message arrives. Empty: deleted.
using KeyWrites = QMap<int, QByteArray>;

/// Watches one key over a delayed connection, on a virtual clock. Like VerifyQueue, it has one read in flight, and
/// reads again if a message has arrived meanwhile. A reply includes the writes whose messages precede it.
class DelayedWatch {
public:
    DelayedWatch(ListenMode mode, int roundTripMs)
        : m_mode(mode)
        , m_roundTrip(roundTripMs)
    {
        m_tracker.setHearsChanges(mode != ListenMode::Polling);
        m_tracker.completePass();
    }

    void run(const KeyWrites& writes, int untilMs)
    {
        for (; m_ms <= untilMs; ++m_ms, m_clock.advance(1ms)) {
            // The two sockets race: this message overtakes a reply that does not include its write.
            const QByteArray readToken = m_token;
            if (writes.contains(m_ms))
                announce(writes.value(m_ms));
            if (m_inFlight && m_clock.now() == m_sentAt + m_roundTrip)
                reply(readToken);
            if (!m_inFlight && (m_next.byEvent || m_mode == ListenMode::Polling)) {
                m_inFlight = true;
                m_sent = std::exchange(m_next, {});
                m_sentAt = m_clock.now();
            }
        }
    }

    /// `START+LENGTH` of each ended hold in milliseconds, followed by `?` unless it is exact.
    [[nodiscard]] QString endedHolds()
    {
        LockDelta delta;
        m_tracker.takeEvents(delta);
        m_missedEvents += delta.eventsDropped;
        QStringList holds;
        for (const LockEvent& event : delta.events) {
            const qint64 startMs = event.holdEndMs() - event.hold.heldMs - m_startMs;
            if (holdEndOf(event))
                holds += u"%1+%2"_s.arg(startMs).arg(event.hold.heldMs) + (event.hold.isExact() ? u""_s : u"?"_s);
        }
        return holds.join(u' ');
    }
    [[nodiscard]] qint64 provenAgeMs()
    {
        return m_tracker.find(key)->record().surelyHeldFor(m_clock.now() - 1ms).count();
    }
    /// The age on which a release may rely.
    [[nodiscard]] qint64 releaseAgeMs()
    {
        return provenAgesOf(m_tracker.find(key)->record(), m_clock.now(), false).least.count();
    }
    [[nodiscard]] HoldAge shownAge() { return shownAgeOf(m_tracker.find(key)->record(), m_clock.now()); }
    /// The age on which problems and alerts rely.
    [[nodiscard]] Milliseconds judgedAge() { return timeWithoutHandover(m_tracker.find(key)->record(), m_clock.now()); }
    /// As of the latest call of endedHolds().
    [[nodiscard]] bool areCountsMinimums() const { return m_missedEvents > 0; }

private:
    static constexpr const char* key = "lock:stock";

    void announce(const QByteArray& token)
    {
        m_token = token;
        m_writtenMs = m_ms;
        if (m_mode == ListenMode::Polling)
            return;

        const bool isTracking = m_mode == ListenMode::Tracking;
        const KeyVerb verb = isTracking ? KeyVerb::Touched : token.isEmpty() ? KeyVerb::Deleted : KeyVerb::Set;
        m_tracker.noteAnnouncement(key, verb, true);
        if (verb == KeyVerb::Set)
            m_tracker.noteAnnouncement(key, KeyVerb::ExpireSet, true);

        if (!isFinal(verb)) {
            m_next.merge({ .byEvent = true,
                .written = true,
                .extended = true,
                .touched = isTracking,
                .writtenAt = m_clock.now() });
        } else if (m_tracker.removeByEvent(key, verb) == LockTracker::Removal::Doubtful) {
            m_next.merge({ .finalVerb = verb, .byEvent = true });
        } else {
            m_next = {};
            m_inFlight = false;
        }
    }

    void reply(const QByteArray& token)
    {
        KeyReading reading;
        reading.outcome = token.isEmpty() ? KeyReading::Outcome::Missing : KeyReading::Outcome::Present;
        reading.sample.key = key;
        reading.sample.value = token;
        reading.sample.ttlMs = token.isEmpty() ? -2 : 5000 - (m_ms - m_writtenMs);
        reading.sentAt = m_sentAt;
        reading.receivedAt = m_clock.now();
        m_sent.merge(m_next);
        m_inFlight = false;
        m_tracker.apply(reading, m_sent);
    }

    SteppedClock m_clock;
    LockTracker m_tracker { m_clock, { .explicitMatch = true } };
    qint64 m_startMs = m_clock.wallNow().toMSecsSinceEpoch();
    ListenMode m_mode;
    Milliseconds m_roundTrip;
    QByteArray m_token;
    ChangeHints m_sent;
    ChangeHints m_next;
    SteadyTime m_sentAt {};
    quint64 m_missedEvents = 0;
    int m_ms = 0;
    int m_writtenMs = 0;
    bool m_inFlight = false;
};

} // namespace

/// Hold times come from the server's messages, and not from the reads that follow them.
class HoldTimesTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theDelayIsExcluded();
    void messagesArePaired_data();
    void messagesArePaired();
    void holdsWithOneValueAreSeparate();
    void unprovenHandoversMakeTheCountsMinimums();
    void refusedAttemptsAreNoHandovers();
    void refusedAttemptsDoNotHideAHoldForever();
    void theWritesOfOneAcquisitionAreOneHold();
    void aBurstOfWritesLeavesTheAgeUnproven();
    void renewalsAreNoHandovers();
    void aLongBurstKeepsItsCount();
    void pollingIsNeverExact();
    void aRenewedConstantHasNoExactAge_data();
    void aRenewedConstantHasNoExactAge();
    void theAgeOfAHeldLockStartsAtItsLastMessage();
};

void HoldTimesTest::theDelayIsExcluded()
{
    for (const ListenMode mode : { ListenMode::Tracking, ListenMode::Notifications }) {
        for (const int roundTripMs : { 1, 30, 150 }) {
            for (const int lengthMs : { 4, 29, 31, 45, 200, 1500 }) {
                DelayedWatch watch(mode, roundTripMs);
                watch.run({ { 10, "a" }, { 10 + lengthMs, "" } }, 2000);
                QCOMPARE(watch.endedHolds(), u"10+%1"_s.arg(lengthMs));
            }
        }
    }
}

void HoldTimesTest::messagesArePaired_data()
{
    QTest::addColumn<KeyWrites>("writes");
    QTest::addColumn<QString>("tracked");
    QTest::addColumn<QString>("notified");

    QTest::newRow("handover") << KeyWrites { { 0, "a" }, { 100, "" }, { 110, "b" }, { 300, "" } } << "0+100 110+190"
                              << "0+100 110+190";
    QTest::newRow("overwrite") << KeyWrites { { 0, "a" }, { 100, "b" }, { 300, "" } } << "0+100 100+200"
                               << "0+100 100+200";
    QTest::newRow("renewal") << KeyWrites { { 0, "a" }, { 200, "a" }, { 400, "" } } << "0+400?"
                             << "0+400";
    QTest::newRow("two in a round trip") << KeyWrites { { 0, "a" }, { 4, "" }, { 10, "b" }, { 17, "" } } << "0+4? 10+7?"
                                         << "0+4 10+7";
    QTest::newRow("before a read hold") << KeyWrites { { 0, "a" }, { 4, "" }, { 10, "b" }, { 200, "" } }
                                        << "0+4? 10+190"
                                        << "0+4 10+190";
    QTest::newRow("after a read hold") << KeyWrites { { 0, "a" }, { 100, "" }, { 105, "b" }, { 112, "" } }
                                       << "0+100? 105+7?"
                                       << "0+100 105+7";
    QTest::newRow("SETNX and EXPIRE") << KeyWrites { { 0, "a" }, { 1, "a" }, { 12, "" } } << "0+12?"
                                      << "0+12";
    QTest::newRow("release overtakes the reply") << KeyWrites { { 0, "a" }, { 30, "" } } << "0+30?"
                                                 << "0+30";
}

void HoldTimesTest::messagesArePaired()
{
    QFETCH(const KeyWrites, writes);
    DelayedWatch tracking(ListenMode::Tracking, 30);
    tracking.run(writes, 500);
    QTEST(tracking.endedHolds(), "tracked");

    DelayedWatch notifications(ListenMode::Notifications, 30);
    notifications.run(writes, 500);
    QTEST(notifications.endedHolds(), "notified");
}

void HoldTimesTest::holdsWithOneValueAreSeparate()
{
    // The first hold shows that this key is released.
    const KeyWrites writes { { 0, "1" }, { 100, "" }, { 200, "1" }, { 300, "" }, { 302, "1" }, { 400, "" },
        { 402, "1" }, { 500, "" } };
    for (const int roundTripMs : { 3, 30 }) {
        DelayedWatch watch(ListenMode::Tracking, roundTripMs);
        watch.run(writes, 700);
        QCOMPARE(watch.endedHolds(), u"0+100 200+100? 302+98? 402+98"_s);
        QVERIFY(!watch.areCountsMinimums());
    }

    // So does another value.
    DelayedWatch replaced(ListenMode::Tracking, 30);
    replaced.run({ { 0, "1" }, { 100, "" }, { 102, "2" }, { 200, "" }, { 202, "2" }, { 300, "" } }, 500);
    QCOMPARE(replaced.endedHolds().count(u'+'), 3);

    // The reply shows the next hold before its message arrives.
    DelayedWatch overtaken(ListenMode::Tracking, 1);
    overtaken.run({ { 0, "1" }, { 100, "" }, { 200, "1" }, { 300, "1" }, { 302, "1" }, { 400, "" } }, 500);
    QCOMPARE(overtaken.endedHolds().count(u'+'), 3);

    // An end that closely follows a read is checked by another read, which finds the same value.
    DelayedWatch notified(ListenMode::Notifications, 3);
    notified.run({ { 0, "1" }, { 10, "" }, { 11, "1" }, { 100, "" } }, 500);
    QCOMPARE(notified.endedHolds().remove(u'?'), u"0+10 11+89"_s);
}

void HoldTimesTest::unprovenHandoversMakeTheCountsMinimums()
{
    KeyWrites writes { { 0, "1" } };
    for (int ms = 100; ms < 2000; ms += 100)
        writes.insert({ { ms, "" }, { ms + 2, "1" } });

    DelayedWatch watch(ListenMode::Tracking, 30);
    watch.run(writes, 2000);
    QCOMPARE(watch.endedHolds(), QString());
    QVERIFY(watch.areCountsMinimums());
    QCOMPARE(watch.releaseAgeMs(), 0);
}

// The holder has died. Two workers each send EXPIRE after their SETNX was refused.
void HoldTimesTest::refusedAttemptsAreNoHandovers()
{
    for (const bool wasReleasedBefore : { false, true }) {
        for (const int roundTripMs : { 1, 30, 200 }) {
            for (const int workerGapMs : { 2, 150 }) {
                KeyWrites writes { { 1000, "1" } };
                if (wasReleasedBefore)
                    writes.insert({ { 0, "1" }, { 50, "" } });
                for (int ms = 2000; ms < 8000; ms += 1000)
                    writes.insert({ { ms, "1" }, { ms + workerGapMs, "1" } });

                DelayedWatch watch(ListenMode::Tracking, roundTripMs);
                watch.run(writes, 8000);
                QCOMPARE(watch.endedHolds().count(u'+'), wasReleasedBefore ? 1 : 0);
                QCOMPARE(watch.provenAgeMs(), 7000);
            }
        }
    }
}

// These attempts come as often as the key really changed hands before its holder died.
void HoldTimesTest::refusedAttemptsDoNotHideAHoldForever()
{
    KeyWrites writes { { 0, "1" }, { 500, "" }, { 600, "1" } };
    for (int ms = 1000; ms < 20'000; ms += 500)
        writes.insert({ { ms, "1" }, { ms + 2, "1" } });

    DelayedWatch watch(ListenMode::Tracking, 30);
    watch.run(writes, 20'000);
    QVERIFY(watch.provenAgeMs() >= 14'000);
}

// The winner's SETNX is followed by its own EXPIRE and that of a refused worker.
void HoldTimesTest::theWritesOfOneAcquisitionAreOneHold()
{
    for (const int roundTripMs : { 2, 10 }) {
        KeyWrites writes { { 0, "1" }, { 80, "" } };
        for (int ms = 500; ms < 5000; ms += 500)
            writes.insert({ { ms, "1" }, { ms + 4, "1" }, { ms + 5, "1" }, { ms + 80, "" } });

        DelayedWatch watch(ListenMode::Tracking, roundTripMs);
        watch.run(writes, 5000);
        QCOMPARE(watch.endedHolds().count(u'+'), 10);
    }

    // With one EXPIRE, each hold has an odd number of messages. Its end must not pair with the next acquisition.
    KeyWrites writes;
    for (int ms = 0; ms < 5000; ms += 500)
        writes.insert({ { ms, "1" }, { ms + 1, "1" }, { ms + 300, "" } });

    DelayedWatch watch(ListenMode::Tracking, 10);
    watch.run(writes, 5000);
    QCOMPARE(watch.endedHolds().count(u'+'), 10);
}

// DEL, SETNX and EXPIRE
void HoldTimesTest::aBurstOfWritesLeavesTheAgeUnproven()
{
    DelayedWatch watch(ListenMode::Tracking, 30);
    watch.run({ { 0, "1" }, { 500, "" }, { 501, "1" }, { 502, "1" } }, 1000);
    QCOMPARE(watch.endedHolds(), QString());
    QVERIFY(watch.areCountsMinimums());
}

// A release can depend on the age, which a mistaken handover would reset.
void HoldTimesTest::renewalsAreNoHandovers()
{
    KeyWrites frequent;
    for (int ms = 0; ms < 2000; ms += 10)
        frequent.insert(ms, "1");
    const QByteArray token = "7f9c2ba4e88f827d616045507605853e";
    const KeyWrites byWatchdog { { 0, "1" }, { 1700, "1" }, { 1701, "1" } };
    const KeyWrites withTwoCommands { { 0, token }, { 200, token }, { 201, token } };

    for (const KeyWrites& writes : { frequent, byWatchdog, withTwoCommands }) {
        DelayedWatch watch(ListenMode::Tracking, 25);
        watch.run(writes, 2100);
        QVERIFY(watch.provenAgeMs() >= 2000);
    }
}

void HoldTimesTest::aLongBurstKeepsItsCount()
{
    KeyWrites writes;
    for (int i = 0; i < 400; ++i)
        writes.insert(2 * i, i % 2 == 0 ? QByteArray::number(i) : QByteArray());

    DelayedWatch watch(ListenMode::Tracking, 1000);
    watch.run(writes, 1000);
    QCOMPARE(watch.endedHolds().count(u"+2?"), 200);
}

void HoldTimesTest::pollingIsNeverExact()
{
    DelayedWatch watch(ListenMode::Polling, 30);
    watch.run({ { 10, "a" }, { 100, "" } }, 200);
    QCOMPARE(watch.endedHolds(), u"30+90?"_s);
}

// A release can depend on this age, so an earlier message, which may be another holder's, must not raise it.
void HoldTimesTest::theAgeOfAHeldLockStartsAtItsLastMessage()
{
    for (const KeyWrites& writes : { KeyWrites { { 20, "b" } }, KeyWrites { { 0, "a" }, { 20, "b" } },
             KeyWrites { { 0, "a" }, { 4, "" }, { 20, "b" } } }) {
        DelayedWatch watch(ListenMode::Tracking, 30);
        watch.run(writes, 100);
        QCOMPARE(watch.provenAgeMs(), 80);
    }
}

void HoldTimesTest::aRenewedConstantHasNoExactAge_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<bool>("isTracking");
    QTest::addColumn<int>("rewrites");
    QTest::addColumn<bool>("isExact");
    QTest::newRow("a flag") << QByteArray("1") << true << 7 << false;
    QTest::newRow("a process") << QByteArray("web-3:4242") << true << 7 << false;
    QTest::newRow("written once") << QByteArray("1") << true << 0 << true;
    QTest::newRow("notifications") << QByteArray("1") << false << 7 << true;
    QTest::newRow("a random token") << QByteArray("7f9c2ba4e88f827d616045507605853e") << true << 7 << true;
}

// Client tracking reports a release and an acquisition in one pipeline as one change.
void HoldTimesTest::aRenewedConstantHasNoExactAge()
{
    QFETCH(const QByteArray, token);
    QFETCH(const bool, isTracking);
    QFETCH(const int, rewrites);
    QFETCH(const bool, isExact);
    KeyWrites writes;
    for (int i = 0; i <= rewrites; ++i)
        writes.insert(1500 * i, token);
    DelayedWatch watch(isTracking ? ListenMode::Tracking : ListenMode::Notifications, 2);
    const int untilMs = 1500 * rewrites + 1000;
    watch.run(writes, untilMs - 1);

    const HoldAge age = watch.shownAge();
    QCOMPARE(age.bound, isExact ? HeldBound::Exact : HeldBound::AtMost);
    QCOMPARE(age.isProven, isExact);
    QCOMPARE(age.length.count(), untilMs);
    QCOMPARE(watch.judgedAge().count(), untilMs);

    watch.run({ { untilMs, QByteArray() } }, untilMs + 100);
    QCOMPARE(watch.endedHolds(), (isExact ? u"0+%1"_s : u"0+%1?"_s).arg(untilMs));
}

QTEST_GUILESS_MAIN(HoldTimesTest)
#include "tst_holdtimes.moc"
