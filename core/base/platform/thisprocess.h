// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <csignal>
#include <vector>

namespace lockscope {

/// The environment as `NAME=VALUE` entries, with their original bytes.
[[nodiscard]] std::vector<QByteArray> environmentEntries();

/// Whether this process belongs to the foreground job of its controlling terminal.
[[nodiscard]] bool isForegroundOfTerminal();

/// Whether a signal came from the kernel, as for Ctrl+C, rather than from a process. Async-signal-safe.
[[nodiscard]] bool isSentByKernel(const siginfo_t& info);

} // namespace lockscope
