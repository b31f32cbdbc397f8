// SPDX-License-Identifier: GPL-3.0-or-later
#include "sharing/recordingmirror.h"

#include "base/platform/filesystem.h"
#include "base/text/programtext.h"
#include "sharing/shareprotocol.h"
#include "sharing/sharingtext.h"

#include <algorithm>
#include <cerrno>

namespace lockscope {

/// The newest first.
Result<std::vector<Segment>> RecordingMirror::select(const std::vector<Segment>& segments, const MirrorPeriod& period)
{
    std::vector<Segment> wanted;
    qint64 bytes = 0;
    const qint64 limit = std::max(period.mostBytes, period.mostSegmentBytes);
    m_truncatedAtMs = 0;
    for (size_t i = segments.size(); i-- > 0;) {
        // The first segment after the period shows that the recording continued until then.
        if (segments[i].length == 0 || (i > 0 && segments[i - 1].startMs > period.untilMs))
            continue;
        if (wanted.empty() && segments[i].length > limit)
            return fail(ErrorKind::Storage,
                textForProgram(SharingText::tr(
                                   "a segment of its recording has %1 MiB, which exceeds the download limit of %2 MiB. "
                                   "With --since, the limit is 1024 MiB"),
                    SharingText::tr(
                        "a segment of its recording has %1 MiB, which exceeds the download limit of %2 MiB"))
                    .arg((segments[i].length + mebibyte - 1) / mebibyte)
                    .arg(limit / mebibyte));
        if (!wanted.empty() && (bytes >= period.mostBytes || bytes + segments[i].length > limit)) {
            m_truncatedAtMs = wanted.back().startMs;
            break;
        }
        wanted.push_back(segments[i]);
        bytes += segments[i].length;
        if (segments[i].startMs <= period.sinceMs)
            break;
    }
    return wanted;
}

Result<std::deque<RecordingMirror::Range>> RecordingMirror::plan(const QByteArray& head, const MirrorPeriod& period)
{
    constexpr qint64 longestSegment = 16 * 1024 * mebibyte; // more than the largest --max-size produces
    const Result<std::vector<Segment>> segments = segmentsOfHead(head);
    if (!segments)
        return fail(segments.error());
    if (std::ranges::any_of(*segments, [](const Segment& segment) { return segment.length > longestSegment; }))
        return malformedShareReply();
    const Result<std::vector<Segment>> selected = select(*segments, period);
    if (!selected)
        return fail(selected.error());
    m_head = head;
    m_missing.clear();
    std::map<quint64, Segment> earlier = std::exchange(m_copied, {});
    std::deque<Range> ranges;
    for (const Segment& segment : *selected) {
        qint64 copied = 0;
        // A truncated recording starts its sequence again.
        if (const auto known = earlier.find(segment.sequence); known != earlier.end()
            && known->second.startMs == segment.startMs && known->second.offset == segment.offset) {
            copied = known->second.length;
            m_copied.insert(earlier.extract(known));
        }
        if (copied < segment.length)
            m_missing.push_back(segment);
        for (; copied < segment.length; copied += longestShareRead)
            ranges.push_back({ segment.offset + copied, std::min(longestShareRead, segment.length - copied) });
    }
    for (const auto& [sequence, dropped] : earlier)
        punchHole(m_file.handle(), dropped.offset, dropped.length);
    if (const Status published = ranges.empty() ? publish() : Status(); !published)
        return fail(published.error());
    return ranges;
}

Result<bool> RecordingMirror::take(const Range& range, const QByteArray& bytes)
{
    if (bytes.size() != range.length || m_missing.empty())
        return malformedShareReply();
    if (const Status written = writeAt(range.offset, bytes); !written)
        return fail(written.error());
    const Segment segment = m_missing.front();
    if (range.offset + range.length < segment.offset + segment.length)
        return false;
    m_copied[segment.sequence] = segment;
    m_missing.pop_front();
    // A listed segment that has grown would look damaged under the new table.
    if (std::ranges::any_of(m_missing, [this](const Segment& next) { return m_copied.contains(next.sequence); }))
        return false;
    return publish().transform([] { return true; });
}

Status RecordingMirror::publish()
{
    return writeAt(0, headWithOnly(m_head, [this](quint64 sequence) { return m_copied.contains(sequence); }));
}

Status RecordingMirror::writeAt(qint64 offset, const QByteArray& bytes)
{
    const bool isOpen = m_file.isOpen() || m_file.open(QIODevice::ReadWrite | QIODevice::Unbuffered);
    if (isOpen && m_file.seek(offset) && m_file.write(bytes) == bytes.size())
        return {};
    // QFile sets no error if only a part of the bytes fits.
    const QString cause = m_file.error() == QFileDevice::NoError ? qt_error_string(ENOSPC) : m_file.errorString();
    return fail(
        ErrorKind::Storage, SharingText::tr("its recording cannot be copied to %1: %2").arg(m_file.fileName(), cause));
}

} // namespace lockscope
