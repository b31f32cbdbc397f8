// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/adapters/adapterpreflight.h"

#include "lab/model/stresstext.h"

namespace lockscope {

Status admitAdapter(const AdapterCheckReport& check, const StressConfig& config, StressReport& report)
{
    using Kind = AdapterCheckStep::Kind;
    if (check.failure)
        return fail(*check.failure);
    report.adapterName = check.name;
    for (const AdapterCheckStep& step : check.steps) {
        if (step.outcome == AdapterCheckStep::Outcome::Passed)
            continue;
        if (step.kind == Kind::Extend && step.outcome == AdapterCheckStep::Outcome::Failed)
            return fail(ErrorKind::Adapter,
                StressText::tr("to renew locks, the adapter must support the 'extend' request. %1").arg(step.text));
        if (!config.isSandbox() && (step.kind == Kind::Prefix || step.kind == Kind::Acquire))
            return fail(ErrorKind::Adapter,
                StressText::tr("the adapter failed its check in a sandbox, so it was not run on your server. %1")
                    .arg(step.text));
        if (step.kind == Kind::Ttl && check.setsNoTtl)
            report.habits.append({ "no_ttl", step.text,
                StressText::tr("Acquire the lock with one command: SET key token NX PX milliseconds.") });
        else
            report.notes.append(StressText::tr("Adapter check: %1").arg(step.text));
    }
    return {};
}

} // namespace lockscope
