// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/storylanes.h"

#include "trends/storyepisodes.h"

#include <algorithm>
#include <limits>

namespace lockscope {

namespace {

constexpr qint64 storyFarMs = std::numeric_limits<qint64>::max();

/// The episodes of one lane.
using StoryTrack = QList<const StoryEpisode*>;

struct StoryPartyTracks {
    StoryParty party;
    qint64 firstMs = storyFarMs;
    QList<StoryTrack> tracks {};
};

StoryParty partyOfEpisode(const StoryEpisode& episode, const StoryParties& parties)
{
    if (episode.client.isEmpty())
        return { StoryParty::Kind::Unidentified };
    return parties.value(episode.client, { StoryParty::Kind::Client, episode.client });
}

void placeStoryEpisode(const StoryEpisode& episode, QList<StoryTrack>& tracks)
{
    const auto isCovered = [&episode](const StoryEpisode* placed) {
        const bool isSimultaneous = placed->fromMs() < episode.untilMs() && episode.fromMs() < placed->untilMs();
        const bool areBothWaits = placed->kind == StoryEpisode::Kind::Wait && episode.kind == StoryEpisode::Kind::Wait;
        return isSimultaneous && !areBothWaits && episode.kind != StoryEpisode::Kind::Mark;
    };
    const auto free = std::ranges::find_if(
        tracks, [&isCovered](const StoryTrack& track) { return std::ranges::none_of(track, isCovered); });
    (free == tracks.end() ? tracks.emplace_back() : *free).append(&episode);
}

StoryLane laneOfStoryTrack(const StoryParty& party, const StoryTrack& track)
{
    StoryLane lane { party };
    for (const StoryEpisode* episode : track) {
        lane.spans += episode->spans;
        lane.mistakesMs += episode->mistakesMs;
    }
    std::ranges::stable_sort(lane.spans, {}, &StorySpan::kind);
    return lane;
}

/// A lane's claim to stay visible. The smallest comes first.
struct StoryLaneRank {
    qint64 mistakeDistanceMs = storyFarMs;
    qint64 spanDistanceMs = storyFarMs; ///< storyFarMs if the lane is empty in the period
    qsizetype depth = 0; ///< among the lanes of its party, so that one busy party does not displace all others
    qsizetype position = 0;

    // NOLINTNEXTLINE(modernize-use-nullptr): clang-tidy 14 takes the generated comparison with 0 for a null pointer
    friend auto operator<=>(const StoryLaneRank&, const StoryLaneRank&) = default;
};

StoryLaneRank rankOfStoryLane(const StoryLane& lane, const StoryPeriod& period)
{
    const qint64 focusMs = std::clamp(period.focusMs, period.fromMs, std::max(period.fromMs, period.untilMs));
    StoryLaneRank rank;
    for (const qint64 ms : lane.mistakesMs) {
        if (ms >= period.fromMs && ms <= period.untilMs)
            rank.mistakeDistanceMs = std::min(rank.mistakeDistanceMs, std::abs(ms - focusMs));
    }

    for (const StorySpan& span : lane.spans) {
        const auto distanceMs = std::max<qint64>({ span.fromMs - focusMs, focusMs - span.untilMs, 0 });
        if (span.untilMs >= period.fromMs && span.fromMs <= period.untilMs)
            rank.spanDistanceMs = std::min(rank.spanDistanceMs, distanceMs);
    }
    return rank;
}

} // namespace

QList<StoryLane> storyLanes(const LockStory& story, const StoryParties& parties, qint64 endMs, bool expectsRelease)
{
    // Holds are placed before waits, so that they get a party's first lanes.
    QList<StoryEpisode> episodes = storyEpisodes(story, endMs, expectsRelease);
    std::ranges::stable_sort(
        episodes, {}, [](const StoryEpisode& episode) { return std::pair(episode.kind, episode.fromMs()); });

    QList<StoryPartyTracks> all;
    for (const StoryEpisode& episode : std::as_const(episodes)) {
        const StoryParty party = partyOfEpisode(episode, parties);
        const auto known = std::ranges::find(all, party, &StoryPartyTracks::party);
        StoryPartyTracks& own = known == all.end() ? all.emplace_back(StoryPartyTracks { party }) : *known;
        own.firstMs = std::min(own.firstMs, episode.fromMs());
        placeStoryEpisode(episode, own.tracks);
    }
    std::ranges::stable_sort(all, {}, &StoryPartyTracks::firstMs);

    QList<StoryLane> lanes;
    for (const StoryPartyTracks& own : std::as_const(all)) {
        for (const StoryTrack& track : own.tracks)
            lanes += laneOfStoryTrack(own.party, track);
    }
    return lanes;
}

QList<StoryLane> foldedStoryLanes(const QList<StoryLane>& lanes, const StoryPeriod& period)
{
    if (lanes.size() <= mostStoryLanes)
        return lanes;

    QList<StoryLaneRank> kept;
    qsizetype depth = 0;
    for (qsizetype i = 0; i < lanes.size(); ++i) {
        depth = i > 0 && lanes[i].party == lanes[i - 1].party ? depth + 1 : 0;
        StoryLaneRank rank = rankOfStoryLane(lanes[i], period);
        rank.depth = depth;
        rank.position = i;
        if (rank.spanDistanceMs != storyFarMs)
            kept += rank;
    }
    std::sort(kept.begin(), kept.end());
    kept.resize(std::min(kept.size(), mostStoryLanes - 1));

    QList<StoryLane> folded;
    StoryLane others { { StoryParty::Kind::Others } };
    for (qsizetype i = 0; i < lanes.size(); ++i) {
        if (std::ranges::count(std::as_const(kept), i, &StoryLaneRank::position) > 0)
            folded += lanes[i];
        else
            others.spans += lanes[i].spans;
    }
    std::ranges::stable_sort(others.spans, {}, &StorySpan::kind);
    folded += others;
    return folded;
}

} // namespace lockscope
