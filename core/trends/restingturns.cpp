// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/restingturns.h"

#include <utility>

namespace lockscope {

void RestingTurns::beginRound(SteadyTime now)
{
    // A timer of one second can fire a little early.
    constexpr Milliseconds turnLength { 900 };
    const qsizetype groups = std::exchange(m_asked, 0);
    if (now - m_movedAt < turnLength)
        return;

    m_movedAt = now;
    m_first = m_first + groupsPerTurn < groups ? m_first + groupsPerTurn : 0;
}

bool RestingTurns::takeTurn()
{
    const qsizetype group = m_asked++;
    return group >= m_first && group < m_first + groupsPerTurn;
}

} // namespace lockscope
