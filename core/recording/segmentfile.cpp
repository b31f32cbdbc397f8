// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/segmentfile.h"

#include "base/async/workahead.h"
#include "base/files/savefile.h"
#include "base/lookup.h"
#include "base/platform/filesystem.h"
#include "errors/diagnosis.h"
#include "recording/packedbytes.h"
#include "recording/recordertroubles.h"
#include "recording/recordinghead.h"
#include "recording/recordingtext.h"

#include <QFileInfo>
#include <QtEndian>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <functional>
#include <limits>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zlib.h>
#include <zstd.h>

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
// bytes each. Entries consist of a type byte and varints, zigzag-encoded if signed; recordingentries.cpp defines the
// types.
//
// A closed segment may end with a digest, which segmentdigest.cpp defines. One chunk then ends the zstd frame, and the
// compressed digest follows in skippable frames, one in each chunk. A zstd decoder produces no output for these chunks,
// so a reader that does not know digests reads the segment unchanged.

namespace lockscope {

using namespace segmentfile;

namespace {

constexpr qint64 droppedOffset = 24; // in the header: RecorderTroubles::droppedAtMs
constexpr qint64 aliveOffset = 32; // in the header: until when it was surely being written
constexpr qint64 progressOffset = 40; // in the header: the open segment's sequence and its end, as of that time
constexpr qint64 unsavedOffset = 56; // in the header: RecorderTroubles::unsavedSinceMs
constexpr qint64 latestHeaderMs = qint64(1) << 48; // the header has no checksum
constexpr qint64 chunkHeaderBytes = 8;
constexpr int compressionLevel = 3;
constexpr qint64 leastSegmentBytes = 64 * 1024;
constexpr qint64 usualSegmentBytes = 2 * mebibyte; // read in some 30 ms
constexpr int segmentsAtLeast = 24; // so that what goes at a time is less than a twentieth
constexpr int segmentsAtMost = 100; // of full ones, so that the table has room for those that time ended
constexpr quint32 beginsRecordingFlag = 1;
constexpr qint64 mostPackedBytes = ZSTD_COMPRESSBOUND(mostChunkBytes) + 64; // of a chunk
constexpr qint64 reservedBytes = 4 * (chunkHeaderBytes + mostPackedBytes); // see SegmentWriter::hasRoom()
constexpr qsizetype skippableHeaderBytes = 8; // zstd's magic number and the length
constexpr qsizetype bufferBytes = 256 * 1024; // read at a time
constexpr qsizetype piecesBytes = 256 * 1024; // unpacked at a time
constexpr int piecesBeforeThread = 2; // less than that is read faster than a thread begins

quint32 checksum(QByteArrayView bytes, quint32 seed = 0)
{
    return quint32(::crc32(seed, reinterpret_cast<const Bytef*>(bytes.data()), uInt(bytes.size())));
}

/// Bytes that an older segment has left at the same place must not be taken for this one's.
quint32 chunkChecksum(quint64 sequence, QByteArrayView payload)
{
    BytePacker packed;
    packed.number(sequence);
    return checksum(payload, checksum(packed.written()));
}

template <typename Number> void putFixed(QByteArray& bytes, Number value)
{
    for (size_t i = 0; i < sizeof(Number); ++i)
        bytes.append(char(quint64(value) >> (8 * i)));
}

template <typename Number> Number takeFixed(QByteArrayView bytes, qsizetype offset)
{
    quint64 value = 0;
    for (size_t i = 0; i < sizeof(Number); ++i)
        value |= quint64(quint8(bytes[offset + qsizetype(i)])) << (8 * i);
    return Number(value);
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

std::bitset<places> damagedPlacesIn(QByteArrayView head)
{
    std::bitset<places> damaged;
    for (qsizetype place = 0; place < places; ++place) {
        const qint64 at = headerBytes + place * placeBytes;
        damaged[size_t(place)] = at + placeBytes > head.size() || isDamagedPlace(head.sliced(at, placeBytes));
    }
    return damaged;
}

qint64 headerTimeAt(QByteArrayView header, qint64 offset)
{
    return header.size() < headerBytes ? 0 : std::clamp<qint64>(takeFixed<qint64>(header, offset), 0, latestHeaderMs);
}

/// Of the segment that was open at the last heartbeat; 0 if there was none.
quint64 heartbeatSequenceIn(QByteArrayView header)
{
    const auto sequence = header.size() < headerBytes ? 0 : takeFixed<quint64>(header, progressOffset);
    return sequence > std::numeric_limits<quint32>::max() ? 0 : sequence;
}

/// A damaged entry does not say which period it covered, so every missing sequence is suspect.
std::vector<Segment> withDamagedSegments(const std::vector<Segment>& intact, quint64 heartbeatSequence)
{
    std::vector<Segment> all;
    Segment missing { .sequence = 1, .beginsRecording = true, .isDamaged = true };
    for (const Segment& segment : intact) {
        if (segment.sequence > missing.sequence) {
            missing.sequence = segment.sequence - 1;
            missing.length = 1;
            missing.endMs = segment.startMs;
            all.push_back(missing);
        }
        all.push_back(segment);
        missing = {
            .sequence = segment.sequence + 1, .startMs = std::max(segment.startMs, segment.endMs), .isDamaged = true
        };
    }
    if (intact.empty() || heartbeatSequence >= missing.sequence)
        all.push_back(missing);
    return all;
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

/// How far an open segment is known to have been written. Without this, damage would look like its end.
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

/// The chunk at the start of what was read of the file; nothing: there is none, or not a whole one.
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

QByteArray skippableFrameOf(QByteArrayView content)
{
    QByteArray frame;
    putFixed(frame, quint32(ZSTD_MAGIC_SKIPPABLE_START));
    putFixed(frame, quint32(content.size()));
    return frame.append(content);
}

/// No other chunk can start with these bytes, because they would announce a block that exceeds zstd's limit.
bool isSkippableFrame(QByteArrayView chunk)
{
    return chunk.size() >= skippableHeaderBytes && takeFixed<quint32>(chunk, 0) == ZSTD_MAGIC_SKIPPABLE_START;
}

/// Both return nothing on failure.
QByteArray packedDigest(QByteArrayView digest)
{
    QByteArray packed(qsizetype(ZSTD_compressBound(size_t(digest.size()))), Qt::Uninitialized);
    const size_t size
        = ZSTD_compress(packed.data(), size_t(packed.size()), digest.data(), size_t(digest.size()), compressionLevel);
    return ZSTD_isError(size) ? QByteArray() : packed.first(qsizetype(size));
}

QByteArray unpackedDigest(QByteArrayView packed, qsizetype mostBytes)
{
    const unsigned long long announced = ZSTD_getFrameContentSize(packed.data(), size_t(packed.size()));
    if (announced > quint64(mostBytes)) // as are zstd's error values
        return {};
    QByteArray digest(qsizetype(announced), Qt::Uninitialized);
    const size_t size = ZSTD_decompress(digest.data(), size_t(digest.size()), packed.data(), size_t(packed.size()));
    return size == announced ? digest : QByteArray();
}

} // namespace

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

struct SegmentWriter::Compressor {
    std::unique_ptr<ZSTD_CCtx, decltype(&ZSTD_freeCCtx)> context { ZSTD_createCCtx(), &ZSTD_freeCCtx };
    QByteArray out { qsizetype(mostPackedBytes), Qt::Uninitialized };

    void restart()
    {
        ZSTD_CCtx_reset(context.get(), ZSTD_reset_session_only);
        ZSTD_CCtx_setParameter(context.get(), ZSTD_c_compressionLevel, compressionLevel);
    }
    /// Everything until here can be read from what it answers.
    [[nodiscard]] QByteArrayView pack(QByteArrayView raw, ZSTD_EndDirective end = ZSTD_e_flush)
    {
        ZSTD_inBuffer input { raw.data(), size_t(raw.size()), 0 };
        ZSTD_outBuffer output { out.data(), size_t(out.size()), 0 };
        const size_t left = ZSTD_compressStream2(context.get(), &output, &input, end);
        return left == 0 ? QByteArrayView(out.constData(), qsizetype(output.pos)) : QByteArrayView();
    }
};

SegmentWriter::SegmentWriter(const QString& path, const RecordingLimits& limits)
    : m_path(path)
    , m_limits(limits)
    , m_compressor(std::make_unique<Compressor>())
{
}

SegmentWriter::~SegmentWriter()
{
    if (m_descriptor < 0)
        return;
    (void)closeSegment();
    ::close(m_descriptor);
}

Result<std::unique_ptr<SegmentWriter>> SegmentWriter::open(
    const QString& path, const RecordingLimits& limits, qint64 nowMs)
{
    std::unique_ptr<SegmentWriter> writer(new SegmentWriter(path, limits));
    if (const Status opened = writer->openFile(); !opened)
        return fail(opened.error());
    if (const Status taken = writer->takeOver(nowMs); !taken)
        return fail(taken.error());
    return writer;
}

tl::unexpected<Error> SegmentWriter::fault(const QString& cause) const
{
    return fail(ErrorKind::Storage, RecordingText::tr("recording file %1: %2").arg(m_path, cause));
}

tl::unexpected<Error> SegmentWriter::systemFault(int errorNumber) const
{
    return fail(storageError(fault(qt_error_string(errorNumber)).value().detail, errorNumber));
}

Status SegmentWriter::openFile()
{
    m_descriptor = ::open(QFile::encodeName(m_path).constData(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (m_descriptor < 0)
        return systemFault(errno);
    if (::flock(m_descriptor, LOCK_EX | LOCK_NB) == 0)
        return {};
    const QString holder = lockHolder(m_path);
    const QString who = holder.isEmpty() ? RecordingText::tr("another program") : holder;
    return fail(fileInUseError(RecordingText::tr("%1 is already writing to this recording: %2").arg(who, m_path)));
}

/// Reads what is there, and ends what a killed writer has left open.
Status SegmentWriter::takeOver(qint64 nowMs)
{
    QByteArray start(dataStart, '\0');
    const ssize_t size = ::pread(m_descriptor, start.data(), size_t(start.size()), 0);
    if (size < 0)
        return systemFault(errno);
    if (size == 0) {
        QByteArray header(magic);
        putFixed(header, version);
        start.replace(0, header.size(), header);
        m_lastTickMs = nowMs;
        return writeAt(0, start);
    }
    if (const Status known = checkHeader(QByteArrayView(start).first(size), m_path); !known)
        return known;
    QByteArray current;
    putFixed(current, version);
    if (const Status upgraded = writeAt(qint64(sizeof(magic)) - 1, current); !upgraded)
        return upgraded;
    const auto aliveMs = takeFixed<qint64>(start, aliveOffset);
    const std::vector<Segment> segments = segmentsIn(QByteArrayView(start).sliced(headerBytes));
    std::copy(segments.begin(), segments.end(), m_table.begin());
    for (size_t place = 0; place < m_table.size(); ++place) {
        Segment& segment = m_table[place];
        if (segment.isFree())
            continue;
        if (!segment.isClosed()) {
            // One byte more than is intact lets readers see the damage.
            const qint64 intact = endOfChunks(segment);
            const qint64 end = intact + (confirmedEndIn(start, segment) > intact ? 1 : 0);
            segment.length = end - segment.offset;
            segment.endMs = std::max(segment.startMs, aliveMs);
            if (const Status closed = segment.length > 0 ? writePlace(place, segment) : release(place); !closed)
                return closed;
        }
        if (segment.sequence > m_lastSequence) {
            m_lastSequence = segment.sequence;
            m_end = segment.offset + segment.length;
        }
    }
    m_damagedPlaces = damagedPlacesIn(start);
    if (m_damagedPlaces.any())
        m_damagedUntil = m_lastSequence = std::max({ m_lastSequence, heartbeatSequenceIn(start), quint64(1) });
    return fileBytes() > fileLimit() ? shrink() : Status();
}

/// Behind the last whole chunk of a segment that a killed writer has left.
qint64 SegmentWriter::endOfChunks(const Segment& segment) const
{
    QByteArray bytes(chunkHeaderBytes + mostPackedBytes, Qt::Uninitialized);
    qint64 end = segment.offset;
    while (true) {
        const ssize_t size = ::pread(m_descriptor, bytes.data(), size_t(bytes.size()), end);
        const auto chunk = chunkIn(QByteArrayView(bytes).first(std::max<ssize_t>(size, 0)), segment.sequence);
        if (!chunk)
            return end;
        end += chunkHeaderBytes + chunk->size();
    }
}

/// The limit is lower than it was: the newest segments go into a smaller file, which takes the place of this one.
Status SegmentWriter::shrink()
{
    std::vector<Segment> newest(m_table.begin(), m_table.end());
    std::erase_if(newest, [](const Segment& segment) { return segment.isFree(); });
    std::ranges::sort(newest, std::greater(), &Segment::sequence);
    SegmentWriter smaller(m_path + QStringLiteral(".part"), m_limits);
    QFile::remove(smaller.m_path);
    if (const Status opened = smaller.openFile(); !opened)
        return opened;
    if (const Status begun = smaller.takeOver(m_lastTickMs); !begun)
        return begun;
    constexpr qint64 pieceBytes = 1024 * 1024;
    size_t place = 0;
    for (Segment segment : newest) {
        if (smaller.m_end + segment.length > fileLimit() * 9 / 10)
            break;
        const qint64 from = std::exchange(segment.offset, smaller.m_end);
        for (qint64 copied = 0; copied < segment.length; copied += pieceBytes) {
            QByteArray piece(std::min(pieceBytes, segment.length - copied), Qt::Uninitialized);
            if (::pread(m_descriptor, piece.data(), size_t(piece.size()), from + copied) != piece.size())
                return systemFault(errno);
            if (const Status written = smaller.writeAt(segment.offset + copied, piece); !written)
                return written;
        }
        smaller.m_end += segment.length;
        if (const Status written = smaller.writePlace(place++, segment); !written)
            return written;
    }
    if (std::rename(QFile::encodeName(smaller.m_path).constData(), QFile::encodeName(m_path).constData()) != 0)
        return systemFault(errno);
    std::swap(m_descriptor, smaller.m_descriptor);
    m_table = smaller.m_table;
    m_damagedPlaces.reset();
    m_end = smaller.m_end;
    m_writtenEnd = smaller.m_writtenEnd;
    return {};
}

/// A write to a truncated file would fill the missing header with zeros, and the file would never be readable again.
Status SegmentWriter::checkNotTruncated()
{
    if (m_writtenEnd == 0)
        return {};
    QByteArray start(qsizetype(sizeof(magic)) - 1, '\0');
    const ssize_t size = ::pread(m_descriptor, start.data(), size_t(start.size()), 0);
    if (size < 0 || (start == magic && fileBytes() >= m_writtenEnd))
        return {};
    // Zeros are left by a write that raced with the truncation. Emptying the file lets the next writer start again.
    const bool isHeaderLost = start.count('\0') == start.size()
        || (fileBytes() < headerBytes && QByteArrayView(magic).startsWith(QByteArrayView(start).first(size)));
    if (isHeaderLost && ::ftruncate(m_descriptor, 0) != 0)
        return systemFault(errno);
    return fault(RecordingText::tr("the file was truncated"));
}

Status SegmentWriter::writeAt(qint64 offset, QByteArrayView bytes)
{
    if (const Status whole = checkNotTruncated(); !whole)
        return whole;
    while (!bytes.isEmpty()) {
        const ssize_t written = ::pwrite(m_descriptor, bytes.data(), size_t(bytes.size()), offset);
        if (written < 0 && errno == EINTR)
            continue;
        if (written <= 0)
            return systemFault(written == 0 ? ENOSPC : errno);
        bytes = bytes.sliced(written);
        offset += written;
        m_writtenEnd = std::max(m_writtenEnd, offset);
    }
    return {};
}

Status SegmentWriter::writePlace(size_t place, const Segment& segment)
{
    m_table[place] = segment;
    m_damagedPlaces.reset(place);
    return writeAt(headerBytes + qint64(place) * placeBytes, placeBytesOf(segment));
}

/// What it held is gone from the disk, too, where the file system can do that.
Status SegmentWriter::release(size_t place)
{
    const Segment old = m_table[place];
    Status written = writePlace(place, {});
    if (written && old.length > 0)
        punchHole(m_descriptor, old.offset, old.length);
    // Retention has passed the lost segments.
    for (size_t other = 0; old.length > 0 && old.sequence >= m_damagedUntil && other < m_table.size(); ++other) {
        if (written && m_damagedPlaces[other])
            written = writePlace(other, {});
    }
    return written;
}

/// Readers must not find a segment whose bytes are about to be another's.
Status SegmentWriter::makeRoom(qint64 from, qint64 to)
{
    for (size_t place = 0; place < m_table.size(); ++place) {
        const Segment& segment = m_table[place];
        if (segment.isFree() || segment.sequence == m_segment.sequence)
            continue;
        const bool overlaps = segment.offset < to && segment.offset + segment.length > from;
        if (const Status released = overlaps ? release(place) : Status(); !released)
            return released;
    }
    return {};
}

qint64 SegmentWriter::fileLimit() const
{
    return m_limits.bytes > 0 ? std::max(m_limits.bytes, leastRecordingBytes) : std::numeric_limits<qint64>::max() / 2;
}

qint64 SegmentWriter::targetBytes() const
{
    const qint64 limit = m_limits.bytes > 0 ? fileLimit() : m_end;
    const qint64 usual = m_limits.bytes > 0 ? std::clamp(limit / segmentsAtLeast, leastSegmentBytes, usualSegmentBytes)
                                            : usualSegmentBytes;
    return std::max(usual, limit / segmentsAtMost);
}

qint64 SegmentWriter::fileBytes() const
{
    struct stat found { };
    return ::fstat(m_descriptor, &found) == 0 ? found.st_size : 0;
}

bool SegmentWriter::isSegmentFull(qint64 nowMs, qint64 stateBytes) const
{
    if (m_segment.isFree())
        return true;
    const bool isOld = m_limits.age.count() > 0 && nowMs - m_segment.startMs > m_limits.age.count() / segmentsAtLeast;
    return isOld || segmentBytes() >= std::max(targetBytes(), 4 * stateBytes);
}

bool SegmentWriter::hasRoom() const { return m_end + reservedBytes <= fileLimit(); }

Result<size_t> SegmentWriter::findPlace()
{
    size_t oldest = 0;
    for (size_t place = 0; place < m_table.size(); ++place) {
        if (m_table[place].isFree() && !m_damagedPlaces[place])
            return place;
        if (m_table[place].sequence < m_table[oldest].sequence)
            oldest = place;
    }
    if (const Status released = release(oldest); !released)
        return fail(released.error());
    return oldest;
}

Status SegmentWriter::beginSegment(qint64 nowMs, bool beginsRecording, qint64 wantedBytes)
{
    if (const Status closed = closeSegment(); !closed)
        return closed;
    if (fileLimit() - m_end - reservedBytes < std::max<qint64>(wantedBytes, mostChunkBytes))
        m_end = dataStart;
    const Result<size_t> place = findPlace();
    if (!place)
        return fail(place.error());
    m_place = *place;
    m_segment = { ++m_lastSequence, m_end, 0, nowMs, 0, beginsRecording };
    m_lastTickMs = nowMs;
    m_compressor->restart();
    return writePlace(m_place, m_segment);
}

Status SegmentWriter::dropSegment()
{
    m_end = m_segment.offset;
    m_segment = {};
    return release(m_place);
}

Status SegmentWriter::closeSegment()
{
    if (m_segment.isFree())
        return {};
    Segment closed = m_segment;
    closed.length = segmentBytes();
    closed.endMs = std::max(closed.startMs, m_lastTickMs);
    m_segment = {};
    return closed.length > 0 ? writePlace(m_place, closed) : release(m_place);
}

Status SegmentWriter::append(QByteArrayView raw) { return writeChunk(m_compressor->pack(raw)); }

Status SegmentWriter::appendDigest(QByteArrayView digest)
{
    if (m_segment.isFree() || digest.isEmpty() || segmentBytes() < leastDigestedBytes)
        return {};
    const QByteArray packed = packedDigest(digest);
    const bool fits = m_end + packed.size() + mostChunkBytes <= fileLimit(); // the last term covers the headers
    if (!fits || packed.size() > segmentBytes() / 4)
        return {};

    Status written = writeChunk(m_compressor->pack({}, ZSTD_e_end));
    for (qsizetype at = 0; written && at < packed.size(); at += mostChunkBytes)
        written = writeChunk(skippableFrameOf(packed.mid(at, mostChunkBytes)));
    return written;
}

Status SegmentWriter::writeChunk(QByteArrayView packed)
{
    if (packed.isEmpty())
        return fault(QStringLiteral("zstd"));
    QByteArray chunk;
    chunk.reserve(chunkHeaderBytes + packed.size());
    putFixed(chunk, quint32(packed.size()));
    putFixed(chunk, chunkChecksum(m_segment.sequence, packed));
    chunk.append(packed);
    if (const Status free = makeRoom(m_end, m_end + chunk.size()); !free)
        return free;
    if (const Status written = writeAt(m_end, chunk); !written)
        return written;
    m_end += chunk.size();
    return {};
}

Status SegmentWriter::dropOld(qint64 nowMs)
{
    if (m_limits.age.count() == 0)
        return {};
    for (size_t place = 0; place < m_table.size(); ++place) {
        const Segment& segment = m_table[place];
        const bool isOld = segment.isClosed() && segment.endMs < nowMs - m_limits.age.count();
        if (const Status released = isOld ? release(place) : Status(); !released)
            return released;
    }
    return {};
}

Status SegmentWriter::tick(qint64 nowMs)
{
    struct stat found { };
    if (::fstat(m_descriptor, &found) == 0 && found.st_nlink == 0)
        return fault(RecordingText::tr("the file was deleted"));
    m_lastTickMs = nowMs;
    QByteArray alive;
    putFixed(alive, nowMs);
    putFixed(alive, m_segment.sequence);
    putFixed(alive, m_end);
    if (const Status written = writeAt(aliveOffset, alive); !written)
        return written;
    return dropOld(nowMs);
}

Result<std::unique_ptr<SegmentReader>> SegmentReader::open(const QString& path)
{
    if (const QFileInfo file(path); !file.exists() && !file.isSymLink())
        return fail(ErrorKind::Unreadable,
            RecordingText::tr("there is no file %1 in %2").arg(file.fileName(), file.absolutePath()));
    std::unique_ptr<SegmentReader> reader(new SegmentReader(path));
    if (QFileInfo(path).isDir() || !reader->m_file.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        return fail(ErrorKind::Unreadable,
            RecordingText::tr("the recording %1 cannot be opened: %2")
                .arg(path, QFileInfo(path).isDir() ? qt_error_string(EISDIR) : reader->m_file.errorString()));
    if (const Status known = checkHeader(reader->m_file.read(headerBytes), path); !known)
        return fail(known.error());
    return reader;
}

std::vector<Segment> SegmentReader::segments()
{
    const auto readHead = [this] { return m_file.seek(0) ? m_file.read(dataStart) : QByteArray(); };
    QByteArray head = readHead();
    bool isDamaged = damagedPlacesIn(head).any();
    if (isDamaged) { // the writer may have been changing the entry
        head = readHead();
        isDamaged = damagedPlacesIn(head).any();
    }
    if (head.size() < headerBytes)
        return {};
    std::vector<Segment> segments = segmentsIn(QByteArrayView(head).sliced(headerBytes));
    std::erase_if(segments, [](const Segment& segment) { return segment.isFree(); });
    std::ranges::sort(segments, {}, &Segment::sequence);
    return isDamaged ? withDamagedSegments(segments, heartbeatSequenceIn(head)) : segments;
}

qint64 SegmentReader::recordedUntilMs()
{
    m_file.seek(aliveOffset);
    const QByteArray alive = m_file.read(8);
    return alive.size() == 8 ? takeFixed<qint64>(alive, 0) : 0;
}

qint64 SegmentReader::confirmedEnd(const Segment& segment)
{
    m_file.seek(0);
    return confirmedEndIn(m_file.read(headerBytes), segment);
}

bool SegmentReader::isInPlace() const
{
    struct stat open { };
    struct stat named { };
    return ::fstat(m_file.handle(), &open) == 0 && ::stat(QFile::encodeName(m_file.fileName()).constData(), &named) == 0
        && open.st_ino == named.st_ino && open.st_dev == named.st_dev;
}

bool SegmentReader::isStillThere(const Segment& segment)
{
    const std::vector<Segment> now = segments();
    return containsBy(now, segment.sequence, &Segment::sequence);
}

struct SegmentPlace::Unpacker {
    std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)> context { ZSTD_createDCtx(), &ZSTD_freeDCtx };
};

SegmentPlace::SegmentPlace(const Segment& segment)
    : m_offset(segment.offset)
    , m_unpacker(std::make_unique<Unpacker>())
{
}

SegmentPlace::~SegmentPlace() = default;
SegmentPlace::SegmentPlace(SegmentPlace&&) noexcept = default;
SegmentPlace& SegmentPlace::operator=(SegmentPlace&&) noexcept = default;

/// Empty: there is none, or not a whole one yet.
QByteArrayView SegmentReader::chunkAt(const Segment& segment, qint64 offset)
{
    const qint64 skipped = offset - m_bufferOffset;
    if (skipped >= 0 && skipped < m_buffer.size()) {
        if (const auto chunk = chunkIn(QByteArrayView(m_buffer).sliced(skipped), segment.sequence))
            return *chunk;
    }
    // It goes on behind the buffer, or was not there when that was read.
    m_buffer.resize(bufferBytes);
    const ssize_t size = ::pread(m_file.handle(), m_buffer.data(), size_t(m_buffer.size()), offset);
    m_buffer.resize(std::max<ssize_t>(size, 0));
    m_bufferOffset = offset;
    return chunkIn(m_buffer, segment.sequence).value_or(QByteArrayView());
}

QByteArray SegmentReader::digestOf(const Segment& segment, qsizetype mostBytes)
{
    if (segment.isDamaged || segment.length < leastDigestedBytes)
        return {};

    m_buffer.clear();
    QByteArray packed;
    for (qint64 offset = segment.offset; offset < segment.offset + segment.length;) {
        const QByteArrayView chunk = chunkAt(segment, offset);
        if (chunk.isEmpty() || packed.size() > mostBytes)
            return {};
        if (isSkippableFrame(chunk))
            packed.append(chunk.sliced(skippableHeaderBytes));
        offset += chunkHeaderBytes + chunk.size();
    }
    return unpackedDigest(packed, mostBytes);
}

/// One piece more; an answer: there is none, and why.
std::optional<SegmentReader::End> SegmentReader::unpackNext(const Segment& segment, SegmentPlace& place, Pieces& pieces)
{
    if (segment.isClosed() && place.m_offset >= segment.offset + segment.length)
        return End::Whole;
    QByteArrayView chunk = chunkAt(segment, place.m_offset);
    const bool isExpected = segment.isClosed() || (chunk.isEmpty() && confirmedEnd(segment) > place.m_offset);
    if (chunk.isEmpty() && isExpected)
        chunk = chunkAt(segment, place.m_offset); // the writer may have appended it just now
    if (chunk.isEmpty())
        return !isStillThere(segment) ? End::Gone : isExpected ? End::Damaged : End::Open;
    place.m_offset += chunkHeaderBytes + chunk.size();
    const qsizetype begin = pieces.ends.empty() ? 0 : pieces.ends.back();
    ZSTD_inBuffer input { chunk.data(), size_t(chunk.size()), 0 };
    ZSTD_outBuffer output { pieces.bytes.data() + begin, size_t(mostChunkBytes) + 1, 0 };
    while (input.pos < input.size && output.pos < output.size) {
        if (ZSTD_isError(ZSTD_decompressStream(place.m_unpacker->context.get(), &output, &input)))
            return End::Damaged;
    }
    if (output.pos > size_t(mostChunkBytes)) // no writer packs more: somebody wants memory or time
        return End::Damaged;
    pieces.ends.push_back(begin + qsizetype(output.pos));
    return {};
}

void SegmentReader::unpack(const Segment& segment, SegmentPlace& place, Pieces& pieces)
{
    pieces.bytes.resize(piecesBytes + mostChunkBytes + 1);
    pieces.ends.clear();
    while (!pieces.end && (pieces.ends.empty() || pieces.ends.back() < piecesBytes))
        pieces.end = unpackNext(segment, place, pieces);
}

std::optional<SegmentReader::End> SegmentReader::tell(const Pieces& pieces, const Receiver& receiver)
{
    qsizetype begin = 0;
    for (const qsizetype end : pieces.ends) {
        if (!receiver(QByteArrayView(pieces.bytes).sliced(begin, end - begin)))
            return End::Stopped;
        begin = end;
    }
    return pieces.end;
}

SegmentReader::End SegmentReader::read(const Segment& segment, SegmentPlace& place, const Receiver& receiver)
{
    if (segment.isDamaged)
        return End::Damaged;
    m_buffer.clear(); // what was not written then may be now
    Pieces pieces;
    for (int i = 0; i < piecesBeforeThread; ++i) {
        unpack(segment, place, pieces);
        if (const std::optional<End> end = tell(pieces, receiver))
            return *end;
    }
    return readAhead(segment, place, receiver);
}

/// A thread unpacks while the receiver looks at what it has: each takes about as long.
SegmentReader::End SegmentReader::readAhead(const Segment& segment, SegmentPlace& place, const Receiver& receiver)
{
    Pieces current;
    Pieces next;
    WorkAhead unpacking; // waits for its thread before the pieces go
    unpack(segment, place, current);
    while (true) {
        if (!current.end)
            unpacking.start([&] { unpack(segment, place, next); });
        if (const std::optional<End> end = tell(current, receiver))
            return *end;
        unpacking.finish();
        std::swap(current, next);
    }
}

} // namespace lockscope
