// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/analysis/tracestories.h"

#include "assessment/finding.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The evidence file has a copy of a finding for each of its keys.
constexpr int mostFindingStories = 10;

LockStory storyOfTracedKey(const NodeTrace& node, const TracedKey& key, const HostNames& names, qint64 clockOffsetMs)
{
    const auto nameOf = [&](const PeerRef& peer) {
        return peer ? clientNameText(describeTracedPeer(node, *peer, names)) : QString();
    };
    LockStory story;
    for (const KeyStory::Entry& entry : KeyStory(key.trace.story()).finish()) {
        const bool isOverlap = entry.step == StoryStep::Deleted || entry.step == StoryStep::UsedLate;
        // The idle time can date a hold before the trace, but nothing was observed then.
        const qint64 atUs = std::max(entry.atUs, node.firstUs());
        story.append({ .step = entry.step,
            .atMs = atUs / traceMillisecond + clockOffsetMs,
            .untilMs = entry.untilUs > atUs ? entry.untilUs / traceMillisecond + clockOffsetMs : 0,
            .count = entry.count,
            .database = key.database,
            .key = key.key,
            .field = key.member,
            .client = nameOf(entry.peer),
            .other = nameOf(entry.other),
            .ttlMs = isOverlap ? 0 : entry.measureUs / traceMillisecond,
            .overlapMs = isOverlap ? entry.measureUs / traceMillisecond : 0,
            .tokenId = entry.tokenId,
            .hasOtherClients = entry.hasOtherClients,
            .isCertain = entry.isCertain,
            .isTraced = true,
            .process = entry.peer ? describeTracedPeer(node, *entry.peer, names).process : QString() });
    }
    return story;
}

} // namespace

LockStory soughtStory(const NodeTrace& node, const TraceScope& scope, qint64 clockOffsetMs)
{
    std::vector<const TracedKey*> sought;
    for (const auto& [id, key] : node.keys().all()) {
        // A script that reads a job's record looks like a refused attempt.
        const bool mayBeLock = key.isLock() || key.guess.own == Verdict::Lock
            || (key.isNamedLock && key.trace.usage().misses().strayReleases > 0)
            || (key.type == KeyType::String && key.trace.acquiringVerb() != MonitorVerb::Other);
        if (key.isSought && mayBeLock && !node.isAuxiliary(key)
            && (scope.databases.isEmpty() || scope.databases.contains(key.database)))
            sought.push_back(&key);
    }
    std::ranges::sort(sought, std::greater(), [](const TracedKey* key) {
        return std::tuple(key->isPinned, !key->trace.mistakes().isEmpty(), key->touchedUs, key->id);
    });
    sought.resize(std::min(sought.size(), size_t(mostStoryEvents)));
    LockStory story;
    for (const TracedKey* key : sought) {
        // The fields of a hash tell its story more exactly.
        if (!key->member.isEmpty() || node.keys().membersOf(key->id).empty())
            story += storyOfTracedKey(node, *key, scope.names, clockOffsetMs);
    }
    return story;
}

void addFindingStories(TraceReport& report, const std::vector<TracedLockSummary>& locks, const HostNames& names)
{
    int told = 0;
    for (TraceFinding& finding : report.findings) {
        const std::optional<Rule> rule = ruleOf(finding);
        if (!rule || rule == Rule::WaitCycle || finding.severity == TraceSeverity::Info || finding.keys.isEmpty())
            continue;
        if (++told > mostFindingStories)
            return;
        const auto first = std::ranges::find_if(locks, [&wanted = std::as_const(finding)](const auto& summary) {
            return summary.key->database == wanted.database && summary.key->key == wanted.keys.first();
        });
        if (first == locks.end())
            continue;
        finding.story = storyOfTracedKey(*first->node, *first->key, names, first->clockOffsetMs);
        finding.story.resize(std::min(finding.story.size(), mostStoredStoryEvents));
    }
}

} // namespace lockscope
