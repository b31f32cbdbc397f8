// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/facts/evictions.h"

#include "base/text/plural.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <numeric>

namespace lockscope {

namespace {

struct EvictionWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

} // namespace

void Evictions::take(const LockDelta& delta)
{
    for (const LockEvent& event : delta.events) {
        if (event.kind == LockEventKind::Evicted)
            ++m_locks;
        else if (event.loss == LossCause::Eviction)
            ++m_unclearEndings;
    }

    for (const NodeStatus& node : delta.status.nodes) {
        if (node.errors.evictedKeys >= 0)
            m_keys[node.name] = std::max(m_keys.value(node.name), node.errors.evictedWhileWatched);
    }
}

void Evictions::restart()
{
    m_earlierKeys = std::accumulate(m_keys.cbegin(), m_keys.cend(), qint64(0));
    m_locks = 0;
    m_unclearEndings = 0;
}

std::optional<qint64> Evictions::keys() const
{
    if (m_keys.isEmpty())
        return {};
    // The eviction of a lock can be announced before the counter is read again.
    return std::max(std::accumulate(m_keys.cbegin(), m_keys.cend(), -m_earlierKeys), m_locks);
}

QString Evictions::text() const
{
    const qint64 evicted = keys().value_or(m_locks);
    if (evicted == 0)
        return {};

    QStringList sentences { EvictionWords::tr(
                                "The server evicted %n keys during the diagnosis.", nullptr, pluralCount(evicted)),
        EvictionWords::tr("%n known locks vanished.", nullptr, pluralCount(m_locks)) };
    if (m_unclearEndings > 0) {
        sentences += EvictionWords::tr(
            "%n other holds ended by a release or an eviction.", nullptr, pluralCount(m_unclearEndings));
    }
    return sentences.join(u' ');
}

} // namespace lockscope
