// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/processtree.h"

#include "base/platform/linuxcalls.h"

#include <QDir>
#include <QFile>
#include <QHash>
#include <QProcess>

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

namespace {

QHash<qint64, ProcessState> allProcesses()
{
    QHash<qint64, ProcessState> all;
    for (const QString& entry : QDir(QStringLiteral("/proc")).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        if (const qint64 number = entry.toLongLong(); number > 0)
            all.insert(number, processState(number));
    }
    return all;
}

} // namespace

#else // POSIX has no call that lists processes, but the ps of macOS, the BSDs and procps knows these columns.

namespace {

/// Empty if ps fails.
QHash<qint64, ProcessState> askPs(QStringList arguments)
{
    constexpr int patienceMs = 5000;
    for (const char* column : { "pid=", "ppid=", "pgid=", "state=", "lstart=" })
        arguments << QStringLiteral("-o") << QString::fromLatin1(column);
    QProcess ps;
    ps.setEnvironment({ QStringLiteral("LC_ALL=C"), QStringLiteral("TZ=UTC") });
    ps.start(QStringLiteral("/bin/ps"), arguments, QIODevice::ReadOnly);
    QHash<qint64, ProcessState> listed;
    if (!ps.waitForFinished(patienceMs))
        return listed;
    while (ps.canReadLine()) {
        const QList<QByteArray> fields = ps.readLine().simplified().split(' ');
        if (fields.size() > 4) {
            listed.insert(fields[0].toLongLong(),
                { fields[3].at(0), fields[1].toLongLong(), fields[2].toLongLong(), qHash(fields.sliced(4).join(), 0) });
        }
    }
    return listed;
}

QHash<qint64, ProcessState> allProcesses() { return askPs({ QStringLiteral("-A") }); }

} // namespace

ProcessState processState(qint64 process)
{
    const auto groupOf = [process] { return process > 0 ? ::getpgid(pid_t(process)) : -1; };
    if (groupOf() < 0)
        return {};
    const ProcessState state = askPs({ QStringLiteral("-p"), QString::number(process) }).value(process);
    const pid_t group = groupOf();
    return state.letter != 0 || group < 0 ? state : ProcessState { '?', 0, group, 0 };
}

#endif

QList<ProcessId> descendantsOf(const QList<qint64>& processes, qint64 group)
{
    // Everything descends from process 0.
    if (std::any_of(processes.begin(), processes.end(), [](qint64 process) { return process <= 0; }))
        return {};
    QMultiHash<qint64, ProcessId> childrenOf;
    QList<ProcessId> found;
    const QHash<qint64, ProcessState> all = allProcesses();
    for (auto state = all.begin(); state != all.end(); ++state) {
        const ProcessId process { state.key(), state->startedAt };
        if (state->letter == 0 || processes.contains(process.number))
            continue;
        if (processes.contains(state->parent) || (group > 0 && state->group == group))
            found.append(process);
        else
            childrenOf.insert(state->parent, process);
    }
    for (qsizetype i = 0; i < found.size(); ++i)
        found += childrenOf.values(found[i].number);
    return found;
}

bool ProcessId::isRunning() const
{
    const ProcessState state = processState(number);
    return state.letter != 0 && state.letter != 'Z' && state.startedAt == startedAt;
}

} // namespace lockscope
