// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/locktracker.h"

#include "support/steppedclock.h"
#include "support/structurefamilies.h"
#include "support/testsupport.h"
#include "watch/state/lockannotations.h"

#include <QTimeZone>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

class StandingClock final : public Clock {
public:
    [[nodiscard]] SteadyTime now() const override { return time; }
    [[nodiscard]] QDateTime wallNow() const override
    {
        return QDateTime::fromMSecsSinceEpoch(1'700'000'000'000, QTimeZone::utc());
    }
    SteadyTime time { 1000s };
};

KeyReading reading(const StandingClock& clock, const QByteArray& token, qint64 ttlMs, Milliseconds roundTrip = 2ms)
{
    KeyReading result;
    result.outcome = KeyReading::Outcome::Present;
    result.sample.key = "k";
    result.sample.value = token;
    result.sample.ttlMs = ttlMs;
    result.sentAt = clock.time - roundTrip;
    result.receivedAt = clock.time;
    return result;
}

KeyReading missing(const StandingClock& clock)
{
    KeyReading result = reading(clock, {}, -2);
    result.outcome = KeyReading::Outcome::Missing;
    return result;
}

} // namespace

class TestLockTracker : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void deadlineIsMeasuredAtHalfTheRoundTrip();
    void imprecisionIsNoRenewal();
    void theFirstCopyRepresentsALock();
    void aDelayedTtlCheckIsWorthRepeating();
    void slowDriftIsNoRenewal();
    void renewalIsSeenWithoutEvents();
    void aRewrittenTimeContinuesAHold_data();
    void aRewrittenTimeContinuesAHold();
    void smallRenewalNeedsAnEvent();
    void aClockThatWasSetBackRenewsNothing();
    void whatWaitsForTheClockGivesWayToNewerReadings();
    void migrationIsNoRenewal();
    void aMarkedKeyIsFoundOnce();
    void theRefusalIsThatOfTheLastPass();
    void beatsAreKeptAfterAMove();
    void aLockThatIsNoneAnyMoreGivesItsBeatsBack();
    void goneAtItsDeadlineIsExpired();
    void eventJustAfterAReadingIsDoubtful();
    void lateEventOfTheLastHolderIsDoubtful();
    void anEndThatMayBeAnotherHoldsIsUncertain_data();
    void anEndThatMayBeAnotherHoldsIsUncertain();
    void anEndIsDoubtfulUntilTheBarrierHasPassed();
    void evictionAfterTheDeadlineIsAnExpiry();
    void staleUntilReadAgain();
    void aConfirmationIsPublishedWithTheNextChange();
    void whatIsHiddenIsNotGone();
    void aChangedKeyDoesNotWaitForTheFirstScan();
    void whereALockHasMovedItsHolderIsNotLookedFor();
    void eachPlaceReviewsItsOwnHolds();
    void tooManyEventsAreCounted();
    void onlyWantedFamilies();
    void readersComeAndGo();
    void writerReplacesReaders();
    void reentryIsARowChange();
    void permitsEndOneByOne();
    void aHolderThatJoinsIsNoMissedRenewal();
    void lastPermitEndsTheLock();
    void aStructureThatIsNoLockAnyMore();
    void aBriefAuxiliaryKeyIsNoHold();
    void renewalsBeforeTheFirstReadAreNoHolds();

private:
    [[nodiscard]] static QList<LockEventKind> kinds(LockTracker& tracker)
    {
        LockDelta delta;
        tracker.takeEvents(delta);
        QList<LockEventKind> result;
        for (const LockEvent& event : delta.events)
            result.append(event.kind);
        return result;
    }
    [[nodiscard]] LockTracker structureTracker() const
    {
        LockTracker::Options options;
        options.explicitMatch = true;
        options.registry = &structureRegistry();
        return LockTracker(m_clock, options);
    }
    [[nodiscard]] KeyReading hash(const QList<QPair<QByteArray, QByteArray>>& fields, qint64 ttlMs) const
    {
        KeyReading result = reading(m_clock, {}, ttlMs);
        result.sample.type = KeyType::Hash;
        for (const auto& [name, value] : fields)
            result.sample.elements.push_back({ name, value });
        result.sample.size = result.sample.elements.size();
        return result;
    }
    /// Members of a sorted set without a TTL of its own, and how long each is still valid.
    [[nodiscard]] KeyReading permits(const QList<QPair<QByteArray, qint64>>& members) const
    {
        KeyReading result = reading(m_clock, {}, -1);
        result.sample.type = KeyType::SortedSet;
        result.sample.serverMs = 1'700'000'000'000;
        for (const auto& [token, ttlMs] : members)
            result.sample.elements.push_back({ token, {}, double(result.sample.serverMs + ttlMs) });
        result.sample.size = result.sample.elements.size();
        return result;
    }
    StandingClock m_clock;
};

void TestLockTracker::renewalsBeforeTheFirstReadAreNoHolds()
{
    const auto eventsAfter = [this](int touches, bool isScanned) {
        LockTracker::Options options;
        options.keepEvents = options.explicitMatch = true;
        LockTracker tracker(m_clock, options);
        if (isScanned)
            tracker.completePass();
        for (int i = 0; i < touches; ++i)
            tracker.noteAnnouncement("k", KeyVerb::Touched, true);

        ChangeHints touched;
        touched.byEvent = touched.touched = true;
        tracker.apply(reading(m_clock, "token", 5000), touched);
        return kinds(tracker);
    };

    for (int touches = 1; touches <= 6; ++touches)
        QCOMPARE(eventsAfter(touches, false), QList { LockEventKind::Found });
    // The scan has shown that the key was free, so the first two touches were a hold.
    QCOMPARE(eventsAfter(3, true).count(LockEventKind::Acquired), 2);
}

void TestLockTracker::deadlineIsMeasuredAtHalfTheRoundTrip()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    tracker.apply(reading(m_clock, "t", 1000, 10ms), {});
    const LockRecord& record = tracker.store().find(0, "k")->record();
    QVERIFY(record.deadline == m_clock.time + 995ms);
    QVERIFY(tracker.nextDeadline() == m_clock.time + 997ms);
}

void TestLockTracker::imprecisionIsNoRenewal()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    QVERIFY(tracker.apply(reading(m_clock, "t", 9000, 3000ms), {})); // worth a second reading
    QVERIFY(tracker.store().find(0, "k")->record().extras->deadlineErrorMs >= 1500);
    m_clock.time += 10ms;
    QVERIFY(!tracker.apply(reading(m_clock, "t", 8990), {}));
    const LockRecord& record = tracker.store().find(0, "k")->record();
    QCOMPARE(record.extras->deadlineErrorMs, 0);
    QCOMPARE(record.renewals, 0U);
    QVERIFY(std::chrono::abs(record.deadline - (m_clock.time + 8989ms)) < 5ms);
    QCOMPARE(kinds(tracker), QList { LockEventKind::Found });
}

void TestLockTracker::theFirstCopyRepresentsALock()
{
    const auto read = [this](LockTracker& tracker, char copy) {
        KeyReading one = reading(m_clock, QByteArray(24, '\x81'), 5000);
        one.sample.key = QByteArray("rueidislock:") + copy + ":run";
        tracker.apply(one, {});
    };
    for (const bool keepsEvents : { true, false }) {
        for (const QByteArrayView order : { "012", "021", "102", "120", "201", "210" }) {
            LockTracker tracker(m_clock, { false, true, {}, keepsEvents, true });
            for (const char copy : order)
                read(tracker, copy);
            QCOMPARE(tracker.store().size(), size_t(1));
            QVERIFY2(tracker.store().find(0, "rueidislock:0:run"), order.data());
            QCOMPARE(kinds(tracker).size(), keepsEvents ? 1 : 0);
        }
    }
    // A recording must see the hold end under the key under which it began.
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    read(tracker, '1');
    QCOMPARE(kinds(tracker), QList { LockEventKind::Found });
    read(tracker, '0');
    QCOMPARE(tracker.store().size(), size_t(1));
    QVERIFY(tracker.store().find(0, "rueidislock:1:run"));
}

void TestLockTracker::aDelayedTtlCheckIsWorthRepeating()
{
    LockTracker tracker(m_clock, { .explicitMatch = true });
    KeyReading delayed = reading(m_clock, "t", 9000, 300ms);
    QVERIFY(tracker.apply(delayed, {}));
    delayed.isUnchanged = true;
    QVERIFY(tracker.apply(delayed, {}));
}

void TestLockTracker::slowDriftIsNoRenewal()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    qint64 ttl = 3'600'000;
    tracker.apply(reading(m_clock, "t", ttl), {});
    for (int i = 0; i < 10; ++i) {
        m_clock.time += 300s;
        ttl -= 300'000 - 15; // the server's clock is slewed by 50 ppm
        tracker.apply(reading(m_clock, "t", ttl), {});
    }
    QCOMPARE(kinds(tracker), QList { LockEventKind::Found });
}

void TestLockTracker::renewalIsSeenWithoutEvents()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    tracker.apply(reading(m_clock, "t", 10'000), {});
    m_clock.time += 1s;
    tracker.apply(reading(m_clock, "t", 10'000), {});
    const LockRecord& record = tracker.store().find(0, "k")->record();
    QCOMPARE(record.renewals, 1U);
    m_clock.time += 1s;
    tracker.apply(reading(m_clock, "other", 20'000), {});
    QCOMPARE(record.renewals, 0U);
    QVERIFY(Milliseconds(record.lease) == 20s);
    QCOMPARE(kinds(tracker), (QList { LockEventKind::Found, LockEventKind::Renewed, LockEventKind::HolderChanged }));
}

void TestLockTracker::aRewrittenTimeContinuesAHold_data()
{
    QTest::addColumn<QByteArray>("form");
    QTest::addColumn<qint64>("ttlMs");
    QTest::addColumn<int>("offset"); // of the time, in seconds
    QTest::addColumn<bool>("wasFree");
    QTest::addColumn<bool>("isRenewal");
    const QByteArray uuid = "7b1f0c52-3e9a-4d68-a1c4-52e07d9b3f16";
    const auto add = [](const char* name, const QByteArray& form, qint64 ttlMs, int offset, bool wasFree,
                         bool isRenewal) { QTest::newRow(name) << form << ttlMs << offset << wasFree << isRenewal; };
    add("deadline", "TIME.5:" + uuid, -1, 11, false, true);
    add("deadline and TTL", uuid + ":TIME", 11'000, 11, false, true);
    add("heartbeat", R"({"owner":")" + uuid + R"(","heartbeat":TIME})", 11'000, 0, false, true);
    add("free in between", "TIME.5:" + uuid, -1, 11, true, false);
    add("time of acquisition", uuid + ":TIME", 11'000, -1, false, false);
    add("no random part", "web-1:4711:TIME", 11'000, 11, false, false);
}

void TestLockTracker::aRewrittenTimeContinuesAHold()
{
    QFETCH(const QByteArray, form);
    QFETCH(const qint64, ttlMs);
    QFETCH(const int, offset);
    QFETCH(const bool, wasFree);
    QFETCH(const bool, isRenewal);
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    QByteArray value;
    for (int seconds = 0; seconds <= 4; seconds += 2) {
        value = QByteArray(form).replace("TIME", QByteArray::number(1'700'000'000 + seconds + offset));
        KeyReading read = reading(m_clock, value, ttlMs);
        read.sample.serverMs = (1'700'000'000LL + seconds) * 1000;
        ChangeHints hints;
        hints.byEvent = seconds > 0;
        hints.finalVerb = wasFree && seconds > 0 ? KeyVerb::Deleted : KeyVerb::Ignored;
        tracker.apply(read, hints);
        m_clock.time += 2s;
    }

    const LockRecord& record = tracker.store().find(0, "k")->record();
    QCOMPARE(record.token, value);
    QCOMPARE(record.renewals, isRenewal ? 2U : 0U);
    QCOMPARE(record.surelyHeldFor(m_clock.time) >= 6s, isRenewal);
}

void TestLockTracker::aClockThatWasSetBackRenewsNothing()
{
    StandingClock clock;
    LockTracker tracker(clock, { false, true, {}, true, true });
    tracker.doubtClock(true);
    tracker.apply(reading(clock, "t", 30'000), {});
    QCOMPARE(kinds(tracker).size(), 1);
    clock.time += 1s;
    tracker.apply(reading(clock, "t", 29'000 + 3'600'000), {});
    QVERIFY(tracker.hasUnexplained());
    tracker.explainDeadlines(-3600s);
    QCOMPARE(kinds(tracker), QList<LockEventKind>());
    QVERIFY(tracker.store().slot(0).record().remaining(clock.time) > 3600s);
    // And a lease that nobody told of, while the clock ran on as it did, was renewed.
    clock.time += 1s;
    tracker.apply(reading(clock, "t", 33'000 + 3'600'000), {});
    tracker.explainDeadlines(0ms);
    QCOMPARE(kinds(tracker), QList { LockEventKind::Renewed });
}

void TestLockTracker::whatWaitsForTheClockGivesWayToNewerReadings()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    tracker.doubtClock(true);
    const auto remaining = [&] { return tracker.store().find(0, "k")->record().remaining(m_clock.time); };
    tracker.apply(reading(m_clock, "worker-1", 10'000), {});
    tracker.apply(reading(m_clock, "worker-1", 60'000), {});
    QVERIFY(tracker.hasUnexplained());
    tracker.apply(reading(m_clock, "worker-2", 5'000), {});
    tracker.explainDeadlines(0ms);
    QVERIFY(remaining() <= 5s);
    // A clock that was set forward, and a reading that knew of it before we did.
    m_clock.time += 1s;
    tracker.apply(reading(m_clock, "worker-2", 2'000), {});
    tracker.explainDeadlines(2s);
    tracker.apply(reading(m_clock, "worker-2", 2'000), {});
    QVERIFY(std::chrono::abs(remaining() - 2s) < 5ms);
    QCOMPARE(kinds(tracker), (QList { LockEventKind::Found, LockEventKind::HolderChanged }));
}

void TestLockTracker::smallRenewalNeedsAnEvent()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    tracker.apply(reading(m_clock, "t", 10'000), {});
    tracker.apply(reading(m_clock, "t", 10'015), {});
    QCOMPARE(tracker.store().find(0, "k")->record().renewals, 0U);
    ChangeHints extended;
    extended.byEvent = extended.extended = true;
    tracker.apply(reading(m_clock, "t", 10'030), extended);
    QCOMPARE(tracker.store().find(0, "k")->record().renewals, 1U);
}

void TestLockTracker::aMarkedKeyIsFoundOnce()
{
    LockTracker tracker(m_clock, {});
    tracker.completePass();
    KeyMarks marks;
    marks.set(0, "k", { KeyMark::Lock, {} });
    tracker.useMarks(marks, "k");
    tracker.apply(reading(m_clock, "{}", 30'000), {});
    tracker.apply(missing(m_clock), {});
    tracker.apply(reading(m_clock, "{}", 30'000), {});
    QCOMPARE(kinds(tracker), (QList { LockEventKind::Found, LockEventKind::Released, LockEventKind::Acquired }));
}

/// Who was given one right may lack another.
void TestLockTracker::theRefusalIsThatOfTheLastPass()
{
    LockTracker tracker(m_clock, {});
    KeyReading hidden = missing(m_clock);
    hidden.outcome = KeyReading::Outcome::Hidden;
    quint32 pass = 0;
    for (const QString& right : { QStringLiteral("command"), QStringLiteral("key") }) {
        tracker.beginPass(++pass);
        hidden.error = makeError(ErrorKind::Permission, right);
        tracker.apply(hidden, {});
        tracker.completePass();
        QCOMPARE(tracker.unreadable().count(), 1U);
        QCOMPARE(tracker.refusal().value_or(Error()).detail, right);
    }
}

void TestLockTracker::migrationIsNoRenewal()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    tracker.apply(reading(m_clock, "t", 10'000), {});
    ChangeHints restored;
    restored.byEvent = restored.written = true;
    tracker.setPlace(0, 1);
    tracker.apply(reading(m_clock, "t", 10'300), restored); // it was on the way for that long
    QCOMPARE(tracker.store().find(0, "k")->record().renewals, 0U);
    QCOMPARE(kinds(tracker), QList { LockEventKind::Found });
    // There it is known as exactly as before.
    tracker.apply(reading(m_clock, "t", 10'600), restored);
    QCOMPARE(kinds(tracker), QList { LockEventKind::Renewed });
    tracker.setPlace(0, 2);
    tracker.apply(reading(m_clock, "t", 13'600), restored);
    QCOMPARE(kinds(tracker), QList { LockEventKind::Renewed });
}

void TestLockTracker::beatsAreKeptAfterAMove()
{
    const WatchedLocks books;
    LockTracker before(m_clock, { false, true, {}, true, true }, books);
    LockTracker after(m_clock, { false, true, {}, true, true }, books);
    after.setPlace(0, 1);
    const auto renew = [this](LockTracker& tracker) {
        m_clock.time += 5s;
        tracker.apply(reading(m_clock, "t", 10'000), {});
    };
    renew(before);
    renew(before);
    renew(after); // it has moved
    after.apply(missing(m_clock), {});
    renew(after);
    renew(after);
    const auto& rhythm = books.store->find(0, "k")->record().extras->rhythm;
    QVERIFY(rhythm && !rhythm->beats.empty());
}

/// Of so many locks the beats are kept: those that leave the table make room.
void TestLockTracker::aLockThatIsNoneAnyMoreGivesItsBeatsBack()
{
    const WatchedLocks books;
    LockTracker tracker(m_clock, { false, true, {}, true, true }, books);
    for (int i = 0; i < 3; ++i) {
        m_clock.time += 5s;
        tracker.apply(reading(m_clock, "t", 10'000), {});
    }
    QCOMPARE(*books.histories, 1U);
    KeyMarks marks;
    marks.set(0, "k", { KeyMark::None, {} });
    tracker.useMarks(marks, "k");
    tracker.apply(reading(m_clock, "t", 10'000), {});
    QVERIFY(!tracker.knows("k"));
    QCOMPARE(*books.histories, 0U);
}

void TestLockTracker::goneAtItsDeadlineIsExpired()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    tracker.apply(reading(m_clock, "t", 1000), {});
    QVERIFY(!tracker.takeDue(m_clock.time + 990ms));
    m_clock.time += 1005ms;
    QCOMPARE(tracker.takeDue(m_clock.time).value_or(QByteArray()), QByteArray("k"));
    QCOMPARE(tracker.store().find(0, "k")->record().state, LockState::Due);
    tracker.apply(missing(m_clock), {});
    QVERIFY(!tracker.store().find(0, "k"));
    tracker.apply(reading(m_clock, "t", 1000), {});
    tracker.apply(missing(m_clock), {});
    QCOMPARE(kinds(tracker),
        (QList { LockEventKind::Found, LockEventKind::Expired, LockEventKind::Found, LockEventKind::Released }));
}

void TestLockTracker::eventJustAfterAReadingIsDoubtful()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    QCOMPARE(tracker.removeByEvent("k", KeyVerb::Deleted), LockTracker::Removal::NotKnown);
    tracker.completePass();
    ChangeHints written;
    written.byEvent = written.written = true;
    written.writtenAt = m_clock.time;
    tracker.apply(reading(m_clock, "worker-1", 1000), written);
    QCOMPARE(tracker.removeByEvent("k", KeyVerb::Deleted), LockTracker::Removal::Doubtful);
    QVERIFY(tracker.knows("k"));
    m_clock.time += 100ms;
    QCOMPARE(tracker.removeByEvent("k", KeyVerb::Deleted), LockTracker::Removal::Removed);
    QVERIFY(!tracker.nextDeadline());
}

void TestLockTracker::lateEventOfTheLastHolderIsDoubtful()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    tracker.apply(reading(m_clock, "worker-1", 10'000), {});
    m_clock.time += 5s;
    tracker.apply(reading(m_clock, "worker-2", 10'000), {}); // no event told of it yet
    m_clock.time += 300ms;
    QCOMPARE(tracker.removeByEvent("k", KeyVerb::Deleted), LockTracker::Removal::Doubtful);
    ChangeHints released;
    released.byEvent = true;
    released.finalVerb = KeyVerb::Deleted;
    tracker.apply(reading(m_clock, "worker-2", 9'700), released);
    QCOMPARE(kinds(tracker), (QList { LockEventKind::Found, LockEventKind::HolderChanged }));
    m_clock.time += 1s;
    QCOMPARE(tracker.removeByEvent("k", KeyVerb::Deleted), LockTracker::Removal::Removed);
}

void TestLockTracker::anEndThatMayBeAnotherHoldsIsUncertain_data()
{
    QTest::addColumn<bool>("isOvertaken");
    QTest::addColumn<int>("heldMs");
    QTest::addColumn<bool>("hasNextHold");
    QTest::addColumn<bool>("certain");
    QTest::newRow("late end, next hold") << false << 100 << true << true;
    QTest::newRow("early end, only candidate") << false << 1 << false << true;
    QTest::newRow("early end, next hold") << false << 1 << true << false;
    QTest::newRow("read overtaken by an end") << true << 100 << false << false;
}

void TestLockTracker::anEndThatMayBeAnotherHoldsIsUncertain()
{
    QFETCH(bool, isOvertaken);
    QFETCH(int, heldMs);
    QFETCH(bool, hasNextHold);
    QFETCH(bool, certain);
    LockTracker::Options options;
    options.explicitMatch = true;
    LockTracker tracker(m_clock, options);
    tracker.completePass();
    ChangeHints written;
    written.byEvent = written.written = true;
    written.writtenAt = m_clock.time;
    written.isOvertaken = isOvertaken;
    tracker.apply(reading(m_clock, "token", 5000), written);
    m_clock.time += Milliseconds(heldMs);
    tracker.noteAnnouncement("k", KeyVerb::Deleted, true);
    (void)tracker.removeByEvent("k", KeyVerb::Deleted);
    if (hasNextHold) {
        tracker.noteAnnouncement("k", KeyVerb::Set, true);
        tracker.noteAnnouncement("k", KeyVerb::Evicted, true);
    }
    ChangeHints ended;
    ended.byEvent = true;
    ended.finalVerb = hasNextHold ? KeyVerb::Evicted : KeyVerb::Deleted;
    tracker.apply(missing(m_clock), ended);
    LockDelta delta;
    tracker.takeEvents(delta);
    QVERIFY(delta.events.size() >= 2);
    QCOMPARE(delta.events[1].kind, LockEventKind::Released);
    QCOMPARE(delta.events[1].certain, certain);
}

void TestLockTracker::anEndIsDoubtfulUntilTheBarrierHasPassed()
{
    LockTracker::Options options;
    options.explicitMatch = true;
    LockTracker tracker(m_clock, options);
    tracker.setNotifiedUntil(m_clock.time - 1ms);
    tracker.apply(reading(m_clock, "token", 60'000), {});
    const SteadyTime barrier = m_clock.time;
    m_clock.time += 10s; // the subscription is stalled
    QCOMPARE(tracker.removeByEvent("k", KeyVerb::Deleted), LockTracker::Removal::Doubtful);
    tracker.setNotifiedUntil(barrier);
    QCOMPARE(tracker.removeByEvent("k", KeyVerb::Deleted), LockTracker::Removal::Removed);
}

void TestLockTracker::evictionAfterTheDeadlineIsAnExpiry()
{
    LockTracker::Options options;
    options.explicitMatch = true;
    LockTracker tracker(m_clock, options);
    for (const int ttlMs : { 9000, 1500 }) {
        tracker.apply(reading(m_clock, "token", ttlMs), {});
        m_clock.time += 2s;
        tracker.noteAnnouncement("k", KeyVerb::Evicted, true);
        QCOMPARE(tracker.removeByEvent("k", KeyVerb::Evicted), LockTracker::Removal::Removed);
        QCOMPARE(kinds(tracker).last(), ttlMs > 2000 ? LockEventKind::Evicted : LockEventKind::Expired);
    }
}

void TestLockTracker::staleUntilReadAgain()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    tracker.apply(reading(m_clock, "t", 1000), {});
    LockDelta delta;
    tracker.store().takeChanges(delta);
    tracker.markAllStale();
    QCOMPARE(tracker.store().find(0, "k")->record().state, LockState::Stale);
    delta = {};
    tracker.store().takeChanges(delta);
    QCOMPARE(delta.changed.size(), size_t(1));
    tracker.apply(reading(m_clock, "t", 1000), {});
    QVERIFY(tracker.store().hasChanges()); // the consumer is told that it is held again
    QCOMPARE(tracker.store().find(0, "k")->record().state, LockState::Held);
}

void TestLockTracker::aConfirmationIsPublishedWithTheNextChange()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    tracker.apply(reading(m_clock, "t", 60'000), {});
    LockDelta delta;
    tracker.store().takeChanges(delta);
    const SteadyTime heardUntil = m_clock.now() + 20s;
    tracker.confirmUnchanged(heardUntil, [](QByteArrayView key) { return key != "k"; });
    QVERIFY(!tracker.store().hasChanges());
    tracker.markAllStale();
    QVERIFY(tracker.store().find(0, "k")->record().verifiedAt == heardUntil);
}

void TestLockTracker::whatIsHiddenIsNotGone()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    tracker.apply(reading(m_clock, "t", 1000), {});
    KeyReading hidden = missing(m_clock);
    hidden.outcome = KeyReading::Outcome::Hidden;
    tracker.apply(hidden, {});
    QVERIFY(tracker.knows("k"));
    QCOMPARE(tracker.store().find(0, "k")->record().state, LockState::Stale);
    tracker.apply(reading(m_clock, "t", 1000), {});
    QCOMPARE(tracker.store().find(0, "k")->record().state, LockState::Held);
    // The server names hidden keys, too: one that a pass did not come upon is gone.
    ChangeHints passedBy;
    passedBy.byPass = passedBy.unnamed = true;
    tracker.apply(hidden, passedBy);
    QVERIFY(!tracker.knows("k"));
    QCOMPARE(kinds(tracker), (QList { LockEventKind::Found, LockEventKind::Released }));
}

void TestLockTracker::aChangedKeyDoesNotWaitForTheFirstScan()
{
    const auto isListedAfter = [this](const ChangeHints& hints) {
        LockTracker tracker(m_clock, LockTracker::Options());
        tracker.beginPass(1);
        KeyReading nameless = reading(m_clock, "7d0c3e5a-5b8f-4c83-9f0e-2f6d1f1b7a10", 240'000);
        nameless.sample.key = "res:42";

        tracker.apply(nameless, hints);
        return tracker.knows("res:42");
    };

    QVERIFY(!isListedAfter({ .byPass = true }));
    QVERIFY(isListedAfter({ .byEvent = true }));
    QVERIFY(isListedAfter({ .byEvent = true, .byPass = true }));
}

void TestLockTracker::whereALockHasMovedItsHolderIsNotLookedFor()
{
    const WatchedLocks books;
    LockTracker before(m_clock, { false, true, {}, true, true }, books);
    LockTracker after(m_clock, { false, true, {}, true, true }, books);
    after.setPlace(0, 1);
    before.apply(reading(m_clock, "worker-7:99", 1000), {});
    LockDoubts found;
    found.link = HolderLink::Connected;
    found.identity = "worker-7";
    LockStore::Slot& slot = *books.store->find(0, "k");
    QVERIFY(setHolderLink(*books.store, slot.record().id, "worker-7:99", found));
    after.adopt(slot);
    QVERIFY(slot.record().extras->doubts->isLinkUnobserved());
}

void TestLockTracker::eachPlaceReviewsItsOwnHolds()
{
    const WatchedLocks books;
    const auto holds = std::make_shared<HoldHistory>();
    LockTracker here(m_clock, { .explicitMatch = true, .holds = holds }, books);
    LockTracker elsewhere(m_clock, { false, true, {}, true, true }, books);
    elsewhere.setPlace(1, 0);
    for (quint32 i = 0; i < HoldHistory::fewestHolds; ++i)
        holds->note("k", 1s);
    here.apply(reading(m_clock, "t", 600'000), {});
    m_clock.time += 60s;
    QVERIFY(here.reviewHolds(1024));
    QVERIFY(!elsewhere.reviewHolds(1024)); // it knows nothing of such names

    const LockDoubts* doubts = books.store->find(0, "k")->record().extras->doubts.get();
    QVERIFY(doubts);
    QCOMPARE(doubts->holdLength(), HoldLength::LongerThanPeers);
    QCOMPARE(doubts->usualHolds, HoldHistory::fewestHolds);
    QCOMPARE(Milliseconds(doubts->usualHoldMs), holds->usual("k")->limit);
}

void TestLockTracker::tooManyEventsAreCounted()
{
    LockTracker tracker(m_clock, { false, true, {}, true, true });
    for (int i = 0; i < 6000; ++i)
        tracker.apply(reading(m_clock, "worker-" + QByteArray::number(i), 1000), {});
    LockDelta delta;
    tracker.takeEvents(delta);
    QCOMPARE(delta.events.size(), size_t(5000));
    QCOMPARE(delta.eventsDropped, 1000U);
    QCOMPARE(delta.events.back().token, QByteArray("worker-5999"));
}

void TestLockTracker::onlyWantedFamilies()
{
    LockTracker tracker(m_clock, { false, true, { FamilyId(200) }, true, true });
    tracker.apply(reading(m_clock, "t", 1000), {});
    QCOMPARE(tracker.store().size(), size_t(0));
}

void TestLockTracker::readersComeAndGo()
{
    LockTracker tracker = structureTracker();
    tracker.apply(hash({ { "mode", "read" }, { "a", "1" } }, 10'000), {});
    QVERIFY(tracker.store().find(0, "k"));
    const auto record = [&]() -> const LockRecord& { return tracker.store().find(0, "k")->record(); };
    QCOMPARE(record().mode, LockMode::Read);
    QCOMPARE(record().type, KeyType::Hash);
    QCOMPARE(record().token, QByteArray("a"));
    QVERIFY(!record().extras->holders); // the token says it all
    LockDelta delta;
    tracker.store().takeChanges(delta);
    m_clock.time += 1s;
    tracker.apply(hash({ { "mode", "read" }, { "a", "1" }, { "b", "1" } }, 10'000), {});
    QVERIFY(record().extras->holders);
    QCOMPARE(record().extras->holders->size(), size_t(2));
    QVERIFY(tracker.store().hasChanges());
    QVERIFY(record().deadline > m_clock.time + 9900ms); // the lease is that of both
    const SteadyTime firstSeen = record().firstSeen;
    tracker.apply(hash({ { "mode", "read" }, { "b", "1" } }, 10'000), {});
    QCOMPARE(record().token, QByteArray("b"));
    QVERIFY(record().firstSeen == firstSeen);
    QCOMPARE(kinds(tracker), QList { LockEventKind::Found });
    // The same reader again, with a longer lease: that is a renewal.
    m_clock.time += 1s;
    tracker.apply(hash({ { "mode", "read" }, { "b", "1" } }, 10'000), {});
    QCOMPARE(kinds(tracker), QList { LockEventKind::Renewed });
}

void TestLockTracker::writerReplacesReaders()
{
    LockTracker tracker = structureTracker();
    tracker.apply(hash({ { "mode", "read" }, { "a", "1" }, { "b", "1" } }, 10'000), {});
    tracker.apply(hash({ { "mode", "write" }, { "c", "1" } }, 10'000), {});
    const LockRecord& record = tracker.store().find(0, "k")->record();
    QCOMPARE(record.mode, LockMode::Write);
    QCOMPARE(record.token, QByteArray("c"));
    QVERIFY(!record.extras->holders);
    LockDelta delta;
    tracker.takeEvents(delta);
    QCOMPARE(delta.events.size(), size_t(2));
    QCOMPARE(delta.events.back().kind, LockEventKind::HolderChanged);
    QCOMPARE(delta.events.back().previousToken, QByteArray("a"));
}

void TestLockTracker::reentryIsARowChange()
{
    LockTracker tracker = structureTracker();
    tracker.apply(hash({ { "a", "1" } }, 10'000), {});
    LockDelta delta;
    tracker.store().takeChanges(delta);
    tracker.apply(hash({ { "a", "1" } }, 10'000), {});
    QVERIFY(!tracker.store().hasChanges());
    tracker.apply(hash({ { "a", "2" } }, 10'000), {});
    QVERIFY(tracker.store().hasChanges());
    const LockRecord& record = tracker.store().find(0, "k")->record();
    QVERIFY(record.extras->holders);
    QCOMPARE(record.extras->holders->front().count, 2);
    QCOMPARE(kinds(tracker), QList { LockEventKind::Found });
}

void TestLockTracker::permitsEndOneByOne()
{
    LockTracker tracker = structureTracker();
    tracker.apply(permits({ { "a", 1000 }, { "b", 5000 } }), {});
    const auto record = [&]() -> const LockRecord& { return tracker.store().find(0, "k")->record(); };
    QCOMPARE(record().mode, LockMode::Semaphore);
    QVERIFY(std::chrono::abs(record().deadline - (m_clock.time + 5s)) < 5ms); // until nobody holds it any more
    QVERIFY(tracker.nextDeadline());
    QVERIFY(std::chrono::abs(*tracker.nextDeadline() - (m_clock.time + 1s)) < 5ms); // asked about when the first ends
    LockDelta delta;
    tracker.store().takeChanges(delta);
    m_clock.time += 500ms;
    tracker.apply(permits({ { "a", 500 }, { "b", 4500 } }), {});
    QVERIFY(!tracker.store().hasChanges()); // time that only passed is nothing to tell
    QCOMPARE(record().extras->holders->back().ttlMs, 4500);
    m_clock.time += 505ms;
    QVERIFY(tracker.takeDue(m_clock.time));
    QCOMPARE(record().state, LockState::Held);
    tracker.apply(permits({ { "b", 3995 } }), {});
    QCOMPARE(record().token, QByteArray("b"));
    QCOMPARE(kinds(tracker), QList { LockEventKind::Found });
}

void TestLockTracker::aHolderThatJoinsIsNoMissedRenewal()
{
    LockTracker tracker = structureTracker();
    for (int renewal = 0; renewal < 4; ++renewal, m_clock.time += 3s)
        tracker.apply(permits({ { "a", 10'000 } }), {});
    tracker.apply(permits({ { "a", 10'000 }, { "b", 10'000 } }), {});
    m_clock.time += 2900ms;
    tracker.apply(permits({ { "a", 7100 }, { "b", 7100 } }), {});
    const auto rhythm = tracker.store().find(0, "k")->record().extras->rhythm;
    QVERIFY(rhythm && rhythm->periodMs > 0);
    QCOMPARE(rhythm->overdue, 0);
}

void TestLockTracker::lastPermitEndsTheLock()
{
    LockTracker tracker = structureTracker();
    tracker.apply(permits({ { "a", 1000 } }), {});
    m_clock.time += 1005ms;
    QVERIFY(tracker.takeDue(m_clock.time));
    QCOMPARE(tracker.store().find(0, "k")->record().state, LockState::Due);
    tracker.apply(permits({ { "a", -5 } }), {}); // the member is still there
    QVERIFY(!tracker.knows("k"));
    tracker.apply(hash({ { "mode", "read" }, { "a", "1" } }, -1), {});
    tracker.apply(hash({ { "mode", "read" } }, -1), {});
    QCOMPARE(kinds(tracker),
        (QList { LockEventKind::Found, LockEventKind::Expired, LockEventKind::Found, LockEventKind::Released }));
}

void TestLockTracker::aStructureThatIsNoLockAnyMore()
{
    LockTracker tracker = structureTracker();
    tracker.apply(hash({ { "a", "1" } }, -1), {});
    KeyReading large = hash({}, -1);
    large.outcome = KeyReading::Outcome::OtherType;
    tracker.apply(large, {});
    QVERIFY(!tracker.knows("k"));
    // A string in its place is another holder of the same lock.
    tracker.apply(hash({ { "a", "1" } }, -1), {});
    QCOMPARE(tracker.typeOf("k"), KeyType::Hash);
    tracker.apply(reading(m_clock, "b", 1000), {});
    QCOMPARE(tracker.typeOf("k"), KeyType::String);
    QCOMPARE(kinds(tracker),
        (QList { LockEventKind::Found, LockEventKind::Released, LockEventKind::Found, LockEventKind::HolderChanged }));
}

void TestLockTracker::aBriefAuxiliaryKeyIsNoHold()
{
    for (const QByteArray key : { "redisson_unlock_latch:{lock:a}:5f0c1d2e", "lock:a" }) {
        const SteppedClock clock;
        LockTracker tracker(clock, { false, true, {}, true, true });
        for (const KeyVerb verb : { KeyVerb::Set, KeyVerb::ExpireSet, KeyVerb::Deleted })
            tracker.noteAnnouncement(key, verb, true);
        LockDelta delta;
        tracker.takeEvents(delta);
        QCOMPARE(delta.events.size(), size_t(key == "lock:a" ? 2 : 0));
    }
}

QTEST_GUILESS_MAIN(TestLockTracker)
#include "tst_locktracker.moc"
