// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/state/readplanner.h"

namespace lockscope {

class LockTracker;
class PollWatch;

/// Verifies known locks without reading their values where that is safe. Without CLIENT NO-TOUCH, reading a value
/// resets the idle time, which is the evidence of a lock's age and of its waiters. Engine thread.
class RoutineReads final : public ReadPlanner {
public:
    /// All arguments outlive this object.
    RoutineReads(const Clock& clock, LockTracker& tracker, PollWatch& polls);

    [[nodiscard]] ReadPlan plan(QByteArrayView key, Routine routine) override;
    void prepareValueRead(const QByteArray& key, const ChangeHints& hints, const ReadPlan& plan) override;
    [[nodiscard]] bool hasExpectedTtl(const KeyReading& reading) override;
    [[nodiscard]] bool needsIdleTime(const KeyReading& reading) override;
    [[nodiscard]] JobSource jobSource(const KeyReading& reading) override;

private:
    /// Whether the wall clock has passed a multiple of `period` since `then`.
    [[nodiscard]] bool isNewPeriod(SteadyTime then, Milliseconds period) const;

    const Clock& m_clock;
    LockTracker& m_tracker;
    PollWatch& m_polls;
};

} // namespace lockscope
