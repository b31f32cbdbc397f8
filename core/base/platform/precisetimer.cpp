// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/precisetimer.h"

#include "base/platform/bootclock.h"

#include <algorithm>

#include <unistd.h>
#if LOCKSCOPE_LINUX_CALLS
#include <sys/timerfd.h>
#endif

namespace lockscope {

PreciseTimer::PreciseTimer(std::function<void()> handler)
    : m_handler(std::move(handler))
{
    m_fallback.setSingleShot(true);
    m_fallback.setTimerType(Qt::PreciseTimer);
    QObject::connect(&m_fallback, &QTimer::timeout, &m_fallback, m_handler);
#if LOCKSCOPE_LINUX_CALLS
    m_descriptor = ::timerfd_create(CLOCK_BOOTTIME, TFD_NONBLOCK | TFD_CLOEXEC);
#endif
    if (m_descriptor < 0)
        return;
    m_notifier = std::make_unique<QSocketNotifier>(m_descriptor, QSocketNotifier::Read);
    QObject::connect(m_notifier.get(), &QSocketNotifier::activated, m_notifier.get(), [this] {
        // The read fails if the timer was stopped or restarted after the event loop polled the descriptor.
        quint64 expirations = 0;
        if (::read(m_descriptor, &expirations, sizeof expirations) > 0)
            m_handler();
    });
}

PreciseTimer::~PreciseTimer()
{
    m_notifier.reset();
    if (m_descriptor >= 0)
        ::close(m_descriptor);
}

void PreciseTimer::startAt(std::chrono::nanoseconds due)
{
    using namespace std::chrono_literals;
    if (m_descriptor >= 0)
        setDescriptor(std::max(due, 1ns));
    else
        m_fallback.start(std::max(std::chrono::ceil<std::chrono::milliseconds>(due - timeSinceBoot()), 0ms));
}

void PreciseTimer::stop()
{
    if (m_descriptor >= 0)
        setDescriptor({});
    else
        m_fallback.stop();
}

void PreciseTimer::setDescriptor([[maybe_unused]] std::chrono::nanoseconds due) const
{
#if LOCKSCOPE_LINUX_CALLS
    constexpr std::chrono::seconds oneSecond(1);
    itimerspec setting {};
    setting.it_value.tv_sec = due / oneSecond;
    setting.it_value.tv_nsec = (due % oneSecond).count();
    ::timerfd_settime(m_descriptor, TFD_TIMER_ABSTIME, &setting, nullptr);
#endif
}

} // namespace lockscope
