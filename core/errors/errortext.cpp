// SPDX-License-Identifier: GPL-3.0-or-later
#include "errors/errortext.h"

#include "base/platform/hostsystem.h"
#include "base/text/programtext.h"
#include "base/text/shellword.h"
#include "errors/diagnosis.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

QString translated(const char* text) { return QCoreApplication::translate("lockscope::ErrorText", text); }

} // namespace

QString capitalized(QString text)
{
    if (!text.isEmpty())
        text[0] = text[0].toUpper();
    return text;
}

QString errorTitle(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::Usage:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "wrong usage"));
    case ErrorKind::Resolve:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "host not found"));
    case ErrorKind::Connect:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "cannot connect"));
    case ErrorKind::Tls:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "TLS failed"));
    case ErrorKind::Ssh:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "ssh failed"));
    case ErrorKind::Kube:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "cannot connect through Kubernetes"));
    case ErrorKind::Authentication:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "not authenticated"));
    case ErrorKind::Permission:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "permission denied"));
    case ErrorKind::Timeout:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "timed out"));
    case ErrorKind::ConnectionLost:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "connection lost"));
    case ErrorKind::Protocol:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "not a Redis reply"));
    case ErrorKind::Server:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "the server refused the command"));
    case ErrorKind::ReadOnly:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "this connection is read-only"));
    case ErrorKind::NotArmed:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "writes to production are not enabled"));
    case ErrorKind::ServerReadOnly:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "the server does not accept writes"));
    case ErrorKind::Loading:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "the server is not ready"));
    case ErrorKind::Busy:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "the server is busy"));
    case ErrorKind::OutOfMemory:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "the server is out of memory"));
    case ErrorKind::NotSupported:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "not supported"));
    case ErrorKind::NotHeld:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "the lock is not held with that token"));
    case ErrorKind::NoSuchKey:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "no such key"));
    case ErrorKind::Taken:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "the lock is already held"));
    case ErrorKind::Expired:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "the lease has expired"));
    case ErrorKind::NoQuorum:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "no quorum"));
    case ErrorKind::OutcomeUnknown:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "outcome unknown"));
    case ErrorKind::Cancelled:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "canceled"));
    case ErrorKind::Storage:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "cannot write the file"));
    case ErrorKind::Unreadable:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "cannot read the file"));
    case ErrorKind::Adapter:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "the adapter failed"));
    case ErrorKind::Internal:
        break;
    }
    return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "internal error"));
}

namespace {

/// Lockscope has declined the request, and the detail says why. The kind then only selects the exit code.
bool isExplainedRefusal(const Error& error)
{
    const bool isDeclined = error.kind == ErrorKind::Usage || error.kind == ErrorKind::NotSupported;
    const bool isOwn = error.serverCode.isEmpty() && troubleOf(error) == Trouble::None;
    return isDeclined && isOwn && !error.detail.isEmpty();
}

} // namespace

QString errorMessage(const Error& error)
{
    const Diagnosis diagnosis = diagnose(error);
    QString text = diagnosis.what.isEmpty() ? errorTitle(error.kind) : diagnosis.what;
    if (isExplainedRefusal(error) && diagnosis.what.isEmpty()) {
        // The detail of a usage error is a whole sentence.
        if (error.kind == ErrorKind::Usage && error.endpoint.isEmpty())
            return error.detail;
        text = translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "refused"));
    }
    // The likely cause of a lost reply must not read as if nothing had happened.
    if (error.kind == ErrorKind::OutcomeUnknown && !diagnosis.what.isEmpty())
        text = translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "outcome unknown (possible cause: %1)")).arg(text);
    // Lockscope's own type check has the kind and the exit code of the server's error, but no endpoint.
    if (error.serverCode == "WRONGTYPE" && error.endpoint.isEmpty())
        text = translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "unexpected key type"));
    if (!error.endpoint.isEmpty())
        text += QStringLiteral(" [") + error.endpoint + QLatin1Char(']');
    if (!error.detail.isEmpty() && diagnosis.trouble != Trouble::DataLost) // its cause already has the count
        text += QStringLiteral(": ") + error.detail;
    return text;
}

namespace {

/// Where there are windows, no option of the command line helps. Empty: the hint is the same.
QString windowHintOfKind(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::Usage:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "check the input"));
    case ErrorKind::Authentication:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "enter a username and password"));
    case ErrorKind::Timeout:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "the server may be blocked or stopped"));
    case ErrorKind::ReadOnly:
        return translated(QT_TRANSLATE_NOOP(
            "lockscope::ErrorText", "nothing was sent; to allow writes, turn off Read-only and reconnect"));
    case ErrorKind::NotArmed:
        return translated(
            QT_TRANSLATE_NOOP("lockscope::ErrorText", "nothing was sent; enable writes first (Ctrl+Shift+W)"));
    case ErrorKind::Taken:
        return translated(
            QT_TRANSLATE_NOOP("lockscope::ErrorText", "wait for the lock to be released, or contact the holder"));
    default:
        return {};
    }
}

/// For a server that is reached through kubectl; empty where the usual hint applies.
QString kubeHintOfKind(ErrorKind kind)
{
    if (kind == ErrorKind::Connect)
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "check that kubectl can reach the cluster and that Redis is running at this address. Specify a service as "
            "svc/NAME. To use a different address or port, specify it in a URI"));
    if (kind == ErrorKind::Timeout)
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "if kubectl is waiting for a login, run kubectl get pods in a terminal first. Otherwise, the server may be "
            "blocked, or the timeout may be too short"));
    if (kind == ErrorKind::Authentication && !isWindowProgram())
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "read the password from a Secret with --kube-secret NAME[:KEY], or provide it in the URI, in "
            "$REDISCLI_AUTH or with --password-file"));
    return {};
}

// NOLINTNEXTLINE(readability-function-size): one line a kind
QString hintOfKind(ErrorKind kind)
{
    if (const QString hint = windowHintOfKind(kind); !hint.isEmpty() && isWindowProgram())
        return hint;
    switch (kind) {
    case ErrorKind::Usage:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "see --help"));
    case ErrorKind::Resolve:
        return translated(
            QT_TRANSLATE_NOOP("lockscope::ErrorText", "check the host name in the URI and your DNS settings"));
    case ErrorKind::Connect:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "check that the server is running, listens on this address, and is not blocked by a firewall"));
    case ErrorKind::Tls:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "check the certificate, the cacert option and the host name. If the port does not use TLS, use redis:// "
            "instead of rediss://"));
    case ErrorKind::Ssh:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "check that ssh can connect to the host without prompting (check the SSH agent, your key and "
            "known_hosts)"));
    case ErrorKind::Kube:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "check your kubectl login and the names of the target and the Secret; docs/reference/kubernetes.md lists "
            "the required permissions"));
    case ErrorKind::Authentication:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "provide the username and password in the URI, in $REDISCLI_AUTH or with --password-file"));
    case ErrorKind::Permission:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "ask an administrator for the missing ACL permission; docs/access-rights.md lists the permissions needed "
            "to view and to release locks"));
    case ErrorKind::Timeout:
        return translated(
            QT_TRANSLATE_NOOP("lockscope::ErrorText", "the server may be blocked or stopped; try a longer --timeout"));
    case ErrorKind::ConnectionLost:
        return translated(QT_TRANSLATE_NOOP(
            "lockscope::ErrorText", "nothing was changed; try again when the connection is restored"));
    case ErrorKind::Protocol:
        return translated(
            QT_TRANSLATE_NOOP("lockscope::ErrorText", "check that the host and port point to a Redis server"));
    case ErrorKind::Server:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "check the state of the key and the server"));
    case ErrorKind::ReadOnly:
        return translated(QT_TRANSLATE_NOOP(
            "lockscope::ErrorText", "nothing was sent; to allow writes, run the command without --read-only"));
    case ErrorKind::NotArmed:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "nothing was sent because writes are disabled; use --arm, or click Enable writes in the window"));
    case ErrorKind::ServerReadOnly:
        return translated(QT_TRANSLATE_NOOP(
            "lockscope::ErrorText", "connect to the master, or wait until the master has enough replicas"));
    case ErrorKind::Loading:
        return translated(QT_TRANSLATE_NOOP(
            "lockscope::ErrorText", "wait until the server has loaded its data or reconnected to its master"));
    case ErrorKind::Busy:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "a script is blocking the server; if the script has not written any data, you can stop it with SCRIPT "
            "KILL"));
    case ErrorKind::OutOfMemory:
        return translated(QT_TRANSLATE_NOOP(
            "lockscope::ErrorText", "locks can still be released, but acquiring a lock requires free memory"));
    case ErrorKind::NotSupported:
        return translated(QT_TRANSLATE_NOOP(
            "lockscope::ErrorText", "try another action, or check the server's version and settings"));
    case ErrorKind::NotHeld:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "check the current holder before you continue"));
    case ErrorKind::NoSuchKey:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "the lock may have expired or been released; also check that the key name and the database are correct"));
    case ErrorKind::Taken:
        return translated(
            QT_TRANSLATE_NOOP("lockscope::ErrorText", "use --wait to wait longer, or contact the holder"));
    case ErrorKind::Expired:
        return translated(QT_TRANSLATE_NOOP(
            "lockscope::ErrorText", "another client may now hold the lock; use a longer TTL, or renew earlier"));
    case ErrorKind::NoQuorum:
        return translated(QT_TRANSLATE_NOOP(
            "lockscope::ErrorText", "bring the failed masters back online; a majority must be reachable"));
    case ErrorKind::OutcomeUnknown:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "the command may have run, so it was not retried; check the lock before you continue"));
    case ErrorKind::Cancelled:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "run the command again if needed"));
    case ErrorKind::Storage:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "check free space and permissions"));
    case ErrorKind::Unreadable:
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "check the file's name, permissions and contents"));
    case ErrorKind::Adapter:
        return translated(
            QT_TRANSLATE_NOOP("lockscope::ErrorText", "see docs/reference/adapters.md for the adapter protocol"));
    case ErrorKind::Internal:
        break;
    }
    return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "please report this error and include the log"));
}

} // namespace

QString errorHint(const Error& error)
{
    if (error.specialCase == ErrorCase::SavedAsReadOnly && !isWindowProgram())
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
                              "nothing was sent because the saved connection %1 is read-only, and --arm does not "
                              "override that setting. To allow writes, run lockscope-cli connections add %2 "
                              "--writable, or set \"read_only\": false in %3"))
            .arg(error.savedConnection, shellWord(error.savedConnection.toUtf8()),
                configFolder() + QStringLiteral("/connections.json"));
    if (error.specialCase == ErrorCase::InProduction)
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "use a development or staging environment"));
    if (error.specialCase == ErrorCase::PortInUse)
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "nothing was started; stop the process that uses this port, or choose another port"));
    if (error.lostHandovers > 0)
        return QCoreApplication::translate("lockscope::ErrorText",
            "the lock changed hands at least %n times during the wait, but other clients were faster; try again, or "
            "stop the clients that wait for the lock",
            nullptr, error.lostHandovers);
    if (error.specialCase == ErrorCase::WaitingRefused)
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText", "contact the holder"));
    // The BUSY reply names the command that applies. SCRIPT KILL does not stop a function.
    if (error.kind == ErrorKind::Busy && error.detail.contains(QLatin1StringView("FUNCTION KILL")))
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "a function is blocking the server; if the function has not written any data, you can stop it with "
            "FUNCTION KILL"));
    if (error.kind == ErrorKind::Busy && !error.detail.isEmpty() && error.serverCode == "BUSY"
        && !error.detail.contains(QLatin1StringView("script"), Qt::CaseInsensitive))
        return translated(QT_TRANSLATE_NOOP(
            "lockscope::ErrorText", "a long-running command is blocking the server; wait until it finishes"));
    // Also the result of an address list without a scheme, which is read as a cluster.
    if (error.detail.contains(QLatin1StringView("cluster support disabled")))
        return translated(QT_TRANSLATE_NOOP("lockscope::ErrorText",
            "this server is not part of a cluster. For a single master, use redis://HOST:PORT. For Sentinel, use "
            "redis-sentinel://HOST,HOST?master=NAME. For Redlock, specify one URI per master"));
    const Diagnosis diagnosis = diagnose(error);
    const QString kubeHint = error.endpoint.contains(u" via kube:") ? kubeHintOfKind(error.kind) : QString();
    if (error.kind == ErrorKind::OutcomeUnknown && !diagnosis.next.isEmpty())
        return hintOfKind(error.kind) + QStringLiteral("; ") + diagnosis.next;
    if (diagnosis.next.isEmpty())
        return kubeHint.isEmpty() ? hintOfKind(error.kind) : kubeHint;
    QString text = diagnosis.works.isEmpty() ? QString() : QString(diagnosis.works + QStringLiteral("; "));
    text += diagnosis.next;
    if (!diagnosis.commands.isEmpty())
        text += QStringLiteral(": ") + diagnosis.commands.join(QStringLiteral("; "));
    return text;
}

QString errorNote(const Error& error)
{
    const QString hint = errorHint(error);
    if (isExplainedRefusal(error) && hint == hintOfKind(error.kind))
        return errorMessage(error);
    return errorMessage(error) + QStringLiteral(" (") + hint + QLatin1Char(')');
}

} // namespace lockscope
