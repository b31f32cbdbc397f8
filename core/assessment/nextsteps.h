// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "connections/suggestedcommand.h"

#include <span>

// What to do about a problem. Every release that Lockscope suggests is built here. Texts are translated; any thread.

namespace lockscope {

struct SuggestedRelease {
    QString command; ///< empty if no lock can be released by a command
    QString warning; ///< not empty if the command cannot distinguish one of the holds from the next one
};
/// A command that releases these holds of one database and no other key. It omits the locks to which no command can
/// be bound, and never skips the confirmation or enables writes. `now` and `wallMs` are the same instant.
[[nodiscard]] SuggestedRelease suggestedRelease(std::span<const SharedLock> locks, const QByteArray& reason,
    const CommandTarget& target, SteadyTime now, qint64 wallMs);

/// Why no release of this hold may be suggested, and what to do instead; empty if one may be. `verdict` is the hold's.
[[nodiscard]] QString adviceInsteadOfRelease(const LockRecord& lock, const Assessment& verdict);

/// What a front end can do for a step.
enum class StepAction : quint8 {
    None,
    ForceRelease,
    Diagnose, ///< trace the lock
    CheckServer, ///< the checks of `doctor`
    TestLock, ///< reproduce the lock's timing in the stress lab
};

struct NextStep {
    QString text; ///< ends with `warning`
    QString command; ///< valid as printed; empty if there is none
    QString warning {}; ///< what must stay beside the command when it is copied; may be empty
    QString declaration {}; ///< lines for families.conf; may be empty
    StepAction action = StepAction::None;
    bool namesCause = false; ///< even a brief report shows the step
};
/// What to do, in order. A release command names at most `batchSize` locks. The times of `problem` must be those of
/// the system clock.
[[nodiscard]] QList<NextStep> nextSteps(const Problem& problem, const CommandTarget& target, int batchSize);

} // namespace lockscope
