// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/declared/namepattern.h"

#include <array>
#include <bitset>

namespace lockscope {

/// Whose patterns match a name, without holding it against each: nearly all begin or end with a byte of their own.
class NameIndex {
public:
    using Owners = std::bitset<256>;

    /// `pattern` outlives the index.
    void add(quint8 owner, const NamePattern& pattern);
    /// This one is found by every name.
    void addForAll(quint8 owner) { m_ofAll.set(owner); }
    [[nodiscard]] Owners ownersOf(QByteArrayView name) const;

private:
    struct Entry {
        const NamePattern* pattern;
        quint8 owner;
    };
    using Bucket = std::vector<Entry>;

    std::array<Bucket, 256> m_byFirst;
    std::array<Bucket, 256> m_byLast; ///< those that begin with anything
    Bucket m_others;
    Owners m_ofAll;
};

} // namespace lockscope
