// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/lockoutline.h"

namespace lockscope {

namespace {

/// The keys of a problem have one cause, so a few of them identify it and find its groups.
constexpr qsizetype mostOutlinedKeys = 50;
/// A shorter hold lasts for at most two updates.
constexpr qint64 briefOutlinedHoldMs = 2000;

QByteArray outlineIdOf(char kind, const LockPlace& place)
{
    return kind + QByteArray::number(place.first) + ' ' + place.second;
}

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
            m_previous.insert(row.id, &row);
            for (const QList<LockPlace> keys = row.problem ? outlinedKeysOf(*row.problem) : QList<LockPlace>();
                 const LockPlace& key : keys)
                m_previousProblems[key] += &row;
        }
    }

    void addProblem(const Problem& problem, quint64& problemCount);
    void addLead(const GroupSummary& lead);
    void addGroups();
    [[nodiscard]] const QList<OutlineRow>& rows() const { return m_rows; }

private:
    [[nodiscard]] OutlineRow rowOf(OutlineRow::Kind kind, const LockPlace& place) const
    {
        return { kind, outlineIdOf(kind == OutlineRow::Kind::Lead ? 'u' : 'g', place), place,
            m_groupIndexes.value(place, -1) };
    }
    [[nodiscard]] const GroupTrend* groupAt(const LockPlace& place) const
    {
        const qsizetype index = m_groupIndexes.value(place, -1);
        return index < 0 ? nullptr : &m_reading.groups[size_t(index)];
    }
    [[nodiscard]] QByteArray inheritedId(const Problem& problem);
    [[nodiscard]] QList<SharedLock> unlistedLocksOf(const GroupTrend& group) const;
    /// The census also counts locks that have ended since, so a complete sample is more exact.
    [[nodiscard]] qint64 unlistedCountOf(const GroupTrend& group, const QList<SharedLock>& unlisted) const
    {
        const bool isComplete = group.holds.held <= group.holds.oldest.size();
        return isComplete ? unlisted.size() : group.holds.held - m_listedCounts.value(group.place);
    }
    void addGroup(const GroupTrend& group);
    void addWithLocks(OutlineRow row, QList<SharedLock> locks, qint64 total);
    [[nodiscard]] QList<OutlineRow> placedLocks(const QList<OutlineRow>& before, QList<SharedLock> locks) const;

    const LockOutline::Reading& m_reading;
    QHash<LockPlace, qsizetype> m_groupIndexes;
    QHash<QByteArray, const OutlineRow*> m_previous;
    QHash<LockPlace, QList<const OutlineRow*>> m_previousProblems; // by key
    QSet<QByteArray> m_inherited;
    QSet<LockPlace> m_listedKeys; // the held locks of problems
    QHash<LockPlace, qint64> m_listedCounts; // the same by group; every group with a problem has an entry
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

QList<SharedLock> OutlineBuilder::unlistedLocksOf(const GroupTrend& group) const
{
    QList<SharedLock> locks = group.holds.oldest;
    locks.removeIf([this](const SharedLock& lock) {
        return !m_reading.locks.find(lock->id) || m_listedKeys.contains({ lock->database, lock->key });
    });
    return locks;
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
    QList<SharedLock> locks;
    LockPlace place;
    for (const SharedLock& lock : problem.locks) {
        if (!m_reading.locks.find(lock->id))
            continue;
        if (locks.size() < mostOutlinedKeys)
            place = { lock->database, groupPatternOf(lock->key) };
        locks += lock;
        m_listedCounts[place] += m_listedKeys.contains({ lock->database, lock->key }) ? 0 : 1;
        m_listedKeys.insert({ lock->database, lock->key });
    }
    // A group of one key has no other row, so a hold that is not the problem itself belongs here too.
    for (const LockPlace& named : std::as_const(groups)) {
        m_listedCounts[named] += 0;
        const GroupTrend* group = groupAt(named);
        if (const SharedLock lock = group && !group->hasOtherKeys ? unlistedLocksOf(*group).value(0) : SharedLock()) {
            locks += lock;
            m_listedKeys.insert({ lock->database, lock->key });
        }
    }
    OutlineRow row = rowOf(OutlineRow::Kind::Problem, groups.value(0, { -1, {} }));
    row.id = inheritedId(problem);
    if (row.id.isEmpty())
        row.id = 'p' + QByteArray::number(++problemCount);
    row.problem = std::make_shared<const Problem>(problem);
    addWithLocks(row, locks, locks.size());
}

void OutlineBuilder::addLead(const GroupSummary& lead)
{
    const LockPlace place = lead.glob.isEmpty() ? LockPlace() : LockPlace(lead.database, lead.glob);
    if (remarkOf(m_reading.report, lead) || m_leads.contains(place))
        return;
    m_leads.insert(place);
    OutlineRow row = rowOf(OutlineRow::Kind::Lead, place);
    row.lead = std::make_shared<const GroupSummary>(lead);
    const GroupTrend* group = groupAt(place);
    QList<SharedLock> locks = group ? unlistedLocksOf(*group) : QList<SharedLock>();
    std::stable_partition(
        locks.begin(), locks.end(), [&lead](const SharedLock& lock) { return lead.keys.contains(lock->key); });
    addWithLocks(row, locks, group ? unlistedCountOf(*group, locks) : 0);
}

void OutlineBuilder::addGroups()
{
    std::vector<const GroupTrend*> groups;
    for (const GroupTrend& group : m_reading.groups) {
        if (!m_leads.contains(group.place))
            groups.push_back(&group);
    }
    std::ranges::sort(groups, [](const GroupTrend* one, const GroupTrend* other) {
        if (one->name().isEmpty() != other->name().isEmpty())
            return other->name().isEmpty();
        const int order = one->name().compare(other->name(), Qt::CaseInsensitive);
        return order != 0 ? order < 0 : one->place < other->place;
    });
    for (const GroupTrend* group : groups)
        addGroup(*group);
}

void OutlineBuilder::addGroup(const GroupTrend& group)
{
    OutlineRow row = rowOf(OutlineRow::Kind::Group, group.place);
    const QList<SharedLock> locks = unlistedLocksOf(group);
    const bool isOneKey = !group.hasOtherKeys && !group.name().isEmpty();
    row.count = std::max<qint64>(group.holds.held - m_listedCounts.value(group.place), locks.size());
    row.hasProblemRow = m_listedCounts.contains(group.place);
    // A busy group keeps its row between two healthy holds.
    if (row.hasProblemRow && (isOneKey || (row.count == 0 && group.activity.currentRate().value_or(0) <= 0)))
        return;
    if (m_standbys.contains(group.place))
        row.standbys = m_standbys.value(group.place);
    row.hasBriefHolds = group.usualHoldMs >= 0 && group.usualHoldMs < briefOutlinedHoldMs;
    if (!isOneKey)
        return addWithLocks(row, locks, unlistedCountOf(group, locks));
    row.lock = locks.value(0);
    m_rows += row;
}

// Each lock keeps its row, and a new lock takes over the row of one that has ended.
QList<OutlineRow> OutlineBuilder::placedLocks(const QList<OutlineRow>& before, QList<SharedLock> locks) const
{
    QList<OutlineRow> rows;
    QList<qsizetype> vacant;
    for (const OutlineRow& row : before) {
        if (!row.lock)
            continue;
        const auto isSame = [&row](const SharedLock& lock) { return lock->key == row.lock->key; };
        if (const auto same = std::find_if(locks.cbegin(), locks.cend(), isSame); same != locks.cend()) {
            rows += row;
            rows.last().lock = locks.takeAt(same - locks.cbegin());
            rows.last().neededAt = m_reading.now;
        } else if (!m_reading.locks.find(row.lock->id)) {
            if (row.id != m_reading.selectedId && m_reading.now - row.neededAt > LockOutline::vacantRowTime)
                continue;
            if (row.id != m_reading.selectedId)
                vacant += rows.size();
            rows += row;
        }
    }
    for (const SharedLock& lock : std::as_const(locks)) {
        const OutlineRow row { .kind = OutlineRow::Kind::Lock,
            .id = outlineIdOf('l', { lock->database, lock->key }),
            .lock = lock,
            .neededAt = m_reading.now };
        // The locks of one hash share their key.
        if (std::any_of(rows.cbegin(), rows.cend(), [&row](const OutlineRow& other) { return other.id == row.id; }))
            continue;
        if (!vacant.isEmpty())
            rows[vacant.takeFirst()] = row;
        else if (rows.size() < LockOutline::mostLockRows)
            rows += row;
        else
            break;
    }
    return rows;
}

void OutlineBuilder::addWithLocks(OutlineRow row, QList<SharedLock> locks, qint64 total)
{
    const OutlineRow* previous = m_previous.value(row.id);
    const QList<OutlineRow> before = previous ? previous->children : QList<OutlineRow>();
    row.children = placedLocks(before, std::move(locks));
    const qint64 more = total - std::ranges::count(std::as_const(row.children), m_reading.now, &OutlineRow::neededAt);
    const bool hadMore = !before.isEmpty() && before.last().kind == OutlineRow::Kind::More;
    const SteadyTime neededAt = more <= 0 && hadMore ? before.last().neededAt : m_reading.now;
    if (more > 0 || (hadMore && m_reading.now - neededAt <= LockOutline::vacantRowTime)) {
        row.children += OutlineRow { .kind = OutlineRow::Kind::More,
            .id = "more",
            .place = row.place,
            .problem = row.problem,
            .count = std::max<qint64>(more, 0),
            .neededAt = neededAt };
    }
    m_rows += row;
}

} // namespace

SharedLock OutlineRow::mainLock() const
{
    if (kind != Kind::Problem && kind != Kind::Lead)
        return lock;
    const auto latest = std::ranges::max_element(
        children, {}, [](const OutlineRow& child) { return child.lock ? child.neededAt : SteadyTime::min(); });
    return latest == children.end() ? SharedLock() : latest->lock;
}

const GroupTrend* OutlineRow::groupIn(const LockTrends& trends) const
{
    const GroupTrend* group
        = size_t(groupIndex) < trends.groups().size() ? &trends.groups()[size_t(groupIndex)] : nullptr;
    return group && group->place == place ? group : nullptr;
}

qsizetype suggestedReleaseCount(const Problem& problem)
{
    const qsizetype locks = problem.locks.empty() ? problem.keys.size() : qsizetype(problem.locks.size());
    if (problem.kind == ProblemKind::Deadlock)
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
        if (group.result == GroupResult::Unverified)
            builder.addLead(group);
    }
    builder.addGroups();
    m_rows = builder.rows();
}

const QSet<QByteArray>& LockOutline::fit(qsizetype spareRows)
{
    const QSet<QByteArray> before = std::exchange(m_fitting, {});
    const auto claimOf = [&before](const OutlineRow& row) {
        return row.problem ? 0 : (before.contains(row.id) ? 1 : 2) + (row.hasBriefHolds ? 2 : 0);
    };
    for (const int claim : { 0, 1, 2, 3, 4 }) {
        for (const OutlineRow& row : std::as_const(m_rows)) {
            if (!row.children.isEmpty() && row.children.size() <= spareRows && claimOf(row) == claim) {
                spareRows -= row.children.size();
                m_fitting.insert(row.id);
            }
        }
    }
    return m_fitting;
}

} // namespace lockscope
