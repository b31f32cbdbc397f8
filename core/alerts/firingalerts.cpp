// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/firingalerts.h"

#include "alerts/alertcondition.h"

namespace lockscope {

namespace {

FiringAlert::Claim claimOfCondition(AlertCondition condition)
{
    using Claim = FiringAlert::Claim;
    switch (condition) {
    case AlertCondition::HeldLong:
        return Claim::HeldLong;
    case AlertCondition::NoTtl:
        return Claim::NoTtl;
    case AlertCondition::HolderGone:
        return Claim::HolderGone;
    case AlertCondition::RenewalsMissed:
        return Claim::NotRenewed;
    case AlertCondition::LeaseExpired:
        return Claim::Expires;
    case AlertCondition::Lost:
        return Claim::Lost;
    case AlertCondition::FenceBack:
        return Claim::FenceBack;
    default:
        return Claim::Stuck;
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
            if (!finding.isReady || !finding.lock || !subject.canTell(finding))
                continue;
            const AlertRule& rule = rules[finding.rule];
            alerts.append({ rule.name, claimOfCondition(rule.condition), problemSeverityOf(rule.severity), finding.lock,
                finding.sinceMs, finding.isOver() || finding.endedHoldMs || !isToldByRecord(rule.condition) });
        }
        if (alerts.size() >= mostFiringAlerts)
            break;
    }
    return alerts;
}

} // namespace lockscope
