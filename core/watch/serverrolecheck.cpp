// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/serverrolecheck.h"

#include "redis/serverprobe.h"
#include "redis/servertroubles.h"
#include "redis/topology/balancercheck.h"

#include <QCoreApplication>
#include <QPointer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr auto roleComparePatience = 1s;
/// How long an operator is told that locks were forgotten.
constexpr auto lossNews = 10min;

bool hasTrouble(const QList<Error>& troubles, std::initializer_list<Trouble> wanted)
{
    return std::any_of(troubles.begin(), troubles.end(), [wanted](const Error& trouble) {
        return std::find(wanted.begin(), wanted.end(), trouble.trouble) != wanted.end();
    });
}

/// A replica whose data is about to be replaced by its master's.
bool isBeingFilled(const QList<Error>& troubles)
{
    return hasTrouble(troubles, { Trouble::ReplicaWithoutData, Trouble::ReplicaCutOff });
}

bool isReplica(const QList<Error>& troubles)
{
    return isBeingFilled(troubles) || hasTrouble(troubles, { Trouble::ReadOnlyReplica });
}

} // namespace

ServerRoleCheck::ServerRoleCheck(Connection& connection, const Clock& clock, LockTracker& tracker)
    : m_connection(connection)
    , m_clock(clock)
    , m_tracker(tracker)
    , m_forgottenBefore(tracker.forgotten())
{
}

void ServerRoleCheck::begin(const ServerFacts& facts)
{
    m_isOn = true;
    m_isDemoted = false;
    countEvictions(facts);
    m_facts = facts;
    m_isInfoRefused = facts.role.isEmpty();
    noteDatabases();
    compareWithLast(facts.runId);
    askForCluster();
    lookForOthers();
}

void ServerRoleCheck::end() { m_isOn = m_isComparing = false; }

/// Whoever comes back under another name was started again, or is another server.
void ServerRoleCheck::compareWithLast(const QByteArray& runId)
{
    if (runId.isEmpty())
        return;
    const QByteArray last = std::exchange(m_runId, runId);
    if (last.isEmpty() || last == runId)
        return;
    expectLoss(LossCause::Restart);
    // A restart closes every connection, and a working holder may not reconnect until its next command.
    m_tracker.forgetHolderLinks();
}

void ServerRoleCheck::countEvictions(const ServerFacts& facts)
{
    if (m_facts.evictedKeys < 0 || facts.evictedKeys < 0 || facts.runId != m_facts.runId)
        return;

    const bool wasReset = facts.evictedKeys < m_facts.evictedKeys; // CONFIG RESETSTAT
    m_evictions += facts.evictedKeys - (wasReset ? 0 : m_facts.evictedKeys);
}

ErrorCounts ServerRoleCheck::errorCounts() const
{
    return { m_facts.uptimeSeconds, m_facts.errorReplies, m_facts.scripts + m_facts.evictedScripts, m_facts.evictedKeys,
        m_evictions, m_facts.canEvict() };
}

void ServerRoleCheck::noteDatabases()
{
    const bool hasOwn = m_facts.databases.contains(m_connection.spec().database);
    m_tracker.setHasOtherDatabases(m_facts.databases.size() > (hasOwn ? 1 : 0));
    const ServerTraits traits = m_facts.traits();
    m_tracker.setIdleTimeFacts({ traits.isRedisOrValkey(), traits.version < QVersionNumber(7, 2), m_facts.scripts != 0,
        m_facts.lastForkSeconds, m_facts.uptimeSeconds });
}

void ServerRoleCheck::expectLoss(LossCause cause)
{
    m_forgottenBefore = m_tracker.forgotten();
    m_forgottenAt.reset();
    m_tracker.losses().setServerChange(cause);
}

void ServerRoleCheck::notePass()
{
    const bool isFilling = m_isDemoted && isBeingFilled(m_facts.troubles);
    m_tracker.losses().setServerChange(isFilling ? LossCause::Failover : LossCause::None);
    if (m_tracker.forgotten() > m_forgottenBefore && !m_forgottenAt)
        m_forgottenAt = m_clock.now();
}

void ServerRoleCheck::askForCluster()
{
    m_isWholeCluster = false;
    if (!hasTrouble(m_facts.troubles, { Trouble::ClusterNode }))
        return;
    m_connection.send({ "CLUSTER", "INFO" }, [this](const Result<ReplyView>& reply) {
        m_isWholeCluster = reply && isWholeCluster(reply->bytes());
        Q_EMIT changed();
    });
}

void ServerRoleCheck::lookForOthers()
{
    if (m_isInfoRefused || !BalancerCheck::isOfUse(m_connection.spec()) || std::exchange(m_isComparing, true))
        return;
    new BalancerCheck(m_connection, roleComparePatience, [self = QPointer(this)](bool areSeveral) {
        if (!self || !std::exchange(self->m_isComparing, false))
            return; // nobody waits for it any more
        self->m_areSeveral = areSeveral;
        Q_EMIT self->changed();
    });
}

void ServerRoleCheck::ask()
{
    if (m_isInfoRefused)
        return;
    const auto read = [this](const Result<ServerFacts>& facts) {
        const bool isOwed = std::exchange(m_isConfirming, false);
        const bool isNews = facts && m_isOn && take(*facts);
        if (isOwed || isNews)
            Q_EMIT changed();
    };
    probeServer(m_connection, read, false);
}

void ServerRoleCheck::confirm()
{
    m_isConfirming = !m_isInfoRefused;
    ask();
}

/// True if that is news.
bool ServerRoleCheck::take(const ServerFacts& facts)
{
    // A master that was made a replica takes the data of another one.
    if (isReplica(facts.troubles) && !isReplica(m_facts.troubles)) {
        m_isDemoted = true;
        expectLoss(LossCause::Failover);
    }
    const qint64 evictionsBefore = m_evictions;
    countEvictions(facts);
    const ServerFacts before = m_facts;
    if (!facts.infoRefusal)
        m_facts = facts;
    m_facts.troubles = facts.troubles; // where INFO is forbidden meanwhile, the greeting has told them
    noteDatabases();
    return before.troubles != m_facts.troubles || before.role != m_facts.role || evictionsBefore != m_evictions;
}

QList<Error> ServerRoleCheck::troubles() const
{
    QList<Error> all;
    if (!m_isOn)
        return all;
    const QString place = m_connection.spec().endpoint().text();
    if (m_areSeveral)
        all += makeTrouble(Trouble::SeveralServers, {}, place);
    for (const Error& trouble : m_facts.troubles) {
        if (trouble.trouble != Trouble::ClusterNode || !m_isWholeCluster)
            all += trouble;
    }
    if (m_forgottenAt && m_clock.now() - *m_forgottenAt < lossNews)
        all += makeTrouble(Trouble::DataLost,
            QCoreApplication::translate(
                "lockscope::Watch", "%n locks", nullptr, int(m_tracker.forgotten() - m_forgottenBefore)),
            place);
    return all;
}

} // namespace lockscope

#include "moc_serverrolecheck.cpp"
