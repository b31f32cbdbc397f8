// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/lockhistory.h"

#include "audit/auditplace.h"
#include "audit/forcedrelease.h"
#include "base/async/workahead.h"
#include "base/async/workerpool.h"
#include "families/model/ownerhints.h"
#include "recording/historymaker.h"
#include "recording/historytext.h"

#include <QThread>

#include <algorithm>
#include <atomic>

namespace lockscope {

namespace {

/// About what an acquisition and its release take in a file. Room that is not used costs nothing.
constexpr qint64 bytesOfHold = 26;

void reserveHolds(LockHistory& history, const HistoryQuery& query, qint64 bytes)
{
    if (!query.key && query.detail != HistoryDetail::Outline)
        history.intervals.reserve(size_t(bytes / bytesOfHold));
}

/// Matches holders against the text of HistoryQuery::holder.
class HolderMatcher {
public:
    HolderMatcher(const LockHistory& history, const QString& wanted)
        : m_history(history)
        , m_wanted(wanted)
        , m_bytes((wanted.endsWith(QChar(0x2026)) ? wanted.chopped(1) : wanted).toUtf8())
        , m_asToken(tokenPrintOf(wanted.toUtf8()))
        , m_asPrint(printShownAs(QByteArray('#' + wanted.toUtf8())))
        , m_isWholeToken(history.tokenPrefixes.contains(m_asToken))
    {
    }
    [[nodiscard]] bool matches(TokenPrint token) const
    {
        if (m_wanted.isEmpty() || token == m_asToken || (token != 0 && token == m_asPrint))
            return true;
        const HistoryHolder holder = m_history.holderOf(token);
        const QByteArray& prefix = holder.tokenPrefix;
        // A log may have more of the token than the recording, or less.
        const bool hasPrefix = !m_isWholeToken && !prefix.isEmpty() && !m_bytes.isEmpty()
            && (prefix.startsWith(m_bytes) || m_bytes.startsWith(prefix));
        const bool isPrint = m_bytes.startsWith('#') && m_bytes.size() > 1 && token != 0
            && shownPrint(token).startsWith(m_bytes.left(9).toLower());
        return hasPrefix || isPrint || ownerText(holder.owner).contains(m_wanted, Qt::CaseInsensitive);
    }

private:
    const LockHistory& m_history;
    const QString m_wanted;
    const QByteArray m_bytes;
    const TokenPrint m_asToken;
    const std::optional<TokenPrint> m_asPrint; ///< as JSON prints a fingerprint, without `#`
    const bool m_isWholeToken;
};

/// Reads until the end of the question, and says how things stood then.
void readOn(Recording& recording, const Recording::Range& range, Recording::Place& place, HistoryMaker& maker)
{
    recording.visit(range, place, maker);
    maker.finish(place.knownUntilMs, recording.continuesAfter(range, place));
}

/// Adds the gaps at both ends of the time that was asked for. A question without a time is about what was recorded.
void noteUnrecordedEnds(LockHistory& history, Recording& recording, const HistoryQuery& asked)
{
    const auto add = [&history](const std::optional<RecordedGap>& gap, bool isFirst) {
        const auto isSame = [&gap](const RecordedGap& known) { return known.sinceMs == gap->sinceMs; };
        if (gap && std::none_of(history.gaps.begin(), history.gaps.end(), isSame))
            history.gaps.insert(isFirst ? history.gaps.begin() : history.gaps.end(), *gap);
    };
    const bool hasEnd = asked.untilMs != std::numeric_limits<qint64>::max();
    if (asked.sinceMs > 0)
        add(recording.unrecordedAt(asked.sinceMs), true);
    if (asked.sinceMs > 0 || hasEnd) {
        const qint64 nowMs = std::max(SystemClock::instance().wallNow().toMSecsSinceEpoch(), asked.sinceMs);
        add(recording.unrecordedAt(std::min(asked.untilMs, nowMs)), false);
    }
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
        reserveHolds(m_history, query, recording.bytesOf(range));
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

bool isShorteningOf(const AuditEntry& entry, qint32 database, const QString& fingerprint, const HeldInterval& held)
{
    const bool isOfHolder
        = entry.tokenFingerprint.isEmpty() || fingerprint.isEmpty() || entry.tokenFingerprint == fingerprint;
    return entry.action == QLatin1StringView(auditaction::shorten) && entry.outcome == u"done"
        && entry.database == database && isOfHolder && entry.atMs >= held.fromMs && entry.atMs <= held.untilMs;
}

bool isHeldInPeriod(const HeldInterval& held, const HistoryQuery& query)
{
    return held.untilMs >= query.sinceMs && held.fromMs <= query.untilMs;
}

LockHistory wantedOf(LockHistory history, const HistoryQuery& query)
{
    const HolderMatcher holders(history, query.holder);
    history.filters.removeIf([&query](const RecordedFilter& filter) { return !filter.mayOmit(query); });
    std::erase_if(history.intervals,
        [&](const HeldInterval& held) { return !isHeldInPeriod(held, query) || !holders.matches(held.holder); });
    std::erase_if(history.overlaps,
        [&](const HoldOverlap& one) { return one.untilMs < query.sinceMs || one.fromMs > query.untilMs; });
    std::erase_if(history.takeovers,
        [&](const RecordedTakeover& one) { return one.atMs < query.sinceMs || one.atMs > query.untilMs; });
    std::erase_if(history.gaps, [&](const RecordedGap& gap) { return gap.untilMs > 0 && gap.untilMs < query.sinceMs; });
    return history;
}

LockHistory historyFrom(quint64 firstSegment, Recording& recording, const HistoryQuery& asked, qint64 bytesForTwo)
{
    const HistoryQuery query = asked.in(recording);
    LockHistory history;
    HistoryMaker maker(query);
    maker.fill(history);
    history.troubles = recording.troubles().since(query.sinceMs);
    Recording::Range range { query.sinceMs, query.untilMs, firstSegment };
    Recording::Place place;
    const qint64 bytes = recording.bytesOf(range);
    reserveHolds(history, query, bytes);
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
            noteUnrecordedEnds(history, recording, asked);
            return wantedOf(std::move(history), query);
        }
    }
    readOn(recording, range, place, maker);
    noteUnrecordedEnds(history, recording, asked);
    return wantedOf(std::move(history), query);
}

} // namespace

ServerOrigin LockHistory::originOf(const HeldInterval& held) const
{
    if (periods.empty())
        return ServerOrigin::ThisServer;
    auto period
        = std::ranges::upper_bound(periods.begin() + 1, periods.end(), held.untilMs, {}, &ServerPeriod::sinceMs);
    --period;

    // The end of a hold that the previous server took with it is noticed only on the next one.
    const bool endedUnseen = held.ended == HoldEnd::Lost || (held.isUncertain && held.ended != HoldEnd::StillHeld);
    if (period != periods.begin() && endedUnseen && held.fromMs < period->sinceMs)
        --period;
    return period->origin;
}

ServerLineage markOrigins(LockHistory& history, ServerLineage lineage)
{
    if (lineage.present.isEmpty() && !history.periods.empty())
        lineage.present = history.periods.back().servers;

    for (size_t i = history.periods.size(); i-- > 0;) {
        ServerPeriod& period = history.periods[i];
        period.origin = lineage.originOf(period.servers);
        // A server names only the master that it has replaced itself, so several failovers are followed one by one.
        if (i > 0 && !period.servers.isEmpty()
            && isInherited(ServerLineage { period.servers }.originOf(history.periods[i - 1].servers)))
            lineage.inherit(period.servers, history.periods[i - 1].servers);
    }
    return lineage;
}

HistoryQuery HistoryQuery::in(Recording& recording) const
{
    HistoryQuery query = *this;
    if (lastMs > 0)
        query.sinceMs = std::max(sinceMs, recording.span().lastMs - lastMs);
    return query;
}

LockHistory historyOf(Recording& recording, const HistoryQuery& query, qint64 bytesForTwo)
{
    return historyFrom(0, recording, query, bytesForTwo);
}

LockHistory outlineOf(Recording& recording, HistoryQuery query)
{
    query.detail = HistoryDetail::Outline;
    return historyOf(recording, query);
}

LockHistory latestHistoryOf(
    Recording& recording, const HistoryQuery& query, const std::function<bool(LockHistory&)>& suffices)
{
    for (size_t segments = 2;;) {
        const quint64 first = recording.startOfLast(segments, { query.sinceMs, query.untilMs });
        LockHistory history = historyFrom(first, recording, query, usualBytesForTwo);
        if (suffices(history) || first == 0)
            return history;

        // Segments without a change are skipped, so a long step costs little only for a lock that rarely changes.
        const bool hasChanged = history.intervals.size() > 1;
        segments *= hasChanged ? 2 : 10;
    }
}

LockHistory remainingHistoryOf(
    Recording& recording, const HistoryQuery& asked, const HoldTaker& take, const QSet<TokenPrint>& keptTokens)
{
    const HistoryQuery query = asked.in(recording);
    LockHistory history;
    HistoryMaker maker(query);
    maker.fill(history);
    history.troubles = recording.troubles().since(query.sinceMs);

    const auto takeWanted = [&](const HeldInterval& held) {
        return !isHeldInPeriod(held, query) || take(history.locks[held.lock], held);
    };
    maker.shedTo(takeWanted, keptTokens);
    Recording::Place place;
    readOn(recording, { query.sinceMs, query.untilMs }, place, maker);
    noteUnrecordedEnds(history, recording, asked);
    return wantedOf(std::move(history), query);
}

LockHistory continuedHistory(Recording* recording, const HistoryQuery& query, const HistorySequel& sequel)
{
    LockHistory history;
    HistoryMaker maker(query);
    maker.fill(history);

    Recording::Place place;
    if (recording)
        recording->visit({ query.sinceMs, query.untilMs }, place, maker);
    const bool isCovered = place.knownUntilMs >= query.untilMs;
    maker.finish(isCovered ? place.knownUntilMs : sequel(maker, place.knownUntilMs), true);
    return wantedOf(std::move(history), query);
}

SharedHistory shareHistory(LockHistory history)
{
    constexpr size_t fewestHoldsFreedInWorker = 50'000;
    if (history.intervals.capacity() < fewestHoldsFreedInWorker)
        return std::make_shared<const LockHistory>(std::move(history));
    return { new LockHistory(std::move(history)),
        [](const LockHistory* unused) { runInPool([unused] { delete unused; }); } };
}

struct HistoryFollower::Progress {
    explicit Progress(Recording opened)
        : recording(std::move(opened))
        , maker(query)
    {
    }
    const HistoryQuery query {}; // all locks
    Recording recording;
    Recording::Place place;
    HistoryMaker maker;
    SharedHistory last = std::make_shared<const LockHistory>();
};

HistoryFollower::HistoryFollower(const QString& file)
    : m_file(file)
{
}

HistoryFollower::~HistoryFollower() = default;

Result<SharedHistory> HistoryFollower::read(const std::function<void(LockHistory&)>& amend)
{
    if (!m_progress || !m_progress->recording.canGoOn(m_progress->place)) {
        Result<Recording> recording = Recording::open(m_file);
        if (!recording)
            return fail(recording.error());
        m_progress = std::make_unique<Progress>(std::move(*recording));
    }
    Progress& progress = *m_progress;
    auto history = std::make_shared<LockHistory>(*progress.last);
    progress.maker.fill(*history);
    const qint64 known = progress.recording.visitNew(progress.place, progress.maker);
    progress.maker.finish(known, progress.recording.span().isLive);
    history->troubles = progress.recording.troubles();
    amend(*history);
    progress.last = std::move(history);
    return progress.last;
}

void noteForcedEnds(LockHistory& history, const QList<AuditEntry>& entries)
{
    QMultiHash<QByteArray, qsizetype> byKey;
    for (qsizetype i = 0; i < entries.size(); ++i)
        byKey.insert(entries[i].key, i);
    QList<ServerIdentity> servers;
    for (const QString& node : std::as_const(history.nodes))
        servers.append({ node });
    for (const RecordedTakeover& takeover : history.takeovers)
        servers.append({ takeover.from });
    for (HeldInterval& held : history.intervals) {
        // An unread hold has no token, so it would match every entry for its key.
        const bool isSettled
            = held.ended == HoldEnd::StillHeld || held.act != 0 || (held.isUnread && held.ended != HoldEnd::Forced);
        if (byKey.isEmpty() || isSettled)
            continue;
        const RecordedName& name = history.locks[held.lock];
        const AuditEntry* nearest = nullptr; // a restored token can be force-released again
        for (auto found = byKey.constFind(name.key); found != byKey.constEnd() && found.key() == name.key; ++found) {
            const AuditEntry& entry = entries[*found];
            const QString print = holderFingerprint(history.holderOf(held));
            const bool isCause = held.ended == HoldEnd::Expired
                ? isShorteningOf(entry, name.database, print, held)
                : isForcedReleaseOf(entry, { name.database, print, held.untilMs }, UnfinishedIntent::Ignored);
            // Without a fingerprint, only the time tells the released hold from the next one.
            const bool lacksPrint
                = print.isEmpty() || (entry.tokenFingerprint.isEmpty() && entry.outcomeFingerprint.isEmpty());
            if (lacksPrint && held.ended != HoldEnd::Forced && held.fromMs > std::max(entry.atMs, entry.outcomeAtMs))
                continue;
            // A recording has only addresses, but its recorder could recognize the server under another one.
            if ((held.ended != HoldEnd::Forced && !wasSentTo(entry, servers)) || !isCause)
                continue;
            // A hold cannot end before its release was logged, unless the clocks differ.
            const auto distance = [&held](const AuditEntry& one) {
                return std::pair(one.atMs > held.untilMs + 1, std::abs(one.atMs - held.untilMs));
            };
            if (!nearest || distance(entry) < distance(*nearest))
                nearest = &entry;
        }
        if (!nearest)
            continue;

        held.loss = LossCause::None;
        held.ended = held.ended == HoldEnd::Expired ? HoldEnd::Expired : HoldEnd::Forced;
        held.act = quint32(history.acts.size());
        history.acts.append(*nearest);
    }
}

} // namespace lockscope
