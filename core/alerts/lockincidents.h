// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertrules.h"
#include "alerts/alertsetting.h"
#include "locks/changes/lockmirror.h"

namespace lockscope {

/// A condition that only an event can show: Lost, LeaseExpired, FenceBack or TraceFinding.
struct LockIncident {
    AlertCondition condition = AlertCondition::Lost;
    SharedLock lock {}; ///< the hold that it is about
    QString evidence {}; ///< translated
    qint64 occurrences = 1;
    std::optional<qint64> endedHoldMs {}; ///< as in AlertFinding
    AlertMoment seen {}; ///< when it was observed, which may be before the problem log reports it
    QByteArray pool {}; ///< as in AlertFinding
};

/// The duration of the hold that this event ends, or -1 unless both its start and its end were observed. `locks`: the
/// table before the event.
[[nodiscard]] qint64 endedHoldMs(const LockEvent& event, const LockMirror& locks, const AlertMoment& moment);

/// The incident of the hold that this event is about, without evidence; empty for a possible lock. `locks`: the table
/// before the event.
[[nodiscard]] std::optional<LockIncident> incidentOfEvent(
    AlertCondition condition, const LockEvent& event, const LockMirror& locks, const AlertMoment& moment);

/// Finds the fencing tokens that decrease in the events of one watch. Memory is bounded. No I/O; one thread.
class FencingCheck {
public:
    explicit FencingCheck(const AlertSetting& setting)
        : m_fenceOf(setting.fenceOf)
    {
    }

    /// Every event, in order. `locks`: the table before the event.
    [[nodiscard]] std::optional<LockIncident> take(
        const LockEvent& event, const LockMirror& locks, const AlertMoment& moment);

private:
    struct Fence {
        qint64 highest = 0;
        QByteArray token;
    };

    /// The evidence if the event's fencing token is not above all earlier ones; otherwise empty.
    [[nodiscard]] QString checkFence(const LockEvent& event);

    const decltype(AlertSetting::fenceOf) m_fenceOf;
    QHash<QByteArray, Fence> m_fences; // by database and key
};

} // namespace lockscope
