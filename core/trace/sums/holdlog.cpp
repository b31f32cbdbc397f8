// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/sums/holdlog.h"

#include "trace/effects/tracepeer.h"

namespace lockscope {

void HoldLog::OfKey::add(const Entry& entry)
{
    constexpr qsizetype mostHoldsOfKey = 32'768;
    if (entries.size() < mostHoldsOfKey)
        entries.append(entry);
    else
        isComplete = false;
}

void HoldLog::add(const QByteArray& key, const OfKey& holds, const QHash<quint64, quint64>& ids, qsizetype& room)
{
    // A key of its own costs as much memory as this many holds.
    constexpr qsizetype keyWeight = 12;
    if (holds.entries.isEmpty())
        return;

    const bool fits = holds.entries.size() + keyWeight <= room;
    m_isComplete = m_isComplete && fits && holds.isComplete;
    if (fits) {
        room -= holds.entries.size() + keyWeight;
        m_keys.append({ key, holds.entries, ids, 0 });
    }
}

void HoldLog::merge(const HoldLog& other, qint64 clockOffsetMs)
{
    m_isComplete = m_isComplete && other.m_isComplete;
    for (const Key& key : other.m_keys)
        m_keys.emplace_back(key).clockOffsetMs += clockOffsetMs;
}

ClientHolds HoldLog::result(const QHash<quint64, TracedClient>& clients) const
{
    ClientHolds all;
    all.isComplete = m_isComplete;
    QHash<quint64, qint32> positions;
    for (auto client = clients.cbegin(); client != clients.cend(); ++client) {
        positions.insert(client.key(), qint32(all.clients.size()));
        all.clients.append(*client);
    }

    for (const Key& key : m_keys) {
        for (const Entry& entry : key.entries) {
            const qint32 client = positions.value(key.ids.value(entry.clientId), -1);
            if (client < 0) {
                all.isComplete = false;
                continue;
            }
            all.holds.append({ entry.sinceUs / traceMillisecond + key.clockOffsetMs, entry.lengthUs / traceMillisecond,
                qint32(all.keys.size()), client });
        }
        all.keys.append(key.key);
    }
    return all;
}

} // namespace lockscope
