// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/lockoutline.h"
#include <QSet>

namespace lockscope {

namespace {

/// The keys of a problem have one cause, so a few of them identify it and find its groups.
constexpr qsizetype mostOutlinedKeys = 50;

QList<LockPlace> outlinedKeysOf(const Problem& problem)
{
    QList<LockPlace> places;
    for (qsizetype i = 0; i < std::min(problem.keys.size(), mostOutlinedKeys); ++i)
        places += LockPlace(problem.database, problem.keys.at(i));
    return places.isEmpty() ? QList { LockPlace(-1, QByteArray::number(int(problem.rule))) } : places;
}

/// One update of a LockOutline.
class OutlineBuilder {
public:
    OutlineBuilder(const LockOutline::Reading& reading, const QList<OutlineRow>& previous)
        : m_reading(reading)
    {
        for (size_t i = 0; i < reading.groups.size(); ++i)
            m_groupIndexes.insert(reading.groups[i].place, qsizetype(i));
        for (const OutlineRow& row : previous) {
            for (const QList<LockPlace> keys = row.problem ? outlinedKeysOf(*row.problem) : QList<LockPlace>();
                 const LockPlace& key : keys)
                m_previousProblems[key] += &row;
        }
    }

    void addProblem(const Problem& problem, quint64& problemCount);
    void addLead(const GroupSummary& lead);
    [[nodiscard]] const QList<OutlineRow>& rows() const { return m_rows; }
    [[nodiscard]] const QHash<LockPlace, qint64>& standbys() const { return m_standbys; }

private:
    [[nodiscard]] const GroupTrend* groupAt(const LockPlace& place) const
    {
        const qsizetype index = m_groupIndexes.value(place, -1);
        return index < 0 ? nullptr : &m_reading.groups[size_t(index)];
    }
    [[nodiscard]] QByteArray inheritedId(const Problem& problem);

    const LockOutline::Reading& m_reading;
    QHash<LockPlace, qsizetype> m_groupIndexes;
    QHash<LockPlace, QList<const OutlineRow*>> m_previousProblems; // by key
    QSet<QByteArray> m_inherited;
    QHash<LockPlace, qint64> m_standbys;
    QSet<LockPlace> m_leads;
    QList<OutlineRow> m_rows;
};

// The id follows the locks, so that a selection never passes to a problem of other locks.
QByteArray OutlineBuilder::inheritedId(const Problem& problem)
{
    const OutlineRow* best = nullptr;
    for (const QList<LockPlace> keys = outlinedKeysOf(problem); const LockPlace& key : keys) {
        for (const QList<const OutlineRow*> rows = m_previousProblems.value(key); const OutlineRow* row : rows) {
            if (!m_inherited.contains(row->id) && (!best || row->problem->kind == problem.kind))
                best = row;
        }
    }
    return best ? *m_inherited.insert(best->id) : QByteArray();
}

void OutlineBuilder::addProblem(const Problem& problem, quint64& problemCount)
{
    QList<LockPlace> groups;
    for (qsizetype i = 0; i < std::min(problem.keys.size(), mostOutlinedKeys); ++i)
        groups += LockPlace(problem.database, groupPatternOf(problem.keys.at(i)));
    // A leader with standbys is a healthy group.
    if (isLeaderWithStandbys(problem) && std::ranges::all_of(groups, [this](const auto& at) { return groupAt(at); })) {
        for (const LockPlace& place : std::as_const(groups))
            m_standbys.insert(place, problem.waiters);
        return;
    }

    const LockPlace place = groups.value(0, { -1, {} });
    OutlineRow row { inheritedId(problem), place, m_groupIndexes.value(place, -1),
        std::make_shared<const Problem>(problem) };
    if (row.id.isEmpty())
        row.id = 'p' + QByteArray::number(++problemCount);
    for (const SharedLock& lock : problem.locks) {
        if (m_reading.locks.find(lock->id))
            row.locks += lock;
    }
    m_rows += row;
}

void OutlineBuilder::addLead(const GroupSummary& lead)
{
    const LockPlace place = lead.glob.isEmpty() ? LockPlace() : LockPlace(lead.database, lead.glob);
    if (remarkOf(m_reading.report, lead) || m_leads.contains(place))
        return;
    m_leads.insert(place);

    OutlineRow row { .id = 'u' + QByteArray::number(place.first) + ' ' + place.second,
        .place = place,
        .groupIndex = m_groupIndexes.value(place, -1),
        .lead = std::make_shared<const GroupSummary>(lead) };
    if (const GroupTrend* group = groupAt(place))
        row.locks = group->holds.oldest;
    row.locks.removeIf(
        [&](const SharedLock& lock) { return !lead.keys.contains(lock->key) || !m_reading.locks.find(lock->id); });
    m_rows += row;
}

} // namespace

const GroupTrend* OutlineRow::groupIn(const LockTrends& trends) const
{
    const GroupTrend* group
        = size_t(groupIndex) < trends.groups().size() ? &trends.groups()[size_t(groupIndex)] : nullptr;
    return group && group->place == place ? group : nullptr;
}

qsizetype suggestedReleaseCount(const Problem& problem)
{
    const qsizetype locks = problem.locks.empty() ? problem.keys.size() : qsizetype(problem.locks.size());
    if (problem.kind == ProblemKind::Deadlock && problem.isCurrent())
        return std::min<qsizetype>(locks, 1); // enough to break the cycle
    const bool helps
        = problem.isAboutCurrentHolds() && problem.severity != TraceSeverity::Info && !problem.verdict.holdsData;
    return helps ? locks : 0;
}

void LockOutline::update(const Reading& reading)
{
    OutlineBuilder builder(reading, m_rows);
    for (const Problem& problem : reading.report.problems)
        builder.addProblem(problem, m_problemCount);
    for (const GroupSummary& group : reading.report.groups) {
        if (group.result == GroupResult::Unverified && !group.lead.isRepresentedByAnother())
            builder.addLead(group);
    }
    m_rows = builder.rows();
    std::stable_partition(m_rows.begin(), m_rows.end(), [](const OutlineRow& row) { return row.isProblem(); });
    m_standbys = builder.standbys();
}

} // namespace lockscope
