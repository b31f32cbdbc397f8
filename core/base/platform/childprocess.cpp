// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/childprocess.h"

#include "base/platform/childenvironment.h"
#include "base/platform/linuxcalls.h"

#include <QSignalBlocker>

#include <cerrno>

#include <unistd.h>

// A child runs in its own process group, is terminated when Lockscope exits, and is killed and reaped when the object
// that started it is destroyed. A password command, or a command that runs under a lock, stays in Lockscope's process
// group if that group is the terminal's foreground job. The parent-death signal reaches only the child itself, so
// ChildOptions::guardsGroup adds a shell, shown as `lockscope-guard`, that signals the whole group when Lockscope dies.
//
// Without Linux, the code in this folder falls back to: a guard instead of the parent-death signal; `ps` instead of
// /proc; CLOCK_MONOTONIC and QTimer instead of CLOCK_BOOTTIME and timerfd; fcntl and writes of at most PIPE_BUF bytes
// instead of atomic close-on-exec and non-blocking writes. Disk space is then reused but not freed, and errors do not
// name the process that locks a file. Heap tuning, thread priorities, logind and D-Bus have no fallback.

namespace lockscope {

namespace {

constexpr int childPatienceMs = 1000;

} // namespace

ChildProcess::ChildProcess(const ChildOptions& options, QObject* parent)
    : QProcess(parent)
    , m_options(options)
{
    setProcessEnvironment(environmentForChildren());
    // Qt 6.4 runs this after vfork on a very small stack, whose overflow corrupts the parent. Keep its calls shallow.
    setChildProcessModifier([this] {
        m_setup.applyInChild();
        if (m_streams >= 0) {
            ::dup2(m_streams, STDIN_FILENO);
            ::dup2(m_streams, STDOUT_FILENO);
        }
        if (m_outputs >= 0) {
            ::dup2(m_outputs, STDOUT_FILENO);
            ::dup2(m_outputs, STDERR_FILENO);
        }
    });
    // Unlike finished(), this signal also covers a failed start. It precedes finished().
    connect(this, &QProcess::stateChanged, this, [this](ProcessState state) {
        if (state == NotRunning)
            noteExit();
    });
}

ChildProcess::~ChildProcess()
{
    stop();
    disconnect(); // ~QProcess emits signals if the child could not be killed
}

void ChildProcess::setStandardStreams(int descriptor)
{
    m_streams = descriptor;
    setInputChannelMode(ForwardedInputChannel);
    setProcessChannelMode(ForwardedOutputChannel);
}

void ChildProcess::setOutputStreams(int descriptor)
{
    m_outputs = descriptor;
    setProcessChannelMode(ForwardedChannels);
}

void ChildProcess::launch(const QString& program, const QStringList& arguments, OpenMode mode)
{
    if (state() != NotRunning)
        return;
    m_id = 0;
    m_tracksDescendants = false;
    m_descendants.clear();
    m_setup.prepare(m_options);
    start(program, arguments, mode);
    m_id = processId();
    if (state() == NotRunning)
        m_setup.release();
}

/// Before exec, the child may still be in our group, and a signal would run the handlers of this program.
void ChildProcess::awaitExec()
{
    if (state() == Starting)
        waitForStarted(childPatienceMs);
}

void ChildProcess::signalGroup(int signal)
{
    awaitExec();
    if (m_id <= 0)
        return;
    if (!sharesTerminal())
        ::kill(pid_t(-m_id), signal);
    // The child itself may have moved to another group.
    if (state() != NotRunning && (sharesTerminal() || ::getpgid(pid_t(m_id)) != m_id))
        ::kill(pid_t(m_id), signal);
}

void ChildProcess::signalAll(int signal)
{
    awaitExec();
    m_tracksDescendants = true;
    findDescendants();
    signalGroup(signal);
    for (const ProcessId& process : std::as_const(m_descendants)) {
        // Many programs skip their cleanup on a second SIGTERM.
        const bool isInGroup = !sharesTerminal() && ::getpgid(pid_t(process.number)) == m_id;
        if (!isInGroup && process.isRunning())
            ::kill(pid_t(process.number), signal);
    }
}

void ChildProcess::killAll()
{
    signalAll(SIGSTOP); // a stopped process cannot start another one that the second search would miss
    signalAll(SIGKILL);
}

/// Descendants can leave the group, as timeout(1) does.
void ChildProcess::findDescendants()
{
    const bool isRunning = state() != NotRunning;
    m_descendants.removeIf([](const ProcessId& process) { return !process.isRunning(); });
    if (m_id <= 0)
        return;
    QList<qint64> roots;
    if (isRunning)
        roots.append(m_id);
    for (const ProcessId& process : std::as_const(m_descendants))
        roots.append(process.number);
    // The search reads every process of the machine.
    const bool hasGroup = !sharesTerminal() && (::kill(pid_t(-m_id), 0) == 0 || errno != ESRCH);
    if (hasGroup || !roots.isEmpty())
        m_descendants += descendantsOf(roots, sharesTerminal() ? 0 : m_id);
    m_descendants.removeIf([](const ProcessId& process) { return !process.isRunning(); });
    // If ps failed, only the group tells whether descendants are left. This test also counts zombies.
    const bool groupExists = !LOCKSCOPE_LINUX_CALLS && !sharesTerminal() && ::kill(pid_t(-m_id), 0) == 0;
    if (!isRunning && m_descendants.isEmpty() && !groupExists)
        m_id = 0;
}

bool ChildProcess::hasSurvivors()
{
    findDescendants();
    return m_id > 0;
}

void ChildProcess::noteExit()
{
    if (m_options.killsLeftovers)
        killAll();
    if (m_tracksDescendants && !m_options.killsLeftovers)
        findDescendants();
    else
        m_id = 0;
    if (m_id == 0 && !m_keepsGuard)
        m_setup.release();
}

void ChildProcess::stop(std::chrono::milliseconds grace)
{
    const QSignalBlocker blocker(this);
    awaitExec();
    if (state() != NotRunning && grace.count() > 0) {
        terminate();
        signalGroup(SIGCONT); // a paused child must be able to handle the request
        waitForFinished(int(grace.count()));
    }
    if (state() != NotRunning) {
        killAll();
        waitForFinished(childPatienceMs);
    } else if (m_options.killsLeftovers || m_tracksDescendants) {
        killAll();
    }
    m_id = 0;
    m_descendants.clear();
    m_setup.release();
}

} // namespace lockscope
