// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/contentioncause.h"

#include "assessment/problemreport.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "families/lockrole.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

struct ContentionCauseText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Contention)
};

using ContentionPlaces = QSet<std::pair<qint32, QByteArray>>;

/// Hold times of one kind of work often differ by a factor of two or three.
constexpr qint64 slowClientFactor = 4;
/// The median of fewer holds says little about a client.
constexpr qint64 leastComparedHolds = 3;
constexpr qint64 alwaysHeldPercent = 90;

struct FoundCause {
    ContentionCause cause = ContentionCause::None;
    QString explanation;
    QString nextStep;
};

qint64 contentionPercent(qint64 part, qint64 whole)
{
    return std::min<qint64>(qRound64(100 * double(part) / double(std::max<qint64>(whole, 1))), 100);
}

QString contentionPercentText(qint64 part, qint64 whole) { return QString::number(contentionPercent(part, whole)); }

std::optional<FoundCause> spinningClientOf(const ContentionGroup& group, const Contention& all)
{
    const auto client = std::ranges::max_element(group.clients, {}, &ContentionClient::fastRetries);
    if (client == group.clients.end() || client->fastRetries == 0)
        return {};

    return FoundCause { ContentionCause::NoPause,
        ContentionCauseText::tr("%1 retries without a pause, about %2 times per second, and its refused attempts were "
                                "%3% of the server's commands.")
            .arg(client->name(), QString::number(client->retriesPerSecond),
                contentionPercentText(client->figures.refusals, all.commands)),
        ContentionCauseText::tr("Add a pause to the retry loop of this client.") };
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

std::optional<FoundCause> slowClientOf(const ContentionGroup& group)
{
    const auto client = std::ranges::max_element(
        group.clients, {}, [](const ContentionClient& one) { return one.figures.allHeldMs(); });
    if (client == group.clients.end())
        return {};

    const ContentionFigures& own = client->figures;
    const ContentionFigures others = holdsOfOthers(group, *client);
    const qint64 allHeldMs = group.figures.allHeldMs();
    if (others.holds < leastComparedHolds || others.waitedMs == 0 || 3 * own.allHeldMs() < allHeldMs)
        return {};

    // Its long holds may be on keys that nobody else wants.
    if (4 * client->causedWaitMs < others.waitedMs)
        return {};

    const QString name = client->name();
    const QString step = ContentionCauseText::tr("Check what that client does while it holds the lock.");
    if (own.holds >= leastComparedHolds && own.holdP50Ms >= slowClientFactor * std::max<qint64>(others.holdP50Ms, 1)) {
        return FoundCause { ContentionCause::SlowClient,
            ContentionCauseText::tr("%1 holds the lock far longer than the other clients: usually %2 instead of %3, "
                                    "which makes %4% of the time held.")
                .arg(name, contentionSpanText(own.holdP50Ms), contentionSpanText(others.holdP50Ms),
                    contentionPercentText(own.allHeldMs(), allHeldMs)),
            step };
    }

    // A few long holds leave the median alone. A hold on another key has kept nobody waiting.
    const qint64 longestMs = std::max(own.holdMaxMs, own.earlierMaxMs);
    if (3 * longestMs < allHeldMs || longestMs < slowClientFactor * std::max<qint64>(others.holdMaxMs, 1)
        || longestMs > group.topKey.heldMs)
        return {};

    const QString sentence = own.earlierMaxMs > own.holdMaxMs
        ? ContentionCauseText::tr("%1 held the lock far longer than the other clients: at least %2 in a hold that "
                                  "began before the trace, instead of the usual %3.")
        : ContentionCauseText::tr("%1 held the lock far longer than the other clients: %2 in one hold, instead of the "
                                  "usual %3.");
    return FoundCause { ContentionCause::SlowClient,
        sentence.arg(name, contentionSpanText(longestMs), contentionSpanText(others.holdP50Ms)), step };
}

std::optional<FoundCause> hotKeyOf(const ContentionGroup& group)
{
    // One of two keys always has most of the waits, so the key must also be far above an even share.
    const qint64 percent = contentionPercent(group.topKey.waitedMs, group.figures.waitedMs);
    if (percent <= 50 || percent * group.keyCount < 170)
        return {};

    return FoundCause { ContentionCause::HotKey,
        ContentionCauseText::tr("One of %1 keys has most of the waits: %2 has %3% of the time waited.")
            .arg(QString::number(group.keyCount), tracedKeyText(group.database, group.topKey.key),
                QString::number(percent)),
        ContentionCauseText::tr("Find out why so much work needs that key, and split or batch the work.") };
}

std::optional<FoundCause> causeOfTopKey(const ContentionGroup& group, const Contention& all)
{
    const ContendedKey& key = group.topKey;
    const QString name = tracedKeyText(group.database, key.key);
    if (!key.isExclusive)
        return {};

    if (contentionPercent(key.heldMs, all.durationMs) >= alwaysHeldPercent) {
        return FoundCause { ContentionCause::AlwaysHeld,
            ContentionCauseText::tr(
                "%1 is nearly always held: for %2% of the trace, while on average %3 clients waited.")
                .arg(name, contentionPercentText(key.heldMs, all.durationMs),
                    QString::number(double(key.waitedMs) / double(std::max<qint64>(all.durationMs, 1)), 'f', 1)),
            ContentionCauseText::tr("Shorten the work under the lock, or use finer-grained locks. More workers would "
                                    "only wait longer.") };
    }

    // The lock stood free for at least a third of the time in which it was wanted.
    if (key.retryMs == 0 || 2 * key.freeWhileWaitingMs < key.heldMs)
        return {};
    return FoundCause { ContentionCause::RareRetries,
        ContentionCauseText::tr("%1 is often free while clients wait, for %2% of the trace, because they retry only "
                                "every %3.")
            .arg(name, contentionPercentText(key.freeWhileWaitingMs, all.durationMs), contentionSpanText(key.retryMs)),
        ContentionCauseText::tr("Shorten the retry interval, or use a lock that notifies its waiters.") };
}

std::optional<FoundCause> contentionCauseOf(const ContentionGroup& group, const Contention& all)
{
    if (std::optional<FoundCause> spinning = spinningClientOf(group, all))
        return spinning;

    // Standbys and throttled clients are meant to wait, and a few brief waits need no explanation.
    const bool isMutex = !group.isThrottle && knownRoleOf(group.topKey.key, FamilyId::None).role == LockRole::Mutex;
    if (!isMutex || group.figures.waitedMs <= std::min<qint64>(all.durationMs / 10, 1000))
        return {};

    // Clients that only read may be status pages.
    if (group.figures.refusals == 0)
        return {};

    if (std::optional<FoundCause> slow = slowClientOf(group))
        return slow;
    if (std::optional<FoundCause> hot = hotKeyOf(group))
        return hot;
    return causeOfTopKey(group, all);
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
    return isStuck || (finding.severity != TraceSeverity::Info && finding.kind != BusyRetry);
}

ContentionPlaces troubledGroupsOf(const ProblemReport& report)
{
    ContentionPlaces places;
    for (const Problem& problem : report.problems) {
        const bool isBusyRetry = problem.finding && problem.finding->kind == TraceFinding::Kind::BusyRetry;
        const bool isRemark = problem.rule == Rule::LongWaits || problem.rule == Rule::Saturated
            || (problem.severity == TraceSeverity::Info && !problem.isAboutCurrentHolds());
        if (!isBusyRetry && !isRemark)
            addTroubledGroups(places, problem.database, problem.keys);
    }
    return places;
}

Contention withContentionCauses(Contention contention, const ContentionPlaces& troubled)
{
    for (ContentionGroup& group : contention.groups) {
        group.hasProblem = troubled.contains({ group.database, group.pattern });
        const std::optional<FoundCause> found = group.hasProblem ? std::nullopt : contentionCauseOf(group, contention);
        if (!found)
            continue;

        group.cause = found->cause;
        group.explanation = found->explanation;
        group.nextStep = found->nextStep;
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

QString contentionSpanText(qint64 ms) { return measuredLengthText(ms); }

} // namespace lockscope
