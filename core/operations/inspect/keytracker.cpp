// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/keytracker.h"

#include "base/randomtoken.h"
#include "locks/evidence/clientlist.h"
#include "redis/link/linkoptions.h"
#include "redis/serverfacts.h"

#include <QPointer>

#include <algorithm>

namespace lockscope {

KeyTracker::KeyTracker(Connection& master, std::shared_ptr<const CommandGate> gate, Milliseconds timeout)
    : m_master(master)
    , m_name("lockscope-follow-" + randomToken().first(12))
    , m_subscriber(master.spec(), std::move(gate), oneTryOptions(m_name, timeout))
{
    m_subscriber.setMessageHandler([this](const PubSubMessage& message) { takeReport(message); });
    connect(&m_subscriber, &Subscriber::subscribed, this, &KeyTracker::findSubscriber);
}

void KeyTracker::open()
{
    if (std::exchange(m_isOpen, true))
        return;
    m_clientId = 0;
    m_subscriber.open({}, { Subscriber::invalidationChannel });
}

void KeyTracker::close()
{
    if (m_clientId > 0 && !m_keys.isEmpty())
        m_master.send({ "CLIENT", "TRACKING", "OFF" }, [](const Result<ReplyView>& /*reply*/) {});
    m_subscriber.close();
    m_isOpen = false;
    m_clientId = 0;

    // The server remembers a read of a key that still exists, and may report it at a later release.
    m_keys.removeIf([](QHash<QByteArray, Reads>::iterator key) { return key->unreported == 0 || key->wasMissing; });
}

/// Behind a load balancer, the subscriber's own CLIENT ID could be that of an application on the master.
void KeyTracker::findSubscriber()
{
    m_master.send({ "INFO", "keyspace" }, [self = QPointer(this)](const Result<ReplyView>& reply) {
        if (!self)
            return;
        QMap<qint32, quint64> others = reply ? factsIn(reply->bytes()).databases : QMap<qint32, quint64>();
        others.remove(self->m_master.spec().database);
        self->m_isOnlyDatabase = reply && others.isEmpty();
    });

    m_master.send({ "CLIENT", "LIST", "TYPE", "pubsub" }, [self = QPointer(this)](const Result<ReplyView>& reply) {
        if (!self || !reply || !self->m_isOnlyDatabase)
            return;
        const std::vector<ServerClient> clients = parseClientList(reply->bytes());
        if (const auto own = std::ranges::find(clients, self->m_name, &ServerClient::name); own != clients.end())
            self->m_clientId = own->id;
    });
}

void KeyTracker::trackNextRead(Connection& link, const QByteArray& key)
{
    Reads& reads = m_keys[key];
    ++reads.unreported;
    reads.wasMissing = false;

    const auto ignore = [](const Result<ReplyView>& /*reply*/) {};
    link.send({ "CLIENT", "TRACKING", "ON", "REDIRECT", QByteArray::number(m_clientId), "OPTIN" }, ignore);
    link.send({ "CLIENT", "CACHING", "YES" }, ignore);
}

void KeyTracker::takeReport(const PubSubMessage& message)
{
    // A flush names no key, and creates none.
    if (!message.body.isArray())
        return;

    for (const ReplyView key : message.body) {
        const auto reads = m_keys.find(key.toByteArray());
        if (reads == m_keys.end() || reads->unreported == 0)
            continue;
        --reads->unreported;
        reads->reportedAt = steadyNow();
    }
}

std::optional<SteadyTime> KeyTracker::writtenAt(const QByteArray& key) const
{
    const auto reads = m_keys.constFind(key);
    return reads != m_keys.cend() && reads->unreported == 0 ? std::optional(reads->reportedAt) : std::nullopt;
}

} // namespace lockscope
