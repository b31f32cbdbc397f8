// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/lockhistory.h"
#include "recording/tokennumbers.h"

#include <limits>
#include <memory>
#include <optional>
#include <vector>

namespace lockscope {

enum class LaneGrouping : quint8 { Lock, Holder };

/// What a lane shows in one column of pixels; several together.
enum LaneMark : quint8 {
    HeldForAPart = 1,
    HeldThroughout = 2,
    PossiblyHeld = 4, ///< across a time of which nothing is known
    EndedByForce = 8,
    WaitedFor = 16,
    HeldBySeveral = 32, ///< although it is for one
};

/// Locks or holders as lanes over time. Tells for each column of pixels all that happened within it, so that a
/// millisecond is seen in a week; a million holds take some milliseconds. A value that does not change; any thread.
class TimelineLanes {
public:
    TimelineLanes() = default;
    /// `matching`: for each of the history's intervals, whether it is wanted; empty: all are. The lane of a lock with
    /// such a hold also shows the lock's other holders.
    TimelineLanes(std::shared_ptr<const LockHistory> history, LaneGrouping grouping, std::vector<bool> matching = {});

    [[nodiscard]] LaneGrouping grouping() const { return m_grouping; }
    [[nodiscard]] const LockHistory& history() const { return *m_history; }
    [[nodiscard]] bool isEmpty() const { return m_subjects.empty(); }
    [[nodiscard]] size_t count() const { return m_subjects.size(); }
    /// Index of its lock in the history, or its holder's TokenPrint. Those that several held at once come first, then
    /// those that were waited for longest, then those that were held longest.
    [[nodiscard]] quint32 subject(size_t lane) const;
    [[nodiscard]] std::optional<size_t> laneOfLock(quint32 lock) const; ///< none where holders have the lanes

    struct Stretch {
        qint64 fromMs = 0;
        qint64 untilMs = 1; ///< later than fromMs
    };
    /// LaneMarks of `lanes` lanes from `firstLane` on, `columns` each.
    [[nodiscard]] std::vector<quint8> marks(const Stretch& time, int columns, size_t firstLane, size_t lanes) const;
    /// The hold in a lane that lies at this time, or within `reachMs` of it; an index into the history's intervals.
    [[nodiscard]] std::optional<size_t> holdAt(size_t lane, qint64 ms, qint64 reachMs) const;
    struct LaneHold {
        size_t lane = 0;
        size_t interval = 0; ///< index into the history's intervals
    };
    /// The holds of at least `shortestMs` that touch `time` in `lanes` lanes from `firstLane` on.
    [[nodiscard]] std::vector<LaneHold> longHolds(
        const Stretch& time, qint64 shortestMs, size_t firstLane, size_t lanes) const;

private:
    /// Bounds of consecutive intervals, so that longHolds() skips most of a long history.
    struct HoldBlock {
        qint64 fromMs = std::numeric_limits<qint64>::max();
        qint64 untilMs = 0;
        qint64 longestMs = 0;
    };
    /// Packed: all are looked at for each picture.
    struct Span {
        qint64 fromMs = 0;
        quint32 lengthMs = 0;
        quint32 lane : 24 = 0;
        quint32 marks : 8 = 0;
    };
    struct Layer {
        std::vector<Span> spans; // by their beginning
        std::vector<qint64> latestEnds; // of each block of spans
    };
    [[nodiscard]] bool matches(size_t interval) const { return m_matching.empty() || m_matching[interval]; }
    void addHolds();
    void sortLanes();
    void merge();
    static void finish(Layer& layer);
    void add(quint32 lane, qint64 fromMs, qint64 untilMs, quint8 marks);

    std::shared_ptr<const LockHistory> m_history = std::make_shared<LockHistory>();
    LaneGrouping m_grouping = LaneGrouping::Lock;
    TokenNumbers m_holders; // where they have the lanes
    std::vector<quint32> m_subjects; // by lane: a lock's index, or a holder's number
    std::vector<quint32> m_lanes; // the other way round
    std::vector<bool> m_matching;
    std::vector<quint32> m_holdLanes; // by interval
    std::vector<HoldBlock> m_holdBlocks;
    Layer m_all;
    Layer m_merged; // short spans that are close together are one: the same picture from afar. Empty: not worth it
    qint64 m_mergedMs = 0; // how close, and how much time a column has at least
};

} // namespace lockscope
