// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/problemfinder.h"

#include "assessment/advice/faultyholds.h"
#include "assessment/commoncause.h"
#include "assessment/groupfacts.h"
#include "assessment/holdidentity.h"
#include "assessment/problemage.h"
#include "assessment/rules/periodrules.h"
#include "assessment/suspicions.h"
#include "assessment/thresholds.h"
#include "audit/auditplace.h"
#include "families/familyregistry.h"
#include "families/heuristics/plainfamily.h"
#include "families/lockrole.h"
#include "families/model/ownerhints.h"
#include "families/model/tokenshape.h"
#include "families/separatelocks.h"
#include "locks/jobstate.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>
#include <deque>
#include <map>
#include <span>

// The locks of one process are one problem. If their tokens name no process, locks are joined if their renewals stopped
// together, if they expired together, if they were acquired within 3 s and then abandoned, or if their holders'
// connections from one host have closed. Three or more holders that stop together are one problem, a stopped fleet.

namespace lockscope {

namespace {

using Candidate = ProblemFinder::Candidate;

struct FinderText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

/// Nothing tells when a hold ends that only the trace knew, so it counts only while the trace is current.
constexpr Milliseconds currentReportAge = 10s;
constexpr Milliseconds recentReportAge = 15min;

struct AssessedLock {
    const Candidate* candidate = nullptr;
    Assessment verdict;

    [[nodiscard]] const LockRecord& record() const { return *candidate->lock; }
    /// Refusals that may be normal concern the group, whoever holds its keys.
    [[nodiscard]] bool isRemark() const
    {
        return !verdict.isWarning() && (verdict.isOnlyRefused() || (verdict.waiters < 0 && !verdict.mayStillRenew()));
    }
};

/// Equal for the locks of one process; empty if the process is unknown.
const QByteArray& processOfCandidate(const Candidate& candidate)
{
    if (candidate.process)
        return *candidate.process;
    const LockRecord& lock = *candidate.lock;
    candidate.process = lock.hasToken ? processKeyOf(lock.family, lock.token) : QByteArray();
    const HoldEvidence* evidence = lock.extras->evidence.get();
    if (candidate.process->isEmpty() && evidence && evidence->holders.size() == 1) {
        const TracedHolder& holder = evidence->holders.first();
        // A multiplexing proxy sends the commands of many processes on one connection.
        const bool isShared = std::ranges::count(evidence->waiters, holder.client.address, &TracedClient::address) > 0;
        if (holder.certainty == TraceCertainty::Observed && !holder.client.address.startsWith("unix:") && !isShared)
            candidate.process = holder.client.address;
    }
    return *candidate.process;
}

/// As tokenOriginOf(), but cached where that is slow.
QByteArray certainOriginOf(const Candidate& candidate)
{
    return decodeTimeUuid(candidate.lock->token) ? tokenOriginOf(*candidate.lock) : processOfCandidate(candidate);
}

const QByteArray& patternOfCandidate(const Candidate& candidate)
{
    if (candidate.pattern)
        return *candidate.pattern;
    const QByteArray& key = candidate.lock->key;
    candidate.pattern = groupPatternOf(key);
    // A pattern can select thousands of permanent keys whose identifiers are words.
    if (candidate.pattern == key && !candidate.lock->hasDeadline() && key.contains(':') && !hasLockLikeName(key))
        candidate.pattern = key.first(key.lastIndexOf(':')) + ":*";
    return *candidate.pattern;
}

bool isWorseLock(const AssessedLock& one, const AssessedLock& other)
{
    const auto rank = [](const AssessedLock& lock) {
        const bool isNamed = lock.record().extras->evidence && !lock.record().extras->evidence->holders.isEmpty();
        // If only some locks of a stopped holder prove that it is gone, the advice follows the others.
        return std::tuple(lock.verdict.rule == Rule::RenewalsStopped,
            isNamed && lock.verdict.liveness == Liveness::Alive, lock.verdict.waiters,
            std::chrono::floor<std::chrono::minutes>(lock.verdict.heldFor));
    };
    return rank(one) != rank(other) ? rank(one) > rank(other) : one.record().key < other.record().key;
}

/// A client that waits for several of the locks counts once.
qint32 distinctWaiters(const std::vector<AssessedLock>& locks)
{
    QSet<QByteArray> named;
    qint64 count = -1;
    for (const AssessedLock& lock : locks) {
        if (lock.verdict.waiters < 0)
            continue;
        count = std::max<qint64>(count, 0) + lock.verdict.waiters;
        const HoldEvidence* evidence = lock.record().extras->evidence.get();
        const bool hasSharedConnections = evidence && evidence->waiters.size() < HoldEvidence::mostNamedClients
            && lock.verdict.waiters > evidence->waiters.size();
        QSet<QByteArray> own;
        for (const TracedClient& waiter :
            evidence&& lock.verdict.waiters > 0 ? evidence->waiters : QList<TracedClient>()) {
            // The address of a connection that several threads share does not identify any of them.
            if (!waiter.address.startsWith("unix:") && (!waiter.thread.isEmpty() || !hasSharedConnections))
                own.insert(waiter.address + waiter.thread);
        }
        count -= (own & named).size();
        named += own;
    }
    return qint32(std::min<qint64>(count, std::numeric_limits<qint32>::max()));
}

void addProblemLocks(Problem& problem, std::vector<AssessedLock> locks)
{
    if (locks.empty())
        return;
    std::ranges::sort(locks, isWorseLock);
    const QByteArray& process = processOfCandidate(*locks.front().candidate);
    problem.isOneProcess = locks.size() > 1 && !process.isEmpty();
    problem.database = locks.front().record().database;
    problem.verdict = locks.front().verdict;
    for (const AssessedLock& lock : locks) {
        problem.locks.push_back(lock.candidate->lock);
        problem.isOneProcess = problem.isOneProcess && processOfCandidate(*lock.candidate) == process;
        problem.isContended = problem.isContended || lock.verdict.isContended;
        problem.isWaiterCountExact = problem.isWaiterCountExact && lock.verdict.isWaiterCountExact
            && (lock.verdict.waiters >= 0 || !lock.verdict.isContended);
        if (lock.verdict.waiting >= 0)
            problem.waiting = std::max(problem.waiting, 0) + lock.verdict.waiting;
    }
    problem.waiters = distinctWaiters(locks);
    // A connection that waits for several locks may serve a task for each.
    if (problem.waiting > problem.waiters && evidenceIn(locks.front().record()).waiters.value(0).thread.isEmpty())
        problem.isWaiterCountExact = false;
    problem.waiting = std::min(problem.waiting, problem.waiters);
    if (problem.isContended && problem.waiters == 0)
        problem.waiters = -1;
}

/// Splits contended locks of one pattern into those that probably have one holder: their holders show no sign of life,
/// and they expire together or never.
std::vector<std::vector<AssessedLock>> splitByDeadline(std::vector<AssessedLock> locks)
{
    std::ranges::sort(locks, {}, [](const AssessedLock& lock) { return lock.record().deadline; });
    std::vector<std::vector<AssessedLock>> parts;
    for (const AssessedLock& lock : locks) {
        if (parts.empty()
            || lock.record().deadline - parts.back().front().record().deadline > threshold::commonDeadline)
            parts.emplace_back();
        parts.back().push_back(lock);
    }
    return parts;
}

void addHoldProblem(std::vector<Problem>& problems, const std::vector<AssessedLock>& members, const EvidenceMoment& now)
{
    Problem& problem = problems.emplace_back(
        Problem::of(members.front().verdict.rule, TraceSeverity::Info, TraceCertainty::Probable));
    addProblemLocks(problem, members);
    problem.rule = problem.verdict.rule;
    problem.certainty = problem.verdict.certainty;
    problem.startedAtMs = now.wallMs;
    for (const AssessedLock& lock : members) {
        problem.severity = std::max(problem.severity, lock.verdict.severity);
        const Milliseconds age = problemAgeOf(lock.record(), lock.verdict, now.steady);
        problem.startedAtMs = std::min(problem.startedAtMs, now.wallMs - age.count());
    }
    for (const SharedLock& lock : problem.locks)
        problem.keys.append(lock->key);
}

/// Joins the sets of locks whose holders stopped together, whatever their groups.
void joinStoppedHolders(std::vector<std::vector<AssessedLock>>& parts)
{
    // Such sets are neighbors in this order, which avoids comparing all pairs.
    const auto order = [](const std::vector<AssessedLock>& part) {
        const AssessedLock& lock = part.front();
        const QByteArray address = evidenceIn(lock.record()).holders.value(0).client.address;
        const QByteArray& process = processOfCandidate(*lock.candidate);
        return std::tuple(lock.record().database, lock.verdict.rule, lock.verdict.liveness,
            process == address ? QByteArray() : certainOriginOf(*lock.candidate),
            address.left(address.lastIndexOf(':')), lock.verdict.lastSign, lock.record().acquiredAt);
    };
    std::ranges::sort(parts, {}, order);
    for (std::vector<AssessedLock>& part : std::exchange(parts, {})) {
        const AssessedLock* first = parts.empty() ? nullptr : &parts.back().front();
        if (first && haveStoppedTogether(first->record(), first->verdict, part.front().record(), part.front().verdict))
            std::ranges::copy(part, std::back_inserter(parts.back()));
        else
            parts.push_back(std::move(part));
    }
}

bool isOfCommonStop(const AssessedLock& lock)
{
    const Assessment& verdict = lock.verdict;
    const bool hasStopped = verdict.rule == Rule::HolderGone || verdict.rule == Rule::RenewalsStopped;
    return hasStopped && verdict.hasStoppedWithOthers() && verdict.isWarning() && !verdict.isPresumed
        && !verdict.holdsData;
}

/// The process that the token names, or else the host that a trace saw; empty if neither is known.
QByteArray stoppedHolderOf(const AssessedLock& lock)
{
    const QByteArray origin = tokenOriginOf(lock.record());
    const QList<TracedHolder>& traced = evidenceIn(lock.record()).holders;
    const bool wasObserved = traced.size() == 1 && traced.first().certainty == TraceCertainty::Observed;
    return origin.isEmpty() && wasObserved ? traced.first().client.ip() : origin;
}

/// Joins the sets of locks of one common stop, unless they are known to have different holders. One holder's locks can
/// differ in their pattern, connection, waiters and evidence.
void joinCommonStops(std::vector<std::vector<AssessedLock>>& parts)
{
    std::map<std::pair<qint32, SteadyTime>, std::map<QByteArray, std::vector<AssessedLock>>> stops;
    std::set<SteadyTime> times;
    for (std::vector<AssessedLock>& part : std::exchange(parts, {})) {
        const auto member = std::ranges::find_if(part, isOfCommonStop);
        if (member == part.end()) {
            parts.push_back(std::move(part));
            continue;
        }
        auto& holders = stops[{ member->record().database, unifiedStopTime(times, member->verdict.commonStopAt) }];
        std::ranges::copy(part, std::back_inserter(holders[stoppedHolderOf(*member)]));
    }

    for (auto& [stop, holders] : stops) {
        // A trace may have seen only some of the holder's renewals.
        const bool isNamedByTrace = tokenOriginOf(holders.rbegin()->second.front().record()).isEmpty();
        if (holders.size() == 2 && holders.contains({}) && isNamedByTrace) {
            std::ranges::copy(holders.begin()->second, std::back_inserter(holders.rbegin()->second));
            holders.erase(holders.begin());
        }
        for (auto& [holder, locks] : holders)
            parts.push_back(std::move(locks));
    }
}

/// Joins the sets of locks of different processes and hosts that stopped at one moment.
void joinStoppedFleet(std::vector<std::vector<AssessedLock>>& parts)
{
    constexpr std::ptrdiff_t smallestFleet = 3; // two holders can stop together by chance
    const auto stopOf = [](const AssessedLock& lock) { return stopTimeOf(lock.record(), lock.verdict); };
    const auto kindOf = [](const std::vector<AssessedLock>& part) {
        return std::tuple(part.front().record().database, part.front().verdict.rule, part.front().verdict.liveness);
    };

    std::vector<std::vector<AssessedLock>> stopped;
    for (std::vector<AssessedLock>& part : std::exchange(parts, {}))
        (std::ranges::count(part, unknownTime, stopOf) == 0 ? stopped : parts).push_back(std::move(part));
    std::ranges::sort(stopped, {}, [&](const auto& part) { return std::pair(kindOf(part), stopOf(part.front())); });

    for (auto first = stopped.begin(); first != stopped.end();) {
        const auto end = std::find_if(first, stopped.end(), [&](const std::vector<AssessedLock>& part) {
            return kindOf(part) != kindOf(*first)
                || stopOf(part.front()) - stopOf(first->front()) > threshold::commonStop;
        });
        const auto next = end - first >= smallestFleet ? end : std::next(first);
        for (parts.emplace_back(); first != next; ++first)
            std::ranges::copy(*first, std::back_inserter(parts.back()));
    }
}

/// For a lock that no known process links to others. The first letter says what the locks have in common: the stop,
/// the name, the token, the deadline (which the caller compares) or only the key.
QByteArray likelyCauseOf(const AssessedLock& lock, bool sharesToken)
{
    const LockRecord& record = lock.record();
    if (isOfCommonStop(lock)) {
        const qint64 stop = lock.verdict.commonStopAt.time_since_epoch().count();
        return 's' + QByteArray::number(stop) + ' ' + stoppedHolderOf(lock);
    }
    if (!lock.verdict.isContended || lock.isRemark())
        return 'n' + patternOfCandidate(*lock.candidate);
    if (sharesToken && tokenScopeOf(record.token, record.type, record.family) == TokenScope::Random)
        return 't' + record.token;
    const bool isUnclaimed = (processOfCandidate(*lock.candidate).isEmpty() || decodeTimeUuid(record.token))
        && lock.verdict.liveness != Liveness::Alive
        && (record.hasDeadline() || lock.verdict.liveness == Liveness::Silent);
    if (isUnclaimed)
        return 'd' + certainOriginOf(*lock.candidate) + patternOfCandidate(*lock.candidate);
    return 'k' + record.key;
}

/// Blocking and abandoned locks. One process is one cause; abandoned locks with similar names probably have one too.
void addHoldProblems(std::vector<Problem>& problems, const std::vector<AssessedLock>& locks, const EvidenceMoment& now)
{
    // Data, or a presumed or merely notable lock, must not share the advice of the others.
    using Cause = std::tuple<Rule, Liveness, bool, bool, bool, qint32, QByteArray>;
    const auto causeOf = [](const AssessedLock& lock, const QByteArray& what) {
        const Assessment& verdict = lock.verdict;
        return Cause(verdict.rule, lock.isRemark() ? Liveness::Unknown : verdict.liveness, verdict.isWarning(),
            verdict.isPresumed, verdict.holdsData, lock.record().database, what);
    };
    std::map<Cause, std::vector<AssessedLock>> byProcess;
    for (const AssessedLock& lock : locks) {
        if (!lock.verdict.problem || lock.verdict.finding)
            continue;
        // A command and a heading can name only one field of a key.
        if (hasSeparateLocks(lock.record()) && lock.verdict.isContended)
            addHoldProblem(problems, { lock }, now);
        else
            byProcess[causeOf(lock, processOfCandidate(*lock.candidate))].push_back(lock);
    }
    std::map<Cause, std::vector<AssessedLock>> groups;
    for (const auto& [cause, members] : byProcess) {
        const auto& process = std::get<QByteArray>(cause);
        QHash<QByteArray, int> tokens;
        for (const AssessedLock& lock : members)
            ++tokens[lock.record().token];
        for (const AssessedLock& lock : members) {
            const bool isOfProcess = members.size() > 1 && !process.isEmpty() && !lock.isRemark();
            groups[causeOf(lock,
                       isOfProcess ? QByteArray('p' + process)
                                   : likelyCauseOf(lock, tokens.value(lock.record().token) > 1))]
                .push_back(lock);
        }
    }
    std::vector<std::vector<AssessedLock>> parts;
    for (auto& [cause, members] : groups) {
        if (std::get<QByteArray>(cause).startsWith('d'))
            std::ranges::move(splitByDeadline(std::move(members)), std::back_inserter(parts));
        else
            parts.push_back(std::move(members));
    }
    joinStoppedHolders(parts);
    joinCommonStops(parts);
    joinStoppedFleet(parts);
    for (const std::vector<AssessedLock>& part : parts)
        addHoldProblem(problems, part, now);
}

/// Records carry copies of a finding from different reports of a trace.
void addDistinctFinding(QList<TraceFinding>& findings, const TraceFinding& finding)
{
    const auto isSame = [&finding](const TraceFinding& known) {
        return known.kind == finding.kind && known.database == finding.database
            && std::ranges::any_of(finding.keys, [&known](const QByteArray& key) { return known.keys.contains(key); });
    };
    if (!finding.keys.isEmpty() && problemKindOf(finding) && std::ranges::none_of(findings, isSame))
        findings.append(finding);
}

void addFindingProblems(std::vector<Problem>& problems, const std::vector<AssessedLock>& locks,
    const TraceReport* trace, const EvidenceMoment& now)
{
    QList<TraceFinding> findings;
    // A deadlock ends with its holds, so only their records can tell whether it still exists.
    for (const TraceFinding& finding : trace ? trace->findings : QList<TraceFinding>()) {
        if (finding.kind != TraceFinding::Kind::Deadlock)
            addDistinctFinding(findings, finding);
    }
    std::vector<AssessedLock> named;
    for (const AssessedLock& lock : locks) {
        const HoldEvidence* evidence = lock.record().extras->evidence.get();
        if (!evidence || evidence->findings.isEmpty())
            continue;
        named.push_back(lock);
        for (const TraceFinding& finding : evidence->findings)
            addDistinctFinding(findings, finding);
    }
    for (const TraceFinding& finding : std::as_const(findings)) {
        Problem problem = Problem::of(ruleOf(finding).value_or(Rule::Misuse), finding.severity, finding.certainty);
        problem.database = finding.database;
        problem.keys = finding.keys;
        problem.keyCount = finding.keyCount > finding.keys.size() ? finding.keyCount : 0;
        problem.isKeyCountExact = finding.isKeyCountExact;
        problem.finding = finding;
        std::vector<AssessedLock> members;
        std::ranges::copy_if(named, std::back_inserter(members),
            [&finding](const AssessedLock& lock) { return finding.names(lock.record().database, lock.record().key); });
        addProblemLocks(problem, members);
        const SteadyTime seenAt = finding.seenAt == unknownTime && trace
            ? now.steadyOf(trace->startedMs + trace->durationMs)
            : finding.seenAt;
        problem.finding->seenAt = seenAt;
        problem.verdict.findingAge
            = seenAt == unknownTime ? 0ms : std::chrono::duration_cast<Milliseconds>(now.steady - seenAt);
        problem.startedAtMs
            = problem.kind == ProblemKind::Deadlock ? now.wallMs - problem.verdict.heldFor.count() : now.wallOf(seenAt);
        problems.push_back(std::move(problem));
    }
}

/// The warning of a finished trace replaces the group's lead, so it must tell of the expiries since that trace.
void addLaterExpiries(std::vector<Problem>& problems, const LockAccount& account, const EvidenceMoment& now)
{
    for (Problem& problem : problems) {
        const LockAccount::Totals* group = problem.finding && problem.kind != ProblemKind::Deadlock
            ? account.totalsOf(problem.database, problem.keys.value(0))
            : nullptr;
        const qint64 seenMs = now.wallMs - problem.verdict.findingAge.count();
        if (group && group->lapses.lastMs > seenMs + threshold::slack.count())
            problem.values.lastSeenMs = group->lapses.lastMs;
    }
}

/// Adds the problems whose cause is not reported yet. A trace and the watch can see the same expiries or losses, and a
/// problem that has recurred is current.
void addUnexplained(std::vector<Problem>& problems, std::vector<Problem> more)
{
    const auto isSameCause = [](const Problem& known, const Problem& problem) {
        if (known.isHazard())
            return false;
        const auto isShared = [&](const QByteArray& key) {
            const bool isOfGroup = problem.rule == Rule::RepeatedExpiry || problem.rule == Rule::NeverReleased;
            return isOfGroup ? groupPatternOf(key) == groupPatternOf(problem.keys.first()) : problem.keys.contains(key);
        };
        const bool isUnreleased = problem.rule == Rule::NeverReleased || problem.ending == HoldEnd::Expired;
        const bool hasExpired = problem.rule == Rule::RepeatedExpiry || isUnreleased;
        const bool doReleasesFail = known.rule == Rule::CommandErrors
            || (known.finding && known.finding->kind == TraceFinding::Kind::FailedRelease);
        const bool causesWaits
            = doReleasesFail || (known.finding && known.finding->kind == TraceFinding::Kind::MissedWakeup);
        // Other locking errors do not say that clients wait long.
        if (known.rule == Rule::Misuse && problem.kind == ProblemKind::Contended && !causesWaits)
            return false;
        const bool isExplained = (known.kind == problem.kind && problem.rule != Rule::NeverReleased)
            || problem.severity == TraceSeverity::Info || (hasExpired && doReleasesFail)
            || ((known.kind == ProblemKind::LeaseTooShort || known.rule == Rule::NeverReleased) && isUnreleased);
        return isExplained && known.severity >= problem.severity && known.database == problem.database
            && std::ranges::any_of(known.keys, isShared);
    };
    const size_t known = problems.size();
    for (Problem& problem : more) {
        if (std::ranges::none_of(
                std::span(problems).first(known), [&](const Problem& one) { return isSameCause(one, problem); }))
            problems.push_back(std::move(problem));
    }
}

void addPossibleCycles(std::vector<Problem>& problems, const TraceReport& trace)
{
    for (const TraceFinding& finding : trace.findings) {
        if (finding.cycle.isEmpty() || ruleOf(finding))
            continue;
        for (Problem& problem : problems) {
            const auto isHeld = [&problem](const DeadlockStep& step) { return problem.keys.contains(step.holds); };
            if (problem.kind == ProblemKind::Blocking && problem.database == finding.database
                && std::ranges::any_of(finding.cycle, isHeld))
                problem.possibleCycle = finding.cycle;
        }
    }
}

/// If holders of a group are seen to return to their expired locks, a holder that does not renew is still working.
void dropSlowHolders(std::vector<Problem>& problems)
{
    QSet<LockPlace> overrun;
    const auto groupOf
        = [](const Problem& problem) { return LockPlace(problem.database, groupPatternOf(problem.keys.value(0))); };
    for (const Problem& problem : problems) {
        if (problem.rule == Rule::WorkOutlastsTtl && problem.isCurrent() && !problem.remembered)
            overrun.insert(groupOf(problem));
    }
    std::erase_if(problems, [&](const Problem& problem) {
        return problem.rule == Rule::RenewalsStopped && !problem.isContended && overrun.contains(groupOf(problem));
    });
}

/// Nobody holds a key on which the lock's commands fail, although the failed attempts look like polling.
void dropHoldsOfWrongType(std::vector<Problem>& problems)
{
    QSet<LockPlace> failing;
    for (const Problem& problem : std::as_const(problems)) {
        if (problem.values.errorCode != "WRONGTYPE")
            continue;
        for (const QByteArray& key : problem.keys)
            failing.insert({ problem.database, key });
    }

    std::erase_if(problems, [&failing](const Problem& problem) {
        const auto fails = [&](const QByteArray& key) { return failing.contains({ problem.database, key }); };
        return problem.isAboutCurrentHolds() && problem.verdict.holdsData && std::ranges::all_of(problem.keys, fails);
    });
}

/// The watch cannot see these problems end, so their warnings outlast the trace and show its age.
void addTracedProblems(std::vector<Problem>& problems, const TraceReport& trace, Milliseconds age)
{
    for (const auto rule :
        { &rules::invalidTtl, &rules::noFreePermit, &rules::neverReleased, &rules::waitersOnFreeLock }) {
        std::vector<Problem> found = rule(trace);
        if (age > currentReportAge) {
            std::erase_if(found, [](const Problem& problem) { return problem.severity == TraceSeverity::Info; });
            for (Problem& problem : found)
                problem.verdict.evidenceAge = age;
        }
        addUnexplained(problems, std::move(found));
    }
}

/// `trace`: a current one, or null.
void addPeriodProblems(std::vector<Problem>& problems, const TraceReport* trace, std::vector<Problem> ended)
{
    if (!trace)
        return addUnexplained(problems, std::move(ended));
    // A hold that has ended explains the waits for it, unless a queue remains.
    std::vector<Problem> queues;
    std::vector<Problem> pastWaits;
    for (Problem& problem : rules::longWaits(*trace)) {
        const bool isQueue = problem.values.count > 1
            && Milliseconds(problem.waiting * trace->durationMs / problem.values.count) >= threshold::longWait;
        (isQueue ? queues : pastWaits).push_back(std::move(problem));
    }
    addUnexplained(problems, std::move(queues));
    addUnexplained(problems, rules::repeatedRun(*trace));
    addPossibleCycles(problems, *trace);
    addUnexplained(problems, std::move(ended));
    addUnexplained(problems, std::move(pastWaits));
    addUnexplained(problems, rules::saturated(*trace));
    addUnexplained(problems, rules::refusingKey(*trace));
}

/// Advice needs the library even if the lock is gone. `trace` and `memory` may be null.
void addProblemFamilies(
    std::vector<Problem>& problems, const LockAccount& account, const TraceReport* trace, const Recollection* memory)
{
    for (Problem& problem : problems) {
        FamilyId& family = problem.values.family;
        if (family != FamilyId::None || problem.keys.isEmpty())
            continue;
        const QByteArray& key = problem.keys.constFirst();
        if (!problem.locks.empty()) {
            family = problem.locks.front()->family;
        } else if (const LockAccount::Totals* watched = account.totalsOf(problem.database, key)) {
            family = watched->family;
        } else if (const TracedLock* traced = trace ? trace->find(problem.database, key) : nullptr) {
            family = FamilyRegistry::instance().byName(traced->family.toUtf8());
        } else if (memory) {
            const auto group = std::ranges::find(memory->groups, groupPatternOf(key), &RememberedGroup::pattern);
            family = group == memory->groups.end() ? family : group->family;
        }
    }
}

bool isWorseProblem(const Problem& one, const Problem& other)
{
    const auto rank = [](const Problem& problem) {
        // Misuse is a risk. The clients that wait for such a lock are not blocked by it.
        const bool blocks = problem.isContended && problem.kind != ProblemKind::Misuse;
        const LockDoubts* doubts = problem.locks.empty() ? nullptr : problem.locks.front()->extras->doubts.get();
        const int beyondNormal
            = blocks && doubts && doubts->holdLength() == HoldLength::LongerThanPeers ? 1 + doubts->holdFactorLog2 : 0;
        return std::tuple(problem.severity != TraceSeverity::Info, !problem.hasEnded(), !problem.isHazard(),
            problem.severity, problem.kind == ProblemKind::Deadlock, blocks, beyondNormal,
            blocks && problem.waiting != 0, blocks ? std::max(problem.waiters, 1) : 0, -int(problem.rule),
            problem.keys.size());
    };
    // The fields of one key can have a problem each.
    const auto name = [](const Problem& problem) {
        return std::pair(problem.keys.value(0), problem.locks.empty() ? QByteArray() : problem.locks.front()->token);
    };
    return rank(one) != rank(other) ? rank(one) > rank(other) : name(one) < name(other);
}

/// The watch's record of one field of a hash, if that field is a lock of its own, keeps refusing clients, and has no
/// traced evidence yet.
std::optional<LockRecord> untracedField(const TracedLock& lock, const QHash<LockPlace, SharedLock>& hashes)
{
    if (lock.refusalsOnHold < threshold::blockingRefusals)
        return {};
    const SharedLock hash = hashes.value({ lock.database, lock.key });
    for (const SharedLock& field : hash ? withSeparateLocks({ hash }) : std::vector<SharedLock>()) {
        if (lock.tokenIds.contains(traceTokenId(field->token)) && !evidenceIn(*field).isTraced())
            return *field;
    }
    return {};
}

/// The held locks of the trace whose evidence no record of the watch carries.
std::deque<Candidate> unlistedLocks(const TraceReport& trace, const QHash<quint32, Candidate>& listed,
    const LockAccount& account, const EvidenceMoment& end)
{
    QSet<std::pair<qint32, QByteArray>> known;
    QHash<LockPlace, SharedLock> hashes;
    for (const Candidate& candidate : listed) {
        if (hasSeparateLocks(*candidate.lock))
            hashes.insert({ candidate.lock->database, candidate.lock->key }, candidate.lock);
        if (candidate.lock->extras->evidence && candidate.lock->extras->evidence->isTraced())
            known.insert({ candidate.lock->database, candidate.lock->key });
    }
    std::deque<Candidate> unlisted;
    const auto add = [&](const TracedLock& lock, std::optional<LockRecord> field) {
        HoldEvidence evidence = tracedEvidence(lock, end);
        addGroupFacts(evidence, account.totalsOf(lock.database, lock.key));
        for (const TraceFinding& finding : trace.findings) {
            if (ruleOf(finding) && finding.names(lock.database, lock.key))
                evidence.findings.append(finding);
        }
        if (field)
            field->extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
        unlisted.push_back({ field ? *field : tracedRecord(lock, evidence), {}, {} });
    };
    for (const TracedLock& lock : trace.locks) {
        if (lock.state != TracedLock::State::Held)
            continue;
        const std::optional<LockRecord> field = untracedField(lock, hashes);
        if (field || (!lock.waiters.isEmpty() && !known.contains({ lock.database, lock.key })))
            add(lock, field);
    }
    for (const TracedLock& lock : trace.otherFields) {
        if (const auto field = untracedField(lock, hashes))
            add(lock, field);
    }
    return unlisted;
}

/// Counts in `otherSuspects` the listed locks that are possibly stuck, but have no problem.
std::vector<AssessedLock> assessCandidates(const std::deque<Candidate>& unlisted,
    const QHash<quint32, Candidate>& listed, SteadyTime now, quint64& otherSuspects)
{
    std::vector<AssessedLock> locks;
    // With the token of a field that is a lock of its own, or else with an empty token.
    QMultiHash<LockPlace, QByteArray> traced;
    for (const Candidate& candidate : unlisted) {
        locks.push_back({ &candidate, assess(*candidate.lock, now) });
        if (locks.back().verdict.problem)
            traced.insert({ candidate.lock->database, candidate.lock->key }, candidate.lock->token);
    }
    const auto isTraced = [&traced](const LockRecord& lock) {
        const LockPlace place(lock.database, lock.key);
        return traced.contains(place, QByteArray()) || traced.contains(place, lock.token);
    };
    for (const Candidate& candidate : listed) {
        if (!traced.isEmpty() && isTraced(*candidate.lock))
            continue;
        locks.push_back({ &candidate, assess(*candidate.lock, now) });
        if (!locks.back().verdict.problem && isProbablyStuck(*candidate.lock)
            && jobStateOf(*candidate.lock) != JobState::Found)
            ++otherSuspects;
    }
    return locks;
}

void addExaminedServers(ProblemReport& diagnosis, const WatchStatus& status)
{
    for (const NodeStatus& node : status.nodes) {
        diagnosis.nodes += node.name;
        diagnosis.connections += node.connections;
    }
    diagnosis.servers = addressedServers(status);
    diagnosis.databases = status.databases.isEmpty() ? QList<qint32> { status.database } : status.databases;
}

void addTraceCoverage(Coverage& coverage, const TraceReport* trace)
{
    if (!trace || trace->stop == TraceStop::MonitorRefused) {
        return coverage.add({ BlindSpot::Kind::TraceNotRun,
            FinderText::tr(
                "MONITOR was not used, so deadlocks cannot be detected and some waiters and holders may be missed") });
    }

    // The trace repeats these counts of the watch, as they were when it started.
    for (const QList<BlindSpot> spots = trace->coverage.blindSpots(); const BlindSpot& spot : spots) {
        const bool isCount
            = spot.kind == BlindSpot::Kind::SampledKeys || spot.kind == BlindSpot::Kind::DatabasesLeftOut;
        if (!isCount || !coverage.has(spot.kind))
            coverage.add(spot);
    }
}

} // namespace

void ProblemFinder::remember(std::shared_ptr<const Recollection> memory, std::vector<Problem> problems)
{
    m_memory = std::move(memory);
    m_leases.remember(problems);
    m_remembered.replace(std::move(problems));
}

void ProblemFinder::take(const LockDelta& delta)
{
    m_remembered.take(delta);
    for (const LockEvent& event : delta.events) {
        m_account.take(event);
        m_leases.take(event, m_account);
        m_nested.take(event);
    }
    if (delta.eventsDropped > 0)
        m_account.noteMissedEvents();
    m_errors.take(delta.status);
    if (delta.reset) {
        m_candidates.clear();
        m_hasOmitted = false;
    }
    for (size_t i = 0; !m_candidates.isEmpty() && i < delta.removed.size(); ++i)
        m_candidates.remove(delta.removed[i].slot);
    for (const SharedLock& lock : delta.changed) {
        if (!m_candidates.isEmpty())
            m_candidates.remove(lock->id.slot);
        if (!mayHaveProblem(*lock) && (suspicionScore(*lock) == 0 || isPossible(*lock)))
            continue;
        // The ledger limits the number of records with evidence.
        if (m_candidates.size() < mostCandidates || lock->extras->evidence)
            m_candidates.insert(lock->id.slot, { lock, {}, {} });
        else
            m_hasOmitted = true;
    }
    m_status = delta.status;
}

bool ProblemFinder::isUndecided(bool isTraced) const
{
    const auto isJobSought = [](const Candidate& one) { return jobStateOf(*one.lock) == JobState::Sought; };
    // A trace decides by itself how long it waits for the holders of expired locks.
    return m_errors.isUndecided() || std::ranges::any_of(m_candidates, isJobSought)
        || (!isTraced && std::ranges::any_of(m_account.totals(), [](const LockAccount::Totals& group) {
               return group.expiries > 0 && group.shortLease.streak.expiries < threshold::conclusiveExpiries;
           }));
}

ProblemFinder ProblemFinder::snapshot() const
{
    ProblemFinder copy = *this;
    copy.m_candidates.detach(); // diagnose() writes to the candidates' caches
    return copy;
}

void ProblemFinder::addOwnLimits(Coverage& coverage) const
{
    if (m_hasOmitted) {
        coverage.add({ BlindSpot::Kind::NotChecked,
            FinderText::tr("Only the first %1 possibly stuck locks were assessed").arg(mostCandidates) });
    }
    for (const NodeStatus& node : m_status.nodes) {
        if (node.errors.byCode.contains("ERRORSTATS_DISABLED")) {
            coverage.add({ BlindSpot::Kind::NotChecked,
                FinderText::tr("%1 has stopped counting errors (ERRORSTATS_DISABLED), so failing lock commands may be "
                               "missed. CONFIG RESETSTAT enables the counters again")
                    .arg(node.name) });
        }
    }
    addJobQueueSpots(coverage, m_status);
    for (const QList<BlindSpot> gaps = m_memory ? m_memory->gaps : QList<BlindSpot>(); const BlindSpot& gap : gaps)
        coverage.add(gap);
}

ProblemReport ProblemFinder::diagnose(
    const TraceReport* trace, const EvidenceMoment& now, std::vector<Problem> ended) const
{
    const qint64 traceEndMs = trace ? trace->startedMs + trace->durationMs : 0;
    const Milliseconds traceAge(now.wallMs - traceEndMs);
    if (traceAge > recentReportAge)
        trace = nullptr;
    const std::deque<Candidate> unlisted = trace && traceAge <= currentReportAge
        ? unlistedLocks(*trace, m_candidates, m_account, { now.steadyOf(traceEndMs), traceEndMs })
        : std::deque<Candidate>();
    ProblemReport diagnosis;
    const std::vector<AssessedLock> locks
        = assessCandidates(unlisted, m_candidates, now.steady, diagnosis.otherSuspects);
    addFindingProblems(diagnosis.problems, locks, trace, now);
    joinLateReleases(diagnosis.problems);
    addLaterExpiries(diagnosis.problems, m_account, now);
    addHoldProblems(diagnosis.problems, locks, now);
    addUnexplained(diagnosis.problems, rules::deniedReleases(m_account, m_errors));
    if (trace)
        addUnexplained(diagnosis.problems, rules::failingScripts(*trace, m_errors));
    addUnexplained(diagnosis.problems, rules::repeatedExpiry(m_account, trace, now.wallMs));
    addUnexplained(diagnosis.problems, rules::failingCommands(m_status, m_errors));
    if (trace)
        addTracedProblems(diagnosis.problems, *trace, traceAge);
    addPeriodProblems(diagnosis.problems, traceAge <= currentReportAge ? trace : nullptr, std::move(ended));
    addUnexplained(diagnosis.problems, rules::leaderExpired(m_account, now.wallMs));
    m_leases.judge(diagnosis.problems, m_account, now.wallMs);
    std::vector<Problem> remembered = m_remembered.problems(m_errors);
    m_leases.judge(remembered, m_account, now.wallMs);
    addRememberedProblems(diagnosis, std::move(remembered));
    dropSlowHolders(diagnosis.problems);
    dropHoldsOfWrongType(diagnosis.problems);
    if (m_memory)
        std::ranges::move(
            rules::expiredPredecessor(diagnosis.problems, *m_memory), std::back_inserter(diagnosis.problems));
    addProblemFamilies(diagnosis.problems, m_account, trace, m_memory.get());
    std::ranges::sort(diagnosis.problems, isWorseProblem);
    if (trace)
        findFaultyHolds(diagnosis.problems, *trace);
    diagnosis.expiryStreaks = rules::expiryStreaks(m_account, trace, diagnosis.problems, now.wallMs);
    diagnosis.coverage = coverageOf(m_status);
    addTraceCoverage(diagnosis.coverage, trace);
    addOwnLimits(diagnosis.coverage);
    diagnosis.memory = m_memory;
    addExaminedServers(diagnosis, m_status);
    diagnosis.lockCount = std::max(m_status.locks, quint64(locks.size()));
    diagnosis.possibleLocks = m_status.possible;
    const bool wasRefused
        = trace && (trace->stop == TraceStop::MonitorRefused || trace->stop == TraceStop::CheckRefused);
    diagnosis.wasTraced = trace && (!wasRefused || trace->commands > 0); // permissions can be removed during a trace
    if (const std::optional<BlindSpot> unseen = waitersUnseenSpot(m_status); unseen && !diagnosis.wasTraced)
        diagnosis.coverage.add(*unseen);
    diagnosis.duration = Milliseconds(trace ? trace->durationMs : 0);
    diagnosis.tracedFor = diagnosis.wasTraced ? diagnosis.duration : Milliseconds(0);
    diagnosis.takenAt = now.steady;
    diagnosis.takenAtMs = now.wallMs;
    return diagnosis;
}

} // namespace lockscope
