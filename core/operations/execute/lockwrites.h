// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/execute/lockwriter.h"

// Each kind of write, and what it does after a failover. Every handler is called exactly once. The errors are those of
// LockTarget, and OutcomeUnknown if a failover leaves the result open. `writer` outlives each write. Engine thread.

namespace lockscope {

/// Acquires again on a new master that does not have the token. If the outcome stays unknown, the lock is released
/// unless its token is shared; if that is unconfirmed too, the error has a leftover note. No acquisition is sent once
/// `isCanceled` returns true.
void writeAcquisition(LockWriter& writer, const AcquireRequest& request, const std::function<bool()>& isCanceled,
    LockRouter::Handler<AcquireGrant> done);
/// Extends again on a new master, unless the token is shared. ExtendRequest::isRenewal skips the check.
void writeExtension(LockWriter& writer, const ExtendRequest& request, LockRouter::Handler<AcquireGrant> done);
/// Releases again on a new master that still has the token, unless other holders use the same token.
void writeRelease(LockWriter& writer, const ReleaseRequest& request, LockRouter::Handler<void> done);
/// A release with ReleaseRequest::leaseEnd, as LockCleanup performs it. If the lock may remain, the error has a
/// leftover note.
void writeCleanup(LockWriter& writer, const ReleaseRequest& request, LockRouter::Handler<void> done);
/// A force-release or one of its alternatives. It is never repeated on a new master, where the hold's guards are void.
void writeAction(LockWriter& writer, const ForceReleaseTarget& target, const ActContinuity& continuity,
    UniqueFunction<void(ForceReleaseResult)> done);
/// Watches for the next holder. A failover can still revert the release meanwhile, which sets NextHolder::metFailover.
void watchAfterRelease(LockWriter& writer, const FollowRequest::Lock& lock, SteadyTime since, Milliseconds window,
    UniqueFunction<void(NextHolder)> done);

} // namespace lockscope
