// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/askflow.h"

#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "operations/model/operationtext.h"
#include "redis/serverfacts.h"
#include "trace/effects/tracepeer.h"

#include <QDateTime>
#include <QSysInfo>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int longestChannelText = 80;

/// What several answers come to.
struct ListenerSum {
    AskReport report;
    std::optional<Error> error; ///< of the first that told nothing
    qsizetype awaited = 0;
    UniqueFunction<void(Result<AskReport>)> handler;

    void add(const Result<AskReport>& part)
    {
        if (part) {
            report.listeners += part->listeners;
            report.nodesCounted += part->nodesCounted;
            report.replicas += part->replicas;
        } else if (!error) {
            error = part.error();
        }
        if (--awaited > 0)
            return;
        if (report.nodesCounted == 0 && error)
            handler(fail(*error));
        else
            handler(std::move(report));
    }
};

/// The server does not tell which patterns a client has subscribed to.
bool mayHavePatternSubscribers(const Result<ReplyView>& clientList)
{
    const auto hasPatterns
        = [](const ListedClient& client) { return client.hasPatterns && !isLockscopeClientName(client.name); };
    return !clientList || std::ranges::any_of(parseListedClients(clientList->bytes()), hasPatterns);
}

/// `isPreview`: no PUBLISH follows, whose reply would include the subscribers to patterns.
void countAt(const QList<Connection*>& masters, const QByteArray& channel, bool isPreview,
    UniqueFunction<void(Result<AskReport>)> handler)
{
    const auto sum = std::make_shared<ListenerSum>();
    sum->awaited = masters.size();
    sum->handler = std::move(handler);
    for (Connection* master : masters) {
        const auto replicas = std::make_shared<qint64>(0);
        master->send({ "INFO", "replication" }, [replicas](const Result<ReplyView>& reply) {
            if (reply)
                *replicas = infoField(reply->bytes(), "connected_slaves").toLongLong();
        });

        const auto mayMissSome = std::make_shared<bool>(isPreview);
        if (isPreview && !master->hasRefused("CLIENT LIST")) {
            master->send({ "CLIENT", "LIST", "TYPE", "pubsub" },
                [mayMissSome](const Result<ReplyView>& reply) { *mayMissSome = mayHavePatternSubscribers(reply); });
        }

        master->send({ "PUBSUB", "NUMSUB", channel }, [sum, replicas, mayMissSome](const Result<ReplyView>& reply) {
            if (!reply)
                return sum->add(fail(reply.error()));
            const qint64 listeners = reply->at(1).toInteger();
            const bool isCounted = listeners > 0 || !*mayMissSome;
            sum->add(AskReport { {}, listeners, isCounted ? 1 : 0, 0, *replicas });
        });
    }
}

QByteArray messageOf(const AskRequest& request)
{
    QByteArray user = qgetenv("USER");
    if (user.isEmpty())
        user = qgetenv("LOGNAME");
    if (user.isEmpty())
        user = "operator";
    const QByteArray from = user + '@' + QSysInfo::machineHostName().toUtf8();
    return jsonObject([&](JsonWriter& json) {
        json.bytes("key", request.key);
        json.field("from", displayText(from));
        json.fieldOrNull("reason", request.reason);
        json.timeField("at", QDateTime::currentMSecsSinceEpoch());
    });
}

} // namespace

QByteArray askChannel(const QByteArray& key) { return "lockscope:please-release:" + key; }

QString listenersText(const AskReport& report)
{
    const QString channel = displayText(report.channel, longestChannelText);
    if (report.listeners == 0 && report.nodesCounted < report.nodes)
        return OperationText::tr("No subscriber to %1 was seen, but the count is incomplete.").arg(channel);

    QString text = report.listeners == 0
        ? OperationText::tr("No client is subscribed to %1, so the holder is unlikely to receive the request.")
              .arg(channel)
        : OperationText::tr("Clients subscribed to %2: %1. Lockscope cannot tell whether the holder is one of them.")
              .arg(report.listeners)
              .arg(channel);
    if (report.nodesCounted < report.nodes)
        text += QLatin1Char(' ')
            + OperationText::tr("Lockscope could count subscribers on only %1 of %2 masters.")
                  .arg(report.nodesCounted)
                  .arg(report.nodes);
    if (report.replicas > 0)
        text += QLatin1Char(' ')
            + OperationText::tr("Subscribers on replicas also receive the request, but are not counted.");
    return text;
}

void countListeners(LockRouter& router, const AskRequest& request, UniqueFunction<void(Result<AskReport>)> handler)
{
    const QByteArray channel = askChannel(request.key);
    const LockRouter::Act<AskReport> count
        = [channel, isPreview = request.onlyCount](LockTarget& target, LockRouter::Handler<AskReport> answered) {
              countAt(target.masters(), channel, isPreview, std::move(answered));
          };
    const auto sum = std::make_shared<ListenerSum>();
    sum->report.channel = channel;
    sum->awaited = 1;
    sum->handler = std::move(handler);
    const auto add = [sum](const Result<AskReport>& part) { sum->add(part); };
    // The first answer shows that the map is known. In a cluster whoever listens at any master hears the message.
    router.perform<AskReport>(router.routeTo(request.key, request.place), count,
        [&router, request, count, sum, add](Result<AskReport> first) {
            const TopologyMap map = first ? router.map() : TopologyMap();
            sum->report.nodes = int(map.masters.size());
            const int home = map.masterOf(request.key);
            for (int i = 0; map.kind == Topology::Cluster && i < map.masters.size(); ++i) {
                if (i == home)
                    continue;
                LockRoute route = router.routeTo(request.key, request.place);
                route.redirect = Redirect { false, clusterSlotOf(request.key), map.masters.at(i).spec.endpoint() };
                ++sum->awaited;
                router.perform<AskReport>(route, count, add);
            }
            sum->add(first);
        });
}

void sendAsk(const QList<Connection*>& masters, const AskRequest& request, const AskReport& counted,
    UniqueFunction<void(Result<AskReport>)> handler)
{
    struct Round {
        AskReport report;
        std::optional<Error> error;
        qsizetype awaited = 0;
        qint64 received = 0;
        bool isTaken = false;
        UniqueFunction<void(Result<AskReport>)> handler;
    };
    auto round = std::make_shared<Round>(Round { counted, {}, masters.size(), 0, false, std::move(handler) });
    const Command publish { "PUBLISH", counted.channel, messageOf(request) };
    for (Connection* master : masters) {
        master->send(publish, [round](const Result<ReplyView>& reply) {
            if (reply) {
                round->isTaken = true;
                round->received += reply->toInteger();
            } else if (!round->error) {
                round->error = reply.error();
            }
            if (--round->awaited > 0)
                return;
            if (!round->isTaken)
                return round->handler(fail(*round->error));
            // Those that listen by a pattern are told by this answer alone.
            round->report.listeners = std::max(round->report.listeners, round->received);
            round->handler(std::move(round->report));
        });
    }
}

} // namespace lockscope
