// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/trial.h"

// Sequences that several schedules share. Any of them may end the trial as undecided. Each verdict rests on times that
// bound an event from the safe side, so a slow machine can hide a mistake for one run, but cannot invent one.
namespace lockscope::schedules {

using enum Actor;
using enum LockPhase;

/// An attempt to acquire the lock. After a grant, the holder's traffic is withheld, so that no watchdog changes `keys`.
struct Tenure {
    LockCallPtr grant;
    KeySnapshot keys; ///< what the holder wrote
    std::optional<SteadyTime> lastRefusalAt; ///< takeOver(): when the last refused attempt was sent
};

/// Looks for a time of day, or a Unix time in any unit.
[[nodiscard]] bool mayStoreDeadline(const KeySnapshot& snapshot);

/// Makes every actor acquire and release a lock once, so that connections and scripts are in place.
Task<> warmUp(Trial& trial);
Task<LockCallPtr> acquireFree(Trial& trial, Actor actor);
/// Retries for a moment, because a library may release in the background. Returns the last attempt.
Task<LockCallPtr> acquireSoon(Trial& trial, Actor actor);
Task<Tenure> tryToHold(Trial& trial, Actor actor);
Task<Tenure> hold(Trial& trial, Actor actor);
/// The real time that a schedule spends on one TTL of the actor.
[[nodiscard]] Milliseconds awaitedTtl(const Trial& trial, Actor actor);
/// Waits until the lock of A, which is stopped, has expired, or ends a long lease on the server. Gives up after four
/// TTLs.
Task<Tenure> tryToTakeOver(Trial& trial, Actor actor);
Task<Tenure> takeOver(Trial& trial, Actor actor);

/// Whether a lock that was granted or renewed by `call` has not expired yet.
[[nodiscard]] bool isWithinLease(const Trial& trial, const LockCall& call);
Task<> requireWithinLease(Trial& trial, LockCallPtr call);
/// Waits for `intrusion`, if any, and convicts the lock of `mistake` if the holder's keys have changed.
Task<> requireUnharmed(Trial& trial, Tenure tenure, LockCallPtr intrusion, Mistake mistake);

} // namespace lockscope::schedules
