// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/observedstory.h"

#include "assessment/search/storednames.h"
#include "families/familyregistry.h"

#include <algorithm>

namespace lockscope {

ObservedHolds* ObservedStory::holdsOf(const LockPlace& place, const QueryMatcher& matcher, bool mayDisplace)
{
    if (const auto known = m_holds.find(place); known != m_holds.end())
        return &*known;
    const LockQuery& query = matcher.query();
    if (m_holds.size() >= mostStoryEvents && !query.isKey(place.second)) {
        if (!mayDisplace)
            return nullptr;
        auto oldest = m_holds.begin();
        for (auto one = m_holds.begin(); one != m_holds.end(); ++one) {
            if (query.isKey(oldest.key().second)
                || (one->changedMs() < oldest->changedMs() && !query.isKey(one.key().second)))
                oldest = one;
        }
        m_holds.remove(LockPlace(oldest.key()));
    }
    return &m_holds[place];
}

void ObservedStory::take(const LockDelta& delta, const QueryMatcher& matcher, qint64 nowMs)
{
    for (const LockEvent& event : delta.events) {
        if (event.kind == LockEventKind::Gap) {
            m_gaps.append({ .step = StoryStep::Gap, .atMs = event.sinceMs, .untilMs = event.atMs });
            orderStory(m_gaps);
        } else if (matcher.concerns(event.database, event.key)) {
            const bool isChange = event.kind != LockEventKind::Found && event.kind != LockEventKind::Renewed;
            if (ObservedHolds* holds = holdsOf({ event.database, event.key }, matcher, isChange))
                holds->take(event);
        }
    }
    for (const SharedLock& lock : delta.changed) {
        if (!matcher.concerns(lock->database, lock->key))
            continue;
        if (ObservedHolds* holds = holdsOf({ lock->database, lock->key }, matcher, false))
            holds->take(*lock, nowMs);
    }
}

LockStory ObservedStory::story(const QueryMatcher& matcher, LockStory earlier, const TraceReport* trace) const
{
    LockStory watched = m_gaps;
    for (auto holds = m_holds.begin(); holds != m_holds.end(); ++holds) {
        const LockPlace& place = holds.key();
        // The other fields of a hash are other locks.
        const auto isWanted = [&](const QList<OwnerHint>& owner) {
            return std::ranges::none_of(owner, [](const OwnerHint& hint) { return hint.name == "lock"; })
                || matchOf(matcher.query(), place.first, place.second, owner).fit != NameFit::None;
        };
        for (const LockStory events = holds->story(isWanted); StoryEvent event : events) {
            std::tie(event.database, event.key) = place;
            watched.append(std::move(event));
        }
    }
    LockStory traced = trace ? trace->story : LockStory();
    // The entries of the lock's queue are no holds.
    const QByteArray queue = FamilyRegistry::instance().queueLeftBy(matcher.query().text());
    for (LockStory* part : { &earlier, &watched, &traced }) {
        part->removeIf([&](const StoryEvent& event) {
            return !event.key.isEmpty() && (event.key == queue || !matcher.concerns(event.database, event.key));
        });
    }
    LockStory all
        = mergedStory(mergedStory(earlier, watched), traced, trace ? trace->startedMs + trace->durationMs : 0);
    while (!all.isEmpty() && all.constFirst().step == StoryStep::Gap)
        all.removeFirst();
    return all;
}

QList<std::pair<QByteArray, NotedHold>> ObservedStory::timeline(
    const QByteArray& key, const TraceReport* trace, qint64 nowMs) const
{
    QList<std::pair<QByteArray, NotedHold>> timeline;
    for (auto one = m_holds.begin(); one != m_holds.end(); ++one) {
        if (one.key().second != key)
            continue;
        LockStory traced = trace ? trace->story : LockStory();
        traced.removeIf([&one](const StoryEvent& event) { return LockPlace(event.database, event.key) != one.key(); });
        for (const QList<NotedHold> holds = one->holds(nowMs, traced); const NotedHold& hold : holds)
            timeline.append({ key, hold });
    }
    std::ranges::stable_sort(timeline, {}, [](const auto& entry) { return entry.second.fromMs; });
    return timeline;
}

} // namespace lockscope
