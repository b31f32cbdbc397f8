// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/scrollanchor.h"

#include "locktable/locktablemodel.h"

#include <algorithm>
#include <cstdlib>

namespace lockscope {

void ScrollAnchor::remember(const LockTableModel& model, int firstRow, int lastRow)
{
    m_rows.clear();
    for (int row = firstRow; row <= lastRow; ++row) {
        if (const LockRecord* lock = model.recordAt(row))
            m_rows.emplace_back(lock->id, row);
    }
}

int ScrollAnchor::takeShift(const LockTableModel& model)
{
    std::vector<int> moves;
    for (const auto& [id, row] : m_rows) {
        if (const int now = model.rowOf(id); now >= 0)
            moves.push_back(now - row);
    }
    const auto visible = int(std::exchange(m_rows, {}).size());
    if (moves.empty())
        return 0;

    // The view follows the topmost lock that moved about as far as the others. A renewed lock can move far away.
    std::vector<int> sorted = moves;
    const auto median = sorted.begin() + ptrdiff_t(sorted.size() / 2);
    std::nth_element(sorted.begin(), median, sorted.end());
    return *std::ranges::find_if(moves, [&](int move) { return std::abs(move - *median) <= visible; });
}

} // namespace lockscope
