// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/result.h"

#include <QByteArray>
#include <QFile>

#include <array>
#include <bitset>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace lockscope {

// The file of a recording: segments of a compressed stream of bytes, each of which can be read without the others, and
// a table of them at the file's start. segmentfile.cpp describes the format.

inline constexpr qint64 mebibyte = 1024 * 1024;

/// How much of the past a recording keeps; beyond it whole segments go, the oldest first. 0: no limit.
struct RecordingLimits {
    qint64 bytes = 256 * mebibyte;
    Milliseconds age = std::chrono::hours(7 * 24);

    friend bool operator==(const RecordingLimits&, const RecordingLimits&) = default;
};
inline constexpr qint64 leastRecordingBytes = mebibyte;

/// One segment as the table has it. Times are wall clock, ms since the epoch.
struct Segment {
    quint64 sequence = 0; ///< from 1, in the order of writing; 0: the place in the table is free
    qint64 offset = 0;
    qint64 length = 0; ///< 0: it is being written, or its writer was killed
    qint64 startMs = 0;
    qint64 endMs = 0; ///< 0 as above
    bool beginsRecording = false; ///< nobody was recording just before it
    bool isDamaged = false; ///< stands for segments whose index entries are unreadable; `startMs` is 0 if unknown

    [[nodiscard]] bool isFree() const { return sequence == 0; }
    [[nodiscard]] bool isClosed() const { return length > 0; }
};

/// What stands before the first segment.
namespace segmentfile {
inline constexpr char magic[] = "LOCKSCOPE-RECORDING\n"; ///< 20 bytes; the MIME type goes by it
inline constexpr quint16 version = 2; ///< adds entries to version 1, whose segments are read unchanged
inline constexpr qsizetype places = 168; ///< of the table
inline constexpr qint64 headerBytes = 64;
inline constexpr qint64 placeBytes = 48;
inline constexpr qint64 dataStart = headerBytes + places * placeBytes;
/// Of raw bytes that are compressed and written together.
inline constexpr qsizetype mostChunkBytes = 24 * 1024;
/// A shorter segment is read so quickly that it gets no digest.
inline constexpr qint64 leastDigestedBytes = 16 * 1024;
} // namespace segmentfile

/// The one writer of a recording. Blocks while it writes; one thread. A kill at any moment costs what was not yet
/// appended. Errors are of kind Storage, and Taken where another program writes the file.
class SegmentWriter {
public:
    /// Makes the file, mode 0600, or goes on behind what it has.
    [[nodiscard]] static Result<std::unique_ptr<SegmentWriter>> open(
        const QString& path, const RecordingLimits& limits, qint64 nowMs);
    ~SegmentWriter(); ///< closes the segment at the time of the last tick()
    Q_DISABLE_COPY(SegmentWriter)

    /// Ends the segment, if there is one, and begins the next, where `wantedBytes` fit before the file's limit or else
    /// at the file's start. What can be read without the others begins here.
    [[nodiscard]] Status beginSegment(qint64 nowMs, bool beginsRecording, qint64 wantedBytes);
    /// Forgets the segment that was begun: the next one takes its place.
    [[nodiscard]] Status dropSegment();
    /// Whether it is time for the next segment; `stateBytes`: what its beginning will take.
    [[nodiscard]] bool isSegmentFull(qint64 nowMs, qint64 stateBytes) const;
    /// Whether the next four append() surely have room in this segment. If not, begin another.
    [[nodiscard]] bool hasRoom() const;
    /// No other segment has more room than this one: if it has too little, the limit is too small.
    [[nodiscard]] bool isAtStart() const { return m_segment.offset == segmentfile::dataStart; }
    /// At most mostChunkBytes.
    [[nodiscard]] Status append(QByteArrayView raw);
    /// Stores a summary of the open segment at its end; nothing may be appended afterwards. The digest is omitted if it
    /// is empty, does not fit, or would add more than a quarter to the segment.
    [[nodiscard]] Status appendDigest(QByteArrayView digest);
    /// Says that everything until now is recorded, and lets go of what is too old. At least once a second. Errors: the
    /// file was deleted or truncated, or the disk refuses.
    [[nodiscard]] Status tick(qint64 nowMs);
    [[nodiscard]] qint64 segmentBytes() const { return m_end - m_segment.offset; }
    [[nodiscard]] qint64 fileBytes() const;

private:
    struct Compressor;
    SegmentWriter(const QString& path, const RecordingLimits& limits);
    [[nodiscard]] Status openFile();
    [[nodiscard]] Status takeOver(qint64 nowMs);
    [[nodiscard]] qint64 endOfChunks(const Segment& segment) const;
    [[nodiscard]] Status shrink();
    [[nodiscard]] Status writePlace(size_t place, const Segment& segment);
    [[nodiscard]] Status checkNotTruncated();
    [[nodiscard]] Status writeAt(qint64 offset, QByteArrayView bytes);
    [[nodiscard]] Status writeChunk(QByteArrayView packed);
    [[nodiscard]] Status makeRoom(qint64 from, qint64 to);
    [[nodiscard]] Status release(size_t place);
    [[nodiscard]] Status closeSegment();
    [[nodiscard]] Result<size_t> findPlace();
    [[nodiscard]] Status dropOld(qint64 nowMs);
    [[nodiscard]] qint64 fileLimit() const;
    [[nodiscard]] std::unexpected<Error> fault(const QString& cause) const;
    [[nodiscard]] std::unexpected<Error> systemFault(int errorNumber) const;
    [[nodiscard]] qint64 targetBytes() const;

    const QString m_path;
    const RecordingLimits m_limits;
    int m_descriptor = -1;
    std::array<Segment, segmentfile::places> m_table;
    std::bitset<segmentfile::places> m_damagedPlaces; // kept, so that readers continue to report the loss
    quint64 m_damagedUntil = 0; // the highest sequence that these entries can have had
    Segment m_segment; // the open one; sequence 0: none
    size_t m_place = 0; // of it
    qint64 m_end = segmentfile::dataStart; // where the next byte goes
    qint64 m_writtenEnd = 0; // the file is at least this long, unless another program has truncated it
    quint64 m_lastSequence = 0;
    qint64 m_lastTickMs = 0;
    std::unique_ptr<Compressor> m_compressor;
};

/// How far a segment was read, to go on there when more was written.
class SegmentPlace {
public:
    explicit SegmentPlace(const Segment& segment);
    ~SegmentPlace();
    SegmentPlace(SegmentPlace&&) noexcept;
    SegmentPlace& operator=(SegmentPlace&&) noexcept;

private:
    friend class SegmentReader;
    struct Unpacker;
    qint64 m_offset;
    std::unique_ptr<Unpacker> m_unpacker;
};

/// Reads a recording while somebody may write it, without holding that up. One thread; of a long segment another one
/// unpacks what comes next.
class SegmentReader {
public:
    /// How the reading of a segment ended.
    enum class End : quint8 {
        Whole,
        Open, ///< all that is written so far
        Damaged, ///< bytes are not what was written; what came before them was good
        Gone, ///< its place was used again meanwhile
        Stopped, ///< by the receiver
    };
    /// Takes the raw bytes of one append(), in order; false stops.
    using Receiver = std::function<bool(QByteArrayView raw)>;

    /// Errors: Unreadable (it is no recording, or cannot be opened), NotSupported (of a later version).
    [[nodiscard]] static Result<std::unique_ptr<SegmentReader>> open(const QString& path);

    /// As the file has them now, in the order of writing. If the index is damaged, each range of missing sequences
    /// is one segment that reads as End::Damaged.
    [[nodiscard]] std::vector<Segment> segments();
    /// Until when the file was surely being written; ms since the epoch.
    [[nodiscard]] qint64 recordedUntilMs();
    /// From `place` on, and leaves it behind what was read; after Stopped it is of no use.
    [[nodiscard]] End read(const Segment& segment, SegmentPlace& place, const Receiver& receiver);
    [[nodiscard]] End read(const Segment& segment, const Receiver& receiver)
    {
        SegmentPlace start(segment);
        return read(segment, start, receiver);
    }
    /// What appendDigest() got, if that was at most `mostBytes`. Empty if the segment has no digest, is open, or is
    /// damaged anywhere: all of its checksums are verified.
    [[nodiscard]] QByteArray digestOf(const Segment& segment, qsizetype mostBytes);
    [[nodiscard]] qint64 fileBytes() const { return m_file.size(); }
    [[nodiscard]] QString path() const { return m_file.fileName(); }
    /// Whether the file is still the one of that name.
    [[nodiscard]] bool isInPlace() const;

private:
    /// Unpacked pieces, one behind the other.
    struct Pieces {
        QByteArray bytes;
        std::vector<qsizetype> ends;
        std::optional<End> end; ///< none follow
    };
    explicit SegmentReader(const QString& path)
        : m_file(path)
    {
    }
    [[nodiscard]] qint64 confirmedEnd(const Segment& segment);
    [[nodiscard]] bool isStillThere(const Segment& segment);
    [[nodiscard]] QByteArrayView chunkAt(const Segment& segment, qint64 offset);
    [[nodiscard]] std::optional<End> unpackNext(const Segment& segment, SegmentPlace& place, Pieces& pieces);
    void unpack(const Segment& segment, SegmentPlace& place, Pieces& pieces);
    [[nodiscard]] static std::optional<End> tell(const Pieces& pieces, const Receiver& receiver);
    [[nodiscard]] End readAhead(const Segment& segment, SegmentPlace& place, const Receiver& receiver);

    QFile m_file;
    QByteArray m_buffer; // packed bytes of the file
    qint64 m_bufferOffset = 0;
};

} // namespace lockscope
