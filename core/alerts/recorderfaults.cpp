// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/recorderfaults.h"

#include "alerts/alerttext.h"
#include "base/text/plural.h"
#include "base/text/programtext.h"
#include "errors/errortext.h"
#include "locks/status/listentext.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostNamedRejections = 10;
/// A nearly full disk accepts a write now and then. That must not resolve and raise the alert each time.
constexpr std::chrono::seconds storageAlertKeep(15);

} // namespace

RecorderFaults::RecorderFaults(QString server)
    : m_server(std::move(server))
{
}

void RecorderFaults::setRules(const AlertFileContents& contents, const QStringList& errors)
{
    // The severity of a rejected rule is unknown, and no hook may miss the alert because of that.
    m_severity = contents.rejectedRules.isEmpty() ? AlertSeverity::Info : AlertSeverity::Critical;
    for (const AlertRule& rule : contents.rules)
        m_severity = rule.isOn ? std::max(m_severity, rule.severity) : m_severity;

    const QStringList& names = contents.rejectedRules;
    m_rules.cause = names.isEmpty()
        ? QString()
        : AlertText::tr("%n alert rules have errors and are not evaluated: %1", nullptr, pluralCount(names.size()))
              .arg(names.mid(0, mostNamedRejections).join(QStringLiteral(", ")));
    m_rules.evidence
        = textForProgram(AlertText::tr("%1. Fix the rules file, and test it with lockscope-cli alerts --check."),
            AlertText::tr("%1. Fix the rules file."))
              .arg(errors.mid(0, mostNamedRejections).join(QStringLiteral("; ")));
}

void RecorderFaults::remember(const QList<Notice>& saved)
{
    for (const Notice& notice : saved) {
        for (Alert* alert : { &m_rules, &m_storage, &m_polling }) {
            if (!alert->sent && notice.rule == QLatin1StringView("blind") && notice.id.startsWith(alert->idPrefix))
                alert->sent = notice;
        }
    }
}

QList<Notice> RecorderFaults::review(const std::optional<Error>& storage, const AlertMoment& moment)
{
    if (storage) {
        m_storageFailedAt = moment.now;
        m_storage.cause = AlertText::tr("The recorder cannot save its data");
        m_storage.evidence = AlertText::tr("%1. Hooks still receive alerts, but the history has a gap, and a restart "
                                           "may repeat alerts.")
                                 .arg(errorMessage(*storage));
    } else if (moment.now >= m_storageFailedAt + storageAlertKeep) {
        m_storage.cause.clear();
    }

    return update(m_rules, AlertText::tr("All alert rules are evaluated again"), moment)
        + update(m_storage, AlertText::tr("The recorder saves its data again"), moment);
}

QList<Notice> RecorderFaults::take(const WatchStatus& status, const AlertMoment& moment)
{
    // The memory of a server is unknown until the watch has chosen how to detect its changes.
    const auto isUndecided = [](const NodeStatus& node) {
        return node.isMember && (node.listening == ListenMode::None || !node.completeness.complete);
    };
    if (!status.memoryShortage && (status.nodes.isEmpty() || std::ranges::any_of(status.nodes, isUndecided)))
        return {};

    // The cause has no figures, because another cause is another message.
    m_polling.cause = status.memoryShortage
        ? AlertText::tr("Short holds and their expiries may be missed, because Lockscope polls for lack of memory")
        : QString();
    m_polling.evidence = lowMemoryText(status);
    return update(m_polling, AlertText::tr("Lockscope no longer polls for lack of memory"), moment);
}

QList<Notice> RecorderFaults::update(Alert& alert, const QString& resolution, const AlertMoment& moment) const
{
    if (alert.cause == (alert.sent ? alert.sent->cause : QString()))
        return {};

    Notice notice = alert.sent.value_or(Notice());
    if (!alert.sent) {
        notice.id = alert.idPrefix + QString::number(moment.wallMs, 36);
        notice.rule = QStringLiteral("blind");
        notice.rules = { notice.rule };
        notice.severity = m_severity;
        notice.server = m_server;
        notice.sinceMs = moment.wallMs;
    }

    const bool isOver = alert.cause.isEmpty();
    notice.state = isOver ? NoticeState::Resolved : NoticeState::CannotTell;
    notice.changedMs = moment.wallMs;
    notice.cause = isOver ? resolution : alert.cause;
    notice.evidence = isOver ? QString() : alert.evidence;
    alert.sent = isOver ? std::nullopt : std::optional(notice);
    return { notice };
}

QList<Notice> RecorderFaults::notices() const
{
    QList<Notice> open;
    for (const Alert* alert : { &m_rules, &m_storage, &m_polling }) {
        if (alert->sent)
            open += *alert->sent;
    }
    return open;
}

} // namespace lockscope
