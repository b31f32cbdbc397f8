// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/observedholds.h"

#include "assessment/thresholds.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/model/lockholders.h"
#include "families/secretvalue.h"
#include "locks/evidence/tracereport.h"
#include "recording/historytext.h"
#include "recording/search/recentevents.h"

namespace lockscope {

namespace {

/// Empty unless exactly one client acquired the key with this token at about this time.
QString acquirerOf(const LockStory& traced, quint64 tokenId, qint64 atMs)
{
    QString found;
    for (const StoryEvent& event : traced) {
        if (event.step != StoryStep::Acquired || event.tokenId != tokenId
            || Milliseconds(std::abs(event.atMs - atMs)) > threshold::slack)
            continue;
        if (!found.isEmpty() && found != event.client)
            return {};
        found = event.client;
    }
    return found;
}

} // namespace

ObservedHolds::Hold& ObservedHolds::add(FamilyId family, const QByteArray* token, qint64 fromMs)
{
    if (m_holds.size() == mostHolds) {
        const auto ended
            = std::ranges::find_if(m_holds, [](const Hold& hold) { return hold.ended != HoldEnd::StillHeld; });
        m_holds.removeAt(ended == m_holds.end() ? 0 : ended - m_holds.begin());
    }
    Hold& hold = m_holds.emplace_back();
    if (token) {
        hold.tokenId = traceTokenId(*token);
        hold.tokenPrint = tokenPrintOf(*token);
        hold.fingerprint = tokenFingerprint(*token);
        hold.owner = FamilyRegistry::instance().ownerHints(family, *token);
    }
    hold.fromMs = fromMs;
    m_changedMs = std::max(m_changedMs, fromMs);
    return hold;
}

void ObservedHolds::take(const LockEvent& event)
{
    const auto held = std::ranges::count(m_holds, HoldEnd::StillHeld, &Hold::ended);
    // An event has the time of a read, which is a round trip later than the server's message.
    const bool isTimed = held == 1 && event.hold.isStartKnown && event.hold.heldMs >= 0;
    const std::optional<HoldEnd> ending = holdEndOf(event);
    for (Hold& hold : m_holds) {
        if (ending && hold.ended == HoldEnd::StillHeld) {
            hold.ended = *ending;
            hold.untilMs = isTimed ? event.holdEndMs() : event.atMs;
            if (isTimed)
                hold.fromMs = hold.isFromKnown ? hold.untilMs - event.hold.heldMs : std::min(hold.fromMs, hold.untilMs);
            hold.forcedBy = event.forcedBy;
            hold.isEndCertain = event.certain && !event.inGap;
        }
        if (event.kind == LockEventKind::Renewed && hold.ended == HoldEnd::StillHeld
            && hold.tokenId == traceTokenId(event.token)) {
            hold.firstRenewalMs = hold.renewals++ == 0 ? event.atMs : hold.firstRenewalMs;
            hold.lastRenewalMs = event.atMs;
        }
    }
    m_changedMs = event.atMs;
    const bool isFound = event.kind == LockEventKind::Found;
    if (event.kind == LockEventKind::Acquired || event.kind == LockEventKind::HolderChanged || (isFound && held == 0)) {
        Hold& hold = add(
            event.family, hasPublicToken(event) ? &event.token : nullptr, event.unread ? event.sinceMs : event.atMs);
        hold.isFromKnown = !isFound;
        hold.ttlMs = std::max<qint64>(event.ttlMs, 0);
    }
}

void ObservedHolds::take(const LockRecord& record, qint64 nowMs)
{
    std::vector<LockHolder> joined = listedHolders(record);
    if (joined.empty() || holderCountOf(record) > joined.size())
        return;
    for (Hold& hold : m_holds) {
        const auto isSame = [&hold](const LockHolder& holder) { return traceTokenId(holder.token) == hold.tokenId; };
        if (hold.ended == HoldEnd::StillHeld && std::erase_if(joined, isSame) == 0) {
            hold.ended = HoldEnd::Unknown;
            hold.untilMs = nowMs;
        }
    }
    for (const LockHolder& holder : joined)
        add(record.family, &holder.token, nowMs).isFromKnown = holder.since > record.firstSeen;
}

QList<NotedHold> ObservedHolds::holds(qint64 nowMs, const LockStory& traced) const
{
    QList<NotedHold> holds;
    for (const Hold& observed : m_holds) {
        NotedHold& hold = holds.emplace_back(observed);
        hold.untilMs = hold.ended == HoldEnd::StillHeld ? nowMs : hold.untilMs;
        hold.client = acquirerOf(traced, observed.tokenId, hold.fromMs);
    }
    return holds;
}

LockStory ObservedHolds::story(const std::function<bool(const QList<OwnerHint>&)>& isWanted) const
{
    LockStory story;
    for (const Hold& hold : m_holds) {
        if (!isWanted(hold.owner))
            continue;
        const QString client = holderText({ hold.tokenPrint, hold.owner });
        story.append({ .step = hold.isFromKnown ? StoryStep::Acquired : StoryStep::Found,
            .atMs = hold.fromMs,
            .client = client,
            .ttlMs = hold.isFromKnown ? hold.ttlMs : 0 });
        if (hold.renewals > 0) {
            story.append({ .step = StoryStep::Renewed,
                .atMs = hold.firstRenewalMs,
                .untilMs = hold.renewals > 1 ? hold.lastRenewalMs : 0,
                .count = hold.renewals,
                .client = client });
        }
        if (const StoryStep step = storyStepOf(hold.ended); hold.ended != HoldEnd::StillHeld) {
            story.append({ .step = step,
                .atMs = hold.untilMs,
                .client = client,
                .other = hold.forcedBy,
                .isCertain = hold.isEndCertain || step == StoryStep::Ended });
        }
    }
    return story;
}

} // namespace lockscope
