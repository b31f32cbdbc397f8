// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/platform/linuxcalls.h"

#include <chrono>
#include <ctime>

namespace lockscope {

/// Monotonic time that includes system sleep. POSIX does not say whether the fallback includes it. Any thread.
[[nodiscard]] inline std::chrono::nanoseconds timeSinceBoot()
{
    timespec time {};
#if LOCKSCOPE_LINUX_CALLS
    ::clock_gettime(CLOCK_BOOTTIME, &time);
#else
    ::clock_gettime(CLOCK_MONOTONIC, &time);
#endif
    return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

} // namespace lockscope
