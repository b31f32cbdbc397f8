// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/lockstory.h"

#include <QHash>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

/// A watch learns of a change up to this much later than a trace does.
constexpr qint64 storyLagMs = 500;

struct StoryWindow {
    qint64 fromMs = 0;
    qint64 untilMs = 0;
    bool hasEarlierEvents = false;
};

} // namespace

QLatin1StringView storyStepName(StoryStep step)
{
    static constexpr std::array<const char*, storyStepCount> names { "found", "acquired", "refused", "renewed",
        "released", "expired", "deleted", "overwrote", "used_late", "failed", "forced", "lost", "ended", "gap" };
    return QLatin1StringView(names[size_t(step)]);
}

void orderStory(LockStory& story, qsizetype most)
{
    std::stable_sort(
        story.begin(), story.end(), [](const StoryEvent& one, const StoryEvent& next) { return one.atMs < next.atMs; });
    story.remove(0, std::max<qsizetype>(story.size() - most, 0));
}

LockStory mergedStory(const LockStory& other, const LockStory& preferred, qint64 preferredUntilMs)
{
    QHash<std::pair<qint32, QByteArray>, StoryWindow> windows;
    for (const StoryEvent& event : preferred) {
        if (event.key.isEmpty())
            continue;
        StoryWindow& window = windows[{ event.database, event.key }];
        window.fromMs = window.fromMs == 0 ? event.atMs : std::min(window.fromMs, event.atMs);
        window.untilMs = std::max({ window.untilMs, preferredUntilMs, event.atMs, event.untilMs });
    }
    LockStory story;
    for (const StoryEvent& event : other) {
        const auto window = windows.find({ event.database, event.key });
        // Only the audit log knows that a deletion was a force-release.
        if (window != windows.end() && event.atMs >= window->fromMs && event.atMs <= window->untilMs + storyLagMs
            && event.step != StoryStep::Forced)
            continue;
        if (window != windows.end() && event.atMs < window->fromMs)
            window->hasEarlierEvents = event.step <= StoryStep::Renewed;
        story.append(event);
    }
    const auto isForced = [&other](const StoryEvent& event) {
        return std::ranges::any_of(other, [&event](const StoryEvent& forced) {
            return forced.step == StoryStep::Forced && forced.key == event.key
                && std::abs(forced.atMs - event.atMs) <= storyLagMs;
        });
    };
    for (const StoryEvent& event : preferred) {
        const bool isKnownHold = event.step == StoryStep::Found
            && std::exchange(windows[{ event.database, event.key }].hasEarlierEvents, false);
        const bool isRemoval
            = event.step == StoryStep::Deleted || event.step == StoryStep::Released || event.step == StoryStep::Ended;
        if (!isKnownHold && (!isRemoval || !isForced(event)))
            story.append(event);
    }
    orderStory(story);
    return story;
}

} // namespace lockscope
