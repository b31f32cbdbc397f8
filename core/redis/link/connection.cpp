// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/connection.h"

#include "base/async/singleshot.h"
#include "base/logging.h"
#include "errors/diagnosis.h"
#include "redis/link/closedcommands.h"
#include "redis/link/linkkeepalive.h"
#include "redis/link/notouchmode.h"
#include "redis/link/retire.h"
#include "redis/link/serverlink.h"

#include <algorithm>
#include <deque>

namespace lockscope {

namespace {

// A command whose answer is awaited. Without a handler its answer will be thrown away in its turn.
struct Pending {
    ReplyHandler handler; ///< none: nobody waits for the answer as such, or it has timed out
    QByteArray name;
    SteadyTime sentAt;
    SteadyTime deadline;
    quint64 endPosition = 0; ///< where its last byte ends in the stream of all bytes sent
};

/// A command that waits for its turn: it is suspect, or one before it is.
struct HeldBack {
    Command command;
    ReplyHandler handler;
    Milliseconds timeout { 0 };
};

} // namespace

class Connection::Private final : public LinkUser {
public:
    Private(Connection* owner, ConnectionSpec spec, std::shared_ptr<const CommandGate> gate, ConnectionOptions options)
        : q(owner)
        , link(*this, std::move(spec), std::move(gate), std::move(options), RespReader::commandStringLimit)
        , deadlineTimer(&link)
    {
        link.setParent(owner);
        setUpSingleShot(deadlineTimer, &link, [this] { checkDeadlines(); });
    }

    void linkStateChanged(State state) override { Q_EMIT q->stateChanged(state); }
    void linkReady() override;
    void linkReplied(ReplyView reply) override;
    void linkLost(const Error& error) override;
    [[nodiscard]] QByteArray awaitedCommand() const override
    {
        return pending.empty() ? QByteArray() : pending.front().name;
    }
    [[nodiscard]] bool linkReauthenticate(const Command& auth) override
    {
        q->send(
            auth, [this](const Result<ReplyView>& reply) { link.reauthenticated(reply.transform([](ReplyView) {})); });
        return true;
    }

    void write(const Command& command, ReplyHandler handler, Milliseconds timeout);
    void greetBefore(const QByteArray& name);
    void switchNoTouchFor(const QByteArray& name);
    void judgeEnd(const Error& error);
    [[nodiscard]] Error closedError(const QByteArray& name) const;
    [[nodiscard]] bool mustWait(const QByteArray& name) const;
    void tryClosedAside(const QByteArray& name);
    void writeHeldBack();
    void failPending(ErrorKind readKind, const Error& reason);
    void watchDeadline(SteadyTime deadline);
    void checkDeadlines();
    void checkPulse(SteadyTime now, SteadyTime::duration longestWait);
    void sendAside(const Command& command);
    void expire(Pending& command);
    /// How a command without an answer ends: only what cannot have changed the server gets `readKind`.
    [[nodiscard]] Error endOf(const Pending& command, ErrorKind readKind, const QString& detail) const;

    Connection* q;
    ServerLink link;
    std::deque<Pending> pending;
    std::deque<HeldBack> heldBack;
    ClosedCommands closedCommands;
    std::optional<ServerTraits> traits; ///< empty until the server has replied to HELLO on this link
    NoTouchMode noTouch;
    QSet<QByteArray> refused; ///< command names, on this link
    bool isHelloQueued = false; ///< by greetBefore(), on this link
    bool awaitsHello = false; ///< later commands are held back until the reply shows how to send them
    std::unique_ptr<Connection> asideLink; ///< on which a closed command is tried again
    QTimer deadlineTimer;
    SteadyTime nextCheck = SteadyTime::max();
};

void Connection::Private::linkReady()
{
    traits.reset();
    noTouch = {};
    refused.clear();
    isHelloQueued = awaitsHello = false;
    checkPulse(steadyNow(), {});
    Q_EMIT q->ready();
}

void Connection::Private::linkReplied(ReplyView reply)
{
    if (pending.empty()) {
        // What nobody asked for is said before the link is closed.
        link.drop(reply.isError() ? errorFromReply(reply.toByteArray(), link.endpoint())
                                  : makeError(ErrorKind::Protocol, QStringLiteral("unexpected reply without a request"),
                                      link.endpoint()));
        return;
    }
    Pending answered = std::move(pending.front());
    pending.pop_front();
    if (closedCommands.hasSuspects())
        closedCommands.noteAnswer(answered.name);
    if (answered.name == "HELLO" && !traits)
        noTouch.noteServer(traits.emplace(ServerTraits::fromHello(reply)));
    if (answered.handler && reply.isError()) {
        Error error = errorFromReply(reply.toByteArray(), link.endpoint());
        error.command = answered.name;
        // In whatever words: who can do without the command must know.
        if (troubleOf(error) == Trouble::CommandMissing)
            error.kind = ErrorKind::NotSupported;
        const bool isUnknownToRedis6 = error.detail.startsWith(u"ERR Unknown subcommand");
        if (error.kind == ErrorKind::NotSupported || error.kind == ErrorKind::Permission || isUnknownToRedis6)
            refused.insert(answered.name);
        answered.handler(fail(std::move(error)));
    } else if (answered.handler) {
        answered.handler(reply);
    }
    if (!heldBack.empty())
        writeHeldBack();
}

void Connection::Private::write(const Command& command, ReplyHandler handler, Milliseconds timeout)
{
    if (link.options().keepsIdleTimes) {
        awaitsHello = awaitsHello || (isHelloQueued && !traits && command.name() == "HELLO");
        switchNoTouchFor(command.name());
        // A proxy that closes the connection at the switch is recognized only if the switch is sent alone.
        if (!pending.empty() && pending.back().name == "CLIENT NO-TOUCH"
            && closedCommands.isSuspect("CLIENT NO-TOUCH")) {
            heldBack.push_front({ command, std::move(handler), timeout });
            return;
        }
    }
    if (link.options().asking)
        sendAside({ "ASKING" });
    Pending& sent = pending.emplace_back();
    sent.handler = std::move(handler);
    sent.name = command.name();
    sent.sentAt = steadyNow();
    sent.deadline = sent.sentAt + (timeout.count() > 0 ? timeout : link.options().commandTimeout);
    sent.endPosition = link.appendedPosition() + quint64(command.wire().size());
    watchDeadline(sent.deadline);
    // It waits before it is written: a write that finds the link dead ends everything that waits, this one included.
    if (Status written = link.append(command); !written) {
        ReplyHandler refused = std::move(pending.back().handler);
        pending.pop_back();
        refused(fail(std::move(written.error())));
    }
}

void Connection::Private::greetBefore(const QByteArray& name)
{
    if (traits || isHelloQueued || !NoTouchMode::isTouchingRead(name))
        return;
    isHelloQueued = true;
    // Unlike INFO, HELLO needs no permission.
    q->send({ "HELLO" }, [this](const Result<ReplyView>& /*reply*/) {
        awaitsHello = false;
        writeHeldBack();
    });
}

void Connection::Private::switchNoTouchFor(const QByteArray& name)
{
    const std::optional<bool> isOn = noTouch.switchFor(name);
    if (!isOn || closedCommands.isClosed("CLIENT NO-TOUCH"))
        return;
    write(
        { "CLIENT", "NO-TOUCH", *isOn ? "ON" : "OFF" },
        [this](const Result<ReplyView>& reply) {
            if (!reply)
                noTouch.noteFailure(isRefusal(reply.error()));
        },
        Milliseconds(0));
}

Error Connection::Private::closedError(const QByteArray& name) const
{
    Error error = makeError(ErrorKind::NotSupported, {}, link.endpoint());
    error.trouble = Trouble::ClosedAtCommand;
    error.command = name;
    return error;
}

void Connection::Private::judgeEnd(const Error& error)
{
    if (!link.options().findsClosedCommands || error.kind != ErrorKind::ConnectionLost || pending.empty())
        return;
    QList<QByteArray> awaited;
    for (const Pending& command : pending) {
        if (!awaited.contains(command.name) && command.endPosition <= link.writtenPosition())
            awaited += command.name;
    }
    if (closedCommands.noteEnd(awaited, steadyNow()))
        link.hurry();
    if (!awaited.isEmpty() && closedCommands.isClosed(awaited.first()))
        qCInfo(logRedis).noquote() << link.endpoint() << "is closed at" << awaited.first() << "and gets it no more";
}

/// Without arguments, so that nothing can come of it: any answer tells that it is let through again. Not on our own
/// link, which may still end of it.
void Connection::Private::tryClosedAside(const QByteArray& name)
{
    const SteadyTime now = steadyNow();
    const bool isHarmless = CommandGate::isKnownRead(name) || name.startsWith("EVAL");
    if (asideLink || !isHarmless || !closedCommands.takeOverdue(name, now - link.options().closedFor, now))
        return;
    ConnectionOptions options = link.options();
    options.reconnect = options.findsClosedCommands = false;
    asideLink = std::make_unique<Connection>(link.spec(), link.gate(), options);
    QObject::connect(asideLink.get(), &Connection::ready, &link, [this, name] {
        asideLink->send(Command(name.split(' ')), [this, name](const Result<ReplyView>& reply) {
            if (reply || !reply.error().serverCode.isEmpty())
                closedCommands.noteOpen(name);
            QTimer::singleShot(0, &link, [this] { retire(asideLink); });
        });
    });
    QObject::connect(asideLink.get(), &Connection::lost, &link, [this] { retire(asideLink); });
    asideLink->open();
}

bool Connection::Private::mustWait(const QByteArray& name) const
{
    if (awaitsHello || pending.empty() || !closedCommands.hasSuspects())
        return awaitsHello;
    const bool maySwitch = noTouch.isSupported() && NoTouchMode::isTouchingRead(name);
    return closedCommands.isSuspect(name) || closedCommands.isSuspect(pending.back().name)
        || (maySwitch && closedCommands.isSuspect("CLIENT NO-TOUCH"));
}

void Connection::Private::writeHeldBack()
{
    while (!heldBack.empty() && link.state() == State::Ready && !mustWait(heldBack.front().command.name())) {
        HeldBack next = std::move(heldBack.front());
        heldBack.pop_front();
        write(next.command, std::move(next.handler), next.timeout);
    }
}

void Connection::Private::linkLost(const Error& error)
{
    judgeEnd(error);
    failPending(ErrorKind::ConnectionLost, error);
    Q_EMIT q->lost(error);
}

void Connection::Private::failPending(ErrorKind readKind, const Error& reason)
{
    deadlineTimer.stop();
    nextCheck = SteadyTime::max();
    // Handlers may send on a link that is already up again: these commands are not theirs.
    std::deque<Pending> ended = std::exchange(pending, {});
    std::deque<HeldBack> unsent = std::exchange(heldBack, {});
    for (Pending& command : ended) {
        if (command.handler)
            command.handler(fail(endOf(command, readKind, reason.detail)));
    }
    for (HeldBack& command : unsent)
        command.handler(fail(readKind, reason.detail, link.endpoint()));
}

Error Connection::Private::endOf(const Pending& command, ErrorKind readKind, const QString& detail) const
{
    const bool left = command.endPosition <= link.writtenPosition();
    const bool harmless = !left || CommandGate::isKnownRead(command.name);
    Error error = makeError(harmless ? readKind : ErrorKind::OutcomeUnknown,
        QString::fromLatin1(command.name) + QStringLiteral(": ") + detail, link.endpoint());
    error.command = command.name;
    return error;
}

void Connection::Private::watchDeadline(SteadyTime deadline)
{
    if (deadline >= nextCheck)
        return;
    nextCheck = deadline;
    const auto wait = std::chrono::ceil<Milliseconds>(deadline - steadyNow());
    deadlineTimer.start(std::max(wait, Milliseconds(1)));
}

void Connection::Private::checkDeadlines()
{
    nextCheck = SteadyTime::max();
    const SteadyTime now = steadyNow();
    std::vector<Pending> expired;
    SteadyTime next = SteadyTime::max();
    auto longestWait = SteadyTime::duration::zero();
    for (Pending& command : pending) {
        longestWait = std::max(longestWait, command.deadline - command.sentAt);
        if (!command.handler)
            continue;
        if (command.deadline > now) {
            next = std::min(next, command.deadline);
            continue;
        }
        Pending& end = expired.emplace_back();
        end.name = command.name;
        end.endPosition = command.endPosition;
        end.handler = std::move(command.handler);
    }
    if (next != SteadyTime::max())
        watchDeadline(next);
    if (link.state() == State::Ready)
        checkPulse(now, longestWait);
    for (Pending& command : expired)
        expire(command);
}

void Connection::Private::checkPulse(SteadyTime now, SteadyTime::duration longestWait)
{
    const bool isAsking = !pending.empty();
    const LinkKeepalive::Finding finding
        = LinkKeepalive(link.options().pulse)
              .look(now, link.lastReceived(), isAsking ? std::optional(pending.front().sentAt) : std::nullopt,
                  isAsking ? longestWait : LinkKeepalive::patience(link.options().commandTimeout));
    if (finding.need == LinkKeepalive::Need::GiveUp) {
        link.drop(makeError(ErrorKind::Timeout, QStringLiteral("the server stopped responding"), link.endpoint()));
        return;
    }
    if (finding.next != SteadyTime::max())
        watchDeadline(finding.next);
    if (finding.need == LinkKeepalive::Need::Question)
        sendAside({ "PING" }); // whatever comes back is a sign of life
}

// Nobody waits for its answer.
void Connection::Private::sendAside(const Command& command)
{
    Pending& aside = pending.emplace_back();
    aside.name = command.name();
    aside.sentAt = steadyNow();
    aside.deadline = aside.sentAt + LinkKeepalive::patience(link.options().commandTimeout);
    aside.endPosition = link.appendedPosition() + quint64(command.wire().size());
    if (const Status sent = link.append(command); !sent)
        pending.pop_back();
}

void Connection::Private::expire(Pending& command)
{
    qCInfo(logRedis).noquote() << link.endpoint() << command.name << "was not answered in time";
    command.handler(fail(endOf(command, ErrorKind::Timeout, QStringLiteral("no reply within the timeout"))));
}

Connection::Connection(
    ConnectionSpec spec, std::shared_ptr<const CommandGate> gate, ConnectionOptions options, QObject* parent)
    : QObject(parent)
    , d(std::make_unique<Private>(this, std::move(spec), std::move(gate), std::move(options)))
{
}

Connection::~Connection()
{
    blockSignals(true);
    close();
}

void Connection::open() { d->link.open(); }

void Connection::close(ErrorKind reason)
{
    d->link.close();
    d->failPending(reason, d->link.lastError());
}

Connection* Connection::makeAnother(QObject* parent) const
{
    return new Connection(d->link.spec(), d->link.gate(), d->link.options(), parent);
}

Connection::State Connection::state() const { return d->link.state(); }

const ConnectionSpec& Connection::spec() const { return d->link.spec(); }

std::shared_ptr<const CommandGate> Connection::gate() const { return d->link.gate(); }

const ConnectionOptions& Connection::options() const { return d->link.options(); }

bool Connection::findsClosedCommands() const { return d->link.options().findsClosedCommands; }

std::optional<ServerTraits> Connection::traits() const { return isReady() ? d->traits : std::nullopt; }

bool Connection::supportsNoTouch() const { return isReady() && d->noTouch.isSupported(); }

bool Connection::hasRefused(const QByteArray& command) const
{
    return d->refused.contains(command) || d->closedCommands.isClosed(command);
}

TrafficCounters Connection::traffic() const { return d->link.traffic(); }

Error Connection::lastError() const { return d->link.lastError(); }

qint64 Connection::lastHeardMs() const { return d->link.lastReceivedMs(); }

std::optional<SteadyTime> Connection::silentSince(Milliseconds patience) const
{
    if (!isReady() || d->pending.empty())
        return {};
    const SteadyTime heardAt = d->link.lastReceived();
    const bool isLate = steadyNow() - std::max(heardAt, d->pending.front().sentAt) >= patience;
    return isLate ? std::optional(heardAt) : std::nullopt;
}

qsizetype Connection::pendingCommands() const { return qsizetype(d->pending.size() + d->heldBack.size()); }

qint64 Connection::unsentBytes() const { return d->link.unsentBytes(); }

void Connection::send(const Command& command, ReplyHandler handler, Milliseconds timeout)
{
    if (!isReady()) {
        Error why = d->link.lastError();
        // Whoever is not let in can be asked for a password; everything else may be over with the next link.
        if (why.kind != ErrorKind::Authentication)
            why = makeError(ErrorKind::ConnectionLost,
                why.detail.isEmpty() ? QStringLiteral("not connected") : why.detail, d->link.endpoint());
        handler(fail(std::move(why)));
        return;
    }
    if (d->link.options().keepsIdleTimes)
        d->greetBefore(command.name());
    if (d->closedCommands.isClear() && !d->awaitsHello && d->heldBack.empty()) {
        d->write(command, std::move(handler), timeout);
    } else if (d->closedCommands.isClosed(command.name())) {
        d->tryClosedAside(command.name());
        handler(fail(d->closedError(command.name())));
    } else if (!d->heldBack.empty() || d->mustWait(command.name())) {
        d->heldBack.push_back({ command, std::move(handler), timeout });
    } else {
        d->write(command, std::move(handler), timeout);
    }
}

} // namespace lockscope

#include "moc_connection.cpp"
