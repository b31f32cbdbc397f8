// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/keymistakes.h"

#include "assessment/thresholds.h"
#include "families/model/tokenshape.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostLostHolds = 16;
constexpr size_t mostKeyReads = 16;
constexpr size_t mostKeyIncidents = 32;
constexpr size_t mostRenewers = 16;
/// A watchdog may renew once more after a release, and a client may repeat a failed command at once.
constexpr qint64 shortestLossUs = traceSecond / 2;
/// A standby may first try to renew the lock, and then tries to acquire it within this time.
constexpr qint64 standbyAttemptUs = 2 * traceSecond;
/// A command this close to the modelled expiry may still have found the key.
constexpr qint64 expiryDoubtUs = 5 * traceMillisecond;
/// A handover changes the renewing host once, and a former holder may renew once or twice more.
constexpr qint64 leastExtenderChanges = 6;
/// The clocks and timers of hosts that start one scheduled job agree to about this much.
constexpr qint64 longestBurstGapUs = 2 * traceSecond;
/// A deadline in a token is rounded, may have a margin, and comes from the client's clock.
constexpr qint64 sameDeadlineUs = 5 * traceSecond;

TraceCertainty certaintyIf(bool isObserved) { return isObserved ? TraceCertainty::Observed : TraceCertainty::Probable; }

} // namespace

TracedIncident& KeyMistakes::addIncident(
    TraceFinding::Kind kind, TraceSeverity severity, TraceCertainty certainty, const PeerRef& culprit)
{
    const auto isSameKind
        = [&](const TracedIncident& other) { return other.kind == kind && other.severity == severity; };
    auto found = std::ranges::find_if(
        m_incidents, [&](const TracedIncident& other) { return isSameKind(other) && other.culprit == culprit; });
    if (found == m_incidents.end() && m_incidents.size() >= mostKeyIncidents) {
        // The new culprit replaces an earlier one, so that the count stays right and the names stay current.
        found = std::ranges::find_if(m_incidents, isSameKind);
        m_isComplete = false;
        if (found != m_incidents.end())
            found->culprit = culprit;
    }
    if (found == m_incidents.end())
        return m_incidents.emplace_back(TracedIncident { kind, severity, certainty, culprit, {} });
    found->certainty = std::min(found->certainty, certainty);
    return *found;
}

TracedIncident& KeyMistakes::report(TraceFinding::Kind kind, TraceSeverity severity, TraceCertainty certainty,
    const PeerRef& culprit, const PeerRef& victim, qint64 measureUs)
{
    TracedIncident& incident = addIncident(kind, severity, certainty, culprit);
    m_reported.bits |= quint32(severity) << (2 * int(kind));
    ++incident.count;
    incident.victims.add(victim);
    incident.measureUs = std::max(incident.measureUs, measureUs);
    return incident;
}

KeyMistakes::LostHold& KeyMistakes::loseHold(const TracedHold& hold, const PeerRef& deletedBy)
{
    if (m_lostHolds.size() == mostLostHolds) {
        m_lostHolds.erase(m_lostHolds.begin());
        m_isComplete = false;
    }
    LostHold& lost = m_lostHolds.emplace_back();
    lost.hold = hold;
    lost.deletedBy = deletedBy;
    return lost;
}

void KeyMistakes::noteFailure(const PeerRef& peer, const TokenFacts& token)
{
    for (LostHold& lost : m_lostHolds) {
        const bool isOwn = lost.hold.peers.contains(peer);
        lost.hasPeerMovedOn = lost.hasPeerMovedOn || isOwn;
        m_hasSurvivor = m_hasSurvivor || (isOwn && m_overruns && m_overruns->holders.contains(peer));
    }
    std::erase_if(
        m_lostHolds, [&](const LostHold& lost) { return token.isDistinct && lost.hold.token.id == token.id; });
    std::erase_if(m_renewers, [&](const Renewer& renewer) { return renewer.tokenId == token.id; });
}

void KeyMistakes::noteEnding(const TokenFacts& token)
{
    std::shift_right(m_endedTokens.begin(), m_endedTokens.end(), 1);
    m_endedTokens.front() = token.id;
}

void KeyMistakes::noteRelease(const TracedHold& hold, qint64 timeUs)
{
    noteEnding(hold.token);
    const PeerRef& peer = hold.peers.latest();
    if (!hold.isExact || !peer)
        return;
    if (hold.sinceUs - m_burst.untilUs > longestBurstGapUs) {
        m_isolatedBurst = isolatedBurst(hold.sinceUs);
        m_burst = { hold.sinceUs };
    }
    m_burst.untilUs = timeUs;
    if (std::exchange(m_burst.lastHost, peer->host) != peer->host && hold.retryIntervalUs == 0)
        ++m_burst.hosts;
}

TracedBurst KeyMistakes::isolatedBurst(qint64 nowUs) const
{
    const qint64 quietUs = longestBurstGapUs + 2 * (m_burst.untilUs - m_burst.sinceUs);
    return m_burst.hosts > 1 && nowUs - m_burst.untilUs > quietUs ? m_burst : m_isolatedBurst;
}

void KeyMistakes::noteAttempt(const LockEffect& effect)
{
    if (effect.expiresUs != traceNever || effect.isAtomic || effect.isCounter)
        return;
    m_attemptWithoutTtlUs = effect.timeUs;
    m_offeredTimeUs = unixTimeMs(traceBytes(effect.token)).value_or(0) * traceMillisecond;
}

void KeyMistakes::judgeFirstTtl(const LockEffect& effect)
{
    if (effect.isAtomic || effect.timeUs - m_attemptWithoutTtlUs >= 2 * traceSecond)
        return;

    // Other clients can take the lock over after its deadline, even without a TTL. The time of the acquisition, which
    // is close to the end of a short TTL, is no deadline.
    const bool isRejected = effect.expiresUs == traceInvalidTtl;
    const bool isDeadline = isRejected ? m_offeredTimeUs > effect.timeUs + traceSecond
                                       : std::abs(m_offeredTimeUs - effect.expiresUs)
            < std::min(sameDeadlineUs, std::abs(m_offeredTimeUs - effect.timeUs));
    TracedIncident& incident = report(TraceFinding::Kind::NonAtomicAcquire,
        isDeadline ? TraceSeverity::Info : TraceSeverity::Warning, TraceCertainty::Observed, effect.peer());
    incident.isTtlRejected = incident.isTtlRejected || isRejected;
}

void KeyMistakes::judgeExtension(TracedHold& hold, const PeerRef& peer)
{
    const PeerRef previous = std::exchange(hold.lastExtender, peer);
    if (!previous || isSameHost(previous, peer) || ++hold.extenderChanges != leastExtenderChanges)
        return;
    report(TraceFinding::Kind::SeveralHolders, TraceSeverity::Warning, TraceCertainty::Probable, peer, previous);
}

void KeyMistakes::judgeRetry(const KeyWaits::Failure& failure, const PeerRef& peer)
{
    if (const TracedWait* wait = failure.busyWait) {
        TracedIncident& incident = addIncident(
            TraceFinding::Kind::BusyRetry, TraceSeverity::Warning, certaintyIf(failure.isBusyByToken), peer);
        incident.count = std::max(incident.count, wait->fastRetries);
        incident.measureUs = wait->fastUs / wait->fastRetries;
    }
}

void KeyMistakes::judgeWakeup(
    const LockEffect& effect, const TokenFacts& token, const KeyWaits& waits, qint64 freeUs, bool wasReleased)
{
    const TokenTrail* trail = waits.trail(token.id);
    const auto wait = trail ? waits.attempts().find(trail->waitId) : waits.attempts().end();
    // Nobody sends a notification for an expiry.
    const qint64 patienceUs = wasReleased ? threshold::lateWakeup.count() * traceMillisecond : slowestTracedRetryUs;
    if (wait == waits.attempts().end() || !wait->second.hasMissedWakeup(freeUs, effect.timeUs, patienceUs))
        return;

    const bool isLong = effect.timeUs - freeUs > slowestTracedRetryUs;
    report(TraceFinding::Kind::MissedWakeup, isLong ? TraceSeverity::Warning : TraceSeverity::Info,
        TraceCertainty::Probable, effect.peer(), {}, effect.timeUs - freeUs);
}

/// The mark counts only if the hold then fails to end.
bool KeyMistakes::judgeForeignToken(TracedHold& hold, const LockEffect& effect, const TokenFacts& token)
{
    // A client that has lost its token sends an empty one, or a word such as `null`.
    if (!token.isDistinct && (!hold.token.isGenerated || effect.argumentIds.size() != 1 || !effect.isSoleKey))
        return false;
    const bool isOwnClient = hold.token.instance != 0
        ? hold.token.instance == token.instance && !effect.isSoleKey
        : hold.peers.contains(effect.peer()) && !effect.peer()->isAnonymous && !effect.hasTtlArgument;
    if (!isOwnClient || !hold.isExact || !hold.isCertain || hold.isPlainWrite || hold.failedReleaseUs != 0)
        return false;

    hold.failedReleaseUs = effect.timeUs;
    return true;
}

KeyMistakes::Renewer& KeyMistakes::addRenewer(const TokenFacts& token, qint64 timeUs)
{
    if (m_renewers.size() == mostRenewers) {
        m_renewers.erase(m_renewers.begin());
        m_isComplete = false;
    }
    return m_renewers.emplace_back(Renewer { token.id, timeUs });
}

void KeyMistakes::reportLoss(const TracedHold& hold, LockLoss loss, const PeerRef& successor)
{
    const TraceSeverity severity = successor ? TraceSeverity::Critical : TraceSeverity::Warning;
    const TraceCertainty certainty = certaintyIf(hold.isCertain);
    report(TraceFinding::Kind::LostLock, severity, certainty, hold.peers.latest(), successor).loss = loss;
    addRenewer(hold.token, hold.lastActiveUs).isReported = true;
}

/// A script that acquires the lock would have written a free key. One that renews the lock cannot.
bool KeyMistakes::judgeRefusedRenewal(const LockEffect& effect, const TokenFacts& token, bool cannotAcquire)
{
    const auto known = std::ranges::find(m_renewers, token.id, &Renewer::tokenId);
    if (known == m_renewers.end() && (!cannotAcquire || !effect.isSoleKey || !token.isGenerated))
        return false;
    if (known == m_renewers.end() && std::ranges::find(m_endedTokens, token.id) != m_endedTokens.end())
        return true;
    Renewer& renewer = known != m_renewers.end() ? *known : addRenewer(token, effect.timeUs);
    m_refusedRenewals += cannotAcquire ? 1 : 0;
    renewer.provenBy = effect.isRenewal ? effect.peer() : nullptr;
    if (effect.timeUs - renewer.sinceUs >= shortestLossUs && !std::exchange(renewer.isReported, true)) {
        report(TraceFinding::Kind::LostLock, TraceSeverity::Warning, TraceCertainty::Probable, effect.peer());
    }
    return true;
}

void KeyMistakes::settleRenewals(qint64 nowUs)
{
    for (Renewer& renewer : m_renewers) {
        if (!renewer.provenBy || nowUs - renewer.sinceUs < standbyAttemptUs || std::exchange(renewer.isReported, true))
            continue;
        report(TraceFinding::Kind::LostLock, TraceSeverity::Warning, TraceCertainty::Probable, renewer.provenBy);
    }
}

std::vector<TracedIncident> KeyMistakes::lapses(const std::function<bool(const TracePeer&, qint64)>& wasConnected) const
{
    std::vector<TracedIncident> found;
    for (const LostHold& lost : m_lostHolds) {
        const TracedHold& hold = lost.hold;
        const PeerRef& peer = hold.peers.latest();
        // One extension can be a deliberate cooldown. Libraries that name threads extend a lock only to keep it.
        const bool wasRenewing = hold.token.isGenerated && hold.beats >= (hold.token.owner != 0 ? 1 : 2);
        if (!wasRenewing || lost.deletedBy || lost.overwrittenBy || lost.removal || !lost.successor || !peer
            || peer->isAnonymous || !wasConnected(*peer, hold.expiresUs))
            continue;
        found.push_back({ TraceFinding::Kind::LostLock, TraceSeverity::Warning, TraceCertainty::Probable, peer, {}, 1,
            hold.renewalIntervalUs, LockLoss::Lapse });
        found.back().victims.add(lost.successor);
    }
    return found;
}

bool KeyMistakes::has(TraceFinding::Kind kind, TraceSeverity leastSeverity) const
{
    return std::ranges::any_of(m_incidents,
        [&](const TracedIncident& incident) { return incident.kind == kind && incident.severity >= leastSeverity; });
}

bool KeyMistakes::hasLostHold(quint64 tokenId, const PeerRef& peer) const
{
    return std::ranges::any_of(m_lostHolds, [&](const LostHold& lost) {
        return lost.hold.token.id == tokenId && isSameHost(lost.hold.peers.latest(), peer);
    });
}

quint64 KeyMistakes::formerTokenIn(const LockEffect& effect, const TokenFacts& token) const
{
    for (const LostHold& lost : m_lostHolds) {
        const TokenFacts& held = lost.hold.token;
        if (held.id == token.id || (held.isDistinct && std::ranges::count(effect.argumentIds, held.id) > 0))
            return held.id;
    }
    return std::ranges::count(m_endedTokens, token.id) > 0 ? token.id : 0;
}

void KeyMistakes::judgeOverwrite(const PeerRef& peer, const TokenFacts& token)
{
    const auto lost = std::ranges::find_if(
        m_lostHolds, [&](const LostHold& other) { return other.overwrittenBy && other.hold.token.id == token.id; });
    if (lost == m_lostHolds.end() || isSameHost(lost->overwrittenBy, peer))
        return;
    report(TraceFinding::Kind::SeveralHolders, TraceSeverity::Warning, TraceCertainty::Probable, peer,
        lost->overwrittenBy);
}

void KeyMistakes::judgeCheckedWrite(const LockEffect& effect, const TracedHold& hold, qint64 foundFreeUs)
{
    const PeerRef& peer = effect.peer();
    // The reply to GETSET tells the client that it has lost the race.
    if (effect.verb == MonitorVerb::GetSet)
        return;
    // The connection did nothing between its check and its write, and another client acquired the key in between.
    if (foundFreeUs == 0 || !hold.isExact || hold.sinceUs < foundFreeUs || peer->lastWorkUs > foundFreeUs
        || effect.timeUs - foundFreeUs > traceSecond || hold.peers.all().empty() || hold.peers.contains(peer)
        || !mayBeLockValue(effect.token))
        return;
    report(TraceFinding::Kind::NonAtomicAcquire, TraceSeverity::Critical, TraceCertainty::Probable, peer,
        hold.peers.latest());
}

void KeyMistakes::noteAcquisition(const PeerRef& peer, const TokenFacts& token)
{
    noteFailure(peer, token);
    for (LostHold& lost : m_lostHolds) {
        if (!std::exchange(lost.hasSuccessor, true))
            lost.successor = peer;
    }
}

void KeyMistakes::noteRead(const PeerRef& peer, qint64 timeUs)
{
    const auto isOwnExpiredHold = [&](const LostHold& lost) {
        return !lost.hasPeerMovedOn && lost.hold.peers.contains(peer) && timeUs > lost.hold.expiresUs;
    };
    m_lateReads += std::ranges::any_of(m_lostHolds, isOwnExpiredHold) ? 1 : 0;

    std::erase_if(m_reads, [&](const auto& read) { return read.peer == peer; });
    if (m_reads.size() == mostKeyReads) {
        m_reads.erase(m_reads.begin());
        m_isComplete = false;
    }
    m_reads.push_back({ peer, timeUs });
}

/// A throttle or deduplication key is never released, and the client that set it keeps sending the same command. The
/// holder of a lock stops retrying when it acquires the lock, and stays silent while it works.
void KeyMistakes::noteExpiry(const TracedHold& hold, const PeerRef& waiter, bool isEverReleased)
{
    loseHold(hold, nullptr);
    // The holder had finished, so its lease was not too short.
    if (hold.hasFailedRelease()) {
        report(
            TraceFinding::Kind::FailedRelease, TraceSeverity::Warning, TraceCertainty::Probable, hold.peers.latest());
        return;
    }
    if (!hold.isCertain || !hold.isExact || !waiter)
        return;
    const bool hasStoppedRetrying
        = !hold.hasRefusedHolder && hold.retryIntervalUs > 0 && hold.retryIntervalUs * 3 < hold.leaseUs;
    if (isEverReleased || hasStoppedRetrying) {
        if (!m_overruns)
            m_overruns = std::make_unique<TracedOverruns>();
        ++m_overruns->count;
        m_overruns->wrongReleases += hold.hasWrongRelease ? 1 : 0;
        m_overruns->leaseUs = hold.leaseUs != 0 ? hold.leaseUs : hold.expiresUs - hold.sinceUs;
        m_overruns->holders.add(hold.peers.latest());
        m_overruns->waiters.add(waiter);
    } else if (hold.hasRefusedHolder) {
        ++m_throttledHolds;
    }
}

const TracedOverruns* KeyMistakes::overruns() const
{
    // Two holders can crash in a row.
    const bool isRepeated = m_overruns && m_overruns->count >= (m_hasSurvivor ? 2 : 3);
    return isRepeated && m_overruns->count > 3 * m_throttledHolds ? m_overruns.get() : nullptr;
}

void KeyMistakes::revokeSuccessor(const PeerRef& peer)
{
    for (LostHold& lost : m_lostHolds) {
        if (lost.successor == peer) {
            lost.successor.reset();
            lost.hasSuccessor = false;
        }
    }
}

std::optional<TracedHold> KeyMistakes::recoverHold(const TokenFacts& token)
{
    const auto lost = std::ranges::find_if(
        m_lostHolds, [&](const LostHold& other) { return token.isDistinct && other.hold.token.id == token.id; });
    if (lost == m_lostHolds.end())
        return {};
    TracedHold hold = std::move(lost->hold);
    m_lostHolds.erase(lost);
    return hold;
}

void KeyMistakes::reportLateUse(const LostHold& lost, const LockEffect& effect, bool isShared)
{
    // The holder was still working, so the release that seemed to be its own belonged to an earlier hold.
    const auto failed = std::ranges::find_if(m_incidents, [&lost](const TracedIncident& other) {
        return other.kind == TraceFinding::Kind::FailedRelease && other.culprit == lost.hold.peers.latest();
    });
    if (lost.hold.hasFailedRelease() && failed != m_incidents.end() && --failed->count == 0)
        m_incidents.erase(failed);
    const bool overlaps = lost.hasSuccessor && !isShared;
    const TracedHold& hold = lost.hold;
    const qint64 lateUs = effect.timeUs - hold.expiresUs;
    TracedIncident& incident
        = report(TraceFinding::Kind::WorkOutlastsTtl, overlaps ? TraceSeverity::Critical : TraceSeverity::Warning,
            certaintyIf(hold.isCertain && !effect.peer()->isAnonymous), effect.peer(),
            overlaps ? lost.successor : nullptr, lateUs);
    if (incident.measureUs == lateUs)
        incident.lease = { hold.leaseUs, hold.lastRenewedUs > 0, hold.firstLeaseUs, effect.timeUs - hold.sinceUs,
            hold.hasStoppedRenewing() };
}

void KeyMistakes::reportForeignRelease(
    LostHold& lost, const PeerRef& victim, TraceSeverity severity, TraceCertainty certainty)
{
    if (const auto origin = std::exchange(lost.origin, nullptr))
        reportForeignRelease(*origin, origin->hold.peers.latest(), severity, TraceCertainty::Probable);
    if (lost.reportedAs >= severity)
        return;
    if (lost.reportedAs) {
        --addIncident(TraceFinding::Kind::ForeignRelease, *lost.reportedAs, TraceCertainty::Probable, lost.deletedBy)
              .count;
        std::erase_if(m_incidents, [](const TracedIncident& incident) { return incident.count <= 0; });
    }
    lost.reportedAs = severity;
    report(TraceFinding::Kind::ForeignRelease, severity, certainty, lost.deletedBy, victim);
}

/// A refusal shows a mistake only if its token once held the key: Redlock clients also
/// send a release after each failed attempt.
KeyMistakes::LateUse KeyMistakes::judgeLateUse(const LockEffect& effect, const TokenFacts& token, bool isShared)
{
    const auto lost = std::ranges::find_if(m_lostHolds, [&](const LostHold& other) {
        const TokenFacts& held = other.hold.token;
        // A watchdog keeps renewing a lock whose release has failed.
        if (other.hold.hasFailedRelease() && effect.hasTtlArgument)
            return false;
        const bool isNamed
            = held.id == token.id || std::ranges::find(effect.argumentIds, held.id) != effect.argumentIds.end();
        return isNamed && (held.isDistinct || (other.hold.peers.contains(effect.peer()) && !other.hasPeerMovedOn));
    });
    if (lost == m_lostHolds.end())
        return {};
    LateUse use { true };
    // Any client may look a token up, for example to clean up after its holder.
    const TracedHold& earlier = lost->hold;
    if (effect.kind == LockEffect::Kind::Poll && !earlier.peers.contains(effect.peer())
        && (earlier.token.owner == 0 || !isSameHost(earlier.peers.latest(), effect.peer())))
        return use;
    if (const PeerRef& writer = lost->overwrittenBy) {
        lost->hold.peers.add(effect.peer());
        reportLoss(lost->hold, LockLoss::Overwrite, isSameHost(writer, effect.peer()) ? nullptr : writer);
    } else if (lost->removal && effect.timeUs <= lost->hold.expiresUs) {
        // Only a script shows that it was refused.
        if (effect.kind != LockEffect::Kind::Check || effect.verb != MonitorVerb::Script)
            return use;
        lost->hold.peers.add(effect.peer());
        reportLoss(lost->hold, *lost->removal, isShared ? nullptr : lost->successor);
    } else if (!lost->deletedBy) {
        if (effect.timeUs <= lost->hold.expiresUs + expiryDoubtUs)
            return use;
        reportLateUse(*lost, effect, isShared);
        if (!lost->hold.isCertain && !lost->hasPeerMovedOn)
            use.assumedHold = lost->hold;
    } else {
        // A watchdog may renew once more just after its own process has deleted the key.
        const bool mayBeOwn = isSameHost(lost->deletedBy, effect.peer());
        const bool mayRenew = effect.hasTtlArgument || effect.kind == LockEffect::Kind::RenewIf;
        if (mayBeOwn && (mayRenew || lost->hold.peers.contains(lost->deletedBy)) && !lost->wasDeleterRefused)
            return use;
        reportForeignRelease(*lost, effect.peer(), TraceSeverity::Critical, certaintyIf(lost->hold.isCertain));
    }
    use.isMistake = true;
    noteEnding(lost->hold.token);
    m_lostHolds.erase(lost);
    return use;
}

/// A release without a script is WATCH and GET, and ends there if the token has changed.
bool KeyMistakes::judgeWatchedRead(const LockEffect& effect, bool isHostEnough)
{
    const PeerRef& peer = effect.peer();
    if (peer->isAnonymous || std::ranges::find(peer->watchedKeys, effect.keyId) == peer->watchedKeys.end())
        return false;
    const auto own = std::ranges::find_if(m_lostHolds, [&](const LostHold& lost) {
        const bool isHolder = (lost.hold.peers.contains(peer) && !lost.hasPeerMovedOn)
            || (isHostEnough && isSameHost(lost.hold.peers.latest(), peer));
        return lost.hold.token.isGenerated && isHolder && !lost.deletedBy && !lost.overwrittenBy && !lost.removal
            && effect.timeUs > lost.hold.expiresUs + expiryDoubtUs;
    });
    if (own == m_lostHolds.end())
        return false;
    reportLateUse(*own, effect, false);
    m_lostHolds.erase(own);
    return true;
}

void KeyMistakes::judgeDelete(const LockEffect& effect, const TracedHold* hold, bool wasRefused, bool isShared)
{
    const PeerRef& peer = effect.peer();
    // A plain DEL does not show whether it found the key, and it explains later refusals.
    std::erase_if(m_lostHolds, [](const LostHold& lost) { return lost.removal && !lost.hasSuccessor; });
    const bool mayBeHolder = hold && isSameHost(hold->peers.latest(), peer);
    const auto read = std::ranges::find_if(m_reads, [&](const auto& entry) { return entry.peer == peer; });
    const auto own = std::ranges::find_if(m_lostHolds, [&](const LostHold& lost) {
        return !lost.hasPeerMovedOn && !lost.overwrittenBy && lost.hold.peers.contains(peer) && lost.deletedBy != peer
            && (lost.deletedBy ? !isSameHost(lost.deletedBy, peer) || lost.wasDeleterRefused || lost.origin
                               : effect.timeUs > lost.hold.expiresUs + expiryDoubtUs);
    });
    // In a pool, the current holder may use a connection whose earlier hold was left to expire. Another connection of
    // the same host is therefore blamed only if it did nothing else in between.
    const bool mayBeLate = own != m_lostHolds.end() && !(hold && hold->peers.contains(peer))
        && (!mayBeHolder || (!peer->isShared && peer->lastWorkUs <= own->hold.lastActiveUs));
    // A pool may also send each holder's DEL on any connection, including one that was just refused. As long as every
    // DEL finds a hold of its own host, a hold that only appears to have been deleted by another client proves nothing.
    const bool mayBePool = mayBeLate && mayBeHolder && own->deletedBy && own->reportedAs != TraceSeverity::Critical;
    const bool isLate = mayBeLate && !mayBePool;
    const qint64 heldSinceUs = isLate ? own->hold.sinceUs : (hold ? hold->sinceUs : traceNever);
    if (read != m_reads.end()) {
        if (read->timeUs >= heldSinceUs && !peer->isShared && !effect.isAtomic) {
            report(TraceFinding::Kind::NonAtomicRelease, TraceSeverity::Warning, certaintyIf(!peer->isAnonymous), peer,
                {}, effect.timeUs - read->timeUs);
        }
        m_reads.erase(read);
    }
    if (mayBePool) {
        auto origin = own->origin ? own->origin : std::make_shared<LostHold>(*own);
        m_lostHolds.erase(own);
        loseHold(*hold, peer).origin = std::move(origin);
        return;
    }
    if (isLate) {
        if (!own->deletedBy)
            reportLateUse(*own, effect, isShared);
        else
            reportForeignRelease(*own, peer, TraceSeverity::Critical,
                certaintyIf(own->hold.isCertain && !isSameHost(own->deletedBy, peer)));
        m_lostHolds.erase(own);
    }
    if (hold)
        judgeForeignDelete(effect, *hold, isLate, wasRefused);
    else if (!isLate && !wasRefused && !isShared)
        judgeSurplusDelete(effect);
}

/// The connections of a pool identify no holder, but the order of events still does. If one hold has expired and all
/// later ones have been released, a further DEL is the release of the expired hold.
void KeyMistakes::judgeSurplusDelete(const LockEffect& effect)
{
    const PeerRef& peer = effect.peer();
    const qint64 releasedUs = m_burst.untilUs;
    // Some applications release twice in a row, and a restarted process may clear the lock of its predecessor.
    if (effect.timeUs - releasedUs < shortestLossUs || peer->lastHandoverUs == 0)
        return;

    const auto expired = std::ranges::find_if(m_lostHolds, [&](const LostHold& lost) {
        const bool hasExpired = !lost.deletedBy && !lost.overwrittenBy && !lost.removal;
        const bool wasAcquired = lost.hold.isCertain && lost.hold.isExact && !lost.hold.isPlainWrite;
        return hasExpired && wasAcquired && lost.hasSuccessor && lost.hold.expiresUs < releasedUs
            && isSameHost(lost.hold.peers.latest(), peer);
    });
    if (expired == m_lostHolds.end())
        return;

    expired->hold.isCertain = false;
    reportLateUse(*expired, effect, false);
    m_lostHolds.erase(expired);
}

void KeyMistakes::judgeForeignDelete(
    const LockEffect& effect, const TracedHold& hold, bool isDeleterLate, bool wasRefused)
{
    const PeerRef& peer = effect.peer();
    const PeerRef& victim = hold.peers.latest();
    if (hold.peers.contains(peer) && !peer->isShared)
        return;
    LostHold& lost = loseHold(hold, peer);
    lost.wasDeleterRefused = wasRefused && !peer->isShared && !peer->isAnonymous;
    // In the remaining cases, only the holder's next command can show whether it lost the lock.
    if (!victim || (!hold.isCertain && !isDeleterLate))
        return;
    const bool isOtherHost = !isSameHost(victim, peer);
    if (isDeleterLate || (isOtherHost && wasRefused)) {
        reportForeignRelease(
            lost, victim, TraceSeverity::Critical, certaintyIf(isOtherHost && hold.isCertain && hold.isPeerCertain));
    } else if (isOtherHost) {
        // Unique-job locks are acquired by the producer and deleted by a worker, by design.
        reportForeignRelease(lost, victim, hold.lastRenewedUs > 0 ? TraceSeverity::Warning : TraceSeverity::Info,
            TraceCertainty::Probable);
    }
}

} // namespace lockscope
