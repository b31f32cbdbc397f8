// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/lockgrouper.h"

#include "assessment/holdidentity.h"
#include "families/lockrole.h"
#include "families/model/lockholders.h"
#include "families/model/ownerhints.h"

namespace lockscope {

ListGroup listGroupOf(const LockRecord& lock, ListGrouping grouping)
{
    using Kind = ListGroup::Kind;
    if (grouping == ListGrouping::LockGroup)
        return { Kind::Pattern, groupPatternOf(lock.key), lock.database };
    if (!lock.hasToken)
        return { Kind::UnknownHolder };
    if (lock.extras->holders && holderCountOf(lock) > 1)
        return { Kind::SeveralHolders };

    if (const QByteArray process = processKeyOf(lock.family, lock.token); !process.isEmpty())
        return { Kind::Holder, process };
    if (!lock.extras->owner.isEmpty())
        return { Kind::Holder, lock.extras->owner.toUtf8() };
    const bool namesHolder = tokenScopeOf(lock.token, lock.type, lock.family) == TokenScope::Holder;
    return namesHolder ? ListGroup { Kind::Holder, lock.token } : ListGroup { Kind::UnknownHolder };
}

bool isListedBefore(const ListGroup& one, const ListGroup& other)
{
    if (one.kind != other.kind)
        return one.kind < other.kind;
    if (const int order = one.name.compare(other.name, Qt::CaseInsensitive); order != 0)
        return order < 0;
    return one.name != other.name ? one.name < other.name : one.database < other.database;
}

quint16 LockGrouper::numberOf(const LockRecord& lock)
{
    const ListGroup group = listGroupOf(lock, m_grouping);
    const std::scoped_lock guard(m_mutex);
    if (const auto known = m_numbers.constFind(group); known != m_numbers.cend())
        return *known;
    if (m_groups.size() > mostGroups)
        return 0;

    m_groups += group;
    return *m_numbers.insert(group, quint16(m_groups.size() - 1));
}

ListGroup LockGrouper::group(quint16 number) const
{
    const std::scoped_lock guard(m_mutex);
    return m_groups.at(number);
}

bool LockGrouper::isFull() const
{
    const std::scoped_lock guard(m_mutex);
    return m_groups.size() > mostGroups;
}

bool LockGrouper::mayChangeGroup(const LockRecord& before, const LockRecord& after) const
{
    return m_grouping == ListGrouping::Holder
        && (before.token != after.token || before.hasToken != after.hasToken || before.family != after.family
            || before.extras->owner != after.extras->owner || before.extras->holders != after.extras->holders);
}

} // namespace lockscope
