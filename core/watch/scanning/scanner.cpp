// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/scanner.h"

#include "base/globpattern.h"

#include <algorithm>

namespace lockscope {

Scanner::Scanner(Connection& connection, const Clock& clock, QList<QByteArray> globs, QObject* parent)
    : QObject(parent)
    , m_connection(&connection)
    , m_clock(clock)
    , m_globs(std::move(globs))
{
    m_pause.setSingleShot(true);
    m_pause.setTimerType(Qt::PreciseTimer);
    connect(&m_pause, &QTimer::timeout, this, [this] {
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
    m_keysScanned = 0;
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
    ++m_run;
}

void Scanner::setHeldBack(bool heldBack)
{
    m_heldBack = heldBack;
    if (!heldBack && m_waiting && m_running)
        sendNext();
}

void Scanner::sendNext()
{
    m_waiting = false;
    m_sentAt = m_clock.now();
    const QByteArray count = QByteArray::number(m_times.lastCount);
    const bool byServer = m_globs.size() == 1 && !globMatchesAll(m_globs.first());
    const Command command = byServer ? Command { "SCAN", m_cursor, "MATCH", m_globs.first(), "COUNT", count }
                                     : Command { "SCAN", m_cursor, "COUNT", count };
    const bool isMeasured = m_measured && !m_isTimeRefused && m_measured->wantsMeasurement();
    if (isMeasured)
        sendTime(false);
    m_connection->send(command, [this, run = m_run](const Result<ReplyView>& reply) { receive(run, reply); });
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
    if (m_globs.size() < 2)
        return true;
    return std::any_of(
        m_globs.cbegin(), m_globs.cend(), [&](const QByteArray& glob) { return globMatches(glob, key); });
}

void Scanner::receive(quint64 run, const Result<ReplyView>& reply)
{
    if (run == m_run)
        deliver();
    if (run != m_run || !m_running)
        return;
    if (!reply) {
        end(fail(reply.error()));
        return;
    }
    if (reply->size() != 2 || !reply->at(1).isArray()) {
        end(fail(ErrorKind::Protocol, QStringLiteral("SCAN: unexpected answer")));
        return;
    }
    m_times.last = m_clock.now() - m_sentAt;
    m_times.calmest = m_times.calmest.count() == 0 ? m_times.last : std::min(m_times.calmest, m_times.last);
    m_cursor = reply->at(0).toByteArray();
    // Without DBSIZE it is only known how many came.
    m_keysScanned = m_keysExpected == 0 ? m_keysScanned + quint64(reply->at(1).size())
                                        : std::min(m_keysScanned + quint64(m_times.lastCount), m_keysExpected);
    m_page.resize(0);
    for (ReplyView key : reply->at(1)) {
        // No library gives a lock a name that is too long to be read.
        if (!key.isTooLong() && isWanted(key.bytes()))
            m_pageEnds.push_back(m_page.append(key.bytes()).size());
    }
    if (m_cursor != "0") {
        scheduleNext();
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

void Scanner::scheduleNext()
{
    const SteadyTime now = m_clock.now();
    const auto cycle = now - std::exchange(m_answeredAt, now);
    const ScanStep next = m_measured
        ? m_measured->next(m_times.lastCount, m_times.last, now - std::max(m_sentAt, m_deliveredAt), cycle)
        : nextScan(m_pace, m_keysExpected, m_times);
    m_times.lastCount = next.count;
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
