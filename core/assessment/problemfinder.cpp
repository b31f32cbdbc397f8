// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/problemfinder.h"

#include "audit/auditplace.h"
#include "families/model/ownerhints.h"
#include "locks/names/keypattern.h"
#include "locks/suspicion.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>
#include <deque>
#include <map>

namespace lockscope {

namespace {

using namespace std::chrono_literals;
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
        if (holder.certainty == TraceCertainty::Observed && !holder.client.address.startsWith("unix:"))
            candidate.process = holder.client.address;
    }
    return *candidate.process;
}

const QByteArray& patternOfCandidate(const Candidate& candidate)
{
    if (!candidate.pattern)
        candidate.pattern = keyPatternOf(candidate.lock->key);
    return *candidate.pattern;
}

bool isWorseLock(const AssessedLock& one, const AssessedLock& other)
{
    const auto rank = [](const AssessedLock& lock) {
        const bool isNamed = lock.record().extras->evidence && !lock.record().extras->evidence->holders.isEmpty();
        return std::tuple(isNamed && lock.verdict.liveness == Liveness::Alive, lock.verdict.waiters,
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
        QSet<QByteArray> own;
        for (const TracedClient& waiter :
            evidence&& lock.verdict.waiters > 0 ? evidence->waiters : QList<TracedClient>()) {
            if (!waiter.address.startsWith("unix:"))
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
    }
    problem.waiters = distinctWaiters(locks);
    if (problem.isContended && problem.waiters == 0)
        problem.waiters = -1;
}

/// Blocking and abandoned locks. One process is one cause; abandoned locks with similar names probably have one too.
void addHoldProblems(std::vector<Problem>& problems, const std::vector<AssessedLock>& locks)
{
    using Cause = std::tuple<ProblemKind, Assessment::Cause, Liveness, qint32, QByteArray>;
    const auto causeOf = [](const AssessedLock& lock, const QByteArray& what) {
        return Cause(*lock.verdict.problem, lock.verdict.cause, lock.verdict.liveness, lock.record().database, what);
    };
    std::map<Cause, std::vector<AssessedLock>> byProcess;
    for (const AssessedLock& lock : locks) {
        if (lock.verdict.problem && !lock.verdict.finding)
            byProcess[causeOf(lock, processOfCandidate(*lock.candidate))].push_back(lock);
    }
    std::map<Cause, std::vector<AssessedLock>> groups;
    for (const auto& [cause, members] : byProcess) {
        const auto& process = std::get<QByteArray>(cause);
        for (const AssessedLock& lock : members) {
            const QByteArray what = members.size() > 1 && !process.isEmpty() ? QByteArray('p' + process)
                : lock.verdict.isContended                                   ? QByteArray('k' + lock.record().key)
                                           : QByteArray('n' + patternOfCandidate(*lock.candidate));
            groups[causeOf(lock, what)].push_back(lock);
        }
    }
    for (const auto& [cause, members] : groups) {
        Problem& problem = problems.emplace_back();
        addProblemLocks(problem, members);
        problem.kind = std::get<ProblemKind>(cause);
        problem.severity = TraceSeverity::Info;
        problem.certainty = problem.verdict.certainty;
        for (const AssessedLock& lock : members)
            problem.severity = std::max(problem.severity, lock.verdict.severity);
        for (const SharedLock& lock : problem.locks)
            problem.keys.append(lock->key);
    }
}

/// Records carry copies of a finding from different reports of a trace.
void addDistinctFinding(QList<TraceFinding>& findings, const TraceFinding& finding)
{
    const auto isSame = [&finding](const TraceFinding& known) {
        return known.kind == finding.kind
            && std::ranges::any_of(finding.keys, [&known](const QByteArray& key) { return known.keys.contains(key); });
    };
    if (!finding.keys.isEmpty() && problemKindOf(finding) && std::ranges::none_of(findings, isSame))
        findings.append(finding);
}

void addFindingProblems(
    std::vector<Problem>& problems, const std::vector<AssessedLock>& locks, const TraceReport* trace)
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
        Problem problem;
        problem.kind = problemKindOf(finding).value_or(ProblemKind::Misuse);
        problem.severity = finding.severity;
        problem.certainty = finding.certainty;
        problem.keys = finding.keys;
        problem.finding = finding;
        for (qsizetype i = 0; trace && i < trace->locks.size(); ++i)
            problem.database
                = trace->locks[i].key == finding.keys.first() ? trace->locks[i].database : problem.database;
        std::vector<AssessedLock> members;
        std::ranges::copy_if(named, std::back_inserter(members),
            [&finding](const AssessedLock& lock) { return finding.keys.contains(lock.record().key); });
        addProblemLocks(problem, members);
        problems.push_back(std::move(problem));
    }
}

bool isWorseProblem(const Problem& one, const Problem& other)
{
    const auto rank = [](const Problem& problem) {
        // Misuse is a risk. The clients that wait for such a lock are not blocked by it.
        const bool blocks = problem.isContended && problem.kind != ProblemKind::Misuse;
        return std::tuple(problem.severity != TraceSeverity::Info, problem.kind == ProblemKind::Deadlock,
            blocks ? std::max(problem.waiters, 1) : 0, -int(problem.kind), problem.severity, problem.keys.size());
    };
    return rank(one) != rank(other) ? rank(one) > rank(other) : one.keys.first() < other.keys.first();
}

/// The held locks of the trace whose evidence no record of the watch carries.
std::deque<Candidate> unlistedLocks(
    const TraceReport& trace, const QHash<quint32, Candidate>& listed, const EvidenceMoment& end)
{
    QSet<std::pair<qint32, QByteArray>> known;
    for (const Candidate& candidate : listed) {
        if (candidate.lock->extras->evidence && candidate.lock->extras->evidence->isTraced())
            known.insert({ candidate.lock->database, candidate.lock->key });
    }
    std::deque<Candidate> unlisted;
    for (const TracedLock& lock : trace.locks) {
        if (lock.state != TracedLock::State::Held || lock.waiters.isEmpty()
            || known.contains({ lock.database, lock.key }))
            continue;
        HoldEvidence evidence = tracedEvidence(lock, end);
        for (const TraceFinding& finding : trace.findings) {
            if (problemKindOf(finding) && finding.keys.contains(lock.key))
                evidence.findings.append(finding);
        }
        unlisted.push_back({ tracedRecord(lock, evidence), {}, {} });
    }
    return unlisted;
}

Coverage traceCoverageOf(const TraceReport* trace)
{
    if (!trace || trace->stop == TraceStop::MonitorRefused) {
        return Coverage({ BlindSpot::Kind::TraceNotRun,
            FinderText::tr(
                "MONITOR was not used, so deadlocks cannot be detected and some waiters and holders may be missed") });
    }
    return trace->coverage;
}

} // namespace

void ProblemFinder::take(const LockDelta& delta)
{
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

ProblemFinder ProblemFinder::snapshot() const
{
    ProblemFinder copy = *this;
    copy.m_candidates.detach(); // diagnose() writes to the candidates' caches
    return copy;
}

ProblemReport ProblemFinder::diagnose(const TraceReport* trace, const EvidenceMoment& now) const
{
    const qint64 traceEndMs = trace ? trace->startedMs + trace->durationMs : 0;
    const Milliseconds traceAge(now.wallMs - traceEndMs);
    if (traceAge > recentReportAge)
        trace = nullptr;
    const std::deque<Candidate> unlisted = trace && traceAge <= currentReportAge
        ? unlistedLocks(*trace, m_candidates, { now.steadyOf(traceEndMs), traceEndMs })
        : std::deque<Candidate>();
    ProblemReport diagnosis;
    std::vector<AssessedLock> locks;
    QSet<std::pair<qint32, QByteArray>> traced;
    for (const Candidate& candidate : unlisted) {
        locks.push_back({ &candidate, assess(*candidate.lock, now.steady) });
        if (locks.back().verdict.problem)
            traced.insert({ candidate.lock->database, candidate.lock->key });
    }
    for (const Candidate& candidate : m_candidates) {
        if (!traced.isEmpty() && traced.contains({ candidate.lock->database, candidate.lock->key }))
            continue;
        locks.push_back({ &candidate, assess(*candidate.lock, now.steady) });
        diagnosis.otherSuspects += !locks.back().verdict.problem && isProbablyStuck(*candidate.lock) ? 1 : 0;
    }
    addFindingProblems(diagnosis.problems, locks, trace);
    addHoldProblems(diagnosis.problems, locks);
    std::ranges::sort(diagnosis.problems, isWorseProblem);

    diagnosis.coverage = coverageOf(m_status);
    diagnosis.coverage.merge(traceCoverageOf(trace));
    if (m_hasOmitted) {
        diagnosis.coverage.add({ BlindSpot::Kind::NotChecked,
            FinderText::tr("Only the first %1 possibly stuck locks were assessed").arg(mostCandidates) });
    }
    for (const NodeStatus& node : m_status.nodes)
        diagnosis.nodes += node.name;
    diagnosis.servers = addressedServers(m_status);
    diagnosis.databases = m_status.databases.isEmpty() ? QList<qint32> { m_status.database } : m_status.databases;
    diagnosis.lockCount = std::max(m_status.locks, quint64(locks.size()));
    diagnosis.wasTraced = trace && trace->stop != TraceStop::MonitorRefused;
    diagnosis.duration = Milliseconds(trace ? trace->durationMs : 0);
    diagnosis.takenAt = now.steady;
    diagnosis.takenAtMs = now.wallMs;
    return diagnosis;
}

} // namespace lockscope
