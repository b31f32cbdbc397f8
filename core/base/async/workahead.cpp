// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/workahead.h"

#include <utility>

namespace lockscope {

WorkAhead::~WorkAhead()
{
    {
        std::unique_lock lock(m_mutex);
        m_changed.wait(lock, [this] { return m_stage != Stage::Begun; });
        m_stage = Stage::Ending;
    }
    m_changed.notify_all();
    if (m_thread)
        m_thread->wait();
}

void WorkAhead::start(UniqueFunction<void()> work)
{
    {
        const std::lock_guard lock(m_mutex);
        m_offered = std::move(work);
        m_stage = Stage::Offered;
    }
    if (m_thread)
        return m_changed.notify_all();
    m_thread.reset(QThread::create([this] { serve(); }));
    m_thread->start();
}

void WorkAhead::serve()
{
    std::unique_lock lock(m_mutex);
    while (m_stage != Stage::Ending) {
        work(lock);
        m_changed.wait(lock, [this] { return m_stage == Stage::Offered || m_stage == Stage::Ending; });
    }
}

/// Does what is offered, if nobody has begun it.
void WorkAhead::work(std::unique_lock<std::mutex>& lock)
{
    if (m_stage != Stage::Offered)
        return;
    m_stage = Stage::Begun;
    UniqueFunction<void()> taken = std::exchange(m_offered, {});
    lock.unlock();
    taken();
    lock.lock();
    m_stage = Stage::Free;
    m_changed.notify_all();
}

void WorkAhead::finish()
{
    while (!finishWithin(Milliseconds(60'000))) { }
}

bool WorkAhead::finishWithin(Milliseconds limit)
{
    std::unique_lock lock(m_mutex);
    work(lock);
    return m_changed.wait_for(lock, limit, [this] { return m_stage == Stage::Free; });
}

} // namespace lockscope
