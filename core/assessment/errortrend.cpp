// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/errortrend.h"

#include "assessment/thresholds.h"

namespace lockscope {

void ErrorTrend::take(const WatchStatus& status)
{
    // A sample may be taken right after another, and would then end every run.
    constexpr qint64 shortestSampleSeconds = 3;
    for (const NodeStatus& server : status.nodes) {
        const ErrorCounts& now = server.errors;
        Node& node = m_nodes[server.name];
        const qint64 seconds = now.uptimeSeconds - node.latest.uptimeSeconds;
        const bool isFirst = node.latest.uptimeSeconds < 0 || seconds < 0;
        if (now.uptimeSeconds < 0 || (!isFirst && seconds < shortestSampleSeconds))
            continue;
        node.wasCompared = !isFirst;
        const ErrorCounts before = std::exchange(node.latest, now);
        const QMap<QByteArray, Run> earlier = std::exchange(node.runs, {});
        node.commonErrors.removeIf([&](const auto& run) {
            return isFirst
                || std::chrono::seconds(now.uptimeSeconds - run.value().lastSeconds) > threshold::expiryStreakGap;
        });
        for (auto it = now.byCode.begin(); !isFirst && it != now.byCode.end(); ++it) {
            if (it.key() == "ERRORSTATS_DISABLED")
                continue;
            const qint64 added = *it - before.byCode.value(it.key());
            if (added > 0 && (it.key() == "NOPERM" || it.key() == "ERR")) {
                Run& run = node.commonErrors[it.key()];
                run = { run.samples + 1, run.count + added, now.uptimeSeconds };
                continue;
            }
            // A client that falls back to EVAL adds its script to the cache.
            if (added > 0 && !(it.key() == "NOSCRIPT" && now.scripts != before.scripts))
                node.runs.insert(
                    it.key(), { earlier.value(it.key()).samples + 1, earlier.value(it.key()).count + added });
        }
    }
}

QList<ErrorTrend::Failure> ErrorTrend::failures() const
{
    QMap<QByteArray, qint64> counts;
    for (const Node& node : m_nodes) {
        for (auto run = node.runs.begin(); run != node.runs.end(); ++run) {
            if (run->samples >= threshold::failingSamples)
                counts[run.key()] += run->count;
        }
    }
    QList<Failure> result;
    for (auto it = counts.cbegin(); it != counts.cend(); ++it)
        result.append({ it.key(), *it });
    return result;
}

ErrorTrend::Failure ErrorTrend::recentErrors(const QByteArray& code) const
{
    Failure errors { code };
    for (const Node& node : m_nodes) {
        const Run run = node.commonErrors.value(code);
        errors.count += run.samples >= threshold::failingSamples ? run.count : 0;
    }
    return errors;
}

bool ErrorTrend::isUndecided() const
{
    return std::ranges::any_of(m_nodes, [](const Node& node) {
        return std::ranges::any_of(node.runs, [](const Run& run) { return run.samples < threshold::failingSamples; });
    });
}

bool ErrorTrend::isQuiet() const
{
    return !m_nodes.isEmpty()
        && std::ranges::all_of(m_nodes, [](const Node& node) { return node.wasCompared && node.runs.isEmpty(); });
}

} // namespace lockscope
