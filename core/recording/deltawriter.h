// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "recording/recordingentries.h"
#include "recording/segmentfile.h"

namespace lockscope {

/// The start of the earliest gap that the delta reports, open or closed; 0 if there is none.
[[nodiscard]] qint64 gapStartOf(const LockDelta& delta);

/// Writes what a watch tells into segments, each of which begins with all that lives. Goes on knowing it while there is
/// no file to write to, and tells that time as a gap. One thread.
class DeltaWriter {
public:
    /// `tokens` outlives it.
    explicit DeltaWriter(TokenSource& tokens);
    ~DeltaWriter() { endSegment(); }
    Q_DISABLE_COPY_MOVE(DeltaWriter)

    /// Before the first delta.
    void setScope(const RecordedScope& scope) { m_scope = scope; }
    /// Where to write from now on, beginning with what is known.
    void writeTo(std::unique_ptr<SegmentWriter> segments);
    [[nodiscard]] bool isWriting() const { return m_segments != nullptr; }
    /// Why it does not write any more, once.
    [[nodiscard]] std::optional<Error> takeError() { return std::exchange(m_error, std::nullopt); }

    /// `now` and `wallMs` are the same instant on the records' clock and on the wall's.
    void write(const LockDelta& delta, SteadyTime now, qint64 wallMs);
    /// The same, but that the status is the last one still.
    void writeLocks(const LockDelta& delta, SteadyTime now, qint64 wallMs);
    void flush(); ///< nothing waits in memory afterwards
    void tick(SteadyTime now); ///< SegmentWriter::tick
    [[nodiscard]] quint64 events() const { return m_events; } ///< that were written
    [[nodiscard]] qint64 fileBytes() const { return m_segments ? m_segments->fileBytes() : 0; }

private:
    /// What the file knows of a slot.
    struct Kept {
        SharedLock lock; ///< the one that was written last; null: none that is live
        quint32 generation = 0;
        quint32 namedIn = 0; ///< number of the segment; 0: in none
        RecordedName name; ///< the last one in that segment
        bool isNamedByEvent = false; ///< its type was not known
        quint32 change = 0; ///< 1 + its place in LockDelta::changed, while findStates() looks
    };
    struct Instant {
        SteadyTime now;
        qint64 wallMs;
    };

    void followClock(const Instant& instant);
    void writeEvents(const LockDelta& delta, const Instant& instant);
    void writeEvent(const LockEvent& event, const Instant& instant);
    void findStates(const LockDelta& delta);
    void writeLock(const SharedLock& lock, SteadyTime now);
    void nameLock(const LockRecord& record);
    void nameSlot(const LockId& id, const RecordedName& name, bool isByEvent);
    void nameEvent(const LockEvent& event, Kept& kept);
    void prepare(SteadyTime now);
    void beginSegment(SteadyTime now);
    void endSegment();
    [[nodiscard]] bool writeState(SteadyTime now);
    void append(QByteArrayView entries);
    void giveUp(const Error& error);
    [[nodiscard]] qint64 recordedMs(SteadyTime time) const;
    [[nodiscard]] SteadyTime steadyAt(qint64 recordedMs) const
    {
        return m_anchor + Milliseconds(recordedMs - m_anchorMs);
    }

    std::unique_ptr<SegmentWriter> m_segments; // null: there is nowhere to write
    EntryWriter m_entries;
    std::optional<Error> m_error;
    SlotTable<Kept> m_slots;
    std::vector<quint32> m_states; // by event of a delta: 1 + the place in its `changed` of what came of it; 0: nothing
    WatchStatus m_status;
    RecordedScope m_scope;
    quint32 m_segment = 0; // the one that is written; 0: the next entry begins one
    quint32 m_segmentsBegun = 0;
    qint64 m_stateBytes = 0; // of the last segment's beginning
    bool m_beginsRecording = true;
    SteadyTime m_anchor {}; // the recording's clock: m_anchorMs at m_anchor
    qint64 m_anchorMs = 0; // 0: nothing has come yet
    qint64 m_clockSetBy = 0; // to be told in the next segment
    qint64 m_lastMs = 0; // of the last delta
    qint64 m_failedMs = 0; // since when nothing can be written; 0: all is well
    quint64 m_events = 0;
};

} // namespace lockscope
