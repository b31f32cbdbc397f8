// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/holdlengths.h"

#include <optional>

namespace lockscope {

/// A time in which the holds of a group, or a part of them, took several times as long as usual. It is a note, and
/// never a problem. A value; times are wall clock.
struct Slowdown {
    qint64 fromMs = 0;
    qint64 untilMs = 0; ///< the latest slow hold
    qint64 usualMs = 1; ///< the median before it; above 0
    qint64 slowMs = 0; ///< the median of the slow holds, or of all if `oneIn` is 1
    qint64 oneIn = 1; ///< one hold in so many is slow; 1 if most are
    qint64 costMs = 0; ///< the time spent in slow holds
    bool isOngoing = false;
    bool mayHaveBegunEarlier = false; ///< the time before it was not observed
    bool mayHaveEndedLater = false; ///< the time after it was not observed

    [[nodiscard]] double factor() const { return double(slowMs) / double(usualMs); }
};

/// The shortest hold that counts as slow, if holds usually take `usualMs`.
[[nodiscard]] qint64 slowHoldMs(qint64 usualMs);

/// Finds the slowdowns of one lock group. It learns the usual hold times, and reports when the share of much longer
/// holds rises by more than chance explains. Holds of a slowdown are not learned, unless it lasts for two hours.
/// Its memory is bounded. No I/O and no clock; a value.
class SlowdownFinder {
public:
    /// Adds the holds that ended in the `spanMs` before `wallMs`. A span with holds should be about a second.
    void add(const HoldLengths& lengths, qint64 wallMs, qint64 spanMs);
    /// Some time was not observed, or its holds could not be timed.
    void interrupt();

    [[nodiscard]] QList<Slowdown> slowdowns() const; ///< the latest few, the oldest first

private:
    struct Counts {
        qint64 holds = 0;
        qint64 slow = 0;
        qint64 heldMs = 0;

        void add(const Counts& more);
        /// The share of slow holds; never 0.
        [[nodiscard]] double share() const { return (double(slow) + 0.5) / (double(holds) + 1); }
        [[nodiscard]] double logLikelihood() const;
    };
    /// A span with a slow hold, and the following spans without any. A slowdown may have begun with it.
    struct Step {
        HoldLengths lengths {};
        Counts counts {};
        qint64 wallMs = 0;
        qint64 observedMs = 0; ///< m_observedMs at its start, like the next two
        qint64 stretchMs = 0;
        qint64 longestStretchMs = 0;
    };
    /// The current slowdown. Its first and last spans also have holds from outside it, so its figures omit them.
    struct Run {
        Slowdown slowdown {};
        HoldLengths lengths {};
        HoldLengths last {}; ///< until `slowdown.untilMs`
        HoldLengths tail {}; ///< since then
        qint64 beganMs = 0; ///< by m_observedMs, like `lastMs`
        qint64 lastMs = 0;
    };

    [[nodiscard]] Counts countsOf(const HoldLengths& lengths) const;
    void learn(const HoldLengths& lengths);
    void adaptThreshold();
    void search(const HoldLengths& lengths, qint64 wallMs, qint64 spanMs);
    [[nodiscard]] std::optional<qsizetype> firstSlowStep() const;
    void beginRun(qsizetype first, qint64 wallMs);
    void followRun(const HoldLengths& lengths, qint64 wallMs);
    void describeRun();

    HoldLengths m_usual;
    HoldLengths m_recent; // the part of m_usual since m_recentSinceMs, which later replaces it
    qint64 m_recentSinceMs = 0;
    qint64 m_thresholdMs = 0; // 0 until enough holds are known
    QList<Step> m_steps; // not yet learned; empty during a run
    std::optional<Run> m_run;
    QList<Slowdown> m_ended;
    qint64 m_observedMs = 0; // the clock for durations, which stops during an interruption
    qint64 m_stretchMs = 0; // since the latest interruption
    qint64 m_longestStretchMs = 0;
    bool m_isInterrupted = false;
};

} // namespace lockscope
