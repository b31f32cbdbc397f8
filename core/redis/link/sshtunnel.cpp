// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/sshtunnel.h"

#include "base/text/bytetext.h"
#include "redis/link/sshdestination.h"
#include "redis/redistext.h"

#include <algorithm>
#include <array>
#include <csignal>

namespace lockscope {

namespace {

// Signs that trying again cannot help: a person has to mend keys, known hosts or the configuration.
constexpr std::array refusals { "Permission denied", "Host key verification failed", "Too many authentication failures",
    "no matching ", "Bad owner or permissions", "bad configuration option", "Bad configuration option",
    "Can't open user config file", "No such identity" };

QStringList argumentsOf(const Endpoint& endpoint, const SshDestination& destination)
{
    QStringList result = sshBatchOptions();
    const bool inBrackets = endpoint.host.contains(QLatin1Char(':'));
    const QString host
        = inBrackets ? QString(QLatin1Char('[') + endpoint.host + QLatin1Char(']')) : QString(endpoint.host);
    return result << QStringLiteral("-W") << host + QLatin1Char(':') + QString::number(endpoint.port)
                  << destination.arguments();
}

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

QStringList sshBatchOptions()
{
    QStringList result;
    if (const QString file = qEnvironmentVariable("LOCKSCOPE_SSH_CONFIG"); !file.isEmpty())
        result << QStringLiteral("-F") << file;
    // What a command line says goes before the configuration, so only what this use needs stands here.
    // BatchMode: connections start concurrently, so none of them may prompt.
    for (const char* option : { "BatchMode=yes", "LogLevel=ERROR", "ServerAliveInterval=5", "ServerAliveCountMax=2",
             "PermitLocalCommand=no", "RemoteCommand=none" })
        result << QStringLiteral("-o") << QString::fromLatin1(option);
    return result;
}

SshTunnel::SshTunnel(Endpoint endpoint)
    : Tunnel(std::move(endpoint), QStringLiteral("ssh"), sshChild, sshGrace)
{
}

void SshTunnel::start()
{
    const Result<SshDestination> destination = parseSshDestination(endpoint().via);
    if (!destination)
        return refuse(destination.error());
    launchOnSocket(argumentsOf(endpoint(), *destination));
}

std::optional<Error> SshTunnel::errorOf(const QByteArray& words, bool carried) const
{
    return errorOfSsh(words, carried, endpoint());
}

Error SshTunnel::missingProgramError() const { return missingSshError(); }

Error missingSshError()
{
    return makeError(ErrorKind::NotSupported, RedisText::tr("ssh is not installed (Debian package: openssh-client)"));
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
