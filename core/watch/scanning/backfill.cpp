// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/backfill.h"

namespace lockscope {

namespace {

constexpr int backfillTicksPerSecond = 20;
constexpr size_t mostBackfillNames = 2000;
constexpr double backfillShare = 0.9; ///< of the budget

} // namespace

Backfill::Backfill(Connection& connection, const Clock& clock, VerifyQueue& queue, KeyTest isWanted)
    : m_queue(queue)
    , m_isWanted(std::move(isWanted))
    , m_scanner(connection, clock, {})
{
    m_scanner.setHandlers(
        [this](QByteArrayView key) {
            if (m_isWanted(key))
                m_names.push_back(key.toByteArray());
            if (m_names.size() > mostBackfillNames)
                m_scanner.setHeldBack(true);
        },
        [this](const Status& status) {
            if (!status)
                stop(); // the next regular scan reports the error, or starts this one again
        });
    connect(&m_ticker, &QTimer::timeout, this, &Backfill::feed);
}

void Backfill::start(Pace pace, quint64 keysExpected)
{
    if (isRunning())
        return;
    m_ticker.start(1000 / backfillTicksPerSecond);
    m_scanner.start(pace == Pace::Gentle ? Pace::Gentle : Pace::Auto, keysExpected);
}

void Backfill::stop()
{
    m_ticker.stop();
    m_scanner.stop();
    m_names.clear();
}

void Backfill::feed()
{
    if (m_names.empty() && !m_scanner.isRunning() && !m_queue.contains(m_lastRequested)) {
        stop();
        Q_EMIT completed();
        return;
    }
    const LoadBudget& budget = m_queue.budget();
    const double rate = budget.isLimited() ? budget.keysPerSecond() : usualVerifyRate;
    const size_t batch = std::max<size_t>(size_t(rate * backfillShare / backfillTicksPerSecond), 1);
    ChangeHints hints;
    hints.wasSkipped = true;
    while (!m_names.empty() && m_queue.waiting(VerifyQueue::Priority::Background) < batch) {
        m_lastRequested = std::move(m_names.front());
        m_names.pop_front();
        m_queue.request(m_lastRequested, VerifyQueue::Priority::Background, hints);
    }
    if (m_names.size() < mostBackfillNames / 2)
        m_scanner.setHeldBack(false);
}

} // namespace lockscope

#include "moc_backfill.cpp"
