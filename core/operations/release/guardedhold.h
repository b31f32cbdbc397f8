// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

// What the reads of a lock show about one of its holds. Pure functions, for any thread.

namespace lockscope {

/// When the hold of `token` expires, as `lock` shows it; noDeadline if it does not.
[[nodiscard]] SteadyTime holdDeadlineOf(const LockInspection& lock, const QByteArray& token);
/// The same if the holder has a lease of its own, which the lock's other holders cannot change.
[[nodiscard]] std::optional<SteadyTime> ownDeadlineOf(const LockInspection& lock, const QByteArray& token);
/// The acquisition time that the lock stores for this holder, in ms since the epoch; 0 if there is none.
[[nodiscard]] qint64 storedMsOf(const std::vector<LockHolder>& holders, const QByteArray& token);

/// Whether any master of a quorum has `token`, even if too few do for it to hold the lock.
[[nodiscard]] bool isOnSomeMaster(const LockInspection& lock, const QByteArray& token);
/// Whether `lock` may still have what `guard` describes. In a preview, that can be a leftover on a few masters.
[[nodiscard]] bool hasGuardedHold(const HoldGuard& guard, const LockInspection& lock, const QByteArray& token);

/// `guard` with what this read shows: whether the hold of `token` has ended or was written. Applying the same read
/// again changes nothing.
[[nodiscard]] HoldGuard guardAfterRead(HoldGuard guard, const LockInspection& lock, const QByteArray& token);
/// What happened to a hold whose guard permits no action although the lock has its token. `now` is the time of the last
/// read.
[[nodiscard]] Error guardError(const HoldGuard& guard, SteadyTime now);

} // namespace lockscope
