// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

#include <QString>

namespace lockscope {

enum class TestResult : quint8;

// How the lab's window says what a run has found.

/// Converts what a run measured into the terms of the live lock that it imitates. A value.
struct RunScale {
    qint64 factor = 1; ///< real time per unit of the run's time
    QByteArray key {}; ///< empty: the run's own keys are shown

    /// A time since the start of the load: `1.2345 s`, with fewer decimals if it is scaled.
    [[nodiscard]] QString timeText(qint64 ns) const;
};

/// Whether the load differs from the default one, so that its settings and metrics are of interest.
[[nodiscard]] bool hasChosenLoad(const StressConfig& config);
/// `Failed`, `Stalled`, `Not tested` or `Passed`.
[[nodiscard]] QString testResultWord(TestResult result);
/// `Overlap`, `Lost update`…
[[nodiscard]] QString violationTitle(ViolationKind kind);
/// `Client paused`, `Refusal ignored`…
[[nodiscard]] QString causeTitle(ViolationCause cause);
/// Why it could happen, one sentence.
[[nodiscard]] QString causeSentence(ViolationCause cause);
/// A length: `840 µs`, `12.4 ms`, `1.3 s`.
[[nodiscard]] QString lengthText(qint64 ns);
/// A count that stays short: `9 512`, `1.2 M`.
[[nodiscard]] QString countText(double value);

} // namespace lockscope
