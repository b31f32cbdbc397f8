// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/results/sameproblem.h"
#include "assessment/tracedevidence.h"
#include "locks/changes/lockdelta.h"
#include "recording/recordedincident.h"
#include "recording/search/recentevents.h"

#include <QSet>

#include <list>

namespace lockscope {

/// The incident of a problem with an end time. Pure function.
[[nodiscard]] RecordedIncident endedIncidentOf(const Problem& problem, const QList<ServerIdentity>& servers);

/// A hold that has not ended, with its holder. Pure function.
[[nodiscard]] IncidentHold incidentHoldOf(const LockRecord& lock);

/// When evidence last confirmed a current problem of a report of `nowMs`. Wall clock; pure function.
[[nodiscard]] qint64 lastEvidenceMs(const Problem& problem, qint64 nowMs);

/// The entries of a ProblemLog. Follows the warnings in successive problem reports, and gives each a start and an end.
/// Takes all times from its inputs. No I/O; one thread.
class IncidentTracker {
public:
    IncidentTracker() = default;
    IncidentTracker(IncidentTracker&&) = default;
    IncidentTracker& operator=(IncidentTracker&&) = default;
    Q_DISABLE_COPY(IncidentTracker)
    ~IncidentTracker() = default;

    /// Continues from stored incidents, in place of its own. Only the open entries that update() has given to a problem
    /// remain, and each of them continues the stored incident of that problem.
    void resume(const QList<RecordedIncident>& stored);
    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);
    /// `report` was made after the latest delta. Sets the entry and the start of its warnings, except the remembered
    /// ones. Returns whether an incident has started or ended, has become more severe, has more locks, or has a
    /// newly identified holder.
    bool update(ProblemReport& report);
    /// The wall clock was set by this much. Open incidents keep their durations, and take the times of the new clock.
    void shiftOpenIncidents(qint64 byMs);
    /// Forgets the incidents that ended before `ms`, and the oldest ended ones beyond `most`. Returns whether it did.
    bool prune(qint64 ms, qsizetype most);

    [[nodiscard]] bool hasOpenIncidents() const { return !m_open.empty(); }
    /// Grows with each lost lock, also if update() does not ask for a save.
    [[nodiscard]] quint64 lossesTaken() const { return m_lossesTaken; }
    /// In the order of their start. Only open incidents of abandoned locks have more than RecordedIncident::mostNamed
    /// holds.
    [[nodiscard]] QList<RecordedIncident> incidents() const;
    /// The same without the entries that resume() keeps.
    [[nodiscard]] QList<RecordedIncident> replaceableIncidents() const;
    /// The number of locks in the entries of a problem of Rule::DroppedByServer.
    [[nodiscard]] qint64 lostLockCount(const Problem& loss) const;
    /// The latest `most` incidents that were over no earlier than `ms`. An open one whose problem is absent counts as
    /// over.
    [[nodiscard]] QList<RecordedIncident> overSince(qint64 ms, qsizetype most) const;

private:
    struct Open {
        RecordedIncident incident;
        QHash<QByteArray, qsizetype> heldKeys {}; ///< indexes of the holds that have not ended
        qint64 reportedMs = 0; ///< of the first report with the problem; 0 if that was before an interruption
        qint64 absentSinceMs = 0; ///< of the first complete report without the problem
        quint64 toldEvents = 0; ///< RecentEvents::total() when the story was last continued
        quint64 number = 0; ///< Problem::entry; 0 until a report has had the problem
        size_t notedDigest = 0; ///< of the records of the problem, when its holds were last brought up to date
        qint64 notedMs = 0;
        qint64 announcedKeyCount = 0; ///< when update() last returned true for it
        qint64 announcedMs = 0;
        bool wasUndeclared = false; ///< no declaration applied at the first report with the problem
        bool isSeen = false; ///< in the current report
        bool isInherited = false; ///< from an earlier process, and nothing has contradicted it since
        std::optional<Resolution> resolution {}; ///< if evidence other than the end of a hold has ended the problem
    };

    void dropEntriesOf(const RecordedIncident& deadlock);
    [[nodiscard]] bool continueInReported(const RecordedIncident& stored);
    void inherit(const RecordedIncident& stored);
    void inheritHolds(Open& open, qsizetype first);
    void forgetKeysOf(const Open& open);
    void endHold(Open& open, const QByteArray& key, HoldEnd ending, qint64 atMs);
    void confirmResumedHolds(const LockDelta& delta);
    void endUnconfirmedHolds();
    void reviewInheritedHolds(const LockDelta& delta);
    void noteSuccessors(const LockDelta& delta);
    void continueInherited(Open& open);
    [[nodiscard]] Open& entryFor(const Problem& problem, const ProblemReport& report);
    void noteResolved(const Problem& problem);
    void addHolds(Open& open, const Problem& problem, bool keepsCycle);
    [[nodiscard]] RecordedIncident closed(const Open& open) const;
    void addLoss(const LockEvent& event, const WatchStatus& status);
    [[nodiscard]] Open* find(const Problem& problem, qint64 nowMs);
    [[nodiscard]] Open* findCommonStop(const Problem& problem);
    [[nodiscard]] Open* findInterrupted(const Problem& problem);
    Open& reopen(qsizetype ended);
    void add(Open& open, const Problem& problem, qint64 nowMs);
    void noteKeyCount(Open& open);
    void addHold(Open& open, const LockRecord& lock);
    [[nodiscard]] bool isOver(Open& open, qint64 nowMs) const;
    void close(Open& open);
    void continueStories();

    std::list<Open> m_open; // m_byKey points into it
    QHash<LockPlace, Open*> m_byKey;
    QList<RecordedIncident> m_ended;
    QSet<LockPlace> m_unconfirmed; // resumed holds that have not been seen since the interruption
    QSet<LockPlace> m_doubted; // of these, those whose keys may still be held
    QSet<LockPlace> m_vacant; // the keys of open incidents of leaders, until a successor holds them
    quint64 m_lastNumber = 0;
    quint64 m_lossesTaken = 0;
    EvidenceMoment m_now; // of the latest report
    qint64 m_scannedMs = 0; // of the first report with all locks after resume()
    bool m_hasTakenDelta = false;
    RecentEvents m_recent;
    bool m_hasInherited = false; // as of the latest report
    bool m_seesLocks = false;
    bool m_hasNews = false; // for the next update()
};

} // namespace lockscope
