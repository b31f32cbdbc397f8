// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/model/stressprogram.h"

#include "lab/model/stresstext.h"

#include <QRegularExpression>

namespace lockscope {

Status checkProgramConfig(const ProgramConfig& config)
{
    if (config.production) {
        Error refusal = makeError(ErrorKind::Permission,
            StressText::tr("a program cannot be tested in production, because it would run many times"));
        refusal.specialCase = ErrorCase::InProduction;
        return fail(refusal);
    }
    if (config.command.value(0).isEmpty())
        return fail(ErrorKind::Usage, StressText::tr("enter the command that starts the program"));
    if (config.duration && config.duration->count() <= 0)
        return fail(ErrorKind::Usage, StressText::tr("the duration of a run must be greater than zero"));
    if (const QRegularExpression work(config.work); !work.isValid())
        return fail(ErrorKind::Usage,
            StressText::tr("the pattern of the work is not a valid regular expression: %1").arg(work.errorString()));
    return {};
}

CheckResult ProgramReport::result() const
{
    if (countChecks(checks, CheckResult::Failed) > 0)
        return CheckResult::Failed;
    const bool isEarned = obstacle.isEmpty() && countChecks(checks, CheckResult::Passed) > 0;
    return isEarned ? CheckResult::Passed : CheckResult::NotTested;
}

} // namespace lockscope
