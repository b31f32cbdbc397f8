// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/segmentholders.h"

#include "recording/packedbytes.h"

#include <algorithm>

namespace lockscope {

void SegmentHolders::add(TokenPrint token, bool isPrefix, quint64 fence, QByteArrayView bytes)
{
    m_tokens.push_back(token);
    m_entries.push_back({ m_bytes.size(), fence, quint32(bytes.size()), isPrefix });
    if (!bytes.isEmpty())
        m_bytes.append(bytes.data(), size_t(bytes.size()));
}

/// An entry replaces what earlier ones said, so decoding a token's entries again in their order changes nothing.
const RecordedHolder* SegmentHolders::find(TokenPrint token)
{
    // A reader that asks more often probably wants all holders, and decoding them once is cheaper than searching.
    constexpr int mostSearches = 128;
    if (m_searches < mostSearches) {
        ++m_searches;
        const auto end = m_tokens.cend();
        for (auto at = std::find(m_tokens.cbegin(), end, token); at != end; at = std::find(at + 1, end, token))
            decode(size_t(at - m_tokens.cbegin()));
        return m_decoded.find(token);
    }

    for (size_t index = 0; index < m_tokens.size(); ++index)
        decode(index);
    m_tokens.clear();
    m_entries.clear();
    m_bytes.clear();
    return m_decoded.find(token);
}

void SegmentHolders::decode(size_t index)
{
    const Entry& entry = m_entries[index];
    const QByteArrayView bytes(m_bytes.data() + entry.offset, qsizetype(entry.size));
    RecordedHolder& holder = m_decoded[m_tokens[index]];
    if (entry.isPrefix) {
        holder.tokenPrefix = bytes.toByteArray().left(longestTokenPrefix);
        return;
    }
    holder.fence = entry.fence > 0 ? std::optional(qint64(entry.fence - 1)) : std::nullopt;
    holder.owner = ownerIn(bytes);
}

/// A process has a new token for each hold, so its tokens share one list of hints.
QList<OwnerHint> SegmentHolders::ownerIn(QByteArrayView encoded)
{
    constexpr qsizetype mostSharedOwners = 4096;
    const auto known = m_owners.constFind(QByteArray::fromRawData(encoded.data(), encoded.size()));
    if (known != m_owners.constEnd())
        return *known;

    QList<OwnerHint> owner;
    ByteUnpacker hints(encoded);
    for (qsizetype count = hints.count(2); count > 0; --count) {
        const QByteArray name = hints.bytes();
        owner.append({ name, QString::fromUtf8(hints.bytes()) });
    }
    if (m_owners.size() < mostSharedOwners)
        m_owners.insert(encoded.toByteArray(), owner);
    return owner;
}

} // namespace lockscope
