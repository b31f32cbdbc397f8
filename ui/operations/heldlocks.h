// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/session.h"
#include "operations/lease/ownlease.h"

#include <vector>

namespace lockscope {

enum class HoldState : quint8 {
    Held,
    Released, ///< by us
    Lost, ///< somebody else has it, it is gone, or it expired before it could be renewed
};

/// A lock that the operator has taken in this window.
struct HeldLock {
    quint64 id = 0; ///< names it for as long as it is listed
    AcquireGrant grant; ///< as it was prolonged last; its nodes with the last lease that each of them gave
    bool renews = false; ///< at a third of the TTL
    bool isBusy = false; ///< an extension or a release is under way
    bool isReleasing = false;
    bool isVerifying = false;
    HoldState state = HoldState::Held;
    SteadyTime acquiredAt {};
    SteadyTime endedAt {}; ///< meaningless while it is held
    std::optional<Error> error; ///< why the last extension or release failed, or why it was lost
};

/// The locks that the operator holds in this window, whatever dialog took them: renews them, prolongs and releases
/// them, and says when one is lost. Belongs to the window; GUI thread.
class HeldLocks final : public QObject {
    Q_OBJECT
public:
    /// Session and clock outlive it. With another server, what was held before is forgotten, and ends with its TTL.
    explicit HeldLocks(const Session& session, QObject* parent = nullptr, const Clock& clock = SystemClock::instance());

    [[nodiscard]] SentActs& sentActs() const { return m_session.sentActs(); }
    /// How many masters form the quorum here; 1 without one.
    [[nodiscard]] int masters() const;

    /// Somebody takes one now, and says so when it is added or was not to be had: releaseAll() waits for it.
    void beginTaking() { ++m_taking; }
    void endTaking();
    quint64 add(const AcquireGrant& grant, bool renews);
    [[nodiscard]] const std::vector<HeldLock>& locks() const { return m_locks; } ///< the newest last, ended ones too
    [[nodiscard]] const HeldLock* find(quint64 id) const; ///< null: not listed; valid until the next change
    [[nodiscard]] qsizetype heldCount() const;

    void setRenews(quint64 id, bool renews);
    /// Sets the lock's TTL, starting now. Without `ttl`, the lock gets its last TTL again.
    void extend(quint64 id, std::optional<Milliseconds> ttl = {});
    /// Reads the lock from the server, and reports its loss if the hold is gone. Writes nothing, and does nothing
    /// while an earlier read is under way.
    void verify(quint64 id);
    void release(quint64 id);
    /// Also what is just being taken; what only waits for a lock stops. allReleased() follows.
    void releaseAll();
    void forget(quint64 id); ///< one that has ended

Q_SIGNALS:
    void changed(quint64 id); ///< this one is another, new or gone
    void heldChanged(); ///< a hold has begun or ended
    void lost(quint64 id); ///< without our doing; find() says why
    void allReleased(bool isDone); ///< false: at least one release failed, and the lock is still listed as held

private:
    void forgetAll();
    [[nodiscard]] HeldLock* entry(quint64 id);
    void onLeaseChanged(quint64 id);
    void onLost(quint64 id, const Error& error);
    void onReleased(quint64 id, const Result<ReleaseReceipt>& result);
    void end(HeldLock& lock, HoldState state, const std::optional<Error>& error);
    void concludeLeaving();

    const Session& m_session;
    const Clock& m_clock;
    std::vector<HeldLock> m_locks;
    quint64 m_nextId = 1;
    int m_taking = 0;
    bool m_isLeaving = false; // releaseAll() is under way
    qsizetype m_releasing = 0; // of releaseAll()
    bool m_releasedAll = true;
    QHash<quint64, OwnLease*> m_leases; // children; of the locks that are held
};

} // namespace lockscope
