// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/keystory.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Every followed key has a log, so it covers only a few holds.
constexpr size_t briefStoryEntries = 12;
/// A client that deletes a key as a precaution requests the lock within this.
constexpr qint64 longestPrecautionUs = traceSecond;

bool isRepeatedStep(StoryStep step)
{
    return step == StoryStep::Refused || step == StoryStep::Renewed || step == StoryStep::Failed
        || step == StoryStep::UsedLate || step == StoryStep::ReleasedFree;
}

bool isWriteWithoutCondition(const LockEffect* effect)
{
    return effect && (effect->kind == LockEffect::Kind::Overwrite || effect->kind == LockEffect::Kind::Replace);
}

} // namespace

void KeyStory::add(Entry entry)
{
    entry.untilUs = entry.atUs;
    const auto later = std::ranges::find_if(
        m_log.rbegin(), m_log.rend(), [&entry](const Entry& known) { return known.atUs <= entry.atUs; });
    // Repetitions are collapsed until the lock changes hands.
    for (auto known = later; isRepeatedStep(entry.step) && known != m_log.rend() && isRepeatedStep(known->step);
         ++known) {
        if (known->step != entry.step || (entry.step == StoryStep::UsedLate && known->peer != entry.peer))
            continue;
        known->count += known->count < std::numeric_limits<quint32>::max() ? 1 : 0;
        known->untilUs = std::max(known->untilUs, entry.atUs);
        known->measureUs = std::max(known->measureUs, entry.measureUs);
        known->hasOtherClients = known->hasOtherClients
            || (entry.step == StoryStep::Renewed ? known->tokenId != entry.tokenId : known->peer != entry.peer);
        return;
    }
    auto place = later.base() - m_log.begin();
    if (m_log.size() >= (m_isLong ? size_t(mostStoryEvents) : briefStoryEntries)) {
        if (place-- == 0)
            return;
        m_log.erase(m_log.begin());
    }
    m_log.insert(m_log.begin() + place, std::move(entry));
}

/// Measures the overlap if the client has lost a hold, and another has acquired the lock since.
void KeyStory::addMistake(Entry entry, bool isShared)
{
    const auto lost = std::ranges::find_if(m_log.rbegin(), m_log.rend(), [&entry](const Entry& known) {
        const bool wasTaken = known.step == StoryStep::Deleted || known.step == StoryStep::Overwrote;
        if (!wasTaken && known.step != StoryStep::Expired && known.step != StoryStep::Released)
            return false;
        // A plain DEL has no token.
        return entry.step == StoryStep::UsedLate && entry.tokenId != 0
            ? known.tokenId == entry.tokenId
            : (wasTaken ? known.other : known.peer) == entry.peer;
    });
    if (lost != m_log.rend() && !isShared && (lost->step != StoryStep::Released || lost->peer != entry.peer)) {
        const auto next = std::ranges::find(lost.base(), m_log.end(), StoryStep::Acquired, &Entry::step);
        const bool isOwnAgain = std::any_of(next, m_log.end(),
            [&entry](const Entry& known) { return known.step == StoryStep::Acquired && known.peer == entry.peer; });
        if (next != m_log.end() && !isOwnAgain) {
            const auto end = std::find_if(next, m_log.end(), [&next](const Entry& known) {
                return known.step == StoryStep::Released && known.tokenId == next->tokenId;
            });
            entry.measureUs = (end == m_log.end() ? entry.atUs : end->atUs) - next->atUs;
            entry.other = entry.other ? entry.other : next->peer;
        }
    }
    add(std::move(entry));
    m_lastMistake.assign(m_log.end() - qsizetype(std::min(m_log.size(), briefStoryEntries)), m_log.end());
}

void KeyStory::tellStart(const TracedHold& hold, bool isCertain)
{
    const bool isAcquired = hold.isExact && hold.clientId && hold.talliedUs == 0;
    // The hold that a reading finds has caused the refusals before it.
    const bool explainsLog = !isAcquired && !m_log.empty()
        && std::ranges::all_of(m_log, [](const Entry& known) { return known.step == StoryStep::Refused; });
    add({ .step = isAcquired ? StoryStep::Acquired : StoryStep::Found,
        .isCertain = isCertain,
        .atUs = explainsLog ? std::min(hold.sinceUs, m_log.front().atUs - 1) : std::max(hold.sinceUs, hold.talliedUs),
        .measureUs = isAcquired ? hold.leaseUs : 0,
        .tokenId = hold.token.id,
        .peer = hold.peers.latest() });
}

/// An assumed hold is told only when it is confirmed, or has ended.
void KeyStory::tellBeginning(const TracedEvent& event, qint64 quietUs)
{
    const TracedHold& hold = *event.hold;
    m_quietUs = traceNever;
    if (event.kind == TracedEvent::Kind::Acquired && !event.effect) {
        // While the state was unknown, the successful attempt was counted as a refusal.
        const auto refusal = std::ranges::find_if(m_log, [&hold](const Entry& known) {
            return known.step == StoryStep::Refused && known.atUs <= hold.sinceUs && known.untilUs >= hold.sinceUs;
        });
        if (refusal != m_log.end() && --refusal->count == 0)
            m_log.erase(refusal);
    }

    if (isWriteWithoutCondition(event.effect)) {
        if (m_log.empty() || m_log.back().step != StoryStep::Overwrote || m_log.back().atUs != event.atUs)
            add({ .step = StoryStep::Overwrote, .atUs = event.atUs, .peer = hold.peers.latest() });
    } else if (event.isFirstWriteOfHold()) {
        // The write is certainly an acquisition only if no earlier lease can have lasted until then.
        const qint64 leaseUs = event.effect->leaseUs();
        m_quietUs = leaseUs > 0 && quietUs > leaseUs ? traceNever : quietUs;
        add({ .step = StoryStep::Acquired,
            .isCertain = m_quietUs == traceNever,
            .atUs = event.atUs,
            .measureUs = leaseUs,
            .tokenId = hold.token.id,
            .peer = hold.peers.latest() });
    } else if (hold.isCertain) {
        tellStart(hold, true);
    }
}

void KeyStory::tellRenewal(const TracedHold& hold)
{
    // At this rhythm, the write before the first one may have preceded the trace.
    if (hold.lastRenewedUs - hold.sinceUs > std::exchange(m_quietUs, traceNever)) {
        const auto first = std::ranges::find_if(m_log,
            [&hold](const Entry& known) { return known.step == StoryStep::Acquired && known.atUs == hold.sinceUs; });
        if (first != m_log.end())
            *first = { .atUs = first->atUs, .tokenId = first->tokenId, .peer = first->peer };
    }
    add({ .step = StoryStep::Renewed,
        .atUs = hold.lastRenewedUs,
        .measureUs = hold.leaseUs,
        .tokenId = hold.token.id,
        .peer = hold.peers.latest() });
}

/// A DEL of a free key waits in m_freeDeletes, because it is only a precaution if its host goes on to request the lock.
void KeyStory::settleFreeDeletes(const LockEffect* effect, qint64 nowUs)
{
    using enum LockEffect::Kind;
    while (!m_freeDeletes.empty()
        && (m_freeDeletes.front().atUs < nowUs - longestPrecautionUs || m_freeDeletes.size() > briefStoryEntries)) {
        add(m_freeDeletes.front());
        m_freeDeletes.erase(m_freeDeletes.begin());
    }
    if (effect
        && (effect->kind == Attempt || effect->kind == Grant || effect->kind == Overwrite || effect->asksToAcquire))
        std::erase_if(m_freeDeletes, [effect](const Entry& known) { return isSameHost(known.peer, effect->peer()); });
}

void KeyStory::tellEnding(const TracedEvent& event, bool isShared)
{
    const TracedHold& hold = *event.hold;
    Entry entry { .step = StoryStep::Ended, .atUs = event.atUs, .tokenId = hold.token.id, .peer = hold.peers.latest() };
    if (event.ending == TracedEnding::Expired) {
        entry.step = StoryStep::Expired;
        entry.isCertain = hold.isCertain;
    } else if (event.ending == TracedEnding::Deleted
        || (hold.isCertain && isWriteWithoutCondition(event.effect) && !event.isRelease())) {
        entry.step = event.isRelease() ? StoryStep::Deleted : StoryStep::Overwrote;
        entry.other = std::exchange(entry.peer, event.effect->peer());
    } else if (event.isRelease()) {
        entry.step = StoryStep::Released;
        entry.peer = event.effect->peer();
    } else if (!hold.isCertain || hold.token.id == 0) {
        return; // the hold was only assumed, or a reading has identified its holder
    }

    if (!hold.isCertain)
        tellStart(hold, entry.isCertain);
    if (entry.step == StoryStep::Deleted)
        addMistake(std::move(entry), isShared);
    else
        add(std::move(entry));
}

void KeyStory::take(const TracedEvent& event, qint64 changedUs, bool isShared)
{
    using enum TracedEvent::Kind;
    if (event.kind == Acquired || event.kind == Found || event.kind == Confirmed)
        tellBeginning(event, event.atUs - changedUs);
    else if (event.kind == Renewed && event.hold->isCertain && !event.isFirstWriteOfHold())
        tellRenewal(*event.hold);
    else if (event.kind == Ended)
        tellEnding(event, isShared);
    else if (event.kind == ReleasedUnseen && event.effect->kind != LockEffect::Kind::Delete)
        add({ .step = StoryStep::Released, .atUs = event.atUs, .peer = event.effect->peer() });
    else if (event.kind == Refused && event.effect)
        add({ .step = StoryStep::Refused, .atUs = event.atUs, .peer = event.effect->peer() });
}

void KeyStory::take(const LockEffect& effect, const KeyChange& change, bool isShared)
{
    using enum TraceFinding::Kind;
    settleFreeDeletes(&effect, effect.timeUs);

    const bool isMistake
        = change.mistakes.has(WorkOutlastsTtl) || change.mistakes.has(LostLock) || change.mistakes.has(ForeignRelease);
    if (isMistake && change.ending != TracedEnding::Deleted && !change.has(TracedEvent::Kind::Refused)
        && effect.kind != LockEffect::Kind::Attempt) {
        const quint64 tokenId = effect.token.empty() ? 0 : traceTokenId(traceBytes(effect.token));
        addMistake({ .step = StoryStep::UsedLate, .atUs = effect.timeUs, .tokenId = tokenId, .peer = effect.peer() },
            isShared);
    } else if (change.hasFailed) {
        add({ .step = StoryStep::Failed, .atUs = effect.timeUs, .peer = effect.peer() });
    } else if (change.isStrayRelease) {
        // A script that only reads the key may also be a query.
        Entry entry { .step = StoryStep::ReleasedFree,
            .isCertain = effect.kind != LockEffect::Kind::Check,
            .atUs = effect.timeUs,
            .peer = effect.peer() };
        if (effect.kind == LockEffect::Kind::Delete)
            m_freeDeletes.push_back(std::move(entry));
        else
            add(std::move(entry));
    }
}

std::vector<KeyStory::Entry> KeyStory::finish()
{
    settleFreeDeletes(nullptr, traceNever);
    std::vector<Entry> all;
    for (const Entry& entry : m_lastMistake) {
        if (entry.atUs < m_log.front().atUs)
            all.push_back(entry);
    }
    if (!all.empty() && all.size() == m_lastMistake.size())
        all.push_back({ .step = StoryStep::Gap, .atUs = all.back().untilUs, .untilUs = m_log.front().atUs });
    all.insert(all.end(), m_log.begin(), m_log.end());
    return all;
}

size_t KeyStory::approximateBytes() const
{
    // An entry can keep a connection alive that the peer table would otherwise drop.
    return (m_log.size() + m_lastMistake.size() + m_freeDeletes.size()) * 2 * sizeof(Entry);
}

} // namespace lockscope
