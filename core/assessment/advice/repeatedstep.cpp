// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/repeatedstep.h"

#include "base/durationtext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

QString repeatedStepWarning(const Assessment& verdict)
{
    if (!verdict.recentProofAge)
        return {};
    return QCoreApplication::translate(
        "lockscope::Assessment", "The evidence for this step is %1 old, and the lock may have changed hands since.")
        .arg(wholeSecondsText(std::max<Milliseconds>(*verdict.recentProofAge, std::chrono::seconds(1))));
}

} // namespace lockscope
