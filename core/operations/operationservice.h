// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditwriter.h"
#include "base/async/completion.h"
#include "locks/valuepage.h"
#include "operations/execute/lockwriter.h"
#include "operations/model/actcontext.h"
#include "operations/model/holderask.h"
#include "operations/model/restorerequest.h"
#include "operations/release/foreignhold.h"
#include "operations/release/holdguards.h"
#include "operations/restore/laterholders.h"
#include "redis/serverfacts.h"

#include <QHash>
#include <QSet>

namespace lockscope {

class SharedRestoreSteps;

/// The operations of one deployment. What changes a lock passes the gate and, where it is recorded, the audit log,
/// before it goes to the masters of the lock; the log gets the outcome. Engine thread.
class OperationService final : public QObject {
    Q_OBJECT
public:
    /// `topology` outlives it.
    OperationService(ServerTopology& topology, std::shared_ptr<CommandGate> gate, Milliseconds timeout,
        const QString& auditFile, QObject* parent = nullptr);
    ~OperationService() override;

    void readValue(const ValueRequest& request, Completion<ValuePage> completion);
    void inspectServer(Completion<ServerFacts> completion);
    void isServerUnused(Completion<bool> completion);
    /// Starts client tracking on every master. Calls `next` exactly once, also if a server refuses or is unreachable.
    void trackWrites(const TrackingTicket& ticket, UniqueFunction<void()> next);
    void inspect(const InspectRequest& request, Completion<LockInspection> completion);
    void assess(const InspectRequest& request, Completion<ReleaseImpact> completion);
    void findCounters(const QList<PreviewedLock>& locks, Completion<ResourceCounters> completion);
    void prepareFollow(const FollowPreparation& preparation);
    /// What it saw goes into the audit log, too.
    void follow(const FollowRequest& request, Completion<QList<NextHolder>> completion);

    void acquire(const AcquireRequest& request, Completion<AcquireGrant> completion);
    void extend(const ExtendRequest& request, Completion<AcquireGrant> completion);
    void release(const ReleaseRequest& request, Completion<ReleaseReceipt> completion);
    void forceRelease(ForceReleaseRequest request, Completion<QList<ForceReleaseResult>> completion);
    void restore(const RestoreRequest& request, Completion<RestoreResult> completion);
    /// Counts who would hear it, then sends it; always recorded.
    void ask(const AskRequest& request, Completion<AskReport> completion);
    /// Opens the production gate once the audit log has the reason. Needs no link.
    void arm(const ArmRequest& request, Completion<WriteAccess> completion);

    /// The map is told by the Sentinels of this URI: they know which masters there were before.
    void setSentinels(const ConnectionSpec& spec) { m_sentinels = spec; }
    /// That are watched: what an entry of the audit log says of one of them belongs here, too.
    void setDatabases(const QList<qint32>& databases) { m_databases = databases; }
    /// From now on a link to every master stands before an operation needs it, in these databases; -1: that of the URI.
    void keepReady(const QList<int>& databases) { m_router.keepReady(databases); }
    /// `complete` is called with each impact before it is returned, to set ReleaseImpact::known.
    void setEvidenceSource(std::function<void(ReleaseImpact&)> complete) { m_addEvidence = std::move(complete); }
    /// What an undo knows about later holders, besides the audit log. Call it before the first restore().
    void setLaterHolderSource(LaterHolderSource source);
    /// `note` is called with each inspection before it is returned.
    void setInspectionListener(std::function<void(const LockInspection&)> note) { m_noteInspection = std::move(note); }
    /// Has a value if Lockscope has acquired a key with a token of the user's, and that hold may still last; see
    /// ForeignChange::takenUntilMs.
    using TakenTest = std::function<std::optional<qint64>(
        const QByteArray& key, const QByteArray& token, const LockLocation& place)>;
    void setTakenTest(TakenTest isTaken) { m_isTaken = std::move(isTaken); }
    /// The library whose waiters a release wakes, unless the acquisition has named one.
    void chooseLibrary(FamilyId library) { m_chosenLibrary = library; }
    /// Lets the caller see a lock before an acquisition, extension or release changes its idle time or its TTL.
    struct WriteObserver {
        std::function<bool(const QByteArray& key, const LockLocation& place, bool changesTtl)> needsRead {};
        /// Only called if the lock is held.
        std::function<void(const LockInspection& seen, const ServerIdentity& server)> noteRead {};
    };
    void setWriteObserver(WriteObserver observer) { m_writeObserver = std::move(observer); }
    /// Asks the master of this key who it is. `handler` is called exactly once, with empty fields if that fails.
    void identifyMaster(
        const QByteArray& key, const LockLocation& place, UniqueFunction<void(const ServerIdentity&)> handler);
    /// Asks the master of this key whether it loaded keys at its start. `handler` is called exactly once, with the time
    /// of that start. It gets unknownTime if no key was loaded or that is unknown, as before Redis 7.0.
    void checkLoadedData(const QByteArray& key, UniqueFunction<void(SteadyTime)> handler);
    /// inspect() for the engine itself. `handler` is called exactly once.
    void read(const InspectRequest& request, UniqueFunction<void(Result<LockInspection>)> handler)
    {
        m_router.inspect(request, std::move(handler));
    }
    /// Other families from now on; they outlive this object.
    void useFamilies(const FamilyRegistry& registry) { m_router.useFamilies(registry); }
    /// Acquires that wait, and whatever waits for the link, end with Cancelled.
    void cancelPending();
    /// Begins nothing new and gives up what waits; `idle` follows unless it is idle already.
    void shutDown();
    [[nodiscard]] bool isIdle() const { return m_tasks == 0 && m_router.isIdle() && m_writer.isIdle(); }

Q_SIGNALS:
    /// An operation of ours may have changed it.
    void keyTouched(const QByteArray& key, const lockscope::LockLocation& place);
    /// A force-release has removed a hold. Emitted before keyTouched().
    void lockReleased(const QByteArray& key, const lockscope::LockLocation& place);
    /// A restore has put the lock back. Emitted before keyTouched().
    void lockRestored(const QByteArray& key);
    /// Before its taker is told.
    void lockTaken(const lockscope::AcquireGrant& grant, const lockscope::LockLocation& place);
    /// extend() has changed the TTL of a hold that passed the TakenTest. Automatic renewals do not count.
    void takenLockExtended(const lockscope::AcquireGrant& grant, const lockscope::LockLocation& place);
    /// release() has removed a hold that passed the TakenTest.
    void takenLockReleased(const QByteArray& key, const lockscope::LockLocation& place);
    /// Emitted before keyTouched().
    void lockExtended(const lockscope::ExtendRequest& request);
    void idle();

private:
    template <typename T> using Handler = LockRouter::Handler<T>;
    template <typename T> using Act = LockRouter::Act<T>;
    /// An act on a lock of our own.
    template <typename T> struct OwnAct {
        const char* action;
        QByteArray key;
        QByteArray token; ///< empty: made on the way
        LockLocation place;
        std::optional<QString> audit; ///< recorded, with this reason
        std::function<void(Handler<T>)> send;
        QByteArray family {}; ///< empty: a string
        std::optional<ForeignHold> foreign {}; ///< the hold that is changed, if it is another client's
        bool isCleanup = false; ///< `send` retries, so it also runs if the masters are unreachable now
    };

    [[nodiscard]] ActContext auditPlaceOf(const QStringList& servers) const;
    /// The flag says whether the next holder belongs in the audit log.
    using NextHolderHandler = UniqueFunction<void(const NextHolder&, bool)>;
    void checkForUndo(const FollowRequest::Lock& lock, NextHolder next, NextHolderHandler handler);
    template <typename T> void readAndPerform(OwnAct<T> act, Completion<T> completion);
    template <typename T> void perform(OwnAct<T> act, Completion<T> completion);
    template <typename T> void performRecorded(OwnAct<T> act, qint64 intentId, Completion<T> completion);
    /// Errors name what was asked for. A lock of our own that was taken while writes were armed may be kept and given
    /// back.
    [[nodiscard]] Status checkWritable(const char* what, const QByteArray& key, const QByteArray& token = {}) const;
    void addFormerHold(const AcquireRequest& request, UniqueFunction<void(AcquireRequest)> next);
    void startAcquisition(const AcquireRequest& request, Completion<AcquireGrant> completion);
    [[nodiscard]] std::optional<qint64> takenUntilMs(
        const QByteArray& key, const QByteArray& token, const LockLocation& place) const;
    [[nodiscard]] QList<QByteArrayList> chosenWakeUpsOf(const QByteArray& key, const QByteArray& token) const;
    void wakeChosenLibrary(const ReleaseRequest& request, UniqueFunction<void()> done);
    void extendHold(
        const ExtendRequest& request, std::optional<ForeignHold> foreign, Completion<AcquireGrant> completion);
    void releaseHold(
        const ReleaseRequest& request, std::optional<ForeignHold> foreign, Completion<ReleaseReceipt> completion);
    void keepLease(const Result<AcquireGrant>& grant);
    void startRestore(const RestoreRequest& request, AuditOldValue old, Completion<RestoreResult> completion);
    void endTask();
    void checkIdle();

    std::shared_ptr<CommandGate> m_gate;
    Milliseconds m_timeout;
    LockRouter m_router; // outlives the log, which answers to the last
    LockWriter m_writer;
    AuditWriter m_audit;
    std::unique_ptr<SharedRestoreSteps> m_restoreSteps;
    std::function<void(ReleaseImpact&)> m_addEvidence;
    std::function<void(const LockInspection&)> m_noteInspection;
    WriteObserver m_writeObserver;
    TakenTest m_isTaken;
    FamilyId m_chosenLibrary = FamilyId::None;
    QHash<QByteArray, FamilyId> m_acquiredLibraries; // by key, as the acquisitions have named them
    HoldGuards m_guards;
    std::optional<ConnectionSpec> m_sentinels;
    QList<qint32> m_databases;
    QSet<qint32> m_actedDatabases; // of force-releases, which can reach a database that is not watched
    quint64 m_cancellations = 0; // calls of cancelPending()
    int m_tasks = 0; // under way, also between two trips to the masters
};

} // namespace lockscope
