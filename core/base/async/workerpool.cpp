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

/// Neither is Qt's global pool: painting hands large fills to that pool, and would wait there behind a sort.
/// Background work has its own threads, because a thread cannot raise its priority again.
QThreadPool& threadPoolFor(Haste haste)
{
    static auto* const pools = [] {
        // The work must end before the application removes its translations.
        qAddPostRoutine([] {
            threadPoolFor(Haste::Awaited).waitForDone();
            threadPoolFor(Haste::Background).waitForDone();
        });
        return new std::array<QThreadPool, 2>;
    }();
    return (*pools)[size_t(haste)];
}

} // namespace

void runInPool(UniqueFunction<void()> work, Haste haste)
{
    workList(haste).push(std::move(work));
    threadPoolFor(haste).start([haste] {
        if (haste == Haste::Background)
            lowerThreadPriority();
        workList(haste).pop()();
    });
}

void blockOutsidePool(UniqueFunction<void()> wait)
{
    QThreadPool& pool = threadPoolFor(Haste::Awaited);
    pool.releaseThread();
    wait();
    pool.reserveThread();
}

} // namespace lockscope
