// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/enterkey.h"

#include "cli/session/terminalprompt.h"

#include <array>

#include <unistd.h>

namespace lockscope::cli {

namespace {

/// A background job that reads its terminal is stopped.
bool ownsTerminalInput() { return ::tcgetpgrp(STDIN_FILENO) == ::getpgrp(); }

} // namespace

EnterKey::EnterKey(const std::function<void()>& handler)
{
    if (!TerminalPrompt::isPossible() || !ownsTerminalInput())
        return;

    QSocketNotifier* input = &m_input.emplace(STDIN_FILENO, QSocketNotifier::Read);
    QObject::connect(input, &QSocketNotifier::activated, input, [input, handler] {
        input->setEnabled(false);
        std::array<char, 4096> line {};
        if (ownsTerminalInput() && ::read(STDIN_FILENO, line.data(), line.size()) > 0)
            handler();
    });
}

} // namespace lockscope::cli
