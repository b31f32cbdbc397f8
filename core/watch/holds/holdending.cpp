// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/holdending.h"

namespace lockscope {

HoldEnding decideEnding(const EndEvidence& evidence)
{
    const bool inGap = evidence.isStale;
    // The server can evict a key that has expired but was not deleted yet.
    if (evidence.verb == KeyVerb::Evicted && evidence.isDue)
        return { LockEventKind::Expired, false, LossCause::None, inGap };
    if (evidence.verb == KeyVerb::Evicted)
        return { LockEventKind::Evicted, !evidence.isVerbAmbiguous, LossCause::Eviction, false };
    if (evidence.verb != KeyVerb::Ignored) {
        // After a gap, the notification may concern a later holder that was never read.
        const bool isExpiry = evidence.verb == KeyVerb::Expired;
        return { isExpiry ? LockEventKind::Expired : LockEventKind::Released, !inGap && !evidence.isVerbAmbiguous,
            LossCause::None, inGap };
    }
    // During a gap the old holder had time to release the lock, so a new holder is no sign of an expiry.
    if (evidence.isDue && !(evidence.isReplaced && inGap))
        return { LockEventKind::Expired, evidence.hasLapsed, LossCause::None, inGap };
    const LossCause cause = evidence.isDue ? LossCause::None : evidence.loss.cause;
    if (cause != LossCause::None && evidence.loss.isLikely)
        return { cause == LossCause::Eviction ? LockEventKind::Evicted : LockEventKind::Forgotten, false, cause,
            inGap };
    if (evidence.isReplaced)
        return { LockEventKind::HolderChanged, evidence.isOverwritten && !inGap && cause == LossCause::None, cause,
            inGap };
    return { LockEventKind::Released, false, cause, inGap };
}

} // namespace lockscope
