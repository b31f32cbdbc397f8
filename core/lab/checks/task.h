// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <coroutine>
#include <exception>
#include <optional>
#include <utility>

namespace lockscope {

template <typename T> class TaskResult {
public:
    void return_value(T value) { m_value = std::move(value); }
    T take() { return std::move(*m_value); }

private:
    std::optional<T> m_value;
};

template <> class TaskResult<void> {
public:
    void return_void() { }
    void take() { }
};

/// A coroutine that starts when it is awaited, so that a schedule reads as a sequence of steps without blocking its
/// thread. Destroying a suspended task destroys the tasks that it awaits. One thread.
template <typename T = void> class [[nodiscard]] Task {
public:
    struct promise_type;
    using Handle = std::coroutine_handle<promise_type>;

    struct ResumeCaller : std::suspend_always {
        std::coroutine_handle<> await_suspend(Handle finished) noexcept { return finished.promise().caller; }
    };
    struct promise_type : TaskResult<T> {
        std::coroutine_handle<> caller = std::noop_coroutine();

        Task get_return_object() { return Task(Handle::from_promise(*this)); }
        std::suspend_always initial_suspend() { return {}; }
        ResumeCaller final_suspend() noexcept { return {}; }
        void unhandled_exception() { std::terminate(); }
    };

    Task(Task&& other) noexcept
        : m_handle(std::exchange(other.m_handle, {}))
    {
    }
    Task& operator=(Task&&) = delete;
    ~Task()
    {
        if (m_handle)
            m_handle.destroy();
    }

    /// Runs a task that nobody awaits, up to its first suspension.
    void start() { m_handle.resume(); }

    bool await_ready() const { return false; }
    std::coroutine_handle<> await_suspend(std::coroutine_handle<> caller)
    {
        m_handle.promise().caller = caller;
        return m_handle;
    }
    T await_resume() { return m_handle.promise().take(); }

private:
    explicit Task(Handle handle)
        : m_handle(handle)
    {
    }

    Handle m_handle;
};

} // namespace lockscope
