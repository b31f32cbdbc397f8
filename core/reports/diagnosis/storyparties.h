// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/lockhistory.h"
#include "trends/storylanes.h"

// Decides who the holders of a story are. Pure functions, for any thread.
namespace lockscope {

/// The client that a trace has named, or else the process that processKeyOf() finds in the recorded hints. A token
/// alone identifies nobody.
[[nodiscard]] StoryParty partyOfHolder(const HistoryHolder& holder);

/// Words the clients of `story` for display, and returns their parties by those words. `recorded` has the parties by
/// holderText(). With `hidesClients`, numbers replace all names.
[[nodiscard]] StoryParties nameStoryParties(LockStory& story, const StoryParties& recorded, bool hidesClients);

} // namespace lockscope
