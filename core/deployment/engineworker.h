// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/completion.h"
#include "deployment/deltamailbox.h"
#include "deployment/livedeployment.h"
#include "deployment/undonereleases.h"
#include "locks/changes/changebacklog.h"
#include "operations/operationservice.h"
#include "recording/lockrecorder.h"
#include "redis/sandboxserver.h"

#include <QTimer>

#include <functional>
#include <memory>

namespace lockscope {

class AnnouncementListener;
class DemoWorkload;
class CommandFlagsReader;
class DiscoveryRound;
class DoctorRound;
class KeyFinder;
class TraceService;
class ForcedEndings;
class LockMemory;
class HoldLearner;
class ProblemKeeper;

/// Everything of one deployment that lives in the engine thread: the watch, the operations, the sandbox and its demo.
/// Made and destroyed there; the facade reaches it by posted calls only.
class EngineWorker final : public QObject {
    Q_OBJECT
public:
    EngineWorker(DeploymentOptions options, std::shared_ptr<CommandGate> gate, DeltaMailbox& mailbox);
    ~EngineWorker() override;

    void start();
    /// Takes nothing new, releases what nobody will use, then emits `drained`: within a second.
    void shutDown();
    /// Recognises with these families from now on; they stay until the end of the process.
    void useFamilies(const FamilyRegistry& registry);
    /// Sets WatchOptions::possible, from now on.
    void sampleAllPossible(bool all);
    /// What an operator says of a key, from now on; nothing: forget it.
    void say(qint32 database, const QByteArray& key, std::optional<KeyMark> said);
    /// Applies the operators' marks that differ from those in use.
    void useMarks(const KeyMarks& marks);
    /// The consumer has emptied the mailbox.
    void onDeltaTaken();
    /// The locks on screen, which are read and delivered first.
    void setVisibleLocks(const std::vector<LockId>& ids);
    /// Puts all that lives into the mailbox, in place of what the consumer has not taken.
    void tellAll();
    /// From now on this one gets all that the consumer gets, and first what is there; null: nobody.
    void recordTo(std::shared_ptr<LockRecorder> recorder);
    /// The same for the problem log, which also gets each trace of all locks; not null.
    void logTo(std::shared_ptr<ProblemKeeper> problems);
    [[nodiscard]] WatchEngine* watch() const { return m_watch.get(); } ///< null where nothing is watched
    [[nodiscard]] LockMemory* memory() const { return m_memory.get(); } ///< null if the start failed
    void completeSnapshot(Completion<LockSnapshot> completion);
    void catchUp(Completion<WatchStatus> completion); ///< LiveDeployment::catchUp()
    void discover(const DiscoveryOptions& options, Completion<DiscoveryReport> completion);
    void cancelDiscovery();
    void findKeys(const LockQuery& query, Milliseconds limit, Completion<FoundKeys> completion);
    /// `progress` is told how many parts of how many are through.
    void examine(
        const DoctorOptions& options, std::function<void(int, int)> progress, Completion<DoctorReport> completion);
    void cancelExamination();
    /// Errors: why there is none; the server could not even be started, or is of a kind that is only watched.
    [[nodiscard]] Result<OperationService*> operations() const;
    /// Errors: why the servers could not be started, or Cancelled after shutDown().
    [[nodiscard]] Result<TraceService*> traces() const;

Q_SIGNALS:
    void mastersChanged();
    void deltaPut();
    void failed(const lockscope::Error& error);
    void drained();

private:
    [[nodiscard]] WatchOptions watchOptions() const;
    [[nodiscard]] Status startServers();
    [[nodiscard]] Status startSandbox();
    void readCommandFlags();
    void startOperations();
    void mark(qint32 database, const QByteArray& key, const KeyMarks::Entry& entry);
    void updateFamiliesOfOperations();
    [[nodiscard]] qint32 databaseAt(const LockLocation& place) const;
    void rememberTaken(const AcquireGrant& grant, const LockLocation& place);
    void forgetTaken(const QByteArray& key, const LockLocation& place);
    void onTopologyKnown();
    void startWatch();
    void startMemory();
    void listBlockingKeys();
    void keepAgesOfWrittenLocks();
    [[nodiscard]] bool hasDelta() const;
    void scheduleTrim();
    void scheduleDelta();
    void publishDelta();
    void publishTaken();
    [[nodiscard]] LockDelta wholeDelta() const;
    void onWatchStatus();
    void settleSnapshots();
    void finishCatchUps();
    /// Why no complete pass can be waited for, if that is so.
    [[nodiscard]] std::optional<Error> snapshotObstacle() const;
    void failSnapshots(const Error& error);

    DeploymentOptions m_options;
    DeltaMailbox& m_mailbox;
    std::shared_ptr<CommandGate> m_gate;
    std::optional<Error> m_startError;
    QList<ConnectionSpec> m_specs; // of running servers
    std::optional<Error> m_watchFailure; // permanent
    std::vector<std::shared_ptr<const FamilyRegistry>> m_markedFamilies; // reads in flight may use an earlier one
    // In the order of dependence: the server goes last.
    std::vector<std::unique_ptr<SandboxServer>> m_sandbox;
    std::unique_ptr<DemoWorkload> m_demo;
    std::unique_ptr<ServerTopology> m_topology;
    std::unique_ptr<WatchEngine> m_watch;
    std::unique_ptr<AnnouncementListener> m_announcements; // if the watch asks for them
    std::unique_ptr<LockMemory> m_memory;
    std::unique_ptr<OperationService> m_operations;
    std::unique_ptr<TraceService> m_traces;
    std::unique_ptr<CommandFlagsReader> m_flags; // while it asks
    std::unique_ptr<DiscoveryRound> m_discovery; // while one runs
    std::unique_ptr<KeyFinder> m_keyFinder; // while one runs
    std::unique_ptr<DoctorRound> m_examination; // while one runs
    std::unique_ptr<DoctorRound> m_probe; // the same for the capabilities only
    /// What waits for the topology to be known.
    struct {
        UniqueFunction<void()> discovery;
        UniqueFunction<void()> examination;
        UniqueFunction<void()> probe;
        UniqueFunction<void()> search;
    } m_untilKnown;
    std::vector<Completion<LockSnapshot>> m_snapshots; // asked for; no complete pass yet
    std::vector<UniqueFunction<void()>> m_catchUps; // run once the consumer has taken m_awaitedDelta
    quint64 m_awaitedDelta = 0; // a value of m_deltasPut; that delta is published even if it is empty
    quint64 m_deltasPut = 0;
    QTimer m_deltaPace;
    QTimer m_linkPatience;
    QTimer m_drainLimit;
    QTimer m_trimRest;
    quint64 m_workSinceTrim = 0; // scanned keys and events
    quint64 m_eventsAtLastScan = 0;
    std::shared_ptr<LockRecorder> m_recorder;
    std::shared_ptr<ProblemKeeper> m_problems;
    std::unique_ptr<ForcedEndings> m_forced; // with the watch
    UndoneReleases m_undone;
    std::unique_ptr<HoldLearner> m_learner; // with the watch
    ChangeBacklog m_backlog; // only with WatchOptions::batchesChanges
    std::optional<LockDelta> m_taken; // from the watch; waits for the audit log
    std::optional<std::vector<SharedLock>> m_allTaken; // by tellAll(), together with m_taken
    bool m_isAllOwed = false; // tellAll() was called while m_taken was waiting
    bool m_flagsAsked = false;
};

} // namespace lockscope
