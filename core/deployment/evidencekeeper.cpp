// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/evidencekeeper.h"

#include "assessment/thresholds.h"
#include "base/async/singleshot.h"
#include "base/async/workerpool.h"
#include "base/logging.h"
#include "errors/errortext.h"
#include "families/heuristics/plainfamily.h"
#include "locks/verdict.h"
#include "memory/tracedlockkeys.h"
#include "recording/evidencefile.h"
#include "watch/holds/usedlockkeys.h"
#include "watch/watchengine.h"

namespace lockscope {

namespace {

constexpr Milliseconds evidenceLoadInterval = 3s;
constexpr Milliseconds evidenceSaveDelay = 5s;
/// A step then takes a few milliseconds, so that a release need not wait for the whole review.
constexpr qsizetype locksPerReviewStep = 256;
constexpr qsizetype mostDiscoveredLocks = 200;
/// Locks that change hands faster than this are not worth adding to the watch.
constexpr qint64 shortestDiscoveredHoldMs = 3000;

} // namespace

bool isUsedAsLockInTrace(const TracedLock& lock)
{
    const bool isReleased = lock.releases >= (lock.failedAttempts > 0 ? 1 : threshold::conclusiveReleases);
    const bool isData = lock.holdsData || lock.hasDataValue || lock.isUsedAsThrottle;
    return lock.acquisitions > 0 && isReleased && !isData && mayNameUsedLock(lock.key);
}

bool wasTracedAsBlocking(const LockPlace& place, const HoldEvidence& hold)
{
    if (!hold.isTraced() || hold.waiterCount <= 0 || hold.holdsData || hold.isExhaustedCounter)
        return false;

    TracedLock traced;
    traced.database = place.first;
    traced.key = place.second;
    const Assessment verdict = assess(tracedRecord(traced, hold), hold.tracedUntil);
    return verdict.isWarning() && verdict.problem == ProblemKind::Blocking;
}

EvidenceKeeper::EvidenceKeeper(WatchEngine* watch, const QString& file, const Clock& clock)
    : m_watch(watch)
    , m_clock(clock)
    , m_file(file.isEmpty() ? nullptr : std::make_shared<EvidenceFile>(file, clock))
    , m_ledger(clock)
{
    m_review.setInterval(1s);
    connect(&m_review, &QTimer::timeout, this, [this] {
        m_reviewSteps.start([this] { return m_ledger.review(finder(), locksPerReviewStep); }, [this] { onChanged(); });
    });
    setUpSingleShot(m_save, evidenceSaveDelay, this, [this] {
        m_savedChanges = m_ledger.changes();
        runInPool([file = m_file, entries = m_ledger.entries()] { file->save(entries); });
    });
}

EvidenceKeeper::~EvidenceKeeper()
{
    if (m_save.isActive())
        save();
}

void EvidenceKeeper::save()
{
    m_save.stop();
    m_savedChanges = m_ledger.changes();
    m_file->save(m_ledger.entries());
}

void EvidenceKeeper::saveLockKeysIn(const QString& file, const UsedLockKeys& promoted)
{
    m_lockKeysFile = file;
    m_promoted = &promoted;
}

void EvidenceKeeper::saveLockKeys(const TraceReport& report)
{
    if (!m_maySave || m_lockKeysFile.isEmpty())
        return;

    QList<LockPlace> keys;
    for (const TracedLock& lock : report.locks) {
        // A trace recognizes every key that the watch lists, although a single scan might not.
        const LockPlace place(lock.database, lock.key);
        const bool needsMemory = !lock.isRecognised || m_promoted->contains(lock.key) || m_discovered.contains(place);
        if (needsMemory && isUsedAsLockInTrace(lock))
            keys += place;
    }
    if (const Status saved = keys.isEmpty() ? Status() : saveTracedLockKeys(m_lockKeysFile, keys); !saved)
        qCWarning(logDeployment).noquote() << errorMessage(saved.error());
}

EvidenceLedger::Finder EvidenceKeeper::finder() const
{
    return [this](const LockPlace& place) { return m_watch ? m_watch->find(place.first, place.second) : SharedLock(); };
}

void EvidenceKeeper::load()
{
    const SteadyTime now = m_clock.now();
    if (!m_file || now < m_nextLoad)
        return;
    m_nextLoad = now + evidenceLoadInterval;
    m_ledger.merge(m_file->takeChanges());
    for (const std::shared_ptr<EvidenceFile>& other : std::as_const(m_otherFiles))
        m_ledger.merge(other->takeChanges());
}

void EvidenceKeeper::readAlso(const QStringList& files)
{
    for (const QString& file : files) {
        if (m_otherFiles.contains(file))
            continue;
        m_otherFiles.insert(file, std::make_shared<EvidenceFile>(file, m_clock));
        m_nextLoad = {};
    }
}

void EvidenceKeeper::onChanged()
{
    if (!m_watch || !m_ledger.needsReview())
        m_review.stop();
    else if (!m_review.isActive())
        m_review.start();
    if (m_maySave && m_file && m_ledger.changes() != m_savedChanges && !m_save.isActive())
        m_save.start();
    if (m_ledger.hasNews())
        Q_EMIT newsAvailable();
}

void EvidenceKeeper::add(TraceReport& report)
{
    load();
    m_ledger.add(report);
    m_ledger.correct(report);
    for (const TracedLock& lock : std::as_const(report.locks)) {
        if (!lock.isRecognised && isUsedAsLockInTrace(lock))
            Q_EMIT lockUseSeen(lock.key);

        const LockPlace place(lock.database, lock.key);
        const bool isBlocked = lock.state == TracedLock::State::Held && !lock.waiters.isEmpty()
            && lock.observedMs >= shortestDiscoveredHoldMs;
        if (!m_watch || !isBlocked || m_discovered.size() >= mostDiscoveredLocks || m_discovered.contains(place))
            continue;
        // Clients also poll ordinary data, so reads alone count only once they have caused a warning.
        if (lock.onlyChecked && !wasTracedAsBlocking(place, tracedEvidence(lock, EvidenceMoment::of(m_clock))))
            continue;

        const SharedLock listed = finder()(place);
        if (!listed || isPossible(*listed)) {
            m_discovered.insert(place);
            Q_EMIT lockDiscovered(lock.database, lock.key);
        }
    }
    onChanged();
    // The operator's next command may start before this process ends.
    if (report.isFinal && m_save.isActive())
        save();
    if (report.isFinal)
        saveLockKeys(report);
}

void EvidenceKeeper::applyNames(const HostNames& names)
{
    m_ledger.applyNames(names);
    onChanged();
}

void EvidenceKeeper::forget(const LockPlace& place)
{
    load();
    m_ledger.forget(place);
    onChanged();
}

void EvidenceKeeper::dropFixedMistakes(const ProblemReport& report)
{
    const quint64 before = m_ledger.changes();
    m_ledger.dropFixedMistakes(report);
    if (m_ledger.changes() != before)
        onChanged();
}

void EvidenceKeeper::apply(LockDelta& delta)
{
    load();
    m_ledger.apply(delta, finder());
    onChanged();
}

void EvidenceKeeper::apply(LockSnapshot& snapshot)
{
    load();
    m_ledger.apply(snapshot, finder());
    onChanged();
}

SharedLock EvidenceKeeper::annotated(const SharedLock& lock, const ServerIdentity& server)
{
    if (!m_watch)
        m_ledger.setServers({ server });
    load();
    return m_ledger.annotated(lock);
}

QList<std::pair<LockPlace, quint64>> EvidenceKeeper::blockingKeys()
{
    load();
    const LedgerEntries entries = m_ledger.entries();
    const SteadyTime oldest = m_clock.now() - threshold::oldestWaiters;

    QList<std::pair<LockPlace, quint64>> keys;
    for (auto it = entries.begin(); it != entries.end() && keys.size() < mostDiscoveredLocks; ++it) {
        if (it->tokenIds.size() == 1 && it->hold.tracedUntil > oldest && wasTracedAsBlocking(it.key(), it->hold))
            keys.append({ it.key(), it->tokenIds.first() });
    }
    return keys;
}

std::optional<Error> EvidenceKeeper::readError()
{
    load();
    return m_file ? m_file->readError() : std::nullopt;
}

} // namespace lockscope
