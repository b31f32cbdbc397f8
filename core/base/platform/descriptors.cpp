// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/descriptors.h"

#include "base/platform/linuxcalls.h"

#include <algorithm>
#include <climits>

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

namespace lockscope {

#if LOCKSCOPE_LINUX_CALLS

int openStreamSocket(int family) { return ::socket(family, SOCK_STREAM | SOCK_CLOEXEC, 0); }

std::optional<DescriptorPair> openSocketPair()
{
    DescriptorPair ends {};
    if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
        return {};
    return ends;
}

std::optional<DescriptorPair> openNonBlockingPipe()
{
    DescriptorPair ends {};
    if (::pipe2(ends.data(), O_CLOEXEC | O_NONBLOCK) != 0)
        return {};
    return ends;
}

#else // A child that another thread starts between the two calls inherits the descriptor.

int openStreamSocket(int family)
{
    const int descriptor = ::socket(family, SOCK_STREAM, 0);
    if (descriptor >= 0)
        ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    return descriptor;
}

std::optional<DescriptorPair> openSocketPair()
{
    DescriptorPair ends {};
    if (::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0)
        return {};
    for (const int end : ends)
        ::fcntl(end, F_SETFD, FD_CLOEXEC);
    return ends;
}

std::optional<DescriptorPair> openNonBlockingPipe()
{
    DescriptorPair ends {};
    if (::pipe(ends.data()) != 0)
        return {};
    for (const int end : ends) {
        ::fcntl(end, F_SETFD, FD_CLOEXEC);
        ::fcntl(end, F_SETFL, O_NONBLOCK);
    }
    return ends;
}

#endif

std::ptrdiff_t writeWhatFits(int descriptor, const char* bytes, std::size_t size)
{
#if LOCKSCOPE_LINUX_CALLS && defined(RWF_NOWAIT) // glibc 2.27; pipes support it from Linux 6.4
    const iovec all { const_cast<char*>(bytes), size };
    if (const ssize_t written = ::pwritev2(descriptor, &all, 1, -1, RWF_NOWAIT); written > 0)
        return written;
#endif
    return ::write(descriptor, bytes, std::min<std::size_t>(size, PIPE_BUF));
}

} // namespace lockscope
