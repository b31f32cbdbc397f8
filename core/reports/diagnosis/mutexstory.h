// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/lockstory.h"
#include "recording/lockhistory.h"

#include <QSet>

#include <utility>

// A recording and a trace date one handover differently, and name its holders differently. These functions keep a
// combination of both from showing two holders that neither has seen. Pure functions, for any thread.

namespace lockscope {

using MutexKeys = QSet<std::pair<qint32, QByteArray>>; ///< with their databases

/// The keys that the history has only seen with one exclusive holder at a time.
[[nodiscard]] MutexKeys mutexKeysOf(const LockHistory& history);

/// Ends each hold of these keys at the latest when the next one begins. `story` is ordered. An overlap that a trace
/// proved remains, because it is work after the end of a hold.
[[nodiscard]] LockStory withOneHolderAtATime(const LockStory& story, const MutexKeys& mutexes);

} // namespace lockscope
