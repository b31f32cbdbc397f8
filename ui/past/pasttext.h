// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/historytext.h"

#include <QString>

namespace lockscope {

// What the window says of the past.

/// What an answer covers: its time, its most recent gaps and its other limits, one sentence per line.
[[nodiscard]] QString coverageSentences(const LockHistory& history, qint64 sinceMs);
[[nodiscard]] QString filterSentence(const RecordedFilter& filter);
/// gapText() as a sentence of its own.
[[nodiscard]] QString gapSentence(const RecordedGap& gap);
/// overlapText() as a sentence of its own.
[[nodiscard]] QString overlapSentence(const LockHistory& history, const HoldOverlap& overlap);
/// Everything that a recording has about a holder, one item per line. Empty without a token and in presentation mode.
[[nodiscard]] QString recordedHolderTip(const HistoryHolder& holder);
/// holdEndText(), without the operator and the reason in presentation mode.
[[nodiscard]] QString shownEndText(const LockHistory& history, const HeldInterval& held);

} // namespace lockscope
