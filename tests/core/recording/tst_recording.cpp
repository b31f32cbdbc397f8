// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyregistry.h"
#include "recording/deltawriter.h"
#include "recording/historytext.h"
#include "recording/holdstatistics.h"
#include "recording/lockrecorder.h"
#include "recording/recordedcoverage.h"
#include "recording/recordingcut.h"
#include "recording/recordinghead.h"
#include "recording/replay.h"
#include "reports/recordingjson.h"
#include "support/buildpaths.h"
#include "support/randomlocks.h"
#include "support/steppedclock.h"
#include "support/testfiles.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <QDir>
#include <QTemporaryDir>

#include <algorithm>
#include <map>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

/// What the past can tell of a lock, in words that can be compared.
QByteArray told(const LockRecord& record, SteadyTime now, bool isPast)
{
    const auto since = [now](SteadyTime time) {
        return QByteArray::number(qint64(std::chrono::duration_cast<Milliseconds>(time - now).count()));
    };
    const QByteArray token = !record.hasToken ? QByteArray("-")
        : isPast                              ? record.token
                                              : shownPrint(tokenPrintOf(record.token));
    return record.key + ' ' + QByteArray::number(record.database) + ' ' + QByteArray::number(record.node) + ' ' + token
        + ' ' + lockStateName(record.state).data() + ' ' + (record.hasDeadline() ? since(record.deadline) : "none")
        + ' ' + since(record.firstSeen) + ' '
        + (record.acquiredAt != unknownTime ? since(record.acquiredAt) : "unknown") + ' '
        + QByteArray::number(record.renewals);
}

template <typename Locks> QByteArrayList toldOf(const Locks& locks, SteadyTime now, bool isPast)
{
    QByteArrayList all;
    for (const LockRecord& record : locks)
        all += told(record, now, isPast);
    std::sort(all.begin(), all.end());
    return all;
}

/// What `history --json` prints, in an order that does not depend on slots.
QByteArrayList answerOf(const QString& file, const HistoryQuery& query)
{
    Result<Recording> recording = Recording::open(file);
    const LockHistory history = recording ? historyOf(*recording, query) : LockHistory();
    QByteArrayList lines;
    for (const RecordedGap& gap : history.gaps)
        lines += gapToJson(gap);
    for (const HeldInterval& held : history.intervals)
        lines += heldToJson(history, held);
    std::sort(lines.begin(), lines.end());
    return lines;
}

} // namespace

/// Deltas in, the past out: the table of any moment, who held what, and where nothing is known.
class RecordingTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void theTableOfAnyMomentIsAsItWas();
    void aHoldHasItsBeginningAndItsEnd();
    void severalHoldersAreToldApart();
    void whereNobodyRecordedNothingIsKnown();
    void aLostLinkIsAGap();
    void aClockThatIsSetBackBreaksNothing();
    void waitersAreRemembered();
    void aForcedEndHasItsReason();
    void aReleaseWithoutFingerprintEndsNoLaterHold();
    void theStatisticsAddUp();
    void totalsSayWhichDurationsAreNotExact();
    void aReplayTellsTheSameAgain();
    void aCutHoldsItsPart();
    void hiddenNamesAreTheSameEverywhere();
    void noTokenIsInTheFile();
    void theRecorderWritesBesideTheWatch();
    void aFailingDiskIsAGap();
    void aStateIsAsOldAsItsEvent();
    void aFollowerKnowsWhatAReaderDoes();
    void severalAtOnceAreToldWhereOneMayHold();
    void anotherMasterIsATakeover();
    void onlyANewMasterIsATakeover_data();
    void onlyANewMasterIsATakeover();
    void theEndingOfAFieldLeavesItsKey();
    void nothingIsMissingAtTheEndOfASegment();
    void whoeverReadsCanBeStopped();
    void aFileOfVersionOneOpens();
    void twoThreadsTellWhatOneDoes();
    void anExportAnswersAsItsSource();
    void anOutageInProgressIsAGap();
    void damageIsAGap_data();
    void damageIsAGap();
    void aDamagedIndexIsAGap_data();
    void aDamagedIndexIsAGap();
    void aReleaseInAGapIsNotDatedAfterIt();
    void troublesAreMarkedInTheRecording();
    void aTimeOutsideTheRecordingIsAGap();
    void aStaleLockIsNotStillHeld();
    void anInferredEndingLeavesTheHoldObserved();
    void tokenPrefixesAreFound();
    void aFileOfVersionOneIsContinued();
    void anExportOfOneHolderHasNoOtherHolder();
    void aFollowerNoticesATruncation();
    void aPermitDoesNotInheritTheAgeOfItsKey();
    void aWriteWithoutALeaseIsNoRenewal();

private:
    void happensToOne(std::vector<std::optional<LockRecord>>& locks, QRandomGenerator& random);
    [[nodiscard]] QString path() const { return m_folder->filePath(QStringLiteral("a.lockrec")); }
    [[nodiscard]] qint64 wallMs() const { return m_clock.wallNow().toMSecsSinceEpoch() + m_wallSetMs; }
    void begin(const RecordingLimits& limits = { 0, Milliseconds(0) });
    void write(const LockDelta& delta) { m_writer->write(delta, m_clock.now(), wallMs()); }
    void end(); ///< at this moment, cleanly
    [[nodiscard]] LockRecord lock(const QByteArray& key, const QByteArray& token, quint32 slot = 0);
    /// Something happens to a lock, and its record follows.
    void happens(LockEventKind kind, const LockRecord& record, const QByteArray& previous = {});
    [[nodiscard]] LockHistory history(const HistoryQuery& query = {}) const;

    std::unique_ptr<QTemporaryDir> m_folder;
    SteppedClock m_clock;
    qint64 m_wallSetMs = 0;
    TokenSource m_tokens;
    std::unique_ptr<DeltaWriter> m_writer;
};

void RecordingTest::init()
{
    m_writer.reset();
    m_folder = std::make_unique<QTemporaryDir>();
    m_clock = SteppedClock();
    m_wallSetMs = 0;
    begin();
}

void RecordingTest::begin(const RecordingLimits& limits)
{
    auto segments = SegmentWriter::open(path(), limits, wallMs());
    VERIFY_RESULT(segments);
    m_writer = std::make_unique<DeltaWriter>(m_tokens);
    m_writer->writeTo(std::move(*segments));
}

void RecordingTest::end()
{
    m_writer->flush();
    m_writer->tick(m_clock.now());
    m_writer->writeTo(nullptr);
}

LockRecord RecordingTest::lock(const QByteArray& key, const QByteArray& token, quint32 slot)
{
    LockRecord record;
    record.id = { slot, 1 };
    record.key = key;
    record.token = token;
    record.family = FamilyRegistry::instance().byName("plain");
    record.confidence = 0.9F;
    record.firstSeen = record.acquiredAt = record.verifiedAt = m_clock.now();
    record.deadline = m_clock.now() + 30s;
    record.lease = 30s;
    return record;
}

void RecordingTest::happens(LockEventKind kind, const LockRecord& record, const QByteArray& previous)
{
    LockDelta delta;
    delta.status.link = LinkState::Ready;
    delta.status.completeness.complete = true;
    LockEvent event;
    event.kind = kind;
    event.atMs = wallMs();
    event.id = record.id;
    event.key = record.key;
    event.database = record.database;
    event.family = record.family;
    event.hasToken = record.hasToken;
    event.token = record.token;
    event.hasPreviousToken = !previous.isEmpty();
    event.previousToken = previous;
    delta.events.push_back(event);
    if (endsLock(event))
        delta.removed.push_back(record.id);
    else
        delta.changed.push_back(record);
    write(delta);
}

LockHistory RecordingTest::history(const HistoryQuery& query) const
{
    Result<Recording> recording = Recording::open(path());
    return recording ? historyOf(*recording, query) : LockHistory();
}

void RecordingTest::theTableOfAnyMomentIsAsItWas()
{
    m_writer.reset();
    m_folder = std::make_unique<QTemporaryDir>();
    begin({ 0, Milliseconds(30'000) }); // so that there are many segments
    RandomLocks locks(testSeed());
    std::map<qint64, QByteArrayList> tables;
    for (int step = 0; step < 200; ++step) {
        m_clock.advance(50ms);
        write(locks.next(20));
        tables[wallMs()] = toldOf(locks.all(), m_clock.now(), false);
    }
    end();
    Result<Recording> recording = Recording::open(path());
    VERIFY_RESULT(recording);
    for (const auto& [atMs, table] : tables) {
        const PastLocks past = recording->at(atMs, m_clock);
        QVERIFY(!past.gap);
        QCOMPARE(past.snapshot.takenAtMs, atMs);
        QCOMPARE(toldOf(past.snapshot.locks, past.snapshot.takenAt, true), table);
    }
}

void RecordingTest::aHoldHasItsBeginningAndItsEnd()
{
    const LockRecord first = lock("orders:42", "web-3:4711:main", 0);
    const qint64 fromMs = wallMs();
    happens(LockEventKind::Acquired, first);
    m_clock.advance(2s);
    LockRecord renewed = first;
    renewed.renewals = 1;
    happens(LockEventKind::Renewed, renewed);
    m_clock.advance(3s);
    LockRecord other = lock("orders:42", "random-token", 0);
    happens(LockEventKind::HolderChanged, other, first.token);
    m_clock.advance(1s);
    happens(LockEventKind::Expired, other);
    m_clock.advance(1s);
    happens(LockEventKind::Acquired, lock("orders:43", "x", 1));
    m_clock.advance(1s);
    end();
    const LockHistory all = history();
    QCOMPARE(all.intervals.size(), size_t(3));
    const HeldInterval& held = all.intervals[0];
    QCOMPARE(all.locks[held.lock].key, QByteArray("orders:42"));
    QCOMPARE(held.fromMs, fromMs);
    QCOMPARE(held.untilMs, fromMs + 5000);
    QCOMPARE(held.renewals, 1U);
    QCOMPARE(held.ended, HoldEnd::HandedOver);
    QVERIFY(held.isFromKnown && !held.isUncertain);
    QCOMPARE(all.holderOf(held).owner.first().value, QStringLiteral("web-3"));
    QCOMPARE(all.intervals[1].ended, HoldEnd::Expired);
    QCOMPARE(all.intervals[1].untilMs - all.intervals[1].fromMs, 1000);
    // The recording has ended, and with it what is known.
    QCOMPARE(all.intervals[2].ended, HoldEnd::Unknown);

    HistoryQuery query;
    query.key = "orders:43";
    QCOMPARE(history(query).intervals.size(), size_t(1));
    query = {};
    query.holder = QStringLiteral("web-3");
    QCOMPARE(history(query).intervals.size(), size_t(1));
    query.holder = QStringLiteral("random-token");
    QCOMPARE(history(query).intervals.size(), size_t(1));
    query.holder = QString::fromLatin1(shownPrint(tokenPrintOf("random-token")));
    QCOMPARE(history(query).intervals.size(), size_t(1));
    query = {};
    query.sinceMs = fromMs + 5500;
    QCOMPARE(history(query).intervals.size(), size_t(2));
    query = {};
    query.untilMs = fromMs + 1000;
    const LockHistory early = history(query);
    QCOMPARE(early.intervals.size(), size_t(1));
    QCOMPARE(early.intervals[0].ended, HoldEnd::StillHeld); // as it was then
}

void RecordingTest::severalHoldersAreToldApart()
{
    LockRecord record = lock("pool", "a", 0);
    record.mode = LockMode::Semaphore;
    const auto holders = [&record](const QByteArrayList& tokens) {
        auto list = std::make_shared<std::vector<LockHolder>>();
        for (const QByteArray& token : tokens)
            list->push_back({ token, -1, 1, LockMode::Semaphore });
        record.token = tokens.first();
        record.extras.set(&LockExtras::holders, std::shared_ptr<const std::vector<LockHolder>>(std::move(list)));
        LockDelta delta;
        delta.changed.push_back(record);
        return delta;
    };
    write(holders({ "a", "b" }));
    m_clock.advance(1s);
    write(holders({ "b", "c" }));
    m_clock.advance(1s);
    happens(LockEventKind::Released, record);
    end();
    const LockHistory all = history();
    QCOMPARE(all.intervals.size(), size_t(3));
    std::map<TokenPrint, qint64> lengths;
    for (const HeldInterval& held : all.intervals) {
        lengths[held.holder] = held.untilMs - held.fromMs;
        QCOMPARE(held.mode, LockMode::Semaphore);
    }
    QCOMPARE(lengths[tokenPrintOf("a")], 1000);
    QCOMPARE(lengths[tokenPrintOf("b")], 2000);
    QCOMPARE(lengths[tokenPrintOf("c")], 1000);
}

void RecordingTest::whereNobodyRecordedNothingIsKnown()
{
    const qint64 startMs = wallMs();
    const LockRecord stays = lock("stays", "s", 0);
    happens(LockEventKind::Acquired, stays);
    LockRecord goes = lock("goes", "g", 1);
    goes.extras.set(&LockExtras::waiters, 3);
    happens(LockEventKind::Acquired, goes);
    m_clock.advance(10s);
    end();
    const qint64 endedMs = wallMs();
    m_clock.advance(60s);
    begin();
    const qint64 againMs = wallMs();
    LockDelta found;
    found.changed.push_back(stays);
    write(found);
    m_clock.advance(5s);
    end();

    Result<Recording> recording = Recording::open(path());
    VERIFY_RESULT(recording);
    QVERIFY(!recording->at(startMs + 5000, m_clock).gap);
    const PastLocks between = recording->at(endedMs + 20'000, m_clock);
    QVERIFY(between.snapshot.locks.empty());
    QCOMPARE(between.gap, (RecordedGap { endedMs, againMs, GapReason::NotRecorded }));
    const PastLocks before = recording->at(startMs - 1000, m_clock);
    QCOMPARE(before.gap, (RecordedGap { 0, startMs, GapReason::NotRecorded }));
    QVERIFY(!before.snapshot.status.completeness.complete);
    QVERIFY(gapText(*between.gap).startsWith(u"unknown: no recorder was running"));
    QVERIFY(gapText(*before.gap).startsWith(u"unknown: this period is before the start of the recording"));

    const LockHistory all = historyOf(*recording, {});
    QCOMPARE(all.gaps, (std::vector { RecordedGap { endedMs, againMs, GapReason::NotRecorded } }));
    QCOMPARE(all.intervals.size(), size_t(2));
    for (const HeldInterval& held : all.intervals) {
        QVERIFY(held.isUncertain);
        const bool isStaying = all.locks[held.lock].key == "stays";
        QCOMPARE(held.untilMs, isStaying ? againMs + 5000 : endedMs);
        QCOMPARE(held.ended, HoldEnd::Unknown);
    }
    QCOMPARE(all.waits.size(), size_t(1));
    QCOMPARE(all.waits[0].untilMs, endedMs);
}

void RecordingTest::aLostLinkIsAGap()
{
    happens(LockEventKind::Acquired, lock("a", "t", 0));
    m_clock.advance(1s);
    const qint64 lostMs = wallMs();
    LockDelta lost;
    lost.status.link = LinkState::Lost;
    lost.status.gapOpen = true;
    lost.status.gapSinceMs = lostMs;
    write(lost);
    m_clock.advance(5s);
    LockDelta back;
    back.status.link = LinkState::Ready;
    back.status.completeness.complete = true;
    LockEvent gap;
    gap.kind = LockEventKind::Gap;
    gap.sinceMs = lostMs;
    gap.atMs = wallMs();
    back.events.push_back(gap);
    write(back);
    m_clock.advance(1s);
    end();
    Result<Recording> recording = Recording::open(path());
    QCOMPARE(recording->at(lostMs + 2000, m_clock).gap, (RecordedGap { lostMs, 0, GapReason::LinkLost }));
    QVERIFY(!recording->at(lostMs + 5500, m_clock).gap);
    const LockHistory all = historyOf(*recording, {});
    QCOMPARE(all.gaps, (std::vector { RecordedGap { lostMs, lostMs + 5000, GapReason::LinkLost } }));
    QVERIFY(all.intervals[0].isUncertain);
}

void RecordingTest::aClockThatIsSetBackBreaksNothing()
{
    const LockRecord record = lock("a", "t", 0);
    happens(LockEventKind::Acquired, record);
    m_clock.advance(5s);
    m_wallSetMs = -600'000; // ten minutes back
    LockRecord renewed = record;
    renewed.renewals = 1;
    happens(LockEventKind::Renewed, renewed);
    m_clock.advance(5s);
    const qint64 endMs = wallMs();
    happens(LockEventKind::Released, record);
    end();
    const LockHistory all = history();
    QCOMPARE(all.intervals.size(), size_t(1));
    QCOMPARE(all.intervals[0].untilMs, endMs);
    QCOMPARE(all.intervals[0].untilMs - all.intervals[0].fromMs, 10'000);
    QCOMPARE(all.intervals[0].ended, HoldEnd::Released);
    Result<Recording> recording = Recording::open(path());
    QCOMPARE(recording->at(endMs - 1000, m_clock).snapshot.locks.size(), size_t(1));
}

void RecordingTest::waitersAreRemembered()
{
    LockRecord record = lock("a", "t", 0);
    happens(LockEventKind::Acquired, record);
    for (const int waiters : { 0, 3, 7, 2 }) {
        m_clock.advance(1s);
        record.extras.set(&LockExtras::waiters, waiters);
        LockDelta delta;
        delta.changed.push_back(record);
        write(delta);
    }
    m_clock.advance(1s);
    happens(LockEventKind::Released, record);
    const LockRecord other = lock("b", "u", 1);
    happens(LockEventKind::Acquired, other);
    m_clock.advance(1s);
    end();
    const LockHistory all = history();
    QCOMPARE(all.intervals[0].waitersMax, 7);
    QCOMPARE(all.intervals[1].waitersMax, -1); // nobody looked
    QCOMPARE(all.waits.size(), size_t(3));
    QCOMPARE(all.waits[1].waiters, 7);
    QCOMPARE(all.waits[1].untilMs - all.waits[1].fromMs, 1000);
    QVERIFY(all.waits[2].untilMs > all.waits[2].fromMs);
}

void RecordingTest::aForcedEndHasItsReason()
{
    const LockRecord record = lock("a", "t", 0);
    happens(LockEventKind::Acquired, record);
    m_clock.advance(1s);
    happens(LockEventKind::Released, record);
    AuditEntry act;
    act.id = 7;
    act.atMs = wallMs() - 20;
    act.key = "a";
    act.action = QString::fromLatin1(auditaction::forceRelease);
    act.outcome = QStringLiteral("released");
    act.tokenFingerprint = QString::fromLatin1(shownPrint(tokenPrintOf("t")).mid(1));
    act.reason = QStringLiteral("stuck");
    end();
    LockHistory all = history();
    noteForcedEnds(all, { act });
    QCOMPARE(all.intervals[0].ended, HoldEnd::Forced);
    QCOMPARE(all.acts[all.intervals[0].act].reason, QStringLiteral("stuck"));
    // Another database, another holder, another time, another server.
    for (int other = 0; other < 4; ++other) {
        AuditEntry wrong = act;
        wrong.server = other == 3 ? QStringLiteral("staging:6379") : act.server;
        wrong.database += other == 0;
        wrong.tokenFingerprint = other == 1 ? QStringLiteral("00000000") : act.tokenFingerprint;
        wrong.atMs -= other == 2 ? 60'000 : 0;
        all = history();
        all.nodes = { QStringLiteral("shop:6379") };
        noteForcedEnds(all, { wrong });
        QCOMPARE(all.intervals[0].ended, HoldEnd::Released);
    }
}

void RecordingTest::theStatisticsAddUp()
{
    for (int i = 0; i < 4; ++i) {
        const LockRecord record = lock("orders:" + QByteArray::number(i % 2), "t" + QByteArray::number(i), quint32(i));
        happens(LockEventKind::Acquired, record);
        m_clock.advance(std::chrono::seconds(i + 1));
        happens(i == 3 ? LockEventKind::Expired : LockEventKind::Released, record);
    }
    end();
    const LockHistory all = history();
    const LargeVector<HoldStatistics> locks = statisticsOf(all, HistoryGrouping::Lock);
    QCOMPARE(locks.size(), size_t(2));
    const HoldStatistics& longest = locks[longestFirst(locks).front()];
    QCOMPARE(longest.name, QByteArray("orders:1"));
    QCOMPARE(longest.heldMs, 6000);
    QCOMPARE(longest.longestMs, 4000);
    QCOMPARE(longest.allExpiries, 1);
    const LargeVector<HoldStatistics> prefixes = statisticsOf(all, HistoryGrouping::Prefix);
    QCOMPARE(prefixes.size(), size_t(1));
    QCOMPARE(prefixes[0].name, QByteArray("orders:*"));
    QCOMPARE(prefixes[0].holds, 4U);
    const LargeVector<HoldStatistics> holders = statisticsOf(all, HistoryGrouping::Holder);
    QCOMPARE(holders.size(), size_t(4));
    QCOMPARE(holders[longestFirst(holders).front()].shownName(), shownPrint(tokenPrintOf("t3")));
}

void RecordingTest::totalsSayWhichDurationsAreNotExact()
{
    LockHistory all;
    for (const char* key : { "a:1", "a:2", "b:1" }) {
        HeldInterval& held = all.intervals.emplace_back();
        held.lock = quint32(all.locks.size());
        held.isFromKnown = true;
        all.locks.emplace_back().key = key;
    }
    all.intervals[0].isFromKnown = false;
    all.intervals[1].isUncertain = true;
    all.intervals[2].isUncertain = all.intervals[2].isOnlyEndingUncertain = true;
    const LargeVector<HoldStatistics> locks = statisticsOf(all, HistoryGrouping::Lock);
    QVERIFY(locks[0].isLowerBound && !locks[0].isUncertain);
    QVERIFY(!locks[1].isLowerBound && locks[1].isUncertain);
    const LargeVector<HoldStatistics> prefixes = statisticsOf(all, HistoryGrouping::Prefix);
    QVERIFY(prefixes[0].isLowerBound && prefixes[0].isUncertain);
    QVERIFY(!prefixes[1].isLowerBound && !prefixes[1].isUncertain);
}

void RecordingTest::aReplayTellsTheSameAgain()
{
    RandomLocks locks(testSeed());
    std::map<qint64, QByteArrayList> tables;
    for (int step = 0; step < 200; ++step) {
        m_clock.advance(50ms);
        write(locks.next(10));
        tables[wallMs()] = toldOf(locks.all(), m_clock.now(), false);
    }
    end();
    Result<Recording> recording = Recording::open(path());
    const qint64 sinceMs = std::next(tables.begin(), 100)->first;
    std::map<quint32, LockRecord> mirror;
    int steps = 0;
    Replay replay(sinceMs, [&](const LockDelta& delta, qint64 atMs) {
        if (delta.reset)
            mirror.clear();
        for (const LockId& id : delta.removed) {
            if (mirror.contains(id.slot) && mirror[id.slot].id == id)
                mirror.erase(id.slot);
        }
        for (const LockRecord& record : delta.changed)
            mirror[record.id.slot] = record;
        std::vector<LockRecord> now;
        for (const auto& [slot, record] : mirror)
            now.push_back(record);
        ++steps;
        return toldOf(now, pastTime(atMs), true) == tables[atMs];
    });
    replay.run(*recording, std::numeric_limits<qint64>::max());
    QVERIFY(replay.wantsMore());
    QCOMPARE(steps, 100);
}

void RecordingTest::aCutHoldsItsPart()
{
    RandomLocks locks(testSeed());
    std::map<qint64, QByteArrayList> tables;
    for (int step = 0; step < 150; ++step) {
        m_clock.advance(50ms);
        write(locks.next(10));
        tables[wallMs()] = toldOf(locks.all(), m_clock.now(), false);
    }
    end();
    const QString file = m_folder->filePath(QStringLiteral("cut.lockrec"));
    Result<Recording> whole = Recording::open(path());
    CutOptions options;
    options.wanted.sinceMs = std::next(tables.begin(), 50)->first;
    options.wanted.untilMs = std::next(tables.begin(), 100)->first;
    VERIFY_RESULT(cutRecording(*whole, options, file));
    Result<Recording> part = Recording::open(file);
    VERIFY_RESULT(part);
    for (const auto& [atMs, table] : tables) {
        const PastLocks past = part->at(atMs, m_clock);
        if (atMs < options.wanted.sinceMs || atMs > options.wanted.untilMs)
            QVERIFY(past.gap);
        else
            QCOMPARE(toldOf(past.snapshot.locks, past.snapshot.takenAt, true), table);
    }
    // What was not recorded can't be cut out, and the old file stays.
    options.wanted.sinceMs = options.wanted.untilMs = 1;
    QVERIFY(!cutRecording(*whole, options, file));
    VERIFY_RESULT(Recording::open(file));
    QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files).size(), 2);
}

void RecordingTest::aReleaseWithoutFingerprintEndsNoLaterHold()
{
    AuditEntry act;
    act.key = "a";
    act.action = QString::fromLatin1(auditaction::forceRelease);
    act.outcome = QStringLiteral("released");
    act.atMs = wallMs() + 1000;
    for (const char* token : { "4242", "4243", "t" }) {
        const LockRecord record = lock("a", token, 0);
        happens(LockEventKind::Acquired, record);
        m_clock.advance(1s);
        happens(LockEventKind::Released, record);
        m_clock.advance(100ms);
    }
    end();

    LockHistory all = history();
    noteForcedEnds(all, { act });
    QCOMPARE(all.intervals.size(), size_t(3));
    QCOMPARE(all.intervals[0].ended, HoldEnd::Forced);
    QCOMPARE(all.intervals[1].ended, HoldEnd::Released);
    QCOMPARE(all.intervals[2].ended, HoldEnd::Released);
}

void RecordingTest::hiddenNamesAreTheSameEverywhere()
{
    for (int i = 0; i < 3; ++i)
        happens(LockEventKind::Acquired, lock("orders:" + QByteArray::number(i), "web-3:1:main", quint32(i)));
    m_clock.advance(1s);
    end();
    const QString file = m_folder->filePath(QStringLiteral("cut.lockrec"));
    Result<Recording> whole = Recording::open(path());
    CutOptions options;
    options.hidesNames = true;
    VERIFY_RESULT(cutRecording(*whole, options, file));
    Result<Recording> part = Recording::open(file);
    const LockHistory all = historyOf(*part, {});
    QCOMPARE(all.locks.size(), size_t(3));
    QByteArrayList prefixes;
    for (const RecordedName& name : all.locks) {
        QVERIFY(!name.key.contains("orders"));
        prefixes += name.key.split(':').first();
    }
    QCOMPARE(prefixes.count(prefixes.first()), 3);
    QVERIFY(!all.owners.isEmpty());
    for (const QList<OwnerHint>& owner : all.owners)
        QVERIFY(owner.first().value != QStringLiteral("web-3"));
    for (const HeldInterval& held : all.intervals) {
        QVERIFY(held.holder != 0 && held.holder != tokenPrintOf("web-3:1:main"));
        QCOMPARE(held.holder, all.intervals.front().holder);
    }
}

void RecordingTest::noTokenIsInTheFile()
{
    const QByteArray token = "the-whole-token-in-clear-text";
    LockRecord record = lock("a", token, 0);
    auto doubts = std::make_shared<LockDoubts>();
    doubts->identity = token;
    doubts->link = HolderLink::Gone;
    record.extras.set(&LockExtras::doubts, std::shared_ptr<const LockDoubts>(doubts));
    happens(LockEventKind::Acquired, record);
    m_clock.advance(1s);
    end();
    const auto file = SegmentReader::open(path());
    for (const Segment& segment : (*file)->segments()) {
        (void)(*file)->read(segment, [&token](QByteArrayView raw) {
            [&] { QVERIFY(!raw.toByteArray().contains(token)); }();
            return true;
        });
    }
}

void RecordingTest::theRecorderWritesBesideTheWatch()
{
    m_writer.reset();
    RecordingOptions options { m_folder->filePath(QStringLiteral("new/folder/b.lockrec")), {}, false };
    auto recorder = LockRecorder::start(options);
    VERIFY_RESULT(recorder);
    LockDelta delta;
    delta.status.completeness.complete = true;
    delta.changed.push_back(lock("a", "t"));
    (*recorder)->take(delta);
    // A reader sees it while it is being written.
    const auto seen = [&options] {
        Result<Recording> recording = Recording::open(options.file);
        return recording ? recording->at(QDateTime::currentMSecsSinceEpoch()).snapshot.locks.size() : 0;
    };
    QTRY_COMPARE(seen(), size_t(1));
    QVERIFY((*recorder)->status().isWriting);
    const auto second = LockRecorder::start(options);
    QCOMPARE(second.error().kind, ErrorKind::Taken);
    recorder->reset();
    Result<Recording> recording = Recording::open(options.file);
    const RecordedSpan span = recording->span();
    QVERIFY(!span.isLive);
    QCOMPARE(recording->at(span.lastMs).snapshot.locks.size(), size_t(1));
}

void RecordingTest::aFailingDiskIsAGap()
{
    happens(LockEventKind::Acquired, lock("a", "t", 0));
    m_writer->flush();
    const qint64 failedMs = wallMs();
    QVERIFY(QFile::remove(path()));
    m_clock.advance(1s);
    m_writer->tick(m_clock.now());
    QVERIFY(!m_writer->isWriting());
    QCOMPARE(m_writer->takeError()->kind, ErrorKind::Storage);
    m_clock.advance(1s);
    happens(LockEventKind::Acquired, lock("b", "u", 1)); // meanwhile
    m_clock.advance(1s);
    auto segments = SegmentWriter::open(path(), {}, wallMs());
    m_writer->writeTo(std::move(*segments));
    m_writer->tick(m_clock.now());
    const qint64 againMs = wallMs();
    m_clock.advance(1s);
    end();
    Result<Recording> recording = Recording::open(path());
    QCOMPARE(recording->at(againMs, m_clock).snapshot.locks.size(), size_t(2));
    QCOMPARE(historyOf(*recording, {}).gaps, (std::vector { RecordedGap { failedMs, againMs, GapReason::Storage } }));
}

// A delta comes up to a frame later than what it tells of.
void RecordingTest::aStateIsAsOldAsItsEvent()
{
    write({});
    m_clock.advance(1s);
    const qint64 acquiredMs = wallMs();
    LockRecord record = lock("a", "t");
    m_clock.advance(15ms);
    record.verifiedAt = m_clock.now();
    LockDelta delta;
    LockEvent event;
    event.kind = LockEventKind::Acquired;
    event.atMs = acquiredMs;
    event.id = record.id;
    event.key = record.key;
    event.hasToken = true;
    event.token = record.token;
    delta.events.push_back(event);
    delta.changed.push_back(record);
    write(delta);
    m_clock.advance(1s);
    end();
    Result<Recording> recording = Recording::open(path());
    const PastLocks past = recording->at(acquiredMs, m_clock);
    QCOMPARE(past.snapshot.locks.size(), size_t(1));
    QCOMPARE(pastMs(past.snapshot.locks.front()->deadline), acquiredMs + 30'000);
}

void RecordingTest::aFollowerKnowsWhatAReaderDoes()
{
    m_writer.reset();
    m_folder = std::make_unique<QTemporaryDir>();
    begin({ 0, Milliseconds(30'000) }); // old segments go, and new ones begin
    RandomLocks locks(testSeed());
    HistoryFollower follower(path());
    const auto told = [](const LockHistory& all) {
        QByteArrayList lines { QByteArray::number(all.gaps.size()) + ' ' + QByteArray::number(all.firstMs) };
        for (const HeldInterval& held : all.intervals)
            lines += all.locks[held.lock].key + ' ' + shownPrint(held.holder) + ' ' + QByteArray::number(held.fromMs)
                + ' ' + QByteArray::number(held.untilMs) + ' ' + QByteArray::number(int(held.ended)) + ' '
                + QByteArray::number(held.renewals) + (held.isUncertain ? " ?" : "");
        return lines;
    };
    for (int step = 0; step < 900; ++step) {
        m_clock.advance(50ms);
        write(locks.next(5));
        if (step % 7 != 0)
            continue;
        if (step == 350) { // the recorder is started again
            end();
            m_clock.advance(5s);
            begin({ 0, Milliseconds(30'000) });
            write(locks.next(5));
        }
        m_writer->flush();
        m_writer->tick(m_clock.now());
        const Result<SharedHistory> followed = follower.read([](LockHistory&) {});
        VERIFY_RESULT(followed);
        const LockHistory read = history();
        QCOMPARE(told(**followed), told(read));
        QCOMPARE((*followed)->gaps, read.gaps);
        QCOMPARE((*followed)->lastMs, read.lastMs);
    }
}

void RecordingTest::severalAtOnceAreToldWhereOneMayHold()
{
    QList<LockRecord> records { lock("one", "a", 0), lock("many", "a", 1), lock("huey.results.shop", "a", 2) };
    records[1].mode = LockMode::Semaphore;
    records[2].family = FamilyRegistry::instance().byName("huey"); // each field is a separate lock
    for (LockRecord& record : records) {
        happens(LockEventKind::Acquired, record);
        m_clock.advance(1s);
        record.extras.set(&LockExtras::holders,
            std::make_shared<const std::vector<LockHolder>>(std::vector { LockHolder { "a" }, LockHolder { "b" } }));
        LockDelta both;
        both.changed.push_back(record);
        write(both);
        m_clock.advance(1s);
        happens(LockEventKind::Released, record);
    }
    end();
    const LockHistory all = history();
    QCOMPARE(all.overlaps.size(), size_t(1));
    const HoldOverlap& overlap = all.overlaps.front();
    QCOMPARE(all.locks[overlap.lock].key, QByteArray("one"));
    QCOMPARE(overlap.untilMs - overlap.fromMs, 1000);
    QCOMPARE(overlap.first, tokenPrintOf("a"));
    QCOMPARE(overlap.second, tokenPrintOf("b"));
}

void RecordingTest::anotherMasterIsATakeover()
{
    LockDelta delta;
    delta.status.nodes.resize(1);
    for (const char* name : { "10.0.0.1:6379", "10.0.0.1:6379", "10.0.0.2:6379" }) {
        m_clock.advance(1s);
        delta.status.nodes.front().name = QString::fromLatin1(name);
        write(delta);
    }
    const qint64 tookOverMs = wallMs();
    m_clock.advance(1s);
    end();
    const LockHistory all = history();
    QCOMPARE(all.takeovers.size(), size_t(1));
    QCOMPARE(all.takeovers.front().atMs, tookOverMs);
    QCOMPARE(all.takeovers.front().from, QStringLiteral("10.0.0.1:6379"));
    QCOMPARE(all.takeovers.front().to, QStringLiteral("10.0.0.2:6379"));
}

// The writer says only once a second that it is there.
void RecordingTest::nothingIsMissingAtTheEndOfASegment()
{
    m_writer.reset();
    m_folder = std::make_unique<QTemporaryDir>();
    begin({ 0, Milliseconds(24'000) }); // a segment a second
    qint64 releasedMs = 0;
    for (int i = 0; i < 40; ++i) {
        const LockRecord record = lock("a", "t" + QByteArray::number(i));
        happens(LockEventKind::Acquired, record);
        m_clock.advance(50ms);
        if (i == 19)
            releasedMs = wallMs();
        happens(LockEventKind::Released, record);
    }
    end();
    for (qint64 sinceMs = releasedMs - 900; sinceMs <= releasedMs; sinceMs += 50) {
        HistoryQuery query;
        query.sinceMs = sinceMs;
        query.untilMs = releasedMs;
        QCOMPARE(history(query).intervals.size(), size_t((releasedMs - sinceMs) / 50 + 2));
    }
}

void RecordingTest::whoeverReadsCanBeStopped()
{
    happens(LockEventKind::Acquired, lock("a", "t"));
    m_clock.advance(1s);
    end();
    Result<Recording> recording = Recording::open(path());
    recording->readWhile([] { return false; });
    const QString file = m_folder->filePath(QStringLiteral("cut.lockrec"));
    QCOMPARE(cutRecording(*recording, {}, file).error().kind, ErrorKind::Cancelled);
    QVERIFY(recording->wasEnded());
    QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files).size(), 1);
}

// As it was written once; it stays as it is, and so does what it tells.
void RecordingTest::aFileOfVersionOneOpens()
{
    Result<Recording> recording = Recording::open(sourceDir("/tests/core/recording/samples/version1.lockrec"));
    VERIFY_RESULT(recording);
    const LockHistory all = historyOf(*recording, {});
    QCOMPARE(all.intervals.size(), size_t(3));
    QCOMPARE(all.locks[all.intervals[0].lock].key, QByteArray("a:b:c"));
    QCOMPARE(all.intervals[0].renewals, 1U);
    QCOMPARE(all.intervals[1].ended, HoldEnd::Released);
    QCOMPARE(all.intervals[2].ended, HoldEnd::Expired);
    QCOMPARE(all.intervals[2].untilMs - all.intervals[2].fromMs, 303);
}

void RecordingTest::anExportAnswersAsItsSource()
{
    QRandomGenerator random(testSeed());
    std::vector<std::optional<LockRecord>> locks(6);
    const qint64 firstMs = wallMs();
    for (int step = 1; step <= 400; ++step) {
        happensToOne(locks, random);
        m_clock.advance(Milliseconds(random.bounded(40)));
        if (step % 100 != 0)
            continue;
        end();
        m_clock.advance(3s);
        begin();
    }
    const QString file = m_folder->filePath(QStringLiteral("cut.lockrec"));
    for (int round = 0; round < 12; ++round) {
        HistoryQuery query;
        if (round % 2 == 1)
            query.key = "lock:" + QByteArray::number(random.bounded(6));
        if (round >= 4)
            query.untilMs = firstMs + random.bounded(int(wallMs() - firstMs));
        Result<Recording> whole = Recording::open(path());
        VERIFY_RESULT(cutRecording(*whole, { query }, file));
        QByteArrayList source = answerOf(path(), query);
        // An export cannot know when a gap at its end was over.
        if (const std::optional<RecordedGap> last = whole->unrecordedAt(query.untilMs); last && round >= 4)
            source.replace(source.indexOf(gapToJson(*last)), gapToJson({ last->sinceMs, 0, last->reason }));
        std::sort(source.begin(), source.end());
        QCOMPARE(answerOf(file, query), source);

        Result<Recording> part = Recording::open(file);
        HistoryQuery other;
        other.key = "lock:other";
        QCOMPARE(historyOf(*part, other).filters.size(), query.key ? 1 : 0);
        QCOMPARE(historyOf(*part, query).filters.size(), 0);
        QCOMPARE(part->at(firstMs).filters.size(), query.key ? 1 : 0);
    }
}

void RecordingTest::anOutageInProgressIsAGap()
{
    happens(LockEventKind::Acquired, lock("lock:a", "t1"));
    m_clock.advance(1s);
    LockDelta outage;
    outage.status.link = LinkState::Lost;
    outage.status.gapOpen = true;
    outage.status.gapSinceMs = wallMs();
    write(outage);
    m_clock.advance(5s);
    m_writer->flush();
    m_writer->tick(m_clock.now());
    const std::vector<RecordedGap> open { { outage.status.gapSinceMs, 0, GapReason::LinkLost } };
    QVERIFY(history().gaps == open);
    QVERIFY(history().intervals.front().isUncertain);
    HistoryFollower follower(path());
    for (int read = 0; read < 2; ++read)
        QVERIFY((*follower.read([](LockHistory&) {}))->gaps == open);

    // The recorder is restarted during the outage.
    end();
    const qint64 stoppedMs = wallMs();
    m_clock.advance(1s);
    begin();
    happens(LockEventKind::Found, lock("lock:a", "t1"));
    end();
    QVERIFY(history().gaps.front() == RecordedGap({ outage.status.gapSinceMs, stoppedMs, GapReason::LinkLost }));
}

void RecordingTest::damageIsAGap_data()
{
    QTest::addColumn<bool>("isClosed");
    QTest::addColumn<bool>("isContinued");
    QTest::newRow("closed") << true << false;
    QTest::newRow("closed and continued") << true << true;
    QTest::newRow("writer killed") << false << false;
    QTest::newRow("writer killed and continued") << false << true;
}

void RecordingTest::damageIsAGap()
{
    QFETCH(bool, isClosed);
    QFETCH(bool, isContinued);
    for (quint32 slot = 0; slot < 10; ++slot) {
        happens(LockEventKind::Acquired, lock("lock:" + QByteArray::number(slot), "t1", slot));
        m_writer->flush();
        m_clock.advance(1s);
    }
    m_writer->tick(m_clock.now());
    if (isClosed)
        end();
    QFile file(path());
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray bytes = file.readAll();
    file.close();
    m_writer.reset();
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes.chopped(100)) > 0);
    file.close();
    if (isContinued) {
        begin();
        happens(LockEventKind::Acquired, lock("lock:later", "t2"));
        end();
    }
    const LockHistory all = history();
    QCOMPARE(all.gaps.size(), size_t(1));
    QCOMPARE(all.gaps[0].reason, GapReason::Damaged);
    QCOMPARE(all.gaps[0].untilMs > 0, isContinued);
    const QString part = m_folder->filePath(QStringLiteral("cut.lockrec"));
    Result<Recording> whole = Recording::open(path());
    VERIFY_RESULT(cutRecording(*whole, {}, part));
    QCOMPARE(answerOf(part, {}), answerOf(path(), {}));
}

void RecordingTest::aTimeOutsideTheRecordingIsAGap()
{
    const qint64 firstMs = wallMs();
    happens(LockEventKind::Acquired, lock("lock:a", "t1"));
    m_clock.advance(1s);
    end();
    QVERIFY(history().gaps.empty());
    HistoryQuery query;
    query.sinceMs = firstMs - 5000;
    const RecordedGap before { 0, firstMs, GapReason::NotRecorded };
    query.untilMs = wallMs();
    QVERIFY(history(query).gaps == std::vector<RecordedGap> { before });
    query.sinceMs = wallMs() + 1000;
    query.untilMs = wallMs() + 2000;
    const RecordedGap after { wallMs(), 0, GapReason::NotRecorded };
    QVERIFY(history(query).gaps == std::vector<RecordedGap> { after });
}

void RecordingTest::aStaleLockIsNotStillHeld()
{
    LockRecord record = lock("lock:a", "t1");
    happens(LockEventKind::Acquired, record);
    const auto change = [&](LockState state) {
        m_clock.advance(1s);
        record.state = state;
        LockDelta delta;
        delta.status.link = LinkState::Ready;
        delta.status.completeness.complete = true;
        delta.changed.push_back(record);
        write(delta);
        m_clock.advance(5s);
        return wallMs();
    };
    const qint64 staleMs = change(LockState::Stale);
    const qint64 confirmedMs = change(LockState::Held);
    m_clock.advance(1s);
    happens(LockEventKind::Released, record);
    end();
    HistoryQuery query;
    query.untilMs = staleMs;
    const HeldInterval stale = history(query).intervals.front();
    QCOMPARE(stale.ended, HoldEnd::Unknown);
    QVERIFY(stale.isUncertain);
    QCOMPARE(stale.untilMs - stale.fromMs, 1000);
    query.untilMs = confirmedMs;
    QCOMPARE(history(query).intervals.front().ended, HoldEnd::StillHeld);
}

/// Without keyspace notifications, which are off by default, every release is inferred.
void RecordingTest::anInferredEndingLeavesTheHoldObserved()
{
    for (const bool hasGap : { false, true }) {
        const LockRecord record = lock("lock:a", hasGap ? "t2" : "t1");
        happens(LockEventKind::Acquired, record);
        m_clock.advance(1s);
        LockDelta delta;
        delta.status.link = LinkState::Ready;
        delta.eventsDropped = hasGap ? 1 : 0;
        LockEvent& event = delta.events.emplace_back();
        event.kind = LockEventKind::Released;
        event.atMs = wallMs();
        event.id = record.id;
        event.key = record.key;
        event.certain = false;
        write(delta);
        m_writer->flush();
        m_writer->tick(m_clock.now());
        const HeldInterval held = history().intervals.back();
        QVERIFY(held.isUncertain);
        QCOMPARE(held.isPartlyUnobserved(), hasGap);
    }
}

void RecordingTest::tokenPrefixesAreFound()
{
    m_writer.reset();
    TokenSource tokens(usualTokenPrefix);
    m_writer = std::make_unique<DeltaWriter>(tokens);
    m_writer->writeTo(std::move(*SegmentWriter::open(path(), {}, wallMs())));
    happens(LockEventKind::Acquired, lock("lock:a", "7f9c2ba4e88f827d6160455076058530", 0));
    happens(LockEventKind::Acquired, lock("lock:b", "7f9c2ba4000000000000000000000000", 1));
    happens(LockEventKind::Acquired, lock("lock:c", "secret", 2));
    end();
    m_writer.reset();
    const auto found = [this](const char* holder) {
        HistoryQuery query;
        query.holder = QString::fromUtf8(holder);
        return history(query).intervals.size();
    };
    QCOMPARE(found("7f9c"), size_t(2));
    QCOMPARE(found("7f9c2ba4\u2026"), size_t(2));
    QCOMPARE(found("7f9c2ba4e88f"), size_t(2));
    QCOMPARE(found("7f9c2ba4e88f827d6160455076058530"), size_t(1));
    QCOMPARE(found("7f9d"), size_t(0));
    QCOMPARE(history().tokenPrefixes.value(tokenPrintOf("secret")), QByteArray("sec"));

    const QString file = m_folder->filePath(QStringLiteral("cut.lockrec"));
    for (const bool hidesNames : { false, true }) {
        Result<Recording> whole = Recording::open(path());
        VERIFY_RESULT(cutRecording(*whole, { {}, hidesNames }, file));
        Result<Recording> part = Recording::open(file);
        QCOMPARE(historyOf(*part, {}).tokenPrefixes.size(), hidesNames ? 0 : 3);
    }
}

void RecordingTest::aFileOfVersionOneIsContinued()
{
    m_writer.reset();
    QFile::remove(path());
    QVERIFY(QFile::copy(sourceDir("/tests/core/recording/samples/version1.lockrec"), path()));
    QVERIFY(QFile::setPermissions(path(), QFile::ReadOwner | QFile::WriteOwner));
    const QByteArrayList before = answerOf(path(), {});
    begin();
    happens(LockEventKind::Acquired, lock("lock:new", "t1"));
    end();
    const QByteArrayList after = answerOf(path(), {});
    QCOMPARE(history().intervals.size(), size_t(4));
    for (const QByteArray& line : before)
        QVERIFY2(after.contains(line), line.constData());
}

/// One of what may happen to a lock, its holders and whoever waits.
void RecordingTest::happensToOne(std::vector<std::optional<LockRecord>>& locks, QRandomGenerator& random)
{
    const quint32 slot = quint32(random.bounded(int(locks.size())));
    std::optional<LockRecord>& one = locks[slot];
    const QByteArray token = "t" + QByteArray::number(random.bounded(1000));
    if (!one) {
        one = lock("lock:" + QByteArray::number(slot), token, slot);
        one->acquiredAt = random.bounded(4) == 0 ? unknownTime : one->acquiredAt;
        return happens(one->acquiredAt == unknownTime ? LockEventKind::Found : LockEventKind::Acquired, *one);
    }
    LockDelta delta;
    delta.status.completeness.complete = true;
    switch (random.bounded(6)) {
    case 0:
        ++one->renewals;
        return happens(LockEventKind::Renewed, *one);
    case 1: {
        const QByteArray previous = std::exchange(one->token, token);
        one->extras = {};
        return happens(LockEventKind::HolderChanged, *one, previous);
    }
    case 2:
        one->extras.set(&LockExtras::waiters, random.bounded(5) - 1);
        break;
    case 3: {
        one->mode = random.bounded(2) == 0 ? LockMode::Exclusive : LockMode::Semaphore;
        std::vector<LockHolder> holders { { one->token, -1, 1, one->mode } };
        for (int more = random.bounded(3); more > 0; --more)
            holders.push_back({ "h" + QByteArray::number(more), -1, 1, one->mode });
        one->extras.set(&LockExtras::holderCount, quint64(holders.size()));
        one->extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(std::move(holders)));
        break;
    }
    default:
        happens(random.bounded(2) == 0 ? LockEventKind::Released : LockEventKind::Expired, *one);
        return one.reset();
    }
    delta.changed.push_back(*one);
    write(delta);
}

void RecordingTest::twoThreadsTellWhatOneDoes()
{
    const quint32 seed = testSeed();
    QRandomGenerator random(seed);
    for (int run = 0; run < 20; ++run) {
        m_writer.reset();
        m_folder = std::make_unique<QTemporaryDir>();
        const RecordingLimits limits { 0, Milliseconds(3'600'000) }; // so that there are several segments
        begin(limits);
        std::vector<std::optional<LockRecord>> locks(12);
        for (int step = 0; step < 600; ++step) {
            m_clock.advance(Milliseconds(random.bounded(4000)));
            happensToOne(locks, random);
            const int rare = random.bounded(400);
            m_wallSetMs += rare == 0 ? random.bounded(20'000) - 10'000 : 0;
            if (rare == 1) {
                end();
                m_clock.advance(60s);
                begin(limits);
                LockDelta found; // some went meanwhile
                found.status.completeness.complete = true;
                for (std::optional<LockRecord>& one : locks) {
                    if (one && random.bounded(3) > 0)
                        found.changed.push_back(*one);
                    else
                        one.reset();
                }
                write(found);
            } else if (rare == 2) {
                LockDelta lost;
                lost.status.nodes.append(NodeStatus());
                lost.status.nodes.last().name = QString::number(random.bounded(3));
                LockEvent gap;
                gap.kind = LockEventKind::Gap;
                gap.sinceMs = wallMs() - 1000;
                gap.atMs = wallMs();
                lost.events.push_back(gap);
                write(lost);
            }
        }
        end();
        Result<Recording> recording = Recording::open(path());
        VERIFY_RESULT(recording);
        QVERIFY(recording->middleOf({}) > 0);
        const LockHistory one = historyOf(*recording, {}, std::numeric_limits<qint64>::max());
        const LockHistory two = historyOf(*recording, {}, 0);
        QVERIFY(one.intervals.size() > 100);
        QVERIFY(one.intervals == two.intervals);
        QVERIFY(one.locks == two.locks);
        QVERIFY(one.waits == two.waits);
        QVERIFY(one.overlaps == two.overlaps);
        QVERIFY(one.gaps == two.gaps);
        QVERIFY(one.takeovers == two.takeovers);
        QCOMPARE(two.nodes, one.nodes);
        QCOMPARE(two.owners.size(), one.owners.size());
        QCOMPARE(two.firstMs, one.firstMs);
        QCOMPARE(two.lastMs, one.lastMs);
    }
}

void RecordingTest::anExportOfOneHolderHasNoOtherHolder()
{
    const QByteArrayList tokens { "web-1:11:aaaa", "web-2:22:bbbb", "web-3:33:cccc" };
    QRandomGenerator random(testSeed());
    std::array<QByteArray, 4> holders;
    std::array<LockRecord, 4> records;
    const qint64 startMs = wallMs();
    for (int step = 0; step < 300; ++step) {
        m_clock.advance(100ms);
        const quint32 slot = random.bounded(4U);
        const QByteArray next = tokens[random.bounded(3)];
        const QByteArray key = "lock:" + QByteArray::number(slot);
        const QByteArray before = std::exchange(holders[slot], next);
        if (before != next)
            records[slot] = lock(key, next, slot);
        if (before.isEmpty()) {
            happens(LockEventKind::Acquired, records[slot]);
        } else if (before != next) {
            happens(LockEventKind::HolderChanged, records[slot], before);
        } else if (random.bounded(2) == 0) {
            happens(LockEventKind::Renewed, records[slot]);
        } else {
            happens(LockEventKind::Released, lock(key, std::exchange(holders[slot], {}), slot));
        }
    }
    end();
    const auto holdsOf = [](const LockHistory& history) {
        QStringList holds;
        for (const HeldInterval& held : history.intervals)
            holds += QStringLiteral("%1 %2 %3 %4 %5")
                         .arg(QString::fromLatin1(history.locks[held.lock].key))
                         .arg(held.holder)
                         .arg(held.fromMs)
                         .arg(held.untilMs)
                         .arg(int(held.ended));
        holds.sort();
        return holds;
    };
    const QString file = m_folder->filePath(QStringLiteral("cut.lockrec"));
    Result<Recording> whole = Recording::open(path());
    CutOptions options;
    options.wanted.holder = QString::fromLatin1(shownPrint(tokenPrintOf(tokens[1])).mid(1)); // as JSON prints it
    for (const qint64 sinceMs : { qint64(0), startMs + 10'050 }) {
        options.wanted.sinceMs = sinceMs;
        VERIFY_RESULT(cutRecording(*whole, options, file));
        Result<Recording> part = Recording::open(file);
        const LockHistory exported = historyOf(*part, {});
        QVERIFY(exported.intervals.size() > 10);
        QCOMPARE(holdsOf(exported), holdsOf(history(options.wanted)));
        QCOMPARE(exported.owners.keys(), QList { tokenPrintOf(tokens[1]) });
        QVERIFY(!coverageOf(exported, {}).isComplete());
    }
    options.wanted.holder = QStringLiteral("nobody");
    QCOMPARE(cutRecording(*whole, options, file).error().kind, ErrorKind::NoSuchKey);
}

void RecordingTest::aFollowerNoticesATruncation()
{
    HistoryFollower follower(path());
    happens(LockEventKind::Acquired, lock("lock:before", "a"));
    m_writer->flush();
    VERIFY_RESULT(follower.read([](LockHistory&) {}));
    QVERIFY(QFile::resize(path(), 0));
    m_clock.advance(1s);
    m_writer->tick(m_clock.now());
    QVERIFY(m_writer->takeError());
    m_writer->writeTo(std::move(*SegmentWriter::open(path(), {}, wallMs())));
    happens(LockEventKind::Acquired, lock("lock:after", "b", 1));
    end();
    const Result<SharedHistory> read = follower.read([](LockHistory&) {});
    VERIFY_RESULT(read);
    QCOMPARE((*read)->intervals.size(), size_t(2));
    QCOMPARE((*read)->gaps.size(), size_t(1));
    QCOMPARE((*read)->gaps.front().reason, GapReason::Storage);
}

void RecordingTest::aWriteWithoutALeaseIsNoRenewal()
{
    // Another field of the hash has been written. The string was renewed once, and has then lost its TTL.
    LockRecord field = lock("huey.results.shop", "shop.lock.sync", 0);
    field.family = FamilyRegistry::instance().byName("huey");
    field.lease = 0ms;
    field.ageDoubt = AgeDoubt::Rewritten;
    LockRecord renewed = lock("lock:renewed", "a", 1);
    renewed.renewals = 1;
    for (LockRecord record : { field, renewed }) {
        record.acquiredAt = unknownTime;
        record.deadline = noDeadline;
        record.state = LockState::NoTtl;
        happens(LockEventKind::Found, record);
    }
    m_clock.advance(1s);
    end();

    const QString exported = m_folder->filePath(QStringLiteral("cut.lockrec"));
    Result<Recording> source = Recording::open(path());
    VERIFY_RESULT(source);
    VERIFY_RESULT(cutRecording(*source, {}, exported));

    for (const QString& file : { path(), exported }) {
        Result<Recording> recording = Recording::open(file);
        VERIFY_RESULT(recording);
        const LockHistory all = historyOf(*recording, {});
        QCOMPARE(all.intervals.size(), size_t(2));
        for (const HeldInterval& held : all.intervals)
            QCOMPARE(held.renewals, all.locks[held.lock].key == renewed.key ? 1U : 0U);

        const PastLocks past = recording->at(wallMs() - 500, m_clock);
        QCOMPARE(past.snapshot.locks.size(), size_t(2));
        for (const LockRecord& record : past.snapshot.locks) {
            QCOMPARE(quint32(record.renewals), record.key == renewed.key ? 1U : 0U);
            QCOMPARE(record.isAgeProven(), record.key == renewed.key);
        }
    }
}

void RecordingTest::aPermitDoesNotInheritTheAgeOfItsKey()
{
    LockRecord record = lock("pool", "0", 0);
    record.mode = LockMode::Semaphore;
    happens(LockEventKind::Acquired, record);
    // Each permit is held for 3 s, and overlaps with the next, so the key never disappears.
    m_clock.advance(1s);
    for (int step = 1; step <= 20; ++step) {
        m_clock.advance(1s);
        std::vector<LockHolder> holders;
        for (int permit = step / 2; permit <= (step + 1) / 2; ++permit)
            holders.push_back({ QByteArray::number(permit), -1, 1, LockMode::Semaphore });
        record.token = holders.front().token;
        record.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(holders));
        LockDelta delta;
        delta.changed.push_back(record);
        write(delta);
    }
    m_clock.advance(2s);
    happens(LockEventKind::Released, record);
    end();
    const LockHistory all = history();
    QCOMPARE(all.intervals.size(), size_t(11));
    for (const HeldInterval& held : all.intervals) {
        QCOMPARE(held.untilMs - held.fromMs, 3000);
        QVERIFY(held.isFromKnown);
    }
}

void RecordingTest::aDamagedIndexIsAGap_data()
{
    QTest::addColumn<int>("segments");
    QTest::addColumn<int>("damaged");
    QTest::newRow("only") << 1 << 0;
    QTest::newRow("first") << 3 << 0;
    QTest::newRow("middle") << 3 << 1;
    QTest::newRow("last") << 3 << 2;
    QTest::newRow("unused") << 3 << 5;
}

void RecordingTest::aDamagedIndexIsAGap()
{
    QFETCH(const int, segments);
    QFETCH(const int, damaged);
    const qint64 lostMs = wallMs() + damaged * 2000LL + 500;
    const auto recordSegment = [this](int number) {
        happens(LockEventKind::Acquired, lock("lock:" + QByteArray::number(number), "t"));
        m_clock.advance(1s);
        end();
        m_clock.advance(1s);
        begin();
    };
    for (int i = 0; i < segments; ++i)
        recordSegment(i);
    m_writer.reset();
    const QByteArray intact = fileContents(path());
    const bool isLost = damaged < segments;
    const auto hasDamage
        = [this] { return std::ranges::count(history().gaps, GapReason::Damaged, &RecordedGap::reason) > 0; };
    for (qsizetype byte = 0; byte < segmentfile::placeBytes; ++byte) {
        QByteArray bytes = intact;
        bytes[segmentfile::headerBytes + damaged * segmentfile::placeBytes + byte] ^= 0x10;
        QVERIFY(writeFile(path(), bytes));
        QCOMPARE(hasDamage(), isLost);
        QCOMPARE(history().intervals.size(), size_t(segments - (isLost ? 1 : 0)));
    }
    if (!isLost)
        return;
    Result<Recording> recording = Recording::open(path());
    QCOMPARE(recording->at(lostMs, m_clock).gap.value_or(RecordedGap()).reason, GapReason::Damaged);
    const QString copy = m_folder->filePath(QStringLiteral("copy.lockrec"));
    const QByteArray bytes = fileContents(path());
    const auto keepsIntact = [damaged](quint64 sequence) { return sequence != quint64(damaged) + 1; };
    QVERIFY(writeFile(
        copy, headWithOnly(bytes.first(segmentfile::dataStart), keepsIntact) + bytes.sliced(segmentfile::dataStart)));
    QCOMPARE(answerOf(copy, {}), answerOf(path(), {}));
    const Status cut = cutRecording(*recording, {}, copy);
    QCOMPARE(cut.has_value(), segments > 1);
    QVERIFY(!cut || answerOf(copy, {}).join().contains("damaged"));
    // The next recorder does not erase the evidence.
    begin();
    recordSegment(9);
    QVERIFY(hasDamage());
}

void RecordingTest::aReleaseInAGapIsNotDatedAfterIt()
{
    const LockRecord record = lock("lock:a", "t1");
    happens(LockEventKind::Acquired, record);
    m_clock.advance(1s);
    LockDelta delta;
    delta.status.link = LinkState::Ready;
    delta.status.gapOpen = true;
    delta.status.gapSinceMs = wallMs();
    m_clock.advance(20s);
    LockEvent& event = delta.events.emplace_back();
    event.kind = LockEventKind::Released;
    event.source = LockEventSource::Pass;
    event.inGap = true;
    event.atMs = wallMs();
    event.id = record.id;
    event.key = record.key;
    delta.removed = { record.id };
    write(delta);
    end();
    const HeldInterval held = history().intervals.front();
    QCOMPARE(held.untilMs, delta.status.gapSinceMs);
    QVERIFY(held.isUncertain);
}

void RecordingTest::troublesAreMarkedInTheRecording()
{
    m_writer.reset();
    const QString blocked = m_folder->filePath(QStringLiteral("a.actions.json"));
    QVERIFY(QDir().mkdir(blocked)); // cannot be replaced, as on a full disk
    const auto recorder = LockRecorder::start({ path(), {}, false });
    VERIFY_RESULT(recorder);
    LockDelta delta;
    delta.status.completeness.complete = true;
    delta.announcements.received.emplace_back().receivedMs = QDateTime::currentMSecsSinceEpoch();
    delta.announcements.ignored = 1;
    (*recorder)->take(delta);
    QTRY_VERIFY_WITH_TIMEOUT(history().troubles.unsavedSinceMs > 0, 30'000);
    QVERIFY(!limitsOf(history()).isComplete());
    QVERIFY(QDir().rmdir(blocked));
    QTRY_COMPARE_WITH_TIMEOUT(history().troubles.unsavedSinceMs, 0, 30'000);
    QVERIFY(limitsOf(history()).isComplete() && limitsOf(history()).summary().contains(u"dropped announcements"));
    HistoryQuery later;
    later.sinceMs = history().troubles.droppedAtMs + 1;
    QCOMPARE(history(later).troubles.droppedAtMs, 0);
}

void RecordingTest::onlyANewMasterIsATakeover_data()
{
    // Each status has a letter for each master. `b>abc`: the recorder has followed the address of b.
    QTest::addColumn<QString>("statuses");
    QTest::addColumn<QString>("takeovers");
    QTest::newRow("a master as the seed") << "b b>abc"
                                          << "";
    QTest::newRow("a replica as the seed") << "r r>abc"
                                           << "";
    QTest::newRow("a Sentinel as the seed") << "s s>a"
                                            << "";
    QTest::newRow("a restart at the seed") << "r r>abc r r>cab"
                                           << "";
    QTest::newRow("a further master") << "abc abcd"
                                      << "";
    QTest::newRow("a failover after the seed") << "b b>abc b>axc"
                                               << "bx";
    QTest::newRow("the seed is promoted") << "r r>abc r>rbc"
                                          << "ar";
    QTest::newRow("there and back") << "s s>a s>b s>a"
                                    << "ab ba";
    QTest::newRow("two at once") << "abc xby"
                                 << "ax cy";
    QTest::newRow("a failover during a restart") << "b b>abc b b>bcx"
                                                 << "ax";
}

void RecordingTest::onlyANewMasterIsATakeover()
{
    QFETCH(const QString, statuses);
    QFETCH(const QString, takeovers);
    for (const QStringList all = statuses.split(u' '); const QString& status : all) {
        LockDelta delta;
        delta.status.followedFrom = status.contains(u'>') ? status.left(1) : QString();
        for (const QString names = status.section(u'>', -1); const QChar name : names)
            delta.status.nodes.emplace_back().name = name;
        m_clock.advance(1s);
        write(delta);
    }
    end();

    QStringList found;
    for (const LockHistory all = history(); const RecordedTakeover& takeover : all.takeovers)
        found += takeover.from + takeover.to;
    QCOMPARE(found.join(u' '), takeovers);
}

void RecordingTest::theEndingOfAFieldLeavesItsKey()
{
    LockRecord record = lock("locks", "a");
    record.type = KeyType::Hash;
    record.mode = LockMode::Semaphore;
    const auto setFields = [&record](std::vector<LockHolder> fields) {
        record.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(std::move(fields)));
    };
    setFields({ { "a", 60'000 }, { "b", 60'000 } });
    happens(LockEventKind::Found, record);

    // The event decides, although the recorded deadline has not passed.
    m_clock.advance(1s);
    setFields({ { "a", 59'000 } });
    LockDelta delta;
    LockEvent& expiry = delta.events.emplace_back();
    expiry.atMs = wallMs();
    expiry.kind = LockEventKind::Expired;
    expiry.id = record.id;
    expiry.key = record.key;
    expiry.family = record.family;
    expiry.token = "b";
    expiry.hasToken = expiry.isOfField = true;
    delta.changed.push_back(record);
    write(delta);
    m_clock.advance(1s);
    happens(LockEventKind::Released, record);
    end();

    const LockHistory all = history();
    QCOMPARE(all.intervals.size(), size_t(2));
    for (const HeldInterval& held : all.intervals) {
        const bool isExpired = held.holder == tokenPrintOf("b");
        QCOMPARE(held.ended, isExpired ? HoldEnd::Expired : HoldEnd::Released);
        QCOMPARE(held.untilMs - held.fromMs, isExpired ? 1000 : 2000);
    }
}

QTEST_GUILESS_MAIN(RecordingTest)
#include "tst_recording.moc"
