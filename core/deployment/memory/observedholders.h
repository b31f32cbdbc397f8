// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "memory/memoryfiles.h"
#include "operations/restore/laterholders.h"

#include <QObject>

namespace lockscope {

/// Finds the clients that have held a lock since its force-release, in the events of this process's watch and in the
/// recordings. Engine thread.
class ObservedHolders final : public QObject {
public:
    /// `places` outlives this object.
    explicit ObservedHolders(const MemoryPlaces& places);

    /// From now on, take() keeps the latest holders of this lock.
    void noteRelease(const LockPlace& lock);
    void take(const LockDelta& delta);
    /// A LaterHolderSource. The recordings are read in the background.
    void find(const QList<AuditEntry>& entries, UniqueFunction<void(QList<LaterHolders>)> handler);

    struct Sighting {
        LaterHolder holder {};
        qint64 sinceMs = 0; ///< wall clock
        bool isStartKnown = false;
    };
    using Sightings = QHash<LockPlace, QList<Sighting>>;

private:
    const MemoryPlaces& m_places;
    Sightings m_live;
    QList<LockPlace> m_order; // of m_live, oldest first
};

} // namespace lockscope
