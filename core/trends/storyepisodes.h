// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/storylanes.h"

// Pairs the events of a story into holds and waits. Times are ms of the story's clock. Pure function, for any thread.
namespace lockscope {

/// Spans that belong together, and are therefore drawn in one lane. A value.
struct StoryEpisode {
    enum class Kind : quint8 {
        Work, ///< a hold with its ending and the work after that ending, as far as the story has them
        Wait,
        Mark, ///< an ending or a removal that belongs to no hold in the story
    };

    Kind kind = Kind::Work;
    QString client {}; ///< as in the story; empty if unknown
    QList<StorySpan> spans {}; ///< not empty; the first begins the episode
    QList<qint64> mistakesMs {}; ///< see StoryLane::mistakesMs

    [[nodiscard]] qint64 fromMs() const { return spans.constFirst().fromMs; }
    [[nodiscard]] qint64 untilMs() const;
};

/// The arguments are those of storyLanes().
[[nodiscard]] QList<StoryEpisode> storyEpisodes(const LockStory& story, qint64 endMs, bool expectsRelease);

} // namespace lockscope
