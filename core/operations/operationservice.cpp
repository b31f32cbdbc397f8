// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/operationservice.h"

#include "base/logging.h"
#include "base/text/bytetext.h"
#include "errors/errortext.h"
#include "families/guessablevalue.h"
#include "families/ownlocks.h"
#include "operations/execute/askflow.h"
#include "operations/execute/lockwrites.h"
#include "operations/inspect/countersearch.h"
#include "operations/inspect/holderselection.h"
#include "operations/inspect/releaseobserver.h"
#include "operations/inspect/valuereader.h"
#include "operations/model/leftovernote.h"
#include "operations/model/operationtext.h"
#include "operations/model/restorable.h"
#include "operations/model/serveridentity.h"
#include "operations/release/forcereleasebatch.h"
#include "operations/restore/formerhold.h"
#include "operations/restore/restoretask.h"
#include "redis/serverprobe.h"
#include "trace/effects/tracepeer.h"

#include <QPointer>

#include <algorithm>
#include <ranges>

// The flow of a release:
// - Each target consists of a lock and the token of one holder. readImpact() reads the lock, finds connections that may
//   belong to the holder, and checks permissions. ReleaseReview builds one plan for the dry run and the real run.
// - CommandGate enforces the read-only and production settings, and the audit log stores the intent and the key's
//   value.
// - LockRouter finds the key's master, LockTarget addresses one server or a quorum, and ActFlow runs the family's
//   script. Without scripts, string locks are released in a transaction. A lost reply makes the outcome unknown
//   (docs/adr/0008).
// - LockWriter checks for a failover before any write is reported as a success.
// - The lock's row is removed only when the watch engine detects that the lock is gone.
//
// For Lockscope's own locks, LockTarget calls AcquireFlow and QuorumRound instead; a single server is a quorum of one.
// An operation first waits for the topology, and then for its connections. The timeout applies to each wait separately,
// and an operation that is canceled while waiting is never sent. MOVED, ASK and TRYAGAIN mean that the command did not
// run, so it is sent again. After a failover, unsent commands go to the new master.
//
// Actions on Lockscope's own locks are audited in the window or with --reason, because an operator's lock can block a
// fleet. Unattended actions and renewals are not: a cron job acquires locks hundreds of times an hour, possibly on a
// full disk, so mandatory logging would make it fail and bury the operators' entries. An audited acquisition or
// extension is not sent if its entry cannot be written. A release proceeds anyway, because a full disk must not force
// anyone to keep a lock. The release or extension of another client's hold is always audited, with the value for an
// undo. It also proceeds without an entry, because that client may be a job that renews its lock with Lockscope.

namespace lockscope {

namespace {

constexpr int longestKeyText = 80;

/// Of the server's own words: `acquired`, `extended`, `released`, or why not.
QByteArray outcomeName(const char* action, const std::optional<Error>& error)
{
    if (error) {
        const QLatin1StringView name = errorName(error->kind);
        return QByteArray(name.data(), name.size());
    }
    if (action == auditaction::acquire)
        return "acquired";
    if (action == auditaction::ask)
        return "done";
    return action == auditaction::extend ? "extended" : "released";
}

std::optional<ForeignHoldEntry> plannedEntryOf(const std::optional<ForeignHold>& hold)
{
    if (!hold)
        return std::nullopt;
    return ForeignHoldEntry { 0, restoreObstacle(hold->family, hold->value.state) };
}

void completeForeignEntry(std::optional<ForeignHoldEntry>& entry, qint64 auditId)
{
    if (entry)
        entry->auditId = auditId;
    if (entry && auditId == 0)
        entry->noWayBack = OperationText::tr("the audit log could not be written");
}

Error refusedForeignHold(const QByteArray& key)
{
    return makeError(ErrorKind::NotArmed,
        OperationText::tr("Lockscope did not acquire this hold of %1").arg(displayText(key, longestKeyText)));
}

void takeGrant(AuditOutcome& outcome, Result<AcquireGrant>& grant)
{
    if (!grant)
        return;
    completeForeignEntry(grant->foreign, outcome.intentId);
    outcome.tokenFingerprint = auditedFingerprint(grant->token);
    for (const NodeAnswer& node : std::as_const(grant->nodes)) {
        const QLatin1StringView vote = nodeVoteName(node.vote);
        outcome.nodes.append(
            { node.node, QByteArray(vote.data(), vote.size()), node.error ? errorMessage(*node.error) : QString() });
    }
}

ReleaseOutcome releaseOutcomeOfVote(NodeVote vote)
{
    switch (vote) {
    case NodeVote::Yes:
        return ReleaseOutcome::Released;
    case NodeVote::Taken:
        return ReleaseOutcome::HolderChanged;
    case NodeVote::Missing:
        return ReleaseOutcome::AlreadyGone;
    case NodeVote::Failed:
        break;
    }
    return ReleaseOutcome::OutcomeUnknown;
}

void takeGrant(AuditOutcome& outcome, Result<ReleaseReceipt>& receipt)
{
    if (!receipt)
        return;

    // An undo writes only to the masters from which the lock was removed.
    for (const NodeAnswer& node : std::as_const(receipt->nodes)) {
        const QLatin1StringView ended = releaseOutcomeName(releaseOutcomeOfVote(node.vote));
        outcome.nodes.append(
            { node.node, QByteArray(ended.data(), ended.size()), node.error ? errorMessage(*node.error) : QString() });
    }

    receipt->auditId = outcome.intentId;
    completeForeignEntry(receipt->foreign, outcome.intentId);
}

void takeGrant(AuditOutcome& /*outcome*/, const Result<AskReport>& /*asked*/) { }

// What was done is done, and the intent is on disk.
void warnUnwritten(const Status& written)
{
    if (!written)
        qCWarning(logDeployment).noquote() << errorMessage(written.error());
}

} // namespace

OperationService::OperationService(ServerTopology& topology, std::shared_ptr<CommandGate> gate, Milliseconds timeout,
    const QString& auditFile, QObject* parent)
    : QObject(parent)
    , m_gate(gate)
    , m_timeout(timeout)
    , m_router(topology, std::move(gate), timeout)
    , m_writer(m_router, topology, timeout)
    , m_audit(auditFile)
    , m_restoreSteps(std::make_unique<SharedRestoreSteps>(m_router, m_audit))
    , m_guards(m_router, m_gate, m_addEvidence, timeout)
{
    connect(&m_router, &LockRouter::idle, this, &OperationService::checkIdle);
    connect(&m_writer, &LockWriter::idle, this, &OperationService::checkIdle);
}

OperationService::~OperationService()
{
    blockSignals(true);
    // What is still awaited ends now, while everything that listens for it is alive. A batch that is not through leaves
    // its intents in the audit log without outcomes: that is the truth.
    m_router.close();
    m_writer.close();
    const QObjectList tasks = children();
    qDeleteAll(tasks);
}

Status OperationService::checkWritable(const char* what, const QByteArray& key, const QByteArray& token) const
{
    if (!token.isEmpty() && m_gate->keepsLease(key, token))
        return {};
    return m_gate->checkWritable(QString::fromLatin1(what) + QLatin1Char(' ') + displayText(key, longestKeyText));
}

/// Of a quorum the servers are named together, as `restore` and a reader of the log expect them.
ActContext OperationService::auditPlaceOf(const QStringList& servers) const
{
    if (!m_router.map().isKnown())
        return {};
    const ConnectionSpec& spec = m_router.map().masters.first().spec;
    return { spec.user.isEmpty() ? QStringLiteral("default") : spec.user, servers.join(QLatin1Char(',')),
        spec.database };
}

void OperationService::trackWrites(const TrackingTicket& ticket, UniqueFunction<void()> next)
{
    m_guards.track(ticket, std::move(next));
}

void OperationService::inspect(const InspectRequest& request, Completion<LockInspection> completion)
{
    auto finish = [this, completion = std::move(completion)](Result<LockInspection> seen) mutable {
        if (seen && m_noteInspection)
            m_noteInspection(*seen);
        completion.finish(std::move(seen));
    };
    m_guards.watch(request,
        [this, request, finish = std::move(finish)]() mutable { m_guards.inspect(request, std::move(finish)); });
}

void OperationService::identifyMaster(
    const QByteArray& key, const LockLocation& place, UniqueFunction<void(const ServerIdentity&)> handler)
{
    using Servers = QList<ServerIdentity>;
    const Act<Servers> ask = [](LockTarget& target, Handler<Servers> answered) {
        readIdentities({ &target.anyMaster() }, std::move(answered));
    };
    m_router.perform<Servers>(
        m_router.routeTo(key, place), ask, [handler = std::move(handler)](const Result<Servers>& servers) mutable {
            handler(servers.value_or(Servers()).value(0));
        });
}

void OperationService::checkLoadedData(const QByteArray& key, UniqueFunction<void(SteadyTime)> handler)
{
    const Act<SteadyTime> ask = [](LockTarget& target, Handler<SteadyTime> answered) {
        target.anyMaster().send({ "INFO" }, [answered = std::move(answered)](const Result<ReplyView>& reply) mutable {
            const bool hasLoaded = reply && infoNumber(reply->bytes(), "rdb_last_load_keys_loaded") > 0;
            const qint64 uptime = hasLoaded ? infoNumber(reply->bytes(), "uptime_in_seconds") : -1;
            answered(
                uptime < 0 ? unknownTime : steadyNow() - std::chrono::seconds(std::min(uptime, maximumTtlMs / 1000)));
        });
    };
    m_router.perform<SteadyTime>(
        m_router.routeTo(key, {}), ask, [handler = std::move(handler)](const Result<SteadyTime>& start) mutable {
            handler(start.value_or(unknownTime));
        });
}

void OperationService::readValue(const ValueRequest& request, Completion<ValuePage> completion)
{
    const Act<ValuePage> read = [request](LockTarget& target, Handler<ValuePage> answered) {
        lockscope::readValue(target.anyMaster(), request, std::move(answered));
    };
    m_router.perform<ValuePage>(
        m_router.routeTo(request.key, { request.database, request.node }), read, finishing(std::move(completion)));
}

void OperationService::inspectServer(Completion<ServerFacts> completion)
{
    const Act<ServerFacts> look = [](LockTarget& target, Handler<ServerFacts> answered) {
        auto told = [answered = std::move(answered)](Result<ServerFacts> facts) mutable {
            answered(facts && facts->infoRefusal ? fail(*facts->infoRefusal) : std::move(facts));
        };
        probeServer(target.anyMaster(), std::move(told), false);
    };
    m_router.perform<ServerFacts>(m_router.routeTo({}, {}), look, finishing(std::move(completion)));
}

void OperationService::isServerUnused(Completion<bool> completion)
{
    const Act<bool> look = [](LockTarget& target, Handler<bool> answered) {
        const auto isEmpty = std::make_shared<bool>(false);
        Connection& master = target.anyMaster();
        master.send({ "INFO", "keyspace" }, [isEmpty](const Result<ReplyView>& reply) {
            *isEmpty = reply && factsIn(reply->bytes()).databases.isEmpty();
        });
        master.send(
            { "CLIENT", "LIST" }, [isEmpty, answered = std::move(answered)](const Result<ReplyView>& reply) mutable {
                answered(*isEmpty && reply
                    && std::ranges::all_of(
                        parseListedClients(reply->bytes()), isLockscopeClientName, &ListedClient::name));
            });
    };
    m_router.perform<bool>(m_router.routeTo({}, {}), look, finishing(std::move(completion)));
}

void OperationService::assess(const InspectRequest& request, Completion<ReleaseImpact> completion)
{
    const Act<ReleaseImpact> weigh = [request](LockTarget& target, Handler<ReleaseImpact> answered) {
        target.assess(request.key, std::move(answered), request.findsOtherKeys, request.holders);
    };
    auto weighed = [this, request, completion = std::move(completion)](Result<ReleaseImpact> impact) mutable {
        if (!impact)
            return completion.finish(std::move(impact));
        if (m_addEvidence)
            m_addEvidence(*impact);

        const QByteArrayList furtherKeys = impact->seen.together;
        const QString node = impact->seen.node;
        auto finish
            = [impact = std::move(*impact), completion = std::move(completion)](const KeyWrites& writes) mutable {
                  impact.seen.writes = writes;
                  completion.finish(std::move(impact));
              };
        m_guards.watchFurtherKeys(request, furtherKeys, [this, request, node, finish = std::move(finish)]() mutable {
            m_guards.countWrites(request.watch, node, std::move(finish));
        });
    };
    m_guards.watch(request, [this, request, weigh, weighed = std::move(weighed)]() mutable {
        m_router.perform<ReleaseImpact>(m_router.routeTo(request.key, request.place), weigh, std::move(weighed));
    });
}

void OperationService::findCounters(const QList<PreviewedLock>& locks, Completion<ResourceCounters> completion)
{
    const Act<void> arrive = [](LockTarget& /*target*/, Handler<void> answered) { answered({}); };
    auto search = [this, locks, completion = std::move(completion)](const Status& reached) mutable {
        if (!reached)
            return completion.finish(fail(reached.error()));
        (new CounterSearch(locks, finishing(std::move(completion)), this))->start(m_router.map(), m_gate);
    };
    const PreviewedLock first = locks.value(0);
    m_router.perform<void>(m_router.routeTo(first.key, { first.database, {} }), arrive, std::move(search));
}

void OperationService::prepareFollow(const FollowPreparation& preparation)
{
    for (const PreviewedLock& lock : preparation.locks) {
        const Act<void> prepare
            = [this, key = lock.key, ticket = preparation.ticket](LockTarget& target, Handler<void> answered) {
                  for (Connection* master : target.masters()) {
                      ReleaseObserver* observer = ReleaseObserver::of(*master);
                      if (!observer)
                          observer = new ReleaseObserver(*master, m_gate, m_timeout);
                      observer->prepare(key, ticket);
                  }
                  answered({});
              };
        m_router.perform<void>(
            m_router.routeTo(lock.key, { lock.database, {} }), prepare, [](const Status& /*reached*/) {});
    }
}

void OperationService::follow(const FollowRequest& request, Completion<QList<NextHolder>> completion)
{
    struct Follows {
        Completion<QList<NextHolder>> completion;
        QList<NextHolder> next;
        qsizetype awaited = 0;
        QList<AuditAftermath> aftermaths {};
    };
    auto follows = std::make_shared<Follows>(Follows { std::move(completion), {}, request.locks.size() });
    follows->next.resize(request.locks.size());
    if (request.locks.isEmpty())
        return follows->completion.finish(QList<NextHolder>());
    for (qsizetype i = 0; i < request.locks.size(); ++i) {
        const FollowRequest::Lock lock = request.locks.at(i);
        auto seen = [this, follows, i, lock](const NextHolder& next) {
            checkForUndo(
                lock, next, [this, follows, i, auditId = lock.auditId](const NextHolder& checked, bool isRecorded) {
                    follows->next[i] = checked;
                    if (isRecorded && auditId > 0 && checked.kind != NextHolder::Kind::Unknown)
                        follows->aftermaths.append(
                            { auditId, auditedFingerprint(checked.token), checked.afterMs, checked.watchedMs });
                    if (--follows->awaited > 0)
                        return;

                    // Each transaction costs several disk syncs, so all locks share one.
                    if (!follows->aftermaths.isEmpty())
                        m_audit.appendAftermaths(follows->aftermaths, &warnUnwritten);
                    follows->completion.finish(std::move(follows->next));
                });
        };
        watchAfterRelease(m_writer, lock, request.since, request.window, std::move(seen));
    }
}

/// A token that `restore` has put back, in any process, says nothing about its holder.
void OperationService::checkForUndo(const FollowRequest::Lock& lock, NextHolder next, NextHolderHandler handler)
{
    const bool mayBeUndo = next.isAcquired() && (next.token.isEmpty() || next.token == lock.released);
    if (lock.auditId == 0 || !mayBeUndo)
        return handler(next, true);

    ++m_tasks;
    m_restoreSteps->readOldValue(lock.auditId,
        [this, next = std::move(next), handler = std::move(handler)](const Result<AuditOldValue>& old) mutable {
            const bool isUndo = old && old->restoreSentBy > 0;
            if (isUndo)
                next.kind = NextHolder::Kind::Restored;
            handler(next, !isUndo && !m_router.isStopping());
            endTask();
        });
}

/// The operation does not depend on the read, and proceeds if that fails.
template <typename T> void OperationService::readAndPerform(OwnAct<T> act, Completion<T> completion)
{
    const InspectRequest request { act.key, act.place };
    const bool changesTtl = QByteArrayView(act.action) == QByteArrayView(auditaction::extend);
    if (!m_writeObserver.needsRead || !m_writeObserver.needsRead(act.key, act.place, changesTtl))
        return perform(std::move(act), std::move(completion));

    ++m_tasks;
    auto proceed = [this, act = std::move(act), completion = std::move(completion)](bool isCancelled) mutable {
        if (isCancelled)
            completion.finish(fail(makeError(ErrorKind::Cancelled)));
        else
            perform(std::move(act), std::move(completion));
        endTask();
    };
    m_router.inspect(request, [this, request, proceed = std::move(proceed)](Result<LockInspection> seen) mutable {
        if (!seen || !seen->exists || !seen->held)
            return proceed(!seen && seen.error().kind == ErrorKind::Cancelled);

        auto identified
            = [this, seen = std::move(*seen), proceed = std::move(proceed)](const ServerIdentity& server) mutable {
                  if (!m_router.isStopping())
                      m_writeObserver.noteRead(seen, server);
                  proceed(m_router.isStopping());
              };
        identifyMaster(request.key, request.place, std::move(identified));
    });
}

template <typename T> void OperationService::perform(OwnAct<T> act, Completion<T> completion)
{
    if (!act.audit)
        return act.send(finishing(std::move(completion)));
    // Where its masters cannot be reached, nothing is written, not even to the audit log.
    const Act<AuditIntent> arrive = [this, act](LockTarget& target, Handler<AuditIntent> answered) {
        const ActContext place = auditPlaceOf(nodeNames(target.masters()));
        AuditIntent intent;
        intent.redisUser = place.redisUser;
        intent.server = place.server;
        intent.database = act.place.database < 0 ? place.database : act.place.database;
        intent.action = act.action;
        intent.family = target.isQuorum() ? "redlock" : act.family.isEmpty() ? "plain" : act.family;
        intent.key = act.key;
        intent.tokenFingerprint = auditedFingerprint(act.token);
        intent.reason = *act.audit;
        intent.environment = m_gate->environment();
        if (act.foreign) {
            const QLatin1StringView family = FamilyRegistry::instance().name(act.foreign->family);
            if (!family.isEmpty())
                intent.family = QByteArray(family.data(), family.size());
            intent.servers = act.foreign->servers;
            intent.setOldValue(act.foreign->value);
        }
        answered(std::move(intent));
    };
    ++m_tasks;
    auto there = [this, act, completion = std::move(completion)](const Result<AuditIntent>& intent) mutable {
        if (!intent && act.isCleanup)
            return performRecorded(std::move(act), 0, std::move(completion));
        if (!intent) {
            completion.finish(fail(intent.error()));
            return endTask();
        }
        auto written = [this, act = std::move(act), completion = std::move(completion)](
                           const Result<QList<qint64>>& ids) mutable {
            // A log that cannot be written makes nobody keep a lock, and no other client lose one.
            if (!ids && act.action != auditaction::release && !act.foreign) {
                completion.finish(fail(ids.error()));
                return endTask();
            }
            if (!ids)
                qCWarning(logDeployment).noquote() << errorMessage(ids.error());
            performRecorded(std::move(act), ids ? ids->first() : 0, std::move(completion));
        };
        m_audit.appendIntents({ *intent }, std::move(written));
    };
    m_router.perform<AuditIntent>(m_router.routeTo(act.key, act.place), arrive, std::move(there));
}

template <typename T> void OperationService::performRecorded(OwnAct<T> act, qint64 intentId, Completion<T> completion)
{
    auto done = [this, intentId, action = act.action, token = act.token, completion = std::move(completion)](
                    Result<T> result) mutable {
        const std::optional<Error> error = result ? std::nullopt : std::optional(result.error());
        AuditOutcome outcome;
        outcome.intentId = intentId;
        outcome.outcome = outcomeName(action, error);
        outcome.tokenFingerprint = auditedFingerprint(token);
        outcome.error = error ? errorMessage(withoutLeftoverTokens(*error)) : QString();
        takeGrant(outcome, result);
        if (intentId > 0)
            m_audit.appendOutcomes({ outcome }, &warnUnwritten);
        completion.finish(std::move(result));
        endTask();
    };
    act.send(std::move(done));
}

void OperationService::keepLease(const Result<AcquireGrant>& grant)
{
    if (!grant || m_gate->environment() != Environment::Production)
        return;

    KeptLease lease = ownLease(grant->key, grant->token, grant->validUntil);
    for (const QList<QByteArrayList> wakeUps = chosenWakeUpsOf(grant->key, grant->token);
         const QByteArrayList& wakeUp : wakeUps)
        lease.commands += Command(wakeUp).wire();
    m_gate->keepLease(lease);
}

void OperationService::cancelPending()
{
    ++m_cancellations;
    m_router.cancelPending();
    m_writer.cancel();
}

void OperationService::shutDown()
{
    // An acquisition that is being checked needs the router to release its lock.
    cancelPending();
    m_router.shutDown();
}

void OperationService::setLaterHolderSource(LaterHolderSource source)
{
    m_restoreSteps->setLaterHolderSource(std::move(source));
}

void OperationService::addFormerHold(const AcquireRequest& request, UniqueFunction<void(AcquireRequest)> next)
{
    if (request.check == LibraryCheck::None || !request.family.isEmpty() || request.formerHold)
        return next(request);

    ++m_tasks;
    auto found = [this, request, next = std::move(next)](std::optional<SeenHold> hold) mutable {
        AcquireRequest completed = request;
        completed.formerHold = std::move(hold);
        next(std::move(completed));
        endTask();
    };
    findFormerHold(*this, m_router, *m_restoreSteps, m_audit.file(), request, std::move(found));
}

void OperationService::acquire(const AcquireRequest& request, Completion<AcquireGrant> completion)
{
    if (const Status writable = checkWritable(auditaction::acquire, request.key); !writable)
        return completion.finish(fail(writable.error()));
    addFormerHold(request,
        [this, cancellations = m_cancellations, completion = std::move(completion)](
            const AcquireRequest& completed) mutable {
            if (m_cancellations == cancellations)
                startAcquisition(completed, std::move(completion));
            else
                completion.finish(fail(ErrorKind::Cancelled));
        });
}

void OperationService::startAcquisition(const AcquireRequest& request, Completion<AcquireGrant> completion)
{
    const SteadyTime waitUntil = SystemClock::instance().now() + request.wait;
    // The router cannot cancel a request while its audit entry is being written.
    const auto isCanceled = [this, cancellations = m_cancellations] { return m_cancellations != cancellations; };
    const auto take = [this, request, waitUntil, isCanceled](Handler<AcquireGrant> answered) {
        AcquireRequest now = request;
        now.wait = std::max(std::chrono::ceil<Milliseconds>(waitUntil - SystemClock::instance().now()), 0ms);
        writeAcquisition(m_writer, now, isCanceled,
            [this, request, answered = std::move(answered)](Result<AcquireGrant> grant) mutable {
                if (grant && request.family.isEmpty())
                    m_acquiredLibraries.remove(request.key);
                else if (grant)
                    m_acquiredLibraries.insert(request.key, FamilyRegistry::instance().byName(request.family));
                keepLease(grant);
                if (grant)
                    Q_EMIT lockTaken(*grant, request.place);
                Q_EMIT keyTouched(request.key, request.place);
                answered(std::move(grant));
            });
    };
    readAndPerform<AcquireGrant>(
        { auditaction::acquire, request.key, request.token, request.place, request.audit, take, request.family },
        std::move(completion));
}

std::optional<qint64> OperationService::takenUntilMs(
    const QByteArray& key, const QByteArray& token, const LockLocation& place) const
{
    return m_isTaken && !isTokenOfLockscope(token) ? m_isTaken(key, token, place) : std::nullopt;
}

QList<QByteArrayList> OperationService::chosenWakeUpsOf(const QByteArray& key, const QByteArray& token) const
{
    const FamilyId library = m_acquiredLibraries.value(key, m_chosenLibrary);
    return library == FamilyId::None ? QList<QByteArrayList>()
                                     : chosenWakeUps(FamilyRegistry::instance().family(library), key, token);
}

/// The lock is free already, so a refusal changes nothing.
void OperationService::wakeChosenLibrary(const ReleaseRequest& request, UniqueFunction<void()> done)
{
    const QList<QByteArrayList> commands = chosenWakeUpsOf(request.key, request.token);
    m_acquiredLibraries.remove(request.key);
    if (commands.isEmpty())
        return done();

    const Act<void> publish = [commands](LockTarget& target, Handler<void> answered) {
        for (qsizetype i = 0; i + 1 < commands.size(); ++i)
            target.anyMaster().send(Command(commands.at(i)), [](const Result<ReplyView>& /*reply*/) {});
        target.anyMaster().send(Command(commands.last()),
            [answered = std::move(answered)](const Result<ReplyView>& /*reply*/) mutable { answered({}); });
    };
    m_router.perform<void>(m_router.routeTo(request.key, request.place), publish,
        [done = std::move(done)](const Status& /*published*/) mutable { done(); });
}

void OperationService::extend(const ExtendRequest& request, Completion<AcquireGrant> completion)
{
    if (const Status writable = checkWritable(auditaction::extend, request.key, request.token); !writable)
        return completion.finish(fail(writable.error()));
    if (!request.mayBeForeign)
        return extendHold(request, {}, std::move(completion));

    ++m_tasks;
    const std::optional<qint64> untilMs = takenUntilMs(request.key, request.token, request.place);
    auto read = [this, request = request, isTakenToken = untilMs.has_value(), completion = std::move(completion)](
                    const Result<std::optional<ForeignHold>>& hold) mutable {
        if (!hold || (*hold && request.refusesForeignHold)) {
            completion.finish(fail(hold ? refusedForeignHold(request.key) : hold.error()));
        } else {
            request.sparesForeignHold = !*hold && !isTakenToken && !isTokenOfLockscope(request.token);
            extendHold(request, *hold, std::move(completion));
        }
        endTask();
    };
    readForeignHold(m_router, { request.key, request.token, request.place, untilMs, request.ttl }, std::move(read));
}

void OperationService::extendHold(
    const ExtendRequest& request, std::optional<ForeignHold> foreign, Completion<AcquireGrant> completion)
{
    std::optional<QString> reason = request.audit;
    if (foreign)
        reason = reason.value_or(QStringLiteral("extended with the holder's token"));

    const bool isOfTakenHold
        = !foreign && !request.isRenewal && takenUntilMs(request.key, request.token, request.place);
    const auto prolong
        = [this, request, isOfTakenHold, entry = plannedEntryOf(foreign)](Handler<AcquireGrant> answered) {
              auto done = [this, request, isOfTakenHold, entry, answered = std::move(answered)](
                              Result<AcquireGrant> grant) mutable {
                  keepLease(grant);
                  if (grant) {
                      grant->foreign = entry;
                      Q_EMIT lockExtended(request);
                  }
                  if (grant && isOfTakenHold)
                      Q_EMIT takenLockExtended(*grant, request.place);
                  Q_EMIT keyTouched(request.key, request.place);
                  answered(std::move(grant));
              };
              writeExtension(m_writer, request, std::move(done));
          };
    OwnAct<AcquireGrant> act { auditaction::extend, request.key, request.token, request.place, reason, prolong };
    act.foreign = std::move(foreign);
    readAndPerform(std::move(act), std::move(completion));
}

void OperationService::release(const ReleaseRequest& request, Completion<ReleaseReceipt> completion)
{
    if (const Status writable = checkWritable(auditaction::release, request.key, request.token); !writable)
        return completion.finish(fail(writable.error()));

    ReleaseRequest known = request;
    const std::optional<qint64> untilMs = takenUntilMs(request.key, request.token, request.place);
    known.isTakenToken = untilMs.has_value();
    if (!request.asItsLibrary)
        return releaseHold(known, {}, std::move(completion));

    ++m_tasks;
    auto read = [this, request = known, completion = std::move(completion)](
                    const Result<std::optional<ForeignHold>>& hold) mutable {
        if (!hold || (*hold && request.refusesForeignHold)) {
            completion.finish(fail(hold ? refusedForeignHold(request.key) : hold.error()));
        } else {
            request.asItsLibrary = !*hold || !(*hold)->isUnread;
            request.mayEndForeignHold = hold->has_value();
            releaseHold(request, *hold, std::move(completion));
        }
        endTask();
    };
    readForeignHold(m_router, { known.key, known.token, known.place, untilMs }, std::move(read));
}

void OperationService::releaseHold(
    const ReleaseRequest& request, std::optional<ForeignHold> foreign, Completion<ReleaseReceipt> completion)
{
    const ReleaseReceipt receipt { .foreign = plannedEntryOf(foreign) };
    std::optional<QString> reason = request.audit;
    if (foreign)
        reason = reason.value_or(QStringLiteral("released with the holder's token"));

    const auto giveBack = [this, request, receipt](Handler<ReleaseReceipt> answered) {
        ReleaseRequest sent = request;
        sent.votes = std::make_shared<QList<NodeAnswer>>();
        auto done = [this, request = sent, receipt = receipt, answered = std::move(answered)](
                        const Status& released) mutable {
            if (released || released.error().kind == ErrorKind::NotHeld || released.error().kind == ErrorKind::Expired)
                m_gate->dropLease(request.key, request.token);
            if (released && request.isTakenToken)
                Q_EMIT takenLockReleased(request.key, request.place);
            Q_EMIT keyTouched(request.key, request.place);
            receipt.nodes = *request.votes;
            answered(released ? Result<ReleaseReceipt>(receipt) : fail(released.error()));
        };
        auto wake = [this, request, done = std::move(done)](const Status& released) mutable {
            if (released)
                wakeChosenLibrary(request, [done = std::move(done)]() mutable { done(Status()); });
            else
                done(released);
        };
        (request.leaseEnd ? writeCleanup : writeRelease)(m_writer, sent, std::move(wake));
    };
    OwnAct<ReleaseReceipt> act { auditaction::release, request.key, request.token, request.place, reason, giveBack };
    act.foreign = std::move(foreign);
    act.isCleanup = request.leaseEnd.has_value();
    if (act.isCleanup)
        perform(std::move(act), std::move(completion));
    else
        readAndPerform(std::move(act), std::move(completion));
}

void OperationService::forceRelease(ForceReleaseRequest request, Completion<QList<ForceReleaseResult>> completion)
{
    const QByteArray firstKey = request.targets.isEmpty() ? QByteArray() : request.targets.first().key;
    if (const Status writable = checkWritable("force-release", firstKey); !writable)
        return completion.finish(fail(writable.error()));
    if (request.targets.isEmpty() || request.reason.trimmed().isEmpty())
        return completion.finish(
            fail(ErrorKind::Usage, OperationText::tr("a force-release requires at least one lock and a reason")));
    for (const ForceReleaseTarget& target : std::as_const(request.targets))
        m_actedDatabases.insert(target.place.database);
    const LockRoute route = m_router.routeTo(firstKey, request.targets.first().place);
    auto* batch = new ForceReleaseBatch(m_writer, m_audit, m_guards, std::move(request), std::move(completion), this);
    ++m_tasks;
    connect(batch, &ForceReleaseBatch::released, this, &OperationService::lockReleased);
    connect(batch, &ForceReleaseBatch::keyTouched, this, &OperationService::keyTouched);
    connect(batch, &ForceReleaseBatch::finished, this, &OperationService::endTask);
    // Where the first target's server cannot be reached, nothing is written, not even to the audit log. Who it is, and
    // what its locks hold, is asked in one go: the way there may be long.
    using Servers = QList<ServerIdentity>;
    const Act<Servers> arrive
        = [](LockTarget& target, Handler<Servers> answered) { readIdentities(target.masters(), std::move(answered)); };
    auto there = [this, batch = QPointer(batch)](const Result<Servers>& servers) {
        if (!batch)
            return;
        if (!servers || m_router.isStopping())
            return batch->refuse(servers ? makeError(ErrorKind::Cancelled) : servers.error());
        const auto names = *servers | std::views::transform(&ServerIdentity::node) | std::ranges::to<QStringList>();
        batch->setPlace(auditPlaceOf(names), m_gate->environment(), *servers);
    };
    batch->start();
    m_router.perform<Servers>(route, arrive, std::move(there));
}

void OperationService::restore(const RestoreRequest& request, Completion<RestoreResult> completion)
{
    const Status writable
        = request.planOnly ? Status() : checkWritable(auditaction::restore, QByteArray::number(request.auditId));
    if (!writable)
        return completion.finish(fail(writable.error()));
    ++m_tasks;
    m_restoreSteps->readOldValue(
        request.auditId, [this, request, completion = std::move(completion)](Result<AuditOldValue> old) mutable {
            if (old)
                return startRestore(request, std::move(*old), std::move(completion));
            completion.finish(fail(old.error()));
            endTask();
        });
}

void OperationService::ask(const AskRequest& request, Completion<AskReport> completion)
{
    const Status writable = request.onlyCount ? Status() : checkWritable(auditaction::ask, request.key);
    if (!writable)
        return completion.finish(fail(writable.error()));
    ++m_tasks;
    countListeners(
        m_router, request, [this, request, completion = std::move(completion)](Result<AskReport> counted) mutable {
            if (!counted || request.onlyCount) {
                completion.finish(std::move(counted));
                return endTask();
            }
            const Act<AskReport> say = [request, counted](LockTarget& target, Handler<AskReport> answered) {
                sendAsk(target.masters(), request, *counted, std::move(answered));
            };
            const auto send = [this, request, say](Handler<AskReport> answered) {
                m_router.perform<AskReport>(m_router.routeTo(request.key, request.place), say, std::move(answered));
            };
            perform<AskReport>(
                { auditaction::ask, request.key, {}, request.place, request.reason, send }, std::move(completion));
            endTask();
        });
}

/// Restores in the entry's database if this deployment watches it or has acted on it, and otherwise in that of the URI.
/// In a quorum, an action may have gone to only one master.
void OperationService::startRestore(
    const RestoreRequest& request, AuditOldValue old, Completion<RestoreResult> completion)
{
    const AuditEntry& entry = old.entry;
    const TopologyMap& map = m_router.map();
    const bool isOneOfThem = std::any_of(map.masters.begin(), map.masters.end(),
        [&entry](const MasterNode& master) { return master.name() == entry.server; });
    const bool isOwnDatabase = m_databases.contains(entry.database) || m_actedDatabases.contains(entry.database);
    const LockLocation place { isOwnDatabase ? entry.database : -1,
        map.isQuorumGroup() && isOneOfThem ? entry.server : QString() };
    using Masters = QList<QPointer<Connection>>;
    const Act<Masters> arrive = [](LockTarget& target, Handler<Masters> answered) {
        answered(Masters(target.masters().begin(), target.masters().end()));
    };
    const LockRoute route = m_router.routeTo(entry.key, place);
    auto there = [this, place, request, old = std::move(old), completion = std::move(completion)](
                     Result<Masters> masters) mutable {
        if (!masters) {
            completion.finish(fail(masters.error()));
            return endTask();
        }
        ActContext here = auditPlaceOf(nodeNames({ masters->begin(), masters->end() }));
        here.database = place.database < 0 ? here.database : place.database;
        auto* task = new RestoreTask(m_writer, *m_restoreSteps,
            { place, here, { std::move(*masters), m_sentinels, m_gate, m_timeout } }, request, std::move(old),
            std::move(completion), this);
        connect(task, &RestoreTask::restored, this, &OperationService::lockRestored);
        connect(task, &RestoreTask::keyTouched, this, &OperationService::keyTouched);
        connect(task, &RestoreTask::finished, this, &OperationService::endTask);
        task->start();
    };
    m_router.perform<Masters>(route, arrive, std::move(there));
}

void OperationService::arm(const ArmRequest& request, Completion<WriteAccess> completion)
{
    if (request.reason.trimmed().isEmpty())
        return completion.finish(fail(ErrorKind::Usage, OperationText::tr("enabling writes requires a reason")));
    const auto servers
        = m_router.map().masters | std::views::transform(&MasterNode::name) | std::ranges::to<QStringList>();
    const ActContext place = auditPlaceOf(servers);
    AuditIntent intent;
    intent.redisUser = place.redisUser;
    intent.server = place.server;
    intent.database = place.database;
    intent.action = auditaction::writeArmed;
    intent.reason = request.reason.trimmed();
    intent.environment = m_gate->environment();
    // What is done here is a row of its own: if it cannot be written, nothing is armed.
    m_audit.appendIntents(
        { intent }, [this, request, completion = std::move(completion)](const Result<QList<qint64>>& ids) mutable {
            if (!ids)
                return completion.finish(fail(ids.error()));
            const Status armed = request.forGood ? m_gate->armForGood() : m_gate->arm(request.duration);
            AuditOutcome outcome;
            outcome.intentId = ids->first();
            outcome.outcome = armed ? "armed" : "refused";
            outcome.error = armed ? QString() : errorMessage(armed.error());
            m_audit.appendOutcomes({ outcome }, &warnUnwritten);
            if (armed)
                completion.finish(m_gate->access());
            else
                completion.finish(fail(armed.error()));
        });
}

void OperationService::endTask()
{
    --m_tasks;
    checkIdle();
}

void OperationService::checkIdle()
{
    if (isIdle())
        Q_EMIT idle();
}

} // namespace lockscope
