// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QTimer>

#include <algorithm>
#include <functional>

namespace lockscope {

/// Calls `action` from the event loop of `context` at `time`, unless `context` is destroyed first. Unlike a QTimer,
/// which overflows after 24 days, it can wait for any length of time.
inline void callAt(SteadyTime time, const QObject* context, const std::function<void()>& action)
{
    const auto left = std::chrono::ceil<Milliseconds>(time - SystemClock::instance().now());
    const auto slice = std::clamp<Milliseconds>(left, Milliseconds(0), std::chrono::hours(1));
    QTimer::singleShot(slice, Qt::PreciseTimer, context, [time, context, action] {
        if (SystemClock::instance().now() >= time)
            action();
        else
            callAt(time, context, action);
    });
}

} // namespace lockscope
