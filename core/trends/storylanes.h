// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/lockstory.h"

#include <QHash>

// Arranges a story in lanes. Times are ms of the story's clock. Pure functions, for any thread. The lanes keep these
// rules:
// 1. Every hold is drawn once, in one lane with its ending and the work that followed the ending.
// 2. In a lane, a hold covers no other hold and no wait. A party gets as many adjacent lanes as this requires.
// 3. Holders that nothing identifies share lanes, and are not called clients.
// 4. If there are too many lanes, the last one combines the rest. Only that lane is exempt from rule 2. The lanes that
//    remain are not empty in the visible period, and those of the mistake nearest to the focus remain first.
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

/// Whose lane it is.
struct StoryParty {
    enum class Kind : quint8 {
        Client, ///< a process or a host
        Unidentified, ///< any number of holders; `name` is their host or node, if that is known
        Lock, ///< one of the independent locks that a key stores, whoever held it
        Others, ///< all that did not fit
    };

    Kind kind = Kind::Client;
    QString name {};

    friend bool operator==(const StoryParty&, const StoryParty&) = default;
};
/// By StoryEvent::client. A client that is missing here is a party of its own, and an empty one is unidentified.
using StoryParties = QHash<QString, StoryParty>;

struct StoryLane {
    StoryParty party {};
    QList<StorySpan> spans {}; ///< in the order of their kinds
    QList<qint64> mistakesMs {}; ///< when a hold of this lane overlapped another, or one client removed another's
};

/// A hold without an ending lasts until `endMs`. With `expectsRelease`, the holder of an expired lock may still be
/// working. The parties are in the order of their first activity.
[[nodiscard]] QList<StoryLane> storyLanes(
    const LockStory& story, const StoryParties& parties, qint64 endMs, bool expectsRelease);

struct StoryPeriod {
    qint64 fromMs = 0;
    qint64 untilMs = 0;
    qint64 focusMs = 0; ///< the time of interest
};
inline constexpr qsizetype mostStoryLanes = 8;

/// At most mostStoryLanes of the lanes, in their order, for a view of this period.
[[nodiscard]] QList<StoryLane> foldedStoryLanes(const QList<StoryLane>& lanes, const StoryPeriod& period);

} // namespace lockscope
