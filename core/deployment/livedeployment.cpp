// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/livedeployment.h"

#include "base/async/plainthread.h"
#include "base/async/readyfuture.h"
#include "base/files/filefollower.h"
#include "base/logging.h"
#include "base/progresslog.h"
#include "connections/kubeaccess.h"
#include "connections/podnames.h"
#include "deployment/enginethread.h"
#include "deployment/memory/lockmemory.h"
#include "deployment/problemkeeper.h"
#include "deployment/traceservice.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "memory/markfile.h"
#include "memory/othernames.h"
#include "memory/recordingplace.h"
#include "redis/sandboxserver.h"
#include "watch/holds/holdhistory.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

/// Carries tr() for the texts of this file that people read.
struct DeploymentText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Deployment)
};

Status checkOptions(const DeploymentOptions& options)
{
    const bool isSandbox = !options.specs.isEmpty() && options.specs.first().topology == Topology::Sandbox;
    if (isSandbox && options.specs.size() == 1) {
        if (SandboxServer::isPossible())
            return {};
        return fail(ErrorKind::NotSupported,
            DeploymentText::tr("the sandbox requires redis-server (Debian: apt install redis-server)"));
    }
    // Whether these servers make sense together is the same question for the engine.
    const auto topology = ServerTopology::make(options.specs, std::make_shared<CommandGate>(true));
    if (!topology)
        return fail(topology.error());
    return {};
}

void keepLoggingProgress(LiveDeployment* deployment)
{
    static constexpr Milliseconds pause { 250 };
    const SteadyTime askedAt = steadyNow();
    onFinished(deployment->catchUp(), deployment, [deployment, askedAt](const Result<WatchStatus>& status) {
        if (status)
            logProgress(askedAt, QStringLiteral("watching unread_job_queues=%1").arg(status->unreadQueues.count));
        QTimer::singleShot(pause, deployment, [deployment] { keepLoggingProgress(deployment); });
    });
}

} // namespace

class LiveDeployment::Private {
public:
    Private(const DeploymentOptions& given, std::shared_ptr<AwaitedWork> asked, LiveDeployment* q)
        : options(given)
        , gate(std::make_shared<CommandGate>(options.readOnly, options.environment))
        , awaited(std::move(asked))
        , thread(options, gate, mailbox)
        , answers(std::make_shared<AnswerBox>([this] { Q_EMIT thread.answersWaiting(); }))
    {
        connect(
            &thread, &EngineThread::answersWaiting, q, [this] { answers->run(); }, Qt::QueuedConnection);
        connect(&thread, &EngineThread::deltaPut, q, &Deployment::deltaReady, Qt::QueuedConnection);
        connect(&thread, &EngineThread::mastersChanged, q, &Deployment::mastersChanged, Qt::QueuedConnection);
        const auto tell = [this, q] {
            if (const std::optional<Error> error = thread.takeFailure())
                Q_EMIT q->failed(*error);
        };
        connect(&thread, &EngineThread::failureNoted, q, tell, Qt::QueuedConnection);
        if (const std::optional<KubeTarget> target = kubeTargetOf(options.specs))
            pods = std::make_unique<PodNames>(*target);
    }

    template <typename T, typename Method, typename Request>
    [[nodiscard]] QFuture<Result<T>> ask(Method method, Request request)
    {
        Completion<T> completion(answers, AwaitedWork::begin(awaited));
        QFuture<Result<T>> future = completion.future();
        thread.post(
            [method, request = std::move(request), completion = std::move(completion)](EngineWorker& worker) mutable {
                const Result<OperationService*> operations = worker.operations();
                if (!operations)
                    return completion.finish(fail(operations.error()));
                ((*operations)->*method)(std::move(request), std::move(completion));
            });
        return future;
    }
    template <typename Task> void tellWatch(Task task)
    {
        thread.post([task = std::move(task)](EngineWorker& worker) {
            if (worker.watch())
                task(*worker.watch());
        });
    }
    template <typename Task> void tellMemory(Task task)
    {
        thread.post([task = std::move(task)](EngineWorker& worker) mutable {
            if (worker.memory())
                task(*worker.memory());
        });
    }
    /// Does nothing if the log is running. Errors: as ProblemKeeper::start().
    [[nodiscard]] Status startProblemLog(LiveDeployment* q)
    {
        if (problems)
            return {};
        auto published = [box = answers, q] { box->push([q] { Q_EMIT q->problemsPublished(); }); };
        return ProblemKeeper::start(std::move(published)).transform([this](std::unique_ptr<ProblemKeeper> keeper) {
            problems = std::move(keeper);
        });
    }

    DeploymentOptions options;
    std::shared_ptr<CommandGate> gate;
    std::shared_ptr<AwaitedWork> awaited; ///< operations: the watch stands back for them
    DeltaMailbox mailbox;
    EngineThread thread;
    std::shared_ptr<AnswerBox> answers;
    std::shared_ptr<LockRecorder> recorder; ///< fed by the engine; null: nothing is recorded
    RecordingOptions recording; ///< as given for `recorder`
    std::shared_ptr<ProblemKeeper> problems; ///< fed by the engine; null until it is needed
    std::unique_ptr<PodNames> pods; ///< null without Kubernetes
    quint64 traceStops = 0; ///< calls of stopTrace(), which also cancel a trace that waits for pod names
};

LiveDeployment::LiveDeployment() = default;

Result<std::unique_ptr<LiveDeployment>> LiveDeployment::create(const DeploymentOptions& options)
{
    if (const Status usable = checkOptions(options); !usable)
        return fail(usable.error());
    // Without the engine's thread, every request would wait forever.
    if (const Status possible = PlainThread().start([] {}); !possible)
        return fail(possible.error());
    std::unique_ptr<LiveDeployment> deployment(new LiveDeployment);
    DeploymentOptions used = options;
    used.createdMs = QDateTime::currentMSecsSinceEpoch() - 1;
    if (const Result<KeyMarks> marks = MarkFile().marksOf(MarkFile::serverName(options.specs)))
        used.watch.marks = *marks;
    else
        qCWarning(logDeployment).noquote() << errorMessage(marks.error());
    const auto awaited = std::make_shared<AwaitedWork>();
    used.watch.standsBackFor = awaited;
    used.watch.holds = std::make_shared<HoldHistory>();
    deployment->d = std::make_unique<Private>(used, awaited, deployment.get());
    return deployment;
}

LiveDeployment::~LiveDeployment()
{
    if (d->thread.isRunning())
        d->thread.post([](EngineWorker& worker) { worker.shutDown(); });
    d->thread.join();
    disconnect(this, &Deployment::problemsPublished, nullptr, nullptr);
    if (d->problems)
        d->problems->finish();
    d->pods.reset();
    // Everything has an answer by now, Cancelled at least.
    d->answers->run();
}

void LiveDeployment::start()
{
    d->thread.start();
    if (!d->thread.isRunning() && !d->thread.isFinished())
        d->answers->push([this] { Q_EMIT failed(threadStartError()); });
    if (progressLog().isInfoEnabled() && d->options.watchLocks && d->options.watch.follow)
        keepLoggingProgress(this);
}

QString LiveDeployment::title() const
{
    const ConnectionSpec& first = d->options.specs.first();
    if (isSandbox() && first.sandbox.masters > 1)
        return DeploymentText::tr("Sandbox with %1 masters").arg(first.sandbox.masters);
    if (isSandbox())
        return DeploymentText::tr("Sandbox");
    if (d->options.specs.size() == 1)
        return first.redactedUri();
    QStringList names;
    for (const ConnectionSpec& spec : d->options.specs)
        names += spec.endpoint().text();
    return DeploymentText::tr("%1 independent masters: %2").arg(names.size()).arg(names.join(QStringLiteral(", ")));
}

bool LiveDeployment::isReadOnly() const { return d->gate->isReadOnly(); }

WriteAccess LiveDeployment::writeAccess() const { return d->gate->access(); }

bool LiveDeployment::isSandbox() const { return d->options.specs.first().topology == Topology::Sandbox; }

int LiveDeployment::quorumMasters() const { return serverCountOf(d->options.specs); }

std::optional<LockDelta> LiveDeployment::takeDelta()
{
    std::optional<LockDelta> delta = d->mailbox.take();
    if (!delta)
        return delta;

    delta->status.readOnly = isReadOnly(); // the gate may have opened since the delta was made
    d->thread.post([](EngineWorker& worker) { worker.onDeltaTaken(); });
    return delta;
}

void LiveDeployment::tellAll()
{
    d->thread.post([](EngineWorker& worker) { worker.tellAll(); });
}

QFuture<Result<LockSnapshot>> LiveDeployment::completeSnapshot()
{
    Completion<LockSnapshot> completion(d->answers);
    QFuture<Result<LockSnapshot>> future = completion.future();
    d->thread.post([completion = std::move(completion)](
                       EngineWorker& worker) mutable { worker.completeSnapshot(std::move(completion)); });
    return future;
}

QFuture<Result<WatchStatus>> LiveDeployment::catchUp()
{
    Completion<WatchStatus> completion(d->answers);
    QFuture<Result<WatchStatus>> future = completion.future();
    d->thread.post(
        [completion = std::move(completion)](EngineWorker& worker) mutable { worker.catchUp(std::move(completion)); });
    return future;
}

QFuture<Result<DiscoveryReport>> LiveDeployment::discover(const DiscoveryOptions& options)
{
    Completion<DiscoveryReport> completion(d->answers);
    QFuture<Result<DiscoveryReport>> future = completion.future();
    d->thread.post([options, completion = std::move(completion)](
                       EngineWorker& worker) mutable { worker.discover(options, std::move(completion)); });
    return future;
}

QFuture<Result<FoundKeys>> LiveDeployment::findKeys(const LockQuery& query, Milliseconds limit)
{
    Completion<FoundKeys> completion(d->answers);
    QFuture<Result<FoundKeys>> future = completion.future();
    d->thread.post([query, limit, completion = std::move(completion)](
                       EngineWorker& worker) mutable { worker.findKeys(query, limit, std::move(completion)); });
    return future;
}

void LiveDeployment::cancelDiscovery()
{
    d->thread.post([](EngineWorker& worker) { worker.cancelDiscovery(); });
}

QFuture<Result<DoctorReport>> LiveDeployment::examine(const DoctorOptions& options)
{
    Completion<DoctorReport> completion(d->answers);
    QFuture<Result<DoctorReport>> future = completion.future();
    auto progress = [answers = d->answers, this](int done, int parts) {
        answers->push([this, done, parts] { Q_EMIT examinationProgressed(done, parts); });
    };
    d->thread.post([options, progress = std::move(progress), completion = std::move(completion)](
                       EngineWorker& worker) mutable { worker.examine(options, progress, std::move(completion)); });
    return future;
}

void LiveDeployment::cancelExamination()
{
    d->thread.post([](EngineWorker& worker) { worker.cancelExamination(); });
}

QFuture<Result<TracePreflight>> LiveDeployment::preflightTrace(const TraceRequest& request)
{
    Completion<TracePreflight> completion(d->answers);
    QFuture<Result<TracePreflight>> future = completion.future();
    d->thread.post([request, completion = std::move(completion)](EngineWorker& worker) mutable {
        const Result<TraceService*> traces = worker.traces();
        if (!traces)
            return completion.finish(fail(traces.error()));
        (*traces)->preflight(request, std::move(completion));
    });
    return future;
}

QFuture<Result<TraceReport>> LiveDeployment::trace(const TraceRequest& request)
{
    Completion<TraceReport> completion(d->answers);
    QFuture<Result<TraceReport>> future = completion.future();
    auto begin = [this, named = request, stops = d->traceStops, completion = std::move(completion)](
                     const Result<HostNames>& pods) mutable {
        if (stops != d->traceStops)
            return;
        if (pods)
            named.scope.names.complete(*pods);
        else
            qCWarning(logDeployment).noquote() << "pod names are unavailable:" << errorMessage(pods.error());
        auto progress = latestTraceProgress(d->answers, *this);
        d->thread.post([named, progress, done = std::move(completion)](EngineWorker& worker) mutable {
            const Result<TraceService*> traces = worker.traces();
            if (!traces)
                return done.finish(fail(traces.error()));
            (*traces)->trace(named, progress, std::move(done));
        });
    };
    if (d->pods)
        d->pods->read(std::move(begin));
    else
        begin(HostNames());
    return future;
}

void LiveDeployment::stopTrace(TraceStop reason)
{
    ++d->traceStops;
    d->thread.post([reason](EngineWorker& worker) {
        if (const Result<TraceService*> traces = worker.traces())
            (*traces)->stop(reason);
    });
}

void LiveDeployment::useHostNames(const HostNames& names)
{
    if (d->problems)
        d->problems->take(names);
    d->thread.post([names](EngineWorker& worker) {
        if (worker.memory())
            worker.memory()->evidence().applyNames(names);
    });
}

QFuture<Result<HostNames>> LiveDeployment::hostNames()
{
    if (!d->pods)
        return readyFuture(Result<HostNames>());
    Completion<HostNames> completion(d->answers);
    QFuture<Result<HostNames>> future = completion.future();
    d->pods->read(finishing(std::move(completion)));
    return future;
}

void LiveDeployment::lookFor(const QByteArray& glob)
{
    d->tellWatch([glob](WatchEngine& watch) { watch.lookFor(glob); });
}

void LiveDeployment::setVisibleLocks(const std::vector<LockId>& ids)
{
    d->thread.post([ids](EngineWorker& worker) { worker.setVisibleLocks(ids); });
}

void LiveDeployment::withholdWrites() { d->gate->setReadOnly(true); }

bool LiveDeployment::withholdsWrites() const { return d->gate->access().readOnly && !d->options.readOnly; }

void LiveDeployment::permitWrites()
{
    if (!withholdsWrites())
        return;

    d->gate->setReadOnly(false);
    // The gate may have refused the first CONFIG SET.
    if (d->options.watch.enableNotifications)
        answerNotificationQuestion(true);
    Q_EMIT writeAccessChanged();
}

void LiveDeployment::answerNotificationQuestion(bool enable)
{
    d->tellWatch([enable](WatchEngine& watch) { watch.answerNotificationQuestion(enable); });
}

void LiveDeployment::refresh()
{
    d->tellWatch([](WatchEngine& watch) { watch.refresh(); });
}

void LiveDeployment::scanDeeply()
{
    d->tellWatch([](WatchEngine& watch) { watch.refresh(true); });
}

void LiveDeployment::useNewFamilies()
{
    d->thread.post([&families = FamilyRegistry::instance()](EngineWorker& worker) { worker.useFamilies(families); });
}

void LiveDeployment::followMarks()
{
    if (isSandbox())
        return;
    connect(new FileFollower(MarkFile().path(), this), &FileFollower::changed, this, [this] {
        if (const Result<KeyMarks> marks = MarkFile().marksOf(MarkFile::serverName(d->options.specs)))
            d->thread.post([marks = *marks](EngineWorker& worker) { worker.useMarks(marks); });
    });
}

void LiveDeployment::sampleAllPossible(bool all)
{
    d->thread.post([all](EngineWorker& worker) { worker.sampleAllPossible(all); });
}

Status LiveDeployment::markKey(qint32 database, const QByteArray& key, std::optional<KeyMark> mark)
{
    if (!isSandbox()) {
        const Status kept = MarkFile().mark(MarkFile::serverName(d->options.specs), database, key, mark);
        if (!kept)
            return kept;
    }
    d->thread.post([database, key, mark](EngineWorker& worker) { worker.say(database, key, mark); });
    return {};
}

void LiveDeployment::setVerifyRate(int keysPerSecond)
{
    d->tellWatch([keysPerSecond](WatchEngine& watch) { watch.setVerifyRate(keysPerSecond); });
}

void LiveDeployment::cancelPending()
{
    d->thread.post([](EngineWorker& worker) {
        if (const Result<OperationService*> operations = worker.operations())
            (*operations)->cancelPending();
    });
}

QFuture<Result<LockInspection>> LiveDeployment::inspect(const InspectRequest& request)
{
    return d->ask<LockInspection>(&OperationService::inspect, request);
}

QFuture<Result<ValuePage>> LiveDeployment::readValue(const ValueRequest& request)
{
    return d->ask<ValuePage>(&OperationService::readValue, request);
}

QFuture<Result<ServerFacts>> LiveDeployment::inspectServer()
{
    Completion<ServerFacts> completion(d->answers);
    QFuture<Result<ServerFacts>> future = completion.future();
    d->thread.post([completion = std::move(completion)](EngineWorker& worker) mutable {
        const Result<OperationService*> operations = worker.operations();
        if (!operations)
            return completion.finish(fail(operations.error()));
        (*operations)->inspectServer(std::move(completion));
    });
    return future;
}

QFuture<Result<bool>> LiveDeployment::isServerUnused()
{
    Completion<bool> completion(d->answers);
    QFuture<Result<bool>> future = completion.future();
    d->thread.post([completion = std::move(completion)](EngineWorker& worker) mutable {
        const Result<OperationService*> operations = worker.operations();
        if (!operations)
            return completion.finish(fail(operations.error()));
        (*operations)->isServerUnused(std::move(completion));
    });
    return future;
}

QFuture<Result<AcquireGrant>> LiveDeployment::acquire(const AcquireRequest& request)
{
    return d->ask<AcquireGrant>(&OperationService::acquire, request);
}

QFuture<Result<AcquireGrant>> LiveDeployment::extend(const ExtendRequest& request)
{
    return d->ask<AcquireGrant>(&OperationService::extend, request);
}

QFuture<Result<ReleaseReceipt>> LiveDeployment::release(const ReleaseRequest& request)
{
    return d->ask<ReleaseReceipt>(&OperationService::release, request);
}

QFuture<Result<QList<ForceReleaseResult>>> LiveDeployment::forceRelease(const ForceReleaseRequest& request)
{
    return d->ask<QList<ForceReleaseResult>>(&OperationService::forceRelease, request);
}

QFuture<Result<ReleaseImpact>> LiveDeployment::assess(const InspectRequest& request)
{
    Completion<ReleaseImpact> completion(d->answers, AwaitedWork::begin(d->awaited));
    QFuture<Result<ReleaseImpact>> future = completion.future();
    d->thread.post([request, completion = std::move(completion)](EngineWorker& worker) mutable {
        const Result<OperationService*> operations = worker.operations();
        if (!operations)
            return completion.finish(fail(operations.error()));
        worker.memory()->whenLoadedFor(
            request.key, [service = *operations, request, completion = std::move(completion)]() mutable {
                service->assess(request, std::move(completion));
            });
    });
    return future;
}

QFuture<Result<ResourceCounters>> LiveDeployment::findCounters(const QList<PreviewedLock>& locks)
{
    return d->ask<ResourceCounters>(&OperationService::findCounters, locks);
}

void LiveDeployment::prepareFollow(const FollowPreparation& preparation)
{
    d->thread.post([preparation](EngineWorker& worker) {
        if (const Result<OperationService*> operations = worker.operations())
            (*operations)->prepareFollow(preparation);
    });
}

QFuture<Result<QList<NextHolder>>> LiveDeployment::follow(const FollowRequest& request)
{
    return d->ask<QList<NextHolder>>(&OperationService::follow, request);
}

QFuture<Result<RestoreResult>> LiveDeployment::restore(const RestoreRequest& request)
{
    return d->ask<RestoreResult>(&OperationService::restore, request);
}

QFuture<Result<AskReport>> LiveDeployment::askHolder(const AskRequest& request)
{
    return d->ask<AskReport>(&OperationService::ask, request);
}

QFuture<Result<WriteAccess>> LiveDeployment::arm(const ArmRequest& request)
{
    QFuture<Result<WriteAccess>> future = d->ask<WriteAccess>(&OperationService::arm, request);
    // The answer is the caller's; here it only says that something may have changed.
    auto* watcher = new QFutureWatcher<Result<WriteAccess>>(this);
    connect(watcher, &QFutureWatcherBase::finished, this, [this, watcher] {
        watcher->deleteLater();
        Q_EMIT writeAccessChanged();
    });
    watcher->setFuture(future);
    return future;
}

Status LiveDeployment::record(const std::optional<RecordingOptions>& options)
{
    if (d->recorder && options && options->file == d->recording.file && options->limits == d->recording.limits
        && options->isPatient == d->recording.isPatient && options->tokenPrefix == d->recording.tokenPrefix)
        return {};
    d->thread.post([](EngineWorker& worker) { worker.recordTo(nullptr); });
    // The engine drops its reference later. Until then, the next recorder would find the file locked.
    std::optional<Error> writeError;
    if (d->recorder) {
        d->problems->stopStoring();
        d->recorder->finish();
        writeError = d->recorder->status().error;
    }
    d->recorder.reset();
    if (!options)
        return writeError ? fail(*writeError) : Status();
    if (const Status logging = d->startProblemLog(this); !logging)
        return logging;

    auto told = [answers = d->answers, this] { answers->push([this] { Q_EMIT recordingChanged(); }); };
    RecordingOptions scoped = *options;
    scoped.watched.matches = d->options.watch.matches;
    for (const FamilyId family : std::as_const(d->options.watch.families))
        scoped.watched.families.append(QString(FamilyRegistry::instance().name(family)).toUtf8());
    // A file that the operator names contains only what was recorded to it.
    if (const QList<ConnectionSpec>& specs = d->options.specs;
        specs.first().topology != Topology::Sandbox && scoped.file == standardRecording(specs)) {
        scoped.otherIncidents = [specs, databases = d->options.watch.databases, watched = scoped.watched](
                                    const QList<ServerIdentity>& servers) {
            return incidentsOfOtherNames(specs, servers, databases, watched);
        };
    }
    Result<std::unique_ptr<LockRecorder>> started = LockRecorder::start(scoped, std::move(told));
    if (!started)
        return fail(started.error());
    d->recorder = std::move(*started);
    d->recording = *options;
    d->problems->storeBeside(d->recorder);
    // The log has just learned of the stored incidents, and needs all locks to recognize their holds.
    d->thread.post([recorder = d->recorder, problems = d->problems](EngineWorker& worker) {
        worker.recordTo(recorder);
        worker.logTo(problems);
    });
    return {};
}

std::optional<RecorderStatus> LiveDeployment::recorderStatus() const
{
    return d->recorder ? std::optional(d->recorder->status()) : std::nullopt;
}

std::shared_ptr<HoldHistory> LiveDeployment::holdHistory() const { return d->options.watch.holds; }

ProblemKeeper* LiveDeployment::problemLog() const { return d->problems.get(); }

Status LiveDeployment::showProblems()
{
    if (const Status started = d->startProblemLog(this); !started)
        return started;
    d->problems->openView();
    d->thread.post([problems = d->problems](EngineWorker& worker) { worker.logTo(problems); });
    return {};
}

QFuture<Result<std::shared_ptr<const Recall>>> LiveDeployment::recall(const RecallQuery& query)
{
    // The log gets the result in the engine thread, so that it cannot miss the end of a remembered hold.
    LockMemory::RecallListener listener;
    if (query.updatesProblemLog && d->problems)
        listener = [problems = d->problems](const Recall& known) { problems->remember(known); };

    Completion<std::shared_ptr<const Recall>> completion(d->answers);
    QFuture<Result<std::shared_ptr<const Recall>>> future = completion.future();
    d->tellMemory([query, listener, completion = std::move(completion)](
                      LockMemory& memory) mutable { memory.recall(query, std::move(completion), listener); });
    return future;
}

void LiveDeployment::useRecorder(const RecorderCopy& copy)
{
    d->tellMemory([copy](LockMemory& memory) { memory.useRecorder(copy); });
}

void LiveDeployment::memorize(const ProblemReport& report)
{
    d->tellMemory([report](LockMemory& memory) { memory.memorize(report); });
}

void LiveDeployment::disarm()
{
    d->gate->disarm();
    Q_EMIT writeAccessChanged();
}

} // namespace lockscope
