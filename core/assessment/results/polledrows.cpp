// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/polledrows.h"

#include "families/lockrole.h"

#include <QHash>
#include <QSet>

#include <algorithm>
#include <tuple>

namespace lockscope {

namespace {

constexpr size_t mostPolledRows = 5;
/// A client that waits pauses between its requests, whereas a cache is read for every piece of work.
constexpr double fastestWaitingRate = 50;

struct PolledCandidate {
    const PolledKey* key = nullptr;
    LockPlace group {};
    qsizetype turn = 0; ///< how many keys of its group come before it
};

/// Among equals, each group gets a row before any gets a second.
void sortPolledCandidates(std::vector<PolledCandidate>& candidates)
{
    std::ranges::sort(candidates, {}, [](const PolledCandidate& candidate) {
        const PolledKey& key = *candidate.key;
        return std::tuple(key.kind, key.ttlMs >= 0, key.perSecond > fastestWaitingRate, candidate.turn, -key.perSecond,
            key.key, key.database);
    });
}

} // namespace

void choosePolledKeys(ProblemReport& report, const TraceReport* trace, const LockQuery* query)
{
    report.polledKeys.clear();
    if (!trace || report.hasCurrentHarm())
        return;

    std::vector<PolledCandidate> candidates;
    QSet<LockPlace> seen; // the masters of a Redlock have the same keys
    QHash<LockPlace, size_t> sizes;
    for (const PolledKey& key : trace->polledKeys) {
        if ((query && query->fit(key.key) == NameFit::None) || seen.contains({ key.database, key.key }))
            continue;
        seen.insert({ key.database, key.key });
        const LockPlace group(key.database, groupPatternOf(key.key));
        ++sizes[group];
        if (key.wasRead)
            candidates.push_back({ &key, group });
    }
    std::erase_if(candidates, [&sizes, query](const PolledCandidate& candidate) {
        const size_t size = sizes.value(candidate.group);
        const bool isSingledOut = query && size == 1;
        return size > mostPolledKeysOfGroup || (candidate.key->isCacheRead && !isSingledOut);
    });

    sortPolledCandidates(candidates);
    QHash<LockPlace, qsizetype> turns;
    for (PolledCandidate& candidate : candidates)
        candidate.turn = turns[candidate.group]++;
    sortPolledCandidates(candidates);

    candidates.resize(std::min(candidates.size(), mostPolledRows));
    for (const PolledCandidate& candidate : candidates)
        report.polledKeys += *candidate.key;
}

} // namespace lockscope
