// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/timelineview.h"

#include "card/factrows.h"
#include "common/livetext.h"
#include "common/nextholders.h"
#include "common/presentation.h"
#include "common/selectedperiod.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/viewsetup.h"
#include "reports/diagnosis/incidentcard.h"
#include "reports/diagnosis/incidenttimeline.h"
#include "trace/deadlockgraph.h"

namespace lockscope {

TimelineView::TimelineView(const NextHolders& names, QWidget* parent)
    : QScrollArea(parent)
    , m_nextHolders(names)
    , m_heading(headingLabel(tr("Course of this incident"), this))
    , m_cycle(new DeadlockGraph(this))
    , m_events(new FactRows(this))
{
    setObjectName(QStringLiteral("incidentTimeline"));
    setUpScrolling(this, m_heading->text());
    auto* content = new QWidget;
    addParts(paddedLayout<QVBoxLayout>(content, { tightMargin, 0, tightMargin, 0 }, paneMargin),
        { m_heading, m_events, { m_cycle, 0, Qt::AlignLeading }, boxStretch(1) });
    setWidget(content);
}

void TimelineView::showEntry(const ProblemListEntry& entry)
{
    const bool namesClients = !Presentation::isOn();
    m_cycle->setCycle(entry.incident && namesClients ? storedCycleOf(*entry.incident) : QList<DeadlockStep>());
    m_cycle->setHidden(m_cycle->cycle().isEmpty());

    const auto clientOfToken = [this](const QString& fingerprint) { return m_nextHolders.nameOf(fingerprint); };
    QList<FactRows::Row> rows;
    QStringList spoken;
    for (const QList<IncidentEvent> events = incidentTimeline(entry, { namesClients, clientOfToken });
         const IncidentEvent& event : events) {
        rows.append({ wallSecondText(event.atMs), { event.text } });
        spoken += rows.constLast().title + u' ' + event.text;
    }

    // The rows are no tab stops, so a screen reader gets them with the focus of the area.
    if (const QString description = spoken.join(u'\n'); description != accessibleDescription()) {
        setAccessibleDescription(description);
        for (const QList<QLabel*> labels = findChildren<QLabel*>(); QLabel * label : labels)
            clearSelection(label);
    }
    m_events->setRows(rows);
    m_heading->setHidden(rows.isEmpty());
    setHidden(rows.isEmpty());
}

} // namespace lockscope
