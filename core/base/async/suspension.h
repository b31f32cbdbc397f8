// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <functional>
#include <memory>

// Stops the process for job control (Ctrl+Z) without leaving a server to buffer messages for it.

namespace lockscope {

/// Takes part in suspendProcess() for as long as it exists. Lives in the thread of `context`, and dies with it.
class SuspensionHook {
public:
    /// `handler` is called in that thread: with true before the process stops, and with false after it has continued.
    SuspensionHook(QObject& context, std::function<void(bool isSuspended)> handler);
    ~SuspensionHook();
    Q_DISABLE_COPY_MOVE(SuspensionHook)

private:
    friend void suspendProcess();
    static void tellAll(bool isSuspended, const std::shared_ptr<void>& ticket);

    QObject& m_context;
    const std::function<void(bool)> m_handler;
};

/// Has every hook prepare, stops the process, and returns once it has been continued. Blocks meanwhile, so hooks
/// in the calling thread are not called. A thread that does not respond is waited for some seconds. Main thread.
void suspendProcess();

} // namespace lockscope
