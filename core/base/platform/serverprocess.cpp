// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/serverprocess.h"

#include "base/platform/childenvironment.h"

#include <QFile>

#include <cerrno>
#include <vector>

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace lockscope {

namespace {

/// The null-terminated array that exec takes; valid as long as `words` is.
std::vector<char*> execPointers(std::vector<QByteArray>& words)
{
    std::vector<char*> pointers;
    pointers.reserve(words.size() + 1);
    for (QByteArray& word : words)
        pointers.push_back(word.data());
    pointers.push_back(nullptr);
    return pointers;
}

} // namespace

int ServerProcess::start(const QString& program, const QStringList& arguments, const QString& logPath)
{
    kill();
    std::vector<QByteArray> words { QFile::encodeName(program) };
    for (const QString& argument : arguments)
        words.push_back(QFile::encodeName(argument));
    std::vector<QByteArray> variables = environmentWordsForChildren();
    const std::vector<char*> argv = execPointers(words);
    const std::vector<char*> environment = execPointers(variables);
    const int log = ::open(QFile::encodeName(logPath).constData(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (log < 0)
        return errno;

    // Ctrl+C is meant for this process, which may still need the server to release its locks.
    m_setup.prepare({ .group = ChildGroup::Session });
    const pid_t child = ::fork();
    if (child == 0) {
        m_setup.applyInChild();
        ::dup2(::open("/dev/null", O_RDONLY), STDIN_FILENO);
        ::dup2(log, STDOUT_FILENO);
        ::dup2(log, STDERR_FILENO);
        ::execve(argv[0], argv.data(), environment.data());
        ::_exit(127);
    }
    const int error = child < 0 ? errno : 0;
    ::close(log);
    if (child < 0)
        m_setup.release();
    else
        m_id = child;
    return error;
}

void ServerProcess::signalGroup(int signal) const
{
    // The group does not exist until the child has called setsid().
    if (::kill(-m_id, signal) != 0)
        ::kill(m_id, signal);
}

void ServerProcess::noteReaped()
{
    m_id = 0;
    m_isPaused = false;
    m_setup.release();
}

bool ServerProcess::hasExited()
{
    if (m_id != 0 && ::waitpid(m_id, nullptr, WNOHANG) == m_id)
        noteReaped();
    return m_id == 0;
}

void ServerProcess::kill()
{
    if (m_id == 0)
        return;
    signalGroup(SIGKILL);
    killAndReap(m_id);
    noteReaped();
}

void ServerProcess::pause()
{
    // waitpid() reports each stop once, so a second wait would never return.
    if (m_id == 0 || m_isPaused)
        return;
    signalGroup(SIGSTOP);
    int status = 0;
    while (::waitpid(m_id, &status, WUNTRACED) < 0 && errno == EINTR) { }
    if (WIFSTOPPED(status))
        m_isPaused = true;
    else
        noteReaped();
}

void ServerProcess::resume()
{
    m_isPaused = false;
    if (m_id != 0)
        signalGroup(SIGCONT);
}

} // namespace lockscope
