// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/keys/keycounts.h"
#include "trace/keys/keystory.h"
#include "trace/keys/keyusage.h"
#include "trace/waits/keywaits.h"

namespace lockscope {

/// The state of a key as read on a second connection.
struct KeyState {
    struct Holder {
        TokenFacts token;
        qint64 ttlMs = -1;
    };
    std::vector<Holder> holders; ///< empty if the key is free
    qint64 idleSeconds = -1;
};

/// Replays the effects on one key and tracks its holders. Each change is a TracedEvent, which its counts, its tally and
/// its story consume. Memory use is bounded. No I/O. Not thread-safe.
class KeyTrace {
public:
    /// `nowUs`: the start of the period in which the key's changes are all visible.
    explicit KeyTrace(qint64 nowUs);

    KeyChange apply(LockEffect effect);
    /// Applies a reading taken at or after `readUs`. Returns false if the key changed since, so that it was ignored.
    bool apply(const KeyState& state, qint64 readUs);
    /// Ends the holds that have expired by then.
    void advance(qint64 nowUs);
    /// Discards the holds, because commands may have been missed, or a client has flushed the key's database.
    void forget(qint64 nowUs, bool isFlushed = false);
    /// A script that looks like a release found nothing to delete at another key.
    void noteReleaseOfOtherKey(const LockEffect& effect);

    /// A reading has shown that an earlier script, which offered a token, failed on the key's type.
    void noteWrongType();

    /// See KeyWaits.
    bool park(const PeerRef& peer, bool isSubscription, qint64 untilUs);
    void unpark(const PeerRef& peer, qint64 nowUs);

    [[nodiscard]] const std::vector<TracedHold>& holds() const { return m_holds; }
    [[nodiscard]] const KeyWaits& waits() const { return m_waits; }
    [[nodiscard]] const KeyMistakes& mistakes() const { return m_mistakes; }
    [[nodiscard]] const KeyUsage& usage() const { return m_usage; }
    [[nodiscard]] const KeyCounts& counts() const { return m_counts; }
    [[nodiscard]] const KeyStory& story() const { return m_story; }
    [[nodiscard]] KeyStory& story() { return m_story; }
    /// The sums by client, with the current holds and waits cut off at that time. See KeyWaits for `present`.
    [[nodiscard]] KeyTally tally(qint64 nowUs, std::span<const TracedWait* const> present = {}) const;
    /// The same without a copy, for a trace that is about to be dropped.
    [[nodiscard]] KeyTally takeTally(qint64 nowUs);
    [[nodiscard]] TracedLock::State state() const;
    /// Whether reading the key would tell the analysis something new.
    [[nodiscard]] bool needsReading() const;
    [[nodiscard]] bool isUsedAsLock() const { return m_usage.isLock(*this); }
    [[nodiscard]] bool isShared() const { return m_isShared; } ///< it had several holders at once
    /// Also true for a semaphore that has refused nobody, because its limit is unknown.
    [[nodiscard]] bool mayBeShared() const { return m_isShared || (m_hasPermits && m_waits.failedAttempts() == 0); }
    [[nodiscard]] bool hasDroppedHolds() const { return m_hasDroppedHolds; } ///< it had too many holders
    [[nodiscard]] qint64 changedUs() const { return m_changedUs; }
    /// The TTL of the latest acquisition or renewal; 0 if there was none, or it set no TTL.
    [[nodiscard]] qint64 leaseUs() const { return m_leaseUs; }
    /// The command with which clients try to acquire the key; Other if none has tried.
    [[nodiscard]] MonitorVerb acquiringVerb() const { return m_acquiringVerb; }
    [[nodiscard]] size_t approximateBytes() const;

private:
    void retractFailedScripts();
    [[nodiscard]] bool applyTtlRule(LockEffect& effect) const;
    [[nodiscard]] TokenFacts readRequest(const LockEffect& effect);
    [[nodiscard]] bool dispatch(const LockEffect& effect, const TokenFacts& token);
    [[nodiscard]] bool onAttempt(const LockEffect& effect, const TokenFacts& token);
    [[nodiscard]] bool onGrant(const LockEffect& effect, const TokenFacts& token);
    [[nodiscard]] bool onConditional(const LockEffect& effect, const TokenFacts& token);
    [[nodiscard]] bool releaseFlag(const LockEffect& effect);
    void onRenew(const LockEffect& effect, const TokenFacts& token);
    void onRelease(const LockEffect& effect, const TokenFacts& token);
    void onCheck(const LockEffect& effect, const TokenFacts& token);
    void judgeForeignToken(const LockEffect& effect, const TokenFacts& token);
    void onAskingScript(const LockEffect& effect, const TokenFacts& token);
    void onRefusedScript(const LockEffect& effect, const TokenFacts& token);
    void onOwnershipCheck(const LockEffect& effect, const TokenFacts& token);
    void onExpire(const LockEffect& effect);
    void onDelete(const LockEffect& effect);
    [[nodiscard]] bool onOverwrite(const LockEffect& effect, const TokenFacts& token);
    [[nodiscard]] bool fitsLock(const LockEffect& effect, const TokenFacts& token) const;
    [[nodiscard]] bool isCheckedWrite(const LockEffect& effect) const;
    [[nodiscard]] bool onReplace(const LockEffect& effect, const TokenFacts& token);
    void onLook(const LockEffect& effect);
    [[nodiscard]] bool refusesLook(const LockEffect& effect);
    void noteRefusal(const LockEffect& effect, const KeyWaits::Failure& failure);
    [[nodiscard]] KeyWaits::Failure noteFailure(
        const LockEffect& effect, const TokenFacts& token, bool isAmbiguous = false);
    [[nodiscard]] bool isLateUse(const LockEffect& effect, const TokenFacts& token);

    [[nodiscard]] TracedHold* holdOf(const LockEffect& effect, const TokenFacts& token);
    [[nodiscard]] TracedHold* provenHold(const LockEffect& effect, const TokenFacts& token);
    [[nodiscard]] TracedHold holdFromTrail(TokenTrail trail, bool isCertain = true);
    TracedHold& findHold(const TokenFacts& token, qint64 sinceUs, const LockEffect* effect = nullptr);
    TracedHold& acquire(const LockEffect& effect, const TokenFacts& token, bool isCertain, bool isPlainWrite = false);
    void endWaitOf(TracedHold& hold);
    void confirm(TracedHold& hold);
    void prove(TracedHold& hold);
    void renew(TracedHold& hold, const LockEffect& effect);
    void release(const TracedHold& hold, const LockEffect& effect);
    void releaseUnseenHold(const LockEffect& effect);
    [[nodiscard]] TracedEnding endingBy(const LockEffect& release);

    // Only these three change which holds are open.
    TracedHold& beginHold(TracedHold hold, const LockEffect* effect = nullptr);
    void endHold(const TracedHold& hold, TracedEnding how, qint64 atUs, const LockEffect* by = nullptr);
    TracedHold retractHold(const TracedHold& hold);

    void endAllHolds(TracedEnding how, qint64 atUs, const LockEffect* by = nullptr);
    void report(const TracedEvent& event);
    void tallyHold(KeyTally& tally, const TracedHold& hold, qint64 endUs) const;
    [[nodiscard]] KeyTally settled(KeyTally tally, qint64 nowUs, std::span<const TracedWait* const> present) const;
    void applyHolder(const KeyState::Holder& holder, qint64 readUs, qint64 idleSeconds);
    void inferExpiredHold(const LockEffect& effect, const TokenFacts& token);
    void revokeAssumption();
    void settlePresumedRefusals(bool isFree);
    void noteChange(qint64 nowUs);

    std::vector<TracedHold> m_holds;
    KeyWaits m_waits;
    KeyMistakes m_mistakes;
    KeyUsage m_usage;
    KeyCounts m_counts;
    KeyStory m_story;
    KeyChange m_change; // by the current effect

    bool m_isKnown = false; // m_holds lists every holder
    bool m_mayAssume = true; // nothing suggests that an unknown client holds the key
    bool m_isShared = false;
    bool m_hasPermits = false; // holders are the members of a sorted set
    bool m_hasDroppedHolds = false;
    MonitorVerb m_acquiringVerb = MonitorVerb::Other;
    TokenFacts m_offered; // in the latest attempt
    qint64 m_startUs;
    qint64 m_changedUs; // the last certain change of holder, or the start of observation
    qint64 m_writtenUs = 0; // the last certain change of holder or TTL
    qint64 m_unknownUs = 0; // the last command that found the state unknown
    qint64 m_attemptedUs = 0;
    qint64 m_attemptWithoutTtlUs = 0;
    qint64 m_expiredUs = 0;
    qint64 m_leaseUs = 0;
    qint64 m_presumedRefusals = 0; // of scripts that compared a token while the state was unknown
};

} // namespace lockscope
