// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/holdendings.h"

#include "families/model/valuekind.h"
#include "locks/renewalrhythm.h"
#include "watch/lockexaminer.h"
#include "watch/state/lockdeadlines.h"

#include <algorithm>
#include <array>
#include <optional>
#include <span>

namespace lockscope {

namespace {

/// How long before its invalidation is processed a change may have happened, in addition to a round trip.
constexpr auto invalidationAge = 250ms;
/// Tolerance for an acquisition time that is derived from the remaining TTL.
constexpr auto derivedStartTolerance = 50ms;
/// The length of an expired hold counts as exact if it is this many times the uncertainty of its deadline.
constexpr int exactExpiryFactor = 20;
/// A handover that races with a read can look like a renewal, but rarely several times in a row.
constexpr quint32 mostMistakenRenewals = 2;

/// A handover is inferred only after a hold of at most this many times the longest one whose end was seen.
/// The same factor separates a hold from the writes of an acquisition.
constexpr int inferredHoldFactor = 4;

/// What the timing of the writes to a key suggests.
struct TouchTiming {
    bool areHandovers = false; ///< releases that were each followed at once by an acquisition
    bool isEarly = false; ///< the first one came too early for a watchdog, which lets a third of the lease pass
    bool isBurst = false; ///< several writes in quick succession after a pause
    SteadyTime::duration shortestHold = SteadyTime::duration::max(); ///< if they are handovers
    SteadyTime::duration longestHold {};
};

/// Renewals are evenly spaced, whereas handovers come in pairs.
TouchTiming touchTimingOf(std::span<const SteadyTime> touches, SteadyTime heldSince, const LockRecord& record)
{
    const auto isBeforeRenewal = [&record](SteadyTime::duration held) {
        return !record.hasDeadline() || 4 * held <= Milliseconds(record.lease);
    };

    TouchTiming timing { .areHandovers = touches.size() % 2 == 0,
        .isEarly = isBeforeRenewal(touches.front() - heldSince),
        .isBurst = 2 * (touches.back() - touches.front()) < touches.front() - heldSince };
    for (size_t i = 0; timing.areHandovers && i < touches.size(); i += 2) {
        const auto held = touches[i] - std::exchange(heldSince, touches[i + 1]);
        const auto free = touches[i + 1] - touches[i];
        timing.areHandovers = 2 * free < held && isBeforeRenewal(held);
        timing.shortestHold = std::min(timing.shortestHold, held);
        timing.longestHold = std::max(timing.longestHold, held);
    }
    return timing;
}

/// SETNX is followed at once by the EXPIRE of the winner and those of the refused clients. Two of these writes look
/// like a hold, but like a far shorter one than the key is known to have.
bool mayBePartOfAcquisition(SteadyTime::duration held, const SeenEnds& seen)
{
    return seen.latest != unknownTime && held <= socketSkew && inferredHoldFactor * held < seen.shortestHold;
}

/// Clients that send EXPIRE after a refused SETNX also write in pairs, so the timing alone proves no handover. The key
/// must have been seen to end similar holds, and within one lease, or such clients could hide a dead holder forever.
bool supportsHandovers(const SeenEnds& seen, const TouchTiming& timing, const LockRecord& record, SteadyTime now)
{
    if (seen.latest == unknownTime || mayBePartOfAcquisition(timing.shortestHold, seen))
        return false;

    const bool isRecent = !record.hasDeadline() || now - seen.latest <= Milliseconds(record.lease);
    return isRecent && timing.longestHold <= inferredHoldFactor * seen.longestHold;
}

} // namespace

bool isKeyGone(const KeyReading& reading)
{
    return reading.outcome == KeyReading::Outcome::Missing || reading.outcome == KeyReading::Outcome::Hidden;
}

/// `fresh`: the lease of the new holder, if there is one.
bool HoldEndings::endedAtDeadline(
    const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints, const LeaseEnd* fresh) const
{
    if (slot.deadline == noDeadline)
        return false;
    const SteadyTime due = slot.deadline - std::chrono::microseconds(slot.uncertaintyUs);
    // The invalidation is a round trip closer to the change than the read is.
    const std::optional<SteadyTime> touch = hints.touched ? m_announced.firstTouch(reading.sample.key) : std::nullopt;
    const bool isRenewing = slot.record().renewals > 0;
    if ((touch && !isRenewing ? *touch : reading.receivedAt) < due)
        return false;
    if (!fresh || hints.byEvent || fresh->at == noDeadline)
        return true;
    // Nothing was announced. With leases of equal length, the new TTL shows whether the holder changed earlier.
    const bool isSameLength = fresh->at - reading.sentAt >= Milliseconds(slot.record().lease) / 2;
    return m_hearsChanges
        || (isSameLength && fresh->at - Milliseconds(slot.record().lease) >= due - derivedStartTolerance);
}

KeyVerb HoldEndings::endingVerb(QByteArrayView key, KeyVerb latest) const
{
    return m_announced.endOfKnown(key).value_or(latest);
}

Disappearance HoldEndings::disappearanceOf(
    const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints) const
{
    Disappearance gone;
    gone.firstSeen = slot.record().firstSeen;
    gone.aliveAt = slot.verifiedAt;
    gone.noticedAt = reading.receivedAt;
    gone.isString = slot.record().type == KeyType::String;
    gone.isReplaced = !isKeyGone(reading);
    gone.isStale = slot.record().state == LockState::Stale;
    const std::optional<SteadyTime> touch = m_announced.firstTouch(reading.sample.key);
    gone.isTouched = hints.touched || touch;
    gone.isUnannounced = m_hearsChanges && !hints.byEvent && !gone.isTouched && !gone.isStale;
    gone.evictionsAreAnnounced = hints.verbsHeard;
    // After a flush, the first touch is the next holder's, and says nothing about this one.
    if (touch && hints.touched && !gone.isStale && !gone.isReplaced)
        gone.aliveAt = std::max(gone.aliveAt, *touch - (reading.receivedAt - reading.sentAt) - invalidationAge);
    return gone;
}

std::optional<Disappearance> HoldEndings::unexplainedEnd(
    const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints) const
{
    const bool isPresent = reading.outcome == KeyReading::Outcome::Present;
    const bool mayBeOver = reading.outcome == KeyReading::Outcome::Missing
        || (isPresent && reading.sample.type == KeyType::String && isTokenKnown(reading));
    if (!mayBeOver
        || (isPresent
            && (!slot.record().hasToken || slot.record().extras->holders
                || slot.record().token == reading.sample.value)))
        return {};
    if (endingVerb(reading.sample.key, hints.finalVerb) != KeyVerb::Ignored
        || endedAtDeadline(slot, reading, hints, nullptr))
        return {};
    return disappearanceOf(slot, reading, hints);
}

EndEvidence HoldEndings::evidenceOf(
    const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints, const LeaseEnd* fresh) const
{
    EndEvidence evidence;
    evidence.verb = endingVerb(reading.sample.key, hints.finalVerb);
    evidence.isReplaced = fresh != nullptr;
    evidence.isOverwritten = hints.byEvent && !hints.touched;
    evidence.isStale = slot.record().state == LockState::Stale;
    if (evidence.verb != KeyVerb::Ignored) {
        evidence.isVerbAmbiguous = m_announced.isEndAmbiguous(reading.sample.key);
        evidence.isDue = !evidence.isStale && slot.deadline != noDeadline && slot.deadline <= reading.receivedAt;
        return evidence;
    }
    const bool isDue = endedAtDeadline(slot, reading, hints, fresh);
    // A structure may outlive the lease of its last holder.
    evidence.hasLapsed
        = isDue && !fresh && reading.outcome == KeyReading::Outcome::Present && slot.record().type != KeyType::String;
    evidence.isDue = isDue && (fresh || isKeyGone(reading) || evidence.hasLapsed);
    if (!isDue && (fresh || isKeyGone(reading)))
        evidence.loss = m_losses.verdictOn(disappearanceOf(slot, reading, hints));
    return evidence;
}

HoldTiming HoldEndings::timingOf(
    const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints, const EndEvidence& evidence) const
{
    HoldTiming timing { reading.receivedAt, true };
    if (evidence.isStale)
        return timing;

    // A deadline is not delayed as the message for the start was, so half a round trip is missing from the length.
    if (decideEnding(evidence).kind == LockEventKind::Expired) {
        const std::chrono::microseconds error(slot.uncertaintyUs);
        const auto length = std::min(slot.deadline, timing.until) - slot.record().surelyHeldSince();
        timing.isAmbiguous = !m_hearsChanges || evidence.isVerbAmbiguous || length < exactExpiryFactor * error;
        return timing;
    }

    if (const std::optional<HoldTiming> announced
        = m_announced.timingOfKnown(reading.sample.key, reading.sentAt, reading.receivedAt, evidence.isReplaced))
        timing = *announced;
    else if (hints.byEvent && hints.written)
        timing = { hints.writtenAt, hints.touched || !evidence.isReplaced };

    timing.until = std::min(std::max(timing.until, slot.verifiedAt), reading.receivedAt);
    // A flush names no key, so the first message after a loss is the next holder's.
    timing.isAmbiguous = timing.isAmbiguous || evidence.loss.isLikely;
    return timing;
}

SameToken HoldEndings::judgeSameToken(
    const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints) const
{
    const LockRecord& record = slot.record();
    if (!hints.byEvent || record.state == LockState::Stale)
        return SameToken::SameHold;

    const LeaseEnd fresh = leaseEndOf(reading, { reading.sample.ttlMs, reading.sample.ttlMs });
    const bool hasDeadlines = fresh.at != noDeadline && slot.deadline != noDeadline;
    if (hints.finalVerb != KeyVerb::Ignored) {
        // An ambiguous end may be the previous holder's, unless the lease has restarted since the last read.
        const auto error = fresh.uncertainty + std::chrono::microseconds(slot.uncertaintyUs);
        const bool isRestarted = hasDeadlines && fresh.at - slot.deadline > error;
        const bool isHandover
            = m_announced.isReopened(record.key) && (isRestarted || !m_announced.isEndAmbiguous(record.key));
        return isHandover ? SameToken::Handover : SameToken::SameHold;
    }

    // The writes to a structure can also be re-entries.
    const bool isShortened = hasDeadlines && fresh.at < slot.deadline - fresh.uncertainty;
    return hints.touched && record.type == KeyType::String && !isShortened ? judgeTouches(slot) : SameToken::SameHold;
}

SameToken HoldEndings::judgeTouches(const LockStore::Slot& slot) const
{
    const LockRecord& record = slot.record();
    const std::span<const SteadyTime> touches = m_announced.touchesOf(record.key);
    const bool isStartKnown = record.acquiredAt != unknownTime;
    const SteadyTime start = isStartKnown ? record.acquiredAt : record.firstSeen;
    const SteadyTime lastWrite = record.extras->rhythm ? record.extras->rhythm->lastBeat : start;

    // A read that finds the key after a single write proves that the write was no release. The exception is a reply
    // that has overtaken the second message of a handover, which then follows at once.
    const bool isOvertaken
        = touches.size() == 1 && record.renewals == 1 && touches.front() - slot.verifiedAt <= socketSkew;
    if (touches.size() < 2 && !isOvertaken)
        return SameToken::SameHold;

    const TouchTiming timing = isOvertaken ? touchTimingOf(std::array { lastWrite, touches.front() }, start, record)
                                           : touchTimingOf(touches, lastWrite, record);

    const SeenEnds seen = m_announced.seenEndsOf(record.key);
    const bool isSupported = supportsHandovers(seen, timing, record, touches.back());
    if (timing.areHandovers && isSupported && isStartKnown && record.renewals <= mostMistakenRenewals)
        return SameToken::Handover;

    // Evenly spaced writes are renewals, unless the key is known to be released and a renewal was not due.
    const bool mayBeHandover
        = timing.areHandovers || (!isOvertaken && timing.isEarly && (timing.isBurst || seen.latest != unknownTime));

    // The next holder would have generated another token.
    return mayBeHandover && !valueSenseOf(record.token).isGenerated() ? SameToken::Unknown : SameToken::SameHold;
}

quint64 HoldEndings::removeUnproven(std::vector<UnreadHold>& holds, QByteArrayView key, QByteArrayView token) const
{
    if (holds.empty() || valueSenseOf(token).isGenerated())
        return 0;

    return std::erase_if(holds, [seen = m_announced.seenEndsOf(key)](const UnreadHold& hold) {
        return hold.verb == KeyVerb::Ignored && mayBePartOfAcquisition(hold.until - hold.from, seen);
    });
}

void HoldEndings::noteSeenEnd(const LockRecord& record, SteadyTime end)
{
    // The hold may consist of several that were not told apart, of which the last began with the last write.
    const SteadyTime lastWrite = record.extras->rhythm ? record.extras->rhythm->lastBeat : record.surelyHeldSince();
    if (record.type == KeyType::String && record.state != LockState::Stale)
        m_announced.noteSeenEnd(record.key, end - lastWrite, end);
}

/// Replies and announcements travel on different sockets. If the first read of this holder overtook the announcements
/// of earlier holds, it is too late to report these in order, so they are counted as missed.
quint32 HoldEndings::confirmHolder(const LockRecord& record, const ChangeHints& hints, const Clock& clock)
{
    const bool isAfterEnd = hints.finalVerb != KeyVerb::Ignored;
    const quint32 holds = m_announced.confirmHolder(record.key, isAfterEnd);
    if (isAfterEnd && hints.isOvertaken)
        m_announced.noteOvertakenRead(record.key);
    if (holds == 0 || record.type != KeyType::String || record.acquiredAt == unknownTime || !record.hasDeadline())
        return 0;
    const bool isFirstConfirmation = record.renewals == 0 && clock.now() - record.firstSeen < 1s;
    return isFirstConfirmation ? holds : 0;
}

void HoldEndings::noteEnding(const HoldEnding& ending, SteadyTime now)
{
    if (ending.kind == LockEventKind::Forgotten && ending.loss != LossCause::Flush)
        ++m_forgotten;
    if (!ending.inGap && (ending.kind == LockEventKind::Released || ending.kind == LockEventKind::HolderChanged))
        m_losses.noteRelease(now);
}

} // namespace lockscope
