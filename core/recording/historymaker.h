// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/slottable.h"
#include "recording/lockhistory.h"
#include "recording/masterlog.h"
#include "recording/positionindex.h"

#include <QSet>

namespace lockscope {

/// Pairs changes into holds. It follows the entries of a recording, or LiveHolds gives it the changes of a watch.
class HistoryMaker final : public Recording::Visitor {
public:
    explicit HistoryMaker(const HistoryQuery& query)
        : m_query(query)
    {
    }
    /// What finish() has left of the former one, or a fresh one; it outlives what follows.
    void fill(LockHistory& history);
    void onSegment(std::shared_ptr<EntryReader> reader, bool goesOn, qint64 knownUntilMs) override;
    [[nodiscard]] bool wantsDigests() const override { return m_query.key || !pairsHolds(); }
    [[nodiscard]] bool takeDigest(const SegmentDigest& digest, qint64 startMs) override;
    void onStatus(const WatchStatus& status) override;
    [[nodiscard]] bool wants(const RecordedName& name) override;
    void onName(quint32 slot, bool isSame) override;
    void onLock(quint32 slot) override;
    void onGone(quint32 slot) override;
    void onEvent(const RecordedEvent& event) override;
    void onGap(const RecordedGap& gap) override;
    void onClockSet(qint64 byMs) override;
    void onStateEnds() override;
    void onScope(const RecordedScope& scope) override;
    void onDamage() override { m_isDamaged = true; }
    /// What is known at the end; entries may follow.
    void finish(qint64 lastMs, bool isLive);

    /// Whether another that began with the next segment can say how it went on.
    [[nodiscard]] bool canBeFollowedBy(const HistoryMaker& later) const
    {
        return !m_isSettling && !m_isDamaged && !m_outage && later.m_beginning.isAll;
    }
    /// Adds what that one has found until its finish(). This one is of no use then.
    void append(const HistoryMaker& later);

    /// Returns whether it has taken a hold that has ended, which then leaves the history.
    using Taker = std::function<bool(const HeldInterval& held)>;
    /// Offers the ended holds to `taker` after each segment but the last, and drops the ended waits. The history keeps
    /// the owners only of its remaining holds and of `keptTokens`. Not for append().
    void shedTo(Taker taker, QSet<TokenPrint> keptTokens);

    /// Gets each hold at its start and at its end. `number` is small, and is used again after the end.
    using Listener = std::function<void(quint32 number, const HeldInterval& held)>;
    /// From now on, `listener` gets the holds, and nothing is added to the history. For the functions below.
    void passTo(Listener listener) { m_listener = std::move(listener); }
    /// `outageSinceMs` is 0 unless changes cannot be received at present.
    void setTime(qint64 nowMs, qint64 outageSinceMs);
    /// The caller numbers the locks, and must say this before anything else about one.
    void setType(quint32 lock, KeyType type);
    void takeEvent(quint32 lock, const RecordedEvent& event, bool wasShortened);
    void takeState(quint32 lock, const RecordedLock& now);
    void takeRemoval(quint32 lock); ///< the lock has left the table, and nothing is known of its ending
    void doubtOpen(); ///< the current holds lie across a gap

private:
    static constexpr quint32 none = ~quint32(0);

    /// What is known of a lock at present.
    struct Present {
        quint32 firstOpen = none; // of m_open; the others are linked
        quint32 waiting = none; // of LockHistory::waits
        quint32 overlap = none; // of LockHistory::overlaps
        quint32 segment = 0; // that told of it last
        qint64 staleSinceMs = 0; // since when it is unknown whether the lock is held; 0 if it is confirmed
        bool wasShared = false; // the latest holder joined another
        bool awaitsState = false; // the key has been acquired, but its holders and mode are not known yet
        bool lacksTtl = false;
        bool isString = false;
        bool isHash = false;
    };

    /// A hold that goes on. Apart from the intervals, which are many: these few are looked at all the time.
    struct Open {
        HeldInterval held;
        quint32 place = 0; // of LockHistory::intervals
        quint32 next = none; // of the same lock, or the next that is free
        qint64 fieldDeadlineMs = -1; // of a hash field that has a TTL of its own

        [[nodiscard]] bool isFieldDue(qint64 nowMs) const { return fieldDeadlineMs >= 0 && fieldDeadlineMs <= nowMs; }
    };

    /// What was so already where the first segment began.
    struct Beginning {
        std::vector<quint32> renewed; // since then, of the first of LockHistory::intervals
        size_t waits = 0; // so many of LockHistory::waits
        size_t overlaps = 0;
        qint64 atMs = 0;
        bool isAll = true; // false: there were more holders or stale locks, or the clock was set since
        qint64 clockSetBy = 0; // since the time before
        bool isAfterGap = false;
    };

    [[nodiscard]] qint64 nowMs() const { return m_reader ? m_reader->nowMs() : m_liveMs; }
    [[nodiscard]] bool pairsHolds() const { return m_query.detail != HistoryDetail::Outline; }
    void noteBeginning();
    [[nodiscard]] std::vector<quint32> joinLocks(const std::vector<RecordedName>& more);
    void joinHolds(const HistoryMaker& later, const std::vector<quint32>& lockOf);
    template <typename Stretch, typename IsSame>
    void join(std::vector<Stretch>& known, const std::vector<Stretch>& more, size_t before, quint32 Present::*present,
        qint64 atMs, const std::vector<quint32>& lockOf, const IsSame& isSame);
    [[nodiscard]] quint32 findLock(const RecordedName& name) const; ///< `none` if it is new
    [[nodiscard]] quint32 lockNamed(const RecordedName& name);
    [[nodiscard]] quint32 lockIn(quint32 slot) { return m_lockOf.at(slot); }
    void noteOwners();
    void shedHolds();
    void shedOwners(const QSet<TokenPrint>& keptTokens);
    void shedWaits();
    [[nodiscard]] quint32 openOf(quint32 lock, TokenPrint token) const;
    quint32 open(quint32 lock, TokenPrint token, bool isFromKnown, LockMode mode = LockMode::Exclusive);
    void close(quint32 lock, quint32 open, HoldEnd end, bool certain, LossCause loss = LossCause::None);
    void endField(quint32 lock, HoldEnd end, const RecordedEvent& event);
    void endHolds(quint32 lock, HoldEnd end, const RecordedEvent& event, bool wasShortened);
    void closeAll(quint32 lock, HoldEnd end, bool certain, LossCause loss = LossCause::None);
    void noteOutage(const WatchStatus& status);
    void noteAcquisition(quint32 lock, const RecordedEvent& event);
    void noteLength(quint32 lock, const RecordedEvent& event);
    void noteHolders(quint32 lock, const RecordedLock& now);
    void endOverlap(quint32 lock);
    void noteWaiters(quint32 lock, qint32 waiters);
    void settle();
    void lose(quint32 lock);
    template <typename Function> void eachOpen(const Function& function);

    LockHistory* m_history = nullptr;
    const HistoryQuery& m_query;
    std::shared_ptr<EntryReader> m_reader; // null for a watch
    Listener m_listener; // only for a watch
    Taker m_taker;
    QSet<TokenPrint> m_keptTokens; // with m_taker
    qint64 m_liveMs = 0;
    SlotTable<quint32> m_lockOf; // by slot; counts where that was named in this segment
    PositionIndex m_locks; // of LockHistory::locks
    std::vector<Present> m_present; // by lock
    std::vector<Open> m_open;
    quint32 m_firstFree = none; // of m_open
    size_t m_told = 0; // of so many intervals it is noted what is known of their holders
    quint32 m_segment = 0;
    bool m_inState = false; // at a segment's start
    bool m_followsBreak = false; // the segment does not continue the previous one
    bool m_isComplete = false; // according to the last status
    bool m_isSettling = false; // after a time without a recording, until a pass has seen all locks again
    qint64 m_knownUntilMs = 0; // settling: before that time
    Beginning m_beginning;
    MasterLog m_masters;
    std::optional<RecordedGap> m_outage; // in progress
    bool m_outageHasEntry = false; // the recording gets a gap entry when it ends
    bool m_isDamaged = false; // the rest of the last segment was
    bool m_followsDamage = false;
    bool m_sourceContinues = false;
    size_t m_openGaps = 0; // that finish() has added to LockHistory::gaps
};

} // namespace lockscope
