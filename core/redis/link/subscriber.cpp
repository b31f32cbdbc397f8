// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/subscriber.h"

#include "base/async/singleshot.h"
#include "base/async/suspension.h"
#include "errors/diagnosis.h"
#include "redis/link/linkkeepalive.h"
#include "redis/link/serverlink.h"

#include <algorithm>
#include <deque>
#include <optional>

namespace lockscope {

namespace {
/// A proxy that knows no subscriptions closes the connection at each of them; a cut that comes by chance does not come
/// three times at the same place.
constexpr int mostSubscriptionCuts = 3;
/// The server runs the commands of one read without serving other clients in between. These sizes, in bytes, arrive in
/// one read: a TCP segment, and a TLS record or a write to a Unix socket.
constexpr qint64 atomicTcpWrite = 1200;
constexpr qint64 atomicRecordWrite = 16'000;
} // namespace

class Subscriber::Private final : public LinkUser {
public:
    Private(Subscriber* owner, ConnectionSpec spec, std::shared_ptr<const CommandGate> gate, ConnectionOptions options)
        : q(owner)
        , link(*this, std::move(spec), std::move(gate), std::move(options), RespReader::subscriberStringLimit)
        , livenessTimer(&link)
        , suspension(link, [this](bool isNow) { setSuspended(isNow); })
    {
        link.setParent(owner);
        setUpSingleShot(livenessTimer, &link, [this] { checkLiveness(); });
    }

    void linkStateChanged(Connection::State state) override { isReady = state == Connection::State::Ready; }
    void linkReady() override;
    void linkReplied(ReplyView reply) override;
    void linkReadEnded() override { endRun(); }
    void linkLost(const Error& error) override;
    [[nodiscard]] QByteArray awaitedCommand() const override;
    [[nodiscard]] bool linkReauthenticate(const Command& auth) override;
    void authReplied(const Status& result);

    /// What is asked before subscribing, where keys are to be tracked.
    enum class Prologue : quint8 { Done, AwaitingId, AwaitingTracking };

    void beginTracking();
    void continuePrologue(ReplyView reply);
    void subscribeAll();
    void subscribe(const char* verb, const QList<QByteArray>& names);
    void confirm();
    void deliver(ReplyView reply);
    void endRun();
    void pongArrived(Status status);
    void checkLiveness();
    [[nodiscard]] Milliseconds livenessStep() const
    {
        return std::max(link.options().commandTimeout / 5, Milliseconds(10));
    }
    void ping(UniqueFunction<void(Status)> handler);
    void end(ErrorKind kind, const Error& reason);
    void openLink();
    void setSuspended(bool isNow);

    struct Ping {
        UniqueFunction<void(Status)> handler; ///< empty for the pings of the liveness check
        SteadyTime sentAt;
    };

    Subscriber* q;
    ServerLink link;
    QTimer livenessTimer;
    SuspensionHook suspension;
    MessageHandler messageHandler;
    UniqueFunction<void()> runEndHandler;
    QList<QByteArray> patterns;
    QList<QByteArray> channels;
    std::optional<QList<QByteArray>> trackedPrefixes; ///< where keys are tracked
    Prologue prologue = Prologue::Done;
    qsizetype unconfirmed = 0;
    SteadyTime subscribedAt; ///< when the subscriptions were sent
    bool isReady = false;
    bool isSubscribed = false;
    bool isSuspended = false;
    bool opensOnResume = false;
    bool mayHaveMissedMessages = false; ///< during the last re-authentication
    int cuts = 0; ///< links that were closed at subscribing, one after the other
    quint64 pings = 0;
    std::deque<Ping> awaitedPongs;
};

void Subscriber::Private::linkReady()
{
    unconfirmed = patterns.size() + channels.size();
    subscribedAt = steadyNow();
    livenessTimer.start(livenessStep());
    if (trackedPrefixes)
        beginTracking();
    else
        subscribeAll();
}

// Whoever is subscribed may not ask for either, so both come first.
void Subscriber::Private::beginTracking()
{
    prologue = Prologue::AwaitingId;
    if (const Status sent = link.append(Command { "CLIENT", "ID" }); !sent)
        link.drop(sent.error());
}

void Subscriber::Private::continuePrologue(ReplyView reply)
{
    if (reply.isError()) {
        link.drop(errorFromReply(reply.toByteArray(), link.endpoint()));
        return;
    }
    if (prologue == Prologue::AwaitingTracking) {
        prologue = Prologue::Done;
        subscribeAll();
        return;
    }
    prologue = Prologue::AwaitingTracking;
    QList<QByteArray> command { "CLIENT", "TRACKING", "ON", "REDIRECT", QByteArray::number(reply.toInteger()),
        "BCAST" };
    for (const QByteArray& prefix : *trackedPrefixes)
        command << "PREFIX" << prefix;
    if (const Status sent = link.append(Command(command)); !sent)
        link.drop(sent.error());
}

void Subscriber::Private::subscribeAll()
{
    subscribe("PSUBSCRIBE", patterns);
    subscribe("SUBSCRIBE", channels);
    if (isReady && unconfirmed == 0) {
        isSubscribed = true;
        Q_EMIT q->subscribed();
    }
}

void Subscriber::Private::subscribe(const char* verb, const QList<QByteArray>& names)
{
    if (names.isEmpty() || !isReady)
        return;
    if (const Status sent = link.append(Command(QList<QByteArray> { verb } + names)); !sent)
        link.drop(sent.error());
}

// RESP2 forbids AUTH while subscribed. One write therefore unsubscribes, authenticates and subscribes again.
bool Subscriber::Private::linkReauthenticate(const Command& auth)
{
    if (!isSubscribed || unconfirmed > 0)
        return false;
    const quint64 begin = link.writtenPosition();
    const auto send = [this](const Command& command) {
        if (const Status sent = isReady ? link.append(command) : Status(); !sent)
            link.drop(sent.error());
    };
    if (!patterns.isEmpty())
        send({ "PUNSUBSCRIBE" });
    if (!channels.isEmpty())
        send({ "UNSUBSCRIBE" });
    // The reply to AUTH is the next one that is not an array, so it queues like a pong.
    awaitedPongs.push_back({ [this](const Status& result) { authReplied(result); }, steadyNow() });
    send(auth);
    subscribe("PSUBSCRIBE", patterns);
    subscribe("SUBSCRIBE", channels);
    const qint64 atomicSize = link.spec().link == LinkKind::Tcp ? atomicTcpWrite : atomicRecordWrite;
    mayHaveMissedMessages = qint64(link.appendedPosition() - begin) > atomicSize;
    return true;
}

void Subscriber::Private::authReplied(const Status& result)
{
    link.reauthenticated(result);
    if (!isReady)
        return;
    if (!result && result.error().kind != ErrorKind::Authentication) {
        // For example, the ACL forbids UNSUBSCRIBE. A new connection authenticates with the new password.
        link.drop(makeError(ErrorKind::ConnectionLost, result.error().detail, link.endpoint()));
        link.hurry();
    } else if (mayHaveMissedMessages) {
        // `subscribed` follows the confirmations and tells the listener to read the keys again.
        unconfirmed = patterns.size() + channels.size();
        subscribedAt = steadyNow();
    }
}

void Subscriber::Private::linkReplied(ReplyView reply)
{
    if (prologue != Prologue::Done) {
        continuePrologue(reply);
        return;
    }
    if (reply.isArray()) {
        deliver(reply);
        return;
    }
    endRun();
    if (!isReady)
        return; // the handler has closed the subscription
    // Without any subscription, a pong is no array. BUSY in answer to a ping is a sign of life, too.
    if (!awaitedPongs.empty() && unconfirmed == 0)
        pongArrived(reply.isError() ? Status(fail(errorFromReply(reply.toByteArray(), link.endpoint()))) : Status());
    else if (reply.isError())
        link.drop(errorFromReply(reply.toByteArray(), link.endpoint()));
    else
        link.drop(makeError(ErrorKind::Protocol, QStringLiteral("no message of a subscription"), link.endpoint()));
}

// No allocation on this path: 10^5 messages a second come along here.
void Subscriber::Private::deliver(ReplyView reply)
{
    auto part = reply.begin();
    const QByteArrayView kind = reply.size() > 0 ? (*part).bytes() : QByteArrayView();
    const auto following = [&part] {
        ++part;
        return (*part).bytes();
    };
    PubSubMessage message;
    if (kind == "pmessage" && reply.size() == 4) {
        message.pattern = following();
    } else if (kind != "message" || reply.size() != 3) {
        endRun();
        if (kind == "psubscribe" || kind == "subscribe")
            confirm();
        else if (kind == "pong")
            pongArrived({});
        return;
    }
    message.channel = following();
    message.payload = following();
    message.body = *part;
    if (messageHandler)
        messageHandler(message);
}

void Subscriber::Private::endRun()
{
    if (runEndHandler)
        runEndHandler();
}

void Subscriber::Private::confirm()
{
    if (unconfirmed == 0 || --unconfirmed > 0)
        return;
    isSubscribed = true;
    cuts = 0;
    Q_EMIT q->subscribed();
}

void Subscriber::Private::pongArrived(Status status)
{
    if (awaitedPongs.empty())
        return;
    auto handler = std::move(awaitedPongs.front().handler);
    awaitedPongs.pop_front();
    if (handler)
        handler(std::move(status));
}

// Quiet is normal for a subscription, so it is asked for a sign of life from time to time.
void Subscriber::Private::checkLiveness()
{
    const Milliseconds patience = link.options().commandTimeout;
    const SteadyTime now = steadyNow();
    if (unconfirmed > 0 && now - subscribedAt > patience) {
        link.drop(makeError(ErrorKind::Timeout, QStringLiteral("the subscription was not confirmed"), link.endpoint()));
        return;
    }
    if (unconfirmed > 0) {
        livenessTimer.start(livenessStep());
        return;
    }
    const LinkKeepalive::Finding finding
        = LinkKeepalive(link.options().pulse)
              .look(now, link.lastReceived(),
                  awaitedPongs.empty() ? std::nullopt : std::optional(awaitedPongs.front().sentAt),
                  LinkKeepalive::patience(patience));
    if (finding.need == LinkKeepalive::Need::GiveUp) {
        link.drop(
            makeError(ErrorKind::Timeout, QStringLiteral("the subscription stopped responding"), link.endpoint()));
        return;
    }
    const auto wait = std::chrono::ceil<Milliseconds>(std::min(finding.next, now + std::chrono::seconds(1)) - now);
    livenessTimer.start(std::max(wait, Milliseconds(1)));
    if (finding.need == LinkKeepalive::Need::Question)
        ping({});
}

void Subscriber::Private::ping(UniqueFunction<void(Status)> handler)
{
    awaitedPongs.push_back({ std::move(handler), steadyNow() });
    // It waits before it is written: a write that finds the link dead ends everything that waits.
    if (Status sent = link.append(Command { "PING", QByteArray::number(++pings) }); !sent)
        link.drop(sent.error());
}

QByteArray Subscriber::Private::awaitedCommand() const
{
    if (prologue != Prologue::Done)
        return prologue == Prologue::AwaitingId ? "CLIENT ID" : "CLIENT TRACKING";
    if (unconfirmed == 0)
        return {};
    return patterns.isEmpty() ? "SUBSCRIBE" : "PSUBSCRIBE";
}

void Subscriber::Private::linkLost(const Error& error)
{
    endRun();
    const bool isCut
        = error.kind == ErrorKind::ConnectionLost && !awaitedCommand().isEmpty() && error.command == awaitedCommand();
    end(ErrorKind::ConnectionLost, error);
    if (!isCut || ++cuts < mostSubscriptionCuts) {
        Q_EMIT q->lost(error);
        return;
    }
    Error refusal = error;
    refusal.kind = ErrorKind::NotSupported;
    refusal.trouble = Trouble::ClosedAtCommand;
    cuts = 0;
    link.close();
    Q_EMIT q->lost(refusal);
}

void Subscriber::Private::end(ErrorKind kind, const Error& reason)
{
    livenessTimer.stop();
    isSubscribed = false;
    unconfirmed = 0;
    prologue = Prologue::Done;
    for (Ping& ping : std::exchange(awaitedPongs, {})) {
        if (ping.handler)
            ping.handler(fail(kind, reason.detail, link.endpoint()));
    }
}

void Subscriber::Private::openLink()
{
    if (isSuspended)
        opensOnResume = true;
    else
        link.open();
}

// The server would buffer every message for a stopped process. To the owner, this is a lost connection like any other.
void Subscriber::Private::setSuspended(bool isNow)
{
    isSuspended = isNow;
    if (!isSuspended) {
        if (std::exchange(opensOnResume, false))
            link.open();
        return;
    }
    if (link.state() == Connection::State::Idle || link.state() == Connection::State::Closed)
        return;

    const Error error
        = makeError(ErrorKind::ConnectionLost, QStringLiteral("the process was suspended"), link.endpoint());
    opensOnResume = link.options().reconnect;
    link.close();
    end(error.kind, error);
    Q_EMIT q->lost(error);
}

Subscriber::Subscriber(
    ConnectionSpec spec, std::shared_ptr<const CommandGate> gate, ConnectionOptions options, QObject* parent)
    : QObject(parent)
    , d(std::make_unique<Private>(this, std::move(spec), std::move(gate), std::move(options)))
{
}

Subscriber::~Subscriber()
{
    blockSignals(true);
    close();
}

void Subscriber::setMessageHandler(MessageHandler handler) { d->messageHandler = std::move(handler); }

void Subscriber::setRunEndHandler(UniqueFunction<void()> handler) { d->runEndHandler = std::move(handler); }

void Subscriber::open(const QList<QByteArray>& patterns, const QList<QByteArray>& channels)
{
    close();
    d->patterns = patterns;
    d->channels = channels;
    d->trackedPrefixes.reset();
    d->openLink();
}

void Subscriber::openTracking(const QList<QByteArray>& prefixes)
{
    close();
    d->patterns.clear();
    d->channels = { invalidationChannel };
    d->trackedPrefixes = prefixes;
    d->openLink();
}

void Subscriber::close()
{
    d->opensOnResume = false;
    d->link.close();
    d->end(ErrorKind::Cancelled, d->link.lastError());
}

void Subscriber::setPaused(bool isPaused) { d->link.setPaused(isPaused); }

bool Subscriber::isSubscribed() const { return d->isSubscribed; }

Error Subscriber::lastError() const { return d->link.lastError(); }

TrafficCounters Subscriber::traffic() const { return d->link.traffic(); }

qint64 Subscriber::lastHeardMs() const { return d->link.lastReceivedMs(); }

void Subscriber::mark(UniqueFunction<void(Status)> handler)
{
    if (d->isReady)
        d->ping(std::move(handler));
    else
        handler(fail(ErrorKind::ConnectionLost, d->link.lastError().detail, d->link.endpoint()));
}

} // namespace lockscope

#include "moc_subscriber.cpp"
