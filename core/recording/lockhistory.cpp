// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/lockhistory.h"

#include "base/workahead.h"
#include "families/ownerhints.h"
#include "operations/lockoperation.h"
#include "recording/historymaker.h"

#include <QThread>

#include <algorithm>
#include <atomic>

namespace lockscope {

namespace {

/// About what an acquisition and its release take in a file. Room that is not used costs nothing.
constexpr qint64 bytesOfHold = 26;

bool isHolderWanted(const HistoryHolder& holder, const QString& wanted, TokenPrint asToken)
{
    const QByteArray shown = shownPrint(holder.token);
    const QByteArray typed = wanted.toLower().toUtf8();
    return holder.token == asToken || (typed.startsWith('#') && typed.size() > 1 && shown.startsWith(typed.left(9)))
        || ownerText(holder.owner).contains(wanted, Qt::CaseInsensitive);
}

/// Reads until the end of the question, and says how things stood then.
void readOn(Recording& recording, const Recording::Range& range, Recording::Place& place, HistoryMaker& maker)
{
    recording.visit(range, place, maker);
    const RecordedSpan span = recording.span();
    // What went on at the end of the question was held then, whatever came later.
    maker.finish(place.knownUntilMs, span.isLive || place.knownUntilMs < span.lastMs);
}

/// What a recording tells from some segment on, read by another thread where one is free.
class LaterPart {
public:
    /// `recording` and `query` outlive it.
    LaterPart(Recording& recording, const HistoryQuery& query, const Recording::Range& range)
        : m_recording(recording)
        , m_maker(query)
    {
        m_maker.fill(m_history);
        if (!query.key)
            m_history.intervals.reserve(size_t(recording.bytesOf(range) / bytesOfHold));
        m_reading.start([this, range, own = recording.openAgain()]() mutable {
            if (!own)
                return;
            own->readWhile([this] { return isWanted(); });
            Recording::Place place;
            readOn(*own, range, place, m_maker);
            m_isRead = !own->wasEnded();
        });
    }
    ~LaterPart() { m_isStopped = true; }
    Q_DISABLE_COPY_MOVE(LaterPart)

    /// Null: it could not be read, or the recording is not wanted any more.
    [[nodiscard]] const HistoryMaker* wait()
    {
        while (!m_reading.finishWithin(Milliseconds(10)))
            m_isStopped = !isWanted();
        return m_isRead ? &m_maker : nullptr;
    }

private:
    /// Only the thread that asked may ask the recording.
    [[nodiscard]] bool isWanted() const
    {
        return !m_isStopped && (QThread::currentThreadId() != m_thread || m_recording.isWanted());
    }

    Recording& m_recording;
    const Qt::HANDLE m_thread = QThread::currentThreadId();
    LockHistory m_history;
    HistoryMaker m_maker;
    bool m_isRead = false;
    std::atomic_bool m_isStopped { false };
    WorkAhead m_reading; // its end waits for the thread
};

LockHistory wantedOf(LockHistory history, const HistoryQuery& query)
{
    const TokenPrint asToken = query.holder.isEmpty() ? 0 : tokenPrintOf(query.holder.toUtf8());
    std::erase_if(history.intervals, [&](const HeldInterval& held) {
        const bool isHolder = query.holder.isEmpty() || isHolderWanted(history.holderOf(held), query.holder, asToken);
        return held.untilMs < query.sinceMs || held.fromMs > query.untilMs || !isHolder;
    });
    std::erase_if(history.overlaps,
        [&](const HoldOverlap& one) { return one.untilMs < query.sinceMs || one.fromMs > query.untilMs; });
    std::erase_if(history.takeovers,
        [&](const RecordedTakeover& one) { return one.atMs < query.sinceMs || one.atMs > query.untilMs; });
    std::erase_if(history.gaps, [&](const RecordedGap& gap) { return gap.untilMs > 0 && gap.untilMs < query.sinceMs; });
    return history;
}

} // namespace

HistoryQuery HistoryQuery::in(Recording& recording) const
{
    HistoryQuery query = *this;
    if (lastMs > 0)
        query.sinceMs = std::max(sinceMs, recording.span().lastMs - lastMs);
    return query;
}

LockHistory historyOf(Recording& recording, const HistoryQuery& asked, qint64 bytesForTwo)
{
    const HistoryQuery query = asked.in(recording);
    LockHistory history;
    HistoryMaker maker(query);
    maker.fill(history);
    Recording::Range range { query.sinceMs, query.untilMs };
    Recording::Place place;
    const qint64 bytes = recording.bytesOf(range);
    if (!query.key)
        history.intervals.reserve(size_t(bytes / bytesOfHold));
    if (const quint64 middle = bytes >= bytesForTwo ? recording.middleOf(range) : 0; middle > 0) {
        const Recording::Range behind { query.sinceMs, query.untilMs, middle };
        LaterPart later(recording, query, behind);
        range.endSegment = middle;
        recording.visit(range, place, maker);
        range = behind;
        const bool goesOn = place.wasGood && place.lastSegment + 1 == middle;
        const HistoryMaker* more = goesOn ? later.wait() : nullptr;
        if (more && maker.canBeFollowedBy(*more)) {
            maker.append(*more);
            return wantedOf(std::move(history), query);
        }
    }
    readOn(recording, range, place, maker);
    return wantedOf(std::move(history), query);
}

struct HistoryFollower::Progress {
    explicit Progress(const HistoryQuery& query, Recording opened)
        : recording(std::move(opened))
        , maker(query)
    {
    }
    Recording recording;
    Recording::Place place;
    HistoryMaker maker;
    SharedHistory last = std::make_shared<const LockHistory>();
};

HistoryFollower::HistoryFollower(const QString& file, Wish wish)
    : m_file(file)
{
    if (wish == Wish::OnlyGaps)
        m_query.key = QByteArray(); // no lock has such a name
}

HistoryFollower::~HistoryFollower() = default;

Result<SharedHistory> HistoryFollower::read(const std::function<void(LockHistory&)>& amend)
{
    if (!m_progress || !m_progress->recording.canGoOn(m_progress->place)) {
        Result<Recording> recording = Recording::open(m_file);
        if (!recording)
            return fail(recording.error());
        m_progress = std::make_unique<Progress>(m_query, std::move(*recording));
    }
    Progress& progress = *m_progress;
    auto history = std::make_shared<LockHistory>(*progress.last);
    progress.maker.fill(*history);
    const qint64 known = progress.recording.visitNew(progress.place, progress.maker);
    progress.maker.finish(known, progress.recording.span().isLive);
    amend(*history);
    progress.last = std::move(history);
    return progress.last;
}

void noteForcedEnds(LockHistory& history, const QList<AuditEntry>& entries)
{
    constexpr qint64 toleranceMs = 5000; // the log has the time before the act, and another clock may have written it
    QMultiHash<QByteArray, qsizetype> byKey;
    for (qsizetype i = 0; i < entries.size(); ++i) {
        const AuditEntry& entry = entries[i];
        const bool isEnd = entry.action == QLatin1StringView(auditaction::forceRelease)
            && entry.outcome == releaseOutcomeName(ReleaseOutcome::Released);
        if (isEnd)
            byKey.insert(entry.key, i);
    }
    for (HeldInterval& held : history.intervals) {
        const bool isSettled
            = held.ended == HoldEnd::StillHeld || held.ended == HoldEnd::Expired || held.ended == HoldEnd::Forced;
        if (byKey.isEmpty() || isSettled)
            continue;
        const RecordedName& name = history.locks[held.lock];
        for (auto found = byKey.constFind(name.key); found != byKey.constEnd() && found.key() == name.key; ++found) {
            const AuditEntry& entry = entries[*found];
            const QString& print
                = entry.outcomeFingerprint.isEmpty() ? entry.tokenFingerprint : entry.outcomeFingerprint;
            const bool isHolder = held.holder == 0 || print.isEmpty()
                || QLatin1Char('#') + print == QString::fromLatin1(shownPrint(held.holder));
            if (entry.database != name.database || !isHolder || std::abs(held.untilMs - entry.atMs) > toleranceMs)
                continue;
            held.ended = HoldEnd::Forced;
            held.act = quint32(history.acts.size());
            history.acts.append(entry);
            break;
        }
    }
}

} // namespace lockscope
