// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/thisprocess.h"

#include "base/platform/linuxcalls.h"

#include <fcntl.h>
#include <unistd.h>

#if !LOCKSCOPE_LINUX_CALLS
extern "C" char** environ; // POSIX requires no header to declare it
#endif

namespace lockscope {

std::vector<QByteArray> environmentEntries()
{
    std::vector<QByteArray> entries;
    for (char** entry = ::environ; entry && *entry; ++entry)
        entries.emplace_back(*entry);
    return entries;
}

bool isForegroundOfTerminal()
{
    const int terminal = ::open("/dev/tty", O_RDWR | O_CLOEXEC | O_NOCTTY);
    if (terminal < 0)
        return false;
    const bool isForeground = ::tcgetpgrp(terminal) == ::getpgrp();
    ::close(terminal);
    return isForeground;
}

bool isSentByKernel(const siginfo_t& info)
{
#if LOCKSCOPE_LINUX_CALLS
    return info.si_code > 0;
#else
    return info.si_pid == 0;
#endif
}

} // namespace lockscope
