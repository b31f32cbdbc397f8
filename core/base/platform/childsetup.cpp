// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/childsetup.h"

#include "base/platform/descriptors.h"
#include "base/platform/linuxcalls.h"
#include "base/platform/thisprocess.h"

#include <QStringBuilder>

#include <array>
#include <cerrno>
#include <utility>

#include <fcntl.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#if LOCKSCOPE_LINUX_CALLS
#include <sys/prctl.h>
#endif

namespace lockscope {

void ChildSetup::prepare(const ChildOptions& options)
{
    release();
    m_options = options;
    m_sharesGroup = options.group == ChildGroup::Foreground && isForegroundOfTerminal();
    m_parent = ::getpid();
    // In a shared group, a guard could reach no more than the parent-death signal does.
    if (!LOCKSCOPE_LINUX_CALLS || (options.guardsGroup && !m_sharesGroup))
        startGuard();
}

void ChildSetup::startGuard()
{
    const std::optional<DescriptorPair> ends = openSocketPair();
    if (!ends)
        return;
    // The only line is the target of kill. SIGCONT lets a stopped target handle the signal.
    QByteArray script = "trap '' HUP INT TERM; read -r target || exit; read -r _; kill -"
        + QByteArray::number(m_options.parentDeathSignal) + " $target; kill -CONT $target";
    QByteArray shell = "sh";
    QByteArray name = "lockscope-guard"; // identifies the shell in a process list
    QByteArray option = "-c";
    const std::array<char*, 5> arguments { shell.data(), option.data(), script.data(), name.data(), nullptr };
    const std::array<char*, 1> environment { nullptr };

    posix_spawn_file_actions_t files;
    ::posix_spawn_file_actions_init(&files);
    ::posix_spawn_file_actions_adddup2(&files, (*ends)[0], STDIN_FILENO);
    ::posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    ::posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
    // In a group of its own, the guard survives a SIGKILL to ours.
    posix_spawnattr_t attributes;
    ::posix_spawnattr_init(&attributes);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
    if (::posix_spawn(&m_guard, "/bin/sh", &files, &attributes, arguments.data(), environment.data()) == 0) {
        m_guardSocket = (*ends)[1];
    } else {
        m_guard = 0;
        ::close((*ends)[1]);
    }
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&files);
    ::close((*ends)[0]);
}

/// The child sends its own ID, so that there is no moment at which it runs and the guard does not know it.
void ChildSetup::registerWithGuard() const
{
    // Under the sanitizers, std::to_chars overflows the small stack on which Qt 6.4 runs the child.
    char line[24];
    char* const end = line + sizeof line;
    char* begin = end;
    *--begin = '\n';
    for (pid_t rest = ::getpid(); rest > 0; rest /= 10)
        *--begin = char('0' + rest % 10);
    if (m_options.guardsGroup && !m_sharesGroup)
        *--begin = '-';
    ::send(m_guardSocket, begin, size_t(end - begin), MSG_NOSIGNAL);
}

void ChildSetup::applyInChild() const
{
    if (m_options.group == ChildGroup::Session)
        ::setsid();
    else if (!m_sharesGroup)
        ::setpgid(0, 0);
    if (m_guard != 0)
        registerWithGuard();
#if LOCKSCOPE_LINUX_CALLS
    if (m_guard == 0) // never both: many programs skip their cleanup on a second SIGTERM
        ::prctl(PR_SET_PDEATHSIG, m_options.parentDeathSignal);
#endif
    if (::getppid() != m_parent)
        ::_exit(127);
    // Both programs ignore SIGXFSZ, and exec keeps ignored and blocked signals.
    std::signal(SIGXFSZ, SIG_DFL);
    sigset_t none;
    sigemptyset(&none);
    ::pthread_sigmask(SIG_SETMASK, &none, nullptr);
}

void ChildSetup::release()
{
    if (m_guard == 0)
        return;
    // In this order: closing the socket would trigger the guard.
    killAndReap(std::exchange(m_guard, 0));
    ::close(std::exchange(m_guardSocket, -1));
}

void killAndReap(pid_t child)
{
    ::kill(child, SIGKILL);
    while (::waitpid(child, nullptr, 0) < 0 && errno == EINTR) { }
}

} // namespace lockscope
