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

/// `selected` is ascending.
bool SelectedHolds::isPartlySelected(const ListSection& section, const QList<int>& selected)
{
    const auto count = std::ranges::lower_bound(selected, int(section.endRow()))
        - std::ranges::lower_bound(selected, int(section.firstLockRow()));
    return count > 0 && count < section.endRow() - section.firstLockRow();
}

QList<SharedLock> SelectedHolds::unlistedLocksOf(const ListSection& section) const
{
    QSet<LockId> listed;
    for (qsizetype row = section.firstLockRow(); row < section.endRow(); ++row) {
        if (const LockRecord* lock = m_model.recordAt(int(row)))
            listed += lock->id;
    }

    QList<SharedLock> locks = m_model.rows().locksOf(section);
    locks.removeIf([&listed](const SharedLock& lock) { return listed.contains(lock->id); });
    return locks;
}

bool SelectedHolds::takeUserChoice()
{
    const QHash<LockId, SharedLock> locks = std::exchange(m_locks, {});
    const GroupHolds groups = std::exchange(m_groups, {});
    const GroupHolds rests = std::exchange(m_rests, {});
    const QSet<ListGroup> partlySelected = std::exchange(m_partlySelected, {});
    m_rowless = {};

    qsizetype count = 0;
    qsizetype countedUntil = 0; // the end of the latest group that stands for all its locks
    for (const QList<int> selected = rows(); const int row : selected) {
        if (const LockRecord* lock = m_model.recordAt(row)) {
            const SharedLock known = locks.value(lock->id);
            m_locks.insert(lock->id, known ? known : SharedLock(*lock));
            count += row < countedUntil ? 0 : 1;
        } else if (const ListSection* rest = m_model.rows().restAt(row)) {
            count += row < countedUntil ? 0 : m_model.rows().sections().restOf(*rest);
            if (count <= mostLocks)
                m_rests.insert(rest->group, rests.contains(rest->group) ? rests[rest->group] : unlistedLocksOf(*rest));
        } else if (const ListSection* section = m_model.rows().groupAt(row)) {
            const ListGroup& group = section->group;
            const bool wasPart = partlySelected.contains(group) && selected.size() > 1
                && (!section->isExpanded || !std::ranges::binary_search(selected, row + 1));
            if (wasPart || isPartlySelected(*section, selected)) {
                m_partlySelected += group;
            } else if (countedUntil = section->endRow(); (count += section->held) <= mostLocks) {
                m_groups.insert(group, groups.contains(group) ? groups[group] : m_model.rows().locksOf(*section));
            }
        }
    }

    // A part of the selected groups would be an arbitrary choice.
    if (count > mostLocks && m_locks.size() < count) {
        m_groups.clear();
        m_rests.clear();
        m_locks.clear();
    }
    return count <= mostLocks;
}

void SelectedHolds::followRows()
{
    if (m_locks.isEmpty() && m_groups.isEmpty() && m_rests.isEmpty())
        return;
    const QHash<LockId, SharedLock> locks = std::exchange(m_locks, {});
    const GroupHolds groups = std::exchange(m_groups, {});
    const GroupHolds rests = std::exchange(m_rests, {});

    for (const QList<int> selected = rows(); const int row : selected) {
        if (const ListSection* section = m_model.rows().groupAt(row); section && groups.contains(section->group))
            m_groups.insert(section->group, groups.value(section->group));
        if (const ListSection* section = m_model.rows().restAt(row); section && rests.contains(section->group))
            m_rests.insert(section->group, rests.value(section->group));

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
    if (const ListSection* section = m_model.rows().restAt(row))
        m_rests.remove(section->group);
}

void SelectedHolds::forgetAll()
{
    m_locks.clear();
    m_groups.clear();
    m_rests.clear();
    m_partlySelected.clear();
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
    QSet<LockId> added; // a lock can have its own row, and belong to a selected group
    const bool hasGroups = !m_groups.isEmpty() || !m_rests.isEmpty();
    const auto add = [&](LockId id, const SharedLock& hold) {
        const SharedLock latest = hold && !added.contains(id) ? latestOf(id, hold) : SharedLock();
        if (latest)
            holds += latest;
        if (latest && hasGroups)
            added += id;
    };
    for (const QList<int> selected = rows(); const int row : selected) {
        QList<SharedLock> locks;
        if (const LockRecord* lock = m_model.recordAt(row))
            add(lock->id, m_locks.value(lock->id));
        else if (const ListSection* section = m_model.rows().groupAt(row))
            locks = m_groups.value(section->group);
        else if (const ListSection* rest = m_model.rows().restAt(row))
            locks = m_rests.value(rest->group);

        for (const SharedLock& hold : std::as_const(locks))
            add(hold->id, m_locks.value(hold->id, hold));
    }
    return holds;
}

bool SelectedHolds::hasHeldLock() const
{
    const auto isHeld = [this](LockId id) { return m_model.record(id) != nullptr; };
    const auto hasHeld = [&isHeld](const QList<SharedLock>& locks) {
        return std::ranges::any_of(locks, [&isHeld](const SharedLock& lock) { return isHeld(lock->id); });
    };
    return std::any_of(m_locks.keyBegin(), m_locks.keyEnd(), isHeld)
        || std::any_of(m_groups.cbegin(), m_groups.cend(), hasHeld)
        || std::any_of(m_rests.cbegin(), m_rests.cend(), hasHeld);
}

} // namespace lockscope
