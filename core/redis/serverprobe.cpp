// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/serverprobe.h"

#include "base/text/bytetext.h"
#include "redis/link/ownerrors.h"
#include "redis/servertroubles.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr int longestFlags = 64;

bool meansLostLink(ErrorKind kind)
{
    return kind == ErrorKind::ConnectionLost || kind == ErrorKind::Timeout || kind == ErrorKind::Cancelled
        || kind == ErrorKind::OutcomeUnknown;
}

/// The answers come one after the other; the last one hands over what all have told.
class Probe : public std::enable_shared_from_this<Probe> {
public:
    Probe(Connection& connection, UniqueFunction<void(Result<ServerFacts>)> handler)
        : m_connection(connection)
        , m_handler(std::move(handler))
    {
    }
    void start(bool askConfig);

private:
    void readPing(const Result<ReplyView>& reply, SteadyTime sentAt);
    void readInfo(const Result<ReplyView>& reply);
    void readConfig(const Result<ReplyView>& reply);
    void readSize(const Result<ReplyView>& reply);
    void askGreeting();
    void addTroubles(const QList<Error>& told);
    void note(const Error& error);
    void finish();

    Connection& m_connection;
    UniqueFunction<void(Result<ServerFacts>)> m_handler;
    ServerFacts m_facts;
    Status m_link; ///< the first sign that it is gone
};

void Probe::start(bool askConfig)
{
    const auto self = shared_from_this();
    m_connection.send(
        { "PING" }, [self, sentAt = steadyNow()](const Result<ReplyView>& reply) { self->readPing(reply, sentAt); });
    m_connection.send({ "INFO" }, [self](const Result<ReplyView>& reply) { self->readInfo(reply); });
    if (askConfig)
        m_connection.send({ "CONFIG", "GET", "notify-keyspace-events" },
            [self](const Result<ReplyView>& reply) { self->readConfig(reply); });
    m_connection.send({ "DBSIZE" }, [self](const Result<ReplyView>& reply) { self->readSize(reply); });
}

void Probe::readPing(const Result<ReplyView>& reply, SteadyTime sentAt)
{
    m_facts.roundTrip = steadyNow() - sentAt;
    // A server that refuses writes because it cannot save says so even to PING, and only where it matters.
    if (!reply && reply.error().serverCode == "MISCONF")
        addTroubles({ reply.error() });
}

void Probe::readInfo(const Result<ReplyView>& reply)
{
    if (!reply) {
        m_facts.infoRefusal = reply.error();
        return note(reply.error());
    }
    const ServerFacts byPing = std::exchange(m_facts, factsIn(reply->bytes()));
    m_facts.supervisor = m_connection.spec().supervisor;
    m_facts.errorReplies = withoutOwnErrors(m_connection.spec().endpoint().text(), m_facts.errorReplies);
    m_facts.roundTrip = byPing.roundTrip;
    m_facts.troubles = byPing.troubles;
    addTroubles(serverTroubles(reply->bytes(), m_connection.spec()));
}

void Probe::readConfig(const Result<ReplyView>& reply)
{
    if (!reply)
        return note(reply.error());
    m_facts.configReadable = true;
    if (reply->size() >= 2)
        m_facts.notifyFlags = displayText(reply->at(1).bytes(), longestFlags).toUtf8();
}

void Probe::readSize(const Result<ReplyView>& reply)
{
    if (reply)
        m_facts.keysInDatabase = reply->toInteger(-1);
    else
        note(reply.error());
    if (m_link && m_facts.infoRefusal && m_facts.infoRefusal->kind == ErrorKind::Permission)
        askGreeting();
    else
        finish();
}

void Probe::askGreeting()
{
    m_connection.send({ "HELLO" }, [self = shared_from_this()](const Result<ReplyView>& reply) {
        if (reply)
            self->addTroubles(greetingTroubles(*reply, self->m_facts.keysInDatabase > 0, self->m_connection.spec()));
        else
            self->note(reply.error());
        self->finish();
    });
}

void Probe::addTroubles(const QList<Error>& told)
{
    for (const Error& trouble : told) {
        const bool isKnown = std::any_of(m_facts.troubles.cbegin(), m_facts.troubles.cend(),
            [&trouble](const Error& known) { return troubleOf(known) == troubleOf(trouble); });
        if (!isKnown)
            m_facts.troubles += trouble;
    }
}

void Probe::note(const Error& error)
{
    if (m_link && meansLostLink(error.kind))
        m_link = fail(error);
}

void Probe::finish()
{
    if (m_link)
        m_handler(std::move(m_facts));
    else
        m_handler(fail(m_link.error()));
}

} // namespace

void probeServer(Connection& connection, UniqueFunction<void(Result<ServerFacts>)> handler, bool askConfig)
{
    std::make_shared<Probe>(connection, std::move(handler))->start(askConfig);
}

} // namespace lockscope
