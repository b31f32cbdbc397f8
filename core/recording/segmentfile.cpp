// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/segmentfile.h"

#include "recording/packedbytes.h"
#include "recording/recordertroubles.h"
#include "recording/recordinghead.h"
#include "recording/recordingtext.h"
#include "recording/segmentlayout.h"

#include <QFileInfo>
#include <QtEndian>

#include <algorithm>
#include <functional>
#include <limits>

#include <zlib.h>

// Segments are used instead of SQLite. For a million events, they took 0.63 s of CPU and 15.8 MB, and SQLite took 0.88
// s and 20.0 MB. With SQLite, a long-lived reader lets the WAL grow, and a damaged first page loses everything. Here,
// damage affects one segment, readers take no lock, and the file can be copied while it is written. In place of an
// index by key, each closed segment has a digest.
//
// The file format. Version 2 only adds to version 1. Numbers are little-endian, and times are Unix milliseconds.
//
//   Offset  Contents
//   0       LOCKSCOPE-RECORDING and a line feed
//   20      Version, 2 bytes
//   24      When an announcement was last dropped, or 0; 8 bytes
//   32      The writer's last heartbeat, 8 bytes
//   40      The open segment's sequence and end offset, 8 bytes each
//   56      Since when the recorder cannot save, or 0; 8 bytes
//   64      168 index entries of 48 bytes each
//   8128    Segments
//
// An index entry has five 8-byte fields: sequence (0 if unused), offset, length (0 if open), start time and end time.
// The flags (1 if a gap precedes the segment) and a CRC-32 follow, 4 bytes each.
//
// A segment is one zstd stream that begins with all current locks. It is flushed in chunks of at most 24 KiB of
// uncompressed data. Each chunk is preceded by its length and a CRC-32 of the sequence (as a varint) and the chunk, 4
// bytes each. Entries consist of a type byte and varints, zigzag-encoded if signed; entrytags.h defines the types.
//
// A closed segment may end with a digest, which segmentdigest.cpp defines. One chunk then ends the zstd frame, and the
// compressed digest follows in skippable frames, one in each chunk. A zstd decoder produces no output for these chunks,
// so a reader that does not know digests reads the segment unchanged.

namespace lockscope {

using namespace segmentfile;

namespace {

constexpr qint64 droppedOffset = 24; // in the header: RecorderTroubles::droppedAtMs
constexpr qint64 progressOffset = 40; // in the header: the open segment's sequence and its end, as of that time
constexpr qint64 unsavedOffset = 56; // in the header: RecorderTroubles::unsavedSinceMs
constexpr qint64 latestHeaderMs = qint64(1) << 48; // the header has no checksum
constexpr quint32 beginsRecordingFlag = 1;

quint32 checksum(QByteArrayView bytes, quint32 seed = 0)
{
    return quint32(::crc32(seed, reinterpret_cast<const Bytef*>(bytes.data()), uInt(bytes.size())));
}

/// A free one where the bytes are damaged or make no sense.
Segment segmentFrom(QByteArrayView bytes)
{
    constexpr qsizetype checked = placeBytes - 4;
    Segment segment;
    if (takeFixed<quint32>(bytes, checked) != checksum(bytes.first(checked)))
        return segment;
    segment.sequence = takeFixed<quint64>(bytes, 0);
    segment.offset = takeFixed<qint64>(bytes, 8);
    segment.length = takeFixed<qint64>(bytes, 16);
    segment.startMs = takeFixed<qint64>(bytes, 24);
    segment.endMs = takeFixed<qint64>(bytes, 32);
    segment.beginsRecording = (takeFixed<quint32>(bytes, 40) & beginsRecordingFlag) != 0;
    const bool makesSense = segment.offset >= dataStart && segment.length >= 0
        && segment.length < std::numeric_limits<qint64>::max() - segment.offset;
    return makesSense ? segment : Segment();
}

/// Whether the index entry is unreadable and may have listed a segment. An unused entry consists of zeros, so one that
/// is still mostly zeros has lost nothing.
bool isDamagedPlace(QByteArrayView bytes)
{
    constexpr qsizetype fewestUsedBytes = 8; // the sequence, the offset and the start time have more
    const qsizetype used = std::ranges::count_if(bytes.first(placeBytes - 4), [](char byte) { return byte != 0; });
    return used >= fewestUsedBytes && segmentFrom(bytes).isFree();
}

qint64 headerTimeAt(QByteArrayView header, qint64 offset)
{
    return header.size() < headerBytes ? 0 : std::clamp<qint64>(takeFixed<qint64>(header, offset), 0, latestHeaderMs);
}

} // namespace

namespace segmentfile {

quint32 chunkChecksum(quint64 sequence, QByteArrayView payload)
{
    BytePacker packed;
    packed.number(sequence);
    return checksum(payload, checksum(packed.written()));
}

QByteArray placeBytesOf(const Segment& segment)
{
    QByteArray bytes;
    putFixed(bytes, segment.sequence);
    putFixed(bytes, segment.offset);
    putFixed(bytes, segment.length);
    putFixed(bytes, segment.startMs);
    putFixed(bytes, segment.endMs);
    putFixed(bytes, segment.beginsRecording ? beginsRecordingFlag : quint32(0));
    putFixed(bytes, checksum(bytes));
    return bytes;
}

std::bitset<places> damagedPlacesIn(QByteArrayView head)
{
    std::bitset<places> damaged;
    for (qsizetype place = 0; place < places; ++place) {
        const qint64 at = headerBytes + place * placeBytes;
        damaged[size_t(place)] = at + placeBytes > head.size() || isDamagedPlace(head.sliced(at, placeBytes));
    }
    return damaged;
}

quint64 heartbeatSequenceIn(QByteArrayView header)
{
    const auto sequence = header.size() < headerBytes ? 0 : takeFixed<quint64>(header, progressOffset);
    return sequence > std::numeric_limits<quint32>::max() ? 0 : sequence;
}

Status checkHeader(QByteArrayView header, const QString& path)
{
    const QByteArrayView expected(magic);
    if (header.size() < headerBytes || !header.startsWith(expected))
        return fail(ErrorKind::Unreadable, RecordingText::tr("%1 is not a recording").arg(path));
    if (takeFixed<quint16>(header, expected.size()) > version)
        return fail(
            ErrorKind::NotSupported, RecordingText::tr("%1 was written by a newer version of Lockscope").arg(path));
    return {};
}

qint64 confirmedEndIn(QByteArrayView header, const Segment& segment)
{
    const bool isNoted = header.size() >= headerBytes && takeFixed<quint64>(header, progressOffset) == segment.sequence;
    return isNoted ? takeFixed<qint64>(header, progressOffset + 8) : 0;
}

std::vector<Segment> segmentsIn(QByteArrayView table)
{
    std::vector<Segment> segments;
    for (qint64 at = 0; at + placeBytes <= table.size(); at += placeBytes)
        segments.push_back(segmentFrom(table.sliced(at, placeBytes)));
    return segments;
}

std::optional<QByteArrayView> chunkIn(QByteArrayView bytes, quint64 sequence)
{
    if (bytes.size() < chunkHeaderBytes)
        return {};
    const auto length = takeFixed<quint32>(bytes, 0);
    if (length == 0 || length > mostPackedBytes || qint64(length) > bytes.size() - chunkHeaderBytes)
        return {};
    const QByteArrayView payload = bytes.sliced(chunkHeaderBytes, length);
    return chunkChecksum(sequence, payload) == takeFixed<quint32>(bytes, 4) ? std::optional(payload) : std::nullopt;
}

} // namespace segmentfile

Result<std::vector<Segment>> segmentsOfHead(QByteArrayView head)
{
    if (const Status known
        = checkHeader(head.size() == dataStart ? head : QByteArrayView(), QStringLiteral("*.lockrec"));
        !known)
        return fail(known.error());
    std::vector<Segment> segments = segmentsIn(head.sliced(headerBytes));
    std::erase_if(segments, [](const Segment& segment) { return segment.isFree(); });
    std::ranges::sort(segments, {}, &Segment::sequence);
    for (Segment& segment : segments) {
        if (!segment.isClosed())
            segment.length = std::max(confirmedEndIn(head, segment), segment.offset) - segment.offset;
    }
    return segments;
}

QByteArray headWithOnly(QByteArray head, const std::function<bool(quint64)>& keeps)
{
    for (qint64 at = headerBytes; at + placeBytes <= head.size(); at += placeBytes) {
        if (!keeps(takeFixed<quint64>(head, at)) && !isDamagedPlace(QByteArrayView(head).sliced(at, placeBytes)))
            head.replace(at, placeBytes, placeBytesOf({}));
    }
    return head;
}

RecorderTroubles troublesOfRecording(const QString& file)
{
    QFile recording(file);
    if (!QFileInfo(file).isFile() || !recording.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        return {};
    const QByteArray header = recording.read(headerBytes);
    if (!checkHeader(header, file))
        return {};
    return { headerTimeAt(header, unsavedOffset), headerTimeAt(header, droppedOffset) };
}

QByteArray markedHead(QByteArray head, const RecorderTroubles& troubles)
{
    if (head.size() >= headerBytes) {
        qToLittleEndian(troubles.unsavedSinceMs, head.data() + unsavedOffset);
        qToLittleEndian(troubles.droppedAtMs, head.data() + droppedOffset);
    }
    return head;
}

void markRecording(const QString& file, const RecorderTroubles& troubles)
{
    QFile recording(file);
    if (QFileInfo(file).isSymLink()
        || !recording.open(QIODevice::ReadWrite | QIODevice::ExistingOnly | QIODevice::Unbuffered))
        return;
    const QByteArray header = markedHead(recording.read(headerBytes), troubles);
    for (const qint64 offset : { unsavedOffset, droppedOffset }) {
        if (checkHeader(header, file) && recording.seek(offset))
            recording.write(header.sliced(offset, sizeof(qint64)));
    }
}

} // namespace lockscope
