// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QHash>
#include <QSet>

#include <functional>

namespace lockscope {

/// Tells whether a key that only a cached script suggests as a lock is one of a few in its group. Unlike SimilarKeys,
/// its answer affects no other key. Bounded; one thread.
class FewKeys {
public:
    static constexpr qsizetype mostKeys = 15;
    using ExistsTest = std::function<bool(const QByteArray& key)>;

    /// Counts the key. Returns false once more than `mostKeys` keys of its group have existed together.
    [[nodiscard]] bool admit(const QByteArray& key, const ExistsTest& exists);
    /// The keys that were admitted before their group grew too large.
    [[nodiscard]] QByteArrayList takeOutnumbered() { return std::exchange(m_outnumbered, {}); }

private:
    QHash<QByteArray, QSet<QByteArray>> m_few; ///< by group pattern
    QSet<QByteArray> m_crowded; ///< group patterns
    QByteArrayList m_outnumbered;
};

} // namespace lockscope
