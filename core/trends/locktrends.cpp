// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/locktrends.h"

#include <QSet>

namespace lockscope {

namespace {

/// After a longer time without a sample, as when the computer slept, the time of the acquisitions is unknown.
constexpr qint64 longestSampleGap = 5;
/// The keys of a problem have one cause, so a few of them find its groups.
constexpr qsizetype mostGroupedProblemKeys = 50;

qsizetype trendSpanFor(qsizetype seconds)
{
    for (const qsizetype span : { 60, 120, 180, 300, 420, 600, 900, 1800, 3600 }) {
        if (seconds <= span)
            return span;
    }
    return RecordedTrends::mostSeconds;
}

/// The report lags behind a role that has just been declared or observed.
bool isOutdatedByRole(const Problem& problem, LockRole role, SteadyTime now)
{
    if (role == LockRole::Mutex || problem.kind != ProblemKind::Blocking || problem.severity == TraceSeverity::Info
        || problem.locks.empty())
        return false;
    const LockRecord& lock = *problem.locks.front();
    return isLongHoldNormal(lock, now) || (role == LockRole::Throttle && lock.hasDeadline() && problem.waiters < 0);
}

void addKeyToTrend(GroupTrend& group, const QByteArray& key, FamilyId family)
{
    group.hasOtherKeys = group.hasOtherKeys || (!group.firstKey.isEmpty() && group.firstKey != key);
    if (!group.firstKey.isEmpty())
        return;
    group.firstKey = key;
    const KnownRole known = knownRoleOf(key, family);
    group.role = known.role;
    group.isDeclared = known.source == RoleSource::Declared;
    group.usualHoldMs = known.usualHold.count() > 0 ? known.usualHold.count() : -1;
}

} // namespace

QHash<LockPlace, LockTrends::Current> LockTrends::read(const TrendReading& reading)
{
    QHash<LockPlace, Current> current;
    const LockAccount& account = reading.account;
    for (const QList<GroupSummary> all = account.groups({}, nullptr, reading.now); const GroupSummary& summary : all) {
        const auto named = account.totals().constFind({ summary.database, summary.glob });
        const LockAccount::Totals* totals = named != account.totals().cend() ? &*named : nullptr;
        const QByteArray& key = totals ? totals->firstKey : summary.pattern;
        const FamilyId family = totals ? totals->family : FamilyId::None;
        // A new declaration can join groups that were counted separately.
        Current& one
            = current[summary.pattern.isEmpty() ? LockPlace() : LockPlace(summary.database, groupPatternOf(key))];
        addKeyToTrend(one.group, key, family);
        one.group.hasOtherKeys = one.group.hasOtherKeys || (totals && totals->hasOtherKeys);
        one.group.role = summary.role;
        one.group.usualHoldMs = summary.holdP50Ms >= 0 ? summary.holdP50Ms : one.group.usualHoldMs;
        const ActivitySums sums = totals ? ActivitySums::of(*totals) : ActivitySums();
        one.sums.add(sums.since(std::exchange(m_counted[{ summary.database, key }], sums)));
    }
    for (auto holds = reading.holds.cbegin(); holds != reading.holds.cend(); ++holds) {
        GroupTrend& group = current[holds.key()].group;
        addKeyToTrend(group, holds->firstKey, holds->family);
        group.hasOtherKeys = group.hasOtherKeys || holds->held > 1;
        group.holds = *holds;
        if (holds->hasLeader && knownRoleOf(holds->firstKey, holds->family).source == RoleSource::Observed)
            group.role = LockRole::Leader;
    }
    for (auto recorded = m_recorded.groups.cbegin(); recorded != m_recorded.groups.cend(); ++recorded) {
        // A group may have been declared since the recording was read.
        if (!recorded.key().second.isEmpty() && groupPatternOf(recorded->firstKey) != recorded.key().second)
            continue;
        GroupTrend& group = current[recorded.key()].group;
        addKeyToTrend(group, recorded->firstKey, FamilyId::None);
        group.hasOtherKeys = group.hasOtherKeys || recorded->hasOtherKeys;
    }
    for (const Problem& problem : reading.report.problems) {
        const Urgency urgency = isLeaderWithStandbys(problem) ? Urgency::None : urgencyOf(problem);
        for (const QByteArray& key : problem.keys.mid(0, mostGroupedProblemKeys)) {
            const auto found = current.find({ problem.database, groupPatternOf(key) });
            if (found != current.end() && urgency > found->group.urgency
                && !isOutdatedByRole(problem, found->group.role, reading.now)) {
                found->group.urgency = urgency;
                found->group.problem = problem.kind;
            }
        }
    }
    return current;
}

void LockTrends::placeGroups(const QHash<LockPlace, Current>& current)
{
    for (const GroupTrend& group : m_groups) {
        if (!current.contains(group.place))
            std::ranges::for_each(m_logs, [&group](ActivityLog& log) { log.remove(group.place); });
    }
    std::erase_if(m_groups, [&current](const GroupTrend& group) { return !current.contains(group.place); });
    if (qsizetype(m_groups.size()) == current.size())
        return;
    QSet<LockPlace> placed;
    for (const GroupTrend& group : m_groups)
        placed.insert(group.place);
    QList<LockPlace> added = current.keys();
    added.removeIf([&placed](const LockPlace& place) { return placed.contains(place); });
    std::ranges::sort(added);
    for (const LockPlace& place : std::as_const(added)) {
        GroupTrend& group = m_groups.emplace_back(GroupTrend { .place = place });
        // A group that has had no event and no lock was idle whenever the deployment was observed.
        for (const ActivitySecond& second : m_activity.seconds())
            group.activity.append({ .isObserved = second.isObserved, .isCounted = second.isCounted }, 0);
        addRecordingTo(group);
    }
}

void LockTrends::sample(const TrendReading& reading)
{
    using std::chrono::seconds;
    const SteadyTime from = m_sampledUntil.value_or(reading.now - seconds(1));
    const qint64 elapsed = std::chrono::round<seconds>(reading.now - from).count();
    if (elapsed <= 0)
        return;
    m_sampledUntil = from + seconds(elapsed);
    m_endMs = reading.wallMs;
    m_missesHolds = reading.missesHolds || reading.health == Health::Partial;
    const bool isObserved = isCurrent(reading.health) && elapsed <= longestSampleGap;
    // Until a scan is complete, a watch cannot tell a new hold from one that it has not listed yet.
    const bool isCounted = reading.health == Health::Live || reading.health == Health::Partial;
    const qint64 count = std::min<qint64>(elapsed, ActivityTrend::mostSeconds);
    const auto append = [&](ActivityTrend& trend, qint64 acquisitions, Urgency urgency, bool isHeld) {
        const ActivitySecond second { float(acquisitions) / float(count), urgency, true, isHeld, isCounted };
        for (qint64 ago = count - 1; ago >= 0; --ago)
            trend.append(isObserved ? second : ActivitySecond(), reading.wallMs - ago * 1000);
    };
    const QHash<LockPlace, Current> current = read(reading);
    placeGroups(current);
    qint64 acquisitions = 0;
    for (GroupTrend& group : m_groups) {
        const Current& now = *current.constFind(group.place);
        GroupTrend next = now.group;
        next.place = group.place;
        next.hasOtherKeys = next.hasOtherKeys || group.hasOtherKeys;
        next.activity = std::move(group.activity);
        // Only a held lock shows that its group is a leader.
        if (group.role == LockRole::Leader && !group.isDeclared && !next.isDeclared && next.holds.held == 0)
            next.role = LockRole::Leader;
        // The locks of workers that have died also expire, but nobody acquires them.
        const bool isNewThrottle = next.role == LockRole::Throttle && group.role != next.role && !next.isDeclared;
        if (isNewThrottle && !group.firstKey.isEmpty() && next.activity.currentRate().value_or(1) <= 0)
            next.role = group.role;
        else if (isNewThrottle || (next.isDeclared && !group.isDeclared))
            next.activity.forgetVerdicts(); // that behavior has just turned out to be normal
        append(next.activity, now.sums.acquisitions, next.urgency, next.holds.held > 0);
        group = std::move(next);
        acquisitions += now.sums.acquisitions;
    }
    append(m_activity, acquisitions, reading.tally.worst, reading.held > 0);
    logSample(current, isObserved && isCounted ? elapsed : 0);
    DeploymentSecond totals;
    if (isObserved && reading.tally.isKnown())
        totals.blocked = float(reading.tally.blocked);
    m_totals.insert(m_totals.end(), size_t(count), totals);
    m_totals.erase(m_totals.begin(), m_totals.end() - qsizetype(m_activity.seconds().size()));
}

void LockTrends::logSample(const QHash<LockPlace, Current>& current, qint64 countedSeconds)
{
    if (m_countedSinceMs == 0 && countedSeconds > 0)
        m_countedSinceMs = m_endMs - countedSeconds * 1000;
    for (ActivityLog& log : m_logs) {
        log.moveTo(m_endMs);
        log.observe(log.lastBar(), { countedSeconds * 1000, m_missesHolds });
    }

    for (const GroupTrend& trend : m_groups) {
        ActivitySums sums = countedSeconds > 0 ? current.constFind(trend.place)->sums : ActivitySums();
        // A census misses brief holds, and a long hold must count before it ends. Each hold's first second therefore
        // comes from its length, and the rest from the census.
        sums.heldMs = sums.lengths.sumMs(GroupHolds::lastingAge.count()) + trend.holds.lasting * countedSeconds * 1000;

        const ActivityGroup group { trend.place, trend.firstKey, trend.hasOtherKeys, trend.role,
            trend.holds.isSemaphore, trend.holds.held };
        for (ActivityLog& log : m_logs)
            log.add(group, log.lastBar(), sums);
    }
}

void LockTrends::setHolds(const QHash<LockPlace, GroupHolds>& holds)
{
    for (GroupTrend& group : m_groups)
        group.holds = holds.value(group.place);
}

void LockTrends::setRecorded(RecordedTrends recorded)
{
    m_recorded = std::move(recorded);
    for (GroupTrend& group : m_groups)
        addRecordingTo(group);
}

void LockTrends::addRecordingTo(GroupTrend& group) const
{
    const auto found = m_recorded.groups.constFind(group.place);
    group.activity.setRecorded(found == m_recorded.groups.cend() ? m_recorded.idle : found->activity);
}

qsizetype LockTrends::span() const
{
    return std::max(totalsSpan(), m_recorded.fromMs == 0 ? 0 : trendSpanFor((m_endMs - m_recorded.fromMs) / 1000));
}

qsizetype LockTrends::totalsSpan() const { return trendSpanFor(qsizetype(m_totals.size())); }

qsizetype LockTrends::quietGroupCount() const
{
    return std::ranges::count_if(m_groups, [](const GroupTrend& group) { return group.activity.quietSinceMs() != 0; });
}

} // namespace lockscope
