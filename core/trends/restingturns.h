// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QtGlobal>

namespace lockscope {

/// Lets a bounded number of unchanged lock groups take part in each pass over all groups. If there are no more than
/// that, all of them take part in every pass. One thread.
class RestingTurns {
public:
    static constexpr qsizetype groupsPerTurn = 32;

    /// A pass begins. The turn moves on to the next groups at most about once a second.
    void beginRound(SteadyTime now);
    /// Call it for each unchanged group, in a stable order. Returns whether it is this group's turn.
    [[nodiscard]] bool takeTurn();

private:
    SteadyTime m_movedAt {};
    qsizetype m_first = 0; // the first group of the present turn
    qsizetype m_asked = 0; // in this pass
};

} // namespace lockscope
