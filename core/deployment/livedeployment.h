// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/deployment.h"
#include "redis/connectionuri.h"
#include "redis/environment.h"
#include "watch/watchengine.h"

namespace lockscope {

struct DeploymentOptions {
    QList<ConnectionSpec> specs; ///< one, or several standalone ones: independent masters of one quorum group
    WatchOptions watch;
    bool watchLocks = true; ///< false: operations only (lockscope-cli acquire, extend, release)
    bool readOnly = false;
    Environment environment = Environment::Unspecified; ///< Production: read-only until writes are armed
    Milliseconds timeout { 5000 };
    QString auditFile; ///< empty: the standard place
    /// Somebody is there to act: links for the operations stand before the first of them.
    bool hasWindow = false;
    /// Snapshots also give the remembered age of a hold that has probably continued. Not for selecting locks.
    bool presumesAges = false;
    /// Snapshots give a remembered age only if it is proven, because locks are selected by their age.
    bool needsProvenAges = false;
    /// If set, writes are tracked from before the first scan, whose reads can reset the idle times. May be null.
    TrackingTicket trackedBeforeScan {};
    qint64 createdMs = 0; ///< wall clock; set by LiveDeployment::create(), before it can record anything
};

/// A Deployment on real servers: owns the engine thread, in it the WatchEngine and the connections, and the sandbox
/// servers and their demo workload for `sandbox:`.
class LiveDeployment final : public Deployment {
    Q_OBJECT
public:
    /// Errors: NotSupported (a group of what is no single server, no redis-server for the sandbox), Usage.
    [[nodiscard]] static Result<std::unique_ptr<LiveDeployment>> create(const DeploymentOptions& options);
    ~LiveDeployment() override;

    void start() override;
    [[nodiscard]] QString title() const override;
    [[nodiscard]] bool isReadOnly() const override;
    [[nodiscard]] WriteAccess writeAccess() const override;
    [[nodiscard]] bool isSandbox() const override;
    [[nodiscard]] int quorumMasters() const override;
    [[nodiscard]] std::optional<LockDelta> takeDelta() override;
    void tellAll() override;
    [[nodiscard]] QFuture<Result<LockSnapshot>> completeSnapshot() override;
    /// As WatchEngine::catchUp(), but finishes only after takeDelta() has returned those changes. The recorder and the
    /// problem log have then received them. Errors: why the watch could not start before this call, and Cancelled.
    [[nodiscard]] QFuture<Result<WatchStatus>> catchUp();
    void setVisibleLocks(const std::vector<LockId>& ids) override;
    void lookFor(const QByteArray& glob) override;
    void answerNotificationQuestion(bool enable) override;
    void refresh() override;
    void scanDeeply() override;
    void useNewFamilies() override;
    /// From now on, applies the marks that other processes set. An invalid file changes nothing.
    void followMarks();
    /// Makes the deployment read-only until permitWrites(). Call it before start().
    void withholdWrites();
    /// Also enables the notifications that the options consent to. Does nothing unless writes are withheld.
    void permitWrites();
    [[nodiscard]] bool withholdsWrites() const;
    void sampleAllPossible(bool all) override;
    [[nodiscard]] Status markKey(qint32 database, const QByteArray& key, std::optional<KeyMark> mark) override;
    void setVerifyRate(int keysPerSecond) override;
    void cancelPending() override;
    [[nodiscard]] QFuture<Result<DiscoveryReport>> discover(const DiscoveryOptions& options) override;
    void cancelDiscovery() override;
    [[nodiscard]] QFuture<Result<FoundKeys>> findKeys(const LockQuery& query, Milliseconds limit) override;
    [[nodiscard]] QFuture<Result<DoctorReport>> examine(const DoctorOptions& options) override;
    void cancelExamination() override;
    [[nodiscard]] QFuture<Result<TracePreflight>> preflightTrace(const TraceRequest& request) override;
    [[nodiscard]] QFuture<Result<TraceReport>> trace(const TraceRequest& request) override;
    void stopTrace(TraceStop reason) override;
    void useHostNames(const HostNames& names) override;
    [[nodiscard]] QFuture<Result<HostNames>> hostNames() override;
    [[nodiscard]] QFuture<Result<ValuePage>> readValue(const ValueRequest& request) override;
    [[nodiscard]] QFuture<Result<ServerFacts>> inspectServer() override;
    [[nodiscard]] QFuture<Result<bool>> isServerUnused() override;
    [[nodiscard]] QFuture<Result<LockInspection>> inspect(const InspectRequest& request) override;
    [[nodiscard]] QFuture<Result<ReleaseImpact>> assess(const InspectRequest& request) override;
    [[nodiscard]] QFuture<Result<AcquireGrant>> acquire(const AcquireRequest& request) override;
    [[nodiscard]] QFuture<Result<AcquireGrant>> extend(const ExtendRequest& request) override;
    [[nodiscard]] QFuture<Result<ReleaseReceipt>> release(const ReleaseRequest& request) override;
    [[nodiscard]] QFuture<Result<QList<ForceReleaseResult>>> forceRelease(const ForceReleaseRequest& request) override;
    [[nodiscard]] QFuture<Result<ResourceCounters>> findCounters(const QList<PreviewedLock>& locks) override;
    void prepareFollow(const FollowPreparation& preparation) override;
    [[nodiscard]] QFuture<Result<QList<NextHolder>>> follow(const FollowRequest& request) override;
    [[nodiscard]] QFuture<Result<RestoreResult>> restore(const RestoreRequest& request) override;
    [[nodiscard]] QFuture<Result<AskReport>> askHolder(const AskRequest& request) override;
    [[nodiscard]] QFuture<Result<WriteAccess>> arm(const ArmRequest& request) override;
    void disarm() override;
    [[nodiscard]] Status record(const std::optional<RecordingOptions>& options) override;
    [[nodiscard]] std::optional<RecorderStatus> recorderStatus() const override;
    [[nodiscard]] std::shared_ptr<HoldHistory> holdHistory() const override;
    [[nodiscard]] ProblemKeeper* problemLog() const override;
    [[nodiscard]] Status showProblems() override;
    [[nodiscard]] QFuture<Result<std::shared_ptr<const Recall>>> recall(const RecallQuery& query) override;
    void useRecorder(const RecorderCopy& copy) override;
    void memorize(const ProblemReport& report) override;

private:
    LiveDeployment();
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace lockscope
