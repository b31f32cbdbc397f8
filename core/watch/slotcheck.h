// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/scanning/slotcoverage.h"
#include "watch/watcheddatabases.h"

#include <map>

namespace lockscope {

/// Keeps a single listing of a cluster from missing the locks of migrating slots. It reads each master's slots before
/// and after its scan, and scans the masters again that may have received unseen keys. Engine thread.
class SlotCheck final : public QObject {
    Q_OBJECT
public:
    /// Both arguments outlive this object, which must exist before `places` is started.
    SlotCheck(const ServerTopology& topology, WatchedDatabases& places);

    /// Call whenever all scans and reads have ended. Returns false if more work has been started, which ends with
    /// `progressed` or with a completed scan.
    [[nodiscard]] bool conclude();
    /// Whether conclude() has given up although some slots were never scanned at rest.
    [[nodiscard]] bool hasMissedSlots() const { return m_hasGivenUp; }

Q_SIGNALS:
    void progressed();

private:
    struct Master {
        SlotCoverage::Scan scan; ///< slots that could not be read are empty
        bool isScanned = true; ///< in this round
    };
    enum class Phase : quint8 { Scanning, Reading, Done };

    void readFirstSlots(const WatchedDatabase& place);
    void readSlots(const WatchedDatabase& place, OwnSlots& result);
    void readServedSlots(Connection& connection, const QByteArray& nodeId, OwnSlots& result);
    void compareMigrationCounts(Connection& connection, const QByteArray& nodeId);
    void finishRead();
    void readLastSlots();
    void finishRound();
    [[nodiscard]] bool areAllScanned() const;

    const ServerTopology& m_topology;
    WatchedDatabases& m_places;
    std::map<quint16, Master> m_masters; // by node
    std::map<QByteArray, QByteArray> m_migrationCounts; // by node ID, from before the first scan
    SlotCoverage m_coverage;
    Phase m_phase = Phase::Scanning;
    int m_pendingReads = 0;
    int m_rounds = 0;
    bool m_hasUnlocatedMoves = false; // keys have migrated, and CLUSTER NODES is unavailable
    bool m_hasGivenUp = false;
};

} // namespace lockscope
