// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/suspicions.h"

#include "families/selectedkey.h"

#include <algorithm>
#include <array>
#include <functional>

namespace lockscope {

namespace {

/// True for nearly all locks.
bool isAboveSuspicion(const LockRecord& record)
{
    return (record.hasDeadline() && !record.extras->rhythm && !record.extras->doubts) || isOnlySelected(record);
}

} // namespace

QLatin1StringView suspicionName(SuspicionKind kind)
{
    static constexpr std::array names { "no_ttl", "renewed_without_holder", "holder_gone", "held_long",
        "missed_beats" };
    static_assert(names.size() == suspicionKindCount);
    return QLatin1StringView(names[size_t(kind)]);
}

std::vector<Suspicion> suspicionsOf(const LockRecord& record)
{
    std::vector<Suspicion> result;
    if (isAboveSuspicion(record))
        return result;
    for (int kind = 0; kind < suspicionKindCount; ++kind) {
        if (const std::optional<SignFinding> found = rules::signOf(record, Sign(kind)))
            result.push_back({ SuspicionKind(kind), found->score });
    }
    std::ranges::stable_sort(result, std::greater(), &Suspicion::score);
    return result;
}

// The scores combine like independent probabilities.
int suspicionScore(const LockRecord& record)
{
    if (isAboveSuspicion(record))
        return 0;
    int healthy = 10'000;
    for (int kind = 0; kind < suspicionKindCount; ++kind) {
        if (const std::optional<SignFinding> found = rules::signOf(record, Sign(kind)))
            healthy = healthy * (100 - found->score) / 100;
    }
    return 100 - healthy / 100;
}

} // namespace lockscope
