// SPDX-License-Identifier: GPL-3.0-or-later
// What a server that lets us in is asked.
#include "connections/connectionprobe.h"
#include "connections/probeadvice.h"
#include "connections/savedconnections.h"
#include "redis/serverprobe.h"

namespace lockscope {

namespace {

using StepKind = ProbeStep::Kind;
using FactState = ProbeStep::State;

bool isOfCluster(ProbePart part) { return part == ProbePart::ClusterNode || part == ProbePart::ClusterMaster; }

/// What a listing cannot do without; on a key that there is not.
QList<Command> readingCommands()
{
    const QByteArray key = "lockscope:probe";
    return { { "SCAN", "0", "COUNT", "1" }, { "TYPE", key }, { "PTTL", key }, { "GETRANGE", key, "0", "0" } };
}

} // namespace

void ConnectionProbe::askFacts()
{
    begin(StepKind::Role);
    probeServer(*m_connection, [this](Result<ServerFacts> facts) {
        if (!facts)
            serverLost(facts.error());
        else
            showFacts(*facts);
    });
}

void ConnectionProbe::showFacts(const ServerFacts& facts)
{
    const QString name = QString::fromUtf8(facts.flavour + ' ' + facts.version);
    const bool isReplica = facts.role == "slave";
    if (facts.role.isEmpty())
        end(FactState::Warned, ConnectionText::tr("the user is not permitted to run INFO"),
            grantAdvice(m_server.spec, { QStringLiteral("info") }));
    else if (!isReplica)
        end(FactState::Passed, ConnectionText::tr("%1, master").arg(name));
    else if (isOfCluster(m_server.part))
        end(FactState::Passed, ConnectionText::tr("%1, replica").arg(name));
    else
        end(FactState::Warned, ConnectionText::tr("%1, replica").arg(name),
            ConnectionText::tr("Locks are acquired on the master. Connect to the master instead."));
    tryReading(facts);
}

void ConnectionProbe::tryReading(const ServerFacts& facts)
{
    begin(StepKind::Reading);
    const QList<Command> commands = readingCommands();
    for (qsizetype i = 0; i < commands.size(); ++i) {
        const bool isLast = i + 1 == commands.size();
        const QString name = QString::fromLatin1(commands[i].name()).toLower();
        m_connection->send(commands[i], [this, facts, name, isLast](const Result<ReplyView>& reply) {
            const bool isLost = !reply && reply.error().serverCode.isEmpty();
            if (isLost) {
                serverLost(reply.error());
                return;
            }
            if (!reply && reply.error().kind == ErrorKind::NotSupported)
                m_absent += name;
            else if (!reply && !refusedCommand(reply.error()).isEmpty())
                m_refused += name;
            if (isLast)
                showReading(facts);
        });
    }
}

void ConnectionProbe::showReading(const ServerFacts& facts)
{
    const QString comma = QStringLiteral(", ");
    if (!m_absent.isEmpty())
        end(FactState::Failed, ConnectionText::tr("the server does not support %1").arg(m_absent.join(comma)),
            ConnectionText::tr("The command was renamed or disabled. Locks cannot be listed without it."));
    else if (!m_refused.isEmpty())
        end(FactState::Failed, ConnectionText::tr("the user is not permitted to run %1").arg(m_refused.join(comma)),
            grantAdvice(m_server.spec, m_refused));
    else if (facts.mode == "cluster" && !isOfCluster(m_server.part))
        end(FactState::Warned, ConnectionText::tr("only this node's part of the cluster is visible"),
            ConnectionText::tr(
                "This server is a cluster node. Select Cluster as the connection type to see all locks."));
    else
        end(FactState::Passed, ConnectionText::tr("allowed"));
    if (m_absent.isEmpty() && m_refused.isEmpty())
        showCapabilities(facts);
    else
        serverDone(false);
}

void ConnectionProbe::showCapabilities(const ServerFacts& facts)
{
    begin(StepKind::Capabilities);
    if (!facts.configReadable)
        end(FactState::Warned, ConnectionText::tr("the server's configuration is not readable"),
            ConnectionText::tr("Changes are detected by client tracking or polling instead."));
    else if (!facts.notifyFlags.contains('K') && !facts.notifyFlags.contains('E'))
        end(FactState::Warned, ConnectionText::tr("keyspace notifications are off"),
            ConnectionText::tr(
                "Client tracking is used instead, but it cannot distinguish a released lock from an expired one."));
    else
        end(FactState::Passed,
            ConnectionText::tr("keyspace notification flags: %1; keys: %2")
                .arg(QString::fromLatin1(facts.notifyFlags))
                .arg(facts.keysInDatabase));
    serverDone(true);
}

} // namespace lockscope
