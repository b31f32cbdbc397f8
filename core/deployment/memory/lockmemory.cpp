// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/memory/lockmemory.h"

#include "assessment/assessment.h"
#include "assessment/rules/rules.h"
#include "assessment/thresholds.h"
#include "audit/auditplace.h"
#include "base/async/workerpool.h"
#include "base/errortext.h"
#include "base/logging.h"
#include "deployment/livedeployment.h"
#include "deployment/memory/agefile.h"
#include "deployment/memory/incidentproblems.h"
#include "deployment/memory/leadfile.h"
#include "families/familyregistry.h"
#include "families/separatelocks.h"
#include "operations/inspect/inspectionrecord.h"
#include "watch/holds/holdhistory.h"

namespace lockscope {

namespace {

/// By then, the background review of a long watch has compared every hold, even among a million.
constexpr Milliseconds earlierHoldsLifetime = std::chrono::minutes(10);
/// A running recorder has then outlasted the first read of each lock, which proves that the holds are the same.
constexpr Milliseconds holdsRereadTime { 10'000 };

/// A diagnosis presumes an age through the hold's evidence, so that its advice asks for a check first.
SharedLock withPresumedAge(const SharedLock& lock, SteadyTime heldSince)
{
    HoldEvidence evidence = evidenceIn(*lock);
    const bool isAgeKnown = evidence.isStartKnown
        || (evidence.heldSince != unknownTime && evidence.heldSince <= heldSince + threshold::slack);
    if (lock->hasDeadline() || lock->ageDoubt == AgeDoubt::Rewritten || isAgeKnown
        || heldSince + threshold::slack >= lock->surelyHeldSince() || assess(*lock, steadyNow()).isWarning())
        return lock;
    if (!lock->extras->evidence) {
        evidence.observedUntil = lock->verifiedAt;
        evidence.queuedWaiters = lock->extras->waiters;
    }
    evidence.heldSince = heldSince;
    evidence.presumedFrom = evidence.isPresumed() ? evidence.presumedFrom : lock->firstSeen;
    LockRecord aged = *lock;
    aged.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(std::move(evidence)));
    // What an earlier command presumed must not make a healthy lock look less certain.
    return assess(aged, steadyNow()).isWarning() ? SharedLock(std::move(aged)) : lock;
}

} // namespace

LockMemory::LockMemory(WatchEngine* watch, const DeploymentOptions& options)
    : m_watch(watch)
    , m_holds(options.watch.holds ? options.watch.holds : std::make_shared<HoldHistory>())
    , m_files(EvidenceFiles::of(options.specs))
    , m_databases(options.watch.databases)
    , m_hasWindow(options.hasWindow)
    , m_isShort(!watch || !options.watch.follow || options.watch.probesEagerly)
    , m_presumesAges(options.presumesAges)
    , m_needsProvenAges(options.needsProvenAges)
    , m_evidence(watch, m_files.evidence)
    , m_places { .specs = options.specs, .auditFile = options.auditFile, .startedMs = options.createdMs }
{
    m_places.selection.matches = options.watch.matches;
    for (const FamilyId family : options.watch.families)
        m_places.selection.families.append(QString(FamilyRegistry::instance().name(family)).toUtf8());
    m_evidence.setMaySave(!m_hasWindow);
    if (!watch)
        return;
    // A recording that begins with the deployment is named right after this object is made.
    QTimer::singleShot(0, this, [this] { whenLoaded([] {}); });
    connect(watch, &WatchEngine::passCompleted, this, [this] {
        m_holdsNeededUntil = std::min(m_holdsNeededUntil, steadyNow() + holdsRereadTime);
        useEarlierHolds(watchedServers());
    });
    m_holdsExpiry.setSingleShot(true);
    connect(&m_holdsExpiry, &QTimer::timeout, this, [this] { m_holds->earlier().replace({}); });
}

LockMemory::~LockMemory()
{
    if (m_aged.empty() || m_files.ages.isEmpty() || m_hasWindow)
        return;
    const Status saved = saveAges(m_files.ages, m_agedServers, m_aged, EvidenceMoment::of(SystemClock::instance()));
    if (!saved)
        qCInfo(logDeployment).noquote() << errorMessage(saved.error());
}

void LockMemory::setRecorder(std::shared_ptr<const LockRecorder> recorder)
{
    m_recorder = std::move(recorder);
    m_evidence.setMaySave(!m_hasWindow || m_recorder);
    m_isStale = m_isStale || m_recorder;
    if (m_recorder)
        whenLoaded([] {});
}

void LockMemory::useRecorder(const RecorderCopy& copy)
{
    // A window updates its copy all the time, and a command only when it has fetched more.
    m_isStale = m_isStale || m_isShort || !m_places.recorder || m_places.recorder->recording != copy.recording;
    m_places.recorder = copy;
    if (!m_isShort)
        whenLoaded([] {});
}

void LockMemory::whenLoaded(UniqueFunction<void()> task)
{
    if (m_isStale)
        read({}, [] {});
    if (m_requests.empty())
        task();
    else
        m_waiting.push_back(std::move(task));
}

void LockMemory::read(const RecallQuery& query, UniqueFunction<void()> done)
{
    if (std::exchange(m_isStale, false) && m_holdsNeededUntil != SteadyTime::max())
        m_holdsNeededUntil = steadyNow() + holdsRereadTime;
    if (m_files.evidence.isEmpty())
        return done();
    m_requests.push_back({ query, std::move(done) });
    if (m_requests.size() == 1)
        readNext();
}

void LockMemory::readNext()
{
    // A window's recorder waits while another process writes the recording.
    const RecorderStatus own = m_recorder ? m_recorder->status() : RecorderStatus();
    m_places.ownRecording = own.isWriting ? own.file : QString();
    m_places.needsHolds = m_isShort || steadyNow() < m_holdsNeededUntil;
    const auto work = [](Reading& reading) { reading.contents = readMemory(reading.places, reading.query); };
    runInPool<Reading>(this, { m_places, m_requests.front().query }, work, [this](Reading reading) {
        m_contents = std::move(reading.contents);
        m_hasNewHolds = reading.places.needsHolds;
        if (m_watch && m_watch->isSettled())
            useEarlierHolds(watchedServers());
        m_requests.front().done();
        m_requests.pop_front();
        if (!m_requests.empty())
            return readNext();
        for (UniqueFunction<void()>& task : std::exchange(m_waiting, {}))
            task();
    });
}

QList<ServerIdentity> LockMemory::watchedServers() const
{
    return m_watch ? addressedServers(m_watch->status()) : QList<ServerIdentity>();
}

/// Stored holds apply only to the server on which they were seen, so they wait until that is known.
void LockMemory::useEarlierHolds(const QList<ServerIdentity>& servers)
{
    if (!std::exchange(m_hasNewHolds, false))
        return;
    std::vector<LockRecord> holds = std::exchange(m_contents.recordedHolds, {});
    if (isSameDeployment(m_contents.storedServers, servers))
        std::ranges::move(m_contents.storedHolds, std::back_inserter(holds));
    m_contents.storedHolds = {};
    m_holds->earlier().replace(std::move(holds), m_needsProvenAges);
    if (!m_isShort)
        m_holdsExpiry.start(earlierHoldsLifetime);
    // A long watch reviews its holds in the background.
    if (m_watch && m_isShort && !m_holds->earlier().isEmpty())
        m_watch->reviewHolds();
}

LockSnapshot LockMemory::snapshot()
{
    if (m_watch->isSettled())
        useEarlierHolds(watchedServers());
    LockSnapshot all = m_watch->snapshot();
    m_evidence.apply(all);
    if (!m_isShort)
        return all;
    std::vector<SharedLock> presumed = all.locks;
    for (size_t i = 0; !m_holds->earlier().isEmpty() && i < all.locks.size(); ++i) {
        LockRecord aged = *all.locks[i];
        if (!m_holds->earlier().recognize(aged, true))
            continue;
        presumed[i] = aged;
        // Without a TTL, this doubt would tell the rules that a new write was seen.
        if (aged.ageDoubt == AgeDoubt::Rewritten && !aged.hasDeadline() && all.locks[i]->ageDoubt != aged.ageDoubt)
            aged.ageDoubt = AgeDoubt::Unchecked;
        // The rules already ignore the age of a field whose hash has been written, but a lead states it.
        if (m_presumesAges || (hasSeparateLocks(aged) && all.locks[i]->ageDoubt == AgeDoubt::Rewritten))
            all.locks[i] = std::move(aged);
        else if (!m_needsProvenAges)
            all.locks[i] = withPresumedAge(all.locks[i], aged.surelyHeldSince());
    }
    m_aged = holdsWorthStoring(presumed);
    m_agedServers = watchedServers();
    return all;
}

void LockMemory::apply(ReleaseImpact& impact)
{
    LockInspection& seen = impact.seen;
    if (!seen.exists || !seen.held)
        return;
    SharedLock lock = m_watch ? m_watch->find(seen.database, seen.key) : SharedLock();
    if (!m_watch)
        useEarlierHolds({ impact.server });
    if (!lock || lock->token != seen.token || lock->state == LockState::Stale) {
        LockRecord read = recordOf(seen);
        std::ignore = m_holds->earlier().recognize(read, false);
        lock = std::move(read);
    }
    impact.known = m_evidence.annotated(lock, impact.server);
    LockRecord shown = *lock;
    std::ignore = m_holds->earlier().recognize(shown, true);
    const qint64 heldMs = std::chrono::duration_cast<Milliseconds>(seen.at - shown.surelyHeldSince()).count();
    if ((seen.heldMs < 0 || seen.heldBound == HeldBound::AtLeast) && heldMs > std::max<qint64>(seen.heldMs, 0)) {
        seen.heldMs = heldMs;
        seen.heldBound = HeldBound::AtLeast;
    }
    if (!m_watch) {
        std::ranges::move(holdsWorthStoring({ shown }), std::back_inserter(m_aged));
        m_agedServers = { impact.server };
    }
}

bool LockMemory::isWatchedDatabase(qint32 database) const
{
    return m_databases.all
        || (m_databases.numbers.isEmpty() ? database == m_places.specs.first().database
                                          : m_databases.numbers.contains(database));
}

void LockMemory::addProblems(Recall& recall, const RecallQuery& query)
{
    const auto find = [this](const LockPlace& place) {
        const SharedLock lock = m_watch ? m_watch->find(place.first, place.second) : SharedLock();
        return lock ? m_evidence.annotated(lock, {}) : lock;
    };
    const bool isComplete = m_watch && m_watch->status().completeness.complete && !m_watch->status().gapOpen;
    PresentLocks present { find, isComplete, watchedServers() };
    for (const SourceIncident& one : std::as_const(m_contents.incidents)) {
        if (!isWatchedDatabase(one.incident.database)
            || (!one.isOfLiveSource && !isSameDeployment(one.incident.servers, present.servers)))
            continue;
        present.now = EvidenceMoment::of(SystemClock::instance());
        present.now.wallMs += one.clockOffset.count();
        Problem problem = problemOfIncident(one.incident, present);
        if (!problem.hasEnded() || query.extent == RecallQuery::Extent::Everything)
            recall.problems.push_back(std::move(problem));
    }
    rankRememberedProblems(recall.problems);
    std::ranges::copy_if(
        std::as_const(m_contents.takeOvers), std::back_inserter(recall.takeOvers), [&find](const AuditEntry& entry) {
            const SharedLock lock = find({ entry.database, entry.key });
            return lock && rules::isTakenOver(*lock);
        });
}

std::shared_ptr<const Recall> LockMemory::recalled(const RecallQuery& query)
{
    auto memory = std::make_shared<Recollection>(m_contents.memory);
    memory->groups.removeIf([this](const RememberedGroup& group) { return !isWatchedDatabase(group.database); });
    const bool areLeadsOfThisServer = isSameDeployment(m_contents.leadServers, watchedServers());
    memory->leads.removeIf(
        [&](const RememberedLead& lead) { return !areLeadsOfThisServer || !isWatchedDatabase(lead.database); });
    if (const std::optional<Error> error = m_evidence.readError())
        memory->gaps.append(unreadableMemorySpot(*error));
    Recall recall { .memory = std::move(memory), .recording = m_contents.recording };
    if (query.extent != RecallQuery::Extent::Holds)
        addProblems(recall, query);
    std::ranges::copy_if(
        std::as_const(m_contents.alerts), std::back_inserter(recall.alerts), [this](const Notice& notice) {
            return std::ranges::any_of(
                notice.locks, [this](const NoticedLock& lock) { return isWatchedDatabase(lock.database); });
        });
    return std::make_shared<const Recall>(std::move(recall));
}

void LockMemory::recall(const RecallQuery& query, Completion<std::shared_ptr<const Recall>> completion)
{
    auto finish = [this, query, completion = std::move(completion)]() mutable { completion.finish(recalled(query)); };
    if (query.extent == RecallQuery::Extent::Holds)
        whenLoaded(std::move(finish));
    else
        read(query, std::move(finish));
}

void LockMemory::memorize(const ProblemReport& report)
{
    if (m_files.events.isEmpty() || m_hasWindow)
        return;
    const auto warnUnless = [](const Status& saved) {
        if (!saved)
            qCWarning(logDeployment).noquote() << errorMessage(saved.error());
    };
    // A watch of some keys cannot tell that the other holds of an earlier problem have ended.
    QList<RecordedIncident> events = memorableIncidents(report);
    if (!m_places.selection.matches.isEmpty())
        events.removeIf([](const RecordedIncident& one) { return one.isFromDiagnosis && one.holds.size() > 1; });
    if (!events.isEmpty())
        warnUnless(saveEvents(m_files.events, events, report.takenAtMs));
    if (const QList<RememberedLead> leads = memorableLeads(report); !leads.isEmpty())
        warnUnless(saveLeads(m_files.leads, { watchedServers(), leads }, report.takenAtMs));
}

} // namespace lockscope
