// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/selectedholds.h"

#include "locktable/locktablemodel.h"

#include <QItemSelectionModel>

#include <algorithm>

namespace lockscope {

namespace {

/// An ended hold and its successor can both be selected. Null if no hold has the key of `lock`.
SharedLock latestHoldOfKey(const QHash<LockId, SharedLock>& holds, const LockRecord& lock)
{
    SharedLock latest;
    for (const SharedLock& hold : holds) {
        const bool isOfKey = hold->key == lock.key && hold->database == lock.database;
        if (isOfKey && (!latest || hold->firstSeen > latest->firstSeen))
            latest = hold;
    }
    return latest;
}

} // namespace

QList<int> SelectedHolds::rows() const
{
    QList<int> rows;
    for (const QItemSelection ranges = m_selection.selection(); const QItemSelectionRange& range : ranges) {
        for (int row = range.top(); row <= range.bottom(); ++row)
            rows += row;
    }
    std::ranges::sort(rows);
    rows.resize(std::unique(rows.begin(), rows.end()) - rows.begin());
    return rows;
}

bool SelectedHolds::takeUserChoice()
{
    const QHash<LockId, SharedLock> locks = std::exchange(m_locks, {});
    const QHash<ListGroup, QList<SharedLock>> groups = std::exchange(m_groups, {});
    m_rowless = {};

    qsizetype count = 0;
    for (const QList<int> selected = rows(); const int row : selected) {
        const ListSection* section = m_model.rows().groupAt(row);
        if (const LockRecord* lock = m_model.recordAt(row)) {
            const SharedLock known = locks.value(lock->id);
            m_locks.insert(lock->id, known ? known : SharedLock(*lock));
            ++count;
        } else if (section && !section->isExpanded && (count += section->held) <= mostLocks) {
            const auto known = groups.constFind(section->group);
            m_groups.insert(section->group, known != groups.cend() ? *known : m_model.rows().locksOf(*section));
        }
    }

    // A part of the selected groups would be an arbitrary choice.
    if (count > mostLocks && !std::exchange(m_groups, {}).isEmpty())
        m_locks.clear();
    return count <= mostLocks;
}

void SelectedHolds::followRows()
{
    if (m_locks.isEmpty() && m_groups.isEmpty())
        return;
    const QHash<LockId, SharedLock> locks = std::exchange(m_locks, {});
    const QHash<ListGroup, QList<SharedLock>> groups = std::exchange(m_groups, {});

    for (const QList<int> selected = rows(); const int row : selected) {
        const ListSection* section = m_model.rows().groupAt(row);
        if (section && !section->isExpanded && groups.contains(section->group))
            m_groups.insert(section->group, groups.value(section->group));

        const LockRecord* lock = m_model.recordAt(row);
        if (!lock)
            continue;
        // The next hold of the key may have taken the row.
        const SharedLock known = locks.value(lock->id);
        if (const SharedLock hold = known ? known : latestHoldOfKey(locks, *lock))
            m_locks.insert(lock->id, hold);
    }
    if (m_locks.isEmpty() && locks.size() == 1)
        m_rowless = *locks.cbegin();
}

void SelectedHolds::forget(int row)
{
    if (const LockRecord* lock = m_model.recordAt(row))
        m_locks.remove(lock->id);
    if (const ListSection* section = m_model.rows().groupAt(row))
        m_groups.remove(section->group);
}

void SelectedHolds::forgetAll()
{
    m_locks.clear();
    m_groups.clear();
    m_rowless = {};
}

void SelectedHolds::replace(LockId id, const SharedLock& hold)
{
    if (const auto known = m_locks.find(id); known != m_locks.end())
        *known = hold;
}

SharedLock SelectedHolds::holdOfKey(const LockRecord& lock) const
{
    const auto isOfKey
        = [&lock](const SharedLock& hold) { return hold && hold->key == lock.key && hold->database == lock.database; };
    const auto found = std::find_if(m_locks.cbegin(), m_locks.cend(), isOfKey);
    return found != m_locks.cend() ? *found : isOfKey(m_rowless) ? m_rowless : SharedLock();
}

/// The same hold with its current TTL and evidence; null if the lock is no longer held.
SharedLock SelectedHolds::latestOf(LockId id, const SharedLock& hold) const
{
    const LockRecord* now = m_model.record(id);
    if (!now)
        return {};
    if (ownHoldOf(id) != 0) // a pinned row never shows another hold
        return *now;

    const auto tokensOf = [](const LockRecord& lock) {
        QByteArrayList tokens { lock.token };
        for (size_t i = 0; lock.extras->holders && i < lock.extras->holders->size(); ++i)
            tokens += lock.extras->holders->at(i).token;
        return tokens;
    };
    const bool isSameHold
        = now->id == hold->id && now->firstSeen == hold->firstSeen && tokensOf(*now) == tokensOf(*hold);
    return isSameHold ? SharedLock(*now) : hold;
}

QList<SharedLock> SelectedHolds::holds() const
{
    QList<SharedLock> holds;
    const auto add = [&](LockId id, const SharedLock& hold) {
        if (const SharedLock latest = hold ? latestOf(id, hold) : SharedLock())
            holds += latest;
    };
    for (const QList<int> selected = rows(); const int row : selected) {
        if (const LockRecord* lock = m_model.recordAt(row))
            add(lock->id, m_locks.value(lock->id));
        const ListSection* section = m_model.rows().groupAt(row);
        for (const QList<SharedLock> locks = section ? m_groups.value(section->group) : QList<SharedLock>();
             const SharedLock& hold : locks) {
            if (!m_locks.contains(hold->id))
                add(hold->id, hold);
        }
    }
    return holds;
}

bool SelectedHolds::hasHeldLock() const
{
    const auto isHeld = [this](LockId id) { return m_model.record(id) != nullptr; };
    return std::any_of(m_locks.keyBegin(), m_locks.keyEnd(), isHeld)
        || std::any_of(m_groups.cbegin(), m_groups.cend(), [&isHeld](const QList<SharedLock>& locks) {
               return std::ranges::any_of(locks, [&isHeld](const SharedLock& lock) { return isHeld(lock->id); });
           });
}

} // namespace lockscope
