// SPDX-License-Identifier: GPL-3.0-or-later
// What is shown and kept of an address.
#include "redis/connectionuri.h"

#include "base/text/addresssecrets.h"
#include "base/text/bytetext.h"
#include "redis/kube/kubetarget.h"

#include <QUrl>

#include <utility>

namespace lockscope {

namespace {

constexpr QLatin1StringView hiddenSecret("***");

QString percentEncoded(const QString& text, const QByteArray& keep = {})
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text, keep));
}

QLatin1StringView schemeOf(const ConnectionSpec& spec)
{
    const bool isTls = spec.link == LinkKind::Tls;
    switch (spec.topology) {
    case Topology::Sentinel:
        return isTls ? QLatin1StringView("rediss-sentinel") : QLatin1StringView("redis-sentinel");
    case Topology::Cluster:
        return isTls ? QLatin1StringView("rediss-cluster") : QLatin1StringView("redis-cluster");
    case Topology::Sandbox:
        return QLatin1StringView("sandbox");
    case Topology::Standalone:
        break;
    }
    return isTls                      ? QLatin1StringView("rediss")
        : spec.link == LinkKind::Unix ? QLatin1StringView("unix")
                                      : QLatin1StringView("redis");
}

/// What stands before the host. A user without a password whose name could be taken for one keeps its colon.
QString credentialsText(const ConnectionSpec& spec)
{
    if (spec.isLoneWord)
        return hiddenSecret + QLatin1Char('@');
    if (spec.user.isEmpty() && spec.password.isEmpty())
        return {};
    const bool needsColon = !spec.password.isEmpty() || !looksLikeUserName(spec.user);
    return percentEncoded(spec.user) + (needsColon ? QLatin1StringView(":") : QLatin1StringView())
        + (spec.password.isEmpty() ? QLatin1StringView() : hiddenSecret) + QLatin1Char('@');
}

QStringList optionsOf(const ConnectionSpec& spec)
{
    QStringList options;
    const auto add = [&options](QLatin1StringView name, const QString& value) {
        if (!value.isEmpty())
            options += name + QLatin1Char('=') + percentEncoded(value, "/:@[]");
    };
    if (spec.link == LinkKind::Unix && spec.database != 0)
        add(QLatin1StringView("db"), QString::number(spec.database));
    add(QLatin1StringView("master"), spec.sentinelMaster);
    if (spec.topology == Topology::Sentinel)
        add(QLatin1StringView("sentinel_username"), spec.sentinelUser);
    if (!spec.endpoint().via.isEmpty())
        options += spec.endpoint().tunnelOption();
    if (spec.scanOnReplica)
        add(QLatin1StringView("scan"), QStringLiteral("replica"));
    if (spec.staysThere)
        add(QLatin1StringView("follow"), QStringLiteral("no"));
    add(QLatin1StringView("cacert"), spec.tls.caCertificateFile);
    add(QLatin1StringView("cert"), spec.tls.certificateFile);
    add(QLatin1StringView("key"), spec.tls.keyFile);
    add(QLatin1StringView("sni"), spec.tls.serverName);
    if (spec.tls.insecure)
        add(QLatin1StringView("insecure"), QStringLiteral("true"));
    if (spec.sandbox.masters != 1)
        add(QLatin1StringView("masters"), QString::number(spec.sandbox.masters));
    if (spec.sandbox.demoWorkload)
        add(QLatin1StringView("workload"), QStringLiteral("demo"));
    return options;
}

} // namespace

QString Endpoint::text() const
{
    // A cluster or a Sentinel names its hosts as it likes, a file of connections its sockets.
    if (!path.isEmpty())
        return displayText(path.toUtf8());
    QString shown = displayText(host.toUtf8());
    if (host.contains(QLatin1Char(':')))
        shown = QLatin1Char('[') + shown + QLatin1Char(']');
    if (port != 0 || host.isEmpty())
        shown += QLatin1Char(':') + QString::number(port);
    return via.isEmpty() ? shown : QString(shown + QLatin1StringView(" via ") + via);
}

QString Endpoint::tunnelOption() const
{
    if (const std::optional<KubeTarget> target = kubeTargetOf(*this))
        return QStringLiteral("kube=") + percentEncoded(target->text(), "/:@");
    return via.isEmpty() ? QString() : QString(QStringLiteral("ssh=") + percentEncoded(via, "/:@[]"));
}

QString ConnectionSpec::redactedUri() const
{
    QString uri = schemeOf(*this) + QLatin1Char(':');
    if (topology != Topology::Sandbox) {
        uri += QLatin1StringView("//") + credentialsText(*this);
        QStringList nodes;
        for (Endpoint endpoint : endpoints) {
            endpoint.via.clear();
            endpoint.host.replace(QLatin1Char('%'), QLatin1StringView("%25"));
            nodes += endpoint.path.isEmpty() ? endpoint.text() : percentEncoded(endpoint.path, "/");
        }
        uri += nodes.join(QLatin1Char(','));
        if (link != LinkKind::Unix && (database != 0 || topology == Topology::Standalone))
            uri += QLatin1Char('/') + QString::number(database);
    }
    const QStringList options = optionsOf(*this);
    return options.isEmpty() ? uri : uri + QLatin1Char('?') + options.join(QLatin1Char('&'));
}

void ConnectionSpec::givePassword(const Secret& given, std::shared_ptr<PasswordProvider> provider)
{
    if (std::exchange(isLoneWord, false))
        user = QString::fromUtf8(password.reveal());
    password = given;
    passwordProvider = std::move(provider);
}

void ConnectionSpec::forgetPasswords()
{
    password = Secret();
    passwordProvider.reset();
    sentinelPassword = Secret();
}

void ConnectionSpec::settleLoneWord()
{
    const QString word = QString::fromUtf8(password.reveal());
    if (isLoneWord && looksLikeUserName(word)) {
        isLoneWord = false;
        user = word;
    }
    forgetPasswords();
}

} // namespace lockscope
