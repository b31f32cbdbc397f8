// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/platform/processtree.h"

#include <QString>

namespace lockscope {

/// The processes that a command has started, even after the command has exited. A process in another session is a
/// detached daemon, and does not count. One thread.
class JobWorkers {
public:
    JobWorkers();

    /// The name of a variable to add to the command's environment. On Linux, it identifies the workers that have lost
    /// their parent and are not in a process group of the command.
    [[nodiscard]] QString variable() const { return m_variable; }
    void setCommand(qint64 process, bool hasOwnGroup);

    /// Searches for workers, remembers them, and returns the IDs of those that are running.
    QList<qint64> find();
    /// Signals each worker once. `skipsOurGroup`: the terminal has already signaled this program's process group.
    void signalAll(int signal, bool skipsOurGroup = false);

private:
    QString m_variable;
    ProcessId m_command;
    qint64 m_group = 0; // 0 if it is ours, or once the number may belong to another group
    QList<ProcessId> m_workers;
};

} // namespace lockscope
