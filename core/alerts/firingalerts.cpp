// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/firingalerts.h"

#include "alerts/alertcondition.h"

namespace lockscope {

namespace {

/// See FiringAlert::label. `lock` may be null.
Rule incidentLabelOf(AlertCondition condition, const SharedLock& lock)
{
    // The lock of a live holder is never called abandoned.
    const auto isAlive = [&lock] { return lock && assess(*lock).liveness == Liveness::Alive; };
    switch (condition) {
    case AlertCondition::HeldLong:
        return isAlive() ? Rule::NoHandover : Rule::LongerThanPeers;
    case AlertCondition::NoTtl:
        return isAlive() ? Rule::NoHandover : Rule::NoTtl;
    case AlertCondition::HolderGone:
        return Rule::HolderGone;
    case AlertCondition::RenewalsMissed:
        return Rule::RenewalsStopped;
    case AlertCondition::LeaseExpired:
        return Rule::RepeatedExpiry;
    case AlertCondition::Lost:
        return Rule::DroppedByServer;
    case AlertCondition::FenceBack:
    case AlertCondition::TraceFinding:
        return Rule::Misuse;
    case AlertCondition::Failing:
        return Rule::WritesRefused;
    default:
        return Rule::NoHandover;
    }
}

TraceSeverity problemSeverityOf(AlertSeverity severity)
{
    if (severity == AlertSeverity::Info)
        return TraceSeverity::Info;
    return severity == AlertSeverity::Critical ? TraceSeverity::Critical : TraceSeverity::Warning;
}

} // namespace

QList<FiringAlert> firingAlertsOf(const AlertSubjects& subjects, const QList<AlertRule>& rules)
{
    constexpr qsizetype mostFiringAlerts = 2000;
    QList<FiringAlert> alerts;
    for (const auto& [name, subject] : subjects) {
        for (const AlertFinding& finding : subject.findings) {
            const AlertRule& rule = rules[finding.rule];
            const bool hasSubject = finding.lock || rule.condition == AlertCondition::Failing;
            if (!finding.isReady || !hasSubject || !subject.canTell(finding))
                continue;
            alerts.append({ rule.name, incidentLabelOf(rule.condition, finding.lock), problemSeverityOf(rule.severity),
                finding.lock, finding.sinceMs,
                finding.isOver() || finding.endedHoldMs || !isToldByRecord(rule.condition), finding.pool });
        }
        if (alerts.size() >= mostFiringAlerts)
            break;
    }
    return alerts;
}

} // namespace lockscope
