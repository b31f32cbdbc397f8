// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/incidentitem.h"

#include <QTreeWidget>

// The rows of the Incidents page's list, without its headings.
namespace lockscope {

template <typename Predicate> QList<IncidentItem*> timelineRowsWhere(const QTreeWidget* list, const Predicate& isWanted)
{
    QList<IncidentItem*> rows;
    for (int row = 0; list && row < list->topLevelItemCount(); ++row) {
        if (auto* item = static_cast<IncidentItem*>(list->topLevelItem(row)); !item->isHeading() && isWanted(*item))
            rows += item;
    }
    return rows;
}

/// Those of problems, alerts and listed leads.
inline QList<IncidentItem*> findingRows(const QTreeWidget* list)
{
    return timelineRowsWhere(list, [](const IncidentItem& item) { return item.entry().finding != nullptr; });
}

/// `Abandoned: The holder of lock:export stopped renewing.`; empty for null.
inline QString timelineRowText(const QTreeWidgetItem* item)
{
    return item ? QString(item->text(IncidentTitle) + u": " + item->text(IncidentSentence)) : QString();
}

inline QList<IncidentItem*> timelineRowsWith(const QTreeWidget* list, const QString& text)
{
    return timelineRowsWhere(list, [&text](const IncidentItem& item) { return timelineRowText(&item).contains(text); });
}

} // namespace lockscope
