// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/search/recordedstory.h"

#include "recording/historytext.h"
#include "recording/restoredholds.h"
#include "recording/search/eventstory.h"

#include <algorithm>

namespace lockscope {

namespace {

void addRecordedHold(LockStory& story, const LockHistory& history, const HeldInterval& held)
{
    const RecordedName& name = history.locks[held.lock];
    StoryEvent event { .step = held.isFromKnown ? StoryStep::Acquired : StoryStep::Found,
        .atMs = held.fromMs,
        .database = name.database,
        .key = name.key,
        .client = holderText(history.holderOf(held)) };
    story.append(event);
    if (const QString restorer = restorerOf(history, held); !restorer.isEmpty()) {
        story.last().step = StoryStep::Acquired;
        story.last().other = restorer;
    }
    if (held.renewals > 0) {
        // The history counts renewals, but does not date them.
        StoryEvent& renewals = story.emplace_back(event);
        renewals.step = StoryStep::Renewed;
        renewals.count = held.renewals;
    }
    if (!held.hasEnded())
        return;
    event.step = storyStepOf(held.ended);
    event.atMs = held.untilMs;
    event.isCertain = !held.isUncertain || event.step == StoryStep::Ended;
    if (held.act != 0)
        event.other = history.acts[held.act].osUser + u'@' + history.acts[held.act].host;
    story.append(event);
}

} // namespace

LockStory storyOf(const LockHistory& history)
{
    LockStory story;
    const size_t count = history.intervals.size();
    for (size_t i = count - std::min(count, size_t(mostStoryEvents)); i < count; ++i)
        addRecordedHold(story, history, history.intervals[i]);
    if (story.isEmpty())
        return story;
    const qint64 firstMs = story.constFirst().atMs;
    for (const RecordedGap& gap : history.gaps) {
        if (gap.sinceMs >= firstMs)
            story.append({ .step = StoryStep::Gap, .atMs = gap.sinceMs, .untilMs = gap.untilMs });
    }
    orderStory(story);
    return story;
}

} // namespace lockscope
