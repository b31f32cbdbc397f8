// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/servertroubles.h"

#include "redis/redistext.h"
#include "redis/serverfacts.h"
#include "redis/topology/mastersearch.h"
#include "redis/topology/topologymap.h"

#include <QUrl>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr Milliseconds searchPatience { 1000 };
constexpr int mostMasters = 8; ///< of a Sentinel that are named

/// `master0:name=orders,status=ok,…` of a Sentinel: the names that it watches over.
QStringList namesOfMasters(QByteArrayView info)
{
    QStringList names;
    for (int i = 0; i < mostMasters; ++i) {
        const QByteArray field = "master" + QByteArray::number(i);
        const QByteArray line = infoField(info, field);
        if (line.startsWith("name="))
            names += QString::fromUtf8(line.mid(5, line.indexOf(',') - 5));
    }
    return names;
}

QString uriOf(const char* scheme, const ConnectionSpec& spec, QStringList options = {})
{
    Endpoint place = spec.endpoint();
    if (!place.via.isEmpty())
        options += place.tunnelOption();
    place.via.clear();
    const QLatin1StringView tls(spec.link == LinkKind::Tls ? "rediss" : "redis");
    const QString uri = tls + QLatin1StringView(scheme) + QStringLiteral("://") + place.text();
    return options.isEmpty() ? uri : uri + QStringLiteral("/?") + options.join(QLatin1Char('&'));
}

Error sentinelTrouble(QByteArrayView info, const ConnectionSpec& spec)
{
    const QStringList names = namesOfMasters(info);
    const QString watched
        = names.isEmpty() ? QString() : RedisText::tr("it monitors %1").arg(names.join(QStringLiteral(", ")));
    QStringList ways;
    for (const QString& name : names)
        ways += uriOf(
            "-sentinel", spec, { QStringLiteral("master=") + QString::fromLatin1(QUrl::toPercentEncoding(name)) });
    return makeTrouble(Trouble::Sentinel, watched, spec.endpoint().text(), ways.join(QStringLiteral(", ")));
}

void addReplicaTroubles(QList<Error>& troubles, QByteArrayView info, const ConnectionSpec& spec)
{
    const QString place = spec.endpoint().text();
    const std::optional<Endpoint> master = masterOf(info);
    const QString masterPlace = master ? master->text() : QString();
    const qint64 downSince = infoNumber(info, "master_link_down_since_seconds");
    const bool isEmpty = QByteArrayView(info).indexOf("\ndb") < 0;
    if (infoField(info, "master_link_status") == "up") {
        troubles += makeTrouble(Trouble::ReadOnlyReplica, QStringLiteral("role:slave"), place, masterPlace);
    } else if (isEmpty && downSince < 0) {
        troubles
            += makeTrouble(Trouble::ReplicaWithoutData, QStringLiteral("master_link_status:down"), place, masterPlace);
    } else {
        troubles += makeTrouble(Trouble::ReplicaCutOff,
            downSince < 0 ? QStringLiteral("master_link_status:down")
                          : RedisText::tr("master_link_status:down for %1 s").arg(downSince),
            place, masterPlace);
    }
}

/// What keeps a master from taking writes. Failing snapshots are told by PING, which knows whether they matter.
void addWriteTroubles(QList<Error>& troubles, QByteArrayView info, const ConnectionSpec& spec)
{
    const QString place = spec.endpoint().text();
    if (infoField(info, "aof_last_write_status") == "err")
        troubles += makeTrouble(Trouble::AppendingFails, QStringLiteral("aof_last_write_status:err"), place);
    if (infoField(info, "min_slaves_good_slaves") == "0")
        troubles += makeTrouble(Trouble::TooFewReplicas, QStringLiteral("min_slaves_good_slaves:0"), place);
    const qint64 limit = infoNumber(info, "maxmemory", 0);
    const qint64 used = infoNumber(info, "used_memory", 0) - infoNumber(info, "mem_not_counted_for_evict", 0);
    if (limit > 0 && used > limit && infoField(info, "maxmemory_policy") == "noeviction")
        troubles += makeTrouble(Trouble::OutOfMemory,
            QStringLiteral("used_memory:%1, maxmemory:%2").arg(infoNumber(info, "used_memory")).arg(limit), place);
    // Newer servers tell.
    const QByteArray paused = infoField(info, "paused_actions");
    if (paused == "write" || paused == "all")
        troubles += makeTrouble(
            Trouble::WritesPaused, QStringLiteral("paused_actions:") + QString::fromLatin1(paused), place);
}

/// What `told` knows better than the error.
Error completed(Error error, const QList<Error>& told)
{
    const Trouble trouble = troubleOf(error);
    for (const Error& known : told) {
        const bool isReplica = known.trouble == Trouble::ReadOnlyReplica || known.trouble == Trouble::ReplicaCutOff
            || known.trouble == Trouble::ReplicaWithoutData;
        if (known.trouble == Trouble::Sentinel) {
            error.trouble = known.trouble;
            error.elsewhere = known.elsewhere;
        } else if (isReplica && (trouble == Trouble::ReadOnlyReplica || trouble == Trouble::MasterDown)) {
            error.elsewhere = known.elsewhere;
            if (known.trouble == Trouble::ReplicaWithoutData && trouble == Trouble::ReadOnlyReplica)
                error.trouble = known.trouble;
        } else if (known.trouble == Trouble::ClusterNode && trouble == Trouble::KeyElsewhere) {
            error.elsewhere = known.elsewhere; // over TLS or ssh, too
        }
    }
    return error;
}

} // namespace

QList<Error> serverTroubles(QByteArrayView info, const ConnectionSpec& spec)
{
    QList<Error> troubles;
    const QByteArray mode = serverModeIn(info);
    if (mode == "sentinel")
        return { sentinelTrouble(info, spec) };
    if (mode == "cluster" && spec.memberOf != Topology::Cluster)
        troubles += makeTrouble(Trouble::ClusterNode, QStringLiteral("redis_mode:cluster"), spec.endpoint().text(),
            uriOf("-cluster", spec));
    if (infoField(info, "role") == "slave")
        addReplicaTroubles(troubles, info, spec);
    else
        addWriteTroubles(troubles, info, spec);
    std::stable_sort(troubles.begin(), troubles.end(),
        [](const Error& a, const Error& b) { return hidesLocks(a.trouble) && !hidesLocks(b.trouble); });
    return troubles;
}

QList<Error> greetingTroubles(const ReplyView& hello, bool hasKeys, const ConnectionSpec& spec)
{
    QList<Error> troubles;
    const QString place = spec.endpoint().text();
    const QString refused = RedisText::tr("details are unavailable because INFO is not permitted");
    for (qsizetype i = 0; i + 1 < hello.size(); i += 2) {
        const QByteArrayView field = hello.at(i).bytes();
        const QByteArrayView value = hello.at(i + 1).bytes();
        if (field == "mode" && value == "cluster" && spec.memberOf != Topology::Cluster)
            troubles.prepend(makeTrouble(Trouble::ClusterNode, refused, place, uriOf("-cluster", spec)));
        else if (field == "role" && value == "replica")
            troubles += makeTrouble(hasKeys ? Trouble::ReadOnlyReplica : Trouble::ReplicaWithoutData, refused, place);
    }
    return troubles;
}

std::optional<Endpoint> masterOf(QByteArrayView info)
{
    const Endpoint master { QString::fromUtf8(infoField(info, "master_host")),
        quint16(infoNumber(info, "master_port", 0)), {} };
    return master.host.isEmpty() || master.port == 0 ? std::nullopt : std::optional(master);
}

bool isWholeCluster(QByteArrayView clusterInfo)
{
    return infoNumber(clusterInfo, "cluster_size") == 1
        && infoNumber(clusterInfo, "cluster_slots_assigned") == clusterSlotCount;
}

bool isWorthExplaining(const Error& error)
{
    if (!error.elsewhere.isEmpty())
        return false;
    const Trouble trouble = troubleOf(error);
    return trouble == Trouble::ReadOnlyReplica || trouble == Trouble::MasterDown || trouble == Trouble::CommandMissing
        || trouble == Trouble::KeyElsewhere;
}

void explain(Connection& connection, const Error& error, UniqueFunction<void(Error)> handler)
{
    connection.send(
        { "INFO" }, [error, &connection, handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            if (!reply)
                return handler(error);
            Error explained = completed(error, serverTroubles(reply->bytes(), connection.spec()));
            std::optional<Endpoint> master = masterOf(reply->bytes());
            if (!master || explained.elsewhere != master->text())
                return handler(std::move(explained));
            master->via = connection.spec().endpoint().via;
            auto found = [explained, handler = std::move(handler)](Endpoint top) mutable {
                top.via.clear();
                explained.elsewhere = top.text();
                handler(std::move(explained));
            };
            new MasterSearch(connection, *master, searchPatience, std::move(found));
        });
}

} // namespace lockscope
