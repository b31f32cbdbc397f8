// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"
#include "base/config/confreader.h"
#include "table/lockfilter.h"

namespace lockscope {

/// What must be true of a lock, or of all that the rule's filter lets through, for the rule to fire.
enum class AlertCondition : quint8 {
    Any, ///< nothing beside the filter
    HeldLong, ///< held far longer than others of its name
    HolderGone, ///< the connection of its holder is gone
    RenewalsMissed, ///< its holder has stopped to renew it: so many renewals are missing
    WaitersPile, ///< so many wait, and it is not their number alone that stays: nobody of them gets it
    FenceBack, ///< a holder has a fencing token that is not above all earlier ones
    Lost, ///< the server dropped it: restart, failover, flush or eviction
    MoreThan, ///< more than so many locks pass the filter
    FewerThan, ///< fewer than so many do
    NoTtl, ///< it has no TTL and has been held for a minute, which is unusual for its name
    LeaseExpired, ///< this many leases of its key pattern have expired under their holders in a row
    Polled, ///< other clients keep accessing it, and its holder does not change
    Deadlock, ///< a trace has found it in a deadlock
    Blocking, ///< its verdict is a `blocking` or `abandoned` warning that no earlier condition covers
    Failing, ///< the server refuses writes; this is not about a lock
    TraceFinding, ///< a trace has found a critical problem of it that no other condition covers
};
inline constexpr int alertConditionCount = int(AlertCondition::TraceFinding) + 1;
/// `any`, `held-long`, `holder-gone`, `renewals-missed`, `waiters`, `fence-back`, `lost`, `more-than`, `fewer-than`,
/// `no-ttl`, `lease-expired`, `polled`, `deadlock`, `blocking`, `failing`, `trace-finding`.
[[nodiscard]] QLatin1StringView alertConditionName(AlertCondition condition);

struct AlertRule {
    QString name;
    QString about; ///< what it is good for, one line; of a shipped rule not translated
    QString filterText;
    LockFilter filter; ///< empty: all locks
    AlertCondition condition = AlertCondition::Any;
    qint64 number = 0; ///< that the condition speaks of
    Milliseconds wait { 0 }; ///< `for`: the condition holds so long before the rule fires
    Milliseconds keep { 0 }; ///< it goes on firing for so long after the condition has ended
    AlertSeverity severity = AlertSeverity::Warning;
    bool isOn = true;
    bool traces = false; ///< `trace`: the recorder traces the locks before it sends the alert
    bool isShipped = false; ///< its name is one of those that come with the program
    int line = 0; ///< in the operator's file, from 1; 0: as it was shipped
};

/// A program that is told of notices, without a shell.
struct AlertHook {
    QString name;
    QStringList command; ///< program and arguments
    Milliseconds limit { 10'000 }; ///< after which it is ended
    QList<NoticeState> states { NoticeState::Firing, NoticeState::Resolved,
        NoticeState::CannotTell }; ///< of which it wants to know
    AlertSeverity severity = AlertSeverity::Info; ///< and from which severity on
    int line = 0;
    Milliseconds repeat { 0 }; ///< firing alerts are sent again at this interval; 0: never
    bool wantsWholeKeys = false; ///< instead of their short form

    [[nodiscard]] bool wants(const Notice& notice) const
    {
        return states.contains(notice.state) && (notice.severity >= severity || notice.state == NoticeState::Action);
    }
    friend bool operator==(const AlertHook&, const AlertHook&) = default;
};

using AlertFileFault = ConfFault;

/// What a rules file says, with the shipped rules.
struct AlertFileContents {
    QList<AlertRule> rules; ///< the shipped ones first, as the file has changed them
    QList<AlertHook> hooks;
    QList<AlertFileFault> faults; ///< by line
    /// The names of the rule sections with faults. `rules` lacks them, or has the shipped rule of that name.
    QStringList rejectedRules;
    bool isUsable = true; ///< all faults are in rule sections
    QList<AlertFileFault> doubts; ///< by line: what is used as it stands, though it is probably not what was meant
};

inline constexpr qsizetype maximumAlertFileBytes = 1024 * 1024;
inline constexpr int maximumAlertRules = 207; ///< the shipped ones included

/// The rules that are on from the start.
[[nodiscard]] QList<AlertRule> shippedAlertRules();
/// Reads the text of a rules file (format: docs/reference/alerts.md), as any editor or word processor saves it. Never
/// fails: faults are in the result.
[[nodiscard]] AlertFileContents parseAlertFile(const QByteArray& text);
/// What a new file begins with: everything explained, all of it commented out.
[[nodiscard]] QByteArray alertFileTemplate();

} // namespace lockscope
