// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/pooledkeys.h"

#include "families/lockrole.h"
#include "locks/names/similarnames.h"

#include <algorithm>

namespace lockscope {

QByteArrayList poolPatternsOf(const QByteArray& key)
{
    SimilarNames names = similarNamesOf(key);
    // Names go from the general to the particular.
    std::ranges::stable_sort(names, std::greater<>(), &SimilarName::from);

    QByteArrayList patterns;
    for (const SimilarName& name : names)
        patterns += patternOf(key, name);
    patterns.removeAll(groupPatternOf(key));
    return patterns;
}

bool isInPool(const QByteArray& key, const QByteArray& pattern)
{
    const auto isPool = [&](const SimilarName& name) { return patternOf(key, name) == pattern; };
    return std::ranges::any_of(similarNamesOf(key), isPool) || groupPatternOf(key) == pattern;
}

QByteArray sharedPoolOf(const QByteArrayList& keys)
{
    const QByteArray group = groupPatternOf(keys.value(0));
    const auto other = std::ranges::find_if(keys, [&](const QByteArray& key) { return groupPatternOf(key) != group; });
    if (other == keys.end())
        return {};

    // One of the two groups may have the pool's own pattern, as `lock:user:bob7` has.
    for (const QByteArrayList pools = poolPatternsOf(keys.first()) + poolPatternsOf(*other);
         const QByteArray& pool : pools) {
        if (std::ranges::all_of(keys, [&pool](const QByteArray& key) { return isInPool(key, pool); }))
            return pool;
    }
    return {};
}

QByteArray poolOfExpiries(const QByteArrayList& keys)
{
    return keys.size() < fewestPooledKeys ? QByteArray() : sharedPoolOf(keys);
}

QByteArray groupOrPoolOf(const QByteArrayList& keys)
{
    const QByteArray pool = poolOfExpiries(keys);
    return pool.isEmpty() && !keys.isEmpty() ? groupPatternOf(keys.first()) : pool;
}

} // namespace lockscope
