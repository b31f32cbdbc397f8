// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/shownhold.h"
#include "locks/evidence/tracereport.h"

// Single holds of one key, command by command. All types are values and may cross threads. They contain no tokens and
// no application values.

namespace lockscope {

/// MONITOR shows no replies, so each outcome is inferred.
enum class StepOutcome : quint8 {
    Unknown,
    AlreadyHeld, ///< no command: the trace has not seen the acquisition
    Read,
    Refused,
    Renewed,
    SetTtl, ///< in a way that is no renewal
    NoEffect,
    Failed,
    // The following change who holds the key.
    Acquired,
    Written, ///< a write without a condition has created the key
    Released,
    Deleted, ///< the client has released another client's hold
    Overwrote,
    Expired, ///< no command
    Disappeared, ///< no command: a flush, an eviction or a force-release
};

/// What tells a step from others with the same outcome.
enum class StepDetail : quint8 {
    None,
    Flush,
    InvalidTtl, ///< the server has rejected the command, or the script's command that sets the TTL
    WrongType,
    // Where the token of a command without effect comes from.
    FormerToken, ///< a hold that has ended
    JustRefusedToken, ///< the attempt that was refused a moment before, as in a cleanup
    RefusedToken, ///< an earlier refused attempt
    ReusedToken, ///< a refused attempt, and a command has already used the token since
    UnseenToken, ///< no traced attempt
};

/// The time for which a client asked for the lock before it acquired it. Both figures are lower bounds.
struct HolderWait {
    qint64 lengthUs = 0;
    qint32 refusals = 0; ///< 0 if the client did not wait
    bool isCertain = false; ///< false: the refusals may be those of other requests on its connection
};

enum class HoldRenewal : quint8 { Unremarkable, Never, Stopped, Failed };

/// One command, or its repetitions.
struct HoldStep {
    qint64 atMs = 0; ///< from HoldExcerpt::sinceMs
    qint64 untilMs = 0; ///< the same, of the last repetition
    qint64 count = 1;
    TracedClient client {}; ///< of the first repetition; without an address if there is no command
    QString command {}; ///< with its options, such as `SET NX`; safe to display
    char token = 0; ///< `A` for the first token of the excerpt, and so on; 0 for none, several, or a constant
    qint64 ttlMs = 0; ///< that the command set; else 0
    StepOutcome outcome = StepOutcome::Unknown;
    bool isCertain = true;
    bool isMistake = false; ///< it led to a finding
    bool hasOtherClients = false;
    bool hasSeveralTokens = false;
    bool isOfSuccessor = false; ///< its client has acquired the lock after this hold
    StepDetail detail = StepDetail::None;
};

inline constexpr qsizetype mostHoldSteps = 8;

struct HoldExcerpt {
    qint64 sinceMs = 0; ///< the acquisition, or else the start of observation; by the clock of the TraceReport
    QList<HoldStep> steps {}; ///< in order, and with `wait` at most mostHoldSteps; empty if there is no such hold
    qint64 omittedCommands = 0;
    /// For a current hold that was already held: the open connections that are not known to be younger than the hold,
    /// without those that ask for the lock. Empty if unknown.
    std::optional<qint64> possibleAcquirers {};
    qint64 askingAcquirers = 0; ///< the connections that are old enough, but ask for the lock
    HolderWait wait {};
    HoldRenewal renewal = HoldRenewal::Unremarkable;
    qint64 renewedMs = 0; ///< the holder's last renewal, from `sinceMs`; only for HoldRenewal::Stopped
    HoldFault fault = HoldFault::None;
    bool hasConstantToken = false; ///< a command passed a value that identifies no holder
};

/// The commonest course of the holds that their clients released.
struct UsualHold {
    QString acquisition {};
    QString release {};
    bool isRenewed = false;
    qint64 lengthMs = 0; ///< the mean
    qint64 count = 0; ///< 0 if no hold was seen from its acquisition to its release
    qint64 endedHolds = 0; ///< of any course
};

struct HoldExcerpts {
    HoldExcerpt current {};
    /// One that led to a finding, or else was not released, or else differs most from the usual hold.
    HoldExcerpt odd {};
    HoldExcerpt expired {};
    HoldExcerpt disappeared {};
    HoldExcerpt lost {}; ///< the oddest of all that their holders did not release
    UsualHold usual {}; ///< of the key, or else of similar keys
    bool canHaveSteps = true; ///< false: the key has had several holders at once, or its fields are the locks

    /// `shown` is Expired, Disappeared or Lost.
    [[nodiscard]] const HoldExcerpt& faulty(ShownHold shown) const
    {
        return shown == ShownHold::Expired ? expired : (shown == ShownHold::Disappeared ? disappeared : lost);
    }
};

} // namespace lockscope
