// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/timeline/timelinetext.h"

#include <QTreeWidgetItem>

#include <optional>

namespace lockscope {

enum IncidentColumn : quint8 { IncidentTime, IncidentTitle, IncidentSentence, IncidentDuration };

/// For the texts of the timeline on screen. It refers to `report`. GUI thread.
[[nodiscard]] CardContext shownTimelineContext(const ProblemReport& report);

/// A row of the Incidents page: an entry, or the heading of a section. It computes its texts only when they are shown,
/// so long lists refresh quickly. GUI thread.
class IncidentItem final : public QTreeWidgetItem {
public:
    /// Appends itself to `list`. `report` outlives it.
    IncidentItem(QTreeWidget* list, const ProblemReport& report);

    /// After either, the caller repaints the list.
    void setEntry(const TimelineEntry& entry);
    void setHeading(const QString& heading);
    [[nodiscard]] const TimelineEntry& entry() const { return m_entry; } ///< empty for a heading
    [[nodiscard]] bool isHeading() const { return !m_heading.isEmpty(); }
    [[nodiscard]] QVariant data(int column, int role) const override;

private:
    [[nodiscard]] const TimelineRow& row() const;
    [[nodiscard]] QString cellText(int column) const;
    [[nodiscard]] QColor cellColor(int column) const;

    const ProblemReport& m_report;
    TimelineEntry m_entry;
    QString m_heading;
    mutable std::optional<TimelineRow> m_row;
};

} // namespace lockscope
