// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/keycrowds.h"

#include "locks/names/similarnames.h"
#include "locks/status/possiblelock.h"
#include "watch/state/similarkeys.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostCrowds = 100'000; ///< more than any program has

} // namespace

KeyCrowds::Circles KeyCrowds::circlesOf(QByteArrayView key)
{
    const SimilarNames names = similarNamesOf(key);
    Circles circles;
    for (const SimilarName& name : names)
        circles.append({ name.hash });

    // `session:17:8f3a` differs from its peers in two segments, but both are identifiers.
    circles.append({ SimilarKeys::formOf(key) });
    if (names.size() > 2) {
        circles.append({ qHashMulti(2, key.first(names.first().size), names.size()), true });
        circles.append({ qHashMulti(3, key.sliced(names.last().from), names.size()), true });
    }
    return circles;
}

bool KeyCrowds::add(const Circles& key)
{
    const qsizetype before = m_crowds.size();
    for (const Circle& circle : key) {
        const qsizetype others = m_counts[circle.id]++ + (m_areReadsScreened ? 1 : 0);
        if (!circle.isKin && others > mostSimilarKeys && m_crowds.size() < mostCrowds)
            m_crowds.insert(circle.id);
    }
    return m_crowds.size() > before;
}

void KeyCrowds::remove(const Circles& key)
{
    for (const Circle& circle : key) {
        if (--m_counts[circle.id] <= 0)
            m_counts.remove(circle.id);
    }
}

quint64 KeyCrowds::crowdOf(const Circles& key) const
{
    const auto* crowd
        = std::ranges::find_if(key, [this](const Circle& circle) { return m_crowds.contains(circle.id); });
    return crowd == key.end() ? 0 : crowd->id;
}

qsizetype KeyCrowds::largestCircle(const Circles& key, bool isKin) const
{
    qsizetype most = 1;
    for (const Circle& circle : key) {
        if (circle.isKin == isKin)
            most = std::max(most, m_counts.value(circle.id));
    }
    return most;
}

} // namespace lockscope
