// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/childoutput.h"

#include "base/platform/childprocess.h"
#include "base/platform/descriptors.h"

#include <array>
#include <cstdlib>
#include <mutex>

#include <fcntl.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

namespace lockscope {

namespace {

constexpr qsizetype childOutputPerRead = qsizetype(128) * 1024;

int openTerminalPeer(int master)
{
    // ptsname_r is not portable.
    static std::mutex nameMutex;
    const std::scoped_lock lock(nameMutex);
    const char* const name = ::ptsname(master); // NOLINT(concurrency-mt-unsafe)
    return name ? ::open(name, O_WRONLY | O_NOCTTY | O_CLOEXEC) : -1;
}

std::optional<DescriptorPair> openOutputTerminal()
{
    const int master = ::open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC);
    if (master < 0)
        return {};
    const int peer = ::grantpt(master) == 0 && ::unlockpt(master) == 0 ? openTerminalPeer(master) : -1;
    if (peer < 0) {
        ::close(master);
        return {};
    }

    // Some loggers wrap their lines at the terminal's width.
    const winsize size { 50, 250, 0, 0 };
    ::ioctl(peer, TIOCSWINSZ, &size);
    return DescriptorPair { master, peer };
}

} // namespace

ChildOutput::ChildOutput(ChildProcess& child, Kind kind, const std::function<void()>& onReadable)
{
    std::optional<DescriptorPair> ends = kind == Kind::Terminal ? openOutputTerminal() : std::nullopt;
    if (!ends)
        ends = openNonBlockingPipe();
    if (!ends)
        return;
    m_readEnd = ends->front();
    m_writeEnd = ends->back();
    ::fcntl(m_readEnd, F_SETFL, O_NONBLOCK);
    ::fcntl(m_writeEnd, F_SETFL, 0);
    child.setOutputStreams(m_writeEnd);

    QObject::connect(&m_notifier, &QSocketNotifier::activated, &m_notifier, [onReadable] { onReadable(); });
    m_notifier.setSocket(m_readEnd);
    m_notifier.setEnabled(true);
}

ChildOutput::~ChildOutput()
{
    if (!isOpen())
        return;
    m_notifier.setEnabled(false);
    ::close(m_readEnd);
    ::close(m_writeEnd);
}

QByteArray ChildOutput::read() const
{
    QByteArray bytes;
    std::array<char, 4096> part {};
    while (bytes.size() < childOutputPerRead) {
        const ssize_t size = ::read(m_readEnd, part.data(), part.size());
        if (size <= 0)
            break;
        bytes.append(part.data(), size);
    }
    return bytes;
}

} // namespace lockscope
