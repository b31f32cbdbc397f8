// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/waits/keysleepers.h"

#include "assessment/thresholds.h"
#include "locks/evidence/tracereport.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr size_t mostSleepers = 16;
/// Timers and round trips make equal pauses differ by this much.
constexpr qint64 sleepJitterUs = 200 * traceMillisecond;
/// A client may add a margin to the TTL, so that the lock has certainly expired.
constexpr qint64 sleepMarginUs = 500 * traceMillisecond;

bool isSameSleep(qint64 oneUs, qint64 otherUs) { return std::abs(oneUs - otherUs) <= sleepJitterUs; }

} // namespace

void KeySleepers::noteRefusal(const Refusal& refusal)
{
    auto client = std::ranges::find(m_clients, refusal.tokenId, &Client::tokenId);
    if (client == m_clients.end() && m_clients.size() < mostSleepers) {
        client = m_clients.insert(client, Client());
    } else if (client == m_clients.end()) {
        // Replacing a client that may still be asleep would lose every sleeper of a busy lock.
        client = std::ranges::find_if(m_clients,
            [&refusal](const Client& one) { return !one.isRefused || one.wakeUs + one.slackUs < refusal.timeUs; });
        if (client == m_clients.end())
            return;
        *client = {};
    }

    const qint64 roundedUs = (refusal.ttlUs + traceSecond / 2) / traceSecond * traceSecond;
    *client = { .tokenId = refusal.tokenId,
        .holderId = refusal.holderId,
        .askedUs = refusal.timeUs,
        .wakeUs = refusal.timeUs + (refusal.isTtlInSeconds ? roundedUs : refusal.ttlUs),
        .slackUs = sleepMarginUs + (refusal.isTtlInSeconds ? traceSecond : 0),
        .freeUs = m_freeUs,
        .pauseUs = client->pauseUs,
        .isRefused = true };
}

void KeySleepers::noteCommand(const LockEffect& effect, qint64 freeSinceUs)
{
    using enum LockEffect::Kind;
    const qint64 nowUs = effect.timeUs;
    m_freeUs += std::max<qint64>(nowUs - std::max(std::exchange(m_countedUs, nowUs), freeSinceUs), 0);

    const bool asks = effect.kind == Attempt || effect.kind == Grant || (effect.kind == Check && effect.asksToAcquire);
    const bool releases = effect.kind == Release || effect.kind == ReleaseIf || effect.kind == Delete;
    if (m_clients.empty() || (!asks && !releases))
        return;

    // The script of a read lock looks for one of its arguments, and writes another.
    const auto offers = [&effect, ownId = traceTokenId(traceBytes(effect.token))](quint64 id) {
        return id == ownId || std::ranges::find(effect.argumentIds, id) != effect.argumentIds.end();
    };
    for (Client& client : m_clients) {
        if (releases) {
            client.releasedUs = !client.isRefused && client.releasedUs == 0 ? nowUs : client.releasedUs;
        } else if (offers(client.tokenId)) {
            noteReturn(client, nowUs);
        } else if (offers(client.holderId)) {
            // The winner of the race has no TTL to wait for, so only a schedule makes both race again at that time.
            m_isScheduled = m_isScheduled || (client.releasedUs == 0 && isSameSleep(nowUs, client.wakeUs));
            client.holderId = 0;
        }
    }
}

void KeySleepers::noteReturn(Client& client, qint64 nowUs)
{
    const qint64 ttlUs = client.wakeUs - client.askedUs;
    const qint64 pauseUs = nowUs - std::exchange(client.askedUs, nowUs);
    const bool wasRefused = std::exchange(client.isRefused, false);

    // A job that pauses equally long after a success has skipped its turn.
    const bool keepsPace
        = isSameSleep(pauseUs, client.sleptUs) || isSameSleep(nowUs - client.releasedUs, client.sleptUs);
    m_isScheduled = m_isScheduled || (!wasRefused && client.sleptUs > 0 && keepsPace);

    // A poller also returns at the end of the TTL if the TTL is a multiple of its pause.
    const bool isAtExpiry = nowUs >= client.wakeUs - sleepJitterUs && nowUs <= client.wakeUs + client.slackUs;
    const bool followsTtl = wasRefused && isAtExpiry && !isSameSleep(pauseUs, client.pauseUs);
    const qint64 freeUs = m_freeUs - client.freeUs;
    const bool hasSlept = followsTtl && freeUs >= threshold::lateWakeup.count() * traceMillisecond;

    client.pauseUs = followsTtl ? 0 : pauseUs;
    client.sleptUs = hasSlept ? pauseUs : 0;
    if (hasSlept && freeUs > m_sleptWhileFreeUs) {
        m_sleptWhileFreeUs = freeUs;
        m_sleptTtlUs = ttlUs;
    }
}

} // namespace lockscope
