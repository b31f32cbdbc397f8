// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "recording/recordertroubles.h"
#include "recording/recordingentries.h"
#include "recording/segmentfile.h"

#include <QHash>

#include <functional>
#include <optional>

namespace lockscope {

/// What a record of the past can't hold.
struct PastDetails {
    RecordedHolder holder;
    QByteArray family; ///< its name, also where this version does not know it
};

/// The locks as they were at one moment.
struct PastLocks {
    /// Records of the past (recordedlock.h). Complete only where nothing is missing.
    LockSnapshot snapshot;
    /// Why nothing, or not all, is known of that moment.
    std::optional<RecordedGap> gap;
    QList<RecordedFilter> filters; ///< locks that did not pass them were not recorded
    QHash<quint32, PastDetails> details; ///< by slot, of those that have some
};

struct RecordedSpan {
    qint64 firstMs = 0; ///< wall clock; 0: nothing was recorded
    qint64 lastMs = 0;
    bool isLive = false; ///< it is being written at this moment
    bool wasInterrupted = false; ///< its writer has stopped without closing it
};

/// Reads a recording, also while somebody writes it. Blocks; one thread at a time. What is damaged costs the rest of
/// its segment.
class Recording {
public:
    /// Errors: as SegmentReader::open.
    [[nodiscard]] static Result<Recording> open(const QString& file);

    [[nodiscard]] RecordedSpan span(const Clock& clock = SystemClock::instance());
    [[nodiscard]] PastLocks at(qint64 atMs, const Clock& clock = SystemClock::instance());
    [[nodiscard]] QString path() const { return m_file->path(); }
    /// Passes the statuses of the last segment to `wantsMore`, until that returns false. Reads no locks.
    void visitLastStatuses(const std::function<bool(const WatchStatus&)>& wantsMore);
    [[nodiscard]] RecorderTroubles troubles() const { return troublesOfRecording(m_file->path()); }

    /// The time around `atMs` that no segment covers, if there is one.
    [[nodiscard]] std::optional<RecordedGap> unrecordedAt(qint64 atMs, const Clock& clock = SystemClock::instance());

    /// Reads on from segment to segment. Each has a reader of its own, which knows what slots mean in it.
    class Visitor : public EntryReceiver {
    public:
        /// `goesOn`: nothing was missed since the last segment; else nothing is
        /// known of the time since `knownUntilMs` (0: of any time before).
        virtual void onSegment(std::shared_ptr<EntryReader> reader, bool goesOn, qint64 knownUntilMs) = 0;
        /// False stops.
        [[nodiscard]] virtual bool wantsMore() const { return true; }
        /// Whether takeDigest() can ever return true. Looking for a digest costs about a twentieth of a read.
        [[nodiscard]] virtual bool wantsDigests() const { return false; }
        /// Follows onSegment() if the segment has a digest and ends within the range. If it returns true, the visitor
        /// gets only the segment's initial state and the entries that concern no lock.
        [[nodiscard]] virtual bool takeDigest(const SegmentDigest& /*digest*/, qint64 /*startMs*/) { return false; }
    };
    /// From the segment on that was being written at `sinceMs`, until the first entry that is later than `untilMs`.
    struct Range {
        qint64 sinceMs = 0;
        qint64 untilMs = std::numeric_limits<qint64>::max();
        quint64 firstSegment = 0; ///< nothing of those with a smaller sequence
        quint64 endSegment = std::numeric_limits<quint64>::max(); ///< nor of this one and those that follow
    };

    /// Where a visit came to the end of what was written, to go on there later. Its visitor goes on, too.
    struct Place {
        quint64 firstSegment = 0; ///< by its sequence; 0: it has not begun
        qint64 firstStartMs = 0; ///< of that segment; a truncated file starts its sequence again
        quint64 lastSegment = 0;
        qint64 knownUntilMs = 0; ///< until when something is known
        bool wasGood = true; ///< false: what follows does not go on where this ended
        std::optional<SegmentPlace> open; ///< in the last segment, which may grow
        std::shared_ptr<EntryReader> reader; ///< of that
    };
    void visit(const Range& range, Place& place, Visitor& visitor);
    /// After visit(): whether recording went on where the visit ended, so that open holds were still held.
    [[nodiscard]] bool continuesAfter(const Range& range, const Place& place);
    /// So many bytes of the file, without a segment that is being written.
    [[nodiscard]] qint64 bytesOf(const Range& range);
    /// The segment at which a second thread may begin, so that each has about half of it; 0: it is one piece.
    [[nodiscard]] quint64 middleOf(const Range& range);
    /// The sequence at which the last `count` segments of the range begin; 0 if the range has no more than that.
    [[nodiscard]] quint64 startOfLast(size_t count, const Range& range);
    /// For another thread.
    [[nodiscard]] Result<Recording> openAgain() const { return open(m_file->path()); }

    /// What was written since the last time; at first, all there is. Answers until when something is known.
    qint64 visitNew(Place& place, Visitor& visitor);
    /// Whether visitNew() can go on: the file is the same, and what was read is still in it.
    [[nodiscard]] bool canGoOn(const Place& place);

    /// `isWanted` is asked some thousand times a second while it reads: false ends the reading, and what was read is
    /// not all.
    void readWhile(std::function<bool()> isWanted) { m_isWanted = std::move(isWanted); }
    [[nodiscard]] bool wasEnded() const { return m_wasEnded; } ///< by that
    [[nodiscard]] bool isWanted(); ///< asks it

private:
    explicit Recording(std::unique_ptr<SegmentReader> file)
        : m_file(std::move(file))
    {
    }
    [[nodiscard]] qint64 endOf(const Segment& segment, bool isLast);
    [[nodiscard]] qint64 coveredUntil(const Segment& segment, const std::vector<Segment>& all);
    void visitSegment(const Segment& segment, qint64 endMs, qint64 untilMs, Place& place, Visitor& visitor);
    [[nodiscard]] std::optional<SegmentDigest> digestTakenBy(Visitor& visitor, const Segment& segment, qint64 untilMs);
    [[nodiscard]] SegmentReader::End readEntries(
        const Segment& segment, qint64 untilMs, Place& place, const Visitor& visitor);
    [[nodiscard]] SegmentReader::End readOutline(
        const Segment& segment, const SegmentDigest& digest, EntryReader& reader);
    [[nodiscard]] std::vector<Segment> segmentsIn(const Range& range);

    std::function<bool()> m_isWanted;
    bool m_wasEnded = false;
    std::unique_ptr<SegmentReader> m_file;
};

} // namespace lockscope
