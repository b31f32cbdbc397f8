// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/serverlineage.h"
#include "redis/connectionuri.h"

#include <QTimer>

#include <memory>

namespace lockscope {

class HoldHistory;

/// Keeps what a watch learns about usual hold times in `NAME.holds.json`, with the identity of its servers. The file
/// also keeps the times of the servers that had the address before. Engine thread.
class HoldTimesKeeper {
public:
    /// Nothing is read or saved for a sandbox.
    HoldTimesKeeper(const QList<ConnectionSpec>& specs, std::shared_ptr<HoldHistory> history);
    Q_DISABLE_COPY_MOVE(HoldTimesKeeper)
    ~HoldTimesKeeper() = default;

    /// Makes the history that of these servers: the latest times that were saved under any of their names, or else
    /// those of this address that have no identity. Returns whether the history has changed. Blocks if it must read.
    bool follow(const ServerLineage& lineage);
    /// The file contains key patterns, so only a process that records writes it. Initially false. Withdrawing the
    /// permission saves what has been learned, and blocks.
    void setMaySave(bool maySave);

private:
    void save(bool inBackground);

    const QString m_file; // empty: none
    const qint32 m_database;
    const std::shared_ptr<HoldHistory> m_history;
    ServerLineage m_lineage; // empty until the servers have answered
    QTimer m_save;
    quint64 m_savedChanges = 0;
    bool m_hasLoaded = false;
};

} // namespace lockscope
