// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/closedhosts.h"

#include "assessment/problemreport.h"
#include "assessment/thresholds.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "locks/evidence/connectionlog.h"

#include <QCoreApplication>

#include <algorithm>
#include <tuple>
#include <vector>

namespace lockscope {

namespace {

struct ClosedHostWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

/// The locks of one cause agree, so a sample answers for thousands.
constexpr size_t mostAskedLocks = 64;
constexpr int widestClosedHost = 64;

/// The time in which a holder can have stopped.
struct StopSpan {
    SteadyTime lastRenewal = unknownTime; ///< unknown for a lock without renewals
    Milliseconds period { 0 };

    [[nodiscard]] bool isOfStop() const { return lastRenewal != unknownTime; }
};

/// Empty unless something suggests that the holder has stopped.
std::optional<StopSpan> stopSpanOf(const LockRecord& lock, const HoldFacts& facts, SteadyTime now)
{
    if (facts.holdsData || facts.isQueue || lock.state == LockState::Stale)
        return {};
    if (facts.hasInferredStop())
        return StopSpan { facts.inferredStopAt, facts.usualRenewalPeriod };

    const bool isGone = facts.liveness == Liveness::Gone;
    if (facts.lastSign != unknownTime || lock.renewals > 0) {
        const bool isDated = facts.lastSign != unknownTime && !facts.isLastSignEstimated;
        if (!isDated || (!facts.hasMissedRenewals() && !isGone))
            return {};
        return StopSpan { facts.lastSign,
            facts.renewalInterval > 0ms ? facts.renewalInterval : threshold::longestExpectedRenewal };
    }

    const bool isQuiet = isGone || facts.liveness == Liveness::Silent
        || (facts.isContended && facts.heldFor >= threshold::blockingHold);
    return isQuiet && !isLongHoldNormal(lock, now) ? std::optional(StopSpan()) : std::nullopt;
}

ClosedConnections closedInHistory(const LockRecord& lock, const StopSpan& span, const ConnectionHistory& history)
{
    if (span.isOfStop()) {
        ClosedConnections closed = history.closedBetween(
            span.lastRenewal - threshold::slack, span.lastRenewal + span.period + threshold::slack);
        closed.isOfStop = true;
        return closed;
    }

    const HoldEvidence& evidence = evidenceIn(lock);
    const SteadyTime since
        = evidence.heldSince == unknownTime ? lock.heldSince() : std::min(lock.heldSince(), evidence.heldSince);
    ClosedConnections closed = history.closedBetween(since, std::max(since, history.listedAt));
    // The hold may be older than the listings.
    closed.isComplete = closed.isComplete && (evidence.isStartKnown || lock.acquiredAt != unknownTime);
    return closed;
}

/// Evidence about an earlier pause of the same hold says nothing about the present one.
ClosedConnections closedInEvidence(const HoldEvidence& hold, const StopSpan& span)
{
    const bool isSameStop = span.isOfStop() && hold.closedAfter != unknownTime
        && std::chrono::abs(span.lastRenewal - hold.closedAfter) <= threshold::slack;
    const bool applies = hold.closed.isOfStop ? isSameStop : !span.isOfStop();
    return applies ? hold.closed : ClosedConnections();
}

/// Another process, or a part of the history that has been dropped since, may have known more.
ClosedConnections fullerClosedConnections(ClosedConnections known, const ClosedConnections& present)
{
    // A hold goes on, so earlier listings no longer cover it.
    known.isComplete = known.isComplete && known.isOfStop;
    const bool knowsMore = known.isComplete || known.hostCount > present.hostCount;
    return knowsMore && !present.isComplete ? known : present;
}

/// The address from which the only holder was seen; empty if there is none.
QByteArray observedHostOf(const LockRecord& lock)
{
    const QList<TracedHolder>& traced = evidenceIn(lock).holders;
    if (!traced.isEmpty()) {
        const bool isObserved = traced.size() == 1 && traced.first().certainty == TraceCertainty::Observed;
        return isObserved ? traced.first().client.ip() : QByteArray();
    }
    return lock.extras->doubts ? hostOfClientAddress(lock.extras->doubts->address) : QByteArray();
}

SteadyTime hostDepartureOf(const LockRecord& lock, const StopSpan& span, const ConnectionHistory& history)
{
    const QByteArray host = observedHostOf(lock);
    if (!span.isOfStop() || host.isEmpty() || history.hosts.contains(host))
        return unknownTime;
    return history.departureOf(host, lock.surelyHeldSince(), span.lastRenewal - threshold::slack)
        .value_or(evidenceIn(lock).hostLeftAt);
}

ClosedConnections closedConnectionsOfLock(const LockRecord& lock, SteadyTime now, const ProblemReport* report)
{
    const HoldEvidence& evidence = evidenceIn(lock);
    // A record that only a trace has made does not know its server.
    const auto history = report && lock.id.isValid() ? report->connections.value(lock.node) : nullptr;
    if (!evidence.closed.isKnown() && !history)
        return {};

    const std::optional<StopSpan> span = stopSpanOf(lock, holdFactsOf(lock, now), now);
    if (!span)
        return {};
    const ClosedConnections known = closedInEvidence(evidence, *span);
    return known.isKnown() || !history ? known : closedInHistory(lock, *span, *history);
}

QString closedHostPhrase(const ClosedHost& closed)
{
    const QString host = displayText(closed.host, widestClosedHost);
    const QString who = closed.name.isEmpty()
        ? host
        : QStringLiteral("%1 (%2)").arg(displayText(closed.name, widestClosedHost), host);
    return (closed.hasLeft ? ClosedHostWords::tr("%1 disconnected at about %2")
                           : ClosedHostWords::tr("%1 closed a connection at about %2"))
        .arg(who, wallSecondText(closed.atMs));
}

/// Pools replace their connections all the time, which must not hide the few hosts that have left.
qsizetype namedHostCount(const ClosedConnections& closed)
{
    if (closed.hostCount <= ClosedConnections::mostNamed)
        return std::min(closed.hosts.size(), ClosedConnections::mostNamed);
    const qsizetype left = std::ranges::count_if(closed.hosts, &ClosedHost::hasLeft);
    return left <= ClosedConnections::mostNamed ? left : 0;
}

} // namespace

bool noteClosedConnections(HoldEvidence& hold, const LockRecord& lock, const ConnectionHistory& history, SteadyTime now)
{
    const RenewalRhythm* rhythm = lock.extras->rhythm.get();
    const bool isOnTime = rhythm && rhythm->periodMs > 0 && rhythm->overdue == 0;
    if (lock.state == LockState::Stale || (isOnTime && !hold.closed.isKnown() && hold.hostLeftAt == unknownTime))
        return false;

    const Assessment verdict = assess(lock, now);
    const std::optional<StopSpan> span = stopSpanOf(lock, verdict, now);
    const auto before = std::tuple(hold.closed, hold.hostLeftAt);
    // Thousands of old locks can be harmless, and each would search the whole history.
    if (span && (span->isOfStop() || verdict.isWarning())) {
        hold.closed = fullerClosedConnections(closedInEvidence(hold, *span), closedInHistory(lock, *span, history));
        hold.closedAfter = span->lastRenewal;
        hold.hostLeftAt = hostDepartureOf(lock, *span, history);
    } else {
        hold.closed = {};
        hold.closedAfter = hold.hostLeftAt = unknownTime;
    }
    return before != std::tuple(hold.closed, hold.hostLeftAt);
}

ClosedConnections closedConnectionsOf(
    std::span<const LockRecord* const> locks, SteadyTime now, const ProblemReport* report)
{
    std::vector<ClosedConnections> parts;
    const size_t step = locks.size() / mostAskedLocks + 1;
    for (size_t i = 0; i < locks.size(); i += step)
        parts.push_back(closedConnectionsOfLock(*locks[i], now, report));

    // A stop dates the death better than the start of a hold does.
    const auto isKnownStop = [](const ClosedConnections& part) { return part.isKnown() && part.isOfStop; };
    ClosedConnections all { .isComplete = !parts.empty(), .isOfStop = std::ranges::any_of(parts, isKnownStop) };
    QHash<QByteArray, ClosedHost> hosts;
    qint32 mostHosts = 0;
    for (const ClosedConnections& part : parts) {
        all.isComplete = all.isComplete && part.isComplete && part.isOfStop == all.isOfStop;
        if (part.isOfStop != all.isOfStop)
            continue;
        mostHosts = std::max(mostHosts, part.hostCount);
        for (const ClosedHost& host : part.hosts) {
            if (!hosts.value(host.host).hasLeft)
                hosts.insert(host.host, host);
        }
    }
    all.setHosts(hosts.values());
    all.hostCount = std::max(all.hostCount, mostHosts);
    return all;
}

ClosedConnections closedConnectionsOf(std::span<const SharedLock> locks, SteadyTime now, const ProblemReport* report)
{
    std::vector<const LockRecord*> records;
    records.reserve(locks.size());
    for (const SharedLock& lock : locks)
        records.push_back(&*lock);
    return closedConnectionsOf(records, now, report);
}

QString closedConnectionsText(const ClosedConnections& closed, bool namesHosts)
{
    if (!closed.isKnown())
        return {};
    if (closed.hostCount <= 0) {
        return closed.isOfStop ? ClosedHostWords::tr("No long-lived connection closed around the last renewal.")
                               : ClosedHostWords::tr("No long-lived connection closed after the hold began.");
    }

    QStringList phrases;
    const qsizetype named = namesHosts ? namedHostCount(closed) : 0;
    for (qsizetype i = 0; i < named; ++i)
        phrases += closedHostPhrase(closed.hosts.at(i));
    if (const int others = int(closed.hostCount - named); others > 0) {
        phrases += named > 0 ? ClosedHostWords::tr("%n other hosts closed connections", nullptr, others)
                             : ClosedHostWords::tr("%n hosts closed connections", nullptr, others);
    }

    QString text = phrases.takeFirst();
    for (const QString& phrase : std::as_const(phrases))
        text = ClosedHostWords::tr("%1 and %2", "hosts that closed connections").arg(text, phrase);
    return (closed.isOfStop ? ClosedHostWords::tr("%1, around the last renewal.")
                            : ClosedHostWords::tr("%1, after the hold began."))
        .arg(text);
}

QString withClosedConnections(const QString& sentences, const ClosedConnections& closed, bool namesHosts)
{
    const QString text = closedConnectionsText(closed, namesHosts);
    return text.isEmpty() ? sentences : QString(sentences + u' ' + text);
}

} // namespace lockscope
