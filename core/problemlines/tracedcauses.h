// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/contention.h"
#include "trends/locktrends.h"

#include <algorithm>
#include <optional>

namespace lockscope {

/// What a trace has found about the waits of one lock group. A value; times are wall clock.
struct TracedCause {
    enum class State : quint8 {
        NoWaits, ///< the group was busy, but no client had to wait for long
        Tracing, ///< the trace is still running
        Dated, ///< the live holds cannot tell whether the cause lasts
        Live, ///< the live holds still show the slow holds
        Over, ///< they no longer do, or the trouble has eased during the trace
    };

    State state = State::NoWaits;
    ContentionGroup group {}; ///< explained, and without its timeline
    qint64 startedMs = 0; ///< of the trace, like the next
    qint64 endMs = 0;
    qint64 confirmedMs = 0; ///< `endMs`, or the later time at which the live holds last showed the cause
    qint64 lastSlowMs = 0; ///< when the last of its slow holds ended, once they have stopped; else 0
    double peakBusy = 0; ///< the highest share of time for which the live holds held the busiest key during the trace
    bool hasEased = false; ///< the live holds no longer showed the trouble while the trace ran

    [[nodiscard]] LockPlace place() const { return { group.database, group.pattern }; }
    /// The latest time of the trace at which the cause is known to have applied.
    [[nodiscard]] qint64 appliedMs() const { return lastSlowMs == 0 ? endMs : std::min(lastSlowMs, endMs); }
};

/// Keeps the causes of waits from the traces of one deployment, including those of single keys, which no ProblemReport
/// has. No I/O and no clock; one thread.
class TracedCauses {
public:
    struct LongHold {
        QByteArray key {};
        qint64 seenMs = 0; ///< wall clock
    };

    /// Every report of a trace, live or final. It replaces what is known about its locks. `key` is empty for a trace of
    /// all locks. A group with a problem in `report` gets no cause.
    void take(const TraceReport& trace, const std::optional<QByteArray>& key, const ProblemReport& report);
    /// Compares the causes with the live holds, and drops the old ones. Call it after each take() and each sample.
    void follow(const LockTrends& trends);

    [[nodiscard]] const QList<TracedCause>& all() const { return m_causes; } ///< at most one for each group
    /// When the latest trace of all locks ended, by the wall clock; 0 if there was none.
    [[nodiscard]] qint64 allTracedMs() const { return m_allTracedMs; }
    /// The same for the latest of them that ran to its end.
    [[nodiscard]] qint64 allDiagnosedMs() const { return m_allDiagnosedMs; }
    /// The first hold since the latest trace of all locks that was far longer than usual, even if it has ended.
    [[nodiscard]] const std::optional<LongHold>& longHold() const { return m_longHold; }

private:
    QList<TracedCause> m_causes;
    qint64 m_allTracedMs = 0;
    qint64 m_allDiagnosedMs = 0;
    std::optional<LongHold> m_longHold;
};

} // namespace lockscope
