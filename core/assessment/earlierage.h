// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

// How a hold takes its age from an earlier observation. Pure functions, for any thread.

namespace lockscope {

/// How well an earlier observation is known to be about the present hold. Only AgeTrust::Proven can add to the age that
/// provenAgesOf() gives a release.
enum class AgeTrust : quint8 {
    Proven, ///< the same hold; the doubts of the observation itself still apply
    Unchecked, ///< the same hold, but nothing confirms its start
    SameToken, ///< a release and a new acquisition with this token could have gone unnoticed
    Presumed, ///< the hold has probably continued through a period that nobody observed
};

/// What keeps an adopted age.
enum class AgeCarrier : quint8 {
    Record, ///< the record's own times, which are stored for later commands
    Evidence, ///< the hold's evidence; the record still tells what this process has observed by itself
};

/// An observation that knows only that the hold began no later than `start`.
[[nodiscard]] LockRecord observationSince(SteadyTime start, AgeDoubt doubt = AgeDoubt::None);

/// Gives `lock` the age of `earlier`, and marks that age as unproven unless `trust` proves it. The caller has decided
/// that `earlier` is about this hold and knows a greater age.
void adoptEarlierAge(
    LockRecord& lock, const LockRecord& earlier, AgeTrust trust, AgeCarrier carrier = AgeCarrier::Record);

} // namespace lockscope
