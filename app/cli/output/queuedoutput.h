// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QIODevice>
#include <QTimer>

#include <deque>
#include <functional>

namespace lockscope::cli {

/// Writes messages to a stream without ever waiting for its reader, such as a paused terminal or a full pipe. Messages
/// are queued up to a limit; further messages are dropped whole, and counted. Main thread.
class QueuedOutput final : public QObject {
public:
    static constexpr qsizetype mostBytes = 4 << 20;

    /// `device` outlives this object. `onDropped` gets the number of dropped messages once the stream moves again.
    QueuedOutput(QIODevice& device, std::function<void(quint64)> onDropped);

    void write(const QByteArray& message);
    /// Blocks until the queue is empty or the reader has read nothing for `patience`. Drops the rest.
    void finish(std::chrono::milliseconds patience);
    /// The errno of a failed write, after which nothing more is written; otherwise 0.
    [[nodiscard]] int error() const { return m_error; }

private:
    void flush(int patienceMs);

    QIODevice& m_device;
    const int m_descriptor; // -1: the device is a buffer
    const std::function<void(quint64)> m_onDropped;
    std::deque<QByteArray> m_messages;
    qsizetype m_bytes = 0;
    quint64 m_dropped = 0;
    int m_error = 0;
    QTimer m_retry;
};

} // namespace lockscope::cli
