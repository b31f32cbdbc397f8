// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/platform/childprocess.h"
#include "base/platform/jobworkers.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace lockscope::cli {

/// The command that runs under a lock, with our own standard streams. Where we are the foreground of a terminal it
/// stays in our process group, so that the terminal's keys and job control reach it as they reach us, pipelines
/// included; elsewhere it gets a group of its own. If we die, it receives SIGTERM, as does its own group.
class CommandProcess final : public QObject {
    Q_OBJECT
public:
    explicit CommandProcess(QObject* parent = nullptr);

    /// Beside our own environment.
    void setVariable(const QString& name, const QString& value);
    /// False where it could not be started: errorText() says why.
    [[nodiscard]] bool start(const QStringList& command);
    /// Until finished().
    [[nodiscard]] bool isRunning() const { return m_isRunning; }
    /// From workersRemain() until end() or finished().
    [[nodiscard]] bool awaitsWorkers() const { return m_hasNamedWorkers && m_isRunning && !m_grace.isActive(); }
    [[nodiscard]] QString errorText() const { return m_process.errorString(); }
    /// Its status, or 128 + signal where one ended it.
    [[nodiscard]] int exitStatus() const;

    /// Passes a signal on, unless the terminal has sent it to the command as well.
    void passOn(int signal, bool fromTerminal);
    /// To it and all that it has started: SIGTERM (and SIGCONT, so that a stopped one hears it), and SIGKILL to what is
    /// left after `grace`.
    void end(std::chrono::milliseconds grace);

Q_SIGNALS:
    void exited(); ///< the command itself; a signal that is passed on now still counts as the cause
    /// A signal has ended the command, but these processes that it started are still running.
    void workersRemain(const QList<qint64>& processes);
    void finished(); ///< after a signal or end(), only when the workers have ended too

private:
    void onExit();
    void killWhatIsLeft();
    void lookWhatIsLeft();
    void finish();

    ChildProcess m_process;
    JobWorkers m_workers;
    QTimer m_grace;
    QTimer m_look; // while its end is awaited
    QDeadlineTimer m_signalEffect; // until then, an exit is the result of a signal that was passed on
    QDeadlineTimer m_quietWait; // most workers end with the command, and need no message
    bool m_isRunning = false;
    bool m_hasOnlyWorkers = false;
    bool m_hasNamedWorkers = false;
};

} // namespace lockscope::cli
