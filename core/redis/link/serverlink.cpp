// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/serverlink.h"

#include "base/async/singleshot.h"
#include "base/files/secretfile.h"
#include "base/logging.h"
#include "errors/diagnosis.h"
#include "redis/kube/kubetarget.h"
#include "redis/link/handshake.h"
#include "redis/link/linkcredentials.h"
#include "redis/link/ownerrors.h"
#include "redis/servertroubles.h"

#include <QRandomGenerator>

#include <algorithm>

namespace lockscope {

namespace {

// How long one turn of the event loop may go on reading: other sockets, timers and threads' messages wait meanwhile.
constexpr Milliseconds readBudget { 2 };
constexpr Milliseconds standBackStep { 2 };
constexpr Milliseconds tunnelRefusalPause { 20'000 };
/// Each attempt starts kubectl twice and queries the API server.
constexpr Milliseconds kubeRetryPause { 1'000 };
/// Where all places for clients are taken, each attempt takes one from somebody else.
constexpr Milliseconds fullHousePause { 5'000 };
constexpr qsizetype earlyFlush = 1024 * 1024;
constexpr char tlsAlert = 0x15;

} // namespace

ServerLink::ServerLink(LinkUser& user, ConnectionSpec spec, std::shared_ptr<const CommandGate> gate,
    ConnectionOptions options, qsizetype stringLimit)
    : m_user(user)
    , m_spec(std::move(spec))
    , m_gate(std::move(gate))
    , m_options(std::move(options))
    , m_stringLimit(stringLimit)
    , m_endpoint(m_spec.endpoint().text())
    , m_connectTimer(this)
    , m_backoffTimer(this)
{
    if (m_spec.passwordProvider)
        m_credentials = new LinkCredentials(
            m_spec, [this](const Command& auth) { return sendAuth(auth); }, this);
    setUpSingleShot(m_backoffTimer, this, &ServerLink::connectNow);
    setUpSingleShot(m_connectTimer, this, [this] {
        const bool inTls = m_state == State::Securing;
        drop(makeError(inTls                   ? ErrorKind::Tls
                : m_state == State::Connecting ? ErrorKind::Connect
                                               : ErrorKind::Timeout,
            QStringLiteral("no answer within %1 ms").arg(m_options.connectTimeout.count()), m_endpoint));
    });
}

ServerLink::~ServerLink() { takeDown(); }

void ServerLink::open()
{
    if (m_state != State::Idle && m_state != State::Closed)
        return;
    m_failedAttempts = 0;
    if (m_credentials)
        m_credentials->linkOpened();
    connectNow();
}

void ServerLink::close()
{
    if (m_state == State::Closed)
        return;
    takeDown();
    m_lastError = makeError(ErrorKind::Cancelled, QStringLiteral("closed"), m_endpoint);
    setState(State::Closed);
}

void ServerLink::drop(const Error& reason)
{
    if (!m_transport)
        return;
    m_isTunnelRefused = reason.kind == ErrorKind::Ssh || reason.kind == ErrorKind::Kube;
    Error error = judgedEnd(reason);
    // Without a password nothing is sent that could be refused: the next step is.
    if ((m_state == State::Authenticating && !error.serverCode.isEmpty()) || error.serverCode == "NOAUTH") {
        if (const QString doubt = secretDoubt(m_spec.password); !doubt.isEmpty())
            error.detail += QStringLiteral("; ") + doubt;
    }
    if (m_credentials && LinkCredentials::isRejection(error, m_state == State::Authenticating))
        error = m_credentials->loginError(error);
    if (!m_doubtedName.isEmpty())
        m_options.clientName = std::exchange(m_doubtedName, {}); // it was not to blame
    const bool wasReady = m_state == State::Ready;
    const bool livedLong = wasReady && steadyNow() - m_readySince >= m_options.backoffLimit;
    takeDown();
    m_lastError = error;
    if (livedLong)
        m_failedAttempts = 0;
    qCInfo(logRedis).noquote() << m_endpoint << "lost:" << errorName(error.kind) << error.detail;
    const quint64 generation = m_generation;
    if (m_options.reconnect)
        backOff();
    else
        setState(State::Closed);
    if (generation == m_generation)
        m_user.linkLost(error);
}

void ServerLink::hurry()
{
    if (m_state != State::BackingOff)
        return;
    m_failedAttempts = 0;
    m_backoffTimer.start(0);
}

/// What the socket says of its end, with what this link knows of it.
Error ServerLink::judgedEnd(const Error& reason) const
{
    const bool isClosed = reason.kind == ErrorKind::ConnectionLost;
    Error error = isClosed && !m_lastWords.isEmpty() ? errorFromReply(m_lastWords, m_endpoint) : reason;
    if (m_state == State::Ready) {
        error.command = error.command.isEmpty() ? m_user.awaitedCommand() : error.command;
        return error;
    }
    const bool isPlain = m_spec.link == LinkKind::Tcp;
    if (m_state > State::Securing)
        error.command = handshake::command(m_state, m_spec, m_options).name();
    if (isPlain && m_firstByte == tlsAlert)
        error.trouble = Trouble::TlsWanted;
    else if (isPlain && isClosed && m_state > State::Securing && m_firstByte == 0)
        error.trouble = Trouble::ClosedAtOnce;
    // Once kubectl has worked, a watch outlasts an expired login and an announced pod that no longer exists.
    if (error.kind == ErrorKind::Kube && (m_wasReady || !m_spec.toldBy.isEmpty()))
        error.kind = ErrorKind::Connect;
    const bool isAway = error.kind == ErrorKind::Connect || error.kind == ErrorKind::Resolve;
    if (isAway && !kubeTargetOf(m_spec.endpoint()) && !m_wasReady && error.serverCode.isEmpty()
        && !m_spec.toldBy.isEmpty()) {
        error.trouble = Trouble::ToldOutOfReach;
        error.elsewhere = m_spec.toldBy;
    }
    return error;
}

/// Some proxies answer a command that they do not know by closing the connection, and the name is the first such.
bool ServerLink::tryWithoutName(const Error& end)
{
    // Through ssh a link is up before anybody has answered: what ssh itself could not do has nothing to do with names.
    if (m_state != State::Naming || end.kind != ErrorKind::ConnectionLost || !m_lastWords.isEmpty()
        || std::exchange(m_isNameJudged, true))
        return false;
    m_doubtedName = std::exchange(m_options.clientName, {});
    takeDown();
    m_backoffTimer.start(0);
    setState(State::BackingOff);
    return true;
}

Status ServerLink::append(const Command& command)
{
    // Without a gate nothing passes: that somebody forgot it must not open the server.
    if (!m_gate)
        return fail(ErrorKind::Internal, QStringLiteral("a link without a gate"), m_endpoint);
    if (const Status allowed = m_gate->check(command); !allowed)
        return allowed;
    ++m_traffic.commands;
    m_outgoing += command.wire();
    if (m_reading)
        return {}; // the end of this reading writes everything
    if (m_outgoing.size() >= earlyFlush) {
        flush();
    } else if (!m_flushQueued) {
        m_flushQueued = true;
        QMetaObject::invokeMethod(this, &ServerLink::flush, Qt::QueuedConnection);
    }
    return {};
}

void ServerLink::setPaused(bool isPaused)
{
    if (m_state == State::Ready)
        m_transport->setPaused(isPaused);
}

qint64 ServerLink::unsentBytes() const { return m_outgoing.size() + (m_transport ? m_transport->unsentBytes() : 0); }

qint64 ServerLink::lastReceivedMs() const
{
    return m_lastReceived == SteadyTime() ? 0 : wallTimeOf(m_lastReceived, SystemClock::instance()).toMSecsSinceEpoch();
}

void ServerLink::connectNow()
{
    ++m_generation;
    m_refusedAsPassword.reset();
    m_unknownDatabases.reset();
    m_reader = std::make_unique<RespReader>(m_stringLimit);
    m_lastWords.clear();
    m_firstByte = 0;
    m_transport = Transport::make(m_spec);
    connect(m_transport.get(), &Transport::securing, this, [this] { setState(State::Securing); });
    connect(m_transport.get(), &Transport::opened, this, &ServerLink::advance);
    connect(m_transport.get(), &Transport::readable, this, [this] { readAvailable(false); });
    connect(m_transport.get(), &Transport::closed, this, &ServerLink::transportClosed);
    m_connectTimer.start(m_options.connectTimeout);
    const quint64 generation = m_generation;
    setState(State::Connecting);
    if (generation == m_generation)
        m_transport->open();
}

void ServerLink::setState(State state)
{
    if (state == m_state)
        return;
    Q_ASSERT(handshake::isAllowed(m_state, state));
    qCDebug(logRedis).noquote() << m_endpoint << m_state << "->" << state;
    m_state = state;
    m_user.linkStateChanged(state);
}

// One step of the handshake is done: go to the next state and send what it asks.
void ServerLink::advance()
{
    const quint64 generation = m_generation;
    const State state = handshake::next(m_state, m_spec, m_options);
    if (state == State::Ready) {
        m_connectTimer.stop();
        m_readySince = steadyNow();
        m_lastWords.clear();
        if (!m_doubtedName.isEmpty())
            qCInfo(logRedis).noquote() << m_endpoint << "is closed at CLIENT SETNAME; going on without a name";
        m_doubtedName.clear();
        if (std::exchange(m_wasReady, true))
            ++m_traffic.reconnects;
    }
    setState(state);
    if (generation != m_generation)
        return;
    if (state == State::Ready) {
        if (m_credentials)
            m_credentials->linkReady();
        m_user.linkReady();
        return;
    }
    const Command command = m_credentials && state == State::Authenticating
        ? m_credentials->authCommand()
        : handshake::command(state, m_spec, m_options);
    if (const Status sent = append(command); !sent)
        drop(sent.error());
}

bool ServerLink::sendAuth(const Command& auth)
{
    if (m_state == State::Ready)
        return m_user.linkReauthenticate(auth);
    m_connectTimer.start(m_options.connectTimeout);
    if (const Status sent = append(auth); !sent)
        drop(sent.error());
    return true;
}

/// Whether the reply to the handshake's AUTH leads to another AUTH with a new password.
bool ServerLink::retriesLogin(const Status& judged)
{
    if (!m_credentials || m_state != State::Authenticating)
        return false;
    if (judged)
        m_credentials->accepted();
    if (judged || !LinkCredentials::isRejection(judged.error(), true) || !m_credentials->retryLogin())
        return false;
    m_connectTimer.stop(); // the password command has its own timeout
    return true;
}

void ServerLink::reauthenticated(const Status& result)
{
    if (result)
        m_credentials->accepted();
    else
        m_credentials->reauthenticationFailed(result.error());
}

void ServerLink::readyReply(ReplyView reply)
{
    // Some services keep the socket open when a token expires. A new connection logs in again.
    if (m_credentials && reply.isError() && reply.bytes().startsWith("NOAUTH"))
        drop(makeError(ErrorKind::ConnectionLost, errorFromReply(reply.toByteArray()).detail, m_endpoint));
    else
        m_user.linkReplied(reply);
}

void ServerLink::handshakeReply(ReplyView reply)
{
    m_lastWords = reply.isError() ? reply.toByteArray() : QByteArray();
    Status judged = handshake::judge(m_state, reply, m_endpoint);
    if (retriesLogin(judged))
        return;
    if (m_state == State::Authenticating && m_spec.isLoneWord && reply.isError()) {
        // redis://X@host: X is no password here, and may be a user who needs none.
        if (!m_refusedAsPassword) {
            m_refusedAsPassword = judged;
            if (const Status sent = append({ "AUTH", m_spec.password.reveal(), "" }); !sent)
                drop(sent.error());
            return;
        }
        if (!reply.bytes().startsWith("WRONGPASS")) // Redis 5 has no users
            judged = *m_refusedAsPassword;
    }

    const bool isPasswordNeedless = m_state == State::Authenticating && reply.isError() && judged;
    if (isPasswordNeedless)
        qCWarning(logRedis).noquote() << m_endpoint << "has no password set; connecting without a password";

    if (m_unknownDatabases) {
        const QList<Error> told = reply.isError() ? QList<Error>() : serverTroubles(reply.bytes(), m_spec);
        const bool isSentinel = !told.isEmpty() && told.first().trouble == Trouble::Sentinel;
        judged = fail(isSentinel ? told.first() : *m_unknownDatabases);
    } else if (m_state == State::Selecting && !judged && judged.error().kind == ErrorKind::NotSupported) {
        m_unknownDatabases = judged.error();
        judged = append({ "INFO" });
        if (judged)
            return;
    }
    if (!judged)
        drop(judged.error());
    else
        advance();
}

void ServerLink::readAvailable(bool everything)
{
    if (m_reading || !m_transport)
        return;
    if (!everything && standsBack())
        return readLater(standBackStep);
    m_reading = true;
    readOnce(everything);
    m_user.linkReadEnded();
    m_reading = false;
    m_retiredReaders.clear();
    if (m_closedWhileReading) {
        const std::unique_ptr<Error> error = std::move(m_closedWhileReading);
        if (!tryWithoutName(*error))
            drop(*error);
        return;
    }
    // The last reading of a link that has ended: what was asked for meanwhile never leaves.
    if (!everything)
        flush();
}

void ServerLink::readOnce(bool everything)
{
    const quint64 generation = m_generation;
    RespReader& reader = *m_reader;
    const SteadyTime until = steadyNow() + readBudget;
    for (unsigned replies = 0; generation == m_generation;) {
        switch (reader.next()) {
        case RespReader::Progress::Reply:
            if (reader.reply().isError())
                noteOwnError(m_endpoint, reader.reply().bytes());
            if (m_state == State::Ready)
                readyReply(reader.reply());
            else
                handshakeReply(reader.reply());
            if (++replies % 64 == 0 && !everything && (steadyNow() > until || standsBack()))
                return readLater(Milliseconds(0));
            break;
        case RespReader::Progress::NeedMore:
            if (!fetch(generation))
                return;
            break;
        case RespReader::Progress::Broken: {
            Error error = reader.error();
            error.endpoint = m_endpoint;
            drop(error);
            return;
        }
        }
    }
}

bool ServerLink::standsBack() const { return m_options.standsBackFor && m_options.standsBackFor->comesFirst(); }

void ServerLink::readLater(Milliseconds delay)
{
    if (std::exchange(m_continuationQueued, true))
        return;
    QTimer::singleShot(delay, this, [this] {
        m_continuationQueued = false;
        readAvailable(false);
    });
}

bool ServerLink::fetch(quint64 generation)
{
    const qint64 size = m_transport->read(m_chunk.data(), qint64(m_chunk.size()));
    if (size <= 0 || generation != m_generation)
        return false;
    m_traffic.bytesReceived += quint64(size);
    m_firstByte = m_firstByte == 0 ? m_chunk.front() : m_firstByte;
    m_lastReceived = steadyNow();
    const QByteArrayView bytes(m_chunk.data(), size);
    if (m_state != State::Ready || !m_user.linkConsumed(bytes))
        m_reader->feed(bytes);
    return true;
}

void ServerLink::transportClosed(const Error& error)
{
    if (m_reading) {
        m_closedWhileReading = std::make_unique<Error>(error);
        return;
    }
    // What the server said last is often the reason why it closed.
    const quint64 generation = m_generation;
    readAvailable(true);
    if (generation == m_generation && !tryWithoutName(error))
        drop(error);
}

void ServerLink::flush()
{
    m_flushQueued = false;
    if (m_outgoing.isEmpty() || !m_transport || m_reading)
        return;
    m_traffic.bytesSent += quint64(m_outgoing.size());
    m_transport->write(m_outgoing);
    m_outgoing.resize(0);
    m_transport->flush();
}

void ServerLink::takeDown()
{
    ++m_generation;
    m_connectTimer.stop();
    m_backoffTimer.stop();
    if (m_credentials)
        m_credentials->linkDown();
    m_outgoing.clear();
    m_closedWhileReading.reset();
    if (m_transport) {
        m_transport->disconnect(this);
        m_transport->abort();
        // Often one of the socket's own signals brought us here.
        m_transport.release()->deleteLater();
    }
    if (m_reader)
        m_retiredReaders.push_back(std::move(m_reader));
    if (!m_reading)
        m_retiredReaders.clear();
}

void ServerLink::backOff()
{
    const Milliseconds delay = backoffDelay();
    m_backoffTimer.start(delay);
    setState(State::BackingOff);
}

// Doubles from attempt to attempt; the random half keeps many clients of a restarted server apart.
Milliseconds ServerLink::backoffDelay()
{
    const int attempt = std::min(m_failedAttempts++, 16);
    Milliseconds longest = std::min(m_options.backoffFirst * (1 << attempt), m_options.backoffLimit);
    if (isFinal(m_lastError))
        longest = m_options.backoffLimit;
    // A guarded host shuts out whoever knocks too often with the wrong key.
    if (m_isTunnelRefused)
        longest = std::max(longest, tunnelRefusalPause);
    if (kubeTargetOf(m_spec.endpoint()))
        longest = std::max(longest, kubeRetryPause);
    if (troubleOf(m_lastError) == Trouble::TooManyClients)
        longest = std::max(longest, fullHousePause);
    return longest / 2 + Milliseconds(QRandomGenerator::global()->bounded(int(longest.count()) / 2 + 1));
}

} // namespace lockscope

#include "moc_serverlink.cpp"
