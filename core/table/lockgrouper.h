// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QHash>

#include <mutex>

namespace lockscope {

enum class ListGrouping : quint8 { None, LockGroup, Holder };

/// Names one group of the lock list. A value.
struct ListGroup {
    /// Groups are listed in this order, and then by name.
    enum class Kind : quint8 {
        Pattern, ///< `name` is groupPatternOf() its keys
        Holder, ///< `name` is a result of processKeyOf(), or else the holder's name or constant token
        SeveralHolders,
        UnknownHolder, ///< the token is random or unreadable
        Others, ///< all groups beyond LockGrouper::mostGroups
    };

    Kind kind = Kind::Others;
    QByteArray name {};
    qint32 database = 0; ///< Pattern only

    friend bool operator==(const ListGroup&, const ListGroup&) = default;
    friend size_t qHash(const ListGroup& group, size_t seed = 0)
    {
        return qHashMulti(seed, quint8(group.kind), group.name, group.database);
    }
};

/// `grouping` must not be None. Thread-safe.
[[nodiscard]] ListGroup listGroupOf(const LockRecord& lock, ListGrouping grouping);
[[nodiscard]] bool isListedBefore(const ListGroup& one, const ListGroup& other);

/// Numbers the groups of one arrangement of the list, so that ordering rows by group compares no names. A group keeps
/// its number. Thread-safe.
class LockGrouper {
public:
    static constexpr qsizetype mostGroups = 4000;

    explicit LockGrouper(ListGrouping grouping)
        : m_grouping(grouping)
    {
    }

    [[nodiscard]] ListGrouping grouping() const { return m_grouping; }
    [[nodiscard]] quint16 numberOf(const LockRecord& lock);
    [[nodiscard]] ListGroup group(quint16 number) const; ///< `number` comes from numberOf()
    /// Whether further groups are counted as ListGroup::Kind::Others.
    [[nodiscard]] bool isFull() const;
    /// A cheap test for two readings of one lock. If it is false, the group is the same.
    [[nodiscard]] bool mayChangeGroup(const LockRecord& before, const LockRecord& after) const;

private:
    const ListGrouping m_grouping;
    mutable std::mutex m_mutex;
    QHash<ListGroup, quint16> m_numbers;
    QList<ListGroup> m_groups { ListGroup() }; // by number
};

} // namespace lockscope
