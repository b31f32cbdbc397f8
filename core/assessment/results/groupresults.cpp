// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/groupresults.h"

#include "assessment/problemfinder.h"
#include "assessment/results/groupdoubts.h"
#include "assessment/results/pooledleads.h"
#include "assessment/search/querymatcher.h"
#include "assessment/thresholds.h"
#include "base/lookup.h"
#include "families/separatelocks.h"
#include "locks/names/leadername.h"

#include <algorithm>
#include <array>
#include <deque>

// An open hold can also be a possible lock that has not changed for a minute, unless more than three similar keys
// exist. A declared usual hold excuses an open hold. So does the role queued_job, and schedule or throttle if the key
// has a TTL. A library's queued_job lock without a TTL is excused for an hour, or for as long as its job is found. A
// leader is excused only while it renews.

namespace lockscope {

namespace {

/// Collects what each source knows about each group. The sources outlive it.
class GroupCases {
public:
    GroupCases(const QList<GroupSummary>& groups, const LockAccount& account)
    {
        for (const GroupSummary& summary : groups) {
            const LockPlace place(summary.database, summary.glob);
            const auto watched = account.totals().constFind(place);
            m_index.insert(place, m_cases.size());
            m_cases.push_back({ summary, watched == account.totals().cend() ? nullptr : &*watched });
        }
    }

    [[nodiscard]] std::deque<GroupCase>& all() { return m_cases; }

    /// `key` is one key of the group.
    GroupCase& of(qint32 database, const QByteArray& glob, const QByteArray& key, FamilyId family = FamilyId::None)
    {
        LockPlace place(database, glob);
        if (glob.isEmpty() || (!m_index.contains(place) && m_index.size() >= LockAccount::mostGroups))
            place = {};
        if (const auto found = m_index.constFind(place); found != m_index.cend())
            return m_cases[*found];
        m_index.insert(place, m_cases.size());
        const KnownRole known = place.second.isEmpty() ? KnownRole() : knownRoleOf(key, family);
        GroupCase& added = m_cases.emplace_back();
        added.summary = { place.second, place.first, known.role, known.source };
        added.summary.glob = place.second;
        return added;
    }
    GroupCase& ofKey(qint32 database, const QByteArray& key) { return of(database, groupPatternOf(key), key); }

private:
    std::deque<GroupCase> m_cases;
    QHash<LockPlace, size_t> m_index;
};

void addResultKey(QList<QByteArray>& keys, const QByteArray& key)
{
    if (keys.size() < mostResultKeys && !keys.contains(key))
        keys += key;
}

/// Standbys wait for a leader that renews, and a throttle refuses clients on purpose.
bool isRemarkExplained(const Problem& problem, const GroupSummary& group)
{
    if (problem.rule != Rule::NoHandover && problem.kind != ProblemKind::Contended)
        return false;
    const bool isLeader = group.role == LockRole::Leader || isLeaderName(problem.keys.first());
    return (isLeader && !problem.hasEnded() && problem.verdict.mayStillRenew()) || group.role == LockRole::None
        || (group.role == LockRole::Throttle && group.roleSource != RoleSource::Observed);
}

void addStandbysToCase(GroupCase& group, const Problem& problem, const QByteArray& key)
{
    if (problem.hasEnded() || problem.remembered || problem.locks.empty())
        return;
    group.standbys = group.standbys ? group.standbys : &problem;
    addResultKey(group.standbyKeys, key);
}

void addProblemsToCases(GroupCases& cases, const ProblemReport& report)
{
    for (const Problem& problem : report.problems) {
        const bool isEarlier = problem.hasEnded()
            && (problem.remembered || problem.endedAtMs < report.takenAtMs - report.duration.count());
        const bool isAboutExpiries = problem.kind == ProblemKind::LeaseTooShort || problem.kind == ProblemKind::Lost
            || problem.ending == HoldEnd::Expired;
        for (const QByteArray& key : problem.keys) {
            GroupCase& group = cases.ofKey(problem.database, key);
            if (problem.isOnlyOfStandbys) {
                addStandbysToCase(group, problem, key);
            } else if (problem.severity != TraceSeverity::Info) {
                addResultKey(group.warnedKeys, key);
                group.hasRecentWarning = group.hasRecentWarning || (!isEarlier && !problem.isHazard());
                group.areExpiriesReported = group.areExpiriesReported || isAboutExpiries;
            } else if (!isRemarkExplained(problem, group.summary)) {
                addResultKey(group.remarkedKeys, key);
            }
        }
    }
}

/// Whether the watch has read the hash since the trace, and the traced field was gone.
bool hasLostTracedField(const SharedLock& hash, const TracedLock& traced, SteadyTime traceEnd)
{
    const auto isTraced
        = [&traced](const SharedLock& field) { return traced.tokenIds.contains(traceTokenId(field->token)); };
    return hasSeparateLocks(*hash) && hash->verifiedAt > traceEnd
        && std::ranges::none_of(withSeparateLocks({ hash }), isTraced);
}

/// Returns the records of the holds that only the trace knows. The cases refer to them.
std::deque<SharedLock> addTraceToCases(
    GroupCases& cases, const TraceReport& trace, const std::vector<SharedLock>& held, const ProblemReport& report)
{
    for (const UnmatchedDeletes& deletes : trace.unmatchedDeletes)
        cases.ofKey(deletes.database, deletes.key).deletes = &deletes;
    const EvidenceMoment now { report.takenAt, report.takenAtMs };
    const qint64 endMs = trace.startedMs + trace.durationMs;
    // The report no longer has the holds that the watch saw end. Nothing tells when the others end.
    const bool isCurrent = Milliseconds(now.wallMs - endMs) <= threshold::slowestRetry;
    QHash<LockPlace, std::pair<GroupCase*, const TracedLock*>> unlisted;
    for (const TracedLock& lock : trace.locks) {
        GroupCase& group = cases.ofKey(lock.database, lock.key);
        group.tracedLocks.push_back(&lock);
        if (isCurrent && lock.state == TracedLock::State::Held && lock.hasActivity())
            unlisted.insert({ lock.database, lock.key }, { &group, &lock });
    }
    for (const TracedLock& key : trace.stalledKeys) {
        if (isCurrent)
            cases.ofKey(key.database, key.key).stalledKeys.push_back(&key);
    }

    // Where the fields of one hash are separate locks, the watch's record may not be about the hold that was traced.
    for (size_t i = 0; !unlisted.isEmpty() && i < held.size(); ++i) {
        const auto found = unlisted.constFind({ held[i]->database, held[i]->key });
        const HoldEvidence& evidence = evidenceIn(*held[i]);
        const bool isKnown = found != unlisted.cend()
            && (held[i]->type != KeyType::Hash || hasLostTracedField(held[i], *found->second, now.steadyOf(endMs))
                || (evidence.isTraced() && evidence.refusals >= found->second->refusalsOnHold));
        if (isKnown)
            unlisted.erase(found);
    }
    std::deque<SharedLock> records;
    for (const auto& [group, lock] : std::as_const(unlisted)) {
        if (!group->hasRecentWarning) {
            records.emplace_back(tracedRecord(*lock, tracedEvidence(*lock, { now.steadyOf(endMs), endMs })));
            group->holds.push_back(&*records.back());
        }
    }
    return records;
}

void addJobsToCases(GroupCases& cases, const ProblemFinder& finder, const QueryMatcher* matcher, qint64 nowMs)
{
    for (const StalledJob& job : finder.stalledJobs()) {
        if (matcher && !matcher->concerns(job.database, job.key))
            continue;
        const bool hasEnded = job.kind == StalledJob::Kind::Failed || job.kind == StalledJob::Kind::Repeated;
        if (!hasEnded || job.atMs == 0 || job.atMs >= nowMs - threshold::stalledJobLifetime.count())
            cases.ofKey(job.database, job.key).stalledJobs.push_back(&job);
    }
    for (const QList<NestedHolds::EarlyRelease> all = finder.nestedHolds().earlyReleases(nowMs); const auto& one : all)
        cases.ofKey(one.database, one.outer).earlyReleases += one;
}

void addMemoryToCases(GroupCases& cases, const Recollection& memory, const QueryMatcher* matcher)
{
    for (const RememberedGroup& earlier : memory.groups)
        cases.of(earlier.database, earlier.pattern, earlier.keys.value(0), earlier.family).remembered = &earlier;
    for (const RememberedLead& earlier : memory.leads) {
        const auto isAsked
            = [&](const QByteArray& key) { return !matcher || matcher->concerns(earlier.database, key); };
        if (std::ranges::any_of(earlier.keys, isAsked))
            cases.ofKey(earlier.database, earlier.keys.first()).earlierLead = &earlier;
    }
}

/// A crowd is one lead, so only the group of its likeliest key gets its keys.
void addPossibleLocksToCases(GroupCases& cases, const QList<PossibleLock>& keys, const QueryMatcher* matcher)
{
    constexpr qsizetype mostGroups = 64;
    QSet<LockPlace> groups;
    QHash<std::pair<qint32, quint64>, QByteArray> groupsOfCrowds;
    for (const PossibleLock& key : keys) {
        const bool isInCrowd = key.crowd != 0;
        if (key.isOnlyByValue || (isInCrowd && matcher && !matcher->concerns(key.database, key.key)))
            continue;

        const LockPlace group(key.database, groupPatternOf(key.key));
        const std::pair crowd(key.database, key.crowd);
        const bool isRepresented = isInCrowd && groupsOfCrowds.value(crowd, group.second) != group.second;
        if (isRepresented || (groups.size() >= mostGroups && !groups.contains(group)))
            continue;

        groups.insert(group);
        groupsOfCrowds.insert(crowd, group.second);
        cases.of(key.database, group.second, key.key).possible.push_back(&key);
    }
}

/// A trace follows a key that the operator named, even if that key never exists.
bool wasGroupSeen(const GroupCase& group)
{
    const GroupSummary& seen = group.summary;
    const auto wasUsed = [](const TracedLock* lock) { return lock->hasActivity(); };
    return seen.held > 0 || seen.acquisitions != 0 || seen.releases != 0 || seen.expiries > 0 || seen.refusals > 0
        || seen.longestEndedMs >= 0 || group.remembered || !group.holds.empty()
        || std::ranges::any_of(group.tracedLocks, wasUsed);
}

/// Nothing if the group is not to be listed.
std::optional<GroupSummary> resultOfCase(
    const GroupCase& group, const ProblemReport& report, const ErrorTrend::Failure& errors)
{
    GroupSummary result = group.summary;
    // A problem that is over must not hide a doubt about the present.
    const std::optional<GroupDoubt> doubt = group.hasRecentWarning ? std::nullopt : doubtAbout(group, report, errors);
    const bool isDoubtReported = doubt && doubt->lead.cause == LeadCause::Expiries && group.areExpiriesReported;
    if (!group.warnedKeys.isEmpty() && (!doubt || isDoubtReported)) {
        result.result = GroupResult::Problem;
        result.keys = group.warnedKeys;
    } else if (doubt) {
        result.result = GroupResult::Unverified;
        result.lead = doubt->lead;
        for (const QByteArray& key : doubt->keys)
            addResultKey(result.keys, key);
    } else if (!wasGroupSeen(group)) {
        return {};
    } else {
        result.result = isSeenWorking(group, report) ? GroupResult::Working : GroupResult::Expected;
    }
    return result;
}

/// Among leads with one cause, the longest or most frequent comes first. Other groups keep their order.
auto rankOfResult(const GroupSummary& group)
{
    const bool isLead = group.result == GroupResult::Unverified;
    const Lead& lead = group.lead;
    const qint64 weight = lead.cause == LeadCause::Expiries ? lead.count * 1000 / std::max<qint64>(lead.total, 1)
        : lead.cause >= LeadCause::JobMissing               ? lead.durationMs / 1000
                                                            : lead.count;
    return std::tuple(std::min(group.result, GroupResult::Working), group.pattern.isEmpty(),
        isLead ? lead.cause : LeadCause::Remark, isLead ? -weight : 0);
}

/// An ID is usually older than a stuck lock, so the leads about possible locks follow the order of `keys` instead.
void orderByLikelihood(QList<GroupSummary>& groups, const QList<PossibleLock>& keys)
{
    const auto isPossibleLead = [](const GroupSummary& group) {
        return group.result == GroupResult::Unverified && group.lead.cause == LeadCause::PossibleLock;
    };
    const auto first = std::ranges::find_if(groups, isPossibleLead);
    const auto last = std::find_if_not(first, groups.end(), isPossibleLead);
    if (last - first < 2)
        return;

    QHash<LockPlace, qsizetype> positions;
    for (qsizetype i = 0; i < keys.size(); ++i)
        positions.insert({ keys.at(i).database, keys.at(i).key }, i);

    // A key that has refused clients comes first.
    const auto positionOf = [&positions](const GroupSummary& group) {
        return group.lead.total > 0 ? -1 : positions.value({ group.database, group.keys.value(0) }, -1);
    };
    std::stable_sort(first, last,
        [&](const GroupSummary& one, const GroupSummary& other) { return positionOf(one) < positionOf(other); });
}

} // namespace

void addGroupResults(ProblemReport& report, const ProblemFinder& finder, const std::vector<SharedLock>& held,
    const TraceReport* trace, const QueryMatcher* matcher)
{
    GroupCases cases(report.groups, finder.account());
    addProblemsToCases(cases, report);
    addJobsToCases(cases, finder, matcher, report.takenAtMs);
    const std::vector<SharedLock> holds = withSeparateLocks(held);
    for (const SharedLock& lock : holds)
        cases.ofKey(lock->database, lock->key).holds.push_back(&*lock);
    const std::deque<SharedLock> unlisted
        = trace ? addTraceToCases(cases, *trace, held, report) : std::deque<SharedLock>();
    if (report.memory)
        addMemoryToCases(cases, *report.memory, matcher);
    addPossibleLocksToCases(cases, finder.possibleLocks(), matcher);

    const ErrorTrend::Failure denials = finder.errors().recentErrors("NOPERM");
    const ErrorTrend::Failure errors = denials.count > 0 ? denials : finder.errors().recentErrors("ERR");
    QList<GroupSummary> groups;
    for (const GroupCase& group : cases.all()) {
        if (std::optional<GroupSummary> result = resultOfCase(group, report, errors))
            groups += std::move(*result);
    }
    poolExpiryLeads(groups, report.problems);
    std::ranges::stable_sort(groups, {}, rankOfResult);
    orderByLikelihood(groups, finder.possibleLocks());
    report.groups = std::move(groups);
}

QLatin1StringView answerName(Answer answer)
{
    static constexpr std::array names { "problem", "unverified", "working", "nothing_seen" };
    static_assert(names.size() == size_t(Answer::NothingSeen) + 1);
    return QLatin1StringView(names[size_t(answer)]);
}

Answer answerOf(const ProblemReport& report)
{
    const ResultCounts counts = countResults(report);
    return report.hasWarnings() ? Answer::Problem
        : counts.unverified > 0 ? Answer::Unverified
        : counts.total() > 0    ? Answer::Working
                                : Answer::NothingSeen;
}

ResultCounts countResults(const ProblemReport& report)
{
    const auto count
        = [&report](GroupResult result) { return std::ranges::count(report.groups, result, &GroupSummary::result); };
    return { count(GroupResult::Problem), count(GroupResult::Unverified), count(GroupResult::Working),
        count(GroupResult::Expected) };
}

QList<GroupSummary> leadsOf(const ProblemReport& report, qsizetype most)
{
    QList<GroupSummary> leads;
    for (const GroupSummary& group : report.groups) {
        if (group.result == GroupResult::Unverified && !group.lead.isRepresentedByAnother() && leads.size() < most)
            leads += group;
    }
    return leads;
}

const Problem* remarkOf(const ProblemReport& report, const GroupSummary& lead)
{
    // Only its own entry says what a sleeper did.
    const bool isOtherWait = lead.lead.cause == LeadCause::WaitedWhileFree && lead.lead.usualMs == 0;
    return findWhere(report.problems, [&lead, isOtherWait](const Problem& problem) {
        const bool isSameSubject = lead.lead.cause == LeadCause::Remark
            || (isOtherWait && problem.rule == Rule::WaitersOnFreeLock)
            || (isAboutOpenHolds(lead.lead.cause)
                && (problem.isAboutCurrentHolds() || problem.rule == Rule::RefusingKey));
        return problem.severity == TraceSeverity::Info && isSameSubject
            && (problem.database == lead.database || lead.pattern.isEmpty())
            && problem.keys.contains(lead.keys.value(0));
    });
}

} // namespace lockscope
