// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keytype.h"
#include "redis/link/connection.h"

#include <QSet>

#include <optional>

namespace lockscope {

/// The keys that match a glob and have a type.
struct TypeFilter {
    QByteArray glob;
    KeyType type = KeyType::String;
};

/// Learns the types of many keys without a command for each. Every SCAN call is preceded by a twin with MATCH and TYPE.
/// If both return the same cursor, they covered the same keys, so a matching key that only the plain call returned has
/// another type. Otherwise nothing is concluded about that page. One thread; outlives the replies.
class TypeProbe {
public:
    /// Returns the filter for the next call, or null for none.
    using Source = UniqueFunction<const TypeFilter*()>;

    void setSource(Source source) { m_source = std::move(source); }
    /// Sends the twin of the call that the caller sends next.
    void sendBefore(Connection& connection, const QByteArray& cursor, const QByteArray& count);
    /// Call for every reply to a plain call. `cursor`: that of the reply; empty if the reply is not used.
    void beginPage(QByteArrayView cursor);
    /// A type that this key of the current page does not have, if that is known.
    [[nodiscard]] std::optional<KeyType> excludedType(QByteArrayView key) const;

private:
    struct Page {
        TypeFilter filter;
        QByteArray cursor;
        QSet<QByteArray> keys {};
    };

    Source m_source;
    std::optional<Page> m_twin; ///< until the plain call's reply arrives
    std::optional<Page> m_page;
    int m_misses = 0; ///< consecutive twins that were of no use
};

} // namespace lockscope
