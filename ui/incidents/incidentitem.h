// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/diagnosis/incidentcard.h"

#include <QStyledItemDelegate>
#include <QTreeWidgetItem>

namespace lockscope {

class ProblemWatch;

enum IncidentColumn : quint8 { IncidentVerdict, IncidentLocks, IncidentStart, IncidentDuration, IncidentState };

/// A row of the Incidents page. It computes its texts only when they are shown, so long lists refresh quickly. GUI
/// thread.
class IncidentItem final : public QTreeWidgetItem {
public:
    static constexpr int toneRole = Qt::UserRole; ///< a CardTone

    /// Appends itself to `list`. `problems` outlives it.
    IncidentItem(QTreeWidget* list, const ProblemWatch& problems);

    /// The caller repaints the list.
    void setEntry(const ProblemListEntry& entry);
    [[nodiscard]] QVariant data(int column, int role) const override;

private:
    [[nodiscard]] const IncidentRow& row() const;
    [[nodiscard]] QString cellText(IncidentColumn column) const;

    const ProblemWatch& m_problems;
    ProblemListEntry m_entry;
    mutable std::optional<IncidentRow> m_row;
};

/// Draws the verdict of an IncidentItem as a badge.
class IncidentVerdictDelegate final : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
};

} // namespace lockscope
