// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertsetting.h"
#include "alerts/serverupheavals.h"
#include "alerts/silencematch.h"
#include "locks/changes/lockmirror.h"

#include <list>

namespace lockscope {

/// Collects the findings that have one cause into one alert, and decides when a message about it is sent. The caller
/// owns the subjects; it must call leave() for a finding before it destroys the finding. No I/O; one thread.
class AlertGrouper {
public:
    explicit AlertGrouper(AlertSetting setting)
        : m_setting(std::move(setting))
    {
    }
    ~AlertGrouper() = default;
    Q_DISABLE_COPY_MOVE(AlertGrouper)

    /// The list that AlertFinding::rule refers to.
    void setRules(const QList<AlertRule>& rules) { m_rules = rules; }
    void setSilences(const QList<Silence>& silences);
    void setTellsPending(bool tells) { m_tellsPending = tells; }
    [[nodiscard]] ServerUpheavals& upheavals() { return m_upheavals; }

    /// Puts a finding of `subject` into the group of its cause.
    void join(AlertSubject& subject, AlertFinding& finding, const AlertMoment& moment);
    static void leave(AlertSubject& subject, AlertFinding& finding);
    /// The finding's condition has held for long enough.
    void makeReady(AlertSubject& subject, AlertFinding& finding, const AlertMoment& moment);
    /// An incident has happened again. The finding changes its group only if a server event begins or ceases to explain
    /// it.
    void repeat(AlertSubject& subject, AlertFinding& finding, AlertFinding incident, const AlertMoment& moment);

    /// Returns the messages that have to be sent now.
    [[nodiscard]] QList<Notice> review(const LockMirror& locks, const AlertMoment& moment);
    [[nodiscard]] SteadyTime nextReview() const { return m_nextReview; } ///< as of the last one; max(): never

    [[nodiscard]] const std::list<AlertGroup>& groups() const { return m_groups; } ///< newest first
    /// `namesJoined`: lists the locks that no message has announced yet.
    [[nodiscard]] Notice noticeOf(
        const AlertGroup& group, const WatchStatus& status, const AlertMoment& moment, bool namesJoined = false) const;
    /// See AlertJudge::activeNotices().
    [[nodiscard]] QList<Notice> activeNotices(const WatchStatus& status, const AlertMoment& moment) const;
    [[nodiscard]] quint64 changes() const { return m_changes; } ///< see AlertJudge::changes()

    /// Takes over the groups of an earlier process, which keep their addresses and have no members yet.
    void restore(std::list<AlertGroup> groups);
    /// Makes `subject` a member of the restored groups that its findings point to.
    void restoreMember(AlertSubject& subject, const AlertMoment& moment);

private:
    struct ReadSilence {
        Silence silence;
        SilenceMatcher matcher;
    };

    [[nodiscard]] AlertCause causeOf(
        const AlertSubject& subject, const AlertFinding& finding, const AlertMoment& moment) const;
    [[nodiscard]] AlertGroup& newGroup(const AlertCause& cause, const AlertMoment& moment);
    [[nodiscard]] AlertGroup* toldLately(
        const AlertSubject& subject, const AlertCause& cause, const AlertMoment& moment) const;
    [[nodiscard]] AlertGroup* alertOfSameHold(const AlertSubject& subject, const AlertFinding& finding) const;
    [[nodiscard]] AlertGroup* alertOfSameFault(const AlertSubject& subject, const AlertFinding& finding);
    void enter(AlertGroup& group, AlertSubject& subject, AlertFinding& finding, const AlertMoment& moment);
    void countReady(const AlertFinding& finding, const AlertMoment& moment);
    void gatherCrowd(const AlertMoment& moment);
    void review(AlertGroup& group, const LockMirror& locks, const AlertMoment& moment, QList<Notice>& told);
    [[nodiscard]] bool fires(AlertGroup& group, const AlertMoment& moment);
    void resolve(AlertGroup& group, const LockMirror& locks, const AlertMoment& moment, QList<Notice>& told);
    void tell(AlertGroup& group, const WatchStatus& status, const AlertMoment& moment, QList<Notice>& told);
    void tellPending(
        AlertGroup& group, const WatchStatus& status, const AlertMoment& moment, QList<Notice>& told) const;
    [[nodiscard]] bool hasJoinedLocks(AlertGroup& group, const AlertMoment& moment);
    void markAnnounced(AlertGroup& group, const AlertMoment& moment);
    [[nodiscard]] const Silence* silenceOf(
        const AlertSubject& subject, const AlertFinding& finding, const AlertMoment& moment) const;
    void lookAt(SteadyTime time) { m_nextReview = std::min(m_nextReview, time); }

    const AlertSetting m_setting;
    QList<AlertRule> m_rules;
    std::vector<ReadSilence> m_silences;
    bool m_tellsPending = false;
    ServerUpheavals m_upheavals;
    std::list<AlertGroup> m_groups;
    QHash<AlertCause, AlertGroup*> m_pending; // of m_groups, those that gather
    QHash<AlertCause, AlertGroup*> m_firing; // the last one of each cause
    SteadyTime m_nextReview = SteadyTime::max();
    quint32 m_noticesMade = 0;
    quint64 m_changes = 0;
};

} // namespace lockscope
