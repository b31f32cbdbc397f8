// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/tokenmap.h"

#include <QHash>

#include <string>
#include <vector>

namespace lockscope {

/// What one segment says about the holders of its tokens. Most questions concern few of them, so the entries are kept
/// as bytes until a token is looked up. One thread.
class SegmentHolders {
public:
    /// `fence` and `hints` are as the entry encodes them. The bytes are copied, and may be damaged.
    void addOwner(TokenPrint token, quint64 fence, QByteArrayView hints) { add(token, false, fence, hints); }
    void addPrefix(TokenPrint token, QByteArrayView prefix) { add(token, true, 0, prefix); }

    /// Null if no entry has this token. The pointer is valid until the next call.
    [[nodiscard]] const RecordedHolder* find(TokenPrint token);
    [[nodiscard]] bool isEmpty() const { return m_tokens.empty() && m_decoded.isEmpty(); }
    [[nodiscard]] qsizetype decodedCount() const { return m_decoded.size(); } ///< of tokens

private:
    struct Entry {
        size_t offset = 0; // in m_bytes
        quint64 fence = 0;
        quint32 size = 0;
        bool isPrefix = false;
    };

    void add(TokenPrint token, bool isPrefix, quint64 fence, QByteArrayView bytes);
    void decode(size_t index);
    [[nodiscard]] QList<OwnerHint> ownerIn(QByteArrayView encoded);

    std::vector<TokenPrint> m_tokens; // of m_entries; separate, so that a search reads little memory
    std::vector<Entry> m_entries;
    std::string m_bytes;
    int m_searches = 0;
    TokenMap<RecordedHolder> m_decoded;
    QHash<QByteArray, QList<OwnerHint>> m_owners; // by their encoding
};

} // namespace lockscope
