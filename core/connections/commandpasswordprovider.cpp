// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/commandpasswordprovider.h"

#include "base/async/objectthread.h"
#include "base/logging.h"
#include "redis/link/passwordprovider.h"

#include <QTimer>

#include <functional>
#include <mutex>

namespace lockscope {

namespace {

/// The command gets its own event loop: the thread of the connection that asked for it may end before it does.
class PasswordCommandThread final : public ObjectThread<QObject> {
protected:
    void live() override
    {
        QObject owner;
        lead(owner);
    }
};

class CommandPasswordProvider final : public PasswordProvider {
public:
    CommandPasswordProvider(QStringList command, const Secret& initial, Milliseconds refresh, Milliseconds timeout)
        : PasswordProvider(initial, refresh)
        , m_command(std::move(command))
        , m_timeout(timeout)
    {
    }
    ~CommandPasswordProvider() override
    {
        m_thread.quit();
        m_thread.join();
    }
    Q_DISABLE_COPY_MOVE(CommandPasswordProvider)

    [[nodiscard]] const QStringList& command() const { return m_command; }

protected:
    void startFetch(Milliseconds delay) override
    {
        std::call_once(m_started, [this] { m_thread.start(); });
        m_thread.post([this, delay](QObject& owner) {
            QTimer::singleShot(delay, &owner, [this, parent = &owner] { runCommand(parent); });
        });
    }

private:
    void runCommand(QObject* parent)
    {
        startPasswordCommand(m_command, m_timeout, parent, [this](const Result<Secret>& password) {
            // One warning per outage: the command is retried for as long as it fails.
            if (!password && !state().failure)
                qCWarning(logRedis).noquote() << password.error().detail;
            finishFetch(password);
        });
    }

    const QStringList m_command;
    const Milliseconds m_timeout;
    std::once_flag m_started;
    PasswordCommandThread m_thread;
};

} // namespace

std::shared_ptr<PasswordProvider> makeCommandPasswordProvider(
    const QStringList& command, const Secret& initial, Milliseconds refreshInterval, Milliseconds timeout)
{
    return std::make_shared<CommandPasswordProvider>(command, initial, refreshInterval, timeout);
}

void describePasswordCommand(const PasswordProvider& provider, SavedConnection& connection)
{
    const auto* commandProvider = dynamic_cast<const CommandPasswordProvider*>(&provider);
    if (!commandProvider)
        return;
    connection.passwordSource = PasswordSource::Command;
    connection.passwordCommand = commandProvider->command();
    connection.passwordRefresh = provider.refreshInterval();
}

} // namespace lockscope
