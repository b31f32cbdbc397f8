// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/keys/keyledger.h"
#include "trace/keys/keyusage.h"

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

/// Infers what each command and each reading has done to one key, because MONITOR shows no replies, and enters that in
/// its ledger. Memory use is bounded. No I/O. Not thread-safe.
class KeyTrace : public KeyLedger {
public:
    using KeyLedger::KeyLedger;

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

    [[nodiscard]] const KeyMistakes& mistakes() const { return m_mistakes; }
    [[nodiscard]] const KeyUsage& usage() const { return m_usage; }
    [[nodiscard]] TracedLock::State state() const;
    /// Whether reading the key would tell the analysis something new.
    [[nodiscard]] bool needsReading() const;
    [[nodiscard]] bool isUsedAsLock() const { return m_usage.isLock(*this); }
    /// The command with which clients try to acquire the key; Other if none has tried.
    [[nodiscard]] MonitorVerb acquiringVerb() const { return m_acquiringVerb; }
    [[nodiscard]] size_t approximateBytes() const;

private:
    void retractFailedScripts();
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
    [[nodiscard]] bool judgeFirstTtl(const LockEffect& effect);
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

    [[nodiscard]] TracedHold* provenHold(const LockEffect& effect, const TokenFacts& token);
    void prove(TracedHold& hold);
    void release(const TracedHold& hold, const LockEffect& effect);
    [[nodiscard]] TracedEnding endingBy(const LockEffect& release);

    void applyHolder(const KeyState::Holder& holder, qint64 readUs, qint64 idleSeconds);
    void inferExpiredHold(const LockEffect& effect, const TokenFacts& token);
    void revokeAssumption();

    KeyMistakes m_mistakes;
    KeyUsage m_usage;

    bool m_isKnown = false; // holds() lists every holder
    bool m_mayAssume = true; // nothing suggests that an unknown client holds the key
    MonitorVerb m_acquiringVerb = MonitorVerb::Other;
    TokenFacts m_offered; // in the latest attempt
    qint64 m_unknownUs = 0; // the last command that found the state unknown
    qint64 m_attemptedUs = 0;
    qint64 m_expiredUs = 0;
};

} // namespace lockscope
