// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/lockgrouper.h"

#include "assessment/holderidentity.h"
#include "families/lockrole.h"
#include "families/model/ownerhints.h"

#include <tuple>

namespace lockscope {

ListGroup listGroupOf(const LockRecord& lock, ListGrouping grouping)
{
    using Kind = ListGroup::Kind;
    if (grouping == ListGrouping::LockGroup)
        return { Kind::Pattern, groupPatternOf(lock.key), lock.database };

    QByteArray holder = holderIdentityOf(lock).key;
    return { holder.isEmpty() ? Kind::UnknownHolder : Kind::Holder, std::move(holder) };
}

bool isListedBefore(const ListGroup& one, const ListGroup& other)
{
    if (one.kind != other.kind)
        return one.kind < other.kind;
    if (const int order = one.name.compare(other.name, Qt::CaseInsensitive); order != 0)
        return order < 0;
    if (one.name != other.name)
        return one.name < other.name;
    return std::tie(one.database, one.state, one.stoppedAt) < std::tie(other.database, other.state, other.stoppedAt);
}

void LockGrouper::setHolderRows(std::shared_ptr<const HolderRows> rows)
{
    const std::scoped_lock guard(m_mutex);
    m_holderRows = std::move(rows);
}

ListGroup LockGrouper::groupOf(const LockRecord& lock) const
{
    std::shared_ptr<const HolderRows> assessed;
    if (m_grouping == ListGrouping::Holder) {
        const std::scoped_lock guard(m_mutex);
        assessed = m_holderRows;
    }
    if (!assessed)
        return listGroupOf(lock, m_grouping);

    const auto member = assessed->members.constFind(lock.id);
    if (member != assessed->members.cend() && member->token == lock.token)
        return member->row;

    // A process that its tokens name is alive if any of its locks is. Nothing else can be said about a new lock.
    const ListGroup unknown = listGroupOf(lock, m_grouping);
    const ListGroup alive { .kind = unknown.kind, .name = unknown.name, .state = Liveness::Alive };
    return unknown.name.startsWith(processKeyPrefix) && assessed->rows.contains(alive) ? alive : unknown;
}

quint16 LockGrouper::numberOf(const ListGroup& group)
{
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
