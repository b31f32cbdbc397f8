// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/holdsteps.h"
#include "trace/effects/monitorparser.h"
#include "trace/keys/tracedkeys.h"

#include <unordered_map>

// What one command contributes to the steps of a hold. No I/O.

namespace lockscope {

struct CommandVerdict;

/// What one command means for the hold of its key. The key's HoldEvents say which holds it has begun or ended.
struct StepVerdict {
    PassedToken token {};
    qint64 ttlUs = 0; ///< that it set; else 0
    qint64 provenRefusalUs = 0; ///< see KeyChange
    StepOutcome outcome = StepOutcome::Unknown;
    StepDetail detail = StepDetail::None;
    bool isCertain = true;
    bool isStep = false; ///< false for an inspection, and for a lock that is only one member of its key
    bool isOnMember = false; ///< the lock is only one member of its key
    bool isShared = false; ///< the key has had several holders at once
    bool isMistake = false;
    bool isFailedRenewal = false; ///< the holder's token or connection has tried to extend the hold, in vain
    bool isPlainDelete = false; ///< it has deleted the key without a token check
};

/// An effect that `key` has just applied. Refers to values that the caller owns.
struct AppliedEffect {
    const TracedKey& key;
    const LockEffect& effect;
    const KeyChange& change;
    bool wasKnown = false; ///< the key's state, before the effect
};

[[nodiscard]] StepVerdict stepVerdictOf(const AppliedEffect& applied, const CommandVerdict& verdict);

/// Remembers how each shape of command appears in a step. Memory use is bounded. Not thread-safe.
class StepCommands {
public:
    /// The name and the options, without those that only introduce a duration. `shape`: see CommandSignature.
    [[nodiscard]] QByteArray textOf(const MonitorLine& line, quint32 shape);

private:
    std::unordered_map<quint32, QByteArray> m_texts;
};

} // namespace lockscope
