// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/unzip.h"

#define ZLIB_CONST
#include <zlib.h>

namespace lockscope {

namespace {

quint32 littleEndian(QByteArrayView bytes, qsizetype at, int size)
{
    quint32 value = 0;
    for (int i = 0; i < size; ++i)
        value |= quint32(uchar(bytes[at + i])) << (8 * i);
    return value;
}

const Bytef* zlibBytes(QByteArrayView bytes) { return reinterpret_cast<const Bytef*>(bytes.data()); }

/// `size`: as the zip tells it; nothing where that is not so.
std::optional<QByteArray> inflated(QByteArrayView packed, qsizetype size)
{
    QByteArray bytes(size, '\0');
    z_stream stream {};
    stream.next_in = zlibBytes(packed);
    stream.avail_in = uInt(packed.size());
    stream.next_out = reinterpret_cast<Bytef*>(bytes.data());
    stream.avail_out = uInt(size);
    if (inflateInit2(&stream, -MAX_WBITS) != Z_OK) // in a zip it has no head of its own
        return std::nullopt;
    const bool isWhole = inflate(&stream, Z_FINISH) == Z_STREAM_END && stream.avail_out == 0;
    inflateEnd(&stream);
    return isWhole ? std::optional(bytes) : std::nullopt;
}

} // namespace

bool isZip(QByteArrayView bytes) { return bytes.startsWith("PK\x03\x04"); }

std::optional<QByteArray> fileInZip(QByteArrayView zip, QByteArrayView ending, qsizetype largest)
{
    constexpr qsizetype endSize = 22;
    constexpr qsizetype entrySize = 46;
    constexpr qsizetype headSize = 30;
    const qsizetype end = zip.lastIndexOf(QByteArrayView("PK\x05\x06"));
    if (end < 0 || end + endSize > zip.size())
        return std::nullopt;
    qsizetype entry = littleEndian(zip, end + 16, 4);
    while (entry + entrySize <= end && zip.sliced(entry).startsWith("PK\x01\x02")) {
        const auto nameSize = qsizetype(littleEndian(zip, entry + 28, 2));
        if (entry + entrySize + nameSize > end)
            break;
        const QByteArrayView name = zip.sliced(entry + entrySize, nameSize);
        const bool isEncrypted = (littleEndian(zip, entry + 8, 2) & 1) != 0;
        const auto packedSize = qsizetype(littleEndian(zip, entry + 20, 4));
        const auto head = qsizetype(littleEndian(zip, entry + 42, 4));
        if (name.endsWith(ending) && !isEncrypted && head + headSize <= end) {
            const qsizetype begin = head + headSize + littleEndian(zip, head + 26, 2) + littleEndian(zip, head + 28, 2);
            const auto size = qsizetype(littleEndian(zip, entry + 24, 4));
            if (begin + packedSize > end || size > largest || packedSize > largest)
                return std::nullopt;
            const QByteArrayView packed = zip.sliced(begin, packedSize);
            const int method = int(littleEndian(zip, entry + 10, 2));
            std::optional<QByteArray> bytes;
            if (method == 0)
                bytes = packed.toByteArray();
            else if (method == Z_DEFLATED)
                bytes = inflated(packed, size);
            const bool isGood
                = bytes && crc32(0, zlibBytes(*bytes), uInt(bytes->size())) == littleEndian(zip, entry + 16, 4);
            return isGood ? bytes : std::nullopt;
        }
        entry += entrySize + nameSize + littleEndian(zip, entry + 30, 2) + littleEndian(zip, entry + 32, 2);
    }
    return std::nullopt;
}

} // namespace lockscope
