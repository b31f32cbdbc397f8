// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertsubject.h"
#include "alerts/servervisibility.h"

namespace lockscope {

/// Remembers for a few minutes the last restart, failover, flush or eviction of each node, so that the findings that it
/// causes can be reported as one alert. No I/O; one thread.
class ServerUpheavals {
public:
    /// Detects a failover by a node's new name. `visibility` has already taken this status.
    void noteStatus(const WatchStatus& status, const ServerVisibility& visibility, const AlertMoment& moment);
    /// Call for every event for which isLoss() is true.
    void noteLoss(const LockEvent& event, const QString& nodeName, const AlertMoment& moment);
    /// The translated description of what has caused a finding about a lock; empty if nothing on its node has.
    [[nodiscard]] QString causeOf(
        AlertCondition condition, const AlertFinding& finding, const AlertMoment& moment) const;

private:
    struct Upheaval {
        QString text;
        SteadyTime until {};
        LossCause cause = LossCause::None;
        AlertMoment noticed {};
    };

    [[nodiscard]] static bool canExplain(
        const Upheaval& upheaval, AlertCondition condition, const AlertFinding& finding);

    QHash<quint16, Upheaval> m_upheavals; // by node
    QHash<quint16, QString> m_seenAs; // the names of nodes whose locks have been seen
};

} // namespace lockscope
