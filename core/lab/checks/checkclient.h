// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/adapters/adapterprotocol.h"
#include "lab/checks/stepproxy.h"

namespace lockscope {

/// How a built-in strategy holds the lock; adapters know only exclusive locks.
struct LockSharing {
    SectionMode mode = SectionMode::Exclusive;
    int permits = 1;
};

/// One client of the checks, behind its own proxy: an adapter process or a built-in strategy. One thread; must not be
/// deleted from within its own handlers.
class CheckClient : public QObject {
public:
    using ReplyHandler = UniqueFunction<void(const AdapterReply&)>;

    /// `setup` names the real servers.
    explicit CheckClient(AdapterSetup setup);

    /// Afterwards either greeting() or failure() gets a value.
    void start();
    /// `handler` is called at most once, and never after a failure or kill().
    virtual void request(const AdapterRequest& request, LockSharing sharing, ReplyHandler handler) = 0;
    /// Only a process can be paused or killed. A built-in strategy is stopped by its proxy alone.
    virtual void setPaused(bool /*isPaused*/) { }
    virtual void kill() { }
    [[nodiscard]] virtual bool isBuiltIn() const { return false; }

    /// `observer` is called after any reply, failure or traffic, and must not call back into the client.
    void observe(std::function<void()> observer) { m_observer = std::move(observer); }
    [[nodiscard]] StepProxy& proxy() { return m_proxy; }
    [[nodiscard]] Milliseconds ttl() const { return m_setup.ttl; }
    /// The reply to `init`.
    [[nodiscard]] const std::optional<AdapterReply>& greeting() const { return m_greeting; }
    [[nodiscard]] const std::optional<Error>& failure() const { return m_failure; }

protected:
    /// `setup` names the proxy's ports.
    virtual void launch(const AdapterSetup& setup) = 0;
    void noteReady(const AdapterReply& greeting);
    void noteFailure(const Error& error);

private:
    void notify() const;

    const AdapterSetup m_setup;
    std::function<void()> m_observer;
    StepProxy m_proxy;
    std::optional<AdapterReply> m_greeting;
    std::optional<Error> m_failure;
};

/// `timeout` limits each reply, not counting the time for which the proxy withholds traffic or the request may wait.
[[nodiscard]] std::unique_ptr<CheckClient> makeAdapterClient(
    const AdapterSetup& setup, const QStringList& command, Milliseconds timeout);

} // namespace lockscope
