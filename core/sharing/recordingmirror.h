// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/recordinghead.h"

#include <QFile>

#include <deque>
#include <limits>
#include <map>

namespace lockscope {

/// The part of a recording that a client wants. Times are wall clock.
struct MirrorPeriod {
    qint64 sinceMs = 0;
    qint64 untilMs = std::numeric_limits<qint64>::max();
    qint64 mostBytes = 1024 * mebibyte; ///< older segments are left out once the newer ones have this size
    /// A segment is copied whole or not at all. No segment takes the copy beyond both this size and `mostBytes`.
    qint64 mostSegmentBytes = 64 * mebibyte;
};

/// A local copy of some segments of a recorder's file, at their original offsets, so that the ordinary readers can
/// follow it. Its table lists only complete segments. Blocks while it writes; one thread.
class RecordingMirror {
public:
    struct Range {
        qint64 offset = 0;
        qint64 length = 0;
    };

    /// The file is created by the first plan().
    explicit RecordingMirror(const QString& path)
        : m_file(path)
    {
    }

    /// Starts an update to the state that `head` describes, and returns the missing bytes, the newest segment first.
    /// The caller passes each range to take(), in that order. Errors: as segmentsOfHead(), Protocol, and
    /// Storage, also if the newest segment of the period exceeds the limits.
    [[nodiscard]] Result<std::deque<Range>> plan(const QByteArray& head, const MirrorPeriod& period);
    /// Returns whether readers can now see more. Errors: Protocol, Storage.
    [[nodiscard]] Result<bool> take(const Range& range, const QByteArray& bytes);
    /// If MirrorPeriod::mostBytes cut the last plan short, the time at which the copy begins; otherwise 0.
    [[nodiscard]] qint64 truncatedAtMs() const { return m_truncatedAtMs; }

private:
    [[nodiscard]] Result<std::vector<Segment>> select(const std::vector<Segment>& segments, const MirrorPeriod& period);
    [[nodiscard]] Status publish();
    [[nodiscard]] Status writeAt(qint64 offset, const QByteArray& bytes);

    QFile m_file;
    QByteArray m_head;
    std::map<quint64, Segment> m_copied; // by sequence, with the length that has been copied
    std::deque<Segment> m_missing; // in the order of the plan
    qint64 m_truncatedAtMs = 0;
};

} // namespace lockscope
