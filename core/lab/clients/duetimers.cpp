// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/clients/duetimers.h"

#include "lab/model/runplan.h"

#include <algorithm>

namespace lockscope {

namespace {

bool isLater(const DueTimer& a, const DueTimer& b) { return a.due > b.due; }

} // namespace

DueTimers::DueTimers(std::function<void(const DueTimer&)> handler, QObject* parent)
    : QObject(parent)
    , m_handler(std::move(handler))
    , m_timer([this] { run(); })
{
}

void DueTimers::arm(const DueTimer& timer)
{
    m_heap.push_back(timer);
    std::push_heap(m_heap.begin(), m_heap.end(), isLater);
    if (!m_running && (m_alarm == 0 || m_heap.front().due < m_alarm))
        setAlarm();
}

void DueTimers::clear()
{
    m_heap.clear();
    setAlarm();
}

void DueTimers::setAlarm()
{
    m_alarm = m_heap.empty() ? 0 : std::max<qint64>(m_heap.front().due, 1);
    if (m_alarm == 0)
        m_timer.stop();
    else
        m_timer.startAt(std::chrono::nanoseconds(m_alarm));
}

void DueTimers::run()
{
    m_running = true;
    const qint64 now = RunPlan::clockNow();
    while (!m_heap.empty() && m_heap.front().due <= now) {
        std::pop_heap(m_heap.begin(), m_heap.end(), isLater);
        const DueTimer timer = m_heap.back();
        m_heap.pop_back();
        m_handler(timer);
    }
    m_running = false;
    setAlarm();
}

} // namespace lockscope

#include "moc_duetimers.cpp"
