// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/keyactivity.h"
#include "trace/commands/holdverdict.h"

namespace lockscope {

/// What the analysis has learned about one command on one key.
struct CommandVerdict {
    CommandOutcome outcome = CommandOutcome::Unknown; ///< if the command has a step, outcomeLikeStep() decides
    bool isLock = false; ///< the key evidently is a lock
    bool isTurn = false; ///< it may have changed who holds the key
    bool isNotable = false; ///< the commands around it should be kept
    bool isAnomaly = false; ///< see KeyCommand
    bool isOpenAttempt = false; ///< it tried to acquire a lock whose state was not known yet
    qint64 earlierHoldSinceUs = 0; ///< of a proven hold that no traced attempt can have acquired; else 0
    quint64 mistake = 0; ///< the same for commands that led to the same kinds of finding; 0 for none
    qint64 expiries = 0; ///< of the key's holds, so far
    qint64 grantedUs = 0; ///< the TTL that it is known to have set; else 0
    qint64 knownLeaseUs = 0; ///< see KeyTrace::leaseUs()
    std::array<quint64, 3> tokenIds {}; ///< traceTokenId() of the arguments that are tokens of a lock; else 0
    StepVerdict step {};
};

/// Unknown for the steps that are no lock operation.
[[nodiscard]] CommandOutcome commandOutcomeOf(StepOutcome outcome);
/// A command has the outcome of its step, or none: unlike a step, it cannot say that an outcome is only probable.
[[nodiscard]] CommandOutcome outcomeLikeStep(const CommandVerdict& verdict, StepOutcome step, bool isCertain);

/// Describes one effect for the command log. It has no influence on findings. No I/O.
class CommandJudge {
public:
    /// Call this just before `key` applies `effect`. Both outlive this object.
    CommandJudge(const TracedKey& key, const LockEffect& effect);

    /// Call this after `key` has applied the effect.
    [[nodiscard]] CommandVerdict verdict(const KeyChange& change) const;

private:
    [[nodiscard]] CommandOutcome outcome(const KeyChange& change, bool isLock) const;
    [[nodiscard]] CommandOutcome outcomeOfWrite(const KeyChange& change) const;
    [[nodiscard]] bool isToken(std::string_view value, bool isLock) const;
    [[nodiscard]] bool hasSetTtl(CommandOutcome outcome) const;

    const TracedKey& m_key;
    const LockEffect& m_effect;
    const bool m_wasKnown;
    const quint64 m_tokenId;
    const bool m_wasRefused; // the effect's token, earlier
    quint64 m_holderId = 0; // the token of a hold, if the command passed it
};

} // namespace lockscope
