// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/releaseadvice.h"

#include "assessment/assessmenttext.h"
#include "assessment/rules/rules.h"
#include "base/text/bytetext.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct ReleaseAdviceText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Monitor)
};

constexpr qsizetype mostDeadlockExits = 4;
constexpr int longestExitKey = 40;

/// A client with a connection pool has several addresses. The dialog knows it by the one that holds its lock.
QString exitClientName(const Problem& problem, const DeadlockStep& step)
{
    for (const SharedLock& lock : problem.locks) {
        if (const QList<TracedHolder>& holders = evidenceIn(*lock).holders;
            lock->key == step.holds && holders.size() == 1)
            return clientNameText(holders.first().client, ClientDetail::Short);
    }
    return clientNameText(step.client, ClientDetail::Short);
}

QList<DeadlockExit> exitsOfDeadlock(const Problem& problem)
{
    const QList<DeadlockStep>& cycle = problem.finding->cycle;
    QList<DeadlockExit> exits;
    for (const SharedLock& lock : problem.locks) {
        const auto holder = std::ranges::find(cycle, lock->key, &DeadlockStep::holds);
        const auto waiter = std::ranges::find(cycle, lock->key, &DeadlockStep::waitsFor);
        if (!lock->id.isValid() || holder == cycle.end() || waiter == cycle.end())
            continue;
        exits.append({ lock,
            ReleaseAdviceText::tr("%1: %2 loses it, and %3 continues")
                .arg(displayText(lock->key, longestExitKey), exitClientName(problem, *holder),
                    exitClientName(problem, *waiter)) });
    }
    // The order of a problem's locks changes with the evidence, but the choices must keep their places.
    std::ranges::sort(exits, {}, [](const DeadlockExit& choice) { return choice.lock->key; });
    return exits;
}

QString adviceSentence(const LockRecord& hold, const Assessment& verdict, bool isBatch, bool isWarned)
{
    if (verdict.holdsData) {
        return isBatch ? ReleaseAdviceText::tr("Recommendation: uncheck the keys that contain data.")
                       : ReleaseAdviceText::tr("Recommendation: keep this data, and rename the lock.");
    }
    if (isPossible(hold)) {
        return isBatch ? ReleaseAdviceText::tr("Recommendation: first check that these keys are locks.")
                       : ReleaseAdviceText::tr("Recommendation: first check that this key is a lock.");
    }
    // The process that takes a lock over exits at once, so a stopped holder is no reason to release it.
    if (rules::isTakenOver(hold)) {
        return isBatch ? ReleaseAdviceText::tr("Recommendation: ask the operator who took one of these locks over.")
                       : ReleaseAdviceText::tr("Recommendation: ask the operator who took this lock over.");
    }
    // The evidence of a diagnosis has aged by the time its command is run, but a deadlock does not end by waiting.
    if (verdict.problem == ProblemKind::Deadlock) {
        return verdict.isPresumed
            ? ReleaseAdviceText::tr("Recommendation: release one lock to break the cycle, if it persists.")
            : ReleaseAdviceText::tr("Recommendation: release one lock to break the cycle.");
    }
    if (verdict.liveness == Liveness::Alive && verdict.isWarning()) {
        return isBatch ? ReleaseAdviceText::tr("Recommendation: restart live holders only if hung.")
                       : ReleaseAdviceText::tr("Recommendation: restart the holder only if hung.");
    }
    if (verdict.liveness == Liveness::Alive) {
        return isBatch ? ReleaseAdviceText::tr("Recommendation: wait for the live holders to finish.")
                       : ReleaseAdviceText::tr("Recommendation: wait for the holder to finish.");
    }
    if (verdict.liveness == Liveness::Gone && verdict.isWarning() && !verdict.isPresumed && !isWarned)
        return ReleaseAdviceText::tr("Recommendation: proceed.");
    return isBatch ? ReleaseAdviceText::tr("Recommendation: release only the locks whose holders have stopped.")
                   : ReleaseAdviceText::tr("Recommendation: release only if the holder has stopped.");
}

} // namespace

QString releaseAdvice(const std::vector<AdvisedHold>& holds, bool isBatch, bool isWarned)
{
    const AdvisedHold& riskiest = *std::ranges::max_element(holds, {}, [](const AdvisedHold& one) {
        const Assessment& verdict = one.verdict;
        return std::tuple(verdict.holdsData, isPossible(*one.hold), rules::isTakenOver(*one.hold),
            verdict.liveness == Liveness::Alive,
            verdict.liveness != Liveness::Gone || !verdict.isWarning() || verdict.isPresumed);
    });
    return adviceSentence(*riskiest.hold, riskiest.verdict, isBatch, isWarned);
}

QString newTtlAdvice(const std::vector<AdvisedHold>& holds, bool isBatch)
{
    // An expiry deletes data, and ends a takeover, just as a release does.
    const auto mustStay = [](const AdvisedHold& one) {
        return one.verdict.holdsData || isPossible(*one.hold) || rules::isTakenOver(*one.hold);
    };
    if (std::ranges::any_of(holds, mustStay))
        return releaseAdvice(holds, isBatch, true);
    return ReleaseAdviceText::tr("Recommendation: choose a TTL that lets a running holder finish.");
}

QList<DeadlockExit> deadlockExits(const ProblemReport& report, const LockRecord& hold)
{
    const auto isHold = [&hold](const SharedLock& lock) { return lock->id == hold.id && lock->token == hold.token; };
    for (const Problem& problem : report.problems) {
        if (problem.kind != ProblemKind::Deadlock || !problem.finding || problem.hasEnded()
            || problem.verdict.isPresumed)
            continue;
        const QList<DeadlockExit> exits = exitsOfDeadlock(problem);
        if (exits.size() >= 2 && exits.size() <= mostDeadlockExits
            && std::ranges::any_of(exits, isHold, &DeadlockExit::lock))
            return exits;
    }
    return {};
}

} // namespace lockscope
