// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/memory/lockmemory.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/deadlinereading.h"
#include "assessment/holdage.h"
#include "assessment/rules/rules.h"
#include "assessment/thresholds.h"
#include "audit/auditplace.h"
#include "base/async/singleshot.h"
#include "base/async/workerpool.h"
#include "base/logging.h"
#include "deployment/livedeployment.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "families/heuristics/plainfamily.h"
#include "families/separatelocks.h"
#include "memory/leadfile.h"
#include "memory/oldestholds.h"
#include "memory/othernames.h"
#include "memory/presumedages.h"
#include "memory/recordingplace.h"
#include "memory/tracedlockkeys.h"
#include "operations/inspect/inspectionrecord.h"
#include "problems/incidentproblems.h"
#include "watch/discovery/keytemplate.h"
#include "watch/holds/holdhistory.h"
#include "watch/holds/holdreview.h"
#include "watch/scanning/possiblesample.h"
#include "watch/state/storewalk.h"

namespace lockscope {

namespace {

/// By then, the background review of a long watch has compared every hold, even among a million.
constexpr Milliseconds earlierHoldsLifetime = std::chrono::minutes(10);
/// A running recorder has then outlasted the first read of each lock, which proves that the holds are the same.
constexpr Milliseconds holdsRereadTime { 10'000 };
/// Ages are saved while a scan resets the idle times, so that neither another command nor a kill finds them unsaved.
constexpr Milliseconds firstAgeSaveInterval { 1000 };
/// Later saves only confirm that the holds continue, which must happen within threshold::longestPresumedGap.
constexpr Milliseconds shortAgeSaveInterval { 5000 };
constexpr Milliseconds longAgeSaveInterval { 30'000 };
/// The pause after collecting the ages of a large table, as a multiple of the time that it took.
constexpr int restAfterAgeSave = 100;

/// Whether each server has either identified itself, or shown that it will not.
bool haveServersAnswered(const WatchStatus& status)
{
    const auto hasAnswered = [](const NodeStatus& node) {
        return node.link == LinkState::Lost || node.link == LinkState::Closed || !node.version.isEmpty()
            || node.completeness.keysScanned > 0 || node.completeness.complete;
    };
    return status.nodes.isEmpty() ? status.error.has_value() : std::ranges::all_of(status.nodes, hasAnswered);
}

bool isFlagHold(const LockRecord& lock) { return !lock.hasDeadline() && lock.idleSeconds() < 0; }

bool hasReadAllChanges(const WatchStatus& status)
{
    return status.isAnswering() && !status.gapOpen && status.verifyBacklog == 0;
}

/// Evidence has a doubt only if a watch has seen it. `remembered` is the same hold with its stored age and doubt.
SharedLock withRememberedDoubt(const SharedLock& lock, const LockRecord& remembered, SteadyTime now)
{
    const HoldAge age = holdAgeOf(*lock, now);
    if (age.source != AgeSource::Evidence || !age.isProven || remembered.isAgeProven())
        return lock;

    LockRecord doubted = *lock;
    doubted.ageDoubt = AgeDoubt::Unchecked;
    return doubted;
}

/// An incident of another server, or of an unknown one, applies only through a hold that is still there.
bool appliesToPresent(const SourceIncident& source, ServerOrigin origin, const Problem& problem)
{
    if (isInherited(origin))
        return true;
    const bool hasHold = !problem.locks.empty();
    return origin == ServerOrigin::Unidentified ? source.isOfLiveSource || hasHold : source.isOfLiveSource && hasHold;
}

/// Whether a watch or a trace has seen clients use the key as a lock, and the key does not hold data now.
bool wasSeenUsedAsLock(const LockRecord& lock, const UsedLockKeys& keys)
{
    const HoldEvidence& evidence = evidenceIn(lock);
    // Clients also poll ordinary data.
    if (wasTracedAsBlocking({ lock.database, lock.key }, evidence))
        return evidence.refusals > 0 || !mayHoldApplicationData(lock);

    const bool isString = lock.type == KeyType::String && lock.hasToken;
    return isString && keys.contains(lock.key) && mayBeUsedLock({ lock.key, lock.token });
}

/// One read sees neither the age that an earlier read has erased, nor that clients use a doubtful key as a lock.
SharedLock withEarlierVerdict(const SharedLock& read, bool isUsedAsLock, SteadyTime heldSince, SteadyTime now)
{
    if (verdictAt(read->confidence) == Verdict::Lock)
        return assess(*read, now).isWarning() ? read : withPresumedAge(read, heldSince, now);
    if (read->family == FamilyId::None
        || !(isUsedAsLock || wasTracedAsBlocking({ read->database, read->key }, evidenceIn(*read))))
        return read;

    LockRecord lock = *read;
    lock.confidence = leastLockConfidence;
    return lock;
}

/// Suspects a long lease that was never renewed, as a watch does, unless such holds are usual in the lock's group.
SharedLock withReviewedLease(const SharedLock& read, HoldHistory& history, SteadyTime now)
{
    const bool isReviewed = read->extras->doubts && read->extras->doubts->holdLength() != HoldLength::Unknown;
    if (isReviewed || verdictAt(read->confidence) != Verdict::Lock)
        return read;

    // One read cannot count the group's present holds, so the history can only clear the lock.
    const LockDoubts doubts = reviewedDoubts(*read, std::nullopt, 1, now);
    if (doubts.usualHoldMs == 0 || reviewedDoubts(*read, history.usual(read->key), 1, now).usualHoldMs == 0)
        return read;

    LockRecord reviewed = *read;
    reviewed.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
    return reviewed;
}

} // namespace

struct LockMemory::AgeSearch {
    QList<ServerIdentity> servers {}; ///< when the search began
    SteadyTime confirmedUntil = unknownTime; ///< every hold that the search finds has lasted until then
    StoreWalk walk {};
    OldestHolds oldest {};
    SteadyTime::duration workTime {};
};

LockMemory::LockMemory(WatchEngine* watch, const DeploymentOptions& options, const Clock& clock)
    : m_watch(watch)
    , m_clock(clock)
    , m_holds(options.watch.holds ? options.watch.holds : std::make_shared<HoldHistory>())
    , m_files(EvidenceFiles::of(options.specs))
    , m_databases(options.watch.databases)
    , m_namedKey(options.watch.namedKey)
    , m_hasWindow(options.hasWindow)
    , m_isShort(!watch || !options.watch.follow || options.watch.probesEagerly)
    , m_follows(options.watch.follow)
    , m_presumesAges(options.presumesAges)
    , m_needsProvenAges(options.needsProvenAges)
    , m_evidence(watch, m_files.evidence, clock)
    , m_places { .specs = options.specs, .auditFile = options.auditFile, .startedMs = options.createdMs }
    , m_holdTimes(options.specs, m_holds)
    , m_ages(m_files.ages, clock)
    , m_identityLimit(options.timeout)
{
    m_places.selection.matches = options.watch.matches;
    for (const FamilyId family : options.watch.families)
        m_places.selection.families.append(QString(FamilyRegistry::instance().name(family)).toUtf8());
    m_evidence.setMaySave(!m_hasWindow);
    if (const QString file = tracedLockKeysFileOf(options.specs); !file.isEmpty()) {
        loadTracedLockKeys(file, std::bind_front(&LockMemory::isWatchedDatabase, this), m_holds->lockKeys());
        m_evidence.saveLockKeysIn(file, m_holds->lockKeys());
    }
    setUpSingleShot(m_ageSave, this, &LockMemory::saveAges);
    if (!watch)
        return;

    connect(&m_identityCheck, &QTimer::timeout, this, &LockMemory::awaitIdentity);
    m_identityCheck.start(Milliseconds(10));
    m_ageSave.start(firstAgeSaveInterval);
    // A recording that begins with the deployment is named right after this object is made.
    QTimer::singleShot(0, this, [this] { whenLoaded([] {}); });
    connect(watch, &WatchEngine::passCompleted, this, &LockMemory::onPassCompleted);
    setUpSingleShot(m_holdsExpiry, this, [this] { m_holds->earlier().replace({}); });
}

LockMemory::~LockMemory()
{
    if (!m_watch && m_ageSave.isActive())
        saveAges();
}

void LockMemory::finish()
{
    // A watch that reads each lock once has nothing to add after its scan.
    if (m_watch && (m_follows || m_ageSave.isActive()))
        saveAges();
    m_ageSearch.finish();
    if (m_watch)
        m_ageSave.stop();
    m_holdTimes.setMaySave(false);
}

void LockMemory::awaitIdentity()
{
    if (!m_identityCheck.isActive()
        || (!m_watch->isSettled() && !haveServersAnswered(m_watch->status()) && !m_identityLimit.hasExpired()))
        return;
    m_identityCheck.stop();
    followServers();
    followHoldTimes();
    if (!m_requests.empty())
        readNext();
}

/// A failover, a restart or a forwarded port can put other servers behind the address at any time.
void LockMemory::followServers()
{
    ServerLineage& lineage = m_places.lineage;
    const QList<ServerIdentity> servers = watchedServers();
    const bool hasAnswer
        = !identifiedServers(servers).isEmpty() || (m_watch && m_watch->status().link == LinkState::Ready);
    if (!hasAnswer)
        return;

    ServerLineage next { servers };
    next.inherit(lineage.present, lineage.predecessors);
    const ServerOrigin origin = next.originOf(lineage.present);
    if (origin == ServerOrigin::OtherServer && !next.isBackupOf(lineage.present))
        m_replacedServers = unitedServers(lineage.present, lineage.predecessors);
    // The requests that wait for the first identity have not been read yet.
    const bool isAboutToRead = lineage.present.isEmpty() && !m_requests.empty() && !m_hasRead;
    m_isStale = m_isStale || (origin != ServerOrigin::ThisServer && !isAboutToRead);
    lineage = next;
}

/// Only a scan shows whether a new server has the data of the previous one.
void LockMemory::followHoldTimes()
{
    if (m_watch && m_replacedServers.isEmpty() && m_holdTimes.follow(m_places.lineage) && m_isShort)
        m_watch->reviewHolds();
}

void LockMemory::onPassCompleted()
{
    awaitIdentity();
    followServers();
    const bool isNewServer = !m_wasScanned || m_isStale || !m_replacedServers.isEmpty();
    if (const QList<ServerIdentity> replaced = std::exchange(m_replacedServers, {}); !replaced.isEmpty()) {
        const auto hasSurvived
            = [start = serverStart()](const SharedLock& lock) { return hasSurvivedRestart(*lock, start); };
        if (std::ranges::any_of(m_watch->snapshot().locks, hasSurvived))
            m_places.lineage.predecessors = unitedServers(m_places.lineage.predecessors, replaced);
    }
    m_holdsNeededUntil = std::min(m_holdsNeededUntil, m_clock.now() + holdsRereadTime);
    m_wasScanned = true;
    useEarlierHolds();
    followHoldTimes();

    if (isNewServer)
        whenLoaded([this] { saveAges(); });
}

SteadyTime LockMemory::serverStart() const
{
    SteadyTime start = unknownTime;
    for (const NodeStatus& node : m_watch->status().nodes) {
        if (node.errors.uptimeSeconds >= 0)
            start = std::max(
                start, m_clock.now() - std::chrono::seconds(std::min(node.errors.uptimeSeconds, maximumTtlMs / 1000)));
    }
    return start;
}

void LockMemory::setRecorder(std::shared_ptr<const LockRecorder> recorder)
{
    m_recorder = std::move(recorder);
    m_evidence.setMaySave(!m_hasWindow || m_recorder);
    m_holdTimes.setMaySave(m_recorder && m_watch && !m_isShort);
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

/// Without a watch, nothing has told when the server started. It is asked only if that could keep the age of a flag.
void LockMemory::whenLoadedFor(const QByteArray& key, UniqueFunction<void()> task)
{
    whenLoaded([this, key, task = std::move(task)]() mutable {
        const auto hasFlag = [&key](const ServerHolds& stored) {
            return std::ranges::any_of(
                stored.holds, [&key](const LockRecord& hold) { return hold.key == key && !hold.hasDeadline(); });
        };
        if (m_watch || !m_loadCheck || !m_hasNewHolds || std::ranges::none_of(m_contents.holds, hasFlag))
            return task();

        m_loadCheck(key, [this, task = std::move(task)](SteadyTime loadedAt) mutable {
            // The reply may be a cancellation during the shutdown.
            QTimer::singleShot(
                0, this, [this, loadedAt, next = std::make_shared<UniqueFunction<void()>>(std::move(task))] {
                    const bool isRecent
                        = loadedAt != unknownTime && m_clock.now() - loadedAt <= threshold::longestPresumption;
                    m_loadedAt = isRecent ? loadedAt : unknownTime;
                    (*next)();
                });
        });
    });
}

void LockMemory::read(const RecallQuery& query, UniqueFunction<void()> done)
{
    if (std::exchange(m_isStale, false) && m_holdsNeededUntil != SteadyTime::max())
        m_holdsNeededUntil = m_clock.now() + holdsRereadTime;
    if (m_files.evidence.isEmpty())
        return done();
    m_requests.push_back({ query, std::move(done) });
    if (m_requests.size() == 1 && !m_identityCheck.isActive())
        readNext();
}

void LockMemory::readNext()
{
    m_hasRead = true;
    // A window's recorder waits while another process writes the recording.
    const RecorderStatus own = m_recorder ? m_recorder->status() : RecorderStatus();
    m_places.ownRecording = own.isWriting ? own.file : QString();
    m_places.needsHolds = m_isShort || m_clock.now() < m_holdsNeededUntil;
    const auto work
        = [](Reading& reading) { reading.contents = readMemory(reading.places, reading.query, *reading.clock); };
    runInPool<Reading>(this, { .places = m_places, .query = m_requests.front().query, .clock = &m_clock }, work,
        [this](Reading reading) { checkLoadedData(std::make_shared<Reading>(std::move(reading))); });
}

/// The question takes a connection, so the server is asked only while its answer could keep the age of a flag.
void LockMemory::checkLoadedData(const std::shared_ptr<Reading>& reading)
{
    const SteadyTime start = m_watch && m_loadCheck ? serverStart() : unknownTime;
    const bool isJustStarted = start != unknownTime && m_clock.now() - start <= threshold::longestPresumption;
    const auto none = [](const LockPlace&) { return SharedLock(); };
    const std::vector<LockRecord> holds = isJustStarted
        ? possiblyLoadedHolds(reading->contents.holds, { none, start }, reading->contents.lineage)
        : std::vector<LockRecord>();
    if (m_watch)
        m_loadedAt = unknownTime;
    if (holds.empty())
        return finishRequest(std::move(*reading));

    m_loadCheck(holds.front().key, [this, reading](SteadyTime loadedAt) {
        // The reply may be a cancellation during the shutdown.
        QTimer::singleShot(0, this, [this, reading, loadedAt] {
            m_loadedAt = loadedAt;
            finishRequest(std::move(*reading));
        });
    });
}

void LockMemory::finishRequest(Reading reading)
{
    takeContents(std::move(reading));
    if (m_watch && m_watch->isSettled())
        useEarlierHolds();
    followHoldTimes();

    m_requests.front().done();
    m_requests.pop_front();
    if (!m_requests.empty())
        return readNext();
    for (UniqueFunction<void()>& task : std::exchange(m_waiting, {}))
        task();
}

void LockMemory::takeContents(Reading reading)
{
    // This command may have replaced a damaged file of ages since, but its result still lacks those ages.
    QList<BlindSpot>& gaps = reading.contents.memory.gaps;
    for (const BlindSpot& gap : std::as_const(m_contents.memory.gaps)) {
        const bool isAboutAges = !m_files.ages.isEmpty() && gap.message.contains(m_files.ages);
        if (m_isShort && isAboutAges && std::ranges::count(std::as_const(gaps), gap.message, &BlindSpot::message) == 0)
            gaps.append(gap);
    }

    m_contents = std::move(reading.contents);
    m_hasNewHolds = reading.places.needsHolds;
    m_places.lineage.inherit(m_contents.lineage.present, m_contents.lineage.predecessors);
    m_evidence.readAlso(m_contents.otherEvidence);
}

/// Without a watch, only the reply that needs the memory names the server.
void LockMemory::readOtherNamesNow()
{
    const ServerLineage& lineage = m_places.lineage;
    if (m_files.ages.isEmpty()
        || (filesOfOtherNames(m_places.specs, lineage).isEmpty()
            && existingRecording(m_places.specs, lineage) == existingRecording(m_places.specs)))
        return;
    takeContents({ m_places, {}, readMemory(m_places, {}, m_clock) });
}

QList<ServerIdentity> LockMemory::watchedServers() const
{
    return m_watch ? addressedServers(m_watch->status()) : QList<ServerIdentity>();
}

/// Stored holds wait for the scan, which shows whether the server has their data.
void LockMemory::useEarlierHolds()
{
    if (!m_hasNewHolds)
        return;
    const auto find = [this](const LockPlace& place) { return m_watch->find(place.first, place.second); };
    useEarlierHolds({ find, serverStart() });
    m_contents.holds = {};
}

void LockMemory::useEarlierHolds(const PresentServers& present)
{
    m_hasNewHolds = false;
    std::vector<LockRecord> holds = inheritedHolds(m_contents.holds, present, m_places.lineage);
    if (m_loadedAt != unknownTime)
        std::ranges::move(possiblyLoadedHolds(m_contents.holds, present, m_places.lineage), std::back_inserter(holds));
    for (const LockRecord& hold : holds) {
        if (isFlagHold(hold) && size_t(m_storedFlags.size()) < mostStoredAges)
            m_storedFlags.insert({ hold.database, hold.key });
    }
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
        useEarlierHolds();
    LockSnapshot all = m_watch->snapshot();
    m_evidence.apply(all);
    if (!m_isShort)
        return all;
    for (size_t i = 0; !m_holds->earlier().isEmpty() && i < all.locks.size(); ++i) {
        LockRecord aged = *all.locks[i];
        if (!m_holds->earlier().recognize(aged, true))
            continue;
        // Without a TTL, this doubt would tell the rules that a new write was seen.
        if (aged.ageDoubt == AgeDoubt::Rewritten && !aged.hasDeadline() && all.locks[i]->ageDoubt != aged.ageDoubt)
            aged.ageDoubt = AgeDoubt::Unchecked;
        // The rules already ignore the age of a field whose hash has been written, but a lead states it.
        if (m_presumesAges || (hasSeparateLocks(aged) && all.locks[i]->ageDoubt == AgeDoubt::Rewritten)) {
            all.locks[i] = std::move(aged);
        } else if (!m_needsProvenAges) {
            all.locks[i] = withPresumedAge(all.locks[i], aged.surelyHeldSince(), m_clock.now());
            if (!aged.hasDeadline() && !evidenceIn(aged).isStartKnown)
                all.locks[i] = withRememberedDoubt(all.locks[i], aged, m_clock.now());
        }
    }
    return all;
}

void LockMemory::saveAges()
{
    m_ageSave.stop();
    if (m_files.ages.isEmpty())
        return;
    followServers();
    if (!m_watch)
        return writeAges({ m_places.lineage });

    const auto search = std::make_shared<AgeSearch>();
    search->servers = m_places.lineage.present;

    // The server would have announced the end of a hold, so each one has lasted until now.
    const WatchStatus& status = m_watch->status();
    const bool isPrompt = status.listening == ListenMode::Notifications || status.listening == ListenMode::Tracking;
    if (isPrompt && hasReadAllChanges(status))
        search->confirmedUntil = m_clock.now() - threshold::slack;

    m_ageSearch.start([this, search] { return searchAges(*search); }, [this, search] { finishAgeSearch(*search); });
}

/// One step. Returns whether it was the last one.
bool LockMemory::searchAges(AgeSearch& search)
{
    const SteadyTime start = m_clock.now();
    const EarlierHolds& earlier = m_holds->earlier();
    const bool isLast = search.walk.step(m_watch->store(), [&](const LockStore::Slot& slot) {
        if (earlier.isEmpty())
            return search.oldest.offer(slot.record());

        LockRecord aged = slot.record();
        std::ignore = earlier.recognize(aged, true);
        search.oldest.offer(aged);
    });
    search.workTime += m_clock.now() - start;
    return isLast;
}

void LockMemory::finishAgeSearch(AgeSearch& search)
{
    // The holds of two servers must not be stored as those of one.
    followServers();
    if (!search.servers.isEmpty() && m_places.lineage.originOf(search.servers) != ServerOrigin::ThisServer)
        return saveAges();

    AgeUpdate update { m_places.lineage, search.oldest.take(), endedFlags() };
    // The scan has also reset the idle times of the possible locks, which the table does not list.
    for (const QList<PossibleLock> likeliest = m_watch->status().possibleSample.mid(0, PossibleSample::mostAgedKeys);
         const PossibleLock& key : likeliest) {
        if (key.isAgeStorable && isAgeWorthStoring(*key.hold) && !m_watch->find(key.database, key.key))
            update.locks.push_back(key.hold);
    }

    for (SharedLock& lock : update.locks) {
        if (isFlagHold(*lock) && size_t(m_storedFlags.size()) < mostStoredAges)
            m_storedFlags.insert({ lock->database, lock->key });
        if (lock->verifiedAt < search.confirmedUntil) {
            LockRecord confirmed = *lock;
            confirmed.verifiedAt = search.confirmedUntil;
            lock = std::move(confirmed);
        }
    }

    writeAges(std::move(update));
    scheduleAgeSave(std::chrono::duration_cast<Milliseconds>(search.workTime));
}

/// Nothing tells one hold of a flag from the next, so the stored one must go once its end has been seen.
QSet<LockPlace> LockMemory::endedFlags()
{
    const WatchStatus& status = m_watch->status();
    const bool seesEveryKey = hasReadAllChanges(status) && status.completeness.complete && status.sampledOut == 0
        && status.unreadable == 0 && !status.hasDroppedChanges;

    QSet<LockPlace> ended;
    for (const LockPlace& place : std::as_const(m_storedFlags)) {
        const SharedLock lock = m_watch->find(place.first, place.second);
        const bool isCovered = seesEveryKey && isWatchedDatabase(place.first)
            && m_places.selection.accepts(place.second, place.first, {});
        if (lock ? lock->heldBound(m_clock.now()) == HeldBound::Exact : isCovered)
            ended.insert(place);
    }
    return ended;
}

void LockMemory::writeAges(AgeUpdate update)
{
    // A window adds key names only if the operator allows recordings. Its reads must still not erase a stored age.
    update.addsNoKeys = m_hasWindow && !m_recorder;

    // A watch can outlast the trace that has seen a key, and must not keep storing an outdated record.
    m_read.removeIf([this, now = m_clock.now()](const auto& read) {
        const bool isOutdated = now - read.value().verifiedAt > threshold::longestPresumedGap;
        return m_watch && (isOutdated || m_watch->find(read.key().first, read.key().second));
    });
    for (const LockRecord& lock : std::as_const(m_read))
        update.locks.emplace_back(lock);

    if (!update.locks.empty() || !update.ended.isEmpty() || !update.lineage.predecessors.isEmpty())
        m_ages.save(std::move(update));
}

void LockMemory::scheduleAgeSave(Milliseconds searchTime)
{
    // After the first scan, a recording confirms the holds by itself.
    const bool isRecorded = m_recorder && m_recorder->status().isWriting;
    if (m_wasScanned && (!m_follows || isRecorded))
        return;

    const Milliseconds usual = !m_wasScanned ? firstAgeSaveInterval
        : m_isShort                          ? shortAgeSaveInterval
                                             : longAgeSaveInterval;
    m_ageSave.start(std::max(usual, searchTime * restAfterAgeSave));
}

bool LockMemory::noteRead(LockRecord lock)
{
    if (m_watch || m_files.ages.isEmpty())
        return false;

    // A command that polls a key sees only the idle time since its own previous read.
    const LockPlace place(lock.database, lock.key);
    if (const auto known = m_read.constFind(place);
        known != m_read.cend() && known->token == lock.token && known->surelyHeldSince() < lock.surelyHeldSince()) {
        LockRecord continued = *known;
        if (showsRenewal(DeadlineReading::of(continued), DeadlineReading::of(lock), lock.verifiedAt)) {
            continued.deadline = lock.deadline;
            continued.ageDoubt = AgeDoubt::Rewritten;
        }
        // Without a TTL, nothing shows a new hold with the same token between two distant reads.
        if (!lock.hasDeadline() && lock.verifiedAt - continued.verifiedAt > threshold::currentEvidence)
            continued.ageDoubt = AgeDoubt::Rewritten;
        continued.verifiedAt = lock.verifiedAt;
        lock = std::move(continued);
    }
    if (!isAgeWorthStoring(lock) || (size_t(m_read.size()) >= mostStoredAges && !m_read.contains(place)))
        return false;

    if (!m_ageSave.isActive())
        m_ageSave.start(m_read.contains(place) ? shortAgeSaveInterval : firstAgeSaveInterval / 4);
    m_read.insert(place, lock);
    return true;
}

LockRecord LockMemory::noteUnlisted(LockRecord lock)
{
    std::ignore = m_holds->earlier().recognize(lock, true);
    const LockPlace place(lock.database, lock.key);
    const bool hasRoom = size_t(m_read.size()) < mostStoredAges || m_read.contains(place);
    if (m_files.ages.isEmpty() || !hasRoom || !isAgeWorthStoring(lock))
        return lock;

    m_read.insert(place, lock);
    if (!m_ageSave.isActive() && !m_ageSearch.isRunning())
        m_ageSave.start(shortAgeSaveInterval);
    return lock;
}

void LockMemory::noteServer(const ServerIdentity& server)
{
    QList<ServerIdentity>& present = m_places.lineage.present;
    const bool isNew = present.isEmpty() || ServerLineage { present }.originOf({ server }) == ServerOrigin::OtherServer;
    if (m_watch || !isNew)
        return;
    present += server;
    m_hasNewHolds = true;
}

void LockMemory::apply(ReleaseImpact& impact)
{
    LockInspection& seen = impact.seen;
    if (!seen.exists || !seen.held)
        return;
    SharedLock lock = m_watch ? m_watch->find(seen.database, seen.key) : SharedLock();
    if (!m_watch) {
        noteServer(impact.server);
        if (m_hasNewHolds) {
            readOtherNamesNow();
            const SharedLock read = recordOf(seen);
            const auto find = [&read](const LockPlace& place) {
                return place == LockPlace(read->database, read->key) ? read : SharedLock();
            };
            useEarlierHolds({ find, m_loadedAt });
        }
    }
    if (!lock || lock->token != seen.token || lock->state == LockState::Stale) {
        LockRecord read = recordOf(seen);
        if (read.ageDoubt == AgeDoubt::Unchecked && seen.heldBound == HeldBound::AtLeast && seen.nodes.isEmpty())
            read.ageDoubt = impact.idleDoubt;
        std::ignore = m_holds->earlier().recognize(read, false);
        lock = std::move(read);
    }
    impact.known = m_evidence.annotated(lock, impact.server);
    LockRecord shown = *lock;
    std::ignore = m_holds->earlier().recognize(shown, true);

    // The age of a lock with a TTL is also proven by a watch, or by a trace that has seen its acquisition.
    const bool hasOtherProof = shown.hasDeadline() && (m_watch || evidenceIn(*impact.known).isStartKnown);
    const HoldAge known = holdAgeOf(*impact.known, seen.at);
    if (!hasOtherProof)
        impact.known = withRememberedDoubt(impact.known, shown, seen.at);

    qint64 heldMs = std::chrono::duration_cast<Milliseconds>(seen.at - shown.surelyHeldSince()).count();
    if (known.source == AgeSource::Evidence)
        heldMs = std::max<qint64>(heldMs, known.length.count());
    if ((seen.heldMs < 0 || seen.heldBound == HeldBound::AtLeast) && heldMs > std::max<qint64>(seen.heldMs, 0)) {
        seen.heldMs = heldMs;
        seen.heldBound = HeldBound::AtLeast;
    }
    impact.isUsedAsLock = wasSeenUsedAsLock(*impact.known, m_holds->lockKeys());
    if (!m_watch || !m_follows)
        impact.known = withEarlierVerdict(impact.known, impact.isUsedAsLock, shown.surelyHeldSince(), seen.at);
    if (!m_watch) {
        m_holdTimes.follow(m_places.lineage);
        impact.known = withReviewedLease(impact.known, *m_holds, seen.at);
    }
    noteRead(shown);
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
        if (!isWatchedDatabase(one.incident.database))
            continue;
        RecordedIncident incident = one.incident;
        const ServerOrigin origin = m_places.lineage.originOf(incident.servers);
        incident.origin = origin == ServerOrigin::OtherServer ? ServerOrigin::Predecessor : origin;
        present.now = EvidenceMoment::of(m_clock);
        present.now.wallMs += one.clockOffset.count();
        Problem problem = problemOfIncident(std::move(incident), present);
        const bool isAsked = std::ranges::any_of(problem.keys, [this](const QByteArray& key) {
            return key == m_namedKey || m_places.selection.matches.contains(globEscaped(key));
        });
        if (appliesToPresent(one, origin, problem) && (isAsked || !isAboutUnlistedClaim(problem, present))
            && (!problem.hasEnded() || query.extent == RecallQuery::Extent::Everything))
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
    memory->leads.removeIf([this](const RememberedLead& lead) { return !isWatchedDatabase(lead.database); });
    if (const QString failure = m_ages.failure(); !failure.isEmpty() && query.extent == RecallQuery::Extent::Everything)
        memory->gaps.append({ BlindSpot::Kind::NotRecorded, failure, false });
    if (const std::optional<Error> error = m_evidence.readError())
        memory->gaps.append(unreadableMemorySpot(*error));
    Recall recall { .memory = std::move(memory), .recording = m_contents.recording, .lineage = m_places.lineage };
    recall.slowdowns = m_contents.slowdowns;
    if (query.extent != RecallQuery::Extent::Holds)
        addProblems(recall, query);
    std::ranges::copy_if(
        std::as_const(m_contents.alerts), std::back_inserter(recall.alerts), [this](const Notice& notice) {
            return std::ranges::any_of(
                notice.locks, [this](const NoticedLock& lock) { return isWatchedDatabase(lock.database); });
        });
    return std::make_shared<const Recall>(std::move(recall));
}

void LockMemory::recall(
    const RecallQuery& query, Completion<std::shared_ptr<const Recall>> completion, const RecallListener& listener)
{
    if (!m_identityCheck.isActive())
        followServers();
    auto reply = [this, query, listener, completion = std::move(completion)]() mutable {
        const std::shared_ptr<const Recall> known = recalled(query);
        if (listener)
            listener(*known);
        completion.finish(known);
    };
    if (query.extent == RecallQuery::Extent::Holds)
        whenLoaded(std::move(reply));
    else
        read(query, std::move(reply));
}

void LockMemory::memorize(const ProblemReport& report)
{
    m_evidence.dropFixedMistakes(report);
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
        warnUnless(saveEvents(m_files.events, events, report.takenAtMs, m_places.lineage));
    if (const QList<RememberedLead> leads = memorableLeads(report); !leads.isEmpty())
        warnUnless(saveLeads(m_files.leads, { watchedServers(), leads }, report.takenAtMs));
}

} // namespace lockscope
