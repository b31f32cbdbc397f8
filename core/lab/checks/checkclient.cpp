// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/checkclient.h"

#include "lab/adapters/adapterprocess.h"

namespace lockscope {

namespace {

class AdapterCheckClient final : public CheckClient {
public:
    AdapterCheckClient(const AdapterSetup& setup, QStringList command, Milliseconds timeout)
        : CheckClient(setup)
        , m_command(std::move(command))
        , m_timeout(timeout)
    {
    }

    void request(const AdapterRequest& request, LockSharing /*sharing*/, ReplyHandler handler) override
    {
        m_wait = request.wait;
        m_process->request(request, std::move(handler));
    }
    void setPaused(bool isPaused) override { m_process->setPaused(isPaused); }
    void kill() override { m_process->kill(); }

private:
    void launch(const AdapterSetup& setup) override
    {
        AdapterProcess::Hooks hooks;
        hooks.onFailure = [this](const Error& error) { noteFailure(error); };
        hooks.replyLimit
            = [this] { return proxy().isWithholding() ? std::nullopt : std::optional(m_timeout + m_wait); };

        m_process = std::make_unique<AdapterProcess>(setup, std::move(hooks));
        m_process->start(m_command, [this](const AdapterReply& reply) { noteReady(reply); });
    }

    const QStringList m_command;
    const Milliseconds m_timeout;
    Milliseconds m_wait { 0 };
    std::unique_ptr<AdapterProcess> m_process;
};

} // namespace

CheckClient::CheckClient(AdapterSetup setup)
    : m_setup(std::move(setup))
    , m_proxy(m_setup.servers, [this] { notify(); })
{
}

void CheckClient::start()
{
    if (const Status listening = m_proxy.listen(); !listening)
        return noteFailure(listening.error());

    AdapterSetup proxied = m_setup;
    proxied.servers = m_proxy.doors();
    launch(proxied);
}

void CheckClient::noteReady(const AdapterReply& greeting)
{
    m_greeting = greeting;
    notify();
}

void CheckClient::noteFailure(const Error& error)
{
    m_failure = error;
    notify();
}

void CheckClient::notify() const
{
    if (m_observer)
        m_observer();
}

std::unique_ptr<CheckClient> makeAdapterClient(
    const AdapterSetup& setup, const QStringList& command, Milliseconds timeout)
{
    return std::make_unique<AdapterCheckClient>(setup, command, timeout);
}

} // namespace lockscope
