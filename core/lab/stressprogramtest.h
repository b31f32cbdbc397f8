// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressprogram.h"

#include <QObject>

#include <memory>

namespace lockscope {

/// The test of a program as the window and the CLI see it. It runs in its own thread. Use it from the thread that
/// created it.
class ProgramTest final : public QObject {
    Q_OBJECT
public:
    /// The signals follow from the event loop. Errors: those of checkProgramConfig(), and Connect if the port is taken.
    [[nodiscard]] static Result<std::unique_ptr<ProgramTest>> start(const ProgramConfig& config);
    ~ProgramTest() override; ///< ends all processes of the test, and waits for that

    void stop(); ///< `finished` follows
    /// The results so far.
    [[nodiscard]] const ProgramReport& report() const { return m_report; }

Q_SIGNALS:
    void progressed(); ///< another run has started
    void finished(); ///< once

private:
    class Thread;
    explicit ProgramTest(const ProgramConfig& config);
    void take(const ProgramReport& report, bool isFinal);

    ProgramReport m_report;
    std::unique_ptr<Thread> m_thread;
};

} // namespace lockscope
