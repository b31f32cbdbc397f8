// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

// Decides when a diagnosis has observed enough. Pure functions.

namespace lockscope {

/// Scripts rely on this duration.
inline constexpr Milliseconds defaultDiagnosisDuration { 45'000 };
/// Long enough for a job that runs once a minute. It is the default wherever the operator can stop a diagnosis.
inline constexpr Milliseconds interactiveDiagnosisDuration { 70'000 };
/// A diagnosis of the default length ends after this if the server has no key and no other client.
inline constexpr Milliseconds unusedServerDuration { 10'000 };

struct ObservationTime {
    Milliseconds elapsed { 0 };
    Milliseconds limit = defaultDiagnosisDuration;

    /// Even a server without locks is observed for this long, because short holds are only seen as they happen.
    [[nodiscard]] bool isMinimumOver() const { return elapsed >= Milliseconds(8000); }
};

/// Whether a warning other than a hazard rests on the latest `observed` time, and not only on what was known before,
/// and no recurring expiry or loss still lacks a hold that proves it. Until then, a diagnosis uses all of its time.
[[nodiscard]] bool hasObservedWarning(const ProblemReport& report, Milliseconds observed);
/// Whether observing this hold until the limit could change its verdict. `isTraced` says whether MONITOR is running.
[[nodiscard]] bool needsMoreObservation(const LockRecord& record, SteadyTime now, ObservationTime time, bool isTraced);
/// The same for all locks of a running trace, including those whose holds keep ending.
[[nodiscard]] bool needsMoreObservation(const TraceReport& report, Milliseconds limit);

/// Whether the holder's renewals are late, or its connection has closed, and it is not silent yet. The locks of a
/// stopped holder fall silent one by one, and a report must have them all.
[[nodiscard]] bool mayFallSilent(const LockRecord& record, SteadyTime now);

} // namespace lockscope
