// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programchecks.h"
#include "lab/programs/programrun.h"
#include "lab/programs/programwork.h"

namespace lockscope {

inline constexpr int programA = 0;
inline constexpr int programB = 1;

/// What all parts of one key's examination share. The references outlive every copy. One thread.
class KeyUnderTest {
public:
    ProgramContext& m_context;
    const ProgramHold& m_hold; ///< from an undisturbed run
    const ProgramHold& m_twin; ///< from the other one
    const ProgramWork& m_work;
    const ProgramPlan& m_plan; ///< of each disturbed run
    ProgramChecks& m_checks; ///< gets the results
    const ProgramKey m_key = m_hold.key;
    const bool m_isOwn = isProgramsOwnKey(m_context.config, m_key);

    /// The undisturbed run that showed most of the hold.
    [[nodiscard]] ProgramTrace longestRun() const { return m_context.daemonRuns.value(m_key, m_context.second); }
    [[nodiscard]] ProgramHold longestHold() const
    {
        return m_context.daemonRuns.contains(m_key) ? ProgramHold::of(longestRun(), m_key) : m_hold;
    }
};

} // namespace lockscope
