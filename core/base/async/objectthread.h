// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/taskqueue.h"
#include "base/error.h"

#include <QThread>

#include <mutex>
#include <optional>

namespace lockscope {

/// What ObjectThread has of its object's kind; signals need a class that is no template. They leave the thread without
/// arguments: what they speak of waits until it is taken.
class TaskThread : public QThread {
    Q_OBJECT
public:
    TaskThread();
    ~TaskThread() override; ///< ended, or never started

    /// Waits for the end of run() and destroys what is still posted; not from the thread itself.
    void join();
    /// The failure that `failureNoted` announced: of several the first. Any thread.
    [[nodiscard]] std::optional<Error> takeFailure();

Q_SIGNALS:
    void failureNoted();
    void tasksWaiting(); ///< internal: wakes the thread

protected:
    /// Makes the object, and leads it by ObjectThread::lead(). In the thread.
    virtual void live() = 0;
    void run() final;
    void push(TaskQueue::Task task);
    /// Runs what is posted until quit(), as long as `object` lives.
    void runTasks(QObject& object);
    void noteFailure(const Error& error); ///< in the thread

    std::mutex m_mutex; ///< of all that the thread leaves for others to take

private:
    TaskQueue m_tasks;
    std::optional<Error> m_failure; // under m_mutex
};

/// The thread in which one Object is made, lives and dies. Others reach it by tasks alone.
template <typename Object> class ObjectThread : public TaskThread {
public:
    /// Runs `task` in the thread, also if that starts later; if it has ended, never. Any thread.
    void post(UniqueFunction<void(Object&)> task)
    {
        push([this, task = std::move(task)]() mutable { task(*m_object); });
    }

protected:
    void lead(Object& object)
    {
        m_object = &object;
        runTasks(object);
    }

private:
    Object* m_object = nullptr; // used in the thread only
};

} // namespace lockscope
