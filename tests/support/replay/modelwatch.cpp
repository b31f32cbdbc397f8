// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/replay/modelwatch.h"

#include "families/heuristics/plainfamily.h"
#include "locks/evidence/clientlist.h"
#include "support/nodestatuses.h"
#include "watch/state/lockannotations.h"

namespace lockscope::replay {

ModelWatch::ModelWatch(ModelServer& server, std::shared_ptr<HoldHistory> holds)
    : m_server(server)
    , m_tracker(server, { .holds = std::move(holds) })
{
    std::ignore = m_server.takeNotifications();
    m_tracker.setPlace(0, 0);
    m_tracker.setHearsChanges(true);
    m_tracker.beginPass(1);
    for (const QByteArrayList keys = m_server.keys(); const QByteArray& key : keys)
        read(key, { .byPass = true });
    for (const QByteArray& key : m_tracker.takePostponed())
        read(key, { .byPass = true });
    m_tracker.completePass();
}

void ModelWatch::read(const QByteArray& key, const ChangeHints& hints)
{
    KeyReading reading;
    reading.outcome = m_server.find(key) ? KeyReading::Outcome::Present : KeyReading::Outcome::Missing;
    reading.sample = m_server.sample(key);
    if (reading.sample.type == KeyType::Other)
        reading.outcome = KeyReading::Outcome::OtherType;
    if (const QByteArray telling = m_tracker.registry().tellingKey(reading.sample);
        !telling.isEmpty() && (reading.sample.type == KeyType::List || hasLockLikeName(key)))
        reading.sample.hasTellingKey = m_server.find(telling) != nullptr;
    reading.sentAt = reading.receivedAt = m_server.now();
    if (!m_tracker.knows(key))
        reading.idleSeconds = m_server.readIdleSeconds(key);
    m_tracker.apply(reading, hints);
}

void ModelWatch::takeNotifications()
{
    QMap<QByteArray, ChangeHints> changed;
    for (const auto events = m_server.takeNotifications(); const auto& [key, verb] : events) {
        m_tracker.noteAnnouncement(key, verb, key.contains("lock"));
        if (isFinal(verb) && m_tracker.removeByEvent(key, verb) != LockTracker::Removal::Doubtful) {
            changed.remove(key);
            continue;
        }
        changed[key].merge({ .finalVerb = isFinal(verb) ? verb : KeyVerb::Ignored,
            .byEvent = true,
            .written = verb == KeyVerb::Set || verb == KeyVerb::ElementSet,
            .extended = verb == KeyVerb::ExpireSet,
            .verbsHeard = true,
            .writtenAt = m_server.now() });
    }
    for (auto it = changed.cbegin(); it != changed.cend(); ++it) {
        read(it.key(), *it);
        if (const auto followed = m_followed.find(it.key()); followed != m_followed.end())
            followed->second.polling.noteOwnAccess(m_server.now());
    }
}

void ModelWatch::followPolling(const LockRecord& lock, PollEvidence& evidence)
{
    constexpr int accessesUntilPolled = 3;
    const SteadyTime now = m_server.now();
    evidence.noteIdleTime(now, now, m_server.nowMs() / 1000 - m_server.find(lock.key)->usedMs / 1000);
    if (evidence.unattributed())
        evidence.attribute(false, accessesUntilPolled);
    evidence.expire(now);
    if (evidence.isPolled())
        setPolling(m_tracker.store(), lock.id, evidence.firstAccess(), evidence.lastAccess(), true);
    else if (evidence.isQuiet())
        setPolling(m_tracker.store(), lock.id, {}, {}, true);
}

void ModelWatch::followConnection(const LockRecord& lock, LockDoubts& link)
{
    std::vector<ServerClient> clients;
    for (const ListedClient& client : m_server.clients()) {
        if (!client.name.isEmpty())
            clients.push_back({ client.address, client.name });
    }
    const std::optional<ClientIndex::Match> match = ClientIndex(clients).find(lock.token);
    if (link.link == HolderLink::Unknown && match) {
        link.link = HolderLink::Connected;
        link.identity = match->identity;
        link.address = match->address;
        link.lastConnected = m_server.now();
    } else if (link.link == HolderLink::Connected && !match) {
        link.link = HolderLink::Gone;
        link.goneSince = m_server.now();
    } else {
        return;
    }
    setHolderLink(m_tracker.store(), lock.id, lock.token, link);
}

void ModelWatch::review()
{
    while (const std::optional<QByteArray> key = m_tracker.takeDue(m_server.now()))
        read(*key, { .routine = Routine::Announced });
    for (const SharedLock& lock : locks()) {
        if (LockStore::Slot* slot = m_tracker.find(lock->key))
            LockDeadlines::confirmUnchanged(m_tracker.store(), *slot, m_server.now());
        auto followed = m_followed.find(lock->key);
        if (followed == m_followed.end() || followed->second.token != lock->token)
            followed
                = m_followed.insert_or_assign(lock->key, Followed { lock->token, { m_server.now(), false } }).first;
        followPolling(lock, followed->second.polling);
        followConnection(lock, followed->second.link);
        if (const WaiterSource source = m_tracker.registry().family(lock->family).waiters(lock->key);
            source.kind != WaiterSource::Kind::None)
            setWaiters(m_tracker.store(), lock->id, m_server.waiters(source));
    }
    m_tracker.reviewAllHolds();
}

LockDelta ModelWatch::takeDelta()
{
    LockDelta delta;
    m_tracker.store().takeChanges(delta);
    m_tracker.takeEvents(delta);
    delta.status = statusOfNodes({ true });
    delta.status.nodes.first().identity.runId = "model";
    delta.status.troubles = m_server.troubles();
    delta.status.locks = m_tracker.store().size();
    delta.status.possible = m_tracker.possibleCount();
    delta.status.possibleSample = m_tracker.possibleSample();
    return delta;
}

SharedLock ModelWatch::find(const QByteArray& key)
{
    const LockStore::Slot* slot = m_tracker.find(key);
    if (!slot)
        return {};
    LockRecord record = slot->record();
    record.verifiedAt = slot->verifiedAt;
    return record;
}

} // namespace lockscope::replay
