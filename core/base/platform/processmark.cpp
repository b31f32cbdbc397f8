// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/processmark.h"

#include "base/platform/childprocess.h"
#include "base/platform/linuxcalls.h"

#include <QDir>
#include <QRandomGenerator>
#include <QSet>

#include <sys/resource.h>

namespace lockscope {

#if LOCKSCOPE_LINUX_CALLS

// The mark is a random value of RLIMIT_LOCKS. Every descendant inherits this limit, and Linux does not enforce it.
ProcessMark::ProcessMark(ChildProcess& child)
    : m_value(QRandomGenerator::system()->bounded(quint64(RLIM_INFINITY / 8), quint64(RLIM_INFINITY / 4)))
{
    QProcess& process = child;
    process.setChildProcessModifier([setUp = process.childProcessModifier(), value = rlim_t(m_value)] {
        const rlimit mark { value, value };
        ::setrlimit(RLIMIT_LOCKS, &mark);
        setUp();
    });
}

QList<qint64> ProcessMark::processes() const
{
    QList<qint64> marked;
    const QStringList entries = QDir(QStringLiteral("/proc")).entryList(QDir::Dirs, QDir::Unsorted);
    for (const QString& entry : entries) {
        const pid_t process = entry.toInt();
        rlimit limit {};
        if (process > 0 && ::prlimit(process, RLIMIT_LOCKS, nullptr, &limit) == 0 && limit.rlim_max == m_value)
            marked.append(process);
    }
    return marked;
}

void ProcessMark::killAll() const
{
    // A process may start another one before it is killed, so the search repeats until it finds nothing new.
    QSet<pid_t> killed;
    for (qsizetype known = -1; known < killed.size();) {
        known = killed.size();
        const QList<qint64> marked = processes();
        for (const qint64 process : marked) {
            if (::kill(pid_t(process), SIGKILL) == 0)
                killed.insert(pid_t(process));
        }
    }
}

#else

ProcessMark::ProcessMark(ChildProcess& /*child*/) { }

QList<qint64> ProcessMark::processes() const { return {}; }

void ProcessMark::killAll() const { }

#endif

} // namespace lockscope
