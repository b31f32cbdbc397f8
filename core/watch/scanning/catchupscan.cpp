// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/catchupscan.h"

#include "watch/scanning/passinterval.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr int catchUpTicksPerSecond = 20;
/// The scan waits while so many names are unread.
constexpr size_t mostCatchUpNames = 50'000;
/// Of the budget. Other changed keys and the regular scans need the rest.
constexpr double catchUpShare = 0.5;

} // namespace

CatchUpScan::CatchUpScan(Connection& connection, const Clock& clock, VerifyQueue& queue, DroppedChanges& dropped)
    : m_clock(clock)
    , m_queue(queue)
    , m_dropped(dropped)
    , m_scanner(connection, clock, {})
{
    m_scanner.setHandlers([this](QByteArrayView key) { receive(key); },
        [this](const Status& status) {
            if (status)
                forgetVanishedKeys();
        });
    QObject::connect(&m_ticker, &QTimer::timeout, &m_ticker, [this] { feed(); });
}

double CatchUpScan::keysPerSecond() const
{
    const LoadBudget& budget = m_queue.budget();
    return budget.isLimited() ? budget.keysPerSecond() : usualVerifyRate;
}

bool CatchUpScan::takeTurn(quint64 keys)
{
    if (!m_dropped.hasKeys()) {
        m_intervalFrom.reset();
        return false;
    }

    const SteadyTime now = m_clock.now();
    const SteadyTime from = m_intervalFrom.value_or(now);
    const bool isDue = !m_scanner.isRunning() && now - from >= catchUpInterval(keys, keysPerSecond());
    m_intervalFrom = isDue ? now : from;
    return isDue;
}

void CatchUpScan::start(Pace pace, quint64 keys)
{
    m_scanner.stop();
    m_knownNames.clear();
    m_leftOver = QSet<QByteArray>(m_newNames.cbegin(), m_newNames.cend());
    m_mark = m_dropped.beginScan();
    m_ticker.start(1000 / catchUpTicksPerSecond);
    m_scanner.start(pace, keys);
}

void CatchUpScan::stop()
{
    m_ticker.stop();
    m_scanner.stop();
    m_newNames.clear();
    m_leftOver = {};
    m_knownNames.clear();
}

void CatchUpScan::receive(QByteArrayView key)
{
    const std::optional<DroppedChanges::Name> name = m_dropped.noteScanned(key);
    if (name == DroppedChanges::Name::New && !m_leftOver.contains(QByteArray::fromRawData(key.data(), key.size())))
        m_newNames.push_back(key.toByteArray());
    else if (name == DroppedChanges::Name::Known && !m_dropped.isDropping())
        m_knownNames.push_back(key.toByteArray());

    if (m_newNames.size() + m_knownNames.size() > mostCatchUpNames)
        m_scanner.setHeldBack(true);
}

/// A cache that keeps inventing names has more of them than can be read, but few of them outlast a held lock.
void CatchUpScan::forgetVanishedKeys()
{
    m_dropped.forgetBefore(m_mark);
    std::erase_if(m_newNames, [this](const QByteArray& key) { return !m_dropped.contains(key); });
    m_leftOver = {};
}

/// Fills the queue of this priority up to `most` keys, so that no other read waits long behind them.
void CatchUpScan::request(std::deque<QByteArray>& names, VerifyQueue::Priority priority, size_t most)
{
    for (; !names.empty() && m_queue.waiting(priority) < most; names.pop_front()) {
        if (m_dropped.contains(names.front()))
            m_queue.request(names.front(), priority, { .wasSkipped = true, .wasDropped = true });
    }
}

void CatchUpScan::feed()
{
    // The flood would change these keys again.
    if (m_dropped.isDropping())
        m_knownNames.clear();
    if (m_newNames.empty() && m_knownNames.empty() && !m_scanner.isRunning())
        return stop();

    const size_t batch = std::max<size_t>(size_t(keysPerSecond() * catchUpShare / catchUpTicksPerSecond), 1);
    if (m_newNames.empty())
        request(m_knownNames, VerifyQueue::Priority::Flood, batch);
    else
        request(m_newNames, VerifyQueue::Priority::Visible, batch);

    if (m_newNames.size() + m_knownNames.size() < mostCatchUpNames / 2)
        m_scanner.setHeldBack(false);
}

} // namespace lockscope
