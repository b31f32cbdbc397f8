// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/search/eventstory.h"

#include "families/model/ownerhints.h"
#include "recording/historytext.h"

namespace lockscope {

StoryStep storyStepOf(HoldEnd end)
{
    switch (end) {
    case HoldEnd::Released:
        return StoryStep::Released;
    case HoldEnd::Expired:
        return StoryStep::Expired;
    case HoldEnd::Forced:
        return StoryStep::Forced;
    case HoldEnd::Evicted:
    case HoldEnd::Lost:
        return StoryStep::Lost;
    case HoldEnd::HandedOver:
    case HoldEnd::Unknown:
    case HoldEnd::StillHeld:
        break;
    }
    return StoryStep::Ended;
}

QString storyHolderName(const PublicToken& token)
{
    return token ? holderText({ tokenPrintOf(token.bytes()), token.ownerHints() }) : ownerText(token.ownerHints());
}

LockStory storyOf(const LockEvent& event)
{
    const bool isHandover = event.kind == LockEventKind::HolderChanged;
    const StoryEvent common { .atMs = event.atMs, .database = event.database, .key = event.key };

    LockStory story;
    if (const std::optional<HoldEnd> ending = holdEndOf(event)) {
        StoryEvent& end = story.emplace_back(common);
        end.step = event.inGap && !isLoss(event) ? StoryStep::Ended : storyStepOf(*ending);
        end.client = storyHolderName(isHandover ? PublicToken::before(event) : PublicToken(event));
        end.other = event.forcedBy;
        end.isCertain = event.certain || end.step == StoryStep::Ended;
    }
    if (isHandover || event.kind == LockEventKind::Acquired) {
        StoryEvent& start = story.emplace_back(common);
        start.step = StoryStep::Acquired;
        start.client = storyHolderName(PublicToken(event));
        start.ttlMs = std::max<qint64>(event.ttlMs, 0);
    }
    return story;
}

} // namespace lockscope
