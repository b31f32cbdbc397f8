// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/listsections.h"

#include "assessment/assessmenttext.h"
#include "base/lookup.h"
#include "families/model/ownerhints.h"
#include "locks/evidence/processname.h"

#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

/// Bounds the time that one update spends on the locks of all holders.
constexpr qsizetype mostDescribedHolderLocks = 2000;
constexpr qsizetype mostSummedLocks = 10'000;

QString tracedProcessName(const ListGroup& group, const LockRecord& lock)
{
    constexpr qsizetype shownIdLength = 8;
    const QString id = QString::fromUtf8(group.name.mid(processKeyPrefix.size()));
    const bool namesHost = id.contains(u':');
    if (!group.name.startsWith(processKeyPrefix) || namesHost)
        return {};
    if (!lock.extras->tracedHost.isEmpty())
        return placedProcessName(lock.extras->tracedHost, id.left(shownIdLength));

    const HoldEvidence* evidence = lock.extras->evidence.get();
    const bool isTraced = evidence && !evidence->holders.isEmpty();
    return isTraced ? tracedOwnerText(evidence->holders.first(), id.left(shownIdLength), ClientDetail::Process)
                    : QString();
}

} // namespace

qsizetype ListSections::endOfGroup(qsizetype first) const
{
    const quint16 number = m_view.groupAt(first);
    const auto isInGroup = [&](qsizetype row) { return row < m_view.rowCount() && m_view.groupAt(row) == number; };
    qsizetype step = 1;
    while (isInGroup(first + step))
        step *= 2;

    qsizetype last = first;
    for (step /= 2; step > 0; step /= 2)
        last += isInGroup(last + step) ? step : 0;
    return last + 1;
}

int ListSections::problemRankOf(const ListSection& section) const
{
    if (section.group.kind == ListGroup::Kind::Pattern)
        return m_problemRanks.value(section.group);
    return section.worst && m_view.sort().column == LockColumn::State ? lockSeverity(*section.worst) : 0;
}

void ListSections::describeGroups(QList<ListSection>& sections) const
{
    const std::shared_ptr<const LockRows> rows = m_view.rows();
    const qsizetype mostLocks = m_view.rowCount() <= mostSummedLocks
        ? m_view.rowCount()
        : std::max<qsizetype>(mostSummedLocks / std::max<qsizetype>(sections.size(), 1), 1);

    std::vector<const SharedLock*> locks;
    for (ListSection& section : sections) {
        locks.clear();
        for (qsizetype i = 0; i < std::min(section.lockRows, mostLocks); ++i) {
            if (const LockId id = m_view.recordAt(section.firstLock + i)->id; rows->find(id))
                locks.push_back(&rows->shared(id.slot));
        }
        section.figures = groupFiguresOf(locks);
        section.figures.isSample = section.lockRows > mostLocks;
    }
    describeHolders(sections);
}

// Problems are not reported by holder, so they are read from the locks. In the default order, the worst come first.
void ListSections::describeHolders(QList<ListSection>& sections) const
{
    if (m_view.grouper()->grouping() != ListGrouping::Holder || sections.isEmpty())
        return;

    const qsizetype mostLocks = m_view.rowCount() <= mostDescribedHolderLocks
        ? m_view.rowCount()
        : std::max<qsizetype>(mostDescribedHolderLocks / sections.size(), 1);
    for (ListSection& section : sections) {
        section.worst = {};
        section.tracedName.clear();
        int worstScore = -1;
        for (qsizetype i = 0; i < std::min(section.lockRows, mostLocks); ++i) {
            const LockRecord& lock = *m_view.recordAt(section.firstLock + i);
            const bool isNotable = lock.extras->evidence || !lock.extras->tracedHost.isEmpty() || isProbablyStuck(lock);
            // While the rows are held still, a lock that has changed hands remains below its former holder.
            if (!isNotable || listGroupOf(lock, ListGrouping::Holder) != section.group)
                continue;

            if (section.tracedName.isEmpty())
                section.tracedName = tracedProcessName(section.group, lock);
            const bool hasProblem
                = !m_view.isGhost(section.firstLock + i) && (isProbablyStuck(lock) || lockProblem(lock));
            if (const int score = hasProblem ? stuckScore(lock) : -1; score > worstScore) {
                worstScore = score;
                section.worst = lock;
            }
        }
    }
}

void ListSections::sort(QList<ListSection>& sections) const
{
    std::ranges::sort(sections, isListedBefore, [](const ListSection& section) {
        ListGroup shown = section.group;
        if (!section.tracedName.isEmpty())
            shown.name.insert(processKeyPrefix.size(), section.tracedName.toUtf8());
        return shown;
    });

    const LockColumn nameColumn
        = m_view.grouper()->grouping() == ListGrouping::Holder ? LockColumn::Owner : LockColumn::Key;
    if (m_view.sort().column == nameColumn) {
        if (m_view.sort().order == Qt::DescendingOrder)
            std::ranges::reverse(sections);
        return;
    }

    const auto rankOf = [this](const ListSection& section) { return problemRankOf(section); };
    const auto healthy = std::stable_partition(
        sections.begin(), sections.end(), [&rankOf](const ListSection& section) { return rankOf(section) > 0; });
    std::stable_sort(sections.begin(), healthy,
        [&rankOf](const ListSection& one, const ListSection& other) { return rankOf(one) > rankOf(other); });
}

void ListSections::update()
{
    const LockGrouper* grouper = m_view.grouper();
    m_isGrouped = grouper != nullptr;
    m_sections.clear();
    m_indexByNumber.clear();
    m_rowCount = m_firstRow;
    if (!grouper)
        return;

    const QHash<quint16, qsizetype> ghosts = m_view.ghostsByGroup();
    QList<ListSection> sections;
    for (qsizetype first = 0; first < m_view.rowCount(); first += sections.constLast().lockRows) {
        const quint16 number = m_view.groupAt(first);
        const qsizetype rows = endOfGroup(first) - first;
        sections.append({ grouper->group(number), number, first, rows, rows - ghosts.value(number) });
    }

    if (m_crowded.size() > 4 * LockGrouper::mostGroups)
        m_crowded.removeIf([this](const ListGroup& group) { return !m_expanded.contains(group); });
    for (ListSection& section : sections) {
        if (section.held > 1)
            m_crowded += section.group;
        section.isPlain = !m_crowded.contains(section.group);
    }

    describeGroups(sections);
    sort(sections);
    for (ListSection& section : sections)
        append(std::move(section));
}

void ListSections::append(ListSection section)
{
    section.isExpanded = section.isPlain || m_expanded.value(section.group, !m_view.filter().isEmpty());
    section.row = m_rowCount;
    m_rowCount = section.firstLockRow() + (section.isExpanded ? section.lockRows : 0);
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
    describeGroups(m_sections);
    return missing;
}

const ListSection* ListSections::sectionAt(qsizetype row) const
{
    if (!m_isGrouped || row < m_firstRow || row >= m_rowCount)
        return nullptr;
    return &*std::prev(std::ranges::upper_bound(m_sections, row, {}, &ListSection::row));
}

const ListSection* ListSections::sectionOf(const ListGroup& group) const
{
    return findBy(m_sections, group, &ListSection::group);
}

qsizetype ListSections::lockAt(qsizetype row) const
{
    if (!m_isGrouped)
        return row >= m_firstRow && row < rowCount() ? row - m_firstRow : -1;
    const ListSection* section = sectionAt(row);
    return section && row >= section->firstLockRow() ? section->firstLock + row - section->firstLockRow() : -1;
}

qsizetype ListSections::rowOfLock(qsizetype lockRow) const
{
    if (lockRow < 0)
        return -1;
    if (!m_isGrouped)
        return m_firstRow + lockRow;
    const ListSection& section = m_sections.at(m_indexByNumber.value(m_view.groupAt(lockRow)));
    return section.isExpanded ? section.firstLockRow() + lockRow - section.firstLock : -1;
}

} // namespace lockscope
