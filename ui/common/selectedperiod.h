// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/durationtext.h"

namespace lockscope {

/// A period that the user has selected. Times are wall clock; both are 0 if none is selected.
struct SelectedPeriod {
    qint64 fromMs = 0;
    qint64 untilMs = 0;

    [[nodiscard]] bool isSet() const { return untilMs != 0; }
};

} // namespace lockscope
