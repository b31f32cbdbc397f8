// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

namespace lockscope {

/// What the kernel says of a process (proc(5), stat).
struct ProcessState {
    char letter = 0; ///< `R`, `S`, `T`, `Z`…; `?`: unknown; 0: there is no such process
    qint64 parent = 0;
    qint64 group = 0;
    quint64 startedAt = 0; ///< identifies the start time; compare it only for equality
};
[[nodiscard]] ProcessState processState(qint64 process);

/// A process of this machine. Numbers are used again; together with its start it is the same one.
struct ProcessId {
    qint64 number = 0;
    quint64 startedAt = 0; ///< as in its state

    /// Whether it still lives: a zombie does not.
    [[nodiscard]] bool isRunning() const;
    friend bool operator==(const ProcessId&, const ProcessId&) = default;
};

/// All processes below these ones, parents before their children, as /proc or ps lists them now, and those of a
/// group with what is below them. Those whose parent has ended are found by their group alone. Nothing, if one of the
/// numbers is none of a process.
[[nodiscard]] QList<ProcessId> descendantsOf(const QList<qint64>& processes, qint64 group = 0);

} // namespace lockscope
