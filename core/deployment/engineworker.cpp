// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/engineworker.h"

#include "assessment/holdfacts.h"
#include "base/async/singleshot.h"
#include "base/async/workerpool.h"
#include "base/logging.h"
#include "base/platform/tuning.h"
#include "base/text/bytetext.h"
#include "base/text/globpattern.h"
#include "demo/demoworkload.h"
#include "deployment/forcedendings.h"
#include "deployment/holdlearner.h"
#include "deployment/memory/lockmemory.h"
#include "deployment/memory/writtenages.h"
#include "deployment/problemkeeper.h"
#include "deployment/traceservice.h"
#include "doctor/doctorround.h"
#include "errors/errortext.h"
#include "families/publictoken.h"
#include "memory/markfile.h"
#include "memory/presumedages.h"
#include "memory/stalledages.h"
#include "memory/takenholds.h"
#include "operations/inspect/inspectionrecord.h"
#include "redis/commandflags.h"
#include "watch/announcements/announcementlistener.h"
#include "watch/discovery/discoveryround.h"
#include "watch/discovery/keyfinder.h"
#include "watch/holds/holdhistory.h"
#include "watch/load/deltainterval.h"

#include <QPointer>

namespace lockscope {

namespace {

constexpr auto drainLimit = 1000ms;
constexpr auto deltaRetryDelay = 2ms;
constexpr auto restBeforeTrim = 2s; // after a pass: by then everybody has taken what it found
/// Scanned keys and events. A trim visits the heaps of all threads, which the rescan of a small server is not worth.
constexpr quint64 leastWorkBeforeTrim = 10'000;

/// A proxy that closes the connection at each subscription has had enough attempts from the watch.
bool maySubscribeAgain(const WatchStatus& status)
{
    const auto isCut = [](const std::optional<Error>& error) {
        return error && error->trouble == Trouble::ClosedAtCommand && error->command.endsWith("SUBSCRIBE");
    };
    return status.listening == ListenMode::Notifications || status.listening == ListenMode::Tracking
        || (status.completeness.complete && !isCut(status.notificationsRefusal) && !isCut(status.error));
}

/// Both arguments outlive the result.
std::function<void(TraceReport&)> stalledAgeSource(OperationService& operations, LockMemory& memory)
{
    const auto read = [&operations](const LockPlace& place, UniqueFunction<void(LockRecord)> handler) {
        operations.read({ .key = place.second, .place = { place.first, {} }, .findsOtherKeys = false },
            [handler = std::move(handler)](const Result<LockInspection>& seen) mutable {
                if (seen && seen->exists && seen->held)
                    handler(recordOf(*seen));
            });
    };
    const auto keep = [&memory](const LockRecord& lock) { return memory.noteUnlisted(lock); };
    return [ages = std::make_shared<StalledAges>(read, keep), &memory](TraceReport& report) {
        for (qsizetype i = 0; !report.stalledKeys.isEmpty() && i < report.servers.size(); ++i)
            memory.noteServer(report.servers.at(i));
        ages->take(report, steadyNow());
    };
}

} // namespace

EngineWorker::EngineWorker(DeploymentOptions options, std::shared_ptr<CommandGate> gate, DeltaMailbox& mailbox)
    : m_options(std::move(options))
    , m_mailbox(mailbox)
    , m_gate(std::move(gate))
{
    setUpSingleShot(m_deltaPace, this, &EngineWorker::publishDelta);
    setUpSingleShot(m_linkPatience, this,
        [this] { failSnapshots(m_watch->status().error.value_or(makeError(ErrorKind::Timeout))); });
    setUpSingleShot(m_drainLimit, this, &EngineWorker::drained);
    setUpSingleShot(m_trimRest, this, [] { runInPool([] { trimHeap(); }); });
}

EngineWorker::~EngineWorker() = default;

void EngineWorker::start()
{
    if (const Status started = startServers(); !started) {
        m_startError = started.error();
        failSnapshots(*m_startError);
        Q_EMIT failed(*m_startError);
        return;
    }
    connect(m_topology.get(), &ServerTopology::changed, this, &EngineWorker::readCommandFlags);
    if (m_topology->map().isKnown())
        readCommandFlags();
    startOperations();
    if (m_options.watchLocks)
        startWatch();
    startMemory();
    m_traces = std::make_unique<TraceService>(*m_topology, m_watch.get(), m_memory->evidence(), m_gate, m_options);
    m_traces->setAgeSource(stalledAgeSource(*m_operations, *m_memory));
    connect(m_traces.get(), &TraceService::allLocksTraced, this, [this](const TraceReport& report) {
        if (m_problems)
            m_problems->take(report);
    });
    m_topology->start();
}

Status EngineWorker::startServers()
{
    m_specs = m_options.specs;
    if (m_specs.first().topology == Topology::Sandbox) {
        if (const Status started = startSandbox(); !started)
            return started;
    }
    TopologyOptions options;
    options.timeout = m_options.timeout;
    options.follow = m_options.watch.follow;
    Result<std::unique_ptr<ServerTopology>> made = ServerTopology::make(m_specs, m_gate, options);
    if (!made)
        return fail(made.error());
    m_topology = std::move(*made);
    connect(m_topology.get(), &ServerTopology::changed, this, &EngineWorker::mastersChanged);
    // Standalone servers are known from the start, and never change.
    if (m_topology->map().isKnown())
        Q_EMIT mastersChanged();
    // Also where it cannot be known: whoever waits is told why.
    connect(m_topology.get(), &ServerTopology::changed, this, &EngineWorker::onTopologyKnown);
    connect(m_topology.get(), &ServerTopology::errorChanged, this, &EngineWorker::onTopologyKnown);
    return {};
}

Status EngineWorker::startSandbox()
{
    const SandboxOptions wanted = m_specs.first().sandbox;
    m_specs.clear();
    SandboxServer::Options options;
    options.tcp = options.hasPassword = wanted.demoWorkload;
    QList<ConnectionSpec> ports;
    for (int i = 0; i < wanted.masters; ++i) {
        Result<std::unique_ptr<SandboxServer>> server = SandboxServer::start(options);
        if (!server)
            return fail(server.error());
        m_specs.append((*server)->spec());
        ports.append((*server)->tcpSpec());
        m_sandbox.push_back(std::move(*server));
    }
    if (wanted.demoWorkload) {
        m_demo = std::make_unique<DemoWorkload>(ports);
        m_demo->start();
    }
    return {};
}

/// What the server itself says of its commands: the gate refuses what it calls a write. Once a deployment.
void EngineWorker::readCommandFlags()
{
    if (m_flags || m_flagsAsked || !m_gate->isReadOnly() || m_topology->map().masters.isEmpty())
        return;
    m_flagsAsked = true;
    m_flags = std::make_unique<CommandFlagsReader>(m_topology->map().masters.first().spec, m_gate, m_options.timeout);
    connect(m_flags.get(), &CommandFlagsReader::finished, this, [this] { m_flags.release()->deleteLater(); });
    m_flags->start();
}

void EngineWorker::startOperations()
{
    m_operations = std::make_unique<OperationService>(*m_topology, m_gate, m_options.timeout, m_options.auditFile);
    if (m_specs.value(0).topology == Topology::Sentinel)
        m_operations->setSentinels(m_specs.first());
    if (!m_options.watch.marks.isEmpty())
        updateFamiliesOfOperations();
    connect(m_operations.get(), &OperationService::lockTaken, this, &EngineWorker::rememberTaken);
    connect(m_operations.get(), &OperationService::takenLockExtended, this, &EngineWorker::rememberTaken);
    connect(m_operations.get(), &OperationService::takenLockReleased, this, &EngineWorker::forgetTaken);
    m_operations->setTakenTest([this](const QByteArray& key, const QByteArray& token, const LockLocation& place) {
        const qint64 nowMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
        const KeyMarks::Entry entry = m_options.watch.marks.entryOf(databaseAt(place), key);
        return isTakenHold(entry, key, token, nowMs) ? std::optional<qint64>(entry.takenUntilMs) : std::nullopt;
    });
    // Without a watch, the libraries select no locks, and only say whose locks these are.
    if (!m_options.watchLocks && m_options.watch.families.size() == 1)
        m_operations->chooseLibrary(m_options.watch.families.front());
    connect(m_operations.get(), &OperationService::lockRestored, this, [this](const QByteArray& key) {
        m_undone.noteRestore(key);
        if (m_watch)
            m_watch->verifyCreated(key);
    });
    connect(m_operations.get(), &OperationService::keyTouched, this, [this](const QByteArray& key) {
        if (m_watch)
            m_watch->verifyKeys({ key });
    });
}

qint32 EngineWorker::databaseAt(const LockLocation& place) const
{
    return place.database < 0 ? m_specs.first().database : place.database;
}

void EngineWorker::rememberTaken(const AcquireGrant& grant, const LockLocation& place)
{
    if (!needsTakenEntry(grant))
        return;
    const qint32 database = databaseAt(place);
    // A slow check for a failover raises the upper bound, long after the TTL has begun.
    const DeadlineRange range = grant.deadline();
    const SteadyTime expiry = std::min<SteadyTime>(range.latest, range.earliest + 1500ms);
    const auto elapsed = std::chrono::floor<Milliseconds>(steadyNow() - (expiry - grant.ttl));
    const KeyMarks::Entry entry = withTakenHold(m_options.watch.marks.entryOf(database, grant.key), grant,
        SystemClock::instance().wallNow().toMSecsSinceEpoch() - elapsed.count());
    mark(database, grant.key, entry);
    if (m_options.specs.first().topology == Topology::Sandbox)
        return;

    const QString server = MarkFile::serverName(m_options.specs);
    if (const Status noted = MarkFile().noteTaken(server, database, grant.key, storableEntry(entry, grant)); !noted)
        qCWarning(logDeployment).noquote() << errorMessage(noted.error());
}

/// An application may acquire the key next, with the same token.
void EngineWorker::forgetTaken(const QByteArray& key, const LockLocation& place)
{
    const qint32 database = databaseAt(place);
    const KeyMarks::Entry taken = m_options.watch.marks.entryOf(database, key);
    KeyMarks::Entry rest = taken;
    rest.takenWith.clear();
    rest.takenUntilMs = 0;
    mark(database, key, rest);
    if (m_options.specs.first().topology == Topology::Sandbox)
        return;

    const QString server = MarkFile::serverName(m_options.specs);
    if (const Status forgotten = MarkFile().forgetTaken(server, database, key, taken); !forgotten)
        qCWarning(logDeployment).noquote() << errorMessage(forgotten.error());
}

void EngineWorker::sampleAllPossible(bool all)
{
    m_options.watch.samplesAllPossible = all;
    if (m_watch)
        m_watch->sampleAllPossible(all);
}

void EngineWorker::mark(qint32 database, const QByteArray& key, const KeyMarks::Entry& entry)
{
    m_options.watch.marks.set(database, key, entry);
    if (m_watch)
        m_watch->useMarks(m_options.watch.marks, key);
}

void EngineWorker::say(qint32 database, const QByteArray& key, std::optional<KeyMark> said)
{
    KeyMarks::Entry entry = m_options.watch.marks.entryOf(database, key);
    const bool wasMarkedAsLock = entry.isMarkedAsLock();
    entry.mark = said;
    entry.isDiscovered = false;
    mark(database, key, entry);

    if (entry.isMarkedAsLock() != wasMarkedAsLock)
        updateFamiliesOfOperations();
}

void EngineWorker::updateFamiliesOfOperations()
{
    if (!m_operations)
        return;

    const FamilyRegistry& families = m_options.watch.registry ? *m_options.watch.registry : FamilyRegistry::instance();
    m_markedFamilies.push_back(families.withMarks(m_options.watch.marks));
    m_operations->useFamilies(*m_markedFamilies.back());
}

void EngineWorker::useMarks(const KeyMarks& marks)
{
    for (const QList<KeyMarks::Place> places = marks.places() + m_options.watch.marks.places();
         const auto& [database, key] : places) {
        const std::optional<KeyMark> said = marks.entryOf(database, key).mark;
        const KeyMarks::Entry used = m_options.watch.marks.entryOf(database, key);
        if (said != used.mark || used.isDiscovered)
            say(database, key, said);
    }
}

void EngineWorker::startWatch()
{
    m_watch = std::make_unique<WatchEngine>(*m_topology, m_gate, watchOptions());
    m_forced = std::make_unique<ForcedEndings>(m_options.auditFile);
    if (const std::shared_ptr<HoldHistory>& holds = m_options.watch.holds)
        m_learner = std::make_unique<HoldLearner>(holds, m_options.auditFile, [this] { return m_watch->status(); });
    if (m_options.watch.receivesAnnouncements) {
        m_announcements = std::make_unique<AnnouncementListener>(*m_topology, m_gate,
            m_options.watch.hasExplicitMatch() ? m_options.watch.matches : QByteArrayList(), m_options.timeout);
        connect(m_announcements.get(), &AnnouncementListener::newsAvailable, this, &EngineWorker::scheduleDelta);
    }
    connect(m_forced.get(), &ForcedEndings::ready, this, &EngineWorker::publishTaken);
    connect(m_watch.get(), &WatchEngine::deltaAvailable, this, &EngineWorker::scheduleDelta);
    connect(m_watch.get(), &WatchEngine::statusChanged, this, &EngineWorker::onWatchStatus);
    connect(m_watch.get(), &WatchEngine::passCompleted, this, &EngineWorker::settleSnapshots);
    connect(m_watch.get(), &WatchEngine::passCompleted, this, &EngineWorker::scheduleTrim);
    connect(m_watch.get(), &WatchEngine::failed, this, [this](const Error& error) {
        m_watchFailure = error;
        failSnapshots(error);
        Q_EMIT failed(error);
    });
    // One look at a demo whose clients have not come yet would show an empty server.
    if (m_demo && !m_options.watch.follow)
        connect(m_demo.get(), &DemoWorkload::inFullSwing, m_watch.get(), &WatchEngine::start);
    else if (m_options.trackedBeforeScan)
        m_operations->trackWrites(m_options.trackedBeforeScan, [watch = QPointer(m_watch.get())] {
            if (watch)
                watch->start();
        });
    else
        m_watch->start();
}

void EngineWorker::startMemory()
{
    m_memory = std::make_unique<LockMemory>(m_watch.get(), m_options);
    connect(&m_memory->evidence(), &EvidenceKeeper::newsAvailable, this, &EngineWorker::scheduleDelta);
    // A key that clients use as a lock is listed as one until the watch ends, unless the operator has marked it.
    connect(
        &m_memory->evidence(), &EvidenceKeeper::lockDiscovered, this, [this](qint32 database, const QByteArray& key) {
            if (const KeyMarks::Entry known = m_options.watch.marks.entryOf(database, key); !known.mark)
                mark(database, key,
                    { .mark = KeyMark::Lock,
                        .takenWith = known.takenWith,
                        .isDiscovered = true,
                        .takenUntilMs = known.takenUntilMs });
        });
    connect(&m_memory->evidence(), &EvidenceKeeper::lockUseSeen, this, [this](const QByteArray& key) {
        if (m_watch && m_options.watch.holds && m_options.watch.holds->lockKeys().add(key))
            m_watch->useMarks(m_options.watch.marks, key);
    });
    connect(m_operations.get(), &OperationService::lockReleased, this,
        [this](const QByteArray& key, const LockLocation& place) {
            const LockPlace lock { place.database < 0 ? m_specs.first().database : place.database, key };
            m_memory->evidence().forget(lock);
            m_memory->observedHolders().noteRelease(lock);
        });
    m_operations->setLaterHolderSource(std::bind_front(&ObservedHolders::find, &m_memory->observedHolders()));
    m_operations->setEvidenceSource([this](ReleaseImpact& impact) { m_memory->apply(impact); });
    m_memory->setLoadCheck(std::bind_front(&OperationService::checkLoadedData, m_operations.get()));
    if (m_watch)
        return listBlockingKeys();

    // Without a watch, nothing else keeps the ages that these reads erase.
    m_options.watch.onLockRead = [this](const LockRecord& lock, const ServerIdentity& server) {
        if (m_memory->noteRead(lock))
            m_memory->noteServer(server);
    };
    m_operations->setInspectionListener([this, isIdentified = false](const LockInspection& seen) mutable {
        if (!seen.exists || !seen.held)
            return;
        const LockRecord read = recordOf(seen);
        const SharedLock known = m_memory->evidence().annotated(read, {});
        if (!m_memory->noteRead(withTracedAge(read, evidenceIn(*known))) || std::exchange(isIdentified, true))
            return;
        m_operations->identifyMaster(
            seen.key, { seen.database, {} }, [this](const ServerIdentity& server) { m_memory->noteServer(server); });
    });
    keepAgesOfWrittenLocks();
}

/// Only `list` and `diagnose` do this, because earlier evidence must not add a key to the selection of a release.
void EngineWorker::listBlockingKeys()
{
    if (!m_options.presumesAges && !m_options.watch.probesEagerly)
        return;

    for (const auto keys = m_memory->evidence().blockingKeys(); const auto& [place, tokenId] : keys) {
        KeyMarks::Entry entry = m_options.watch.marks.entryOf(place.first, place.second);
        entry.blockingTokenId = tokenId;
        mark(place.first, place.second, entry);
    }
}

void EngineWorker::keepAgesOfWrittenLocks()
{
    const auto ages = std::make_shared<WrittenAges>(*m_memory, EvidenceFiles::of(m_options.specs).ages);
    const auto placeOf = [database = m_specs.first().database](const QByteArray& key, const LockLocation& place) {
        return LockPlace(place.database < 0 ? database : place.database, key);
    };

    OperationService::WriteObserver observer;
    observer.needsRead = [ages, placeOf](const QByteArray& key, const LockLocation& place, bool changesTtl) {
        return ages->needsRead(placeOf(key, place), changesTtl);
    };
    observer.noteRead
        = [ages](const LockInspection& seen, const ServerIdentity& server) { ages->noteRead(recordOf(seen), server); };
    m_operations->setWriteObserver(std::move(observer));
    connect(m_operations.get(), &OperationService::lockExtended, this, [ages, placeOf](const ExtendRequest& request) {
        ages->noteExtension(placeOf(request.key, request.place), request.token, request.ttl);
    });
}

bool EngineWorker::hasDelta() const
{
    if (m_deltasPut < m_awaitedDelta)
        return true;
    if (!m_backlog.isEmpty() || (m_announcements && m_announcements->inbox().hasNews()))
        return true;
    return m_watch && (m_watch->hasDelta() || (m_memory && m_memory->evidence().hasNews()));
}

void EngineWorker::scheduleTrim()
{
    const WatchStatus& status = m_watch->status();
    const quint64 events = status.eventsTotal - std::min(m_eventsAtLastScan, status.eventsTotal);
    m_eventsAtLastScan = status.eventsTotal;
    m_workSinceTrim += status.completeness.keysScanned + events;
    if (m_workSinceTrim < leastWorkBeforeTrim)
        return;
    m_workSinceTrim = 0;
    m_trimRest.start(restBeforeTrim);
}

void EngineWorker::scheduleDelta()
{
    if (!m_deltaPace.isActive())
        m_deltaPace.start(0);
}

void EngineWorker::onDeltaTaken()
{
    finishCatchUps();
    if (hasDelta())
        scheduleDelta();
}

void EngineWorker::setVisibleLocks(const std::vector<LockId>& ids)
{
    m_backlog.setVisibleLocks(ids);
    if (m_watch)
        m_watch->setVisibleLocks(ids);
}

void EngineWorker::publishDelta()
{
    if (!hasDelta() || !m_mailbox.isEmpty() || m_taken)
        return;

    // Each step of an operation would otherwise wait for one delta.
    if (const auto& operations = m_options.watch.standsBackFor; operations && operations->comesFirst())
        return m_deltaPace.start(deltaRetryDelay);

    if (const std::shared_ptr<const ProblemReport> problems = m_problems ? m_problems->report() : nullptr)
        m_memory->evidence().dropFixedMistakes(*problems);
    m_taken = m_watch->takeDelta();
    m_memory->evidence().apply(*m_taken);
    if (m_forced->prepare(*m_taken))
        publishTaken();
}

void EngineWorker::publishTaken()
{
    if (!m_taken)
        return;
    LockDelta delta = *std::exchange(m_taken, std::nullopt);
    if (m_forced)
        m_forced->mark(delta);
    if (m_memory)
        m_memory->observedHolders().take(delta);
    if (m_announcements)
        m_announcements->inbox().apply(delta, SystemClock::instance().wallNow().toMSecsSinceEpoch());
    if (m_recorder && m_watch)
        m_recorder->take(delta);
    m_undone.apply(delta, SystemClock::instance());
    if (m_problems && m_watch)
        m_problems->take(delta);
    if (m_allTaken) {
        LockDelta all = m_mailbox.take().value_or(LockDelta());
        all.reset = true;
        all.removed.clear();
        all.changed = *std::exchange(m_allTaken, std::nullopt);
        all.events.insert(all.events.end(), delta.events.begin(), delta.events.end());
        all.eventsDropped += delta.eventsDropped;
        all.announcements.append(delta.announcements);
        all.status = delta.status;
        delta = std::move(all);
    }
    if (m_options.watch.batchesChanges)
        m_backlog.pace(delta, steadyNow());
    const Milliseconds interval = m_options.watch.batchesChanges
        ? watchedDeltaInterval(delta.status, delta.changed.size())
        : shortestDeltaInterval;
    m_mailbox.put(std::move(delta));
    ++m_deltasPut;
    if (m_deltasPut == m_awaitedDelta && !m_backlog.isEmpty())
        ++m_awaitedDelta;
    Q_EMIT deltaPut();
    // Whatever happens meanwhile is merged and comes with the next frame.
    m_deltaPace.start(interval);
    if (std::exchange(m_isAllOwed, false))
        tellAll();
}

void EngineWorker::tellAll()
{
    if (m_taken) {
        m_isAllOwed = true;
        return;
    }
    m_taken = m_watch ? m_watch->takeDelta() : LockDelta();
    if (m_watch)
        m_memory->evidence().apply(*m_taken);
    m_allTaken = m_watch ? m_memory->snapshot().locks : std::vector<SharedLock>();
    if (!m_forced || m_forced->prepare(*m_taken))
        publishTaken();
}

void EngineWorker::recordTo(std::shared_ptr<LockRecorder> recorder)
{
    publishTaken();
    m_recorder = std::move(recorder);
    if (m_memory)
        m_memory->setRecorder(m_recorder);
    if (m_recorder && m_watch)
        m_recorder->take(wholeDelta());
}

void EngineWorker::logTo(std::shared_ptr<ProblemKeeper> problems)
{
    m_problems = std::move(problems);
    if (m_watch)
        m_problems->take(wholeDelta());
}

LockDelta EngineWorker::wholeDelta() const
{
    LockDelta all;
    all.reset = true;
    all.changed = m_memory->snapshot().locks;
    all.status = m_watch->status();
    return all;
}

void EngineWorker::onWatchStatus()
{
    const WatchStatus& status = m_watch->status();
    m_operations->setDatabases(status.databases);
    if (status.link == LinkState::Ready) {
        // Whoever looks on may want to act after an hour, and at once. Not before the watch has shown that we are let
        // in.
        if (m_options.hasWindow)
            m_operations->keepReady(status.databases);
        if (m_announcements && maySubscribeAgain(status))
            m_announcements->start();
        m_linkPatience.stop();
    } else if (const auto obstacle = snapshotObstacle()) {
        failSnapshots(*obstacle);
    } else if (status.link == LinkState::Lost && !m_linkPatience.isActive()) {
        m_linkPatience.start(m_options.timeout);
    }
    if (m_watch->hasDelta())
        scheduleDelta();
}

std::optional<Error> EngineWorker::snapshotObstacle() const
{
    if (m_startError)
        return m_startError;
    if (!m_watch)
        return makeError(ErrorKind::Usage, QStringLiteral("nothing is watched"));
    if (m_watchFailure)
        return m_watchFailure;
    // Somebody who was never there is no short interruption: waiting would only delay the message.
    const WatchStatus& status = m_watch->status();
    return !status.wasReady && status.link == LinkState::Lost ? status.error : std::nullopt;
}

void EngineWorker::completeSnapshot(Completion<LockSnapshot> completion)
{
    if (const auto obstacle = snapshotObstacle())
        return completion.finish(fail(*obstacle));
    m_snapshots.push_back(std::move(completion));
    settleSnapshots();
    // Without a link the next pass may never come.
    if (!m_snapshots.empty() && m_watch->status().link == LinkState::Lost && !m_linkPatience.isActive())
        m_linkPatience.start(m_options.timeout);
}

void EngineWorker::settleSnapshots()
{
    if (!m_watch || !m_watch->isSettled() || m_snapshots.empty())
        return;
    m_memory->whenLoaded([this] {
        for (Completion<LockSnapshot>& completion : std::exchange(m_snapshots, {}))
            completion.finish(m_memory->snapshot());
    });
}

void EngineWorker::catchUp(Completion<WatchStatus> completion)
{
    if (const auto obstacle = snapshotObstacle())
        return completion.finish(fail(*obstacle));

    m_watch->catchUp([this, completion = std::move(completion)]() mutable {
        m_catchUps.emplace_back(
            [status = m_watch->status(), waiting = std::move(completion)]() mutable { waiting.finish(status); });

        // A delta that waits for the audit log lacks the latest changes.
        m_awaitedDelta = m_deltasPut + (m_taken ? 2 : 1);
        scheduleDelta();
    });
}

void EngineWorker::finishCatchUps()
{
    const quint64 deltasTaken = m_deltasPut - (m_mailbox.isEmpty() ? 0 : 1);
    if (deltasTaken < m_awaitedDelta)
        return;

    for (UniqueFunction<void()>& finish : std::exchange(m_catchUps, {}))
        m_memory->whenLoaded(std::move(finish));
}

void EngineWorker::failSnapshots(const Error& error)
{
    for (Completion<LockSnapshot>& completion : std::exchange(m_snapshots, {}))
        completion.finish(fail(error));
}

WatchOptions EngineWorker::watchOptions() const
{
    WatchOptions options = m_options.watch;
    options.commandTimeout = m_options.timeout;
    return options;
}

void EngineWorker::discover(const DiscoveryOptions& options, Completion<DiscoveryReport> completion)
{
    if (!m_topology)
        return completion.finish(fail(m_startError.value_or(makeError(ErrorKind::Cancelled))));
    if (!m_topology->map().isKnown()) {
        if (const std::optional<Error>& error = m_topology->error())
            return completion.finish(fail(*error));
        m_untilKnown.discovery = [this, options, completion = std::move(completion)]() mutable {
            discover(options, std::move(completion));
        };
        return;
    }
    m_discovery = std::make_unique<DiscoveryRound>(m_topology->map(), m_gate, options, watchOptions());
    m_discovery->start([this, completion = std::move(completion)](Result<DiscoveryReport> report) mutable {
        completion.finish(std::move(report));
        m_discovery.release()->deleteLater();
    });
}

void EngineWorker::findKeys(const LockQuery& query, Milliseconds limit, Completion<FoundKeys> completion)
{
    if (!m_topology)
        return completion.finish(fail(m_startError.value_or(makeError(ErrorKind::Cancelled))));
    if (!m_topology->map().isKnown()) {
        if (const std::optional<Error>& error = m_topology->error())
            return completion.finish(fail(*error));
        m_untilKnown.search = [this, query, limit, completion = std::move(completion)]() mutable {
            findKeys(query, limit, std::move(completion));
        };
        return;
    }
    m_keyFinder = std::make_unique<KeyFinder>(m_topology->map(), m_gate, watchOptions(), query);
    m_keyFinder->start(
        limit,
        [this](const QByteArray& key) {
            // The watch may come to the key much later, or skip it when it samples.
            const QByteArrayList& matches = m_options.watch.matches;
            if (m_watch && (matches.isEmpty() || globsMatch(matches, key)))
                m_watch->verifyKeys({ key });
        },
        [this, completion = std::move(completion)](FoundKeys found) mutable {
            completion.finish(std::move(found));
            m_keyFinder.release()->deleteLater();
        });
}

void EngineWorker::examine(
    const DoctorOptions& options, std::function<void(int, int)> progress, Completion<DoctorReport> completion)
{
    if (!m_topology)
        return completion.finish(fail(m_startError.value_or(makeError(ErrorKind::Cancelled))));
    if (!m_topology->map().isKnown()) {
        if (const std::optional<Error>& error = m_topology->error())
            return completion.finish(fail(*error));
        (options.capabilitiesOnly ? m_untilKnown.probe : m_untilKnown.examination)
            = [this, options, progress = std::move(progress), completion = std::move(completion)]() mutable {
                  examine(options, std::move(progress), std::move(completion));
              };
        return;
    }
    std::unique_ptr<DoctorRound>& round = options.capabilitiesOnly ? m_probe : m_examination;
    round = std::make_unique<DoctorRound>(m_topology->map(), m_gate, options, watchOptions());
    if (m_specs.value(0).topology == Topology::Sentinel)
        round->setSentinels(m_specs.first());
    if (!options.capabilitiesOnly)
        connect(round.get(), &DoctorRound::progressed, this, std::move(progress));
    round->start([&round, completion = std::move(completion)](Result<DoctorReport> report) mutable {
        completion.finish(std::move(report));
        round.release()->deleteLater();
    });
}

void EngineWorker::cancelExamination()
{
    m_untilKnown.examination = {};
    m_examination.reset();
}

void EngineWorker::useFamilies(const FamilyRegistry& registry)
{
    m_options.watch.registry = &registry;
    if (m_watch)
        m_watch->useFamilies(registry);
    updateFamiliesOfOperations();
}

void EngineWorker::onTopologyKnown()
{
    for (UniqueFunction<void()>* task :
        { &m_untilKnown.discovery, &m_untilKnown.examination, &m_untilKnown.probe, &m_untilKnown.search }) {
        if (UniqueFunction<void()> waiting = std::move(*task))
            waiting();
    }
}

void EngineWorker::cancelDiscovery()
{
    m_untilKnown.discovery = {};
    m_discovery.reset();
}

Result<OperationService*> EngineWorker::operations() const
{
    if (m_operations)
        return m_operations.get();
    return fail(m_startError.value_or(makeError(ErrorKind::Cancelled)));
}

Result<TraceService*> EngineWorker::traces() const
{
    if (m_traces)
        return m_traces.get();
    return fail(m_startError.value_or(makeError(ErrorKind::Cancelled)));
}

void EngineWorker::shutDown()
{
    m_traces.reset();
    publishTaken();
    failSnapshots(makeError(ErrorKind::Cancelled));
    m_untilKnown = {};
    m_discovery.reset();
    m_keyFinder.reset();
    m_examination.reset();
    m_probe.reset();
    m_flags.reset();
    m_demo.reset();
    m_announcements.reset();
    if (m_memory)
        m_memory->finish();
    if (m_watch)
        m_watch->stop();
    if (!m_operations) {
        Q_EMIT drained();
        return;
    }
    connect(m_operations.get(), &OperationService::idle, this, &EngineWorker::drained);
    m_operations->shutDown();
    if (m_operations->isIdle())
        Q_EMIT drained();
    else
        m_drainLimit.start(drainLimit);
}

} // namespace lockscope
