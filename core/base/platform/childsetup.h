// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/platform/childoptions.h"

#include <QtGlobal>

#include <sys/types.h>

namespace lockscope {

/// Applies ChildOptions to one child at a time, for ChildProcess and ServerProcess. One thread.
///
/// A guard is a shell that reads from a socket whose other end only this process holds. When this process dies, the
/// read ends and the shell signals the child. Systems without a parent-death signal use a guard for every child.
class ChildSetup {
public:
    ChildSetup() = default;
    ~ChildSetup() { release(); }
    Q_DISABLE_COPY_MOVE(ChildSetup)

    /// Call in the parent, before fork.
    void prepare(const ChildOptions& options);
    /// Call in the child, between fork and exec. Async-signal-safe. Exits if the parent has already died.
    void applyInChild() const;
    /// Call when the child has exited. Kills and reaps the guard.
    void release();
    /// Whether the child of the last prepare() stays in this process's group.
    [[nodiscard]] bool sharesGroup() const { return m_sharesGroup; }

private:
    void startGuard();
    void registerWithGuard() const;

    ChildOptions m_options;
    bool m_sharesGroup = false;
    pid_t m_parent = 0;
    pid_t m_guard = 0;
    int m_guardSocket = -1;
};

/// Kills a child of this process and waits until it is reaped.
void killAndReap(pid_t child);

} // namespace lockscope
