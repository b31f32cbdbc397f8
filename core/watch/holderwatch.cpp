// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holderwatch.h"

#include "base/async/singleshot.h"
#include "redis/serverfacts.h"
#include "watch/state/lockannotations.h"

#include <QPointer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr auto firstLook = 300ms;
constexpr Milliseconds shortestInterval = 2000ms;
/// While no token names a connection.
constexpr Milliseconds idleInterval = 5000ms;
constexpr auto retryInterval = 30s;
/// While another database of the server waits for its answer.
constexpr auto lookAgain = 100ms;
/// So long one answer may take until another asks.
constexpr auto patience = 5s;
/// A listing of so many takes the server milliseconds in which nobody else is served.
constexpr qint64 mostWatchedClients = 5000;
/// At most so many bytes of listings a millisecond, on the average.
constexpr qint64 bytesPerMs = 50;
constexpr int missesUntilGone = 2;
constexpr qsizetype mostJoins = 20'000;
constexpr quint32 slotsPerRound = 4096;

} // namespace

HolderWatch::HolderWatch(
    Connection& connection, const Clock& clock, LockTracker& tracker, LoadBudget& budget, QObject* parent)
    : QObject(parent)
    , m_connection(connection)
    , m_clock(clock)
    , m_tracker(tracker)
    , m_budget(budget)
{
    setUpSingleShot(m_timer, this, &HolderWatch::ask);
}

void HolderWatch::start()
{
    m_evidence = ClientEvidence::Unknown;
    m_hasAskedForTimeout = false;
    m_timer.start(firstLook);
}

void HolderWatch::stop()
{
    m_timer.stop();
    m_listing->askedAt.reset(); // what was asked on this link is not answered any more
    // What the link hid from us is no absence.
    m_listing->connections.interrupt();
    for (Join& join : m_joins)
        join.misses = 0;
}

void HolderWatch::ask()
{
    if (!m_connection.isReady())
        return;
    if (m_tracker.store().size() == 0) {
        m_timer.start(shortestInterval);
        return;
    }
    const SteadyTime now = m_clock.now();
    if (m_listing->answeredAt > m_readAt && now - m_listing->answeredAt < shortestInterval) {
        read();
        return;
    }
    if (m_listing->askedAt && now - *m_listing->askedAt < patience) {
        m_timer.start(lookAgain);
        return;
    }
    m_listing->askedAt = now;
    m_timer.start(retryInterval);
    m_budget.charge(2);
    m_connection.send({ "INFO", "clients" }, [self = QPointer(this)](const Result<ReplyView>& reply) {
        if (!self || !self->m_timer.isActive())
            return;
        if (reply && infoNumber(reply->bytes(), "connected_clients") > mostWatchedClients)
            self->answer(ClientEvidence::TooMany);
        else
            self->askForList();
    });
}

void HolderWatch::askForList()
{
    m_connection.send({ "CLIENT", "LIST" }, [self = QPointer(this)](const Result<ReplyView>& reply) {
        if (!self || !self->m_timer.isActive())
            return;
        if (reply)
            self->answer(ClientEvidence::Available, reply->bytes());
        else if (isRefusal(reply.error()))
            self->answer(ClientEvidence::Refused);
        else
            self->m_listing->connections.interrupt();
    });
}

/// Asks once for each connection, because the server logs every refusal.
void HolderWatch::askForTimeout()
{
    if (std::exchange(m_hasAskedForTimeout, true))
        return;
    m_connection.send({ "CONFIG", "GET", "timeout" }, [self = QPointer(this)](const Result<ReplyView>& reply) {
        if (!self)
            return;
        self->m_timeoutSeconds = reply && reply->size() == 2 ? reply->at(1).toByteArray().toLongLong() : -1;
        self->m_listing->connections.setIdleTimeout(self->m_timeoutSeconds);
    });
}

void HolderWatch::answer(ClientEvidence evidence, QByteArrayView list)
{
    std::vector<ServerClient> clients = parseClientList(list);
    m_listing->askedAt.reset();
    m_listing->evidence = evidence;
    m_listing->answeredAt = m_clock.now();
    m_listing->rest = Milliseconds(list.size() / bytesPerMs);
    m_listing->clients = evidence == ClientEvidence::Available ? std::make_shared<const ClientIndex>(clients) : nullptr;
    m_listing->areWritesPaused = std::ranges::any_of(clients, &ServerClient::isPaused);

    ConnectionLog& connections = m_listing->connections;
    const bool isNews
        = connections.take(std::move(clients), m_listing->answeredAt, m_clock.wallNow().toMSecsSinceEpoch());
    if (connections.hasHostJustLeft())
        askForTimeout();
    read();
    if (isNews)
        Q_EMIT changed();
}

void HolderWatch::read()
{
    m_readAt = m_listing->answeredAt;
    m_evidence = m_listing->evidence;
    if (m_listing->areWritesPaused)
        m_tracker.noteInterruption();
    if (!m_listing->clients)
        forgetLinks();
    if (m_evidence == ClientEvidence::Refused) {
        m_timer.stop(); // asking again would only fill the server's log of refusals
        return;
    }
    if (!m_listing->clients) {
        m_timer.start(retryInterval);
        return;
    }
    const std::shared_ptr<const ClientIndex> clients = m_listing->clients;
    const bool followed = follow(*clients);
    const bool joined = joinMore(*clients);
    const Milliseconds interval = m_joins.isEmpty() ? idleInterval : shortestInterval;
    m_timer.start(std::max(interval, m_listing->rest));
    if (followed || joined)
        Q_EMIT changed();
}

/// Without a list, a connection is neither present nor gone. The joins stay, so that a later list can decide.
void HolderWatch::forgetLinks()
{
    bool isNews = false;
    for (auto it = m_joins.begin(); it != m_joins.end(); ++it) {
        it->misses = 0;
        if (std::exchange(it->found.link, HolderLink::Unknown) != HolderLink::Unknown)
            isNews = setHolderLink(m_tracker.store(), it.key(), it->token, it->found) || isNews;
    }
    if (isNews)
        Q_EMIT changed();
}

bool HolderWatch::follow(const ClientIndex& clients)
{
    bool isNews = false;
    const SteadyTime now = m_readAt;
    m_joins.removeIf([this](const auto& entry) {
        const LockStore::Slot* slot = m_tracker.store().find(entry.key());
        if (!slot || !m_tracker.owns(*slot) || !slot->record().hasToken || slot->record().token != entry.value().token)
            return true;
        // The tracker forgets the connections to a former server process. Their absence here proves nothing.
        const LockDoubts* doubts = slot->record().extras->doubts.get();
        return entry.value().found.link != HolderLink::Unknown && doubts && doubts->isLinkUnobserved();
    });
    for (auto it = m_joins.begin(); it != m_joins.end(); ++it) {
        Join& join = it.value();
        const std::optional<QByteArray> address = clients.addressOf(join.found.identity);
        const HolderLink before = join.found.link;
        if (before == HolderLink::Gone && address && wasRenewedSince(it.key(), join.found.goneSince))
            join.found.hasOutlivedConnection = true;
        if (address) {
            join.misses = 0;
            join.found.link = HolderLink::Connected;
            join.found.address = *address;
            join.found.lastConnected = now;
            join.idleSeconds = clients.idleSecondsOf(join.found.identity);
        } else {
            if (join.misses++ == 0 && before != HolderLink::Gone)
                join.found.goneSince = now;
            askForTimeout();
            const auto gap = std::chrono::ceil<std::chrono::seconds>(join.found.goneSince - join.found.lastConnected);
            const bool mayBeTimeout = mayBeIdleTimeout(join.idleSeconds, gap.count(), m_timeoutSeconds);
            if (join.misses >= missesUntilGone)
                join.found.link = mayBeTimeout ? HolderLink::Unknown : HolderLink::Gone;
        }
        if (join.found.link != before && setHolderLink(m_tracker.store(), it.key(), join.token, join.found))
            isNews = true;
    }
    return isNews;
}

bool HolderWatch::wasRenewedSince(LockId id, SteadyTime time) const
{
    const LockStore::Slot* slot = m_tracker.store().find(id);
    return slot && slot->record().extras->rhythm && slot->record().extras->rhythm->lastBeat > time;
}

bool HolderWatch::joinMore(const ClientIndex& clients)
{
    bool isNews = false;
    LockStore& store = m_tracker.store();
    const quint32 slots = store.slotCount();
    for (quint32 looked = 0; looked < std::min(slots, slotsPerRound) && m_joins.size() < mostJoins; ++looked) {
        m_next = (m_next + 1) % slots;
        const LockStore::Slot& slot = store.slot(m_next);
        // Of another node's locks our clients say nothing: whoever holds one may have no business here.
        if (!m_tracker.owns(slot) || !slot.record().hasToken || m_joins.contains(slot.record().id))
            continue;
        const std::optional<ClientIndex::Match> match = clients.find(slot.record().token);
        if (!match)
            continue;
        LockDoubts found;
        found.link = HolderLink::Connected;
        found.identity = match->identity;
        found.address = match->address;
        found.lastConnected = m_readAt;
        m_joins.insert(slot.record().id, { slot.record().token, found, 0, clients.idleSecondsOf(match->identity) });
        isNews = setHolderLink(m_tracker.store(), slot.record().id, slot.record().token, found) || isNews;
    }
    return isNews;
}

} // namespace lockscope

#include "moc_holderwatch.cpp"
