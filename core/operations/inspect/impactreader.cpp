// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/impactreader.h"

#include "connections/observedserver.h"
#include "locks/lockage.h"
#include "operations/inspect/holderevidence.h"
#include "operations/inspect/holdersnapshot.h"
#include "operations/inspect/lockinspector.h"
#include "operations/inspect/rightsneeded.h"
#include "operations/inspect/sametoken.h"
#include "operations/model/actanswer.h"
#include "operations/model/serveridentity.h"
#include "redis/scriptprobe.h"
#include "redis/serverfacts.h"
#include "redis/servertroubles.h"
#include "redis/topology/topologymap.h"

#include <functional>
#include <map>

namespace lockscope {

namespace {

/// `facts` are those of `info`.
AgeDoubt idleDoubtOfRead(
    const LockInspection& seen, const ServerFacts& facts, QByteArrayView info, const FamilyRegistry& registry)
{
    const qint64 serverMs = infoNumber(info, "server_time_usec", seen.atMs * 1000) / 1000;
    const bool isFreshKey = seen.family != FamilyId::None && registry.family(seen.family).createsFreshKey();
    const ServerTraits traits = facts.traits();

    // The idle time was read a few round trips before INFO.
    return idleTimeDoubt({ seen.idleSeconds, serverMs - (facts.readAtMs - seen.atMs) - seen.ttlErrorMs,
                             seen.type == "string" ? seen.valueBytes : -1, isFreshKey },
        { traits.isRedisOrValkey(), traits.version < QVersionNumber(7, 2), facts.scripts != 0, facts.lastForkSeconds,
            facts.uptimeSeconds });
}

/// The writes of an undo, with arguments enough for a check of permissions.
QList<QByteArrayList> undoCommandsOf(const LockInspection& seen)
{
    const bool returnsByMember = seen.members && (seen.family == FamilyId::None || seen.isMarkedCollection);
    if (!returnsByMember)
        return { QByteArrayList { "RESTORE", seen.key, "0", "v" } };

    QList<QByteArrayList> commands;
    if (seen.ttlMs >= 0)
        commands.append(QByteArrayList { "PEXPIRE", seen.key, "1" });
    const KeyType type = seen.members->type;
    if (type == KeyType::Hash || type == KeyType::SortedSet)
        commands.append(QByteArrayList { type == KeyType::Hash ? "HSET" : "ZADD", seen.key, "1", "m" });
    else
        commands.append(QByteArrayList { type == KeyType::Set ? "SADD" : "RPUSH", seen.key, "m" });
    return commands;
}

class ImpactReader : public std::enable_shared_from_this<ImpactReader> {
public:
    ImpactReader(Connection& connection, const Clock& clock, const FamilyRegistry& registry,
        UniqueFunction<void(Result<ReleaseImpact>)> handler)
        : m_connection(connection)
        , m_clock(clock)
        , m_registry(registry)
        , m_handler(std::move(handler))
    {
    }
    void begin(LockInspection seen, bool findsOtherKeys);
    void fail(const Error& error) { m_handler(std::unexpected(error)); }

private:
    void askRights(const QByteArray& user);
    void takeOtherKeys(QByteArrayList keys);
    void askServer();
    void askTransactionRights(const QByteArray& user);
    void askRestoreRight(const QByteArray& user);
    void probeScripts();
    void probeRestoreRight();
    void noteSilence(const Error& error) { m_silence = isNoAnswer(error) ? std::optional(error) : m_silence; }
    void answered();

    Connection& m_connection;
    const Clock& m_clock;
    const FamilyRegistry& m_registry;
    UniqueFunction<void(Result<ReleaseImpact>)> m_handler;
    ReleaseImpact m_impact;
    std::optional<Error> m_silence; ///< of what was not answered nothing is said
    QStringList m_missingForTransaction; ///< permissions
    int m_awaited = 0;
};

void ImpactReader::begin(LockInspection seen, bool findsOtherKeys)
{
    m_impact.seen = std::move(seen);
    const auto self = shared_from_this();
    if (!m_impact.seen.exists) {
        readIdentities({ &m_connection }, [self](const Result<QList<ServerIdentity>>& servers) {
            self->m_impact.server = servers->first();
            self->m_handler(std::move(self->m_impact));
        });
        return;
    }
    m_awaited = 3;
    const ForceReleaseTarget firstHolder { m_impact.seen.key, m_impact.seen.family, m_impact.seen.token };
    readTargetValue(m_connection, m_clock, m_registry, firstHolder, [self](const Result<OldValue>& old) {
        if (old && old->state != OldValueState::None)
            self->m_impact.oldValue = old->state;
        if (!old)
            self->noteSilence(old.error());
        self->answered();
    });
    const FamilyId id = m_impact.seen.family;
    // Libraries that lock several keys at once always set a TTL.
    if (findsOtherKeys && m_impact.seen.hasToken && m_impact.seen.ttlMs >= 0 && id != FamilyId::None
        && m_registry.family(id).spansKeys(m_impact.seen.token)) {
        ++m_awaited;
        findSameToken(
            m_connection, m_impact.seen.key, m_impact.seen.token, [self](QByteArrayList keys, bool isComplete) {
                self->m_impact.mayHaveMoreKeys = !isComplete;
                self->takeOtherKeys(std::move(keys));
                self->answered();
            });
    }
    m_connection.send({ "CLIENT", "LIST" }, [self](const Result<ReplyView>& reply) {
        const LockInspection& lock = self->m_impact.seen;
        if (reply)
            self->m_impact.evidence = holderEvidence(reply->bytes(), lock.token, lock.owner);
        else
            self->m_impact.evidence.verdict = HolderEvidence::Verdict::NotPermitted;
        self->m_impact.evidence.isListUnavailable = !reply && reply.error().kind == ErrorKind::NotSupported;
        if (reply && lock.holders.size() > 1)
            self->m_impact.clientList = reply->toByteArray();
        if (!reply)
            self->noteSilence(reply.error());
        self->answered();
    });
    askServer();
    m_connection.send({ "ACL", "WHOAMI" }, [self](const Result<ReplyView>& reply) {
        if (reply && reply->hasBytes()) {
            self->askRights(reply->toByteArray());
            self->askTransactionRights(reply->toByteArray());
            self->askRestoreRight(reply->toByteArray());
        } else if (!reply && reply.error().kind == ErrorKind::Permission) {
            self->probeScripts();
        }
        self->answered();
    });
}

/// An application may also store the token as data, in a key that looks less like a lock than the lock itself.
void ImpactReader::takeOtherKeys(QByteArrayList keys)
{
    LockInspection& lock = m_impact.seen;
    const auto isLock = [this, &lock](const QByteArray& key) {
        const FamilyMatch match = m_registry.recognise({ key, lock.token, lock.ttlMs });
        return match.id != FamilyId::None && match.own == Verdict::Lock;
    };
    if (isLock(lock.key))
        keys.removeIf(std::not_fn(isLock));
    lock.together = std::move(keys);
}

void ImpactReader::askServer()
{
    const auto self = shared_from_this();
    m_awaited += 2;
    m_connection.send({ "INFO" }, [self](const Result<ReplyView>& reply) {
        ServerFacts facts = reply ? factsIn(reply->bytes()) : ServerFacts();
        facts.supervisor = self->m_connection.spec().supervisor;
        self->m_impact.isCluster = facts.mode == "cluster";
        self->m_impact.server = observedServer(facts);
        if (reply)
            self->m_impact.idleDoubt = idleDoubtOfRead(self->m_impact.seen, facts, reply->bytes(), self->m_registry);

        // Behind Sentinel and in a cluster, a write is routed to the master.
        self->m_impact.isReadOnlyReplica = reply && self->m_connection.spec().memberOf == Topology::Standalone
            && reply->bytes().contains("slave_read_only:1");
        if (const std::optional<Endpoint> master = reply ? masterOf(reply->bytes()) : std::nullopt)
            self->m_impact.masterOfReplica = master->text();
        self->answered();
    });
    m_connection.send({ "COMMAND", "INFO", "eval", "watch", "multi", "exec" }, [self](const Result<ReplyView>& reply) {
        if (reply && reply->size() == 4) {
            self->m_impact.scriptsDisabled = self->m_impact.scriptsDisabled || reply->at(0).isNil();
            self->m_impact.transactionsDisabled = reply->at(1).isNil() || reply->at(2).isNil() || reply->at(3).isNil();
        }
        self->answered();
    });
}

/// For a user who may not run ACL DRYRUN. The script does nothing, and a read-only connection does not send it.
void ImpactReader::probeScripts()
{
    ++m_awaited;
    m_connection.send({ "EVAL", "return 0", "0" }, [self = shared_from_this()](const Result<ReplyView>& reply) {
        if (!reply && (isScriptRefusal(reply.error()) || mayRejectScripts(reply.error())))
            self->m_impact.scriptsDisabled = true;
        if (reply)
            self->probeRestoreRight();
        self->answered();
    });
}

/// Since Redis 7, a script can check a permission without running the command.
void ImpactReader::probeRestoreRight()
{
    const QByteArray script = "return redis.acl_check_cmd(unpack(ARGV)) and 0 or 1";
    for (const QList<QByteArrayList> commands = undoCommandsOf(m_impact.seen);
         const QByteArrayList& command : commands) {
        ++m_awaited;
        m_connection.send(Command(QByteArrayList { "EVAL", script, "1", m_impact.seen.key } + command),
            [self = shared_from_this(), name = command.constFirst()](const Result<ReplyView>& reply) {
                if (reply && reply->toInteger() == 1)
                    self->m_impact.deniedUndoCommand = name;
                self->answered();
            });
    }
}

void ImpactReader::askRestoreRight(const QByteArray& user)
{
    for (const QList<QByteArrayList> commands = undoCommandsOf(m_impact.seen);
         const QByteArrayList& command : commands) {
        ++m_awaited;
        m_connection.send(Command(QByteArrayList { "ACL", "DRYRUN", user } + command),
            [self = shared_from_this(), command](const Result<ReplyView>& reply) {
                if (reply && reply->hasBytes() && !rightMissing(command, reply->bytes()).isEmpty())
                    self->m_impact.deniedUndoCommand = command.constFirst();
                self->answered();
            });
    }
}

void ImpactReader::askTransactionRights(const QByteArray& user)
{
    const QByteArray& key = m_impact.seen.key;
    const QList<QByteArrayList> commands { { "EVAL", "return 0", "0" }, { "WATCH", key }, { "MULTI" }, { "DEL", key },
        { "EXEC" } };
    for (const QByteArrayList& command : commands) {
        ++m_awaited;
        m_connection.send(Command(QByteArrayList { "ACL", "DRYRUN", user } + command),
            [self = shared_from_this(), command](const Result<ReplyView>& reply) {
                const bool isScript = command.constFirst() == "EVAL";
                const QString missing = reply && reply->hasBytes() ? rightMissing(command, reply->bytes()) : QString();
                if (isScript && !reply && reply.error().kind == ErrorKind::Permission)
                    self->probeScripts();
                else if (isScript && !missing.isEmpty())
                    self->m_impact.scriptsDisabled = true;
                else if (!missing.isEmpty() && !self->m_missingForTransaction.contains(missing))
                    self->m_missingForTransaction.append(missing);
                self->answered();
            });
    }
}

void ImpactReader::askRights(const QByteArray& user)
{
    m_impact.user = user;
    const LockInspection& lock = m_impact.seen;
    const LockFamily& family = actingFamily(m_registry, lock.family);
    // Many acts need the same: each command is asked about once.
    std::map<QList<QByteArray>, QList<LockAct>> needs;
    for (int act = 0; act < lockActCount; ++act) {
        for (const QList<QByteArray>& command : commandsNeeded(family, LockAct(act), lock.key))
            needs[command].append(LockAct(act));
    }
    for (const auto& [command, acts] : needs) {
        ++m_awaited;
        m_connection.send(Command(QList<QByteArray> { "ACL", "DRYRUN", user } + command),
            [self = shared_from_this(), command = command, acts = acts](const Result<ReplyView>& reply) {
                if (reply && reply->hasBytes()) {
                    self->m_impact.rightsKnown = true;
                    const QString missing = rightMissing(command, reply->bytes());
                    for (const LockAct act : acts) {
                        QStringList& rights = self->m_impact.missingRights[act];
                        if (!missing.isEmpty() && !rights.contains(missing))
                            rights.append(missing);
                    }
                }
                self->answered();
            });
    }
}

void ImpactReader::answered()
{
    if (--m_awaited > 0)
        return;
    if (m_silence)
        return fail(*m_silence);
    const LockInspection& lock = m_impact.seen;
    if (m_impact.scriptsDisabled && actingFamily(m_registry, lock.family).releaseTransaction(lock.key))
        m_impact.missingRights[LockAct::Release] = m_missingForTransaction;
    if (m_impact.isCluster && lock.family != FamilyId::None)
        m_impact.otherSlots = keysOfOtherSlots(m_registry.family(lock.family), lock.key);
    // No library takes a lock over several slots at once, and no script could end it.
    if (m_impact.isCluster)
        m_impact.seen.together.removeIf(
            [&lock](const QByteArray& other) { return clusterSlotOf(other) != clusterSlotOf(lock.key); });
    m_handler(std::move(m_impact));
}

} // namespace

void readImpact(Connection& connection, const Clock& clock, const QByteArray& key,
    UniqueFunction<void(Result<ReleaseImpact>)> handler, const FamilyRegistry& registry, bool findsOtherKeys,
    const QByteArrayList& holders)
{
    auto reader = std::make_shared<ImpactReader>(connection, clock, registry, std::move(handler));
    inspectLock(
        connection, clock, key,
        [reader, findsOtherKeys](Result<LockInspection> seen) {
            if (seen)
                reader->begin(std::move(*seen), findsOtherKeys);
            else
                reader->fail(seen.error());
        },
        registry, holders);
}

} // namespace lockscope
