// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"
#include "common/selectedperiod.h"
#include "monitor/outlinetext.h"

#include <QTreeWidgetItem>

namespace lockscope {

class LockTableModel;

/// What the rows of a LockTree read. The references outlive the tree.
struct LockTreeSources {
    const ProblemReport& report;
    const LockTableModel& table;
    const LockTrends& trends;
    SelectedPeriod period {}; ///< while it is set, the rates are those of this period
};

/// One row of a LockTree. Its texts are made on demand, so a row that is not on screen costs nothing. GUI thread.
class LockTreeItem final : public QTreeWidgetItem {
public:
    /// A problem or lead has its sentence in Name, its evidence in Status, and its main action in Ttl.
    enum Column : quint8 { Name, Status, Holder, Token, Ttl, Timeline, ColumnCount };
    static constexpr int padding = 8; ///< pixels at each side of a cell

    LockTreeItem(const LockTreeSources& from, OutlineRow shown)
        : sources(from)
        , row(std::move(shown))
    {
    }

    [[nodiscard]] bool isFinding() const { return row.kind == OutlineRow::Kind::Problem || row.lead; }
    [[nodiscard]] FindingRowText findingText() const; ///< only if isFinding()
    [[nodiscard]] const GroupTrend* group() const { return row.groupIn(sources.trends); }
    [[nodiscard]] const LockRecord* heldLock() const; ///< null if the row has no lock, or its hold has ended
    [[nodiscard]] LockSubject subject() const;

    [[nodiscard]] static int heightOf(OutlineRow::Kind kind, const QFontMetrics& metrics);
    [[nodiscard]] QVariant data(int column, int role) const override;
    bool operator<(const QTreeWidgetItem& other) const override;

    const LockTreeSources& sources;
    OutlineRow row;
    int rank = 0; ///< among its siblings
    bool isOutdated = false; ///< the row stays only because rows must not move now

private:
    [[nodiscard]] QString cellText(int column) const;
    [[nodiscard]] QString heldCountText() const;
    [[nodiscard]] QString statusText() const;
    [[nodiscard]] QString explanation(int column) const;
};

} // namespace lockscope
