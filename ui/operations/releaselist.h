// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/releaselistmodel.h"

#include <QTreeView>

namespace lockscope {

class ColumnFitter;

/// The locks of a batch by holder, each with a check box, and later with its result. GUI thread.
class ReleaseList final : public QTreeView {
    Q_OBJECT
public:
    /// The arguments are those of ReleaseListModel.
    ReleaseList(const ReleaseReview& review, const NextHolders* names, QWidget* parent);

    [[nodiscard]] ReleaseListModel& locks() const { return *m_model; }
    /// Call after the review has changed. `validity` is from readValidity(). Only once the release `isSent` does
    /// the list have a Status column.
    void refresh(Milliseconds validity, bool isSent);
    /// The index in the review of the current lock; nothing while a holder's row is current.
    [[nodiscard]] std::optional<qsizetype> currentLock() const;

Q_SIGNALS:
    void currentLockChanged();

private:
    void keepPlace();
    void restorePlace();

    ReleaseListModel* m_model;
    ColumnFitter* m_fitter = nullptr;
    // While the locks are regrouped. A holder's row is known by its first lock.
    QList<qsizetype> m_expandedLocks;
    qsizetype m_currentLock = -1;
    bool m_isHolderCurrent = false;
    int m_scrolled = 0;
};

} // namespace lockscope
