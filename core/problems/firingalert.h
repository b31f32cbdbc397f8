// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/finding.h"
#include "locks/lockrecord.h"

namespace lockscope {

/// One lock for which an alert rule fires. A value.
struct FiringAlert {
    QString rule {};
    /// Fills the fields `rule` and `kind` of the alert's incident, which every incident must have. It is no verdict.
    Rule label = Rule::NoHandover;
    TraceSeverity severity = TraceSeverity::Warning;
    SharedLock lock {}; ///< as it was when the condition last held; null if the alert is about the server
    qint64 sinceMs = 0; ///< wall clock
    bool hasEnded = false; ///< the alert is about an event, or about a hold that has ended
    QByteArray pool {}; ///< the pattern of the similar names whose expiries are one problem; else empty
};

} // namespace lockscope
