// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/model/stressadaptercheck.h"

#include "base/durationtext.h"
#include "base/randomtoken.h"
#include "base/text/bytetext.h"
#include "lab/adapters/adapterprocess.h"
#include "lab/model/stresstext.h"
#include "lab/servers/labserver.h"
#include "redis/link/subscriber.h"

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

/// Long enough that the lock cannot expire during the check.
constexpr Milliseconds adapterCheckTtl { 60'000 };

// Shortening the leases first makes a renewal visible however soon it follows the acquisition. Expiry times are
// absolute, so a slow reply does not change the result. Returns, by key, the expiry time that a renewal must exceed.
constexpr char shortenLeasesScript[] = R"(local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local limits = {}
for _, key in ipairs(redis.call('KEYS', '*')) do
    local ttl = redis.call('PTTL', key)
    if ttl >= 100 then
        redis.call('PEXPIREAT', key, now + ttl - math.floor(ttl / 10))
        limits[key] = now + ttl - math.floor(ttl / 20)
    elseif ttl == -1 then
        limits[key] = 0
    end
end
return cjson.encode(limits))";

// Returns 1 if a lease was extended, 0 if none was, and -1 if there was no lease to extend.
constexpr char compareLeasesScript[] = R"(local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local result = -1
for key, limit in pairs(cjson.decode(ARGV[1])) do
    local ttl = redis.call('PTTL', key)
    if ttl >= 0 and now + ttl > limit then return 1 end
    if limit > 0 then result = 0 end
end
return result)";

/// The steps call each other in the order in which they are declared.
class AdapterCheck final : public QObject {
public:
    using Handler = UniqueFunction<void(const AdapterCheckReport&)>;

    AdapterCheck(StressConfig config, AdapterCheckDepth depth, Handler handler)
        : m_config(std::move(config))
        , m_processCount(depth == AdapterCheckDepth::Full ? 2 : 1)
        , m_handler(std::move(handler))
    {
        QTimer::singleShot(0, this, &AdapterCheck::startServers);
    }
    ~AdapterCheck() override { m_isOver = true; } // closing a connection calls its handlers

private:
    using Kind = AdapterCheckStep::Kind;
    using Outcome = AdapterCheckStep::Outcome;

    void startServers();
    void watchWrites(LabServer& server);
    void startProcesses();
    void acquire();
    void readKeys(size_t server);
    void judgeKeys();
    void contend();
    void shortenLeases();
    void extend();
    void compareLeases(size_t server);
    void judgeExtension();
    void release();
    void acquireAgain();
    void collectWrites();
    void judgePrefix();

    void judgeTtl();
    /// Returns whether the reply is the wanted one; otherwise the step has failed, with `mistake` or the reply's error.
    bool expect(Kind kind, const AdapterReply& reply, AdapterReply::Kind wanted, const QString& mistake);
    void add(Kind kind, Outcome outcome, const QString& text) { m_report.steps.append({ kind, outcome, text }); }
    void finish(const std::optional<Error>& failure = {});

    const StressConfig m_config;
    const size_t m_processCount;
    const QByteArray m_prefix = "lockscope-lab:" + randomToken().left(8) + ':';
    const QByteArray m_key = m_prefix + "lock:{0}";
    Handler m_handler;
    AdapterCheckReport m_report;
    bool m_isOver = false;
    size_t m_watched = 0;
    size_t m_collected = 0;
    size_t m_ready = 0;
    SteadyTime m_askedAt;
    bool m_hasWritten = false;
    std::optional<QByteArray> m_strayKey;
    qint64 m_longestTtlMs = -1;
    size_t m_serversUsed = 0;
    std::vector<QByteArray> m_leaseLimits; ///< by server: the result of shortenLeasesScript
    size_t m_serversWithLease = 0;
    size_t m_serversExtended = 0;
    std::vector<std::unique_ptr<LabServer>> m_servers;
    std::vector<std::unique_ptr<Subscriber>> m_subscribers;
    std::vector<std::unique_ptr<AdapterProcess>> m_processes;
};

void AdapterCheck::startServers()
{
    ConnectionSpec sandbox;
    sandbox.topology = Topology::Sandbox;
    while (m_servers.size() < size_t(m_config.masterCount())) {
        Result<std::unique_ptr<LabServer>> server = LabServer::make(sandbox, {}, adapterCheckTtl);
        if (!server)
            return finish(server.error());
        m_servers.push_back(std::move(*server));
    }
    for (const auto& server : m_servers) {
        server->probe([this, probed = server.get()](const Status& status) {
            if (!status)
                finish(status.error());
            else if (!m_isOver)
                watchWrites(*probed);
        });
    }
}

// Notifications also reveal keys that exist only for a moment, such as a library's feature probe.
void AdapterCheck::watchWrites(LabServer& server)
{
    m_subscribers.push_back(
        std::make_unique<Subscriber>(server.clientSpec(), std::make_shared<const CommandGate>(false)));
    Subscriber* const subscriber = m_subscribers.back().get();
    subscriber->setMessageHandler([this](const PubSubMessage& message) {
        m_hasWritten = true;
        if (!m_strayKey && !message.payload.startsWith(m_prefix))
            m_strayKey = message.payload.toByteArray();
    });
    connect(subscriber, &Subscriber::lost, this, [this](const Error& error) { finish(error); });
    connect(subscriber, &Subscriber::subscribed, this, [this] {
        if (++m_watched == m_servers.size() && !m_isOver)
            startProcesses();
    });
    server.control().send(
        { "CONFIG", "SET", "notify-keyspace-events", "EA" }, [this, subscriber](const Result<ReplyView>& reply) {
            if (!reply)
                finish(reply.error());
            else if (!m_isOver)
                subscriber->open({ "__keyevent@*" });
        });
}

void AdapterCheck::startProcesses()
{
    AdapterSetup setup { {}, m_prefix, adapterCheckTtl };
    for (const auto& server : m_servers)
        setup.servers.append(server->clientSpec());
    const Milliseconds limit = m_processCount > 1 ? m_config.timeout * 4 / 5 : m_config.timeout;
    const AdapterProcess::Hooks hooks { [this](const Error& error) { finish(error); },
        [limit] { return std::optional(limit); } };
    for (; size_t(setup.client) < m_processCount; ++setup.client) {
        m_processes.push_back(std::make_unique<AdapterProcess>(setup, hooks));
        m_processes.back()->start(m_config.adapter, [this](const AdapterReply& reply) {
            m_report.name = displayText(reply.name, 80);
            if (++m_ready == m_processCount)
                acquire();
        });
    }
}

void AdapterCheck::acquire()
{
    add(Kind::Init, Outcome::Passed, StressText::tr("The adapter starts and replies to init."));
    m_askedAt = steadyNow();
    m_processes.front()->request(LockPhase::Acquire, m_key, [this](const AdapterReply& reply) {
        if (!expect(Kind::Acquire, reply, AdapterReply::Kind::Yes,
                StressText::tr("The adapter failed to acquire a free lock.")))
            return collectWrites();
        add(Kind::Acquire, Outcome::Passed, StressText::tr("The adapter can acquire a free lock."));
        readKeys(0);
    });
}

void AdapterCheck::readKeys(size_t server)
{
    if (server == m_servers.size())
        return judgeKeys();
    static constexpr char script[] = R"(local ttls = {}
for i, key in ipairs(redis.call('KEYS', '*')) do ttls[i] = redis.call('PTTL', key) end
return ttls)";
    m_servers[server]->control().send({ "EVAL", script, "0" }, [this, server](const Result<ReplyView>& reply) {
        if (!reply)
            return finish(reply.error());
        m_serversUsed += reply->size() > 0 ? 1 : 0;
        for (const ReplyView ttl : *reply)
            m_longestTtlMs = std::max<qint64>(m_longestTtlMs, ttl.toInteger());
        if (!m_isOver)
            readKeys(server + 1);
    });
}

void AdapterCheck::judgeKeys()
{
    if (m_serversUsed == 0) {
        add(Kind::Server, Outcome::Warning,
            StressText::tr("Network and server faults may not affect the adapter's lock. The adapter wrote no keys to "
                           "the server and database specified in the init request. Connect to the address in "
                           "\"servers\", and select the database given in that entry's \"db\" field."));
        return contend();
    }
    if (m_serversUsed < m_servers.size())
        add(Kind::Server, Outcome::Warning,
            StressText::tr("The adapter uses only %1 of the %2 servers.").arg(m_serversUsed).arg(m_servers.size()));
    judgeTtl();
    contend();
}

void AdapterCheck::judgeTtl()
{
    const Milliseconds left(m_longestTtlMs);
    const auto elapsed = std::chrono::ceil<Milliseconds>(steadyNow() - m_askedAt);
    const auto matches
        = [&](Milliseconds ttl) { return left <= ttl + Milliseconds(1000) && left + elapsed >= ttl * 9 / 10; };
    m_report.setsNoTtl = left.count() < 0;
    if (m_report.setsNoTtl)
        add(Kind::Ttl, Outcome::Warning,
            StressText::tr("The lock has no TTL. If its holder crashes, the lock is never released."));
    else if (matches(adapterCheckTtl) || matches(m_config.ttl))
        add(Kind::Ttl, Outcome::Passed, StressText::tr("The lock has the requested TTL."));
    else
        add(Kind::Ttl, Outcome::Warning,
            StressText::tr("The adapter set a TTL of about %2 instead of the requested %1. Use the request's "
                           "\"ttl_ms\" value, or set --ttl to match your code.")
                .arg(durationText(adapterCheckTtl), durationText(left)));
}

void AdapterCheck::contend()
{
    if (m_processCount == 1)
        return shortenLeases();
    m_processes.back()->request(LockPhase::Acquire, m_key, [this](const AdapterReply& reply) {
        if (!expect(Kind::Exclusion, reply, AdapterReply::Kind::No,
                StressText::tr("A second process acquired the lock while the first process held it.")))
            return collectWrites();
        add(Kind::Exclusion, Outcome::Passed,
            StressText::tr("A second process cannot acquire the lock while it is held."));
        shortenLeases();
    });
}

void AdapterCheck::shortenLeases()
{
    if (!m_config.renew)
        return release();
    if (m_leaseLimits.size() == m_servers.size())
        return extend();
    m_servers[m_leaseLimits.size()]->control().send(
        { "EVAL", shortenLeasesScript, "0" }, [this](const Result<ReplyView>& reply) {
            if (!reply)
                return finish(reply.error());
            m_leaseLimits.push_back(reply->toByteArray());
            if (!m_isOver)
                shortenLeases();
        });
}

void AdapterCheck::extend()
{
    m_processes.front()->request(LockPhase::Renew, m_key, [this](const AdapterReply& reply) {
        if (expect(Kind::Extend, reply, AdapterReply::Kind::Yes,
                StressText::tr("The adapter failed to extend a lock that it held.")))
            return compareLeases(0);
        release();
    });
}

void AdapterCheck::compareLeases(size_t server)
{
    if (server == m_servers.size())
        return judgeExtension();
    m_servers[server]->control().send(
        { "EVAL", compareLeasesScript, "0", m_leaseLimits[server] }, [this, server](const Result<ReplyView>& reply) {
            if (!reply)
                return finish(reply.error());
            m_serversWithLease += reply->toInteger() >= 0 ? 1 : 0;
            m_serversExtended += reply->toInteger() > 0 ? 1 : 0;
            if (!m_isOver)
                compareLeases(server + 1);
        });
}

void AdapterCheck::judgeExtension()
{
    if (m_serversWithLease == 0)
        add(Kind::Extend, Outcome::Warning,
            StressText::tr("The renewal could not be verified, because the server has no lock key with a TTL."));
    else if (m_serversExtended * 2 > m_serversWithLease)
        add(Kind::Extend, Outcome::Passed, StressText::tr("The adapter can extend a lock that it holds."));
    else
        add(Kind::Extend, Outcome::Failed,
            StressText::tr("The adapter reported success, but the lock's TTL was not extended on the server. "
                           "Reset the TTL to \"ttl_ms\" before replying."));
    release();
}

void AdapterCheck::release()
{
    m_processes.front()->request(LockPhase::Release, m_key, [this](const AdapterReply& reply) {
        const bool isReleased = expect(Kind::Release, reply, AdapterReply::Kind::Yes,
            StressText::tr("The adapter failed to release a lock that it held."));
        if (isReleased && m_processCount > 1)
            acquireAgain();
        else
            collectWrites();
    });
}

void AdapterCheck::acquireAgain()
{
    m_processes.back()->request(LockPhase::Acquire, m_key, [this](const AdapterReply& reply) {
        if (expect(Kind::Release, reply, AdapterReply::Kind::Yes,
                StressText::tr("The lock was still unavailable after it was released.")))
            add(Kind::Release, Outcome::Passed,
                StressText::tr("After the lock is released, another process can acquire it."));
        collectWrites();
    });
}

void AdapterCheck::collectWrites()
{
    for (const auto& subscriber : m_subscribers) {
        subscriber->mark([this](const Status& status) {
            if (!status)
                finish(status.error());
            else if (++m_collected == m_servers.size() && !m_isOver)
                judgePrefix();
        });
    }
}

void AdapterCheck::judgePrefix()
{
    if (m_strayKey)
        add(Kind::Prefix, Outcome::Failed,
            StressText::tr(
                "The adapter wrote the key %1. Every key must begin with the \"prefix\" value from the init request.")
                .arg(displayText(*m_strayKey, 120)));
    else if (m_hasWritten)
        add(Kind::Prefix, Outcome::Passed, StressText::tr("Every key begins with the lab's prefix."));
    finish();
}

bool AdapterCheck::expect(Kind kind, const AdapterReply& reply, AdapterReply::Kind wanted, const QString& mistake)
{
    if (reply.kind == wanted)
        return true;
    if (reply.kind != AdapterReply::Kind::Error) {
        add(kind, Outcome::Failed, mistake);
        return false;
    }
    QString text = StressText::tr("The adapter replied with an error: %1").arg(displayText(reply.error, 200));
    if (kind == Kind::Exclusion)
        text = StressText::tr(R"(If the lock is held, reply with "ok": false.)") + u' ' + text;
    add(kind == Kind::Exclusion ? Kind::Acquire : kind, Outcome::Failed, text);
    return false;
}

void AdapterCheck::finish(const std::optional<Error>& failure)
{
    if (std::exchange(m_isOver, true))
        return;
    m_report.failure = failure;
    for (const auto& process : m_processes)
        process->kill();
    // A process or a connection is on the call stack.
    QTimer::singleShot(0, this, [this] {
        m_processes.clear();
        m_subscribers.clear();
        m_servers.clear();
        m_handler(m_report);
    });
}

} // namespace

QLatin1StringView adapterStepName(AdapterCheckStep::Kind kind)
{
    static constexpr std::array names { "init", "acquire", "server", "ttl", "exclusion", "extend", "release",
        "prefix" };
    return QLatin1StringView(names.at(size_t(kind)));
}

QLatin1StringView adapterOutcomeName(AdapterCheckStep::Outcome outcome)
{
    static constexpr std::array names { "passed", "warning", "failed" };
    return QLatin1StringView(names.at(size_t(outcome)));
}

std::unique_ptr<QObject> startAdapterCheck(
    const StressConfig& config, AdapterCheckDepth depth, UniqueFunction<void(const AdapterCheckReport&)> handler)
{
    return std::make_unique<AdapterCheck>(config, depth, std::move(handler));
}

} // namespace lockscope
