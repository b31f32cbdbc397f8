// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/finding.h"
#include "assessment/holdfacts.h"
#include "assessment/thresholds.h"

#include <array>

// The rules about one hold. Each is a pure function in a file of its own, and no rule depends on another's result.

namespace lockscope::rules {

/// What a rule may read. It refers to values that the caller owns.
struct Hold {
    const LockRecord& record;
    const HoldFacts& facts;
    KnownRole role;
    SteadyTime now;

    [[nodiscard]] const HoldEvidence& evidence() const { return evidenceIn(record); }
    [[nodiscard]] HoldLength length() const
    {
        return record.extras->doubts ? record.extras->doubts->holdLength() : HoldLength::Unknown;
    }
    /// False if no hold time is declared.
    [[nodiscard]] bool fitsDeclaredHold() const
    {
        return role.usualHold.count() > 0
            && std::max(facts.heldFor, facts.estimatedAge) <= threshold::unusualHoldFactor * role.usualHold;
    }
    /// Whether threads wait for a hold that is far longer than the leases that its group is seen to let expire.
    [[nodiscard]] bool outlastsExpiringPeers() const
    {
        const Milliseconds usual = std::max(evidence().longestExpiredLeaseOfGroup, evidence().longestHoldOfGroup);
        return role.source == RoleSource::Observed && facts.waiting > 0
            && evidence().longestExpiredLeaseOfGroup.count() > 0
            && std::max(facts.heldFor, facts.estimatedAge) > threshold::unusualHoldFactor * usual;
    }
    /// Whether clients wait, or were refused more often than ordinary contention explains. Less than that must not
    /// excuse a hold that would be reported if nobody wanted the lock.
    [[nodiscard]] bool keepsClientsOut() const
    {
        return facts.isContended && (!facts.isOnlyRefused() || facts.refusals >= threshold::blockingRefusals);
    }
    /// An abandoned lock is critical if it keeps work out.
    [[nodiscard]] RuleFinding abandoned(Rule rule) const
    {
        return { rule, facts.isContended ? TraceSeverity::Critical : TraceSeverity::Warning };
    }
};

/// Whether the role, a declared hold time, a stored deadline or a take-over accounts for the length of the hold.
[[nodiscard]] bool isLongHoldNormal(const Hold& hold);
/// Whether an operator holds the lock through Lockscope's take-over, as far as the token says.
[[nodiscard]] bool isTakenOver(const LockRecord& record);

[[nodiscard]] std::optional<RuleFinding> tracedFinding(const Hold& hold);
[[nodiscard]] std::optional<RuleFinding> holderGone(const Hold& hold);
[[nodiscard]] std::optional<RuleFinding> renewalsStopped(const Hold& hold);
[[nodiscard]] std::optional<RuleFinding> noTtl(const Hold& hold);
[[nodiscard]] std::optional<RuleFinding> longerThanPeers(const Hold& hold);
[[nodiscard]] std::optional<RuleFinding> noHandover(const Hold& hold);

using HoldRule = std::optional<RuleFinding> (*)(const Hold&);
inline constexpr std::array<HoldRule, 6> holdRules { &tracedFinding, &holderGone, &renewalsStopped, &noTtl,
    &longerThanPeers, &noHandover };

} // namespace lockscope::rules
