// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/demodeadlock.h"

#include <QUuid>

#include <array>

namespace lockscope {

namespace {

constexpr std::array deadlockedAccounts { "lock:account:alice", "lock:account:bob" };
constexpr Milliseconds deadlockPollInterval { 250 };
constexpr int pollsPerRenewal = 8;

/// Acquires or renews; otherwise returns the TTL.
constexpr char deadlockScript[] = R"(
if redis.call('hexists', KEYS[1], ARGV[1]) == 0 and redis.call('exists', KEYS[1]) == 1 then
    return redis.call('pttl', KEYS[1])
end
redis.call('hset', KEYS[1], ARGV[1], 1)
redis.call('pexpire', KEYS[1], 30000))";

QByteArray deadlockToken(const char* thread) { return QUuid::createUuid().toByteArray(QUuid::WithoutBraces) + thread; }

} // namespace

DemoDeadlock::DemoDeadlock(QList<Connection*> servers, QObject* parent)
    : QObject(parent)
    , m_servers(std::move(servers))
    , m_tokens { deadlockToken(":41"), deadlockToken(":57") }
{
    connect(&m_poll, &QTimer::timeout, this, &DemoDeadlock::step);
}

void DemoDeadlock::start()
{
    step();
    m_poll.start(deadlockPollInterval);
}

void DemoDeadlock::step()
{
    const auto request = [this](size_t account, qsizetype client) {
        for (Connection* server : m_servers) {
            server->send({ "EVAL", deadlockScript, "1", deadlockedAccounts[account], m_tokens[client] },
                [](const Result<ReplyView>&) {});
        }
    };
    if (m_steps++ % pollsPerRenewal == 0) {
        request(0, 0);
        request(1, 1);
    }
    request(1, 0);
    request(0, 1);
}

} // namespace lockscope
