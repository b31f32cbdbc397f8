// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "base/uniquefunction.h"

#include <optional>

#include <pthread.h>

namespace lockscope {

/// A thread without an event loop. Unlike std::thread, which would abort a program without exceptions, it reports when
/// the system refuses to start it. Start and join it on one thread.
class PlainThread {
public:
    PlainThread() = default;
    ~PlainThread() { join(); }
    Q_DISABLE_COPY_MOVE(PlainThread)

    /// Call once. Errors: threadStartError().
    [[nodiscard]] Status start(UniqueFunction<void()> work);
    [[nodiscard]] bool isStarted() const { return m_thread.has_value(); } ///< and not yet joined
    void join();

private:
    UniqueFunction<void()> m_work;
    std::optional<pthread_t> m_thread;
};

/// The error for a thread that could not be started.
[[nodiscard]] Error threadStartError();

} // namespace lockscope
