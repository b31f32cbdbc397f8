// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/visibilityalerts.h"

#include "alerts/alerttext.h"

namespace lockscope {

namespace {

/// A server that is away for less is not worth waking anybody.
constexpr auto blindPatience = 1min;
/// A refused read does not heal by itself, so this is shorter than the patience with an outage.
constexpr std::chrono::seconds hiddenLocksPatience(10);
/// Unreadable locks come and go like any others. That must not resolve and raise the alert each time.
constexpr std::chrono::minutes hiddenLocksKeep(1);

/// Why some locks may be missing from a complete scan; empty if none can be.
QString whyLocksAreHidden(const WatchStatus& status)
{
    // Without the number of keys, which would change the alert every time a key comes or goes.
    if (status.unreadable > 0)
        return AlertText::tr("the Redis user lacks permission to read some keys that may be locks");
    const Coverage coverage = evaluatedCoverage(status);
    return coverage.isComplete() ? QString() : coverage.blindSpots().constFirst().message;
}

} // namespace

void VisibilityAlerts::setRules(const QList<AlertRule>& rules)
{
    m_severity = AlertSeverity::Info;
    for (const AlertRule& rule : rules)
        m_severity = rule.isOn ? std::max(m_severity, rule.severity) : m_severity;
}

QList<Notice> VisibilityAlerts::review(const Watch& watch, const AlertMoment& moment)
{
    m_nextReview = SteadyTime::max();
    QList<Notice> told;
    tellOutage(watch, moment, told);
    tellHidden(watch, moment, told);
    return told;
}

QList<Notice> VisibilityAlerts::notices(const Watch& watch, const AlertMoment& moment, bool withUnsent) const
{
    QList<Notice> open;
    if (watch.visibility.blindness() && !m_outageId.isEmpty())
        open += outageNotice(watch, moment);
    if (m_hidden && (m_hidden->isTold || (withUnsent && m_hidden->endsAt == noDeadline)))
        open += hiddenNotice(watch, moment);
    return open;
}

VisibilityAlerts::Memory VisibilityAlerts::memory() const
{
    if (m_hidden && m_hidden->isTold)
        return { m_outageId, m_outageSinceMs, m_hidden->why, m_hidden->sinceMs };
    return { m_outageId, m_outageSinceMs };
}

void VisibilityAlerts::remember(const Memory& memory, const AlertMoment& moment)
{
    if (m_outageId.isEmpty()) {
        m_outageId = memory.outageId;
        m_outageSinceMs = memory.outageSinceMs;
    }
    if (!memory.hiddenWhy.isEmpty())
        m_hidden = HiddenLocks { memory.hiddenSinceMs, memory.hiddenWhy, moment.now, noDeadline, true };
}

Notice VisibilityAlerts::outageNotice(const Watch& watch, const AlertMoment& moment) const
{
    const std::optional<Blindness>& blindness = watch.visibility.blindness();
    Notice notice;
    notice.id = m_outageId;
    notice.rule = QStringLiteral("blind");
    notice.rules = { notice.rule };
    notice.severity = m_severity;
    notice.state = blindness ? NoticeState::CannotTell : NoticeState::Resolved;
    notice.server = m_setting.server;
    notice.sinceMs = blindness ? blindness->sinceMs : m_outageSinceMs;
    notice.changedMs = blindness ? notice.sinceMs : moment.wallMs;
    const bool isPartial = watch.visibility.seesAnyNode();
    notice.cause = AlertText::tr("Locks are visible again");
    if (blindness)
        notice.cause
            = (isPartial ? AlertText::tr("Some locks are not visible: %1") : AlertText::tr("Lock state is unknown: %1"))
                  .arg(blindness->why);
    notice.evidence = AlertText::tr("Alerting is paused for locks that cannot be read.");
    const CommandTarget target = m_setting.target.forOthers().orNode(watch.status.nodeName(0));
    notice.look = SuggestedCommand("doctor").text(target);
    addPasswordCommandAdvice(notice, target);
    return notice;
}

void VisibilityAlerts::tellOutage(const Watch& watch, const AlertMoment& moment, QList<Notice>& told)
{
    const ServerVisibility& visibility = watch.visibility;
    if (visibility.seesAll() && !m_outageId.isEmpty()) {
        told += outageNotice(watch, moment);
        m_outageId.clear();
    }
    if (!visibility.blindness() || !m_outageId.isEmpty() || visibility.outageSince() == noDeadline)
        return;
    if (moment.now < visibility.outageSince() + blindPatience)
        return lookAt(visibility.outageSince() + blindPatience);
    m_outageSinceMs = visibility.blindness()->sinceMs;
    m_outageId = QStringLiteral("blind-") + QString::number(m_outageSinceMs, 36);
    told += outageNotice(watch, moment);
}

Notice VisibilityAlerts::hiddenNotice(const Watch& watch, const AlertMoment& moment) const
{
    Notice notice = outageNotice(watch, moment);
    notice.id = QStringLiteral("hidden-") + QString::number(m_hidden->sinceMs, 36);
    notice.state = NoticeState::CannotTell;
    notice.sinceMs = notice.changedMs = m_hidden->sinceMs;
    notice.cause = AlertText::tr("Some locks are not visible: %1").arg(m_hidden->why);
    notice.evidence = AlertText::tr("Alerts cannot fire for locks that Lockscope cannot read.");
    return notice;
}

void VisibilityAlerts::tellHidden(const Watch& watch, const AlertMoment& moment, QList<Notice>& told)
{
    if (!watch.visibility.seesAll()) { // only a complete scan shows what is readable
        if (m_hidden && m_hidden->isTold)
            m_hidden->endsAt = noDeadline;
        return;
    }
    if (const QString why = whyLocksAreHidden(watch.status); !why.isEmpty()) {
        if (!m_hidden)
            m_hidden = HiddenLocks { moment.wallMs, {}, moment.now + hiddenLocksPatience };
        m_changes += m_hidden->why != why || m_hidden->endsAt != noDeadline ? 1 : 0;
        m_hidden->why = why;
        m_hidden->endsAt = noDeadline;
        if (moment.now < m_hidden->tellAt)
            return lookAt(m_hidden->tellAt);
        if (!std::exchange(m_hidden->isTold, true))
            told += hiddenNotice(watch, moment);
        return;
    }
    if (!m_hidden)
        return;
    if (m_hidden->endsAt == noDeadline) {
        m_hidden->endsAt = moment.now + hiddenLocksKeep;
        ++m_changes;
    }
    if (moment.now < m_hidden->endsAt)
        return lookAt(m_hidden->endsAt);
    if (m_hidden->isTold) {
        Notice& resolved = told.emplace_back(hiddenNotice(watch, moment));
        resolved.state = NoticeState::Resolved;
        resolved.changedMs = moment.wallMs;
        resolved.cause = AlertText::tr("Locks are visible again");
    }
    m_hidden.reset();
    ++m_changes;
}

} // namespace lockscope
