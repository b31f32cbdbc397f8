// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSocketNotifier>
#include <QTimer>

#include <chrono>
#include <functional>
#include <memory>

namespace lockscope {

/// A single-shot timer with microsecond precision. Where the system has no such timer, or no descriptor is left for
/// it, the precision is one millisecond. The handler runs in the event loop. One thread.
class PreciseTimer {
public:
    explicit PreciseTimer(std::function<void()> handler);
    ~PreciseTimer();
    Q_DISABLE_COPY_MOVE(PreciseTimer)

    /// Replaces the previous deadline. `due` is a value of timeSinceBoot(), and may be in the past.
    void startAt(std::chrono::nanoseconds due);
    void stop();

private:
    /// 0 disarms the descriptor.
    void setDescriptor(std::chrono::nanoseconds due) const;

    const std::function<void()> m_handler;
    int m_descriptor = -1;
    std::unique_ptr<QSocketNotifier> m_notifier;
    QTimer m_fallback;
};

} // namespace lockscope
