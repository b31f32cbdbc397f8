// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/incidentstories.h"

#include "assessment/results/sameproblem.h"
#include "assessment/thresholds.h"
#include "families/publictoken.h"
#include "recording/search/eventstory.h"

#include <QMultiHash>

#include <algorithm>

namespace lockscope {

namespace {

/// The story of an incident follows so many of its keys.
constexpr qsizetype mostIncidentStoryKeys = 3;
constexpr size_t mostRecentEvents = 2048;

} // namespace

void addStartOfHolds(LockStory& story, const Problem& problem, const ProblemReport& report)
{
    for (size_t i = 0; i < std::min(problem.locks.size(), size_t(mostIncidentStoryKeys)); ++i) {
        const LockRecord& lock = *problem.locks[i];
        story.append({ .step = StoryStep::Found,
            .atMs = report.takenAtMs - lock.surelyHeldFor(report.takenAt).count(),
            .database = lock.database,
            .key = lock.key,
            .client = storyHolderName(PublicToken(lock)) });
    }
}

void IncidentStories::take(const LockDelta& delta)
{
    for (const LockEvent& event : delta.events) {
        if (event.kind != LockEventKind::Acquired && !holdEndOf(event))
            continue;
        if (m_recent.size() == mostRecentEvents)
            m_recent.pop_front();
        m_recent.push_back(event);
        ++m_total;
    }
}

void IncidentStories::continueStories(std::list<OpenIncident>& incidents) const
{
    QMultiHash<LockPlace, OpenIncident*> told;
    for (OpenIncident& open : incidents) {
        const RecordedIncident& incident = open.incident;
        if (incident.story.value(0).isTraced || incident.story.size() >= mostStoredStoryEvents)
            continue;
        for (const QByteArrayList keys = incident.keys.mid(0, mostIncidentStoryKeys); const QByteArray& key : keys)
            told.insert({ incident.database, key }, &open);
    }
    quint64 number = m_total - m_recent.size();
    for (auto event = m_recent.begin(); !told.isEmpty() && event != m_recent.end(); ++event) {
        ++number;
        for (auto [one, end] = std::as_const(told).equal_range({ event->database, event->key }); one != end; ++one) {
            RecordedIncident& incident = (*one)->incident;
            // A problem that is not about a current hold begins when an earlier hold ends.
            const qint64 leadMs = incident.holds.isEmpty() ? problemGraceMs : threshold::slack.count();
            if (number <= (*one)->toldEvents || event->atMs < incident.startedMs - leadMs)
                continue;
            const auto isSameStart = [&event](const StoryEvent& known) {
                return known.step == StoryStep::Found && known.key == event->key
                    && Milliseconds(std::abs(known.atMs - event->atMs)) <= threshold::slack;
            };
            if (event->kind == LockEventKind::Acquired)
                incident.story.removeIf(isSameStart);
            incident.story += storyOf(*event).mid(0, mostStoredStoryEvents - incident.story.size());
            orderStory(incident.story);
        }
    }
    for (OpenIncident& open : incidents)
        open.toldEvents = m_total;
}

} // namespace lockscope
