// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/listening/keyeventbatch.h"

#include <array>

namespace lockscope {

namespace {

/// `SET` with an expiry produces two events for its key.
constexpr size_t mostBatchedEvents = 2 * LockPrefetch::batchSize;
/// Keys can be a megabyte long. A larger buffer is freed after its batch.
constexpr qsizetype mostKeptKeyBytes = 16'384;

} // namespace

void KeyEventBatch::add(const KeyEvent& event)
{
    Q_ASSERT(!m_isDelivering);
    if (m_events.size() == mostBatchedEvents)
        deliver();
    if (!m_events.empty() && keyOf(m_events.back()) == event.key) {
        m_events.push_back({ event.database, event.verb, m_events.back().offset, event.key.size() });
        return;
    }
    if (m_keyCount == LockPrefetch::batchSize)
        deliver();
    m_events.push_back({ event.database, event.verb, m_keys.size(), event.key.size() });
    m_keys.append(event.key);
    ++m_keyCount;
}

void KeyEventBatch::deliver()
{
    if (m_events.empty() || std::exchange(m_isDelivering, true))
        return;
    std::array<QByteArrayView, LockPrefetch::batchSize> keys {};
    size_t count = 0;
    for (const Stored& event : m_events) {
        if (count == 0 || keys[count - 1] != keyOf(event))
            keys[count++] = keyOf(event);
    }
    if (m_prefetch)
        m_prefetch(std::span(keys).first(count));
    for (const Stored& event : m_events)
        m_handler({ event.database, keyOf(event), event.verb });
    m_events.clear();
    m_keys.resize(0);
    if (m_keys.capacity() > mostKeptKeyBytes)
        m_keys.clear();
    m_keyCount = 0;
    m_isDelivering = false;
}

} // namespace lockscope
