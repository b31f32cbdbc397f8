// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "families/ownlockplan.h"
#include "redis/link/connection.h"

namespace lockscope {

struct OwnLockQuestion {
    QByteArray key;
    bool readsSurroundings = false; ///< related keys, and the server's cached scripts
    bool readsHold = false;
};

/// Adds to `known` what the server shows about the library of a key. Never scans, and ignores every error, so it needs
/// no permission. `handler` is called exactly once. `clock` and `registry` outlive the reads. Engine thread.
void readOwnLockEvidence(Connection& connection, const Clock& clock, const FamilyRegistry& registry,
    const OwnLockQuestion& question, const OwnLockEvidence& known, UniqueFunction<void(OwnLockEvidence)> handler);

} // namespace lockscope
