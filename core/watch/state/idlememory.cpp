// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/idlememory.h"

namespace lockscope {

void IdleMemory::keep(const KeyReading& reading)
{
    constexpr qsizetype mostKept = 100'000;
    constexpr qsizetype shortestUniqueValue = 16; // successive holders may all write the same short value
    if (reading.idleSeconds <= 1 || reading.sample.value.size() < shortestUniqueValue || m_idleSince.size() >= mostKept)
        return;
    const size_t holder = qHashMulti(0, reading.sample.key, reading.sample.value);
    if (!m_idleSince.contains(holder))
        m_idleSince.insert(holder, reading.receivedAt - std::chrono::seconds(reading.idleSeconds));
}

qint64 IdleMemory::take(const KeyReading& reading)
{
    if (m_idleSince.isEmpty())
        return reading.idleSeconds;
    const auto kept = m_idleSince.constFind(qHashMulti(0, reading.sample.key, reading.sample.value));
    if (kept == m_idleSince.constEnd())
        return reading.idleSeconds;
    const qint64 seconds = std::chrono::duration_cast<std::chrono::seconds>(reading.receivedAt - *kept).count();
    m_idleSince.erase(kept);
    return std::max<qint64>(seconds, reading.idleSeconds);
}

} // namespace lockscope
