// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/lockstory.h"
#include "recording/lockhistory.h"

namespace lockscope {

/// Translated plain text, by the key of a hold and its HeldInterval::fromMs.
using HoldEvents = QHash<std::pair<QByteArray, qint64>, QString>;

/// What the story adds to the start, renewals and ending of each hold: a restore, and the refusals and mistakes until
/// the next hold of that key. Pure function, for any thread.
[[nodiscard]] HoldEvents holdEventsOf(const LockHistory& history, const LockStory& story);

} // namespace lockscope
