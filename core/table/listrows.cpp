// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/listrows.h"

#include "base/lookup.h"
#include "families/model/ownerhints.h"
#include "locks/verdict.h"

#include <algorithm>

namespace lockscope {

bool ExtraRow::isAboutSame(const ExtraRow& other) const
{
    return kind == other.kind && match.key == other.match.key && match.database == other.match.database
        && (kind != Kind::Newcomer || lock.last.id == other.lock.last.id);
}

void ListRows::placePinned() { m_pinned.place(); }

void ListRows::update()
{
    QSet<ListGroup> pinnedGroups;
    for (qsizetype row = 0; m_view.grouper() && row < m_pinned.count(); ++row)
        pinnedGroups += listGroupOf(m_pinned.recordAt(row), ListGrouping::LockGroup);
    m_sections.setPinned(m_pinned.count(), std::move(pinnedGroups));
    m_sections.update();
    m_extras.removeIf([](const ExtraRow& row) { return row.kind == ExtraRow::Kind::Newcomer; });
    m_tenants.clear();
    m_pending = {};
}

void ListRows::clear()
{
    m_extras.clear();
    m_brief.clear();
    update();
}

bool ListRows::hasSameExtras(ExtraRow::Kind kind, const QList<ExtraRow>& rows) const
{
    QList<ExtraRow> shown = m_extras;
    shown.removeIf([kind](const ExtraRow& row) { return row.kind != kind; });
    return std::ranges::equal(shown, rows, &ExtraRow::isAboutSame);
}

void ListRows::setExtras(ExtraRow::Kind kind, const QList<ExtraRow>& rows)
{
    m_extras.removeIf([kind](const ExtraRow& row) { return row.kind == kind; });
    m_extras += rows;
}

QList<ExtraRow> ListRows::refreshExtras(ExtraRow::Kind kind, const QList<ExtraRow>& rows)
{
    QList<ExtraRow> missing = rows;
    for (ExtraRow& shown : m_extras) {
        if (shown.kind != kind)
            continue;
        const auto same = std::find_if(
            missing.cbegin(), missing.cend(), [&shown](const ExtraRow& row) { return row.isAboutSame(shown); });
        if (same != missing.cend())
            shown = missing.takeAt(same - missing.cbegin());
    }
    return missing;
}

bool ListRows::isMatch(qsizetype row) const
{
    const ExtraRow* extra = extraAt(row);
    return extra && extra->kind == ExtraRow::Kind::Match;
}

// A search that lists more locks than these needs no further results.
qsizetype ListRows::endOfFirstLocks() const
{
    constexpr qsizetype mostRows = 100;
    return std::min(count(), m_pinned.count() + mostRows);
}

QList<ExtraRow> ListRows::withoutListedKeys(QList<ExtraRow> matches) const
{
    for (qsizetype row = 0; row < endOfFirstLocks() && !matches.isEmpty(); ++row) {
        const LockRecord* lock = isMatch(row) ? nullptr : recordAt(row);
        const bool hasEnded = isGhost(row);
        // The row of an own hold never stands for the next holder.
        if (!lock || (hasEnded && m_pinned.contains(row)))
            continue;

        matches.removeIf([&](const ExtraRow& result) {
            const bool isOfKey = result.match.key == lock->key && result.match.database == lock->database;
            return isOfKey && !(hasEnded && result.match.isHeld);
        });
    }
    return matches;
}

QList<LockRecord> ListRows::firstListedLocks() const
{
    QList<LockRecord> locks;
    for (qsizetype row = 0; row < endOfFirstLocks(); ++row) {
        const bool passes = m_pinned.contains(row) ? m_pinned.matchesFilter(row) && m_pinned.watchedId(row).isValid()
                                                   : !isGhost(row) && !isMatch(row);
        if (const LockRecord* lock = recordAt(row); lock && passes)
            locks += *lock;
    }
    return locks;
}

qsizetype ListRows::firstResultRow() const
{
    qsizetype row = 0;
    while (m_pinned.contains(row) && !m_pinned.matchesFilter(row))
        ++row;
    const ListSection* group = groupAt(row);
    return group && group->listedCount() > 0 ? row + 1 : row;
}

QList<ListSection> ListRows::countWaiting(SteadyTime now)
{
    const auto refresh = [this, now](ExtraRow& row) {
        if (const LockRecord* lock = m_view.record(row.lock.last.id))
            row.lock = { *lock, LockEnd::Unknown, now };
    };
    std::ranges::for_each(m_extras, refresh);
    std::for_each(m_tenants.begin(), m_tenants.end(), refresh);

    m_pending = m_view.pending(now);
    return m_sections.recount(m_pending);
}

QList<LockView::Pending::Lock> ListRows::waitingLocks() const
{
    QSet<LockId> admitted;
    for (const ExtraRow& row : m_extras)
        admitted.insert(row.lock.last.id);
    for (const ExtraRow& row : m_tenants)
        admitted.insert(row.lock.last.id);

    QSet<int> collapsed;
    for (const ListSection& section : m_sections.sections()) {
        if (!section.isExpanded || section.hasRest || section.lockRows == 0)
            collapsed.insert(section.number);
    }

    QList<LockView::Pending::Lock> waiting;
    for (const LockView::Pending::Lock& lock : m_pending.entering) {
        if (!admitted.contains(lock.id) && !collapsed.contains(lock.group) && m_view.record(lock.id))
            waiting += lock;
    }
    std::ranges::reverse(waiting);
    return waiting;
}

qsizetype ListRows::waitingCount() const
{
    return m_pinned.waitingCount() + (m_pending.entering.empty() ? 0 : waitingLocks().size());
}

QList<ExtraRow> ListRows::admitWaiting(const Vacancies& vacancies, bool mayAppend, SteadyTime now)
{
    QList<LockView::Pending::Lock> waiting = waitingLocks();
    const auto newcomer = [this, now](LockId id) {
        return ExtraRow { .lock = { *m_view.record(id), LockEnd::Unknown, now } };
    };
    const auto fill = [&](qsizetype row, bool isSameKeyOnly) {
        const LockRecord* ended = isGhost(row) && !m_pinned.contains(row) && !briefAt(row) ? recordAt(row) : nullptr;
        const ListSection* section = m_sections.sectionAt(row);
        const auto fits = std::find_if(waiting.cbegin(), waiting.cend(), [&](const LockView::Pending::Lock& next) {
            const LockRecord* lock = m_view.record(next.id);
            return ended && (!section || section->number == next.group)
                && (!isSameKeyOnly || (lock->key == ended->key && lock->database == ended->database));
        });
        if (fits == waiting.cend())
            return;
        const qsizetype extra = row - m_sections.rowCount();
        (extra < 0 ? m_tenants[row] : m_extras[extra]) = newcomer(waiting.takeAt(fits - waiting.cbegin()).id);
    };

    for (const qsizetype row : vacancies.ended)
        fill(row, true);

    // The key of a search result would otherwise get a second row.
    for (ExtraRow& row : m_extras) {
        const auto isOfResult = [this, &row](const LockView::Pending::Lock& next) {
            const LockRecord* lock = m_view.record(next.id);
            return lock->key == row.match.key && lock->database == row.match.database;
        };
        const auto next = row.kind == ExtraRow::Kind::Match ? std::find_if(waiting.cbegin(), waiting.cend(), isOfResult)
                                                            : waiting.cend();
        if (next != waiting.cend())
            row = newcomer(waiting.takeAt(next - waiting.cbegin()).id);
    }
    if (!mayAppend)
        return {};

    for (const qsizetype row : vacancies.ended) {
        if (vacancies.free.contains(row))
            fill(row, false);
    }

    // Below the last group, a lock would seem to belong to that group.
    QList<ExtraRow> appended;
    const qsizetype room = m_sections.isGrouped() ? 0 : mostNewcomers - m_extras.size();
    for (qsizetype i = 0; i < std::min(waiting.size(), room); ++i)
        appended += newcomer(waiting.at(i).id);
    return appended;
}

bool ListRows::hasNewcomers() const
{
    return !m_tenants.isEmpty() || std::ranges::count(m_extras, ExtraRow::Kind::Newcomer, &ExtraRow::kind) > 0;
}

qsizetype ListRows::heldCount() const
{
    return m_view.rowCount() - m_view.ghostCount() + qsizetype(m_pending.entering.size()) + m_pinned.countedLocks();
}

const ExtraRow* ListRows::extraAt(qsizetype row) const
{
    if (const qsizetype extra = row - m_sections.rowCount(); extra >= 0)
        return extra < m_extras.size() ? &m_extras.at(extra) : nullptr;
    return findValue(m_tenants, row);
}

const LockRecord* ListRows::recordAt(qsizetype row) const
{
    if (m_pinned.contains(row))
        return &m_pinned.recordAt(row);
    if (const BriefRows::Row* sampled = briefAt(row))
        return &*sampled->hold;
    const ExtraRow* extra = extraAt(row);
    if (!extra)
        return m_view.recordAt(m_sections.lockAt(row));
    if (!extra->lock.last.id.isValid())
        return nullptr;
    const LockRecord* held = m_view.record(extra->lock.last.id);
    return held ? held : &extra->lock.last;
}

bool ListRows::isGhost(qsizetype row) const
{
    if (m_pinned.contains(row))
        return m_pinned.ending(row) != nullptr;
    if (const BriefRows::Row* sampled = briefAt(row))
        return !m_view.record(sampled->id);
    const ExtraRow* extra = extraAt(row);
    return extra ? extra->lock.last.id.isValid() && !m_view.record(extra->lock.last.id)
                 : m_view.isGhost(m_sections.lockAt(row));
}

const LockEnding* ListRows::ending(qsizetype row) const
{
    if (m_pinned.contains(row))
        return m_pinned.ending(row);
    if (const BriefRows::Row* sampled = briefAt(row))
        return sampled->ending.get();
    const ExtraRow* extra = extraAt(row);
    if (!extra)
        return m_view.ending(m_sections.lockAt(row));
    return isGhost(row) ? &extra->lock : nullptr;
}

RecentChange ListRows::cue(qsizetype row, SteadyTime now) const
{
    return extraAt(row) ? RecentChange() : m_view.cue(m_sections.lockAt(row), now);
}

const ListSection* ListRows::groupAt(qsizetype row) const
{
    const ListSection* section = m_sections.sectionAt(row);
    return section && section->row == row && section->hasOwnRow ? section : nullptr;
}

const ListSection* ListRows::restAt(qsizetype row) const
{
    const ListSection* section = m_sections.sectionAt(row);
    return section && section->hasRest && row == section->endRow() - 1 ? section : nullptr;
}

QList<SharedLock> ListRows::locksOf(const ListSection& section) const
{
    const std::shared_ptr<const LockRows> all = m_view.rows();
    QList<SharedLock> locks;
    // While the rows are held still, a lock that has changed hands remains below its former holder.
    const auto hasHolderOfRow = [&](const LockRecord& lock) {
        const ListGroup present = m_view.grouper()->groupOf(lock);
        const bool isSameProcess = present.name == section.group.name && present.name.startsWith(processKeyPrefix);
        return present == section.group || isSameProcess;
    };
    const auto add = [&](LockId id) {
        const LockRecord* lock = all->find(id);
        const bool isSeen = lock && (!isPossible(*lock) || rowOf(id) >= 0);
        if (isSeen && (!section.group.isHolder() || hasHolderOfRow(*lock)))
            locks += all->shared(id.slot);
    };
    for (qsizetype row = section.firstLock; row < section.firstLock + section.lockRows; ++row)
        add(m_view.recordAt(row)->id);
    for (const LockView::Pending::Lock& lock : m_pending.entering) {
        if (lock.group == section.number)
            add(lock.id);
    }
    return locks;
}

ListRows::Identity ListRows::identityAt(qsizetype row) const
{
    Identity identity;
    if (const LockRecord* lock = recordAt(row))
        identity.lock = lock->id;
    if (const ListSection* section = groupAt(row))
        identity.group = section->group;
    if (const ListSection* section = restAt(row))
        identity = { .group = section->group, .isRest = true };
    if (const ExtraRow* extra = extraAt(row))
        identity.extra = *extra;
    return identity;
}

qsizetype ListRows::rowOf(const Identity& identity) const
{
    if (const ListSection* section = identity.group ? m_sections.sectionOf(*identity.group) : nullptr) {
        if (identity.isRest)
            return section->hasRest ? section->endRow() - 1 : -1;
        return section->hasOwnRow ? section->row : -1;
    }
    if (const qsizetype row = rowOf(identity.lock); row >= 0 || !identity.extra)
        return row;
    const auto same
        = std::ranges::find_if(m_extras, [&identity](const ExtraRow& row) { return row.isAboutSame(*identity.extra); });
    return same == m_extras.end() ? -1 : m_sections.rowCount() + (same - m_extras.begin());
}

qsizetype ListRows::rowOf(LockId id) const
{
    if (!id.isValid())
        return -1;
    if (ownHoldOf(id) != 0)
        return m_pinned.rowOf(id);
    if (const qsizetype row = m_sections.rowOfLock(m_view.rowOf(id)); row >= 0)
        return m_tenants.contains(row) ? -1 : row;

    for (auto tenant = m_tenants.cbegin(); tenant != m_tenants.cend(); ++tenant) {
        if (tenant->lock.last.id == id)
            return tenant.key();
    }
    const auto extra = std::ranges::find_if(m_extras, [id](const ExtraRow& row) { return row.lock.last.id == id; });
    if (extra != m_extras.end())
        return m_sections.rowCount() + (extra - m_extras.begin());

    const qsizetype sampled = m_brief.indexOf(id);
    return sampled < 0 ? -1 : firstBriefRow() + sampled;
}

} // namespace lockscope
