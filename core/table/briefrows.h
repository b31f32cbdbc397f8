// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockview.h"

#include <QSet>

namespace lockscope {

/// The last rows of the lock list: a snapshot of the brief holds that a LockView leaves out. Until the next refresh, a
/// row shows the same hold with the same values, even if that hold has ended. One thread.
class BriefRows {
public:
    struct Row {
        LockId id {}; ///< of `hold`
        SharedLock hold {};
        SteadyTime at {}; ///< the time for which the age and the TTL are shown
        std::shared_ptr<const LockEnding> ending {}; ///< set if a refresh has kept the row of an ended hold
    };

    /// `view` outlives it.
    explicit BriefRows(const LockView& view)
        : m_view(view)
    {
    }

    /// Replaces the rows with `holds`, from LockView::briefHolds(). The rows of `selected` remain, if possible in their
    /// places.
    void refresh(std::vector<SharedLock> holds, const QSet<LockId>& selected, SteadyTime now);
    void clear();

    /// A lock keeps its id in a handover. Ask after every delta whether that has happened to a row.
    [[nodiscard]] bool hasHandovers() const;
    /// Gives such rows an id that no lock has, so that nothing leads from a row to the next holder.
    void detachHandovers();
    /// Whether a hold now has a row in the view too, because it has grown old or has a problem.
    [[nodiscard]] bool hasPromoted() const;
    void removePromoted();

    [[nodiscard]] qsizetype count() const { return qsizetype(m_rows.size()); }
    [[nodiscard]] qsizetype heldCount() const { return count() - m_endedCount; } ///< at the time of the snapshot
    [[nodiscard]] qsizetype peakCount() const { return m_peakCount; } ///< since clear()
    /// Null outside the rows. Valid until this object changes.
    [[nodiscard]] const Row* at(qsizetype index) const;
    [[nodiscard]] qsizetype indexOf(LockId id) const; ///< -1: it has no row

private:
    const LockView& m_view;
    std::vector<Row> m_rows;
    qsizetype m_endedCount = 0;
    qsizetype m_peakCount = 0;
    quint32 m_detachments = 0;
};

} // namespace lockscope
