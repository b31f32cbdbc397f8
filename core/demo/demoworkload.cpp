// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/demoworkload.h"

#include "demo/democlient.h"
#include "demo/demodoublerun.h"
#include "demo/demofamilies.h"
#include "demo/demoincident.h"

#include <QTimer>

namespace lockscope {

namespace {

using Token = DemoRole::Token;
using Roles = std::vector<DemoRole>;

QByteArray numbered(const char* name, int number) { return QByteArray(name) + QByteArray::number(number); }

void addOrders(Roles& roles)
{
    // Held for some seconds with a TTL that suffices: the everyday case.
    for (int i = 0; i < 18; ++i) {
        roles.push_back({ numbered("lock:orders:", 4711 + i), i % 2 ? Token::Uuid : Token::WorkerName,
            numbered("worker-", 1 + i % 9), 15s, 4s, 3s });
    }
}

void addFastOnes(Roles& roles)
{
    for (int i = 0; i < 8; ++i)
        roles.push_back(
            { numbered("lock:stock:sku-", 100 + i), Token::Hex, numbered("stock-", 1 + i), 2s, 250ms, 250ms });
}

void addBusyLock(Roles& roles)
{
    // Its database is slow now and then. The holds stay far below the TTL, so only the activity shows it.
    for (int i = 0; i < 3; ++i) {
        roles.push_back({ .key = "lock:inventory",
            .token = Token::WorkerName,
            .worker = numbered("checkout-", 1 + i),
            .ttl = 5s,
            .hold = 20ms,
            .pause = 200ms,
            .slowHold = 240ms });
    }
}

void addSlowWorker(Roles& roles)
{
    // The tokens name nobody, so only a trace shows which worker makes the others wait.
    for (int i = 1; i <= 3; ++i) {
        const bool isSlow = i == 3;
        roles.push_back({ .key = "lock:wallet",
            .token = Token::Hex,
            .worker = numbered("payments-", i),
            .ttl = 5s,
            .hold = isSlow ? 300ms : 6ms,
            .pause = 400ms,
            .retry = 100ms });
    }
}

void addRenewing(Roles& roles)
{
    for (int i = 0; i < 4; ++i) {
        roles.push_back({ numbered("lock:video:transcode:", 88121 + i), Token::HostAndPid, numbered("encoder-", 1 + i),
            9s, 20s, 6s, true });
    }
    // The second client of this lock is a standby.
    for (int i = 0; i < 2; ++i)
        roles.push_back(
            { "lock:leader:scheduler", Token::HostAndPid, numbered("scheduler-", 1 + i), 15s, 48h, 2s, true });
}

void addContended(Roles& roles)
{
    // Several clients want each of these: the holder changes hands all the time.
    for (int i = 0; i < 6; ++i) {
        roles.push_back({ numbered("lock:warehouse:dock-", 1 + i % 3), Token::WorkerName, numbered("api-", 1 + i), 8s,
            1s, 1500ms });
    }
}

void addLongHeld(Roles& roles)
{
    for (int i = 0; i < 8; ++i)
        roles.push_back({ numbered("lock:tenant:", 31 + i) + ":migration", Token::Uuid, numbered("migrator-", 1 + i),
            10min, 5min, 10s });
}

void addBatches(Roles& roles)
{
    // These work in shifts of different lengths, so that the trends rise and fall for several minutes.
    for (int i = 0; i < 6; ++i) {
        roles.push_back({ .key = numbered("lock:invoice:", 9100 + i),
            .token = Token::Base64,
            .worker = numbered("billing-", 1 + i),
            .ttl = 5s,
            .hold = 400ms,
            .pause = 200ms,
            .shift = 40s + i * 15s,
            .rest = i * 12s });
    }
}

Roles allRoles()
{
    Roles roles;
    addOrders(roles);
    addFastOnes(roles);
    addBusyLock(roles);
    addSlowWorker(roles);
    addRenewing(roles);
    addContended(roles);
    addLongHeld(roles);
    addBatches(roles);
    return roles;
}

void addOrdinaryKeys(Connection& connection)
{
    // What every real server is full of, so that finding the locks means something.
    const auto ignore = [](const Result<ReplyView>&) {};
    for (int i = 0; i < 400; ++i) {
        connection.send({ "SET", numbered("cache:product:", i), QByteArray(200, 'x'), "EX", "86400" }, ignore);
        connection.send({ "HSET", numbered("session:", i), "user", QByteArray::number(i), "theme", "dark" }, ignore);
        connection.send({ "SET", numbered("counter:visits:", i), QByteArray::number(i * 37) }, ignore);
    }
    connection.send({ "RPUSH", "queue:mail", "a", "b", "c" }, ignore);
}

/// Suggested commands reach the demo through its socket, without a password. Redis 6 cannot close a port, so it keeps
/// the password.
void closeDemoPort(Connection& connection)
{
    connection.send({ "CONFIG", "SET", "port", "0" }, [&connection](const Result<ReplyView>& reply) {
        if (reply && reply->kind() == ReplyKind::Status)
            connection.send({ "CONFIG", "SET", "requirepass", "" }, [](const Result<ReplyView>&) {});
    });
}

} // namespace

DemoWorkload::DemoWorkload(const QList<ConnectionSpec>& ports, QObject* parent)
    : QObject(parent)
{
    m_backend = addClient("shop-backend", ports);
    for (const DemoRole& role : allRoles())
        m_clients.push_back(new DemoClient(addClient(role.worker, ports), role, this));
    m_families = new DemoFamilies(*m_backend.first(), this);
    const auto addNamed = [this, &ports](const QByteArray& name) { return addClient(name, ports); };
    m_incident = new DemoIncident(addNamed, this);
    m_doubleRun = new DemoDoubleRun(addNamed, this);
}

QList<Connection*> DemoWorkload::addClient(const QByteArray& name, const QList<ConnectionSpec>& ports)
{
    const auto noteReady = [this] {
        if (++m_ready == m_connections.size())
            begin();
    };
    QList<Connection*> servers;
    for (const ConnectionSpec& port : ports) {
        m_connections.push_back(std::make_unique<Connection>(port, m_gate, ConnectionOptions { .clientName = name }));
        servers += m_connections.back().get();
        connect(servers.constLast(), &Connection::ready, this, noteReady, Qt::SingleShotConnection);
    }
    return servers;
}

DemoWorkload::~DemoWorkload() = default;

void DemoWorkload::start()
{
    for (const auto& connection : m_connections)
        connection->open();
}

void DemoWorkload::begin()
{
    for (Connection* server : std::as_const(m_backend)) {
        closeDemoPort(*server);
        addOrdinaryKeys(*server);
    }
    if (m_backend.size() > 1)
        leaveTraces();
    for (DemoClient* client : m_clients) {
        connect(client, &DemoClient::answered, this, &DemoWorkload::noteArrival, Qt::SingleShotConnection);
        client->start();
    }
    connect(m_families, &DemoFamilies::acted, this, &DemoWorkload::noteArrival);
    m_families->start();
    connect(m_incident, &DemoIncident::staged, this, &DemoWorkload::noteArrival);
    m_incident->start();
    m_doubleRun->start();
}

void DemoWorkload::noteArrival()
{
    if (++m_arrived == m_clients.size() + 2)
        Q_EMIT inFullSwing();
}

/// Of clients that died between two masters.
void DemoWorkload::leaveTraces()
{
    const auto set = [this](qsizetype server, const char* key, const char* token, const char* ttlMs) {
        m_backend.at(server)->send({ "SET", key, token, "PX", ttlMs }, [](const Result<ReplyView>&) {});
    };
    set(0, "lock:ledger:close-day", "worker-4:2207:1764063000123", "540000");
    set(0, "lock:warehouse:dock-9", "api-2:911:1764063011771", "420000");
    set(1, "lock:warehouse:dock-9", "api-5:1408:1764063011775", "421000");
}

} // namespace lockscope
