// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/sandboxserver.h"

#include "base/files/savefile.h"
#include "base/platform/descriptors.h"
#include "base/platform/serverprocess.h"
#include "base/randomtoken.h"

#include <QDir>
#include <QFile>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <array>
#include <cstring>
#include <thread>

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace lockscope {

namespace {

constexpr int portAttempts = 5;
constexpr quint16 highestPort = 55'535; // the bus of a cluster node listens 10 000 ports above it
constexpr qsizetype longestSocketPath = sizeof(sockaddr_un::sun_path) - 1;

// Closes a descriptor at the end of the scope.
class Descriptor {
public:
    explicit Descriptor(int fd)
        : m_fd(fd)
    {
    }
    ~Descriptor()
    {
        if (m_fd >= 0)
            ::close(m_fd);
    }
    Q_DISABLE_COPY(Descriptor)
    [[nodiscard]] int get() const { return m_fd; }

private:
    int m_fd;
};

/// Binds to a loopback port, or to any free one if `port` is 0. Returns the bound port, or 0.
quint16 bindLoopback(const Descriptor& socket, quint16 port)
{
    sockaddr_in address {};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(port);
    socklen_t length = sizeof address;
    auto* generic = reinterpret_cast<sockaddr*>(&address);
    if (::bind(socket.get(), generic, length) != 0 || ::getsockname(socket.get(), generic, &length) != 0)
        return 0;
    return ntohs(address.sin_port);
}

quint16 anyFreePort() { return bindLoopback(Descriptor(openStreamSocket(AF_INET)), 0); }

void allowAddressReuse(const Descriptor& socket)
{
    const int on = 1;
    ::setsockopt(socket.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
}

/// A socket that is bound but does not listen. The system then assigns the port to no other program, and refuses
/// connections while the server is down. Null if the port is in use, or if the server could not bind it too (BSD).
std::unique_ptr<Descriptor> reserveLoopbackPort(quint16 port)
{
    auto reservation = std::make_unique<Descriptor>(openStreamSocket(AF_INET));
    if (bindLoopback(*reservation, port) == 0)
        return nullptr;
    allowAddressReuse(*reservation);

    const Descriptor likeServer(openStreamSocket(AF_INET));
    allowAddressReuse(likeServer);
    if (bindLoopback(likeServer, port) == 0)
        return nullptr;
    return reservation;
}

quint16 freePort()
{
    quint16 port = anyFreePort();
    for (int attempt = 0; attempt < 100 && port > highestPort; ++attempt)
        port = anyFreePort();
    return port;
}

// Whether the server answers on its socket. NOAUTH is an answer, LOADING is none yet.
bool answers(const QByteArray& path)
{
    const Descriptor probe(openStreamSocket(AF_UNIX));
    sockaddr_un address {};
    address.sun_family = AF_UNIX;
    std::memcpy(address.sun_path, path.constData(), size_t(path.size()));
    const timeval patience { 1, 0 };
    ::setsockopt(probe.get(), SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    if (::connect(probe.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
        return false;
    if (::send(probe.get(), "PING\r\n", 6, MSG_NOSIGNAL) != 6)
        return false;
    std::array<char, 64> reply {};
    const ssize_t size = ::recv(probe.get(), reply.data(), reply.size(), 0);
    return size > 0 && !QByteArrayView(reply.data(), size).startsWith("-LOADING");
}

QString findProgram(const QString& program)
{
    const QString found = QStandardPaths::findExecutable(program);
    if (!found.isEmpty() || program != QLatin1StringView("redis-server"))
        return found;
    return QStandardPaths::findExecutable(QStringLiteral("valkey-server"));
}

} // namespace

class SandboxServer::Private {
public:
    explicit Private(Options o)
        : options(std::move(o))
    {
    }

    [[nodiscard]] Status prepare();
    [[nodiscard]] Status writePassword();
    [[nodiscard]] Status launch();
    [[nodiscard]] Status launchOnce();
    [[nodiscard]] Status waitUntilReady();
    [[nodiscard]] QStringList commandLine() const;
    [[nodiscard]] QByteArray logText() const;
    [[nodiscard]] ConnectionSpec specOf(LinkKind link, const Endpoint& endpoint) const;

    Options options;
    QString executable;
    std::unique_ptr<QTemporaryDir> folder;
    QString socketPath;
    QString configFile; ///< keeps the password out of the process list; empty without a password
    Secret password;
    quint16 port = 0;
    std::unique_ptr<Descriptor> portReservation; ///< keeps the port for restart()
    ServerProcess process; // after the folder, so that it is killed before the folder is removed
    bool debugCommandKnown = true; ///< servers before 7.0 refuse the option that allows DEBUG
};

Status SandboxServer::Private::prepare()
{
    executable = findProgram(options.program);
    if (executable.isEmpty()) {
        return fail(ErrorKind::NotSupported,
            QStringLiteral("%1 is not installed (Debian package: redis-server)").arg(options.program));
    }
    for (const QString& base : { QDir::tempPath(), QStringLiteral("/tmp") }) {
        folder = std::make_unique<QTemporaryDir>(base + QStringLiteral("/lockscope-XXXXXX"));
        socketPath = folder->filePath(QStringLiteral("redis.sock"));
        if (folder->isValid() && QFile::encodeName(socketPath).size() <= longestSocketPath)
            return options.hasPassword ? writePassword() : Status();
    }
    return fail(ErrorKind::Storage,
        QStringLiteral("cannot create a temporary folder for the sandbox: ") + folder->errorString());
}

Status SandboxServer::Private::writePassword()
{
    password = Secret(randomToken());
    configFile = folder->filePath(QStringLiteral("redis.conf"));
    return saveFile(configFile, "requirepass " + password.reveal() + '\n');
}

ConnectionSpec SandboxServer::Private::specOf(LinkKind link, const Endpoint& endpoint) const
{
    ConnectionSpec spec;
    spec.link = link;
    spec.endpoints = { endpoint };
    spec.password = password;
    // With a user name, AUTH still succeeds after the password has been removed.
    if (!password.isEmpty())
        spec.user = QStringLiteral("default");
    return spec;
}

QStringList SandboxServer::Private::commandLine() const
{
    QStringList line { QStringLiteral("--port"), QString::number(port), QStringLiteral("--bind"),
        QStringLiteral("127.0.0.1"), QStringLiteral("--unixsocket"), socketPath, QStringLiteral("--unixsocketperm"),
        QStringLiteral("700"), QStringLiteral("--save"), QString(), QStringLiteral("--appendonly"),
        QStringLiteral("no"), QStringLiteral("--dir"), folder->path(), QStringLiteral("--daemonize"),
        QStringLiteral("no"), QStringLiteral("--notify-keyspace-events"), QString::fromLatin1(options.notifyFlags) };
    if (!configFile.isEmpty())
        line.prepend(configFile);
    if (debugCommandKnown)
        line += { QStringLiteral("--enable-debug-command"), QStringLiteral("yes") };
    return line + options.arguments;
}

QByteArray SandboxServer::Private::logText() const
{
    QFile file(folder->filePath(QStringLiteral("server.log")));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    return file.readAll().right(2000).trimmed();
}

Status SandboxServer::Private::launch()
{
    const bool keepPort = port != 0;
    Status launched;
    for (int attempt = 0; attempt < portAttempts; ++attempt) {
        if (options.tcp && !keepPort) {
            port = freePort();
            portReservation = reserveLoopbackPort(port);
        }
        launched = launchOnce();
        if (launched)
            return launched;
        const QByteArray log = logText();
        if (debugCommandKnown && log.contains("enable-debug-command"))
            debugCommandKnown = false;
        else if (!log.contains("Address already in use") && !log.contains("Failed listening"))
            break; // nothing that another port would mend
    }
    return launched;
}

Status SandboxServer::Private::launchOnce()
{
    if (const int error = process.start(executable, commandLine(), folder->filePath(QStringLiteral("server.log"))))
        return fail(ErrorKind::Storage, qt_error_string(error));
    return waitUntilReady();
}

Status SandboxServer::Private::waitUntilReady()
{
    const QByteArray path = QFile::encodeName(socketPath);
    const SteadyTime until = steadyNow() + options.startTimeout;
    while (steadyNow() < until) {
        if (process.hasExited())
            return fail(
                ErrorKind::NotSupported, executable + QStringLiteral(" ended: ") + QString::fromUtf8(logText()));
        if (answers(path))
            return {};
        std::this_thread::sleep_for(Milliseconds(2));
    }
    process.kill();
    return fail(ErrorKind::Timeout, executable + QStringLiteral(" did not answer: ") + QString::fromUtf8(logText()));
}

SandboxServer::SandboxServer() = default;
SandboxServer::~SandboxServer() = default;

bool SandboxServer::isPossible() { return !findProgram(Options().program).isEmpty(); }

Result<std::unique_ptr<SandboxServer>> SandboxServer::start(const Options& options)
{
    std::unique_ptr<SandboxServer> server(new SandboxServer);
    server->d = std::make_unique<Private>(options);
    if (Status prepared = server->d->prepare(); !prepared)
        return fail(std::move(prepared.error()));
    if (Status launched = server->d->launch(); !launched)
        return fail(std::move(launched.error()));
    return server;
}

QString SandboxServer::socketPath() const { return d->socketPath; }

quint16 SandboxServer::port() const { return d->port; }

qint64 SandboxServer::processId() const { return d->process.processId(); }

ConnectionSpec SandboxServer::spec() const { return d->specOf(LinkKind::Unix, { {}, 0, d->socketPath }); }

ConnectionSpec SandboxServer::tcpSpec() const
{
    return d->specOf(LinkKind::Tcp, { QStringLiteral("127.0.0.1"), d->port, {} });
}

void SandboxServer::kill() { d->process.kill(); }

Status SandboxServer::restart()
{
    d->process.kill();
    return d->launch();
}

void SandboxServer::suspend() { d->process.pause(); }

void SandboxServer::resume() { d->process.resume(); }

} // namespace lockscope
