// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/workahead.h"
#include "recording/recordingtext.h"
#include "recording/segmentlayout.h"

#include <QFileInfo>

#include <algorithm>
#include <cerrno>

#include <sys/stat.h>
#include <unistd.h>

namespace lockscope {

using namespace segmentfile;

namespace {

constexpr qsizetype skippableHeaderBytes = 8; // zstd's magic number and the length
constexpr qsizetype bufferBytes = 256 * 1024; // read at a time
constexpr qsizetype piecesBytes = 256 * 1024; // unpacked at a time
constexpr int piecesBeforeThread = 2; // less than that is read faster than a thread begins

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

/// No other chunk can start with these bytes, because they would announce a block that exceeds zstd's limit.
bool isSkippableFrame(QByteArrayView chunk)
{
    return chunk.size() >= skippableHeaderBytes && takeFixed<quint32>(chunk, 0) == ZSTD_MAGIC_SKIPPABLE_START;
}

/// Returns nothing on failure.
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
    return std::ranges::contains(now, segment.sequence, &Segment::sequence);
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
