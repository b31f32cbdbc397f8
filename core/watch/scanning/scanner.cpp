// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/scanner.h"

#include "base/async/singleshot.h"
#include "base/logging.h"
#include "base/text/globpattern.h"

#include <algorithm>

namespace lockscope {

Scanner::Scanner(Connection& connection, const Clock& clock, QList<QByteArray> globs, QObject* parent)
    : QObject(parent)
    , m_connection(&connection)
    , m_clock(clock)
    , m_globs(std::move(globs))
{
    m_pause.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_pause, this, [this] {
        m_waiting = true;
        if (!m_heldBack)
            sendNext();
    });
}

void Scanner::setHandlers(KeyHandler onKey, EndHandler onEnd)
{
    m_onKey = std::move(onKey);
    m_onEnd = std::move(onEnd);
}

void Scanner::start(Pace pace, quint64 keysExpected, bool isAwaited)
{
    Q_ASSERT(!m_running);
    m_pace = pace;
    m_times = {};
    m_times.lastCount = nextScan(pace, keysExpected, m_times).count;
    m_measured.reset();
    if (isAwaited && pace == Pace::Auto && keysExpected > smallKeySpace)
        m_measured.emplace();
    m_answeredAt = m_clock.now();
    m_cursor = "0";
    m_keysScanned = m_keysReturned = 0;
    // For a glob with a hash tag, a cluster node scans only the table of that slot.
    const bool isOneSlot
        = m_cursorKind == ScanCursor::SlotAndBucket && isMatchedByServer() && m_globs.first().contains('{');
    m_isSplitDecided = m_isSplitRejected || isOneSlot;
    m_keysExpected = keysExpected;
    m_running = true;
    m_heldBack = false;
    ++m_run;
    sendNext();
}

void Scanner::stop()
{
    m_running = false;
    m_waiting = false;
    m_pause.stop();
    m_pageEnds.clear();
    m_split.reset();
    ++m_run;
}

void Scanner::setHeldBack(bool heldBack)
{
    m_heldBack = heldBack;
    if (!heldBack && m_waiting && m_running)
        sendNext();
}

bool Scanner::isMatchedByServer() const { return m_globs.size() == 1 && !globMatchesAll(m_globs.first()); }

void Scanner::sendNext()
{
    const std::optional<size_t> range = m_split ? m_split->takeDue() : std::optional<size_t>(0);
    m_waiting = !range; // for the next reply
    if (!range)
        return;
    const bool isFiltered = isMatchedByServer() && !(m_split && m_split->needsAllKeys(*range));
    const Call call { m_run, *range, m_times.lastCount, m_clock.now(), isFiltered };
    const QByteArray cursor = m_split ? m_split->cursorOf(*range) : m_cursor;
    const QByteArray count = QByteArray::number(call.count);
    const Command command = isFiltered ? Command { "SCAN", cursor, "MATCH", m_globs.first(), "COUNT", count }
                                       : Command { "SCAN", cursor, "COUNT", count };
    const bool isMeasured = m_measured && !m_isTimeRefused && m_measured->wantsMeasurement();
    if (m_split)
        m_pause.start(m_stagger);
    if (isMeasured)
        sendTime(false);
    m_types.sendBefore(*m_connection, cursor, count);
    m_connection->send(command, [this, call](const Result<ReplyView>& reply) { receive(call, reply); });
    if (isMeasured)
        sendTime(true);
}

/// TIME before and after SCAN in one write measures the server's work, whatever the network does.
void Scanner::sendTime(bool isEnd)
{
    m_connection->send(
        { "TIME" }, [this, isEnd, run = m_run, count = m_times.lastCount](const Result<ReplyView>& reply) {
            if (run != m_run)
                return;
            m_isTimeRefused = !reply && isRefusal(reply.error());
            constexpr qint64 secondsKept = 1'000'000; // only differences matter, and no reply can cause an overflow
            const qint64 us = reply && reply->size() == 2
                ? reply->at(0).toInteger() % secondsKept * 1'000'000 + reply->at(1).toInteger() % 1'000'000
                : 0;
            const qint64 began = std::exchange(m_callBeganUs, isEnd ? 0 : us);
            if (isEnd && began != 0 && us != 0)
                m_measured->noteWork(std::chrono::microseconds(us - began), count);
        });
}

bool Scanner::isWanted(QByteArrayView key) const
{
    return m_globs.isEmpty() || std::any_of(m_globs.cbegin(), m_globs.cend(), [&](const QByteArray& glob) {
        return globMatchesAll(glob) || globMatches(glob, key);
    });
}

void Scanner::receive(const Call& call, const Result<ReplyView>& reply)
{
    const quint64 run = call.run;
    if (run == m_run)
        deliver();
    const bool isPage = reply && reply->size() == 2 && reply->at(1).isArray();
    m_types.beginPage(isPage && run == m_run ? reply->at(0).bytes() : QByteArrayView());
    if (run != m_run || !m_running)
        return;
    // A proxy may refuse a cursor that it has not issued.
    const bool isRefused = !reply && m_split && isRefusal(reply.error());
    if (!isPage && !isRefused)
        return end(reply ? fail(ErrorKind::Protocol, QStringLiteral("SCAN: unexpected answer")) : fail(reply.error()));
    if (isRefused || !takePage(call, *reply)) {
        qCInfo(logWatch).noquote() << m_connection->spec().endpoint().text()
                                   << "failed the checks of a split scan; scanning sequentially";
        m_isSplitRejected = true;
        stop();
        Q_EMIT splitRejected();
        return;
    }
    if (m_split ? !m_split->isFinished() : m_cursor != "0") {
        scheduleNext(call);
        // Queued behind the write of the next call, so that the server works on it while these names are examined.
        QMetaObject::invokeMethod(this, &Scanner::deliver, Qt::QueuedConnection);
        return;
    }
    deliver();
    if (run != m_run)
        return;
    m_keysScanned = std::max(m_keysScanned, m_keysExpected);
    end({});
}

/// False if the reply disproves the assumptions of a split scan.
bool Scanner::takePage(const Call& call, const ReplyView& reply)
{
    m_times.last = m_clock.now() - call.sentAt;
    m_times.calmest = m_times.calmest.count() == 0 ? m_times.last : std::min(m_times.calmest, m_times.last);
    m_cursor = reply.at(0).toByteArray();
    m_keysReturned += quint64(reply.at(1).size());
    // Without DBSIZE it is only known how many came.
    m_keysScanned
        = m_keysExpected == 0 ? m_keysReturned : std::min(m_keysScanned + quint64(call.count), m_keysExpected);
    std::vector<QByteArrayView> keys;
    keys.reserve(size_t(reply.at(1).size()));
    for (ReplyView key : reply.at(1)) {
        // No library gives a lock a name that is too long to be read.
        if (!key.isTooLong())
            keys.push_back(key.bytes());
    }
    if (m_split && !m_split->takeReply(call.range, m_cursor, keys, call.isFiltered ? call.count : 0))
        return false;
    m_page.resize(0);
    for (const QByteArrayView key : keys) {
        if (call.isFiltered || isWanted(key))
            m_pageEnds.push_back(m_page.append(key).size());
    }
    return true;
}

void Scanner::deliver()
{
    const quint64 run = m_run;
    const QByteArray page = m_page;
    qsizetype begin = 0;
    for (const qsizetype pageEnd : std::exchange(m_pageEnds, {})) {
        m_onKey(QByteArrayView(page).sliced(begin, pageEnd - begin));
        if (run != m_run)
            return;
        begin = pageEnd;
        if (begin == page.size())
            m_deliveredAt = m_clock.now();
    }
}

void Scanner::scheduleNext(const Call& call)
{
    const SteadyTime now = m_clock.now();
    const auto cycle = now - std::exchange(m_answeredAt, now);
    ScanStep next = m_measured
        ? m_measured->next(call.count, m_times.last, now - std::max(call.sentAt, m_deliveredAt), cycle)
        : nextScan(m_pace, m_keysExpected, m_times);
    if (m_measured && m_measured->isLinkSlow() && !std::exchange(m_isSplitDecided, true)) {
        const quint64 examined = call.isFiltered ? m_keysScanned : m_keysReturned;
        m_split = ScanSplit::from(m_cursorKind, m_cursor, examined, m_keysExpected);
    }
    if (m_measured && m_split) {
        next = m_measured->staggered(next);
        m_stagger = std::exchange(next.pause, {});
    }
    m_times.lastCount = next.count;
    if (m_pause.isActive())
        return; // the next call of a split scan is already scheduled
    if (next.pause.count() > 0)
        m_pause.start(next.pause);
    else if (m_heldBack)
        m_waiting = true;
    else
        sendNext();
}

void Scanner::end(const Status& status)
{
    stop();
    m_onEnd(status);
}

} // namespace lockscope

#include "moc_scanner.cpp"
