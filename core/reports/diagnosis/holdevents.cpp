// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/holdevents.h"

#include "assessment/storytext.h"
#include "base/text/bytetext.h"
#include "locks/evidence/storyrestore.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

bool addsToItsHold(const StoryEvent& event)
{
    using enum StoryStep;
    const std::initializer_list<StoryStep> steps { Refused, Deleted, Overwrote, UsedLate, Failed, ReleasedFree };
    return isRestore(event) || std::ranges::count(steps, event.step) > 0;
}

/// The latest hold of the event's key that had begun; null if there is none nearby.
const HeldInterval* holdBeforeEvent(const LockHistory& history, const StoryEvent& event)
{
    constexpr int mostSearched = 10'000;
    auto held = std::ranges::upper_bound(history.intervals, event.atMs, {}, &HeldInterval::fromMs);
    for (int searched = 0; held != history.intervals.begin() && searched < mostSearched; ++searched) {
        const RecordedName& name = history.locks[(--held)->lock];
        if (name.key == event.key && name.database == event.database)
            return &*held;
    }
    return nullptr;
}

QString holdEventText(const StoryEvent& event)
{
    if (isRestore(event) || event.client.isEmpty())
        return storyEventText(event);

    QString client = displayText(event.client.toUtf8());
    if (event.hasOtherClients)
        client = QCoreApplication::translate("lockscope::Story", "%1 and others").arg(client);
    return client + u": " + storyEventText(event);
}

} // namespace

HoldEvents holdEventsOf(const LockHistory& history, const LockStory& story)
{
    HoldEvents events;
    for (const StoryEvent& event : story) {
        const HeldInterval* held = addsToItsHold(event) ? holdBeforeEvent(history, event) : nullptr;
        if (!held)
            continue;

        QString& text = events[{ event.key, held->fromMs }];
        if (!text.isEmpty())
            text += u"; ";
        text += holdEventText(event);
    }
    return events;
}

} // namespace lockscope
