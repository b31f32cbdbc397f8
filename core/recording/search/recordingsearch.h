// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/lockstory.h"
#include "locks/names/lockquery.h"
#include "recording/lockhistory.h"

// Searches a recording for a key, a pattern or a name. These functions block; any thread.

namespace lockscope {

/// The holds that a query matches best.
struct MatchedHistory {
    LockHistory history;
    QList<LockMatch> matches {}; ///< one for each key; `isHeld` is never set
    NameFit fit = NameFit::None; ///< of all matches
};

/// Like historyOf(), for the holds within `selection` that fit `query` by whole words, or else by substrings.
[[nodiscard]] MatchedHistory matchedHistory(Recording& recording, const LockQuery& query, HistoryQuery selection);

/// One glob for each of the first `most` keys that have a hold in `history`. Each matches only its key.
[[nodiscard]] QByteArrayList globsOfHeldKeys(const LockHistory& history, qsizetype most);

/// A value.
struct RecordedMatches {
    QList<LockMatch> matches {}; ///< those that were held last; a key can occur several times
    LockStory story {};
    qint64 firstMs = 0; ///< the period of the recording, by the wall clock; 0 if nothing was recorded
    qint64 lastMs = 0;
    bool isComplete = true; ///< false: Recording::readWhile() ended the search
};

/// Searches the whole recording in slices, the latest first, so that the time to the first matches and the memory do
/// not depend on its length. Passes the results so far to `onProgress`, if that is set.
[[nodiscard]] RecordedMatches searchRecording(
    Recording& recording, const LockQuery& query, const std::function<void(const RecordedMatches&)>& onProgress = {});

} // namespace lockscope
