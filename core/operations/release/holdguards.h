// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/execute/lockrouter.h"

#include <QTimer>

#include <map>

namespace lockscope {

/// Whether `lock` can still show the hold of `token` that `guard` describes. If the guard has neither a stored time
/// nor a deadline to compare, only HoldGuard::watch or HoldGuard::condition can reveal a new hold.
[[nodiscard]] bool fitsGuard(const HoldGuard& guard, const LockInspection& lock, const QByteArray& token);
/// The guard that describes the hold of `token` as `lock` shows it.
[[nodiscard]] HoldGuard holdGuardOf(const LockInspection& lock, const QByteArray& token);

/// Checks the HoldGuard of a target. Without a TTL, only WATCH reveals that a lock was acquired again with the same
/// token. EXEC reports on all watched keys at once, so each key needs a connection of its own. Engine thread.
class HoldGuards final : public QObject {
public:
    /// If the hold is unchanged, what the action has to verify. Otherwise, the final result of the target.
    using Handler = UniqueFunction<void(tl::expected<ActContinuity, ForceReleaseResult>)>;
    /// Sets ReleaseImpact::known.
    using EvidenceSource = std::function<void(ReleaseImpact&)>;

    /// `router` and `evidence` outlive this object; `evidence` may be empty. `timeout` applies to opening a connection.
    HoldGuards(LockRouter& router, const EvidenceSource& evidence, Milliseconds timeout);
    ~HoldGuards() override;

    /// Starts watching the key, unless the request has no ticket or its ticket is known. Calls `next` exactly once,
    /// also after a failure, and possibly before returning.
    void watch(const InspectRequest& request, UniqueFunction<void()> next);
    /// Calls `handler` exactly once, possibly before returning.
    void check(const ForceReleaseTarget& target, Handler handler);

private:
    enum class Writes : quint8 { None, Some, Unknown };
    struct Watch;

    void open(const std::shared_ptr<Watch>& watch, const QList<Connection*>& masters, const QByteArray& key);
    void askForWrites(const WatchTicket& ticket, UniqueFunction<void(Writes)> handler);
    [[nodiscard]] std::optional<ForceReleaseResult> resultOfLook(
        const ForceReleaseTarget& target, const Result<LockInspection>& seen) const;
    void checkWrites(const ForceReleaseTarget& target, ActContinuity continuity, Handler handler);
    void closeUnused();

    LockRouter& m_router;
    const EvidenceSource& m_evidence;
    const Milliseconds m_timeout;
    std::map<std::weak_ptr<const char>, std::shared_ptr<Watch>, std::owner_less<>> m_watches;
    QTimer m_cleanup;
};

} // namespace lockscope
