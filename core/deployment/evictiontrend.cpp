// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/evictiontrend.h"

#include <algorithm>
#include <utility>

namespace lockscope {

void EvictionTrend::take(const WatchStatus& status)
{
    qint64 keys = 0;
    qint64 earlierKeys = 0;
    for (const NodeStatus& node : status.nodes) {
        m_second = std::max(m_second, node.errors.uptimeSeconds);
        keys += node.errors.evictedWhileWatched;
        earlierKeys += std::max<qint64>(node.errors.evictedKeys - node.errors.evictedWhileWatched, 0);
    }
    m_earlierKeys = std::max(m_earlierKeys, earlierKeys);
    const bool hasEvicted = keys > m_keys;
    m_keys = std::max(m_keys, keys);

    // The watch opens connections, and sends commands that the server has to allocate statistics for, until it has
    // scanned.
    if (!m_wasScanned)
        noteConnection();
    m_wasScanned = m_wasScanned || status.completeness.complete;

    if (m_second <= m_connectedSecond)
        m_keysWhileConnecting = m_keys;
    else if (hasEvicted && std::exchange(m_lastEvictingSecond, m_second) != m_second)
        ++m_evictingSeconds;
}

void EvictionTrend::noteConnection()
{
    m_connectedSecond = m_second + 1;
    m_keysWhileConnecting = m_keys;
    m_evictingSeconds = 0;
}

bool EvictionTrend::isOnlyWhileConnecting() const
{
    // The commands at the end of a trace can evict once or twice more.
    constexpr qint64 steadySeconds = 3;
    const qint64 laterSeconds = std::max<qint64>(m_second - m_connectedSecond, 0);
    const bool isMostOfTheTime = 2 * m_evictingSeconds >= laterSeconds;

    // A short diagnosis has too few samples, so the server's past has to decide.
    const bool isSteady
        = m_evictingSeconds >= steadySeconds || (isMostOfTheTime && (m_evictingSeconds >= 2 || m_earlierKeys > m_keys));
    const bool isUnrelated = m_keysWhileConnecting == 0 && m_earlierKeys > 0;
    return m_keys > 0 && !isSteady && !isUnrelated;
}

} // namespace lockscope
