// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/holdidentity.h"
#include "assessment/lockaccount.h"
#include "locks/evidence/holdevidence.h"

// Relates a lock in a trace report to the earlier evidence about its key. `traced` is the tracedEvidence() of that
// lock, and `end` is the end of the trace so far.
// The functions keep no state and no references, do no I/O, and cannot fail. Any thread.

namespace lockscope {

/// The hold that the trace saw. The caller adds what a trace cannot know: the servers, the scope and the watch's
/// record.
[[nodiscard]] HoldIdentity tracedIdentity(const TracedLock& lock, const HoldEvidence& traced, SteadyTime end);
/// Copies of the report's deadlocks that involve `lock`.
[[nodiscard]] QList<TraceFinding> deadlocksOfTracedLock(
    const TracedLock& lock, const TraceReport& report, SteadyTime end);
/// Copies of the report's findings that outlast a hold, under each key that they name.
[[nodiscard]] QHash<LockPlace, QList<TraceFinding>> tracedMistakesByKey(const TraceReport& report, SteadyTime end);

/// What still applies of the evidence from before the trace, which may be null, as may the result.
/// A trace that has found the deadlock again, or has lasted long enough to see every waiter, needs no presumption.
[[nodiscard]] std::shared_ptr<const HoldEvidence> evidenceKeptByTrace(
    std::shared_ptr<const HoldEvidence> before, TokenScope scope, const HoldEvidence& traced, SteadyTime end);

/// Adds the addresses of the lock's refused clients to `refused`, until it has 32.
void noteRefusedClients(QList<QByteArray>& refused, const TracedLock& lock);
/// Removes the guessed holders whose addresses are among `refused`.
void dropRefusedHolders(QList<TracedHolder>& holders, const QList<QByteArray>& refused);
/// Marks the holders as connected whose connections have been open since their last command.
void confirmEarlierConnections(QList<TracedHolder>& holders, const TraceReport& report);

/// Withdraws the count of a running trace that has seen too little to explain the polling that a watch saw before it.
void deferToWatchedPolling(HoldEvidence& traced, const HoldEvidence& before);

} // namespace lockscope
