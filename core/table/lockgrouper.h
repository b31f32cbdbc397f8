// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/holdfacts.h"
#include "locks/lockrecord.h"

#include <QHash>

#include <memory>
#include <mutex>

namespace lockscope {

enum class ListGrouping : quint8 { None, LockGroup, Holder };

/// Names one group of the lock list. A value.
struct ListGroup {
    /// Groups are listed in this order, and then by name.
    enum class Kind : quint8 {
        Pattern, ///< `name` is groupPatternOf() its keys
        Holder, ///< `name` is HolderIdentity::key
        UnknownHolder, ///< the token is random or unreadable
        Others, ///< all groups beyond LockGrouper::mostGroups
    };

    Kind kind = Kind::Others;
    QByteArray name {};
    qint32 database = 0; ///< Pattern only
    // A holder has a row for each state, and for each time at which some of its locks stopped together.
    Liveness state = Liveness::Unknown;
    SteadyTime stoppedAt = unknownTime;

    [[nodiscard]] bool isHolder() const { return kind == Kind::Holder || kind == Kind::UnknownHolder; }

    friend bool operator==(const ListGroup&, const ListGroup&) = default;
    friend size_t qHash(const ListGroup& group, size_t seed = 0)
    {
        return qHashMulti(seed, quint8(group.kind), group.name, group.database, quint8(group.state));
    }
};

/// The rows that the release dialog would have for the locks of a list. A value.
struct HolderRows {
    struct Row {
        QString name {}; ///< empty if the holder is not identified
        QString evidence {}; ///< for its state; translated
    };
    struct Member {
        QByteArray token {}; ///< a later holder of the lock is no member
        ListGroup row {};
    };

    QHash<ListGroup, Row> rows {};
    QHash<LockId, Member> members {};
};

/// `grouping` must not be None. The state of a holder is unknown. Thread-safe.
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
    /// Divides the holders by their state. Locks that have a row keep it until LockView::setHolderRows() moves them.
    void setHolderRows(std::shared_ptr<const HolderRows> rows);
    [[nodiscard]] ListGroup groupOf(const LockRecord& lock) const;
    [[nodiscard]] quint16 numberOf(const LockRecord& lock) { return numberOf(groupOf(lock)); }
    [[nodiscard]] quint16 numberOf(const ListGroup& group); ///< 0, which is that of the others, if it is full
    [[nodiscard]] ListGroup group(quint16 number) const; ///< `number` comes from numberOf()
    /// Whether further groups are counted as ListGroup::Kind::Others.
    [[nodiscard]] bool isFull() const;
    /// A cheap test for two readings of one lock. If it is false, the group is the same.
    [[nodiscard]] bool mayChangeGroup(const LockRecord& before, const LockRecord& after) const;

private:
    const ListGrouping m_grouping;
    mutable std::mutex m_mutex;
    std::shared_ptr<const HolderRows> m_holderRows;
    QHash<ListGroup, quint16> m_numbers;
    QList<ListGroup> m_groups { ListGroup() }; // by number
};

} // namespace lockscope
