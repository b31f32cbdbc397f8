// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/lockstory.h"

#include "locks/evidence/storyrestore.h"

#include <QHash>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

/// A watch learns of a change up to this much later than a trace does.
constexpr qint64 storyLagMs = 500;

/// The times of a trace and a watch can differ by this much on a busy machine.
constexpr qint64 storySkewMs = 2000;

/// The period in which the preferred account tells the story of one lock.
struct StoryWindow {
    qint64 fromMs = 0;
    qint64 untilMs = 0;
    bool beginsWithHold = false;
    bool beginsWithAcquisition = false;
    /// Where the other account tells the starts of the holds that last until `fromMs`. A key can have several holders.
    QList<qsizetype> openHolds {};

    [[nodiscard]] bool follows(const StoryEvent& event) const
    {
        // The previous hold can end in the millisecond in which the next one begins.
        return event.atMs < fromMs || (event.atMs == fromMs && beginsWithHold && event.step >= StoryStep::Released);
    }
};
using StoryWindows = QHash<std::pair<qint32, QByteArray>, StoryWindow>;

StoryWindows storyWindowsOf(const LockStory& story, qint64 leastUntilMs)
{
    StoryWindows windows;
    for (const StoryEvent& event : story) {
        if (event.key.isEmpty())
            continue;
        StoryWindow& window = windows[{ event.database, event.key }];
        if (window.fromMs == 0 || event.atMs < window.fromMs) {
            window.fromMs = event.atMs;
            window.beginsWithHold = event.step <= StoryStep::Acquired;
            window.beginsWithAcquisition = event.step == StoryStep::Acquired;
        }
        window.untilMs = std::max({ window.untilMs, leastUntilMs, event.atMs, event.untilMs });
    }
    return windows;
}

/// An ending that does not name one of the open holds ends them all.
void followOpenHolds(QList<qsizetype>& open, const LockStory& told, const StoryEvent& event)
{
    const auto isOfClient = [&](qsizetype start) { return told[start].client == event.client; };
    if (event.step <= StoryStep::Acquired) {
        open.removeIf(isOfClient);
        open += told.size();
    } else if (event.step >= StoryStep::Released && open.removeIf(isOfClient) == 0) {
        open.clear();
    }
}

/// Removes and returns the open hold that `event` may tell again; -1 if there is none.
qsizetype takeOpenHold(QList<qsizetype>& open, const StoryEvent& event)
{
    if (event.step > StoryStep::Acquired || open.isEmpty())
        return -1;
    return event.step == StoryStep::Found ? open.takeFirst() : open.takeLast();
}

/// Whether `event` is the late report of the ending that made way for the window's first hold. The preferred account
/// may begin after that ending.
bool endsPredecessor(const StoryWindow& window, const LockStory& told, const StoryEvent& event)
{
    const bool isEnding
        = event.step == StoryStep::Released || event.step == StoryStep::Expired || event.step == StoryStep::Ended;
    const auto isEarlierHold = [&](qsizetype start) {
        return told[start].client == event.client && window.fromMs - told[start].atMs > storySkewMs;
    };
    return isEnding && window.beginsWithAcquisition && event.atMs <= window.fromMs + storyLagMs
        && std::ranges::any_of(window.openHolds, isEarlierHold);
}

/// Sets StoryWindow::openHolds to positions in the result.
LockStory eventsOutsideOf(StoryWindows& windows, const LockStory& all)
{
    LockStory story;
    for (const StoryEvent& event : all) {
        const auto window = windows.find({ event.database, event.key });
        if (window != windows.end() && window->follows(event)) {
            followOpenHolds(window->openHolds, story, event);
        } else if (window != windows.end() && endsPredecessor(*window, story, event)) {
            followOpenHolds(window->openHolds, story, event);
            story.emplace_back(event).atMs = window->fromMs;
            continue;
        } else if (window != windows.end() && event.atMs <= window->untilMs + storyLagMs
            && event.step != StoryStep::Forced && !isRestore(event)) {
            continue; // only the audit log identifies a force-release or a restore
        }
        // A lock may have changed hands in a gap.
        for (auto known = windows.begin(); event.step == StoryStep::Gap && known != windows.end(); ++known) {
            if (known->fromMs >= event.atMs)
                known->openHolds.clear();
        }
        story.append(event);
    }
    return story;
}

bool isForcedIn(const LockStory& story, const StoryEvent& event)
{
    const bool isRemoval
        = event.step == StoryStep::Deleted || event.step == StoryStep::Released || event.step == StoryStep::Ended;
    return isRemoval && std::ranges::any_of(story, [&event](const StoryEvent& forced) {
        return forced.step == StoryStep::Forced && forced.key == event.key
            && std::abs(forced.atMs - event.atMs) <= storyLagMs;
    });
}

bool isRestoredIn(const LockStory& story, const StoryEvent& event)
{
    return event.step <= StoryStep::Acquired && std::ranges::any_of(story, [&event](const StoryEvent& restore) {
        return isRestore(restore) && restore.database == event.database && restore.key == event.key
            && std::abs(restore.atMs - event.atMs) <= storyLagMs;
    });
}

/// A trace sees only that a hold is gone. A watch also knows whether the server has dropped it.
StoryEvent withLossOf(const LockStory& story, StoryEvent event)
{
    if (event.step != StoryStep::Ended)
        return event;

    const auto loss = std::ranges::find_if(story, [&event](const StoryEvent& lost) {
        return lost.step == StoryStep::Lost && lost.database == event.database && lost.key == event.key
            && std::abs(lost.atMs - event.atMs) <= storySkewMs;
    });
    if (loss != story.end())
        std::tie(event.step, event.isCertain) = std::tie(loss->step, loss->isCertain);
    return event;
}

/// Only the audit log says who shortened the TTL before an expiry.
StoryEvent withShorteningOf(const LockStory& story, StoryEvent event)
{
    const auto shortened = std::ranges::find_if(story, [&event](const StoryEvent& expiry) {
        return event.step == StoryStep::Expired && expiry.step == StoryStep::Expired && !expiry.isTraced
            && !expiry.other.isEmpty() && expiry.database == event.database && expiry.key == event.key
            && std::abs(expiry.atMs - event.atMs) <= storyLagMs;
    });
    if (shortened != story.end()) {
        event.other = shortened->other;
        event.isTraced = false;
    }
    return event;
}

} // namespace

QLatin1StringView storyStepName(StoryStep step)
{
    static constexpr std::array<const char*, storyStepCount> names { "found", "acquired", "refused", "renewed",
        "released", "expired", "deleted", "overwrote", "used_late", "failed", "forced", "lost", "ended",
        "released_free", "gap" };
    return QLatin1StringView(names[size_t(step)]);
}

void orderStory(LockStory& story, qsizetype most)
{
    std::ranges::stable_sort(story, {}, &StoryEvent::atMs);
    story.remove(0, std::max<qsizetype>(story.size() - most, 0));
}

LockStory mergedStory(const LockStory& other, const LockStory& preferred, qint64 preferredUntilMs)
{
    StoryWindows windows = storyWindowsOf(preferred, preferredUntilMs);
    LockStory story = eventsOutsideOf(windows, other);
    for (const StoryEvent& event : preferred) {
        const qsizetype open = takeOpenHold(windows[{ event.database, event.key }].openHolds, event);
        if (isRestoredIn(other, event))
            continue;

        const bool isSameHold
            = open >= 0 && (event.step == StoryStep::Found || event.atMs - story[open].atMs <= storySkewMs);
        if (isSameHold && event.step == StoryStep::Acquired)
            story[open] = event;
        else if (isSameHold && event.isTraced && !event.client.isEmpty())
            story[open].client = event.client;
        else if (!isSameHold && !isForcedIn(other, event))
            story.append(withShorteningOf(other, withLossOf(other, event)));
    }
    orderStory(story);
    return story;
}

} // namespace lockscope
