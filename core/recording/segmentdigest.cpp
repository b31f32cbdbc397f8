// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/segmentdigest.h"

#include <algorithm>
#include <array>

#include <zlib.h>

// A digest consists of its layout number, the time of the last entry, the number of unread holds, a Bloom filter of
// the changes, and the outline. The filter and the outline are each preceded by their length. The functions below
// define the bits of the filter, so a change to any of them needs a new layout number. Readers ignore a digest with an
// unknown one.

namespace lockscope {

namespace {

constexpr quint8 digestLayout = 1;
constexpr size_t filterBitsPerChange = 11;
constexpr size_t filterProbes = 7;

quint32 digestHashOf(QByteArrayView key)
{
    return quint32(::crc32(0, reinterpret_cast<const Bytef*>(key.data()), uInt(key.size())));
}

quint64 changeCode(quint32 keyHash, LockChange change) { return quint64(keyHash) << 8 | quint8(change); }

/// Each bit comes from one further step of a linear congruential generator.
std::array<quint64, filterProbes> filterBitsOf(quint64 code, qsizetype filterBytes)
{
    std::array<quint64, filterProbes> bits {};
    for (quint64& bit : bits) {
        code = code * 6364136223846793005ULL + 1442695040888963407ULL;
        bit = ((code >> 32) * quint64(filterBytes) * 8) >> 32;
    }
    return bits;
}

bool filterContains(const QByteArray& filter, quint64 code)
{
    const auto isSet = [&filter](quint64 bit) { return (quint8(filter[qsizetype(bit / 8)]) >> (bit % 8) & 1) != 0; };
    return std::ranges::all_of(filterBitsOf(code, filter.size()), isSet);
}

QByteArray filterOfChanges(std::vector<quint64> codes)
{
    // A key that moves between slots was noted several times.
    std::ranges::sort(codes);
    codes.erase(std::unique(codes.begin(), codes.end()), codes.end());

    QByteArray filter(qsizetype(codes.size() * filterBitsPerChange / 8 + 8), '\0');
    char* const bytes = filter.data();
    for (const quint64 code : codes) {
        for (const quint64 bit : filterBitsOf(code, filter.size()))
            bytes[bit / 8] = char(bytes[bit / 8] | 1 << (bit % 8));
    }
    return filter;
}

} // namespace

std::optional<SegmentDigest> SegmentDigest::decode(QByteArrayView bytes)
{
    ByteUnpacker in(bytes);
    if (in.byte() != digestLayout)
        return std::nullopt;

    SegmentDigest digest;
    digest.m_lastMs = in.signedNumber();
    digest.m_unreadHolds = in.number();
    digest.m_filter = in.bytes();
    digest.m_outline = in.bytes();
    const bool isWhole = in.isGood() && in.isAtEnd() && !digest.m_filter.isEmpty();
    return isWhole ? std::optional(digest) : std::nullopt;
}

bool SegmentDigest::mayHaveChanged(QByteArrayView key, LockChange least) const
{
    const quint32 hash = digestHashOf(key);
    return filterContains(m_filter, changeCode(hash, LockChange::Holders))
        || (least != LockChange::Holders && filterContains(m_filter, changeCode(hash, LockChange::Details)));
}

void DigestMaker::noteName(quint32 slot, QByteArrayView key)
{
    m_slots.at(slot) = { digestHashOf(key), LockChange::None };
    noteChange(slot, LockChange::Holders);
}

void DigestMaker::noteChange(quint32 slot, LockChange change)
{
    NamedSlot& named = m_slots.at(slot);
    if (!m_hasState || change <= named.noted)
        return;

    named.noted = change;
    m_changes.push_back(changeCode(named.keyHash, change));
}

void DigestMaker::addToOutline(QByteArrayView entry)
{
    if (m_hasState && m_outline.size() <= mostBytes)
        m_outline.append(entry);
}

QByteArray DigestMaker::encode(qint64 lastMs) const
{
    BytePacker out;
    out.byte(digestLayout);
    out.signedNumber(lastMs);
    out.number(m_unreadHolds);
    out.bytes(filterOfChanges(m_changes));
    out.bytes(m_outline);
    return m_hasState && out.size() <= mostBytes ? out.written() : QByteArray();
}

} // namespace lockscope
