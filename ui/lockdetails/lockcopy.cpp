// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/lockcopy.h"

#include "base/text/bytetext.h"
#include "base/text/shellword.h"
#include "connections/kubeaccess.h"
#include "families/familyregistry.h"
#include "families/model/lockholders.h"
#include "reports/lockjson.h"

#include <QJsonDocument>

#include <algorithm>

namespace lockscope {

namespace {

bool isPlain(const QByteArray& bytes)
{
    return std::all_of(bytes.begin(), bytes.end(), [](char c) { return c >= ' ' && c < 0x7f && c != '\\'; });
}

// As Endpoint::text() writes it: behind ssh the address is the far machine's.
struct Node {
    QString address; ///< `host:port`, or a path
    QString via; ///< as Endpoint::via
};

Node nodeOf(const QString& name)
{
    const QLatin1StringView via(" via ");
    const qsizetype at = name.startsWith(QLatin1Char('/')) ? -1 : name.indexOf(via);
    return at < 0 ? Node { name, {} } : Node { name.left(at), name.mid(at + via.size()) };
}

// `-h host -p port` or `-s path`; the host may be an IPv6 literal in brackets.
QString nodeOptions(const QString& node)
{
    if (node.startsWith(QLatin1Char('/')))
        return QStringLiteral(" -s ") + shellWord(node.toUtf8());
    const qsizetype colon = node.lastIndexOf(QLatin1Char(':'));
    if (colon < 0)
        return {};
    QString host = node.left(colon);
    if (host.startsWith(QLatin1Char('[')) && host.endsWith(QLatin1Char(']')))
        host = host.mid(1, host.size() - 2);
    return QStringLiteral(" -h ") + shellWord(host.toUtf8()) + QStringLiteral(" -p ") + node.mid(colon + 1);
}

/// What shows a whole value of this type; %1: the key.
QString readCommand(KeyType type)
{
    switch (type) {
    case KeyType::String:
        return QStringLiteral("GET %1");
    case KeyType::Hash:
        return QStringLiteral("HGETALL %1");
    case KeyType::List:
        return QStringLiteral("LRANGE %1 0 -1");
    case KeyType::Set:
        return QStringLiteral("SMEMBERS %1");
    case KeyType::SortedSet:
        return QStringLiteral("ZRANGE %1 0 -1 WITHSCORES");
    case KeyType::Other:
        break;
    }
    return QStringLiteral("TYPE %1");
}

/// What a force-release sends, if the lock's library is known; a string without one is released as the plain pattern.
std::optional<ActCall> releaseCall(const LockRecord& record)
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const bool isPlainLock = record.family == FamilyId::None && record.type == KeyType::String;
    const FamilyId family = isPlainLock ? registry.byName("plain") : record.family;
    // Of several holders, the first is an arbitrary target. The force-release dialog has a command for each.
    if (!record.hasToken || family == FamilyId::None || holderCountOf(record) > 1)
        return std::nullopt;
    return actCall(registry.family(family), LockAct::Release, { record.key, record.token });
}

} // namespace

QString lockRedisCliText(const LockRecord& record, const WatchStatus& status)
{
    const std::optional<ActCall> release = releaseCall(record);
    const QList<QByteArray> words = release ? release->keys + release->arguments : QList<QByteArray> { record.key };
    // Bytes that a shell cannot carry go as redis-cli's own quoting.
    const bool quoted = !std::all_of(words.begin(), words.end(), isPlain);
    const auto argument = [quoted](const QByteArray& bytes) {
        return multilineShellWord(quoted ? redisCliQuoted(bytes).toUtf8() : bytes);
    };
    const Node node = nodeOf(status.nodeName(record.node));
    QString client = QStringLiteral("redis-cli") + nodeOptions(node.address) + QStringLiteral(" -n ")
        + QString::number(record.database);
    if (quoted)
        client += QStringLiteral(" --quoted-input");
    client += QLatin1Char(' ');
    const QString key = argument(record.key);
    QStringList lines { client + readCommand(record.type).arg(key), client + QStringLiteral("PTTL ") + key };
    if (release) {
        lines += client
            + QStringLiteral("EVAL %1 %2").arg(argument(release->source), QString::number(release->keys.size()));
        for (const QByteArray& word : words)
            lines.last() += QLatin1Char(' ') + argument(word);
    }
    if (const std::optional<KubeTarget> kube = kubeTargetOf(Endpoint { {}, 0, {}, node.via })) {
        QString prefix = QStringLiteral("kubectl ");
        for (const QString& option : kube->kubectlOptions())
            prefix += option.section(u'=', 0, 0) + u'=' + shellWord(option.section(u'=', 1).toUtf8()) + u' ';
        for (QString& line : lines)
            line.prepend(prefix + QStringLiteral("exec %1 -- ").arg(kube->resource()));
    } else if (!node.via.isEmpty()) {
        for (QString& line : lines)
            line = QStringLiteral("ssh ") + shellWord("ssh://" + node.via.toUtf8()) + QLatin1Char(' ')
                + multilineShellWord(line.toUtf8());
    }
    return lines.join(QLatin1Char('\n'));
}

QString lockJsonText(const LockRecord& record, const WatchStatus& status, const Clock& clock)
{
    return QString::fromUtf8(QJsonDocument(lockToJson(record, status, clock)).toJson(QJsonDocument::Indented));
}

} // namespace lockscope
