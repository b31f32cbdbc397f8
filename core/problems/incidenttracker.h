// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/results/sameproblem.h"
#include "assessment/tracedevidence.h"
#include "locks/changes/lockdelta.h"
#include "problems/endedincidents.h"
#include "problems/followedholds.h"
#include "problems/incidentstories.h"

#include <QSet>

#include <list>

namespace lockscope {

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
    bool prune(qint64 ms, qsizetype most) { return m_ended.prune(ms, most); }
    /// As LostLocks::forgetBefore(). The incidents remain.
    void forgetLossesBefore(qint64 ms) { m_ended.forgetLossesBefore(ms); }

    [[nodiscard]] bool hasOpenIncidents() const { return !m_open.empty(); }
    /// Grows with each lost lock, also if update() does not ask for a save.
    [[nodiscard]] quint64 lossesTaken() const { return m_ended.lossesTaken(); }
    /// In the order of their start. Only open incidents of abandoned locks have more than RecordedIncident::mostNamed
    /// holds.
    [[nodiscard]] QList<RecordedIncident> incidents() const;
    /// The same without the entries that resume() keeps.
    [[nodiscard]] QList<RecordedIncident> replaceableIncidents() const;
    /// The locks that the server has dropped during this watch.
    [[nodiscard]] const LostLocks& losses() const { return m_ended.losses(); }
    /// The latest `most` incidents that were over no earlier than `ms`. An open one whose problem is absent counts as
    /// over.
    [[nodiscard]] QList<RecordedIncident> overSince(qint64 ms, qsizetype most) const;

private:
    void dropEntriesOf(const RecordedIncident& deadlock);
    [[nodiscard]] bool continueInReported(const RecordedIncident& stored);
    void inherit(const RecordedIncident& stored);
    void forgetKeysOf(const OpenIncident& open);
    void reviewInheritedHolds(const LockDelta& delta);
    void noteSuccessors(const LockDelta& delta);
    void continueInherited(OpenIncident& open);
    [[nodiscard]] OpenIncident& entryFor(const Problem& problem, const ProblemReport& report);
    void noteResolved(const Problem& problem);
    [[nodiscard]] OpenIncident* find(const Problem& problem);
    [[nodiscard]] OpenIncident* findCommonStop(const Problem& problem);
    [[nodiscard]] OpenIncident* findInterrupted(const Problem& problem);
    [[nodiscard]] OpenIncident* reopen(const std::function<bool(const RecordedIncident&)>& matches);
    void replaceGuesses(OpenIncident& open, const Problem& stop);
    void withdrawGuesses(const ProblemReport& report);
    void enter(Problem& problem, const ProblemReport& report);
    void add(OpenIncident& open, const Problem& problem, qint64 nowMs);
    void noteKeyCount(OpenIncident& open);
    [[nodiscard]] bool isOver(OpenIncident& open, qint64 nowMs) const;
    void close(OpenIncident& open);

    std::list<OpenIncident> m_open; // m_holds points into it
    FollowedHolds m_holds;
    EndedIncidents m_ended;
    IncidentStories m_stories;
    QSet<LockPlace> m_vacant; // the keys of open incidents of leaders, until a successor holds them
    quint64 m_lastNumber = 0;
    EvidenceMoment m_now; // of the latest report
    bool m_hasInherited = false; // as of the latest report
    bool m_seesLocks = false;
    bool m_hasNews = false; // for the next update()
};

} // namespace lockscope
