// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/discovery.h"
#include "redis/link/connection.h"
#include "redis/serverfacts.h"
#include "watch/discovery/discoveredages.h"
#include "watch/discovery/patterngrouper.h"
#include "watch/lockexaminer.h"
#include "watch/scanning/keycounter.h"
#include "watch/scanning/keyselector.h"
#include "watch/scanning/scanner.h"
#include "watch/scanning/scanreplica.h"
#include "watch/state/verifyqueue.h"
#include "watch/watchengine.h"

#include <QSet>
#include <QTimer>

#include <map>

namespace lockscope {

/// One look at a sample of a database's key space, to learn which names hold locks. SCAN hands out names up to a
/// bound (Redis has no way to begin anywhere else than at its start); of each kind of name some keys are read, the
/// lock-like ones first, until a bound or the end. Where reads affect eviction, keys are screened as in a listing.
/// Names may come from a replica (`scan=replica`), the keys are read on the master. Reads only, on a connection of its
/// own; one use. Engine thread.
class Discovery final : public QObject {
    Q_OBJECT
public:
    using Handler = UniqueFunction<void(Result<DiscoveryReport>)>;

    /// Of `watch` pace, verifyRate, commandTimeout, registry, deep and leadsOn count. `deep` lifts the bounds.
    Discovery(const ConnectionSpec& spec, const std::shared_ptr<const CommandGate>& gate, DiscoveryOptions options,
        const WatchOptions& watch, const Clock& clock = SystemClock::instance(), QObject* parent = nullptr);
    ~Discovery() override;

    /// `handler` is called once, from the event loop; never if this object is destroyed before. It must not delete
    /// this object, but may have it deleted later.
    void start(Handler handler);

private:
    void probe();
    void readClock();
    void checkRole(const ServerFacts& facts);
    void beginScan(const ServerFacts& facts);
    void scan(ReplicaLink* replica);
    void handleScanEnd(const Status& status);
    void receiveName(QByteArrayView key);
    [[nodiscard]] bool isWanted(QByteArrayView key) const;
    [[nodiscard]] QByteArray kindOf(const QByteArray& key) const;
    void endScan(bool whole);
    void chooseKeys();
    void request(const QByteArray& key);
    void readLateKeys(const std::vector<QByteArray>& keys);
    void continueIfAllRead();
    void handleReading(const KeyReading& reading);
    void noteSighting(const KeyReading& reading, const FamilyMatch& match);
    void noteGroupSighting(const QByteArray& key, qint64 ttlMs, bool isLock);
    void finishReading();
    void finish(Result<DiscoveryReport> result);

    const DiscoveryOptions m_options;
    const Pace m_pace;
    const bool m_isDeep;
    const bool m_leadsOn;
    const Clock& m_clock;
    const std::shared_ptr<const FamilyRegistry> m_keptRegistry; ///< null where it needs no keeping
    const FamilyRegistry& m_registry;
    KeySelector m_selector;
    Connection m_connection;
    std::unique_ptr<ScanReplica> m_replica; ///< names come from one, where the URI wants it
    LoadBudget m_budget;
    VerifyQueue m_queue;
    Scanner m_scanner;
    LockExaminer m_examiner;
    DiscoveredAges m_ages;
    PatternGrouper m_grouper;
    QList<FamilySighting> m_sightings;
    QList<GroupSighting> m_groupSightings;
    QMap<FamilyId, LocksWithoutTtl> m_withoutTtl;
    Handler m_handler;
    QByteArray m_lastLock; ///< the key that was just read, if it is a lock
    QTimer m_allRead;
    QSet<QByteArray> m_names; ///< a key may come twice
    QSet<QByteArray> m_read; ///< keys whose values were read
    QSet<QByteArray> m_asked; ///< keys that were requested again with ASKING
    std::map<QByteArray, QList<QByteArray>> m_kinds; ///< names to choose from
    quint64 m_keysScanned = 0;
    quint64 m_longLockNames = 0;
    quint64 m_movedKeys = 0;
    quint64 m_skipped = 0; ///< the sampler's count before the current reading
    quint64 m_chosen = 0; ///< keys to be read
    quint64 m_answered = 0;
    quint64 m_keysRead = 0; ///< answers that told something
    KeyCounter m_hidden; ///< the ACL keeps them from us
    Error m_refusal; ///< of a hidden key
    SteadyTime m_startedAt {};
    bool m_wholeScan = false;
    bool m_wholeRead = true;
    bool m_isRescan = false;
    WatchStatus m_server;
};

} // namespace lockscope
