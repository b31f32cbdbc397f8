// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

/// How far a waiting time can be trusted. A sum has the later of its parts' bounds.
enum class WaitBound : quint8 {
    Exact,
    About, ///< the end of a wait is estimated
    AtLeast, ///< some waiters cannot be told apart
};

enum class WaitFigure : quint8 {
    Time, ///< in milliseconds
    Count,
    MeanCount,
    Percent, ///< the text has no percent sign
};

/// The one format of every figure that derives from waits: `3.9 s`, with ≈ before an estimate and ≥ before a minimum.
/// Translated; any thread.
[[nodiscard]] QString waitFigureText(WaitFigure kind, double value, WaitBound bound);

/// The stable name for JSON.
[[nodiscard]] QLatin1StringView waitBoundName(WaitBound bound);

} // namespace lockscope
