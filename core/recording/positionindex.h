// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/largevector.h"

#include <QHashFunctions>

#include <algorithm>
#include <utility>

namespace lockscope {

/// Finds the position of an item in a list that only grows. A history can have a million keys and tokens, for which a
/// QHash spends most of its time on cache misses and on moving items. This table has only hashes and positions. A
/// value.
class PositionIndex {
public:
    static constexpr quint32 none = ~quint32(0);

    /// Returns the position that was added with `hash` and that `isWanted` accepts, or `none`.
    template <typename Predicate> [[nodiscard]] quint32 find(quint32 hash, const Predicate& isWanted) const
    {
        if (m_cells.empty())
            return none;

        for (size_t at = homeOf(hash); m_cells[at].position != none; at = nextTo(at)) {
            if (m_cells[at].hash == hash && isWanted(m_cells[at].position))
                return m_cells[at].position;
        }
        return none;
    }

    /// Adds the list's next position, starting at 0, and returns it.
    quint32 append(quint32 hash)
    {
        if (m_count >= m_cells.size() / 2)
            grow();

        place({ hash, m_count });
        return m_count++;
    }

private:
    struct Cell {
        quint32 hash = 0;
        quint32 position = none;
    };

    /// The seed keeps a crafted recording from sending all items to one cell.
    [[nodiscard]] size_t homeOf(quint32 hash) const { return qHash(hash, m_seed) & (m_cells.size() - 1); }
    [[nodiscard]] size_t nextTo(size_t at) const { return (at + 1) & (m_cells.size() - 1); }

    void place(Cell cell)
    {
        size_t at = homeOf(cell.hash);
        while (m_cells[at].position != none)
            at = nextTo(at);
        m_cells[at] = cell;
    }

    void grow()
    {
        const size_t size = std::max<size_t>(16, 2 * m_cells.size());
        const LargeVector<Cell> former = std::exchange(m_cells, LargeVector<Cell>(size));
        for (const Cell cell : former) {
            if (cell.position != none)
                place(cell);
        }
    }

    LargeVector<Cell> m_cells; // a power of two, at most half full; linear probing
    size_t m_seed = QHashSeed::globalSeed();
    quint32 m_count = 0;
};

} // namespace lockscope
