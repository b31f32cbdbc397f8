// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/mutexstory.h"

#include <QHash>

#include <algorithm>
#include <vector>

namespace lockscope {

namespace {

bool endsMutexHold(StoryStep step)
{
    using enum StoryStep;
    return step >= Released && step != UsedLate && step != Failed && step != ReleasedFree;
}

} // namespace

MutexKeys mutexKeysOf(const LockHistory& history)
{
    std::vector<bool> isShared(history.locks.size());
    std::vector<qint64> heldUntilMs(history.locks.size());
    for (const HeldInterval& held : history.intervals) {
        if (held.mode != LockMode::Exclusive || held.fromMs + settlingMs < heldUntilMs[held.lock])
            isShared[held.lock] = true;
        heldUntilMs[held.lock] = std::max(heldUntilMs[held.lock], held.untilMs);
    }
    for (const HoldOverlap& overlap : history.overlaps)
        isShared[overlap.lock] = true;

    MutexKeys mutexes;
    MutexKeys others;
    for (size_t i = 0; i < history.locks.size(); ++i)
        (isShared[i] ? others : mutexes).insert({ history.locks[i].database, history.locks[i].key });
    return mutexes.subtract(others);
}

LockStory withOneHolderAtATime(const LockStory& story, const MutexKeys& mutexes)
{
    LockStory result;
    QHash<std::pair<qint32, QByteArray>, QString> holders;
    for (const StoryEvent& event : story) {
        const std::pair lock(event.database, event.key);
        if (endsMutexHold(event.step)) {
            holders.remove(lock);
        } else if (event.step <= StoryStep::Acquired && event.field.isEmpty() && mutexes.contains(lock)) {
            if (const auto earlier = holders.constFind(lock);
                earlier != holders.constEnd() && *earlier != event.client) {
                result.append({ .step = StoryStep::Ended,
                    .atMs = event.atMs,
                    .database = event.database,
                    .key = event.key,
                    .client = *earlier });
            }
            holders.insert(lock, event.client);
        }
        result.append(event);
    }
    return result;
}

} // namespace lockscope
