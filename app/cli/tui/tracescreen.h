// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/tui/lockanswers.h"

namespace lockscope {
class TraceFlow;
}

namespace lockscope::cli {

/// A trace on the whole screen: consent, progress, findings and the blocking tree.
class TraceScreen {
public:
    /// `flow` outlives it.
    explicit TraceScreen(TraceFlow& flow);

    void draw(Terminal& terminal, bool isProduction);
    /// Returns false if the key is not for this screen. Esc is for this screen only while a trace is running.
    bool take(const TerminalInput& input);

private:
    [[nodiscard]] bool takeForConsent(const TerminalInput& input);
    [[nodiscard]] QList<LockAnswer> consentLines() const;
    [[nodiscard]] QList<LockAnswer> reportLines(int width) const;
    [[nodiscard]] QString progressText(int width) const;
    [[nodiscard]] QStringList keys() const;

    TraceFlow& m_flow;
    int m_top = 0; // the first line on screen
};

} // namespace lockscope::cli
