// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertrules.h"
#include "alerts/alertsetting.h"
#include "alerts/servervisibility.h"

namespace lockscope {

/// Raises and resolves the alerts of the rule `blind`: one for an outage, and one for locks that cannot be read. They
/// are separate so that neither can mask the other. No I/O; one thread.
class VisibilityAlerts {
public:
    /// What has been sent, so that a later process does not send it again.
    struct Memory {
        QString outageId {}; ///< empty: no alert for an outage is open
        qint64 outageSinceMs = 0; ///< wall clock
        QString hiddenWhy {}; ///< empty: no alert for unreadable locks is open
        qint64 hiddenSinceMs = 0;
    };
    /// The present state of the watch. Valid only during the call that it is passed to.
    struct Watch {
        const ServerVisibility& visibility;
        const WatchStatus& status;
    };

    explicit VisibilityAlerts(AlertSetting setting)
        : m_setting(std::move(setting))
    {
    }

    /// The alerts take the highest severity of the rules that cannot be evaluated.
    void setRules(const QList<AlertRule>& rules);
    /// Returns the messages that have to be sent now.
    [[nodiscard]] QList<Notice> review(const Watch& watch, const AlertMoment& moment);
    [[nodiscard]] SteadyTime nextReview() const { return m_nextReview; } ///< as of the last one; max(): never
    /// The open alerts. `withUnsent`: also for unreadable locks that have not been reported yet.
    [[nodiscard]] QList<Notice> notices(const Watch& watch, const AlertMoment& moment, bool withUnsent) const;

    [[nodiscard]] quint64 changes() const { return m_changes; } ///< see AlertJudge::changes()
    [[nodiscard]] Memory memory() const;
    void remember(const Memory& memory, const AlertMoment& moment);

private:
    /// A period in which the server answers, but some of its locks cannot be read.
    struct HiddenLocks {
        qint64 sinceMs = 0; ///< wall clock
        QString why;
        SteadyTime tellAt {};
        SteadyTime endsAt = noDeadline; ///< set while all locks are readable again
        bool isTold = false;
    };

    void tellOutage(const Watch& watch, const AlertMoment& moment, QList<Notice>& told);
    void tellHidden(const Watch& watch, const AlertMoment& moment, QList<Notice>& told);
    [[nodiscard]] Notice outageNotice(const Watch& watch, const AlertMoment& moment) const;
    [[nodiscard]] Notice hiddenNotice(const Watch& watch, const AlertMoment& moment) const;
    void lookAt(SteadyTime time) { m_nextReview = std::min(m_nextReview, time); }

    const AlertSetting m_setting;
    AlertSeverity m_severity = AlertSeverity::Info;
    QString m_outageId; // of the alert that was sent; empty: none
    qint64 m_outageSinceMs = 0; // as it was sent
    std::optional<HiddenLocks> m_hidden;
    SteadyTime m_nextReview = SteadyTime::max();
    quint64 m_changes = 0;
};

} // namespace lockscope
