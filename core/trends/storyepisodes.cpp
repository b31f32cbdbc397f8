// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/storyepisodes.h"

#include <algorithm>

namespace lockscope {

namespace {

using StorySpanKind = StorySpan::Kind;

class StoryEpisodeFinder {
public:
    StoryEpisodeFinder(const LockStory& story, qint64 endMs)
        : m_story(story)
        , m_endMs(endMs)
    {
    }

    [[nodiscard]] QList<StoryEpisode> find(bool expectsRelease)
    {
        for (m_event = 0; m_event < m_story.size(); ++m_event)
            take(m_story[m_event]);
        for (const Hold& hold : m_holds) {
            if (expectsRelease && hold.state == State::Lost && hold.workedUntilMs == 0)
                addDoubt(hold);
        }
        return m_episodes;
    }

private:
    enum class State : quint8 { Open, Lost, Released };

    struct Hold {
        const StoryEvent* start = nullptr;
        qsizetype episode = 0;
        State state = State::Open;
        qsizetype loss = 0; ///< the position of the event in which it was lost
        qint64 nextHoldMs = 0; ///< after the loss, when its client acquired the lock again; else 0
        qint64 workedUntilMs = 0; ///< after the loss, the last sign of its work; else 0
        bool isSuperseded = false; ///< its client has since released a later hold
    };

    [[nodiscard]] const StoryEvent& current() const { return m_story[m_event]; }

    [[nodiscard]] bool isOfCurrentLock(const Hold& hold) const
    {
        const StoryEvent& event = current();
        const QByteArray& field = hold.start->field;
        const bool isSameField = field == event.field || field.isEmpty() || event.field.isEmpty();
        return hold.start->database == event.database && hold.start->key == event.key && isSameField;
    }

    /// The latest hold of the current lock that satisfies the condition; null if there is none.
    template <typename Condition> [[nodiscard]] Hold* latest(const Condition& isWanted)
    {
        const auto found = std::find_if(m_holds.rbegin(), m_holds.rend(),
            [&](const Hold& hold) { return isOfCurrentLock(hold) && isWanted(hold); });
        return found == m_holds.rend() ? nullptr : &*found;
    }

    /// The hold that the current event ends. The holders behind one connection differ only in their tokens. A recording
    /// and a trace can have different names for one holder, so the oldest open hold is the last resort.
    [[nodiscard]] Hold* endingHold(const QString& client)
    {
        const quint64 token = current().tokenId;
        const auto isOpen = [](const Hold& hold) { return hold.state == State::Open; };
        if (Hold* same
            = latest([&](const Hold& one) { return isOpen(one) && token != 0 && one.start->tokenId == token; }))
            return same;
        if (Hold* own = latest([&](const Hold& one) { return isOpen(one) && one.start->client == client; }))
            return own;

        const auto oldest
            = std::ranges::find_if(m_holds, [&](const Hold& one) { return isOpen(one) && isOfCurrentLock(one); });
        return oldest == m_holds.end() ? nullptr : &*oldest;
    }

    /// The hold that the current event's client has lost, but still relies on; null if the story lacks it.
    [[nodiscard]] Hold* lostHold()
    {
        const StoryEvent& event = current();
        const auto isOwnLoss
            = [&event](const Hold& hold) { return hold.state == State::Lost && hold.start->client == event.client; };
        const quint64 token = event.step == StoryStep::UsedLate ? event.tokenId : 0;
        if (Hold* same
            = latest([&](const Hold& one) { return isOwnLoss(one) && token != 0 && one.start->tokenId == token; }))
            return same;
        return latest([&](const Hold& one) { return isOwnLoss(one) && !one.isSuperseded; });
    }

    qsizetype addEpisode(StoryEpisode::Kind kind, StorySpanKind first, qint64 fromMs, qint64 untilMs)
    {
        m_episodes.append({ kind, current().client, { { first, fromMs, std::max(fromMs, untilMs), m_event } } });
        return m_episodes.size() - 1;
    }

    void addSpan(qsizetype episode, StorySpanKind kind, qint64 fromMs, qint64 untilMs)
    {
        m_episodes[episode].spans.append({ kind, fromMs, untilMs, m_event });
    }

    void noteMistake(qsizetype episode) { m_episodes[episode].mistakesMs += current().atMs; }

    /// The span is at most half as long as the hold, because it only marks that the end of the work is unknown.
    void addDoubt(const Hold& hold)
    {
        const qint64 lostMs = m_story[hold.loss].atMs;
        const qint64 latestMs = hold.nextHoldMs != 0 ? hold.nextHoldMs : m_endMs;
        const qint64 untilMs = std::min(lostMs + (lostMs - hold.start->atMs) / 2, latestMs);
        if (untilMs > lostMs)
            m_episodes[hold.episode].spans.append({ StorySpanKind::MayBeWorking, lostMs, untilMs, hold.loss });
    }

    void endHold(Hold& hold, State state)
    {
        hold.state = state;
        hold.loss = m_event;
        m_episodes[hold.episode].spans.first().untilMs = std::max(current().atMs, hold.start->atMs);

        for (Hold& earlier : m_holds) {
            const bool isOfSameClient = earlier.start->client == hold.start->client && isOfCurrentLock(earlier);
            if (state == State::Released && earlier.nextHoldMs != 0 && isOfSameClient)
                earlier.isSuperseded = true;
        }
    }

    void beginHold(const StoryEvent& event)
    {
        for (Hold& earlier : m_holds) {
            if (earlier.start->client != event.client || !isOfCurrentLock(earlier))
                continue;
            const quint64 token = earlier.start->tokenId;
            const bool isAnotherHolder = token != 0 && event.tokenId != 0 && token != event.tokenId;
            if (earlier.state == State::Lost && earlier.nextHoldMs == 0)
                earlier.nextHoldMs = event.atMs;
            else if (earlier.state == State::Open && !isAnotherHolder)
                endHold(earlier, State::Released);
        }

        const qsizetype own = addEpisode(StoryEpisode::Kind::Work, StorySpanKind::Holding, event.atMs, m_endMs);
        if (event.overlapMs > 0) {
            const Hold* first = latest([&event](const Hold& one) { return one.start->client == event.other; });
            for (const qsizetype episode : first ? QList { own, first->episode } : QList { own }) {
                addSpan(episode, StorySpanKind::Overlap, event.atMs, event.atMs + event.overlapMs);
                noteMistake(episode);
            }
        }
        m_holds.push_back({ &event, own });
    }

    void loseHold(const StoryEvent& event)
    {
        const auto mark = event.step == StoryStep::Expired ? StorySpanKind::Expiry : StorySpanKind::Removal;
        if (Hold* hold = endingHold(event.client)) {
            endHold(*hold, State::Lost);
            addSpan(hold->episode, mark, event.atMs, event.atMs);
        } else {
            addEpisode(StoryEpisode::Kind::Mark, mark, event.atMs, event.atMs);
        }
    }

    /// Returns the episode of the work; -1 if the story does not show when that work went on.
    qsizetype addLateWork(const StoryEvent& event)
    {
        const qint64 untilMs = std::max(event.atMs, event.untilMs);
        Hold* lost = lostHold();
        if (!lost) {
            const qint64 fromMs = event.atMs - event.overlapMs;
            return untilMs > fromMs ? addEpisode(StoryEpisode::Kind::Work, StorySpanKind::Unprotected, fromMs, untilMs)
                                    : -1;
        }

        const qint64 fromMs = std::max(m_story[lost->loss].atMs, lost->workedUntilMs);
        lost->workedUntilMs = std::max(fromMs, untilMs);
        if (untilMs > fromMs)
            addSpan(lost->episode, StorySpanKind::Unprotected, fromMs, untilMs);
        return lost->episode;
    }

    void useLate(const StoryEvent& event)
    {
        const qsizetype own = addLateWork(event);
        if (own >= 0)
            noteMistake(own);

        const Hold* victim = latest([&event](const Hold& one) { return one.start->client == event.other; });
        if (victim && event.overlapMs > 0)
            noteMistake(victim->episode);
    }

    void removeHoldOfAnother(const StoryEvent& event)
    {
        qsizetype own = event.step == StoryStep::Deleted ? addLateWork(event) : -1;
        if (own >= 0)
            addSpan(own, StorySpanKind::Removal, event.atMs, event.atMs);
        else
            own = addEpisode(StoryEpisode::Kind::Mark, StorySpanKind::Removal, event.atMs, event.atMs);
        noteMistake(own);

        if (Hold* victim = endingHold(event.other)) {
            endHold(*victim, State::Lost);
            addSpan(victim->episode, StorySpanKind::Removal, event.atMs, event.atMs);
            noteMistake(victim->episode);
        }
    }

    void take(const StoryEvent& event)
    {
        using enum StoryStep;
        const bool isGapOfLock = event.step == Gap && !event.key.isEmpty();
        if (event.step <= Acquired) {
            beginHold(event);
        } else if (event.step == Refused) {
            addEpisode(StoryEpisode::Kind::Wait, StorySpanKind::Waiting, event.atMs, event.untilMs);
        } else if (event.step == Released || event.step == Ended || isGapOfLock) {
            if (Hold* hold = endingHold(event.client))
                endHold(*hold, State::Released);
        } else if (event.step == Expired || event.step == Forced || event.step == Lost) {
            loseHold(event);
        } else if (event.step == UsedLate) {
            useLate(event);
        } else if (event.step == Deleted || event.step == Overwrote) {
            removeHoldOfAnother(event);
        }
    }

    const LockStory& m_story;
    const qint64 m_endMs;
    qsizetype m_event = 0;
    std::vector<Hold> m_holds;
    QList<StoryEpisode> m_episodes;
};

} // namespace

qint64 StoryEpisode::untilMs() const
{
    // An overlap of three holders can outlast one of them.
    qint64 lastMs = fromMs();
    for (const StorySpan& span : spans)
        lastMs = span.kind == StorySpanKind::Overlap ? lastMs : std::max(lastMs, span.untilMs);
    return lastMs;
}

QList<StoryEpisode> storyEpisodes(const LockStory& story, qint64 endMs, bool expectsRelease)
{
    return StoryEpisodeFinder(story, endMs).find(expectsRelease);
}

} // namespace lockscope
