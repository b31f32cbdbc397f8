// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/platform/childprocess.h"
#include "base/platform/processmark.h"
#include "lab/model/stressprogram.h"

#include <functional>

namespace lockscope {

/// The processes of one run of a program. All of them end when the first one exits, and on destruction. One thread.
class ProgramProcess final : public QObject {
public:
    /// Starts the program, and tells it that Redis is at this loopback port. `onExit` also follows a failed start.
    ProgramProcess(const ProgramConfig& config, quint16 port, const std::function<void()>& onExit);
    ~ProgramProcess() override;
    Q_DISABLE_COPY_MOVE(ProgramProcess)

    void kill();
    /// As a shell gives it. Empty while the program runs, and if kill() has ended it.
    [[nodiscard]] std::optional<int> exitCode() const { return m_exitCode; }
    /// The last lines of both output streams, fit for display and without passwords.
    [[nodiscard]] QStringList lastOutput() const;

private:
    void readOutput();

    ChildProcess m_process;
    const ProcessMark m_mark;
    QByteArray m_output;
    bool m_isOutputCut = false;
    bool m_isKilled = false;
    std::optional<int> m_exitCode;
};

} // namespace lockscope
