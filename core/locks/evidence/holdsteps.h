// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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

/// One command, or its repetitions.
struct HoldStep {
    qint64 atMs = 0; ///< from HoldExcerpt::sinceMs
    qint64 untilMs = 0; ///< the same, of the last repetition
    qint64 count = 1;
    TracedClient client {}; ///< of the first repetition; without an address if there is no command
    QString command {}; ///< with its options, such as `SET NX`; safe to display
    char token = 0; ///< `A` for the first token of the excerpt, and so on; 0 for none, or for several
    qint64 ttlMs = 0; ///< that the command set; else 0
    StepOutcome outcome = StepOutcome::Unknown;
    bool isCertain = true;
    bool isMistake = false; ///< it led to a finding
    bool hasOtherClients = false;
    bool hasSeveralTokens = false;
};

inline constexpr qsizetype mostHoldSteps = 8;

struct HoldExcerpt {
    qint64 sinceMs = 0; ///< the acquisition, or else the start of observation; by the clock of the TraceReport
    QList<HoldStep> steps {}; ///< at most mostHoldSteps, in order; empty if there is no such hold
    qint64 omittedCommands = 0;
    /// For a current hold that was already held: the open connections that are not known to be younger than the hold,
    /// without those that ask for the lock. Empty if unknown.
    std::optional<qint64> possibleAcquirers {};
    qint64 askingAcquirers = 0; ///< the connections that are old enough, but ask for the lock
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
    UsualHold usual {}; ///< of the key, or else of similar keys
};

} // namespace lockscope
