// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/slowholds.h"

#include "assessment/advice/chance.h"

#include <algorithm>
#include <cmath>
#include <optional>

namespace lockscope {

namespace {

/// The logarithms of some hold times.
struct LogLengths {
    double count = 0;
    double sum = 0;
    double squares = 0;

    /// A negative `sign` removes the holds.
    void add(const HoldLengths::Bucket& bucket, int sign)
    {
        // Round trips blur the lengths below a millisecond.
        const double value = std::log(std::max(double(bucket.sumUs) / double(bucket.count), 1000.0));
        const auto weight = double(sign * bucket.count);
        count += weight;
        sum += weight * value;
        squares += weight * value * value;
    }
    [[nodiscard]] double mean() const { return sum / count; }
    [[nodiscard]] double deviation() const { return std::sqrt(std::max(squares / count - mean() * mean(), 0.0)); }
};

struct HoldDivision {
    qint64 leastSlowMs = 0;
    HoldLengths usual {};
    HoldLengths slow {};
    bool isDistinct = false; ///< the slow holds are worth mentioning without an owner
    double variance = 0; ///< between the two parts
    qint64 slowWaitedUs = 0; ///< the slow holds' share of the time waited
};

/// The owners of one kind that have the slow holds.
struct SlowOwners {
    SlowHolds holds {};
    qint64 misfits = 0; ///< their usual holds, and the slow holds of others
};

/// Any wide spread of lengths can be cut in two, but its halves are less than 1.8 times their deviations apart.
bool areTwoKindsOfHold(const LogLengths& usual, const LogLengths& slow)
{
    // A few requests that have nothing to do are not the usual ones.
    const bool areUsualCommon = 3 * usual.count >= slow.count;
    return areUsualCommon && slow.mean() - usual.mean() >= 2 * (usual.deviation() + slow.deviation());
}

/// Nothing if the longer part is not far longer.
std::optional<HoldDivision> holdDivisionAt(const HoldLengths& lengths, qint64 leastSlowMs, bool mayBeDistinct)
{
    // The scheduler of a busy computer alone can lengthen holds by this much.
    constexpr qint64 leastDistinctUs = 20'000;

    HoldDivision division { leastSlowMs, lengths.below(leastSlowMs), lengths.atLeast(leastSlowMs) };
    const qint64 usualUs = std::max<qint64>(division.usual.medianUs(), 1000);
    const qint64 slowUs = division.slow.medianUs();
    if (slowUs < slowHoldFactor * usualUs)
        return {};

    division.isDistinct = mayBeDistinct && slowUs - usualUs >= leastDistinctUs;
    return division;
}

/// Otsu's method, among the cuts whose slow holds account for a third of the time waited.
std::optional<HoldDivision> bestHoldDivision(const HoldsByOwner& group)
{
    LogLengths usual;
    LogLengths slow;
    for (const HoldLengths::Bucket& bucket : group.lengths.buckets())
        slow.add(bucket, 1);
    qint64 slowWaitedUs = 0;
    for (const auto& [index, waitedUs] : group.waitedUsByBucket)
        slowWaitedUs += waitedUs;

    std::optional<HoldDivision> best;
    for (const HoldLengths::Bucket& bucket : group.lengths.buckets()) {
        if (usual.count >= leastComparedHolds && 3 * slowWaitedUs >= group.waitedUs) {
            const double variance = usual.count * slow.count * std::pow(slow.mean() - usual.mean(), 2);
            const bool mayBeDistinct = 2 * slowWaitedUs >= group.waitedUs && areTwoKindsOfHold(usual, slow);
            const std::optional<HoldDivision> division
                = holdDivisionAt(group.lengths, group.lengths.shortestMsOf(bucket), mayBeDistinct);

            if (division
                && (!best || std::pair(division->isDistinct, variance) > std::pair(best->isDistinct, best->variance))) {
                best = division;
                best->variance = variance;
                best->slowWaitedUs = slowWaitedUs;
            }
        }

        usual.add(bucket, 1);
        slow.add(bucket, -1);
        if (const auto waited = group.waitedUsByBucket.find(bucket.index); waited != group.waitedUsByBucket.end())
            slowWaitedUs -= waited->second;
    }
    return best;
}

bool hasSlowHoldsBeyondChance(
    const HoldOwner& owner, SlowHolds::Owner kind, qint64 candidates, const HoldDivision& division)
{
    const qint64 ownSlow = owner.lengths.atLeast(division.leastSlowMs).count();

    // A pool keeps to one connection for a while, which then has all holds of a time in which everything is slow.
    const bool isOnlyItsTime = kind == SlowHolds::Owner::Connection && 4 * owner.contrasts < ownSlow;
    if (ownSlow < 2 || isOnlyItsTime)
        return false;

    const qint64 all = division.usual.count() + division.slow.count();
    return isBeyondChance(chanceOfDrawing(ownSlow, owner.lengths.count(), division.slow.count(), all), candidates);
}

std::optional<SlowOwners> slowOwnersOf(const HoldOwners& owners, SlowHolds::Owner kind, const HoldDivision& division)
{
    const HoldOwner* worst = nullptr;
    HoldOwner together;
    qint64 count = 0;
    for (const HoldOwner& owner : owners.listed) {
        if (!hasSlowHoldsBeyondChance(owner, kind, owners.listed.size() + owners.omitted, division))
            continue;

        together.lengths.add(owner.lengths);
        together.waitedUs += owner.waitedUs;
        count += owner.waitedUs > 0 ? 1 : 0;
        worst = !worst || owner.waitedUs > worst->waitedUs ? &owner : worst;
    }

    // Their long holds may be on keys that nobody else wants, while clients wait for the slow holds of others.
    if (!worst || 10 * together.waitedUs < 7 * division.slowWaitedUs)
        return {};

    // In a long trace, even a slight difference is beyond chance.
    const qint64 ownHolds = together.lengths.count();
    const qint64 ownSlow = together.lengths.atLeast(division.leastSlowMs).count();
    const qint64 otherHolds = division.usual.count() + division.slow.count() - ownHolds;
    const qint64 otherSlow = division.slow.count() - ownSlow;
    const bool haveMost = 10 * ownSlow >= 7 * division.slow.count();
    const bool areSlowFarMoreOften
        = double(ownSlow) * double(otherHolds) >= slowHoldFactor * double(otherSlow) * double(ownHolds);
    if (!haveMost || !areSlowFarMoreOften)
        return {};

    const HoldLengths slow = worst->lengths.atLeast(division.leastSlowMs);
    return SlowOwners { { division.slow.count(), slow.medianUs() / 1000, division.usual.medianUs() / 1000, kind,
                            worst->client, worst->label, slow.count(), count - 1 },
        ownHolds - ownSlow + otherSlow };
}

} // namespace

SlowHolds slowHoldsOf(const HoldsByOwner& group)
{
    using enum SlowHolds::Owner;
    const std::optional<HoldDivision> division = group.waitedUs > 0 ? bestHoldDivision(group) : std::nullopt;
    if (!division)
        return {};

    // The slow holds of a connection are also those of its client, so a later kind must fit clearly better.
    std::optional<SlowOwners> best;
    for (const auto& [kind, owners] :
        { std::pair(Client, &group.clients), std::pair(Key, &group.keys), std::pair(Connection, &group.connections) }) {
        const std::optional<SlowOwners> found = slowOwnersOf(*owners, kind, *division);
        if (found && (!best || 2 * (found->misfits + 1) < best->misfits))
            best = found;
    }

    if (best)
        return best->holds;
    if (!division->isDistinct)
        return {};
    return { division->slow.count(), division->slow.medianUs() / 1000, division->usual.medianUs() / 1000 };
}

} // namespace lockscope
