// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/incidentstory.h"

#include "assessment/assessmenttext.h"
#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "base/text/bytetext.h"
#include "common/selectedperiod.h"
#include "common/widgets/labels.h"
#include "families/model/ownerhints.h"
#include "monitor/recordedtrends.h"
#include "recording/historytext.h"
#include "reports/auditwords.h"
#include "reports/diagnosis/pastincidents.h"
#include "reports/diagnosis/storyreport.h"
#include "trace/deadlockgraph.h"

#include <QDateTime>
#include <QFormLayout>
#include <QLabel>
#include <QVBoxLayout>

namespace lockscope {

namespace {

constexpr qsizetype mostStoryHolds = 5;
constexpr int longestStoryKey = 80;
/// The recorder saves a lasting incident every 30 s, so one that is older than this is no longer being observed.
constexpr qint64 ongoingIncidentAgeMs = 75'000;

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
    return hold.fingerprint.isEmpty() ? IncidentStory::tr("unknown client")
                                      : IncidentStory::tr("unknown client #%1").arg(hold.fingerprint);
}

QString storyWaitersText(const RecordedIncident& incident)
{
    if (incident.waiters <= 0)
        return incident.wasContended ? IncidentStory::tr("Clients probably waited, but their number is unknown.")
                                     : QString();
    QStringList names;
    for (const TracedClient& client : incident.waiterClients)
        names += clientNameText(client);
    const QString count = waiterCountNumber(incident.waiters, incident.isWaiterCountExact);
    if (names.size() > incident.waiters)
        return IncidentStory::tr("%1 at a time, on these connections: %2").arg(count, names.join(u", "));
    return names.isEmpty() ? count : IncidentStory::tr("%1: %2").arg(count, names.join(u", "));
}

StoryEvents storyEventsOf(const RecordedIncident& incident, const QList<Notice>& alerts)
{
    StoryEvents events { { incident.startedMs, IncidentStory::tr("The problem began at this time or earlier.") } };
    for (const Notice& alert : alerts) {
        if (alert.state == NoticeState::Resolved)
            events.append({ alert.sinceMs, IncidentStory::tr("The condition of the alert %1 began.").arg(alert.rule) });
        const QString text = alert.state == NoticeState::Resolved
            ? IncidentStory::tr("The alert %1 was resolved.")
            : IncidentStory::tr("An alert fired. Its latest rule is %1.");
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
    }
    for (const IncidentHold& hold : incident.holds.mid(0, mostStoryHolds)) {
        const QString ending = incidentEndingText(incident, hold);
        const bool isListed
            = hold.ending == HoldEnd::Forced && std::ranges::count(incident.actions, hold.key, &AuditEntry::key) > 0;
        if (hold.endedMs != 0 && !isListed)
            events.append(
                { hold.endedMs, IncidentStory::tr("%1: %2").arg(displayText(hold.key, longestStoryKey), ending) });
    }
    if (incident.endedMs != 0)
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
        return form.arg(text.subject, text.facts);
    }
    if (!entry.incident)
        return entry.alerts.value(0).cause;
    Problem named;
    named.keys = entry.incident->keys;
    named.keyCount = entry.incident->keyCount;
    return form.arg(problemTitle(entry.incident->kind, urgencyOf(*entry.incident)), problemSubject(named));
}

QString incidentEndingText(const RecordedIncident& incident, qint64 nowMs)
{
    if (incident.endedMs != 0)
        return incident.ending == HoldEnd::Unknown ? IncidentStory::tr("ended") : holdEndText(incident.ending);
    return nowMs - incident.lastSeenMs <= ongoingIncidentAgeMs ? IncidentStory::tr("ongoing")
                                                               : IncidentStory::tr("no end was recorded");
}

IncidentStory::IncidentStory(QWidget* parent)
    : QWidget(parent)
    , m_title(textLabel({}, this))
    , m_cycle(new DeadlockGraph(this))
    , m_form(new QFormLayout)
{
    QFont bold = m_title->font();
    bold.setBold(true);
    m_title->setFont(bold);
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    m_form->setHorizontalSpacing(16);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 8, 0, 0);
    layout->addWidget(m_title);
    layout->addWidget(m_cycle, 0, Qt::AlignLeading);
    layout->addLayout(m_form);
}

void IncidentStory::showEntry(const ProblemListEntry& entry, const ProblemReport& report)
{
    m_title->setText(entryTitle(entry, report));
    const QList<DeadlockStep> cycle = entry.incident ? storedCycleOf(*entry.incident) : QList<DeadlockStep>();
    m_cycle->setCycle(cycle);
    m_cycle->setVisible(!cycle.isEmpty());
    Lines lines = entry.incident ? linesOf(*entry.incident, entry.alerts) : Lines();
    if (entry.problem && !entry.problem->hasEnded())
        lines.append({ tr("Now"), problemSummary(*entry.problem) });
    if (entry.lead) {
        const LeadText text = leadText(*entry.lead, report);
        lines += { { tr("May be normal"), text.innocent }, { tr("To decide"), text.decision } };
    }
    showLines(lines);
}

IncidentStory::Lines IncidentStory::linesOf(const RecordedIncident& incident, const QList<Notice>& alerts)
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
    for (const StoryEvents events = storyEventsOf(incident, alerts); const auto& [ms, text] : events)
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
        auto* label = new QLabel(subject, this);
        label->setForegroundRole(QPalette::PlaceholderText);
        m_form->addRow(label, textLabel(text, this));
    }
    m_lines = lines;
}

} // namespace lockscope
