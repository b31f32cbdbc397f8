// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/storylanes.h"

#include <algorithm>
#include <limits>

namespace lockscope {

namespace {

using StorySpanKind = StorySpan::Kind;

class StoryLaneBuilder {
public:
    StoryLaneBuilder(const LockStory& story, qint64 endMs, bool expectsRelease)
        : m_story(story)
        , m_endMs(endMs)
        , m_expectsRelease(expectsRelease)
    {
    }

    [[nodiscard]] QList<StoryLane> build()
    {
        for (m_event = 0; m_event < m_story.size(); ++m_event)
            take(m_story[m_event]);
        for (const Hold& hold : std::as_const(m_open))
            add(hold.client, { StorySpanKind::Holding, hold.fromMs, std::max(m_endMs, hold.fromMs), hold.event });
        while (!m_lost.isEmpty())
            endDoubt(0, m_endMs);
        return m_lanes;
    }

private:
    struct Hold {
        QString client;
        qint64 fromMs = 0;
        qsizetype event = 0; ///< that began it; once it is lost, that ended it
    };

    void add(const QString& client, const StorySpan& span)
    {
        qsizetype lane = 0;
        while (lane < m_lanes.size() && m_lanes.at(lane).client != client)
            ++lane;
        if (lane == m_lanes.size())
            m_lanes.append({ client });
        m_lanes[lane].spans.append(span);
    }

    /// The hold of this client on the current event's lock; with `orAny`, else the oldest hold on it. -1 if none.
    [[nodiscard]] qsizetype find(const QList<Hold>& holds, const QString& client, bool orAny) const
    {
        const StoryEvent& event = m_story[m_event];
        qsizetype found = -1;
        for (qsizetype i = holds.size() - 1; i >= 0; --i) {
            const StoryEvent& other = m_story[holds[i].event];
            const bool isSameField = other.field == event.field || other.field.isEmpty() || event.field.isEmpty();
            if (other.database != event.database || other.key != event.key || !isSameField)
                continue;
            if (holds[i].client == client)
                return i;
            found = orAny ? i : -1;
        }
        return found;
    }

    /// A recording and a trace can have different names for one holder, so this returns the name of its lane.
    QString endHold(const QString& client, bool isLost)
    {
        const qsizetype at = find(m_open, client, true);
        if (at < 0)
            return client;
        const Hold hold = m_open.takeAt(at);
        add(hold.client, { StorySpanKind::Holding, hold.fromMs, m_story[m_event].atMs, hold.event });
        if (isLost)
            m_lost.append({ hold.client, hold.fromMs, m_event });
        return hold.client;
    }

    /// The span is at most half as long as the hold, because it only marks that the end of the work is unknown.
    void endDoubt(qsizetype lost, qint64 latestMs)
    {
        const Hold hold = m_lost.takeAt(lost);
        const qint64 lostMs = m_story[hold.event].atMs;
        const qint64 untilMs = std::min(lostMs + (lostMs - hold.fromMs) / 2, latestMs);
        if (untilMs > lostMs && m_expectsRelease)
            add(hold.client, { StorySpanKind::MayBeWorking, lostMs, untilMs, hold.event });
    }

    void addLateWork(const StoryEvent& event)
    {
        const qint64 untilMs = std::max(event.atMs, event.untilMs);
        const qsizetype lost = find(m_lost, event.client, false);
        const qint64 fromMs = lost < 0 ? event.atMs - event.overlapMs : m_story[m_lost.takeAt(lost).event].atMs;
        if (untilMs > fromMs)
            add(event.client, { StorySpanKind::Unprotected, fromMs, untilMs, m_event });
    }

    void beginHold(const StoryEvent& event)
    {
        if (const qsizetype lost = find(m_lost, event.client, false); lost >= 0)
            endDoubt(lost, event.atMs);
        if (find(m_open, event.client, false) >= 0)
            endHold(event.client, false);
        m_open.append({ event.client, event.atMs, m_event });
        if (event.overlapMs > 0)
            add(event.client, { StorySpanKind::Overlap, event.atMs, event.atMs + event.overlapMs, m_event });
    }

    void take(const StoryEvent& event)
    {
        using enum StoryStep;
        const auto mark = [&](const QString& client, StorySpanKind kind) {
            add(client, { kind, event.atMs, event.atMs, m_event });
        };
        if (event.step <= Acquired) {
            beginHold(event);
        } else if (event.step == Refused) {
            add(event.client, { StorySpanKind::Waiting, event.atMs, std::max(event.atMs, event.untilMs), m_event });
        } else if (event.step == Released || event.step == Ended || (event.step == Gap && !event.key.isEmpty())) {
            endHold(event.client, false);
        } else if (event.step == Expired || event.step == Forced || event.step == Lost) {
            mark(endHold(event.client, true), event.step == Expired ? StorySpanKind::Expiry : StorySpanKind::Removal);
        } else if (event.step == UsedLate) {
            addLateWork(event);
        } else if (event.step == Deleted || event.step == Overwrote) {
            if (event.step == Deleted)
                addLateWork(event);
            if (find(m_open, event.other, true) >= 0)
                mark(endHold(event.other, true), StorySpanKind::Removal);
            mark(event.client, StorySpanKind::Removal);
        }
    }

    const LockStory& m_story;
    const qint64 m_endMs;
    const bool m_expectsRelease;
    qsizetype m_event = 0;
    QList<Hold> m_open;
    QList<Hold> m_lost;
    QList<StoryLane> m_lanes;
};

qint64 startOfStoryLane(const StoryLane& lane) { return std::ranges::min(lane.spans, {}, &StorySpan::fromMs).fromMs; }

/// Clients that were part of a mistake come first, and then those that were active nearest to `focusMs`.
std::pair<bool, qint64> weightOfStoryLane(const StoryLane& lane, qint64 focusMs)
{
    std::pair weight(false, std::numeric_limits<qint64>::min());
    for (const StorySpan& span : lane.spans) {
        const bool isMistake = span.kind == StorySpanKind::Unprotected || span.kind == StorySpanKind::Overlap;
        weight
            = std::max(weight, { isMistake, -std::max<qint64>({ span.fromMs - focusMs, focusMs - span.untilMs, 0 }) });
    }
    return weight;
}

/// Removes and returns the waits that began while the client held another lock.
QList<StorySpan> takeWaitsDuringHolds(StoryLane& lane, const LockStory& story)
{
    const QList<StorySpan> all = std::exchange(lane.spans, {});
    QList<StorySpan> waits;
    for (const StorySpan& span : all) {
        const auto covers = [&](const StorySpan& hold) {
            return hold.kind == StorySpanKind::Holding && hold.fromMs <= span.fromMs && span.fromMs < hold.untilMs
                && story[hold.event].key != story[span.event].key;
        };
        (span.kind == StorySpanKind::Waiting && std::ranges::any_of(all, covers) ? waits : lane.spans) += span;
    }
    return waits;
}

} // namespace

QList<StoryLane> storyLanes(const LockStory& story, qint64 endMs, qint64 focusMs, bool expectsRelease)
{
    QList<StoryLane> lanes = StoryLaneBuilder(story, endMs, expectsRelease).build();
    StoryLane others { .clients = 0 };
    if (lanes.size() > mostStoryLanes) {
        std::ranges::stable_sort(
            lanes, std::greater(), [focusMs](const StoryLane& lane) { return weightOfStoryLane(lane, focusMs); });
        for (; lanes.size() >= mostStoryLanes; ++others.clients)
            others.spans += lanes.takeLast().spans;
    }
    std::ranges::stable_sort(lanes, {}, startOfStoryLane);
    for (qsizetype i = lanes.size() - 1; i >= 0; --i) {
        if (const QList<StorySpan> waits = takeWaitsDuringHolds(lanes[i], story); !waits.isEmpty())
            lanes.insert(i + 1, { .client = lanes.at(i).client, .spans = waits, .isWaitsOnly = true });
    }
    if (others.clients > 0)
        lanes.append(others);
    for (StoryLane& lane : lanes)
        std::ranges::stable_sort(lane.spans, {}, &StorySpan::kind);
    return lanes;
}

} // namespace lockscope
