// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/alertduty.h"

#include "alerts/alertmemory.h"
#include "audit/auditplace.h"
#include "memory/othernames.h"
#include "memory/recordingplace.h"

#include <QDir>

namespace lockscope {

namespace {

constexpr Milliseconds electionPatience { 2000 };
/// The pause after reading a large alert state, as a multiple of the time that it took.
constexpr int restAfterDutyReview = 20;

QList<AlertFiles> alertFilesOfOtherNames(const QList<ConnectionSpec>& masters)
{
    const QFileInfo own(AlertFiles::beside(standardRecording(masters)).state);
    QList<AlertFiles> others;
    for (const QStringList names = own.dir().entryList({ QStringLiteral("*.alerts.json") }, QDir::Files, QDir::Time);
         const QString& name : names) {
        if (name != own.fileName())
            others += AlertFiles::beside(own.dir().filePath(name.section(u'.', 0, -3) + u".lockrec"));
    }
    return others;
}

/// A recorder that stands by stores no memory.
bool isActiveAlertState(const AlertState& state, const QString& scope)
{
    return state.isWatched && state.scope == scope && !state.memory.isEmpty();
}

/// A recorder that still watches a predecessor cannot see the locks of these servers.
bool isAlertStateOf(const AlertState& state, const QList<ServerIdentity>& servers)
{
    return ServerLineage { servers }.originOf(serversOfAlertMemory(state.memory)) == ServerOrigin::ThisServer;
}

} // namespace

AlertDuty::AlertDuty(AlertKeeper& keeper, QList<ConnectionSpec> masters, QString scope, const Clock& clock)
    : m_keeper(keeper)
    , m_masters(std::move(masters))
    , m_scope(std::move(scope))
    , m_clock(clock)
{
}

/// Only its lock exists, which keeps two recorders from claiming the hooks at the same time.
QString AlertDuty::electionFile() const
{
    return QFileInfo(standardRecording(m_masters)).dir().filePath(QStringLiteral("alerts"));
}

void AlertDuty::take(const LockDelta& delta)
{
    // Only the server's first reply tells under which other addresses its alerts may be evaluated or stored.
    const bool needsElection = !m_hasElected && m_masters.first().topology != Topology::Sandbox;
    const QList<ServerIdentity> servers
        = needsElection ? identifiedServers(addressedServers(delta.status)) : QList<ServerIdentity>();
    if (servers.isEmpty())
        return m_keeper.take(delta);

    m_hasElected = true;
    FileLock election(electionFile());
    std::ignore = election.take(electionPatience);
    elect(servers);
    m_keeper.take(delta);
    m_keeper.save();
}

void AlertDuty::elect(const QList<ServerIdentity>& servers)
{
    QList<AlertFiles> others = alertFilesOfOtherNames(m_masters);
    const ServerLineage lineage = others.isEmpty() ? ServerLineage { servers } : storedLineage(m_masters, servers);
    others.removeIf([&lineage](const AlertFiles& other) { return !mentionsServers(other.state, lineage); });

    for (const AlertFiles& other : std::as_const(others)) {
        const Result<AlertState> state = readAlertState(other);
        if (state && isActiveAlertState(*state, m_scope) && isAlertStateOf(*state, servers)) {
            m_active = other;
            m_failingSince.reset();
            return m_keeper.standBy(state->server);
        }
    }

    // The standby has seen what the other recorder could not, and would forget it by continuing from that one's state.
    if (std::exchange(m_failingSince, std::nullopt))
        m_keeper.cover();
    m_active.reset();
    m_keeper.takeOver(others, lineage);
    m_keeper.setSharedSilences({});
}

/// Returns false if the two addresses now lead to different servers.
bool AlertDuty::follow(const AlertState& active, const QList<ServerIdentity>& servers)
{
    const qint64 nowMs = m_clock.wallNow().toMSecsSinceEpoch();
    if (const Result<QList<Silence>> silences = m_active ? readSilences(*m_active, nowMs) : QList<Silence>())
        m_keeper.setSharedSilences(*silences);

    // An outage of the server needs no second alert, and after a restart, either recorder may reconnect first.
    const bool seesLocks = active.isCurrent(nowMs) && !active.blindness;
    if (seesLocks && isAlertStateOf(active, servers)) {
        m_failingSince.reset();
        m_keeper.standBy(active.server);
        return true;
    }
    if (m_keeper.judge().blindness() && active.isCurrent(nowMs)) {
        m_failingSince.reset();
        return true;
    }

    m_failingSince = m_failingSince.value_or(m_clock.now());
    if (m_clock.now() - *m_failingSince < patience)
        return true;
    m_keeper.cover();
    return !seesLocks;
}

void AlertDuty::review()
{
    const SteadyTime start = m_clock.now();
    if (!m_active || start < m_nextReview)
        return;

    const QList<ServerIdentity> servers = identifiedServers(addressedServers(m_keeper.judge().locks().status()));
    const Result<AlertState> state = readAlertState(*m_active);
    m_nextReview = m_clock.now() + (m_clock.now() - start) * restAfterDutyReview;
    if (state && isActiveAlertState(*state, m_scope) && follow(*state, servers))
        return;

    FileLock election(electionFile());
    std::ignore = election.take(electionPatience);
    elect(servers);
    m_keeper.save();
}

} // namespace lockscope
