// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releasecandidate.h"

namespace lockscope {

/// Whether a later hold could pass for the selected one without matching the filter that selected it.
[[nodiscard]] bool needsContinuity(const ReleaseCandidate& candidate);
/// Whether a watch has seen the holder renew the lock, so that its deadline is expected to move.
[[nodiscard]] bool isExpectedToRenew(const ReleaseCandidate& candidate);
/// Describes the hold of `token` as it was selected, so that a change before the first read counts too. That read is
/// `candidate.found`, and has yet to be applied with guardAfterRead().
[[nodiscard]] HoldGuard firstGuardOf(const ReleaseCandidate& candidate, const QByteArray& token, bool isPreviewed);

} // namespace lockscope
