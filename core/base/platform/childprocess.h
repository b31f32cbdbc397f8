// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/platform/childsetup.h"
#include "base/platform/processtree.h"

#include <QProcess>

#include <chrono>

namespace lockscope {

/// A QProcess that runs in its own process group, dies with this process, and is killed and reaped with all of its
/// descendants on destruction. The environment defaults to environmentForChildren(). Channels and signals are those of
/// QProcess. Use it on one thread, which must outlive the child.
class ChildProcess : public QProcess {
public:
    explicit ChildProcess(const ChildOptions& options = {}, QObject* parent = nullptr);
    ~ChildProcess() override; ///< calls stop()
    Q_DISABLE_COPY_MOVE(ChildProcess)

    /// Makes this descriptor the child's standard input and output. The caller closes it after launch().
    void setStandardStreams(int descriptor);
    /// The same for its standard output and standard error.
    void setOutputStreams(int descriptor);
    /// Keeps ChildOptions::guardsGroup in effect after the child has exited, until stop().
    void keepGuard() { m_keepsGuard = true; }
    /// Replaces start(). started() or errorOccurred(FailedToStart) follows, possibly before this returns. May be
    /// called again after finished() or stop().
    void launch(const QString& program, const QStringList& arguments = {}, OpenMode mode = ReadWrite);
    /// Whether the last launch() left the child in our group; see ChildGroup::Foreground.
    [[nodiscard]] bool sharesTerminal() const { return m_setup.sharesGroup(); }

    /// Signals the child's group, or only the child if it shares ours. After the child has exited, it does so only for
    /// the survivors of signalAll().
    void signalGroup(int signal);
    /// Signals the group and every descendant that has left the group, each once. Those processes are remembered, so
    /// that a later call reaches them even after the child has exited.
    void signalAll(int signal);
    void pause() { signalAll(SIGSTOP); }
    void resume() { signalAll(SIGCONT); }
    /// Kills the child and its descendants without waiting. finished() follows.
    void killAll();
    /// After signalAll(): whether the child or any of its descendants still runs.
    [[nodiscard]] bool hasSurvivors();
    /// Sends SIGTERM to the child and waits up to `grace` (0: no SIGTERM), then kills and reaps what is left. Emits no
    /// signal. Blocks for a few milliseconds beyond `grace`, or for a second if the kernel cannot kill the child.
    void stop(std::chrono::milliseconds grace = {});

private:
    using QProcess::setChildProcessModifier;
    using QProcess::start;

    void awaitExec();
    void findDescendants();
    void noteExit();

    const ChildOptions m_options;
    ChildSetup m_setup;
    int m_streams = -1;
    int m_outputs = -1;
    qint64 m_id = 0; // of the child and its group; 0 once the number may belong to another process
    bool m_keepsGuard = false;
    bool m_tracksDescendants = false;
    QList<ProcessId> m_descendants;
};

} // namespace lockscope
