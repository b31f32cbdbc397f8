// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "base/platform/filesystem.h"
#include "errors/diagnosis.h"
#include "recording/recordingtext.h"
#include "recording/segmentlayout.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <functional>
#include <limits>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace lockscope {

using namespace segmentfile;

namespace {

constexpr int compressionLevel = 3;
constexpr qint64 leastSegmentBytes = 64 * 1024;
constexpr qint64 usualSegmentBytes = 2 * mebibyte; // read in some 30 ms
constexpr int segmentsAtLeast = 24; // so that what goes at a time is less than a twentieth
constexpr int segmentsAtMost = 100; // of full ones, so that the table has room for those that time ended
constexpr qint64 reservedBytes = 4 * (chunkHeaderBytes + mostPackedBytes); // see SegmentWriter::hasRoom()

QByteArray skippableFrameOf(QByteArrayView content)
{
    QByteArray frame;
    putFixed(frame, quint32(ZSTD_MAGIC_SKIPPABLE_START));
    putFixed(frame, quint32(content.size()));
    return frame.append(content);
}

/// Returns nothing on failure.
QByteArray packedDigest(QByteArrayView digest)
{
    QByteArray packed(qsizetype(ZSTD_compressBound(size_t(digest.size()))), Qt::Uninitialized);
    const size_t size
        = ZSTD_compress(packed.data(), size_t(packed.size()), digest.data(), size_t(digest.size()), compressionLevel);
    return ZSTD_isError(size) ? QByteArray() : packed.first(qsizetype(size));
}

} // namespace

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

std::unexpected<Error> SegmentWriter::fault(const QString& cause) const
{
    return fail(ErrorKind::Storage, RecordingText::tr("recording file %1: %2").arg(m_path, cause));
}

std::unexpected<Error> SegmentWriter::systemFault(int errorNumber) const
{
    return fail(storageError(fault(qt_error_string(errorNumber)).error().detail, errorNumber));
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

} // namespace lockscope
