// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/listsections.h"

#include "assessment/holderidentity.h"
#include "assessment/suspicions.h"
#include "families/model/ownerhints.h"

#include <algorithm>

namespace lockscope {

namespace {

// These bound the time that the figures of one screen take.
constexpr qsizetype mostSummedLocks = 10'000;
constexpr qsizetype leastSummedLocksOfGroup = 100;
constexpr qsizetype mostAssessedLocksOfGroup = 500;
/// Each takes a search in every update, so more locks are revealed by listing their groups whole.
constexpr qsizetype mostRevealedLocks = 200;

} // namespace

/// Most groups have not changed, and each step of the search waits for memory.
qsizetype ListSections::endOfGroup(qsizetype first, qsizetype expectedRows) const
{
    const quint16 number = m_view.groupAt(first);
    const auto isInGroup = [&](qsizetype row) { return row < m_view.rowCount() && m_view.groupAt(row) == number; };
    qsizetype last = expectedRows > 1 && isInGroup(first + expectedRows - 1) ? first + expectedRows - 1 : first;
    qsizetype step = 1;
    while (isInGroup(last + step))
        step *= 2;

    for (step /= 2; step > 0; step /= 2)
        last += isInGroup(last + step) ? step : 0;
    return last + 1;
}

/// In the order of their numbers.
QList<ListSection> ListSections::heldSections() const
{
    const QHash<quint16, qsizetype> ghosts = m_view.ghostsByGroup();
    QList<ListSection> sections;
    sections.reserve(m_sections.size());
    for (qsizetype first = 0; first < m_view.rowCount(); first += sections.constLast().lockRows) {
        const quint16 number = m_view.groupAt(first);
        const qsizetype before = m_indexByNumber.value(number, -1);
        const qsizetype rows = endOfGroup(first, before < 0 ? 0 : m_sections.at(before).lockRows) - first;
        sections.append({ m_view.grouper()->group(number), number, first, rows, rows - ghosts.value(number) });
    }
    return sections;
}

void ListSections::addFreeSections(QList<ListSection>& sections) const
{
    QList<ListSection> free;
    for (auto recent = m_recent.all().cbegin(); recent != m_recent.all().cend(); ++recent) {
        if (!recent->staysWhileFree || m_pinned.contains(recent.key()))
            continue;

        const int number = m_view.numberOf(recent.key());
        if (number != 0 && !std::ranges::binary_search(std::as_const(sections), number, {}, &ListSection::number))
            free.append({ .group = recent.key(), .number = number });
    }
    sections += free;
}

void ListSections::findPlainSections(QList<ListSection>& sections)
{
    if (m_crowded.size() > 4 * LockGrouper::mostGroups)
        m_crowded.removeIf([this](const ListGroup& group) { return !m_expanded.contains(group); });

    for (ListSection& section : sections) {
        if (section.group.kind != ListGroup::Kind::Pattern || m_crowded.contains(section.group))
            continue;

        section.isPlain = section.held <= 1 && !m_recent.all().value(section.group).hasOtherKeys;
        if (!section.isPlain)
            m_crowded += section.group;
    }
}

/// The view's row of its first held lock, or of the most severe one if the order is by state. -1 if none is held.
qsizetype ListSections::leadingLockOf(const ListSection& section) const
{
    const bool isWorstLast = m_view.sort() == LockSort { LockColumn::State, Qt::AscendingOrder };
    for (qsizetype i = 0; i < section.lockRows; ++i) {
        const qsizetype row = section.firstLock + (isWorstLast ? section.lockRows - 1 - i : i);
        if (!m_view.isGhost(row))
            return row;
    }
    return -1;
}

const LockRecord* ListSections::worstOf(const ListSection& section) const
{
    const LockRecord* lock = m_view.recordAt(leadingLockOf(section));
    return lock && (isProbablyStuck(*lock) || lockProblem(*lock)) ? lock : nullptr;
}

ListSections::Precedence ListSections::precedenceOf(const ListSection& section) const
{
    const ListGroup& group = section.group;

    // The rank of a state has the severity and the prominence, so most locks need not be read.
    constexpr quint64 prominenceMask = 3;
    const qsizetype leading = leadingLockOf(section);
    const quint64 rank = leading < 0 ? 0 : m_view.rankAt(leading) >> stateProminenceBit;
    const LockRecord* worst = rank > prominenceMask ? worstOf(section) : nullptr;
    if (group.isHolder()) {
        // The holders of a deadlock are alive, but can never finish.
        const bool isDeadlocked = worst && lockProblem(*worst) == ProblemKind::Deadlock;
        return { isDeadlocked, group.state == Liveness::Gone, group.state == Liveness::Silent, section.held };
    }

    const bool hasProblem = worst != nullptr;
    const bool isWaitedFor = Prominence(rank & prominenceMask) == Prominence::WaitedFor;
    const RecentGroups::Standing recent = m_recent.all().value(group);
    return { m_problemRanks.value(group), hasProblem, isWaitedFor || recent.hadWaiters, recent.hasNote };
}

std::vector<ListSection*> ListSections::sorted(QList<ListSection>& sections) const
{
    std::vector<ListSection*> order;
    order.reserve(size_t(sections.size()));
    for (ListSection& section : sections)
        order.push_back(&section);
    std::ranges::sort(order, isListedBefore, &ListSection::group);

    const LockSort sort = m_view.sort();
    if (sort.column == LockColumn::Key) {
        if (sort.order == Qt::DescendingOrder)
            std::ranges::reverse(order);
    } else if (sort.column == LockColumn::State) {
        std::vector<Precedence> precedences;
        precedences.reserve(order.size());
        for (const ListSection& section : std::as_const(sections))
            precedences.push_back(precedenceOf(section));
        std::ranges::stable_sort(order, std::greater(),
            [&](const ListSection* section) { return precedences[size_t(section - sections.constData())]; });
    } else {
        // Any other column orders the groups like their first locks.
        const auto free
            = std::ranges::stable_partition(order, [](const ListSection* one) { return one->lockRows > 0; });
        const LockOrder locks(sort);
        std::stable_sort(order.begin(), free.begin(), [&](const ListSection* one, const ListSection* other) {
            return std::is_lt(
                locks.compareColumn(*m_view.recordAt(one->firstLock), *m_view.recordAt(other->firstLock)));
        });
    }
    return order;
}

void ListSections::findRevealedRows()
{
    m_revealedRows.clear();
    for (auto revealed = m_revealed.begin(); revealed != m_revealed.end();) {
        const qsizetype row = m_view.rowOf(revealed.key());
        if (row >= 0)
            m_revealedRows.insert(m_view.groupAt(row), row);
        revealed = row >= 0 ? std::next(revealed) : m_revealed.erase(revealed);
    }
}

/// Each group has one row, and the first groups get the remaining rows for their locks. What the user has expanded or
/// collapsed does not count, so that it changes no other group.
void ListSections::shareRoom(const std::vector<ListSection*>& order)
{
    // Groups come and go, and the last one with room must not fold and unfold with them.
    constexpr qsizetype marginToUnfold = 3;
    const QSet<ListGroup> hadRoom = std::exchange(m_withRoom, {});
    const bool wasShort = std::exchange(m_wasRoomShort, false);
    if (!m_room)
        return;

    qsizetype spare = *m_room - m_firstRow - std::ssize(order);
    for (ListSection* section : order) {
        if (section->isPlain || (spare > 0 && m_recent.all().value(section->group).startsFolded))
            continue;

        const qsizetype rows = std::clamp<qsizetype>(section->lockRows, 1, ListSection::notableLocks + 1);
        section->lacksRoom
            = spare < rows || (wasShort && spare < rows + marginToUnfold && !hadRoom.contains(section->group));
        if (section->lacksRoom) {
            m_wasRoomShort = true;
        } else {
            m_withRoom += section->group;
            spare -= rows;
        }
    }
}

bool ListSections::setRoom(qsizetype rows)
{
    m_wasRoomShort = m_wasRoomShort && m_room && rows <= *m_room;
    return std::exchange(m_room, rows) != rows;
}

void ListSections::update()
{
    const LockGrouper* grouper = m_view.grouper();
    m_isGrouped = grouper != nullptr;
    QList<ListSection> sections = grouper ? heldSections() : QList<ListSection>();
    m_sections.clear();
    m_indexByNumber.clear();
    m_indexByGroup.clear();
    m_figures.clear();
    m_rowCount = m_firstRow;
    if (!grouper)
        return;

    if (grouper->grouping() == ListGrouping::LockGroup && m_view.filter().isEmpty())
        addFreeSections(sections);
    findPlainSections(sections);
    findRevealedRows();

    const std::vector<ListSection*> order = sorted(sections);
    if (grouper->grouping() == ListGrouping::LockGroup)
        shareRoom(order);

    m_indexByNumber.reserve(sections.size());
    for (ListSection* section : order)
        append(std::move(*section));
}

/// Lists the held locks if there are at most `mostUnshortened`, and else the first `shortenedTo`.
void ListSections::pickLocks(ListSection& section, qsizetype mostUnshortened, qsizetype shortenedTo) const
{
    section.isWhole = false;
    const qsizetype end = section.firstLock + section.lockRows;
    for (qsizetype row = section.firstLock; row < end && section.picks.size() <= mostUnshortened; ++row) {
        if (!m_view.isGhost(row))
            section.picks.append(row);
    }
    const bool isShortened = section.picks.size() > mostUnshortened;
    if (isShortened)
        section.picks.resize(shortenedTo);

    for (auto [row, last] = m_revealedRows.equal_range(section.number); row != last; ++row) {
        if (*row >= section.firstLock && *row < end && !section.picks.contains(*row))
            section.picks.append(*row);
    }
    std::ranges::sort(section.picks);
    section.hasRest = isShortened && restOf(section) > 0;
}

void ListSections::chooseLocks(ListSection& section) const
{
    const RecentGroups::Standing recent = m_recent.all().value(section.group);
    if (section.isPlain) {
        section.isExpanded = !m_selected.contains(section.group) || m_revealedRows.contains(section.number);
        // An ended hold would be a second row, or would fade before the row of the free lock appears.
        if (section.held > 0 || recent.staysWhileFree)
            pickLocks(section, 1, 1);
        section.hasOwnRow = section.listedCount() == 0 || m_selected.contains(section.group);
        return;
    }

    const bool isFiltered = !m_view.filter().isEmpty();
    const bool isHolder = section.group.isHolder();
    const bool startsFolded = isHolder || recent.startsFolded || section.lacksRoom;
    section.isExpanded = m_expanded.value(section.group, isFiltered || !startsFolded);

    // One more lock takes no more room than the row that would stand for it.
    constexpr qsizetype mostUnshortened = ListSection::notableLocks + 1;
    const bool isLong = section.isExpanded && section.lockRows > mostUnshortened;
    if (isLong && !isFiltered && !isHolder && !m_whole.contains(section.group))
        pickLocks(section, mostUnshortened, ListSection::notableLocks);
}

void ListSections::append(ListSection section)
{
    chooseLocks(section);
    section.row = m_rowCount;
    m_rowCount = section.endRow();
    m_indexByNumber.insert(section.number, m_sections.size());
    m_sections += std::move(section);
}

QList<ListSection> ListSections::recount(const LockView::Pending& pending)
{
    QList<ListSection> missing;
    if (!m_isGrouped)
        return missing;

    for (auto growth = pending.growth.cbegin(); growth != pending.growth.cend(); ++growth) {
        if (!m_indexByNumber.contains(growth.key()) && *growth > 0)
            missing.append({ .group = m_view.grouper()->group(growth.key()), .number = growth.key(), .held = *growth });
    }

    const QHash<quint16, qsizetype> ghosts = m_view.ghostsByGroup();
    for (ListSection& section : m_sections) {
        const auto number = quint16(section.number);
        section.held = section.lockRows - ghosts.value(number) + pending.growth.value(number);
    }
    m_figures.clear();
    return missing;
}

void ListSections::setPinned(qsizetype row, QSet<ListGroup> pinnedGroups)
{
    m_firstRow = row;
    m_pinned = std::move(pinnedGroups);
}

void ListSections::setExpanded(const ListGroup& group, bool isExpanded)
{
    m_expanded.insert(group, isExpanded);
    if (isExpanded)
        return;

    m_whole.remove(group);
    m_revealed.removeIf([&group](const auto& revealed) { return revealed.value() == group; });
}

void ListSections::listAll(const ListGroup& group)
{
    m_expanded.insert(group, true);
    m_whole += group;
}

bool ListSections::reveal(const QList<LockId>& ids)
{
    QHash<LockId, ListGroup> hidden;
    for (const LockId& id : ids) {
        if (const qsizetype row = m_isGrouped ? m_view.rowOf(id) : -1; row >= 0 && rowOfLock(row) < 0)
            hidden.insert(id, m_view.grouper()->group(m_view.groupAt(row)));
    }

    const bool areFew = m_revealed.size() + hidden.size() <= mostRevealedLocks;
    for (auto lock = hidden.cbegin(); lock != hidden.cend(); ++lock) {
        const bool isPlain = m_sections.at(m_indexByNumber.value(m_view.groupAt(m_view.rowOf(lock.key())))).isPlain;
        if (!isPlain)
            m_expanded.insert(*lock, true);
        if (areFew || isPlain)
            m_revealed.insert(lock.key(), *lock);
        else
            m_whole += *lock;
    }
    return !hidden.isEmpty();
}

void ListSections::forgetExpansions()
{
    m_expanded.clear();
    m_whole.clear();
    m_wasRoomShort = false;
    m_revealed.clear();
}

qsizetype ListSections::heldCount() const
{
    qsizetype held = 0;
    for (const ListSection& section : m_sections)
        held += section.held;
    return held;
}

const ListSection* ListSections::sectionAt(qsizetype row) const
{
    if (!m_isGrouped || row < m_firstRow || row >= m_rowCount)
        return nullptr;
    return &*std::prev(std::ranges::upper_bound(m_sections, row, {}, &ListSection::row));
}

const ListSection* ListSections::sectionOf(const ListGroup& group) const
{
    // Every selected group is looked up after each update.
    for (qsizetype index = m_indexByGroup.size(); index < m_sections.size(); ++index)
        m_indexByGroup.insert(m_sections.at(index).group, index);

    const qsizetype index = m_indexByGroup.value(group, -1);
    return index < 0 ? nullptr : &m_sections.at(index);
}

qsizetype ListSections::lockAt(qsizetype row) const
{
    if (!m_isGrouped)
        return row >= m_firstRow && row < rowCount() ? row - m_firstRow : -1;

    const ListSection* section = sectionAt(row);
    const qsizetype index = section ? row - section->firstLockRow() : -1;
    if (index < 0 || index >= section->listedCount())
        return -1;
    return section->isWhole ? section->firstLock + index : section->picks.at(index);
}

qsizetype ListSections::rowOfLock(qsizetype lockRow) const
{
    if (lockRow < 0)
        return -1;
    if (!m_isGrouped)
        return m_firstRow + lockRow;

    const ListSection& section = m_sections.at(m_indexByNumber.value(m_view.groupAt(lockRow)));
    const qsizetype index = section.isWhole ? lockRow - section.firstLock : section.picks.indexOf(lockRow);
    return section.isExpanded && index >= 0 ? section.firstLockRow() + index : -1;
}

QList<SharedLock> ListSections::firstLocksOf(const ListSection& section, qsizetype most) const
{
    const std::shared_ptr<const LockRows> rows = m_view.rows();
    QList<SharedLock> locks;
    for (qsizetype i = 0; i < section.lockRows && locks.size() < most; ++i) {
        if (const LockRecord* shown = m_view.recordAt(section.firstLock + i); shown && rows->find(shown->id))
            locks += rows->shared(shown->id.slot);
    }
    return locks;
}

const GroupFigures& ListSections::figuresOf(const ListSection& section) const
{
    if (const auto known = m_figures.constFind(section.number); known != m_figures.cend())
        return *known;

    const qsizetype mostLocks = m_view.rowCount() <= mostSummedLocks
        ? mostSummedLocks
        : std::max(mostSummedLocks / std::max<qsizetype>(m_sections.size(), 1), leastSummedLocksOfGroup);
    const std::shared_ptr<const LockRows> rows = m_view.rows();
    std::vector<const SharedLock*> locks;
    for (qsizetype i = 0; i < std::min(section.lockRows, mostLocks); ++i) {
        if (const LockRecord* shown = m_view.recordAt(section.firstLock + i); shown && rows->find(shown->id))
            locks.push_back(&rows->shared(shown->id.slot));
    }

    GroupFigures figures = groupFiguresOf(locks);
    figures.isSample = section.lockRows > mostLocks;
    const LockRecord* worst
        = figures.isSample || section.lockRows > mostAssessedLocksOfGroup ? nullptr : worstOf(section);
    if (const std::optional<ProblemKind> problem = worst ? lockProblem(*worst) : std::nullopt) {
        figures.likeWorst = std::ranges::count_if(
            locks, [&problem](const SharedLock* lock) { return lockProblem(**lock) == problem; });
    }
    return *m_figures.insert(section.number, figures);
}

qsizetype ListSections::restOf(const ListSection& section) const
{
    const auto listed = std::ranges::count_if(section.picks, [this](qsizetype row) { return !m_view.isGhost(row); });
    return std::max<qsizetype>(section.held - listed, 0);
}

std::pair<Liveness, HolderRows::Row> ListSections::holderOf(const ListSection& section) const
{
    const LockRecord* lock = m_view.recordAt(leadingLockOf(section));
    const ListGroup present = lock && m_view.grouper() ? m_view.grouper()->groupOf(*lock) : section.group;
    const bool isSameHolder = present.name == section.group.name;
    const ListGroup& group = isSameHolder ? present : section.group;
    if (const HolderRows* assessed = m_view.holderRows(); assessed && assessed->rows.contains(group))
        return { group.state, assessed->rows.value(group) };

    const QString name = lock && isSameHolder ? holderIdentityOf(*lock).name : QString();
    const QByteArray key = group.name.mid(group.name.startsWith(processKeyPrefix) ? processKeyPrefix.size() : 0);
    return { Liveness::Unknown, { name.isEmpty() ? QString::fromUtf8(key) : name } };
}

} // namespace lockscope
