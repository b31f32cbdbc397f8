// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/execute/lockrouter.h"

#include <QTimer>

#include <map>

namespace lockscope {

/// Whether `lock` still shows the hold of `token` that `guard` describes. Does not consider HoldGuard::watch.
[[nodiscard]] bool isSameHold(const HoldGuard& guard, const LockInspection& lock, const QByteArray& token);
/// The guard that describes the hold of `token` as `lock` shows it.
[[nodiscard]] HoldGuard holdGuardOf(const LockInspection& lock, const QByteArray& token);
/// Why a lock was not released although it has the expected token.
[[nodiscard]] Error retakenError();

/// Checks the HoldGuard of a target. Without a TTL, only WATCH reveals that a lock was acquired again with the same
/// token. EXEC reports on all watched keys at once, so each key needs a connection of its own. Engine thread.
class HoldGuards final : public QObject {
public:
    /// No value: the hold is unchanged. Otherwise, the final result of the target.
    using Handler = UniqueFunction<void(std::optional<ForceReleaseResult>)>;

    /// `router` outlives this object. `timeout` applies to opening a connection.
    HoldGuards(LockRouter& router, Milliseconds timeout);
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
    void closeUnused();

    LockRouter& m_router;
    const Milliseconds m_timeout;
    std::map<std::weak_ptr<const char>, std::shared_ptr<Watch>, std::owner_less<>> m_watches;
    QTimer m_cleanup;
};

} // namespace lockscope
