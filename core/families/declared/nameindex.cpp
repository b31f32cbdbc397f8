// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/declared/nameindex.h"

namespace lockscope {

void NameIndex::add(quint8 owner, const NamePattern& pattern)
{
    if (pattern.matchesAll())
        addForAll(owner);
    else if (const int first = pattern.firstByte(); first >= 0)
        m_byFirst[size_t(first)].push_back({ &pattern, owner });
    else if (const int last = pattern.lastByte(); last >= 0)
        m_byLast[size_t(last)].push_back({ &pattern, owner });
    else
        m_others.push_back({ &pattern, owner });
}

NameIndex::Owners NameIndex::ownersOf(QByteArrayView name) const
{
    Owners owners = m_ofAll;
    const auto ask = [&](const Bucket& bucket) {
        for (const Entry& entry : bucket) {
            if (!owners.test(entry.owner) && entry.pattern->matches(name))
                owners.set(entry.owner);
        }
    };
    ask(m_others);
    if (!name.isEmpty()) {
        ask(m_byFirst[quint8(name.front())]);
        ask(m_byLast[quint8(name.back())]);
    }
    return owners;
}

} // namespace lockscope
