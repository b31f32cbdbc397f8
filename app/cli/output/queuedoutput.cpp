// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/queuedoutput.h"

#include "base/async/singleshot.h"

#include <QFileDevice>

#include <cerrno>
#include <climits>
#include <utility>

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

namespace lockscope::cli {

namespace {

constexpr std::chrono::milliseconds outputRetryInterval { 100 };

int descriptorOf(QIODevice& device)
{
    const auto* file = qobject_cast<QFileDevice*>(&device);
    return file ? file->handle() : -1;
}

/// A writable pipe or socket takes PIPE_BUF bytes at once, but a terminal may take less. Other processes share the
/// terminal's flags, so they are changed only for the duration of the write.
ssize_t writeWithoutWaiting(int descriptor, const QByteArray& bytes)
{
    const int flags = ::isatty(descriptor) == 1 ? ::fcntl(descriptor, F_GETFL) : -1;
    if (flags >= 0)
        ::fcntl(descriptor, F_SETFL, flags | O_NONBLOCK);
    const ssize_t written = ::write(descriptor, bytes.constData(), size_t(std::min<qsizetype>(bytes.size(), PIPE_BUF)));
    const int failure = errno;
    if (flags >= 0)
        ::fcntl(descriptor, F_SETFL, flags);
    errno = failure;
    return written;
}

} // namespace

QueuedOutput::QueuedOutput(QIODevice& device, std::function<void(quint64)> onDropped)
    : m_device(device)
    , m_descriptor(descriptorOf(device))
    , m_onDropped(std::move(onDropped))
{
    setUpSingleShot(m_retry, this, [this] { flush(0); });
}

void QueuedOutput::write(const QByteArray& message)
{
    if (m_descriptor < 0) {
        m_device.write(message);
    } else if (m_bytes >= mostBytes) {
        ++m_dropped;
    } else if (m_error == 0 && !message.isEmpty()) {
        m_messages.push_back(message);
        m_bytes += message.size();
        flush(0);
    }
}

void QueuedOutput::flush(int patienceMs)
{
    while (!m_messages.empty()) {
        pollfd wanted { m_descriptor, POLLOUT, 0 };
        if (::poll(&wanted, 1, patienceMs) <= 0)
            return m_retry.start(outputRetryInterval);
        const ssize_t written = writeWithoutWaiting(m_descriptor, m_messages.front());
        if (written < 0 && errno != EINTR && errno != EAGAIN) {
            m_error = errno;
            m_messages.clear();
            m_bytes = 0;
            return;
        }
        if (written <= 0)
            return m_retry.start(outputRetryInterval);
        m_bytes -= written;
        if (m_messages.front().remove(0, written).isEmpty())
            m_messages.pop_front();
    }
    if (m_dropped > 0)
        m_onDropped(std::exchange(m_dropped, 0));
}

void QueuedOutput::finish(std::chrono::milliseconds patience)
{
    flush(int(patience.count()));
    m_retry.stop();
    m_bytes = 0;
    if (const quint64 lost = std::exchange(m_dropped, 0) + std::exchange(m_messages, {}).size(); lost > 0)
        m_onDropped(lost);
}

} // namespace lockscope::cli
