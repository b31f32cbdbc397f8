// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"
#include "locks/changes/lockmirror.h"
#include "problems/problemlog.h"

namespace lockscope {

/// The problem log of a replayed recording, as far as alert rules select from it. No I/O; one thread.
class RehearsedLog {
public:
    RehearsedLog() = default;
    ~RehearsedLog() = default;
    Q_DISABLE_COPY_MOVE(RehearsedLog)

    /// Every delta of the replay, in order. `locks`: the table before the delta.
    void take(const LockDelta& delta, const LockMirror& locks, const AlertMoment& moment);
    /// When report() is due; max(): not before the next delta.
    [[nodiscard]] SteadyTime nextReport() const { return m_nextReport; }
    [[nodiscard]] ProblemReport report(const AlertMoment& moment);

private:
    struct ReplayedClock final : Clock {
        AlertMoment moment;

        [[nodiscard]] SteadyTime now() const override { return moment.now; }
        [[nodiscard]] QDateTime wallNow() const override { return QDateTime::fromMSecsSinceEpoch(moment.wallMs); }
    };

    ReplayedClock m_clock;
    ProblemLog m_log { m_clock };
    SteadyTime m_nextReport = SteadyTime::max();
};

} // namespace lockscope
