// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QHash>
#include <QSet>

#include <functional>
#include <vector>

namespace lockscope {

// A job has a few locks with a long TTL or weak evidence; many such keys of one form are data. Both limits are below
// the number of similar keys that KeySelector reads where reads affect eviction.
inline constexpr qsizetype mostLongLeases = 15;
inline constexpr qsizetype mostWeakLocks = 5;

/// What keys with names of one form (`name:42`, `name:43`) tell of each other. An identifier with a lifetime of an hour
/// looks like a lock in its last minutes; the others of its form tell the difference.
class SimilarKeys {
public:
    /// A key of this form lives for longer than a lock.
    void noteLongLived(QByteArrayView key);
    /// This key is a lock only if at most `most` such keys of its form exist; with more, the form counts as long-lived.
    /// Keys that were noted earlier stop counting once `exists` is false for them.
    void noteOneOfFew(const QByteArray& key, qsizetype most, const std::function<bool(const QByteArray&)>& exists);
    [[nodiscard]] bool isLongLived(QByteArrayView key) const { return m_longLived.contains(formOf(key)); }

    /// Until all were seen once, what depends on the others waits.
    void postpone(const QByteArray& key) { m_postponed.push_back(key); }
    [[nodiscard]] std::vector<QByteArray> takePostponed() { return std::exchange(m_postponed, {}); }

    /// A hash of the name without its numbers and identifiers.
    [[nodiscard]] static size_t formOf(QByteArrayView key);

private:
    QSet<size_t> m_longLived;
    QHash<size_t, QSet<QByteArray>> m_few; ///< by form
    std::vector<QByteArray> m_postponed;
};

} // namespace lockscope
