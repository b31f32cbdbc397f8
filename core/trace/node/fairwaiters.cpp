// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/node/fairwaiters.h"

#include "assessment/thresholds.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostFairWaiters = 10'000;
constexpr qsizetype mostCheckedFairWaiters = 100;

} // namespace

bool FairWaiters::add(const QByteArray& channel, quint64 keyId, qint64 nowUs)
{
    if (m_waiters.size() >= mostFairWaiters)
        return false;

    m_waiters.insert(channel, { keyId, nowUs });
    return true;
}

QByteArrayList FairWaiters::channelsToCheck(qint64 nowUs)
{
    QByteArrayList channels;
    for (auto waiter = m_waiters.begin(); waiter != m_waiters.end(); ++waiter) {
        // A reading that finds the lock gone does not tell since when.
        const TracedKey* key = m_keys.find(waiter->keyId);
        if (!key || key->trace.state() == TracedLock::State::Held)
            waiter->sinceUs = nowUs;
        else if (key->trace.state() == TracedLock::State::Free && channels.size() < mostCheckedFairWaiters)
            channels += waiter.key();
    }
    return channels;
}

void FairWaiters::applyReading(const QByteArray& channel, Reading reading, qint64 nowUs)
{
    const auto waiter = m_waiters.find(channel);
    if (waiter == m_waiters.end() || reading == Reading::Unsubscribed)
        return remove(channel);

    TracedKey* key = m_keys.find(waiter->keyId);
    if (!key || key->trace.state() != TracedLock::State::Free || reading == Reading::HeldElsewhere) {
        waiter->sinceUs = nowUs;
        return;
    }

    // In each handover, the lock is free until the next waiter has woken up.
    const qint64 freeUs = nowUs - std::max(waiter->sinceUs, key->trace.changedUs());
    if (freeUs >= threshold::lateWakeup.count() * traceMillisecond)
        key->trace.waits().noteSubscriberOfFreeKey(freeUs);
}

} // namespace lockscope
