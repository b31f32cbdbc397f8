// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/locklink.h"

#include "base/lookup.h"
#include "base/text/bytetext.h"
#include "base/text/shortkey.h"
#include "connections/savedconnections.h"
#include "redis/kube/kubetarget.h"

#include <QDir>
#include <QHostAddress>
#include <QUrl>

#include <algorithm>

namespace lockscope {

namespace {

constexpr QLatin1StringView linkScheme("lockscope://");
constexpr qsizetype longestLink = 64 * 1024;
constexpr qsizetype mostLinkedServers = 9;

struct LinkText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::LockLink)
};

std::unexpected<Error> badLink(const QString& why) { return fail(ErrorKind::Usage, why); }

/// Equal for the spellings of one address that need no lookup.
Endpoint comparableEndpoint(Endpoint endpoint)
{
    endpoint.host = endpoint.host.toLower();
    if (endpoint.host.endsWith(u'.'))
        endpoint.host.chop(1);
    if (const QHostAddress address(endpoint.host); !address.isNull()) {
        bool isIpv4 = false; // also if it is mapped into IPv6
        const quint32 ipv4 = address.toIPv4Address(&isIpv4);
        endpoint.host = (isIpv4 ? QHostAddress(ipv4) : address).toString();
    }
    if (endpoint.host == u"localhost" || endpoint.host == u"::1")
        endpoint.host = QStringLiteral("127.0.0.1");
    endpoint.path = QDir::cleanPath(endpoint.path);
    return endpoint;
}

/// Where a server is, and nothing that somebody could be harmed by.
ConnectionSpec addressOf(const ConnectionSpec& spec)
{
    ConnectionSpec address;
    address.topology = spec.topology;
    address.link = spec.link;
    address.endpoints = spec.endpoints;
    address.database = spec.database;
    address.sentinelMaster = spec.sentinelMaster;
    return address;
}

bool isSamePlace(const ConnectionSpec& one, const ConnectionSpec& other)
{
    return one.topology == other.topology && one.link == other.link && one.endpoints == other.endpoints
        && one.sentinelMaster == other.sentinelMaster;
}

/// A `%` that no two hexadecimal digits follow would stand for bytes that nobody has written.
bool isWellEncoded(const QByteArray& text)
{
    const auto isHex = [&text](qsizetype at) { return at < text.size() && std::isxdigit(uchar(text[at])); };
    for (qsizetype at = text.indexOf('%'); at >= 0; at = text.indexOf('%', at + 1)) {
        if (!isHex(at + 1) || !isHex(at + 2))
            return false;
    }
    return true;
}

Status readLinkPart(LockLink& link, const QByteArray& name, const QByteArray& value)
{
    if (name == "key") {
        link.key = value;
    } else if (name == "env") {
        link.isProduction = link.isProduction || value == "production";
    } else if (name == "db") {
        bool isNumber = false;
        link.database = value.toInt(&isNumber);
        if (!isNumber || link.database < 0)
            return badLink(LinkText::tr("the database in the link is not a number"));
    } else if (name == "uri") {
        const Result<ConnectionSpec> spec = parseConnectionUri(QString::fromUtf8(value));
        if (!spec || spec->endpoints.isEmpty())
            return badLink(LinkText::tr("the link contains no usable server address"));
        link.servers.append(addressOf(*spec));
    }
    return {};
}

/// Addresses do not count, because a server behind one target has many names, and its pod address changes.
bool shareKubeTarget(const ConnectionSpec& given, const ConnectionSpec& saved)
{
    std::optional<KubeTarget> target = kubeTargetOf(given.endpoint());
    const std::optional<KubeTarget> savedTarget = kubeTargetOf(saved.endpoint());
    // A saved target without a context stands for whichever context is current.
    if (target && savedTarget && savedTarget->context.isEmpty())
        target->context.clear();
    return target && target == savedTarget;
}

} // namespace

QString LockLink::text() const
{
    QByteArray text = "lockscope://open?";
    for (const ConnectionSpec& server : servers)
        text += "uri=" + QUrl::toPercentEncoding(server.redactedUri()) + '&';
    text += "db=" + QByteArray::number(database);
    if (isProduction)
        text += "&env=production";
    if (const QString shortForm = shortKeyText(key); !key.isEmpty())
        text += "&key=" + (shortForm == displayText(key) ? key : shortForm.toUtf8()).toPercentEncoding();
    return QString::fromLatin1(text);
}

QString LockLink::serversText() const
{
    QStringList names;
    for (const ConnectionSpec& server : servers) {
        for (const Endpoint& endpoint : server.endpoints)
            names += cleanLine(endpoint.text());
    }
    return names.join(QStringLiteral(", "));
}

LockLink lockLink(const QList<ConnectionSpec>& servers, int database, const QByteArray& key, Environment environment)
{
    LockLink link { {}, database, key, environment == Environment::Production };
    for (const ConnectionSpec& server : servers) {
        if (!server.endpoints.isEmpty())
            link.servers.append(addressOf(server));
    }
    return link;
}

bool isLockLink(QStringView text) { return text.trimmed().startsWith(linkScheme, Qt::CaseInsensitive); }

Result<LockLink> parseLockLink(const QString& text)
{
    if (!isLockLink(text) || text.size() > longestLink)
        return badLink(LinkText::tr("this is not a Lockscope link (expected lockscope://open?uri=…&key=…)"));
    const QByteArray link = text.trimmed().toUtf8();
    if (!isWellEncoded(link))
        return badLink(LinkText::tr("the link is incomplete or corrupt; copy it again"));
    LockLink read;
    const qsizetype question = link.indexOf('?');
    for (const QByteArray& part : (question < 0 ? QByteArray() : link.sliced(question + 1)).split('&')) {
        const qsizetype equals = part.indexOf('=');
        if (equals < 0)
            continue;
        const QByteArray value = QByteArray::fromPercentEncoding(part.sliced(equals + 1));
        if (const Status taken = readLinkPart(read, part.first(equals), value); !taken)
            return fail(taken.error());
    }
    if (read.servers.isEmpty() || read.servers.size() > mostLinkedServers)
        return badLink(LinkText::tr("the link contains no usable server address"));
    return read;
}

bool leadsTo(const LockLink& link, const QList<ConnectionSpec>& servers)
{
    return std::ranges::equal(servers, link.servers, isSamePlace);
}

bool shareServer(const QList<ConnectionSpec>& one, const QList<ConnectionSpec>& other)
{
    for (const ConnectionSpec& ours : one) {
        for (const ConnectionSpec& theirs : other) {
            const auto isShared = [&theirs](const Endpoint& endpoint) {
                return std::ranges::contains(theirs.endpoints, comparableEndpoint(endpoint), comparableEndpoint);
            };
            if (shareKubeTarget(ours, theirs)
                || (ours.sentinelMaster == theirs.sentinelMaster && std::ranges::any_of(ours.endpoints, isShared)))
                return true;
        }
    }
    return false;
}

const SavedConnection* savedProductionFor(const QList<ConnectionSpec>& servers, const SavedConnections& book)
{
    return findWhere(book.connections, [&servers](const SavedConnection& saved) {
        return saved.environment == Environment::Production && shareServer(servers, saved.specs);
    });
}

const SavedConnection* savedFor(const LockLink& link, const SavedConnections& book)
{
    return findWhere(book.connections, [&link](const SavedConnection& saved) { return leadsTo(link, saved.specs); });
}

} // namespace lockscope
