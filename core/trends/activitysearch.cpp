// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitysearch.h"

namespace lockscope {

ActivitySearch::ActivitySearch(const QString& text)
    : m_filter(LockFilter::parse(text))
    , m_typedGroup(groupPatternOf(text.trimmed().toUtf8()))
{
}

void ActivitySearch::consider(const LockRecord& lock, SteadyTime now)
{
    if (m_matched.size() < LockAccount::mostGroups && m_filter.accepts(lock, now))
        m_matched.insert({ lock.database, groupPatternOf(lock.key) });
}

bool ActivitySearch::accepts(const ActivityGroup& group) const
{
    if (isEmpty() || m_matched.contains(group.place) || (group.hasOtherKeys && group.place.second == m_typedGroup))
        return true;
    if (m_filter.dependsOnState() || m_filter.dependsOnTime())
        return false; // only a held lock can meet these conditions

    LockRecord named;
    named.key = group.hasOtherKeys ? group.place.second : group.firstKey;
    named.database = group.place.first;
    return m_filter.accepts(named, {});
}

} // namespace lockscope
