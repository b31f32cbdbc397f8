// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/segmentfile.h"

#include <zstd.h>

// The parts of the file format that both SegmentWriter and SegmentReader need. segmentfile.cpp describes the format and
// defines these functions. They are pure, for any thread.

namespace lockscope::segmentfile {

inline constexpr qint64 aliveOffset = 32; // in the header: until when it was surely being written
inline constexpr qint64 chunkHeaderBytes = 8;
inline constexpr qint64 mostPackedBytes = ZSTD_COMPRESSBOUND(mostChunkBytes) + 64; // of a chunk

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

/// Includes the sequence, so that a chunk that an older segment has left at the same place is invalid.
[[nodiscard]] quint32 chunkChecksum(quint64 sequence, QByteArrayView payload);
/// The index entry of a segment.
[[nodiscard]] QByteArray placeBytesOf(const Segment& segment);
/// The index entries that are unreadable and may have listed a segment. `head` starts at offset 0.
[[nodiscard]] std::bitset<places> damagedPlacesIn(QByteArrayView head);
/// The sequence of the segment that was open at the last heartbeat; 0 if there was none.
[[nodiscard]] quint64 heartbeatSequenceIn(QByteArrayView header);
/// Errors: Unreadable if the file is no recording, NotSupported if a later version wrote it.
[[nodiscard]] Status checkHeader(QByteArrayView header, const QString& path);
/// How far an open segment is known to have been written. Without this, damage would look like its end.
[[nodiscard]] qint64 confirmedEndIn(QByteArrayView header, const Segment& segment);
/// One segment for each index entry. That of an unused or damaged entry is free.
[[nodiscard]] std::vector<Segment> segmentsIn(QByteArrayView table);
/// The payload of the chunk at the start of `bytes`; nothing if no complete and intact chunk is there.
[[nodiscard]] std::optional<QByteArrayView> chunkIn(QByteArrayView bytes, quint64 sequence);

} // namespace lockscope::segmentfile
