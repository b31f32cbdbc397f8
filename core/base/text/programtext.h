// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

/// Whether this process is the window, and not the CLI. Any thread.
[[nodiscard]] bool isWindowProgram();

/// Chooses between two translated wordings of one message. The first may advise an option of the command line. The
/// second names the window's control instead, which tst_windowwording checks. Any thread.
[[nodiscard]] QString textForProgram(const QString& inCommandLine, const QString& inWindow);

} // namespace lockscope
