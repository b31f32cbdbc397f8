// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/incidentstory.h"

#include "assessment/assessmenttext.h"
#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "base/errortext.h"
#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "common/nextholders.h"
#include "common/presentation.h"
#include "common/selectedperiod.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "families/model/ownerhints.h"
#include "problems/incidentstate.h"
#include "recording/historytext.h"
#include "reports/auditwords.h"
#include "reports/diagnosis/pastincidents.h"
#include "reports/diagnosis/storyreport.h"
#include "trace/deadlockgraph.h"
#include "trends/recordedtrends.h"

#include <QFormLayout>
#include <QLabel>

namespace lockscope {

namespace {

constexpr qsizetype mostStoryHolds = 5;
constexpr int longestStoryKey = 80;

using StoryEvents = QList<std::pair<qint64, QString>>;

/// A stored incident has no wait edges. They follow from the holds only if two clients form the cycle.
QList<DeadlockStep> storedCycleOf(const RecordedIncident& incident)
{
    const QList<IncidentHold>& holds = incident.holds;
    if (incident.kind != ProblemKind::Deadlock || holds.size() != 2 || !holds[0].client || !holds[1].client)
        return {};
    return { { *holds[0].client, holds[0].key, holds[1].key }, { *holds[1].client, holds[1].key, holds[0].key } };
}

/// What the token says, else its fingerprint.
QString incidentHolderName(const IncidentHold& hold)
{
    if (const QString owner = ownerText(hold.owner); !owner.isEmpty())
        return displayText(owner.toUtf8());
    if (Presentation::isOn())
        return Presentation::word();
    return hold.fingerprint.isEmpty() ? IncidentStory::tr("unknown client")
                                      : IncidentStory::tr("unknown client #%1").arg(hold.fingerprint);
}

/// In a deadlock, the next holder often has the token with which it held the other lock.
QString nextHolderOfIncident(const RecordedIncident& incident, const QString& fingerprint, const NextHolders& names)
{
    const auto known = std::ranges::find(incident.holds, fingerprint, &IncidentHold::fingerprint);
    const IncidentHold hold = fingerprint.isEmpty() || known == incident.holds.end()
        ? IncidentHold { .key = {}, .fingerprint = fingerprint }
        : *known;
    const QString name = hold.client ? shortClientName(*hold.client) : names.nameOf(fingerprint);
    return name.isEmpty() ? incidentHolderName(hold) : name;
}

/// In presentation mode, the incident without clients and operators.
RecordedIncident presentableIncident(RecordedIncident incident)
{
    if (!Presentation::isOn())
        return incident;
    incident.waiterClients.clear();
    incident.story.clear();
    for (IncidentHold& hold : incident.holds)
        hold = { .key = hold.key, .ending = hold.ending, .endedMs = hold.endedMs };
    for (AuditEntry& action : incident.actions) {
        action.osUser = action.host = action.reason = Presentation::word();
        action.aftermath.reset();
    }
    return incident;
}

QString storyWaitersText(const RecordedIncident& incident)
{
    if (incident.waiters <= 0)
        return incident.wasContended ? IncidentStory::tr("Clients probably waited, but their number is unknown.")
                                     : QString();
    QStringList names;
    for (const TracedClient& client : incident.waiterClients)
        names += clientNameText(client);
    const QString count
        = boundsInWords((incident.isWaiterCountExact ? u"" : u"≥ ") + QString::number(incident.waiters));
    if (names.size() > incident.waiters)
        return IncidentStory::tr("%1 at a time, on these connections: %2").arg(count, names.join(u", "));
    return names.isEmpty() ? count : IncidentStory::tr("%1: %2").arg(count, names.join(u", "));
}

StoryEvents storyEventsOf(const RecordedIncident& incident, const QList<Notice>& alerts, const NextHolders& names)
{
    StoryEvents events { { incident.startedMs, IncidentStory::tr("The problem began at this time or earlier.") } };
    for (const Notice& alert : alerts) {
        if (alert.state == NoticeState::Resolved)
            events.append(
                { alert.sinceMs, IncidentStory::tr("The alert rule “%1” started to match.").arg(alert.rule) });
        const QString text = alert.state == NoticeState::Resolved
            ? IncidentStory::tr("The alert for rule “%1” was resolved.")
            : alert.state == NoticeState::Pending ? IncidentStory::tr("The alert rule “%1” started to match.")
                                                  : IncidentStory::tr("An alert fired. Its latest rule is “%1”.");
        events.append({ alert.changedMs, text.arg(alert.rule) });
    }
    // In a deadlock, the other holder lives on after one lock has been released.
    const auto alive = std::ranges::find_if(incident.holds,
        [&incident](const IncidentHold& hold) { return hold.endedMs == 0 || hold.endedMs > incident.aliveMs; });
    if (incident.aliveMs != 0 && alive != incident.holds.end()) {
        events.append({ incident.aliveMs,
            IncidentStory::tr("%1 was still alive and kept %2.")
                .arg(alive->client ? shortClientName(*alive->client) : incidentHolderName(*alive),
                    displayText(alive->key, longestStoryKey)) });
    }
    for (const AuditEntry& entry : incident.actions) {
        events.append({ entry.atMs,
            IncidentStory::tr("%1 of %2 by %3@%4 (%5). Reason: %6")
                .arg(auditActionTitle(entry.action), displayText(entry.key, longestStoryKey), entry.osUser, entry.host,
                    incidentOutcomeText(entry), displayText(entry.reason.toUtf8())) });
        if (const AuditAftermath next = entry.aftermath.value_or(AuditAftermath()); next.afterMs >= 0) {
            events.append({ std::max(entry.atMs, entry.outcomeAtMs) + next.afterMs,
                IncidentStory::tr("%1 acquired %2.")
                    .arg(nextHolderOfIncident(incident, next.nextFingerprint, names),
                        displayText(entry.key, longestStoryKey)) });
        }
    }
    for (const IncidentHold& hold : incident.holds.mid(0, mostStoryHolds)) {
        const QString ending = incidentEndingText(incident, hold);
        const bool isListed
            = hold.ending == HoldEnd::Forced && std::ranges::count(incident.actions, hold.key, &AuditEntry::key) > 0;
        if (hold.endedMs != 0 && !isListed)
            events.append(
                { hold.endedMs, IncidentStory::tr("%1: %2").arg(displayText(hold.key, longestStoryKey), ending) });
    }
    if (incident.endedMs != 0 && incident.resolution != Resolution::NotSeen)
        events.append({ incident.endedMs, IncidentStory::tr("The incident ended.") });
    else
        events.append({ incident.lastSeenMs, IncidentStory::tr("The problem was last recorded.") });
    std::ranges::stable_sort(events, {}, &StoryEvents::value_type::first);
    return events;
}

} // namespace

QString entryTitle(const ProblemListEntry& entry, const ProblemReport& report)
{
    const QString form = IncidentStory::tr("%1: %2");
    if (entry.problem)
        return form.arg(problemTitle(entry.problem->kind, urgencyOf(*entry.problem)), problemSubject(*entry.problem));
    if (entry.lead) {
        const LeadText text = leadText(*entry.lead, report);
        return form.arg(text.subject, Presentation::isOn() ? urgencyText(Urgency::WorthChecking) : text.facts);
    }
    if (!entry.incident)
        return entry.alerts.value(0).cause;
    Problem named;
    named.keys = entry.incident->keys;
    named.keyCount = entry.incident->keyCount;
    if (entry.incident->isAlertOnly)
        return pastIncidentTitle(*entry.incident);
    return form.arg(problemTitle(entry.incident->kind, urgencyOf(*entry.incident)), problemSubject(named));
}

QString incidentEndingText(const RecordedIncident& incident, qint64 nowMs)
{
    switch (stateOfIncident(incident, nowMs)) {
    case ProblemState::Current:
        return IncidentStory::tr("ongoing");
    case ProblemState::NotSeenAgain:
        return resolutionText(Resolution::NotSeen);
    case ProblemState::Ended:
        break;
    }
    return incident.ending == HoldEnd::Unknown ? IncidentStory::tr("ended") : holdEndText(incident.ending);
}

IncidentStory::IncidentStory(const NextHolders& names, QWidget* parent)
    : QWidget(parent)
    , m_nextHolders(names)
    , m_title(textLabel({}, this))
    , m_cycle(new DeadlockGraph(this))
    , m_form(new QFormLayout)
{
    makeBold(m_title);
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    m_form->setHorizontalSpacing(16);
    addParts(paddedLayout<QVBoxLayout>(this, { 0, 8, 0, 0 }), { m_title, { m_cycle, 0, Qt::AlignLeading }, m_form });
}

void IncidentStory::showEntry(const ProblemListEntry& entry, const ProblemReport& report)
{
    m_title->setText(entryTitle(entry, report));
    const RecordedIncident incident = presentableIncident(entry.incident.value_or(RecordedIncident()));
    m_cycle->setCycle(storedCycleOf(incident));
    m_cycle->setVisible(!m_cycle->cycle().isEmpty());
    Lines lines = entry.incident ? linesOf(incident, entry.alerts) : Lines();
    if (entry.problem && !entry.problem->hasEnded()) {
        lines.append({ tr("Now"),
            Presentation::isOn() ? problemRowText(*entry.problem, report.takenAt, false).headline
                                 : problemSummary(*entry.problem) });
    }
    const Resolution resolution = entry.problem ? entry.problem->resolution : incident.resolution;
    if (entry.endedMs != 0 && resolution != Resolution::HoldEnded)
        lines.append({ tr("Now"), capitalized(resolutionText(resolution)) });
    if (entry.lead && !Presentation::isOn()) {
        const LeadText text = leadText(*entry.lead, report);
        lines += { { tr("May be normal"), text.innocent }, { tr("To decide"), text.decision } };
    }
    showLines(lines);
}

IncidentStory::Lines IncidentStory::linesOf(const RecordedIncident& incident, const QList<Notice>& alerts) const
{
    Lines lines;
    for (const IncidentHold& hold : incident.holds.mid(0, mostStoryHolds)) {
        const QString name = hold.client ? clientNameText(*hold.client) : incidentHolderName(hold);
        const bool isProbable = hold.client && hold.clientCertainty != TraceCertainty::Observed;
        lines.append({ tr("Holder"),
            tr("%1: %2").arg(
                displayText(hold.key, longestStoryKey), isProbable ? tr("probably %1").arg(name) : name) });
    }
    if (const QString waiters = storyWaitersText(incident); !waiters.isEmpty())
        lines.append({ tr("Waiters"), waiters });
    if (!incident.alerts.isEmpty())
        lines.append({ tr("Alerts"), displayText(incident.alerts.join(u", ").toUtf8()) });
    if (const QString doubleRun = doubleRunText(incident.story); !doubleRun.isEmpty())
        lines.append({ tr("Result"), doubleRun });
    if (const QString omitted = omittedActionsText(incident); !omitted.isEmpty())
        lines.append({ tr("Actions"), omitted });
    for (const StoryEvents events = storyEventsOf(incident, alerts, m_nextHolders); const auto& [ms, text] : events)
        lines.append({ wallSecondText(ms), text });
    return lines;
}

// Unchanged lines keep their labels, and with them the text that the user has selected.
void IncidentStory::showLines(const Lines& lines)
{
    const auto kept = int(std::ranges::mismatch(m_lines, lines).in2 - lines.begin());
    while (m_form->rowCount() > kept)
        m_form->removeRow(kept);
    for (const auto& [subject, text] : lines.mid(kept)) {
        m_form->addRow(mutedLabel(subject, this), textLabel(text, this));
    }
    m_lines = lines;
}

} // namespace lockscope
