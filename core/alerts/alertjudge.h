// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertsubject.h"
#include "alerts/expirystreaks.h"
#include "alerts/silencematch.h"
#include "connections/suggestedcommand.h"
#include "locks/changes/lockmirror.h"
#include "locks/fencing.h"

#include <QJsonObject>
#include <QSet>

#include <functional>
#include <list>
#include <unordered_map>

namespace lockscope {

/// Whose locks are judged.
struct AlertSetting {
    QString server; ///< as notices name it
    CommandTarget target; ///< of suggested commands; if it names no server, they use the address of the first node
    bool isPast = false; ///< records are of a recording: tokens are fingerprints
    /// The fencing number of a token, if it has one.
    std::function<std::optional<qint64>(const QByteArray& token)> fenceOf
        = [](const QByteArray& token) { return fenceOfToken(token); };
};

/// Judges by rules what a watch tells, live or of a recording, and makes one notice of all that has one cause. While
/// nothing is known of a lock, nothing about it begins, fires or ends. No I/O, no clock of its own; one thread.
class AlertJudge {
public:
    explicit AlertJudge(AlertSetting setting = {});
    ~AlertJudge();
    Q_DISABLE_COPY_MOVE(AlertJudge)

    /// Judges by these from now on, also what is known already. What fires by a rule that stays goes on.
    void setRules(const QList<AlertRule>& rules, const AlertMoment& moment);
    [[nodiscard]] const QList<AlertRule>& rules() const { return m_rules; }
    /// What they cover is not told until they end.
    void setSilences(const QList<Silence>& silences);
    /// Whether take() and look() also tell what is only pending.
    void setTellsPending(bool tells) { m_tellsPending = tells; }

    /// Every delta of one watch, in their order. Answers what has to be told now: each notice once when it fires, again
    /// if it becomes graver or locks join it, and once when it is resolved.
    [[nodiscard]] QList<Notice> take(const LockDelta& delta, const AlertMoment& moment);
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
    [[nodiscard]] bool hasStatus() const { return m_hasStatus; } ///< false before the first delta
    [[nodiscard]] const AlertSetting& setting() const { return m_setting; }
    /// Why not everything can be told at present; nothing: all is seen.
    [[nodiscard]] const std::optional<Blindness>& blindness() const { return m_blindness; }
    /// How many locks fire by each rule, in their order, silenced ones included.
    [[nodiscard]] QList<qint64> firingByRule() const;
    /// What is judged.
    [[nodiscard]] const LockMirror& locks() const { return m_locks; }

    /// Grows whenever memory() would tell something new, and not only later times.
    [[nodiscard]] quint64 changes() const { return m_changes; }
    /// What another judge needs to go on as this one would, as JSON, without tokens.
    [[nodiscard]] QByteArray memory(const AlertMoment& moment) const;
    /// Before the first delta, and after the rules are set. What fires cannot be told until the locks are seen again;
    /// nothing is told twice.
    void remember(const QJsonObject& memory, const AlertMoment& moment);

private:
    struct SubjectName {
        qint32 database = 0;
        QByteArray key;
        friend bool operator==(const SubjectName&, const SubjectName&) = default;
    };
    struct SubjectHash {
        // Not noexcept, so that libstdc++ stores each hash. Otherwise a lookup reads and hashes other subjects' keys.
        size_t operator()(const SubjectName& name) const { return qHash(name.key, size_t(name.database)); }
    };
    /// How much is known at present.
    enum class Sight : quint8 {
        None, ///< no link, or changes were missed
        Partly, ///< what was read so far
        Whole,
    };
    /// What has happened to a server a while ago.
    struct Upheaval {
        QString text;
        SteadyTime until {};
        LossCause cause = LossCause::None;
        AlertMoment noticed {};
    };
    /// A period in which the server answers, but some of its locks cannot be read.
    struct HiddenLocks {
        qint64 sinceMs = 0; ///< wall clock
        QString why;
        SteadyTime tellAt {};
        SteadyTime endsAt = noDeadline; ///< set while all locks are readable again
        bool isTold = false;
    };
    struct Fence {
        qint64 highest = 0;
        QByteArray token;
    };
    struct ReadSilence {
        Silence silence;
        SilenceMatcher matcher;
    };

    // alertmemory.cpp
    void rememberSubject(const QJsonObject& json, const std::vector<AlertGroup*>& groups, const AlertMoment& moment);

    // alertjudge.cpp: locks and conditions
    /// Makes the ages in messages about the hold of `unconfirmed` stop at `confirmedAt`.
    static void stopAges(AlertSubject& subject, const LockRecord& unconfirmed, SteadyTime confirmedAt);
    void judge(const SharedLock& told, const AlertMoment& moment);
    void follow(AlertSubject& subject, qsizetype rule, bool holds, bool isOtherHolder, const AlertMoment& moment);
    void begin(AlertSubject& subject, AlertFinding finding, const AlertMoment& moment);
    template <typename Predicate> void end(AlertSubject& subject, const Predicate& isEnded);
    void noteRemoved(LockId id, const AlertMoment& moment);
    void endLock(AlertSubject& subject, const AlertMoment& moment);
    static void endHold(AlertSubject& subject, qint64 heldMs, const LockRecord* nextHolder = nullptr);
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
    void countFor(qsizetype rule, const AlertMoment& moment);
    void advance(const AlertMoment& moment);
    [[nodiscard]] bool advance(AlertSubject& subject, const AlertMoment& moment);
    [[nodiscard]] AlertSubject* find(qint32 database, const QByteArray& key);
    AlertSubject& subjectFor(qint32 database, const QByteArray& key);
    void dropIfIdle(AlertSubject& subject);
    void lookAt(SteadyTime time) { m_nextLook = std::min(m_nextLook, time); }

    // alertsight.cpp: what is seen, and what has happened to the servers
    void noteStatus(const WatchStatus& status, const AlertMoment& moment);
    void noteBlindness(const AlertMoment& moment);
    void noteEvent(const LockEvent& event, const AlertMoment& moment);
    [[nodiscard]] qint64 endedHoldMs(const LockEvent& event, const AlertMoment& moment) const;
    void noteLoss(const LockEvent& event, const AlertMoment& moment);
    void noteExpiries(const LockEvent& event, const AlertMoment& moment);
    void noteFence(const LockEvent& event, const AlertMoment& moment);
    void addIncident(AlertCondition condition, const LockEvent& event, const QString& evidence,
        const AlertMoment& moment, qint64 occurrences = 1);
    void loseSight(AlertSubject& subject, const AlertMoment& moment);
    void regainSight(AlertSubject& subject, const AlertMoment& moment);
    [[nodiscard]] Sight sightOf(quint16 node) const;
    [[nodiscard]] bool isSeen(quint16 node) const { return sightOf(node) == Sight::Whole; }

    // alertremarks.cpp: locks that cannot be read
    void tellHidden(const AlertMoment& moment, QList<Notice>& told);
    [[nodiscard]] Notice hiddenNotice(const AlertMoment& moment) const;

    // alertgroups.cpp: causes and notices
    [[nodiscard]] bool canExplain(const Upheaval& upheaval, const AlertFinding& finding) const;
    [[nodiscard]] AlertCause causeOf(
        const AlertSubject& subject, const AlertFinding& finding, const AlertMoment& moment) const;
    [[nodiscard]] AlertGroup* toldLately(
        const AlertSubject& subject, const AlertCause& cause, const AlertMoment& moment) const;
    void join(AlertSubject& subject, AlertFinding& finding, const AlertMoment& moment);
    void enter(AlertGroup& group, AlertSubject& subject, AlertFinding& finding, const AlertMoment& moment);
    void countReady(const AlertFinding& finding, const AlertMoment& moment);
    static void leave(AlertSubject& subject, AlertFinding& finding);
    void makeReady(AlertSubject& subject, AlertFinding& finding, const AlertMoment& moment);
    void gatherCrowd(const AlertMoment& moment);
    void review(AlertGroup& group, const AlertMoment& moment, QList<Notice>& told);
    [[nodiscard]] bool fires(AlertGroup& group, const AlertMoment& moment);
    void resolve(AlertGroup& group, const AlertMoment& moment, QList<Notice>& told);
    void tell(AlertGroup& group, const AlertMoment& moment, QList<Notice>& told);
    [[nodiscard]] bool hasJoinedLocks(AlertGroup& group, const AlertMoment& moment);
    void markAnnounced(AlertGroup& group, const AlertMoment& moment);
    void tellPending(AlertGroup& group, const AlertMoment& moment, QList<Notice>& told) const;
    void tellBlindness(const AlertMoment& moment, QList<Notice>& told);
    [[nodiscard]] const Silence* silenceOf(
        const AlertSubject& subject, const AlertFinding& finding, const AlertMoment& moment) const;
    [[nodiscard]] Notice noticeOf(const AlertGroup& group, const AlertMoment& moment, bool namesJoined = false) const;
    [[nodiscard]] Notice blindNotice(const AlertMoment& moment) const;
    [[nodiscard]] AlertGroup& newGroup(const AlertCause& cause, const AlertMoment& moment);

    const AlertSetting m_setting;
    QList<AlertRule> m_rules;
    std::vector<qsizetype> m_recordRules; // those that look at each lock by itself
    std::vector<qsizetype> m_timeRules; // of these, those whose answer time alone can change
    std::vector<ReadSilence> m_silences;
    bool m_tellsPending = false;
    bool m_hasStatus = false;
    std::optional<Blindness> m_blindness;
    SteadyTime m_blindSince {};
    SteadyTime m_blindCountsFrom = noDeadline; // until it is told; noDeadline: it need not be
    qint64 m_blindSinceMs = 0; // as it was told
    QString m_blindId; // of the notice that was told; empty: none
    std::optional<HiddenLocks> m_hidden; // an alert of its own, so that it cannot mask an outage
    SteadyTime m_eventsDroppedUntil = SteadyTime::min(); // how long the remarks mention that events were dropped
    LockMirror m_locks;
    std::vector<Sight> m_sight; // by node
    Sight m_sightOfAll = Sight::None;
    ExpiryStreaks m_expiries;
    std::unordered_map<SubjectName, AlertSubject, SubjectHash> m_subjects;
    std::list<AlertGroup> m_groups; // newest first
    QHash<AlertCause, AlertGroup*> m_pending; // of m_groups, those that gather
    QHash<AlertCause, AlertGroup*> m_firing; // the last one of each cause
    QHash<quint16, Upheaval> m_upheavals; // by node
    QHash<quint16, QString> m_seenAs; // the names of nodes whose locks have been seen
    QHash<QByteArray, Fence> m_fences; // by key, of those that have numbers
    SteadyTime m_nextLook = SteadyTime::max();
    SteadyTime m_nextSweep {};
    SteadyTime m_nextOldWithoutTtl = SteadyTime::max(); // when the next lock meets that condition by time alone
    SteadyTime m_mayAdvanceAt {}; // many subjects are not looked at all the time
    bool m_dependsOnTime = false; // a rule does
    bool m_countsLocks = false; // a rule does
    bool m_countsChanged = true;
    bool m_isSettleDue = false; // canSettle() may have become true for a subject
    quint32 m_noticesMade = 0;
    quint64 m_changes = 0;
};

} // namespace lockscope
