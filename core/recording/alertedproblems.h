// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "locks/changes/lockdelta.h"
#include "locks/evidence/firingalert.h"

namespace lockscope {

/// Turns firing alerts into problems, so that each of them has an incident even if no rule of a diagnosis agrees. No
/// I/O; one thread.
class AlertedProblems {
public:
    /// All alerts that fire now.
    void replace(QList<FiringAlert> alerts);
    /// Every delta of the watch, in order.
    void take(const LockDelta& delta);
    /// Names the alerts in the warnings about their locks, and adds a problem for the other alerts about current holds.
    void addTo(ProblemReport& report) const;
    /// The problems of the alerts about events and ended holds.
    [[nodiscard]] std::vector<Problem> ended(const ProblemReport& report) const;

private:
    [[nodiscard]] bool isCurrent(const FiringAlert& alert, const ProblemReport& report) const;

    QList<FiringAlert> m_alerts;
    /// For each alerted key, its latest ending. The alert rules may learn of an ending later than this object.
    QHash<LockPlace, std::pair<qint64, HoldEnd>> m_endings;
};

} // namespace lockscope
