// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/holdsteps.h"
#include "trace/effects/monitorparser.h"
#include "trace/keys/tracedkeys.h"

#include <unordered_map>

// What one command contributes to the steps of a hold. No I/O.

namespace lockscope {

struct CommandVerdict;

/// Who holds a key that has at most one holder. See TracedHold.
struct HeldState {
    quint64 tokenId = 0;
    qint64 sinceUs = 0;
    qint64 expiresUs = traceNever;
    bool isHeld = false;
    bool isExact = false;
    bool isCertain = false;
};

/// What one command means for the hold of its key.
struct StepVerdict {
    HeldState held {}; ///< after the command
    quint64 tokenId = 0; ///< that the command passed; else 0
    qint64 ttlUs = 0; ///< that it set; else 0
    StepOutcome outcome = StepOutcome::Unknown;
    bool isCertain = true;
    bool isStep = false; ///< false for an inspection, and for a lock that is only one member of its key
    bool isShared = false; ///< the key has had several holders at once
    bool isMistake = false;
    bool endsHold = false;
    bool retractsHold = false;
};

/// An effect that `key` has just applied. Refers to values that the caller owns.
struct AppliedEffect {
    const TracedKey& key;
    const LockEffect& effect;
    const KeyChange& change;
    quint64 tokenId = 0; ///< that the command passed; else 0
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
