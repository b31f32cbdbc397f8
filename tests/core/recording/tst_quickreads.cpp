// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyregistry.h"
#include "memory/memoryfiles.h"
#include "problems/announcedhistory.h"
#include "problems/incidentfile.h"
#include "recording/deltawriter.h"
#include "recording/historytext.h"
#include "recording/recordedcoverage.h"
#include "recording/segmentholders.h"
#include "recording/summedhistory.h"
#include "reports/facts/rememberedfacts.h"
#include "reports/recordingjson.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <QDateTime>
#include <QFile>
#include <QTemporaryDir>

#include <array>
#include <bit>
#include <limits>

using namespace lockscope;

namespace {

constexpr qint64 recordedFromMs = 1'700'000'000'000;
constexpr qint64 oneThread = std::numeric_limits<qint64>::max();

QByteArray keyInSlot(quint32 slot)
{
    return "lock:" + QByteArray::number(slot % 3) + ":job:" + QByteArray::number(slot);
}

/// Writes random changes of a few locks, in segments of about 10 seconds. The file is complete after destruction.
class RandomRecorder {
public:
    RandomRecorder(QString file, QRandomGenerator& random, qint64 startMs = recordedFromMs, qint64 mostBytes = 0)
        : m_file(std::move(file))
        , m_mostBytes(mostBytes)
        , m_random(random)
        , m_nowMs(startMs)
    {
        begin();
    }
    ~RandomRecorder() { end(); }
    Q_DISABLE_COPY_MOVE(RandomRecorder)

    /// Each step takes 0.1 seconds on average.
    void record(int steps, bool hasIrregularities)
    {
        for (int step = 0; step < steps; ++step) {
            m_nowMs += 1 + m_random.bounded(200);
            const quint32 slot = m_random.bounded(quint32(m_locks.size()));
            if (hasIrregularities && m_random.bounded(50) == 0)
                disturb(slot);
            else
                advance(slot);
        }
    }
    /// Fills segments that get a digest. The last lock changes all the time, and each earlier one a quarter as often.
    void recordBusily(int segments, bool hasIrregularities)
    {
        constexpr int stepsPerSegment = 2500;
        for (quint32 slot = 0; slot < m_locks.size(); ++slot)
            acquire(slot);
        for (int step = 0; step < segments * stepsPerSegment; ++step) {
            m_nowMs += 1 + m_random.bounded(7);
            const auto slot = quint32(std::max(7 - std::countr_zero(m_random.generate()) / 2, 0));
            if (hasIrregularities && m_random.bounded(stepsPerSegment / 2) == 0)
                disturb(m_random.bounded(quint32(m_locks.size())));
            else
                advance(slot);
        }
    }
    /// Meanwhile, the first lock is only renewed, and the number of possible locks changes with each step.
    void recordBesideRenewedLock(int steps)
    {
        acquire(0);
        for (int step = 0; step < steps; ++step) {
            m_nowMs += 1;
            ++m_possibleLocks;
            step % 100 == 0 ? renew(0) : advance(1);
        }
    }
    void setServer(const ServerIdentity& server) { m_server = server; }

private:
    void begin()
    {
        m_writer = std::make_unique<DeltaWriter>(m_tokens);
        m_writer->writeTo(std::move(*SegmentWriter::open(m_file, { m_mostBytes, Milliseconds(240'000) }, m_nowMs)));
    }
    void end()
    {
        m_writer->flush();
        m_writer->tick(pastTime(m_nowMs));
        m_writer.reset();
    }
    void write(LockDelta delta)
    {
        delta.status.link = LinkState::Ready;
        delta.status.listening = ListenMode::Notifications;
        delta.status.completeness.complete = true;
        delta.status.possible = m_possibleLocks;
        if (!m_server.runId.isEmpty())
            delta.status.nodes.emplace_back().identity = m_server;
        m_writer->write(delta, pastTime(m_nowMs), m_nowMs + m_clockSetMs);
    }
    [[nodiscard]] LockRecord newLock(quint32 slot)
    {
        LockRecord record;
        record.id = { slot, ++m_holds };
        record.key = keyInSlot(slot);
        record.token = "web-" + QByteArray::number(slot) + ":4242:" + QByteArray::number(100'000'000 + m_holds, 16);
        record.family = FamilyRegistry::instance().byName("plain");
        record.firstSeen = record.acquiredAt = record.verifiedAt = pastTime(m_nowMs);
        record.deadline = pastTime(m_nowMs + 30'000);
        return record;
    }
    [[nodiscard]] LockEvent changeOf(const LockRecord& record, LockEventKind kind) const
    {
        LockEvent event;
        event.atMs = m_nowMs + m_clockSetMs;
        event.kind = kind;
        event.source = LockEventSource::Notification;
        event.id = record.id;
        event.key = record.key;
        event.token = record.token;
        event.hasToken = record.hasToken;
        event.family = record.family;
        return event;
    }
    void acquire(quint32 slot)
    {
        LockRecord& lock = m_locks[slot].emplace(newLock(slot));
        lock.hasToken = m_random.bounded(5) > 0;
        LockDelta delta;
        delta.events = { changeOf(lock, LockEventKind::Acquired) };
        delta.changed = { lock };
        write(delta);
    }
    void holdUnread(quint32 slot, bool hasEnding)
    {
        LockRecord lock = newLock(slot);
        lock.id.slot += 100;
        lock.hasToken = false;
        LockEvent acquired = changeOf(lock, LockEventKind::Acquired);
        acquired.unread = true;
        acquired.sinceMs = acquired.atMs - m_random.bounded(500);
        LockEvent released = changeOf(lock, LockEventKind::Released);
        released.unread = true;
        LockDelta delta;
        delta.events.push_back(acquired);
        if (hasEnding)
            delta.events.push_back(released);
        write(delta);
    }
    void advance(quint32 slot)
    {
        if (m_locks[slot])
            change(slot);
        else if (m_random.bounded(4) == 0)
            holdUnread(slot, true);
        else
            acquire(slot);
    }
    void renew(quint32 slot)
    {
        LockRecord& lock = *m_locks[slot];
        lock.deadline = pastTime(m_nowMs + 30'000);
        LockDelta delta;
        delta.events = { changeOf(lock, LockEventKind::Renewed) };
        delta.changed = { lock };
        write(delta);
    }
    void change(quint32 slot)
    {
        LockRecord& lock = *m_locks[slot];
        LockDelta delta;
        const int choice = m_random.bounded(slot == 0 ? 100 : 6); // one lock is held across segments
        if (choice < 3) {
            delta.events = { changeOf(lock, choice == 0 ? LockEventKind::Expired : LockEventKind::Released) };
            delta.removed = { lock.id };
            m_locks[slot].reset();
            return write(delta);
        }
        if (choice == 3)
            delta.events = { changeOf(lock, LockEventKind::Renewed) };
        lock.extras.set(&LockExtras::waiters, m_random.bounded(4) - 1);
        delta.changed = { lock };
        write(delta);
    }
    void addSecondHolder(LockRecord& lock)
    {
        const std::vector<LockHolder> holders { { lock.token, -1, 1, lock.mode },
            { "web-9:77:aaaabbbb", -1, 1, lock.mode } };
        lock.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(holders));
        LockDelta delta;
        delta.changed = { lock };
        write(delta);
    }
    void restart()
    {
        end();
        m_nowMs += 2000;
        begin();
        LockDelta found;
        for (std::optional<LockRecord>& lock : m_locks) {
            if (lock && m_random.bounded(3) > 0)
                found.changed.push_back(*lock);
            else
                lock.reset();
        }
        write(found);
    }
    void disturb(quint32 slot)
    {
        const int choice = m_random.bounded(6);
        if (choice == 0)
            return restart();
        if (choice == 1)
            return holdUnread(slot, m_random.bounded(2) == 0); // also of a lock that is held
        if (choice == 2) {
            m_clockSetMs += m_random.bounded(8000) - 4000;
        } else if (choice == 3) {
            LockEvent gap;
            gap.kind = LockEventKind::Gap;
            gap.atMs = m_nowMs + m_clockSetMs;
            gap.sinceMs = gap.atMs - 1000;
            LockDelta delta;
            delta.events = { gap };
            write(delta);
        } else if (m_locks[slot]) {
            addSecondHolder(*m_locks[slot]);
        }
    }

    const QString m_file;
    const qint64 m_mostBytes;
    QRandomGenerator& m_random;
    qint64 m_nowMs;
    qint64 m_clockSetMs = 0;
    quint32 m_holds = 0;
    quint64 m_possibleLocks = 0;
    ServerIdentity m_server;
    std::array<std::optional<LockRecord>, 8> m_locks;
    TokenSource m_tokens { usualTokenPrefix };
    std::unique_ptr<DeltaWriter> m_writer;
};

enum class Harm : quint8 { None, Overwritten, Truncated };

bool harmFile(const QString& path, Harm harm, QRandomGenerator& random)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadWrite))
        return false;
    const qint64 offset = segmentfile::dataStart + random.bounded(int(file.size() - segmentfile::dataStart));
    if (harm == Harm::Overwritten)
        return file.seek(offset) && file.write("damage") > 0;
    return harm == Harm::None || file.resize(offset);
}

/// The whole recording, some keys, and periods that begin and end anywhere.
std::vector<HistoryQuery> randomQueries(QRandomGenerator& random)
{
    std::vector<HistoryQuery> queries(6);
    queries[1].matches = { "lock:1:*" };
    for (size_t i = 2; i < queries.size(); ++i) {
        queries[i].sinceMs = recordedFromMs - 5000 + random.bounded(60'000);
        if (i % 2 == 0)
            queries[i].untilMs = queries[i].sinceMs + random.bounded(40'000);
    }
    return queries;
}

/// What every `history` command says about its result.
QByteArrayList coverageLines(const LockHistory& history, const HistoryQuery& query)
{
    QByteArrayList lines { coverageToJson(history, coverageOf(history, query)), QByteArray::number(history.firstMs),
        QByteArray::number(history.lastMs) };
    for (const RecordedGap& gap : history.gaps)
        lines += gapToJson(gap);
    for (const ServerPeriod& period : history.periods)
        lines += QByteArray::number(period.sinceMs);
    return lines;
}

struct OperatorActions {
    QList<AuditEntry> audited;
    QList<Announcement> announced;
};

/// Some holds were force-released, according to clocks that are almost as wrong as is tolerated.
OperatorActions actionsOn(const LockHistory& history)
{
    OperatorActions actions;
    for (size_t i = 0; i < history.intervals.size(); i += 37) {
        const HeldInterval& held = history.intervals[i];
        const QByteArray& key = history.locks[held.lock].key;
        const QString print = holderFingerprint(history.holderOf(held));
        if (i % 2 == 1) {
            actions.announced.emplace_back().locks = { AnnouncedLock { key, print, held.untilMs + 1900 } };
            continue;
        }
        AuditEntry& entry = actions.audited.emplace_back();
        entry.action = QString::fromLatin1(auditaction::forceRelease);
        entry.outcome = QStringLiteral("released");
        entry.key = key;
        entry.tokenFingerprint = print;
        entry.atMs = held.untilMs + 4900;
    }
    return actions;
}

/// What `history --stats` says.
QByteArrayList statisticsLines(
    SummedHistory read, const HistoryQuery& query, HistoryGrouping grouping, const OperatorActions& actions)
{
    QByteArrayList lines = coverageLines(read.history, query);
    lines += QByteArray::number(int(read.hasHolds()));
    noteForcedEnds(read.history, actions.audited);
    noteAnnouncedEnds(read.history, actions.announced);
    const LargeVector<HoldStatistics> sums = statisticsOf(read.history, grouping, std::move(read.sums));
    for (const quint32 index : longestFirst(sums))
        lines += statisticsToJson(sums[index]);
    for (const HoldOverlap& overlap : read.history.overlaps)
        lines += overlapText(read.history, overlap).toUtf8();
    return lines;
}

/// What `show` says about earlier holds.
QStringList lastHoldLines(const LockHistory& history)
{
    const RememberedFacts facts = rememberedFactsOf({}, history, {});
    QStringList lines = facts.holders;
    for (const auto& [ending, atMs, lengthMs, isLengthExact, isCertain] : facts.lastHolds) {
        lines += QStringLiteral("%1 at %2 after %3 ms, %4 %5")
                     .arg(int(ending))
                     .arg(atMs)
                     .arg(lengthMs.value_or(-1))
                     .arg(int(isLengthExact))
                     .arg(int(isCertain));
    }
    return lines;
}

/// How often a read has asked whether to go on, which it does for each chunk whose entries it decodes.
int chunksReadBy(Recording& recording, const std::function<void()>& read)
{
    int chunks = 0;
    recording.readWhile([&chunks] { return ++chunks > 0; });
    read();
    recording.readWhile({});
    return chunks;
}

QByteArray encodedHost(const QByteArray& host)
{
    BytePacker hints;
    hints.number(1);
    hints.bytes("host");
    hints.bytes(host);
    return hints.written();
}

} // namespace

/// A small question gets the answer of a whole read, with less work.
class QuickReadsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void answersAreThoseOfAWholeRead_data();
    void answersAreThoseOfAWholeRead();
    void digestsChangeNoAnswer_data() { answersAreThoseOfAWholeRead_data(); }
    void digestsChangeNoAnswer();
    void aDamagedSegmentIsOneGap();
    void aFullFileWrapsWithoutAGap();
    void aStartTimeThatIsStatedTwiceCountsOnce();
    void smallQuestionsSkipSegments();
    void theLastHoldsOfABusyKeyAreInTheLastSegments();
    void aDigestFindsEveryChangedKey();
    void anOutlineReadsOnceAndKeepsNoHold();
    void statisticsKeepAboutOneSegmentOfHolds();
    void onlyWantedHoldersAreDecoded();
    void aRecallWithoutGroupsFindsThePredecessors();

private:
    [[nodiscard]] QString newFile() { return m_folder.filePath(QStringLiteral("%1.lockrec").arg(++m_files)); }

    QTemporaryDir m_folder;
    int m_files = 0;
};

void QuickReadsTest::answersAreThoseOfAWholeRead_data()
{
    QTest::addColumn<bool>("hasIrregularities");
    QTest::addColumn<int>("harm");
    QTest::newRow("segments") << false << int(Harm::None);
    QTest::newRow("a damaged segment") << false << int(Harm::Overwritten);
    QTest::newRow("a damaged end") << false << int(Harm::Truncated);
    QTest::newRow("gaps, restarts and overlaps") << true << int(Harm::None);
    QTest::newRow("gaps and a damaged end") << true << int(Harm::Truncated);
}

void QuickReadsTest::answersAreThoseOfAWholeRead()
{
    QFETCH(const bool, hasIrregularities);
    QFETCH(const int, harm);
    QRandomGenerator random(testSeed());
    for (int run = 0; run < 4; ++run) {
        const QString file = newFile();
        RandomRecorder(file, random).record(600, hasIrregularities);
        QVERIFY(harmFile(file, Harm(harm), random));
        Result<Recording> recording = Recording::open(file);
        VERIFY_RESULT(recording);

        for (const HistoryQuery& query : randomQueries(random)) {
            const LockHistory whole = historyOf(*recording, query, oneThread);
            QCOMPARE(coverageLines(outlineOf(*recording, query), query), coverageLines(whole, query));

            const OperatorActions actions = actionsOn(whole);
            for (const HistoryGrouping by :
                { HistoryGrouping::Lock, HistoryGrouping::Prefix, HistoryGrouping::Group, HistoryGrouping::Holder }) {
                const SummedHistory summed = summedHistoryOf(*recording, query, by, actions.audited, actions.announced);
                QCOMPARE(statisticsLines(summed, query, by, actions), statisticsLines({ whole }, query, by, actions));
            }
        }
    }
}

void QuickReadsTest::digestsChangeNoAnswer()
{
    QFETCH(const bool, hasIrregularities);
    QFETCH(const int, harm);
    QRandomGenerator random(testSeed());
    const QString file = newFile();
    RandomRecorder(file, random).recordBusily(6, hasIrregularities);
    QVERIFY(harmFile(file, Harm(harm), random));
    Result<Recording> recording = Recording::open(file);
    VERIFY_RESULT(recording);

    for (const HistoryQuery& query : randomQueries(random)) {
        const LockHistory whole = historyOf(*recording, query, oneThread);
        QCOMPARE(coverageLines(outlineOf(*recording, query), query), coverageLines(whole, query));
    }

    for (quint32 slot = 0; slot < 8; ++slot) {
        HistoryQuery byPattern; // uses no digest
        byPattern.matches = { keyInSlot(slot) };
        HistoryQuery byKey;
        byKey.key = keyInSlot(slot);
        const LockHistory whole = historyOf(*recording, byPattern, oneThread);
        const LockHistory skipped = historyOf(*recording, byKey, oneThread);
        QVERIFY(std::ranges::equal(skipped.intervals, whole.intervals));
        QVERIFY(skipped.waits == whole.waits && skipped.overlaps == whole.overlaps);
        QCOMPARE(coverageLines(skipped, byKey), coverageLines(whole, byKey));
        QCOMPARE(lastHoldLines(lastRecordedHoldsOf(file, { 0, *byKey.key }, 0, {})), lastHoldLines(whole));
    }
}

void QuickReadsTest::aDamagedSegmentIsOneGap()
{
    QRandomGenerator random(testSeed());
    const QString file = newFile();
    RandomRecorder(file, random).record(600, false);
    const Segment second = (*SegmentReader::open(file))->segments().at(1);
    QFile damaged(file);
    QVERIFY(damaged.open(QIODevice::ReadWrite) && damaged.seek(second.offset + second.length - 10));
    QVERIFY(damaged.write("damage") > 0 && damaged.flush());
    Result<Recording> recording = Recording::open(file);
    VERIFY_RESULT(recording);

    const LockHistory history = historyOf(*recording, {}, oneThread);
    QCOMPARE(history.gaps.size(), size_t(1));
    QCOMPARE(history.gaps.front().reason, GapReason::Damaged);
    const auto isLaterAndUncertain = [gap = history.gaps.front()](const HeldInterval& held) {
        return held.fromMs > gap.untilMs && held.isUncertain && !held.isUnread;
    };
    QVERIFY(std::ranges::none_of(history.intervals, isLaterAndUncertain));
}

void QuickReadsTest::aFullFileWrapsWithoutAGap()
{
    constexpr int steps = 100'000;
    QRandomGenerator random(testSeed());
    const QString file = newFile();
    RandomRecorder(file, random, recordedFromMs, leastRecordingBytes).recordBesideRenewedLock(steps);
    const std::vector<Segment> segments = (*SegmentReader::open(file))->segments();
    QCOMPARE_GT(segments.front().sequence, quint64(1));
    QCOMPARE(segments.back().sequence - segments.front().sequence + 1, quint64(segments.size()));
    Result<Recording> recording = Recording::open(file);
    VERIFY_RESULT(recording);

    const LockHistory history = historyOf(*recording, {}, oneThread);
    QVERIFY(history.gaps.empty());
    QCOMPARE(std::ranges::max(history.intervals, {}, &HeldInterval::untilMs).untilMs, recordedFromMs + steps);
    for (const Segment& segment : segments)
        QVERIFY(!recording->at(segment.startMs).snapshot.locks.empty());
}

/// Releases before 2.0.0 wrote such a segment, and skipped a sequence, when the file had reached its limit.
void QuickReadsTest::aStartTimeThatIsStatedTwiceCountsOnce()
{
    const QString file = newFile();
    {
        const std::unique_ptr<SegmentWriter> segments = std::move(*SegmentWriter::open(file, {}, recordedFromMs));
        TokenSource tokens;
        EntryWriter entries(tokens, [&segments](QByteArrayView bytes) { QVERIFY(segments->append(bytes)); });
        const auto start = [&entries](qint64 atMs) {
            entries.restart(atMs);
            entries.flush();
        };
        for (const qint64 atMs : { recordedFromMs, recordedFromMs + 1000, recordedFromMs + 2000 }) {
            QVERIFY(segments->beginSegment(atMs, atMs == recordedFromMs, 0));
            if (atMs == recordedFromMs + 2000) {
                QVERIFY(segments->dropSegment());
                QVERIFY(segments->beginSegment(atMs, false, std::numeric_limits<qint64>::max()));
                start(atMs);
            }
            start(atMs);
            entries.stateEnds();
            if (atMs == recordedFromMs) // makes it so long that the last segment overwrites only this one
                entries.status({});
            entries.flush();
            QVERIFY(segments->tick(atMs + 900));
        }
    }
    Result<Recording> recording = Recording::open(file);
    VERIFY_RESULT(recording);

    const LockHistory history = historyOf(*recording, {}, oneThread);
    QCOMPARE(history.firstMs, recordedFromMs + 1000);
    QCOMPARE(history.lastMs, recordedFromMs + 2900);
    QVERIFY(history.gaps.empty());
}

void QuickReadsTest::smallQuestionsSkipSegments()
{
    QRandomGenerator random(testSeed());
    const QString file = newFile();
    RandomRecorder(file, random).recordBesideRenewedLock(15'000);
    Result<Recording> recording = Recording::open(file);
    VERIFY_RESULT(recording);
    const auto chunksOf = [&](const std::optional<QByteArray>& key, HistoryDetail detail, qint64 sinceMs = 0) {
        HistoryQuery query;
        query.key = key;
        query.detail = detail;
        query.sinceMs = sinceMs;
        return chunksReadBy(*recording, [&] { std::ignore = historyOf(*recording, query, oneThread); });
    };

    const int all = chunksOf({}, HistoryDetail::Everything);
    QCOMPARE_LT(chunksOf({}, HistoryDetail::Outline), all / 10);
    QCOMPARE_LT(chunksOf("lock:never", HistoryDetail::Everything), all / 10);
    QCOMPARE(chunksOf(keyInSlot(1), HistoryDetail::Holders), all);

    // The first segment has the acquisition, and the second one only renewals.
    const qint64 laterMs = recordedFromMs + 12'000;
    const int later = chunksOf({}, HistoryDetail::Everything, laterMs);
    QCOMPARE_LT(chunksOf(keyInSlot(0), HistoryDetail::Holders, laterMs), later / 10);
    QCOMPARE(chunksOf(keyInSlot(0), HistoryDetail::Everything, laterMs), later);
}

void QuickReadsTest::theLastHoldsOfABusyKeyAreInTheLastSegments()
{
    QRandomGenerator random(testSeed());
    const QString file = newFile();
    RandomRecorder(file, random).recordBusily(6, false);

    const LockPlace place(0, keyInSlot(7));
    const LockHistory whole = recordedHistoryOf(file, place, 0, {});
    const LockHistory last = lastRecordedHoldsOf(file, place, 0, {});
    QCOMPARE(rememberedFactsOf({}, last, {}).lastHolds.size(), mostEndedHolds);
    QCOMPARE(lastHoldLines(last), lastHoldLines(whole));
    QCOMPARE_LT(last.intervals.size(), whole.intervals.size() / 2);
}

void QuickReadsTest::aDigestFindsEveryChangedKey()
{
    constexpr quint32 keys = 20'000;
    DigestMaker maker;
    QVERIFY(maker.encode(0).isEmpty());
    maker.endState();
    for (quint32 slot = 0; slot < keys; ++slot)
        maker.noteName(slot % 100, keyInSlot(slot));
    const QByteArray bytes = maker.encode(recordedFromMs);
    const std::optional<SegmentDigest> digest = SegmentDigest::decode(bytes);
    QVERIFY(digest);

    quint32 mistaken = 0;
    for (quint32 slot = 0; slot < keys; ++slot) {
        QVERIFY(digest->mayHaveChanged(keyInSlot(slot), LockChange::Holders));
        mistaken += digest->mayHaveChanged(keyInSlot(keys + slot), LockChange::Details) ? 1 : 0;
    }
    QCOMPARE_LT(mistaken, keys / 50);
    QVERIFY(!SegmentDigest::decode(bytes.chopped(1)));
    QVERIFY(!SegmentDigest::decode(QByteArray(bytes).replace(0, 1, "\2")));
}

void QuickReadsTest::anOutlineReadsOnceAndKeepsNoHold()
{
    QRandomGenerator random(testSeed());
    const QString file = newFile();
    RandomRecorder(file, random).record(1000, false);
    Result<Recording> recording = Recording::open(file);
    VERIFY_RESULT(recording);

    int decodedNames = 0;
    HistoryQuery query;
    query.filter = [&decodedNames](const QByteArray&, const QByteArray&) { return ++decodedNames > 0; };
    for (const qint64 sinceMs : { qint64(0), recordedFromMs + 25'000 }) {
        query.sinceMs = sinceMs;
        const LockHistory whole = historyOf(*recording, query, oneThread);
        const int namesOfOneRead = std::exchange(decodedNames, 0);
        const LockHistory outline = outlineOf(*recording, query);
        QCOMPARE(std::exchange(decodedNames, 0), namesOfOneRead);
        QVERIFY(whole.unreadHolds > 0);
        QCOMPARE(outline.unreadHolds, whole.unreadHolds);
        QVERIFY(outline.locks.empty());
        QCOMPARE(outline.intervals.capacity(), size_t(0));
    }
}

void QuickReadsTest::statisticsKeepAboutOneSegmentOfHolds()
{
    QRandomGenerator random(testSeed());
    const QString file = newFile();
    RandomRecorder(file, random).record(2000, false);
    Result<Recording> recording = Recording::open(file);
    VERIFY_RESULT(recording);

    const LockHistory whole = historyOf(*recording, {}, oneThread);
    const SummedHistory summed = summedHistoryOf(*recording, {}, HistoryGrouping::Lock, {}, {});
    QVERIFY(summed.history.intervals.capacity() < whole.intervals.size() / 4);
    QVERIFY(summed.history.tokenPrefixes.size() < whole.tokenPrefixes.size() / 4);
    QVERIFY(summed.history.waits.size() < whole.waits.size() / 4);
}

void QuickReadsTest::onlyWantedHoldersAreDecoded()
{
    constexpr TokenPrint tokens = 1000;
    SegmentHolders holders;
    for (TokenPrint token = 1; token <= tokens; ++token) {
        holders.addPrefix(token, "abcd");
        holders.addOwner(token, token + 1, encodedHost("first"));
    }
    QVERIFY(!holders.find(tokens + 1));
    QCOMPARE(holders.find(7)->owner.at(0).value, QStringLiteral("first"));
    QCOMPARE(holders.decodedCount(), qsizetype(1));

    // A later entry replaces the earlier one, both for a search and after everything has been decoded.
    for (TokenPrint token = 1; token <= tokens; ++token) {
        holders.addOwner(token, token + 1, encodedHost("second"));
        const RecordedHolder* holder = holders.find(token);
        QVERIFY(holder);
        QCOMPARE(holder->owner.at(0).value, QStringLiteral("second"));
        QCOMPARE(holder->fence.value_or(0), qint64(token));
        QCOMPARE(holder->tokenPrefix, QByteArray("abcd"));
    }
}

/// Only the recording shows that the present server descends from that of the incident, by two failovers.
void QuickReadsTest::aRecallWithoutGroupsFindsThePredecessors()
{
    const ServerIdentity first { .runId = "run-1", .replicationId = "data-1" };
    const ServerIdentity second { .runId = "run-2", .replicationId = "data-2", .formerReplicationId = "data-1" };
    const ServerIdentity third { .runId = "run-3", .replicationId = "data-3", .formerReplicationId = "data-2" };
    const qint64 startMs = QDateTime::currentMSecsSinceEpoch() - 120'000;
    QRandomGenerator random(testSeed());
    const QString file = newFile();
    {
        RandomRecorder recorder(file, random, startMs);
        for (const ServerIdentity& server : { first, second, third }) {
            recorder.setServer(server);
            recorder.record(100, false);
        }
    }
    RecordedIncident incident;
    incident.keys = { "lock:1:job:1" };
    incident.servers = { first };
    incident.startedMs = startMs;
    incident.lastSeenMs = incident.endedMs = startMs + 1000;
    const Status saved = saveIncidents(incidentFileOf(file), { incident }, mostIncidentFileBytes);
    VERIFY_RESULT(saved);

    ConnectionSpec spec;
    spec.topology = Topology::Sandbox; // has no files of its own
    MemoryPlaces places { .specs = { spec }, .recorder = RecorderCopy { file } };
    places.auditFile = m_folder.filePath(QStringLiteral("audit.sqlite"));
    places.lineage.present = { third };
    QCOMPARE(places.lineage.originOf({ first }), ServerOrigin::OtherServer);
    for (const bool needsGroups : { true, false }) {
        const MemoryContents known
            = readMemory(places, { .extent = RecallQuery::Extent::Everything, .needsGroups = needsGroups });
        QCOMPARE(known.incidents.size(), qsizetype(1));
        QCOMPARE(known.lineage.originOf({ first }), ServerOrigin::Predecessor);
        QCOMPARE(known.memory.groups.isEmpty(), !needsGroups);
    }
}

QTEST_GUILESS_MAIN(QuickReadsTest)
#include "tst_quickreads.moc"
