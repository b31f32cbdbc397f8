// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/uniquefunction.h"

#include <QThread>

#include <condition_variable>
#include <memory>
#include <mutex>

namespace lockscope {

/// Work that a thread of its own does while somebody does other work first who will need it. Where the system gives no
/// thread, or it comes too late, that one does it. One work at a time; start and end it on one thread.
class WorkAhead {
public:
    WorkAhead() = default;
    ~WorkAhead(); ///< waits for work that has begun; what nobody began is not done
    Q_DISABLE_COPY_MOVE(WorkAhead)

    void start(UniqueFunction<void()> work);
    /// Returns when the work is done.
    void finish();
    /// Waits no longer than that for a thread that has begun it. False: it is not done yet.
    [[nodiscard]] bool finishWithin(Milliseconds limit);

private:
    enum class Stage : quint8 { Free, Offered, Begun, Ending };

    void serve();
    void work(std::unique_lock<std::mutex>& lock);

    std::mutex m_mutex;
    std::condition_variable m_changed;
    Stage m_stage = Stage::Free;
    UniqueFunction<void()> m_offered;
    std::unique_ptr<QThread> m_thread; // made for the first work; it may not run
};

} // namespace lockscope
