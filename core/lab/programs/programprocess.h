// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/platform/childoutput.h"
#include "base/platform/childprocess.h"
#include "base/platform/processmark.h"
#include "lab/model/stressprogram.h"
#include "lab/programs/programline.h"

#include <functional>

namespace lockscope {

/// The processes of a program or of its trigger, in one run. All of them end on destruction, and those of a program
/// also when the first one exits. One thread.
class ProgramProcess final : public QObject {
public:
    enum class Role : quint8 {
        Program,
        Daemon, ///< a program that may get terminate()
        Trigger,
    };
    /// The constructor may already call these; the destructor does not.
    struct Observer {
        std::function<void(const ProgramLine&)> onLine {};
        std::function<void()> onExit {}; ///< also follows a failed start
    };

    /// Starts the command, and tells it that Redis is at this loopback port.
    ProgramProcess(const ProgramConfig& config, Role role, quint16 port, Observer observer);
    ~ProgramProcess() override;
    Q_DISABLE_COPY_MOVE(ProgramProcess)

    /// Sends SIGTERM to all processes of a Role::Daemon, which then counts as exited when the last of them has.
    void terminate();
    /// Also reports the remaining output.
    void kill();
    /// Reports the lines that have been printed so far.
    void readOutput();
    /// As a shell gives it. Empty while the command runs, and if kill() has ended it.
    [[nodiscard]] std::optional<int> exitCode() const { return m_exitCode; }
    /// Those that are alive; empty without Linux.
    [[nodiscard]] QList<qint64> processes() const { return m_isKilled ? QList<qint64>() : m_mark.processes(); }
    /// The last 20 lines of both output streams. They may contain secrets.
    [[nodiscard]] const QStringList& lastLines() const { return m_lastLines; }

private:
    void launch(const ProgramConfig& config, quint16 port);
    void noteExit(int code);
    void noteFailedStart(const QString& reason);
    void take(const ProgramLines& lines);
    void endProcesses();

    const Role m_role;
    const Observer m_observer;
    ChildProcess m_process;
    const ProcessMark m_mark;
    ChildOutput m_output;
    ProgramLineReader m_reader;
    QStringList m_lastLines;
    bool m_isTerminating = false;
    bool m_isKilled = false;
    std::optional<int> m_exitCode;
};

} // namespace lockscope
