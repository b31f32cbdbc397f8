// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <utility>
#include <vector>

namespace lockscope {

class LockTableModel;

/// Remembers the locks on screen across a change of the rows, so that rows which come or go above them move nothing.
/// GUI thread.
class ScrollAnchor {
public:
    /// Call it before the change, with the first and the last visible row.
    void remember(const LockTableModel& model, int firstRow, int lastRow);
    /// Returns the number of rows by which the view must scroll down after the change, and forgets the locks.
    [[nodiscard]] int takeShift(const LockTableModel& model);

private:
    std::vector<std::pair<LockId, int>> m_rows;
};

} // namespace lockscope
