// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/lockstory.h"

// Arranges a story as one lane for each client. Times are ms of the story's clock. Pure function, for any thread.
namespace lockscope {

struct StorySpan {
    enum class Kind : quint8 {
        Waiting,
        Holding,
        MayBeWorking, ///< the client has lost its hold, and nothing shows when its work ended
        Unprotected, ///< the client has lost its hold, and is known to have continued
        Overlap, ///< another client held the same exclusive lock
        // These have no length.
        Expiry,
        Removal, ///< the hold was deleted, overwritten, force-released or lost, or the client did that to another
    };

    Kind kind = Kind::Holding;
    qint64 fromMs = 0;
    qint64 untilMs = 0;
    qsizetype event = 0; ///< the position in the story of the event that explains it
};

struct StoryLane {
    QString client {}; ///< as in the story; empty if unknown
    qsizetype clients = 1; ///< more if the lane combines clients; `client` is then empty
    QList<StorySpan> spans {}; ///< in the order of their kinds
    /// A second lane of the previous lane's client, for waits that its hold of another lock would cover.
    bool isWaitsOnly = false;
};

/// Beyond this number of clients, the least notable clients share the last lane.
inline constexpr qsizetype mostStoryLanes = 8;

/// A hold without an ending lasts until `endMs`. Clients near `focusMs` keep their own lanes. With `expectsRelease`,
/// the holder of an expired lock may still be working.
[[nodiscard]] QList<StoryLane> storyLanes(const LockStory& story, qint64 endMs, qint64 focusMs, bool expectsRelease);

} // namespace lockscope
