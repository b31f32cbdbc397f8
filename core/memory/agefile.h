// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/tracedevidence.h"
#include "base/result.h"
#include "locks/status/serverlineage.h"

#include <QSet>

// The file in which a command leaves the ages of the holds that it saw, because its own read may have reset their idle
// times. It has fingerprints instead of tokens. Every function blocks on I/O; any thread.

namespace lockscope {

inline constexpr size_t mostStoredAges = 10'000;

/// The holds that were seen on one deployment.
struct ServerHolds {
    QList<ServerIdentity> servers {};
    std::vector<LockRecord> holds {}; ///< as for EarlierHolds
    QList<ServerIdentity> predecessors {}; ///< as in ServerLineage
    SteadyTime runningAt = unknownTime; ///< a time at which the servers still ran, if the source has one

    /// The latest of `runningAt` and the confirmations of the holds.
    [[nodiscard]] SteadyTime lastSeenRunning() const;
};

/// The holds of the server that was seen last at one address.
struct StoredAges : ServerHolds {
    std::vector<ServerHolds> others {}; ///< of the servers that had the address before
};

/// What one process has learned.
struct AgeUpdate {
    ServerLineage lineage {};
    std::vector<SharedLock> locks {}; ///< live records
    QSet<std::pair<qint32, QByteArray>> ended {}; ///< by database and key: the stored hold is over
    bool addsNoKeys = false; ///< only the keys that the file already names are updated
};

/// Empty if there is no such file. Errors: Unreadable, and NotSupported for the file of a later version.
[[nodiscard]] Result<StoredAges> readAges(const QString& file, const EvidenceMoment& now);
/// Whether this live record has an age that a later command could lose, and may be stored.
[[nodiscard]] bool isAgeWorthStoring(const LockRecord& lock);
/// Adds the update to the file. A hold never becomes younger by it, and the holds of other servers remain. Errors:
/// Storage, NotSupported.
[[nodiscard]] Status saveAges(const QString& file, const AgeUpdate& update, const EvidenceMoment& now);

} // namespace lockscope
