// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/probeadvice.h"

#include "base/text/bytetext.h"
#include "connections/savedconnections.h"
#include "errors/diagnosis.h"
#include "errors/errortext.h"
#include "redis/kube/kubetarget.h"
#include "redis/link/certificatefault.h"
#include "redis/link/sshdestination.h"

namespace lockscope {

namespace {

using AdvisedStep = ProbeStep::Kind;

constexpr int longestAdviceWord = 64;

/// As it is typed into a terminal.
QString sshCommand(const ConnectionSpec& spec)
{
    const Result<SshDestination> destination = parseSshDestination(spec.endpoint().via);
    if (!destination)
        return QStringLiteral("ssh");
    const QString port = destination->port == 0 ? QString() : QStringLiteral("-p %1 ").arg(destination->port);
    const QString user = destination->user.isEmpty() ? QString() : QString(destination->user + QLatin1Char('@'));
    return QStringLiteral("ssh ") + port + user + destination->host;
}

QString sshAdvice(const Error& error, const ConnectionSpec& spec)
{
    if (error.kind == ErrorKind::NotSupported)
        return ConnectionText::tr("Install ssh on this machine and try again.");
    if (error.kind == ErrorKind::Resolve)
        return ConnectionText::tr("Check the SSH host name, or its entry in ~/.ssh/config.");
    if (error.detail.contains(QLatin1StringView("Host key verification failed")))
        return ConnectionText::tr("The host key is unknown or has changed. Run %1 in a terminal, and accept the key "
                                  "only if its fingerprint matches the one provided by your administrator.")
            .arg(sshCommand(spec));
    if (error.kind == ErrorKind::Ssh)
        return ConnectionText::tr("The command %1 must be able to connect without prompting. Add your key to the SSH "
                                  "agent (ssh-add) or to ~/.ssh/config, and authorize the key on the SSH host.")
            .arg(sshCommand(spec));
    return ConnectionText::tr(
        "Run %1 in a terminal. If the command succeeds, the problem is between the SSH host and the Redis server. "
        "Check that the server address is reachable from the SSH host and that sshd allows forwarding.")
        .arg(sshCommand(spec));
}

QString tlsAdvice(const Error& error, const TlsOptions& options)
{
    for (const QString& file : { options.caCertificateFile, options.certificateFile, options.keyFile }) {
        if (!file.isEmpty() && error.detail.startsWith(file))
            return ConnectionText::tr("Check that the file exists, is readable, and is in PEM format.");
    }
    const std::optional<CertificateFault> fault = certificateFaultIn(error.detail);
    if (!fault)
        return ConnectionText::tr("Check that this port uses TLS. The server may also require a client certificate and "
                                  "key, or may have rejected the certificate that you provided.");
    switch (*fault) {
    case CertificateFault::Authority:
        return ConnectionText::tr("Select the CA certificate provided by the server's administrator.");
    case CertificateFault::Name:
        return ConnectionText::tr("Use the host name from the certificate, or enter it in the Server name (SNI) field. "
                                  "If you do not recognize that name, someone may be intercepting the connection.");
    case CertificateFault::Time:
        return ConnectionText::tr("Renew the certificate, and check this machine's clock.");
    case CertificateFault::Other:
        break;
    }
    return ConnectionText::tr("Replace the certificate, or select a different CA certificate.");
}

QString passwordAdvice(const Error& error, const ConnectionSpec& spec, ProbePart part)
{
    if (error.serverCode == "DENIED")
        return ConnectionText::tr("The server accepts only local connections (protected mode). Set a password on the "
                                  "server, or connect through SSH.");
    if (part == ProbePart::SentinelMaster)
        return ConnectionText::tr("This connection's username and password are for the master, not the Sentinels. "
                                  "Check that the master accepts these credentials.");
    if (part == ProbePart::Sentinel)
        return ConnectionText::tr(
            "The Sentinel requires its own credentials. Check the Sentinel username and password for this connection.");
    if (spec.password.isEmpty())
        return ConnectionText::tr("No password was sent. Select a password source, or enter the password.");
    if (spec.user.isEmpty())
        return ConnectionText::tr(
            "Wrong password for user 'default'. If the password belongs to another user, enter that username too.");
    return ConnectionText::tr("The user %1 does not exist or is disabled, or the password is wrong. An administrator "
                              "can check with ACL GETUSER %1.")
        .arg(displayText(spec.user.toUtf8(), longestAdviceWord));
}

QString databaseAdvice(const Error& error, const ConnectionSpec& spec)
{
    if (error.detail.contains(QLatin1StringView("cluster mode")) && spec.memberOf == Topology::Cluster)
        return ConnectionText::tr(
            "This cluster supports only database 0. Valkey 9 clusters can have multiple databases.");
    if (error.detail.contains(QLatin1StringView("cluster mode")))
        return ConnectionText::tr("This server is a cluster node. Select Cluster as the connection type.");
    if (error.detail.contains(QLatin1StringView("out of range")))
        return ConnectionText::tr(
            "The database number is out of range (servers have 16 databases by default). Select a lower number. If the "
            "server is a cluster node, select Cluster as the connection type instead.");
    return {};
}

QString connectAdvice(const Error& error, const ConnectionSpec& spec, ProbePart part)
{
    if (spec.link == LinkKind::Unix)
        return ConnectionText::tr("Check that the path is correct, that the server is running, and that you have read "
                                  "and write access to the socket.");
    if (part == ProbePart::SentinelMaster || part == ProbePart::ClusterMaster)
        return ConnectionText::tr(
            "The servers redirect clients to this address, so it must be reachable from this machine. If the address "
            "is internal, connect through SSH or configure the servers to announce a different address.");
    if (error.kind == ErrorKind::Timeout)
        return ConnectionText::tr("The server did not reply. Check that the address is correct and that no firewall is "
                                  "dropping the connection.");
    return ConnectionText::tr(
        "Check that the server is running, listens on this address and port, and is not blocked by a firewall.");
}

} // namespace

QString refusedCommand(const Error& error)
{
    // User ops has no permissions to run the 'config|get' command
    static const QLatin1StringView before("run the '");
    const qsizetype begin = error.detail.indexOf(before);
    const qsizetype end = begin < 0 ? -1 : error.detail.indexOf(QLatin1Char('\''), begin + before.size());
    if (error.kind != ErrorKind::Permission || end < 0)
        return {};
    return displayText(
        error.detail.mid(begin + before.size(), end - begin - before.size()).toUtf8(), longestAdviceWord);
}

QString grantAdvice(const ConnectionSpec& spec, const QStringList& commands)
{
    const QString user = spec.user.isEmpty() ? QStringLiteral("default") : spec.user;
    return ConnectionText::tr("To grant the permission, run ACL SETUSER %1 +%2. For the permissions needed to view and "
                              "modify locks, see docs/access-rights.md.")
        .arg(displayText(user.toUtf8(), longestAdviceWord), commands.join(QLatin1StringView(" +")));
}

QString standInAdvice(ProbePart part)
{
    switch (part) {
    case ProbePart::QuorumMaster:
        return ConnectionText::tr("A majority of the masters must be reachable before a lock can be acquired.");
    case ProbePart::Sentinel:
        return ConnectionText::tr("Another Sentinel can be used in place of this one.");
    case ProbePart::ClusterNode:
        return ConnectionText::tr("Lockscope can get the cluster layout from other nodes. If this node was removed "
                                  "permanently, delete its address from the list.");
    case ProbePart::ClusterMaster:
        return ConnectionText::tr("Locks in this node's slots are not visible while the node is unreachable.");
    case ProbePart::Only:
    case ProbePart::SentinelMaster:
        break;
    }
    return {};
}

QString probeAdvice(ProbeStep::Kind step, const Error& error, const ConnectionSpec& spec, ProbePart part)
{
    if (kubeTargetOf(spec.endpoint()) && (error.kind == ErrorKind::Kube || step == AdvisedStep::Connect))
        return errorHint(
            makeError(error.kind == ErrorKind::Kube ? error.kind : ErrorKind::Connect, {}, spec.endpoint().text()));
    const bool isThroughSsh = !spec.endpoint().via.isEmpty();
    if (error.kind == ErrorKind::Ssh || (isThroughSsh && step == AdvisedStep::Connect))
        return sshAdvice(error, spec);
    if (error.kind == ErrorKind::Tls)
        return tlsAdvice(error, spec.tls);
    if (error.kind == ErrorKind::Authentication)
        return passwordAdvice(error, spec, part);
    if (const QString command = refusedCommand(error); !command.isEmpty())
        return grantAdvice(spec, { command });
    if (error.kind == ErrorKind::Resolve)
        return ConnectionText::tr(
            "Check the host name. If the name resolves only on another machine, connect through SSH.");
    if (const QString advice = databaseAdvice(error, spec); !advice.isEmpty())
        return advice;
    // What the server said has its remedy already, the same as everywhere else.
    if (!error.serverCode.isEmpty() && !diagnose(error).next.isEmpty())
        return errorHint(error);
    const bool maySpeakTls = error.kind == ErrorKind::ConnectionLost && spec.link == LinkKind::Tcp;
    if (error.kind == ErrorKind::Protocol || maySpeakTls)
        return ConnectionText::tr("Check that this is a Redis port. If the port requires TLS, turn TLS on.");
    if (step == AdvisedStep::Connect)
        return connectAdvice(error, spec, part);
    if (error.kind == ErrorKind::Timeout)
        return ConnectionText::tr("The connection is open, but there is no reply. The server may be suspended or "
                                  "blocked by a slow script, or the port may belong to another service.");
    return errorHint(error);
}

} // namespace lockscope
