// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/guards/traceplan.h"

#include "base/text/bytetext.h"
#include "trace/guards/tracesafety.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace lockscope {

namespace {

struct TracePlanText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Trace)
};

constexpr qint64 serverConnectionBytes = qint64(32) * 1024;
/// Redis 7 allocates a latency histogram at the first use of each command, and keeps it.
constexpr qint64 commandHistogramBytes = qint64(25) * 1024;
/// The connections and the commands that only a trace uses.
constexpr qint64 fixedTraceBytes = 4 * serverConnectionBytes + 5 * commandHistogramBytes;
/// Those of the watch that runs beside every trace.
constexpr qint64 fixedWatchBytes = 3 * serverConnectionBytes + 17 * commandHistogramBytes;
/// The fixed costs and half a mebibyte of output.
constexpr qint64 smallTraceBytes = fixedTraceBytes + fixedWatchBytes + qint64(512) * 1024;
/// The server builds the reply to CLIENT LIST in memory.
constexpr qint64 listedClientBytes = 400;
/// A trace takes at most a quarter of the free or evictable memory. The rest absorbs a burst during the deadline.
constexpr qint64 traceMemoryShare = 4;
/// Shows the waiters that poll a lock.
constexpr Milliseconds shortestUsefulTrace { 2000 };

bool hasEvictionPolicy(const TraceNodeLoad& load)
{
    return load.memoryLimitBytes > 0 && !load.evictionPolicy.isEmpty() && load.evictionPolicy != "noeviction";
}

qint64 freeTraceAllowance(const TraceNodeLoad& load)
{
    return load.freeBytes >= leastTraceHeadroom ? load.freeBytes / traceMemoryShare : 0;
}

/// A server rejects writes when it has nothing left to evict.
qint64 evictingTraceAllowance(const TraceNodeLoad& load)
{
    return hasEvictionPolicy(load) ? std::min(load.memoryLimitBytes / 100, load.evictableBytes / traceMemoryShare) : 0;
}

/// The most that the trace and its watch use together. The watch can need all of a small allowance. It runs without a
/// trace too, so refusing the trace would not save that memory.
qint64 boundOfTraceAndWatch(qint64 allowance)
{
    return std::clamp(smallTraceBytes, allowance, allowance + fixedWatchBytes);
}

/// Whether the server's own limit closes a stalled MONITOR connection before the memory is full.
bool hasFittingBufferLimit(const TraceNodeLoad& load)
{
    return load.bufferLimitBytes > 0 && 2 * load.bufferLimitBytes <= load.freeBytes;
}

QString stalledTraceWarning(const TraceNodeLoad& load)
{
    if (!hasEvictionPolicy(load) || hasFittingBufferLimit(load))
        return {};
    return TracePlanText::tr("If the trace stalls, %1 can run out of memory and evict keys, including held locks "
                             "(policy: %2).")
        .arg(load.node, displayText(load.evictionPolicy));
}

/// A trace that is safe because the server ends it in time; empty if there is none.
std::optional<TracePlan> planWithDeadline(const TraceNodeLoad& load, const TraceRequest& request)
{
    const qint64 fromFree = freeTraceAllowance(load);
    const qint64 fromEviction = request.allowsEviction ? evictingTraceAllowance(load) : 0;
    TracePlan plan { request.duration };
    const qint64 fixedBytes = fixedTraceBytes + fixedWatchBytes + load.clients * listedClientBytes;
    plan.budgetBytes = boundOfTraceAndWatch(std::max(fromFree, fromEviction)) - fixedBytes;
    if (plan.budgetBytes <= 0 || !traceDeadlineOf(load, plan, monitorBytesPerSecond(load)))
        return {};

    plan.reliesOnEviction = fromEviction > fromFree;
    if (plan.reliesOnEviction) {
        // The size depends only on maxmemory, so that each load check gives the warning that the operator has accepted.
        const QString size = QLocale().formattedDataSize(boundOfTraceAndWatch(load.memoryLimitBytes / 100), 1);
        plan.evictionWarning
            = TracePlanText::tr("%1 is near its memory limit, so the trace can make it evict keys, including held "
                                "locks (policy: %2). Lockscope uses up to about %3 of the server's memory.")
                  .arg(load.node, displayText(load.evictionPolicy), size);
    }
    return plan;
}

QString whyNoDeadlineHelps(const TraceNodeLoad& load, const TraceRequest& request)
{
    if (!load.shortestDeadline) {
        return TracePlanText::tr("A trace needs less memory if the server can end it with CLIENT KILL, which is not "
                                 "available (%1).")
            .arg(load.deadlineRefusal);
    }
    if (freeTraceAllowance(load) == 0 && hasEvictionPolicy(load) && !request.allowsEviction)
        return TracePlanText::tr("An automatic trace is not allowed to cause evictions.");
    const bool lacksEvictableKeys = !hasEvictionPolicy(load) || load.evictableBytes < evictableBytesWanted(load);
    if (freeTraceAllowance(load) == 0 && lacksEvictableKeys)
        return TracePlanText::tr("The server cannot evict enough keys to make room for a trace.");
    return TracePlanText::tr("The output could exceed a safe share of the memory before the server ends the trace.");
}

} // namespace

TracePlan planTrace(const TraceNodeLoad& load, const TraceRequest& request)
{
    const Milliseconds safeDuration = longestUnguardedTrace(load);
    const bool hasRoom = safeDuration >= request.duration;
    TracePlan plan { request.duration };
    plan.risks = traceRisksOf(load, request.duration);
    if (!hasRoom || !load.shortestDeadline)
        plan.evictionWarning = stalledTraceWarning(load);
    if (hasRoom)
        return plan;

    const QStringList cpuRisks = traceCpuRisksOf(load);
    // The operator who has to force a trace is asked about all of its risks at once.
    const bool canShorten = safeDuration >= shortestUsefulTrace && !request.force && cpuRisks.isEmpty();
    if (const std::optional<TracePlan> guarded = planWithDeadline(load, request)) {
        plan = *guarded;
        plan.risks = cpuRisks;
    } else if (canShorten) {
        plan.duration = std::chrono::floor<std::chrono::seconds>(safeDuration);
        plan.risks.clear();
    } else {
        plan.risks += whyNoDeadlineHelps(load, request);
    }
    return plan;
}

std::optional<Milliseconds> traceDeadlineOf(const TraceNodeLoad& load, const TracePlan& plan, qint64 bytesPerSecond)
{
    // Lockscope's own guards stop a trace that has stalled for 3 s. The deadline should not come first without need.
    constexpr Milliseconds usualDeadline { 6000 };
    // Each renewal starts ssh or kubectl.
    constexpr Milliseconds usualTunnelDeadline { 30'000 };
    if (!load.shortestDeadline)
        return {};

    const Milliseconds shortest = *load.shortestDeadline;
    const Milliseconds longest = std::max(load.isTunneled ? usualTunnelDeadline : usualDeadline, 2 * shortest);
    if (plan.budgetBytes == 0)
        return longest;

    const Milliseconds untilSpent(plan.budgetBytes * 1000 / std::max<qint64>(bytesPerSecond, 1));
    if (untilSpent < shortest)
        return {};
    // Where possible, the budget also covers twice the traffic.
    return std::clamp(untilSpent / 2, shortest, longest);
}

qint64 evictableBytesWanted(const TraceNodeLoad& load)
{
    const qint64 largestAllowance = load.memoryLimitBytes / 100;
    return hasEvictionPolicy(load) && freeTraceAllowance(load) < largestAllowance ? largestAllowance * traceMemoryShare
                                                                                  : 0;
}

} // namespace lockscope
