// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/replay.h"

#include <QEventLoop>
#include <QObject>

namespace lockscope::cli {

/// Tells a recording again at a pace that somebody holds in his hand.
class PastPlayer final : public QObject {
    Q_OBJECT
public:
    /// Runs the loop until it is left; false: the whole program is to end.
    using Wait = std::function<bool(QEventLoop& loop)>;

    PastPlayer(Recording recording, qint64 sinceMs, double speed);

    /// Returns when end() was called or `wait` says so.
    void run(const Wait& wait);
    void end();

    [[nodiscard]] qint64 nowMs() const; ///< of the recording's wall clock
    [[nodiscard]] bool isPaused() const { return m_isPaused; }
    [[nodiscard]] bool isAtEnd() const { return m_isAtEnd; }
    [[nodiscard]] double speed() const { return m_speed; }

    void pause(bool paused);
    void step(); ///< to the next change, and pauses there
    void jump(qint64 byMs);
    void setSpeed(double speed);

Q_SIGNALS:
    void told(const lockscope::LockDelta& delta); ///< records of the past: times are pastTime()
    void changed();

private:
    [[nodiscard]] bool tell(const LockDelta& delta, qint64 atMs);
    void stand(qint64 atMs); ///< the clock goes on from there
    void wake();

    Recording m_recording;
    RecordedSpan m_span;
    double m_speed;
    Wait m_wait;
    QEventLoop* m_loop = nullptr; // while it waits
    qint64 m_placeMs; // where the clock was last set
    SteadyTime m_placedAt {};
    qint64 m_nextMs = 0; // of the change that is awaited: the clock does not pass it
    std::optional<qint64> m_seekMs;
    bool m_hasBegun = false; // since the last jump
    bool m_isPaused = false;
    bool m_isStepping = false;
    bool m_isAtEnd = false;
    bool m_isOver = false;
};

} // namespace lockscope::cli
