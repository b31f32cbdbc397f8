// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdage.h"

#include "assessment/suspiciontext.h"
#include "base/durationtext.h"
#include "locks/lockage.h"

namespace lockscope {

HoldAge holdAgeOf(const LockRecord& record, SteadyTime now)
{
    if (const std::optional<Milliseconds> longer = ageByEvidence(record, now))
        return { *longer, HeldBound::AtLeast, AgeSource::Evidence, true };

    HoldAge age { record.heldFor(now), record.heldBound(now), AgeSource::Watch, record.isAgeProven() };
    if (age.bound != HeldBound::AtLeast)
        age.source = age.bound == HeldBound::Exact ? AgeSource::Acquisition : AgeSource::Token;
    else if (record.idleSeconds() > 1)
        age.source = AgeSource::IdleTime;
    return age;
}

QString holdAgeText(const HoldAge& age)
{
    const bool isShort = age.length < std::chrono::seconds(1);
    return heldSign(age.bound, !age.isProven) + (isShort ? durationText(age.length) : wholeSecondsText(age.length));
}

} // namespace lockscope
