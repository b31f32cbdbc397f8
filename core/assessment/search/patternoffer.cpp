// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/search/patternoffer.h"

#include "base/config/typedbytes.h"
#include "base/text/globpattern.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The watch compares each key with every pattern.
constexpr qsizetype mostOfferedGroups = 50;

/// Locks that never have a TTL are recommended even if they are unlikely, because that is how stuck locks look.
bool isRecommendedProposal(const PatternProposal& proposal)
{
    constexpr float likely = 0.5F;
    return proposal.confidence >= likely || (proposal.count > 0 && proposal.noTtl == proposal.count);
}

/// A pattern that matches the stars of the group's name matches whatever they stand for.
bool selectsWholeGroup(const QByteArray& match, const SeenLockGroup& group)
{
    if (group.name.isEmpty())
        return false;
    return match == group.match || (globMatches(match, group.firstKey) && globMatches(match, group.name));
}

} // namespace

QList<SeenLockGroup> seenLockGroupsOf(const LockAccount& account)
{
    QList<SeenLockGroup> groups;
    for (auto entry = account.totals().cbegin(); entry != account.totals().cend(); ++entry) {
        const QByteArray& pattern = entry.key().second;
        SeenLockGroup group { pattern, pattern, entry->firstKey, entry->family, entry->acquisitions };
        if (!pattern.isEmpty() && !entry->hasOtherKeys) {
            group.name = entry->firstKey;
            group.match = literalPattern(entry->firstKey);
        }
        if (globMatchesAll(group.match))
            group.match.clear();
        groups += group;
    }

    std::ranges::sort(
        groups, {}, [](const SeenLockGroup& group) { return std::pair(-group.acquisitions, group.name); });
    return groups;
}

QList<OfferedPattern> offeredPatterns(const QList<PatternProposal>& proposals, const QList<SeenLockGroup>& groups)
{
    QList<OfferedPattern> offers;
    for (const PatternProposal& proposal : proposals) {
        const bool isWatchedGroup = std::ranges::count(groups, proposal.match, &SeenLockGroup::match) > 0;
        offers.append({ .proposal = proposal, .isRecommended = isWatchedGroup || isRecommendedProposal(proposal) });
    }

    for (const SeenLockGroup& group : groups) {
        const auto selectsIt = [&group](const OfferedPattern& offer) {
            return offer.isRecommended && selectsWholeGroup(offer.proposal.match, group);
        };
        const bool hasRoom = offers.size() - proposals.size() < mostOfferedGroups;
        if (!hasRoom || group.match.isEmpty() || std::ranges::any_of(std::as_const(offers), selectsIt))
            continue;

        const PatternProposal seen { .match = group.match, .family = group.family, .examples = { group.firstKey } };
        offers.append({ .proposal = seen, .isSampled = false, .isRecommended = true });
    }

    for (OfferedPattern& offer : offers) {
        for (const SeenLockGroup& group : groups)
            offer.acquisitions += selectsWholeGroup(offer.proposal.match, group) ? group.acquisitions : 0;
    }
    std::ranges::stable_sort(offers, std::ranges::greater(), &OfferedPattern::acquisitions);
    return offers;
}

QList<SeenLockGroup> groupsLeftOutBy(const QByteArrayList& matches, QList<SeenLockGroup> groups)
{
    groups.removeIf([&matches](const SeenLockGroup& group) {
        return std::ranges::any_of(matches, [&group](const QByteArray& one) { return selectsWholeGroup(one, group); });
    });
    return groups;
}

} // namespace lockscope
