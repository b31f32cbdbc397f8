// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/names/lockquery.h"
#include "redis/topology/topologymap.h"
#include "watch/scanning/scanner.h"
#include "watch/watchoptions.h"

namespace lockscope {

/// Searches the key names of every database and the channels of waiters, one master and database after the other. It
/// reads no value, so it changes no idle time. For a LockQuery::Kind::Key, it only tests whether that key exists in the
/// selected databases, or scans those for the key of a short form. One use. Engine thread.
class KeyFinder final : public QObject {
public:
    using KeyHandler = UniqueFunction<void(const QByteArray& key)>;
    using EndHandler = UniqueFunction<void(FoundKeys)>;

    KeyFinder(TopologyMap map, std::shared_ptr<const CommandGate> gate, WatchOptions watch, LockQuery query);
    ~KeyFinder() override;

    /// `onKey` gets the first matching keys as soon as they are found. `onEnd` is called once within about `limit`,
    /// but not before this call has returned, and not by the destructor. An error makes the result incomplete.
    void start(Milliseconds limit, KeyHandler onKey, EndHandler onEnd);

private:
    struct Place {
        ConnectionSpec spec;
        bool isFirstOfMaster = false;
        bool isPostponed = false; ///< it is queued again, behind much smaller databases
    };

    void searchNext();
    void searchPlace();
    void searchChannels();
    void addOtherDatabases();
    void scan();
    void add(LockMatch match);
    void endPlace(bool isComplete);
    void finish();

    const std::shared_ptr<const CommandGate> m_gate;
    const WatchOptions m_watch;
    const LockQuery m_query;
    KeyHandler m_onKey;
    EndHandler m_onEnd;
    QList<Place> m_places; // still to search
    Place m_place;
    std::unique_ptr<Connection> m_connection;
    std::unique_ptr<Scanner> m_scanner;
    QTimer m_limit;
    FoundKeys m_found;
    std::array<qsizetype, 4> m_kept {}; // by the class of a match
    bool m_isSearching = false; // `m_place`
    bool m_isFinished = false;
};

} // namespace lockscope
