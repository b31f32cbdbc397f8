// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/locktrends.h"

#include "families/familyregistry.h"
#include "families/lockrole.h"

#include <tuple>

namespace lockscope {

namespace {

/// After a longer time without a sample, as when the computer slept, the time of the acquisitions is unknown.
constexpr qint64 longestSampleGap = 5;
/// The keys of a problem have one cause, so a few of them find its groups.
constexpr qsizetype mostGroupedProblemKeys = 50;
/// By then, the spells of slow holds and of waiting have ended.
constexpr qint64 quietBeforeRestMs = 600'000;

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
    group.family = family;
    const KnownRole known = knownRoleOf(key, family);
    group.role = known.role;
    group.isDeclared = known.source == RoleSource::Declared;
}

LockRole continuedRoleOf(const GroupTrend& before, const GroupTrend& next, bool wasCounting)
{
    // Only a held lock shows that its group is a leader.
    if (before.role == LockRole::Leader && !before.isDeclared && !next.isDeclared && next.holds.held == 0)
        return LockRole::Leader;

    // The locks of workers that have died also expire, but nobody acquires them.
    const bool isNewThrottle = next.role == LockRole::Throttle && before.role != next.role && !next.isDeclared;
    return isNewThrottle && !before.firstKey.isEmpty() && wasCounting && next.rhythm.isIdle() ? before.role : next.role;
}

/// A new declaration can join groups that were counted separately.
LockPlace currentPlaceOf(const LockPlace& place, const QByteArray& key)
{
    return place.second.isEmpty() ? LockPlace() : LockPlace(place.first, groupPatternOf(key));
}

void addRhythmSeconds(ActivityRhythm& rhythm, qint64 acquisitions, qint64 seconds, qint64 endMs)
{
    for (qint64 ago = seconds - 1; ago >= 0; --ago)
        rhythm.add(acquisitions > 0, endMs - ago * 1000);
}

/// `next` has what the latest reading says, and gets what continues from `before`.
GroupTrend continuedTrendOf(const GroupTrend& before, GroupTrend next, qint64 acquisitions, bool wasCounting)
{
    next.place = before.place;
    next.acquisitions = before.acquisitions + acquisitions;
    next.lastAcquiredMs = before.lastAcquiredMs;
    next.rhythm = before.rhythm;
    next.role = continuedRoleOf(before, next, wasCounting);
    next.loggedHeld = next.holds.held;
    return next;
}

/// `seconds` is 0 while nothing is counted.
void followRhythmOf(GroupTrend& group, qint64 acquisitions, qint64 seconds, qint64 endMs)
{
    if (acquisitions > 0 || !group.isOnlyLockHeld())
        addRhythmSeconds(group.rhythm, acquisitions, seconds, endMs);
    if (acquisitions > 0)
        group.lastAcquiredMs = endMs;
    const bool canBeQuiet = seconds > 0 && !group.isOnlyLockHeld() && !group.holds.isRenewed && !group.hasPossibleLocks;
    group.quietSinceMs = canBeQuiet ? group.rhythm.quietSinceMs() : 0;
}

void addDeploymentSeconds(std::deque<DeploymentSecond>& totals, const DeploymentSecond& second, qint64 seconds)
{
    totals.insert(totals.end(), size_t(std::min<qint64>(seconds, LockTrends::mostSeconds)), second);
    totals.erase(totals.begin(), totals.end() - std::min(qsizetype(totals.size()), LockTrends::mostSeconds));
}

} // namespace

QSet<LockPlace> LockTrends::chooseResting(const TrendReading& reading)
{
    const Circumstances circumstances { m_isObserved, m_isCounting, reading.isPolling, &FamilyRegistry::instance() };
    if (std::exchange(m_circumstances, circumstances) != circumstances) {
        m_latestNewsMs = m_endMs;
        return {};
    }

    QSet<LockPlace> mentioned;
    bool hasEvents = false;
    for (auto activity = m_unsampled.cbegin(); activity != m_unsampled.cend(); ++activity) {
        mentioned.insert(currentPlaceOf(activity.key(), activity->firstKey));
        hasEvents = hasEvents || activity->sums.hasEvents();
    }
    for (const Problem& problem : reading.report.problems) {
        for (const QByteArray& key : problem.keys.mid(0, mostGroupedProblemKeys))
            mentioned.insert({ problem.database, groupPatternOf(key) });
    }
    const bool mayLackRoom = hasEvents && std::ssize(m_groups) + m_unsampled.size() > LockAccount::mostGroups;

    QSet<LockPlace> resting;
    resting.reserve(std::ssize(m_groups));
    m_turns.beginRound(reading.now);
    for (const GroupTrend& group : m_groups) {
        const auto holds = reading.holds.constFind(group.place);
        const qint64 held = holds == reading.holds.cend() ? 0 : holds->held;
        const bool hasWaiters = holds != reading.holds.cend() && holds->waiters > 0;
        const bool isChanged = held != group.loggedHeld || hasWaiters || mentioned.contains(group.place);
        const bool isEventful = m_endMs < group.activeUntilMs || group.problem || group.slow.isOngoing();
        const bool mayMakeRoom = mayLackRoom && held == 0 && group.acquisitions <= 1;
        if (!isChanged && !isEventful && !mayMakeRoom && !group.place.second.isEmpty() && !m_turns.takeTurn())
            resting.insert(group.place);
    }
    return resting;
}

/// The rest of a sample can wait until the group wakes.
void LockTrends::rest(GroupTrend& group, const TrendReading& reading, qint64 seconds) const
{
    group.holds = reading.holds.value(group.place);
    group.restedSeconds += seconds;
    group.unchangedMs = m_isObserved && group.holds.held > 0 ? group.unchangedMs + seconds * 1000 : 0;
    if (m_isCounting && !group.isOnlyLockHeld())
        addRhythmSeconds(group.rhythm, 0, seconds, reading.wallMs);
}

QHash<LockPlace, LockTrends::Current> LockTrends::read(
    const TrendReading& reading, const QSet<LockPlace>& resting) const
{
    QHash<LockPlace, Current> current;
    for (const GroupTrend& known : m_groups) {
        if (resting.contains(known.place))
            continue;
        GroupTrend& group = current[currentPlaceOf(known.place, known.firstKey)].group;
        addKeyToTrend(group, known.firstKey, known.family);
        group.hasOtherKeys = group.hasOtherKeys || known.hasOtherKeys;
        group.hasPossibleLocks = group.hasPossibleLocks || known.hasPossibleLocks;
    }

    for (auto activity = m_unsampled.cbegin(); activity != m_unsampled.cend(); ++activity) {
        Current& one = current[currentPlaceOf(activity.key(), activity->firstKey)];
        addKeyToTrend(one.group, activity->firstKey, activity->family);
        one.group.hasOtherKeys = one.group.hasOtherKeys || activity->hasOtherKeys;
        one.group.hasPossibleLocks = one.group.hasPossibleLocks || activity->hasPossibleLocks;
        one.sums.add(activity->sums);
        one.waiting = std::max(one.waiting, activity->waiting);
    }

    for (auto holds = reading.holds.cbegin(); holds != reading.holds.cend(); ++holds) {
        if (resting.contains(holds.key()))
            continue;
        GroupTrend& group = current[holds.key()].group;
        addKeyToTrend(group, holds->firstKey, holds->family);
        group.hasOtherKeys = group.hasOtherKeys || holds->held > 1;
        group.holds = *holds;
        if (holds->hasLeader && knownRoleOf(holds->firstKey, holds->family).source == RoleSource::Observed)
            group.role = LockRole::Leader;
    }
    for (auto totals = reading.account.totals().cbegin(); totals != reading.account.totals().cend(); ++totals) {
        const auto found = totals->isThrottle() ? current.find(totals.key()) : current.end();
        if (found != current.end() && found->group.role == LockRole::Mutex
            && knownRoleOf(totals->firstKey, totals->family).source == RoleSource::Observed)
            found->group.role = LockRole::Throttle;
    }

    for (const Problem& problem : reading.report.problems) {
        const Urgency urgency
            = isLeaderWithStandbys(problem) || !problem.isCurrent() ? Urgency::None : urgencyOf(problem);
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

void LockTrends::removeGroup(const LockPlace& place, const LockPlace& heir)
{
    for (ActivityLog& log : m_logs)
        log.merge(place, heir);
    m_pasts.remove(place);
}

/// Afterwards, `current` has exactly the places of m_groups that are not resting.
void LockTrends::placeGroups(QHash<LockPlace, Current>& current, const QSet<LockPlace>& resting)
{
    const qsizetype room = LockAccount::mostGroups - resting.size();
    const auto surplus = [&current, room] { return current.size() - current.count(LockPlace()) - room; };
    const auto moveToOthers = [&current](const LockPlace& place) {
        const GroupSums sums = current.take(place).sums;
        Current& others = current[LockPlace()];
        others.group.hasOtherKeys = true;
        others.sums.add(sums);
    };

    QSet<LockPlace> placed;
    std::erase_if(m_groups, [&](const GroupTrend& group) {
        if (resting.contains(group.place))
            return false;
        const auto now = current.constFind(group.place);
        const bool isRegrouped = now == current.cend();
        const bool makesRoom = !isRegrouped && surplus() > 0 && !group.place.second.isEmpty()
            && group.acquisitions + now->sums.acquisitions <= 1 && now->group.holds.held == 0 && !now->group.problem;
        if (isRegrouped || makesRoom)
            removeGroup(group.place, makesRoom ? LockPlace() : currentPlaceOf(group.place, group.firstKey));
        else
            placed.insert(group.place);
        if (makesRoom)
            moveToOthers(group.place);
        return isRegrouped || makesRoom;
    });

    // If there is still no room for all new groups, those with a held lock and then the busiest ones get it.
    QList<LockPlace> added = current.keys();
    added.removeIf([&placed](const LockPlace& place) { return placed.contains(place) || place.second.isEmpty(); });
    std::ranges::sort(added, {}, [&current](const LockPlace& place) {
        const Current& group = *current.constFind(place);
        return std::tuple(group.group.holds.held == 0, -group.sums.acquisitions, place);
    });
    while (surplus() > 0 && !added.isEmpty())
        moveToOthers(added.takeLast());

    std::ranges::sort(added);
    if (current.contains(LockPlace()) && !placed.contains(LockPlace()))
        added.append(LockPlace());
    for (const LockPlace& place : std::as_const(added))
        m_groups.push_back({ .place = place });
}

void LockTrends::sample(const TrendReading& reading)
{
    for (auto activity = reading.activities.cbegin(); activity != reading.activities.cend(); ++activity)
        m_unsampled[activity.key()].add(*activity);

    using std::chrono::seconds;
    const SteadyTime from = m_sampledUntil.value_or(reading.now - seconds(1));
    const qint64 elapsed = std::chrono::round<seconds>(reading.now - from).count();
    if (elapsed <= 0)
        return;
    m_sampledUntil = from + seconds(elapsed);
    m_endMs = reading.wallMs;
    m_missesHolds = reading.missesHolds || reading.health == Health::Partial;
    m_isObserved = isCurrent(reading.health) && elapsed <= longestSampleGap;
    // Until a scan is complete, a watch cannot tell a new hold from one that it has not listed yet.
    const bool wasCounting = std::exchange(
        m_isCounting, m_isObserved && (reading.health == Health::Live || reading.health == Health::Partial));
    const qint64 countedSeconds = m_isCounting ? elapsed : 0;

    const QSet<LockPlace> resting = chooseResting(reading);
    QHash<LockPlace, Current> current = read(reading, resting);
    m_unsampled.clear();
    placeGroups(current, resting);
    qint64 acquisitions = 0;
    qint64 certainAcquisitions = 0;
    for (GroupTrend& group : m_groups) {
        if (resting.contains(group.place)) {
            rest(group, reading, elapsed);
            continue;
        }
        if (m_areHoldsTimed && group.restedSeconds > 0)
            m_pasts[group.place].finder.add({}, m_endMs - elapsed * 1000, group.restedSeconds * 1000);
        Current& now = current[group.place];
        now.earlierUnchangedMs = group.unchangedMs;
        GroupTrend next = continuedTrendOf(group, now.group, now.sums.acquisitions, wasCounting);
        followRhythmOf(next, now.sums.acquisitions, countedSeconds, reading.wallMs);
        next.unchangedMs = m_isObserved && now.isStillHeld() ? group.unchangedMs + elapsed * 1000 : 0;
        next.waiting = continuedWaiting(group, now, elapsed);
        if (next.role == LockRole::Mutex && !reading.isPolling)
            next.slow = group.slow;
        const bool hasNews = now.sums.hasEvents() || now.waiting > 0 || next.holds.waiters > 0;
        next.activeUntilMs = hasNews ? m_endMs + quietBeforeRestMs : group.activeUntilMs;
        m_latestNewsMs = hasNews ? m_endMs : m_latestNewsMs;
        certainAcquisitions += next.hasPossibleLocks ? 0 : now.sums.acquisitions;
        group = std::move(next);
        acquisitions += now.sums.acquisitions;
    }
    addRhythmSeconds(m_rhythm, certainAcquisitions, countedSeconds, reading.wallMs);

    // The first sample can come less than a second after the watch began, and only a recording knows the rest.
    if (m_countedSinceMs == 0 && countedSeconds > 0)
        m_countedSinceMs = std::max(m_endMs - countedSeconds * 1000, std::min(reading.watchedSinceMs, m_endMs));
    m_areHoldsTimed = m_isCounting && !reading.isPolling;
    logSample(current, countedSeconds);

    const qint64 waiting = waitingClients(reading.tally);
    const float rate = m_isCounting ? float(acquisitions) / float(elapsed) : -1;
    addDeploymentSeconds(m_totals, { rate, waiting > 0 ? float(waiting) : -1, reading.tally.worst }, elapsed);
}

WaitingSpell LockTrends::continuedWaiting(const GroupTrend& before, const Current& now, qint64 seconds) const
{
    WaitingSpell spell = before.waiting;
    if (!m_isObserved)
        return { spell.clients, spell.fromMs, spell.untilMs };

    // The time of an unchanged hold can arrive with a later sample.
    const GroupHolds& holds = now.group.holds;
    const bool wasMostlyHeld = now.isStillHeld() || 2 * now.sums.keys.leastMs() > double(seconds * 1000);

    spell.see(std::max(now.waiting, holds.waiting), m_endMs, m_endMs);
    spell.addCount(now.waiting, holds.waiting, wasMostlyHeld, m_endMs);

    // A hold that began before the watch has no length.
    if (now.sums.endings > 0 || holds.held == 0)
        spell.endHold(std::max(now.sums.lengths.longestMs(), before.unchangedMs), m_endMs);
    return spell;
}

void LockTrends::logSample(const QHash<LockPlace, Current>& current, qint64 countedSeconds)
{
    for (ActivityLog& log : m_logs) {
        log.moveTo(m_endMs);
        log.observe(log.lastBar(), { countedSeconds * 1000, m_missesHolds });
    }

    for (GroupTrend& trend : m_groups) {
        if (trend.restedSeconds > 0)
            continue;

        const GroupSums sums = countedSeconds > 0 ? current.constFind(trend.place)->sums : GroupSums();
        auto& [finder, longHolds] = m_pasts[trend.place];
        if (m_areHoldsTimed)
            finder.add(sums.lengths, m_endMs, countedSeconds * 1000);
        else
            finder.interrupt();

        const ActivityGroup group { trend.place, trend.firstKey, trend.hasOtherKeys, trend.role,
            trend.holds.isSemaphore, trend.holds.held, trend.quietSinceMs, trend.waiting, finder.slowdowns() };
        for (ActivityLog& log : m_logs)
            log.add(group, log.lastBar(), sums);

        const bool isOneMutex = trend.role == LockRole::Mutex && !trend.place.second.isEmpty();
        const bool hasNewHolds = m_areHoldsTimed && isOneMutex && sums.endings > 0;
        if (!isOneMutex || trend.hasOtherKeys)
            longHolds = {};
        else if (hasNewHolds)
            longHolds.add(sums, current.constFind(trend.place)->earlierUnchangedMs, m_endMs, trend.slow.isOngoing());

        const bool isLongAgain = m_areHoldsTimed && longHolds.isContinuedBy(trend.unchangedMs);
        if (hasNewHolds || isLongAgain || trend.slow.isOngoing())
            trend.slow.follow(log(ActivityPeriod::TwoMinutes), trend.place, longHolds, isLongAgain);
    }
}

void LockTrends::continueSlowdowns(const QHash<LockPlace, HoldPast>& recorded)
{
    if (recorded.isEmpty() || std::exchange(m_hasContinuedSlowdowns, true) || m_endMs - m_countedSinceMs > 60'000)
        return;

    m_pasts.insert(recorded);
    for (auto past = recorded.cbegin(); past != recorded.cend(); ++past)
        m_pasts[past.key()].finder.interrupt();
}

qint64 LockTrends::waitingClients(const ProblemTally& tally) const
{
    if (!m_isObserved)
        return 0;

    qint64 clients = 0;
    for (const GroupTrend& group : m_groups)
        clients += group.waiting.clientsAt(m_endMs);
    return std::max(clients, tally.blocked);
}

void LockTrends::setHolds(const QHash<LockPlace, GroupHolds>& holds)
{
    for (GroupTrend& group : m_groups)
        group.holds = holds.value(group.place);
}

std::optional<double> LockTrends::currentRate() const
{
    if (!m_isCounting)
        return std::nullopt;

    double sum = 0;
    int counted = 0;
    const qint64 seconds = std::min(m_rhythm.longestUsualPause(), qint64(m_totals.size()));
    for (auto second = m_totals.end() - seconds; second != m_totals.end(); ++second) {
        sum += std::max(second->acquisitions, 0.0F);
        counted += second->acquisitions >= 0 ? 1 : 0;
    }
    return sum / counted;
}

qint64 LockTrends::quietSinceMs() const
{
    const qint64 sinceMs = m_isCounting ? m_rhythm.quietSinceMs() : 0;
    if (sinceMs == 0)
        return 0;

    const qint64 pauseMs = m_endMs - sinceMs;
    const auto hasFilledPause = [&](const GroupTrend& group) {
        const bool changesHands = group.role == LockRole::Mutex && !group.hasOtherKeys && group.acquisitions > 1;
        const qint64 endedMs = log(ActivityPeriod::TwoMinutes).latest(group.place, pauseMs).sums.lengths.longestMs();
        return changesHands && (group.isOnlyLockHeld() || 2 * endedMs > pauseMs);
    };
    const auto keepsLastLocks
        = [sinceMs](const GroupTrend& group) { return group.holds.isRenewed && group.lastAcquiredMs >= sinceMs; };
    if (quietGroupCount() == 0
        && (std::ranges::any_of(m_groups, hasFilledPause) || std::ranges::any_of(m_groups, keepsLastLocks)))
        return 0;

    const auto explainsPause = [pauseMs](const GroupTrend& group) { return group.slow.explains(pauseMs); };
    return std::ranges::any_of(m_groups, explainsPause) ? 0 : sinceMs;
}

qsizetype LockTrends::quietGroupCount() const
{
    return std::ranges::count_if(m_groups, [](const GroupTrend& group) { return group.quietSinceMs != 0; });
}

} // namespace lockscope
