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

bool suggestsReleaseOfAllLocks(const Problem& problem)
{
    return problem.isAboutCurrentHolds() && problem.kind != ProblemKind::Deadlock
        && problem.severity != TraceSeverity::Info && problem.verdict.liveness != Liveness::Alive;
}

bool arePartsOfOneMultiLock(const LockRecord& one, const LockRecord& other)
{
    return one.family == other.family && one.database == other.database && mayBeMultiLockPart(other)
        && std::chrono::abs(one.deadline - other.deadline) <= threshold::commonDeadline;
}

} // namespace

void addMultiLockParts(std::vector<Problem>& problems, const LockMirror& locks)
{
    QHash<QByteArray, std::pair<Problem*, SharedLock>> byHolder;
    QSet<std::pair<qint32, QByteArray>> reported;
    for (Problem& problem : problems) {
        for (const SharedLock& lock : problem.locks) {
            if (problem.isAboutCurrentHolds())
                reported.insert({ lock->database, lock->key });
            if (suggestsReleaseOfAllLocks(problem) && mayBeMultiLockPart(*lock) && !byHolder.contains(lock->token))
                byHolder.insert(lock->token, { &problem, lock });
        }
    }
    if (byHolder.isEmpty())
        return;
    locks.each([&](const SharedLock& lock) {
        const auto first = byHolder.constFind(lock->token);
        if (first == byHolder.cend() || !arePartsOfOneMultiLock(*first->second, *lock)
            || reported.contains({ lock->database, lock->key }))
            return;
        Problem& problem = *first->first;
        problem.isOneProcess = problem.isOneProcess || problem.locks.size() == 1;
        problem.locks.push_back(lock);
        problem.keys.append(lock->key);
    });
}

} // namespace lockscope::rules
