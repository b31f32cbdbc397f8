// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/like/stresslike.h"

#include "families/familyregistry.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr int raisedTtlMargin = 3; // times the longest hold
constexpr int shortenedTtlMargin = 10;
// A short pause or a slow reply must not cost the lock, however short the work is.
constexpr Milliseconds leastRaisedTtl { 1000 };
constexpr Milliseconds leastShortenedTtl { 5000 };
constexpr Milliseconds longestLabTime { 86'400'000 };
constexpr int mostLikeClients = 64;

/// Rounds up to a time that a person would choose.
Milliseconds roundedTtl(Milliseconds time)
{
    const Milliseconds step = time <= 10s ? 1s : time <= 60s ? 5s : time <= 10min ? 30s : 300s;
    return (time + step - 1ms) / step * step;
}

/// An expired hold shows that its work took at least the TTL.
Milliseconds longestKnownWork(const LockTimings& timings)
{
    const Milliseconds expired = timings.expiredHolds > 0 ? timings.ttl : Milliseconds(0);
    return std::max({ timings.longestHold, timings.currentHold, expired });
}

void adviseTtl(LikePlan& plan)
{
    const LockTimings& timings = plan.timings;
    const bool hasUnmeasuredExpiries = timings.expiredHolds > 0 && timings.ttl.count() == 0;
    if (timings.isLeftToExpire || timings.isRenewed) {
        plan.advice = timings.isLeftToExpire ? TtlAdvice::LeftToExpire : TtlAdvice::Renewed;
        return;
    }
    if (timings.hasUnexplainedHolds) {
        plan.advice = TtlAdvice::Unexplained;
        return;
    }
    const bool hasMixedEndings = timings.expiredHolds > 0 && timings.releasedHolds > 0;
    if ((timings.endedHolds() < fewestHoldsForTtl && !hasMixedEndings) || hasUnmeasuredExpiries)
        return;

    const Milliseconds work = longestKnownWork(timings);
    const Milliseconds shortened = roundedTtl(std::max(work * shortenedTtlMargin, leastShortenedTtl));
    if (timings.ttl.count() == 0 || timings.ttl < work * raisedTtlMargin) {
        plan.advice = TtlAdvice::Raise;
        plan.proposedTtl = roundedTtl(std::max(work * raisedTtlMargin, leastRaisedTtl));
    } else if (timings.endedHolds() >= fewestHoldsForShorterTtl && shortened * 2 <= timings.ttl) {
        plan.advice = TtlAdvice::Shorten;
        plan.proposedTtl = shortened;
    } else {
        plan.advice = TtlAdvice::Keep;
        plan.proposedTtl = timings.ttl;
    }
}

QByteArray closestStrategy(const LikePlan& plan)
{
    const LockTimings& timings = plan.timings;
    const QLatin1StringView family = FamilyRegistry::instance().name(timings.family);

    if (timings.mode == LockMode::Semaphore)
        return "semaphore";
    if (timings.mode != LockMode::Exclusive)
        return "read-write";
    // The redlock strategy stops working when its lease ends, which would hide work that outlasts the TTL.
    if (timings.masters > 1 && !plan.isLowerBound())
        return "redlock";
    if (family == QLatin1StringView("redisson-queue"))
        return "fair";
    return family.startsWith(QLatin1StringView("redisson")) ? "redisson" : "set-nx";
}

void chooseLikeClients(LikePlan& plan)
{
    const LockTimings& timings = plan.timings;
    StressConfig& load = plan.load;
    load.strategy = closestStrategy(plan);
    load.runsChecks = false;
    load.renew = timings.isRenewed;
    load.keys = 1;
    load.retry = { Milliseconds(5), Milliseconds(20) };

    // Without a rival, nothing could overlap.
    const int holders = std::min(timings.holders, mostLikeClients - 1);
    load.clients = std::clamp(holders + timings.waiters.value_or(0), holders + 1, mostLikeClients);
    if (timings.mode == LockMode::Semaphore)
        load.permits = holders;

    ConnectionSpec sandbox;
    sandbox.topology = Topology::Sandbox;
    if (load.strategy == "redlock")
        sandbox.sandbox.masters = timings.masters > 3 ? 5 : 3;
    load.servers = { sandbox };
}

Milliseconds longestSimulatedHold(const LockTimings& timings)
{
    // After a few renewals, a longer hold shows nothing new.
    if (timings.isRenewed)
        return std::min(longestKnownWork(timings), timings.ttl * 3);
    return std::max(longestKnownWork(timings), timings.expiredHolds > 0 ? timings.ttl * 3 / 2 : Milliseconds(0));
}

void scaleLikeTimes(LikePlan& plan, Milliseconds ttl)
{
    const LockTimings& timings = plan.timings;
    // Both leave a TTL that is long enough for a busy machine, and enough holds in a run of a few seconds.
    const Milliseconds longestScaled(timings.isRenewed ? 3000 : 600);
    const int holdsInRun = timings.isRenewed ? 3 : 10;

    const Milliseconds longest = longestSimulatedHold(timings);
    const Milliseconds usual = timings.usualHold.count() > 0 ? std::min(timings.usualHold, longest) : longest;
    plan.divisor = std::max<qint64>(1, (longest + longestScaled - Milliseconds(1)) / longestScaled);
    const auto scaled = [&plan](Milliseconds time) {
        return std::clamp<Milliseconds>(time / plan.divisor, Milliseconds(1), longestLabTime);
    };

    plan.load.ttl = scaled(ttl);
    plan.load.hold = { scaled(usual), scaled(longest) };
    plan.load.duration = std::chrono::ceil<std::chrono::seconds>(
        std::max<Milliseconds>(Milliseconds(3000), plan.load.hold.most * holdsInRun));
    if (plan.proposedTtl && *plan.proposedTtl != ttl)
        plan.comparedTtl = scaled(*plan.proposedTtl);
}

} // namespace

bool LikePlan::describes(const StressConfig& config) const
{
    return isRunnable && config.isSandbox() && config.strategy == load.strategy && config.ttl == load.ttl
        && config.hold == load.hold && config.renew == load.renew;
}

LikePlan planLike(const LockTimings& timings)
{
    LikePlan plan { timings };
    adviseTtl(plan);
    chooseLikeClients(plan);

    const Milliseconds ttl = timings.ttl.count() > 0 ? timings.ttl : plan.proposedTtl.value_or(Milliseconds(0));
    plan.isRunnable
        = ttl.count() > 0 && timings.endedHolds() > 0 && !timings.isLeftToExpire && !timings.hasUnexplainedHolds;
    if (plan.isRunnable)
        scaleLikeTimes(plan, ttl);
    else if (ttl.count() > 0)
        plan.load.ttl = std::min(ttl, longestLabTime);
    return plan;
}

StressReport untestedLikeReport(const LikePlan& plan)
{
    StressReport report;
    report.config = plan.load;
    report.startedAt = QDateTime::currentDateTimeUtc();
    report.like = std::make_shared<const LikeResult>(LikeResult { plan });
    return report;
}

} // namespace lockscope
