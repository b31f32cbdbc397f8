// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/suspension.h"

#include <QSemaphore>
#include <QSet>
#include <QThread>

#include <csignal>
#include <mutex>

namespace lockscope {

namespace {

/// The shell shows no prompt until the process has stopped.
constexpr int suspensionPatienceMs = 5000;

struct SuspensionHooks {
    std::mutex mutex;
    QSet<SuspensionHook*> all;
    bool isSuspended = false;
};

SuspensionHooks& suspensionHooks()
{
    static SuspensionHooks hooks;
    return hooks;
}

} // namespace

SuspensionHook::SuspensionHook(QObject& context, std::function<void(bool)> handler)
    : m_context(context)
    , m_handler(std::move(handler))
{
    const std::scoped_lock lock(suspensionHooks().mutex);
    suspensionHooks().all.insert(this);
    // An owner may react to the suspension by making a new participant.
    if (suspensionHooks().isSuspended)
        QMetaObject::invokeMethod(
            &m_context, [this] { m_handler(true); }, Qt::QueuedConnection);
}

SuspensionHook::~SuspensionHook()
{
    const std::scoped_lock lock(suspensionHooks().mutex);
    suspensionHooks().all.remove(this);
}

/// Each call keeps `ticket` until it has run, or until its context is destroyed.
void SuspensionHook::tellAll(bool isSuspended, const std::shared_ptr<void>& ticket)
{
    const std::scoped_lock lock(suspensionHooks().mutex);
    suspensionHooks().isSuspended = isSuspended;
    for (SuspensionHook* hook : std::as_const(suspensionHooks().all)) {
        if (hook->m_context.thread() == QThread::currentThread())
            continue;
        QMetaObject::invokeMethod(
            &hook->m_context, [hook, isSuspended, ticket] { hook->m_handler(isSuspended); }, Qt::QueuedConnection);
    }
}

void suspendProcess()
{
    const auto prepared = std::make_shared<QSemaphore>();
    SuspensionHook::tellAll(true, std::shared_ptr<void>(nullptr, [prepared](void*) { prepared->release(); }));
    prepared->tryAcquire(1, suspensionPatienceMs);

    ::raise(SIGSTOP);
    SuspensionHook::tellAll(false, {});
}

} // namespace lockscope
