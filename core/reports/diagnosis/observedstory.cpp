// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/observedstory.h"

#include "assessment/search/storednames.h"
#include "assessment/thresholds.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/publictoken.h"
#include "locks/evidence/tracereport.h"
#include "recording/historytext.h"
#include "recording/search/eventstory.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace lockscope {

namespace {

constexpr qsizetype mostHoldsOfDiagnosedKey = 100;

/// Empty unless exactly one client acquired the key with this token at about this time.
QString acquirerOf(const LockStory& traced, const LockPlace& place, quint64 tokenId, qint64 atMs)
{
    QString found;
    for (const StoryEvent& event : traced) {
        if (event.step != StoryStep::Acquired || event.tokenId != tokenId
            || LockPlace(event.database, event.key) != place
            || Milliseconds(std::abs(event.atMs - atMs)) > threshold::slack)
            continue;
        if (!found.isEmpty() && found != event.client)
            return {};
        found = event.client;
    }
    return found;
}

} // namespace

template <typename Predicate> ObservedStory::Hold* ObservedStory::latest(const Predicate& isWanted)
{
    for (QList<Hold>* holds : { &m_ofKey, &m_ofOthers }) {
        if (const auto found = std::find_if(holds->rbegin(), holds->rend(), isWanted); found != holds->rend())
            return &*found;
    }
    return nullptr;
}

void ObservedStory::begin(const HoldChange& change, bool isOfKey)
{
    QList<Hold>& holds = isOfKey ? m_ofKey : m_ofOthers;
    const bool isAcquired
        = change.held.isFromKnown || (change.isImplied && change.cause.kind == LockEventKind::Acquired);
    if (holds.size() == (isOfKey ? mostHoldsOfDiagnosedKey : 2 * mostStoryEvents)) {
        const auto ended
            = std::ranges::find_if(holds, [](const Hold& hold) { return hold.ended != HoldEnd::StillHeld; });
        if (ended == holds.end() && !isAcquired)
            return;
        holds.removeAt(ended == holds.end() ? 0 : ended - holds.begin());
    }

    const LockEvent& event = change.cause;
    const PublicToken token(event);
    Hold& hold = holds.emplace_back();
    hold.number = change.number;
    hold.fromMs = event.unread ? event.sinceMs : event.atMs;
    hold.isFromKnown = isAcquired;
    hold.tokenId = token ? traceTokenId(token.bytes()) : 0;
    hold.fingerprint = token.fingerprint();
    hold.owner = token.ownerHints();

    hold.start = hold.renewals = hold.end = { .step = isAcquired ? StoryStep::Acquired : StoryStep::Found,
        .database = event.database,
        .key = event.key,
        .client = holderText({ token ? tokenPrintOf(token.bytes()) : 0, hold.owner }) };
    hold.start.atMs = hold.fromMs;
    hold.start.ttlMs = isAcquired ? std::max<qint64>(event.ttlMs, 0) : 0;
}

void ObservedStory::end(const HoldChange& change)
{
    Hold* hold
        = latest([&change](const Hold& one) { return one.ended == HoldEnd::StillHeld && one.number == change.number; });
    if (!hold)
        return;

    // An event has the time of a read, which is a round trip later than the server's message.
    const LockEvent& event = change.cause;
    const qint64 measuredMs = change.held.measuredMs;
    hold->end.atMs = hold->untilMs = measuredMs >= 0 ? event.holdEndMs() : event.atMs;
    hold->start.atMs = hold->fromMs
        = hold->isFromKnown && measuredMs >= 0 ? hold->untilMs - measuredMs : std::min(hold->fromMs, hold->untilMs);

    hold->ended = change.held.ended;
    hold->end.step = storyStepOf(hold->ended);
    hold->end.other = event.forcedBy;
    hold->end.isCertain = (event.id.isValid() && event.certain && !event.inGap) || hold->end.step == StoryStep::Ended;
}

/// The hold may have ended later in the same delta.
void ObservedStory::renew(const LockEvent& event)
{
    Hold* hold = latest([&event, tokenId = traceTokenId(event.token)](const Hold& one) {
        return one.tokenId == tokenId && one.start.key == event.key && one.start.database == event.database
            && one.fromMs <= event.atMs;
    });
    if (!hold)
        return;

    StoryEvent& renewals = hold->renewals;
    const bool isFirst = std::exchange(renewals.step, StoryStep::Renewed) != StoryStep::Renewed;
    renewals.count = isFirst ? 1 : renewals.count + 1;
    (isFirst ? renewals.atMs : renewals.untilMs) = event.atMs;
}

void ObservedStory::take(const LockDelta& delta, const QueryMatcher& matcher, const EvidenceMoment& now)
{
    const auto takeChange = [&](const HoldChange& change) {
        return change.held.hasEnded() ? end(change) : begin(change, matcher.query().isKey(change.cause.key));
    };
    m_live.take(delta, now, takeChange, [&matcher](qint32 database, const QByteArray& key, LockMode /*mode*/) {
        return matcher.concerns(database, key);
    });

    for (const LockEvent& event : delta.events) {
        if (event.kind == LockEventKind::Gap) {
            m_gaps.append({ .step = StoryStep::Gap, .atMs = event.sinceMs, .untilMs = event.atMs });
            orderStory(m_gaps);
        } else if (event.kind == LockEventKind::Renewed && matcher.concerns(event.database, event.key)) {
            renew(event);
        }
    }
}

LockStory ObservedStory::story(const QueryMatcher& matcher, LockStory earlier, const TraceReport* trace) const
{
    // Simultaneous events are listed by key.
    QList<Hold> holds = m_ofKey + m_ofOthers;
    std::ranges::stable_sort(holds, {}, [](const Hold& hold) { return std::tie(hold.start.database, hold.start.key); });

    LockStory watched = m_gaps;
    for (const Hold& hold : std::as_const(holds)) {
        // The other fields of a hash are other locks.
        if (std::ranges::any_of(hold.owner, [](const OwnerHint& hint) { return hint.name == "lock"; })
            && matchOf(matcher.query(), hold.start.database, hold.start.key, hold.owner).fit == NameFit::None)
            continue;
        for (const StoryEvent* event : { &hold.start, &hold.renewals, &hold.end }) {
            if (event->atMs != 0)
                watched.append(*event);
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
    for (const QList<Hold> holds = m_ofKey + m_ofOthers; const Hold& observed : holds) {
        if (observed.start.key != key)
            continue;
        NotedHold& hold = timeline.emplace_back(key, observed).second;
        hold.untilMs = hold.ended == HoldEnd::StillHeld ? nowMs : hold.untilMs;
        hold.client = trace ? acquirerOf(trace->story, { observed.start.database, key }, observed.tokenId, hold.fromMs)
                            : QString();
    }
    std::ranges::stable_sort(timeline, {}, [](const auto& entry) { return entry.second.fromMs; });
    return timeline;
}

} // namespace lockscope
