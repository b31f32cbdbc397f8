// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"
#include "redis/link/connection.h"
#include "redis/topology/topologymap.h"

#include <QMultiHash>
#include <QSet>
#include <QTimer>

#include <map>

namespace lockscope {

/// Finds and reads the counters whose ResourceName is that of one of the locks. It scans each master and database once,
/// in parallel and for at most a second. It has its own connections, so that no release waits behind a scan. Deletes
/// itself. Engine thread.
class CounterSearch final : public QObject {
public:
    /// Called once, unless the search is deleted first.
    using Handler = UniqueFunction<void(ResourceCounters)>;

    CounterSearch(const QList<PreviewedLock>& locks, Handler handler, QObject* parent);
    ~CounterSearch() override;
    /// `map` must be known.
    void start(const TopologyMap& map, const std::shared_ptr<const CommandGate>& gate);

private:
    struct Wanted {
        QMultiHash<QByteArrayList, qsizetype> locks; ///< indexes, by resource
        QSet<QByteArray> keys; ///< of the locks
    };

    void open(const ConnectionSpec& spec, const std::shared_ptr<const CommandGate>& gate);
    void scan(Connection& link);
    void examine(Connection& link, QByteArrayView key);
    void endStep(bool isComplete);
    void finish();

    const QList<PreviewedLock> m_locks;
    Handler m_handler;
    std::map<int, Wanted> m_wanted; // by database
    QList<Connection*> m_links; // children
    ResourceCounters m_found;
    QTimer m_limit;
    int m_awaited = 0; // scans and reads
};

} // namespace lockscope
