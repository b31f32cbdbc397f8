// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/batchholders.h"
#include "operations/release/releaseplanner.h"

#include <QSet>

namespace lockscope {

/// A lock that the operator named. Without a token, its holder is whoever the first read finds.
struct NamedHold {
    QByteArray key;
    std::optional<QByteArray> token {};
    std::optional<SteadyTime> deadline {}; ///< that the hold must have, or noDeadline; requires `token`

    friend bool operator==(const NamedHold&, const NamedHold&) = default;
};

/// The decision behind every act on somebody else's lock, in window, dry run and command line alike: which locks may
/// be sent to the server, with which tokens, and why the others may not. A value without I/O.
class ReleaseReview {
public:
    /// The first `maximum` of them. `severalDatabases`: more than one is watched.
    explicit ReleaseReview(const QList<LockRecord>& locks, qsizetype maximum = 10, bool severalDatabases = false);
    /// Keys that nothing is known of yet. Without a token, the holder is whoever the first read finds.
    [[nodiscard]] static ReleaseReview ofKeys(const QList<NamedHold>& holds);

    // Set by ReleaseSelection.
    void skip(qsizetype index, const QString& reason) { m_candidates[index].skipReason = reason; }
    void bind(qsizetype index, std::shared_ptr<const HoldCondition> condition)
    {
        m_candidates[index].condition = std::move(condition);
    }
    /// A release also covers the other keys of a multi-key lock, or is refused if it has more than `limit` keys.
    void includeOtherKeys(qsizetype limit) { m_planner.includeOtherKeys(limit); }

    /// False if nobody sees a preview before the action, so that no time passes in which a holder could begin another
    /// hold. Call it before the first read.
    void setPreviewed(bool isPreviewed) { m_planner.setPreviewed(isPreviewed); }
    void setUnattended(bool isUnattended) { m_planner.setUnattended(isUnattended); } ///< see ReleasePlanner
    void chooseFamily(FamilyId family) { m_planner.chooseFamily(family); } ///< see ReleasePlanner
    /// For a front end that previews members: if the review has one lock, and its first read finds a small collection
    /// that no library accounts for, that is released by its members (ReleaseCandidate::members). Call it before the
    /// first read. `givenTokens` is the number of members that the operator has named, and that choose() will get.
    void offerMembers(qsizetype givenTokens = 0) { m_givenMembers = givenTokens; }
    /// Uses the client tracking that was started before the scan. Call it before the first read.
    void useTracking(TrackingTicket ticket) { m_tracking = std::move(ticket); }

    /// Groups the locks by holder. From then on, risky locks are unchecked until the operator checks them.
    void groupByHolder() { m_holders = BatchHolders(m_candidates); }
    [[nodiscard]] const BatchHolders& holders() const { return m_holders; } ///< empty before groupByHolder()
    [[nodiscard]] Liveness holderStateAt(qsizetype index) const
    {
        return m_holders.isEmpty() ? verdictOfCandidate(at(index)).liveness : m_holders.stateAt(index);
    }

    /// Whether a listing says too little about the selected hold, so that the lock must be read before the action.
    [[nodiscard]] bool needsRead(qsizetype index) const;
    /// Whether the next read of the lock has to start watching its key.
    [[nodiscard]] bool lacksWatch(qsizetype index) const;
    /// The request for the next read of the lock.
    [[nodiscard]] InspectRequest nextRequest(qsizetype index);
    /// Whether further reads can show that the selected hold has ended or was written, although the token is the same.
    [[nodiscard]] bool needsFollowing(qsizetype index) const;
    /// What happened to a hold that was written since its preview, and now needs a further confirmation.
    [[nodiscard]] std::optional<Error> unconfirmedWriteAt(qsizetype index) const
    {
        return m_planner.unconfirmedWrite(at(index));
    }
    /// The locks for which that has a value.
    [[nodiscard]] QList<qsizetype> unconfirmedWrites() const;
    /// Gives or declines the further confirmation for these locks. It lasts through all later writes, until a hold is
    /// seen to end. A declined hold is skipped.
    void answerWrites(const QList<qsizetype>& indexes, bool isConfirmed);
    /// Call it when a further question shows the writes of these locks, and act only if the answer is yes. A write
    /// after this call needs another confirmation, unless keepsBeingWritten() was true. The second call covers later
    /// writes to the whole selection.
    void acknowledgeWrites(const QList<qsizetype>& indexes);
    /// Whether a lock of unconfirmedWrites() would be written during every question, as by a watchdog: two reads have
    /// found writes, an earlier question has shown a write, or writes can no longer be detected.
    [[nodiscard]] bool keepsBeingWritten(qsizetype index) const;
    /// Takes back every further confirmation.
    void withdrawWriteConfirmations();
    /// This review as if all further confirmations were given, for the preview and the first confirmation.
    [[nodiscard]] ReleaseReview withWritesConfirmed() const;
    /// What the operator must be told about a lock that would be sent. Needs no confirmation of its own.
    [[nodiscard]] QStringList warningsAt(qsizetype index) const;

    [[nodiscard]] qsizetype count() const { return m_candidates.size(); }
    [[nodiscard]] const ReleaseCandidate& at(qsizetype index) const { return m_candidates.at(index); }
    [[nodiscard]] bool allLooked() const;
    [[nodiscard]] bool finished() const; ///< every target that was sent has its outcome

    void setPending(qsizetype index);
    void setLook(qsizetype index, const Result<LockInspection>& inspection);
    /// A watch has seen the selected hold end. From the next look on, the same token means another hold.
    void noteEnded(qsizetype index);
    void setImpact(qsizetype index, const Result<ReleaseImpact>& impact);
    /// Takes a later record of the same hold, which also replaces ReleaseImpact::known.
    void setKnown(qsizetype index, const SharedLock& hold)
    {
        if (std::optional<ReleaseImpact>& impact = m_candidates[index].impact)
            impact->known = hold;
        m_candidates[index].latest = hold;
        m_holders.update(m_candidates, index);
    }
    /// Uses the impact of one lock to predict the server's refusals for other locks of the family.
    void setServerFacts(FamilyId family, ReleaseImpact impact) { m_planner.setServerFacts(family, std::move(impact)); }
    /// The indexes in `counters` are those of this review.
    void setCounters(ResourceCounters counters) { m_counters = std::move(counters); }
    [[nodiscard]] const std::optional<ResourceCounters>& counters() const { return m_counters; } ///< once searched
    void setExcluded(qsizetype index, bool excluded);
    /// What somebody has said of this key counts more than what it looks like.
    void setMark(qsizetype index, KeyMark mark) { m_candidates[index].mark = mark; }
    /// Restricts the action to these holders. With an empty list the lock is refused. The members of a marked set can
    /// be chosen only after the set has been read, so that no pattern or filter selects them.
    void choose(qsizetype index, const QByteArrayList& tokens);
    /// The holders that the action affects; empty if none is selected, or if no token is compared.
    [[nodiscard]] QByteArrayList holdersAt(qsizetype index) const { return m_planner.meantTokens(at(index)); }
    /// How many holders of the lock are not affected.
    [[nodiscard]] qsizetype keptHoldersAt(qsizetype index) const;
    /// The operator means this holder, whatever the look showed first; judges that look anew.
    void expect(qsizetype index, const QByteArray& token);
    void setAct(const ReleaseAct& act);
    [[nodiscard]] const ReleaseAct& act() const { return m_planner.act(); }
    /// What can be handed back.
    void setTakenOver(const TakenOverLocks& taken) { m_planner.setTakenOver(taken); }
    /// A connection is to be closed, and none is chosen.
    [[nodiscard]] bool lacksConnection() const { return m_planner.lacksConnection(); }
    /// Why this act can be done to none of the locks, for people; empty: it can be done to some.
    [[nodiscard]] QString obstacle(LockAct act) const { return m_planner.obstacle(m_candidates, act); }
    void setNext(const QList<NextHolder>& next); ///< in the order of releasedIndexes()
    [[nodiscard]] QList<qsizetype> releasedIndexes() const;
    [[nodiscard]] QList<ForceReleaseResult> results() const; ///< one for each target that was sent
    /// The operator takes the new holder for the target; only where it changed. It is a new case: what was known of the
    /// holder before is gone.
    void adopt(qsizetype index);
    void setAim(ReleaseAim aim) { m_planner.setAim(aim); }
    [[nodiscard]] ReleaseAim aim() const { return m_planner.aim(); }
    void setAnyToken(bool anyToken) { setAim(anyToken ? ReleaseAim::Whoever : ReleaseAim::Shown); }
    [[nodiscard]] bool anyToken() const { return aim() == ReleaseAim::Whoever; }

    [[nodiscard]] ReleaseForecast forecast(qsizetype index) const { return m_planner.forecast(at(index)); }
    /// Of the locks that would be sent: why this caution applies, for people, a sentence a kind of reason; none: it
    /// applies to none.
    [[nodiscard]] QStringList cautions(ReleaseCaution caution) const;
    /// The same for one lock.
    [[nodiscard]] QString cautionAt(qsizetype index, ReleaseCaution caution) const
    {
        return m_planner.cautionFor(at(index), caution);
    }
    /// Whether the release of this lock needs a typed confirmation in any environment; see ReleasePlanner::losesData().
    [[nodiscard]] bool losesDataAt(qsizetype index) const { return m_planner.losesData(at(index)); }
    void accept(ReleaseCaution caution, bool accepted) { m_accepted[size_t(caution)] = accepted; }
    [[nodiscard]] bool isAccepted(ReleaseCaution caution) const { return m_accepted[size_t(caution)]; }
    /// A caution applies, and nobody has said yes to it.
    [[nodiscard]] bool lacksYes() const;

    /// What would be sent: never a target whose look is pending, failed or found it gone.
    [[nodiscard]] QList<ForceReleaseTarget> targets() const;
    /// Of one lock, whether it would be sent or not; at least one.
    [[nodiscard]] QList<ForceReleaseTarget> targetsAt(qsizetype index) const { return m_planner.targetsOf(at(index)); }
    /// How many locks that are; of a lock with several holders there can be more targets.
    [[nodiscard]] qsizetype targetCount() const;
    /// What will come of each target if nothing changes. A lock that is not sent has one entry.
    [[nodiscard]] QList<ForceReleaseResult> expectedOutcomes() const;
    [[nodiscard]] QList<ForceReleaseResult> expectedOutcomesAt(qsizetype index) const
    {
        return m_planner.expectedOutcomes(at(index));
    }
    /// What came of each target, and why those were left alone that were not sent.
    [[nodiscard]] QList<ForceReleaseResult> outcomes() const;
    /// In the order of targets(), which must not have changed since; may be the first of them only.
    void setResults(const QList<ForceReleaseResult>& results);
    /// Of the same locks: what a second act came to.
    void replaceResults(const QList<ForceReleaseResult>& results);
    /// What would put back the holders whose locks this act has taken over.
    [[nodiscard]] QList<ForceReleaseTarget> handBackTargets() const;
    /// What a later look found of an act whose answer was lost.
    void setAfterwards(qsizetype index, const LockInspection& seen);
    /// Forgets what came of the act and all that was read before it; who is meant stays.
    void beginAnew();
    /// The whole request failed before anything was done.
    void setFailure(const Error& error);
    /// Whether it may be sent: all looked at, something to release, a yes to each caution, and a reason that says
    /// something.
    [[nodiscard]] bool isReady(const QString& reason) const;

private:
    static void showFirst(ReleaseCandidate& candidate);
    [[nodiscard]] bool beginsWithMembers(const ReleaseCandidate& candidate) const;
    void previewMembers(ReleaseCandidate& candidate) const;
    void judgeLook(ReleaseCandidate& candidate, const LockInspection& before) const;
    void focusImpact(ReleaseCandidate& candidate);
    void updateGuards(ReleaseCandidate& candidate) const;
    [[nodiscard]] std::optional<WatchUse> neededWatch(const ReleaseCandidate& candidate) const;

    QList<ReleaseCandidate> m_candidates;
    ReleasePlanner m_planner;
    TrackingTicket m_tracking; // null until a lock needs it
    std::optional<qsizetype> m_givenMembers; // no value: members are not offered
    BatchHolders m_holders;
    QSet<qsizetype> m_rewritten; // locks with an unconfirmed write that a later read has found written again
    QSet<QByteArray> m_acknowledgedWriters;
    std::optional<ResourceCounters> m_counters;
    std::array<bool, releaseCautions.size()> m_accepted {};
};

} // namespace lockscope
