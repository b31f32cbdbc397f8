// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <vector>

namespace lockscope {

/// The value range of one axis, for the plots of the window and of HTML reports. A logarithmic range starts above 0.
struct PlotScale {
    double from = 0;
    double to = 1;
    bool isLogarithmic = false;

    /// The position of a value, from 0 to 1. Values outside the range are placed at its ends.
    [[nodiscard]] double fraction(double value) const;
    /// About `count` round values in the range; on a logarithmic scale, powers of ten.
    [[nodiscard]] std::vector<double> ticks(int count) const;
    /// The multiples of `step` in the range.
    [[nodiscard]] std::vector<double> multiplesOf(double step) const;
};

/// The nearest power of ten in that direction, but at least 0.001 (below) or 0.01 (above).
[[nodiscard]] double decadeBelow(double value);
[[nodiscard]] double decadeAbove(double value);

} // namespace lockscope
