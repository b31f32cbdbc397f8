// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/lockinspector.h"

#include "base/text/bytetext.h"
#include "errors/errortext.h"
#include "families/fingerprintprobe.h"
#include "families/model/countednumber.h"
#include "families/model/elements.h"
#include "families/model/jobname.h"
#include "families/model/lockholders.h"
#include "families/model/membertime.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"
#include "families/structurereader.h"
#include "families/waiterreader.h"
#include "locks/fencing.h"
#include "locks/verdict.h"
#include "operations/inspect/elementreader.h"
#include "operations/inspect/memberreader.h"
#include "operations/model/actanswer.h"
#include "redis/notouch.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* tellingRole = QT_TRANSLATE_NOOP("lockscope::Roles", "indicates the purpose of the inspected key");
constexpr int waitersByName = 20;
/// A counter has at most 20 digits.
constexpr auto counterEnd = "31";

/// One look, in up to three rounds: the key, its elements, and what the family keeps beside it. Each round's last
/// answer starts the next one.
class Inspection : public std::enable_shared_from_this<Inspection> {
public:
    Inspection(Connection& connection, const Clock& clock, const FamilyRegistry& registry, const QByteArray& key,
        UniqueFunction<void(Result<LockInspection>)> handler)
        : m_connection(connection)
        , m_clock(clock)
        , m_registry(registry)
        , m_handler(std::move(handler))
        , m_startedAt(clock.now())
    {
        m_sample.key = key;
        m_seen.key = key;
        m_seen.database = connection.spec().database;
        m_seen.node = connection.spec().endpoint().text();
    }
    void readKey(const QByteArrayList& holders = {});

private:
    void sendReads();
    void readIdleTime();
    template <typename Reader> ReplyHandler taking(Reader reader)
    {
        return [self = shared_from_this(), reader](const Result<ReplyView>& reply) {
            if (reply)
                reader(*self, *reply);
            else
                self->refuse(reply.error());
        };
    }
    /// Keeps the first failure; a key of another type answers WRONGTYPE to string reads, which is no failure.
    void refuse(const Error& error)
    {
        if (error.serverCode != "WRONGTYPE" && !m_error)
            m_error = error;
    }
    /// Every round of reads needs its own announcement to the watches (watch/pollwatch.h).
    void announceRead()
    {
        m_connection.send({ "OBJECT", "REFCOUNT", m_sample.key }, [](const Result<ReplyView>& /*reply*/) {});
    }
    void readElements(KeyType type);
    void readMembers();
    void checkIdleTime();
    void conclude();
    void inspectInstead(const QByteArray& key);
    void classify();
    void askTellingKey(const QByteArray& key);
    void recognise();
    void publishMembers(bool isOfLock);
    void readHolders();
    void takeHolders(const LockReading& lock);
    void takeAge(qint64 sinceMs);
    void readAround();
    void readWaiterDeadlines(const QByteArray& sortedSet);
    void readHolderLeases(const LockFamily& family);
    void readOwnerFields(const LockFamily& family);
    void ask(const Command& command, void (*reader)(LockInspection&, qsizetype, ReplyView), qsizetype index = 0);
    void answered();
    void readAuxiliary(const AuxiliaryKey& auxiliary);
    void finish();

    Connection& m_connection;
    const Clock& m_clock;
    const FamilyRegistry& m_registry;
    UniqueFunction<void(Result<LockInspection>)> m_handler;
    const SteadyTime m_startedAt;
    LockInspection m_seen;
    KeySample m_sample;
    std::optional<KeyMembers> m_members; ///< until it is known whether the key is a lock
    QByteArrayList m_wantedHolders;
    FamilySet m_served;
    int m_awaited = 0; ///< answers about what is beside the key
    bool m_isValueShared = true; ///< by OBJECT REFCOUNT
    qint64 m_bytes = -1; ///< by MEMORY USAGE
    std::optional<Error> m_error;
};

void Inspection::readKey(const QByteArrayList& holders)
{
    m_wantedHolders = holders;
    identifyServer(m_connection, [self = shared_from_this()] { self->sendReads(); });
}

/// LFU policies refuse the command.
void Inspection::readIdleTime()
{
    m_connection.send(
        { "OBJECT", "IDLETIME", m_sample.key }, [self = shared_from_this()](const Result<ReplyView>& reply) {
            if (reply && reply->kind() == ReplyKind::Integer)
                self->m_seen.idleSeconds = reply->toInteger(-1);
        });
}

void Inspection::sendReads()
{
    const QByteArray& key = m_sample.key;
    const auto self = shared_from_this();
    m_sample.serverMs = m_clock.wallNow().toMSecsSinceEpoch();
    m_connection.send({ "TIME" }, [self](const Result<ReplyView>& reply) {
        if (reply && reply->size() == 2)
            self->m_sample.serverMs = reply->at(0).toInteger() * 1000 + reply->at(1).toInteger() / 1000;
    });
    // As the watch does: what a lock is called must not depend on who looks at it.
    probeFingerprints(
        m_connection, m_registry, [self](const ServedLibraries& served) { self->m_served = served.families; });
    readIdleTime(); // first, because reading the value resets it
    // For every key, because this also tells watches that the following access is Lockscope's (watch/pollwatch.h).
    m_connection.send({ "OBJECT", "REFCOUNT", key },
        [self](const Result<ReplyView>& reply) { self->m_isValueShared = !reply || reply->toInteger() != 1; });
    m_connection.send({ "MEMORY", "USAGE", key },
        [self](const Result<ReplyView>& reply) { self->m_bytes = reply ? reply->toInteger(-1) : -1; });
    m_connection.send({ "TYPE", key }, taking([](Inspection& look, ReplyView reply) {
        look.m_seen.type = displayText(reply.bytes()).toUtf8();
        if (look.m_seen.type.contains(' ')) // a proxy's error that does not look like one
            look.refuse(makeError(
                ErrorKind::Protocol, QStringLiteral("TYPE: ") + QString::fromUtf8(look.m_seen.type), look.m_seen.node));
    }));
    m_connection.send({ "STRLEN", key },
        taking([](Inspection& look, ReplyView reply) { look.m_seen.valueBytes = reply.toInteger(); }));
    m_connection.send({ "GETRANGE", key, "0", QByteArray::number(maximumTokenBytes - 1) },
        taking([](Inspection& look, ReplyView reply) { look.m_sample.value = reply.toByteArray(); }));
    m_connection.send({ "PTTL", key }, [self](const Result<ReplyView>& reply) {
        if (reply)
            self->m_seen.ttlMs = reply->toInteger(-1);
        else
            self->refuse(reply.error());
        if (const qint64 ttlMs = self->m_seen.ttlMs; reply && ttlMs >= -1)
            self->m_seen.keyDeadline
                = ttlMs < 0 ? noDeadline : self->m_clock.now() + Milliseconds(std::min(ttlMs, maximumTtlMs));
        const KeyType type = keyTypeByName(self->m_seen.type);
        const bool isStructure = type != KeyType::String && type != KeyType::Other;
        if (isStructure && !self->m_error && self->m_seen.ttlMs != -2)
            self->readElements(type);
        else
            self->checkIdleTime();
    });
}

/// The idle time of a shared integer belongs to the value, not to the key.
void Inspection::checkIdleTime()
{
    if (m_seen.idleSeconds > 0 && m_isValueShared && mayBeSharedInteger(m_sample.value))
        m_seen.idleSeconds = -1;
    conclude();
}

void Inspection::readElements(KeyType type)
{
    m_sample.type = type;
    auto read = [self = shared_from_this()](StructureReading structure) {
        if (structure.error) {
            self->refuse(*structure.error);
        } else {
            const auto elapsed = std::chrono::ceil<Milliseconds>(self->m_clock.now() - self->m_startedAt);
            if (!isSameLease(self->m_seen.ttlMs, structure.keyTtlMs, elapsed))
                self->m_seen.idleSeconds = std::min<qint64>(self->m_seen.idleSeconds, 0);
            self->m_seen.ttlMs = structure.ttlMs;
            self->m_seen.elements = structure.size;
            self->m_sample.size = structure.size;
            self->m_sample.elements = std::move(structure.elements);
        }
        self->readMembers();
    };
    // Without a TTL, only the idle time itself can show a write since the previous round trip.
    if (m_seen.idleSeconds > 0 && m_seen.ttlMs < 0 && m_connection.supportsNoTouch())
        readIdleTime();
    announceRead();
    readStructure(m_connection, m_sample.key, type, std::move(read), false, m_bytes);
}

void Inspection::readMembers()
{
    m_members = membersInSample(m_sample);
    if (m_members || m_error)
        return conclude();
    announceRead();
    readFirstMembers(m_connection, m_sample, m_bytes, [self = shared_from_this()](KeyMembers members) {
        self->m_members = std::move(members);
        self->conclude();
    });
}

void Inspection::publishMembers(bool isOfLock)
{
    if (!m_members)
        return;
    m_members->isOfLock = isOfLock || m_seen.isMarked;
    m_seen.members = std::make_shared<const KeyMembers>(std::move(*m_members));
}

void Inspection::conclude()
{
    if (m_error)
        return m_handler(std::unexpected(*m_error));
    m_seen.at = m_clock.now();
    m_seen.keepsIdleTime = m_connection.supportsNoTouch();
    m_seen.ttlErrorMs = qint32(std::chrono::duration_cast<Milliseconds>(m_seen.at - m_startedAt).count());
    m_seen.atMs = m_clock.wallNow().toMSecsSinceEpoch();
    m_seen.exists = m_seen.type != "none" && m_seen.ttlMs != -2;
    if (!m_seen.exists) {
        m_seen.type = "none";
        m_seen.ttlMs = -1;
        m_seen.valueBytes = 0;
    }
    if (const QByteArray lock = m_registry.lockKeyOf(m_seen.key); !lock.isEmpty())
        return inspectInstead(lock);
    // Of a lock that is gone its waiters may be left, and who stands first among them keeps all others out: that is
    // what somebody wants to see who asks for the lock.
    if (const QByteArray queue = m_registry.queueLeftBy(m_seen.key); !m_seen.exists && !queue.isEmpty())
        return inspectInstead(queue);
    classify();
}

void Inspection::classify()
{
    if (!m_seen.exists)
        return m_handler(std::move(m_seen));
    m_sample.ttlMs = m_seen.ttlMs;
    const QByteArray telling = m_registry.tellingKey(m_sample);
    if (!telling.isEmpty())
        return askTellingKey(telling);
    recognise();
}

/// Inspects `key` in place of the requested key, if it exists.
void Inspection::inspectInstead(const QByteArray& key)
{
    m_connection.send({ "EXISTS", key }, [self = shared_from_this(), key](const Result<ReplyView>& reply) {
        if (!reply || reply->toInteger() == 0)
            return self->classify();
        std::make_shared<Inspection>(
            self->m_connection, self->m_clock, self->m_registry, key, std::move(self->m_handler))
            ->readKey();
    });
}

void Inspection::askTellingKey(const QByteArray& key)
{
    m_connection.send({ "TYPE", key }, [self = shared_from_this(), key](const Result<ReplyView>& reply) {
        // Not told, or in another slot of a cluster: as if nobody had asked.
        if (reply) {
            self->m_sample.hasTellingKey = reply->bytes() != "none";
            if (*self->m_sample.hasTellingKey)
                self->m_seen.auxiliary.append({ key, QCoreApplication::translate("lockscope::Roles", tellingRole),
                    displayText(reply->bytes()).toUtf8() });
        }
        self->recognise();
    });
}

void Inspection::recognise()
{
    const bool isString = m_seen.type == "string";
    const bool isWhole = isString && m_seen.valueBytes <= maximumTokenBytes;
    m_seen.hasToken = isWhole;
    m_seen.token = isWhole ? m_sample.value : QByteArray();
    const bool isReadable = isWhole || m_sample.type != KeyType::String;
    if (!isReadable)
        return m_handler(std::move(m_seen));
    FamilyMatch match = m_registry.recognise(m_sample, m_served);
    m_seen.isMarked = m_registry.marks().entryOf(m_seen.database, m_seen.key).isMarkedAsLock();
    if (m_seen.isMarked) {
        const std::optional<FamilyMatch> marked = m_registry.recogniseMarked(m_sample, match);
        m_seen.isMarkedCollection = m_sample.isMarked = marked.has_value();
        match = marked.value_or(match);
    } else if (const std::optional<FamilyMatch> byScript = m_registry.recogniseByScript(m_sample, m_served);
               byScript && m_sample.ttlMs < 0) {
        match = *byScript;
    }
    if (match.id == FamilyId::None) {
        // Somebody asked for this very key: that is evidence, too, but the weakest.
        m_sample.explicitMatch = true;
        match = m_registry.recognise(m_sample, m_served);
    }
    publishMembers(match.id != FamilyId::None && match.own == Verdict::Lock);
    if (match.id == FamilyId::None) {
        m_seen.hasMixedAges = haveMixedAges(m_sample);
        if (m_registry.isDeclaredAsData(m_sample.key))
            m_seen.noLock = QCoreApplication::translate(
                "lockscope::Counts", "not a lock: the families file declares role = none for this key");
        else if (const char* counts = countedBy(m_sample))
            m_seen.noLock = QCoreApplication::translate("lockscope::Counts", counts);
        else if (m_registry.isAuxiliary(m_sample.key, m_sample.type))
            m_seen.noLock = partOfLockText();
        return m_handler(std::move(m_seen));
    }
    m_seen.auxiliary.clear();
    m_seen.family = match.id;
    m_seen.confidence = match.recognition.confidence;
    m_seen.rule = QCoreApplication::translate("lockscope::Rules", match.recognition.rule);
    if (*match.recognition.doubt)
        m_seen.doubt = QCoreApplication::translate("lockscope::Doubts", match.recognition.doubt);
    readHolders();
}

/// The sample has only some holders of a large lock, and an operator can select any of them.
void Inspection::readHolders()
{
    const LockReading sampled = m_registry.read(m_seen.family, m_sample);
    takeHolders(sampled);
    if (sampled.holderCount == 0 || sampled.holderCount > quint64(maximumInspectedHolders)
        || m_bytes > maximumLockBytes)
        return readAround();
    announceRead();
    readAllElements(m_connection, m_sample.key, m_sample.type, maximumInspectedHolders,
        [self = shared_from_this()](Result<std::vector<KeyElement>> elements) {
            if (elements && elements->size() > self->m_sample.elements.size()) {
                self->m_sample.size = elements->size();
                self->m_sample.elements = std::move(*elements);
                self->m_seen.ttlMs = self->m_sample.ttlMs;
                self->takeHolders(self->m_registry.read(self->m_seen.family, self->m_sample));
            }
            self->readAround();
        });
}

void Inspection::takeHolders(const LockReading& lock)
{
    m_seen.mode = lock.mode;
    m_seen.held = lock.held;
    m_seen.hasMixedAges = lock.hasMixedAges;
    m_seen.freePermits = lock.freePermits;
    m_seen.holderCount = lock.holderCount > 0 ? lock.holderCount : lock.holders.size();
    m_seen.hasToken = !lock.holders.empty();
    m_seen.token = m_seen.hasToken ? lock.holders.front().token : QByteArray();
    m_seen.ttlMs = leaseTimes(m_seen.ttlMs, lock.holders).ttlMs;
    LockRecord record;
    record.type = m_sample.type;
    setHolders(record, lock, Milliseconds(0), { m_seen.at, m_sample.serverMs, true });
    m_seen.holders = listedHolders(record);
    if (m_seen.hasToken)
        m_seen.owner = PublicToken(m_seen.family, m_seen.key, m_seen.token)
                           .allowed(m_registry.ownerHints(m_seen.family, m_seen.token));
    takeAge(lock.sinceMs);
}

/// `sinceMs`: the acquisition time that the library stores, or 0.
void Inspection::takeAge(qint64 sinceMs)
{
    LockRecord record;
    record.firstSeen = m_seen.at;
    setAge(record, ageEvidenceOf(sinceMs, m_seen.owner, m_sample.serverMs, m_seen.idleSeconds));
    m_seen.heldBound = record.heldBound(m_seen.at);
    const qint64 heldMs = record.heldFor(m_seen.at).count();
    m_seen.heldMs = heldMs == 0 && m_seen.heldBound == HeldBound::AtLeast ? -1 : heldMs;
}

void Inspection::ask(const Command& command, void (*reader)(LockInspection&, qsizetype, ReplyView), qsizetype index)
{
    ++m_awaited;
    m_connection.send(command, [self = shared_from_this(), reader, index](const Result<ReplyView>& reply) {
        if (reply)
            reader(self->m_seen, index, *reply);
        self->answered();
    });
}

void Inspection::readAround()
{
    const LockFamily& family = m_registry.family(m_seen.family);
    // What the holder's own token says counts more than the counter, which may have gone on.
    if (m_seen.hasToken)
        m_seen.fence = fenceOfToken(m_seen.token);
    ++m_awaited; // until all is asked
    readOwnerFields(family);
    readHolderLeases(family);
    for (const AuxiliaryKey& auxiliary : family.auxiliaryKeys(m_seen.key))
        readAuxiliary(auxiliary);
    if (const QByteArray counter = family.fencingCounter(m_seen.key); !counter.isEmpty()) {
        ask({ "GETRANGE", counter, "0", counterEnd }, [](LockInspection& seen, qsizetype, ReplyView reply) {
            bool isNumber = false;
            const qint64 fence = reply.toByteArray().toLongLong(&isNumber);
            if (isNumber && !seen.fence)
                seen.fence = fence;
        });
    }
    ++m_awaited;
    readStoredJob(m_connection, family.jobSource(m_sample), [self = shared_from_this()](const StoredJob& job) {
        self->m_seen.owner = withJobName(self->m_seen.owner, job.name);
        if (job.startedMs > 0)
            self->takeAge(job.startedMs);
        self->answered();
    });
    const WaiterSource source = family.waiters(m_seen.key);
    if (source.kind == WaiterSource::Kind::None)
        m_seen.waitersReason = QCoreApplication::translate("lockscope::Waiters", source.reason);
    ++m_awaited;
    readWaiters(m_connection, source, waitersByName, [self = shared_from_this(), source](WaiterReading waiters) {
        // A lock can have a queue and a channel, of which only one may be readable.
        self->m_seen.waiters = waiters.error && waiters.count == 0 ? -1 : waiters.count;
        self->m_seen.firstWaiters = std::move(waiters.first);
        if (waiters.error)
            self->m_seen.waitersReason = errorMessage(*waiters.error);
        if (!source.deadlines.isEmpty())
            self->readWaiterDeadlines(source.deadlines);
        self->answered();
    });
    answered();
}

void Inspection::readWaiterDeadlines(const QByteArray& sortedSet)
{
    // The observer's permissions include ZRANGE, but not ZSCORE. Waiters queue roughly in the order of their deadlines.
    m_seen.waiterDeadlinesMs.fill(0, m_seen.firstWaiters.size());
    ask({ "ZRANGE", sortedSet, "0", "199", "WITHSCORES" }, [](LockInspection& seen, qsizetype, ReplyView reply) {
        for (qsizetype i = 0; i + 1 < reply.size(); i += 2) {
            const qsizetype waiter = seen.firstWaiters.indexOf(reply.at(i).toByteArray());
            const double score = reply.at(i + 1).toByteArray().toDouble();
            if (waiter >= 0 && score > 0 && score < double(seen.atMs + maximumTtlMs))
                seen.waiterDeadlinesMs[waiter] = qint64(score);
        }
    });
}

/// Of the wanted holders, and of the first ones in case the operator selects them next.
void Inspection::readHolderLeases(const LockFamily& family)
{
    constexpr size_t mostUnwanted = 20;
    QByteArrayList tokens = m_wantedHolders;
    for (size_t i = 0; i < std::min(m_seen.holders.size(), mostUnwanted); ++i) {
        if (!m_wantedHolders.contains(m_seen.holders[i].token))
            tokens.append(m_seen.holders[i].token);
    }

    for (const QByteArray& token : std::as_const(tokens)) {
        const QByteArray leaseKey = family.holderLeaseKey(m_seen.key, token);
        if (leaseKey.isEmpty())
            continue;

        ++m_awaited;
        m_connection.send({ "PTTL", leaseKey }, [self = shared_from_this(), token](const Result<ReplyView>& reply) {
            if (const qint64 ttlMs = reply ? reply->toInteger(-1) : -1; ttlMs != -1)
                self->m_seen.holderLeasesMs.insert(token, std::max<qint64>(ttlMs, 0));
            self->answered();
        });
    }
}

void Inspection::readOwnerFields(const LockFamily& family)
{
    m_seen.ownerFields = family.ownerFields(m_sample);
    const bool hasUnreadHolders = m_seen.holderCount > m_seen.holders.size();
    if (!family.hasOwnerFields() || !hasUnreadHolders)
        return;

    for (const QByteArray& token : std::as_const(m_wantedHolders)) {
        if (findElement(m_sample, token))
            continue;

        ++m_awaited;
        announceRead();
        m_connection.send(
            { "HGET", m_seen.key, token }, [self = shared_from_this(), &family, token](const Result<ReplyView>& reply) {
                if (!reply) {
                    self->m_error = reply.error();
                } else if (reply->isNil()) {
                    self->m_seen.ownerFields[token].append(OwnerField { token });
                } else {
                    KeySample field = self->m_sample;
                    field.elements = { { token, reply->toByteArray() } };
                    self->m_seen.ownerFields.insert(family.ownerFields(field));
                }
                self->answered();
            });
    }
}

void Inspection::readAuxiliary(const AuxiliaryKey& auxiliary)
{
    AuxiliaryFound found;
    found.key = auxiliary.key;
    found.role = QCoreApplication::translate("lockscope::Roles", auxiliary.role);
    m_seen.auxiliary.append(found);
    const qsizetype index = m_seen.auxiliary.size() - 1;
    ask(
        { "TYPE", auxiliary.key },
        [](LockInspection& seen, qsizetype at, ReplyView reply) {
            seen.auxiliary[at].type = displayText(reply.bytes()).toUtf8();
        },
        index);
    ask(
        { "PTTL", auxiliary.key },
        [](LockInspection& seen, qsizetype at, ReplyView reply) { seen.auxiliary[at].ttlMs = reply.toInteger(); },
        index);
}

void Inspection::answered()
{
    if (--m_awaited == 0)
        finish();
}

void Inspection::finish()
{
    if (m_error)
        return m_handler(std::unexpected(*m_error));

    // What did not answer is not shown as if it were there.
    m_seen.auxiliary.removeIf(
        [](const AuxiliaryFound& found) { return found.type.isEmpty() || found.type == "none" || found.ttlMs == -2; });
    m_handler(std::move(m_seen));
}

} // namespace

void inspectLock(Connection& connection, const Clock& clock, const QByteArray& key,
    UniqueFunction<void(Result<LockInspection>)> handler, const FamilyRegistry& registry, const QByteArrayList& holders)
{
    std::make_shared<Inspection>(connection, clock, registry, key, std::move(handler))->readKey(holders);
}

} // namespace lockscope
