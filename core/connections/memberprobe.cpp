// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/memberprobe.h"

#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "connections/savedconnections.h"
#include "redis/topology/clustertopology.h"

namespace lockscope {

namespace {

using GroupState = ProbeStep::State;

constexpr int mostProbedNodes = 200;
constexpr qsizetype mostNames = 10;
constexpr int longestGroupWord = 64;

struct ClusterShape {
    QList<Endpoint> masters;
    int servedSlots = 0;
};

/// Of CLUSTER SLOTS: ranges, each with its master first.
ClusterShape shapeOf(ReplyView slots, const Endpoint& asked)
{
    ClusterShape shape;
    for (const ReplyView range : slots) {
        if (range.size() < 3)
            continue;
        shape.servedSlots += int(range.at(1).toInteger() - range.at(0).toInteger() + 1);
        const Endpoint endpoint = clusterNodeEndpoint(range.at(2), asked);
        if (!shape.masters.contains(endpoint) && shape.masters.size() < mostProbedNodes)
            shape.masters += endpoint;
    }
    return shape;
}

/// The names in SENTINEL MASTERS, each a flat list of field, value, field, value.
QStringList masterNames(ReplyView masters)
{
    QStringList names;
    for (const ReplyView master : masters) {
        for (qsizetype i = 0; i + 1 < master.size() && names.size() < mostNames; i += 2) {
            if (master.at(i).bytes() == "name")
                names += displayText(master.at(i + 1).bytes(), longestGroupWord);
        }
    }
    return names;
}

} // namespace

MemberProbe::MemberProbe(ProbeLog& log, const ConnectionSpec& spec)
    : m_log(log)
    , m_masterName(spec.sentinelMaster.toUtf8())
    , m_nodes(spec.endpoints)
{
}

void MemberProbe::askSentinel(Connection& connection, ProbeHandler handler)
{
    m_handler = std::move(handler);
    m_log.begin(ProbeStep::Kind::Master);
    connection.send(
        { "SENTINEL", "GET-MASTER-ADDR-BY-NAME", m_masterName }, [this, &connection](Result<ReplyView> reply) {
            if (reply && reply->size() == 2) {
                showMaster(*reply, connection.spec().endpoint());
            } else if (reply) {
                listMasters(connection);
            } else if (reply.error().kind == ErrorKind::NotSupported || reply.error().kind == ErrorKind::Server) {
                m_log.end(GroupState::Failed, ConnectionText::tr("the server is not a Sentinel"),
                    ConnectionText::tr("Enter the Sentinel addresses (usually port 26379), or select Standalone as the "
                                       "connection type."));
                finish(false);
            } else {
                finish(fail(reply.error()));
            }
        });
}

void MemberProbe::showMaster(ReplyView reply, const Endpoint& asked)
{
    const Endpoint master { QString::fromUtf8(reply.at(0).bytes()), quint16(reply.at(1).toByteArray().toUShort()), {},
        asked.via };
    m_log.end(GroupState::Passed, master.text());
    if (!std::exchange(m_hasFoundMaster, true))
        m_untested += master;
    finish(true);
}

void MemberProbe::listMasters(Connection& connection)
{
    connection.send({ "SENTINEL", "MASTERS" }, [this](Result<ReplyView> reply) {
        const QStringList names = reply ? masterNames(*reply) : QStringList();
        m_log.end(GroupState::Failed,
            ConnectionText::tr("the Sentinel has no master named %1").arg(displayText(m_masterName, longestGroupWord)),
            !reply ? ConnectionText::tr("Run SENTINEL MASTERS in redis-cli to list the names.")
                : names.isEmpty()
                ? ConnectionText::tr("This Sentinel monitors no masters. Check that the address is correct.")
                : ConnectionText::tr("Known masters: %1. Enter one of these as the master name.")
                      .arg(names.join(QStringLiteral(", "))));
        finish(false);
    });
}

void MemberProbe::askClusterNode(Connection& connection, ProbeHandler handler)
{
    m_handler = std::move(handler);
    m_log.begin(ProbeStep::Kind::Nodes);
    connection.send({ "CLUSTER", "SLOTS" }, [this, &connection](Result<ReplyView> reply) {
        if (reply) {
            showNodes(*reply, connection.spec().endpoint());
        } else if (reply.error().detail.contains(QLatin1StringView("cluster support disabled"))) {
            m_log.end(GroupState::Failed, ConnectionText::tr("the server is not a cluster node"),
                ConnectionText::tr(
                    "Select Standalone as the connection type, or enter the address of a cluster node."));
            finish(false);
        } else {
            finish(fail(reply.error()));
        }
    });
}

void MemberProbe::showNodes(ReplyView reply, const Endpoint& asked)
{
    const ClusterShape shape = shapeOf(reply, asked);
    const int missing = clusterSlotCount - shape.servedSlots;
    if (shape.masters.isEmpty()) {
        m_log.end(GroupState::Failed, ConnectionText::tr("no slots are assigned to any node"),
            ConnectionText::tr("The node does not belong to a cluster. Run CLUSTER NODES in redis-cli for details."));
        finish(false);
        return;
    }
    const QString masters = ConnectionText::tr("%Ln masters", nullptr, int(shape.masters.size()));
    if (missing > 0)
        m_log.end(GroupState::Warned,
            ConnectionText::tr("%1; %2 slots are not served", nullptr, pluralCount(missing)).arg(masters).arg(missing),
            ConnectionText::tr("Locks in those slots cannot be read or acquired. Run CLUSTER NODES in redis-cli to "
                               "find the affected nodes."));
    else
        m_log.end(GroupState::Passed, masters);
    m_hasFoundMaster = true;
    for (const Endpoint& master : shape.masters) {
        if (m_nodes.contains(master))
            continue;
        m_nodes += master;
        m_untested += master;
    }
    finish(true);
}

} // namespace lockscope
