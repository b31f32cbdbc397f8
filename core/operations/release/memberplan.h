// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releaseplanner.h"

// The policy for a small collection that is released by its members, because no library's format says who holds it.
// Pure functions, for any thread. Those that take a candidate need ReleaseCandidate::members.

namespace lockscope {

/// Whether the read has the whole content of such a collection.
[[nodiscard]] bool hasReleasableMembers(const LockInspection& found);
/// Whether only a typed confirmation permits the release, because the key is not marked.
[[nodiscard]] bool needsTypedConsent(const ReleaseCandidate& candidate);
/// Why a collection that is not recognized as a lock is left alone, and how it can be released.
[[nodiscard]] Error unknownCollectionError(const QByteArray& type);

/// For a candidate whose newest read has found the key. `isUnattended`: nobody types a confirmation.
[[nodiscard]] ReleaseForecast memberForecast(const ReleaseCandidate& candidate, bool isUnattended);
/// One target for all selected members, so that one script removes them and one audit entry restores them.
[[nodiscard]] ForceReleaseTarget memberTarget(const ReleaseCandidate& candidate);

} // namespace lockscope
