// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/diagnosis/problemlist.h"

#include <QScrollArea>

class QLabel;

namespace lockscope {

class DeadlockGraph;
class FactRows;
class NextHolders;

/// The timeline of one incident, and the wait cycle of a deadlock. GUI thread.
class TimelineView final : public QScrollArea {
    Q_OBJECT
public:
    /// `names` outlives it.
    TimelineView(const NextHolders& names, QWidget* parent);

    void showEntry(const ProblemListEntry& entry);

private:
    const NextHolders& m_nextHolders;
    QLabel* m_heading;
    DeadlockGraph* m_cycle;
    FactRows* m_events;
};

} // namespace lockscope
