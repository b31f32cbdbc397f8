// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/contentioncause.h"

#include "assessment/advice/chance.h"
#include "assessment/advice/contentiontext.h"
#include "assessment/advice/slowholds.h"
#include "assessment/problemreport.h"
#include "families/lockrole.h"
#include "locks/names/leadername.h"

#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

using ContentionPlaces = QSet<std::pair<qint32, QByteArray>>;

/// The fields are those of ContentionGroup.
struct FoundCause {
    ContentionCause cause = ContentionCause::None;
    qsizetype culprit = -1;
    qint64 othersHoldMs = -1;
};

std::optional<FoundCause> spinningClientOf(const ContentionGroup& group)
{
    const auto client = std::ranges::max_element(group.clients, {}, &ContentionClient::fastRetries);
    if (client == group.clients.end() || client->fastRetries == 0)
        return {};
    return FoundCause { ContentionCause::NoPause, client - group.clients.begin() };
}

/// A row without a process may be any process of its host.
bool areDistinctClients(const ContentionClient& one, const ContentionClient& other)
{
    return &one != &other && (one.who.ip() != other.who.ip() || (one.isProcess() && other.isProcess()));
}

/// The holds of the clients that are known to differ from `client`. The median is that of the slowest of them.
ContentionFigures holdsOfOthers(const ContentionGroup& group, const ContentionClient& client)
{
    ContentionFigures others;
    for (const ContentionClient& other : group.clients) {
        if (!areDistinctClients(client, other))
            continue;

        others.holds += other.figures.holds;
        others.waitedMs += other.figures.waitedMs;
        others.holdP50Ms = std::max(others.holdP50Ms, other.figures.holdP50Ms);
        others.holdMaxMs = std::max({ others.holdMaxMs, other.figures.holdMaxMs, other.figures.earlierMaxMs });
    }
    return others;
}

/// No test of chance can judge a single hold, so that hold must outweigh all others.
std::optional<FoundCause> singleLongHoldOf(const ContentionGroup& group)
{
    for (qsizetype row = 0; row < group.clients.size(); ++row) {
        const ContentionClient& client = group.clients[row];
        const qint64 longestMs = std::max(client.figures.holdMaxMs, client.figures.earlierMaxMs);

        // A hold on another key has kept nobody waiting.
        if (3 * longestMs < group.figures.allHeldMs() || longestMs > group.topKey.heldMs)
            continue;

        const ContentionFigures others = holdsOfOthers(group, client);
        const bool isFarLonger
            = others.holds >= leastComparedHolds && longestMs >= slowHoldFactor * std::max<qint64>(others.holdMaxMs, 1);
        if (isFarLonger && others.waitedMs > 0 && 4 * client.causedWaitMs >= others.waitedMs)
            return FoundCause { ContentionCause::SlowClient, row, others.holdP50Ms };
    }
    return {};
}

bool isStarved(const ContendedKey& key)
{
    // In a fair queue, a client waits for about one hold of each other client.
    constexpr qint64 manyHolds = 4;
    const FrequentHolder& holder = key.frequentHolder;
    const qint64 othersWaitedMs = key.waitedMs - holder.waitedMs;
    const qint64 othersWaits = key.waits - holder.waits;
    if (!key.isExclusive || holder.client < 0 || othersWaits == 0 || 2 * holder.holds <= key.holds)
        return false;

    const bool returnsAtOnce = 2 * holder.repeats > holder.holds;
    const bool hardlyWaits = 4 * holder.waitedMs <= holder.heldMs && 2 * holder.waitedMs <= othersWaitedMs;

    // A waiter that sleeps through the pauses between short bursts is not passed over.
    const bool leavesLittleTime = key.freeWhileWaitingMs < holder.heldMs / 2;
    const bool othersWaitLong = othersWaitedMs / othersWaits >= manyHolds * holder.heldMs / holder.holds;
    return returnsAtOnce && hardlyWaits && leavesLittleTime && othersWaitLong;
}

bool hasHotKey(const ContentionGroup& group)
{
    // One of two keys always has most of the waits, so the key must also be far above an even share.
    const qint64 percent = contentionPercent(group.topKey.waitedMs, group.figures.waitedMs);
    if (percent <= 50 || percent * group.keyCount < 170)
        return false;

    // In a long trace, even a slight difference is beyond chance.
    const qint64 uses = group.topKey.holds + group.topKey.abandonedWaits;
    const qint64 allUses = group.figures.holds + group.figures.abandonedWaits;
    const bool isUsedFarMore = 2 * uses * (group.keyCount - 1) >= 3 * (allUses - uses);
    return isUsedFarMore && isBeyondChance(chanceOfChoosing(uses, allUses, group.keyCount), group.keyCount);
}

ContentionCause causeOfTopKey(const ContendedKey& key, const Contention& all)
{
    if (!key.isExclusive)
        return ContentionCause::None;

    const qint64 heldPercent = contentionPercent(key.heldMs, all.durationMs);
    if (heldPercent >= 90)
        return ContentionCause::AlwaysHeld;

    // The lock stood free for at least a third of the time in which it was wanted.
    if (key.retryMs > 0 && key.freeWhileWaitingMs > 0 && 2 * key.freeWhileWaitingMs >= key.heldMs)
        return ContentionCause::RareRetries;
    return heldPercent >= 50 ? ContentionCause::OftenHeld : ContentionCause::None;
}

/// Standbys and throttled clients are meant to wait.
bool isUsedAsMutex(const ContentionGroup& group)
{
    const ContendedKey& key = group.topKey;
    const KnownRole known = knownRoleOf(key.key, FamilyId::None);
    const bool actsAsLeader = known.source == RoleSource::Observed && key.holds <= 1 && isLeaderName(key.key);
    return known.role == LockRole::Mutex && !group.isThrottle && !actsAsLeader;
}

/// A few brief waits need no explanation, and clients that only read may be status pages.
bool needsExplanation(const ContentionGroup& group, const Contention& all)
{
    const ContentionFigures& figures = group.figures;
    return figures.waitedMs > std::min<qint64>(all.durationMs / 10, 1000) && figures.refusals > 0
        && isUsedAsMutex(group);
}

/// A client gave up, or one waited on average.
bool areWaitsSerious(const ContentionGroup& group, const Contention& all)
{
    return group.figures.abandonedWaits > 0 || group.figures.waitedMs >= all.durationMs;
}

FoundCause contentionCauseOf(const ContentionGroup& group, const Contention& all)
{
    if (const std::optional<FoundCause> spinning = spinningClientOf(group))
        return *spinning;
    if (!needsExplanation(group, all))
        return {};

    const SlowHolds& slow = group.slowHolds;
    if (slow.client >= 0)
        return { ContentionCause::SlowClient, slow.client };
    if (const std::optional<FoundCause> single = singleLongHoldOf(group))
        return *single;
    if (slow.owner == SlowHolds::Owner::Key)
        return { ContentionCause::SlowKey };
    if (isStarved(group.topKey))
        return { ContentionCause::Starved, group.topKey.frequentHolder.client };
    if (hasHotKey(group))
        return { ContentionCause::HotKey };
    if (slow.count > 0)
        return { ContentionCause::SlowHolds };
    return { causeOfTopKey(group.topKey, all) };
}

void addTroubledGroups(ContentionPlaces& places, qint32 database, const QList<QByteArray>& keys)
{
    for (const QByteArray& key : keys)
        places.insert({ database, groupPatternOf(key) });
}

/// A busy retry is the fault of a waiter, and is itself one of the causes.
bool troublesLock(const TraceFinding& finding)
{
    using enum TraceFinding::Kind;
    const bool isStuck = finding.kind == SilentHolder || finding.kind == Blocking || finding.kind == Abandoned;
    return isStuck || (finding.severity != TraceSeverity::Info && finding.kind != BusyRetry && !finding.isHazard());
}

ContentionPlaces troubledGroupsOf(const ProblemReport& report)
{
    ContentionPlaces places;
    for (const Problem& problem : report.problems) {
        const bool isBusyRetry = problem.finding && problem.finding->kind == TraceFinding::Kind::BusyRetry;
        const bool isRemark = problem.rule == Rule::LongWaits || problem.rule == Rule::Saturated
            || (problem.severity == TraceSeverity::Info && !problem.isAboutCurrentHolds());
        if (!isBusyRetry && !isRemark && !problem.isHazard())
            addTroubledGroups(places, problem.database, problem.keys);
    }
    return places;
}

Contention withContentionCauses(Contention contention, const ContentionPlaces& troubled)
{
    for (ContentionGroup& group : contention.groups) {
        group.hasProblem = group.hasProblem || troubled.contains({ group.database, group.pattern });
        const FoundCause found = group.hasProblem ? FoundCause() : contentionCauseOf(group, contention);
        group.cause = found.cause;
        group.culprit = found.culprit;
        group.othersHoldMs = found.othersHoldMs;

        const qsizetype named = namedClientOf(group);
        const QString culprit = named < 0 ? QString() : group.clients.at(named).name();
        group.explanation = contentionExplanation(group, contention, culprit);
        group.nextStep = contentionNextStep(group);
    }
    return contention;
}

} // namespace

Contention explainedContention(const TraceReport& trace, const ProblemReport& further)
{
    if (!trace.contention || trace.stop == TraceStop::MonitorRefused)
        return {};

    ContentionPlaces troubled = troubledGroupsOf(further);
    for (const TraceFinding& finding : trace.findings) {
        if (troublesLock(finding))
            addTroubledGroups(troubled, finding.database, finding.keys);
    }
    return withContentionCauses(*trace.contention, troubled);
}

Contention explainedContention(const ProblemReport& diagnosis)
{
    return diagnosis.contention ? withContentionCauses(*diagnosis.contention, troubledGroupsOf(diagnosis))
                                : Contention();
}

qsizetype namedClientOf(const ContentionGroup& group)
{
    if (group.cause != ContentionCause::SlowHolds)
        return group.culprit;

    // The other holds must be those of listed clients, and a row without a process may be any process of its host.
    const auto isSlow
        = [&group](const ContentionClient& client) { return 2 * client.figures.holdMaxMs >= group.slowHolds.slowMs; };
    const auto suspect = std::ranges::find_if(group.clients, isSlow);
    if (suspect == group.clients.end())
        return -1;

    qint64 otherHolds = 0;
    for (const ContentionClient& other : group.clients)
        otherHolds += !isSlow(other) && areDistinctClients(*suspect, other) ? other.figures.holds : 0;
    const bool isAlone = otherHolds > 0 && otherHolds + suspect->figures.holds == group.figures.holds;
    return isAlone ? suspect - group.clients.begin() : -1;
}

bool isLeadingCause(const ContentionGroup& group, const Contention& all)
{
    using enum ContentionCause;
    const ContentionCause cause = group.cause;

    // A leader or a throttle may have any name. If such a lock is stuck instead, the diagnosis reports a problem.
    if (cause == None || group.topKey.isKept)
        return false;
    return cause == SlowClient || cause == SlowKey || cause == SlowHolds || cause == Starved
        || areWaitsSerious(group, all);
}

bool hasUnexplainedWaits(const ContentionGroup& group, const Contention& all)
{
    return group.cause == ContentionCause::None && !group.hasProblem && !group.topKey.isKept
        && needsExplanation(group, all) && areWaitsSerious(group, all);
}

QString leadingCauseText(const Contention& explained)
{
    for (const ContentionGroup& group : explained.groups) {
        if (isLeadingCause(group, explained))
            return contentionHeadline(group);
    }
    return {};
}

} // namespace lockscope
