// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/search/recordingsearch.h"

#include "assessment/search/querymatcher.h"
#include "assessment/search/storednames.h"
#include "recording/search/recordedstory.h"
#include "watch/discovery/keytemplate.h"

#include <QSet>

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

/// Most operators ask about the last hour. Later slices double in length, up to a limit that bounds the memory.
constexpr qint64 firstSearchSliceMs = 3'600'000;
constexpr qint64 longestSearchSliceMs = 12 * firstSearchSliceMs;
/// A recording with few bytes can span years.
constexpr qint64 mostSearchSlices = 30;

void keepLatestMatches(QList<LockMatch>& matches, const LockQuery& query)
{
    std::ranges::sort(matches, std::greater(),
        [&query](const LockMatch& match) { return std::tuple(query.isKey(match.key), match.fit, match.lastHeldMs); });
    matches.resize(std::min(matches.size(), 2 * QueryMatcher::mostMatches));
}

} // namespace

MatchedHistory matchedHistory(Recording& recording, const LockQuery& query, HistoryQuery selection)
{
    selection.filter = [&query](const QByteArray& key, const QByteArray& family) {
        return query.fit(key) != NameFit::None || (query.mayBeName() && mayStoreNames(key, family));
    };
    MatchedHistory found { historyOf(recording, selection) };
    LockHistory& history = found.history;
    auto byKey = history.locks
        | std::views::transform([&](const RecordedName& name) { return matchOf(query, name.database, name.key, {}); })
        | std::ranges::to<std::vector<LockMatch>>();
    const auto matchOfHold = [&](const HeldInterval& held) {
        const LockMatch& match = byKey[held.lock];
        return match.fit == NameFit::Words
            ? match
            : matchOf(query, match.database, match.key, history.owners.value(held.holder));
    };
    for (size_t i = 0; i < history.intervals.size() && found.fit != NameFit::Words; ++i)
        found.fit = std::max(found.fit, matchOfHold(history.intervals[i]).fit);
    std::vector<qsizetype> places(history.locks.size(), -1); // in `found.matches`
    std::erase_if(history.intervals, [&](const HeldInterval& held) {
        const LockMatch match = matchOfHold(held);
        if (match.fit == NameFit::None || match.fit < found.fit)
            return true;
        if (places[held.lock] < 0) {
            places[held.lock] = found.matches.size();
            found.matches.emplace_back(match).isLock = true;
        }
        qint64& lastHeldMs = found.matches[places[held.lock]].lastHeldMs;
        lastHeldMs = std::max(lastHeldMs, held.untilMs);
        return false;
    });
    std::erase_if(history.overlaps, [&places](const HoldOverlap& overlap) { return places[overlap.lock] < 0; });
    return found;
}

QByteArrayList globsOfHeldKeys(const LockHistory& history, qsizetype most)
{
    QSet<QByteArray> globs;
    for (size_t i = 0; i < history.intervals.size() && globs.size() < most; ++i)
        globs.insert(globEscaped(history.locks[history.intervals[i].lock].key));
    return globs.values();
}

RecordedMatches searchRecording(
    Recording& recording, const LockQuery& query, const std::function<void(const RecordedMatches&)>& onProgress)
{
    const RecordedSpan span = recording.span();
    RecordedMatches all { .firstMs = span.firstMs, .lastMs = span.lastMs };
    const qint64 longestMs = std::max(longestSearchSliceMs, (span.lastMs - span.firstMs) / mostSearchSlices);
    NameFit storyFit = NameFit::None;
    HistoryQuery slice;
    slice.sinceMs = span.lastMs;
    for (qint64 lengthMs = firstSearchSliceMs; span.firstMs > 0; lengthMs = std::min(2 * lengthMs, longestMs)) {
        slice.sinceMs = slice.sinceMs - lengthMs <= span.firstMs ? 0 : slice.sinceMs - lengthMs;
        const MatchedHistory found = matchedHistory(recording, query, slice);
        all.matches += found.matches;
        keepLatestMatches(all.matches, query);
        if (found.fit >= storyFit) {
            const bool isBetter = found.fit > std::exchange(storyFit, found.fit);
            all.story = mergedStory(storyOf(found.history), isBetter ? LockStory() : all.story);
            const auto repeated = std::unique(all.story.begin(), all.story.end());
            all.story.resize(repeated - all.story.begin());
        }
        all.isComplete = slice.sinceMs == 0 && !recording.wasEnded();
        if (onProgress)
            onProgress(all);
        if (slice.sinceMs == 0 || recording.wasEnded())
            break;
        slice.untilMs = slice.sinceMs;
    }
    return all;
}

} // namespace lockscope
