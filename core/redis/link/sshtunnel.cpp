// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/sshtunnel.h"

#include "base/bytetext.h"
#include "base/logging.h"
#include "base/platform/descriptors.h"
#include "redis/link/sshdestination.h"
#include "redis/redistext.h"

#include <algorithm>
#include <array>
#include <csignal>

#include <unistd.h>

namespace lockscope {

namespace {

constexpr int patienceMs = 1000;
constexpr std::chrono::milliseconds sshGrace { 300 };
constexpr qsizetype mostWords = 16 * 1024;

// Signs that trying again cannot help: a person has to mend keys, known hosts or the configuration.
constexpr std::array refusals { "Permission denied", "Host key verification failed", "Too many authentication failures",
    "no matching ", "Bad owner or permissions", "bad configuration option", "Bad configuration option",
    "Can't open user config file", "No such identity" };

QStringList argumentsOf(const Endpoint& endpoint, const SshDestination& destination)
{
    QStringList result;
    if (const QString file = qEnvironmentVariable("LOCKSCOPE_SSH_CONFIG"); !file.isEmpty())
        result << QStringLiteral("-F") << file;
    // What a command line says goes before the configuration, so only what this use needs stands here.
    for (const char* option : { "BatchMode=yes", "LogLevel=ERROR", "ServerAliveInterval=5", "ServerAliveCountMax=2",
             "PermitLocalCommand=no", "RemoteCommand=none" })
        result << QStringLiteral("-o") << QString::fromLatin1(option);
    const bool inBrackets = endpoint.host.contains(QLatin1Char(':'));
    const QString host
        = inBrackets ? QString(QLatin1Char('[') + endpoint.host + QLatin1Char(']')) : QString(endpoint.host);
    return result << QStringLiteral("-W") << host + QLatin1Char(':') + QString::number(endpoint.port)
                  << destination.arguments();
}

// In its own session, ssh cannot prompt on the terminal, and it survives Ctrl+C for the last release. Its leftovers
// stay, because a ControlPersist master may still use its proxy command.
constexpr ChildOptions sshOptions { .group = ChildGroup::Session, .parentDeathSignal = SIGTERM };

QStringList linesOf(const QByteArray& words)
{
    QStringList lines;
    for (const QByteArray& line : words.split('\n')) {
        const QByteArray trimmed = line.trimmed();
        if (!trimmed.isEmpty() && !trimmed.startsWith('@'))
            lines += displayText(trimmed);
    }
    return lines;
}

} // namespace

SshTunnel::SshTunnel(Endpoint endpoint)
    : m_endpoint(std::move(endpoint))
    , m_process(sshOptions, this)
    , m_patience(this)
{
    m_patience.setSingleShot(true);
    m_patience.setInterval(patienceMs);
    connect(&m_patience, &QTimer::timeout, this, &SshTunnel::conclude);
    connect(&m_process, &QProcess::started, this, &SshTunnel::started);
    connect(&m_process, &QProcess::readyReadStandardError, this, &SshTunnel::collect);
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error != QProcess::FailedToStart)
            return;
        m_missing = true;
        m_patience.start();
        if (m_linkError)
            conclude();
    });
    connect(&m_process, &QProcess::finished, this, [this] {
        collect();
        m_patience.start();
        if (m_linkError)
            conclude();
    });
}

SshTunnel::~SshTunnel() { stop(); }

Result<qintptr> SshTunnel::start()
{
    const Result<SshDestination> destination = parseSshDestination(m_endpoint.via);
    if (!destination)
        return fail(destination.error());
    const std::optional<DescriptorPair> ends = openSocketPair();
    if (!ends)
        return fail(ErrorKind::Connect, QStringLiteral("cannot create a socket pair"), m_endpoint.text());
    m_process.setStandardStreams((*ends)[1]);
    const QStringList arguments = argumentsOf(m_endpoint, *destination);
    qCDebug(logRedis).noquote() << "ssh" << arguments.join(QLatin1Char(' '));
    m_process.launch(QStringLiteral("ssh"), arguments);
    ::close((*ends)[1]);
    return (*ends)[0];
}

void SshTunnel::stop()
{
    m_over = true;
    m_process.disconnect(this);
    m_patience.stop();
    m_process.stop(sshGrace);
}

void SshTunnel::noteEnd(const Error& error)
{
    m_linkError = error;
    if (m_process.state() == QProcess::NotRunning)
        conclude();
    else
        m_patience.start();
}

void SshTunnel::collect()
{
    m_words += m_process.readAllStandardError();
    // The last words tell why it ended.
    if (m_words.size() > mostWords)
        m_words = m_words.last(mostWords);
}

void SshTunnel::conclude()
{
    if (std::exchange(m_over, true))
        return;
    m_patience.stop();
    Q_EMIT ended(verdict());
}

Error SshTunnel::verdict() const
{
    if (m_missing)
        return makeError(ErrorKind::NotSupported,
            RedisText::tr("ssh is not installed (Debian package: openssh-client)"), m_endpoint.text());
    if (const std::optional<Error> error = errorOfSsh(m_words, m_carried, m_endpoint))
        return *error;
    if (m_process.state() == QProcess::NotRunning && m_process.exitStatus() == QProcess::CrashExit)
        return makeError(m_carried ? ErrorKind::ConnectionLost : ErrorKind::Connect,
            RedisText::tr("ssh was terminated by a signal"), m_endpoint.text());
    return m_linkError.value_or(makeError(ErrorKind::ConnectionLost, RedisText::tr("ssh exited"), m_endpoint.text()));
}

std::optional<Error> errorOfSsh(const QByteArray& words, bool carried, const Endpoint& endpoint)
{
    const QStringList lines = linesOf(words);
    if (lines.isEmpty())
        return {};
    QString detail = lines.mid(std::max<qsizetype>(0, lines.size() - 2)).join(QLatin1Char(' '));
    if (detail.endsWith(QLatin1Char('.')))
        detail.chop(1);
    // Why, only the far end knows.
    if (lines.last() == QLatin1StringView("stdio forwarding failed"))
        detail = RedisText::tr(
            "the SSH host cannot reach the server or does not allow forwarding (AllowTcpForwarding, PermitOpen)");
    if (!detail.startsWith(QLatin1StringView("ssh: ")))
        detail.prepend(QLatin1StringView("ssh: "));
    ErrorKind kind = carried ? ErrorKind::ConnectionLost : ErrorKind::Connect;
    if (!carried && words.contains("Could not resolve hostname"))
        kind = ErrorKind::Resolve;
    else if (std::ranges::any_of(refusals, [&words](const char* sign) { return words.contains(sign); }))
        kind = ErrorKind::Ssh;
    return makeError(kind, detail, endpoint.text());
}

} // namespace lockscope

#include "moc_sshtunnel.cpp"
