// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace lockscope {

/// What went wrong, as far as a caller may want to branch on it. Every kind has a text and a remedy
/// (errors/errortext.h), a stable name for JSON and an exit status; a test walks the enumeration.
enum class ErrorKind : quint8 {
    Usage, ///< the request itself makes no sense
    Resolve, ///< the host name is unknown
    Connect, ///< nobody answered, or the connection was refused
    Tls, ///< the TLS handshake or the certificate check failed
    Ssh, ///< ssh was refused on its way: keys, known hosts, configuration
    Kube, ///< kubectl is missing or was refused: login, permissions, configuration
    Authentication, ///< NOAUTH, WRONGPASS, DENIED
    Permission, ///< NOPERM, or a script that the ACL stopped
    Timeout, ///< no answer within the deadline, and nothing was written that could have changed the server
    ConnectionLost, ///< the link died; the command was a read or was never sent
    Protocol, ///< bytes that are no RESP, or that pass our limits
    Server, ///< any other error reply
    ReadOnly, ///< refused here, before a byte was sent: the connection is read-only
    NotArmed, ///< refused here, before a byte was sent: production, and writes are not armed
    ServerReadOnly, ///< READONLY, NOREPLICAS: this server takes no writes
    Loading, ///< LOADING, MASTERDOWN, CLUSTERDOWN, TRYAGAIN: later it may work
    Busy, ///< BUSY: a script blocks the server
    OutOfMemory, ///< OOM
    NotSupported, ///< the server, or this version of Lockscope, cannot do it
    NotHeld, ///< the lock is not held, or not with that token
    NoSuchKey, ///< there is nothing under this key
    Taken, ///< somebody else holds the lock
    Expired, ///< the lease was over before the answer, or before the release
    NoQuorum, ///< too few of the independent masters answered: neither held nor taken
    OutcomeUnknown, ///< a write was sent and its answer was lost: it may or may not have happened; never sent again
    Cancelled, ///< the caller or the shutdown ended it
    Storage, ///< a file or database of ours could not be written or used
    Unreadable, ///< a file that somebody named could not be read
    Adapter, ///< a stress lab adapter did not start, exited, hung or broke the protocol
    Internal, ///< a fault of Lockscope itself
};
inline constexpr int errorKindCount = int(ErrorKind::Internal) + 1;

/// What exactly is wrong with a server, or with what stands before it (errors/diagnosis.h).
enum class Trouble : quint8;

/// What an error's kind does not tell, but a caller or the advice depends on. It changes no name and no exit code.
enum class ErrorCase : quint8 {
    General,
    ScriptsRefused, ///< a probe proved that the server runs no script, so the failed one has changed nothing
    LibraryNeeded, ///< NotSupported: the user has to choose the library of an own lock
    InProduction, ///< Permission: the environment forbids it, and no ACL is involved
    PortInUse, ///< Connect: Lockscope itself had to listen
    WaitingRefused, ///< Taken: a request that waits for the lock would be refused
    SavedAsReadOnly, ///< ReadOnly: the setting of Error::savedConnection is the cause
    DiskFull, ///< Storage: the disk, a quota or the file size limit leaves no room
};

/// A failure as a value: a kind for programs, a detail for people. Never holds a secret.
struct Error {
    ErrorKind kind = ErrorKind::Internal;
    QString detail; ///< what exactly happened, for people; may quote the server
    QByteArray serverCode; ///< first word of the server's error reply (`NOAUTH`, `NOPERM`…), else empty
    QString endpoint; ///< `host:port` or the socket path, where one is known
    QByteArray command {}; ///< that was refused, or at which the link ended, without arguments; empty: not known
    Trouble trouble {}; ///< where more is known than kind and words tell; read it by troubleOf()
    QString elsewhere {}; ///< the address that helps: of a replica's master, the URI of the whole cluster…
    ErrorCase specialCase = ErrorCase::General;
    QString savedConnection {}; ///< its name, for ErrorCase::SavedAsReadOnly
    int lostHandovers = 0; ///< Taken: the lock changed hands at least this often while the request waited

    friend bool operator==(const Error&, const Error&) = default;
};

/// Makes an Error without a server's word in it.
[[nodiscard]] Error makeError(ErrorKind kind, const QString& detail = {}, const QString& endpoint = {});
/// Classifies an error reply by its first word: `reply` without the leading `-`.
[[nodiscard]] Error errorFromReply(const QByteArray& reply, const QString& endpoint = {});

/// A link that broke with this does not come back by itself: somebody has to change rights, keys or passwords first.
/// Whoever only waits for a link, watch or operation, ends with it, and outlasts everything else.
[[nodiscard]] inline bool isFinal(const Error& error)
{
    return error.kind == ErrorKind::Authentication || error.kind == ErrorKind::Permission
        || error.kind == ErrorKind::Ssh || error.kind == ErrorKind::Kube;
}
/// Nobody answered, so that nothing is known of what the server would have said.
[[nodiscard]] inline bool isNoAnswer(const Error& error)
{
    switch (error.kind) {
    case ErrorKind::Resolve:
    case ErrorKind::Connect:
    case ErrorKind::Tls:
    case ErrorKind::Ssh:
    case ErrorKind::Kube:
    case ErrorKind::Timeout:
    case ErrorKind::ConnectionLost:
        return true;
    default:
        return false;
    }
}
/// The server does not do this for us: asking again would only fill its log.
[[nodiscard]] inline bool isRefusal(const Error& error)
{
    return error.kind == ErrorKind::Permission || error.kind == ErrorKind::Server
        || error.kind == ErrorKind::NotSupported;
}

/// Stable snake_case name of a kind for `{"error":{"code":…}}`.
[[nodiscard]] QLatin1StringView errorName(ErrorKind kind);
/// Exit status of lockscope-cli for a kind (docs/reference/command-line.md).
[[nodiscard]] int exitStatus(ErrorKind kind);

} // namespace lockscope
