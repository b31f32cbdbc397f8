// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "reports/facts/facttext.h"

#include <QSet>

namespace lockscope {

/// Chooses the facts that one report shows under each of its entries. The report shows each sheet only once. No I/O;
/// one thread.
class SheetPrinter {
public:
    /// `sheets` outlives this object. `now` is ProblemReport::takenAt. `showsStory`: the report lists the latest holds.
    SheetPrinter(const QList<FactSheet>& sheets, SteadyTime now, bool isFull, bool showsStory);

    /// Null if the problem's key has no sheet.
    [[nodiscard]] const FactSheet* sheetOf(const Problem& problem) const;
    /// The holder and the waiters are those that the problem is about, even if its key has no sheet.
    [[nodiscard]] QList<FactLine> linesOf(const Problem& problem);
    [[nodiscard]] QList<FactLine> linesOf(const GroupSummary& lead);
    /// Also says what is unknown. Empty if the sheet has been shown.
    [[nodiscard]] QList<FactLine> linesOfNamed(const LockPlace& place);

private:
    /// Empty if `sheet` is null or has been shown. `namesKey`: the entry is about several keys. `isAboutPast`: it
    /// is about earlier holds.
    [[nodiscard]] QList<FactLine> takeLines(const FactSheet* sheet, FactDetail detail, bool namesKey, bool isAboutPast);
    [[nodiscard]] QList<FactLine> holdLinesOf(const Problem& problem, const FactSheet* sheet) const;

    const QList<FactSheet>& m_sheets;
    SteadyTime m_now;
    FactDetail m_detail;
    bool m_showsStory;
    QSet<const FactSheet*> m_shown;
};

} // namespace lockscope
