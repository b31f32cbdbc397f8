// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/verifyqueue.h"

#include "base/async/singleshot.h"
#include "base/heap.h"
#include "families/familyregistry.h"
#include "families/heuristics/plainfamily.h"
#include "families/model/jobname.h"
#include "families/model/tokenshape.h"
#include "locks/changes/lockprefetch.h"
#include "locks/lockage.h"

namespace lockscope {

namespace {

constexpr int batchKeys = 500;
/// Most keys in flight that events and deadlines bring.
constexpr int mostNeededInFlight = 1000;
/// Of the budget, what is less urgent gets at least one part in this many.
constexpr int shareDivisor = 4;
constexpr size_t prefetchedKeys = LockPrefetch::batchSize;
constexpr size_t leastPlaces = 1024;
constexpr qint64 unsentLimit = 4 * 1024 * 1024;

/// A key that changes between every two of our commands is given up until its next event.
constexpr int mostTornReads = 3;

KeyReading::Outcome outcomeOf(const Error& error)
{
    if (error.serverCode == "MOVED" || error.serverCode == "ASK")
        return KeyReading::Outcome::Elsewhere;
    return error.kind == ErrorKind::Permission ? KeyReading::Outcome::Hidden : KeyReading::Outcome::Failed;
}

} // namespace

VerifyQueue::VerifyQueue(
    Connection& connection, const Clock& clock, LoadBudget& budget, ReadingHandler handler, QObject* parent)
    : QObject(parent)
    , m_connection(connection)
    , m_clock(clock)
    , m_budget(budget)
    , m_handler(std::move(handler))
    , m_serverClock(clock)
{
    // Sending waits for the end of the event-loop turn, so that `set` and `expire` of one SET PX are one read.
    setUpSingleShot(m_pumpTimer, this, &VerifyQueue::pump);
    m_budgetTimer.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_budgetTimer, this, &VerifyQueue::pump);
}

bool VerifyQueue::contains(QByteArrayView key) const { return m_index.contains(HashedKey::borrow(key)); }

bool VerifyQueue::hasUnreadChange(QByteArrayView key) const
{
    const auto known = m_index.constFind(HashedKey::borrow(key));
    return known != m_index.constEnd() && (m_entries[*known].hints.byEvent || m_entries[*known].later.byEvent);
}

std::function<bool(QByteArrayView)> VerifyQueue::unreadChanges() const
{
    std::vector<size_t> hashes;
    for (auto queued = m_index.cbegin(); queued != m_index.cend(); ++queued) {
        if (const Entry& entry = m_entries[*queued]; entry.hints.byEvent || entry.later.byEvent)
            hashes.push_back(qHash(queued.key()));
    }
    std::ranges::sort(hashes);

    return [sorted = std::move(hashes)](
               QByteArrayView key) { return std::ranges::binary_search(sorted, qHash(HashedKey::borrow(key))); };
}

quint32 VerifyQueue::newEntry(QByteArrayView key)
{
    quint32 index = 0;
    if (m_free.empty()) {
        index = quint32(m_entries.size());
        m_entries.emplace_back();
    } else {
        index = m_free.back();
        m_free.pop_back();
    }
    Entry& entry = m_entries[index];
    entry = Entry();
    entry.reading.sample.key = key.toByteArray();
    entry.ticket = ++m_lastTicket;
    m_index.insert(HashedKey(entry.reading.sample.key), index);
    return index;
}

void VerifyQueue::request(QByteArrayView key, Priority priority, const ChangeHints& hints, bool asking)
{
    const auto known = m_index.constFind(HashedKey::borrow(key));
    const bool isNew = known == m_index.constEnd();
    const quint32 index = isNew ? newEntry(key) : *known;
    Entry& entry = m_entries[index];
    m_merged += !isNew && hints.byEvent;
    if (asking && !entry.inFlight)
        entry.asking = true;
    if (hints.byPass && !entry.ofPass) {
        entry.ofPass = true;
        ++m_passBacklog;
    }
    if (entry.inFlight) {
        // Whoever only wants to look is served by the answer to come; whoever knows of a change is not.
        const bool needsMore = entry.plan.checksTtlFirst && hints.routine < entry.hints.routine;
        if (hints.byEvent || priority == Priority::Urgent || needsMore) {
            if (!entry.again)
                entry.later.routine = hints.routine;
            entry.later.merge(hints);
            entry.again = true;
            entry.priority = std::min(entry.priority, priority);
        }
        return;
    }
    if (isNew)
        entry.hints.routine = hints.routine;
    entry.hints.merge(hints);
    if (!isNew && priority >= entry.priority)
        return;
    entry.priority = priority;
    enqueue(index);
}

void VerifyQueue::enqueue(quint32 index)
{
    // A place left behind in a queue of lower priority is told by its ticket.
    Entry& entry = m_entries[index];
    entry.ticket = ++m_lastTicket;
    std::deque<Place>& places = m_queues[size_t(entry.priority)];
    places.push_back({ index, entry.ticket });
    if (places.size() > 2 * m_entries.size() + leastPlaces)
        dropStalePlaces(places);
    schedule();
}

// While nothing can be sent, keys that come and go would fill a queue with places that nobody needs any more.
void VerifyQueue::dropStalePlaces(std::deque<Place>& places) const
{
    std::erase_if(places, [this](const Place& place) { return m_entries[place.entry].ticket != place.ticket; });
}

void VerifyQueue::cancel(QByteArrayView key)
{
    const auto known = m_index.constFind(HashedKey::borrow(key));
    if (known == m_index.constEnd())
        return;
    Entry& entry = m_entries[*known];
    if (!entry.inFlight) {
        release(*known);
        return;
    }
    entry.ignored = true;
    entry.again = false;
    entry.later = ChangeHints();
}

void VerifyQueue::clear()
{
    forgetEntries();
    m_neededInFlight = m_optionalInFlight = 0;
    m_sent.clear();
    m_prefetchedReplies = 0;
    m_passBacklog = 0;
    m_memoryRefused = m_idleRefused = false;
}

/// A pass leaves room for its backlog, which may be megabytes.
void VerifyQueue::giveRoomBack()
{
    constexpr size_t worthKeeping = 4096; // entries
    if (m_index.isEmpty() && m_entries.size() > worthKeeping)
        forgetEntries();
}

void VerifyQueue::forgetEntries()
{
    m_entries = std::deque<Entry>();
    clearFully(m_free);
    m_index = {};
    m_queues = {};
}

void VerifyQueue::schedule()
{
    if (!m_pumpTimer.isActive())
        m_pumpTimer.start(0);
}

bool VerifyQueue::takeNext(Priority priority, quint32& index)
{
    std::deque<Place>& queue = m_queues[size_t(priority)];
    while (!queue.empty()) {
        const Place place = queue.front();
        queue.pop_front();
        index = place.entry;
        if (m_entries[index].ticket == place.ticket)
            return true;
    }
    return false;
}

void VerifyQueue::prefetchFirstOf(const std::deque<Place>& places)
{
    std::array<QByteArrayView, prefetchedKeys> keys {};
    size_t count = 0;
    for (size_t i = 0; i < std::min(places.size(), prefetchedKeys); ++i) {
        if (const Entry* entry = awaited(places[i].entry, places[i].ticket))
            keys[count++] = entry->reading.sample.key;
    }
    if (m_prefetch)
        m_prefetch(std::span(keys).first(count));
}

/// Call once for each read that ends.
void VerifyQueue::prefetchForReplies()
{
    if (m_prefetchedReplies == 0) {
        prefetchFirstOf(m_sent);
        m_prefetchedReplies = std::min(m_sent.size(), prefetchedKeys);
        m_sent.erase(m_sent.begin(), m_sent.begin() + ptrdiff_t(m_prefetchedReplies));
    }
    m_prefetchedReplies -= m_prefetchedReplies > 0 ? 1 : 0;
}

int VerifyQueue::sendFrom(Priority priority, int most)
{
    quint32 index = 0;
    int sent = 0;
    while (sent < most && takeNext(priority, index)) {
        if (size_t(sent) % prefetchedKeys == 0)
            prefetchFirstOf(m_queues[size_t(priority)]);
        m_entries[index].first = sent == 0;
        m_entries[index].optional = priority >= Priority::Visible;
        send(index);
        ++sent;
    }
    m_budget.charge(sent);
    return sent;
}

void VerifyQueue::pump()
{
    giveRoomBack();
    if (std::exchange(m_passShrunk, false))
        Q_EMIT passBacklogShrunk();
    if (!m_connection.isReady() || m_connection.unsentBytes() > unsentLimit)
        return;
    int room = std::min(batchKeys, mostNeededInFlight - m_neededInFlight);
    room -= sendFrom(Priority::Urgent, room);
    sendFrom(Priority::Normal, room);
    pumpWithinBudget();
}

/// What the less urgent get of `allowed` keys. Where that is less than one key for each, all of it every `turns`.
int VerifyQueue::shareOf(int allowed, int turns) const
{
    const bool isItsTurn = m_turn % turns == 0;
    return allowed >= shareDivisor ? allowed / shareDivisor : isItsTurn ? allowed : 0;
}

/// What has just changed matters more than what was there, and what is not known yet more than what is; but neither
/// must starve the rest.
void VerifyQueue::sendWithinBudget(int allowed)
{
    ++m_turn;
    const bool areChangesWaiting = isWaiting(Priority::Changed) || isWaiting(Priority::Flood);
    const bool isRestWaiting = isWaiting(Priority::Unknown) || isWaiting(Priority::Background);
    const int forRest = isRestWaiting ? shareOf(allowed, shareDivisor) : 0;
    allowed -= sendFrom(Priority::Changed, allowed - forRest);
    allowed -= sendFrom(Priority::Flood, allowed - forRest);

    const int turns = areChangesWaiting ? shareDivisor * shareDivisor : shareDivisor;
    const int forKnown = isWaiting(Priority::Background) ? shareOf(allowed, turns) : 0;
    allowed -= sendFrom(Priority::Unknown, allowed - forKnown);
    sendFrom(Priority::Background, allowed);
}

void VerifyQueue::pumpWithinBudget()
{
    if (m_budget.isLimited()) {
        const TrafficCounters traffic = m_connection.traffic();
        m_budget.noteBytes(traffic.bytesSent + traffic.bytesReceived);
    }
    const int window = m_budget.window();
    int allowed = std::min({ m_budget.keysAtOnce(), m_budget.available(), std::max(window - m_optionalInFlight, 0) });
    allowed -= sendFrom(Priority::Visible, allowed);

    // A long queue would otherwise send each key by itself, as soon as the budget allows one.
    const bool isQueueLong = waiting(Priority::Changed) + waiting(Priority::Flood) >= size_t(m_budget.fullBatch());
    const int leastBatch = isQueueLong ? m_budget.fullBatch() : 1;
    if (m_budget.available() >= leastBatch)
        sendWithinBudget(allowed);

    const bool waiting = std::any_of(m_queues.begin() + int(Priority::Visible), m_queues.end(),
        [](const std::deque<Place>& places) { return !places.empty(); });
    const bool isNeededWaiting = isWaiting(Priority::Urgent) || isWaiting(Priority::Normal);
    if (isNeededWaiting && m_neededInFlight < mostNeededInFlight) {
        schedule();
        return;
    }
    if (!waiting || m_optionalInFlight >= window)
        return; // the next answer, or the next request, goes on
    const Milliseconds wait = m_budget.waitTime(leastBatch);
    if (wait.count() == 0)
        schedule();
    else if (!m_budgetTimer.isActive())
        m_budgetTimer.start(wait);
}

void VerifyQueue::send(quint32 index)
{
    Entry& entry = m_entries[index];
    entry.inFlight = true;
    m_sent.push_back({ index, entry.ticket });
    ++(entry.optional ? m_optionalInFlight : m_neededInFlight);
    const QByteArray& key = entry.reading.sample.key;
    const bool isRoutine = m_planner && entry.hints.routine != Routine::No && !entry.asking;
    entry.plan = isRoutine ? m_planner->plan(key, entry.hints.routine) : ReadPlan();
    if (entry.plan.asksIdleTime && !m_idleRefused)
        sendIdleRead(index, &KeyReading::probedIdleSeconds);
    if (entry.plan.checksTtlFirst) {
        entry.reading.sentAt = m_clock.now();
        sendTtlRead(index);
    } else if (m_screen && !entry.asking && m_screen->screens(key, entry.hints)) {
        sendScreening(index);
    } else {
        sendRead(index, m_knownType ? m_knownType(key, entry.hints) : KeyType::String);
    }
}

void VerifyQueue::sendScreening(quint32 index)
{
    Entry& entry = m_entries[index];
    const QByteArray key = entry.reading.sample.key;
    const quint32 ticket = entry.ticket;
    entry.reading.sentAt = m_clock.now();
    m_connection.send({ "PTTL", key }, [this, index, ticket](const Result<ReplyView>& reply) {
        if (Entry* const asked = awaited(index, ticket); asked && reply)
            asked->reading.sample.ttlMs = reply->toInteger(-1);
    });
    readKeyKind(m_connection, key, !m_memoryRefused, [this, index, ticket](const KeyKind& kind) {
        if (awaited(index, ticket))
            receiveScreening(index, kind);
    });
}

void VerifyQueue::receiveScreening(quint32 index, const KeyKind& kind)
{
    const Entry& entry = m_entries[index];
    const KeySample& sample = entry.reading.sample;
    m_memoryRefused = m_memoryRefused || (kind.memoryRefused && !kind.error);
    if (kind.error || !m_screen)
        sendRead(index, KeyType::String); // reports the error as for any other key
    else if (!kind.exists)
        finish(index, KeyReading::Outcome::Missing);
    else if (kind.type == KeyType::Other || !m_screen->admits(sample.key, kind, sample.ttlMs, entry.hints))
        finish(index, KeyReading::Outcome::OtherType);
    else
        sendRead(index, kind.type, kind.bytes);
}

void VerifyQueue::sendRead(quint32 index, KeyType type, qint64 bytes)
{
    const Entry& entry = m_entries[index];
    // A key that an event has named was accessed a moment ago.
    if (m_isKnown && !m_idleRefused && !entry.hints.byEvent && !m_isKnown(entry.reading.sample.key))
        sendIdleRead(index, &KeyReading::idleSeconds);
    if (m_planner && !entry.hints.byEvent && !entry.asking)
        m_planner->prepareValueRead(entry.reading.sample.key, entry.hints, entry.plan);
    if (type == KeyType::String)
        sendStringRead(index);
    else if (type == KeyType::Other)
        sendKindRead(index);
    else
        sendStructureRead(index, type, bytes);
}

/// Must precede every other read of the key, which would reset the idle time.
void VerifyQueue::sendIdleRead(quint32 index, qint32 KeyReading::*result)
{
    Entry& entry = m_entries[index];
    entry.idleAskedAt = m_clock.now();
    if (entry.asking)
        sendAsking(m_connection);
    m_connection.send({ "OBJECT", "IDLETIME", entry.reading.sample.key },
        [this, index, ticket = entry.ticket, result](const Result<ReplyView>& reply) {
            Entry* const asked = awaited(index, ticket);
            if (!asked)
                return;
            asked->idleFailed = !reply && (isRefusal(reply.error()) || reply.error().serverCode == "ERR");
            if (reply && reply->kind() == ReplyKind::Integer)
                asked->reading.*result = qint32(std::clamp<qint64>(reply->toInteger(), -1, INT32_MAX));
        });
}

void VerifyQueue::sendStringRead(quint32 index)
{
    Entry& entry = m_entries[index];
    const QByteArray key = entry.reading.sample.key;
    entry.reading = KeyReading();
    entry.reading.sample.key = key;
    entry.reading.sentAt = m_clock.now();
    const bool full = m_explicitMatch || hasLockLikeName(key) || (m_isLockName && m_isLockName(key))
        || FamilyRegistry::builtIn().acceptsLongToken(key);
    static const QByteArray fullEnd = QByteArray::number(maximumTokenBytes);
    static const QByteArray shapeEnd = QByteArray::number(maximumShapeBytes);
    const quint32 ticket = entry.ticket;
    if (entry.asking)
        sendAsking(m_connection);
    m_connection.send({ "GETRANGE", key, "0", full ? fullEnd : shapeEnd },
        [this, index, ticket](const Result<ReplyView>& reply) { receiveValue(index, ticket, reply); });
    sendTtlRead(index);
}

void VerifyQueue::sendTtlRead(quint32 index)
{
    const Entry& entry = m_entries[index];
    if (entry.asking)
        sendAsking(m_connection);
    m_connection.send({ "PTTL", entry.reading.sample.key },
        [this, index, ticket = entry.ticket](const Result<ReplyView>& reply) { receiveTtl(index, ticket, reply); });
}

void VerifyQueue::receiveTtlCheck(quint32 index)
{
    Entry& entry = m_entries[index];
    KeyReading& reading = entry.reading;
    reading.receivedAt = m_clock.now();
    if (m_planner && m_planner->hasExpectedTtl(reading)) {
        reading.isUnchanged = true;
        reading.hasValue = false;
        return finish(index, KeyReading::Outcome::Present);
    }
    entry.plan.checksTtlFirst = false;
    reading.probedIdleSeconds = -1;
    m_budget.charge(1);
    sendRead(index, m_knownType ? m_knownType(reading.sample.key, entry.hints) : KeyType::String);
}

void VerifyQueue::sendKindRead(quint32 index)
{
    Entry& entry = m_entries[index];
    entry.reading.sentAt = m_clock.now();
    m_budget.charge(1);
    readKeyKind(
        m_connection, entry.reading.sample.key, !m_memoryRefused,
        [this, index, ticket = entry.ticket](const KeyKind& kind) {
            if (awaited(index, ticket))
                receiveKind(index, kind);
        },
        entry.asking);
}

void VerifyQueue::sendStructureRead(quint32 index, KeyType type, qint64 bytes)
{
    Entry& entry = m_entries[index];
    entry.reading.sentAt = m_clock.now();
    m_budget.charge(1);

    // If the key was first tried as a string, its idle time is two round trips older than its holder will be.
    const bool hasEarlierIdleTime = entry.reading.idleSeconds > 0;
    const qint64 earlierTtlMs = entry.reading.sample.ttlMs;
    const SteadyTime askedAt = entry.idleAskedAt;
    if (hasEarlierIdleTime && earlierTtlMs < 0 && m_keepsIdleTimes)
        sendIdleRead(index, &KeyReading::idleSeconds);

    auto read = [=, this, ticket = entry.ticket](StructureReading structure) {
        Entry* const asked = awaited(index, ticket);
        if (!asked)
            return;
        const auto elapsed = std::chrono::ceil<Milliseconds>(m_clock.now() - askedAt);
        if (hasEarlierIdleTime && !isSameLease(earlierTtlMs, structure.keyTtlMs, elapsed))
            asked->reading.idleSeconds = 0;
        receiveStructure(index, type, std::move(structure));
    };
    readStructure(m_connection, entry.reading.sample.key, type, std::move(read), entry.asking, bytes);
}

VerifyQueue::Entry* VerifyQueue::awaited(quint32 index, quint32 ticket)
{
    return index < m_entries.size() && m_entries[index].ticket == ticket ? &m_entries[index] : nullptr;
}

void VerifyQueue::receiveValue(quint32 index, quint32 ticket, const Result<ReplyView>& reply)
{
    Entry* entry = awaited(index, ticket);
    if (!entry)
        return;
    entry->reading.hasValue = reply.has_value();
    if (reply)
        entry->reading.sample.value = reply->toByteArray();
    else
        entry->reading.error = reply.error();
}

void VerifyQueue::receiveTtl(quint32 index, quint32 ticket, const Result<ReplyView>& reply)
{
    Entry* entry = awaited(index, ticket);
    if (!entry)
        return;
    KeyReading& reading = entry->reading;
    if (!reply) {
        reading.error = reply.error();
        finish(index, outcomeOf(reply.error()));
        return;
    }
    // The key is accessible, so the command was the problem: an LFU policy, an ACL or a proxy.
    m_idleRefused = m_idleRefused || entry->idleFailed;
    reading.sample.ttlMs = reply->toInteger();
    if (reading.sample.ttlMs == -2)
        finish(index, KeyReading::Outcome::Missing); // also where GETRANGE still saw it: it went in between
    else if (entry->plan.checksTtlFirst)
        receiveTtlCheck(index);
    else if (!reading.hasValue && reading.error->serverCode == "WRONGTYPE")
        sendKindRead(index);
    else if (!reading.hasValue && outcomeOf(*reading.error) != KeyReading::Outcome::Hidden)
        finish(index, outcomeOf(*reading.error));
    else
        checkIdleTime(index);
}

/// The idle time of a shared integer belongs to the value, not to the key.
void VerifyQueue::checkIdleTime(quint32 index)
{
    Entry& entry = m_entries[index];
    if (!entry.reading.hasValue)
        entry.reading.idleSeconds = -1;
    if (entry.reading.idleSeconds <= 0 || !mayBeSharedInteger(entry.reading.sample.value))
        return finishOrAsk(index);
    // Other watches take OBJECT REFCOUNT for a read of a lock (PollWatch), so it is not sent for every counter.
    if (m_planner && !m_planner->needsIdleTime(entry.reading)) {
        entry.reading.idleSeconds = -1;
        return finishOrAsk(index);
    }
    if (entry.asking)
        sendAsking(m_connection);
    m_connection.send({ "OBJECT", "REFCOUNT", entry.reading.sample.key },
        [this, index, ticket = entry.ticket](const Result<ReplyView>& reply) {
            Entry* const asked = awaited(index, ticket);
            if (!asked)
                return;
            if (!reply || reply->toInteger() != 1)
                asked->reading.idleSeconds = -1;
            finishOrAsk(index);
        });
}

void VerifyQueue::receiveKind(quint32 index, const KeyKind& kind)
{
    Entry& entry = m_entries[index];
    m_memoryRefused = m_memoryRefused || kind.memoryRefused;
    if (kind.error) {
        entry.reading.error = *kind.error;
        finish(index, outcomeOf(*kind.error));
    } else if (!kind.exists) {
        finish(index, KeyReading::Outcome::Missing);
    } else if (kind.type == KeyType::String && ++entry.torn < mostTornReads) {
        sendStringRead(index);
    } else if (kind.type == KeyType::String || kind.type == KeyType::Other) {
        entry.reading.error.clear();
        finish(index, KeyReading::Outcome::OtherType);
    } else {
        sendStructureRead(index, kind.type, kind.bytes);
    }
}

void VerifyQueue::receiveStructure(quint32 index, KeyType type, StructureReading structure)
{
    Entry& entry = m_entries[index];
    KeySample& sample = entry.reading.sample;
    const bool isMissing = structure.ttlMs == -2 && !structure.error;
    const bool isTorn = structure.error ? structure.error->serverCode == "WRONGTYPE" : structure.size == 0;
    if (isTorn && !isMissing && ++entry.torn < mostTornReads) {
        sendStringRead(index); // it is something else by now
        return;
    }
    if (structure.error) {
        entry.reading.error = *structure.error;
        finish(index, isTorn ? KeyReading::Outcome::OtherType : outcomeOf(*structure.error));
        return;
    }
    m_idleRefused = m_idleRefused || entry.idleFailed;
    entry.reading.error.clear();
    entry.reading.hasValue = true;
    entry.reading.hasEnded = structure.hasEnded;
    sample.type = type;
    sample.value.clear();
    sample.size = structure.size;
    sample.elements = std::move(structure.elements);
    sample.ttlMs = structure.ttlMs;
    if (isMissing)
        finish(index, KeyReading::Outcome::Missing);
    else
        finishOrAsk(index);
}

/// What some keys are another key beside them tells.
void VerifyQueue::finishOrAsk(quint32 index)
{
    Entry& entry = m_entries[index];
    const KeySample& sample = entry.reading.sample;
    const QByteArray telling = tellingKey(sample);
    if (telling.isEmpty())
        return finishWithJob(index);
    m_budget.charge(1);
    if (entry.asking)
        sendAsking(m_connection);
    m_connection.send({ "EXISTS", telling }, [this, index, ticket = entry.ticket](const Result<ReplyView>& reply) {
        Entry* const asked = awaited(index, ticket);
        if (!asked)
            return;
        if (reply)
            asked->reading.sample.hasTellingKey = reply->toInteger() > 0;
        finishWithJob(index);
    });
}

void VerifyQueue::finishWithJob(quint32 index)
{
    const Entry& entry = m_entries[index];
    if (!m_planner || !mayHaveJobName(entry.reading.sample.key))
        return finish(index, KeyReading::Outcome::Present);
    const JobSource source = m_planner->jobSource(entry.reading);
    m_budget.charge(source.key.isEmpty() ? 0 : 1);
    readStoredJob(m_connection, source, [this, index, ticket = entry.ticket](const StoredJob& job) {
        if (Entry* const asked = awaited(index, ticket)) {
            asked->reading.job = job.name;
            asked->reading.jobStartedMs = job.startedMs;
            finish(index, KeyReading::Outcome::Present);
        }
    });
}

void VerifyQueue::finish(quint32 index, KeyReading::Outcome outcome)
{
    prefetchForReplies();
    Entry& entry = m_entries[index];
    --(entry.optional ? m_optionalInFlight : m_neededInFlight);
    KeyReading reading = std::move(entry.reading);
    reading.outcome = outcome;
    reading.isRepeat = entry.plan.isRepeat;
    reading.receivedAt = m_clock.now();
    reading.sample.serverMs = m_serverClock.msAt(reading.receivedAt);
    reading.serverClockErrorUs = quint32(m_serverClock.error() / std::chrono::microseconds(1));
    entry.reading = KeyReading();
    entry.reading.sample.key = reading.sample.key;
    if (entry.first)
        m_budget.noteRoundTrip(reading.receivedAt - reading.sentAt);
    const bool ignored = entry.ignored;
    ChangeHints hints = entry.hints;
    hints.byPass = entry.ofPass;
    servePass(entry);
    if (entry.again) {
        // The answer may show the later change already.
        hints.merge(entry.later);
        if (entry.later.byEvent)
            reading.idleSeconds = std::min(reading.idleSeconds, 0);
        hints.isOvertaken = entry.later.finalVerb != KeyVerb::Ignored;
        hints.finalVerb = outcome == KeyReading::Outcome::Missing ? hints.finalVerb : entry.hints.finalVerb;
        entry.hints = std::exchange(entry.later, {});
        entry.inFlight = entry.again = entry.ignored = false;
        entry.asking = false;
        entry.torn = 0;
        enqueue(index);
    } else {
        release(index);
    }
    schedule();
    if (ignored && m_cancelledHandler)
        m_cancelledHandler(reading, hints);
    if (ignored)
        return;
    m_handler(reading, hints);
    if (m_screen && outcome == KeyReading::Outcome::Present)
        m_screen->noteRead(reading.sample.key, hints);
}

void VerifyQueue::servePass(Entry& entry)
{
    if (!std::exchange(entry.ofPass, false))
        return;
    --m_passBacklog;
    m_passShrunk = true;
    schedule();
}

void VerifyQueue::release(quint32 index)
{
    Entry& entry = m_entries[index];
    servePass(entry);
    m_index.remove(HashedKey::borrow(entry.reading.sample.key));
    entry = Entry();
    m_free.push_back(index);
}

} // namespace lockscope

#include "moc_verifyqueue.cpp"
