// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/tracedevidence.h"
#include "base/result.h"
#include "locks/status/serveridentity.h"

// The file in which a short command leaves the ages of the holds that it saw, because its own read may have reset their
// idle times. It has fingerprints instead of tokens. Every function blocks on I/O; any thread.

namespace lockscope {

inline constexpr size_t mostStoredAges = 10'000;

struct StoredAges {
    QList<ServerIdentity> servers {};
    std::vector<LockRecord> holds {}; ///< as for EarlierHolds
};

/// Empty if there is no such file. Errors: Unreadable, and NotSupported for the file of a later version.
[[nodiscard]] Result<StoredAges> readAges(const QString& file, const EvidenceMoment& now);
/// The oldest of these live records that are worth storing, at most `mostStoredAges`.
[[nodiscard]] std::vector<SharedLock> holdsWorthStoring(const std::vector<SharedLock>& locks);
/// Adds live records to the file, where they replace those of the same keys. Errors: Storage, NotSupported.
[[nodiscard]] Status saveAges(const QString& file, const QList<ServerIdentity>& servers,
    const std::vector<SharedLock>& locks, const EvidenceMoment& now);

} // namespace lockscope
