// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/plainthread.h"

#include <QCoreApplication>

namespace lockscope {

Status PlainThread::start(UniqueFunction<void()> work)
{
    m_work = std::move(work);
    const auto run = [](void* self) -> void* {
        static_cast<PlainThread*>(self)->m_work();
        return nullptr;
    };
    pthread_t thread {};
    if (::pthread_create(&thread, nullptr, run, this) != 0)
        return fail(threadStartError());
    m_thread = thread;
    return {};
}

void PlainThread::join()
{
    if (const std::optional<pthread_t> thread = std::exchange(m_thread, std::nullopt))
        ::pthread_join(*thread, nullptr);
}

Error threadStartError()
{
    return makeError(ErrorKind::NotSupported,
        QCoreApplication::translate("lockscope::PlainThread",
            "cannot start a thread. Raise the process limit (ulimit -u, TasksMax) or the memory limit (ulimit -v)"));
}

} // namespace lockscope
