// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/platform/childsetup.h"

#include <QStringList>

namespace lockscope {

/// A child process that needs no event loop, unlike ChildProcess. It runs in its own session with
/// environmentForChildren(), writes to a log file, and is killed with this object or this process. Use it from one
/// thread at a time; the thread that calls start() must outlive the child.
class ServerProcess {
public:
    ServerProcess() = default;
    ~ServerProcess() { kill(); }
    Q_DISABLE_COPY_MOVE(ServerProcess)

    /// Kills the previous child and truncates the log. `program` is a path. Returns 0 or an errno value; if exec
    /// fails, the child exits instead.
    [[nodiscard]] int start(const QString& program, const QStringList& arguments, const QString& logPath);
    [[nodiscard]] qint64 processId() const { return m_id; } ///< 0 once the child has been reaped
    /// Reaps the child if it has exited.
    [[nodiscard]] bool hasExited();
    /// Kills the child's group, and blocks until the child is reaped.
    void kill();
    /// Sends SIGSTOP to the group, and blocks until the child has stopped.
    void pause();
    void resume();

private:
    void signalGroup(int signal) const;
    void noteReaped();

    ChildSetup m_setup;
    pid_t m_id = 0;
    bool m_isPaused = false;
};

} // namespace lockscope
