// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QByteArray>

namespace lockscope {

/// Whether the connection of a lock's holder is there. Known only where the token names a connection: its name or its
/// address was among the server's clients once.
enum class HolderLink : quint8 { Unknown, Connected, Gone };

/// How the length of a hold compares.
enum class HoldLength : quint8 {
    Unknown,
    LikePeers, ///< similar keys were held about as long; set only for locks that have no TTL or have waiters
    LongerThanPeers,
    LongForItsTtl, ///< the holder has used most of a long TTL and never renewed it
};

/// Whether the queued job that holds a lock still exists. Known only where the library stores its jobs in Redis.
enum class JobState : quint8 {
    Unknown,
    Sought, ///< a search is running, or one search has missed the job
    Found,
    Missing, ///< two searches in a row have missed the job
    AmongItsKind, ///< different jobs share the lock's group, but the queue has only jobs like this one
};

/// What the watch has found out about a holder beside token and lease. Rare; a value that is replaced, never changed.
struct LockDoubts {
    HolderLink link = HolderLink::Unknown;
    JobState job = JobState::Unknown;
    QByteArray identity; ///< what token and connection have in common
    QByteArray address; ///< of one such connection when it was last there
    SteadyTime lastConnected {}; ///< when a listing showed it last
    SteadyTime goneSince {}; ///< Gone: when a listing first did without it
    /// The holder has renewed this hold after losing its connection, so a further loss does not show that it stopped.
    bool hasOutlivedConnection = false;

    /// What the hold is too long for, in ms; 0 if it is not. With earlier holds their p99, else the lock's own TTL.
    quint32 usualHoldMs = 0;
    quint32 usualHolds = 0; ///< earlier holds that it was compared with
    quint8 holdFactorLog2 = 0; ///< how many times it doubles that, rounded down
    QByteArray pattern; ///< the names that were compared

    /// The last renewal according to the TTL, if the lock has since missed renewals that its group usually makes.
    SteadyTime inferredStopAt {};
    quint32 usualPeriodMs = 0; ///< of the group's renewals; 0 unless `inferredStopAt` is set
    quint32 usualLeaseMs = 0; ///< the TTL that they set; likewise

    /// Polling: other clients keep accessing the key while its value and deadline do not change, as waiters do when
    /// they retry. Both times are cleared when the accesses stop or the hold ends. Only `polledSince` is cleared when
    /// the accesses can no longer be observed.
    SteadyTime polledSince {}; ///< the first evidence of polling; the polling may have begun earlier
    SteadyTime lastPolled {}; ///< the latest evidence of polling
    /// The watch has checked this hold for long enough to tell whether it is polled. False means unknown, not "no".
    bool isPollingKnown = false;
    /// No renewal of this hold was seen, but its group renews locks with such a TTL. Not stored.
    bool awaitsRenewal = false;

    [[nodiscard]] bool hasInferredStop() const { return usualPeriodMs > 0; }
    [[nodiscard]] bool isPolled() const { return polledSince != SteadyTime {}; }
    /// The lock was polled, and the watch cannot tell whether it still is.
    [[nodiscard]] bool isPollingUnobserved() const { return !isPolled() && lastPolled != SteadyTime {}; }
    /// The holder's connection was identified, and the watch cannot tell whether it exists now.
    [[nodiscard]] bool isLinkUnobserved() const { return link == HolderLink::Unknown && !identity.isEmpty(); }
    [[nodiscard]] HoldLength holdLength() const
    {
        if (usualHoldMs == 0)
            return usualHolds == 0 ? HoldLength::Unknown : HoldLength::LikePeers;
        return usualHolds == 0 ? HoldLength::LongForItsTtl : HoldLength::LongerThanPeers;
    }
    [[nodiscard]] bool isEmpty() const
    {
        return link == HolderLink::Unknown && holdLength() == HoldLength::Unknown && !isPolled() && !isPollingKnown
            && !isPollingUnobserved() && !isLinkUnobserved() && job == JobState::Unknown && !hasInferredStop()
            && !awaitsRenewal;
    }
    friend bool operator==(const LockDoubts&, const LockDoubts&) = default;
};

} // namespace lockscope
