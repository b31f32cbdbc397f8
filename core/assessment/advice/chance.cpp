// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/chance.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace lockscope {

namespace {

/// Stirling's series, which is within 0.3% even for 1. std::lgamma() is not thread-safe.
double logFactorial(qint64 number)
{
    const auto n = double(number);
    return number < 2 ? 0 : n * std::log(n) - n + std::log(2 * std::numbers::pi * n) / 2 + 1 / (12 * n);
}

double logCombinations(qint64 all, qint64 chosen)
{
    return logFactorial(all) - logFactorial(chosen) - logFactorial(all - chosen);
}

/// Adds up the falling probabilities of the counts from `first` to `last`, as far as they matter.
template <typename LogProbability> double tailProbability(qint64 first, qint64 last, const LogProbability& logOf)
{
    double sum = 0;
    for (qint64 count = first; count <= last; ++count) {
        const double term = std::exp(logOf(count));
        sum += term;
        if (term <= sum * 1e-6)
            break;
    }
    return sum;
}

} // namespace

bool isBeyondChance(double probability, qint64 candidates)
{
    constexpr double mostFalseBlame = 0.02 / 4;
    return probability * double(candidates) <= mostFalseBlame;
}

double chanceOfDrawing(qint64 hits, qint64 drawn, qint64 marked, qint64 all)
{
    if (double(hits) * double(all) <= double(drawn) * double(marked))
        return 1;

    return tailProbability(hits, std::min(drawn, marked), [=](qint64 count) {
        return logCombinations(marked, count) + logCombinations(all - marked, drawn - count)
            - logCombinations(all, drawn);
    });
}

double chanceOfChoosing(qint64 hits, qint64 all, qint64 choices)
{
    if (choices < 2 || double(hits) * double(choices) <= double(all))
        return 1;

    const double share = 1 / double(choices);
    return tailProbability(hits, all, [=](qint64 count) {
        return logCombinations(all, count) + double(count) * std::log(share) + double(all - count) * std::log1p(-share);
    });
}

} // namespace lockscope
