// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/incidentitem.h"

#include "alerts/alertdetails.h"
#include "base/durationtext.h"
#include "common/figure.h"
#include "common/selectedperiod.h"
#include "common/style/icons.h"
#include "common/urgencytone.h"
#include "common/widgets/messagestrip.h"
#include "deployment/problemwatch.h"
#include "incidents/incidentspage.h"
#include "incidents/incidentstory.h"
#include "reports/diagnosis/pastincidents.h"
#include "trends/recordedtrends.h"

namespace lockscope {

namespace {

NoticeLook lookOfEntry(const ProblemListEntry& entry)
{
    const Tone worst = urgencyTone(urgencyOfEntry(entry));
    NoticeLook look { entry.lead ? IncidentsPage::tr("unverified")
            : entry.endedMs == 0 ? IncidentsPage::tr("ongoing")
                                 : IncidentsPage::tr("ended"),
        toneIcon(worst), worst };
    if (entry.problem && entry.problem->state() == ProblemState::NotSeenAgain)
        look.word = resolutionText(Resolution::NotSeen);
    else if (entry.incident && (!entry.problem || (entry.endedMs != 0 && entry.incident->endedMs != 0)))
        look.word = incidentEndingText(*entry.incident, QDateTime::currentMSecsSinceEpoch());
    else if (!entry.problem && !entry.lead)
        look = noticeLook(entry.alerts.value(0));
    return look;
}

QString lengthOfEntry(const ProblemListEntry& entry)
{
    const qint64 endMs = entry.endedMs != 0 ? entry.endedMs
        : entry.incident                    ? entry.incident->lastSeenMs
                                            : QDateTime::currentMSecsSinceEpoch();
    if (entry.startedMs == 0 || endMs - entry.startedMs < 1000)
        return unknownFigure();
    return IncidentsPage::tr("at least %1").arg(wholeSecondsText(Milliseconds(endMs - entry.startedMs)));
}

} // namespace

Urgency urgencyOfEntry(const ProblemListEntry& entry)
{
    return entry.problem ? urgencyOf(*entry.problem)
        : entry.incident ? urgencyOf(*entry.incident)
                         : Urgency::WorthChecking;
}

IncidentItem::IncidentItem(QTreeWidget* list, const ProblemWatch& problems)
    : QTreeWidgetItem(list)
    , m_problems(problems)
{
}

QVariant IncidentItem::data(int column, int role) const
{
    if (role == Qt::DisplayRole)
        return cellText(IncidentColumn(column));
    if (role == Qt::DecorationRole && column == IncidentTitle) {
        const NoticeLook look = lookOfEntry(m_entry);
        return tintedListIcon(look.icon, currentColors().tone(look.tone));
    }
    if (role == Qt::ForegroundRole && column == IncidentEnding)
        return QBrush(currentColors().tone(m_entry.endedMs != 0 ? Tone::Neutral : lookOfEntry(m_entry).tone));
    return QTreeWidgetItem::data(column, role);
}

QString IncidentItem::cellText(IncidentColumn column) const
{
    switch (column) {
    case IncidentStart:
        return m_entry.startedMs == 0 ? unknownFigure() : wallSecondText(m_entry.startedMs);
    case IncidentTitle:
        return entryTitle(m_entry, m_problems.diagnosis());
    case IncidentLength:
        return lengthOfEntry(m_entry);
    case IncidentEnding:
        return lookOfEntry(m_entry).word;
    case IncidentAlerts:
        return m_entry.alerts.isEmpty() ? unknownFigure() : noticeLook(m_entry.alerts.first()).word;
    case IncidentActions:
        break;
    }
    const qsizetype actions = m_entry.incident ? m_entry.incident->actions.size() : 0;
    if (actions == 0)
        return unknownFigure();
    const QString count = QString::number(actions);
    return omittedActionsText(*m_entry.incident).isEmpty() ? count : QString(u"≥ " + count);
}

} // namespace lockscope
