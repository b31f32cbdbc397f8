// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/processtree.h"

#include "base/platform/linuxcalls.h"

#include <QDir>
#include <QFile>

#include <algorithm>

#include <unistd.h>

namespace lockscope {

#if LOCKSCOPE_LINUX_CALLS

ProcessState processState(qint64 process)
{
    QFile file(QStringLiteral("/proc/%1/stat").arg(process));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    // `PID (COMMAND) STATE PARENT …`, where the command may hold anything; the start is the 22nd field of all.
    const QByteArray text = file.readAll();
    const QList<QByteArray> fields = text.mid(text.lastIndexOf(')') + 2).split(' ');
    if (fields.size() < 20)
        return {};
    return { fields[0].at(0), fields[1].toLongLong(), fields[2].toLongLong(), fields[19].toULongLong() };
}

QList<ProcessId> descendantsOf(const QList<qint64>& processes, qint64 group)
{
    // Everything descends from process 0.
    if (std::any_of(processes.begin(), processes.end(), [](qint64 process) { return process <= 0; }))
        return {};
    QMultiHash<qint64, ProcessId> childrenOf;
    QList<ProcessId> found;
    for (const QString& entry : QDir(QStringLiteral("/proc")).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        const qint64 number = entry.toLongLong();
        const ProcessState state = number > 0 ? processState(number) : ProcessState();
        const ProcessId process { number, state.startedAt };
        if (state.letter == 0 || processes.contains(number))
            continue;
        if (processes.contains(state.parent) || (group > 0 && state.group == group))
            found.append(process);
        else
            childrenOf.insert(state.parent, process);
    }
    for (qsizetype i = 0; i < found.size(); ++i)
        found += childrenOf.values(found[i].number);
    return found;
}

#else // POSIX has no process list, and reports neither the state nor the start time of a process.

ProcessState processState(qint64 process)
{
    const pid_t group = process > 0 ? ::getpgid(pid_t(process)) : -1;
    return group < 0 ? ProcessState() : ProcessState { '?', 0, group, 0 };
}

QList<ProcessId> descendantsOf(const QList<qint64>& /*processes*/, qint64 /*group*/) { return {}; }

#endif

bool ProcessId::isRunning() const
{
    const ProcessState state = processState(number);
    return state.letter != 0 && state.letter != 'Z' && state.startedAt == startedAt;
}

} // namespace lockscope
