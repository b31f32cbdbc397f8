// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QHashFunctions>

namespace lockscope {

/// A Redis key with its hash, for a QHash on a hot path. QHash stores no hashes, so with plain keys each collision,
/// removal and resize reads the bytes of other keys, which are rarely in the CPU cache. A value.
class HashedKey {
public:
    /// Shares the bytes of `key`.
    explicit HashedKey(QByteArray key)
        : m_hash(qHash(key, QHashSeed::globalSeed()))
        , m_key(std::move(key))
    {
    }
    /// For lookups only: does not copy the bytes, which must outlive the result.
    [[nodiscard]] static HashedKey borrow(QByteArrayView key)
    {
        return HashedKey(QByteArray::fromRawData(key.data(), key.size()));
    }

    friend bool operator==(const HashedKey& a, const HashedKey& b)
    {
        return a.m_hash == b.m_hash && a.m_key == b.m_key;
    }
    friend size_t qHash(const HashedKey& key, size_t /*seed*/ = 0) noexcept { return key.m_hash; }

private:
    size_t m_hash;
    QByteArray m_key;
};

} // namespace lockscope
