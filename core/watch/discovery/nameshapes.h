// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <QHash>
#include <QSet>

namespace lockscope {

/// Groups key names by shape in one pass and without allocating per key: `user:17:cart` and `user:42:cart` have the
/// same shape. Identifiers are recognised as in keyTemplateOf(). Words that vary, such as user names, are recognised by
/// their number: once many different words have followed one prefix, further words there count as identifiers.
/// A name keeps its shape until clear(). Memory is bounded; one thread.
class NameShapes {
public:
    static constexpr qsizetype mostWords = 8192;

    /// A hash of the shape.
    [[nodiscard]] size_t shapeOf(QByteArrayView key);
    [[nodiscard]] qsizetype wordCount() const { return m_words.size(); }
    void clear() { *this = {}; }

private:
    /// Whether `extended`, which is `prefix` plus one word, is kept as a literal.
    [[nodiscard]] bool learn(size_t prefix, size_t extended, bool isFirstWord);

    QSet<size_t> m_words; ///< prefixes that end in a literal word
    QHash<size_t, int> m_followers; ///< how many literal words follow a prefix
    qsizetype m_firstWords = 0;
};

} // namespace lockscope
