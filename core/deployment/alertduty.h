// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertkeeper.h"
#include "redis/connectionuri.h"

namespace lockscope {

/// Decides which of the recorders that know one server under different addresses runs the hooks. The first one does.
/// Each later one with the same scope stands by until that recorder stops, or no longer sees the locks. Blocks on
/// files; the keeper's thread.
class AlertDuty {
public:
    /// A recorder runs the hooks of another one that has not seen the locks for this long.
    static constexpr Milliseconds patience { 30'000 };

    /// `keeper` and `clock` outlive this object. `scope` is AlertKeeper::Options::scope.
    AlertDuty(AlertKeeper& keeper, QList<ConnectionSpec> masters, QString scope,
        const Clock& clock = SystemClock::instance());

    /// Every delta of the watch, in place of AlertKeeper::take().
    void take(const LockDelta& delta);
    /// Call it about once a second.
    void review();

private:
    [[nodiscard]] QString electionFile() const;
    void elect(const QList<ServerIdentity>& servers);
    [[nodiscard]] bool follow(const AlertState& active, const QList<ServerIdentity>& servers);

    AlertKeeper& m_keeper;
    const QList<ConnectionSpec> m_masters;
    const QString m_scope;
    const Clock& m_clock;
    std::optional<AlertFiles> m_active; // of the recorder that runs the hooks, unless this one does
    std::optional<SteadyTime> m_failingSince; // since when only this recorder has seen the locks
    SteadyTime m_nextReview {};
    bool m_hasElected = false;
};

} // namespace lockscope
