// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/durationtext.h"

namespace lockscope {

/// `14:03:07` in local time, with the date unless it is today.
[[nodiscard]] inline QString wallSecondText(qint64 ms) { return wallTimeText(ms).section(u'.', 0, -2); }

/// A period that the user has selected. Times are wall clock; both are 0 if none is selected.
struct SelectedPeriod {
    qint64 fromMs = 0;
    qint64 untilMs = 0;

    [[nodiscard]] bool isSet() const { return untilMs != 0; }
};

} // namespace lockscope
