// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "locks/lockrecord.h"

namespace lockscope {

/// One lock for which an alert rule fires. A value.
struct FiringAlert {
    /// What the rule's condition says about the lock.
    enum class Claim : quint8 { Stuck, HeldLong, NoTtl, HolderGone, NotRenewed, Expires, Lost, FenceBack };

    QString rule;
    Claim claim = Claim::Stuck;
    TraceSeverity severity = TraceSeverity::Warning;
    SharedLock lock; ///< not null; as it was when the condition last held
    qint64 sinceMs = 0; ///< wall clock
    bool hasEnded = false; ///< the alert is about an event, or about a hold that has ended
};

} // namespace lockscope
