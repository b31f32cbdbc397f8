// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/rules.h"

namespace lockscope::rules {

/// The holder no longer runs, and nobody else is expected to release the lock.
std::optional<RuleFinding> holderGone(const Hold& hold)
{
    if (hold.facts.liveness != Liveness::Gone || isLongHoldNormal(hold))
        return {};
    return hold.abandoned(Rule::HolderGone);
}

} // namespace lockscope::rules
