// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/awaitedwork.h"
#include "base/clock.h"
#include "locks/lockrecord.h"
#include "locks/names/keymarks.h"
#include "locks/status/databasechoice.h"
#include "locks/status/listenmode.h"
#include "locks/status/watchstatus.h"
#include "watch/load/pace.h"

#include <functional>

namespace lockscope {

class FamilyRegistry;
class HoldHistory;

/// What is watched, and how hard the servers may be asked. A value.
struct WatchOptions {
    QList<QByteArray> matches; ///< globs that select keys; empty: all. One without a wildcard names a lock
    QList<FamilyId> families; ///< only these; empty: all
    bool matchesOnlyLimitScan = false; ///< `matches` spares the reads of other keys, but lists no additional key
    QByteArray namedKey {}; ///< counts as a lock like an exact key in `matches`, but does not limit the watch
    QByteArray soughtName {}; ///< job queues whose keys fit this name are read first
    KeyMarks marks {}; ///< what is known of single keys
    bool possible = false; ///< also what may be a lock; it is only counted otherwise
    bool samplesAllPossible = false; ///< WatchStatus::possibleSample has all keys of a crowd, and not only a few
    bool deep = false; ///< reads every candidate key instead of sampling large groups
    DatabaseChoice databases; ///< none: the one of the URI
    Pace pace = Pace::Auto;
    bool isDeepIfHarmless = false; ///< like `deep`, on servers where reads do not affect eviction
    bool maySplitScan = true; ///< false: every scan follows one cursor from 0, as the SCAN manual prescribes
    bool follow = true; ///< false: one pass and nothing else (lockscope-cli list)
    /// A node of a cluster whose other masters can be reached ends the watch with Trouble::ClusterNode, for whoever
    /// goes on with the whole. A Sentinel always does.
    bool leadsOn = false;
    bool isQuorumMember
        = false; ///< set by the engine: such a node ends its watch, because it has only some of the keys
    ListenChoice listen = ListenChoice::Auto; ///< how changes are to be heard
    bool enableNotifications = false; ///< consent to CONFIG SET notify-keyspace-events, given beforehand
    bool keepEvents = true; ///< collect LockEvents for the consumer
    size_t mostEvents = 5000; ///< that wait for the consumer; of more the newest
    /// Most keys a second that are read only to verify what is known, or by a pass; less while the server answers
    /// slowly. At Pace::Gentle a quarter of it, at Pace::Full no limit. 0: as LoadBudget::limitsAt() has it.
    int verifyRate = defaultVerifyRate;
    /// Most keys that may wait to be read; what changes beyond is left to a pass. Known locks always find room.
    int backlogLimit = 100'000;
    Milliseconds commandTimeout { 5000 };
    const FamilyRegistry* registry = nullptr; ///< null: all that there are; outlives the engine
    std::shared_ptr<const AwaitedWork> standsBackFor {}; ///< nothing is read while this comes first; may be null
    std::shared_ptr<HoldHistory> holds {}; ///< where usual hold times are learned; null: privately
    /// Checks locks for polling (LockDoubts::isPolled()) as soon and as often as the load budget allows. For a short
    /// watch that must reach a verdict. Requires `follow`.
    bool probesEagerly = false;
    bool receivesAnnouncements = false; ///< subscribes to announcementChannel
    /// Paces the deltas for a window: see ChangeBacklog and watchedDeltaInterval().
    bool batchesChanges = false;
    /// Gets each lock that a discovery has read, with the age that the read may have erased. Engine thread; may be
    /// empty.
    std::function<void(const LockRecord&, const ServerIdentity&)> onLockRead {};

    /// Whether the operator has selected the keys, so that all of them are read and counted.
    [[nodiscard]] bool hasExplicitMatch() const { return !matches.isEmpty() && !matchesOnlyLimitScan; }
};

} // namespace lockscope
