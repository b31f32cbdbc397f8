// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/keymembers.h"

#include <QLocale>

#include <algorithm>
#include <cmath>
#include <ranges>

namespace lockscope {

QByteArrayList KeyMembers::names() const
{
    return elements | std::views::transform(&KeyElement::name) | std::ranges::to<QByteArrayList>();
}

bool KeyMembers::hasSameContent(const KeyMembers& other) const
{
    // The TTL of a field changes by itself.
    const auto isSame = [](const KeyElement& a, const KeyElement& b) {
        return a.name == b.name && a.value == b.value && a.score == b.score;
    };
    return isWhole && other.isWhole && type == other.type && std::ranges::equal(elements, other.elements, isSame);
}

QList<bool> KeyMembers::selectedBy(QByteArrayList selectedNames) const
{
    QList<bool> flags;
    for (const KeyElement& element : elements)
        flags += selectedNames.removeOne(element.name);
    return flags;
}

QByteArray exactScoreText(const KeyElement& member)
{
    // A time must not appear with an exponent.
    const bool isOrdinary = std::abs(member.score) >= 1 && std::abs(member.score) < 1e20;
    return QByteArray::number(member.score, isOrdinary ? 'f' : 'g', QLocale::FloatingPointShortest);
}

bool MemberRelease::isVisibleIn(const KeyMembers& later) const
{
    const QByteArrayList before = previewed->names();
    const QByteArrayList now = later.names();
    return later.isWhole && std::ranges::all_of(selected, [&](const QByteArray& name) {
        return now.count(name) <= before.count(name) - selected.count(name);
    });
}

} // namespace lockscope
