// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/diagnosisfeed.h"

#include "watch/discovery/keytemplate.h"
#include "watch/watchoptions.h"

namespace lockscope {

void DiagnosisFeed::configure(WatchOptions& options, const std::optional<QByteArray>& key)
{
    if (key)
        options.matches = { globEscaped(*key) };
    options.follow = true;
    options.keepEvents = true;
    options.probesEagerly = true;
}

QByteArrayList DiagnosisFeed::matchesFor(const QByteArray& pattern) { return { pattern, globEscaped(pattern) }; }

DiagnosisFeed::DiagnosisFeed(Deployment& deployment, Milliseconds limit, const std::optional<QByteArray>& key)
    : m_deployment(deployment)
    , m_period(limit)
{
    if (key)
        limitTo(*key);
    connect(&deployment, &Deployment::deltaReady, this, &DiagnosisFeed::pull);
    connect(&deployment, &Deployment::traceProgressed, this, &DiagnosisFeed::onProgress);
    connect(&deployment, &Deployment::failed, this, [this](const Error& error) { m_failure = error; });
    pull();
}

void DiagnosisFeed::limitTo(const QByteArray& key)
{
    m_key = key;
    m_period.limitTo(key);
}

void DiagnosisFeed::pull()
{
    const std::optional<LockDelta> delta = m_deployment.takeDelta();
    if (!delta)
        return;
    for (size_t i = 0; m_key && i < delta->events.size(); ++i) {
        if (const LockEvent& event = delta->events[i]; event.key == *m_key)
            m_holds[event.database].take(event);
    }
    for (size_t i = 0; m_key && i < delta->changed.size(); ++i) {
        if (const LockRecord& lock = delta->changed[i]; lock.key == *m_key)
            m_holds[lock.database].take(lock, QDateTime::currentMSecsSinceEpoch());
    }
    m_period.take(*delta);
    m_wasConnected = m_wasConnected || delta->status.link == LinkState::Ready;
    if (!m_wasConnected && delta->status.link == LinkState::Lost && !m_failure)
        m_failure = delta->status.error;
}

bool DiagnosisFeed::hasLock(const QByteArray& key) const
{
    bool isFound = false;
    m_period.locks().each([&](const SharedLock& lock) { isFound = isFound || lock->key == key; });
    return isFound;
}

void DiagnosisFeed::onProgress(const TraceReport& report)
{
    m_period.take(report);
    if (m_period.isSettled(true))
        m_deployment.stopTrace(TraceStop::None);
}

bool DiagnosisFeed::isReachable() const
{
    return std::ranges::any_of(m_period.locks().status().nodes, &NodeStatus::isAnswering);
}

QList<std::pair<QByteArray, NotedHold>> DiagnosisFeed::timeline(qint64 nowMs) const
{
    QList<std::pair<QByteArray, NotedHold>> timeline;
    const QByteArray key = m_key.value_or(QByteArray());
    for (auto database = m_holds.begin(); database != m_holds.end(); ++database) {
        const LockStory traced = m_period.trace() ? m_period.trace()->story : LockStory();
        for (const QList<NotedHold> holds = database->holds(nowMs, traced); const NotedHold& hold : holds)
            timeline.append({ key, hold });
    }
    std::ranges::stable_sort(timeline, {}, [](const auto& entry) { return entry.second.fromMs; });
    return timeline;
}

} // namespace lockscope
