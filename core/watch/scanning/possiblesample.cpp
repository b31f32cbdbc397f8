// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/possiblesample.h"

#include "families/lockrole.h"

#include <algorithm>

namespace lockscope {

void PossibleSample::note(qint32 database, const KeyReading& reading)
{
    using namespace std::chrono_literals;
    const KeySample& sample = reading.sample;
    const SteadyTime deadline
        = sample.ttlMs < 0 ? noDeadline : reading.receivedAt + Milliseconds(std::min(sample.ttlMs, maximumTtlMs));
    const size_t value = qHashMulti(0, sample.value, sample.size);
    const auto known = std::ranges::find(m_entries, sample.key, [](const Entry& entry) { return entry.lock.key; });
    if (known != m_entries.end()) {
        const bool isRenewed = deadline - (reading.receivedAt - reading.sentAt) - 1s > known->lock.deadline;
        if (std::exchange(known->value, value) != value || isRenewed)
            known->lock.unchangedSince = reading.receivedAt;
        known->lock.deadline = deadline;
        return;
    }
    if (m_entries.size() >= mostKeys)
        return;
    const size_t group = qHash(groupPatternOf(sample.key));
    const SteadyTime since = reading.receivedAt - std::chrono::seconds(std::max(reading.idleSeconds, 0));
    if (std::ranges::count(std::as_const(m_entries), group, &Entry::group) < mostKeysOfGroup)
        m_entries.append({ { sample.key, database, since, deadline }, group, value });
}

void PossibleSample::forget(QByteArrayView key)
{
    m_entries.removeIf([key](const Entry& entry) { return QByteArrayView(entry.lock.key) == key; });
}

QList<PossibleLock> PossibleSample::list() const
{
    QList<PossibleLock> locks;
    for (const Entry& entry : m_entries)
        locks += entry.lock;
    return locks;
}

} // namespace lockscope
