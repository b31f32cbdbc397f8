// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitysearch.h"

#include "table/filtersyntax.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Plain words are also the name of a job, which the list finds in any spelling.
NameQuery nameInActivitySearch(const QString& text)
{
    const auto isWord = [](const FilterClause& clause) {
        const bool isPlain = !clause.isNegated && !clause.value.startsWith(u'-') && clause.error.isEmpty();
        return clause.field == FilterField::Text && isPlain;
    };
    const bool isPattern = text.contains(u'*') || text.contains(u'?');
    return !isPattern && std::ranges::all_of(parseFilterClauses(text), isWord) ? NameQuery(text.toUtf8()) : NameQuery();
}

} // namespace

ActivitySearch::ActivitySearch(const QString& text)
    : m_filter(LockFilter::parse(text))
    , m_typedGroup(groupPatternOf(text.trimmed().toUtf8()))
    , m_name(nameInActivitySearch(text))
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
    if (m_name.fit(group.hasOtherKeys ? group.place.second : group.firstKey) == NameFit::Words)
        return true;
    if (m_filter.dependsOnState() || m_filter.dependsOnTime())
        return false; // only a held lock can meet these conditions

    LockRecord named;
    named.key = group.hasOtherKeys ? group.place.second : group.firstKey;
    named.database = group.place.first;
    return m_filter.accepts(named, {});
}

} // namespace lockscope
