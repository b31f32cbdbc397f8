// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/rememberedproblems.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/advice/fittingrole.h"
#include "assessment/problemage.h"
#include "assessment/results/sameproblem.h"
#include "assessment/rules/periodrules.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "families/lockrole.h"

#include <QCoreApplication>
#include <QMultiHash>

#include <algorithm>

namespace lockscope {

namespace {

struct RememberedText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

/// A problem of the observation.
struct ObservedProblem {
    Problem* problem = nullptr;
    ProblemIdentity identity {};
};

/// A short observation may see only one part of a deadlock, or rate a problem too low.
bool coversRemembered(const Problem& observed, const Problem& remembered, ProblemMatch match)
{
    if (match == ProblemMatch::Different
        || (observed.severity == TraceSeverity::Info && remembered.severity != TraceSeverity::Info))
        return false;
    return observed.kind == remembered.kind || remembered.kind != ProblemKind::Deadlock;
}

/// Returns whether the observation has found all of the problem. If a client waits for one of many abandoned locks, the
/// observation finds only that one, and `remembered` keeps the others.
bool removeObservedPart(Problem& remembered, const std::vector<ObservedProblem>& observed)
{
    const ProblemIdentity identity = identityOfProblem(remembered);
    const bool hasParts = remembered.kind == ProblemKind::Abandoned && remembered.locks.size() > 1;
    for (const ObservedProblem& own : observed) {
        // A recorder has no trace, so it cannot tell why holds expire.
        if (remembered.rule == Rule::RepeatedExpiry && own.problem->rule == Rule::NeverReleased
            && own.identity.database == identity.database && own.identity.group == identity.group)
            return true;

        const ProblemMatch match = compareProblems(own.identity, identity);
        if (!coversRemembered(*own.problem, remembered, match))
            continue;
        // A restart of Lockscope does not make a problem younger. Only the age of a hold has dated a blocking one.
        const bool isDatedBetter = remembered.rule == Rule::NoHandover && isDatedByLastRenewal(*own.problem);
        if (match == ProblemMatch::Same && !isDatedBetter && remembered.state() != ProblemState::Ended
            && (own.problem->startedAtMs == 0 || own.problem->startedAtMs > remembered.startedAtMs))
            own.problem->startedAtMs = remembered.startedAtMs;
        if (!hasParts)
            return true;
        std::erase_if(
            remembered.locks, [&own](const SharedLock& lock) { return own.identity.keys.contains(lock->key); });
        remembered.keys.removeIf([&own](const QByteArray& key) { return own.identity.keys.contains(key); });
        remembered.keyCount = 0;
    }
    return hasParts && remembered.locks.empty();
}

/// A recorder takes every access to a key for a waiter. The accesses continue, and a trace has shown that they are
/// reads.
bool isDisprovedByTrace(const Problem& remembered)
{
    const auto hasOnlyReaders = [](const SharedLock& lock) {
        return lock->extras->doubts && lock->extras->doubts->isPolled() && evidenceIn(*lock).isTraced()
            && !assess(*lock).isContended;
    };
    return remembered.kind == ProblemKind::Blocking && remembered.waiters < 0 && !remembered.locks.empty()
        && std::ranges::all_of(remembered.locks, hasOnlyReaders);
}

/// Whether the observation's remark is about the hold of a remembered problem.
bool repeatsRemembered(const Problem& remark, const Problem& remembered)
{
    if (remark.remembered || remark.severity != TraceSeverity::Info || remark.keys.size() != 1)
        return false;
    const bool isOfSameHold
        = remembered.isCurrent() || (remark.hasEnded() && remark.startedAtMs < remembered.endedAtMs);
    return isOfSameHold && remark.database == remembered.database && remembered.keys.contains(remark.keys.constFirst());
}

/// What the present shows about a problem whose end memory has not seen.
std::optional<Resolution> resolutionByPresent(const Problem& problem, const ErrorTrend& errors, bool acceptsWrites)
{
    if (isExplainedByDeclaration(problem))
        return Resolution::Declared;
    const auto isRenewed = [](const SharedLock& lock) { return assess(*lock).liveness == Liveness::Alive; };
    if (problem.kind == ProblemKind::Abandoned && !problem.locks.empty()
        && std::ranges::all_of(problem.locks, isRenewed))
        return Resolution::Renewed;
    const bool isOfServer = problem.kind == ProblemKind::Failing && problem.keys.isEmpty();
    if (isOfServer && acceptsWrites && (problem.rule == Rule::WritesRefused || errors.isQuiet()))
        return Resolution::Recovered;
    return {};
}

bool isPossibleWithoutLocks(LockRole role, Liveness liveness)
{
    const bool hasStopped = liveness == Liveness::Silent || liveness == Liveness::Gone;
    return role == LockRole::Leader ? !hasStopped : liveness != Liveness::Alive;
}

QString rememberedEndingText(HoldEnd ending)
{
    switch (ending) {
    case HoldEnd::Expired:
        return RememberedText::tr("ended at %1, when the lock expired");
    case HoldEnd::Forced:
        return RememberedText::tr("ended at %1 by a force-release");
    case HoldEnd::Released:
    case HoldEnd::HandedOver:
        return RememberedText::tr("ended at %1, when the lock was released");
    default:
        return RememberedText::tr("has ended; last seen at %1");
    }
}

/// The advice must follow what the observation learns: that the holder is alive, or that the value is data.
void refreshRememberedHolds(std::vector<Problem>& problems, const LockDelta& delta)
{
    QMultiHash<LockId, SharedLock*> holds;
    for (Problem& problem : problems) {
        for (SharedLock& lock : problem.locks)
            holds.insert(lock->id, &lock);
    }
    for (size_t i = 0; !holds.isEmpty() && i < delta.changed.size(); ++i) {
        for (auto [hold, end] = holds.equal_range(delta.changed[i]->id); hold != end; ++hold)
            **hold = delta.changed[i];
    }
    for (Problem& problem : problems) {
        if (!problem.locks.empty())
            problem.verdict.holdsData = holdsApplicationData(*problem.locks.front());
    }
}

} // namespace

void RememberedProblems::take(const LockDelta& delta)
{
    const WatchStatus& status = delta.status;
    m_acceptsWrites
        = status.link == LinkState::Ready && status.completeness.complete && rules::failingCommands(status, {}).empty();
    refreshRememberedHolds(m_problems, delta);
    for (Problem& problem : m_problems) {
        for (size_t i = 0; problem.isCurrent() && i < delta.events.size(); ++i) {
            const LockEvent& event = delta.events[i];
            if (problem.rule == Rule::LeaderExpired && event.kind == LockEventKind::Acquired
                && event.database == problem.database && problem.keys.contains(event.key))
                problem.resolve(Resolution::Succeeded, event.atMs);

            const std::optional<HoldEnd> ending = problem.locks.empty() ? std::nullopt : keyHoldEndOf(event);
            const auto isEnded = [&event](const SharedLock& lock) { return lock->id == event.id; };
            if (ending && std::erase_if(problem.locks, isEnded) > 0
                && (problem.locks.empty() || problem.kind == ProblemKind::Deadlock)) {
                problem.resolve(Resolution::HoldEnded, event.atMs);
                problem.ending = *ending;
            }
        }
    }
}

std::vector<Problem> RememberedProblems::problems(const ErrorTrend& errors) const
{
    std::vector<Problem> problems;
    for (const Problem& known : m_problems) {
        if (isDisprovedByTrace(known))
            continue;
        Problem& problem = problems.emplace_back(known);
        if (problem.state() == ProblemState::Ended && !isExplainedByDeclaration(problem))
            continue;
        if (const std::optional<Resolution> how = resolutionByPresent(problem, errors, m_acceptsWrites))
            problem.resolve(*how, problem.values.lastSeenMs);
    }
    return problems;
}

void addRememberedProblems(ProblemReport& report, std::vector<Problem> remembered)
{
    if (remembered.empty())
        return;
    std::vector<ObservedProblem> observed;
    observed.reserve(report.problems.size());
    for (Problem& problem : report.problems)
        observed.push_back({ &problem, identityOfProblem(problem) });

    std::vector<Problem> added;
    for (Problem& problem : remembered) {
        if (removeObservedPart(problem, observed))
            continue;
        const bool isDeclared = problem.hasEnded() && problem.resolution == Resolution::Declared;
        (isDeclared ? report.settled : added).push_back(std::move(problem));
    }
    std::erase_if(report.problems, [&added](const Problem& own) {
        return std::ranges::any_of(added, [&own](const Problem& one) { return repeatsRemembered(own, one); });
    });
    std::ranges::move(added, std::back_inserter(report.problems));
}

bool isExplainedByDeclaration(const Problem& remembered)
{
    const bool isInferredFromExpiries
        = remembered.rule == Rule::RepeatedExpiry || remembered.rule == Rule::NeverReleased;
    // A role does not explain a hold that had to be force-released.
    const bool isLongHold = (remembered.rule == Rule::NoHandover || remembered.rule == Rule::NoTtl)
        && (remembered.state() != ProblemState::Ended || remembered.resolution == Resolution::Declared);
    const auto isPossible = [&remembered](LockRole role) {
        return remembered.locks.empty() ? isPossibleWithoutLocks(role, remembered.verdict.liveness)
                                        : isRolePossible(role, remembered);
    };
    return !remembered.keys.isEmpty() && std::ranges::all_of(remembered.keys, [&](const QByteArray& key) {
        const KnownRole known = knownRoleOf(key, FamilyId::None);
        if (known.source != RoleSource::Declared || known.role == LockRole::Mutex || known.role == LockRole::Schedule)
            return false;
        return known.role == LockRole::None || (isInferredFromExpiries && known.role == LockRole::Throttle)
            || (isLongHold && isPossible(known.role));
    });
}

QString resolvedPhrase(const Problem& problem)
{
    const QString time = wallSecondText(problem.endedAtMs);
    if (problem.resolution == Resolution::HoldEnded)
        return rememberedEndingText(problem.ending).arg(time);
    if (problem.resolution == Resolution::NotSeen)
        return RememberedText::tr("not seen again since %1").arg(time);
    return RememberedText::tr("has ended, because %1; last seen at %2").arg(resolutionText(problem.resolution), time);
}

QString rememberedPhrase(const Problem& problem)
{
    QStringList parts;
    if (problem.rule == Rule::DroppedByServer)
        parts += RememberedText::tr("%1 at %2").arg(lossText(problem.values.loss), wallSecondText(problem.startedAtMs));
    else if (problem.rule == Rule::LeaderExpired && !problem.hasEnded())
        parts += RememberedText::tr("the leader's lock expired at %1; no successor seen")
                     .arg(wallSecondText(problem.startedAtMs));
    else if (problem.hasEnded())
        parts += resolvedPhrase(problem);
    else
        parts += RememberedText::tr("since %1, last confirmed at %2")
                     .arg(wallSecondText(problem.startedAtMs), wallSecondText(problem.values.lastSeenMs));
    if (!problem.values.alerts.isEmpty())
        parts += RememberedText::tr("alert: %1").arg(displayText(problem.values.alerts.join(u", ").toUtf8()));
    if (problem.verdict.isPresumed && !problem.hasEnded())
        parts += RememberedText::tr("this may be a new hold with the same token");
    return parts.join(u"; ");
}

} // namespace lockscope
