// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertrules.h"

#include "alerts/criticalproblems.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr std::array severityNames { "info", "warning", "critical" };
constexpr std::array conditionNames { "any", "held-long", "holder-gone", "renewals-missed", "waiters", "fence-back",
    "lost", "more-than", "fewer-than", "no-ttl", "lease-expired", "polled", "deadlock", "blocking", "failing",
    "trace-finding" };
static_assert(conditionNames.size() == size_t(alertConditionCount));

AlertRule shippedRule(const char* name, const char* about, AlertCondition condition, qint64 number = 0)
{
    AlertRule rule;
    rule.name = QString::fromLatin1(name);
    rule.about = QString::fromLatin1(about);
    rule.condition = condition;
    rule.number = number;
    rule.isShipped = true;
    return rule;
}

/// The rules for the critical problems that are not about a hold in the table.
QList<AlertRule> shippedProblemRules()
{
    AlertRule failing = shippedRule("failing",
        QT_TRANSLATE_NOOP("lockscope::Alerts", "cannot be acquired, because the server refuses writes"),
        AlertCondition::Failing);
    // A new master refuses writes until its replicas connect, and a full server accepts a few now and then.
    failing.wait = 15s;
    failing.keep = 1min;
    failing.severity = AlertSeverity::Critical;

    AlertRule traced = shippedRule("trace-finding",
        QT_TRANSLATE_NOOP("lockscope::Alerts", "has a critical problem that only a trace can detect"),
        AlertCondition::TraceFinding);
    traced.keep = eventAlertKeep;
    traced.severity = AlertSeverity::Critical;
    return { failing, traced };
}

} // namespace

QLatin1StringView alertSeverityName(AlertSeverity severity)
{
    return QLatin1StringView(severityNames[size_t(severity)]);
}

std::optional<AlertSeverity> alertSeverityByName(QStringView name)
{
    const auto found = std::find_if(severityNames.begin(), severityNames.end(),
        [name](const char* word) { return name.compare(QLatin1StringView(word), Qt::CaseInsensitive) == 0; });
    return found == severityNames.end() ? std::nullopt : std::optional(AlertSeverity(found - severityNames.begin()));
}

QLatin1StringView noticeStateName(NoticeState state)
{
    constexpr std::array names { "pending", "firing", "resolved", "cannot_tell", "action" };
    return QLatin1StringView(names[size_t(state)]);
}

QLatin1StringView alertConditionName(AlertCondition condition)
{
    return QLatin1StringView(conditionNames[size_t(condition)]);
}

QList<AlertRule> shippedAlertRules()
{
    QList<AlertRule> rules;
    AlertRule gone = shippedRule("holder-gone",
        QT_TRANSLATE_NOOP("lockscope::Alerts", "has no TTL, and its holder has disconnected"),
        AlertCondition::HolderGone);
    gone.filterText = QStringLiteral("state:no_ttl");
    gone.filter = LockFilter::parse(gone.filterText);
    gone.severity = AlertSeverity::Critical;
    rules += gone;
    AlertRule lost = shippedRule("lost",
        QT_TRANSLATE_NOOP("lockscope::Alerts", "was lost in a restart, failover, flush or eviction"),
        AlertCondition::Lost);
    lost.keep = eventAlertKeep;
    lost.severity = AlertSeverity::Critical;
    rules += lost;
    AlertRule fence = shippedRule("fence-back",
        QT_TRANSLATE_NOOP("lockscope::Alerts", "has a lower fencing token than one issued earlier"),
        AlertCondition::FenceBack);
    fence.keep = 10min;
    fence.severity = AlertSeverity::Critical;
    rules += fence;
    // The third missing one is the last before the usual lease ends, and then it has to be told as well.
    AlertRule missed = shippedRule("renewals-missed",
        QT_TRANSLATE_NOOP("lockscope::Alerts", "is no longer being renewed"), AlertCondition::RenewalsMissed, 2);
    missed.keep = 1min;
    rules += missed;
    AlertRule waiters = shippedRule("waiters",
        QT_TRANSLATE_NOOP(
            "lockscope::Alerts", "has a growing number of waiters, and none of them has acquired the lock"),
        AlertCondition::WaitersPile, 10);
    waiters.wait = 1min;
    rules += waiters;
    AlertRule held = shippedRule("held-long",
        QT_TRANSLATE_NOOP(
            "lockscope::Alerts", "has been held much longer than its TTL, or much longer than similar locks"),
        AlertCondition::HeldLong);
    held.wait = 1min;
    rules += held;
    AlertRule noTtl = shippedRule("no-ttl",
        QT_TRANSLATE_NOOP("lockscope::Alerts", "has no TTL and has been held for five minutes"), AlertCondition::NoTtl);
    noTtl.wait = 4min;
    rules += noTtl;
    AlertRule expired = shippedRule("lease-expired",
        QT_TRANSLATE_NOOP("lockscope::Alerts", "repeatedly expires without being released"),
        AlertCondition::LeaseExpired, 3);
    expired.keep = 10min;
    rules += expired;
    AlertRule polled = shippedRule("polled",
        QT_TRANSLATE_NOOP("lockscope::Alerts", "is being polled by other clients, and its holder has not changed"),
        AlertCondition::Polled);
    polled.wait = 2min;
    rules += polled;
    AlertRule deadlock = shippedRule("deadlock",
        QT_TRANSLATE_NOOP("lockscope::Alerts", "is part of a deadlock detected by a trace"), AlertCondition::Deadlock);
    deadlock.severity = AlertSeverity::Critical;
    rules += deadlock;
    AlertRule blocking = shippedRule("blocking",
        QT_TRANSLATE_NOOP("lockscope::Alerts", "blocks other clients or is abandoned, and no other rule reports it"),
        AlertCondition::Blocking);
    blocking.wait = 2min;
    rules += blocking;
    return rules + shippedProblemRules();
}

} // namespace lockscope
