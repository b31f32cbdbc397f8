// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/droppedchanges.h"

namespace lockscope {

void DroppedChanges::add(QByteArrayView key, Name name)
{
    ++m_total;
    m_droppedAt = m_clock.now();

    const size_t hash = qHash(key);
    if (const auto known = m_keys.find(hash); known != m_keys.end())
        known->mark = m_mark;
    else if (m_keys.size() < mostKeys)
        m_keys.insert(hash, { m_mark, name });
    else
        m_excessMark = m_mark;
}

void DroppedChanges::remove(QByteArrayView key)
{
    if (hasKeys() && m_keys.remove(qHash(key)) && !hasKeys())
        m_keys = {}; // frees the table
}

bool DroppedChanges::contains(QByteArrayView key) const { return m_keys.contains(qHash(key)); }

std::optional<DroppedChanges::Name> DroppedChanges::noteScanned(QByteArrayView key)
{
    const auto known = m_keys.find(qHash(key));
    if (known == m_keys.end())
        return {};

    known->mark = m_mark;
    return known->name;
}

void DroppedChanges::forgetBefore(Mark scan)
{
    m_keys.removeIf([scan](QHash<size_t, Entry>::iterator entry) { return entry->mark < scan; });
    if (!hasKeys())
        m_keys = {};
}

void DroppedChanges::forgetExcessBefore(Mark scan)
{
    if (m_excessMark && *m_excessMark < scan)
        m_excessMark.reset();
}

/// The status is sampled every second, so even a single dropped change reaches it, and thus a recording.
bool DroppedChanges::isDropping() const { return m_droppedAt && m_clock.now() - *m_droppedAt < 2s; }

} // namespace lockscope
