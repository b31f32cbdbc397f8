// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "doctor/doctorreport.h"
#include "locks/changes/lockdelta.h"
#include "locks/evidence/tracereport.h"
#include "locks/evidence/tracerequest.h"
#include "locks/names/keymarks.h"
#include "locks/status/discovery.h"
#include "locks/valuepage.h"
#include "operations/model/holderask.h"
#include "operations/model/lockoperation.h"
#include "operations/model/restorerequest.h"
#include "recording/lockrecorder.h"
#include "redis/serverfacts.h"
#include "redis/writeaccess.h"

#include <QFuture>
#include <QFutureWatcher>
#include <QObject>

#include <memory>

namespace lockscope {

class HoldHistory;
class ProblemKeeper;
struct ProblemReport;
struct Recall;
struct RecallQuery;
struct RecorderCopy;

/// One watched deployment as GUI and CLI see it: a stream of deltas to pull, and operations that answer with futures.
/// The live form (livedeployment.h) owns an engine thread; tests use a fake. Used from the thread it
/// was made in. Every future finishes exactly once, also at shutdown (kind Cancelled).
class Deployment : public QObject {
    Q_OBJECT
public:
    explicit Deployment(QObject* parent = nullptr)
        : QObject(parent)
    {
    }

    /// Connects and begins to watch.
    virtual void start() = 0;
    /// What it is connected to, for titles; without secrets.
    [[nodiscard]] virtual QString title() const = 0;
    /// Whether a write would be refused at this moment.
    [[nodiscard]] virtual bool isReadOnly() const = 0;
    /// Why, and until when it is not.
    [[nodiscard]] virtual WriteAccess writeAccess() const = 0;
    [[nodiscard]] virtual bool isSandbox() const = 0;
    /// How many independent masters form the quorum; 1 where there is none to form.
    [[nodiscard]] virtual int quorumMasters() const = 0;

    /// Everything since the last call, at most one delta at a time; pull once a frame after `deltaReady`. Nothing to
    /// report: no value.
    [[nodiscard]] virtual std::optional<LockDelta> takeDelta() = 0;
    /// All live locks, as soon as a complete pass has ended (at once if one has). Errors: why that cannot be.
    [[nodiscard]] virtual QFuture<Result<LockSnapshot>> completeSnapshot() = 0;
    /// The next delta begins anew: a reset, and all that lives. It comes soon, however the connection is.
    virtual void tellAll() = 0;
    virtual void setVisibleLocks(const std::vector<LockId>& ids) = 0;
    /// Somebody looks for the keys of this glob, or no longer for any (empty): they are read first while the first pass
    /// goes on.
    virtual void lookFor(const QByteArray& glob) = 0;
    virtual void answerNotificationQuestion(bool enable) = 0;
    virtual void refresh() = 0;
    /// Like refresh(), but reads every candidate key instead of sampling large groups.
    virtual void scanDeeply() = 0;
    /// FamilyRegistry::instance() is another one: recognises with it from now on, and examines what is known anew.
    virtual void useNewFamilies() = 0;
    /// Sets WatchOptions::samplesAllPossible, from now on.
    virtual void sampleAllPossible(bool all) = 0;
    /// Keeps what an operator says of one key, here and in the file of marks; nothing forgets it. Errors: Storage.
    [[nodiscard]] virtual Status markKey(qint32 database, const QByteArray& key, std::optional<KeyMark> mark) = 0;
    /// How many keys a second may be read only to verify, from now on; 1 or more.
    virtual void setVerifyRate(int keysPerSecond) = 0;

    /// Looks at a sample of the key space for names that hold locks, at the pace of the watch. A second look ends the
    /// first one with Cancelled.
    [[nodiscard]] virtual QFuture<Result<DiscoveryReport>> discover(const DiscoveryOptions& options) = 0;
    virtual void cancelDiscovery() = 0;
    /// Searches the key names of all databases for at most `limit`, and has the watch read the first matches. For a
    /// LockQuery::Kind::Key, it only tests whether the key exists. A second search ends the first one with Cancelled.
    /// Errors: why the masters are unknown.
    [[nodiscard]] virtual QFuture<Result<FoundKeys>> findKeys(const LockQuery& query, Milliseconds limit) = 0;
    /// Looks whether the deployment is safe for locks, and what it lets us do; reads only. A second examination of the
    /// same extent ends the first one with Cancelled. Errors: why no server could be reached.
    [[nodiscard]] virtual QFuture<Result<DoctorReport>> examine(const DoctorOptions& options) = 0;
    virtual void cancelExamination() = 0; ///< not those of the capabilities only

    /// Measures the load of the servers that the request would trace. Takes about half a second and does not start
    /// MONITOR. Errors: why no server could be reached.
    [[nodiscard]] virtual QFuture<Result<TracePreflight>> preflightTrace(const TraceRequest& request) = 0;
    /// Repeats the preflight, writes an audit entry and runs MONITOR. `traceProgressed` delivers live results. A trace
    /// that stops early still returns a report. Errors: Usage (no consent, or a trace is running), Busy (the preflight
    /// found a risk), Storage (audit log), connection errors.
    [[nodiscard]] virtual QFuture<Result<TraceReport>> trace(const TraceRequest& request) = 0;
    /// Disconnects MONITOR; the future of trace() then finishes with the results so far. `reason` is Cancelled or
    /// Suspended.
    virtual void stopTrace(TraceStop reason) = 0;

    /// Names the clients in the evidence that traces have collected, and notes the holders whose pods are gone.
    virtual void useHostNames(const HostNames& names) = 0;
    /// The names of the pods that may be clients, read now; empty without Kubernetes. trace() adds them to its request
    /// by itself. HostNames::isGone() also knows the pods that earlier calls saw. Errors: Kube, Connect.
    [[nodiscard]] virtual QFuture<Result<HostNames>> hostNames() = 0;

    /// The size of a value, and one page of it if that is wanted.
    [[nodiscard]] virtual QFuture<Result<ValuePage>> readValue(const ValueRequest& request) = 0;
    /// What the server says of itself at this moment.
    [[nodiscard]] virtual QFuture<Result<ServerFacts>> inspectServer() = 0;
    /// Whether a master has no key in any database, and no client other than Lockscope. False if it does not tell.
    [[nodiscard]] virtual QFuture<Result<bool>> isServerUnused() = 0;
    // A request without a node goes to the one master there is, or to all of a quorum (Redlock).
    [[nodiscard]] virtual QFuture<Result<LockInspection>> inspect(const InspectRequest& request) = 0;
    /// What an operator should know before acting on a lock, read now.
    [[nodiscard]] virtual QFuture<Result<ReleaseImpact>> assess(const InspectRequest& request) = 0;
    [[nodiscard]] virtual QFuture<Result<AcquireGrant>> acquire(const AcquireRequest& request) = 0;
    [[nodiscard]] virtual QFuture<Result<AcquireGrant>> extend(const ExtendRequest& request) = 0;
    [[nodiscard]] virtual QFuture<Result<ReleaseReceipt>> release(const ReleaseRequest& request) = 0;
    /// Asks whoever holds a lock to let go of it, or only counts who would hear that. Written to the audit log before
    /// it is sent. Errors: as of any write.
    [[nodiscard]] virtual QFuture<Result<AskReport>> askHolder(const AskRequest& request) = 0;
    /// Acquires that wait, and operations that wait for the connection, end with Cancelled. What was sent goes on to
    /// its outcome.
    virtual void cancelPending() = 0;
    /// One result a target, in their order. Written to the audit log before and after; Storage if that is impossible,
    /// and then nothing was sent.
    [[nodiscard]] virtual QFuture<Result<QList<ForceReleaseResult>>> forceRelease(const ForceReleaseRequest& request)
        = 0;
    /// Searches the key names for the counters of these locks, for at most a second, and reads them. Errors: why no
    /// server could be reached.
    [[nodiscard]] virtual QFuture<Result<ResourceCounters>> findCounters(const QList<PreviewedLock>& locks) = 0;
    /// Lets follow() notice brief holds. It takes a few round trips, for which no release waits, so call it early. It
    /// can be repeated with the same ticket.
    virtual void prepareFollow(const FollowPreparation& preparation) = 0;
    /// Watches released locks for their next holder and adds what it saw to the audit log; one answer a lock, in their
    /// order.
    [[nodiscard]] virtual QFuture<Result<QList<NextHolder>>> follow(const FollowRequest& request) = 0;
    /// Puts back what an entry of the audit log has ended, if the key is free. Errors: Usage where that entry is not to
    /// be put back here, Storage, and what keeps a command from being sent; the rest is an outcome.
    [[nodiscard]] virtual QFuture<Result<RestoreResult>> restore(const RestoreRequest& request) = 0;

    /// Opens the writes of a production connection; the reason goes into the audit log first. They close by themselves.
    [[nodiscard]] virtual QFuture<Result<WriteAccess>> arm(const ArmRequest& request) = 0;
    virtual void disarm() = 0;

    /// Keeps from now on what the watch tells, or no longer (nothing). Before start() the recording is whole from the
    /// first lock on. Errors: as LockRecorder::start. A recording that cannot be written stops
    /// all the same, and returns why.
    [[nodiscard]] virtual Status record(const std::optional<RecordingOptions>& options) = 0;
    /// How that fares; nothing: nothing is recorded.
    [[nodiscard]] virtual std::optional<RecorderStatus> recorderStatus() const = 0;
    /// Where the watch learns usual hold times, for the WatchSession to restore and save; null if it learns none.
    [[nodiscard]] virtual std::shared_ptr<HoldHistory> holdHistory() const = 0;
    /// The one problem log of the watch, which lasts as long as this object. Null until record() or showProblems() has
    /// started it.
    [[nodiscard]] virtual ProblemKeeper* problemLog() const = 0;
    /// Has the problem log publish a view from now on. Errors: as ProblemKeeper::start().
    [[nodiscard]] virtual Status showProblems() = 0;

    // Memory: stored evidence, the local recording and a shared recorder. Snapshots, deltas and assess() include what
    // it knows of the current holds.

    /// What is already known about this deployment. The result is null if there is no memory; a source that fails is a
    /// gap in the result. Errors: Cancelled.
    [[nodiscard]] virtual QFuture<Result<std::shared_ptr<const Recall>>> recall(const RecallQuery& query) = 0;
    /// Makes the copy of a shared recorder's files a source, or updates its state.
    virtual void useRecorder(const RecorderCopy& copy) = 0;
    /// Stores the events that a diagnosis has found, so that the next one knows them.
    virtual void memorize(const ProblemReport& report) = 0;

Q_SIGNALS:
    void recordingChanged(); ///< recorderStatus() writes again, or no longer
    void problemsPublished(); ///< ProblemKeeper::takeView() has something; again only after it was called
    void writeAccessChanged(); ///< armed or disarmed; not when the time is over: writeAccess() says when that is
    void mastersChanged(); ///< after a failover or a slot migration, and when the masters are first known
    void deltaReady(); ///< takeDelta() has something; again only after it was called
    /// So many parts of the examination that runs (not of the capabilities only) are through.
    void examinationProgressed(int done, int parts);
    /// The results of the running trace, about twice a second. A slow receiver gets only the latest.
    void traceProgressed(const lockscope::TraceReport& report);
    void failed(const lockscope::Error& error); ///< permanent: authentication or permission; the status says the same
};

/// Calls `callable(result)` on the guard's thread when the future is finished, unless the guard is gone by then.
template <typename T, typename Callable> void onFinished(const QFuture<T>& future, QObject* guard, Callable callable)
{
    auto* watcher = new QFutureWatcher<T>(guard);
    QObject::connect(
        watcher, &QFutureWatcherBase::finished, guard, [watcher, callable = std::move(callable)]() mutable {
            watcher->deleteLater();
            if (watcher->future().resultCount() > 0)
                callable(watcher->future().takeResult());
        });
    watcher->setFuture(future);
}

} // namespace lockscope
