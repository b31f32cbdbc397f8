// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/multilocks.h"

#include "assessment/thresholds.h"
#include "families/libraryhabits.h"

#include <QHash>
#include <QSet>

namespace lockscope::rules {

namespace {

bool mayBeMultiLockPart(const LockRecord& lock)
{
    return lock.hasToken && lock.hasDeadline() && lock.state != LockState::Stale
        && habitsOf(lock.family).formsMultiLocks;
}

bool keepsWaitersOfAllPartsOut(const Problem& problem)
{
    return problem.isAboutCurrentHolds() && problem.kind != ProblemKind::Deadlock
        && problem.severity != TraceSeverity::Info;
}

/// A thread that has leaked a lock goes on to acquire and release others. Those are brief, but the parts of a
/// multi-lock are about as old as each other.
bool isOldEnoughForPart(const LockRecord& part, const Assessment& verdict, SteadyTime now)
{
    // A lower bound of the age refutes nothing, so the deadline decides. That fails while the thread's locks are
    // renewed, because each renewal sets the same deadline as a new acquisition.
    if (part.heldBound(now) == HeldBound::AtLeast && !verdict.mayStillRenew())
        return true;
    return holdFactsOf(part, now).heldFor + threshold::commonDeadline
        >= std::min(verdict.heldFor, threshold::blockingHold);
}

/// For two locks of one thread, of which `one` has a problem with this verdict.
bool arePartsOfOneMultiLock(const LockRecord& one, const Assessment& verdict, const LockRecord& other, SteadyTime now)
{
    if (one.family != other.family || one.database != other.database || !mayBeMultiLockPart(other)
        || !isOldEnoughForPart(other, verdict, now))
        return false;
    // A lock that is still renewed joins only a problem for which no release is suggested. Its deadline may have been
    // read one renewal earlier.
    if (assess(other).mayStillRenew())
        return verdict.mayStillRenew();
    return std::chrono::abs(one.deadline - other.deadline) <= threshold::commonDeadline;
}

} // namespace

bool mayBeOneMultiLock(const Problem& problem)
{
    return problem.locks.size() > 1 && std::ranges::all_of(problem.locks, [&problem](const SharedLock& lock) {
        return mayBeMultiLockPart(*lock) && lock->token == problem.locks.front()->token;
    });
}

void addMultiLockParts(std::vector<Problem>& problems, const LockMirror& locks, SteadyTime now)
{
    QHash<QByteArray, std::pair<Problem*, SharedLock>> byHolder;
    QSet<std::pair<qint32, QByteArray>> reported;
    for (Problem& problem : problems) {
        for (const SharedLock& lock : problem.locks) {
            if (problem.isAboutCurrentHolds())
                reported.insert({ lock->database, lock->key });
            if (keepsWaitersOfAllPartsOut(problem) && mayBeMultiLockPart(*lock) && !byHolder.contains(lock->token))
                byHolder.insert(lock->token, { &problem, lock });
        }
    }
    if (byHolder.isEmpty())
        return;
    locks.each([&](const SharedLock& lock) {
        const auto first = byHolder.constFind(lock->token);
        if (first == byHolder.cend() || !arePartsOfOneMultiLock(*first->second, first->first->verdict, *lock, now)
            || reported.contains({ lock->database, lock->key }))
            return;
        Problem& problem = *first->first;
        problem.isOneProcess = problem.isOneProcess || problem.locks.size() == 1;
        problem.locks.push_back(lock);
        problem.keys.append(lock->key);
    });
}

} // namespace lockscope::rules
