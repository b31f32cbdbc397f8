// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTimer>

#include <chrono>
#include <utility>

namespace lockscope {

/// Makes `timer` call `handler` once after each start, in the thread of `context` and only while `context` exists.
/// `handler` is a member function of `context` or a function object. The timer is not started.
template <typename Context, typename Handler> void setUpSingleShot(QTimer& timer, Context* context, Handler handler)
{
    timer.setSingleShot(true);
    QObject::connect(&timer, &QTimer::timeout, context, std::move(handler));
}

/// Also sets the `delay` that QTimer::start() uses when it is called without one.
template <typename Context, typename Handler>
void setUpSingleShot(QTimer& timer, std::chrono::milliseconds delay, Context* context, Handler handler)
{
    timer.setInterval(delay);
    setUpSingleShot(timer, context, std::move(handler));
}

} // namespace lockscope
