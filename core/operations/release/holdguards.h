// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/execute/lockrouter.h"

#include <QTimer>

#include <map>

namespace lockscope {

class WriteTracker;

/// Detects writes to the keys of selected holds, and checks the HoldGuard of a target. Client tracking covers any
/// number of keys with one connection to each master. WATCH lets the server check atomically with the action, but EXEC
/// reports on all watched keys at once, so each key needs a connection of its own. Engine thread.
class HoldGuards final : public QObject {
public:
    /// If the hold is unchanged, what the action has to verify. Otherwise, the final result of the target.
    using Handler = UniqueFunction<void(std::expected<ActContinuity, ForceReleaseResult>)>;
    /// Sets ReleaseImpact::known.
    using EvidenceSource = std::function<void(ReleaseImpact&)>;

    /// `router` and `evidence` outlive this object; `evidence` may be empty. `timeout` applies to opening a connection.
    HoldGuards(LockRouter& router, std::shared_ptr<const CommandGate> gate, const EvidenceSource& evidence,
        Milliseconds timeout);
    ~HoldGuards() override;

    // Each of these calls its handler exactly once, also after a failure, and possibly before returning.

    /// Starts client tracking on all masters, before a scan. The first request with another ticket that has
    /// TrackingScope::precedesScan narrows this tracking to that ticket's prefixes, and continues its counts.
    void track(const TrackingTicket& ticket, UniqueFunction<void()> next);
    /// Starts the detection that the request asks for, unless it has no ticket or that detection is running.
    void watch(const InspectRequest& request, UniqueFunction<void()> next);
    /// Also watches `keys`, the other keys of the lock that `request` watches, unless it has such keys already.
    void watchFurtherKeys(const InspectRequest& request, const QByteArrayList& keys, UniqueFunction<void()> next);
    /// Reports the writes up to now, after a read that LockInspection::node `node` has answered. `ticket` may be null.
    void countWrites(const WatchTicket& ticket, const QString& node, UniqueFunction<void(const KeyWrites&)> handler);
    /// Reads the lock, and then sets LockInspection::writes.
    void inspect(const InspectRequest& request, LockRouter::Handler<LockInspection> handler);
    void check(const ForceReleaseTarget& target, Handler handler);

private:
    struct Watch;
    using Masters = QList<Connection*>;
    using Trackers = std::map<QString, std::shared_ptr<WriteTracker>>; // by the master's address

    [[nodiscard]] std::shared_ptr<WriteTracker> trackerOf(const TrackingTicket& ticket, const ConnectionSpec& master);
    void narrowScanTracking(const TrackingTicket& ticket);
    void readAndCount(const InspectRequest& request, int attemptsLeft, LockRouter::Handler<LockInspection> handler);
    void withMasters(const InspectRequest& request, UniqueFunction<void(const Masters&)> handler);
    void startTracking(const std::shared_ptr<Watch>& watch, const InspectRequest& request, UniqueFunction<void()> next);
    [[nodiscard]] bool needsOwnConnection(const Watch& watch, WatchUse use) const;
    void startWatching(const std::shared_ptr<Watch>& watch, const InspectRequest& request, UniqueFunction<void()> next);
    [[nodiscard]] std::optional<ForceReleaseResult> resultOfLook(
        const ForceReleaseTarget& target, const Result<LockInspection>& seen) const;
    [[nodiscard]] ActContinuity continuityOf(const ForceReleaseTarget& target, const LockInspection& seen);
    void closeUnused();

    LockRouter& m_router;
    const std::shared_ptr<const CommandGate> m_gate;
    const EvidenceSource& m_evidence;
    const Milliseconds m_timeout;
    std::map<std::weak_ptr<const TrackingScope>, Trackers, std::owner_less<>> m_trackers;
    std::weak_ptr<const TrackingScope> m_scanTicket; // from track() until its trackers are narrowed
    std::map<std::weak_ptr<const char>, std::shared_ptr<Watch>, std::owner_less<>> m_watches;
    qsizetype m_watchedKeys = 0; // with connections of their own
    QTimer m_cleanup;
};

} // namespace lockscope
