// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/fewkeys.h"

#include "families/lockrole.h"

namespace lockscope {

bool FewKeys::admit(const QByteArray& key, const ExistsTest& exists)
{
    constexpr qsizetype mostGroups = 10'000; // more than any program has

    const QByteArray group = groupPatternOf(key);
    const bool isFull = m_few.size() + m_crowded.size() >= mostGroups;
    if (m_crowded.contains(group) || (isFull && !m_few.contains(group)))
        return false;

    QSet<QByteArray>& keys = m_few[group];
    keys.removeIf([&exists](const QByteArray& other) { return !exists(other); });
    keys.insert(key);
    if (keys.size() <= mostKeys)
        return true;

    keys.remove(key);
    m_outnumbered += m_few.take(group).values();
    m_crowded.insert(group);
    return false;
}

} // namespace lockscope
