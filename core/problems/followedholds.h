// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "assessment/tracedevidence.h"
#include "locks/changes/lockdelta.h"
#include "problems/openincident.h"

#include <QSet>

namespace lockscope {

/// When the first hold of a deadlock ended; empty for other incidents, and until then. Wall clock; pure function.
[[nodiscard]] std::optional<qint64> cycleBrokenMs(const RecordedIncident& incident);

/// Follows the holds of open incidents until they end. A key belongs to at most one incident. The caller owns the
/// incidents, and keeps each at its address until forget(). `now` is the moment of the latest report. Nothing can fail.
/// No I/O; one thread.
class FollowedHolds {
public:
    /// Adds the holds of a current problem to its incident, and takes them from any other incident. `keepsCycle`: the
    /// holds of a deadlock stay those of its cycle.
    void addHolds(OpenIncident& open, const Problem& problem, bool keepsCycle, const EvidenceMoment& now);
    /// Follows the only hold of a reopened incident again. No other incident may have its key.
    void resumeOnlyHold(OpenIncident& open);
    /// Follows the stored holds from index `first` on, except those of keys that a reported entry follows. They are
    /// unconfirmed until a delta or a problem shows them.
    void inherit(OpenIncident& open, qsizetype first);
    /// Call it after the last inherit() for a set of stored incidents.
    void awaitConfirmation();
    /// Call it before `open` is erased.
    void forget(const OpenIncident& open);

    /// Every delta of one watch, in order.
    void take(const LockDelta& delta, const EvidenceMoment& now);
    /// Ends an inherited hold at once if the scan lacks its key, and otherwise if nothing confirms it in time. Call it
    /// for each report that has all locks.
    void endUnconfirmed(const EvidenceMoment& now);
    /// Whether a hold has ended since the previous call.
    [[nodiscard]] bool takeHasEnded() { return std::exchange(m_hasEnded, false); }

    /// The incident that has a hold of this key; null if none has.
    [[nodiscard]] OpenIncident* incidentAt(const LockPlace& place) const { return m_byKey.value(place); }
    /// The incident that a problem about current holds continues; null if there is none.
    [[nodiscard]] OpenIncident* incidentOf(const Problem& problem, const EvidenceMoment& now) const;
    [[nodiscard]] bool isUnconfirmed(const LockPlace& place) const { return m_unconfirmed.contains(place); }

private:
    void addHold(OpenIncident& open, const LockRecord& lock, bool replacesGuesses, const EvidenceMoment& now);
    void endHold(OpenIncident& open, const QByteArray& key, HoldEnd ending, qint64 atMs);
    void confirmResumedHolds(const LockDelta& delta, const EvidenceMoment& now);

    QHash<LockPlace, OpenIncident*> m_byKey;
    QSet<LockPlace> m_unconfirmed; // resumed holds that have not been seen since the interruption
    QSet<LockPlace> m_doubted; // of these, those whose keys may still be held
    qint64 m_scannedMs = 0; // of the first report with all locks after awaitConfirmation()
    bool m_hasTakenDelta = false;
    bool m_hasEnded = false;
};

} // namespace lockscope
