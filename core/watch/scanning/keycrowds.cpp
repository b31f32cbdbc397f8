// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/keycrowds.h"

#include "locks/names/similarnames.h"
#include "locks/status/possiblelock.h"
#include "watch/state/similarkeys.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Names that differ in several words are not similar, but a table of them must not fill the sample.
constexpr qsizetype mostKeysOfNamespace = 3000;
constexpr qsizetype mostCrowds = 100'000; ///< more than any program has

} // namespace

KeyCrowds::Circles KeyCrowds::circlesOf(QByteArrayView key)
{
    const SimilarNames names = similarNamesOf(key);
    Circles circles;
    for (const SimilarName& name : names)
        circles.append({ name.hash, mostSimilarKeys });

    // `session:17:8f3a` differs from its peers in two segments, but both are identifiers.
    circles.append({ SimilarKeys::formOf(key), mostSimilarKeys });
    if (names.size() > 2)
        circles.append({ qHashMulti(2, key.first(names.first().size), names.size()), mostKeysOfNamespace });
    return circles;
}

bool KeyCrowds::add(const Circles& key)
{
    const qsizetype before = m_crowds.size();
    for (const Circle& circle : key) {
        const qsizetype others = m_counts[circle.id]++ + (m_areReadsScreened ? 1 : 0);
        if (others > circle.mostOthers && m_crowds.size() < mostCrowds)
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

qsizetype KeyCrowds::companyOf(const Circles& key) const
{
    qsizetype most = 1;
    for (const Circle& circle : key) {
        if (circle.mostOthers == mostSimilarKeys)
            most = std::max(most, m_counts.value(circle.id));
    }
    return most;
}

} // namespace lockscope
