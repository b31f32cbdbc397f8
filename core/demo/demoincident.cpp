// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/demoincident.h"

#include "demo/democlient.h"

#include <QDateTime>
#include <QRandomGenerator>
#include <QUuid>

#include <array>

namespace lockscope {

namespace {

using namespace std::chrono_literals;

constexpr std::array incidentClients { "transfer-a", "transfer-b", "billing-worker-1", "billing-worker-2",
    "billing-worker-3", "billing-worker-4", "billing-worker-5", "billing-worker-6" };
constexpr size_t hungWorker = 2;
constexpr int abandonedChunks = 12;
constexpr std::chrono::seconds abandonedAge = 2h;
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

/// RESTORE is the only way to give a key an idle time.
constexpr char abandonScript[] = R"(
redis.call('set', KEYS[1], ARGV[1])
redis.call('restore', KEYS[1], 0, redis.call('dump', KEYS[1]), 'REPLACE', 'IDLETIME', ARGV[2]))";

/// A version 1 UUID without hyphens, as redis-py writes it. `process` is the clock sequence and the node.
QByteArray abandonedToken(qint64 atMs, const QByteArray& process)
{
    constexpr quint64 gregorianOffset = 0x01b21dd213814000; // in units of 100 ns
    const quint64 time = quint64(atMs) * 10'000 + gregorianOffset;
    const quint64 fields = time << 32U | (time >> 32U & 0xffffU) << 16U | 0x1000U | (time >> 48U & 0x0fffU);
    return QByteArray::number(fields, 16).rightJustified(16, '0') + process;
}

} // namespace

DemoIncident::DemoIncident(const std::function<QList<Connection*>(const QByteArray&)>& addClient, QObject* parent)
    : QObject(parent)
    , m_transferTokens { deadlockToken(":41"), deadlockToken(":57") }
{
    for (const char* name : incidentClients)
        m_servers.push_back(addClient(name));
    connect(&m_poll, &QTimer::timeout, this, &DemoIncident::stepDeadlock);
}

void DemoIncident::start()
{
    abandonLocks();
    stepDeadlock();
    m_poll.start(deadlockPollInterval);
    const QByteArray key = "lock:billing:run";
    auto* hung = new DemoClient(m_servers[hungWorker], { key, DemoRole::Token::Hex, {}, 9s, 48h, 48h, true }, this);
    const auto startWaiters = [this, key] {
        for (size_t i = hungWorker + 1; i < incidentClients.size(); ++i)
            (new DemoClient(m_servers[i], { key, DemoRole::Token::Hex, {}, 9s, 1s, 6s }, this))->start();
        Q_EMIT staged();
    };
    connect(hung, &DemoClient::answered, this, startWaiters, Qt::SingleShotConnection);
    hung->start();
}

void DemoIncident::abandonLocks()
{
    const qint64 crashMs = QDateTime::currentMSecsSinceEpoch() - Milliseconds(abandonedAge).count();
    const quint64 variant = quint64(2) << 62U;
    const QByteArray process = QByteArray::number(QRandomGenerator::global()->generate64() >> 2U | variant, 16);
    for (Connection* server : std::as_const(m_servers[hungWorker])) {
        for (int chunk = 1; chunk <= abandonedChunks; ++chunk) {
            const QByteArray key = "lock:import:chunk:" + QByteArray::number(chunk);
            server->send({ "EVAL", abandonScript, "1", key, abandonedToken(crashMs - 1000 - chunk, process),
                             QByteArray::number(qint64(abandonedAge.count())) },
                [](const Result<ReplyView>&) {});
        }
    }
}

void DemoIncident::stepDeadlock()
{
    const auto request = [this](size_t account, size_t client) {
        for (Connection* server : std::as_const(m_servers[client])) {
            server->send(
                { "EVAL", deadlockScript, "1", deadlockedAccounts[account], m_transferTokens[qsizetype(client)] },
                [](const Result<ReplyView>&) {});
        }
    };
    if (m_steps++ % pollsPerRenewal == 0) {
        request(0, 0);
        request(1, 1);
    }
    // Each client has its own connection, so the first round must not race the acquisitions.
    if (m_steps > 1) {
        request(1, 0);
        request(0, 1);
    }
}

} // namespace lockscope
