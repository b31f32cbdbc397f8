// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/workerpool.h"

#include <functional>
#include <optional>

namespace lockscope {

/// Does one job at a time in a worker. Of those that are wanted meanwhile only the newest is done, so that a pointer
/// that is dragged about never has to wait for where it was. GUI thread.
template <typename Job> class NewestJob {
public:
    /// `work` runs in the worker, `done` in the guard's thread. The guard owns this.
    NewestJob(QObject* guard, void (*work)(Job&), std::function<void(Job)> done)
        : m_guard(guard)
        , m_work(work)
        , m_done(std::move(done))
    {
    }
    Q_DISABLE_COPY_MOVE(NewestJob)

    void start(Job job)
    {
        m_next = std::move(job);
        if (!m_isBusy)
            begin();
    }
    /// Nothing that was started before will be done, or told.
    void forget()
    {
        m_next.reset();
        m_isForgotten = m_isBusy;
    }

private:
    void begin()
    {
        m_isBusy = true;
        m_isForgotten = false;
        Job job = std::move(*m_next);
        m_next.reset();
        runInPool<Job>(m_guard, std::move(job), m_work, [this](Job finished) {
            m_isBusy = false;
            const bool isWanted = !m_isForgotten;
            if (m_next)
                begin();
            if (isWanted)
                m_done(std::move(finished));
        });
    }

    QObject* m_guard;
    void (*m_work)(Job&);
    std::function<void(Job)> m_done;
    std::optional<Job> m_next;
    bool m_isBusy = false;
    bool m_isForgotten = false;
};

} // namespace lockscope
