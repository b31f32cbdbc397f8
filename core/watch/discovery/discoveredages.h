// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockage.h"
#include "redis/serverfacts.h"
#include "watch/lockexaminer.h"
#include "watch/watchoptions.h"

namespace lockscope {

/// Passes the locks that a discovery reads to WatchOptions::onLockRead, with the ages that a listing would have given
/// them. No I/O; one thread.
class DiscoveredAges {
public:
    /// `registry` outlives this object.
    DiscoveredAges(const WatchOptions& watch, const FamilyRegistry& registry, qint32 database);

    /// Returns whether anybody wants the ages, so that idle times are worth reading.
    bool begin(const ServerFacts& facts);
    void take(const KeyReading& reading, const LockExaminer& examiner) const;

private:
    const decltype(WatchOptions::onLockRead) m_receiver;
    const FamilyRegistry& m_registry;
    const qint32 m_database;
    ServerIdentity m_server;
    IdleTimeFacts m_facts;
};

} // namespace lockscope
