// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/contention.h"

// The cause of a group's waits in words. Texts are translated, and have their control characters escaped. Any thread.

namespace lockscope {

/// `culprit` is the name for ContentionGroup::culprit. Empty without a cause.
[[nodiscard]] QString contentionExplanation(
    const ContentionGroup& group, const Contention& all, const QString& culprit);
/// Empty without a cause.
[[nodiscard]] QString contentionNextStep(const ContentionGroup& group);
/// The explanation of an explained group for a reader who does not see its table, so it always names the lock.
[[nodiscard]] QString contentionHeadline(const ContentionGroup& group);
/// The cause of an explained group in the past tense, without figures. `time` is ready for display. `alias`, unless it
/// is empty, replaces the name of the culprit.
[[nodiscard]] QString pastContentionHeadline(
    const ContentionGroup& group, const QString& time, const QString& alias = {});
/// For waits without a cause.
[[nodiscard]] QString noSingleCauseText();

/// The group's only key, or else its pattern.
[[nodiscard]] QString contentionGroupName(const ContentionGroup& group);
/// Rounded, and at most 100.
[[nodiscard]] qint64 contentionPercent(qint64 part, qint64 whole);

} // namespace lockscope
