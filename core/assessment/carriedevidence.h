// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/holdidentity.h"
#include "locks/evidence/holdevidence.h"

namespace lockscope {

/// The part of `hold`, which is about `earlier`, that applies to the hold `observed`: all of it if the holds are the
/// same; all of it, marked as presumed, if the hold has probably continued; only the holder if the token identifies
/// that; otherwise nothing. A pure function.
[[nodiscard]] std::optional<HoldEvidence> carriedEvidence(
    HoldEvidence hold, const HoldIdentity& earlier, const HoldIdentity& observed, SteadyTime now);
/// What remains true of a client that may have released the lock and acquired it again, no later than `heldSince`.
[[nodiscard]] HoldEvidence holderEvidenceOf(const HoldEvidence& hold, SteadyTime heldSince);

} // namespace lockscope
