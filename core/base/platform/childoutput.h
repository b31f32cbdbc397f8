// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QSocketNotifier>

#include <functional>

namespace lockscope {

class ChildProcess;

/// Both output streams of a child. Unlike the channels of QProcess, they can be read without returning to the event
/// loop, and after the child has been killed. One thread.
class ChildOutput {
public:
    enum class Kind : quint8 {
        Pipe,
        Terminal, ///< makes most programs flush each line; it is neither their input nor their controlling terminal
    };

    /// Call it before the child is launched. `onReadable` must call read(). If the system has no pseudo-terminal, a
    /// pipe is used.
    ChildOutput(ChildProcess& child, Kind kind, const std::function<void()>& onReadable);
    ~ChildOutput();
    Q_DISABLE_COPY_MOVE(ChildOutput)

    [[nodiscard]] bool isOpen() const { return m_writeEnd >= 0; }
    /// What has been written since the last call, up to 128 KiB. Does not block.
    [[nodiscard]] QByteArray read() const;

private:
    int m_readEnd = -1;
    int m_writeEnd = -1; ///< stays open, because a terminal may discard its output on the last close
    QSocketNotifier m_notifier { QSocketNotifier::Read };
};

} // namespace lockscope
