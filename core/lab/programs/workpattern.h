// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QRegularExpression>

#include <chrono>

namespace lockscope {

/// Matches lines against ProgramConfig::work with bounded effort, because the thread that matches them also has to
/// react to a request to stop. One thread.
class WorkPattern {
public:
    /// An empty pattern matches nothing.
    explicit WorkPattern(const QString& pattern);

    /// Always false once isTooSlow().
    [[nodiscard]] bool matches(const QString& line);
    /// Whether the pattern has backtracked too much, so that the result for some line is unknown.
    [[nodiscard]] bool isTooSlow() const { return m_isTooSlow; }

private:
    [[nodiscard]] bool matchesWithinLimits(const QString& text);

    const QRegularExpression m_expression;
    std::chrono::duration<double> m_credit; ///< processor time
    bool m_isTooSlow = false;
};

} // namespace lockscope
