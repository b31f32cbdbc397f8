// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/keys/keycounts.h"
#include "trace/keys/keystory.h"
#include "trace/waits/keywaits.h"

#include <span>

namespace lockscope {

/// Keeps the holds and waits of one key, and reports each change as a TracedEvent to its counts, its story and its
/// steps. It does not decide what a command has done; KeyTrace does. Memory use is bounded. No I/O. Not thread-safe.
class KeyLedger {
public:
    /// `nowUs`: the start of the period in which the key's changes are all visible.
    explicit KeyLedger(qint64 nowUs);

    [[nodiscard]] const std::vector<TracedHold>& holds() const { return m_holds; }
    [[nodiscard]] const KeyWaits& waits() const { return m_waits; }
    [[nodiscard]] KeyWaits& waits() { return m_waits; }
    [[nodiscard]] const KeyCounts& counts() const { return m_counts; }
    [[nodiscard]] const KeyStory& story() const { return m_story; }
    [[nodiscard]] KeyStory& story() { return m_story; }
    /// The latest events that the steps have not consumed, oldest first. The consumer clears them.
    [[nodiscard]] std::vector<HoldEvent>& holdEvents() { return m_holdEvents; }
    [[nodiscard]] const std::vector<HoldEvent>& holdEvents() const { return m_holdEvents; }
    /// The lock is only one member of its key, so it has no steps.
    void omitHoldEvents() { m_hasSteps = false; }
    /// The sums by client, with the current holds and waits cut off at that time. See KeyWaits for `present`.
    [[nodiscard]] KeyTally tally(qint64 nowUs, std::span<const TracedWait* const> present = {}) const;
    /// The same without a copy, for a trace that is about to be dropped.
    [[nodiscard]] KeyTally takeTally(qint64 nowUs);
    [[nodiscard]] bool isShared() const { return m_isShared; } ///< it had several holders at once
    /// Also true for a semaphore that has refused nobody, because its limit is unknown.
    [[nodiscard]] bool mayBeShared() const { return m_isShared || (m_hasPermits && m_waits.failedAttempts() == 0); }
    [[nodiscard]] bool hasDroppedHolds() const { return m_hasDroppedHolds; } ///< it had too many holders
    /// The last certain change of holder, or the start of observation.
    [[nodiscard]] qint64 changedUs() const { return m_changedUs; }
    /// The TTL of the latest acquisition or renewal; 0 if there was none, or it set no TTL.
    [[nodiscard]] qint64 leaseUs() const { return m_leaseUs; }

protected:
    /// The holds can be changed, but not added or removed.
    [[nodiscard]] std::span<TracedHold> openHolds() { return m_holds; }
    [[nodiscard]] TracedHold* holdOf(const LockEffect& effect, const TokenFacts& token);
    /// The events since the caller last reset this value.
    [[nodiscard]] KeyChange& change() { return m_change; }
    [[nodiscard]] qint64 writtenUs() const { return m_writtenUs; } ///< the last certain change of holder or TTL

    // Only these three change which holds are open.
    TracedHold& beginHold(TracedHold hold, const LockEffect* effect = nullptr);
    /// `by`: the command that has ended the hold, if any.
    void endHold(const TracedHold& hold, TracedEnding how, qint64 atUs, const LockEffect* by = nullptr);
    /// An assumed hold has turned out never to have existed.
    TracedHold retractHold(const TracedHold& hold);

    void endAllHolds(TracedEnding how, qint64 atUs, const LockEffect* by = nullptr);
    /// A client releases a hold that the trace has not seen begin. `isUnknown`: the key's state is.
    void releaseUnseenHold(const LockEffect& effect, TracedEnding how, bool isUnknown);
    /// Adds a hold that the trace has not seen begin. `effect`: a command of its holder, if that has shown the hold.
    TracedHold& findHold(const TokenFacts& token, qint64 sinceUs, const LockEffect* effect = nullptr);
    TracedHold& acquire(const LockEffect& effect, const TokenFacts& token, bool isCertain, bool isPlainWrite = false);
    /// The hold that results if the last attempt of a token succeeded. Takes a copy, because it ends the token's trail.
    [[nodiscard]] TracedHold holdFromTrail(TokenTrail trail, bool isCertain = true);
    void endWaitOf(TracedHold& hold);
    /// The hold is certain, so its holder no longer waits.
    void confirm(TracedHold& hold);
    void renew(TracedHold& hold, const LockEffect& effect);
    void setLease(TracedHold& hold, const LockEffect& effect);
    /// Returns false if the command has no effect.
    [[nodiscard]] bool applyTtlRule(LockEffect& effect) const;
    void report(const TracedEvent& event);

    /// The holder has certainly changed.
    void noteChange(qint64 nowUs);
    void noteExpiry(qint64 atUs) { m_changedUs = std::max(m_changedUs, atUs); }
    /// An earlier reading of the key is out of date.
    void noteWrite(qint64 nowUs) { m_writtenUs = nowUs; }
    void noteShared(bool isShared) { m_isShared = m_isShared || isShared; }
    void setHasPermits(bool hasPermits) { m_hasPermits = hasPermits; }
    /// A script has compared a token while the state was unknown, and was counted as refused.
    void notePresumedRefusal() { ++m_presumedRefusals; }
    /// A reading shows whether those scripts have met a holder at all.
    void settlePresumedRefusals(bool isFree);

private:
    void queueForSteps(const TracedEvent& event);
    /// The wait that an acquisition at that time ends. Call this before endWaitOf().
    [[nodiscard]] HolderWait waitBefore(const PeerRef& peer, const TokenFacts& token, qint64 timeUs) const;
    void tallyHold(KeyTally& tally, const TracedHold& hold, qint64 endUs) const;
    [[nodiscard]] KeyTally settled(KeyTally tally, qint64 nowUs, std::span<const TracedWait* const> present) const;

    std::vector<TracedHold> m_holds;
    KeyWaits m_waits;
    KeyCounts m_counts;
    KeyStory m_story;
    KeyChange m_change;
    std::vector<HoldEvent> m_holdEvents;

    bool m_hasSteps = true;
    bool m_isShared = false;
    bool m_hasPermits = false; // holders are the members of a sorted set
    bool m_hasDroppedHolds = false;
    qint64 m_startUs;
    qint64 m_changedUs;
    qint64 m_writtenUs = 0;
    qint64 m_leaseUs = 0;
    quint64 m_checkedToken = 0; // of the last checked hold that was retracted, which a reading may find again
    qint64 m_presumedRefusals = 0; // since the last change of holder
};

} // namespace lockscope
