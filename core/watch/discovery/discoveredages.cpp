// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/discovery/discoveredages.h"

#include "connections/observedserver.h"
#include "families/model/ownerhints.h"
#include "watch/state/lockdeadlines.h"

namespace lockscope {

DiscoveredAges::DiscoveredAges(const WatchOptions& watch, const FamilyRegistry& registry, qint32 database)
    : m_receiver(watch.onLockRead)
    , m_registry(registry)
    , m_database(database)
{
}

bool DiscoveredAges::begin(const ServerFacts& facts)
{
    const ServerTraits traits = facts.traits();
    m_server = observedServer(facts);
    m_facts = { traits.isRedisOrValkey(), traits.version < QVersionNumber(7, 2), facts.scripts != 0,
        facts.lastForkSeconds, facts.uptimeSeconds };
    return bool(m_receiver);
}

void DiscoveredAges::take(const KeyReading& reading, const LockExaminer& examiner) const
{
    const ChangeHints hints;
    LockLook look { reading, hints, {}, {}, {} };
    if (!m_receiver || reading.idleSeconds <= 0 || !examiner.examine(look, nullptr))
        return;

    const KeySample& sample = reading.sample;
    LockRecord record;
    record.key = sample.key;
    record.database = m_database;
    record.type = sample.type;
    record.family = look.match.id;
    record.firstSeen = record.verifiedAt = reading.receivedAt;
    record.deadline = look.deadline.at;
    record.lease = leaseOf(reading, look.deadline.at);
    setHolders(record, look.lock, Milliseconds(0), { reading.receivedAt, sample.serverMs, true });
    if (!record.hasToken)
        return;

    const QList<OwnerHint> owner = m_registry.ownerHints(record.family, record.token);
    AgeEvidence age = ageEvidenceOf(look.lock.sinceMs, owner, sample.serverMs, reading.idleSeconds);
    const qint64 stringBytes = sample.type == KeyType::String ? sample.value.size() : -1;
    const bool isFreshKey = m_registry.family(record.family).createsFreshKey();
    age.idleDoubt = idleTimeDoubt({ age.idleSeconds, sample.serverMs, stringBytes, isFreshKey }, m_facts);
    setAge(record, age);
    m_receiver(record, m_server);
}

} // namespace lockscope
