// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTimer>

#include <functional>

namespace lockscope {

/// Runs long work in steps, one for each turn of the event loop, so that the thread's other events need not wait for
/// all of it. One thread.
class SteppedWork {
public:
    SteppedWork();
    Q_DISABLE_COPY_MOVE(SteppedWork)

    /// Replaces any running work, and runs the first step at once. `step` returns true if it was the last one, and must
    /// not call this object. `done` follows that step, and may start other work.
    void start(std::function<bool()> step, std::function<void()> done);
    /// Runs all remaining steps now.
    void finish();
    /// Drops the running work without calling its `done`.
    void stop();
    [[nodiscard]] bool isRunning() const { return m_isRunning; }

private:
    void advance();

    std::function<bool()> m_step;
    std::function<void()> m_done;
    QTimer m_nextTurn;
    bool m_isRunning = false;
};

} // namespace lockscope
