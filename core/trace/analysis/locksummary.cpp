// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/analysis/locksummary.h"

#include "assessment/thresholds.h"
#include "base/lookup.h"
#include "families/heuristics/plainfamily.h"
#include "families/lockrole.h"
#include "locks/names/namewords.h"
#include "trace/analysis/currentwaits.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostStalledKeys = 100;
constexpr qsizetype mostOtherFields = 100;
constexpr qint64 longestTtlArgumentMs = qint64(24) * 3600 * 1000;
/// CLIENT LIST and OBJECT IDLETIME count whole seconds.
constexpr qint64 idleToleranceUs = 1500 * traceMillisecond;

bool canAcquireLock(const ListedClient& client)
{
    const MonitorVerb verb = monitorVerbOf(traceView(client.lastCommand));
    return (verb == MonitorVerb::Set || verb == MonitorVerb::SetNx || verb == MonitorVerb::Script)
        && !client.address.startsWith('/');
}

/// Whether the connection's last command can have been the acquisition of this lock.
bool fitsAcquisition(const ListedClient& client, const TracedLockSummary& summary)
{
    const MonitorVerb verb = monitorVerbOf(traceView(client.lastCommand));
    const MonitorVerb usual = summary.key->trace.acquiringVerb();
    if ((client.database >= 0 && client.database != summary.lock.database) || !summary.key->member.isEmpty())
        return false;
    if (usual == MonitorVerb::Other)
        return (verb == MonitorVerb::Script) == (summary.key->type != KeyType::String);
    const QByteArray library = summary.lock.waiters.value(0).client.library;
    return verb == usual && (library.isEmpty() || library == client.library);
}

void addUsage(TracedLockSummary& summary)
{
    TracedLock& lock = summary.lock;
    const TracedKey& key = *summary.key;
    // The waiters of a mutex write a token. Those of a semaphore only read the number of free permits.
    lock.isExhaustedCounter = key.wasReadHeld && key.token == "0" && key.type == KeyType::String
        && key.trace.acquiringVerb() == MonitorVerb::Other
        && (!summary.waits.empty() || lock.onlyChecked || key.countsFreePermits);
    if (key.countsFreePermits && lock.state == TracedLock::State::Free)
        lock.isExhaustedCounter = key.isMissing;
    lock.isUsedAsThrottle = key.trace.usage().isThrottle(key.trace) && !hasLockLikeName(key.key);
    lock.hasUnexplainedReads = lock.hasUnexplainedReads
        || (lock.state == TracedLock::State::Held && key.unexplainedReads.areCurrent(key.trace, summary.node->nowUs()));
    lock.hasDataValue = key.collision.hasDataValue();
    // One random number can pass for a time.
    if (lock.failedAttempts >= threshold::mentionedFailures || key.collision.areTimesOffered() == false)
        lock.areTimesOffered = key.collision.areTimesOffered();
    lock.holdsData = lock.state != TracedLock::State::Free && key.member.isEmpty() && key.collision.isEvident();
    lock.hasHolderValue = key.storesDeadline || looksLikeLockToken(traceView(key.token));
    if (!key.trace.isShared())
        lock.heldTotalMs = key.trace.waits().tally().heldUs() / traceMillisecond + lock.observedMs;
    if (lock.state == TracedLock::State::Free && key.queued > 0 && key.queueCountedUs >= key.trace.changedUs())
        lock.queuedWhileFreeMs = (key.queueCountedUs - key.trace.changedUs()) / traceMillisecond;
    const TracedBurst burst = key.trace.mistakes().isolatedBurst(summary.node->nowUs());
    const KeyWaits::Departures departures = key.trace.waits().departures(summary.node->nowUs());
    lock.departures = departures.count;
    lock.longestDepartureMs = departures.longestUs / traceMillisecond;
    lock.sleptWhileFreeMs = std::max(key.trace.usage().misses().sleptWhileFreeUs, key.trace.waits().waitedWhileFreeUs())
        / traceMillisecond;
    lock.refusalsWhileFree = key.countsFreePermits ? 0 : key.trace.usage().misses().refusalsWhileFree;
    lock.strayReleases = key.trace.usage().misses().strayReleases;
    lock.burstHosts = burst.hosts;
    lock.burstMs = (burst.untilUs - burst.sinceUs) / traceMillisecond;
}

/// Returns the tally from which the time is taken, because it is costly to make.
KeyTally addWaitedTime(TracedLockSummary& summary)
{
    KeyTally tally = summary.key->trace.tally(summary.node->nowUs(), summary.presentWaits);
    // Its readers may have waited too, and the tally omits the waits that are only a lead.
    const bool hasSilentWaits = summary.key->trace.waits().waitedWhileFreeUs() > 0;
    if (hasSilentWaits || (summary.lock.onlyChecked && summary.waits.empty()))
        tally.client(0).sums.bound = WaitBound::AtLeast;

    const PeriodSum waited = tally.waits();
    summary.lock.waitTotalMs = waited.totalUs / traceMillisecond;
    summary.lock.waitMaxMs = waited.longestUs / traceMillisecond;
    return tally;
}

/// Whether only the subscribers of its channel show that an exhausted counter is a semaphore.
bool hasOnlySleepingWaiters(const TracedLock& lock)
{
    return lock.isExhaustedCounter && lock.state == TracedLock::State::Held && lock.queued > 0
        && lock.waiters.isEmpty();
}

/// SETNX followed by GET also stores a default. Such a client has no interest in the TTL.
bool isReadAsDefault(const TracedKey& key)
{
    const KeyWaits& waits = key.trace.waits();
    return std::ranges::any_of(waits.attempts(), [](const auto& wait) { return wait.second.leaseUs == 0; })
        && std::ranges::any_of(waits.polls().all(), [](const auto& poll) { return !poll.second.isObserver; });
}

QHash<std::pair<qint32, QByteArray>, KeyCounts> countsByGroup(const TracedKeys& keys)
{
    QHash<std::pair<qint32, QByteArray>, KeyCounts> groups;
    for (const auto& [id, key] : keys.all()) {
        KeyCounts& sum = groups[{ key.database, groupPatternOf(key.key) }];
        sum.acquisitions += key.trace.counts().acquisitions;
        sum.releases += key.trace.counts().releases;
    }
    return groups;
}

bool hasAuxiliaryKey(const TracedLockSummary& summary, const TracedLock& other)
{
    if (summary.key->family == FamilyId::None || summary.lock.database != other.database)
        return false;
    const QList<AuxiliaryKey> keys
        = summary.node->registry().family(summary.key->family).auxiliaryKeys(summary.lock.key);
    return std::ranges::find(keys, other.key, &AuxiliaryKey::key) != keys.end();
}

/// How relevant a lock is beside the other members of its key.
auto memberRank(const TracedLockSummary& summary)
{
    return std::tuple(!summary.waits.empty(), summary.lock.heldMs.value_or(-1),
        !summary.key->trace.mistakes().isEmpty(), summary.key->touchedUs, summary.lock.id);
}

/// Whether the summary of a whole key says nothing that those of its members do not.
bool isCoveredByMembers(const TracedLockSummary& whole, std::span<const TracedLockSummary* const> members)
{
    return !whole.key->isRecognised || std::ranges::all_of(whole.lock.tokenIds, [&](quint64 id) {
        return std::ranges::any_of(members, [id](const TracedLockSummary* member) {
            return member->key->isCounter || looksLikeLockToken(traceView(member->key->token))
                || traceTokenId(member->key->member) == id;
        });
    });
}

/// A report has one entry for each key. Where members are locks of their own, the most relevant one stands for the key.
/// Returns the other members that keep clients out.
QList<TracedLock> dropRedundantMembers(std::vector<TracedLockSummary>& summaries)
{
    std::unordered_map<quint64, std::vector<const TracedLockSummary*>> groups;
    const auto keyIdOf = [](const TracedLock& lock) { return traceKeyId(lock.database, traceView(lock.key)); };
    for (const TracedLockSummary& summary : summaries) {
        if (!summary.key->member.isEmpty())
            groups[keyIdOf(summary.lock)].push_back(&summary);
    }
    if (groups.empty())
        return {};
    for (const TracedLockSummary& whole : summaries) {
        if (const auto group = groups.find(whole.lock.id);
            group != groups.end() && !isCoveredByMembers(whole, group->second))
            group->second.push_back(&whole);
    }
    std::unordered_map<quint64, quint64> best;
    for (const auto& [keyId, group] : groups)
        best[keyId] = (*std::ranges::max_element(group, {}, [](const auto* one) { return memberRank(*one); }))->lock.id;
    const auto isRedundant = [&](const TracedLockSummary& summary) {
        const auto chosen = best.find(keyIdOf(summary.lock));
        return chosen != best.end() && chosen->second != summary.lock.id;
    };
    QList<TracedLock> refusing;
    for (const TracedLockSummary& summary : summaries) {
        if (refusing.size() < mostOtherFields && !summary.key->member.isEmpty()
            && summary.lock.refusalsOnHold >= threshold::blockingRefusals
            && summary.lock.state == TracedLock::State::Held && isRedundant(summary))
            refusing += summary.lock;
    }
    std::erase_if(summaries, isRedundant);
    return refusing;
}

/// When the holder of an exclusive lock last wrote or accessed it before the trace; 0 if unknown.
qint64 lastLockWriteUs(const TracedLockSummary& summary)
{
    return summary.presumedWriteUs != 0 || !summary.waits.empty() ? summary.presumedWriteUs : summary.key->idleSinceUs;
}

/// The holder of such a hold has sent a command for the key during the trace, so no other client may be guessed.
bool mayHaveBegunDuringTrace(const TracedLockSummary& summary, const TracedHold& hold)
{
    const qint64 firstUs = summary.node->firstUs();
    const KeyTrace& trace = summary.key->trace;
    const bool wasRequested = hold.token.isDistinct ? trace.waits().trail(hold.token.id) != nullptr
                                                    : trace.acquiringVerb() != MonitorVerb::Other;
    const bool isProvenOlder = hold.sinceUs < firstUs || summary.presumedWriteUs != 0;
    return hold.sinceUs > firstUs || (!isProvenOlder && wasRequested);
}

/// Whether the connection, which belongs to `node`, was opened after the lock was acquired.
bool isYoungerThanLock(const ListedClient& client, const NodeTrace& node, const TracedLockSummary& summary)
{
    const TracedHold* hold = summary.soleHold();
    if (!hold || client.ageSeconds < 0)
        return false;
    const qint64 writeUs = lastLockWriteUs(summary);
    const qint64 heldUs = summary.node->nowUs() - (writeUs != 0 ? std::min(writeUs, hold->sinceUs) : hold->sinceUs);
    return (client.ageSeconds + 1) * traceSecond + node.nowUs() - node.clientsListedUs() < heldUs;
}

} // namespace

std::vector<TracedIncident> TracedLockSummary::lapses() const
{
    return key->trace.mistakes().lapses([this](const TracePeer& peer, qint64 timeUs) {
        return peer.lastSeenUs > timeUs || (node->clientsListedUs() > timeUs && node->listedClient(peer.address));
    });
}

std::vector<TracedIncident> TracedLockSummary::openMistakes() const
{
    std::vector<TracedIncident> found;
    const auto add = [&found](TraceFinding::Kind kind, const PeerRef& culprit, qint64 measureUs) {
        found.push_back({ kind, TraceSeverity::Warning, TraceCertainty::Probable, culprit, {}, 1, measureUs });
    };
    const qint64 nowUs = node->nowUs();
    if (const TracedHold* hold = soleHold();
        hold && hold->hasFailedRelease() && nowUs - hold->failedReleaseUs > slowestTracedRetryUs)
        add(TraceFinding::Kind::FailedRelease, hold->peers.latest(), 0);
    const qint64 freeUs = key->trace.changedUs();
    for (const TracedWait* wait : waits) {
        if (lock.state != TracedLock::State::Free || !wait->hasMissedWakeup(freeUs, nowUs))
            continue;
        // MONITOR does not show that a blocking command has returned.
        const ListedClient* listed = node->listedClient(wait->parkedOn->address);
        if (wait->style != TracedWaiter::Style::Blocked
            || (listed && listed->isBlocked && node->clientsListedUs() > freeUs + traceSecond))
            add(TraceFinding::Kind::MissedWakeup, wait->peers.latest(), nowUs - freeUs);
    }
    return found;
}

bool couldWaiterHold(const TracedLockSummary& wanted, const TracedLockSummary& held)
{
    if (wanted.lock.id == held.lock.id)
        return false;
    const TracedHold* hold = held.soleHold();
    return std::ranges::any_of(wanted.waits, [&](const TracedWait* wait) {
        if (hold && hold->token.owner != 0 && wait->token.owner != 0)
            return hold->token.owner == wait->token.owner;
        const PeerRef& peer = wait->peers.latest();
        const ListedClient* listed = wanted.node->listedClient(peer->address);
        return !(listed && isYoungerThanLock(*listed, *wanted.node, held))
            && std::ranges::none_of(held.waits, [&peer](const TracedWait* own) { return own->peers.contains(peer); });
    });
}

TracedClient describeTracedPeer(
    const NodeTrace& node, const TracePeer& peer, const HostNames& names, const TokenFacts& token)
{
    TracedClient client { peer.address, peer.name, peer.library, names.nameOf(peer.address), {} };
    // CLIENT LIST may have run before the client described itself, so what the trace has seen takes precedence.
    if (const ListedClient* listed = node.listedClient(peer.address)) {
        client.name = peer.name.isEmpty() ? listed->name : peer.name;
        client.library = peer.library.isEmpty() ? listed->library : peer.library;
    }

    if (token.owner != 0)
        client.thread = QByteArray::number(token.thread);
    if (peer.process != 0 && !peer.hasSeveralProcesses)
        client.process = peer.processName;
    return client;
}

NodeSummarizer::NodeSummarizer(
    NodeTrace& node, const TraceScope& scope, const FamilyRegistry& registry, qint64 clockOffsetMs)
    : m_node(node)
    , m_scope(scope)
    , m_registry(registry)
    , m_clockOffsetMs(clockOffsetMs)
    , m_groups(node.keys().evictedGroups())
{
    if (!node.clients())
        return;
    for (const ListedClient& client : *node.clients()) {
        if (canAcquireLock(client) && !node.peers().find(traceView(client.address)))
            m_idleClients.push_back(&client);
    }
    std::ranges::sort(m_idleClients, {}, &ListedClient::idleSeconds);
}

std::vector<TracedLockSummary> NodeSummarizer::locks()
{
    std::vector<TracedLockSummary> summaries;
    summaries.reserve(m_node.keys().all().size());
    std::vector<const TracedKey*> refusing;
    for (const auto& [id, key] : m_node.settledKeys()) {
        // A hold that expired in silence stays in the report, because its holder may still return to it.
        const bool isIdleAndFree
            = key.trace.state() == TracedLock::State::Free && key.touchedUs == 0 && key.trace.counts().expiries == 0;
        if (isIdleAndFree && !key.isPinned && key.queued <= 0 && key.trace.waits().waitedWhileFreeUs() == 0)
            continue;
        const bool mayBeGuessed = (key.wasWritten || !key.trace.holds().empty()) && !key.wasReadHeld;
        const bool isLock = key.isLock() || (mayBeGuessed && guessFamily(key).own == Verdict::Lock);
        if (isLock && !m_node.isAuxiliary(key))
            addToGroup(summaries.emplace_back(summarize(id, key)));
        else if (!isLock && key.trace.usage().hasPlainCycle())
            ++m_doubtfulKeys;
        m_undecidedKeys += !isLock && key.trace.usage().mayProveToBeLock(key.trace) ? 1 : 0;
        // A script that counts the members of a log or a queue looks like a refused attempt.
        const bool mayRefuse = key.type == KeyType::String || key.collision.isEvident();
        if (!isLock && mayRefuse && key.mayBeStalled() && !m_node.isAuxiliary(key))
            refusing.push_back(&key);
    }
    addStalledKeys(summaries, refusing);
    addRetryLoops(summaries);
    m_otherFields = dropRedundantMembers(summaries);
    for (const TracedLockSummary& summary : summaries) {
        if (const TracedLock& lock = summary.lock; hasOnlySleepingWaiters(lock)
            && m_stalledKeys.size() < mostStalledKeys && isInTraceScope(m_scope, lock.database, lock.key, lock.family))
            m_stalledKeys += lock;
        for (const TracedWait* wait : summary.waits) {
            if (wait->token.owner != 0)
                m_peerOfThread[wait->token.owner] = wait->peers.latest();
        }
    }
    for (TracedLockSummary& summary : summaries) {
        const TracedHold* hold = summary.soleHold();
        if (summary.lock.holders.isEmpty() && hold && hold->isCertain && !mayHaveBegunDuringTrace(summary, *hold))
            guessHolder(summary);
    }
    // An idle connection may just as well hold a lock that the trace does not know.
    if (m_node.knowsOtherLocks())
        guessIdleHolders(summaries);

    // The client that wrote the data holds nothing.
    for (TracedLockSummary& summary : summaries) {
        if (summary.lock.holdsData)
            summary.lock.holders.clear();
    }
    return summaries;
}

/// A stalled key shows no release of its own, so similar keys and the refused attempts decide whether it is a lock.
void NodeSummarizer::addStalledKeys(
    std::vector<TracedLockSummary>& summaries, const std::vector<const TracedKey*>& refusing)
{
    QHash<std::pair<qint32, QByteArray>, KeyCounts> groups; // filled on first use
    for (const TracedKey* key : refusing) {
        TracedLockSummary summary = summarize(key->id, *key);
        const TracedLock& lock = summary.lock;
        const bool isRefusedForever = !lock.ttlMs && lock.refusalsOnHold >= threshold::blockingRefusals;
        // One refusal by data is enough, because a job that runs once a minute may not try again during the trace.
        if ((!isRefusedForever && lock.waitingCount <= 0 && !lock.holdsData) || nameSenseOf(lock.key).ofOutcome
            || knownRoleOf(lock.key, FamilyId::None).role != LockRole::Mutex)
            continue;
        if (groups.isEmpty())
            groups = countsByGroup(m_node.keys());
        const KeyCounts similar = groups.value({ lock.database, groupPatternOf(lock.key) });
        const bool arePeersReleased
            = similar.releases >= threshold::conclusiveReleases && 2 * similar.releases > similar.acquisitions;
        const bool hasLostTtl = isRefusedForever && lock.leaseMs > 0;
        if (lock.refusalsOnHold > 0 && mayBeLockValue(traceView(key->token)) && (arePeersReleased || hasLostTtl)) {
            addToGroup(summaries.emplace_back(std::move(summary)));
        } else if ((arePeersReleased
                       || (similar.acquisitions < threshold::conclusiveAcquisitions && !isReadAsDefault(*key)))
            && m_stalledKeys.size() < mostStalledKeys
            && isInTraceScope(m_scope, lock.database, lock.key, lock.family)) {
            addWaitedTime(summary);
            m_stalledKeys += lock;
        }
    }
}

TracedLock NodeSummarizer::summarize(quint64 id, const RetryLoop& loop) const
{
    TracedLock lock;
    lock.id = id;
    lock.key = loop.key;
    lock.database = loop.database;
    lock.family = tracedFamilyName(m_registry, FamilyId::None, loop.type);
    lock.observedMs = (m_node.nowUs() - loop.sinceUs) / traceMillisecond;
    if (loop.ttlMs >= 0)
        lock.ttlMs = loop.ttlMs;
    const bool blocks = loop.style == RetryLoop::Style::Blocking;
    // A gauge of running requests also rises and falls at once, while a slow request keeps it above 0.
    const LockWord word = lockWordIn(loop.key);
    lock.isExhaustedCounter = blocks
        ? word == LockWord::Semaphore
        : loop.style == RetryLoop::Style::Undoing && (loop.takesByRemoval || word >= LockWord::Semaphore);
    lock.onlyChecked = loop.style == RetryLoop::Style::Reading;
    // A connection may serve several threads.
    lock.isWaiterCountExact = false;
    lock.waiterCount = lock.waitingCount
        = std::ranges::count_if(loop.waiters(m_node.nowUs()), [&](const RetryLoop::Client* client) {
              const ListedClient* listed = m_node.listedClient(client->peer->address);
              // MONITOR does not show that a blocking command has returned.
              const bool hasReturned = blocks && m_node.clientsListedUs() > client->lastUs
                  && !(listed && listed->isBlocked)
                  && (client->requests == 1 || m_node.nowUs() - client->lastUs > slowestTracedRetryUs);
              return !hasReturned && !isLockscopeClientName(listed ? listed->name : client->peer->name);
          });
    return lock;
}

/// Adds the clients of each loop to the lock that they wait for, or else reports the loop's key as stalled.
void NodeSummarizer::addRetryLoops(std::vector<TracedLockSummary>& summaries)
{
    for (const auto& [id, loop] : m_node.loops().all()) {
        if (!loop.isClosed() || m_stalledKeys.size() >= mostStalledKeys)
            continue;
        const TracedLock stalled = summarize(id, loop);
        if (stalled.waiterCount == 0 || knownRoleOf(loop.key, FamilyId::None).role != LockRole::Mutex)
            continue;
        const bool isAuxiliary
            = m_registry.isAuxiliary(loop.key, loop.style == RetryLoop::Style::Blocking ? KeyType::List : loop.type);
        const auto owner = std::ranges::find_if(summaries, [&](const TracedLockSummary& summary) {
            return summary.lock.id == stalled.id || (isAuxiliary && hasAuxiliaryKey(summary, stalled));
        });
        if (owner != summaries.end()) {
            TracedLock& lock = owner->lock;
            if (lock.waiterCount > 0 || (stalled.onlyChecked && (isAuxiliary || loop.type == KeyType::String))
                || knownRoleOf(lock.key, owner->key->family).role != LockRole::Mutex)
                continue;
            if (isAuxiliary && lock.state == TracedLock::State::Held) {
                lock.queued = lock.waiterCount = lock.waitingCount = stalled.waiterCount;
                lock.isWaiterCountExact = false;
                continue;
            }
        }
        // Progress displays also read flags such as `import:running`, and those that expire clear by themselves.
        const bool isHarmless
            = stalled.onlyChecked && (isAuxiliary || (lockWordIn(loop.key) < LockWord::Semaphore && stalled.ttlMs));
        if (!isHarmless && isInTraceScope(m_scope, stalled.database, stalled.key, stalled.family))
            m_stalledKeys += stalled;
    }
}

void NodeSummarizer::addToGroup(TracedLockSummary& summary)
{
    const TracedLock& lock = summary.lock;
    const KeyTally tally = addWaitedTime(summary);
    if (isInTraceScope(m_scope, lock.database, lock.key, lock.family))
        m_groups.add(lock.database, lock.key, summary.key->trace, tally, lock.isRecognised);
}

const TracedKey* NodeSummarizer::wholeKeyOf(const TracedKey& member) const
{
    return findValue(m_node.keys().all(), traceKeyId(member.database, traceView(member.key)));
}

FamilyMatch NodeSummarizer::guessFamily(const TracedKey& key) const
{
    if (const TracedKey* whole = key.isCounter ? wholeKeyOf(key) : nullptr; whole && whole->isRecognised)
        return { whole->family, {}, Verdict::Lock };
    if (std::exchange(key.wasExamined, true))
        return key.guess;
    KeySample sample { key.key, {}, key.leaseMs };
    sample.type = key.type;
    sample.serverMs = m_node.nowUs() / traceMillisecond;
    if (key.type == KeyType::String) {
        sample.value = key.token;
    } else {
        const auto score = double(sample.serverMs + std::max<qint64>(key.leaseMs, 0));
        sample.elements = { { key.token, key.type == KeyType::Hash ? "1" : "", score } };
        if (!key.member.isEmpty())
            sample.elements = { { key.member, key.token, score } };
        if (!key.companion.name.isEmpty())
            sample.elements.push_back(key.companion);
        sample.size = sample.elements.size();
    }
    key.guess = key.token.isEmpty() ? FamilyMatch() : m_registry.recognise(sample);
    return key.guess;
}

TracedLockSummary NodeSummarizer::summarize(quint64 id, const TracedKey& key) const
{
    TracedLockSummary summary;
    summary.node = &m_node;
    summary.key = &key;
    summary.clockOffsetMs = m_clockOffsetMs;
    TracedLock& lock = summary.lock;
    lock.id = id;
    lock.key = key.key;
    lock.database = key.database;
    lock.node = m_node.name();
    const FamilyMatch match = key.isRecognised ? FamilyMatch { key.family, {}, Verdict::Lock } : guessFamily(key);
    lock.isRecognised = match.own == Verdict::Lock;
    lock.family = tracedFamilyName(m_registry, match.id, key.type);
    lock.state = key.trace.state();
    lock.idleSeconds = key.idleSeconds;
    const KeyCounts& counts = key.trace.counts();
    lock.acquisitions = counts.acquisitions;
    lock.renewals = counts.renewals;
    lock.releases = counts.releases;
    lock.expiries = counts.expiries;
    lock.rejectedAttempts = key.trace.usage().misses().rejectedAttempts;
    lock.wrongTypeCalls = key.trace.usage().misses().wrongTypeCalls;
    lock.checkedExpiries = counts.checkedExpiries;
    lock.lateReads = key.trace.mistakes().lateReads();
    lock.contendedExpiries = counts.contendedExpiries;
    lock.longestReleasedHoldMs = key.trace.counts().longestReleasedUs / traceMillisecond;
    lock.failedAttempts = key.trace.waits().failedAttempts();
    lock.refusedRenewals = key.trace.mistakes().refusedRenewals();
    // The count is that of the latest survey that found the lock held.
    lock.queued = lock.state == TracedLock::State::Free ? std::min<qint64>(key.queued, 0) : key.queued;
    addWaiters(summary);
    addHolds(summary);
    addEarlierHolds(summary);
    if (lock.state == TracedLock::State::Unknown && !lock.waiters.isEmpty())
        lock.state = TracedLock::State::Held;
    lock.refusalsOnHold = lock.state == TracedLock::State::Free ? 0 : key.trace.waits().refusalsOnHold();
    addTimes(summary);
    addUsage(summary);
    return summary;
}

void NodeSummarizer::addWaiters(TracedLockSummary& summary) const
{
    TracedLock& lock = summary.lock;
    const CurrentWaits waits = currentWaits(m_node, summary.key->trace, summary.key->queued);
    for (const CurrentWait& current : waits.clients) {
        const TracedWait& wait = *current.wait;
        // A single attempt does not show that the client has been waiting ever since.
        const bool isBrief = current.attempts == 1 && wait.parkedUntilUs == 0 && !wait.readsTtl;
        const qint64 waitingUs
            = std::clamp<qint64>(m_node.nowUs() - current.sinceUs, 0, isBrief ? 2 * traceSecond : traceNever);
        summary.waits.push_back(&wait);
        const bool isSubscribed = current.isAsleep && wait.hasAskedTwice && wait.style == TracedWaiter::Style::Polling;
        lock.waiters.append({ describeTracedPeer(m_node, *wait.peers.latest(), m_scope.names, wait.token),
            isSubscribed ? TracedWaiter::Style::Subscribed : wait.style, current.attempts, waitingUs / traceMillisecond,
            {}, current.isWaiting });
        if (current.isAsleep || (current.isWaiting && wait.onlyReads))
            summary.presentWaits.push_back(&wait);
    }
    lock.hasUnexplainedReads = waits.hasUndecidedReaders && summary.waits.empty() && lock.queued <= 0;
    lock.onlyChecked = lock.hasUnexplainedReads
        || (!summary.waits.empty() && std::ranges::all_of(summary.waits, &TracedWait::onlyReads));
    // The threads of a process share one subscription.
    lock.waiterCount = std::max(waits.threads, lock.queued);
    lock.waitingCount = std::max(waits.waitingThreads, lock.queued);
    // A client that reads the value after its refusal has got what it wanted, however often it returns.
    if (isReadAsDefault(*summary.key) && !summary.key->trace.isUsedAsLock() && !hasLockLikeName(lock.key))
        lock.waitingCount = 0;
    lock.isWaiterCountExact
        = waits.isExact && lock.queued <= waits.threads && !m_node.keys().hasReached(TraceLimit::NotableKeys);
}

void NodeSummarizer::addTimes(TracedLockSummary& summary) const
{
    TracedLock& lock = summary.lock;
    const KeyTrace& trace = summary.key->trace;
    const TracedHold* hold = summary.soleHold();
    lock.isLeaseFromHolder = hold && hold->isCertain && hold->leaseUs >= traceMillisecond;
    qint64 leaseMs = (lock.isLeaseFromHolder ? hold->leaseUs : trace.leaseUs()) / traceMillisecond;
    for (const TracedWait* wait : summary.waits) {
        // A refused script does not use its TTL argument. One that is in seconds is less than the remaining TTL.
        const bool isTtl = lock.ttlMs && wait->ttlArgument >= std::max<qint64>(*lock.ttlMs, 1000)
            && wait->ttlArgument <= longestTtlArgumentMs;
        if (leaseMs <= 0)
            leaseMs = wait->leaseUs > 0 ? wait->leaseUs / traceMillisecond : (isTtl ? wait->ttlArgument : 0);
    }
    lock.leaseMs = leaseMs > 0 ? leaseMs : -1;
    if (lock.state != TracedLock::State::Held)
        return;
    // Without a known hold, only the waiters show that the lock has not changed hands.
    const qint64 heldUs = traceMillisecond * (lock.heldMs ? *lock.heldMs : lock.waiters.value(0).waitingMs);
    const qint64 changedUs
        = std::max(trace.changedUs(), lock.heldMs ? 0 : trace.waits().lastPossibleAcquisitionUs(summary.waits));
    lock.observedMs = std::max<qint64>(std::min(heldUs, m_node.nowUs() - changedUs), 0) / traceMillisecond;
}

qint64 NodeSummarizer::reportedMs(qint64 timeUs) const
{
    return timeUs == 0 ? 0 : timeUs / traceMillisecond + m_clockOffsetMs;
}

void NodeSummarizer::addHolds(TracedLockSummary& summary) const
{
    TracedLock& lock = summary.lock;
    const std::vector<TracedHold>& holds = summary.key->trace.holds();
    if (holds.empty())
        return;
    const TracedHold& oldest = *std::ranges::min_element(holds, {}, &TracedHold::sinceUs);
    lock.heldMs = std::max<qint64>(m_node.nowUs() - oldest.sinceUs, 0) / traceMillisecond;
    lock.isHeldExact = oldest.isExact && !summary.key->trace.hasDroppedHolds();
    const qint64 expiresUs = std::ranges::max_element(holds, {}, &TracedHold::expiresUs)->expiresUs;
    if (expiresUs != traceNever)
        lock.ttlMs = (expiresUs - m_node.nowUs()) / traceMillisecond;
    for (const TracedHold& hold : holds) {
        if (hold.token.id != 0)
            lock.tokenIds.append(hold.token.id);
        // In a live trace, a reading confirms or refutes an assumed holder within a second.
        const PeerRef& peer = hold.peers.latest();
        if (!peer || (!hold.isCertain && m_node.isLive() && !summary.key->isUnreadable))
            continue;
        lock.holders.append({ describeTracedPeer(m_node, *peer, m_scope.names, hold.token),
            hold.isCertain && hold.isPeerCertain ? TraceCertainty::Observed : TraceCertainty::Probable, hold.token.id,
            hold.isCertain ? reportedMs(hold.lastActiveUs) : 0, reportedMs(hold.lastRenewedUs),
            m_node.isConnected(*peer), hold.renewalIntervalUs / traceMillisecond });
        addClosedConnection(lock.holders.last(), hold);
    }
    // A scan identifies the holder of a counter by another field.
    if (const TracedKey* whole = summary.key->isCounter ? wholeKeyOf(*summary.key) : nullptr;
        whole && whole->trace.holds().size() == 1 && !whole->trace.needsReading())
        lock.tokenIds = { whole->trace.holds().front().token.id };
    const qint64 leaseUs = summary.waits.empty() ? 0 : summary.waits.front()->leaseUs;
    if (leaseUs > 0 && expiresUs != traceNever && expiresUs - leaseUs < m_node.firstUs())
        summary.presumedWriteUs = expiresUs - leaseUs;
}

void NodeSummarizer::addClosedConnection(TracedHolder& holder, const TracedHold& hold) const
{
    const auto wasOutlived = [&hold](const PeerRef& peer) {
        return peer->closedUs > peer->lastSeenUs && peer->closedUs < hold.lastRenewedUs;
    };
    holder.hasOutlivedConnection = std::ranges::any_of(hold.peers.all(), wasOutlived);
    if (holder.isConnected.value_or(true))
        return;

    const TracePeer& peer = *hold.peers.latest();
    const qint64 closedUs = peer.closedUs >= peer.lastSeenUs ? peer.closedUs : m_node.clientsListedUs();
    const qint64 openUs = std::max(peer.listedUs, peer.lastSeenUs);
    holder.closedMs = reportedMs(closedUs);
    holder.closedWithinMs = (closedUs - openUs) / traceMillisecond;

    // The server closes a connection only after its timeout has passed, so the times allow for no more than that.
    const qint64 timeoutSeconds = m_node.idleTimeoutSeconds();
    holder.mayHaveTimedOut = timeoutSeconds > 0
        ? closedUs - peer.lastSeenUs >= timeoutSeconds * traceSecond
        : mayBeIdleTimeout((openUs - peer.lastSeenUs) / traceSecond, (closedUs - openUs) / traceSecond, timeoutSeconds);
}

void NodeSummarizer::addEarlierHolds(TracedLockSummary& summary) const
{
    constexpr qsizetype mostEarlierHolders = 4;
    TracedLock& lock = summary.lock;
    const KeyTrace& trace = summary.key->trace;
    const KeyWaits& waits = trace.waits();
    lock.overwritten = trace.counts().overwritten;
    lock.lastRefusalMs = reportedMs(waits.lastRefusalUs());
    lock.refusalSpanMs = (waits.lastRefusalUs() - waits.firstRefusalUs()) / traceMillisecond;

    // Most keys with an ID are used once.
    const bool isUsedAgain = lock.acquisitions > 1 || lock.failedAttempts > 0 || !trace.holds().empty();
    if (!isUsedAgain)
        return;
    for (const auto& [id, client] : waits.tally().clients()) {
        const bool hasHeld = client.peer && client.sums.holds.count() + client.sums.earlierHolds.count > 0;
        if (hasHeld && !client.peer->isAnonymous && lock.earlierHolders.size() < mostEarlierHolders)
            lock.earlierHolders += describeTracedPeer(m_node, *client.peer, m_scope.names, {});
    }
}

/// The connections that have been silent since about that time and whose last command can acquire a lock.
std::span<const ListedClient* const> NodeSummarizer::idleClientsSince(qint64 timeUs) const
{
    const qint64 ageUs = m_node.clientsListedUs() - timeUs;
    if (timeUs == 0 || ageUs < 2 * traceSecond)
        return {};
    const auto idleUs = [](const ListedClient* client) { return client->idleSeconds * traceSecond; };
    const auto first = std::ranges::lower_bound(m_idleClients, ageUs - idleToleranceUs, {}, idleUs);
    const auto last = std::ranges::upper_bound(m_idleClients, ageUs + idleToleranceUs, {}, idleUs);
    return { first, last };
}

/// Uses the token to find a holder that sent no command for its lock during the trace.
void NodeSummarizer::guessHolder(TracedLockSummary& summary)
{
    const TracedHold& hold = *summary.soleHold();
    if (const auto thread = m_peerOfThread.find(hold.token.owner); thread != m_peerOfThread.end()) {
        TracedHolder holder;
        holder.certainty = TraceCertainty::Probable;
        holder.tokenId = hold.token.id;
        holder.client = describeTracedPeer(m_node, *thread->second, m_scope.names, hold.token);
        summary.lock.holders.append(holder);
        return;
    }
    if (!m_node.clients() || traceTokenId(summary.key->token) != hold.token.id)
        return;
    if (!m_clientIndex) {
        std::vector<ServerClient> clients;
        for (const ListedClient& client : *m_node.clients())
            clients.push_back({ client.address, client.name });
        m_clientIndex.emplace(clients);
    }
    const std::optional<ClientIndex::Match> named = m_clientIndex->find(summary.key->token);
    const ListedClient* client = named ? m_node.listedClient(named->address) : nullptr;
    if (client && !client->address.startsWith('/') && !isYoungerThanLock(*client, m_node, summary))
        addListedHolder(summary, *client);
}

/// Names a connection that fell silent when a lock was written, unless another explanation is equally good.
void NodeSummarizer::guessIdleHolders(std::vector<TracedLockSummary>& summaries) const
{
    std::vector<const TracedLockSummary*> contended;
    std::unordered_map<const ListedClient*, int> matchedLocks;
    std::vector<std::pair<TracedLockSummary*, const ListedClient*>> guesses;
    for (TracedLockSummary& summary : summaries) {
        if (!summary.waits.empty())
            contended.push_back(&summary);
        const TracedHold* hold = summary.soleHold();
        if (!hold || !summary.lock.holders.isEmpty() || mayHaveBegunDuringTrace(summary, *hold))
            continue;
        std::vector<const ListedClient*> clients;
        std::ranges::copy_if(idleClientsSince(lastLockWriteUs(summary)), std::back_inserter(clients),
            [&summary](const ListedClient* client) { return fitsAcquisition(*client, summary); });
        for (const ListedClient* client : clients)
            ++matchedLocks[client];
        // A contended lock is acquired just after the previous holder's release script, which looks the same.
        const bool mayBeRelease = summary.key->trace.acquiringVerb() == MonitorVerb::Script;
        if (clients.size() == 1 && !mayBeRelease && !isYoungerThanLock(*clients.front(), m_node, summary))
            guesses.emplace_back(&summary, clients.front());
    }
    for (const auto& guess : guesses) {
        TracedLockSummary& summary = *guess.first;
        const auto hasRival = [&summary](const TracedLockSummary* other) { return couldWaiterHold(*other, summary); };
        if (matchedLocks[guess.second] > 1 || std::ranges::any_of(contended, hasRival))
            continue;
        addListedHolder(summary, *guess.second);
    }
}

void NodeSummarizer::addListedHolder(TracedLockSummary& summary, const ListedClient& client) const
{
    TracedHolder holder;
    holder.client = { client.address, client.name, client.library, m_scope.names.nameOf(client.address), {} };
    holder.certainty = TraceCertainty::Probable;
    holder.tokenId = summary.soleHold()->token.id;
    holder.isConnected = true;
    summary.lock.holders.append(holder);
}

} // namespace lockscope
