// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/jobworkers.h"

#include "base/platform/linuxcalls.h"

#include <QDir>
#include <QFile>
#include <QRandomGenerator>

#include <cerrno>
#include <csignal>

#include <unistd.h>

namespace lockscope {

namespace {

bool isInOurSession(qint64 process) { return process > 0 && ::getsid(pid_t(process)) == ::getsid(0); }

QList<ProcessId> processesWithVariable([[maybe_unused]] const QByteArray& name)
{
    QList<ProcessId> found;
#if LOCKSCOPE_LINUX_CALLS
    const QStringList entries = QDir(QStringLiteral("/proc")).entryList(QDir::Dirs, QDir::Unsorted);
    for (const QString& entry : entries) {
        const qint64 process = entry.toLongLong();
        if (!isInOurSession(process))
            continue;

        QFile environment(QStringLiteral("/proc/%1/environ").arg(process));
        if (environment.open(QIODevice::ReadOnly) && environment.readAll().contains(name))
            found.append({ process, processState(process).startedAt });
    }
#endif
    return found;
}

} // namespace

// Unlike a ProcessMark, a variable with a unique name survives if one locked command runs another.
JobWorkers::JobWorkers()
    : m_variable(QStringLiteral("LOCKSCOPE_JOB_%1").arg(QRandomGenerator::system()->generate64()))
{
}

void JobWorkers::setCommand(qint64 process, bool hasOwnGroup)
{
    m_command = { process, processState(process).startedAt };
    m_group = hasOwnGroup ? process : 0;
}

QList<qint64> JobWorkers::find()
{
    if (m_group > 0 && ::kill(pid_t(-m_group), 0) != 0 && errno == ESRCH)
        m_group = 0;

    QList<ProcessId> candidates = m_workers + processesWithVariable(m_variable.toLatin1());
    candidates.append(m_command);
    QList<qint64> roots;
    for (const ProcessId& process : std::as_const(candidates)) {
        if (process.isRunning())
            roots.append(process.number);
    }
    candidates += descendantsOf(roots, m_group);

    m_workers.clear();
    QList<qint64> running;
    for (const ProcessId& process : std::as_const(candidates)) {
        if (process != m_command && !m_workers.contains(process) && process.isRunning()
            && isInOurSession(process.number)) {
            m_workers.append(process);
            running.append(process.number);
        }
    }
    return running;
}

void JobWorkers::signalAll(int signal, bool skipsOurGroup)
{
    for (const QList<qint64> workers = find(); const qint64 worker : workers) {
        if (!skipsOurGroup || ::getpgid(pid_t(worker)) != ::getpgrp())
            ::kill(pid_t(worker), signal);
    }
}

} // namespace lockscope
