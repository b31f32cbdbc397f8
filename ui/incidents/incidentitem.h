// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/problemtally.h"
#include "reports/diagnosis/problemlist.h"

#include <QTreeWidgetItem>

namespace lockscope {

class ProblemWatch;

enum IncidentColumn : quint8 {
    IncidentStart,
    IncidentTitle,
    IncidentLength,
    IncidentEnding,
    IncidentAlerts,
    IncidentActions,
};

[[nodiscard]] Urgency urgencyOfEntry(const ProblemListEntry& entry);

/// A row of the Incidents page. It computes its texts only when they are shown, so long lists refresh quickly. GUI
/// thread.
class IncidentItem final : public QTreeWidgetItem {
public:
    /// Appends itself to `list`. `problems` outlives it.
    IncidentItem(QTreeWidget* list, const ProblemWatch& problems);

    /// The caller repaints the list.
    void setEntry(const ProblemListEntry& entry) { m_entry = entry; }
    [[nodiscard]] QVariant data(int column, int role) const override;

private:
    [[nodiscard]] QString cellText(IncidentColumn column) const;

    const ProblemWatch& m_problems;
    ProblemListEntry m_entry;
};

} // namespace lockscope
