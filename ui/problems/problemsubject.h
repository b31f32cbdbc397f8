// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"
#include "problemlines/lockoutline.h"

namespace lockscope {

/// The problem's locks, and how many of them a release may take.
[[nodiscard]] inline LockSubject subjectOfProblem(const Problem& problem)
{
    LockSubject subject { .locks = {}, .mostReleased = suggestedReleaseCount(problem) };
    for (const SharedLock& lock : problem.locks)
        subject.locks.append({ lock->key, lock->database, lock->id.isValid() ? lock : SharedLock() });
    for (qsizetype i = 0; problem.locks.empty() && i < problem.keys.size(); ++i)
        subject.locks.append({ problem.keys.at(i), problem.database });
    return subject;
}

} // namespace lockscope
