// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/keystory.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Every followed key has a log, so it covers only a few holds.
constexpr size_t briefStoryEntries = 12;
/// KeyTrace ends a hold slightly before its modelled expiry.
constexpr qint64 storyExpirySlackUs = 5 * traceMillisecond;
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

/// A script that only compares a token may be a late renewal or release. Only a holder makes it a refusal.
bool mayHaveBeenRefused(const KeyTrace& trace, const LockEffect& effect)
{
    return effect.kind != LockEffect::Kind::Check || effect.asksToAcquire || trace.state() == TracedLock::State::Held;
}

/// The late uses and the foreign deletions that the trace has reported as warnings.
std::pair<qint64, qint64> storyMistakeCounts(const KeyMistakes& mistakes)
{
    using enum TraceFinding::Kind;
    std::pair<qint64, qint64> counts;
    for (const TracedIncident& incident : mistakes.incidents()) {
        if (incident.severity == TraceSeverity::Info)
            continue;
        counts.first += incident.kind == WorkOutlastsTtl || incident.kind == LostLock ? incident.count : 0;
        counts.second += incident.kind == ForeignRelease ? incident.count : 0;
    }
    return counts;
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

void KeyStory::tellStart(OpenHold& hold, bool isCertain)
{
    if (std::exchange(hold.isTold, true))
        return;
    // The hold that a reading finds has caused the refusals before it.
    const bool explainsLog = !hold.isExact && !m_log.empty()
        && std::ranges::all_of(m_log, [](const Entry& known) { return known.step == StoryStep::Refused; });
    add({ .step = hold.isExact ? StoryStep::Acquired : StoryStep::Found,
        .isCertain = isCertain,
        .atUs = explainsLog ? std::min(hold.sinceUs, m_log.front().atUs - 1) : hold.sinceUs,
        .measureUs = hold.isExact ? hold.leaseUs : 0,
        .tokenId = hold.tokenId,
        .peer = hold.peer });
}

/// Some libraries acquire and renew with one script, which reads the key and then writes the token. If the state was
/// unknown, the write is certainly an acquisition only if no earlier lease can have lasted until then.
void KeyStory::tellFirstWrite(OpenHold& hold, const Change& change)
{
    const bool isCertain = hold.leaseUs > 0 && change.quietUs > hold.leaseUs;
    hold.isExact = true;
    hold.renewedUs = change.nowUs;
    hold.quietUs = isCertain ? traceNever : change.quietUs;
    tellStart(hold, isCertain);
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

void KeyStory::endHold(OpenHold hold, Change& change)
{
    Entry entry { .step = StoryStep::Ended, .atUs = change.nowUs, .tokenId = hold.tokenId, .peer = hold.peer };
    if (hold.expiresUs - storyExpirySlackUs <= change.nowUs) {
        entry.step = StoryStep::Expired;
        entry.atUs = std::min(hold.expiresUs, change.nowUs);
        entry.isCertain = hold.isTold;
    } else if (change.effect
        && (std::exchange(change.isRelease, false) || change.effect->kind == LockEffect::Kind::Delete)) {
        const bool isForeign = change.effect->kind == LockEffect::Kind::Delete && change.isForeignDelete;
        entry.step = isForeign ? StoryStep::Deleted : StoryStep::Released;
        entry.peer = change.effect->peer();
        entry.other = isForeign ? hold.peer : nullptr;
    } else if (!hold.isTold) {
        // The attempt that was assumed to succeed has failed.
        if (change.refusals > 0) {
            --change.refusals;
            add({ .step = StoryStep::Refused, .atUs = hold.sinceUs, .peer = hold.peer });
        }
        return;
    } else if (isWriteWithoutCondition(change.effect)) {
        entry.step = StoryStep::Overwrote;
        entry.peer = change.effect->peer();
        entry.other = hold.peer;
    } else if (hold.tokenId == 0) {
        return; // a reading has identified the holder
    }
    tellStart(hold, entry.isCertain);
    if (entry.step != StoryStep::Deleted)
        return add(std::move(entry));
    change.isMistake = false;
    addMistake(std::move(entry), change.isShared);
}

void KeyStory::updateHold(OpenHold& open, const TracedHold& hold, Change& change)
{
    open.sinceUs = hold.sinceUs;
    open.expiresUs = hold.expiresUs;
    open.leaseUs = hold.leaseUs;
    open.isExact = hold.isExact;
    if (open.peer != hold.peers.latest())
        open.peer = hold.peers.latest();
    if (hold.isCertain && !open.isTold && hold.sinceUs == change.nowUs && isWriteWithoutCondition(change.effect)) {
        open.isTold = true;
        if (m_log.empty() || m_log.back().step != StoryStep::Overwrote || m_log.back().atUs != change.nowUs)
            add({ .step = StoryStep::Overwrote, .atUs = change.nowUs, .peer = open.peer });
    }
    if (!open.isTold && !hold.isExact && hold.sinceUs == change.nowUs && change.effect
        && change.effect->kind == LockEffect::Kind::Grant && change.effect->type == KeyType::String)
        tellFirstWrite(open, change);
    if (hold.isCertain && !open.isTold) {
        // While the state was unknown, the successful attempt was counted as a refusal.
        const auto refusal = std::ranges::find_if(m_log, [&](const Entry& known) {
            return known.step == StoryStep::Refused && known.atUs <= hold.sinceUs && known.untilUs >= hold.sinceUs;
        });
        if (change.refusals < 0 && refusal != m_log.end() && --refusal->count == 0)
            m_log.erase(refusal);
        tellStart(open, true);
    }
    if (hold.lastRenewedUs > std::exchange(open.renewedUs, hold.lastRenewedUs) && open.isTold) {
        // At this rhythm, the write before the first one may have preceded the trace.
        if (hold.lastRenewedUs - open.sinceUs > std::exchange(open.quietUs, traceNever)) {
            const auto first = std::ranges::find_if(m_log, [&open](const Entry& known) {
                return known.step == StoryStep::Acquired && known.atUs == open.sinceUs;
            });
            if (first != m_log.end())
                *first = { .atUs = first->atUs, .tokenId = first->tokenId, .peer = first->peer };
        }
        add({ .step = StoryStep::Renewed,
            .atUs = hold.lastRenewedUs,
            .measureUs = hold.leaseUs,
            .tokenId = open.tokenId,
            .peer = open.peer });
    }
}

void KeyStory::follow(const KeyTrace& trace, const LockEffect* effect, qint64 nowUs)
{
    const auto growth = [](qint64& known, qint64 current) { return current - std::exchange(known, current); };
    const auto [lateUses, foreignDeletes] = storyMistakeCounts(trace.mistakes());
    Change change {
        .effect = effect, .nowUs = nowUs, .quietUs = nowUs - trace.changedUs(), .isShared = trace.mayBeShared()
    };
    change.refusals = growth(m_refusals, trace.waits().failedAttempts());
    change.isRelease = growth(m_releases, trace.counts().releases) > 0;
    change.isForeignDelete = growth(m_foreignDeletes, foreignDeletes) > 0;
    change.isMistake = growth(m_lateUses, lateUses) > 0 || change.isForeignDelete;
    const bool isRejected = growth(m_rejections, trace.usage().errors()) > 0;
    const bool isStray = growth(m_strayReleases, trace.usage().misses().strayReleases) > 0;
    settleFreeDeletes(effect, nowUs);

    // The trace appends new holds and keeps the order of the others.
    const std::vector<TracedHold>& holds = trace.holds();
    size_t kept = 0;
    while (kept < m_holds.size()) {
        const OpenHold& open = m_holds[kept];
        if (kept < holds.size() && holds[kept].token.id == open.tokenId && holds[kept].sinceUs <= open.sinceUs) {
            ++kept;
            continue;
        }
        endHold(open, change);
        m_holds.erase(m_holds.begin() + qsizetype(kept));
    }
    for (size_t i = 0; i < holds.size(); ++i)
        updateHold(i < kept ? m_holds[i] : m_holds.emplace_back(OpenHold { holds[i].token.id }), holds[i], change);
    if (!effect)
        return;
    Entry entry { .atUs = nowUs, .peer = effect->peer() };
    if (change.isMistake && change.refusals <= 0 && effect->kind != LockEffect::Kind::Attempt) {
        entry.step = StoryStep::UsedLate;
        entry.tokenId = effect->token.empty() ? 0 : traceTokenId(traceBytes(effect->token));
        addMistake(std::move(entry), change.isShared);
    } else if (change.isRelease || isRejected || (change.refusals > 0 && mayHaveBeenRefused(trace, *effect))) {
        entry.step = change.isRelease ? StoryStep::Released : isRejected ? StoryStep::Failed : StoryStep::Refused;
        add(std::move(entry));
    } else if (isStray) {
        entry.step = StoryStep::ReleasedFree;
        // A script that only reads the key may also be a query.
        entry.isCertain = effect->kind != LockEffect::Kind::Check;
        if (effect->kind == LockEffect::Kind::Delete)
            m_freeDeletes.push_back(std::move(entry));
        else
            add(std::move(entry));
    }
}

std::vector<KeyStory::Entry> KeyStory::finish(const KeyTrace& trace, qint64 nowUs)
{
    follow(trace, nullptr, nowUs);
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
    return (m_log.size() + m_lastMistake.size() + m_freeDeletes.size()) * 2 * sizeof(Entry)
        + m_holds.size() * sizeof(OpenHold);
}

} // namespace lockscope
