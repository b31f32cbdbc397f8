// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/workpattern.h"

#include <algorithm>
#include <ctime>

namespace lockscope {

namespace {

using MatchingTime = std::chrono::duration<double>;

/// Each line earns far more time than a linear search needs, but the savings are limited.
constexpr MatchingTime mostMatchingCredit { 1.0 };
constexpr std::chrono::microseconds matchingCreditPerLine { 20 };
constexpr std::chrono::microseconds matchingCreditPerCharacter { 2 };

} // namespace

WorkPattern::WorkPattern(const QString& pattern)
    : m_expression(pattern.isEmpty() ? QString() : QString(QStringLiteral("(*LIMIT_MATCH=1000000)") + pattern))
    , m_credit(mostMatchingCredit)
{
}

bool WorkPattern::matches(const QString& line)
{
    constexpr qsizetype shortestProbe = 512;
    if (m_expression.pattern().isEmpty())
        return false;
    const MatchingTime earned = matchingCreditPerLine + line.size() * matchingCreditPerCharacter;
    m_credit = std::min(mostMatchingCredit, m_credit + earned);

    // A match cannot be interrupted, and PCRE2 counts its limit for each start position. Growing parts of a long line
    // use up the credit before the whole line could take minutes.
    for (qsizetype length = shortestProbe; length < line.size(); length *= 2) {
        const qsizetype end = line[length].isLowSurrogate() ? length - 1 : length;
        if (matchesWithinLimits(line.left(end)))
            break;
    }
    return matchesWithinLimits(line);
}

bool WorkPattern::matchesWithinLimits(const QString& text)
{
    if (m_isTooSlow)
        return false;

    const std::clock_t start = std::clock();
    const QRegularExpressionMatch match = m_expression.match(text);
    m_credit -= MatchingTime(double(std::clock() - start) / CLOCKS_PER_SEC);
    m_isTooSlow = !match.isValid() || m_credit.count() < 0;
    return !m_isTooSlow && match.hasMatch();
}

} // namespace lockscope
