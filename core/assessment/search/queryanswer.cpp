// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/search/queryanswer.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/problemfinder.h"
#include "assessment/results/groupresults.h"
#include "assessment/results/polledrows.h"
#include "assessment/results/reportgroups.h"
#include "assessment/search/storednames.h"
#include "assessment/suspicions.h"
#include "assessment/thresholds.h"
#include "families/heuristics/plainfamily.h"
#include "families/model/jobname.h"
#include "families/separatelocks.h"
#include "locks/evidence/contention.h"
#include "locks/names/keypattern.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>
#include <numeric>

namespace lockscope {

namespace {

void addReportedMatches(
    QueryMatcher& matcher, const ProblemReport& report, const ProblemFinder& finder, const TraceReport* trace)
{
    const auto matchOfKey = [&matcher](qint32 database, const QByteArray& key, bool isLock) {
        return LockMatch { .database = database, .key = key, .fit = matcher.query().fit(key), .isLock = isLock };
    };
    if (report.memory)
        matcher.take(*report.memory);
    for (const Problem& problem : report.problems) {
        for (const QByteArray& key : problem.keys)
            matcher.add(matchOfKey(problem.database, key, true));
    }
    for (const GroupSummary& group : report.groups) {
        for (const QByteArray& key : group.keys)
            matcher.add(matchOfKey(group.database, key, group.lead.cause != LeadCause::PossibleLock));
    }
    for (const StalledJob& job : finder.stalledJobs()) {
        LockMatch match = matchOf(matcher.query(), job.database, job.key, withJobName({}, job.name));
        match.isLock = true;
        matcher.add(match);
    }
    for (const PossibleLock& possible : finder.possibleLocks()) {
        LockMatch match = matchOfKey(possible.database, possible.key, false);
        const TracedLock* traced = trace ? trace->find(possible.database, possible.key) : nullptr;
        match.exists = true;
        match.isHeld = !traced || traced->state != TracedLock::State::Free;
        match.lastHeldMs = match.isHeld ? report.takenAtMs : 0;
        matcher.add(match);
    }
}

/// Only the trace knows the holds in other databases, and those of keys that a scan does not recognize.
void addTracedHolds(QueryMatcher& matcher, const TraceReport& trace, qint64 nowMs)
{
    const qint64 endMs = trace.startedMs + trace.durationMs;
    const bool isCurrent = trace.stop == TraceStop::None && Milliseconds(nowMs - endMs) <= threshold::slowestRetry;
    for (const TracedLock& lock : trace.locks) {
        if (lock.state != TracedLock::State::Held || !lock.hasActivity() || lock.holdsData)
            continue;
        matcher.add({ .database = lock.database,
            .key = lock.key,
            .fit = matcher.query().fit(lock.key),
            .isLock = true,
            .isHeld = isCurrent,
            .lastHeldMs = isCurrent ? nowMs : endMs });
    }
}

/// The job's lock may be stuck in a database that was only searched.
void addUndiagnosedDatabase(ProblemReport& report, const QueryAnswer& answer)
{
    const auto elsewhere = std::ranges::find_if(answer.matches, [&report](const LockMatch& match) {
        return !report.databases.contains(match.database) && (match.isHeld || match.exists)
            && (match.isLock || hasLockLikeName(match.key));
    });
    if (elsewhere != answer.matches.end() && !report.databases.isEmpty()) {
        report.coverage.add({ BlindSpot::Kind::DatabasesLeftOut,
            QCoreApplication::translate("lockscope::Search", "A matching lock is in database %1")
                .arg(elsewhere->database) });
    }
}

bool needsAttention(const GroupSummary& group) { return group.result <= GroupResult::Unverified; }

/// The totals of a bare group are those of unrelated keys, so it gets the name and the figures of the matching ones.
void limitBareGroup(GroupSummary& group, const QueryMatcher& matcher, const TraceReport& matching)
{
    const auto isOwn = [&](qint32 database, const QByteArray& key) {
        return database == group.database && groupPatternOf(key) == group.glob;
    };
    QList<LockMatch> matches = matcher.matches();
    matches.removeIf([&](const LockMatch& match) { return !isOwn(match.database, match.key); });
    const qsizetype others
        = group.keys.removeIf([&](const QByteArray& key) { return !matcher.concerns(group.database, key); });
    const auto lock = std::ranges::find(matches, true, &LockMatch::isLock);
    const QByteArray key = group.keys.value(0, lock == matches.end() ? QByteArray() : lock->key);
    if (key.isEmpty() || (key == group.pattern && others == 0))
        return;

    GroupSummary own { .pattern = key,
        .database = group.database,
        .role = group.role,
        .roleSource = group.roleSource,
        .glob = group.glob,
        .keys = group.keys };
    if (!own.keys.isEmpty()) {
        own.result = group.result;
        own.lead = group.lead;
    }
    own.acquisitions = own.releases = -1;
    for (const TracedLock& traced : matching.locks) {
        if (!isOwn(traced.database, traced.key))
            continue;
        own.acquisitions = std::max<qint64>(own.acquisitions, 0) + traced.acquisitions;
        own.releases = std::max<qint64>(own.releases, 0) + traced.releases;
        own.refusals = std::max<qint64>(own.refusals, 0) + traced.failedAttempts;
        own.expiries += traced.expiries;
        own.waitTotalMs = std::max<qint64>(own.waitTotalMs, 0) + traced.waitTotalMs;
        own.waitMaxMs = std::max(own.waitMaxMs, traced.waitMaxMs);
    }
    if (own.keys.isEmpty() && own.releases > 0)
        own.result = GroupResult::Working;
    group = own;
}

/// A group can have matching and other keys, so its result is computed again from the matching ones alone.
/// `otherFields` are the separate locks that do not match, although their key may.
void limitGroupsToMatches(ProblemReport& report, const QueryMatcher& matcher, const ProblemFinder& finder,
    const std::vector<SharedLock>& held, const std::vector<SharedLock>& otherFields, const TraceReport* trace)
{
    TraceReport matching = trace ? *trace : TraceReport();
    matching.locks.removeIf([&](const TracedLock& lock) {
        const auto isTraced = [&lock](const SharedLock& field) {
            return field->key == lock.key && lock.tokenIds.contains(traceTokenId(field->token));
        };
        return !matcher.concerns(lock.database, lock.key) || std::ranges::any_of(otherFields, isTraced);
    });
    matching.stalledKeys.removeIf([&](const TracedLock& key) { return !matcher.concerns(key.database, key.key); });
    for (GroupSummary& group : report.groups) {
        group.keys.clear();
        group.lead = {};
    }
    addGroupResults(report, finder, held, trace ? &matching : nullptr, &matcher);
    for (GroupSummary& group : report.groups) {
        if (isBarePattern(group.glob))
            limitBareGroup(group, matcher, matching);
    }
    report.groups.removeIf([&](const GroupSummary& group) {
        if (isBarePattern(group.glob))
            return !matcher.concerns(group.database, group.pattern);
        const auto isMatch = [&](const QByteArray& key) { return matcher.concerns(group.database, key); };
        return !matcher.concernsGroup(group.database, group.glob) && std::ranges::none_of(group.keys, isMatch);
    });
    report.contention = withoutContentionGroups(report.contention, [&](const ContentionGroup& group) {
        const auto isSame
            = [&group](const GroupSummary& own) { return own.database == group.database && own.glob == group.pattern; };
        if (isBarePattern(group.pattern))
            return group.keyCount > 1 || !matcher.concerns(group.database, group.topKey.key);
        return std::ranges::none_of(std::as_const(report.groups), isSame);
    });
}

void countMatchingLocks(ProblemReport& report, const QueryAnswer& answer, const std::vector<SharedLock>& held)
{
    QSet<LockPlace> named;
    for (const Problem& problem : report.problems) {
        for (const QByteArray& key : problem.keys)
            named.insert({ problem.database, key });
    }
    const auto suspects = std::ranges::count_if(held, [&named](const SharedLock& lock) {
        return isProbablyStuck(*lock) && !named.contains({ lock->database, lock->key });
    });

    // The watch has not counted the matches that are in other databases, or that it takes for possible locks.
    QHash<LockPlace, qint64> counts;
    QSet<LockPlace> listed;
    for (const SharedLock& lock : held) {
        counts[{ lock->database, groupPatternOf(lock->key) }] += isKeyWithoutHolder(*lock) ? 0 : 1;
        listed.insert({ lock->database, lock->key });
    }
    for (const LockMatch& match : answer.matches) {
        if (match.isHeld && match.isLock && !listed.contains({ match.database, match.key }))
            ++counts[{ match.database, groupPatternOf(match.key) }];
    }
    raiseHeldCounts(report.groups, counts);
    report.lockCount = quint64(std::accumulate(counts.cbegin(), counts.cend(), qint64(0)));

    report.otherSuspects = std::min(report.otherSuspects, quint64(suspects));
    report.possibleLocks = quint64(
        std::ranges::count_if(answer.matches, [](const LockMatch& match) { return match.isHeld && !match.isLock; }));
}

} // namespace

bool isRelatedProblem(const Problem& problem, const QueryMatcher& matcher)
{
    // Such a problem is about the oldest field alone.
    if (problem.locks.size() == 1 && hasSeparateLocks(*problem.locks.front()))
        return matcher.concerns(*withSeparateLocks(problem.locks).front());
    return problem.keys.isEmpty() || std::ranges::any_of(problem.keys, [&](const QByteArray& key) {
        return matcher.concerns(problem.database, key);
    }) || std::ranges::any_of(problem.locks, [&](const SharedLock& lock) { return matcher.concerns(*lock); });
}

QueryAnswer answerQuery(ProblemReport& report, QueryMatcher matcher, const ProblemFinder& finder,
    std::vector<SharedLock> held, const TraceReport* trace)
{
    const EvidenceMoment now { report.takenAt, report.takenAtMs };
    for (const SharedLock& lock : held)
        matcher.takeHeld(*lock, lock->state == LockState::Stale ? now.wallOf(lock->verifiedAt) : now.wallMs);
    addReportedMatches(matcher, report, finder, trace);
    if (trace)
        addTracedHolds(matcher, *trace, report.takenAtMs);
    QueryAnswer answer { matcher.query(), matcher.matchedAs(), matcher.matches(), report };
    const auto isRelated = [&matcher](const Problem& problem) { return isRelatedProblem(problem, matcher); };
    std::erase_if(report.problems, std::not_fn(isRelated));
    choosePolledKeys(report, trace, &matcher.query());
    // The watch of a key or a pattern has seen nothing else.
    if (!matcher.query().mayBeName()) {
        answer.unrelated = {};
        return answer;
    }
    std::erase_if(answer.unrelated.problems, isRelated);
    held = withSeparateLocks(std::move(held));
    std::vector<SharedLock> otherFields;
    std::ranges::copy_if(held, std::back_inserter(otherFields),
        [&matcher](const SharedLock& lock) { return hasSeparateLocks(*lock) && !matcher.concerns(*lock); });
    std::erase_if(held, [&matcher](const SharedLock& lock) { return !matcher.concerns(*lock); });
    limitGroupsToMatches(report, matcher, finder, held, otherFields, trace);
    countMatchingLocks(report, answer, held);
    addUndiagnosedDatabase(report, answer);
    answer.unrelated.groups.removeIf([&report](const GroupSummary& other) {
        return !needsAttention(other)
            || std::ranges::any_of(std::as_const(report.groups), [&](const GroupSummary& own) {
                   return own.database == other.database && own.glob == other.glob && own.result <= other.result;
               });
    });
    return answer;
}

} // namespace lockscope
