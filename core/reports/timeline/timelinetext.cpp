// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/timeline/timelinetext.h"

#include "assessment/assessmenttext.h"
#include "assessment/closedhosts.h"
#include "assessment/results/sameproblem.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "problemlines/problemcells.h"
#include "problems/incidentstate.h"
#include "reports/auditwords.h"
#include "reports/diagnosis/incidentcard.h"
#include "reports/diagnosis/incidenttimeline.h"
#include "reports/diagnosis/pastincidents.h"
#include "trends/activitytext.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

struct HappeningWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Timeline)
};

constexpr int longestHappeningName = 120;
constexpr qsizetype mostDiagnosedSentences = 20;

QString happeningLengthText(qint64 ms) { return wholeSecondsText(Milliseconds(ms + 500)); }

QString joinedHappenings(QStringList sentences)
{
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString replacementSentence(const ServerEvent& event, const QString& name, bool namesServers)
{
    if (event.kind == ServerEvent::Kind::Restart)
        return HappeningWords::tr("%1 was restarted or replaced.").arg(name);
    if (namesServers && !event.formerNode.isEmpty())
        return HappeningWords::tr("%1 replaced %2 as the master.").arg(event.node, event.formerNode);
    return HappeningWords::tr("A replica became the master.");
}

TimelineRow serverHappening(const ServerEvent& event, bool namesServers, qint64 nowMs)
{
    using enum ServerEvent::Kind;
    const bool lasts = event.untilMs == 0;
    const QString length = happeningLengthText((lasts ? nowMs : event.untilMs) - event.fromMs);
    const QString name = namesServers && !event.node.isEmpty() ? event.node : HappeningWords::tr("The server");

    if (event.kind == Connected)
        return { HappeningWords::tr("Connected"), HappeningWords::tr("Lockscope began to watch the locks.") };
    if (event.kind == NotWatched) {
        const QString sentence = lasts ? HappeningWords::tr("The locks are not watched.")
                                       : HappeningWords::tr("The locks were not watched for %1.").arg(length);
        return { HappeningWords::tr("Not watched"), sentence, {}, CardTone::Warning };
    }
    if (event.kind == NoReply) {
        const QString sentence = lasts ? HappeningWords::tr("%1 has sent no reply for %2.")
                                       : HappeningWords::tr("%1 sent no reply for %2.");
        return { HappeningWords::tr("No reply"), sentence.arg(name, length), {}, CardTone::Critical };
    }

    const QString silence = event.silentMs >= 1000
        ? HappeningWords::tr("There was no reply for %1.").arg(happeningLengthText(event.silentMs))
        : QString();
    return { event.kind == Restart ? HappeningWords::tr("Restart") : HappeningWords::tr("Failover"),
        joinedHappenings({ replacementSentence(event, name, namesServers), silence }) };
}

QString expiryHappeningSentence(const NotedLead& noted)
{
    const Lead& lead = noted.group.lead;
    if (noted.expiries() > 1 && noted.earlierExpiries > 0) {
        return HappeningWords::tr("%1 holds of %2 expired instead of being released.")
            .arg(QString::number(noted.expiries()), noted.subject);
    }
    if (noted.expiries() > 1) {
        return HappeningWords::tr("%1 of %2 holds of %3 expired instead of being released.")
            .arg(QString::number(lead.count), QString::number(lead.total), noted.subject);
    }
    if (noted.wasRenewed)
        return HappeningWords::tr("%1 expired after its holder had stopped renewing it.").arg(noted.subject);
    if (noted.acquiredAgainMs == 0)
        return HappeningWords::tr("%1 expired instead of being released.").arg(noted.subject);

    const qint64 freeMs = std::max<qint64>(noted.acquiredAgainMs - noted.atMs, 1000);
    return HappeningWords::tr("%1 expired instead of being released, and was acquired again within %2.")
        .arg(noted.subject, happeningLengthText(freeMs + 499));
}

TimelineRow leadHappening(const NotedLead& noted)
{
    const Lead& lead = noted.group.lead;
    if (lead.cause == LeadCause::Expiries)
        return { HappeningWords::tr("Expired"), expiryHappeningSentence(noted) };

    const QString locks = lead.count > 1
        ? HappeningWords::tr("at least %n locks like %1", nullptr, pluralCount(lead.count)).arg(noted.subject)
        : noted.subject;
    if (lead.cause == LeadCause::RenewalOverdue && lead.stoppedGroups == 0) {
        const QString sentence = noted.isListed ? HappeningWords::tr("The renewal of %1 is overdue.")
                                                : HappeningWords::tr("The renewal of %1 was overdue.");
        return { HappeningWords::tr("Not renewed"), sentence.arg(locks) };
    }

    const bool isSilent = lead.cause == LeadCause::SilentHold || lead.cause == LeadCause::ManySilentHolds
        || lead.cause == LeadCause::RefusingHold;
    if (isSilent && lead.stoppedGroups == 0) {
        const QString sentence = noted.isListed ? HappeningWords::tr("There is no sign of the holder of %1.")
                                                : HappeningWords::tr("There was no sign of the holder of %1.");
        return { HappeningWords::tr("Long hold"), sentence.arg(locks) };
    }

    const QString facts = noted.isListed || noted.isEvent
        ? noted.facts
        : HappeningWords::tr("As of %1: %2").arg(wallSecondText(noted.listedUntilMs), noted.facts);
    return { lead.cause == LeadCause::Overdue ? HappeningWords::tr("Not acquired")
                                              : HappeningWords::tr("Worth checking"),
        HappeningWords::tr("%1 – %2").arg(noted.subject, facts) };
}

TimelineRow slowdownHappening(const NotedSlowdown& noted)
{
    const Slowdown& slowdown = noted.slowdown;
    const ActivityTable table;
    const ActivityRow row { .group = noted.group };
    const QString name = ActivityRowText(table, row).name();
    const QString slow = ActivityRowText::length(slowdown.slowMs);
    const QString usual = ActivityRowText::length(slowdown.usualMs);

    QString sentence = HappeningWords::tr("Holds of %1 took %2 instead of %3.").arg(name, slow, usual);
    if (noted.isSpell) {
        sentence = HappeningWords::tr("Some holds of %1 took about %2 instead of %3.").arg(name, slow, usual);
    } else if (slowdown.oneIn > 1) {
        sentence = HappeningWords::tr("1 in %1 holds of %2 took %3 instead of %4.")
                       .arg(QString::number(slowdown.oneIn), name, slow, usual);
    }
    return { HappeningWords::tr("Slowdown"), sentence, {}, CardTone::Warning };
}

struct ActionHappening {
    const char* action;
    const char* success; ///< the name of that outcome
    const char* done;
    const char* tried;
};

constexpr ActionHappening actionHappenings[] = {
    { auditaction::forceRelease, "released", QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 force-released %2."),
        QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 tried to force-release %2 (%3).") },
    { auditaction::acquire, "acquired", QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 acquired %2."),
        QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 tried to acquire %2 (%3).") },
    { auditaction::release, "released", QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 released %2."),
        QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 tried to release %2 (%3).") },
    { auditaction::extend, "extended", QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 extended %2."),
        QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 tried to extend %2 (%3).") },
    { auditaction::restore, "restored", QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 restored %2."),
        QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 tried to restore %2 (%3).") },
    { auditaction::shorten, "done", QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 shortened the TTL of %2."),
        QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 tried to shorten the TTL of %2 (%3).") },
    { auditaction::addTtl, "done", QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 added a TTL to %2."),
        QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 tried to add a TTL to %2 (%3).") },
    { auditaction::takeOver, "done", QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 took over %2."),
        QT_TRANSLATE_NOOP("lockscope::Timeline", "%1 tried to take over %2 (%3).") },
};

QString actionHappeningSentence(
    const AuditEntry& action, const QString& user, const QString& locks, const QString& outcome)
{
    const QString title = auditActionTitle(action.action);
    if (action.key.isEmpty())
        return HappeningWords::tr("%1 by %2.").arg(title, user);

    // Nothing verifies an announcement, so its sentence claims no outcome.
    for (const ActionHappening& words : actionHappenings) {
        if (action.isAnnounced || action.action != QLatin1StringView(words.action))
            continue;
        const bool isDone = action.outcome == QLatin1StringView(words.success) && action.batchOutcomes.size() <= 1;
        return isDone ? HappeningWords::tr(words.done).arg(user, locks)
                      : HappeningWords::tr(words.tried).arg(user, locks, outcome);
    }
    return HappeningWords::tr("%1 by %2: %3 (%4).").arg(title, user, locks, outcome);
}

TimelineRow actionHappening(const AuditEntry& action)
{
    const QString user = displayText(action.osUser.toUtf8(), longestHappeningName);
    const QString key = displayText(action.key, longestHappeningName);
    if (action.action == QLatin1StringView(auditaction::trace)) {
        return { HappeningWords::tr("Diagnosis"),
            action.key.isEmpty() ? HappeningWords::tr("%1 traced the locks.").arg(user)
                                 : HappeningWords::tr("%1 traced %2.").arg(user, key) };
    }

    qint64 count = 0;
    QStringList outcomes;
    for (const auto& [name, share] : action.batchOutcomes) {
        count += share;
        outcomes += QString(QString::number(share) + u' ' + auditOutcomeTitle(name));
    }
    const QString locks
        = count > 1 ? HappeningWords::tr("%n locks, including %1", nullptr, pluralCount(count)).arg(key) : key;
    const QString outcome = outcomes.size() > 1 ? outcomes.join(u", ") : incidentOutcomeText(action);
    const QString sentence = actionHappeningSentence(action, user, locks, outcome);
    const QString reason = action.reason.isEmpty()
        ? QString()
        : HappeningWords::tr("Reason: “%1”").arg(displayText(action.reason.toUtf8(), longestHappeningName));
    return { auditActionTitle(action.action), joinedHappenings({ sentence, reason }) };
}

/// Empty for the rules whose own phrase says more.
QString endedProblemHappening(const Problem& problem, const QString& locks)
{
    switch (problem.rule) {
    case Rule::WaitCycle:
        return HappeningWords::tr("The holders of %1 waited for each other.").arg(locks);
    case Rule::HolderGone:
        return HappeningWords::tr("The holder of %1 disconnected without a release.").arg(locks);
    case Rule::RenewalsStopped:
        return HappeningWords::tr("The holder of %1 stopped renewing.").arg(locks);
    case Rule::NoTtl:
    case Rule::LongerThanPeers:
        return HappeningWords::tr("There was no sign of the holder of %1.").arg(locks);
    case Rule::NoHandover:
        return HappeningWords::tr("%1 did not change hands while other clients tried to acquire it.").arg(locks);
    case Rule::WorkOutlastsTtl:
        return HappeningWords::tr("Holds of %1 expired while their work continued.").arg(locks);
    case Rule::RepeatedExpiry:
        return HappeningWords::tr("Holds of %1 kept expiring instead of being released.").arg(locks);
    case Rule::DroppedByServer:
        return HappeningWords::tr("%1 – %2.").arg(locks, lossText(problem.values.loss));
    default:
        return {};
    }
}

QString problemEndHappening(const Problem& problem)
{
    if (problem.state() != ProblemState::Ended)
        return HappeningWords::tr("The problem was not seen again.");
    if (!isKindOfStuckHolds(problem.kind))
        return {};
    if (problem.resolution == Resolution::Renewed)
        return HappeningWords::tr("The renewals resumed.");

    switch (problem.ending) {
    case HoldEnd::Expired:
        return HappeningWords::tr("The hold expired.");
    case HoldEnd::Forced:
        return HappeningWords::tr("The hold was force-released.");
    case HoldEnd::Released:
    case HoldEnd::HandedOver:
        return HappeningWords::tr("The hold was released.");
    default:
        return {};
    }
}

QString alertHappeningSentence(const TimelineEntry& entry, const QString& locks)
{
    const ProblemListEntry& finding = *entry.finding;
    const Notice alert = finding.alerts.value(0);
    if (!finding.incident && alert.locks.isEmpty())
        return alert.cause;

    const QString rule = finding.alerts.isEmpty() && finding.incident ? finding.incident->alerts.value(0) : alert.rule;
    const QString sentence = entry.isCurrent() ? HappeningWords::tr("The alert rule “%1” matches %2.")
                                               : HappeningWords::tr("The alert rule “%1” matched %2.");
    return sentence.arg(displayText(rule.toUtf8(), longestHappeningName), locks);
}

QString problemHappeningSentence(const TimelineEntry& entry, const QString& locks, const CardContext& context)
{
    const ProblemListEntry& finding = *entry.finding;
    if (!finding.problem && (!finding.incident || finding.incident->isAlertOnly))
        return alertHappeningSentence(entry, locks);

    // Of a problem that has ended, the stored incident also knows the force-releases.
    const bool knowsEnding = finding.incident && finding.incident->endedMs != 0 && !entry.isCurrent()
        && finding.incident->ending != HoldEnd::Unknown;
    const Problem problem = finding.problem && !knowsEnding ? *finding.problem : rememberedProblemOf(*finding.incident);
    const QString past = entry.isCurrent() ? QString() : endedProblemHappening(problem, locks);
    if (past.isEmpty())
        return problemSentence(problem, context);

    const QString closed = closedConnectionsText(
        finding.incident ? finding.incident->closed : ClosedConnections(), context.disclosure != Disclosure::Nothing);
    return joinedHappenings({ past, closed, problemEndHappening(problem) });
}

TimelineRow findingHappening(const TimelineEntry& entry, const CardContext& context, qint64 nowMs)
{
    const ProblemListEntry& finding = *entry.finding;
    const IncidentRow row = incidentRow(finding, *context.report, nowMs);
    const QString sentence = problemHappeningSentence(entry, row.locks, context);
    const LossCause loss = finding.problem ? finding.problem->values.loss
        : finding.incident                 ? finding.incident->loss
                                           : LossCause::None;
    return { loss == LossCause::Flush ? HappeningWords::tr("Flush") : row.verdict,
        row.alertState.isEmpty() ? sentence : HappeningWords::tr("%1 (%2)").arg(sentence, row.alertState), row.duration,
        row.tone };
}

TimelineRow happeningOf(const TimelineEntry& entry, const CardContext& context, qint64 nowMs)
{
    if (entry.server)
        return serverHappening(*entry.server, context.disclosure != Disclosure::Nothing, nowMs);
    if (entry.lead) {
        TimelineRow row = leadHappening(*entry.lead);
        row.sentence = withClosedConnections(
            row.sentence, entry.lead->group.lead.closed, context.disclosure != Disclosure::Nothing);
        return row;
    }
    if (entry.slowdown)
        return slowdownHappening(*entry.slowdown);
    if (entry.action)
        return actionHappening(*entry.action);
    if (entry.diagnosis) {
        const qint64 observedMs = entry.diagnosis->observedMs;
        return { HappeningWords::tr("Diagnosis"), entry.diagnosis->headline,
            observedMs > 0 ? evidenceAgeText(Milliseconds(observedMs)) : QString() };
    }
    if (entry.note) {
        const AnswerNote& note = entry.note->note;
        return { note.title, note.sentence, {}, note.isTrouble ? CardTone::Warning : CardTone::Muted };
    }
    return entry.finding ? findingHappening(entry, context, nowMs) : TimelineRow();
}

QString happeningDurationText(const TimelineEntry& entry, qint64 nowMs)
{
    const qint64 lengthMs = (entry.isCurrent() ? nowMs : entry.endedMs) - entry.atMs;
    const bool mayBeLonger = (entry.lead && !entry.lead->isEvent)
        || (entry.slowdown
            && (entry.slowdown->slowdown.mayHaveBegunEarlier || entry.slowdown->slowdown.mayHaveEndedLater));
    if (lengthMs < 500)
        return {};
    return (mayBeLonger ? QStringLiteral("\u2265 ") : QString()) + happeningLengthText(lengthMs);
}

void addDiagnosedSentences(LockCard& card, const QString& label, const QStringList& sentences)
{
    for (const QStringList shown = sentences.mid(0, mostDiagnosedSentences); const QString& sentence : shown)
        card.evidence.append({ label, sentence, true });
    if (const qsizetype more = sentences.size() - mostDiagnosedSentences; more > 0)
        card.evidence.append({ label, HappeningWords::tr("and %1 more").arg(more), true });
}

void addDiagnosedEvidence(LockCard& card, const NotedDiagnosis& result)
{
    addDiagnosedSentences(card, HappeningWords::tr("Problem"), result.harmSentences());
    addDiagnosedSentences(card, HappeningWords::tr("Lead"), result.leads);
    addDiagnosedSentences(card, HappeningWords::tr("Waits"), result.waits);
    addDiagnosedSentences(card, HappeningWords::tr("Problem"), result.hazardSentences());
    addDiagnosedSentences(card, HappeningWords::tr("Polled"), result.polled);
    addDiagnosedSentences(card, HappeningWords::tr("Earlier"), result.problems.mid(result.currentProblems));
    addDiagnosedSentences(card, HappeningWords::tr("Note"), result.remarks);
}

void addKeysOfHappening(PageReport& report, const TimelineEntry& entry)
{
    if (entry.finding && entry.finding->problem)
        report.keys += entry.finding->problem->keys.mid(0, RecordedIncident::mostNamed);
    if (entry.finding && entry.finding->incident)
        report.keys += entry.finding->incident->keys.mid(0, 2);
    if (entry.lead)
        report.keys += entry.lead->group.keys.mid(0, 1);
    if (entry.action)
        report.keys += entry.action->key;
    if (entry.diagnosis)
        report.keys += entry.diagnosis->keys;
    if (entry.server)
        report.clients += QStringList { entry.server->node, entry.server->formerNode };
}

} // namespace

TimelineRow timelineRow(const TimelineEntry& entry, const CardContext& context, qint64 nowMs)
{
    TimelineRow row = happeningOf(entry, context, nowMs);
    if (row.duration.isEmpty())
        row.duration = happeningDurationText(entry, nowMs);
    if (entry.isCurrent() && !row.duration.isEmpty())
        row.duration = HappeningWords::tr("%1 so far", "a duration").arg(row.duration);
    if (!entry.isCurrent())
        row.tone = CardTone::Muted;

    if (entry.count > 1) {
        row.event = HappeningWords::tr("%1 ×%2", "an event and its count").arg(row.event, QString::number(entry.count));
        row.sentence = joinedHappenings({ row.sentence,
            HappeningWords::tr("This is the latest of %1 since %2.")
                .arg(QString::number(entry.count), wallSecondText(entry.firstMs)) });
    }
    return row;
}

LockCard timelineCard(const TimelineEntry& entry, const CardContext& context, qint64 nowMs)
{
    if (entry.finding && !entry.server) {
        LockCard card = incidentCard(*entry.finding, context, nowMs);
        if (entry.lead)
            card.verdict = leadHappening(*entry.lead).event;
        return card;
    }

    const TimelineRow row = timelineRow(entry, context, nowMs);
    LockCard card { .verdict = row.event, .tone = row.tone, .subject = wallSecondText(entry.atMs) };
    // A card capitalizes its reason, but a note may begin with a key.
    (entry.note ? card.next.text : card.reason) = row.sentence;
    if (entry.diagnosis) {
        // The stored sentences name hosts and clients.
        if (context.disclosure != Disclosure::Nothing)
            addDiagnosedEvidence(card, *entry.diagnosis);
    } else if (entry.server && !entry.isConnected() && entry.server->kind != ServerEvent::Kind::NotWatched) {
        card.next = { HappeningWords::tr("Check the server's log for that time, and whether locks expired or were lost "
                                         "while their holders still worked."),
            StepAction::CheckServer };
    }
    return card;
}

QString timelineHeading(const TimelineEntry& entry, qint64 nowMs)
{
    if (entry.isCurrent())
        return HappeningWords::tr("Now");
    const QDate day = QDateTime::fromMSecsSinceEpoch(entry.atMs).date();
    return day == QDateTime::fromMSecsSinceEpoch(nowMs).date() ? HappeningWords::tr("Today")
                                                               : day.toString(Qt::ISODate);
}

QString timelineTimeText(const TimelineEntry& entry)
{
    return entry.isCurrent() ? wallSecondText(entry.atMs)
                             : QDateTime::fromMSecsSinceEpoch(entry.atMs).toString(u"HH:mm:ss");
}

QStringList timelineHeaders()
{
    return { HappeningWords::tr("Time"), HappeningWords::tr("Event"), HappeningWords::tr("What happened"),
        HappeningWords::tr("Duration") };
}

PageReport timelineReport(const QList<TimelineEntry>& entries, const TimelineEntry& selected, const LockCard& card,
    const CardContext& context, qsizetype most, qint64 nowMs)
{
    const auto dated = [](qint64 ms) { return QDateTime::fromMSecsSinceEpoch(ms).toString(u"yyyy-MM-dd HH:mm:ss t"); };
    PageReport report { HappeningWords::tr("Incidents as of %1").arg(dated(nowMs)) };

    const TimelineRow first = timelineRow(selected, context, nowMs);
    report.cause = QStringList { labeledPageLine(first.event, first.sentence), card.next.text };
    report.cause.removeAll(QString());
    report.sections += cardSection(card);
    report.sections.last().heading = HappeningWords::tr("Details");
    addKeysOfHappening(report, selected);
    if (selected.finding) {
        PageSection steps { HappeningWords::tr("What happened") };
        const TimelineNaming naming { context.disclosure != Disclosure::Nothing };
        for (const QList<IncidentEvent> events = incidentTimeline(*selected.finding, naming);
             const auto& event : events)
            steps.lines += QString(wallSecondText(event.atMs) + u"  " + event.text);
        report.sections += steps;
    }

    QStringList headers = timelineHeaders();
    headers.swapItemsAt(2, 3); // in plain text, the long column comes last
    QString heading;
    for (const QList<TimelineEntry> listed = entries.mid(0, most); const TimelineEntry& entry : listed) {
        if (const QString own = timelineHeading(entry, nowMs); std::exchange(heading, own) != own)
            report.sections += PageSection { .heading = own, .table = QList<QStringList>(1, headers) };
        const TimelineRow row = timelineRow(entry, context, nowMs);
        report.sections.last().table.append(
            QStringList { timelineTimeText(entry), row.event, row.duration, row.sentence });
        addKeysOfHappening(report, entry);
    }
    if (entries.size() > most)
        report.sections
            += PageSection { .lines = { HappeningWords::tr("Earlier entries: %1.").arg(entries.size() - most) } };

    report.keys.removeAll(QByteArray());
    report.clients.removeAll(QString());
    return report;
}

} // namespace lockscope
