// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/moves.h"

// A schedule passes by returning. Unless stated otherwise, it has the actors A and B.
namespace lockscope::schedules {

// survey.cpp: no faults, and no lock expires. These fill in the profile, which the trial refers to.

/// Acquires and releases a lock; with B, also tests exclusion. `runTtl` is the TTL of the load.
Task<> survey(Trial& trial, LockProfile& profile, Milliseconds runTtl);
/// A alone.
Task<> surveyRenewal(Trial& trial, LockProfile& profile);

// leaseschedules.cpp

/// For built-in strategies: `holders` clients share the lock, and then a further one, or a writer, is refused.
Task<> sharedHolders(Trial& trial, LockSharing sharing, int holders);
Task<> lifetime(Trial& trial);
Task<> renewal(Trial& trial);
/// B is refused, and then tries `phase`.
Task<> nonHolder(Trial& trial, LockPhase phase);
/// A's lock expires and B acquires it, and then A tries `phase`.
Task<> formerHolder(Trial& trial, LockPhase phase);
Task<> lostLock(Trial& trial);
Task<> interruptedAcquisition(Trial& trial, StopPoint point);
/// C's lock expires but stays in Redis. A is stopped before that command of its acquisition, and B tries too.
Task<> interruptedTakeover(Trial& trial, int command);
/// `phase` is a renewal or a release.
Task<> interruptedHolder(Trial& trial, LockPhase phase, StopPoint point);

// faultschedules.cpp

Task<> failedAcquisition(Trial& trial, StepProxy::Failure failure, int command, bool isHeld);
/// B holds the lock. Only the first command of A's attempt fails, so any cleanup reaches the server.
Task<> cleanupAfterFailure(Trial& trial, StepProxy::Failure failure);
Task<> failedRenewal(Trial& trial, StepProxy::Failure failure, int command);
Task<> failedRelease(Trial& trial, StepProxy::Failure failure);
Task<> closedConnection(Trial& trial);
Task<> forgottenScripts(Trial& trial);
Task<> lostMinority(Trial& trial, int firstServer);
Task<> splitMasters(Trial& trial);
Task<> slowQuorum(Trial& trial);

// featureschedules.cpp

Task<> waiterTimesOut(Trial& trial);
/// B's wait ends while its attempt is under way, and then A releases the lock.
Task<> waiterGivesUp(Trial& trial);
/// If `isInterrupted`, the release happens before B has learned of its first refusal.
Task<> waiterAfterRelease(Trial& trial, bool isInterrupted);
Task<> waiterAfterExpiry(Trial& trial);
/// A's TTL is much longer than B's.
Task<> waiterAfterLongWait(Trial& trial);
/// In these, A and B are threads of one client, and C is another client.
Task<> threadsExclude(Trial& trial, bool releasesAfterRefusal);
Task<> threadsHandOver(Trial& trial, int command);
Task<> threadsAfterExpiry(Trial& trial);

} // namespace lockscope::schedules
