// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/plotscale.h"

#include <algorithm>
#include <cmath>

namespace lockscope {

double PlotScale::fraction(double value) const
{
    if (!(to > from))
        return 0;
    const double inside = std::clamp(value, from, to);
    return isLogarithmic ? std::log10(inside / from) / std::log10(to / from) : (inside - from) / (to - from);
}

std::vector<double> PlotScale::ticks(int count) const
{
    if (isLogarithmic) {
        const PlotScale exponents { std::log10(from), std::log10(to) };
        std::vector<double> values
            = exponents.multiplesOf(std::max(1.0, std::floor((exponents.to - exponents.from) / count)));
        for (double& value : values)
            value = std::pow(10, value);
        return values;
    }
    const double exact = (to - from) / count;
    const double decade = std::pow(10, std::floor(std::log10(exact)));
    const auto isCloser
        = [&](double a, double b) { return std::abs(a * decade - exact) < std::abs(b * decade - exact); };
    return multiplesOf(decade * std::min({ 1.0, 2.0, 2.5, 5.0, 10.0 }, isCloser));
}

std::vector<double> PlotScale::multiplesOf(double step) const
{
    constexpr double slack = 1e-9; // keeps the ends of the range despite rounding errors
    constexpr double mostTicks = 1000;
    const double first = std::ceil(from / step - slack);
    const double count = std::floor(to / step + slack) - first + 1;
    std::vector<double> values;
    for (int i = 0; count <= mostTicks && i < count; ++i) // an empty or infinite range gives NaN
        values.push_back((first + i) * step);
    return values;
}

double decadeBelow(double value) { return std::pow(10, std::floor(std::log10(std::max(value, 1e-3)))); }

double decadeAbove(double value) { return std::pow(10, std::ceil(std::log10(std::max(value, 1e-2)))); }

} // namespace lockscope
