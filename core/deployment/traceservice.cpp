// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/traceservice.h"

#include "deployment/evidencekeeper.h"
#include "deployment/tracerun.h"
#include "families/nonlockfilter.h"
#include "redis/topology/servertopology.h"
#include "watch/discovery/keytemplate.h"

#include <QCoreApplication>

#include <algorithm>
#include <mutex>

namespace lockscope {

namespace {

struct TraceServiceText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Trace)
};

/// A trace reads 1,000 keys per second.
constexpr size_t mostTraceSeeds = 2000;

/// What the scan may have missed among the locks that no client accesses. The trace checks roles and reachability
/// itself.
Coverage seedCoverageOf(const WatchStatus& status, bool isScanContinuing)
{
    using Kind = BlindSpot::Kind;
    Coverage coverage = Coverage::complete();
    for (const QList<BlindSpot> spots = coverageOf(status).blindSpots(); const BlindSpot& spot : spots) {
        const bool isUnfinished
            = spot.kind == Kind::ScanUnfinished || spot.kind == Kind::Gap || spot.kind == Kind::UnreachableNode;
        if (isUnfinished && !isScanContinuing) {
            coverage.add({ Kind::ScanUnfinished,
                TraceServiceText::tr("the scan did not finish, so idle locks may be missing from the report") });
        } else if (!isUnfinished && spot.kind != Kind::Replica) {
            coverage.add(spot);
        }
    }
    return coverage;
}

struct OldestLocks {
    std::vector<TraceSeed> seeds;
    bool areAll = true;
};

OldestLocks oldestLocksIn(const LockSnapshot& snapshot)
{
    std::vector<const LockRecord*> locks;
    for (const SharedLock& lock : snapshot.locks) {
        // The trace takes every seed for a lock, and would then not report the use that proves it one.
        if (!isPossible(*lock))
            locks.push_back(&*lock);
    }
    const auto kept = locks.begin() + qsizetype(std::min(locks.size(), mostTraceSeeds));
    std::partial_sort(locks.begin(), kept, locks.end(),
        [](const LockRecord* a, const LockRecord* b) { return a->heldSince() < b->heldSince(); });

    OldestLocks oldest { {}, kept == locks.end() };
    const SteadyTime now = steadyNow();
    for (const LockRecord* lock : std::span(locks.begin(), kept)) {
        TraceSeed seed { lock->key, lock->database, lock->type, lock->family, traceTokenId(lock->token) };
        seed.heldMs = lock->surelyHeldFor(now).count();
        if (lock->idleSeconds() >= 0 && lock->renewals == 0)
            seed.idleMs
                = lock->idleSeconds() * 1000 + std::chrono::duration_cast<Milliseconds>(now - lock->firstSeen).count();
        oldest.seeds.push_back(seed);
    }
    return oldest;
}

} // namespace

TraceService::TraceService(ServerTopology& topology, WatchEngine* watch, EvidenceKeeper& evidence,
    std::shared_ptr<const CommandGate> gate, const DeploymentOptions& options)
    : m_topology(topology)
    , m_watch(watch)
    , m_evidence(evidence)
    , m_gate(std::move(gate))
    , m_options(options)
{
    connect(&topology, &ServerTopology::changed, this, &TraceService::startWaiting);
    connect(&topology, &ServerTopology::changed, this, [this] {
        if (m_trace)
            m_trace->noteTopology(m_topology.map());
    });
    connect(&topology, &ServerTopology::errorChanged, this, &TraceService::startWaiting);
}

TraceService::~TraceService() = default;

void TraceService::startWaiting()
{
    if (!m_topology.map().isKnown() && !m_topology.error())
        return;
    for (UniqueFunction<void()>* waiting : { &m_waitingPreflight, &m_waitingTrace }) {
        if (UniqueFunction<void()> start = std::move(*waiting))
            start();
    }
}

void TraceService::collectSeeds()
{
    if (!m_watch || (m_knownLocks && !m_options.watch.follow))
        return;
    m_knownLocks = m_watch->snapshot();
    // An unfinished one-time scan would count as the server's load, and flood the stream.
    if (!m_options.watch.follow)
        m_watch->stop();
}

/// The load is measured repeatedly while one question is on screen. By a later one, a permission may have been granted.
void TraceService::forgetOldRefusals()
{
    constexpr Milliseconds sameQuestion { 15'000 };
    if (steadyNow() - std::exchange(m_checkedAt, steadyNow()) > sameQuestion)
        m_deadlineRefusals->clear();
}

TraceSetting TraceService::setting(const TraceRequest& request) const
{
    TraceSetting setting { m_topology.map(), m_gate, m_options.timeout, m_options.auditFile,
        m_options.watch.registry ? m_options.watch.registry : &FamilyRegistry::instance() };
    setting.loadCheck.leadsOn = m_options.watch.leadsOn;
    setting.loadCheck.deadlineRefusals = m_deadlineRefusals;
    setting.hasScannedOneKey
        = m_watch && request.scope.key && m_options.watch.matches == QByteArrayList { globEscaped(*request.scope.key) };
    if (m_watch)
        setting.loadCheck.ownTraffic = [watch = m_watch](const Endpoint& master) { return watch->trafficTo(master); };
    if (!m_knownLocks)
        return setting;
    if (!request.scope.key)
        setting.coverage = seedCoverageOf(m_knownLocks->status, m_options.watch.follow);

    OldestLocks oldest = oldestLocksIn(*m_knownLocks);
    setting.seeds = std::move(oldest.seeds);
    // Beyond the limit, a new hold is not among the oldest, so another snapshot would not add it.
    if (m_options.watch.follow && oldest.areAll)
        setting.currentSeeds = [watch = m_watch] { return oldestLocksIn(watch->snapshot()).seeds; };

    // A watch that continues still knows the other locks.
    if (!oldest.areAll && !request.scope.key) {
        setting.coverage.add({ BlindSpot::Kind::NotChecked,
            TraceServiceText::tr("of the locks that no client accessed, the trace read only the oldest %1")
                .arg(mostTraceSeeds),
            !m_options.watch.follow });
    }
    if (!oldest.areAll || (!m_knownLocks->status.completeness.complete && m_options.watch.follow))
        setting.notes
            += TraceServiceText::tr("Locks that were not accessed during the trace may be missing from the report.");
    return setting;
}

void TraceService::preflight(const TraceRequest& request, Completion<TracePreflight> completion)
{
    if (!m_options.watch.follow)
        collectSeeds();
    m_waitingPreflight = [this, request, completion = std::move(completion)]() mutable {
        if (!m_topology.map().isKnown())
            return completion.finish(fail(m_topology.error().value_or(Error())));
        forgetOldRefusals();
        m_preflight = std::make_unique<TraceRun>(request, setting(request));
        m_preflight->preflight([this, completion = std::move(completion)](Result<TracePreflight> result) mutable {
            completion.finish(std::move(result));
            m_preflight.release()->deleteLater();
        });
    };
    startWaiting();
}

void TraceService::trace(
    const TraceRequest& request, std::function<void(TraceReport)> progress, Completion<TraceReport> completion)
{
    if (!request.hasConsent)
        return completion.finish(
            fail(ErrorKind::Usage, TraceServiceText::tr("a trace requires confirmation before it can start")));
    if (request.duration.count() <= 0 || request.duration > longestTraceDuration)
        return completion.finish(fail(ErrorKind::Usage, TraceServiceText::tr("a trace can last at most 5 minutes")));
    if (m_trace || m_waitingTrace)
        return completion.finish(fail(ErrorKind::Usage, TraceServiceText::tr("another trace is running")));
    m_waitingTrace = [this, request, progress = std::move(progress), completion = std::move(completion)]() mutable {
        if (!m_topology.map().isKnown())
            return completion.finish(fail(m_topology.error().value_or(Error())));
        collectSeeds();
        forgetOldRefusals();
        m_trace = std::make_unique<TraceRun>(request, setting(request));
        m_knownLocks = m_options.watch.follow ? std::nullopt : m_knownLocks;
        const auto onProgress = [this, progress, isOfAll = !request.scope.key](TraceReport report) {
            addEvidence(report);
            if (isOfAll)
                Q_EMIT allLocksTraced(report);
            progress(std::move(report));
        };
        m_trace->start(onProgress,
            [this, isOfAll = !request.scope.key, completion = std::move(completion)](
                Result<TraceReport> result) mutable {
                if (result)
                    addEvidence(*result);
                if (result && isOfAll)
                    Q_EMIT allLocksTraced(*result);
                completion.finish(std::move(result));
                m_trace.release()->deleteLater();
            });
    };
    startWaiting();
}

std::function<void(TraceReport)> latestTraceProgress(std::shared_ptr<AnswerBox> answers, Deployment& deployment)
{
    struct Latest {
        std::mutex mutex;
        std::optional<TraceReport> report;

        std::optional<TraceReport> exchange(std::optional<TraceReport> next)
        {
            const std::lock_guard guard(mutex);
            return std::exchange(report, std::move(next));
        }
    };
    return [answers = std::move(answers), &deployment, latest = std::make_shared<Latest>()](TraceReport report) {
        if (!latest->exchange(std::move(report)))
            answers->push([&deployment, latest] {
                Q_EMIT deployment.traceProgressed(latest->exchange({}).value_or(TraceReport()));
            });
    };
}

void TraceService::addEvidence(TraceReport& report)
{
    const WatchOptions& watch = m_options.watch;
    removeNonLocks(report, watch.marks, watch.registry ? *watch.registry : FamilyRegistry::instance());
    m_evidence.add(report);
    if (m_addAges)
        m_addAges(report);
}

void TraceService::stop(TraceStop reason)
{
    m_waitingTrace = {};
    if (m_trace)
        m_trace->stop(reason);
}

} // namespace lockscope
