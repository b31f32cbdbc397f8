// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"
#include "assessment/holdidentity.h"
#include "assessment/ledger/commonstops.h"
#include "assessment/ledger/processlabels.h"
#include "assessment/ledger/watchedendings.h"
#include "assessment/lockaccount.h"
#include "assessment/results/owneractivity.h"
#include "assessment/tracedevidence.h"
#include "locks/changes/lockdelta.h"
#include "locks/evidence/tracerequest.h"

#include <QSet>

#include <functional>

namespace lockscope {

struct ProblemReport;

/// The evidence about one key, as the ledger keeps and stores it. A value without tokens.
struct LedgerEntry {
    /// traceTokenId() of the holders that `hold` is about. Empty if that hold has ended; `hold` then only serves to
    /// name a past holder.
    QList<quint64> tokenIds;
    TokenScope scope = TokenScope::Shared; ///< of those tokens, if a watch has seen them
    QList<ServerIdentity> servers; ///< some of the masters on which the evidence was collected; empty if unknown
    HoldEvidence hold;
    QList<QByteArray> refused; ///< the addresses of the connections that were refused during this hold; at most 32
    QList<TraceFinding> mistakes; ///< findings that outlast a hold, such as a lease that is too short
    SteadyTime mistakesSeenAt = unknownTime;
    SteadyTime changedAt = unknownTime; ///< the more recent entry wins when two processes have one for the same key
    QList<TracedClient> processes {}; ///< of ProcessLabels; only in one entry, whose database is -1
    QList<TracedClient> earlierHolders {}; ///< one for each of a few hosts whose holds of this key have ended
};
using LedgerEntries = QHash<LockPlace, LedgerEntry>;

/// Accumulates evidence while a hold lasts, and attaches it to the records of a watch. compareHolds() decides which
/// hold the evidence belongs to. If it cannot tell, the evidence is dropped or marked as presumed. No I/O; one thread.
class EvidenceLedger {
public:
    static constexpr qsizetype mostEntries = 12'000;
    /// The watch's current record of a key, or null.
    using Finder = std::function<SharedLock(const LockPlace&)>;

    explicit EvidenceLedger(const Clock& clock = SystemClock::instance());

    /// Names the masters, for a record that is read without a watch. Deltas and reports name them too.
    void setServers(const QList<ServerIdentity>& servers);
    /// Adds a live or final report.
    void add(TraceReport report);
    /// Names the hosts of the clients that are known so far, and notes the holders whose pods are gone.
    void applyNames(const HostNames& names);
    /// Corrects the findings of a report that was just added, where earlier evidence knows more about a holder.
    void correct(TraceReport& report) const;
    /// Adds entries that an earlier or another process has stored, where they are more recent.
    void merge(const LedgerEntries& stored);
    /// Ends the hold of this key, because an operator has released it.
    void forget(const LockPlace& place);
    /// Drops the findings about short leases that the problem log has confirmed as fixed.
    void dropFixedMistakes(const ProblemReport& report);

    /// Call this for every delta, as soon as it is taken from the watch. It ends the holds that the delta ends,
    /// attaches evidence to the changed records, and adds the records whose evidence has changed.
    void apply(LockDelta& delta, const Finder& find);
    /// Attaches evidence to a snapshot. `find` is as for apply().
    void apply(LockSnapshot& snapshot, const Finder& find);
    /// Attaches evidence to a record that was read by itself.
    [[nodiscard]] SharedLock annotated(const SharedLock& lock) const;
    /// Marks the locks whose verdict has changed just because time has passed. Call it about once a second while
    /// needsReview() is true. Returns false if it has stopped after `most` locks; the next call then continues.
    bool review(const Finder& find, qsizetype most = mostEntries);

    /// Whether apply() would add a record to an empty delta.
    [[nodiscard]] bool hasNews() const { return !m_news.isEmpty(); }
    [[nodiscard]] bool needsReview() const { return !m_listed.isEmpty() || m_stops.isUndecided(); }
    /// The entries that are worth storing.
    [[nodiscard]] LedgerEntries entries() const;
    /// Grows whenever entries() changes.
    [[nodiscard]] quint64 changes() const { return m_changes; }

private:
    struct Tracked : LedgerEntry {
        LockId id {}; ///< of the record that the hold was last attached to; invalid if there was none
        qint64 traceStartedMs = 0; ///< identifies the latest trace that saw the hold
        SteadyTime firstTracedDeadline = noDeadline; ///< in the first report of that trace, counted from its start
        std::shared_ptr<const HoldEvidence> beforeTrace {}; ///< what was known before that trace; may be null
        std::shared_ptr<const HoldEvidence> ofTrace {}; ///< what that trace saw by itself, if `hold` is presumed
        std::pair<int, qint32> published { -1, -1 }; ///< the problem and the waiters that consumers last received
        bool wasComparedByWatch = false; ///< this process has set HoldEvidence::exceededUsualHold
        SteadyTime listedAt = unknownTime; ///< the client list that `hold` was last compared with
    };

    void addHold(const TracedLock& lock, const TraceReport& report, const EvidenceMoment& end);
    void addMistakes(const TraceReport& report, SteadyTime end);
    void addEarlierHosts(const TracedLock& lock);
    void noteSilence(Tracked& entry, const LockRecord& record);
    /// `lock` carries the evidence of `entry`. Returns whether that has changed.
    bool noteConnections(Tracked& entry, const LockRecord& lock);
    void decideCommonStops();
    void noteEndings(const LockDelta& delta);
    void observe(const LockRecord& record);
    void checkStoredDeadlocks(const Finder& find);
    [[nodiscard]] SharedLock judged(const SharedLock& lock) const;
    [[nodiscard]] SharedLock publish(const SharedLock& lock);
    void takeStatus(WatchStatus& status);
    [[nodiscard]] bool isNotable(const LockRecord& record) const;
    [[nodiscard]] static HoldIdentity identityOf(const LockPlace& place, const Tracked& entry);
    /// The part of the entry's evidence that applies to the observed hold; empty if none does.
    [[nodiscard]] std::optional<HoldEvidence> evidenceFor(const Tracked& entry, const HoldIdentity& observed) const;
    /// `lock` with the evidence of its own hold, if there is any, and with what the entry knows about the key.
    [[nodiscard]] SharedLock withEvidence(const SharedLock& lock, const Tracked& entry,
        const std::optional<HoldEvidence>& own, const HoldIdentity& observed) const;
    /// What remains of `presumed` without the earlier observation.
    [[nodiscard]] std::optional<HoldEvidence> presentEvidence(
        const Tracked& entry, const HoldEvidence& presumed, const HoldIdentity& observed) const;
    void stampServers(Tracked& entry) const;
    [[nodiscard]] Tracked* entryFor(const LockPlace& place);
    /// Without `endedAt`, the hold has ended at some time since it was last observed.
    void endHold(const LockPlace& place, SteadyTime endedAt = unknownTime);
    void breakDeadlock(const LockPlace& place, SteadyTime brokenAt);
    void touch(const LockPlace& place, Tracked& entry);

    struct LatestTrace {
        qint64 startedMs = 0; ///< as in its first report
        qint64 durationMs = 0;
        bool isRunning = false;
    };

    const Clock& m_clock;
    LatestTrace m_trace;
    QList<ServerIdentity> m_servers;
    QList<std::shared_ptr<const ConnectionHistory>> m_connections; ///< by node; each may be null
    LockAccount m_account;
    OwnerActivity m_owners;
    CommonStops m_stops;
    WatchedEndings m_endings;
    ProcessLabels m_labels;
    SteadyTime m_labelsChangedAt = unknownTime;
    QHash<LockPlace, Tracked> m_entries;
    QHash<LockId, LockPlace> m_listed; ///< the records that carry evidence about their hold
    QList<LockId> m_unreviewed; ///< the rest of a review that has begun
    QSet<LockPlace> m_news; ///< keys whose records must be published again
    QList<LockPlace> m_storedDeadlocks; ///< not yet checked against a complete scan
    SteadyTime m_nextPruning {};
    SteadyTime m_fullUntil = unknownTime; ///< until then, results say that evidence is missing
    quint64 m_changes = 0;
};

} // namespace lockscope
