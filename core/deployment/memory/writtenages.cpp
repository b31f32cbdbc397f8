// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/memory/writtenages.h"

#include "deployment/memory/lockmemory.h"
#include "memory/inheritedholds.h"
#include "watch/holds/earlierholds.h"

#include <algorithm>

namespace lockscope {

WrittenAges::WrittenAges(LockMemory& memory, QString file)
    : m_memory(memory)
    , m_file(std::move(file))
{
}

bool WrittenAges::needsRead(const LockPlace& place, bool changesTtl)
{
    if (m_file.isEmpty() || m_read.contains(place))
        return false;

    if (!m_stored) {
        StoredAges ages = readAges(m_file, EvidenceMoment::of(SystemClock::instance())).value_or(StoredAges());
        m_stored = std::move(ages.others);
        m_stored->push_back(std::move(static_cast<ServerHolds&>(ages)));
    }

    const auto isAtRisk = [&](const LockRecord& hold) {
        return hold.database == place.first && hold.key == place.second && (changesTtl || !hold.hasDeadline());
    };
    const auto hasRisk = [&](const ServerHolds& section) { return std::ranges::any_of(section.holds, isAtRisk); };
    if (std::ranges::none_of(*m_stored, hasRisk))
        return false;

    m_read.insert(place, LockRecord());
    return true;
}

void WrittenAges::noteRead(LockRecord lock, const ServerIdentity& server)
{
    if (!m_stored)
        return;

    const LockPlace place(lock.database, lock.key);
    const auto find = [&](const LockPlace& other) { return other == place ? SharedLock(lock) : SharedLock(); };
    ServerLineage lineage { { server } };
    EarlierHolds earlier;
    earlier.replace(inheritedHolds(*m_stored, { find }, lineage));
    std::ignore = earlier.recognize(lock, true);
    if (!m_memory.noteRead(lock))
        return;

    m_memory.noteServer(server);
    m_read.insert(place, lock);
}

void WrittenAges::noteExtension(const LockPlace& place, const QByteArray& token, Milliseconds ttl)
{
    const auto lock = m_read.find(place);
    if (lock == m_read.end() || lock->key.isEmpty() || lock->token != token)
        return;

    auto rhythm = std::make_shared<RenewalRhythm>();
    rhythm->lastBeat = lock->verifiedAt = steadyNow();
    lock->deadline = lock->verifiedAt + ttl;
    lock->lease = std::max<Milliseconds>(lock->lease, ttl);
    lock->renewals = lock->renewals + 1;
    lock->ageDoubt = AgeDoubt::Rewritten;
    lock->extras.set(&LockExtras::rhythm, std::move(rhythm));
    lock->extras.set(&LockExtras::doubts, nullptr);
    m_memory.noteRead(*lock);
}

} // namespace lockscope
