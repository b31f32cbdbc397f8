// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/objectthread.h"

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
