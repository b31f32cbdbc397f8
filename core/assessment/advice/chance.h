// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

// Tests of whether chance explains a count. Pure functions, for any thread.

namespace lockscope {

/// Whether a result with this probability is beyond chance, if it is the best of `candidates`. A group is tested in
/// four ways, which together blame an ordinary key, client or connection in at most 2% of the traces.
[[nodiscard]] bool isBeyondChance(double probability, qint64 candidates);

/// The probability that `drawn` of `all` items, of which `marked` are marked, include at least `hits` marked ones. This
/// is Fisher's exact test. It is 1 if that many are to be expected.
[[nodiscard]] double chanceOfDrawing(qint64 hits, qint64 drawn, qint64 marked, qint64 all);

/// The probability that one of `choices` equal choices is taken at least `hits` times in `all` turns. It is 1 if that
/// many are to be expected.
[[nodiscard]] double chanceOfChoosing(qint64 hits, qint64 all, qint64 choices);

} // namespace lockscope
