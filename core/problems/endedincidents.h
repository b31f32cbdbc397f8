// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "locks/changes/lockdelta.h"
#include "problems/lostlocks.h"
#include "problems/recordedincident.h"

#include <functional>

namespace lockscope {

/// The incidents of one log that are over, in the order in which they were added. These include the locks that the
/// server has dropped. Times are wall clock, in milliseconds. Nothing can fail. No I/O; one thread.
class EndedIncidents {
public:
    /// Replaces all incidents.
    void reset(QList<RecordedIncident> stored) { m_ended = std::move(stored); }
    /// Adds an incident that has just been closed, and drops the story of an old one. An incident whose holds have
    /// all passed to another one is not kept.
    void add(const RecordedIncident& incident);
    /// Adds the lost locks of each delta of one watch, in order. Returns whether they should be saved at once.
    [[nodiscard]] bool takeLosses(const LockDelta& delta);
    /// Removes the first incident that matches, so that the caller can reopen it. Empty if none matches.
    [[nodiscard]] std::optional<RecordedIncident> takeFirst(
        const std::function<bool(const RecordedIncident&)>& matches);
    /// Forgets the incidents that ended before `ms`, and the oldest ones beyond `most`. Returns whether it did.
    bool prune(qint64 ms, qsizetype most);
    /// As LostLocks::forgetBefore(). The incidents remain.
    void forgetLossesBefore(qint64 ms) { m_losses.forgetBefore(ms); }

    [[nodiscard]] const QList<RecordedIncident>& all() const { return m_ended; }
    /// Grows with each lost lock.
    [[nodiscard]] quint64 lossesTaken() const { return m_lossesTaken; }
    /// What takeLosses() has added, without stored incidents.
    [[nodiscard]] const LostLocks& losses() const { return m_losses; }

private:
    [[nodiscard]] bool addLoss(const LockEvent& event, const WatchStatus& status);

    QList<RecordedIncident> m_ended;
    LostLocks m_losses;
    quint64 m_lossesTaken = 0;
};

} // namespace lockscope
