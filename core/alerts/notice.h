// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/announcement.h"
#include "locks/lockrecord.h"
#include "locks/status/coverage.h"

#include <QList>
#include <QStringList>

#include <optional>

namespace lockscope {

enum class AlertSeverity : quint8 { Info, Warning, Critical };
/// `info`, `warning`, `critical`: rules files and JSON.
[[nodiscard]] QLatin1StringView alertSeverityName(AlertSeverity severity);
[[nodiscard]] std::optional<AlertSeverity> alertSeverityByName(QStringView name);

enum class NoticeState : quint8 {
    Pending, ///< its condition holds, but not for long enough
    Firing,
    Resolved,
    CannotTell, ///< it was pending or firing when the locks were last seen
    Action, ///< not an alert, but an announced action; only hooks that ask for this state receive it
};
/// `pending`, `firing`, `resolved`, `cannot_tell`, `action`: the names in JSON.
[[nodiscard]] QLatin1StringView noticeStateName(NoticeState state);

/// One instant on the clock of the records and on the wall's.
struct AlertMoment {
    SteadyTime now {};
    qint64 wallMs = 0; ///< since the epoch
};

/// Keeps alerts about some locks from being told, until it ends.
struct Silence {
    QString match; ///< the name of a rule, or a filter in the table's language
    qint64 madeMs = 0; ///< wall clock, ms since the epoch
    qint64 untilMs = 0;
    QString reason;
    QString by; ///< who, of which machine
    /// Replaces `match` where that named one rule or one key when the silence was made: `rule==NAME` or `key==KEY`.
    QString selector {};

    friend bool operator==(const Silence&, const Silence&) = default;
};

/// One of the locks that a notice is about.
struct NoticedLock {
    QByteArray key;
    qint32 database = 0;
    QString node;
    QString holder; ///< what its token tells of it, else the token's `#fingerprint`; empty: none
    qint64 heldMs = 0; ///< as of the notice; -1: unknown
    HeldBound heldBound = HeldBound::AtLeast; ///< qualifies `heldMs`
    qint32 waiters = -1; ///< -1: not known
    bool isWaiterCountExact = true; ///< false: there may be more
    LockId id; ///< invalid where it does not live any more
    QString evidence; ///< one or two sentences, translated
};

/// By what a notice is found again in other systems.
struct NoticeLabels {
    QString rule;
    AlertSeverity severity = AlertSeverity::Warning;

    friend bool operator==(const NoticeLabels&, const NoticeLabels&) = default;
};

/// What people and hooks are told: all locks that one cause has brought into trouble. A value; texts are translated.
struct Notice {
    static constexpr int mostLocks = 10; ///< named in a notice
    static constexpr int mostHeldLocks = 10'000; ///< in `held`

    QString id; ///< stays the same from pending to resolved, and after a restart
    QString rule; ///< the one that says most about it
    QStringList rules; ///< all whose condition holds
    AlertSeverity severity = AlertSeverity::Warning;
    NoticeState state = NoticeState::Pending;
    qint64 sinceMs = 0; ///< wall clock: when the first condition began to hold
    qint64 changedMs = 0; ///< when the state began
    quint64 keyCount = 0;
    QList<NoticedLock> locks; ///< the worst of them, first the one most waited for
    QString holder; ///< whom they have in common; empty: nobody that is known
    QString cause; ///< one line that begins with the cause
    QString evidence; ///< what was seen, of the worst lock
    QString look; ///< a command that shows more
    QString mend; ///< the command that would end it; nothing runs it by itself
    QString server;
    std::optional<Silence> silenced; ///< it is not told because of this one
    std::optional<NoticeLabels> replaces; ///< what it was told as before it became graver
    QString trace; ///< a command that finds holder and waiters, where passive watching cannot; else empty
    /// In the message that announces them: the locks that have joined since the last one, at most mostLocks.
    QList<QByteArray> joined;
    /// All its holds that continue, beginning with those in `locks`. Not part of the JSON.
    QList<SharedLock> held;
    QString diagnose; ///< a command that explains the problem and suggests what to do; may be empty
    bool isDeadlock = false; ///< releasing one lock is enough
    std::optional<Announcement> announcement {}; ///< in the state Action
    QString commandAdvice; ///< the end of `evidence` that concerns the command in `mend`; not part of the JSON
};

/// What the alerts of a moment leave open. A value; texts are translated.
struct AlertRemarks {
    Coverage coverage; ///< no rule is evaluated for a lock in a blind spot
    QStringList lines; ///< how to see what is hidden, and which locks without an alert may still be stuck

    friend bool operator==(const AlertRemarks&, const AlertRemarks&) = default;
};

/// Why nothing is known at present of all locks or some.
struct Blindness {
    qint64 sinceMs = 0; ///< wall clock
    QString why; ///< one line
};

} // namespace lockscope
