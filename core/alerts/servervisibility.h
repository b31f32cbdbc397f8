// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"
#include "locks/changes/lockdelta.h"

#include <vector>

namespace lockscope {

/// The coverage of rules that are evaluated while there is no blindness. If a node is missing nevertheless, a quorum of
/// the others decides.
[[nodiscard]] Coverage evaluatedCoverage(const WatchStatus& status);

/// Follows how much a watch currently knows about the locks of each node, and why it does not know everything. No I/O;
/// one thread.
class ServerVisibility {
public:
    enum class Sight : quint8 {
        None, ///< there is no connection, or changes were missed
        Partly, ///< only the locks that were read so far
        Whole,
    };
    struct Change {
        bool ofSight = false; ///< sightOf() has changed for some node
        bool ofBlindness = false; ///< blindness has begun or ended
    };

    /// `server`: the deployment's name in messages.
    explicit ServerVisibility(QString server)
        : m_server(std::move(server))
    {
    }

    Change take(const WatchStatus& status, const AlertMoment& moment);

    [[nodiscard]] bool hasStatus() const { return m_hasStatus; }
    [[nodiscard]] Sight sightOf(quint16 node) const { return node < m_sight.size() ? m_sight[node] : m_sightOfAll; }
    [[nodiscard]] bool isSeen(quint16 node) const { return sightOf(node) == Sight::Whole; }
    [[nodiscard]] bool seesAnyNode() const;
    [[nodiscard]] bool seesAll() const { return m_hasStatus && !m_blindness; }
    /// Why some or all locks are unknown. Empty if all are seen, and before the first status.
    [[nodiscard]] const std::optional<Blindness>& blindness() const { return m_blindness; }
    /// During blindness: when the outage began, or noDeadline if only a first scan is running.
    [[nodiscard]] SteadyTime outageSince() const { return m_outageSince; }

private:
    bool updateSight(const WatchStatus& status);
    void updateBlindness(const WatchStatus& status, const AlertMoment& moment);

    QString m_server;
    bool m_hasStatus = false;
    std::vector<Sight> m_sight; // by node
    Sight m_sightOfAll = Sight::None;
    std::optional<Blindness> m_blindness;
    SteadyTime m_blindSince {};
    SteadyTime m_outageSince = noDeadline;
};

} // namespace lockscope
