// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/session.h"
#include "recording/search/recordingsearch.h"

namespace lockscope::cli {

/// The history of the locks that the argument of `history` means: the exact key if the recording has it, and otherwise
/// the matches of a pattern or a name. Notes how the argument was understood. `selection` has the argument as its key,
/// and is changed to select those locks. With `isForScript`, only `--name` and patterns select other keys.
[[nodiscard]] LockHistory searchHistory(
    Session& session, Recording& recording, const LockQuery& query, HistoryQuery& selection, bool isForScript);

} // namespace lockscope::cli
