// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertgrouper.h"
#include "alerts/firingalerts.h"
#include "alerts/problemselection.h"
#include "alerts/visibilityalerts.h"
#include "problems/serversuccession.h"

#include <QJsonObject>

namespace lockscope {

/// Judges by rules what a watch tells, live or of a recording, and makes one notice of all that has one cause. While
/// nothing is known of a lock, nothing about it begins, fires or ends. No I/O, no clock of its own; one thread.
class AlertJudge {
public:
    explicit AlertJudge(const AlertSetting& setting = {});
    ~AlertJudge();
    Q_DISABLE_COPY_MOVE(AlertJudge)

    /// Judges by these from now on, also what is known already. What fires by a rule that stays goes on.
    void setRules(const QList<AlertRule>& rules, const AlertMoment& moment);
    [[nodiscard]] const QList<AlertRule>& rules() const { return m_rules; }
    /// What they cover is not told until they end.
    void setSilences(const QList<Silence>& silences) { m_grouper.setSilences(silences); }
    /// Whether take() and look() also tell what is only pending.
    void setTellsPending(bool tells) { m_grouper.setTellsPending(tells); }

    /// Every delta of one watch, in their order. Answers what has to be told now: each notice once when it fires, again
    /// if it becomes graver or locks join it, and once when it is resolved.
    [[nodiscard]] QList<Notice> take(const LockDelta& delta, const AlertMoment& moment);
    /// The same for the latest report of that watch's problem log, about once a second. The conditions `lost`,
    /// `lease-expired`, `failing` and `trace-finding` select from these reports, and never hold without them.
    [[nodiscard]] QList<Notice> take(const ProblemReport& problems, const AlertMoment& moment);
    /// The same where only time has passed; worth calling at nextLook().
    [[nodiscard]] QList<Notice> look(const AlertMoment& moment);
    [[nodiscard]] SteadyTime nextLook() const { return std::max(m_nextLook, m_mayAdvanceAt); } ///< max(): never

    /// All that is pending, fires, or was resolved in the last hour: what fires first, the newest of each first. Worth
    /// asking for once a second, not once a frame.
    [[nodiscard]] QList<Notice> notices(const AlertMoment& moment) const;
    /// The alerts that hooks were sent and that still fire, unless silenced, with the labels that they were sent with.
    [[nodiscard]] QList<Notice> activeNotices(const AlertMoment& moment) const;
    /// What the absence of an alert does not prove. Walks all locks.
    [[nodiscard]] AlertRemarks remarks(const AlertMoment& moment) const;
    [[nodiscard]] bool hasStatus() const { return m_visibility.hasStatus(); } ///< false before the first delta
    [[nodiscard]] const AlertSetting& setting() const { return m_setting; }
    /// Why not everything can be told at present; nothing: all is seen.
    [[nodiscard]] const std::optional<Blindness>& blindness() const { return m_visibility.blindness(); }
    /// How many locks fire by each rule, silenced ones included. Rules without any are left out.
    [[nodiscard]] QHash<QString, qint64> firingByRule() const;
    [[nodiscard]] QList<FiringAlert> firing() const { return firingAlertsOf(m_subjects, m_rules); }
    /// What is judged.
    [[nodiscard]] const LockMirror& locks() const { return m_locks; }

    /// Grows whenever memory() would tell something new, and not only later times.
    [[nodiscard]] quint64 changes() const { return m_changes + m_grouper.changes() + m_visibilityAlerts.changes(); }
    /// What another judge needs to go on as this one would, as JSON, without tokens.
    [[nodiscard]] QByteArray memory(const AlertMoment& moment) const;
    /// Before the first delta with locks, and after the rules are set. What fires cannot be told until the locks are
    /// seen again; nothing is told twice. The alerts of another server are resolved after the first scan.
    void remember(const QJsonObject& memory, const AlertMoment& moment);

private:
    void judge(const SharedLock& told, const AlertMoment& moment);
    void follow(AlertSubject& subject, qsizetype rule, bool holds, bool isOtherHolder, const AlertMoment& moment);
    [[nodiscard]] bool suspendIfUnobserved(
        AlertSubject& subject, qsizetype rule, bool holds, const AlertMoment& moment);
    void notePollingSight(const WatchStatus& status, const AlertMoment& moment);
    void judgeUnobserved(const AlertMoment& moment);
    void begin(AlertSubject& subject, AlertFinding finding, const AlertMoment& moment);
    template <typename Predicate> void end(AlertSubject& subject, const Predicate& isEnded);
    void endVacancy(AlertSubject& subject, bool hasSuccessor, const AlertMoment& moment);
    void noteRemoved(LockId id, const AlertMoment& moment);
    void endLock(AlertSubject& subject, const AlertMoment& moment);
    [[nodiscard]] bool canSettle(const AlertSubject& subject) const;
    void settle(const AlertMoment& moment);
    void sweep(const AlertMoment& moment);
    void judgeByTime(const AlertMoment& moment);
    /// When all locks must be evaluated next; max(): never.
    [[nodiscard]] SteadyTime nextSweep() const
    {
        const bool isWanted = (m_dependsOnTime && m_locks.size() > 0) || (m_countsLocks && m_countsChanged);
        return isWanted ? m_nextSweep : std::max(m_nextSweep, m_nextOldWithoutTtl);
    }
    void expectOldWithoutTtl(const LockRecord& lock, const AlertMoment& moment);
    [[nodiscard]] bool isExplained(const AlertSubject& subject) const;
    [[nodiscard]] bool isPolledRuleActive(const AlertSubject& subject) const;
    void countFor(qsizetype rule, const AlertMoment& moment);
    /// For a rule that is about no single lock. Returns its finding, or null.
    AlertFinding* followRule(qsizetype rule, bool holds, qint64 lockCount, const AlertMoment& moment);
    void advance(const AlertMoment& moment);
    [[nodiscard]] bool advance(AlertSubject& subject, const AlertMoment& moment);
    void lookAt(SteadyTime time) { m_nextLook = std::min(m_nextLook, time); }
    void noteStatus(const WatchStatus& status, const AlertMoment& moment);
    void endFindingsOfReplacedServer(bool wasWatched, const AlertMoment& moment);
    void noteEvent(const LockEvent& event, const AlertMoment& moment);
    void addIncident(const LockIncident& incident, const AlertMoment& moment);
    void loseSight(AlertSubject& subject, const AlertMoment& moment);
    void regainSight(AlertSubject& subject, const AlertMoment& moment);
    [[nodiscard]] VisibilityAlerts::Watch watch() const { return { m_visibility, m_locks.status() }; }

    const AlertSetting m_setting;
    QList<AlertRule> m_rules;
    std::vector<qsizetype> m_recordRules; // those that look at each lock by itself
    std::vector<qsizetype> m_timeRules; // of these, those whose answer time alone can change
    LockMirror m_locks;
    AlertSubjects m_subjects;
    ServerVisibility m_visibility;
    VisibilityAlerts m_visibilityAlerts;
    ServerSuccession m_succession;
    FencingCheck m_fencing;
    ProblemSelection m_selection;
    AlertGrouper m_grouper;
    SteadyTime m_eventsDroppedUntil = SteadyTime::min(); // how long the remarks mention that events were dropped
    std::optional<SteadyTime> m_mayMissPollingUntil; // max(): the server hides polling at present
    SteadyTime m_nextLook = SteadyTime::max();
    SteadyTime m_nextSweep {};
    SteadyTime m_nextOldWithoutTtl = SteadyTime::max(); // when the next lock meets that condition by time alone
    SteadyTime m_mayAdvanceAt {}; // many subjects are not looked at all the time
    bool m_dependsOnTime = false; // a rule does
    bool m_countsLocks = false; // a rule does
    bool m_countsChanged = true;
    bool m_isSettleDue = false; // canSettle() may have become true for a subject
    quint64 m_changes = 0;
};

} // namespace lockscope
