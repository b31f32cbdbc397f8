// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/stepproxy.h"

#include "lab/checks/respframe.h"
#include "redis/command.h"

#include <QCryptographicHash>
#include <QNetworkProxy>
#include <QTcpSocket>

#include <algorithm>
#include <deque>

namespace lockscope {

namespace {

/// Clients neither retry nor reconnect after this error, so the lock's own code has to handle it.
constexpr char fakedErrorReply[] = "-OOM command not allowed when used memory > 'maxmemory'.\r\n";
/// A connection is closed if its unforwarded commands exceed this.
constexpr qsizetype mostProxiedBytes = qsizetype(64) * 1024 * 1024;
constexpr qsizetype recordedReplyBytes = 256;

/// The default user of a sandbox accepts any password, but only if the command names that user.
QByteArray loginAsDefaultUser(QByteArrayList words)
{
    if (words.size() == 2)
        words.insert(1, QByteArray());
    const qsizetype password = passwordPlace(words);
    words[password - 1] = "default";
    words[password] = "unused";
    return Command(words).wire();
}

} // namespace

/// One connection of the client, and its other half to the server.
class StepProxy::Pipe final : public QObject {
public:
    Pipe(StepProxy& proxy, QTcpSocket* client, int server);
    void pump();
    void end();
    void resume();
    void passWaiting(std::shared_ptr<ProxiedCommand> record, std::optional<Failure> failure);
    [[nodiscard]] std::optional<Waiting> waiting() const;
    [[nodiscard]] int number() const { return m_number; }
    [[nodiscard]] int server() const { return m_server; }
    [[nodiscard]] bool isIdle() const { return m_awaited.empty(); }
    [[nodiscard]] bool hasAllReplies() const;
    [[nodiscard]] bool isStopped() const { return m_isStopped || m_proxy.m_isStopped; }

private:
    struct Awaited {
        std::shared_ptr<ProxiedCommand> command; ///< null for housekeeping
        std::optional<Failure> failure;
        bool stops = false;
        bool isOwn = false; ///< the proxy sent the command, so the client must not see the reply
    };

    /// Each returns whether it has passed on one frame.
    bool passCommand();
    bool passReply();
    bool dispatch(const QByteArray& frame, const QByteArrayList& words, Awaited awaited);
    void noteClientGone();
    void forward(const QByteArray& frame, const QByteArrayList& words, std::optional<Failure> failure);
    [[nodiscard]] QByteArray firstFrame(const QByteArray& bytes);
    void stop();

    StepProxy& m_proxy;
    QTcpSocket* const m_client;
    QTcpSocket m_upstream;
    const int m_server;
    const int m_number;
    QByteArray m_commands;
    QByteArray m_replies;
    std::deque<Awaited> m_awaited;
    bool m_isStopped = false;
    bool m_isWriteless = false;
    bool m_isInTransaction = false;
    bool m_isClientGone = false;
    bool m_isEnding = false;
};

StepProxy::Pipe::Pipe(StepProxy& proxy, QTcpSocket* client, int server)
    : QObject(&proxy)
    , m_proxy(proxy)
    , m_client(client)
    , m_server(server)
    , m_number(++proxy.m_accepted)
{
    m_client->setParent(this);
    m_client->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    for (QTcpSocket* socket : { m_client, &m_upstream })
        connect(socket, &QIODevice::readyRead, this, &Pipe::pump);
    connect(m_client, &QAbstractSocket::errorOccurred, this, &Pipe::noteClientGone, Qt::QueuedConnection);
    connect(&m_upstream, &QAbstractSocket::errorOccurred, this, &Pipe::end, Qt::QueuedConnection);
    connect(&m_upstream, &QAbstractSocket::connected, this,
        [this] { m_upstream.setSocketOption(QAbstractSocket::LowDelayOption, 1); });

    const Endpoint address = proxy.m_servers[server].endpoint();
    m_upstream.setProxy(QNetworkProxy::NoProxy);
    m_upstream.connectToHost(address.host, address.port);
}

void StepProxy::Pipe::pump()
{
    if (m_isEnding)
        return;
    if (m_client->isOpen())
        m_commands += m_client->readAll();
    m_replies += m_upstream.readAll();

    bool hasPassed = true;
    while (hasPassed && !m_isEnding && !isStopped())
        hasPassed = (!m_proxy.m_passesOnRequest && passCommand()) || passReply();

    const bool isDrained = m_isClientGone && isIdle() && !waiting();
    if (isDrained || m_commands.size() > mostProxiedBytes)
        end();
    m_proxy.m_onActivity();
}

void StepProxy::Pipe::noteClientGone()
{
    if (!m_proxy.m_passesOnRequest)
        return end();
    m_isClientGone = true;
    pump();
}

std::optional<StepProxy::Waiting> StepProxy::Pipe::waiting() const
{
    const qsizetype length = isIdle() ? respFrameLength(m_commands) : 0;
    if (length == 0)
        return std::nullopt;
    return Waiting { m_number, respCommandWords(QByteArrayView(m_commands).first(std::max<qsizetype>(length, 0))) };
}

void StepProxy::Pipe::passWaiting(std::shared_ptr<ProxiedCommand> record, std::optional<Failure> failure)
{
    const QByteArray frame = firstFrame(m_commands);
    if (!frame.isEmpty())
        dispatch(frame, respCommandWords(frame), { std::move(record), failure, false, false });
}

bool StepProxy::Pipe::hasAllReplies() const
{
    QByteArrayView rest = m_replies;
    for (size_t i = 0; i < m_awaited.size(); ++i) {
        const qsizetype length = respFrameLength(rest);
        if (length <= 0)
            return false;
        rest = rest.sliced(length);
    }
    return true;
}

QByteArray StepProxy::Pipe::firstFrame(const QByteArray& bytes)
{
    const qsizetype length = respFrameLength(bytes);
    if (length < 0)
        end();
    return bytes.left(std::max<qsizetype>(length, 0));
}

bool StepProxy::Pipe::passCommand()
{
    const QByteArray frame = firstFrame(m_commands);
    if (frame.isEmpty())
        return false;
    const QByteArrayList words = respCommandWords(frame);

    Awaited awaited;
    if (!isHousekeeping(words)) {
        awaited.stops = m_proxy.m_stopPoint && m_proxy.m_stopPoint->command == m_proxy.m_counted;
        if (awaited.stops && !m_proxy.m_stopPoint->isReply) {
            stop();
            return false;
        }
        if (m_proxy.m_counted++ >= m_proxy.m_firstFailing)
            awaited.failure = m_proxy.m_failure;
        awaited.command = std::make_shared<ProxiedCommand>(ProxiedCommand { words, steadyNow(), {} });
        m_proxy.m_log.push_back(awaited.command);
    }
    if (m_proxy.m_failure == Failure::Outage && m_proxy.m_counted > m_proxy.m_firstFailing)
        awaited.failure = Failure::LostCommand;
    return dispatch(frame, words, std::move(awaited));
}

bool StepProxy::Pipe::dispatch(const QByteArray& frame, const QByteArrayList& words, Awaited awaited)
{
    m_commands.remove(0, frame.size());

    if (awaited.failure == Failure::LostCommand) {
        end();
        return false;
    }
    if (awaited.failure != Failure::NoReply)
        forward(frame, words, awaited.failure);

    const bool hasOneReply = !words.isEmpty() && !words.first().endsWith("SUBSCRIBE");
    if (hasOneReply)
        m_awaited.push_back(std::move(awaited));
    return true;
}

void StepProxy::Pipe::forward(const QByteArray& frame, const QByteArrayList& words, std::optional<Failure> failure)
{
    const bool refusesWrites = failure == Failure::RefusedWrites;
    if (refusesWrites != m_isWriteless && !m_isInTransaction) {
        m_isWriteless = refusesWrites;
        m_upstream.write(Command({ "AUTH", refusesWrites ? writelessUser : "default", "unused" }).wire());
        m_awaited.push_back({ {}, {}, false, true });
    }

    const QByteArray name = words.value(0);
    const bool endsTransaction = name == "EXEC" || name == "DISCARD";
    m_isInTransaction = !endsTransaction && (m_isInTransaction || name == "MULTI");

    // A harmless substitute keeps the replies in order, and ends a transaction that the client considers over.
    if (failure == Failure::ErrorReply)
        m_upstream.write(endsTransaction ? "DISCARD\r\n" : "PING\r\n");
    else if (m_proxy.m_acceptsAnyLogin && passwordPlace(words) > 0)
        m_upstream.write(loginAsDefaultUser(words));
    else
        m_upstream.write(m_proxy.withForgottenScripts(frame, words, m_server));
}

bool StepProxy::Pipe::passReply()
{
    const QByteArray frame = firstFrame(m_replies);
    if (frame.isEmpty() || m_proxy.withholdsReplies())
        return false;

    const bool isMessage = m_awaited.empty() || frame.startsWith('>');
    const Awaited awaited = isMessage ? Awaited() : m_awaited.front();
    if (awaited.stops && m_proxy.m_stopPoint) {
        stop();
        return false;
    }
    if (awaited.failure == Failure::LostReply) {
        end();
        return false;
    }

    const QByteArray reply = awaited.failure == Failure::ErrorReply ? QByteArray(fakedErrorReply) : frame;
    if (awaited.command)
        awaited.command->reply = m_proxy.m_passesOnRequest ? reply.left(recordedReplyBytes) : reply;
    if (!isMessage)
        m_awaited.pop_front();
    m_replies.remove(0, frame.size());
    if (!awaited.isOwn && m_client->state() == QAbstractSocket::ConnectedState)
        m_client->write(reply);
    return true;
}

void StepProxy::Pipe::stop()
{
    m_proxy.m_stopPoint.reset();
    (m_proxy.m_scope == Scope::Client ? m_proxy.m_isStopped : m_isStopped) = true;
}

void StepProxy::Pipe::resume()
{
    m_isStopped = false;
    pump();
}

void StepProxy::Pipe::end()
{
    if (std::exchange(m_isEnding, true))
        return;
    for (QTcpSocket* socket : { m_client, &m_upstream }) {
        socket->flush();
        socket->abort();
    }
    std::erase(m_proxy.m_pipes, this);
    deleteLater();
}

StepProxy::StepProxy(QList<ConnectionSpec> servers, std::function<void()> onActivity)
    : m_servers(std::move(servers))
    , m_onActivity(std::move(onActivity))
{
}

StepProxy::~StepProxy() { closeConnections(); }

Status StepProxy::listen(quint16 port)
{
    for (int server = 0; server < m_servers.size(); ++server) {
        auto door = std::make_unique<QTcpServer>();
        door->setProxy(QNetworkProxy::NoProxy);
        if (!door->listen(QHostAddress::LocalHost, port))
            return fail(ErrorKind::Connect, door->errorString());
        connect(
            door.get(), &QTcpServer::newConnection, this, [this, server] { accept(*m_doors[size_t(server)], server); });
        m_doors.push_back(std::move(door));
    }
    if (port == 0)
        return {};

    // A client may resolve "localhost" to ::1, where it must not find another server. The system may lack IPv6.
    m_ipv6Door.setProxy(QNetworkProxy::NoProxy);
    connect(&m_ipv6Door, &QTcpServer::newConnection, this, [this] { accept(m_ipv6Door, 0); });
    const bool isTaken = !m_ipv6Door.listen(QHostAddress::LocalHostIPv6, port)
        && m_ipv6Door.serverError() == QAbstractSocket::AddressInUseError;
    if (isTaken)
        return fail(ErrorKind::Connect, m_ipv6Door.errorString());
    return {};
}

void StepProxy::stopListening()
{
    for (const auto& door : m_doors)
        door->close();
    m_ipv6Door.close();
}

QList<ConnectionSpec> StepProxy::doors() const
{
    QList<ConnectionSpec> specs = m_servers;
    for (size_t i = 0; i < m_doors.size(); ++i)
        specs[qsizetype(i)].endpoints = { Endpoint { QStringLiteral("127.0.0.1"), m_doors[i]->serverPort(), {} } };
    return specs;
}

void StepProxy::accept(QTcpServer& door, int server)
{
    while (QTcpSocket* const client = door.nextPendingConnection()) {
        if (m_down.contains(server)) {
            client->abort();
            client->deleteLater();
        } else {
            m_pipes.push_back(new Pipe(*this, client, server));
        }
    }
}

bool StepProxy::isIdle() const { return std::ranges::all_of(m_pipes, &Pipe::isIdle); }

bool StepProxy::hasNothingInFlight() const { return std::ranges::all_of(m_pipes, &Pipe::hasAllReplies); }

void StepProxy::stopAt(StopPoint point, Scope scope)
{
    m_counted = 0;
    m_stopPoint = point;
    m_scope = scope;
}

void StepProxy::withholdRepliesFrom(int command)
{
    m_counted = 0;
    m_firstDelayed = command;
}

bool StepProxy::isWithholding() const
{
    return m_isStopped || withholdsReplies() || std::ranges::any_of(m_pipes, &Pipe::isStopped);
}

void StepProxy::failFrom(int command, Failure failure)
{
    m_counted = 0;
    m_firstFailing = command;
    m_failure = failure;
}

void StepProxy::takeDown(int server)
{
    m_down.insert(server);
    for (Pipe* pipe : std::vector<Pipe*>(m_pipes)) {
        if (pipe->server() == server)
            pipe->end();
    }
}

void StepProxy::closeConnections(std::optional<int> kept)
{
    for (Pipe* pipe : std::vector<Pipe*>(m_pipes)) {
        if (pipe->number() != kept)
            pipe->end();
    }
}

void StepProxy::forgetScripts() { m_loadedScripts.assign(size_t(m_servers.size()), {}); }

QByteArray StepProxy::withForgottenScripts(const QByteArray& frame, QByteArrayList words, int server)
{
    if (m_loadedScripts.empty() || words.size() < 2)
        return frame;
    QSet<QByteArray>& loaded = m_loadedScripts[size_t(server)];
    const QByteArray name = words[0] == "SCRIPT" ? words[1].toUpper() : words[0];

    const bool isCall = name.startsWith("EVALSHA");
    const bool isQuery = name == "EXISTS" && words[0] == "SCRIPT";
    if (!isCall && !isQuery) {
        const QByteArray source = words.value(name == "LOAD" ? 2 : 1);
        if (name == "LOAD" || name.startsWith("EVAL"))
            loaded.insert(QCryptographicHash::hash(source, QCryptographicHash::Sha1).toHex());
        return frame;
    }

    // The server itself then replies as it would without the script, also inside a transaction.
    for (qsizetype i = isCall ? 1 : 2; i < (isCall ? 2 : words.size()); ++i) {
        if (!loaded.contains(words[i].toLower()))
            words[i].fill('0');
    }
    return Command(words).wire();
}

void StepProxy::heal()
{
    m_stopPoint.reset();
    m_isStopped = false;
    m_firstDelayed.reset();
    m_failure.reset();
    m_loadedScripts.clear();
    for (Pipe* pipe : std::vector<Pipe*>(m_pipes))
        pipe->resume();
}

std::optional<StepProxy::Waiting> StepProxy::waiting() const
{
    for (const Pipe* pipe : m_pipes) {
        if (std::optional<Waiting> command = pipe->waiting())
            return command;
    }
    return std::nullopt;
}

void StepProxy::pass(int connection, std::shared_ptr<ProxiedCommand> record, std::optional<Failure> failure)
{
    const auto pipe = std::ranges::find(m_pipes, connection, &Pipe::number);
    if (pipe == m_pipes.end())
        return;
    std::rotate(pipe, pipe + 1, m_pipes.end());
    m_pipes.back()->passWaiting(std::move(record), failure);
}

bool StepProxy::isAnswered(int connection) const
{
    const auto pipe = std::ranges::find(m_pipes, connection, &Pipe::number);
    return pipe == m_pipes.end() || (*pipe)->isIdle();
}

} // namespace lockscope
