// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <csignal>

namespace lockscope {

/// The process group in which a child runs.
enum class ChildGroup {
    Own, ///< a new group: Ctrl+C and Ctrl+Z in the terminal do not reach the child
    Session, ///< a new group in a new session: the child has no controlling terminal
    /// Our group if we are the foreground job of a terminal, so that the child can read the terminal; otherwise Own.
    Foreground,
};

/// How a child process is tied to this process.
struct ChildOptions {
    ChildGroup group = ChildGroup::Own;
    /// Sent to the child if this process dies, even of SIGKILL. Without `guardsGroup`, Linux also sends the signal
    /// when the thread that started the child exits.
    int parentDeathSignal = SIGKILL;
    /// Sends `parentDeathSignal` to the child's whole group. Costs one idle /bin/sh for each child.
    bool guardsGroup = false;
    /// Kills the rest of the child's group when the child exits. Off for programs that may leave an agent running.
    bool killsLeftovers = false;
};

} // namespace lockscope
