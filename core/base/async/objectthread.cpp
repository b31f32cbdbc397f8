// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/objectthread.h"

// The threads of Lockscope, and what crosses them:
// - Main: the widgets or the CLI command, the table and the Deployment facade, with its signals deltaReady and failed.
// - Engine, one per deployment: sockets, the watch and operations. Posted values go in; deltas and futures come out.
// - Recorder: writes the recording five times a second. Deltas go in; its status is under a mutex.
// - Problem log, at most one per deployment: finds problems and saves incidents. Deltas go in; reports come out.
// - Decompressor: reads ahead in a long recording segment. Its bytes are under a mutex.
// - Audit, at most one per deployment: writes the audit log, and waits for the disk. Results are posted back.
// - Stress director and workers: servers, faults and the report; virtual clients. StressRun reaches them through a
//   shared value box and posted tasks.
// - Worker pool: sorting, filtering, grouping, audit queries and DNS. Row slices are under a mutex.
// - Work-ahead helper: half of a long JSON output or history query. The caller waits for the work, or performs it.
// - Alerts, one per tab, at low priority: the tab's AlertKeeper. Deltas go in; copies of the alerts come out.
//
// The engine, alert, director and worker threads each use an ObjectThread.

namespace lockscope {

TaskThread::TaskThread() = default;
TaskThread::~TaskThread() = default;

void TaskThread::join()
{
    wait();
    // QThread's own waiting is invisible to the thread sanitizer: this pairs with the end of run().
    const std::lock_guard guard(m_mutex);
    const std::vector<TaskQueue::Task> dropped = m_tasks.take();
}

void TaskThread::run()
{
    live();
    const std::lock_guard guard(m_mutex);
}

void TaskThread::push(TaskQueue::Task task)
{
    if (m_tasks.push(std::move(task)))
        Q_EMIT tasksWaiting();
}

void TaskThread::runTasks(QObject& object)
{
    const auto run = [this] {
        for (TaskQueue::Task& task : m_tasks.take())
            task();
    };
    connect(this, &TaskThread::tasksWaiting, &object, run, Qt::QueuedConnection);
    QMetaObject::invokeMethod(&object, run, Qt::QueuedConnection); // those that came before anybody could be woken
    exec();
}

std::optional<Error> TaskThread::takeFailure()
{
    const std::lock_guard guard(m_mutex);
    return std::exchange(m_failure, std::nullopt);
}

void TaskThread::noteFailure(const Error& error)
{
    {
        const std::lock_guard guard(m_mutex);
        if (!m_failure)
            m_failure = error;
    }
    Q_EMIT failureNoted();
}

} // namespace lockscope

#include "moc_objectthread.cpp"
