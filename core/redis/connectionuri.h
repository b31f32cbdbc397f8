// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "base/secret.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <memory>

namespace lockscope {

class PasswordProvider;

enum class Topology : quint8 { Standalone, Sentinel, Cluster, Sandbox };
enum class LinkKind : quint8 { Tcp, Tls, Unix };

/// One address: a host with a port, or (LinkKind::Unix) the path of a socket.
struct Endpoint {
    QString host; ///< name or IP address without brackets
    quint16 port = 6379; ///< 0 with a Kubernetes target: the Redis port of the target
    QString path; ///< of the Unix socket
    /// The tunnel that leads there: `[user@]host[:port]` for ssh, KubeTarget::via() for kubectl; empty: none. What one
    /// endpoint names (Sentinel, slots, MOVED, ASK) has the same.
    QString via {};

    /// `host:port`, `[v6]:port` or the path: the JSON field `node`. Behind a tunnel ` via TUNNEL` follows,
    /// for 127.0.0.1 is another server on each host.
    [[nodiscard]] QString text() const;
    /// The URI option that selects the tunnel: `ssh=…` or `kube=…`; empty without a tunnel.
    [[nodiscard]] QString tunnelOption() const;
    friend bool operator==(const Endpoint&, const Endpoint&) = default;
};

/// Options of rediss://; files are paths on this machine.
struct TlsOptions {
    QString caCertificateFile;
    QString certificateFile;
    QString keyFile;
    QString serverName; ///< SNI and name to verify; empty: the host of the URI
    bool insecure = false; ///< accept any certificate; the UI shows a permanent badge

    friend bool operator==(const TlsOptions&, const TlsOptions&) = default;
};

/// Options of `sandbox:`.
struct SandboxOptions {
    int masters = 1; ///< 1 to 9
    bool demoWorkload = false; ///< `workload=demo`

    friend bool operator==(const SandboxOptions&, const SandboxOptions&) = default;
};

/// Everything that one connection URI says. A value; its text forms never show the password.
struct ConnectionSpec {
    Topology topology = Topology::Standalone;
    LinkKind link = LinkKind::Tcp;
    QList<Endpoint> endpoints; ///< one for standalone, several for Sentinel and Cluster, none for the sandbox
    QString user;
    Secret password;
    /// `redis://X@host`: X stands in `password`, for many write one so; it is the user where a password comes from
    /// elsewhere. Shown as `***`.
    bool isLoneWord = false;
    int database = 0;
    TlsOptions tls;
    QString sentinelMaster;
    SandboxOptions sandbox;
    bool scanOnReplica = false; ///< `scan=replica`: passes over the key space run on a replica of each master
    bool staysThere = false; ///< `follow=no`: this one server, also where its address plainly leads further
    Topology memberOf = Topology::Standalone; ///< of a single server: what it belongs to (memberSpec())
    QString toldBy; ///< of a single server: who named its address, where no URI does
    QString followedFrom {}; ///< the address that was given and led here, for people; empty: this one was given
    /// Supplies the current password; `password` is then only the first one. Null: the password never changes.
    std::shared_ptr<PasswordProvider> passwordProvider {};
    QString sentinelUser {}; ///< see hasSentinelCredentials()
    Secret sentinelPassword {}; ///< never part of redactedUri()
    /// `NAME[:KEY]` of the Kubernetes Secret with the password. No URI, link or import can set it, because whoever
    /// chooses both the Secret and the address could have the Secret sent anywhere.
    QString kubeSecret {};
    QByteArray supervisor {}; ///< of a single server: a digest of its Sentinel service or cluster (memberSpec())

    [[nodiscard]] Endpoint endpoint() const { return endpoints.isEmpty() ? Endpoint {} : endpoints.first(); }
    /// The URI with the password as `***`; fit for titles, logs and settings. Read again it is the same without the
    /// password.
    [[nodiscard]] QString redactedUri() const;
    /// The number of servers that this spec stands for: only a sandbox can have several.
    [[nodiscard]] int serverCount() const { return topology == Topology::Sandbox ? sandbox.masters : 1; }
    /// Whether a password from elsewhere has its place here.
    [[nodiscard]] bool wantsPassword() const { return password.isEmpty() || isLoneWord; }
    /// One that comes from elsewhere: a file, the environment, a person.
    void givePassword(const Secret& given, std::shared_ptr<PasswordProvider> provider = {});
    /// Removes the password, its provider and the Sentinel password.
    void forgetPasswords();
    /// Whether the Sentinels have their own credentials. Otherwise they use those of the master, or none.
    [[nodiscard]] bool hasSentinelCredentials() const { return !sentinelUser.isEmpty() || !sentinelPassword.isEmpty(); }
    /// For an address out of a file or a list: a lone word that looksLikeUserName() is the user, any other is dropped.
    void settleLoneWord();
    friend bool operator==(const ConnectionSpec&, const ConnectionSpec&) = default;
};

/// Reads the forms in docs/reference/connections.md, and those that other programs and services hand out, as
/// pastedaddress.h and the options in connectionuri.cpp have them. User and password are percent-decoded; an `@` inside
/// a password may stand unencoded (the last `@` before the first `/` after it ends the user information); `***` stands
/// for a password that is not told. Errors: Usage, naming the part that is wrong and how it is written here, and never
/// quoting the password.
[[nodiscard]] Result<ConnectionSpec> parseConnectionUri(const QString& uri);
/// One address, or several with blanks between them: the independent masters of one quorum. Errors: as above.
[[nodiscard]] Result<QList<ConnectionSpec>> parseConnectionUris(const QString& text);

/// The number of servers that these specs stand for.
[[nodiscard]] int serverCountOf(const QList<ConnectionSpec>& specs);

} // namespace lockscope
