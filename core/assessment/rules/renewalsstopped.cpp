// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/rules.h"

namespace lockscope::rules {

/// The holder used to renew the lock, or its library always does, and the renewals have stopped.
std::optional<RuleFinding> renewalsStopped(const Hold& hold)
{
    // The heartbeat of a waiting request also stops, but it expires before it could keep anybody out.
    if (!hold.facts.haveRenewalsStopped || hold.facts.quietFor < threshold::slack || isLongHoldNormal(hold))
        return {};
    if (isInSlowStep(hold.record, hold.facts))
        return RuleFinding { Rule::RenewalsStopped, TraceSeverity::Info, TraceCertainty::Probable };
    return hold.abandoned(Rule::RenewalsStopped);
}

} // namespace lockscope::rules
