// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/recentreleases.h"

#include <algorithm>

namespace lockscope {

AuditQuery RecentReleases::beginUpdate(qint64 nowMs)
{
    const qint64 sinceMs = nowMs - keptMs;
    m_unused.removeIf([sinceMs](const auto& entry) { return entry.value().atMs < sinceMs; });
    std::erase_if(m_taken, [sinceMs](const Position& taken) { return taken.atMs < sinceMs; });
    if (m_start && m_start->atMs < sinceMs)
        m_start.reset();

    AuditQuery query;
    query.action = QString::fromLatin1(auditaction::forceRelease);
    query.sinceMs = sinceMs;
    query.afterId = m_start ? m_start->id - 1 : 0;
    return query;
}

bool RecentReleases::finishUpdate(const QList<AuditEntry>& entries)
{
    // A new log repeats the IDs of the old one.
    const bool isSameLog = !m_start
        || (!entries.isEmpty() && entries.first().id == m_start->id && entries.first().atMs == m_start->atMs);
    if (!isSameLog) {
        *this = {};
        return false;
    }

    const qint64 firstId = m_start ? m_start->id : 0;
    m_unused.removeIf([firstId](const auto& entry) { return entry.value().id >= firstId; });
    for (const AuditEntry& entry : entries) {
        if (!m_taken.contains({ entry.id, entry.atMs }))
            m_unused.insert(entry.key, entry);
    }

    const auto running = std::ranges::find_if(entries, &QString::isEmpty, &AuditEntry::outcome);
    if (!entries.isEmpty()) {
        const AuditEntry& start = running == entries.end() ? entries.last() : *running;
        m_start = Position { start.id, start.atMs };
    }
    return true;
}

std::optional<AuditEntry> RecentReleases::take(
    const QByteArray& key, const std::function<bool(const AuditEntry&)>& matches)
{
    for (auto found = m_unused.constFind(key); found != m_unused.cend() && found.key() == key; ++found) {
        if (!matches(*found))
            continue;

        AuditEntry entry = *found;
        m_unused.erase(found);
        m_taken.insert({ entry.id, entry.atMs });
        return entry;
    }
    return {};
}

} // namespace lockscope
