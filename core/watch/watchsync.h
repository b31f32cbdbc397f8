// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "base/uniquefunction.h"

#include <QTimer>

namespace lockscope {

class WatchedDatabases;

/// One call of WatchEngine::catchUp(). It sends markers behind the changes that are on their way, and waits for the
/// reads that those changes cause. It deletes itself after calling its handler. Engine thread.
class WatchSync final : public QObject {
public:
    /// `parent` owns `databases`. `isMerged` returns whether the table shows all that the databases know.
    WatchSync(const WatchedDatabases& databases, UniqueFunction<bool()> isMerged, UniqueFunction<void()> handler,
        QObject* parent);

private:
    void advance();
    [[nodiscard]] bool isIdle() const;
    void sendMarkers();
    [[nodiscard]] UniqueFunction<void(Status)> awaitMarker();

    const WatchedDatabases& m_databases;
    UniqueFunction<bool()> m_isMerged;
    UniqueFunction<void()> m_handler;
    QTimer m_check; // polling keeps this rare question out of the watch's hot paths
    int m_rounds = 0; // sent since a marker was last lost
    int m_awaitedMarkers = 0;
};

} // namespace lockscope
