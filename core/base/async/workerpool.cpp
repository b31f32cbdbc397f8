// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/workerpool.h"

#include "base/platform/tuning.h"

#include <QCoreApplication>
#include <QThreadPool>

#include <array>
#include <deque>
#include <mutex>
#include <utility>

namespace lockscope {

namespace {

using Work = UniqueFunction<void()>;

class WorkList {
public:
    void push(Work work)
    {
        const std::lock_guard guard(m_mutex);
        m_works.push_back(std::move(work));
    }
    [[nodiscard]] Work pop()
    {
        const std::lock_guard guard(m_mutex);
        Work first = std::move(m_works.front());
        m_works.pop_front();
        return first;
    }

private:
    std::mutex m_mutex;
    std::deque<Work> m_works;
};

// Never destroyed: a thread of the pool may outlive static objects.
WorkList& workList(Haste haste)
{
    static auto* const lists = new std::array<WorkList, 2>;
    return (*lists)[size_t(haste)];
}

/// A thread that has given way once may not take its place back: those threads are a pool of their own.
QThreadPool& backgroundPool()
{
    static auto* const pool = [] {
        // The application waits for Qt's own pool before its translations go; this one has to be waited for here.
        qAddPostRoutine([] { backgroundPool().waitForDone(); });
        return new QThreadPool;
    }();
    return *pool;
}

} // namespace

void runInPool(UniqueFunction<void()> work, Haste haste)
{
    workList(haste).push(std::move(work));
    if (haste == Haste::Awaited)
        return QThreadPool::globalInstance()->start([] { workList(Haste::Awaited).pop()(); });
    backgroundPool().start([] {
        lowerThreadPriority();
        workList(Haste::Background).pop()();
    });
}

} // namespace lockscope
