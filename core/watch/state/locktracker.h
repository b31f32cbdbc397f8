// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockage.h"
#include "watch/state/changetriage.h"
#include "watch/state/holdendings.h"
#include "watch/state/holdreviewer.h"
#include "watch/state/keyclassifier.h"
#include "watch/state/lockdeadlines.h"
#include "watch/state/passhistory.h"
#include "watch/state/unlistedholds.h"
#include "watch/state/unreadablekeys.h"

namespace lockscope {

/// Turns readings and notifications of one place (a database of a server) into locks and their transitions. Several
/// trackers may share their books; each writes to the locks of its own place only, but a lock that one of them reads
/// becomes its own: in a cluster it has moved. No I/O; one thread.
class LockTracker {
public:
    struct Options {
        bool possible = false; ///< keeps as well what may be a lock
        bool explicitMatch = false; ///< the operator's patterns have selected all keys that are read
        QList<FamilyId> families {}; ///< only these; empty: all
        bool keepEvents = true;
        bool keepDeadlines = true; ///< false: nobody will ask for nextDeadline()
        KeyMarks marks {};
        const FamilyRegistry* registry = &FamilyRegistry::instance();
        bool keysMove = false; ///< cluster: a `del` may be a key on its way to another node, so it is asked for
        std::shared_ptr<HoldHistory> holds {}; ///< null: the tracker learns on its own
        QByteArray namedKey {}; ///< see WatchOptions
        bool samplesAllPossible = false; ///< likewise
        QByteArrayList exactMatches {}; ///< the keys of the patterns that have no wildcard
    };
    /// What removeByEvent() did.
    enum class Removal : quint8 {
        NotKnown,
        Removed,
        /// The record was read so lately that the event may be older than the reading (they travel on two sockets):
        /// read again.
        Doubtful,
    };

    LockTracker(const Clock& clock, Options options, WatchedLocks books = {});
    ~LockTracker() = default;
    Q_DISABLE_COPY_MOVE(LockTracker)

    /// The lock of this key, if it is of this place.
    [[nodiscard]] LockStore::Slot* find(QByteArrayView key);
    /// The same, unless the lock is unconfirmed, due, or has to be examined again.
    [[nodiscard]] const LockStore::Slot* findSettled(QByteArrayView key);
    /// Whether the TTL in `reading` fits the deadline of a settled lock.
    [[nodiscard]] bool hasExpectedTtl(const KeyReading& reading);
    [[nodiscard]] bool knows(QByteArrayView key) { return find(key) != nullptr; }
    /// As LockStore::prefetch(), in this tracker's database.
    void prefetch(std::span<const QByteArrayView> keys) const
    {
        m_deadlines.prefetch(m_store.prefetch(m_place.database, keys));
    }
    /// As in KeyClassifier.
    [[nodiscard]] bool isMarked(QByteArrayView key) const { return m_classifier.isMarked(key); }
    [[nodiscard]] bool mayProveLock(QByteArrayView key) const { return m_classifier.mayProveLock(key); }
    /// The type of a known lock; String of others.
    [[nodiscard]] KeyType typeOf(QByteArrayView key);
    [[nodiscard]] const FamilyRegistry& registry() const { return m_classifier.registry(); }
    /// Whether a key that is not known, and reads so, could be a lock.
    [[nodiscard]] bool mayBeLock(const KeyReading& reading) const { return familyOf(reading) != FamilyId::None; }
    [[nodiscard]] FamilyId familyOf(const KeyReading& reading) const { return m_classifier.familyOf(reading); }
    /// The family of the locks that had this name, or a name of its form; None if there were none.
    [[nodiscard]] FamilyId familyByName(QByteArrayView key);
    [[nodiscard]] ChangeTriage& triage() { return m_triage; }
    /// As in ChangeTriage. The holds that were missed until now count as dropped events.
    void noteHashLock(QByteArrayView key, FamilyId family);
    [[nodiscard]] LockStore& store() { return m_store; }
    [[nodiscard]] const LockStore& store() const { return m_store; }
    void setPlace(qint32 database, quint16 node);
    [[nodiscard]] bool owns(const LockStore::Slot& slot) const { return m_place.owns(slot); }
    /// Makes a lock of another place ours: stale until it is read.
    void adopt(LockStore::Slot& slot);
    /// Another server has our locks from now on: of their holders' connections it is not known yet.
    void forgetHolderLinks();
    /// Libraries that the server has served: evidence for what is recognised from now on.
    void setServed(const FamilySet& families) { m_classifier.setServed(families); }
    /// Other families from now on; outlives this object. Each known lock is examined anew when it is read next: that
    /// one is told of silently, since on the server nothing has changed.
    void setRegistry(const FamilyRegistry& registry);

    /// As in KeyCrowds.
    void setReadsScreened(bool areScreened) { m_classifier.setReadsScreened(areScreened); }
    /// Sets Options::samplesAllPossible. Returns true if the keys have to be scanned again for that.
    bool sampleAllPossible(bool all);
    /// What is known of single keys has changed for this one: it has to be read.
    void useMarks(const KeyMarks& marks, const QByteArray& key);
    [[nodiscard]] const KeyCounter& possible() const { return m_classifier.possible(); }
    [[nodiscard]] quint64 possibleCount() const { return m_classifier.possibleCount(); }
    [[nodiscard]] const KeyCounter& nonLocks() const { return m_classifier.nonLocks(); }
    [[nodiscard]] QList<PossibleLock> possibleSample() const { return m_classifier.possibleSample(); }
    [[nodiscard]] const KeyCounter& unreadable() const { return m_unreadable.keys(); }
    /// Why the first of them was not, in the server's words to the last pass that met one.
    [[nodiscard]] const std::optional<Error>& refusal() const { return m_unreadable.refusal(); }
    /// Keys that are judged by the others of their form: to be read once the pass has come upon all.
    [[nodiscard]] std::vector<QByteArray> takePostponed();
    /// One bounded step of the work that takePostponed() would otherwise do at once. True if none remains.
    bool preparePostponed() { return m_classifier.matchSharedTokens(m_store); }

    /// What is on screen: these keep the history of their renewals, however many others renew.
    void setCloselyWatched(std::vector<LockId> ids) { m_deadlines.renewals().setVisible(std::move(ids)); }
    /// Looks at the locks that are due, for those that are held far longer than others of such names. True if that
    /// brought news. See HoldReviewer::review().
    bool reviewHolds(quint32 count, std::optional<Milliseconds> timeLimit = {})
    {
        return m_reviewer.review(m_place, count, timeLimit);
    }
    [[nodiscard]] bool isReviewBehind() const { return m_reviewer.isBehind(); }
    void reviewAllHolds() { m_reviewer.reviewAll(m_place); }

    /// Records read from now on belong to this pass. Kept in sixteen bits; 0 stands for none.
    void beginPass(quint32 pass);
    /// The table is whole: what appears from now on is new.
    void completePass();
    /// One bounded step of the work that completePass() would otherwise do at once. True if none remains.
    bool prepareCompletion();
    /// Evidence of evictions, flushes, restarts and failovers. It outlives the connection and the server.
    [[nodiscard]] LossEvidence& losses() { return m_endings.losses(); }
    [[nodiscard]] quint64 holdersSeen() const { return m_holdersSeen; } ///< holds that were read, ever
    /// Whether notifications or client tracking announce every change.
    void setHearsChanges(bool hears);
    /// Every notification for a change before this time has arrived. Empty: unknown.
    void setNotifiedUntil(std::optional<SteadyTime> time) { m_notifiedUntil = time; }
    /// Whether other databases of the server have keys. Client tracking does not say which database changed.
    void setHasOtherDatabases(bool has) { m_hasOtherDatabases = has; }
    /// Call for every notification or invalidation, before it is acted on. `isLockName`: the name suggests a lock.
    void noteAnnouncement(QByteArrayView key, KeyVerb verb, bool isLockName);
    /// If the reading shows a hold that ended before its deadline without a notification: what is known about it.
    [[nodiscard]] std::optional<Disappearance> unexplainedEnd(const KeyReading& reading, const ChangeHints& hints);
    [[nodiscard]] quint64 forgotten() const { return m_endings.forgotten(); } ///< so many locks, ever
    /// See RenewalHistories::noteInterruption().
    void noteInterruption() { m_deadlines.renewals().noteInterruption(m_clock.now()); }
    /// See LockDeadlines::doubtClock().
    void doubtClock(bool doubted) { m_deadlines.doubtClock(doubted); }
    void setReadOnce(bool isReadOnce) { m_isReadOnce = isReadOnce; } ///< LockRecord::isReadOnce of new records
    void setIdleTimeFacts(const IdleTimeFacts& facts) { m_idleTimeFacts = facts; }
    [[nodiscard]] bool hasUnexplained() const { return m_deadlines.hasUnexplained(); }
    void explainDeadlines(Milliseconds jump) { m_deadlines.explain(m_place, jump); }
    /// A pass came upon a key. True if it is a lock that was read after `since` and was not doubted: it counts as seen.
    bool confirmSeen(QByteArrayView key, SteadyTime since);
    /// A pass came upon a key that is no lock, and need not be read again: it counts as it did.
    void confirmCounted(QByteArrayView key);
    [[nodiscard]] bool isSeenByPass(const LockStore::Slot& slot) const { return slot.pass == m_passes.current(); }

    /// Takes in what the server answered. True if the deadline is so imprecise that a calmer second reading is worth
    /// it.
    bool apply(const KeyReading& reading, const ChangeHints& hints);
    Removal removeByEvent(QByteArrayView key, KeyVerb verb);
    /// The server announced every change up to `until`. That confirms the other locks as a read would. `hasChanged`
    /// tells the announced keys, and can be called after this object is gone.
    void confirmUnchanged(SteadyTime until, std::function<bool(QByteArrayView)> hasChanged);
    /// The connection is gone: what we know is as old as that.
    void markAllStale();
    /// Treats every lock as not seen by any scan.
    void forgetPasses() { m_store.forgetPasses(m_place); }
    void addGapEvent(qint64 sinceMs) { m_events.addGap(m_place, sinceMs); }

    /// When the next lock's deadline asks for a question to the server (2 ms after it).
    [[nodiscard]] std::optional<SteadyTime> nextDeadline() const { return m_deadlines.next(); }
    /// The key of the next lock whose deadline has passed; it is shown as due from now on.
    [[nodiscard]] std::optional<QByteArray> takeDue(SteadyTime now) { return m_deadlines.takeDue(m_place, now); }
    /// The question about this key got no answer: it is due again at `when`.
    void postpone(QByteArrayView key, SteadyTime when);
    /// The server cannot tell of this key at present: what we know is as old as the last reading.
    void markStale(QByteArrayView key);

    void noteWaiters(WaiterCount count) { m_watched.events->noteWaiters(std::move(count)); }
    void takeEvents(LockDelta& delta) { m_watched.events->takeInto(delta); }

private:
    [[nodiscard]] bool isLockByName(QByteArrayView key) const;
    void examineAllAnew();
    bool applyReading(const KeyReading& reading, const ChangeHints& hints);
    void applyEndedHold(const KeyReading& reading, const ChangeHints& hints);
    /// Whether a key that is not in the table yet has become a lock just now.
    [[nodiscard]] bool isAcquired(const LockLook& look) const;
    [[nodiscard]] bool isListedByOtherPart(const LockLook& look);
    void insert(const LockLook& look);
    void reexamine(LockStore::Slot& slot, LockLook& look);
    void update(LockStore::Slot& slot, const LockLook& look);
    void confirmByTtl(LockStore::Slot& slot, const KeyReading& reading);
    void noteVerified(LockStore::Slot& slot, SteadyTime at);
    /// Returns the tokens that are still present, but have another owner now.
    QByteArrayList noteOwners(const LockStore::Slot& slot, const LockLook& look);
    void replaceHolders(LockStore::Slot& slot, const LockLook& look, const QByteArrayList& handedOver);
    void renewValue(LockStore::Slot& slot, const LockLook& look);
    void changeHolder(LockStore::Slot& slot, const LockLook& look, const QByteArrayList& handedOver);
    void setOtherHolders(LockStore::Slot& slot, const LockLook& look, const QByteArrayList& handedOver);
    QByteArrayList reportEndedFields(
        const LockStore::Slot& slot, const LockLook& look, QByteArrayList handedOver, bool isLockEnding);
    void reportHandovers(
        const LockRecord& before, const LockRecord& after, const LockLook& look, const QByteArrayList& tokens);
    void reconsider(LockStore::Slot& slot, const KeyReading& reading);
    /// `earlier`: what was seen of the hold before its key was listed.
    void setHolder(LockRecord& record, const LockLook& look, const std::optional<UnlistedHolds::Hold>& earlier = {});
    [[nodiscard]] QString ownerOf(const LockRecord& record) const;
    /// Ends the hold in `slot` after a handover with the same token, and notes the doubt if there may have been one.
    [[nodiscard]] SameToken settleSameToken(LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints);
    void removeGone(LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints);
    void removeAnnounced(LockStore::Slot& slot, KeyVerb verb);
    void remove(LockStore::Slot& slot, const HoldEnding& ending, const HoldTiming& timing, LockEventSource source);
    void drop(LockStore::Slot& slot);
    void reportMissing(QByteArrayView key);

    const Clock& m_clock;
    const Options m_options; ///< m_classifier has the current marks, registry and `possible`
    KeyClassifier m_classifier;
    WatchedPlace m_place;
    const WatchedLocks m_watched;
    LockStore& m_store;
    LockEventWriter m_events;
    LockDeadlines m_deadlines;
    HoldReviewer m_reviewer;
    HoldEndings m_endings;
    ChangeTriage m_triage { m_clock };
    PassHistory m_passes;
    UnreadableKeys m_unreadable;
    UnlistedHolds m_unlisted;
    IdleTimeFacts m_idleTimeFacts;
    QByteArray m_newlyMarked;
    std::optional<SteadyTime> m_notifiedUntil;
    quint64 m_holdersSeen = 0;
    quint16 m_families = 0; ///< counts the lists of families that there were
    bool m_hasOtherDatabases = false;
    bool m_isReadOnce = false;
};

} // namespace lockscope
