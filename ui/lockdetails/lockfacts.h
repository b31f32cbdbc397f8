// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/cardparts.h"
#include "locks/status/watchstatus.h"
#include "operations/model/lockoperation.h"

// The evidence that only the window adds to the card of a lock. Translated plain text; GUI thread.
namespace lockscope {

/// What the watch knows: each master's vote, each holder, the connection, the location, and how the lock is followed.
[[nodiscard]] QList<CardEvidence> watchEvidence(const LockRecord& record, const WatchStatus& status, SteadyTime now);
/// What one read of the key has found, or why it failed. It names clients, so presentation mode must not show it.
[[nodiscard]] QList<CardEvidence> inspectionEvidence(
    const LockRecord& record, const Result<LockInspection>& inspection, SteadyTime now);

} // namespace lockscope
