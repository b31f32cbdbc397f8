// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/holds/lossevidence.h"
#include "watch/listening/keyevent.h"

namespace lockscope {

/// Everything that the watch knows about the end of one hold.
struct EndEvidence {
    KeyVerb verb = KeyVerb::Ignored; ///< the keyspace notification that ended it, if any
    bool isVerbAmbiguous = false; ///< that notification may belong to the previous or the next hold
    bool isDue = false; ///< its deadline had passed when it ended
    bool hasLapsed = false; ///< the key still exists and shows that the holder's lease is over
    bool isReplaced = false; ///< the key has another holder now
    bool isOverwritten = false; ///< notifications announced the new holder, and no deletion before it
    bool isStale = false; ///< it ended while changes could not be received
    LossVerdict loss;
};

/// The event that reports the end of a hold.
struct HoldEnding {
    LockEventKind kind = LockEventKind::Released;
    bool certain = true;
    LossCause loss = LossCause::None;
    bool inGap = false;
    bool overwritten = false; ///< see LockEvent
};

/// Decides how a hold ended. The order of evidence is: notification, deadline, server counters. Force-releases are
/// added from the audit log afterwards (deployment/forcedendings.h).
[[nodiscard]] HoldEnding decideEnding(const EndEvidence& evidence);

} // namespace lockscope
