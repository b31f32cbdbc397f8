// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/accessprobe.h"

#include "connections/savedconnections.h"
#include "redis/serverprobe.h"

namespace lockscope {

namespace {

using StepKind = ProbeStep::Kind;
using FactState = ProbeStep::State;

/// What a listing cannot do without; on a key that there is not.
QList<Command> readingCommands()
{
    const QByteArray key = "lockscope:probe";
    return { { "SCAN", "0", "COUNT", "1" }, { "TYPE", key }, { "PTTL", key }, { "GETRANGE", key, "0", "0" } };
}

} // namespace

void AccessProbe::start(Connection& connection, bool isOfCluster, ProbeHandler handler)
{
    m_connection = &connection;
    m_isOfCluster = isOfCluster;
    m_handler = std::move(handler);
    m_refused.clear();
    m_absent.clear();
    m_loss.reset();
    m_log.begin(StepKind::Role);
    probeServer(connection, [this](Result<ServerFacts> probed) {
        if (!probed)
            return finish(fail(probed.error()));
        m_facts = std::move(*probed);
        showRole();
        tryReading();
    });
}

void AccessProbe::showRole()
{
    const QString name = QString::fromUtf8(m_facts.flavour + ' ' + m_facts.version);
    const bool isReplica = m_facts.role == "slave";
    if (m_facts.role.isEmpty())
        m_log.end(FactState::Warned, ConnectionText::tr("the user is not permitted to run INFO"),
            grantAdvice(m_connection->spec(), { QStringLiteral("info") }));
    else if (!isReplica)
        m_log.end(FactState::Passed, ConnectionText::tr("%1, master").arg(name));
    else if (m_isOfCluster)
        m_log.end(FactState::Passed, ConnectionText::tr("%1, replica").arg(name));
    else
        m_log.end(FactState::Warned, ConnectionText::tr("%1, replica").arg(name),
            ConnectionText::tr("Locks are acquired on the master. Connect to the master instead."));
}

void AccessProbe::tryReading()
{
    m_log.begin(StepKind::Reading);
    const QList<Command> commands = readingCommands();
    for (qsizetype i = 0; i < commands.size(); ++i) {
        const bool isLast = i + 1 == commands.size();
        const QString name = QString::fromLatin1(commands[i].name()).toLower();
        m_connection->send(commands[i], [this, name, isLast](const Result<ReplyView>& reply) {
            if (!reply && reply.error().serverCode.isEmpty())
                m_loss = m_loss.value_or(reply.error());
            else if (!reply && reply.error().kind == ErrorKind::NotSupported)
                m_absent += name;
            else if (!reply && !refusedCommand(reply.error()).isEmpty())
                m_refused += name;
            if (isLast && m_loss)
                finish(fail(*m_loss));
            else if (isLast)
                showReading();
        });
    }
}

void AccessProbe::showReading()
{
    const QString comma = QStringLiteral(", ");
    if (!m_absent.isEmpty())
        m_log.end(FactState::Failed, ConnectionText::tr("the server does not support %1").arg(m_absent.join(comma)),
            ConnectionText::tr("The command was renamed or disabled. Lockscope needs this command to list locks."));
    else if (!m_refused.isEmpty())
        m_log.end(FactState::Failed,
            ConnectionText::tr("the user is not permitted to run %1").arg(m_refused.join(comma)),
            grantAdvice(m_connection->spec(), m_refused));
    else if (m_facts.mode == "cluster" && !m_isOfCluster)
        m_log.end(FactState::Warned, ConnectionText::tr("only the keys on this cluster node are visible"),
            ConnectionText::tr(
                "This server is a cluster node. Select Cluster as the connection type to see all locks."));
    else
        m_log.end(FactState::Passed, ConnectionText::tr("allowed"));
    if (m_absent.isEmpty() && m_refused.isEmpty())
        showCapabilities();
    else
        finish(false);
}

void AccessProbe::showCapabilities()
{
    m_log.begin(StepKind::Capabilities);
    if (!m_facts.configReadable)
        m_log.end(FactState::Warned, ConnectionText::tr("the server's configuration cannot be read"),
            ConnectionText::tr("Changes are detected by client tracking or polling instead."));
    else if (!m_facts.notifyFlags.contains('K') && !m_facts.notifyFlags.contains('E'))
        m_log.end(FactState::Warned, ConnectionText::tr("keyspace notifications are off"),
            ConnectionText::tr(
                "Client tracking is used instead, but it cannot distinguish a released lock from an expired one."));
    else
        m_log.end(FactState::Passed,
            ConnectionText::tr("keyspace notification flags: %1; key count: %2")
                .arg(QString::fromLatin1(m_facts.notifyFlags))
                .arg(m_facts.keysInDatabase));
    finish(true);
}

} // namespace lockscope
