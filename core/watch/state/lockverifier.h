// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/holderwatch.h"
#include "watch/listening/verbpairs.h"
#include "watch/load/feedpauses.h"
#include "watch/load/readbatching.h"
#include "watch/pollwatch.h"
#include "watch/state/changetriage.h"
#include "watch/state/droppedchanges.h"
#include "watch/state/imprecisedeadlines.h"
#include "watch/state/knownlockreads.h"
#include "watch/state/knownnonlocks.h"
#include "watch/state/locktracker.h"
#include "watch/state/losscheck.h"
#include "watch/state/routinereads.h"
#include "watch/state/verifyqueue.h"
#include "watch/waiterwatch.h"
#include "watch/watchengine.h"

namespace lockscope {

/// Asks the server about single keys: those that a notification named, whose deadline has passed, that are on screen,
/// and, in turn, all known ones. Hands the answers to the tracker.
class LockVerifier final : public QObject {
    Q_OBJECT
public:
    LockVerifier(Connection& connection, const Clock& clock, LockTracker& tracker, const WatchOptions& options);

    [[nodiscard]] LoadBudget& budget() { return m_budget; }
    [[nodiscard]] const LoadBudget& budget() const { return m_budget; }
    [[nodiscard]] VerifyQueue& queue() { return m_queue; }
    [[nodiscard]] const VerifyQueue& queue() const { return m_queue; }
    [[nodiscard]] DroppedChanges& dropped() { return m_dropped; }
    [[nodiscard]] const DroppedChanges& dropped() const { return m_dropped; }
    [[nodiscard]] LossCheck& lossCheck() { return m_lossCheck; }
    [[nodiscard]] PollWatch& polls() { return m_polls; }
    [[nodiscard]] KnownNonLocks& settled() { return m_nonLocks; }

    /// The link is up: deadlines are watched and known locks read again.
    void start();
    /// The link is down: nothing is asked, and nothing leaves the table.
    void stop();
    /// `heardAll`: nothing can have happened unheard since the key was last read.
    void handleEvent(const KeyEvent& event, bool heardAll);
    /// How changes are heard from now on.
    void setHearing(ListenMode mode);
    void setValkey(bool isValkey) { m_isValkey = isValkey; }
    void verifyKeys(const QList<QByteArray>& keys);
    /// Reads a key that Lockscope has just created. Its hold starts now, whether or not the notification arrives first.
    void verifyCreated(const QByteArray& key);
    /// The server announced every change up to `until`. Confirms the locks for which no change is waiting to be read.
    void confirmUnchanged(SteadyTime until);
    /// Reads a key that another node of the cluster has sent us here for. `asking`: it is only on its way here.
    /// While the connection is not ready, the key waits for start(), because this node's own scan may not return it.
    void verifyMoved(const QByteArray& key, const ChangeHints& hints, bool asking);
    void setVisibleLocks(const std::vector<LockId>& ids);
    [[nodiscard]] PollingObstacle pollingObstacle() const { return m_polls.obstacle(); }
    [[nodiscard]] ClientEvidence clientEvidence() const { return m_holders.evidence(); }
    [[nodiscard]] std::shared_ptr<const ConnectionHistory> connections() const { return m_holders.connections(); }
    /// Before start().
    void shareClientListing(std::shared_ptr<ClientListing> listing) { m_holders.shareListing(std::move(listing)); }

Q_SIGNALS:
    void changed(); ///< the tracker may have something new; often
    void readFailed(const lockscope::Error& error); ///< the server answered, but cannot now
    void overloaded(); ///< more keys change than can be read: a change was dropped, only a later pass can find it
    /// The key is on another node of the cluster, as `error` (MOVED, ASK) says.
    void elsewhere(const QByteArray& key, const lockscope::Error& error, const lockscope::ChangeHints& hints);
    void refused(const lockscope::Error& error); ///< some key or command is not permitted; we do without
    void feedPauseChanged(bool isPaused); ///< the subscription is to be left unread, or read again

private:
    void handleReading(const KeyReading& reading, const ChangeHints& hints);
    void applyReading(const KeyReading& reading, const ChangeHints& hints);
    void noteNonLock(const KeyReading& reading);
    [[nodiscard]] bool isLockName(QByteArrayView key) const;
    [[nodiscard]] bool isWorthReading(const KeyEvent& event);
    [[nodiscard]] bool isExpiredByCommand(QByteArrayView key) const;
    [[nodiscard]] bool areFieldsDue(QByteArrayView key) const;
    [[nodiscard]] KeyVerb meaningOf(const KeyEvent& event, KeyVerb previous) const;
    void handleNotification(const KeyEvent& event, KeyVerb previous);
    void learnFromChange(const KeyEvent& event);
    void learnFromLatch(QByteArrayView lock);
    void learnFromReading(const KeyReading& reading, const ChangeHints& hints, const LockStore::Slot* slot);
    void learnFromEndedHold(const KeyReading& reading, const ChangeHints& hints);
    void teachTriage(const KeyReading& reading, const ChangeHints& hints, bool isLock);
    [[nodiscard]] WrittenType announcedTypeOf(KeyType type) const;
    [[nodiscard]] bool isWanted(QByteArrayView key) const;
    void probe(QByteArrayView key);
    [[nodiscard]] KeyType likelyTypeOf(QByteArrayView key, const ChangeHints& hints);
    void handleTouch(const KeyEvent& event, bool heardAll);
    void learnBatching(const KeyEvent& event, bool hasLockName);
    [[nodiscard]] bool mayPauseFeed();
    void readChanged(QByteArrayView key, const ChangeHints& hints);
    void refineDeadlines(const KeyReading& reading);
    void armDeadlineTimer();
    void pokeDueLocks();
    void verifyInTurn();
    [[nodiscard]] size_t waitingLocks() const;
    [[nodiscard]] Milliseconds nextTurnInterval() const;

    const Clock& m_clock;
    LockTracker& m_tracker;
    const bool m_follow;
    const bool m_isEager;
    const bool m_explicitMatch;
    const bool m_wantsAllFamilies;
    const size_t m_backlogLimit;
    LoadBudget m_budget;
    VerifyQueue m_queue;
    ChangeTriage& m_triage; ///< the tracker's, so that what it has learned outlasts a failover
    DroppedChanges m_dropped;
    KnownNonLocks m_nonLocks;
    WaiterWatch m_waiters;
    HolderWatch m_holders;
    PollWatch m_polls;
    RoutineReads m_routineReads;
    KnownLockReads m_knownLocks;
    LossCheck m_lossCheck;
    QTimer m_deadlineTimer;
    QTimer m_turnTimer;
    std::optional<SteadyTime> m_armedFor;
    ImpreciseDeadlines m_imprecise;
    ReadBatching m_batching;
    FeedPauses m_pauses;
    VerbPairs m_verbPairs;
    bool m_isValkey = false;
    bool m_wasNonLock = false; ///< the key of the latest event had been read as no lock
    struct MovedKey {
        ChangeHints hints;
        bool asking = false;
    };
    QHash<QByteArray, MovedKey> m_movedEarly; ///< arguments of verifyMoved() before start()
    bool m_running = false;
    bool m_hearsVerbs = false; ///< notifications tell how each lock ends
};

} // namespace lockscope
