// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/holdsums.h"

namespace lockscope {

enum class HistoryGrouping : quint8 { Lock, Prefix, Holder, Group };

/// All holds of one lock, of one pattern of names, or of one holder. It has no `lengths`, because a million holders may
/// have held once.
struct HoldStatistics : HoldSums {
    QByteArray name; ///< empty: nothing is known of the holder but its print
    TokenPrint holder = 0; ///< then this one; 0: it named nobody

    [[nodiscard]] QByteArray shownName() const { return holder == 0 ? name : shownPrint(holder); }
};
/// In no order. `summed` is SummedHistory::sums, if that is where the history comes from.
[[nodiscard]] LargeVector<HoldStatistics> statisticsOf(
    const LockHistory& history, HistoryGrouping grouping, LargeVector<HoldStatistics> summed = {});
/// Their indices, those held longest in all first.
[[nodiscard]] LargeVector<quint32> longestFirst(const LargeVector<HoldStatistics>& sums);

} // namespace lockscope
