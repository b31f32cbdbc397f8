// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/watchengine.h"

#include "watch/load/ratemeter.h"
#include "watch/quorumtable.h"
#include "watch/slotcheck.h"
#include "watch/watcheddatabases.h"
#include "watch/watchsync.h"

// The flow of an event:
// - `del`, `expired` and `evicted` events are applied directly; any other event triggers a read.
// - The read queue removes duplicates. It serves keys that are due first, then changed or visible keys, and then the
//   rest.
// - Deadlines use the local monotonic clock, and a key is read when its deadline passes (LockDeadlines).
// - Changes to one lock are merged until the consumer pulls them (docs/adr/0005).
// - So that an operation need not wait for all pending reads, the engine pauses them (AwaitedWork), for at most 40 ms
//   at a time and half of the time in total.
// - LockMemory attaches evidence from traces and earlier processes to each delta before any consumer sees it. It reads
//   the recordings in the background, and gives their holds to the watch, which restores the ages.
//
// ServerTopology finds the masters. WatchedDatabases keeps a watcher and a tracker for each database on each master.
// All databases and cluster nodes share one table, so a key keeps its row when it migrates. Each Redlock master has its
// own table, and QuorumTable merges these tables into one row per lock.

namespace lockscope {

namespace {

constexpr auto statusInterval = 250ms;
/// While no event arrives and no scan runs. Timer wakeups are most of an idle watch's CPU time.
constexpr auto idleStatusInterval = 1s;
constexpr auto trafficStatusInterval = 1500ms;
/// Health checks make an idle watch's own traffic fluctuate, which is not worth waking every consumer for.
constexpr auto idleTrafficStatusInterval = 5s;
constexpr double mostIdleCommandsPerSecond = 50;
/// How long a lock may be on its way to a quorum, or from one, before it is shown as one that has none.
constexpr auto settleTime = 200ms;

} // namespace

class WatchEngine::Private {
public:
    Private(WatchEngine* owner, ServerTopology& serverTopology, std::unique_ptr<ServerTopology> own,
        const std::shared_ptr<const CommandGate>& commandGate, const WatchOptions& watchOptions,
        const Clock& engineClock)
        : q(owner)
        , clock(engineClock)
        , gate(commandGate)
        , options(watchOptions)
        , ownTopology(std::move(own))
        , topology(serverTopology)
        , places(topology, gate, options, clock)
    {
        statusTimer.setInterval(statusInterval);
        announceTimer.setSingleShot(true);
        announceTimer.setInterval(0);
        settleTimer.setSingleShot(true);
        for (size_t i = 0; i < places.nodes().size(); ++i)
            joinGroup(int(i));
    }

    void connectParts();
    void joinGroup(int node);
    void updateGroups();
    [[nodiscard]] const WatchedLocks& books() const { return quorum ? quorum->books() : places.books(); }
    void noteChange();
    void announce();
    void noteStatusChange();
    void refreshStatus();
    void tick();
    void paceStatus(bool isBusy);
    void handlePass();
    void handleFailure();
    void concludeListing();
    [[nodiscard]] bool lookAtMinorities();
    [[nodiscard]] bool isIdle() const;

    WatchEngine* q;
    const Clock& clock;
    std::shared_ptr<const CommandGate> gate;
    WatchOptions options;
    std::unique_ptr<ServerTopology> ownTopology; ///< where nobody else needs it
    ServerTopology& topology;
    WatchedDatabases places;
    std::unique_ptr<QuorumTable> quorum; ///< of independent masters
    std::unique_ptr<SlotCheck> slotCheck; ///< of a single listing
    WatchStatus status;
    QTimer statusTimer;
    QTimer announceTimer; ///< signals leave at the end of the turn, never from within the work
    QTimer settleTimer; ///< a minority has lasted
    RateMeter eventMeter;
    RateMeter commandMeter;
    RateMeter byteMeter;
    SteadyTime statusSignalledAt {};
    SteadyTime trafficSentAt {}; ///< when the command and byte rates last went into a delta
    double sentCommandRate = 0; ///< commands per second at that time
    bool statusDirty = false; ///< the consumer has not got the newest
    bool statusPending = false; ///< statusChanged() is owed
    bool trafficPending = false; ///< the command or byte rate has changed since `trafficSentAt`
    bool announced = false;
    bool minoritiesRead = false; ///< a single listing: once more, after all masters were read
    bool isConcluded = false;
};

void WatchEngine::Private::connectParts()
{
    QObject::connect(&places, &WatchedDatabases::changed, q, [this] { noteChange(); });
    QObject::connect(&places, &WatchedDatabases::nodeAdded, q, [this](int node) { joinGroup(node); });
    QObject::connect(&places, &WatchedDatabases::statusChanged, q, [this] { noteStatusChange(); });
    QObject::connect(&places, &WatchedDatabases::passCompleted, q, [this] { handlePass(); });
    QObject::connect(&places, &WatchedDatabases::placeFailed, q, [this] { handleFailure(); });
    QObject::connect(&topology, &ServerTopology::failed, q, [this](const Error& error) {
        if (topology.map().isKnown())
            return;
        refreshStatus();
        Q_EMIT q->failed(error);
    });
    QObject::connect(&statusTimer, &QTimer::timeout, q, [this] { tick(); });
    QObject::connect(&announceTimer, &QTimer::timeout, q, [this] { announce(); });
    QObject::connect(&settleTimer, &QTimer::timeout, q, [this] { announce(); });

    if (!options.follow) {
        slotCheck = std::make_unique<SlotCheck>(topology, places);
        QObject::connect(slotCheck.get(), &SlotCheck::progressed, q, [this] { noteChange(); });
    }
}

void WatchEngine::Private::joinGroup(int node)
{
    if (!places.isQuorumGroup())
        return;
    if (!quorum)
        quorum = std::make_unique<QuorumTable>(
            clock, places.books().events, options.follow ? Milliseconds(settleTime) : 0ms, options.keepEvents);
    quorum->setQuorum(int(places.quorum()));
    quorum->addMaster(places.nodes()[size_t(node)]->books.store);
}

void WatchEngine::Private::updateGroups()
{
    if (!quorum)
        return;
    for (size_t i = 0; i < places.nodes().size(); ++i) {
        const auto& own = places.nodes()[i]->places;
        quorum->setHeard(i, std::all_of(own.begin(), own.end(), [](const auto& place) { return place->isWhole(); }));
    }
    quorum->update();
    if (const std::optional<SteadyTime> next = quorum->nextSettling())
        settleTimer.start(std::max<Milliseconds>(std::chrono::ceil<Milliseconds>(*next - clock.now()), 1ms));
}

void WatchEngine::Private::noteChange()
{
    // A single listing watches for its own end, and a group for what its masters say, whoever is told or not.
    if ((!announced || quorum || !options.follow) && !announceTimer.isActive())
        announceTimer.start();
}

void WatchEngine::Private::noteStatusChange()
{
    statusDirty = true;
    statusPending = true;
    noteChange();
}

void WatchEngine::Private::announce()
{
    updateGroups();
    if (!announced && q->hasDelta()) {
        announced = true;
        Q_EMIT q->deltaAvailable();
    }
    if (statusPending && clock.now() - statusSignalledAt >= statusInterval)
        tick();
    else if (statusPending)
        paceStatus(true);
    if (!options.follow)
        concludeListing();
}

void WatchEngine::Private::refreshStatus()
{
    places.fillStatus(status);
    if (slotCheck && slotCheck->hasMissedSlots()) {
        status.completeness.complete = false;
        status.completeness.haveSlotsMoved = true;
    }
    if (!places.nodes().empty()) {
        const ConnectionSpec& first = places.nodes().front()->master.spec;
        status.database = first.database;
        status.followedFrom = first.followedFrom;
    }
    // What may be a lock stands in the table as well, where it is wanted.
    status.locks = quint64(books().store->size() - books().store->possibleCount());
    status.readOnly = gate->isReadOnly();
}

void WatchEngine::Private::tick()
{
    const SteadyTime now = clock.now();
    const TrafficCounters traffic = places.traffic();
    const bool passWasRunning = status.completeness.passRunning;
    refreshStatus();
    const double rates[] = { status.eventsPerSecond, status.commandsPerSecond, status.bytesPerSecond };
    status.eventsPerSecond = eventMeter.update(now, status.eventsTotal);
    status.commandsPerSecond = commandMeter.update(now, traffic.commands);
    status.bytesPerSecond = byteMeter.update(now, traffic.bytesSent + traffic.bytesReceived);
    trafficPending = trafficPending || rates[1] != status.commandsPerSecond || rates[2] != status.bytesPerSecond;
    const bool isTrafficIdle = std::max(status.commandsPerSecond, sentCommandRate) <= mostIdleCommandsPerSecond;
    const Milliseconds trafficInterval = isTrafficIdle ? idleTrafficStatusInterval : trafficStatusInterval;
    const bool moved = rates[0] != status.eventsPerSecond || (trafficPending && now - trafficSentAt >= trafficInterval);
    paceStatus(status.eventsPerSecond > 0 || status.completeness.passRunning);
    const bool hasChanged = moved || status.completeness.passRunning || passWasRunning;
    if (!hasChanged && !statusPending)
        return;
    statusPending = false;
    statusSignalledAt = now;
    // A change that is only waiting for its signal has caused a delta already.
    if (hasChanged || statusDirty) {
        statusDirty = true;
        trafficPending = false;
        trafficSentAt = now;
        sentCommandRate = status.commandsPerSecond;
        noteChange();
    }
    Q_EMIT q->statusChanged();
}

void WatchEngine::Private::paceStatus(bool isBusy)
{
    const Milliseconds interval = isBusy ? statusInterval : idleStatusInterval;
    if (interval != statusTimer.intervalAsDuration())
        statusTimer.setInterval(interval);
}

void WatchEngine::Private::handlePass()
{
    updateGroups();
    refreshStatus();
    if (!options.follow)
        noteChange();
    else if (q->isSettled())
        Q_EMIT q->passCompleted();
}

/// A permanent refusal ends the watch where there is nothing left to watch.
void WatchEngine::Private::handleFailure()
{
    refreshStatus();
    size_t nodesLeft = 0;
    std::optional<Error> first;
    for (const auto& node : places.nodes()) {
        bool isLeft = !node->places.empty();
        for (const auto& place : node->places) {
            isLeft = isLeft && !place->failure;
            first = first ? first : place->failure;
        }
        nodesLeft += isLeft ? 1 : 0;
    }
    if (nodesLeft == 0 && first && !std::exchange(isConcluded, true))
        Q_EMIT q->failed(*first);
    else
        noteStatusChange();
}

/// A single listing is done when every node has been read or cannot be.
void WatchEngine::Private::concludeListing()
{
    if (isConcluded || !places.isSettled() || !isIdle() || lookAtMinorities() || !slotCheck->conclude())
        return;
    isConcluded = true;
    Q_EMIT q->passCompleted();
}

bool WatchEngine::Private::isIdle() const
{
    bool result = true;
    places.forEach([&result](const WatchedDatabase& place) {
        result = result
            && (place.told || !place.watcher->gap().isWhole() || place.watcher->verifier().queue().backlog() == 0);
    });
    return result;
}

/// The masters were read one after the other: what seems to have no quorum may only have changed in between.
bool WatchEngine::Private::lookAtMinorities()
{
    if (!quorum || std::exchange(minoritiesRead, true))
        return false;
    bool asked = false;
    places.forEach([&](WatchedDatabase& place) {
        if (place.told)
            return;
        const QList<QByteArray> keys = quorum->minorities(place.database);
        asked = asked || !keys.isEmpty();
        place.watcher->verifier().verifyKeys(keys);
    });
    return asked;
}

WatchEngine::WatchEngine(ServerTopology& topology, std::shared_ptr<const CommandGate> gate, WatchOptions options,
    const Clock& clock, QObject* parent)
    : QObject(parent)
    , d(std::make_unique<Private>(this, topology, nullptr, gate, options, clock))
{
    d->connectParts();
}

namespace {

std::unique_ptr<ServerTopology> topologyOf(const ConnectionSpec& spec, std::shared_ptr<const CommandGate> gate)
{
    Result<std::unique_ptr<ServerTopology>> made = ServerTopology::make({ spec }, std::move(gate));
    Q_ASSERT(made); // one server is always a topology
    return std::move(*made);
}

} // namespace

WatchEngine::WatchEngine(const ConnectionSpec& spec, std::shared_ptr<const CommandGate> gate, WatchOptions options,
    const Clock& clock, QObject* parent)
    : QObject(parent)
{
    std::unique_ptr<ServerTopology> topology = topologyOf(spec, gate);
    ServerTopology& used = *topology;
    d = std::make_unique<Private>(this, used, std::move(topology), gate, options, clock);
    d->connectParts();
}

WatchEngine::~WatchEngine() = default;

void WatchEngine::start()
{
    if (d->ownTopology)
        d->ownTopology->start();
    d->places.start();
    d->statusTimer.start();
    d->noteStatusChange();
}

void WatchEngine::stop()
{
    d->statusTimer.stop();
    d->places.stop();
    d->updateGroups();
    d->refreshStatus();
    d->statusDirty = true;
    d->noteChange();
    Q_EMIT statusChanged();
}

bool WatchEngine::hasDelta() const
{
    const WatchedLocks& books = d->books();
    return d->statusDirty || books.store->hasChanges() || !books.events->isEmpty();
}

LockDelta WatchEngine::takeDelta()
{
    LockDelta delta;
    d->updateGroups();
    d->refreshStatus();
    const WatchedLocks& books = d->books();
    books.store->takeChanges(delta);
    books.events->takeInto(delta);
    delta.status = d->status;
    d->statusDirty = false;
    d->announced = false;
    return delta;
}

LockSnapshot WatchEngine::snapshot()
{
    d->updateGroups();
    d->refreshStatus();
    LockSnapshot result;
    result.locks = d->books().store->all();
    result.status = d->status;
    result.takenAt = d->clock.now();
    result.takenAtMs = d->clock.wallNow().toMSecsSinceEpoch();
    return result;
}

LockStore& WatchEngine::store()
{
    d->updateGroups();
    return *d->books().store;
}

SharedLock WatchEngine::find(qint32 database, const QByteArray& key)
{
    const LockStore::Slot* slot = d->books().store->find(database, key);
    if (!slot)
        return {};
    LockRecord record = slot->record();
    record.verifiedAt = slot->verifiedAt;
    return record;
}

bool WatchEngine::isSettled() const
{
    // After the last scan, a single listing may still follow a key to another node.
    return d->places.isSettled() && (d->options.follow || d->isConcluded);
}

void WatchEngine::catchUp(UniqueFunction<void()> handler)
{
    const auto isMerged = [this] {
        d->updateGroups();
        return !d->quorum || !d->quorum->nextSettling();
    };
    new WatchSync(d->places, isMerged, std::move(handler), this);
}

const WatchStatus& WatchEngine::status()
{
    d->refreshStatus();
    return d->status;
}

quint64 WatchEngine::commandsSentTo(const Endpoint& master) const { return trafficTo(master).commands; }

TrafficCounters WatchEngine::trafficTo(const Endpoint& master) const
{
    TrafficCounters traffic;
    d->places.forEach([&](const WatchedDatabase& place) {
        if (place.watcher && d->places.nodes()[place.node]->master.spec.endpoint() == master)
            traffic += place.watcher->traffic();
    });
    return traffic;
}

void WatchEngine::setVisibleLocks(const std::vector<LockId>& ids)
{
    d->places.forEach([&](WatchedDatabase& place) {
        if (place.watcher)
            place.watcher->verifier().setVisibleLocks(d->quorum ? d->quorum->onMaster(place.node, ids) : ids);
    });
}

void WatchEngine::lookFor(const QByteArray& glob) { d->places.lookFor(glob); }

void WatchEngine::verifyKeys(const QList<QByteArray>& keys)
{
    for (const QByteArray& key : keys) {
        for (WatchedDatabase* place : d->places.placesOf(key))
            place->watcher->verifier().verifyKeys({ key });
    }
}

void WatchEngine::verifyCreated(const QByteArray& key)
{
    for (WatchedDatabase* place : d->places.placesOf(key))
        place->watcher->verifier().verifyCreated(key);
}

void WatchEngine::useFamilies(const FamilyRegistry& registry) { d->places.useFamilies(registry); }

void WatchEngine::useMarks(const KeyMarks& marks, const QByteArray& key)
{
    d->places.useMarks(marks, key);
    verifyKeys({ key });
}

void WatchEngine::reviewHolds() { d->places.reviewHolds(); }

void WatchEngine::sampleAllPossible(bool all)
{
    d->options.samplesAllPossible = all;
    d->places.sampleAllPossible(all);
}

void WatchEngine::setVerifyRate(int keysPerSecond) { d->places.setVerifyRate(keysPerSecond); }

void WatchEngine::answerNotificationQuestion(bool enable)
{
    d->places.forEach([enable](WatchedDatabase& place) {
        if (place.watcher)
            place.watcher->answerNotificationQuestion(enable);
    });
}

void WatchEngine::refresh(bool deep)
{
    d->topology.refresh();
    d->places.forEach([deep](WatchedDatabase& place) {
        if (place.watcher)
            place.watcher->refresh(deep);
    });
}

} // namespace lockscope

#include "moc_watchengine.cpp"
