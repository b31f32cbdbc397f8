// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/holdidentity.h"
#include "locks/evidence/holdevidence.h"

// Turns the readings of a watch into evidence about a hold.
// The functions keep no state and no references, do no I/O, and cannot fail. Any thread.

namespace lockscope {

/// Whether the lock has queued waiters, or is polled.
[[nodiscard]] bool isWaitedFor(const LockRecord& record);

/// What the watch's latest reading says about the deadline and the holder's signs of life.
[[nodiscard]] HoldEvidence watchedEvidenceOf(const LockRecord& record);

/// Adds a reading of the watch to the evidence. A renewal shows only once the deadline has moved by more than the
/// slack, so the deadline of the last known renewal must remain the one to compare with.
[[nodiscard]] HoldEvidence withWatchedReading(const HoldEvidence& known, HoldEvidence watched);

/// Adds what the watch knows about polling to `hold`, which is the evidence about the hold that `record` shows.
void addWatchedPolling(HoldEvidence& hold, const LockRecord& record);

/// A watch cannot tell which field of a hash was written, so a write does not refute a problem that a trace has proven
/// for one field. Returns `hold` if it proves one and the watch has found that field in every reading since then.
/// `earlier` identifies the hold that `hold` is about, and `observed` the one that `record` shows.
[[nodiscard]] std::optional<HoldEvidence> provenFieldEvidence(
    const HoldEvidence& hold, const HoldIdentity& earlier, const LockRecord& record, const HoldIdentity& observed);

} // namespace lockscope
